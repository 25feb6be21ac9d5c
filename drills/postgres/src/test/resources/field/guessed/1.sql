INSERT INTO acct VALUES (1, 'held');
INSERT INTO load.writes SELECT i, 'k' FROM generate_series(1000, 1779) i;
INSERT INTO event VALUES (105, 1, 1, 1, 50, NULL), (106, 1, 904, 75, 1, 'held');
INSERT INTO remark VALUES (103, 'acct', 1, 'held');
