"""One visit to Django's admin, made directly, through the built-in gate and through each proxy sample, always over HTTPS. The
responses must be the same."""
import gzip
import hashlib
import http.cookies
import random
import re
import shutil
import ssl
import subprocess
import urllib.parse

from gate_test import PLACES, SAMPLES, Caddy, HAProxy, Nginx, OwnGate
from gate_transport_test import make_certificate
from harness import Case, Client, free_port, main, wait_for
from programs import REPOSITORY

PYTHON = "/usr/bin/python3"  # Debian's python3-django is installed for this one
PICTURE = random.Random(1).randbytes(3_000_000)
# These describe the connection, the time or the server, and Caddy adds Alt-Svc.
INCIDENTAL = {"connection", "keep-alive", "transfer-encoding", "date", "expires", "server", "alt-svc"}


class Secure:
    """Makes a front end TLS with the site's certificate, as its sample does."""

    def __init__(self, folder, site, sluice, certificate):
        self.certificate = certificate
        super().__init__(folder, site, sluice, *self.tls_options())

    def tls_options(self):
        return ()

    def client(self, *words, **more):
        client = super().client(*words, **more)
        client.tls = ssl.create_default_context(cafile=f"{self.certificate}.crt")
        return client


class SecureGate(Secure, OwnGate):
    def tls_options(self):
        return "--tls-cert", f"{self.certificate}.crt", "--tls-key", f"{self.certificate}.key"


class SecureNginx(Secure, Nginx):
    pass


class SecureCaddy(Secure, Caddy):
    def here(self, text, folder):
        secure = f"https://127.0.0.1:{self.port} {{\n\tbind 127.0.0.1\n\ttls {self.certificate}.crt {self.certificate}.key"
        return super().here(text.replace("shop.example {", secure), folder)


class SecureHAProxy(Secure, HAProxy):
    def here(self, text, folder):
        (folder / "shop.pem").write_text("".join(self.certificate.with_suffix(end).read_text() for end in (".crt", ".key")))
        text = text.replace("/etc/haproxy/gate.lua", str(SAMPLES / "gate.lua"))
        return text.replace(":443 ssl crt /etc/haproxy/", f"127.0.0.1:{self.port} ssl crt {folder}/")


class Browser:
    """Keeps cookies, and records each response without what differs by chance."""

    def __init__(self, client):
        self.client, self.origin = client, f"https://127.0.0.1:{client.port}"
        self.cookies, self.record, self.form_token = {}, {}, None

    def send(self, method, path, body=None, **more):
        fields = {"Accept": "text/html", "User-Agent": "Mozilla/5.0", "Referer": self.origin + "/admin/",
                  **{name.replace("_", "-"): value for name, value in more.items()}}
        if self.cookies:
            fields["Cookie"] = "; ".join(f"{name}={value}" for name, value in self.cookies.items())
        answer = self.client.request(method, path, headers=fields, raw=body)
        for line in answer.headers.get_all("Set-Cookie") or []:
            for name, morsel in http.cookies.SimpleCookie(line).items():
                self.cookies[name] = morsel.coded_value
                if morsel["max-age"] == "0":
                    del self.cookies[name]
        return answer

    def step(self, name, status, method, path, body=None, **more):
        answer = self.send(method, path, body, **more)
        assert answer.status == status, f"{name}: {answer} {answer.headers}"
        is_compressed = answer.headers["Content-Encoding"] == "gzip"
        content = gzip.decompress(answer.body) if is_compressed else answer.body
        if token := re.search(rb'name="csrfmiddlewaretoken" value="(\w+)"', content):
            self.form_token = token[1].decode()
            content = content.replace(token[1], b"TOKEN")
        has_origin = self.origin.encode() in content
        content = content.replace(self.origin.encode(), b"ORIGIN")
        ignored = INCIDENTAL | ({"content-length"} if is_compressed or has_origin or status in (204, 304) else set())
        fields = sorted((field.lower(), re.sub(r"(csrftoken|sessionid|messages|expires)=[^;]+", r"\1=", value))
                        for field, value in answer.headers.items() if field.lower() not in ignored | {"cache-control"})
        # The directives for browsers must stay; gate_cache_test covers those for shared caches.
        fields += sorted(set(", ".join(answer.headers.get_all("Cache-Control", [])).split(", ")) - {"", "private", "public"})
        self.record[name] = fields, content if len(content) < 20_000 else hashlib.sha256(content).hexdigest()
        return answer

    def submit(self, name, status, path, form, **more):
        body = urllib.parse.urlencode({"csrfmiddlewaretoken": self.form_token, **form}).encode()
        return self.step(name, status, "POST", path, body, Content_Type="application/x-www-form-urlencoded", **more)


