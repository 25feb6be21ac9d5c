CREATE TABLE account (id int PRIMARY KEY, balance int, mail text UNIQUE);
INSERT INTO account SELECT i, 100, i FROM generate_series(1, 9) i;
