DELETE FROM desk WHERE id = 1;
INSERT INTO desk VALUES (1, 'Bob');
INSERT INTO parcel VALUES (2, 2);
DELETE FROM desk WHERE id = 3;
UPDATE desk SET id = 3 WHERE id = 4;
