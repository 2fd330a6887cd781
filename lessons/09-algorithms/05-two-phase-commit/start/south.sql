CREATE TABLE accounts (name text PRIMARY KEY, balance integer CHECK (balance >= 0));
INSERT INTO accounts VALUES ('bo', 100);
