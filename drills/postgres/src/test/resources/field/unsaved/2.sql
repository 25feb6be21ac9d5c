ALTER TABLE ticket ADD priority int;
INSERT INTO ticket (title) VALUES ('other');
