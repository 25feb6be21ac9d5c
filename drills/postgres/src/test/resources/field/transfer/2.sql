UPDATE account SET balance = 50 WHERE id IN (1, 4);
INSERT INTO account VALUES (20, 0, 'new');
