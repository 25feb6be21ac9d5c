INSERT INTO reader VALUES (100, 'z@example.org');
