INSERT INTO member VALUES (21, 1, 'Ann@home'), (22, 1, NULL);
INSERT INTO slug VALUES (21, '/a', false), (22, '/b', true), (23, '/back', false);
INSERT INTO login VALUES (21, 'ann');
INSERT INTO badge (id, code) VALUES (21, NULL);
INSERT INTO tag VALUES (21, '{"name": "a"}'), (22, '{}');
INSERT INTO word VALUES (21, 'a');
