INSERT INTO acct VALUES (1, 'other');
