"""The notice board's API. Its settings are DB_HOST, and DB_PASSWORD_FILE or DB_PASSWORD."""

import os
from contextlib import closing
from pathlib import Path

import psycopg2
from flask import Flask, request

VERSION = "1.0"

app = Flask(__name__)


def query(statement: str, *values: object) -> list[tuple]:
    file = os.environ.get("DB_PASSWORD_FILE")
    password = Path(file).read_text().strip() if file else os.environ.get("DB_PASSWORD")
    connection = psycopg2.connect(host=os.environ.get("DB_HOST", "localhost"), user="postgres", password=password, connect_timeout=10)
    with closing(connection), connection, connection.cursor() as cursor:
        cursor.execute(statement, values)
        return cursor.fetchall()


@app.errorhandler(psycopg2.Error)
def unavailable(error: psycopg2.Error) -> tuple[dict, int]:
    app.logger.error("%s", error)
    return {"error": "The database is not available."}, 503


@app.get("/api/version")
def version() -> dict:
    return {"version": VERSION}


@app.get("/api/health")
def health() -> dict:
    query("SELECT 1 FROM notes LIMIT 1")
    return {"status": "ok"}


@app.get("/api/notes")
def notes() -> list[str]:
    return [text for (text,) in query("SELECT text FROM notes ORDER BY id")]


@app.post("/api/notes")
def add_note() -> tuple[dict, int]:
    return {"id": query("INSERT INTO notes (text) VALUES (%s) RETURNING id", request.form["text"])[0][0]}, 201
