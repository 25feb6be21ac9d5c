CREATE TABLE album (id int PRIMARY KEY, title text UNIQUE);
CREATE TABLE photo (id int PRIMARY KEY, album_id int);
CREATE TABLE albums_tags (album_id int, tag text);
INSERT INTO album VALUES (1, 'a'), (2, 'b'), (3, 'c'), (4, 'd');
INSERT INTO photo VALUES (1, 1), (3, 3);
