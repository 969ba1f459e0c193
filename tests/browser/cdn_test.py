"""A page waits far back behind the sample's caching nginx and buys, with the same requests as a person of `sluice-bench onsale`."""
import collections
import concurrent.futures
import contextlib
import re
import signal
import sys

import webdriver
from harness import Case, main
from nginx_front import NGINX
from onsale_guests import API, EVENT, Guest, Sale

AHEAD = 5_400  # they never claim their turns, so they cost little
CROWD = 39     # with the page, they buy all 80 seats
SHARED = {"page": "GET /", "icon": "GET /pages/icon.svg", "bundle": r"GET /pages/purchase-\w+.json", "event": rf"GET {API}\?catalogue=linked",
          "status": f"GET {API}/status", "availability": f"GET {API}/availability", "progress": f"GET {API}/progress",
          "planState": f"GET {API}/plan/state", "plan": rf"GET {API}/plan\?tag=\w+", "untaggedPlan": f"GET {API}/plan"}
UNCACHED = {"join": f"POST {API}/queue", "ticket": f"GET {API}/queue", "stream": rf"GET {API}/queue/stream\?.*", "claim": f"POST {API}/queue/admission",
            "planStream": rf"GET {API}/plan/stream\?ping=true", "holds": f"GET {API}/holds", "reservations": "GET /api/v1/reservations",
            "hold": f"POST {API}/holds", "ownHold": rf"GET {API}/holds/\w+", "readiness": "GET /readyz", "pay": rf"POST {API}/holds/\w+/payment",
            "reservation": r"GET /api/v1/reservations/\w+(/stream)?(\?.*)?", "tickets": r"GET /api/v1/reservations/\w+/tickets\?from=0"}
# Records each request with the delay of the timer that caused it. The result must not depend on the machine's speed, so it leaves out
# failed requests and hedged copies, and intervals run only in the queue: the benchmark's buyers leave the other views before the first tick.
RECORD = """
  window.requests = [];
  (() => {
    const { fetch, setTimeout, setInterval } = window;
    const open = new Set();
    const nameOf = (method, url) => `${method ?? 'GET'} ${new URL(url, location.href).href.slice(location.origin.length)}`;
    let timer = 0;
    const timed = (call, ms) => () => { timer = ms; try { call(); } finally { timer = 0; } };
    window.setTimeout = (call, ms, ...more) => setTimeout(timed(() => call(...more), ms), ms);
    window.setInterval = (call, ms) => setInterval(timed(() => document.querySelector('.view-line') && call(), ms), ms);
    window.fetch = (url, init) => {
      const request = { name: nameOf(init?.method, url), timer };
      if (timer && open.has(request.name)) return fetch(url, init);
      open.add(request.name);
      requests.push(request);
      return fetch(url, init).then((answer) => ((request.failed = answer.status === 503), answer)).finally(() => open.delete(request.name));
    };
    window.EventSource = class extends EventSource {
      constructor(url) {
        super(url);
        requests.push({ name: nameOf('GET', url), timer: 0 });
      }
    };
  })();"""


def kind_of(request):
    """The benchmark's name for it, or the request itself if the benchmark has none."""
    return next((kind for kind, pattern in (SHARED | UNCACHED).items() if re.fullmatch(pattern, request)), request)


def numbers_in(figure):
    return {name: int(number) for name, number in map(str.split, figure.split(", "))}


