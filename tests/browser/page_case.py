"""What the stories of the page share: one node, one browser, and the eye that judges every view."""
import datetime
import json
import os
import pathlib
import shutil
import signal
import sys
import tempfile
import unittest

import harness
import webdriver
from programs import PROGRAMS, free_port
from stack import Stack, http

OUTPUT = pathlib.Path(os.environ.get("SLUICE_TEST_OUTPUT") or PROGRAMS.parent / "test-output" / "browser")
CONTRAST = (pathlib.Path(__file__).parent / "contrast.js").read_text()
# Two pictures in a row without anything that moves, but for what never ends.
AT_REST = """
  const moves = () => document.getAnimations().some((a) => a.playState === 'running' && a.effect.getComputedTiming().endTime < Infinity);
  const next = () => new Promise((done) => requestAnimationFrame(done));
  return document.fonts.ready.then(next).then(() => !moves() && next().then(() => !moves()));"""
GOOD, POOR, SLOW = "4242424242424242", "4000000000009995", "4000000000000150"


def from_now(seconds):
    return datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0) + datetime.timedelta(seconds=seconds)


class World:
    """Made once for all stories."""
    stack = None
    browser = None
    options: tuple = ()  # of the node

    @classmethod
    def begin(cls):
        if cls.stack:
            return
        OUTPUT.mkdir(parents=True, exist_ok=True)
        cls.folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-page-"))
        cls.stack = Stack(cls.folder, OUTPUT, cls.options)
        cls.browser = webdriver.Browser(free_port(), cls.folder / "profile", OUTPUT / "chromedriver.log")

    @classmethod
    def end(cls):
        if cls.browser:
            cls.browser.close()
        if cls.stack:
            cls.stack.stop()
            shutil.rmtree(cls.folder, ignore_errors=True)


class PageSteps(unittest.TestCase):
    """A buyer's steps in `self.browser`, for the event `self.event`."""

    def journey(self):
        return json.loads(self.browser.run(f"return localStorage.getItem('sluice.journey.{self.event}')") or "{}")

    def look(self, name):
        """Judges what is on show, once nothing moves any more, and keeps a picture of it."""
        self.browser.wait(lambda: self.browser.run(AT_REST), f"{name} to stand still")
        self.browser.screenshot(OUTPUT / f"{name}.png")
        judged = self.browser.run(CONTRAST)
        self.assertGreaterEqual(judged["looked"], 5, name)
        self.assertEqual(judged["poor"], [], f"contrast of {name}")
        wide = self.browser.run("return [document.documentElement.scrollWidth, innerWidth]")
        self.assertLessEqual(wide[0], wide[1], f"{name} is wider than the screen")
        self.check_names(name)
        foreign = self.browser.run("return performance.getEntriesByType('resource').map((e) => e.name)"
                                   ".filter((n) => !n.startsWith(location.origin + '/'))")
        self.assertEqual(foreign, [], f"loads of {name}")

    @staticmethod
    def output(name):
        return OUTPUT / f"{name}.png"

    def check_names(self, view):
        controls = "main :is(button, a, input, select, progress:not([aria-hidden])), .top a, .foot a"

        def nameless(_):
            shown = self.browser.run("return [...document.querySelectorAll(arguments[0])].filter((e) => e.checkVisibility())", controls)
            found = [e for e in shown if not self.browser.label(e[webdriver.ELEMENT]).strip()]
            return self.browser.run("return arguments[0].filter((e) => e.checkVisibility()).map((e) => e.outerHTML.slice(0, 200))", found)
        self.assertEqual(self.browser.use("body", nameless), [], f"controls without a name in {view}")

    def at_step(self, step):
        self.browser.find(f".view-{step}")

    # A view grows as its answers arrive, and a click misses a control that moves at that moment.

    def wait_phase(self):
        """The phase of the sale appears above the form to join."""
        self.browser.find(".view-join .state:not(:empty)")

    def wait_seat_map(self, step):
        """The map appears above the areas, and moves what follows it. It gets its size a frame later."""
        self.browser.find(f".view-{step} .seat-map[width]")

    def join(self, name="ada@example.org"):
        self.wait_phase()
        if self.browser.run("return document.querySelector('#name')?.checkVisibility()"):
            self.browser.type("#name", name)
        self.browser.click(".join button.main")

    def reload_at(self, step):
        self.browser.reload()
        self.at_step(step)

    def pick(self, *seats):
        """Goes to each seat's block, unless the map shows the seat already."""
        self.wait_seat_map("seats")
        for seat in seats:
            if not self.browser.all(f'[data-seat="{seat}"]'):
                self.browser.click(f'.place-picker option[value="{seat.split("-")[0]}"]')
            self.browser.click(f'[data-seat="{seat}"]')

    def choose(self, *seats):
        self.pick(*seats)
        self.browser.click(".basket button.main")
        self.at_step("checkout")

    def card(self, number):
        self.browser.type("#card", number)

    def pay(self, number=GOOD):
        self.card(number)
        self.browser.press("button", "Pay €")

    def pay_at_provider(self):
        """Ends on the sandbox's hosted page, and returns its URL."""
        self.wait_seat_map("checkout")
        self.browser.click(".view-checkout button[type=submit]")
        self.browser.find("#pay")
        return self.browser.run("return location.href")

    def no_complaints(self, allowed=()):
        said = [e["message"] for e in self.browser.complaints() if e["level"] == "SEVERE"]
        left = [m for m in said if not any(a in m for a in allowed)]
        self.assertEqual(left, [])


class PageTest(PageSteps):
    """One event of its own per story; every view it comes by is looked at for contrast, width and foreign loads."""
    event = None

    def setUp(self):
        World.begin()
        self.stack, self.browser = World.stack, World.browser
        self.browser.size(1280, 900)
        self.browser.dark(False)
        self.browser.open(self.stack.url + "/")
        self.browser.run("localStorage.clear(); sessionStorage.clear()")
        self.browser.cdp("Storage.clearDataForOrigin", origin=self.stack.url, storageTypes="service_workers,cache_storage")
        self.browser.complaints()

    def tearDown(self):
        if self.event:
            token = self.journey().get("token")
            if token:
                self.stack.inside.append((self.event, token))
            self.browser.open("about:blank")
            for event in (self.event, "course", "quartet"):
                self.stack.remove(event)
            self.event = None

    def sell(self, template, **more):
        self.event = f"{template['id']}-{self._testMethodName[5:].replace('_', '-')}"[:60]
        self.file = {**template, "id": self.event, **more}
        self.stack.put_event(**self.file)
        self.browser.open("about:blank")
        self.browser.open(f"{self.stack.url}/#/event/{self.event}")

    def join(self, name="ada@example.org"):
        """If the sale has filled up since the page was opened, first waits until the page offers the queue."""
        self.wait_phase()
        status = http("GET", f"{self.stack.url}/api/v1/events/{self.event}/status")[1]
        if status.get("waitingUsers") or status.get("activeUsers", 0) >= status.get("maxActiveUsers", 1):
            self.browser.wait(lambda: self.browser.run("return !document.querySelector('#name')?.parentNode.hidden"), "the form for the queue")
        super().join(name)

    def change(self, **more):
        self.file.update(more)
        self.stack.put_event(**self.file)

    def own_reservations(self):
        return self.stack.reservations(self.journey()["token"])


def main(skip_reason=""):
    """Runs the calling file's tests, and stops the shared node and browser."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # what was started is stopped
    try:
        harness.main(skip_reason)
    finally:
        World.end()
