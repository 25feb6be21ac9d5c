INSERT INTO photo VALUES (2, 1);
INSERT INTO albums_tags VALUES (2, 'sea');
