"""The built-in gate as a proxy: what passes in both directions, HTTPS sites, reloading, draining, and nodes that are frozen or stray."""
import contextlib
import hashlib
import http.client
import http.server
import os
import pathlib
import queue
import shutil
import signal
import socket
import ssl
import subprocess
import threading

from gate_test import BROWSER, PLACES, Caddy, HAProxy, Nginx
from harness import Case, Node, free_port, main, wait_for


def make_certificate(stem, names):
    """Writes a self-signed STEM.crt and STEM.key."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=test", "-days", "90",
                    "-addext", f"subjectAltName={names}", "-out", f"{stem}.crt", "-keyout", f"{stem}.key"], check=True, capture_output=True)
    return pathlib.Path(stem)


class Pages(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def send(self, body, status=200):
        self.wfile.write(b"HTTP/1.1 %d Any\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body))

    def handle_expect_100(self):
        if self.path == "/refuse":
            self.send(b"too large", 413)
            return False
        return super().handle_expect_100()

    def do_GET(self):
        self.server.seen.append((self.path, self.headers))
        if self.path == "/broken":
            self.close_connection = True
        elif self.path == "/hints":
            self.wfile.write(b"HTTP/1.1 103 Early Hints\r\nLink: </a.css>\r\n\r\n")
            self.send(b"page")
        elif self.path == "/events":
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n6\r\ndata\n\n\r\n")
            self.rfile.read(1)
        elif self.path.endswith("/stream"):  # sends what the test puts in, and breaks off at None
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nCache-Control: no-store, no-transform\r\n"
                             b"Transfer-Encoding: chunked\r\n\r\n")
            while (data := self.server.chunks.get(timeout=30)) is not None:
                self.wfile.write(b"%x\r\n%s\r\n" % (len(data), data))
            self.close_connection = True
        elif self.headers["Upgrade"] == "websocket":
            self.wfile.write(b"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                             b"Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n")
            while data := self.rfile.read1():
                self.wfile.write(data)
        else:
            self.send(b"the site")

    def do_POST(self):
        self.server.seen.append((self.path, self.headers))
        size = int(self.headers["Content-Length"])
        if self.path == "/mirror":  # responds while the body arrives
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n" % size)
            while size and (data := self.rfile.read1(size)):
                size -= self.wfile.write(data)
            return
        body = self.rfile.read(size)
        if self.path == "/held":
            self.server.release.wait(30)
        self.send(hashlib.sha256(body).hexdigest().encode())

    def log_message(self, *_):
        pass


class Site(http.server.ThreadingHTTPServer):
    daemon_threads = True

    def __init__(self, certificate=None):
        self.port = free_port()
        super().__init__(("127.0.0.1", self.port), Pages)
        self.seen, self.server_names, self.release = [], [], threading.Event()
        self.chunks = queue.Queue()
        if certificate:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(f"{certificate}.crt", f"{certificate}.key")
            tls.sni_callback = lambda _, name, __: self.server_names.append(name)
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def handle_error(self, *_):
        pass  # the gate went away

    def end(self):
        self.shutdown()
        self.server_close()


class Gate(Node):
    def __init__(self, folder, site, nodes, *options):
        super().__init__(folder, None)
        self.options = "--site", site, "--nodes", ",".join(f"127.0.0.1:{node.port}" for node in nodes), *options

    def start(self, wait=True):
        self.launch("--role", "gate", "--listen", f"127.0.0.1:{self.port}", *self.options)
        wait_for(lambda: not self.running or "gate.ready" in self.log_text(), 20, self.log_text)
        return self

    def await_log(self, text):
        wait_for(lambda: text in self.log_text(), 20, lambda: f"{text} in {self.log_text()}")


def read_until(connection, end):
    got = b""
    while end not in got:
        piece = connection.recv(65536)
        assert piece, f"closed after {got!r}"
        got += piece
    return got


class Transport(Case):
    UPGRADE = "Upgrade: websocket", "Connection: Upgrade", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==", "Sec-WebSocket-Version: 13"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.site = Site()
        cls.addClassCleanup(cls.site.end)
        cls.node = cls.make_node("--trusted-proxy", "127.0.0.1").start()
        event = {"name": "Any", "startsAt": "2031-05-01T20:00", "gate": "renewed", "timeZone": "UTC"}
        cls.node.put_event({**event, "id": "shop", "admission": {"mode": "off"}})
        cls.node.put_event({**event, "id": "paused", "gateWhenDown": "open"})
        cls.node.act("paused", "pause")

    def make_gate(self, *options, site=None, nodes=None, lines=("--lines", "/=shop")):
        gate = Gate(self.make_folder(f"gate{len(self.programs)}"), site or f"http://127.0.0.1:{self.site.port}", nodes or [self.node], *lines, *options)
        self.programs.append(gate)
        self.addCleanup(gate.end)
        return gate.start()

    def connect(self, front, line, *fields):
        connection = socket.create_connection(("127.0.0.1", front.port), 20)
        self.addCleanup(connection.close)
        connection.sendall("\r\n".join([line, f"Host: 127.0.0.1:{front.port}", *fields, "", ""]).encode())
        return connection

    def test_interim_responses_come_from_the_site(self):
        gate = self.make_gate()
        refused = self.connect(gate, "POST /refuse HTTP/1.1", "Content-Length: 9000000", "Expect: 100-continue")
        self.assertRegex(read_until(refused, b"too large"), b"^HTTP/1.1 413 ")
        hinted = self.connect(gate, "GET /hints HTTP/1.1")
        self.assertRegex(read_until(hinted, b"page"), b"^HTTP/1.1 103 Early Hints\r\nLink: </a.css>\r\n\r\nHTTP/1.1 200 ")
        old = read_until(self.connect(gate, "GET /hints HTTP/1.0", "Connection: keep-alive"), b"page")
        self.assertRegex(old, b"^HTTP/1.1 200 Any\r\nContent-Length: 4\r\nCache-Control: private\r\nConnection: keep-alive\r\n")

    def test_a_response_flows_while_the_request_is_sent(self):
        connection = self.connect(self.make_gate(), "POST /mirror HTTP/1.1", "Content-Length: 6")
        for word in (b"one", b"two"):
            connection.sendall(word)
            read_until(connection, word)

    def test_an_event_stream_flows_at_once_and_a_broken_one_has_no_final_chunk(self):
        gate = self.make_gate(nodes=[self.site], lines=("--lines", "/="))  # the site stands in for a node too
        for path in ("/stream", "/line/api/v1/events/shop/queue/stream"):
            for is_complete in (True, False):
                with self.subTest(path=path, is_complete=is_complete):
                    response = http.client.HTTPResponse(self.connect(gate, f"GET {path} HTTP/1.1"))
                    self.addCleanup(response.close)
                    response.begin()
                    self.assertEqual((response.chunked, response.headers["Cache-Control"]), (True, "no-store, no-transform"))
                    for event in (b"data: 1\n\n", b"data: 2\n\n"):
                        self.site.chunks.put(event)
                        self.assertEqual(response.read(len(event)), event)
                    if is_complete:
                        self.site.chunks.put(b"")
                    self.site.chunks.put(None)
                    with contextlib.nullcontext() if is_complete else self.assertRaises(http.client.IncompleteRead):
                        self.assertEqual(response.read(), b"")
                    wait_for(self.site.chunks.empty, 20, "the site has ended the stream")

    def test_large_heads(self):
        client = self.make_gate().client()
        for path in ("/", "/line/healthz"):
            self.assertEqual(client.get(path, Cookie="a=" + "x" * 60_000).status, 200, path)
        self.assertEqual(len(self.site.seen[-1][1]["Cookie"]), 60_002)
        self.assertEqual(client.get("/", Cookie="a=" + "x" * 70_000).status, 431)

    def test_web_sockets_pass_every_front(self):
        fronts = [self.make_gate()]
        for sample in (Nginx, Caddy, HAProxy):
            if shutil.which(sample.program, path=PLACES):
                fronts.append(sample(self.make_folder(sample.program), self.site.port, self.node.port).start())
                self.programs.append(fronts[-1])
        for front in fronts:
            with self.subTest(front=type(front).__name__):
                connection = self.connect(front, "GET /socket HTTP/1.1", *self.UPGRADE)
                self.assertRegex(read_until(connection, b"\r\n\r\n"), b"^HTTP/1.1 101 ")
                connection.sendall(b"hello")
                read_until(connection, b"hello")
                connection.close()
                read_until(self.connect(front, "GET /events HTTP/1.1"), b"data\n\n")
                read_until(self.connect(front, "GET /h2c HTTP/1.1", "Upgrade: h2c", "Connection: Upgrade"), b"the site")
                self.assertIsNone(self.site.seen[-1][1]["Upgrade"])

    def test_a_broken_page_leaves_the_site_to_the_others(self):
        client = self.make_gate("--trusted-proxy", "127.0.0.1").client()
        for n in range(8):
            self.assertEqual(client.get("/broken", X_Forwarded_For=f"192.0.2.{n}").code, "SITE_AWAY")
        self.assertEqual(client.get("/").body, b"the site")

    def test_a_second_gate_cannot_share_the_port(self):
        first = self.make_gate("--io-threads", "2")
        second = Gate(self.make_folder("second"), f"http://127.0.0.1:{self.site.port}", [self.node], "--lines", "/=shop", "--io-threads", "2")
        self.programs.append(second)
        second.port = first.port
        self.assertEqual(second.start().process.wait(20), 1)
        self.assertIn("cannot listen", second.log_text())
        self.assertEqual([first.client().get("/").status for _ in range(4)], [200] * 4)

    def test_an_https_site_is_verified(self):
        certificate, other = make_certificate(self.folder / "site", "DNS:shop.example"), make_certificate(self.folder / "other", "DNS:shop.example")
        site = Site(certificate)
        self.addCleanup(site.end)
        address, name, authorities = f"https://127.0.0.1:{site.port}", ("--site-tls-name", "shop.example"), self.folder / "ca.crt"
        for options in (name, ("--site-ca", f"{certificate}.crt"), ("--site-ca", f"{certificate}.crt", "--site-tls-name", "other.example")):
            self.assertEqual(self.make_gate(*options, site=address).client().get("/").code, "SITE_AWAY", options)
        shutil.copy(f"{other}.crt", authorities)
        gate = self.make_gate("--site-ca", authorities, *name, site=address)
        self.assertEqual((gate.client().get("/").code, site.seen), ("SITE_AWAY", []))
        shutil.copy(f"{certificate}.crt", authorities)
        gate.process.send_signal(signal.SIGHUP)
        gate.await_log("gate.certificate-read")
        sent = os.urandom(1_000_000)
        self.assertEqual(gate.client().request("POST", "/", raw=sent).body.decode(), hashlib.sha256(sent).hexdigest())
        self.assertEqual(gate.client().get("/", Host="www.example").body, b"the site")
        self.assertEqual((site.server_names[-1], site.seen[-1][1]["Host"]), ("shop.example", "www.example"))
        self.assertIn("--site-ca", self.make_gate("--site-ca", self.folder / "missing", site=address).log_text())

    def test_rules_reload_under_an_open_connection(self):
        rules = self.folder / "rules"
        rules.write_text("/=shop\n")
        gate = self.make_gate(lines=("--rules", rules))
        client = gate.client()
        self.assertEqual(client.get("/sale", **BROWSER).status, 200)
        connection = client.connection
        rules.write_text("/=shop\n/sale=paused\n")
        gate.await_log("gate.rules-read")
        self.assertEqual(client.get("/sale", **BROWSER).status, 302)
        rules.write_text("no rule\n")
        gate.process.send_signal(signal.SIGHUP)
        gate.await_log("gate.rules-kept")
        self.assertEqual(client.get("/sale", **BROWSER).status, 302)
        self.assertIs(client.connection, connection)

    def test_an_old_waiting_page_leads_to_the_site_once_no_rule_names_its_event(self):
        client = self.make_gate().client()
        self.assertEqual(client.get("/line/?event=past&to=%2Fcart%3Fitem%3D7", **BROWSER).headers["Location"], "/cart?item=7")
        for page in ("/line/?event=shop&to=%2Fcart", "/line/?event=past", "/line/?event=past&to=//other.example/"):
            self.assertEqual(client.get(page, **BROWSER).status, 200, page)

    def hold_an_order(self, gate):
        self.site.release.clear()
        self.addCleanup(self.site.release.set)
        self.site.seen.clear()
        order = self.connect(gate, "POST /held HTTP/1.1", "Content-Length: 0")
        wait_for(lambda: self.site.seen, 20, "the site has the order")
        return order

    def test_a_stopping_gate_finishes_requests_and_ends_the_rest(self):
        gate = self.make_gate("--io-threads", "2")
        others = [self.connect(gate, "GET / HTTP/1.1"), self.connect(gate, "GET /events HTTP/1.1"), self.connect(gate, "GET / HTTP/1.1", *self.UPGRADE)]
        for connection, end in zip(others, (b"the site", b"data\n\n\r\n", b"\r\n\r\n")):
            read_until(connection, end)
        order = self.hold_an_order(gate)
        gate.process.terminate()
        self.assertEqual([connection.recv(1) for connection in others], [b""] * 3)
        self.assertRaises(ConnectionRefusedError, gate.client().get, "/")
        self.site.release.set()
        with contextlib.closing(http.client.HTTPResponse(order)) as answer:
            answer.begin()
            self.assertEqual((answer.status, answer.headers["Connection"], len(answer.read())), (200, "close", 64))
        self.assertEqual(gate.process.wait(20), 0)
        self.assertNotIn("gate.drain-cut", gate.log_text())

    def test_draining_is_bounded(self):
        gate = self.make_gate("--drain-timeout", "0")
        self.hold_an_order(gate)
        self.assertEqual(gate.stop(), 0)
        self.assertIn("gate.drain-cut connections=1", gate.log_text())

    def test_a_frozen_node_is_skipped(self):
        """A socket that is never accepted is a frozen node."""
        frozen = Node(self.folder, None)
        with socket.create_server(("127.0.0.1", frozen.port)):
            for path in ("/", "/line/healthz"):
                gate = self.make_gate(nodes=[frozen, self.node])
                self.assertEqual(gate.client().get(path).status, 200)
                gate.await_log(f"gate.node-silent node=127.0.0.1:{frozen.port}")

    def test_a_stray_node_is_skipped_and_cannot_close_an_open_gate(self):
        stray = self.make_node(name="stray").start()
        self.addCleanup(stray.end)
        gate = self.make_gate(nodes=[stray, self.node], lines=("--lines", "/=paused"))
        client = gate.client()
        self.assertEqual(client.get("/", **BROWSER).status, 302)
        self.assertEqual(client.get("/line/api/v1/events/paused").status, 200)
        gate.await_log(f"gate.node-stray node=127.0.0.1:{stray.port}")
        self.node.pause()
        try:
            self.assertEqual([client.get("/", **BROWSER).body for _ in range(20)], [b"the site"] * 20)
            gate.await_log(f"gate.node-silent node=127.0.0.1:{self.node.port}")
        finally:
            self.node.resume()
        wait_for(lambda: client.get("/", **BROWSER).status == 302, 20, "the gate checks visitors again")


if __name__ == "__main__":
    main()
