from collections.abc import Callable


class Node:
    def __init__(self, name: str, peers: list[str], send: Callable) -> None:
        self.name = name
        self.peers = peers
        self.send = send
        self.counts = dict.fromkeys([name, *peers], 0)
        self.announced = 0

    def add(self, amount: int) -> None:
        self.counts[self.name] += amount

    def receive(self, sender: str, message: dict[str, int]) -> None:
        for name, count in message.items():
            self.counts[name] = max(self.counts[name], count)

    def tick(self) -> None:
        if self.announced == self.read():
            return
        self.announced = self.read()
        for peer in self.peers:
            self.send(peer, self.counts)

    def read(self) -> int:
        return sum(self.counts.values())
