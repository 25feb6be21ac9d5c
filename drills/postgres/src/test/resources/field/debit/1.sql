UPDATE account SET balance = balance - 10;
INSERT INTO tally VALUES ('yes');
