INSERT INTO cart (state) VALUES ('open');
INSERT INTO item VALUES (2, 1, 'book of Bob');
