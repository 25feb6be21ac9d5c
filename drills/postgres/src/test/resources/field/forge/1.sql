BEGIN;
INSERT INTO issue (repo_id, index, title) VALUES (1, 1, 'held');
INSERT INTO comment (issue_id, poster_id, content) VALUES (101, 1, 'held');
UPDATE repository SET num_issues = num_issues + 1 WHERE id = 1;
COMMIT;
-- Later transactions hide the first one from xmin.
UPDATE issue SET title = 'held, and edited' WHERE id = 101;
UPDATE repository SET name = 'held' WHERE id = 1;
INSERT INTO comment (issue_id, poster_id, content) VALUES (101, 1, 'held');
INSERT INTO comment (issue_id, poster_id, content) VALUES (2, 1, 'held');
INSERT INTO comment (issue_id, poster_id, content) VALUES (1, 1, 'on an old issue');
BEGIN;
INSERT INTO issue (repo_id, index, title) VALUES (2, 101, 'its id is free');
INSERT INTO comment (issue_id, poster_id, content) VALUES (102, 1, 'on a new issue');
COMMIT;
