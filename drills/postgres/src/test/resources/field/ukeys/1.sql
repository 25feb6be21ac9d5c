UPDATE pair SET note = 'free' WHERE b = 1;
UPDATE pair SET note = 'held' WHERE b = 2;
DELETE FROM pair WHERE b = 3;
INSERT INTO pair VALUES (2, 1, NULL), (2, 2, 'held');
INSERT INTO optional VALUES (NULL, 'a'), (NULL, 'b');
INSERT INTO partial VALUES ('a', false), ('a', false);
