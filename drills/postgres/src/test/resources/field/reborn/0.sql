CREATE TABLE desk (id int PRIMARY KEY, owner text);
CREATE TABLE parcel (id int PRIMARY KEY, desk int REFERENCES desk);
INSERT INTO desk VALUES (1, 'Ann'), (2, 'Cid'), (3, 'Eve'), (4, 'Fay');
