import json
import sys

values: dict[str, str] = {}

for line in sys.stdin:
    responses = []
    for request in json.loads(line)["requests"]:
        key = request["key"]
        if request["op"] != "get":
            values[key] = (values.get(key, "") if request["op"] == "append" else "") + request["value"]
        responses.append({"id": request["id"], "value": values.get(key, "")})
    print(json.dumps({"responses": responses}), flush=True)
