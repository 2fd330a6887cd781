"""Runs cqlsh's main function for one call after another, on one connection. bin/call-tool has the protocol."""

import contextlib
import functools
import io
import os
import socketserver
import sys
import traceback
from typing import Any

from cassandra.cluster import Cluster, Session
from cassandra.metadata import TableMetadata
from cqlshlib import cqlshmain


class SharedCluster(Cluster):
    """Outlives a call, because connecting reads the whole schema."""

    current: "SharedCluster | None" = None

    @classmethod
    def get(cls, **options: Any) -> "SharedCluster":
        if cls.current and not cls.current.is_connected():
            Cluster.shutdown(cls.current)
            cls.current = None
        # a heartbeat would time out while the container is paused
        cls.current = cls.current or cls(**options, idle_heartbeat_interval=0, max_schema_agreement_wait=60)
        return cls.current

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.by_keyspace: dict[str | None, Session] = {}

    def is_connected(self) -> bool:
        return any(session.get_pools() for session in self.by_keyspace.values())

    def connect(self, keyspace: str | None = None) -> Session:
        # one call's USE must not reach the next
        if keyspace in self.by_keyspace and self.by_keyspace[keyspace].keyspace != keyspace:
            self.by_keyspace.pop(keyspace).shutdown()
        if keyspace not in self.by_keyspace:
            self.by_keyspace[keyspace] = super().connect(keyspace)
        return self.by_keyspace[keyspace]

    def shutdown(self) -> None:
        """cqlsh calls this at the end of its input."""


class Shell(cqlshmain.Shell):
    def get_table_meta(self, ksname: str | None, tablename: str) -> TableMetadata:
        """The driver learns of a table that another client has created only seconds later."""
        try:
            return super().get_table_meta(ksname, tablename)
        except (cqlshmain.KeyspaceNotFound, cqlshmain.ColumnFamilyNotFound):
            if keyspace := ksname or self.current_keyspace:
                self.conn.refresh_keyspace_metadata(keyspace, 0)
                self.conn.refresh_table_metadata(keyspace, tablename, 0)
            return super().get_table_meta(ksname, tablename)


def run(directory: str, *arguments: str) -> int:
    try:
        os.chdir(directory)
        cqlshmain.main(list(arguments), "")
    except SystemExit as exited:
        if not isinstance(exited.code, str):
            return exited.code or 0
        print(exited.code, file=sys.stderr)
        return 1
    except Exception:
        traceback.print_exc()
        return 1
    return 0


class Lines(io.TextIOBase):
    def __init__(self, stream: str, response: list[str]) -> None:
        self.stream, self.response, self.rest = stream, response, ""

    def write(self, text: str) -> int:
        *lines, self.rest = (self.rest + text).split("\n")
        self.response += [self.stream + line for line in lines]
        return len(text)

    def close(self) -> None:
        if self.rest:
            self.write("\n")


class Call(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        request = b""
        while b"\0" not in request or request.count(0) <= int(request.partition(b"\0")[0]):
            if not (more := self.request.recv(65536)):
                return
            request += more
        response: list[str] = []
        with Lines("1", response) as out, Lines("2", response) as err:
            with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
                status = run(*os.fsdecode(request).split("\0")[1:-1])
        self.request.sendall(os.fsencode("\n".join([*response, f"x{status}\n"])))


cqlshmain.Cluster = SharedCluster.get
cqlshmain.Shell = Shell
for once in ("insert_driver_hooks", "setup_cqlruleset", "setup_cqldocs"):
    setattr(cqlshmain, once, functools.cache(getattr(cqlshmain, once)))
socketserver.TCPServer.allow_reuse_address = True
socketserver.TCPServer(("127.0.0.1", 7197), Call).serve_forever(poll_interval=3600)
