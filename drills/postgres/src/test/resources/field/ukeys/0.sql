CREATE TABLE pair (a int NOT NULL, b int NOT NULL, note text, UNIQUE (a, b) INCLUDE (note));
CREATE TABLE optional (name text UNIQUE, value text);
CREATE TABLE partial (name text NOT NULL, live boolean);
CREATE UNIQUE INDEX ON partial (name) WHERE live;
INSERT INTO pair VALUES (1, 1), (1, 2), (1, 3);
