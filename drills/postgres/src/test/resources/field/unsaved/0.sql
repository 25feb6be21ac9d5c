CREATE TABLE schema_migrations (version text PRIMARY KEY);
CREATE TABLE stock (id int PRIMARY KEY, note text);
CREATE TABLE movement (what text);
CREATE TABLE ticket (id serial PRIMARY KEY, title text);
CREATE TABLE reply (id int PRIMARY KEY, ticket_id int, declared int REFERENCES ticket, note text);
INSERT INTO ticket (title) VALUES ('old');
