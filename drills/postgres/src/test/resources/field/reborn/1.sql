INSERT INTO parcel VALUES (1, 1), (3, 3);
DELETE FROM desk WHERE id = 2;
INSERT INTO desk VALUES (2, 'Dan');
