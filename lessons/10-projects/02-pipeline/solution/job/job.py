"""Cleans the trips, and writes the stations' figures and the model."""

from pyspark.sql import SparkSession, functions

spark = SparkSession.builder.appName("trips").getOrCreate()
trips = (
    spark.read.csv("/data/trips.csv", header=True, schema="trip_id string, station string, km double, minutes double")
    .where("station IS NOT NULL AND km > 0 AND minutes > 0")
    .distinct()
)
stations = trips.groupBy(trips.station.alias("name")).agg(
    functions.count("*").alias("trips"),
    functions.avg("minutes").alias("mean_minutes"),
)
model = trips.agg(
    functions.regr_intercept("minutes", "km").alias("intercept"),
    functions.regr_slope("minutes", "km").alias("slope"),
)
stations.write.csv("/results/stations", header=True, mode="overwrite")
model.write.csv("/results/model", header=True, mode="overwrite")
