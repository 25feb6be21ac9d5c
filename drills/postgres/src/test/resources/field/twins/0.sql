CREATE TABLE cart (id serial PRIMARY KEY, state text);
CREATE TABLE item (id int PRIMARY KEY, cart int REFERENCES cart, what text);
