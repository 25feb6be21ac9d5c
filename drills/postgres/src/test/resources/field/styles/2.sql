INSERT INTO auth_user (email) VALUES ('bob@home');
INSERT INTO "Categories" (name) VALUES ('other');
INSERT INTO asset VALUES ('22222222-2222-2222-2222-222222222222', '/held');
