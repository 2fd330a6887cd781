CREATE TABLE IF NOT EXISTS stations (name text PRIMARY KEY, wind int);

-- Each write waits until every replica has it.
CONSISTENCY ALL;
INSERT INTO stations (name, wind) VALUES ('harbour', 20);
INSERT INTO stations (name, wind) VALUES ('airport', 15);
INSERT INTO stations (name, wind) VALUES ('forest', 5);
