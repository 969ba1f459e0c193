"""The gate in front of a site that stays as it is, and a server that checks tokens itself: the samples of tools/gate, with the programs
they are for."""
import html
import http.cookies
import http.server
import json
import re
import shutil
import subprocess
import threading
import time
import unittest
import urllib.parse

from harness import Case, Client, Customer, Node, free_port, main, wait_for
from programs import REPOSITORY

SAMPLES = REPOSITORY / "tools" / "gate"
PLACES = "/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin"
BROWSER = {"Accept": "text/html,application/xhtml+xml", "User-Agent": "Mozilla/5.0"}
ACTIVE_SECONDS = 5


class Site(http.server.ThreadingHTTPServer):
    """Somebody's site: it says what it was asked for."""

    daemon_threads = True

    def __init__(self):
        super().__init__(("127.0.0.1", free_port()), Page)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        pass  # the proxy went away


class Page(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def answer(self):
        got = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        body = f"the shop: {self.command} {self.path} {got.decode()}".encode()
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        if self.command == "OPTIONS":  # a site that takes it for any other request
            self.send_header("Set-Cookie", "session=1")
            self.send_header("Location", "/secret")
            self.send_header("Access-Control-Allow-Origin", "*")
        if self.path == "/signed-out":
            self.send_header("Sluice-Visit", "end")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_OPTIONS = answer

    def log_message(self, *_):
        pass


class Front(Node):
    """A proxy with its sample, on ports of this test, in the clear: what browsers do with the cookie is tested with one."""

    program = None
    file = None

    def __init__(self, folder, site, sluice):
        super().__init__(folder, None)
        self.config = folder / self.file
        text = (SAMPLES / self.file).read_text().replace("127.0.0.1:3000", f"127.0.0.1:{site}")
        text = re.sub(r"(?m)^(\s*)# (.*(/api/notifications|/order/thanks).*)$", r"\1\2", text)  # the samples' examples
        self.config.write_text(self.here(text.replace("127.0.0.1:8080", f"127.0.0.1:{sluice}"), folder))

    def start(self, wait=True):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", shutil.which(self.program, path=PLACES), *self.words()],
                                            stdout=log, stderr=log, env={"HOME": str(self.config.parent), "PATH": PLACES})
        wait_for(lambda: not self.running or self.listens(), 20, f"{self.program} listens")
        assert self.running, self.log_text()
        return self

    def listens(self):
        try:
            return self.client(timeout=2).get("/line/healthz").status in (200, 400)  # 400: it wants TLS
        except OSError:
            return False

    def kill(self):
        self.process.terminate()
        self.process.wait(20)


