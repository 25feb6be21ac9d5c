UPDATE pair SET note = 'other' WHERE b = 2;
INSERT INTO pair VALUES (2, 2, 'other');
