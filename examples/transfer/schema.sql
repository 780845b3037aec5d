CREATE TABLE accounts (id int PRIMARY KEY, balance int);
INSERT INTO accounts SELECT generate_series(1, 100), 1000;
CREATE TABLE entries (transfer_id text PRIMARY KEY, amount int);
CREATE TABLE decisions (transfer_id text PRIMARY KEY, outcome text);
