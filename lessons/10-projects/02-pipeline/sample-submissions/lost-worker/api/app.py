import math
from functools import cache

from cassandra.cluster import Cluster, Session
from flask import Flask, abort, request

app = Flask(__name__)


@cache
def session() -> Session:
    """Connects at the first request, so that the API can start before Cassandra."""
    connected = Cluster(["cassandra"], connect_timeout=60, control_connection_timeout=60, schema_metadata_enabled=False).connect()
    connected.default_timeout = 60
    return connected


@app.get("/stations/<name>")
def station(name: str) -> dict:
    row = session().execute("SELECT trips, mean_minutes FROM bikes.stations WHERE name = %s", [name]).one() or abort(404)
    return row._asdict()


@app.get("/predict")
def predict() -> dict:
    km = request.args.get("km", 0, float)
    if not 0 < km < math.inf:
        abort(400)
    model = session().execute("SELECT intercept, slope FROM bikes.model WHERE name = 'minutes'").one() or abort(503)
    return {"minutes": model.intercept + model.slope * km}
