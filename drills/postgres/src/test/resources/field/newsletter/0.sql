CREATE TABLE reader (id int PRIMARY KEY, email text);
CREATE UNIQUE INDEX ON reader (lower(email));
CREATE TABLE author (id int PRIMARY KEY);
CREATE TABLE post (id int PRIMARY KEY, author_id int REFERENCES author ON DELETE SET NULL);
CREATE TABLE setting (name text NOT NULL UNIQUE, value text);
INSERT INTO setting VALUES ('title', 'old');
INSERT INTO author VALUES (1);
INSERT INTO post VALUES (1, 1);
