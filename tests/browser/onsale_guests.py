"""Real pages as guests of `sluice-bench onsale`, behind the sample's nginx. tools/sluice-bench/README.md describes the files in `--guests`."""
import contextlib
import json
import pathlib
import subprocess

import webdriver
from harness import APPROVED
from nginx_front import Front
from programs import PROGRAMS, Node, free_port, wait_for

EVENT = "onsale"
API = f"/api/v1/events/{EVENT}"
KOREAN = "for (const [name, value] of [['language', 'ko-KR'], ['languages', ['ko-KR']]]) Object.defineProperty(navigator, name, { value });"
WATCH = """
  window.positions = [];
  window.streamsOpenedAt = []; // the position on show
  new MutationObserver(() => {
    const shown = Number(document.querySelector('.view-line .place')?.textContent.replace(/\\D/g, ''));
    if (shown && shown !== positions.at(-1)) positions.push(shown);
  }).observe(document, { subtree: true, childList: true, characterData: true });
  window.EventSource = class extends EventSource {
    constructor(url) {
      super(url);
      if (String(url).includes('/queue/')) streamsOpenedAt.push(positions.at(-1));
    }
  };"""
# Runs in the page: the driver's clicks are slow on a saturated machine, and the hall is selling out.
BUY = """
  const [card] = arguments;
  const find = (css) => document.querySelector(css);
  const fill = (field, value) => {
    field.value = value;
    for (const name of ['input', 'change']) field.dispatchEvent(new Event(name, { bubbles: true }));
  };
  const think = (ms) => new Promise((done) => setTimeout(done, ms));
  const reach = async (step, css) => {
    while (!find(css)) await think(200);
    steps[step] = Math.round(performance.now() / 1000);
  };
  window.steps = {};
  (async () => {
    await reach('turn', '.view-seats');
    await reach('hall', '.view-seats .seat-map[width]');
    await think(1000);
    fill(find('.best select'), '2');
    find('.best input[name=split]').click(); // as the crowd does
    find('.basket button.main').click();
    await reach('checkout', '.view-checkout #card');
    await think(1000);
    fill(find('#card'), card);
    find('.view-checkout button[type=submit]').click();
    await reach('confirmed', '.state-card[data-stage=CONFIRMED]');
  })();"""


class Sale:
    """The benchmark with nginx in front of its members. What it starts ends with `exits`."""

    def __init__(self, exits: contextlib.ExitStack, folder, arguments, report_file=None, output=None):
        self.exits, self.folder = exits, folder
        self.report_file = report_file or folder / "report.json"
        own_folder = () if any(word.startswith("--folder") for word in arguments) else ("--folder", folder)
        self.bench = subprocess.Popen([PROGRAMS / "sluice-bench", "onsale", "--guests", folder, "--json", self.report_file, *own_folder, *arguments],
                                      stdout=output)
        exits.callback(self.bench.wait)
        exits.callback(self.bench.kill)
        self.wait((folder / "cluster").exists, 240, "the cluster runs")
        key_file, *ports = (folder / "cluster").read_text().splitlines()
        self.members = [Node(folder, None) for _ in range(3)]
        for member, port in zip(self.members, ports):
            member.port, member.key = int(port), pathlib.Path(key_file).read_text().strip()
        self.front = Front(folder, [(m.host, m.port) for m in self.members])
        exits.callback(self.front.end)
        self.front.start()

    def wait(self, condition, seconds, what, every=0.1):
        def look():
            assert self.bench.poll() is None, f"the benchmark ended before {what}"
            return condition()
        return wait_for(look, seconds, what, every)

    def waiting(self):
        return self.members[0].client().get(API + "/status").json.get("waitingUsers", 0)

    def allow(self, stage):
        (self.folder / stage).touch()

    def finish(self, joins, seats):
        """Tells the benchmark what all guests did, and returns its report."""
        part = self.folder / "result.part"
        part.write_text("\n".join([str(joins), *seats]))
        part.rename(self.folder / "result")
        self.bench.wait()
        return json.loads(self.report_file.read_text())


class Guest:
    """One Chromium, which begins at the form to join. Its animations would take CPU time from the nodes."""

    def __init__(self, sale, name, is_korean_phone=False, script=""):
        self.sale, self.name = sale, name
        self.browser = webdriver.Browser(free_port(), sale.folder / name, sale.folder / f"{name}.log", "--force-prefers-reduced-motion")
        self.closing = sale.exits.enter_context(contextlib.ExitStack())
        self.closing.callback(self.browser.close)
        if is_korean_phone:
            self.browser.size(390, 844, True)
        self.browser.before_each_page(WATCH + KOREAN * is_korean_phone + script)
        self.browser.open(f"http://127.0.0.1:{sale.front.port}/#/event/{EVENT}")
        self.browser.find(".view-join .state:not(:empty)", 60)

    def join(self):
        self.browser.run("document.querySelector('.join button.main').click()")

    def positions(self):
        return self.browser.run("return positions")

    def streams_opened_at(self):
        return self.browser.run("return streamsOpenedAt")

    def buy(self, seconds):
        """Waits for the turn, and buys the two best seats."""
        self.browser.run(BUY, APPROVED)
        self.sale.wait(lambda: "turn" in self.steps(), seconds, "the turn comes", 3)
        self.sale.wait(lambda: "confirmed" in self.steps(), 120, "the booking is confirmed", 1)

    def steps(self):
        """The second after the page's load in which it reached each step of the purchase."""
        return self.browser.run("return window.steps ?? {}")

    def journey(self):
        return json.loads(self.browser.run(f"return localStorage.getItem('sluice.journey.{EVENT}')") or "{}")

    def seats(self):
        """Those of its confirmed bookings, while the cluster runs."""
        token = self.journey().get("token")
        if not token or self.sale.bench.poll() is not None:
            return []
        answer = wait_for(lambda: (a := self.sale.front.client().get("/api/v1/reservations", token)).status == 200 and a, 60, "the bookings", 0.5)
        return [seat["id"] for r in answer.json["reservations"] if r["state"] == "CONFIRMED" for seat in r["seats"]]
