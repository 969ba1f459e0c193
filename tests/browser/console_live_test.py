#!/usr/bin/env python3
"""The console's Live sale view in Chromium: its figures, its controls for each role, and a node that stops answering."""
import urllib.parse

from console_case import ConsoleTest, main
from stack import CONCERT
from page_case import GOOD, POOR

import console_bench

FIGURES = "return Object.fromEntries([...document.querySelectorAll('.figures > div')].map((f) => [f.children[0].textContent, f.children[1].textContent]))"


class Live(ConsoleTest):
    def begin_sale(self, event):
        """One purchase of two seats and one failed payment for three places; two are admitted, and two wait."""
        self.stack.put_event(**{**CONCERT, "id": event, "admission": {"usersPerMinute": 60000, "maxActiveUsers": 2}})
        for user, wanted, card in (("ann", {"seats": ["A-1-1", "A-1-2"]}, GOOD), ("bob", {"area": "pit", "quantity": 3}, POOR)):
            _, admission = self.stack.enter(event, user)
            hold = self.stack.hold(event, admission, wanted)[1]["holdId"]
            self.stack.pay(event, admission, hold, {"method": "card", "card": card})
        for user in ("cy", "dee", "eve"):
            self.stack.join(event, user)

    def await_figures(self, expected):
        self.browser.wait(lambda: self.browser.run(FIGURES) == expected, f"the figures {expected}")

    def change(self, label, name, value):
        self.browser.click(f"button[aria-label='{label}']")
        self.browser.type(f"dialog input[name={name}]", value)
        self.confirm()

    def test_an_operator_watches_and_steers(self):
        self.begin_sale("live")
        self.open("/events/live/live")
        self.await_figures({"Waiting": "2", "Admitted now": "2", "Held": "3", "Sold": "2", "Revenue": "€178.00", "Failed payments": "1"})
        self.browser.wait_text("The cap of 2 admitted at once limits the sale, with 2 in the queue.")
        self.browser.wait_text("Too little data")
        self.browser.wait_text("0 of 400 sold")
        self.assertEqual(self.browser.run("return [...document.querySelectorAll('ol.live-bars .live-value')].map((v) => v.textContent)"),
                         ["5", "3 · 60%", "2 · 40%", "2 · 40%", "1 · 20%"])
        self.look("live")
        asked = {urllib.parse.urlsplit(url).path for url in self.browser.run(
            "return performance.getEntriesByType('resource').filter((e) => e.initiatorType === 'fetch').map((e) => e.name)")}
        once = {"/readyz", "/admin/v1/session", "/admin/v1/logins", "/admin/v1/events/live", "/api/v1/events/live/plan", "/admin/v1/blocklist"}
        self.assertEqual(asked - once, set(console_bench.polls("live")), "the benchmark replays the view's requests")

        self.browser.press("summary", "Try other settings")
        self.browser.type("input[name=stock]", "5")
        self.browser.press("button", "Project")
        self.browser.wait_text("Every seat is held or sold.")

        self.browser.press("button", "Pause")
        self.assertEqual(self.stack.stats("live")["phase"], "QUEUEING", "nothing happens before the confirmation")
        self.confirm()
        self.browser.wait_text("Admission is paused, with 2 in the queue.")
        self.change("Change the rate", "usersPerMinute", "1200")
        self.change("Change the cap", "maxActiveUsers", "10")
        self.change("Change the message", "message", "<b>Back soon</b>")
        self.browser.wait_text("<b>Back soon</b>", ".live-settings")
        for action, sentence in (("Resume", "Nothing limits the sale"), ("Close the sale", "The sale is closed."),
                                 ("Open the sale", "Nothing limits the sale")):
            self.browser.press("main button", action)
            self.confirm()
            self.browser.wait_text(sentence, ".live-status")
        records = self.stack.admin("GET", "/events/live/audit")["records"]
        self.assertEqual([r["what"] for r in records if r["by"] == "operator"], ["pause", "admission", "admission", "message", "resume", "close", "open"])
        self.assertEqual((records[-1]["usersPerMinute"], records[-1]["maxActiveUsers"]), (1200, 10))

    def test_an_operator_notices_a_script_and_removes_it(self):
        self.begin_sale("scripted")
        for n in range(30):
            self.stack.join("scripted", f"script{n}")
        self.open("/events/scripted/live", language="ko")
        self.browser.wait_text("한 주소나 네트워크가 이 판매의 많은 부분을 차지하고 있습니다.")
        self.look("script-ko")
        self.open("/events/scripted/live")
        self.browser.wait_text("One address or network has a large share of this sale.")
        self.browser.press("main button", "Remove…")
        self.browser.wait_text("Remove this client?", "dialog")
        self.look("script-preview")
        self.assertEqual(self.stack.stats("scripted")["waitingUsers"], 32, "nothing happens before the confirmation")
        self.browser.click("dialog input[name=block]")  # the other tests have the same address
        self.confirm()
        self.browser.wait_text("Its bookings stay.", "dialog")
        self.look("script-removed")
        stats = self.stack.stats("scripted")
        self.assertEqual((stats["waitingUsers"], stats["activeUsers"], stats["sold"]), (0, 0, 2))
        self.assertEqual(self.stack.admin("GET", "/blocklist")["blocked"], [])

        self.stack.admin("POST", "/blocklist", {"client": "203.0.113.0/24", "seconds": 600, "reason": "a script"})
        self.browser.reload()
        self.browser.wait_text("203.0.113.0/24")
        self.look("script-blocked")
        self.browser.press("main button", "Unblock")
        self.browser.wait(lambda: not self.stack.admin("GET", "/blocklist")["blocked"], "the end of the block")

    def test_an_operator_ends_one_hold(self):
        self.begin_sale("held")
        self.open("/support")
        self.browser.type("input[name=query]", "bob")
        self.browser.type("input[name=event]", "held")
        self.browser.press("main button", "Search")
        self.browser.press("main button", "End the hold")
        self.confirm()
        self.browser.wait_text("was released")
        self.assertEqual(self.stack.admin("GET", "/events/held/audit")["records"][-1]["what"], "hold_ended")

    def test_a_viewer_watches_in_korean_and_is_told_of_an_outage(self):
        self.begin_sale("watched")
        self.open("/events/watched/live?last=900", role="viewer", language="ko")
        figures = {"대기": "2", "현재 입장": "2", "확보": "3", "판매": "2", "매출": "€178.00", "결제 실패": "1"}
        self.await_figures(figures)
        self.browser.wait_text("동시 입장 상한 2명이 판매를 제한하고 있으며, 2명이 대기 중입니다.")
        self.assertEqual(self.buttons(), ["예측하기", "초기화"])
        self.assertEqual(self.browser.run("return document.querySelector('select[name=last]').value"), "900")
        self.browser.dark(True)
        self.look("live-ko")

        self.stack.node.kill()
        try:
            self.browser.wait_text("실시간 아님", ".live-status")
            self.assertEqual(self.browser.run(FIGURES), figures)
            self.look("live-outage")
        finally:
            self.stack.node.start()
        self.browser.wait_text("동시 입장 상한 2명", ".live-status")
        self.browser.reload()
        self.await_figures(figures)

    def test_an_admin_sees_a_queue_that_sells_nothing(self):
        self.stack.put_event(id="door", name="A queue before a shop", gate="renewed")
        self.open("/events/door/live", role="admin")
        self.browser.wait_text("Nobody has joined yet.")
        self.await_figures({"Waiting": "0", "Admitted now": "0", "Using the site": "0"})
        self.assertIn("Pause", self.buttons())
        self.look("live-empty")


if __name__ == "__main__":
    main()