class FarBack(Case):
    maxDiff = None

    def setUp(self):
        exits = self.enterContext(contextlib.ExitStack())
        arguments = f"--cdn --no-kills --people {CROWD} --seats 80 --clients 1 --watching 1 --leaving 0 --join-seconds 0 --sale-seconds 0.1 --time-limit 400"
        self.sale = Sale(exits, self.folder, arguments.split(), output=exits.enter_context(open(self.folder / "bench.log", "w")))
        self.node = self.sale.members[0]

    def fill_queue(self, threads=60):
        def join(thread):
            client = self.node.client()
            for n in range(thread, AHEAD, threads):
                self.sale.wait(lambda: client.post(API + "/queue", {"userId": f"ahead-{n}"}).status in (200, 202), 60, "a join")
        with concurrent.futures.ThreadPoolExecutor(threads) as pool:
            list(pool.map(join, range(threads)))

    def streams(self):
        return sum(member.metric("sluice_http_streams") for member in self.sale.members)

    def test_a_page_waits_without_a_stream_and_buys(self):
        self.fill_queue()
        guest = Guest(self.sale, "ada", script=RECORD)
        self.wait_far_back(guest)
        self.get_turn(guest)
        guest.buy(60)
        self.sale.wait(lambda: any(kind == "tickets" for kind, _ in self.requests_of(guest)), 60, "the page reads the tickets")
        report = self.sale.finish(AHEAD + 1, guest.seats())
        self.assertEqual((report["failures"], report["figures"]["seatsSold"]), ([], 80))
        self.assertEqual(guest.positions(), sorted(guest.positions(), reverse=True))
        self.check_cache()
        self.compare_requests(guest, report["figures"])

    def wait_far_back(self, guest):
        guest.join()
        self.assertGreater(self.sale.wait(guest.positions, 60, "the position shows")[0], 5_000)
        self.sale.allow("join")
        self.sale.wait(lambda: self.node.client().get(API + "/status").json.get("message"), 60, "the crowd has joined")
        self.node.act(EVENT, "pause")

        def has_seen_all():
            self.sale.front.client().get(API + "/progress")  # as another page would
            has_polled = any(kind == "availability" and timer for kind, timer in self.requests_of(guest))
            return has_polled and "Admissions are about to speed up." in guest.browser.text() and "Paused" in guest.browser.text(".why")
        self.sale.wait(has_seen_all, 60, "the page shows the message and the pause", 0.3)
        self.assertEqual((guest.streams_opened_at(), self.streams()), ([], 0))

    def get_turn(self, guest):
        """The benchmark raises the rate during the pause, so everybody opens a stream before the turn, however slow the machine is."""
        self.sale.allow("sell")
        self.sale.wait(lambda: self.streams() == CROWD + 1, 60, "everybody has a stream", 0.3)
        self.node.set_admission(EVENT, usersPerMinute=300_000)
        self.node.act(EVENT, "resume")
        self.sale.wait(lambda: {"planStream", "reservations"} <= {kind for kind, _ in self.requests_of(guest)}, 90, "the page offers seats")

    @staticmethod
    def requests_of(guest):
        return [(kind_of(r["name"]), r["timer"]) for r in guest.browser.run("return requests") if not r.get("failed")]

    def check_cache(self):
        outcomes = collections.defaultdict(set)
        for request in self.sale.front.requests():
            outcomes[kind_of(f"{request.method} {request.target}")].add(request.cache)
        self.assertIn("HIT", outcomes["progress"])
        self.assertEqual({kind for kind, seen in outcomes.items() if seen != {"-"}}, SHARED.keys() & outcomes.keys())

    def compare_requests(self, guest, figures):
        """If this fails after a change of the page, change tools/sluice-bench/scenarios/onsale_requests.cpp alike."""
        polls = {(kind, 1000 * seconds) for kind, seconds in numbers_in(figures["farBackPollSeconds"]).items()}
        requests = self.requests_of(guest)
        self.assertLessEqual(polls, set(requests))
        # A timer that fires a moment before the entry is due to be read polls the progress once more.
        of_page = collections.Counter(kind for kind, timer in requests if (kind, timer) not in polls and not (kind == "progress" and timer))
        files = {kind_of(f"{r.method} {r.target}") for r in self.sale.front.requests() if r.target == "/" or r.target.startswith("/pages/")}
        of_page.update(files - of_page.keys())  # the browser loads them itself
        of_person = numbers_in(figures["farBackRequests"])
        for counts in (of_page, of_person):
            for kind in ("ownHold", "reservation"):  # only read after a slow hold or payment
                counts.pop(kind, None)
        self.assertEqual(dict(of_page), of_person, requests)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # what was started is stopped
    main(webdriver.missing() or ("" if NGINX else "nginx is not here (package nginx-light)"))
