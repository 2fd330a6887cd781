"""Runs the code of the command `cell` in a notebook's kernel. A new Jupyter client would take many seconds to import.

Argument: the notebook's path on the local Jupyter server, which must need no token.
A request is code, ended by a zero byte. So is each record of the response, which begins with 1 (standard output),
2 (standard error) or x (the exit status).
"""

import json
import socketserver
import sys
import threading
from contextlib import suppress
from queue import Empty
from typing import Any
from urllib.request import urlopen

from jupyter_client import BlockingKernelClient, find_connection_file


def post(path: str, body: object = None) -> Any:
    with urlopen(f"http://127.0.0.1:8888/api/{path}", json.dumps(body).encode()) as response:
        return json.loads(response.read() or "null")


class Cell(socketserver.StreamRequestHandler):
    client: BlockingKernelClient | None = None
    kernel = ""
    done = False

    def handle(self) -> None:
        code = bytearray()
        while (byte := self.rfile.read(1)) != b"\0":
            if not byte:
                return
            code += byte
        client = self.connect()
        request = client.execute(code.decode(errors="replace"), allow_stdin=False, stop_on_error=False)
        threading.Thread(target=self.interrupt_when_closed, daemon=True).start()
        status = 0
        while not self.done:
            with suppress(Empty):
                message = client.get_iopub_msg(timeout=5)
                if message["parent_header"].get("msg_id") == request:
                    status |= self.show(message["msg_type"], message["content"])
        self.send(f"x{status}")

    @classmethod
    def connect(cls) -> BlockingKernelClient:
        # starts a kernel only if the notebook has none
        kernel = post("sessions", {"path": sys.argv[1], "name": sys.argv[1], "type": "notebook"})["kernel"]["id"]
        if cls.client is None or kernel != cls.kernel:
            if cls.client:
                cls.client.stop_channels()
            cls.client, cls.kernel = BlockingKernelClient(), kernel
            cls.client.load_connection_file(find_connection_file(f"kernel-{kernel}.json"))
            cls.client.start_channels(stdin=False, hb=False, control=False)
            # output is lost until the subscription has arrived
            while not cls.client.iopub_channel.socket.poll(3000):
                cls.client.kernel_info()
        # a full queue would drop what comes next
        for channel in (cls.client.shell_channel, cls.client.iopub_channel):
            while channel.msg_ready():
                channel.get_msg()
        return cls.client

    def show(self, kind: str, content: dict[str, Any]) -> bool:
        """Returns whether the message reports an error."""
        if kind == "stream":
            self.send(("1" if content["name"] == "stdout" else "2") + content["text"])
        elif kind in ("execute_result", "display_data"):
            self.send(f"1{content['data'].get('text/plain', '')}\n")
        elif kind == "error":
            self.send(f"2{content['ename']}: {content['evalue']}\n")
        elif kind == "status" and content["execution_state"] == "idle":
            self.done = True
        return kind == "error"

    def send(self, record: str) -> None:
        # the JVM's frames would scroll the Python error out of sight
        if record.startswith("2"):
            record = "".join(line for line in record.splitlines(True) if not line.startswith(("\tat ", "\t... ")))
        with suppress(OSError):  # the command was interrupted
            self.wfile.write(record.replace("\0", "").encode(errors="replace") + b"\0")

    def interrupt_when_closed(self) -> None:
        with suppress(OSError):
            self.connection.recv(1)
        if not self.done:
            try:
                post(f"kernels/{self.kernel}/interrupt")
            finally:
                self.done = True


socketserver.TCPServer.allow_reuse_address = True
socketserver.TCPServer(("0.0.0.0", 8889), Cell).serve_forever()
