"""Cleans the trips, and stores the stations' figures and the model in Cassandra."""

from pathlib import Path

from cassandra.cluster import Cluster
from pyspark.sql import SparkSession, functions

spark = SparkSession.builder.appName("trips").getOrCreate()
trips = (
    spark.read.csv("/data/trips.csv", header=True, schema="trip_id string, station string, km double, minutes double")
    .where("station IS NOT NULL AND km > 0 AND minutes > 0")
    .distinct()
)
# The rollup's extra row, without a station, is for all trips. So the file is read only once.
rows = trips.rollup("station").agg(
    functions.count("*").alias("trips"),
    functions.avg("minutes").alias("mean"),
    functions.regr_intercept("minutes", "km").alias("intercept"),
    functions.regr_slope("minutes", "km").alias("slope"),
).collect()
spark.stop()

with Cluster(["cassandra"], connect_timeout=120, control_connection_timeout=120, schema_metadata_enabled=False) as cluster:
    session = cluster.connect()
    session.default_timeout = 120
    for statement in Path("/schema.cql").read_text().splitlines():
        session.execute(statement)
    for row in rows:
        if row.station is None:
            session.execute("INSERT INTO bikes.model (name, intercept, slope) VALUES ('minutes', %s, %s)", (row.intercept, row.slope))
        else:
            session.execute("INSERT INTO bikes.stations (name, trips, mean_minutes) VALUES (%s, %s, %s)", (row.station, row.trips, row.mean))
