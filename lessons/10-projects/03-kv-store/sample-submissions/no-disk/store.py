"""A key-value store that is replicated with Raft. The section numbers are those of the extended Raft paper."""

import json
import os
import random
import sys

NAME = os.environ["NODE_ID"]
PEERS = [peer for peer in os.environ["PEERS"].split(",") if peer]
MAJORITY = (len(PEERS) + 1) // 2 + 1
HEARTBEAT = 3


class Store:
    """The state machine. Replaying the log rebuilds it, including the IDs of finished writes."""

    def __init__(self) -> None:
        self.values: dict[str, str] = {}
        self.written: set[str] = set()

    def apply(self, request: dict) -> dict:
        key = request["key"]
        if request["op"] != "get" and request["id"] not in self.written:
            self.written.add(request["id"])
            kept = self.values.get(key, "") if request["op"] == "append" else ""
            self.values[key] = kept + request["value"]
        return {"id": request["id"], "value": self.values.get(key, "")}


class Raft:
    def __init__(self) -> None:
        # An entry is [term, request]. The one at index 0 is a placeholder.
        self.term, self.vote, self.log = 0, None, [[0, None]]
        self.role = "follower"
        self.committed = self.applied = 0
        self.store = Store()
        self.waiting: set[str] = set()
        self.reset_timer()

    def log_end(self) -> list[int]:
        return [self.log[-1][0], len(self.log) - 1]

    def reset_timer(self) -> None:
        self.timer = random.randint(10, 20)

    def send(self, peer: str, kind: str, **fields: object) -> None:
        self.out["send"].append({"to": peer, "body": {"kind": kind, "term": self.term, **fields}})

    def tick(self, messages: list[dict], requests: list[dict]) -> dict:
        self.out: dict = {"send": [], "responses": [], "applied": []}
        for message in messages:
            self.receive(message["from"], message["body"])
        for request in requests:
            self.accept(request)
        self.timer -= 1
        if self.timer <= 0 and self.role != "leader":
            self.stand()
        if self.role == "leader":
            self.lead()
        self.apply()
        return {**self.out, "role": self.role, "term": self.term}

    def receive(self, peer: str, body: dict) -> None:
        if body["term"] > self.term:
            if self.role == "leader":
                self.reset_timer()
            self.term, self.vote, self.role = body["term"], None, "follower"
        if body["term"] == self.term:
            getattr(self, f"on_{body['kind']}")(peer, body)
        elif body["kind"] in ("ask", "append"):
            self.send(peer, "outdated")

    def on_outdated(self, peer: str, body: dict) -> None:
        """Only its term matters."""

    # Elections (5.2)

    def stand(self) -> None:
        self.term, self.vote, self.role = self.term + 1, NAME, "candidate"
        self.votes: set[str] = set()
        self.reset_timer()
        for peer in PEERS:
            self.send(peer, "ask", end=self.log_end())
        self.on_vote(NAME, {})

    def on_ask(self, peer: str, body: dict) -> None:
        if self.vote in (None, peer) and body["end"] >= self.log_end():
            self.vote = peer
            self.reset_timer()
            self.send(peer, "vote")

    def on_vote(self, peer: str, body: dict) -> None:
        if self.role != "candidate":
            return
        self.votes.add(peer)
        if len(self.votes) >= MAJORITY:
            self.role, self.timer = "leader", 0
            self.next = dict.fromkeys(PEERS, len(self.log))
            self.match = dict.fromkeys(PEERS, 0)

    # Replication (5.3)

    def accept(self, request: dict) -> None:
        if self.role != "leader":
            self.out["responses"].append({"id": request["id"], "error": "not the leader"})
            return
        # Reads go through the log too, since this leader may have been replaced.
        self.log.append([self.term, request])
        self.waiting.add(request["id"])
        self.timer = 0

    def lead(self) -> None:
        if self.timer <= 0:
            self.timer = HEARTBEAT
            for peer in PEERS:
                before = self.next[peer] - 1
                self.send(peer, "append", before=[self.log[before][0], before], entries=self.log[before + 1 :], committed=self.committed)
        stored = sorted([len(self.log) - 1, *self.match.values()])[-MAJORITY]
        # An entry of an earlier term can be overwritten even if a majority has it (5.4.2).
        if stored > self.committed and self.log[stored][0] == self.term:
            self.committed = stored

    def on_append(self, peer: str, body: dict) -> None:
        self.role = "follower"
        self.reset_timer()
        term, index = body["before"]
        if index >= len(self.log) or self.log[index][0] != term:
            # The leader goes back a whole term at a time.
            doubted = self.log[min(index, len(self.log) - 1)][0]
            self.send(peer, "mismatch", index=max(0, [entry[0] for entry in self.log].index(doubted) - 1))
            return
        for entry in body["entries"]:
            index += 1
            # Only a conflict removes entries: this message may be older than the log.
            if index == len(self.log) or self.log[index][0] != entry[0]:
                self.log[index:] = [entry]
        self.committed = max(self.committed, min(body["committed"], index))
        self.send(peer, "stored", index=index)

    def on_stored(self, peer: str, body: dict) -> None:
        if self.role == "leader":
            self.match[peer] = max(self.match[peer], body["index"])
            self.next[peer] = self.match[peer] + 1

    def on_mismatch(self, peer: str, body: dict) -> None:
        if self.role == "leader":
            self.next[peer] = max(self.match[peer], min(body["index"], self.next[peer] - 1)) + 1

    def apply(self) -> None:
        while self.applied < self.committed:
            self.applied += 1
            request = self.log[self.applied][1]
            response = self.store.apply(request)
            self.out["applied"].append([self.applied, request["id"]])
            if request["id"] in self.waiting:
                self.waiting.remove(request["id"])
                self.out["responses"].append(response)


random.seed(os.environ["SEED"])
raft = Raft()
for line in sys.stdin:
    print(json.dumps(raft.tick(**json.loads(line))), flush=True)
