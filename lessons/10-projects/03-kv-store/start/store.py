"""A node that speaks the protocol, but stores nothing yet."""

import json
import sys

for line in sys.stdin:
    tick = json.loads(line)
    responses = [{"id": request["id"], "value": ""} for request in tick["requests"]]
    print(json.dumps({"responses": responses}), flush=True)
