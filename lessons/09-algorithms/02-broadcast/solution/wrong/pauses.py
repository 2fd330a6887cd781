from collections.abc import Callable


class Node:
    def __init__(self, name: str, peers: list[str], send: Callable) -> None:
        self.peers = peers
        self.send = send
        self.warnings: set[str] = set()
        self.round = 0
        self.last_busy_round = 0

    def broadcast(self, warning: str) -> None:
        self.receive("", [warning])

    def receive(self, sender: str, message: list[str]) -> None:
        if set(message) - self.warnings:
            self.last_busy_round = self.round + 15
        self.warnings.update(message)

    def tick(self) -> None:
        self.round += 1
        period = 2 if self.round <= self.last_busy_round else 60
        if self.round % period == 0:
            for peer in self.peers:
                self.send(peer, list(self.warnings))

    def read(self) -> set[str]:
        return self.warnings
