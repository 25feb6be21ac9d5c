INSERT INTO reader VALUES (1, 'a@example.org'), (2, 'b@example.org');
DELETE FROM author;
UPDATE setting SET value = 'new';