class Nginx(Front):
    program, file = "nginx", "nginx.conf"
    certificate = None  # without ending; or it speaks in the clear

    def here(self, text, folder):
        if self.certificate:
            text = text.replace("listen 443", f"listen 127.0.0.1:{self.port}").replace("/etc/nginx/shop", str(self.certificate))
        else:
            text = re.sub(r"listen 443 ssl;.*?shop\.key;", f"listen 127.0.0.1:{self.port};", text, flags=re.S)
        own = "".join(f"  {kind}_temp_path {folder}/{kind};\n" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        return f"user root;\npid {folder}/pid;\nevents {{}}\nhttp {{\naccess_log off;\n{own}\n{text}\n}}\n"

    def words(self):
        return ["-c", self.config, "-p", self.config.parent, "-e", self.log, "-g", "daemon off;"]


class Caddy(Front):
    program, file = "caddy", "Caddyfile"

    def here(self, text, _):
        return "{\n\tadmin off\n\tauto_https off\n}\n" + text.replace("shop.example {", f"http://127.0.0.1:{self.port} {{")

    def words(self):
        return ["run", "--config", self.config, "--adapter", "caddyfile"]


class HAProxy(Front):
    program, file = "haproxy", "haproxy.cfg"

    def here(self, text, _):
        text = text.replace("/etc/haproxy/gate.lua", str(SAMPLES / "gate.lua"))
        return text.replace(":443 ssl crt /etc/haproxy/shop.pem", f"127.0.0.1:{self.port}")

    def words(self):
        return ["-db", "-f", self.config]


class OwnGate(Front):
    """The one that comes with Sluice; it needs no file."""

    program, file = "sluiced", None

    def __init__(self, folder, site, sluice, *more):
        Node.__init__(self, folder, None)
        self.words = ["--role", "gate", "--listen", f"127.0.0.1:{self.port}", "--site", f"http://127.0.0.1:{site}", "--lines", "/=shop",
                      "--nodes", f"127.0.0.1:{sluice}", *more]

    def start(self, wait=True):
        self.launch(*self.words)
        wait_for(lambda: not self.running or self.listens(), 20, "the gate listens")
        assert self.running, self.log_text()
        return self


class Visitor(Customer):
    """Goes by the site's own address, and keeps its cookies as a browser would."""

    def __init__(self, front):
        super().__init__(front, "shop")
        self.base = "/line/api/v1/events/shop"
        self.cookies = {}

    def claim(self, seconds=20):
        def turn():
            answer = self.http.post(self.base + "/queue/admission", {}, self.token)
            self.keep(answer)
            return answer.status == 200
        wait_for(turn, seconds, "the turn comes")
        return self

    def keep(self, answer):
        for line in answer.headers.get_all("Set-Cookie") or []:
            name, morsel = next(iter(http.cookies.SimpleCookie(line).items()))
            self.cookies[name] = morsel.value

    def open(self, path="/", method="GET", body=None, **headers):
        fields = {**BROWSER, **headers}
        if self.cookies:
            fields["Cookie"] = "other=1; " + "; ".join(f"{k}={v}" for k, v in self.cookies.items())
        return self.http.request(method, path, headers=fields, raw=body)

    def is_inside(self):
        return self.open().status == 200


class Gate(Case):
    fronts = [OwnGate] + [f for f in (Nginx, Caddy, HAProxy) if shutil.which(f.program, path=PLACES)]

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.site = Site()
        cls.addClassCleanup(cls.site.server_close)
        cls.addClassCleanup(cls.site.shutdown)
        cls.node = cls.make_node("--trusted-proxy", "127.0.0.1").start()
        cls.running = []
        for front in cls.fronts:
            examples = ("--background", "path=/api/notifications", "--end-visit", "path=/order/thanks") if front is OwnGate else ()
            cls.running.append(front(cls.make_folder(front.program), cls.site.server_address[1], cls.node.port, *examples).start())
            cls.programs.append(cls.running[-1])

    def setUp(self):
        self.put()

    def tearDown(self):
        self.node.act("shop", "close")
        self.node.admin("DELETE", "/events/shop?force=true")

    def put(self, gate="renewed", **admission):
        """A line without anything to sell."""
        self.node.put_event({"id": "shop", "name": "The shop", "startsAt": "2031-05-01T20:00", "gate": gate, "timeZone": "UTC", "identity": "trusted",
                             "admission": {"usersPerMinute": 60_000, "maxActiveUsers": 1, "activeTtlSeconds": 600, **admission}})

    def each(self, make=Visitor):
        for front in self.running:
            with self.subTest(proxy=front.program):
                yield make(front)

    def assert_sent_to_line(self, answer, back):
        self.assertEqual(answer.status, 302, answer)
        address = urllib.parse.urlsplit(answer.headers["Location"])
        self.assertEqual((address.path, address.fragment), ("/line/", ""))  # the browser keeps its own fragment
        name, _, to = address.query.partition("&to=")
        self.assertEqual((name, to if to.startswith("/") else urllib.parse.unquote(to)), ("event=shop", back))

    def test_one_enters_and_the_next_waits(self):
        for first in self.each():
            first.join()
            first.claim()
            self.assert_sent_to_line(Visitor(first.node).open("/basket?item=7&size=XL%20wide"), "/basket?item=7&size=XL%20wide")
            self.assertIn(b"the shop: GET /basket?item=7&size=XL%20wide", first.open("/basket?item=7&size=XL%20wide").body)
            self.assertIn(b"the shop: POST /order two of them", first.open("/order", "POST", b"two of them").body)
            second = Visitor(first.node)
            second.join()
            second.cookies = {k: v[:-1] + ("A" if v[-1] != "A" else "B") for k, v in first.cookies.items()}  # made up
            self.assert_sent_to_line(second.open("/a"), "/a")
            self.assertEqual(first.http.post(first.base + "/queue/complete", {}, first.token).status, 204)
            second.claim()
            self.assertTrue(second.is_inside())
            wait_for(lambda: not first.is_inside(), 10, "whoever has left is outside")
            self.assertEqual(second.http.post(second.base + "/queue/complete", {}, second.token).status, 204)

    def test_with_room_to_spare_nobody_sees_the_queue(self):
        self.put(maxActiveUsers=20)
        tickets = set()
        for visitor in self.each():
            told = visitor.open("/order", "POST", b"a hat")
            self.assertEqual(told.body, b"the shop: POST /order a hat")
            self.assertIn("private", told.headers["Cache-Control"])
            visitor.keep(told)
            tickets.add(visitor.cookies["__Host-sluice-shop"].partition(".")[0])
            told = visitor.open("/thanks")
            self.assertEqual((told.status, told.headers["Set-Cookie"], told.headers["Cache-Control"]), (200, None, "private"))
        self.assertEqual(len(tickets), len(self.running))

    def test_a_second_browser_at_one_address_and_a_hot_link(self):
        self.put(maxActiveUsers=20)
        Visitor(self.running[0]).open()  # its cookie never comes back
        for visitor in self.each():
            told = visitor.open(**{"Sec-Fetch-Site": "cross-site", "Sec-Fetch-Mode": "no-cors"})
            self.assertEqual((told.status, told.headers["Set-Cookie"]), (200, None))
        for visitor in self.each():
            Visitor(visitor.node).open(**{"User-Agent": "campus"})
            for cookies in (["__Host-sluice_probe-shop"], ["__Host-sluice_probe-shop", "__Host-sluice-shop"]):
                told = visitor.open(**{"User-Agent": "campus"})
                visitor.keep(told)
                self.assertEqual((told.status, list(visitor.cookies)), (200, cookies))

    def test_only_a_real_preflight_passes_and_gets_no_session(self):
        self.node.act("shop", "pause")
        preflight = {"Accept": "*/*", "Origin": "https://www.shop.example", "Access-Control-Request-Method": "PUT", "Sec-Fetch-Site": "same-site"}
        for visitor in self.each():
            told = visitor.open("/", "OPTIONS", **preflight)
            self.assertEqual([told.status] + [told.headers[name] for name in ("Access-Control-Allow-Origin", "Set-Cookie", "Location")],
                             [200, "*", None, None])
            if visitor.node.program in ("sluiced", "caddy"):
                self.assertEqual(told.body, b"")
            without_origin = {name: value for name, value in preflight.items() if name != "Origin"}
            for body, fields in ((b"buy=1", preflight), (None, {**preflight, "Cookie": "session=1"}), (None, without_origin)):
                self.assertIn(visitor.open("/", "OPTIONS", body, **fields).status, (401, 429), (visitor.node.program, body, fields))

    def test_a_published_pass_is_refused_without_a_redirect(self):
        self.put(maxActiveUsers=20)
        for visitor in self.each():
            visitor.join()
            visitor.claim()
            self.assertEqual([visitor.open(**{"User-Agent": f"client {n}"}).status for n in range(9)], [200] * 8 + [403], visitor.node.program)

    def test_a_form_that_is_not_forwarded_does_not_look_delivered(self):
        self.node.act("shop", "pause")
        for visitor in self.each():
            for accept in ("text/html", "*/*"):
                self.assertIn(visitor.open("/order", "POST", b"a hat", Accept=accept).status, (401, 403, 429))

    def test_a_visit_lasts_as_long_as_the_site_is_used(self):
        """Through all proxies at once: only time shows it."""
        self.put(maxActiveUsers=20, activeTtlSeconds=ACTIVE_SECONDS, mode="always")
        users, idlers = [], []
        for front in self.running:
            users.append(Visitor(front))
            idlers.append(Visitor(front))
        for visitor in idlers + users:
            visitor.join()
            visitor.claim()
        until = time.monotonic() + 3 * ACTIVE_SECONDS
        while time.monotonic() < until:
            for visitor in users:
                self.assertTrue(visitor.is_inside(), visitor.node.program)
            time.sleep(0.2)
        for visitor in idlers:
            self.assertFalse(visitor.is_inside(), visitor.node.program)
        self.put("fixed", maxActiveUsers=20, activeTtlSeconds=ACTIVE_SECONDS, mode="always")
        for visitor in users:
            wait_for(lambda v=visitor: not v.is_inside(), 3 * ACTIVE_SECONDS, "a fixed time ends in the middle of it", 0.2)

    def test_the_site_ends_a_visit_and_background_requests_do_not_renew_one(self):
        self.put(maxActiveUsers=20, activeTtlSeconds=600, mode="always")
        buyers = [Visitor(front) for front in [*self.running, self.running[0]]]
        for visitor, last_page in zip(buyers, ["/order/thanks"] * len(self.running) + ["/signed-out"]):
            visitor.join()
            told = visitor.claim().open(last_page)
            self.assertEqual((told.status, told.headers["Sluice-Visit"]), (200, None))
            self.assertEqual(visitor.open("/logo.png").status, 200)
        self.put(maxActiveUsers=20, activeTtlSeconds=ACTIVE_SECONDS, mode="always")
        idlers = [Visitor(front) for front in self.running]
        for visitor in idlers:
            visitor.join()
            self.assertEqual(visitor.claim().open("/api/notifications").status, 200)

        def all_have_left():
            for visitor in idlers:
                visitor.open("/api/notifications")
                visitor.open("/favicon.ico")
                visitor.open("/next", **{"Sec-Purpose": "prefetch"})
            return self.node.stats("shop")["activeUsers"] == 0
        wait_for(all_have_left, 30, "every place is free", 0.3)
        self.assertEqual(self.node.stats("shop")["completedTotal"], len(buyers))

    def test_robots_take_no_place_and_are_not_sent_to_the_waiting_page(self):
        crawler = {"User-Agent": "Mozilla/5.0 (compatible; Googlebot/2.1; +http://www.google.com/bot.html)"}
        requests = [("/", crawler), ("/", {"Sec-Purpose": "prefetch"}), ("/favicon.ico", {})]
        for visitor in self.each():
            self.assertEqual([visitor.open(path, **fields).status for path, fields in requests], [200] * 3, visitor.node.program)
        self.node.act("shop", "pause")
        for visitor in self.each():
            for path, fields in requests:
                told = visitor.open(path, **fields)
                self.assertEqual((told.status, "Retry-After" in told.headers), (429, True), (visitor.node.program, path, fields))
            for path in ("/robots.txt", "/.well-known/acme-challenge/a-Z_9"):
                self.assertEqual(visitor.open(path, Accept="*/*").status, 200, (visitor.node.program, path))
            self.assertEqual(visitor.open("/robots.txt?p=1").status, 302, visitor.node.program)
            tunnel = {"Upgrade": "websocket", "Connection": "Upgrade", "Sec-WebSocket-Key": "A" * 22 + "==", "Sec-WebSocket-Version": "13"}
            self.assertEqual(visitor.open("/robots.txt", **tunnel).status, 302, visitor.node.program)
            self.assertIn(visitor.open("/robots.txt", "POST", b"a").status, (403, 429), visitor.node.program)
        self.assertEqual(self.node.stats("shop")["lastTicket"], 0)

    def test_programs_are_told_where_they_stand(self):
        """Asked as a proxy asks, without one."""
        inside, waiting = Customer(self.node, "shop").enter(), Customer(self.node, "shop")
        waiting.join()
        gate = "/api/v1/events/shop/gate"
        self.assert_problem(self.node.client().get(gate), 401, "UNAUTHENTICATED")
        told = self.node.client().get(gate, waiting.token)
        self.assert_problem(told, 403, "NOT_ADMITTED")
        self.assertEqual(told.headers["X-Queue-Position"], "1")
        self.assertGreater(int(told.headers["Retry-After"]), 0)
        for token in (inside.token, inside.admission):
            told = wait_for(lambda t=token: (a := self.node.client().get(gate, t)).status == 204 and a, 5, "whoever is inside passes")
            self.assertEqual(told.headers["X-Queue-Ticket"], "1")

    def test_nobody_is_led_elsewhere(self):
        for page, asked, to in (("/line/", "//evil.example/", None), ("/line/", "/\\evil.example", None), ("/line/", "/a?b=c", "%2Fa%3Fb%3Dc")):
            told = self.node.client().get(f"/api/v1/events/shop/gate?page={page}", X_Forwarded_Uri=asked, **BROWSER)
            self.assertEqual(told.headers["Location"], page + "?event=shop" + (f"&to={to}" if to else "") + "#/event/shop")
        for page in ("//evil.example/", "https://evil.example/", "/%5Cevil.example"):
            told = self.node.client().get(f"/api/v1/events/shop/gate?page={page}", **BROWSER)
            self.assert_problem(told, 401, "UNAUTHENTICATED")

    def test_nobody_chooses_the_address_that_counts(self):
        self.node.put_event({"id": "shop", "name": "The shop", "startsAt": "2031-05-01T20:00", "gate": "renewed", "timeZone": "UTC", "identity": "trusted",
                             "limits": [{"call": "join", "per": "address", "most": 1000, "seconds": 86_400}]})
        left = []
        for visitor in self.each():
            for n in range(2):
                told = visitor.http.post(visitor.base + "/queue", {"userId": f"{visitor.node.program}-{n}"}, None, X_Forwarded_For=f"203.0.113.{n}")
                left.append(int(re.search(r"r=(\d+)", told.headers["RateLimit"])[1]))
        self.assertEqual(left, list(range(999, 999 - len(left), -1)))

    def test_dot_segments_are_rejected_and_ordinary_paths_arrive_unchanged(self):
        self.node.set_admission("shop", mode="off")
        for visitor in self.each():
            for path in ("/a\\b/../tickets/", "/a/%2e%2E/tickets", "/a/..%2Ftickets", "/a/..;/tickets", "/a\\..\\tickets", "/a/..?b"):
                self.assertEqual(visitor.open(path).status, 400, path)
            for path in ("/a%20b/c..d/.e?f=/../g", "/group%2Fproject", "/a;jsessionid=1", "/%EC%98%88%EB%A7%A4"):
                self.assertEqual(visitor.open(path).body.decode(), f"the shop: GET {path} ")

    def test_operators_have_their_own_way(self):
        for visitor in self.each():
            for path in ("/line/metrics", "/line/admin/v1/edge", "/line/admin/v1/keys"):
                self.assertEqual(visitor.http.get(path, self.node.key).status, 404, path)
            self.assertEqual(visitor.http.get("/line/readyz").status, 200)  # what the page looks at

    def test_a_route_passes_unless_it_is_for_operators(self):
        """Every route of openapi.json, which a unit test keeps equal to the route table. Only a node echoes X-Request-ID."""
        described = self.node.client().get("/openapi.json").json["paths"]

        def needs_operator(path, operation):  # a shop's calls are part of a purchase, and door staff use their phones
            has_own_role = operation["tags"] == ["external checkout"] or path.startswith("/api/v1/door/")
            return operation.get("security") == [{"adminKey": []}] and not has_own_role
        routes = [(method.upper(), path, needs_operator(path, operation) or path.startswith(("/metrics", "/admin")))
                  for path, item in described.items() for method, operation in item.items()
                  if method in ("get", "put", "post", "patch", "delete")]
        self.assertIn(("GET", "/api/v1/feed", True), routes)
        for visitor in self.each():
            for method, path, is_for_operators in routes:
                told = visitor.http.request(method, "/line" + re.sub(r"{\w+}", "none", path), headers={"X-Request-ID": "probe"})
                self.assertEqual(told.headers.get("X-Request-ID") == "probe", not is_for_operators, f"{method} {path}")
                if is_for_operators:
                    self.assertEqual(told.status, 404, f"{method} {path}")

    def test_after_the_rush_everybody_passes(self):
        self.node.set_admission("shop", mode="off")
        for visitor in self.each():
            wait_for(visitor.is_inside, 5, "nobody has to queue")

    def test_links_without_javascript_keep_event_language_and_way_back(self):
        self.put(maxActiveUsers=20, mode="always")
        wanted = "/basket?item=7&lang=ko&event=other"
        for visitor in self.each():
            here = "/line/?" + urllib.parse.urlsplit(visitor.open(wanted).headers["Location"]).query
            for label in ("<span>Continue without JavaScript", "한국어"):
                link = re.search(f'href="([^"]*)">{label}', visitor.open(here).body.decode())[1]
                here = urllib.parse.urljoin(here, html.unescape(link))
            joined = visitor.open(here, "POST", b"")
            here = urllib.parse.urljoin(here, joined.headers["Location"])
            self.assertIn(b'<html lang="ko"', visitor.open(here).body)
            visitor.keep(joined)
            self.assertTrue(wait_for(lambda: visitor.open(here).headers["Location"], 10, "the turn comes").endswith(wanted))
        self.assertIn(b'href="plain?to=%2F%22%3E"', self.node.client().get("/?event=%22%3E&to=%2F%22%3E").body)
        self.assertIn(b'href="plain/shop?lang=ko&amp;to=%2Fa"', self.node.client().get("/plain?lang=ko&to=/a").body)

    def test_without_javascript(self):
        self.put(maxActiveUsers=20)
        for visitor in self.each():
            told = visitor.open("/line/plain/shop?to=/basket?item=7", "POST", b"")
            visitor.keep(told)
            self.assertEqual(told.status, 303, told)
            here = urllib.parse.urljoin("/line/plain/shop", told.headers["Location"])
            self.assertEqual(here, "/line/plain/shop?to=/basket?item=7")
            told = visitor.open(here)
            visitor.keep(told)
            self.assertEqual((told.status, told.headers["Location"].partition("/basket")[2]), (303, "?item=7"), told)
            self.assertIn(b"the shop", visitor.open("/basket?item=7").body)

    @unittest.skipUnless(shutil.which("node"), "Node.js is not here")
    def test_a_server_checks_tokens_by_itself(self):
        port = free_port()
        with open(self.folder / "server.log", "ab") as log:
            server = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", "node", SAMPLES / "server.mjs", f"http://127.0.0.1:{self.node.port}", "shop",
                                       str(port)], stdout=log, stderr=log)
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        client = Client(port)

        def status(token):
            try:
                return client.get("/", token).status
            except OSError:
                return None
        customer = Customer(self.node, "shop").enter()
        wait_for(lambda: status(customer.admission) == 200, 20, "the server lets the visitor in")
        self.assertIn(customer.user.encode(), client.get("/", customer.admission).body)
        head, body, signature = customer.admission.split(".")
        other = Customer(self.node, "elsewhere")
        self.node.put_event({"id": "elsewhere", "name": "Elsewhere", "startsAt": "2031-05-01T20:00", "gate": "fixed", "timeZone": "UTC",
                             "identity": "trusted"})
        forged = ("B" if signature[0] == "A" else "A") + signature[1:]
        wrong = [customer.token, "", "a.b.c", f"{head}.{body}.{forged}", f"{head}.{body[:-4]}AAAA.{signature}", other.enter().admission]
        self.assertEqual([status(token) for token in wrong], [401] * len(wrong))
        before = self.node.client().get("/.well-known/jwks.json").json["keys"]
        told = self.node.ctl("--json", "cluster", "renew-keys")
        self.assertEqual(told.returncode, 0, told)
        self.assertIn("new keys", json.loads(told.stdout)["result"])
        after = self.node.client().get("/.well-known/jwks.json").json["keys"]
        self.assertEqual(len(after), 3)
        self.assertEqual(after[:2], before[::-1], "the announced key signs now")
        self.assertEqual(status(customer.admission), 200, "what was signed before stays good")
        late = Customer(self.node, "elsewhere").enter()
        self.assertNotEqual(late.admission.split(".")[0], head)
        self.assertEqual(self.node.client().get("/api/v1/events/elsewhere/queue", late.token).status, 200)
        self.assertEqual(customer.http.get(customer.base + "/queue", customer.token).json["state"], "ACTIVE")
        newcomer = Customer(self.node, "shop")
        self.node.set_admission("shop", maxActiveUsers=5)
        newcomer.enter()
        wait_for(lambda: status(newcomer.admission) == 200, 20, "the server learns the new key", 0.5)
        self.node.kill()
        self.assertEqual(status(customer.admission), 200, "without a node")
        self.node.start()

    def test_an_event_without_a_gate_says_so(self):
        self.node.put_event({"id": "hall", "name": "Hall", "startsAt": "2031-05-01T20:00", "timeZone": "UTC", "categories": [{"id": "a", "price": 100}],
                             "areas": [{"id": "floor", "capacity": 5, "category": "a"}]})
        told = self.assert_problem(self.node.client().get("/api/v1/events/hall/gate"), 404, "NOT_FOUND")
        self.assertIn("gate", told["detail"])


if __name__ == "__main__":
    main()