def visit(b):
    """The same requests for every way to the site."""
    login, account = "/admin/login/?next=/admin/", {"username": "ann", "password": "secret"}
    b.step("missing slash", 301, "GET", "/admin")
    b.step("not logged in", 302, "GET", "/admin/")
    b.step("login form", 200, "GET", login)
    b.submit("wrong password", 200, login, {**account, "password": "wrong"})
    b.submit("wrong CSRF token", 403, login, {**account, "csrfmiddlewaretoken": "x" * 64})
    b.submit("foreign referer", 403, login, account, Referer="https://other.example/")
    b.submit("login", 302, login, account)
    assert b.step("compressed page", 200, "GET", "/admin/", Accept_Encoding="gzip").headers["Content-Encoding"] == "gzip"

    b.step("upload form", 200, "GET", "/admin/auth/poster/add/")
    parts = [('"csrfmiddlewaretoken"', b.form_token.encode()), ('"title"', "포스터".encode()), ('"picture"; filename="a.bin"', PICTURE)]
    form = b"".join(b"--edge\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n" % (name.encode(), value) for name, value in parts)
    b.step("upload", 302, "POST", "/admin/auth/poster/add/", form + b"--edge--\r\n", Content_Type="multipart/form-data; boundary=edge",
           Expect="100-continue")
    b.step("list with a message", 200, "GET", "/admin/auth/poster/")
    assert b.step("download", 200, "GET", "/picture").body == PICTURE

    style = "/static/admin/css/base.css"
    changed = b.step("static file", 200, "GET", style).headers["Last-Modified"]
    b.step("not modified", 304, "GET", style, If_Modified_Since=changed)
    b.step("HEAD", 200, "HEAD", style)
    b.client.close()  # Django's server sends a body after HEAD
    b.step("stream", 200, "GET", "/stream")
    b.step("not found", 404, "GET", "/nothing")
    b.step("no content", 204, "GET", "/reply?status=204")
    b.step("partial content", 206, "GET", "/reply?status=206&Content-Range=bytes+0-12/99", Range="bytes=0-12")
    b.step("password prompt", 401, "GET", "/reply?status=401&WWW-Authenticate=Basic+realm%3Dshop")
    b.step("site error", 503, "GET", "/reply?status=503&Retry-After=9")

    b.step("large Set-Cookie lines", 200, "GET", "/cookies")
    b.step("large cookies", 200, "GET", "/echo/%EC%98%88%EB%A7%A4?a=b+c&d=%2F", Range="bytes=1-2", X_Custom="x" * 10_000)
    b.cookies = {name: value for name, value in b.cookies.items() if not name.startswith("large")}
    b.step("a path of the site's own", 200, "GET", "/gate")
    b.step("Basic authentication", 200, "GET", "/echo", Authorization="Basic YW5uOnNlY3JldA==")
    b.step("a long Kerberos ticket", 200, "GET", "/echo", Authorization="Negotiate " + "A" * 10_000)
    b.step("the site's bearer token", 200, "DELETE", "/echo", Authorization="Bearer of-the-site", Accept="application/json")
    b.step("compressed body", 200, "PUT", "/echo", gzip.compress(b"{}", mtime=0), Content_Encoding="gzip")
    b.step("logout", 200, "GET", "/admin/logout/")
    b.step("logged out", 302, "GET", "/admin/")
    return b.record


