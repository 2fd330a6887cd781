"""The network, the clients and the faults. Scenarios drive a Cluster, which watches Raft's safety rules meanwhile."""

import json
import random
from collections.abc import Callable, Iterable

from history import Operation, offending, timeline
from node import Failed, Node

# In ticks.
DEADLINE = 300
CLIENT_TIMEOUT = 8


class Cluster:
    def __init__(self, folder: str, count: int, seed: int, verbose: bool) -> None:
        self.names = [f"n{number + 1}" for number in range(count)]
        self.nodes = {name: Node(name, self.others(name), f"{folder}/{name}", verbose) for name in self.names}
        self.random = random.Random(seed)
        self.verbose = verbose
        self.now = 0
        self.events: list[tuple[int, str]] = []
        self.cut: set[tuple[str, str]] = set()
        self.down: set[str] = set()
        self.unreliable = False
        # (due, receiver, sender, body). A client is the sender None.
        self.in_flight: list[tuple[int, str, str | None, object]] = []
        self.history: dict[str, Operation] = {}
        self.retries: dict[Operation, tuple[int, list[str]]] = {}
        self.last_server = self.names[0]
        self.leaders: dict[int, str] = {}
        self.applied: dict[int, tuple[str | None, str, int]] = {}
        for node in self.nodes.values():
            node.start(self.random.randrange(2**31))

    def others(self, *names: str) -> list[str]:
        return [name for name in self.names if name not in names]

    def note(self, text: str) -> None:
        self.events.append((self.now, text))
        if self.verbose:
            print(f"{self.now:>5} {text}")

    def failed(self, reason: str, *operations: Operation) -> Failed:
        """An impossible history explains more than any of its consequences."""
        self.judge()
        return Failed(reason, timeline(list(operations), self.events))

    # Faults

    def isolate(self, *group: str) -> None:
        """Heals all links, and then cuts those between the group and the rest."""
        self.cut = {link for one in group for other in self.others(*group) for link in ((one, other), (other, one))}
        self.in_flight = [packet for packet in self.in_flight if (packet[2], packet[1]) not in self.cut]
        self.note(f"{' and '.join(group)} cut off" if group else "all links healed")

    def heal(self) -> None:
        self.isolate()

    def kill(self, *names: str) -> None:
        self.down.update(names)
        self.note(f"{' and '.join(names)} killed")

    def restart(self, *names: str) -> None:
        for name in names:
            self.nodes[name].start(self.random.randrange(2**31))
        self.down.difference_update(names)
        self.note(f"{' and '.join(names)} restarted")

    def take(self, sender: str) -> list[tuple]:
        """Removes the sender's messages from the network. `release` delivers them late."""
        taken = [packet for packet in self.in_flight if packet[2] == sender]
        self.in_flight = [packet for packet in self.in_flight if packet[2] != sender]
        return taken

    def release(self, packets: Iterable[tuple]) -> None:
        self.in_flight += [packet for packet in packets if (packet[2], packet[1]) not in self.cut]

    # Time

    def tick(self, *only: str) -> None:
        """If nodes are named, the others stall: they get no tick, and their messages wait."""
        self.now += 1
        for operation, (due, targets) in self.retries.items():
            if due <= self.now:
                self.post(targets[0], None, operation.request(), 0)
                self.retries[operation] = (self.now + CLIENT_TIMEOUT, targets[1:] + targets[:1])
        self.in_flight = [packet for packet in self.in_flight if packet[1] not in self.down]
        for name in only or self.names:
            if name not in self.down:
                self.step(name)

    def wait(self, ticks: int, until: Callable[[], object] = lambda: False, only: Iterable[str] = ()) -> bool:
        for _ in range(ticks):
            if until():
                return True
            self.tick(*only)
        return bool(until())

    def post(self, receiver: str, sender: str | None, body: object, delay: int) -> None:
        if (sender, receiver) in self.cut:
            return
        for _ in range(self.random.choices((0, 1, 2), (1, 8, 1))[0] if self.unreliable else 1):
            late = self.random.randrange(1, 25) if self.unreliable and self.random.random() < 0.15 else 0
            self.in_flight.append((self.now + delay + late, receiver, sender, body))

    def step(self, name: str) -> None:
        due = [packet for packet in self.in_flight if packet[1] == name and packet[0] <= self.now]
        self.in_flight = [packet for packet in self.in_flight if packet[1] != name or packet[0] > self.now]
        if self.verbose:
            for _, _, sender, body in due:
                print(f"{self.now:>5} {sender or 'client'} -> {name} {json.dumps(body)}")
        node = self.nodes[name]
        messages = [{"from": sender, "body": body} for _, _, sender, body in due if sender]
        reply = node.tick(messages, [body for _, _, sender, body in due if not sender])
        for message in reply["send"]:
            self.post(message["to"], name, message["body"], 1)
        for response in reply["responses"]:
            if not self.unreliable or self.random.random() > 0.2:
                self.receive(node, response)
        if node.role == "leader" and self.leaders.get(node.term) != name:
            self.note(f"{name} leads term {node.term}")
            if self.leaders.setdefault(node.term, name) != name:
                raise self.failed(f"{self.leaders[node.term]} and {name} have both been the leader of term {node.term}.")
        for index, request in reply["applied"]:
            earlier, where, when = self.applied.setdefault(index, (request, name, self.now))
            if earlier != request:
                both = [self.history[one] for one in (earlier, request) if one in self.history]
                first, second = (self.history.get(one, "an entry without a request") for one in (earlier, request))
                reason = f"At log index {index}, {where} applied {first} in tick {when}, but {name} applied {second} in tick {self.now}."
                raise self.failed(reason, *both)

    # Elections

    def leads(self, name: str) -> bool:
        return name not in self.down and self.nodes[name].role == "leader"

    def leader(self, *among: str) -> str:
        """Waits until these nodes, or all, agree on a term, and one of them leads it. The others stall."""
        names = list(among or self.others(*self.down))
        if not self.wait(DEADLINE, lambda: any(map(self.leads, names)) and len({self.nodes[one].term for one in names}) == 1, names):
            raise self.failed(f"{', '.join(names)} can reach each other, but have not agreed on a leader within {DEADLINE} ticks.")
        return next(filter(self.leads, names))

    def favour(self, candidate: str, voter: str, until: Callable[[], object]) -> bool:
        """Stalls everybody else, and the voter unless it has a message, so that the candidate times out first."""
        self.take(voter)
        for _ in range(DEADLINE):
            self.tick(candidate)
            if until():
                return True
            if any(packet[1:3] == (voter, candidate) for packet in self.in_flight):
                self.tick(voter)
        return False

    def elect(self, candidate: str, voter: str) -> bool:
        """Whether the candidate wins a new term. A correct voter may well refuse. The winner's first messages are lost."""
        self.isolate(*self.others(candidate, voter))
        node, term = self.nodes[candidate], max(self.leaders, default=0)
        won = self.favour(candidate, voter, lambda: self.leads(candidate) and node.term > term)
        self.take(candidate)
        return won

    # Clients

    def send(self, kind: str, key: str, to: Iterable[str] = (), retry: bool = True) -> Operation:
        """Starts a get, put or append. Its client tries the nodes in turn."""
        operation = Operation(len(self.history) + 1, kind, key, self.now + 1)
        self.history[operation.id] = operation
        if retry:
            self.retry(operation, to)
        else:
            self.post(next(iter(to)), None, operation.request(), 1)
        return operation

    def retry(self, operation: Operation, to: Iterable[str] = ()) -> None:
        self.retries[operation] = (self.now, sorted(to or self.names, key=lambda name: name != self.last_server))

    def receive(self, node: Node, response: dict) -> None:
        operation = self.history.get(response["id"])
        if operation is None:
            raise node.failed(f"responded to {json.dumps(response['id'][:40])}, which is no request's ID.")
        if operation.done:
            return
        if response.get("error"):
            if operation in self.retries:
                self.retries[operation] = (self.now + 1, self.retries[operation][1])
            return
        if operation.kind == "get":
            if not isinstance(response.get("value"), str):
                raise node.failed('responded to a get without a text as "value". A missing key has the empty text.')
            operation.value = response["value"]
        operation.ended, operation.node, self.last_server = self.now, node.name, node.name
        self.retries.pop(operation, None)
        if self.verbose:
            print(f"{self.now:>5} {node.name} -> client {operation}")

    def finish(self, *operations: Operation, only: Iterable[str] = ()) -> None:
        if not self.wait(DEADLINE, lambda: all(one.done for one in operations), only):
            late = next(one for one in operations if not one.done)
            raise self.failed(f"{late} got no response within {DEADLINE} ticks, although a majority was available.", late)

    def call(self, kind: str, key: str, *among: str) -> None:
        """One operation, from start to finish. If nodes are named, the others stall."""
        self.finish(self.send(kind, key, among), only=among)

    def load(self, ticks: int, clients: int = 3) -> None:
        """Each client sends random operations, one after the other."""
        for _ in range(ticks):
            if len(self.retries) < clients:
                self.send(self.random.choice(("get", "get", "put", "append", "append")), self.random.choice("xyz"))
            self.tick()

    def judge(self) -> None:
        part = offending(list(self.history.values()))
        if part:
            raise Failed("No single copy of the data could have given these responses.", timeline(part, self.events))

    def conclude(self) -> None:
        """Ends all faults, reads every key, and judges the history."""
        self.unreliable = False
        if self.cut:
            self.heal()
        if self.down:
            self.restart(*sorted(self.down))
        self.finish(*self.retries)
        for key in sorted({one.key for one in self.history.values()}):
            self.call("get", key)
        self.judge()
        if len(self.names) > 1 and self.history:
            self.wait(5)
            reported = {request for request, _, _ in self.applied.values()}
            for one in self.history.values():
                if one.done and one.kind != "get" and one.id not in reported:
                    raise self.failed(f'{one} was acknowledged, but no node has listed it under "applied".', one)
