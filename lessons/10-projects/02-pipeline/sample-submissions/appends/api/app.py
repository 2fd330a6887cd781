import math
from contextlib import closing

import psycopg2
from flask import Flask, abort, request

app = Flask(__name__)


def row(query: str, *values: object) -> tuple | None:
    with closing(psycopg2.connect("")) as connection, connection.cursor() as cursor:
        cursor.execute(query, values)
        return cursor.fetchone()


@app.get("/stations/<name>")
def station(name: str) -> dict:
    trips, mean = row("SELECT trips, mean_minutes FROM stations WHERE name = %s", name) or abort(404)
    return {"trips": trips, "mean_minutes": mean}


@app.get("/predict")
def predict() -> dict:
    km = request.args.get("km", 0, float)
    if not 0 < km < math.inf:
        abort(400)
    intercept, slope = row("SELECT intercept, slope FROM model") or abort(503)
    return {"minutes": intercept + slope * km}
