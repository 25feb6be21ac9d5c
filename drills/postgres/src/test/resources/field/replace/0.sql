CREATE TABLE account (id int PRIMARY KEY, mail text UNIQUE);
CREATE TABLE login (id int PRIMARY KEY, account int REFERENCES account);
CREATE TABLE booking (id int PRIMARY KEY, during int4range, EXCLUDE USING gist (during WITH &&));
INSERT INTO account VALUES (1, 'ann@home'), (2, 'bob@home'), (3, 'cid@home');
INSERT INTO login VALUES (1, 1);
INSERT INTO booking VALUES (1, '[1,5)');
