INSERT INTO cart (state) VALUES ('open');
INSERT INTO item VALUES (1, 1, 'bike of Ann');
