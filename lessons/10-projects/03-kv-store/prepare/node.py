"""One of the student's processes, behind the pipes that its supervisor connects it to."""

import json
import os
import select

# Generous: a JVM on a slow computer needs a good part of it for its first line.
REPLY_SECONDS = 90
LONGEST_LINE = 1_000_000


class Failed(Exception):
    """The store has broken a rule. `details` are shown before the reason."""

    def __init__(self, reason: str, details: list[str] | None = None) -> None:
        super().__init__(reason)
        self.details = details or []


def is_list(value: object, fits) -> bool:
    return isinstance(value, list) and all(map(fits, value))


class Node:
    def __init__(self, name: str, peers: list[str], folder: str, verbose: bool) -> None:
        self.name, self.peers, self.folder, self.verbose = name, peers, folder, verbose
        self.control = os.open(f"{folder}/control", os.O_WRONLY)
        self.life = 0
        self.pipes: list[int] = []
        self.errors = ""

    def start(self, seed: int) -> None:
        """Kills the previous process. Its input stays open until then, so that it cannot save anything on its way out."""
        self.life += 1
        paths = [f"{self.folder}/{self.life}.{ending}" for ending in ("in", "out", "err")]
        for path in paths:
            os.mkfifo(path)
            os.chmod(path, 0o666)
        os.write(self.control, f"{self.life} {self.name} {seed} {','.join(self.peers)}\n".encode())
        old, self.pipes = self.pipes, [os.open(path, os.O_WRONLY if path.endswith("in") else os.O_RDONLY) for path in paths]
        for pipe in old:
            os.close(pipe)
        os.set_blocking(self.pipes[0], False)
        self.readable = self.pipes[1:]
        self.role, self.term = None, 0

    def tick(self, messages: list[dict], requests: list[dict]) -> dict:
        unsent = json.dumps({"messages": messages, "requests": requests}).encode() + b"\n"
        line = b""
        stdin, stdout, stderr = self.pipes
        while not line.endswith(b"\n"):
            if unsent:
                unsent = self.write(unsent)
            ready, room, _ = select.select(self.readable, [stdin] if unsent else [], [], REPLY_SECONDS)
            if not ready and not room:
                raise self.failed(f"printed no line within {REPLY_SECONDS} seconds. Does it flush its output?")
            if stderr in ready:
                self.note_errors()
            elif stdout in ready:
                chunk = os.read(stdout, 65536)
                if not chunk:
                    raise self.failed("has exited.")
                line += chunk
                if len(line) > LONGEST_LINE:
                    raise self.failed("printed a line of more than 1 MB.")
        return self.parse(line)

    def write(self, data: bytes) -> bytes:
        try:
            return data[os.write(self.pipes[0], data) :]
        except BlockingIOError:
            return data
        except BrokenPipeError:  # its output ends too, after its last errors
            return b""

    def note_errors(self) -> None:
        chunk = os.read(self.pipes[2], 65536)
        if not chunk:
            self.readable.pop()
        text = chunk.decode(errors="replace")
        self.errors = (self.errors + text)[-1500:]
        if self.verbose:
            print(text, end="")

    def parse(self, line: bytes) -> dict:
        try:
            reply = json.loads(line)
        except (ValueError, RecursionError):
            reply = None
        if not isinstance(reply, dict):
            raise self.failed(f"printed {line[:80].decode(errors='replace')!r}, which is not one line with a JSON object.")
        for field, fits, form in (
            ("send", lambda one: isinstance(one, dict) and one.get("to") in self.peers and "body" in one, '{"to": PEER, "body": ...}'),
            ("responses", lambda one: isinstance(one, dict) and isinstance(one.get("id"), str), '{"id": ID, ...}'),
            ("applied", lambda one: isinstance(one, list) and len(one) == 2 and isinstance(one[0], int) and isinstance(one[1], str | None), "[INDEX, ID]"),
        ):
            reply[field] = reply.get(field) or []
            if not is_list(reply[field], fits):
                raise self.failed(f'printed a "{field}" that is not a list of {form}.')
        if len(reply["send"]) > 500:
            raise self.failed("sent more than 500 messages in one tick.")
        self.role, self.term = reply.get("role"), reply.get("term", 0)
        if not isinstance(self.term, int):
            raise self.failed('printed a "term" that is not a whole number.')
        return reply

    def failed(self, what: str) -> Failed:
        return Failed(f"{self.name} {what}", self.errors.splitlines()[-10:])
