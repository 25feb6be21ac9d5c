CREATE TABLE "user" (id bigserial PRIMARY KEY, name text);
CREATE TABLE repository (id bigserial PRIMARY KEY, name text, num_issues int);
CREATE TABLE issue (id bigserial PRIMARY KEY, repo_id bigint, index bigint, title text, UNIQUE (repo_id, index));
CREATE TABLE comment (id bigserial PRIMARY KEY, issue_id bigint, poster_id bigint, content text);
INSERT INTO "user" (name) VALUES ('ann');
INSERT INTO repository (name, num_issues) VALUES ('private', 0), ('public', 0);
INSERT INTO issue (repo_id, index, title) VALUES (2, 1, 'first'), (2, 2, 'second');
ALTER SEQUENCE issue_id_seq RESTART 101;
