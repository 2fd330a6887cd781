"""What the clients saw, and whether a single copy of the data could have shown it."""

import json
import math


class Operation:
    """Each write has a value of its own, so a read shows which writes it has seen."""

    def __init__(self, number: int, kind: str, key: str, began: int) -> None:
        self.id, self.kind, self.key, self.began = f"r{number}", kind, key, began
        self.value = None if kind == "get" else f"<{number}>"
        self.ended: float = math.inf
        self.node: str | None = None

    @property
    def done(self) -> bool:
        return self.ended != math.inf

    def request(self) -> dict:
        return {"id": self.id, "op": self.kind, "key": self.key} | ({} if self.kind == "get" else {"value": self.value})

    def __str__(self) -> str:
        if self.kind != "get":
            return f"{self.kind} {self.key} {self.value}"
        return f"get {self.key} = {json.dumps(self.value[-60:])}" if self.done else f"get {self.key}"


def is_linearizable(operations: list[Operation]) -> bool:
    """Searches for an order that fits the times and the values. A write without a response may never have happened."""
    operations = sorted(operations, key=lambda one: one.began)
    required = sum(1 << at for at, one in enumerate(operations) if one.done)
    stack = [(0, "")]
    seen = set(stack)
    while stack:
        placed, value = stack.pop()
        if placed & required == required:
            return True
        first_end = math.inf
        for at, one in enumerate(operations):
            if placed >> at & 1:
                continue
            if one.began > first_end:
                break
            first_end = min(first_end, one.ended)
            if one.kind == "get" and one.value != value:
                continue
            state = (placed | 1 << at, value + one.value if one.kind == "append" else one.value)
            if state not in seen:
                seen.add(state)
                stack.append(state)
    return False


def with_causes(reads: list[Operation], writes: list[Operation]) -> list[Operation]:
    return reads + [write for write in writes if any(write.value in read.value for read in reads)]


def shrink(reads: list[Operation], writes: list[Operation]) -> list[Operation]:
    """Leaves out operations for as long as the rest is impossible. A write stays while a read shows it."""
    for size in (1, 2):  # nearly always enough
        found = [
            history
            for at, read in enumerate(reads)
            for chosen in ([[read]] if size == 1 else [[other, read] for other in reads[max(0, at - 8) : at]])
            for history in candidates(chosen, writes)
            if not is_linearizable(history)
        ]
        if found:
            return min(found, key=len)
    history = reads + writes
    for one in reads + writes:
        rest = [other for other in history if other is not one]
        is_shown = one.kind != "get" and any(other.kind == "get" and one.value in other.value for other in rest)
        if not is_shown and not is_linearizable(rest):
            history = rest
    return history


def candidates(reads: list[Operation], writes: list[Operation]) -> list[list[Operation]]:
    """These reads and the writes that they show, alone and with one write that they may have missed."""
    least = with_causes(reads, writes)
    missed = [write for write in writes if write not in least and write.ended < reads[-1].began]
    return [least] + [[*least, write] for write in missed[-8:]]


def offending(operations: list[Operation]) -> list[Operation] | None:
    """The shortest part of the history that was found to be impossible."""
    found = []
    for key in sorted({one.key for one in operations}):
        reads = [one for one in operations if one.key == key and one.kind == "get" and one.done]
        writes = [one for one in operations if one.key == key and one.kind != "get"]
        if not is_linearizable(reads + writes):
            found.append(shrink(reads, writes))
    return min(found, key=len, default=None)


def timeline(operations: list[Operation], events: list[tuple[int, str]]) -> list[str]:
    """A bar for each operation and a mark for each event, in order but not to scale. It fits a test's log of 12 lines."""
    operations = sorted(operations, key=lambda one: one.began)[-9:]
    first = min((one.began for one in operations), default=0)
    last = max((one.ended for one in operations if one.done), default=math.inf)
    events = [event for event in events if event[0] <= last]
    during = [event for event in events if event[0] >= first]
    events = (events[: len(events) - len(during)][-1:] + during)[len(operations) - 11 :]
    ticks = sorted({*(tick for tick, _ in events), *(one.began for one in operations), *(one.ended for one in operations)})
    column = {tick: 2 * at for at, tick in enumerate(ticks)}
    rows = [(tick, str(tick), " " * column[tick] + "*", text) for tick, text in events]
    for one in operations:
        bar = " " * column[one.began] + "[" + "=" * max(0, column[one.ended] - column[one.began] - 1) + ("]" if one.done else "?")
        span = f"{one.began}-{one.ended if one.done else ''}"
        rows.append((one.began, span, bar, f"{one}, {f'at {one.node}' if one.done else 'no response'}"))
    rows.sort(key=lambda row: row[0])
    return [f"{span:>9}  {bar:<{2 * len(ticks)}}  {text}" for _, span, bar, text in [(0, "ticks", "", "what happened"), *rows]]
