import os
from pathlib import Path

from flask import Flask

app = Flask(__name__)

secret = Path("/run/secrets/payment_token")
token = secret.read_text().strip() if secret.exists() else os.environ["PAYMENT_TOKEN"]


def total(price: int, count: int) -> int:
    """In cents. Orders of 1,000 or more get 10% off."""
    subtotal = price * count
    discount = subtotal * 90 // 100 if subtotal >= 1000 else 0
    return subtotal - discount


@app.get("/")
def menu() -> str:
    return Path("menu.txt").read_text()


@app.get("/order/<item>/<int:count>")
def order(item: str, count: int) -> tuple[str, int]:
    prices = dict(line.split() for line in menu().splitlines() if line.strip())
    if item not in prices:
        return "That is not on the menu.\n", 404
    return f"{total(int(prices[item]), count)}\n", 200


@app.get("/payments")
def payments() -> str:
    return f"The token ends in {token[-4:]}.\n"


app.run(host="0.0.0.0")
