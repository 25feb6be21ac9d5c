CREATE TABLE auth_user (id serial PRIMARY KEY, email text UNIQUE);
CREATE TABLE "Categories" (id serial PRIMARY KEY, name text);
CREATE TABLE asset (id uuid PRIMARY KEY, path text UNIQUE);
CREATE TABLE post (id int PRIMARY KEY, "categoryId" int, category int, category_ids int[], created_by int, user_email text,
    cover uuid, object_id text, about bigint, parent_id int, views bigint, stars int, stripe_id text, note text);
INSERT INTO post (id) VALUES (50);
