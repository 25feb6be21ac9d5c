BEGIN; UPDATE account SET balance = 90 WHERE id = 1; UPDATE account SET balance = 110 WHERE id = 2; COMMIT;
UPDATE account SET id = 20 WHERE id = 3;
UPDATE account SET balance = 0 WHERE id BETWEEN 4 AND 9;