class Django(Case):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.home = cls.make_folder("site")
        certificate = make_certificate(cls.home / "site", "IP:127.0.0.1")
        port, tls_port = free_port(), free_port()
        log = cls.home / "django.log"
        with open(log, "ab") as output:
            site = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", PYTHON, REPOSITORY / "tests/e2e/lib/django_site.py", cls.home, str(port),
                                     str(tls_port)], stdout=output, stderr=output)
        cls.addClassCleanup(site.wait)
        cls.addClassCleanup(site.kill)
        cls.node = cls.make_node("--trusted-proxy", "127.0.0.1").start()
        cls.node.put_event({"id": "shop", "name": "The shop", "startsAt": "2031-05-01T20:00", "gate": "renewed", "timeZone": "UTC",
                            "admission": {"usersPerMinute": 60_000, "maxActiveUsers": 100, "activeTtlSeconds": 600}})
        cls.fronts = []
        for front in [SecureGate] + [f for f in (SecureNginx, SecureCaddy, SecureHAProxy) if shutil.which(f.program, path=PLACES)]:
            cls.fronts.append(front(cls.make_folder(front.program), port, cls.node.port, certificate))
            cls.programs.append(cls.fronts[-1].start())
        wait_for(lambda: "ready" in log.read_text().split(), 60, log.read_text)
        cls.empty_database = (cls.home / "db.sqlite3").read_bytes()
        cls.direct = Client(tls_port)
        cls.direct.tls = ssl.create_default_context(cafile=f"{certificate}.crt")

    def visit_afresh(self, browser):
        (self.home / "db.sqlite3").write_bytes(self.empty_database)
        shutil.rmtree(self.home / "media", ignore_errors=True)
        return visit(browser)

    def test_a_visit_is_the_same_as_without_a_gate(self):
        expected = self.visit_afresh(Browser(self.direct))
        for front in self.fronts:
            with self.subTest(front=front.program):
                browser = Browser(front.client())
                first = browser.send("GET", "/cookies")  # there is room, so it passes, and begins the visit
                self.assertEqual(first.status, 200, first)
                self.assertIn("private", ", ".join(first.headers.get_all("Cache-Control")))
                self.assertIn("large3", browser.cookies)
                browser.cookies = {"__Host-sluice-shop": browser.cookies["__Host-sluice-shop"]}
                record = self.visit_afresh(browser)
                different = [name for name in expected if record[name] != expected[name]]
                self.assertEqual({name: record[name] for name in different}, {name: expected[name] for name in different})

    def test_a_request_that_is_not_forwarded_does_not_look_delivered(self):
        self.node.act("shop", "pause")
        self.addCleanup(self.node.act, "shop", "resume")
        for front in self.fronts:
            with self.subTest(front=front.program):
                send = lambda *request, **fields: Browser(front.client()).send(*request, **fields)
                page = send("GET", "/echo/outside")
                self.assertEqual((page.status, page.headers["Location"][:17]), (302, "/line/?event=shop"))
                for method in ("POST", "PUT", "DELETE"):
                    self.assertIn(send(method, "/echo/outside", b"paid").status, (403, 429), method)
                    told = send(method, "/echo/outside", b"paid", Accept="*/*", User_Agent="provider")
                    self.assertEqual((told.status, int(told.headers["Retry-After"]) > 0), (429, True), method)
                preflight = send("OPTIONS", "/echo", Origin="https://app.example", Access_Control_Request_Method="PUT", Accept="*/*")
                self.assertEqual((preflight.status, preflight.headers["Content-Type"]), (200, "application/json"))
                self.assertNotIn("/outside", (self.home / "echoed").read_text())


if __name__ == "__main__":
    has_django = subprocess.run([PYTHON, "-c", "import django"], capture_output=True).returncode == 0
    main("" if has_django else "Django is not here (package python3-django)")
