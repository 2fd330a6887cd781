CREATE TABLE stations (name text PRIMARY KEY, trips integer NOT NULL, mean_minutes double precision NOT NULL);
CREATE TABLE model (intercept double precision NOT NULL, slope double precision NOT NULL);
