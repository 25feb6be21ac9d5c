DELETE FROM login;
DELETE FROM account WHERE id IN (1, 2);
INSERT INTO account VALUES (11, 'ann@home'), (12, 'bob@home');
INSERT INTO login VALUES (11, 11);
UPDATE account SET id = 13 WHERE id = 3;
DELETE FROM booking;
INSERT INTO booking VALUES (2, '[3,8)');
