"""The buyer's network: an HTTP relay between the browser and the nodes, which injects faults."""
import dataclasses
import re
import socket
import threading

SILENCE = "silence"  # the request goes nowhere, and its connection stays open
HEAD_ONLY = "head only"  # the response's body never arrives
CUT = "cut"  # the connection is closed in the middle of the body


def foreign(status, body, content_type="text/html"):
    """An answer of a hotspot, proxy or CDN."""
    return f"HTTP/1.1 {status} Other\r\nContent-Type: {content_type}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode()


@dataclasses.dataclass
class Exchange:
    method: str
    target: str
    status: int = 0
    size: int = 0  # bytes passed to the browser, with the head

    @property
    def path(self):
        return self.target.split("?")[0]


def read_head(source):
    lines = []
    while (line := source.readline()) not in (b"\r\n", b""):
        lines.append(line)
    return b"".join(lines)


def length_in(head):
    found = re.search(rb"(?im)^content-length: *(\d+)", head)
    return found and int(found[1])


class Relay:
    """`node_for(exchange)` chooses a node's (host, port) for each request. `fault(exchange)` gives None, one of the faults above, or
    the bytes of an answer."""

    def __init__(self, node):
        self.node_for = lambda _: node
        self.fault = lambda _: None
        self.before_cut = lambda: None
        self.exchanges = []
        self._connections = set()
        self._silent = set()
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self._listener.getsockname()[1]}"
        threading.Thread(target=self._accept, daemon=True).start()

    def silence_all(self):
        """As after a change from Wi-Fi to mobile data: the open connections pass nothing more, and are not closed."""
        self._silent |= self._connections

    def break_all(self):
        for connection in list(self._connections):
            self._shut(connection)

    def close(self):
        self._shut(self._listener)
        self._listener.close()
        self.break_all()

    @staticmethod
    def _shut(connection):
        try:
            connection.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass  # closed already

    def _accept(self):
        while True:
            try:
                browser = self._listener.accept()[0]
            except OSError:
                return
            self._connections.add(browser)
            threading.Thread(target=self._serve, args=(browser,), daemon=True).start()

    def _serve(self, browser):
        with browser, browser.makefile("rb") as requests:
            try:
                while self._pass_one(browser, requests):
                    pass
                if browser in self._silent:
                    requests.read()  # until the browser gives up
            except OSError:
                pass  # either side may close at any time
            self._connections.discard(browser)

    def _pass_one(self, browser, requests):
        """Whether the connection can take another request."""
        head = read_head(requests)
        if not head or browser in self._silent:
            return False
        body = requests.read(length_in(head) or 0)
        exchange = Exchange(*head.decode().split(" ")[:2])
        self.exchanges.append(exchange)
        fault = self.fault(exchange)
        if isinstance(fault, bytes):
            browser.sendall(fault)
            return True
        if fault == SILENCE:
            self._silent.add(browser)
            return False
        with socket.create_connection(self.node_for(exchange)) as node, node.makefile("rb") as answer:
            node.sendall(head + b"\r\n" + body)
            return self._pass_answer(browser, answer, exchange, fault)

    def _pass_answer(self, browser, answer, exchange, fault):
        def send(data):
            if browser not in self._silent:
                exchange.size += len(data)
                browser.sendall(data)
        head = read_head(answer)
        if not head:
            return False
        exchange.status = int(head.split(b" ")[1])
        length = 0 if exchange.status in (204, 304) else length_in(head)
        send(head + b"\r\n")
        if fault == HEAD_ONLY:
            self._silent.add(browser)
        elif length is not None:
            send(answer.read(length // 2 if fault == CUT else length))
            if fault == CUT:
                self.before_cut()
        else:
            while browser not in self._silent and (data := answer.read1()):
                send(data)
        return length is not None and not fault
