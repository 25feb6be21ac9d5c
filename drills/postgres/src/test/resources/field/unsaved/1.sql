BEGIN; CREATE INDEX ON stock (note); INSERT INTO schema_migrations VALUES ('held'); COMMIT;
BEGIN; INSERT INTO movement VALUES ('out'); SAVEPOINT s; INSERT INTO stock VALUES (1, 'held'); COMMIT;
BEGIN; INSERT INTO stock VALUES (2, 'free'); SAVEPOINT s; INSERT INTO movement VALUES ('no'); ROLLBACK TO s; COMMIT;
INSERT INTO ticket (title) VALUES ('held');
INSERT INTO reply VALUES (1, 2, NULL, 'held'), (2, NULL, 2, 'held'), (3, 1, 1, 'free');
