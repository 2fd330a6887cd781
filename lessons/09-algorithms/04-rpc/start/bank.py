"""A bank that handles one request at a time. POST charges the amount in its body, and GET prints the statement."""

import sqlite3
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, HTTPServer

database = sqlite3.connect("/data/bank.db")
database.execute("CREATE TABLE IF NOT EXISTS charges (receipt INTEGER PRIMARY KEY, amount INTEGER, key TEXT)")


def charge(amount: int, key: str | None) -> int:
    """Returns the number of the receipt."""
    with database:  # one transaction, which is on the disk when this block ends
        return database.execute("INSERT INTO charges (amount, key) VALUES (?, ?)", (amount, key)).lastrowid


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        amount = int(self.rfile.read(int(self.headers["Content-Length"])))
        self.respond(f"receipt {charge(amount, self.headers['Idempotency-Key'])}")

    def do_GET(self) -> None:
        count, total = database.execute("SELECT count(*), total(amount) FROM charges").fetchone()
        self.respond(f"charges: {count}, total: {total:.0f}")

    def respond(self, text: str) -> None:
        with suppress(ConnectionError):  # the client may have given up
            self.send_response(200)
            self.end_headers()
            self.wfile.write(f"{text}\n".encode())


HTTPServer(("", 8000), Handler).serve_forever()
