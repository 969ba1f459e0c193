"""People who have to show that they are no robots: by a moment of work, or by the widget of a provider."""
import http.server
import pathlib
import tempfile
import threading

from programs import REPOSITORY
from stack import SMALL, Stack
from page_case import OUTPUT, PageTest

from edge_test import Judge

WIDGET = """window.turnstile = { render(place, { sitekey, callback }) {
  const button = document.createElement('button');
  button.textContent = `I am a person (${sitekey})`;
  button.onclick = () => callback('good one');
  place.append(button);
} };"""


WORK = (REPOSITORY / "src/api/web/connection/work.js").read_text().replace("export ", "")
SOLVE = WORK + """const began = performance.now();
  return solve({ task: arguments[0], parts: 16, bits: 13 }).then(() => (performance.now() - began) / 1000);"""


class Work(PageTest):
    def test_a_slow_phone_shows_it_by_itself(self):
        self.browser.size(360, 740, mobile=True)
        self.sell(SMALL, challenge="at-join")
        self.browser.find("#name")
        self.look("54-looks-for-robots")
        self.browser.cdp("Emulation.setCPUThrottlingRate", rate=6)
        try:
            took = sorted(self.browser.run(SOLVE, f"a task {n}") for n in range(5))
            print(f"a challenge, in a browser slowed six times: {took[0]:.1f} to {took[-1]:.1f} s, median {took[2]:.1f} s")
            self.join()
            self.at_step("seats")
        finally:
            self.browser.cdp("Emulation.setCPUThrottlingRate", rate=1)
        self.no_complaints(["403"])


class Limit(PageTest):
    def test_whoever_is_refused_for_long_reads_until_when(self):
        limit = {"call": "join", "per": "node", "most": 1, "seconds": 3600, "method": "window"}
        self.sell(SMALL, limits=[limit])
        self.stack.join(self.event, "somebody")
        self.join()
        self.browser.wait_text("Try again after")
        self.look("58-limited")
        self.browser.press("button", "Join the line")  # it answers each time
        self.browser.wait_text("Try again after")
        self.no_complaints(["429"])


class Widget(PageTest):
    """A node that leaves the judgement to a provider; the widget is a stand-in, as the provider's own comes from the internet."""

    @classmethod
    def setUpClass(cls):
        judge = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Judge)
        judge.judged, judge.is_broken, judge.daemon_threads = [], False, True
        threading.Thread(target=judge.serve_forever, daemon=True).start()
        cls.addClassCleanup(judge.server_close)
        cls.addClassCleanup(judge.shutdown)
        folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-widget-"))
        (folder / "secret").write_text("the secret\n")
        (OUTPUT / "widget").mkdir(parents=True, exist_ok=True)
        cls.own = Stack(folder, OUTPUT / "widget",
                        ["--challenge-provider", "turnstile", "--challenge-site-key", "0x4AAA", "--challenge-secret", folder / "secret",
                         "--challenge-verify", f"http://127.0.0.1:{judge.server_port}/siteverify"])
        cls.addClassCleanup(cls.own.stop)

    def setUp(self):
        super().setUp()
        self.stack = self.own
        self.browser.open(self.stack.url)

    def test_a_blocked_widget_does_not_stop_the_buyer(self):
        blocker = """const append = Element.prototype.append;
            Element.prototype.append = function (...nodes) {
              if (nodes[0]?.src?.includes('/turnstile/')) setTimeout(() => nodes[0].dispatchEvent(new Event('error')));
              else append.apply(this, nodes);
            };"""
        handle = self.browser.before_each_page(blocker)
        try:
            self.sell(SMALL, challenge="at-join")
            self.join()
            self.at_step("seats")
            self.no_complaints(["403"])
        finally:
            self.browser.no_longer_before(handle)

    def test_a_widget_asks_and_the_provider_judges(self):
        handle = self.browser.before_each_page(WIDGET)
        try:
            self.sell(SMALL, challenge="at-join")
            self.join()
            self.browser.find(".robot-check button")
            self.browser.screenshot(self.output("55-widget"))
            self.browser.press(".robot-check button", "I am a person (0x4AAA)")
            self.at_step("seats")
            self.no_complaints(["403"])
        finally:
            self.browser.no_longer_before(handle)
