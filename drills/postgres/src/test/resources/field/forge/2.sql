INSERT INTO issue (repo_id, index, title) VALUES (2, 3, 'public');
DELETE FROM issue WHERE id = 2;
