#!/usr/bin/env python3
"""A whole purchase in WebKit and in Firefox, with a lost connection while the turn comes. Exits with 77 if either is missing."""
import pathlib
import shutil
import tempfile

import relay
from programs import free_port
from stack import SMALL, Stack
from other_browsers import Firefox, WebKit
from page_case import OUTPUT, PageSteps, main


class Engines(PageSteps):
    def buy_in(self, engine):
        name = self.event = engine.__name__.lower()
        folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-engine-"))
        self.addCleanup(shutil.rmtree, folder, ignore_errors=True)
        OUTPUT.mkdir(parents=True, exist_ok=True)
        stack = Stack(folder, OUTPUT)
        self.addCleanup(stack.stop)
        network = relay.Relay(("127.0.0.1", stack.port))
        self.addCleanup(network.close)
        self.browser = engine(free_port(), folder / "profile", OUTPUT / f"{name}.log")
        self.addCleanup(self.browser.close)
        stack.put_event(**{**SMALL, "id": name})
        inside, _ = stack.enter(name, "inside")

        self.browser.open(f"{network.url}/#/event/{name}")
        self.join()
        self.at_step("line")
        self.browser.reload()
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place")
        self.browser.screenshot(self.output(f"{name}-line"), whole=False)
        network.silence_all()
        stack.complete(name, inside)
        self.browser.find(".view-seats", 60)
        network.break_all()
        self.choose("room-1-1")
        self.wait_seat_map("checkout")
        self.pay()
        self.browser.wait_text("Your booking is confirmed", seconds=60)
        self.browser.screenshot(self.output(f"{name}-receipt"), whole=False)
        self.assertEqual([r["state"] for r in stack.reservations(self.journey()["token"])], ["CONFIRMED"])
        self.browser.click("#language")
        self.browser.wait_text("예매가 완료되었습니다")

    def test_webkit(self):
        self.buy_in(WebKit)

    def test_firefox(self):
        self.buy_in(Firefox)


if __name__ == "__main__":
    main(WebKit.missing() or Firefox.missing())
