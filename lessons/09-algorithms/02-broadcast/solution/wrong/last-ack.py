import random
from collections.abc import Callable


class Node:
    def __init__(self, name: str, peers: list[str], send: Callable) -> None:
        self.name = name
        self.peers = peers
        self.send = send
        self.warnings: set[str] = set()
        self.known_to: dict[str, set[str]] = {peer: set() for peer in peers}

    def broadcast(self, warning: str) -> None:
        self.warnings.add(warning)

    def receive(self, sender: str, message: dict) -> None:
        self.warnings.update(message["warnings"])
        # Forgets what the peer acknowledged before.
        self.known_to[sender] = set(message["warnings"])
        if not message["ack"]:
            self.send(sender, {"ack": True, "warnings": message["warnings"]})

    def tick(self) -> None:
        behind = [peer for peer in self.peers if self.warnings - self.known_to[peer]]
        if behind:
            peer = random.choice(behind)
            self.send(peer, {"ack": False, "warnings": list(self.warnings - self.known_to[peer])})

    def read(self) -> set[str]:
        return self.warnings
