INSERT INTO box VALUES (20, 2);
UPDATE box SET label = 'changed' WHERE id = 3;
INSERT INTO sale VALUES (20, 4);
INSERT INTO visit VALUES (5);
