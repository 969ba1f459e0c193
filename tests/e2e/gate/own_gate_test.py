"""The gate that comes with Sluice, with a site of every kind behind it: what passes, what waits, and what happens when one side is away."""
import base64
import contextlib
import hashlib
import http.client
import http.server
import os
import secrets
import socket
import ssl
import threading
import time

from gate_test import BROWSER, OwnGate, Visitor
from harness import Case, Customer, free_port, main, wait_for


class Shop(http.server.BaseHTTPRequestHandler):
    """A page, a form, a large file, a stream, and an echo by WebSocket."""

    protocol_version = "HTTP/1.1"

    def send(self, body, status=200, **fields):
        self.send_response(status)
        for name, value in fields.items():
            self.send_header(name.replace("_", "-"), value)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def body(self):
        if self.headers.get("Transfer-Encoding") == "chunked":
            got = b""
            while size := int(self.rfile.readline().strip(), 16):
                got += self.rfile.read(size)
                self.rfile.readline()
            self.rfile.readline()
            return got
        return self.rfile.read(int(self.headers.get("Content-Length") or 0))

    def do_GET(self):
        self.server.seen.append((self.command, self.path, dict(self.headers), b""))
        if self.path == "/file":
            return self.send(self.server.file)
        if self.path == "/old":  # the end of the connection ends it
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: text/plain\r\n\r\nas it was")
            self.close_connection = True
            return None
        if self.path == "/stream":
            self.send_response(200)
            self.send_header("Content-Type", "text/event-stream")
            self.send_header("Transfer-Encoding", "chunked")
            self.end_headers()
            for n in range(3):
                self.wfile.write(b"9\r\ndata: %d\n\n\r\n" % n)
                self.server.heard.acquire(timeout=30)  # the next piece follows only once this one has arrived
            return self.wfile.write(b"0\r\n\r\n")
        if self.path == "/slow":
            time.sleep(30)
        if self.path == "/pieces":  # HEAD, too, says that they would come
            self.send_response(200)
            self.send_header("Transfer-Encoding", "chunked")
            self.end_headers()
            return self.command == "HEAD" or self.wfile.write(b"3\r\nabc\r\n0\r\n\r\n")
        if self.headers.get("Upgrade") == "websocket":
            accept = base64.b64encode(hashlib.sha1((self.headers["Sec-WebSocket-Key"] + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").encode()).digest())
            self.wfile.write(b"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: " + accept + b"\r\n\r\n")
            while (data := self.connection.recv(1000)) and data != b"bye":
                self.wfile.write(data)
            self.close_connection = True
            return None
        return self.send(b"the shop", ETag='"1"')

    do_HEAD = do_OPTIONS = do_GET

    def do_POST(self):
        if self.path == "/refuse":  # without reading it
            self.close_connection = True
            return self.send(b"too much", 413, Connection="close")
        got = self.body()
        self.server.seen.append((self.command, self.path, dict(self.headers), got))
        self.send(hashlib.sha256(got).hexdigest().encode(), 201, **({"Set_Cookie": "cart=1"} if got == b"add-to-cart" else {}))

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    daemon_threads = True
    request_queue_size = 100

    def __init__(self, port):
        super().__init__(("127.0.0.1", port), Shop)
        self.seen, self.file = [], os.urandom(30_000_000)
        self.heard = threading.Semaphore(0)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        pass


class OwnGateCase(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.site = Server(free_port())
        cls.addClassCleanup(lambda: (cls.site.shutdown(), cls.site.server_close()))
        cls.node = cls.make_node("--trusted-proxy", "127.0.0.1").start()
        cls.gate = OwnGate(cls.make_folder("gate"), cls.site.server_address[1], cls.node.port, "--site-timeout", "3").start()
        cls.programs.append(cls.gate)

    def put(self, **more):
        self.node.put_event({"id": "shop", "name": "The shop", "startsAt": "2031-05-01T20:00", "gate": "renewed", "timeZone": "UTC", **more,
                             "admission": {"usersPerMinute": 60_000, "maxActiveUsers": 1, "activeTtlSeconds": 60, **more.get("admission", {})}})

    def setUp(self):
        self.put()

    def tearDown(self):
        self.node.act("shop", "close")
        self.node.admin("DELETE", "/events/shop?force=true")

    def program(self, name, **fields):
        """One that keeps nothing: its name is all that tells it from others."""
        client = self.gate.client()
        return lambda method="GET", path="/", raw=None, **more: client.request(
            method, path, headers={k.replace("_", "-"): v for k, v in {"User_Agent": name, **fields, **more}.items()}, raw=raw)

    def inside(self):
        visitor = Visitor(self.gate)
        visitor.join()
        return visitor.claim()


class Passing(OwnGateCase):
    def test_bytes_pass_as_they_are(self):
        visitor = self.inside()
        self.assertEqual(visitor.open("/file").body, self.site.file)
        sent = os.urandom(5_000_000)
        told = visitor.open("/upload", "POST", sent)
        self.assertEqual((told.status, told.body.decode()), (201, hashlib.sha256(sent).hexdigest()))
        self.assertEqual(visitor.open("/old").body, b"as it was")
        self.assertEqual(visitor.open("/", "HEAD").headers["Content-Length"], "8")
        self.assertEqual(visitor.open("/").headers["ETag"], '"1"')
        head = self.site.seen[-1][2]
        self.assertEqual((head["X-Forwarded-For"], head["X-Forwarded-Proto"]), ("127.0.0.1", "http"))

    def test_the_site_gets_the_path_that_was_checked(self):
        visitor = self.inside()
        self.assertEqual(visitor.open("http://shop.example?a=/b").status, 200)
        _, path, fields, _ = self.site.seen[-1]
        self.assertEqual((path, fields["Host"]), ("/?a=/b", "shop.example"))
        before = len(self.site.seen)
        for target in ("tickets", "/a#/../b", "*", "/a/%252e%252e/b", "/a%00"):
            self.assertEqual(visitor.open(target).status, 400, target)
        self.assertEqual(len(self.site.seen), before)

    def test_pieces_and_a_body_that_is_asked_for(self):
        cookie = "; ".join(f"{k}={v}" for k, v in self.inside().cookies.items())
        with socket.create_connection(("127.0.0.1", self.gate.port), 10) as s:
            s.sendall(f"POST /a HTTP/1.1\r\nHost: shop\r\nCookie: {cookie}\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n".encode())
            self.assertIn(b"100 Continue", s.recv(1000))
            s.sendall(b"5\r\nhello\r\n")
            time.sleep(0.2)
            s.sendall(b"6\r\n world\r\n0\r\n\r\n")
            got, wanted = b"", hashlib.sha256(b"hello world").hexdigest().encode()
            while wanted not in got:
                got += s.recv(1000)  # it ends with a time-out if that never comes

    def test_streams_come_while_they_last(self):
        cookie = "; ".join(f"{k}={v}" for k, v in self.inside().cookies.items())
        with socket.create_connection(("127.0.0.1", self.gate.port), 10) as s:
            s.sendall(f"GET /stream HTTP/1.1\r\nHost: shop\r\nCookie: {cookie}\r\n\r\n".encode())
            with s.makefile("rb") as lines:
                for n in range(3):
                    self.assertIn(b"data: %d\n" % n, lines)
                    self.site.heard.release()

    def test_web_sockets(self):
        cookie = "; ".join(f"{k}={v}" for k, v in self.inside().cookies.items())
        with socket.create_connection(("127.0.0.1", self.gate.port), 10) as s:
            s.sendall(f"GET /ws HTTP/1.1\r\nHost: shop\r\nCookie: {cookie}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                      "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n".encode())
            self.assertIn(b"s3pPLMBiTxaQ9kYGzzhZRbK+xOo=", s.recv(1000))
            for word in (b"one", b"two"):
                s.sendall(word)
                self.assertEqual(s.recv(1000), word)
            s.sendall(b"bye")  # the site hangs up
            self.assertEqual(s.recv(1000), b"")

    def test_a_proxy_that_sends_the_whole_upload_first_gets_the_refusal(self):
        with socket.create_connection(("127.0.0.1", self.gate.port), 10) as s:
            s.sendall(b"POST /line/admin HTTP/1.1\r\nHost: shop\r\nContent-Length: 15000000\r\n\r\n" + bytes(15_000_000))
            self.assertRegex(s.recv(100), rb"^HTTP/1.1 4")

    def test_uploads_that_are_refused_or_broken_off(self):
        visitor = self.inside()
        cookie = "; ".join(f"{k}={v}" for k, v in visitor.cookies.items())
        with socket.create_connection(("127.0.0.1", self.gate.port), 10) as s:
            s.sendall(f"POST /refuse HTTP/1.1\r\nHost: shop\r\nCookie: {cookie}\r\nContent-Length: 3000000\r\n\r\n".encode())
            with contextlib.suppress(ConnectionError):  # the gate need not read it all; browsers look for the answer then, too
                s.sendall(os.urandom(3_000_000))
            with http.client.HTTPResponse(s) as told:
                told.begin()
                self.assertEqual((told.status, told.read()), (413, b"too much"))
        for _ in range(8):
            with socket.create_connection(("127.0.0.1", self.gate.port), 10) as s:
                s.sendall(f"POST /a HTTP/1.1\r\nHost: shop\r\nCookie: {cookie}\r\nContent-Length: 1000\r\n\r\nonly this".encode())
        time.sleep(0.3)
        self.assertEqual(visitor.open("/").status, 200)  # the site did nothing wrong

    def test_heads_without_bodies(self):
        cookie = "; ".join(f"{k}={v}" for k, v in self.inside().cookies.items())
        with socket.create_connection(("127.0.0.1", self.gate.port), 10) as s:
            ask = lambda method, path: s.sendall(f"{method} {path} HTTP/1.1\r\nHost: shop\r\nCookie: {cookie}\r\n\r\n".encode())
            ask("HEAD", "/pieces")
            got = s.recv(10_000)
            self.assertTrue(got.endswith(b"\r\n\r\n") and got.count(b"\r\n\r\n") == 1, got)
            ask("GET", "/pieces")  # the same connection is in order
            got = b""
            while not got.endswith(b"0\r\n\r\n"):
                got += s.recv(10_000)
            self.assertTrue(got.startswith(b"HTTP/1.1 200"), got)

    def test_a_body_with_two_ends_is_refused(self):
        for lines in ("Transfer-Encoding: identity\r\nTransfer-Encoding: chunked", "Transfer-Encoding: gzip", "Transfer-Encoding: chunked, identity"):
            with socket.create_connection(("127.0.0.1", self.gate.port), 10) as s:
                s.sendall(f"POST / HTTP/1.1\r\nHost: shop\r\n{lines}\r\n\r\n3\r\nabc\r\n0\r\n\r\n".encode())
                self.assertIn(b" 400 ", s.recv(1000).split(b"\r\n")[0])


class SecureGate(OwnGate):
    def __init__(self, folder, site, node):
        made = node.ctl("cluster", "certs", "--out", str(folder / "tls"), "front")
        assert made.returncode == 0, made
        super().__init__(folder, site, node.port, "--tls-cert", str(folder / "tls/front.crt"), "--tls-key", str(folder / "tls/front.key"))
        self.trust = ssl.create_default_context(cafile=folder / "tls/ca.crt")
        self.trust.check_hostname = False

    def client(self, *words, **more):
        client = super().client(*words, **more)
        client.tls = self.trust
        return client


class Secure(OwnGateCase):
    def test_line_and_site_over_tls(self):
        gate = SecureGate(self.make_folder("secure"), self.site.server_address[1], self.node)
        self.programs.append(gate)
        visitor = Visitor(gate.start())
        visitor.keep(visitor.open("/"))
        self.assertEqual(visitor.open("/file").body, self.site.file)
        sent = os.urandom(1_000_000)
        self.assertEqual(visitor.open("/upload", "POST", sent).body.decode(), hashlib.sha256(sent).hexdigest())
        self.assertEqual(self.site.seen[-1][2]["X-Forwarded-Proto"], "https")
        self.assertEqual(gate.client().get("/").status, 429)  # the next one waits


class Waiting(OwnGateCase):
    def test_a_program_gets_a_place_and_comes_back(self):
        first, second = self.program("first"), self.program("second", Idempotency_Key="a-secret-of-its-own")
        told = first()
        self.assertEqual((told.status, told.body), (200, b"the shop"))  # there was room
        self.assertTrue(told.headers["X-Queue-Token"])
        told = second()
        self.assertEqual((told.status, told.json["code"]), (429, "NOT_ADMITTED"))
        self.assertEqual(told.headers["X-Queue-Position"], "1")
        token = told.headers["X-Queue-Token"]
        early = second(X_Queue_Token=token)
        self.assertEqual(early.status, 429)
        self.assertGreater(int(early.headers["Retry-After"]), 0)
        self.assertEqual(second().status, 429)  # without the token it is known by its key
        stranger = self.program("second")(X_Queue_Token=self.program("second")().headers["X-Queue-Token"])
        self.assertEqual((stranger.status, stranger.headers["X-Queue-Position"]), (429, "2"))
        self.assertNotEqual(stranger.headers["X-Queue-Token"], token)
        self.node.set_admission("shop", maxActiveUsers=2)
        wait_for(lambda: second().status == 200, 10, "its turn comes")

    def test_requests_wait_for_their_turn(self):
        self.assertEqual(self.program("first")().status, 200)
        late = self.program("late", Prefer="wait=20")
        self.assertEqual(late("POST", "/order", b"a").status, 400)  # it could take effect twice
        self.assertEqual(late("POST", "/order", b"a" * 70_000, Idempotency_Key="large").status, 413)
        answers = []
        key = secrets.token_hex(8)
        waits = threading.Thread(target=lambda: answers.append(late("POST", "/order", b"two tickets", Idempotency_Key=key)))
        waits.start()
        wait_for(lambda: self.node.stats("shop")["waitingUsers"] == 1, 10, "the request waits")
        self.assertEqual(self.program("late", Prefer="wait=20")("POST", "/order", b"two tickets", Idempotency_Key=key).status, 409)
        self.assertEqual([s for s in self.site.seen if s[1] == "/order"], [])
        self.node.set_admission("shop", maxActiveUsers=2)
        waits.join(20)
        self.assertEqual((answers[0].status, answers[0].body.decode()), (201, hashlib.sha256(b"two tickets").hexdigest()))
        self.assertEqual(late("POST", "/order", b"two tickets", Idempotency_Key=key).status, 409)
        self.assertEqual(len([s for s in self.site.seen if s[1] == "/order"]), 1)

    def test_a_retry_is_known_whatever_it_shows(self):
        self.put(admission={"maxActiveUsers": 10})
        for key in ("short", secrets.token_hex(16)):
            def order(**shown):
                return self.program("any", Prefer="wait=20", Idempotency_Key=key)("POST", "/" + key, b"a", **shown)
            first = order()
            self.assertEqual(first.status, 201)
            same = Customer(self.node, "shop")
            same.token = first.headers["X-Queue-Token"]
            same.claim()
            cookie = first.headers["Set-Cookie"].split(";")[0]
            for shown in ({}, {"X_Queue_Token": same.token}, {"Cookie": cookie}, {"Authorization": f"Bearer {same.admission}"}):
                self.assertEqual(order(**shown).status, 409, shown)
            same.http.post(same.base + "/queue/complete", {}, same.token)
            self.assertEqual(order(X_Queue_Token=same.token).status, 409, "after the visit")
            self.assertEqual(len([s for s in self.site.seen if s[1] == "/" + key]), 1)
            self.assertEqual(order(X_Queue_Token=self.inside().token).status, 201, "another visitor may have the same key")

    def test_an_address_too_long_to_come_back_to(self):
        self.put(admission={"mode": "always"})
        visitor = Visitor(self.gate)
        for length in (1_900, 21_850, 30_000):
            told = visitor.open("/?a=" + "+" * length)
            self.assertEqual(told.status, 302)
            self.assertEqual(visitor.open(told.headers["Location"].partition("#")[0]).status, 200)

    def test_a_form_filled_in_for_too_long(self):
        self.program("first")()
        told = self.program("late", **BROWSER)("POST", "/order", b"a=b")
        self.assertEqual((told.status, told.headers["Content-Type"]), (403, "text/html; charset=utf-8"))
        self.assertIn(b"your visit has ended", told.body)

    def test_a_program_that_sends_much_hears_its_place(self):
        self.program("first")()
        for position in range(1, 6):
            told = self.program(secrets.token_hex(4))("POST", "/upload", os.urandom(900_000))
            self.assertEqual((told.status, told.json["code"]), (429, "NOT_ADMITTED"))
            again = self.program("any")(X_Queue_Token=told.headers["X-Queue-Token"])
            self.assertEqual(again.json["position"], position)

    def test_a_place_shown_as_authorization_is_kept(self):
        self.program("first")()
        waiting = Customer(self.node, "shop")
        waiting.join()
        told = self.program("mine")(Authorization=f"Bearer {waiting.token}")
        self.assertEqual((told.status, told.headers["X-Queue-Token"]), (429, waiting.token))
        mine = self.program("mine", Authorization="Bearer of-the-shop")  # which the line does not know
        told = mine(X_Queue_Token=mine().headers["X-Queue-Token"])
        self.assertEqual((told.status, told.headers["X-Queue-Position"]), (429, "2"))


class Deciding(OwnGateCase):
    def gate_with(self, *options):
        gate = OwnGate(self.make_folder(self._testMethodName), self.site.server_address[1], self.node.port, *options)
        self.programs.append(gate)
        return gate.start()

    def test_a_program_that_ignores_its_tokens_takes_few_places(self):
        self.node.act("shop", "pause")
        client = self.gate_with("--trusted-proxy", "127.0.0.1").client()
        answers = [client.request("POST", "/hook", headers={"Idempotency-Key": secrets.token_hex(16)}, raw=b"a") for _ in range(10)]
        self.assertEqual([(told.status, "X-Queue-Position" in told.headers) for told in answers], [(429, True)] * 4 + [(429, False)] * 6)
        token = answers[-1].headers["X-Queue-Token"]
        for _ in range(3):  # a client that returns its token gets one place, even if it never takes the newer token
            self.assertEqual(client.get("/", X_Queue_Token=token).headers["X-Queue-Position"], "5")
        for _ in range(6):  # requests that were held in vain count too
            client.get("/", Prefer="wait=1", X_Forwarded_For="203.0.113.1")
        self.assertEqual(self.node.stats("shop")["waitingUsers"], 9)
        for junk in ({"X_Queue_Token": "x"}, {"X_User_Token": "x"}):
            client.get("/", **junk)
        self.assertEqual(self.node.stats("shop")["waitingUsers"], 9)

    def test_a_request_that_passed_without_a_visit_is_not_forwarded_twice(self):
        self.put(admission={"maxActiveUsers": 10})
        self.program("any")()
        order = self.program("any", Prefer="wait=20", Idempotency_Key="once")
        first = order("POST", "/once", b"a")
        self.assertEqual((first.status, first.headers["X-Queue-Token"][:5]), (201, "gate-"))
        self.assertEqual(order("POST", "/once", b"a", X_Queue_Token=first.headers["X-Queue-Token"]).status, 409)

    def test_a_request_that_cannot_be_held_passes_while_there_is_room(self):
        self.put(admission={"maxActiveUsers": 10})
        self.assertEqual(self.program("any", Prefer="wait=20")("POST", "/order", b"a").status, 201)
        self.assertEqual(self.program("any", Prefer="wait=20")("POST", "/order", b"a" * 70_000, Idempotency_Key="large").status, 201)

    def test_a_preflight_gets_the_sites_head_but_not_its_page(self):
        self.node.act("shop", "pause")
        told = self.program("any")("OPTIONS", Origin="https://www.shop.example", Access_Control_Request_Method="PUT")
        self.assertEqual((told.status, told.headers["ETag"], told.body), (200, '"1"', b""))

    def test_exemptions_and_a_mistyped_event(self):
        self.node.act("shop", "pause")
        rules = self.folder / "gate.rules"
        rules.write_text("/sale=sael\nexempt path=/hooks method=POST\n")
        gate = self.gate_with("--rules", str(rules), "--exempt", "header=X-Staff:secret, address=192.0.2.0/24", "--trusted-proxy", "127.0.0.1")
        visitor = Visitor(gate)
        self.assertEqual([visitor.open("/hooks", "POST", b"a").status, visitor.open("/hooks").status], [201, 302])
        for name, right, wrong in (("X-Staff", "secret", "guess"), ("X-Forwarded-For", "192.0.2.9", "192.0.2.9, 203.0.113.1")):
            self.assertEqual([visitor.open("/", **{name: value}).status for value in (right, wrong)], [200, 302])
        self.assertEqual(visitor.open("/line/?event=shop&to=%2F").headers["X-Robots-Tag"], "noindex")
        told = gate.client().get("/line/readyz")
        self.assertEqual(told.status, 503)
        self.assertIn("/sale=sael", told.json["reasons"][0])
        rules.write_text("/sale=shop\n")
        wait_for(lambda: gate.client().get("/line/readyz").status == 200, 10, "the corrected file is read")
        self.assertEqual(visitor.open("/hooks", "POST", b"a").status, 403)

    def test_a_staff_link_passes_until_it_leaves_the_rules(self):
        self.node.act("shop", "pause")
        rules, secret = self.folder / "staff.rules", secrets.token_hex(16)
        rules.write_text(f"exempt pass={secret}\n")
        staff = Visitor(self.gate_with("--rules", str(rules)))
        self.assertEqual([staff.open(path).status for path in ("/", "/line/pass/", f"/line/pass/{secret[:-1]}", "/")], [302, 403, 403, 302])
        link = staff.open(f"/line/pass/{secret}?utm_source=chat")
        self.assertEqual((link.status, link.headers["Location"], link.headers["Cache-Control"]), (303, "/", "no-store"))
        staff.keep(link)
        page = staff.open("/")
        self.assertEqual((page.status, page.headers["Cache-Control"]), (200, "private"))
        self.assertNotIn(secret, str(self.site.seen[-1]))
        rules.write_text("# nobody\n")
        wait_for(lambda: staff.open("/").status == 302, 10, "the pass is withdrawn")

    def test_a_callback_gets_no_session(self):
        self.node.act("shop", "pause")
        visitor = Visitor(self.gate_with("--exempt", "url=/?wc-api=pay method=POST, header=X-Staff:secret"))
        callback = visitor.open("/?wc-api=pay", "POST", b"add-to-cart", Cookie="cart=1")
        self.assertEqual((callback.status, callback.headers["Set-Cookie"], self.site.seen[-1][2].get("Cookie")), (201, None, None))
        self.assertEqual(callback.body.decode(), hashlib.sha256(b"add-to-cart").hexdigest())
        self.assertEqual([visitor.open("/?wc-api=pay").status, visitor.open("/?wc-api=pay&wc-api=", "POST", b"a").status], [302, 403])
        self.assertEqual(visitor.open("/?wc-api=pay", "POST", b"add-to-cart", **{"X-Staff": "secret"}).headers["Set-Cookie"], "cart=1")

    def test_a_web_socket_renews_the_visit(self):
        self.put(admission={"activeTtlSeconds": 5, "maxActiveUsers": 2})
        idler = self.inside()
        with socket.create_connection(("127.0.0.1", self.gate.port), 10) as s:
            s.sendall(b"GET /ws HTTP/1.1\r\nHost: shop\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-Fetch-Site: same-origin\r\n"
                      b"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n")
            self.assertIn(b"Set-Cookie: __Host-sluice-shop=", s.recv(1000))
            until = time.monotonic() + 10  # twice the visit's length
            while time.monotonic() < until:
                s.sendall(b"ping")
                self.assertEqual(s.recv(1000), b"ping")
                time.sleep(0.3)
            self.assertEqual(idler.http.get(idler.base + "/queue", idler.token).json["state"], "EXPIRED")
            self.assertEqual(self.node.stats("shop")["activeUsers"], 1)


class Away(OwnGateCase):
    def test_a_site_that_is_away_is_a_page_that_waits(self):
        visitor = self.inside()
        port = self.site.server_address[1]
        self.site.shutdown()
        self.site.server_close()
        try:
            for _ in range(7):
                told = visitor.open("/")
                self.assertEqual((told.status, told.headers["Refresh"]), (503, "5"))
            self.assertIn(b"This page tries again by itself", told.body)
            self.assertIn("gate.site-away", self.gate.log_text())
            told = visitor.open("/", Accept="application/json")
            self.assert_problem_here(told, "SITE_AWAY")
            self.assertEqual(visitor.open("/line/healthz").status, 200)
            cookie = "; ".join(f"{k}={v}" for k, v in visitor.cookies.items())
            order = lambda: self.program("any", Prefer="wait=9", Cookie=cookie)("POST", "/order", b"a", Idempotency_Key="once")
            self.assert_problem_here(order(), "SITE_AWAY")
        finally:
            type(self).site = Server(port)
        wait_for(lambda: visitor.open("/").status == 200, 15, "the site is back")
        self.assertIn("gate.site-back", self.gate.log_text())
        self.assertEqual(order().status, 201)  # it never came to the site, so the key is free
        began = time.monotonic()
        self.assertEqual(visitor.open("/slow").status, 503)
        self.assertLess(time.monotonic() - began, 6)  # one time-out of 3 s, and no second try

    def assert_problem_here(self, told, code):
        self.assertEqual((told.status, told.headers["Content-Type"], told.json["code"]), (503, "application/problem+json", code))

    def test_without_a_node_the_file_decides(self):
        self.put(gateWhenDown="open", admission={"mode": "always"})
        self.assertEqual(self.program("any", **BROWSER)().status, 302)
        unused = OwnGate(self.make_folder("unused"), self.site.server_address[1], self.node.port).start()
        self.programs.append(unused)
        wait_for(lambda: "gate.when-down event=shop gate=open" in unused.log_text(), 10, "a new gate asks by itself")
        self.node.kill()
        self.assertEqual(unused.client().get("/").body, b"the shop")
        self.assertEqual(self.program("any")().body, b"the shop")
        self.node.start()
        wait_for(lambda: "gate.passed-unasked event=shop requests=1" in (self.program("any", **BROWSER)(), self.gate.log_text())[1], 5, "it tells")
        self.assertIn("requests=1 clients=127.0.0.1 ", self.gate.log_text())
        self.put(gateWhenDown="closed", admission={"mode": "always"})
        self.assertEqual(self.program("any", **BROWSER)().status, 302)
        self.node.kill()
        self.assert_problem_here(self.program("any")(), "NODE_NOT_READY")
        self.node.start()


if __name__ == "__main__":
    main()
