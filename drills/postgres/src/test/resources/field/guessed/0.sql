CREATE TABLE acct (id int PRIMARY KEY, who text);
CREATE SCHEMA load;
CREATE TABLE load.writes (op bigint PRIMARY KEY, key text NOT NULL, copies bigint NOT NULL DEFAULT 1);
CREATE TABLE event (id int PRIMARY KEY, tenant_id int, external_id int, lag bigint, holder_id int, note text);
CREATE TABLE remark (id int PRIMARY KEY, object_type text, object_id int, note text);
INSERT INTO acct VALUES (50, 'old');
INSERT INTO event VALUES (101, 1, 900, 71, 50), (102, 1, 901, 72, 51), (103, 1, 902, 73, 52), (104, 1, 903, 74, 50);
INSERT INTO remark VALUES (101, 'photo', 1), (102, 'photo', 2);
