CREATE EXTENSION citext;
CREATE TABLE member (id int PRIMARY KEY, team int, email text, note text);
CREATE UNIQUE INDEX ON member (team, lower(email));
CREATE TABLE slug (id int PRIMARY KEY, path text, gone boolean, note text);
CREATE UNIQUE INDEX ON slug (path) WHERE NOT gone;
CREATE TABLE login (id int PRIMARY KEY, name citext UNIQUE, note text);
CREATE TABLE badge (id int PRIMARY KEY, code text UNIQUE, twice int GENERATED ALWAYS AS (id % 10) STORED UNIQUE, note text);
CREATE TABLE tag (id int PRIMARY KEY, data jsonb, note text);
CREATE UNIQUE INDEX ON tag ((data ->> 'name')) WHERE data ? 'name';
-- Without a search path, this function fails.
CREATE FUNCTION inner_part(text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT lower($1)';
CREATE FUNCTION outer_part(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN inner_part($1); END';
CREATE TABLE word (id int PRIMARY KEY, text text, note text);
CREATE UNIQUE INDEX ON word (outer_part(text));
INSERT INTO member VALUES (1, 1, 'old@home'), (2, 1, 'case@home'), (3, 1, 'left@home');
INSERT INTO slug VALUES (1, '/back', true), (2, '/live', false);
