BEGIN; DELETE FROM photo WHERE album_id = 1; DELETE FROM album WHERE id = 1; COMMIT;
DELETE FROM album WHERE id = 2;
BEGIN; DELETE FROM photo WHERE album_id = 3; DELETE FROM album WHERE id = 3; COMMIT;
INSERT INTO album VALUES (11, 'a'), (13, 'c');
