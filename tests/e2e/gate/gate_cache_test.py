"""Varnish and nginx's proxy_cache, in front of each kind of gate and behind it."""
import collections
import http.server
import itertools
import secrets
import shutil
import socket
import threading

from gate_test import PLACES, SAMPLES, Caddy, Front, HAProxy, Nginx, OwnGate
from harness import Case, EventStream, Node, free_port, main, wait_for

LIFETIMES = {
    "shared": {"Cache-Control": "public, s-maxage=600"},
    "expires": {"Expires": "Thu, 01 Jan 2099 00:00:00 GMT"},
    "surrogate": {"X-Accel-Expires": "600", "Surrogate-Control": "max-age=600", "CDN-Cache-Control": "max-age=600"},
    "unstated": {},
}


class Page(http.server.BaseHTTPRequestHandler):
    """Serves /LIFETIME/NAME.html and .css. The body is the Cookie field."""

    def do_GET(self):
        self.server.reached[self.path] += 1
        is_unchanged = "If-None-Match" in self.headers
        self.send_response(304 if is_unchanged else 200)
        for name, value in LIFETIMES.get(self.path.split("/")[1], {}).items():
            self.send_header(name, value)
        body = b"" if is_unchanged else str(self.headers["Cookie"]).encode()
        if not is_unchanged:
            self.send_header("Content-Type", "text/" + self.path.rpartition(".")[2])
            self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class Site(http.server.ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", free_port()), Page)
        self.reached = collections.Counter()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        pass  # a proxy went away


class Cache(Front):
    def __init__(self, folder, upstream):
        Node.__init__(self, folder, None)
        self.config = folder / self.file
        self.config.write_text(self.configuration(upstream))

    def listens(self):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0


class Varnish(Cache):
    program, file = "varnishd", "varnish.vcl"

    def configuration(self, upstream):
        return f'vcl 4.1; backend default {{ .host = "127.0.0.1"; .port = "{upstream}"; }}'

    def words(self):
        return ["-F", "-j", "none", "-T", "none", "-n", self.config.parent / "work", "-s", "malloc,16m", "-p", "vsl_space=1m",
                "-p", "thread_pool_min=10", "-a", f"127.0.0.1:{self.port}", "-f", self.config]


class SampleVarnish(Varnish):
    def configuration(self, upstream):
        return (SAMPLES / self.file).read_text().replace("8000", str(upstream))


class NginxCache(Cache, Nginx):
    def configuration(self, upstream):
        return self.here(f"""proxy_cache_path cache keys_zone=pages:1m; server {{ listen 127.0.0.1:{self.port};
            location / {{ proxy_pass http://127.0.0.1:{upstream}; proxy_cache pages; proxy_cache_valid any 10m; }} }}""", self.config.parent)


def installed(*kinds):
    return [kind for kind in kinds if shutil.which(kind.program, path=PLACES)]


def new_path(lifetime="shared", ending="html"):
    return f"/{lifetime}/{secrets.token_hex(8)}.{ending}"


def get(front, path, **fields):
    return front.client().get(path, Accept="text/" + path.rpartition(".")[2], User_Agent="Mozilla/5.0", **fields)


class Caches(Case):
    GATES = [OwnGate, *installed(Nginx, Caddy, HAProxy)]

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.site = Site()
        cls.addClassCleanup(cls.site.server_close)
        cls.addClassCleanup(cls.site.shutdown)
        cls.node = cls.make_node("--trusted-proxy", "127.0.0.1").start()
        cls.node.put_event({"id": "shop", "name": "Any", "startsAt": "2031-05-01T20:00", "gate": "renewed", "timeZone": "UTC",
                            "admission": {"maxActiveUsers": 1, "activeTtlSeconds": 600}})
        cls.gates = [cls.launch(kind, cls.site.server_port, cls.node.port) for kind in cls.GATES]
        cls.cookie = wait_for(lambda: get(cls.gates[0], new_path()).headers["Set-Cookie"], 20, "the only place is taken").split(";")[0]

    @classmethod
    def launch(cls, kind, *arguments):
        cls.programs.append(kind(cls.make_folder(f"{kind.program}{len(cls.programs)}"), *arguments).start())
        return cls.programs[-1]

    def misses_of_three(self, front, path):
        self.assertEqual([get(front, path, Cookie=self.cookie).status for _ in range(3)], [200] * 3, path)
        return self.site.reached[path]

    def test_a_cache_passes_the_events_of_a_stream_at_once(self):
        for kind in installed(Varnish, NginxCache):
            stream = EventStream(self.launch(kind, self.node.port).port, "/api/v1/events/shop/status/stream", Accept_Encoding="gzip")
            self.addCleanup(stream.close)
            self.assertEqual(stream.next()["event"], "status")

    def test_a_cache_in_front_stores_only_static_files(self):
        for gate, kind in itertools.product(self.gates, installed(SampleVarnish, NginxCache)):
            with self.subTest(gate=gate.program, cache=kind.program):
                cache = self.launch(kind, gate.port)
                for page in map(new_path, LIFETIMES):
                    self.assertEqual(get(cache, page).status, 302, page)
                    self.assertEqual(self.misses_of_three(cache, page), 3, page)
                    self.assertEqual(get(cache, page).status, 302, page)
                style = new_path(ending="css")
                self.assertIn(get(cache, style, Sec_Fetch_Dest="style").status, (401, 429))
                self.assertEqual(self.misses_of_three(cache, style), 1)

    def test_a_cache_behind_stores_pages_too(self):
        for kind in installed(Varnish, NginxCache):
            cache = self.launch(kind, self.site.server_port)
            for gate_kind in self.GATES:
                with self.subTest(gate=gate_kind.program, cache=kind.program):
                    gate, page = self.launch(gate_kind, cache.port, self.node.port), new_path()
                    self.assertEqual(self.misses_of_three(gate, page), 1)
                    self.assertEqual(get(gate, page).status, 302)

    def test_a_304_is_as_private_as_its_200(self):
        for gate, ending in itertools.product(self.gates, ("html", "css")):
            with self.subTest(gate=gate.program, ending=ending):
                answer = get(gate, new_path(ending=ending), Cookie=self.cookie, If_None_Match='"1"')
                self.assertEqual((answer.status, "private" in str(answer.headers.get_all("Cache-Control"))), (304, ending == "html"))

    def test_the_site_gets_only_its_own_cookies_unless_it_asks(self):
        probe = "__Host-sluice_probe-shop=1"
        for gate in self.gates:
            for sent, own in ((f"{probe}; {self.cookie}", "None"), (f"{self.cookie}; a=1,2; {probe}; b=__Host-sluice", "a=1,2; b=__Host-sluice")):
                with self.subTest(gate=gate.program, own=own):
                    self.assertEqual(get(gate, new_path(), Cookie=sent).body.decode(), own)
        gate = self.launch(OwnGate, self.site.server_port, self.node.port, "--forward-sluice-cookies")
        self.assertEqual(get(gate, new_path(), Cookie=self.cookie).body.decode(), self.cookie)

    def test_an_exempt_page_is_shared_only_if_it_is_exempt_for_everybody(self):
        gate = self.launch(OwnGate, self.site.server_port, self.node.port, "--exempt", "path=/shared/news.html, address=127.0.0.1")
        self.assertEqual(get(gate, "/shared/news.html").headers["Cache-Control"], "public, s-maxage=600")
        self.assertEqual(get(gate, new_path()).headers["Cache-Control"], "private")


if __name__ == "__main__":
    main()
