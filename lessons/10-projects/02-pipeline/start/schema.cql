CREATE KEYSPACE IF NOT EXISTS bikes WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
CREATE TABLE IF NOT EXISTS bikes.stations (name text PRIMARY KEY, trips int, mean_minutes double);
CREATE TABLE IF NOT EXISTS bikes.model (name text PRIMARY KEY, intercept double, slope double);
