"""The console on one node: signing in, events and their files, delivery, payments, backups and alerts."""
import json
import socket

from backups import Destination, await_copied
from console_case import ConsoleTest, main
from stack import CONCERT, COURSE, NEXT_YEAR, Stack, http
from page_case import GOOD, World
from programs import wait_for

TALK = """\
id: {id}
name: "Talk <b>1</b>"
venue: 도서관
currency: EUR
timeZone: Europe/Berlin
categories: [{{id: all, name: All, price: {price}}}]
areas: [{{id: room, name: Room, category: all, capacity: 40}}]
"""
ONE_DATE = f"startsAt: {NEXT_YEAR}-06-21T19:30\n"


class SignIn(ConsoleTest):
    def cookies(self):
        return [c for c in self.browser.cdp("Storage.getCookies")["cookies"] if c["name"].startswith("sluice_session")]

    def test_by_keyboard_to_the_linked_page_and_out_again(self):
        self.browser.cdp("Storage.clearCookies")
        self.open_signed_out("/cluster/maintenance")
        self.browser.find("input[name=key]:focus")
        self.browser.write("wrong")
        self.browser.keys("enter")
        self.browser.wait_text("This key is not known")
        self.look("sign-in")
        self.enter_key(self.key("door"))
        self.browser.wait_text("role does not allow")
        self.enter_key(self.key("viewer"))
        self.browser.wait_text("Log level")
        self.assertEqual([(c["path"], c["httpOnly"], c["sameSite"]) for c in self.cookies()], [("/admin/v1", True, "Strict")])
        self.assertNotIn(self.key("viewer"), self.browser.run("return JSON.stringify([localStorage, sessionStorage])"))
        self.browser.reload()
        self.browser.wait_text("Log level")
        self.browser.click("#language")
        self.browser.wait_text("로그 수준")
        self.browser.press("button", "로그아웃")
        self.browser.wait_text("콘솔 로그인")
        self.browser.wait(lambda: not self.cookies(), "the cookie to go")
        self.look("sign-in-ko")

    def test_an_action_continues_after_the_session_has_ended(self):
        self.open("/cluster/maintenance", "admin")
        self.browser.press("button", "Change…")
        self.browser.click("dialog option[value=warn]")
        # In one step, so that no poll notices the loss first.
        self.browser.run("""
            const headers = {'X-CSRF-Token': JSON.parse(localStorage['sluice.console']).csrfToken};
            return fetch('admin/v1/session', {method: 'DELETE', headers}).then(() => document.querySelector('dialog form').requestSubmit())""")
        self.browser.wait_text("Your session has ended", "body")
        self.look("sign-in-again")
        self.enter_key(self.key("admin"))
        self.browser.wait(lambda: not self.browser.all("dialog"), "both dialogs to close")
        self.assertEqual(self.stack.admin("GET", "/log-level")["nodes"][0]["level"], "warn")

    def test_a_deleted_key_ends_the_session_and_another_user_does_not_inherit_its_action(self):
        self.keys["leaver"] = self.stack.admin("POST", "/keys", {"name": "leaver", "role": "admin"})["key"]
        self.open("/cluster/maintenance", "leaver")
        before = self.stack.admin("GET", "/backups")["backups"]
        self.browser.press("button", "Back up now…")
        self.stack.admin("DELETE", "/keys/leaver")
        self.browser.run("document.querySelector('dialog form').requestSubmit()")
        self.enter_key(self.key("admin"))
        self.browser.wait_text("admin (admin)", "#account")
        self.browser.wait_text("Back up now…")
        self.assertEqual((self.browser.all("dialog"), self.stack.admin("GET", "/backups")["backups"]), ([], before))


class Events(ConsoleTest):
    def upload(self, text, name="event.yaml", encoding="utf-8"):
        (World.folder / name).write_text(text, encoding)
        self.choose(World.folder / name)

    def choose(self, *files):
        self.browser.call("POST", f"/element/{self.browser.find('input[type=file]')}/value", {"text": "\n".join(map(str, files))})

    def test_search_and_paging(self):
        for n in range(53):
            self.stack.put_event(**{**COURSE, "id": f"paged-{n}", "name": f"Sailing <i>{n}</i>"})
        self.stack.act("paged-7", "close")
        self.open("/events?q=paged", "viewer")
        self.browser.wait_text("1–50 of 53")
        self.browser.press("button", "Next")
        self.browser.wait_text("51–53 of 53")
        self.assertIn("Sailing <i>52</i>", self.browser.text())
        self.look("events")
        self.browser.click("option[value^=SOLD_OUT]")
        self.browser.wait_text("1–1 of 1")
        self.browser.click("#language")
        self.browser.wait_text("전체 1개 중 1–1")
        self.browser.dark(True)
        self.look("events-ko-dark")
        self.browser.type("input[name=q]", "nothing")
        self.browser.wait_text("조건에 맞는 행사가 없습니다.")

    def test_a_file_is_corrected_applied_and_changed(self):
        self.open("/events/upload")
        self.upload(TALK.format(id="talk", price="49.00") + ONE_DATE + "colour: red\n")
        self.browser.wait_text("(line 9)")
        self.look("upload-mistake")
        self.upload("include: hall.yaml\n")
        self.browser.wait_text("hall.yaml: choose that file too")
        self.upload(TALK.format(id="talk", price="49.00"), encoding="euc-kr")
        self.browser.wait_text("not UTF-8")
        self.upload(TALK.format(id="talk", price="49.00") + ONE_DATE)
        self.browser.wait_text("Would be created")
        self.stack.admin("GET", "/events/talk", expect=(404,))
        self.browser.press("button", "Apply…")
        self.confirm()
        self.browser.wait_text("The file was applied.")
        self.assertEqual(self.stack.admin("GET", "/events/talk")["categories"][0]["price"], 4900)
        self.assertIn('"by": "operator"', json.dumps(self.stack.admin("GET", "/events/talk/audit")))

        self.open("/events/talk/file", "viewer", "ko")
        self.browser.wait_text("Talk <b>1</b>", "h1")
        self.upload(TALK.format(id="talk", price="59.00").replace("도서관", "도서관 #2") + ONE_DATE)
        self.browser.wait_text("변경 있음")
        self.assertRegex(self.browser.text(), r"(?s)ends before #2.*€49.00\s+€59.00")
        self.assertNotIn("적용…", self.buttons())
        self.look("upload-ko")
        self.upload(json.dumps(self.stack.admin("GET", "/events/talk")), "event.json")
        self.browser.wait_text("변경 없음")

    def test_includes_come_with_the_file_or_after_it_and_a_colleagues_change_is_not_undone(self):
        self.open("/events/upload")
        self.upload("include: parts/talk.yaml\nid: parts\nname: Parts\n" + ONE_DATE)
        self.browser.wait_text("choose that file too")
        self.upload(TALK.format(id="parts", price="9.00"), "talk.yaml")
        self.browser.wait_text("Would be created")
        self.browser.press("button", "Apply…")
        self.confirm()
        (World.folder / "talk.yaml").write_text(TALK.format(id="parts", price="12.00"), "utf-8")
        self.choose(World.folder / "talk.yaml", World.folder / "event.yaml")
        self.browser.wait_text("Would change")
        self.stack.admin("PUT", "/events/parts", {**self.stack.admin("GET", "/events/parts"), "limitPerUser": 3})
        self.browser.press("button", "Apply…")
        self.browser.wait_text("The event was changed after the dry run")
        self.assertIn("/limitPerUser", self.browser.text("table"))
        self.assertEqual(self.stack.admin("GET", "/events/parts")["limitPerUser"], 3)

    def test_a_series(self):
        self.open("/events/upload")
        self.upload(TALK.format(id="run", price="9.00") + f"dates: [{{startsAt: {NEXT_YEAR}-06-21T19:30}}, {{startsAt: {NEXT_YEAR}-06-22T19:30}}]\n")
        self.browser.wait_text("all dates together")
        self.look("upload-series")
        self.browser.press("button", "Apply…")
        self.confirm()
        self.browser.press("a", "Show the dates")
        self.browser.wait_text("1–2 of 2")

    def test_sold_seats_are_not_taken_away_unasked(self):
        self.stack.put_event(**{**CONCERT, "id": "sold"})
        buy(self.stack, "sold", "B-1-1")
        file = self.stack.admin("GET", "/events/sold")
        del file["sections"][0]["blocks"][1]
        self.open("/events/sold/file")
        self.upload(json.dumps(file), "event.json")
        self.browser.wait_text("Would be refused")
        self.assertNotIn("Apply…", self.buttons())
        self.browser.press("button", "leaving sold seats")
        self.browser.wait_text("These seats stay with their owners")
        self.browser.press("button", "Apply…")
        self.confirm()
        self.assertEqual(self.stack.admin("GET", "/events/sold/verify")["confirmed"], 1)


def buy(stack, event, seat):
    admission = stack.enter(event, "ann")[1]
    hold = stack.hold(event, admission, {"seats": [seat]})[1]["holdId"]
    return stack.pay(event, admission, hold, {"method": "card", "card": GOOD})[1]["reservationId"]


class Operations(ConsoleTest):
    def test_each_role_gets_its_own_actions(self):
        expected = {"viewer": [], "operator": ["Check"], "admin": ["Back up now…", "Change…", "Check", "Drain…"]}
        for role, offered in expected.items():
            self.open("/cluster", role)
            found = set(self.buttons())
            for tab, loaded in (("Payments", "Purchases per minute"), ("Backups and logs", "Configured")):
                self.browser.press("a", tab)
                self.browser.wait(lambda: loaded in self.browser.text() and "Loading" not in self.browser.text(), tab)
                found |= set(self.buttons())
            self.assertEqual(sorted(found), offered, role)
        self.open("/cluster/delivery", "viewer")
        self.browser.wait_text("Feed consumers")
        self.assertNotIn("Webhooks", self.browser.text())

    def test_backup_and_account_check(self):
        self.open("/cluster/maintenance", "admin", "ko")
        self.browser.press("button", "지금 백업…")
        self.confirm()
        self.browser.wait_text(self.stack.admin("GET", "/backups")["backups"][0]["id"])
        self.look("maintenance-ko")
        self.browser.press("a", "결제")
        self.browser.press("button", "점검")
        self.browser.wait_text("결제 계정 default", "dialog")
        self.look("account-ko")

    def test_continuous_backup_and_its_failure(self):
        (folder := World.folder / "backed-up").mkdir()
        backup = Destination(folder)
        self.stack = Stack(folder, folder, backup.options)
        self.addCleanup(self.stack.stop)
        self.url, self.keys = self.stack.url, {}
        await_copied(self.stack.node)
        self.open("/cluster/maintenance", "viewer")
        self.browser.wait_text(str(backup.location))
        self.assertEqual(self.browser.text().count("Not yet"), 1)
        backup.location.rename(folder / "away")
        self.stack.put_event(**CONCERT)
        self.open("/cluster/maintenance", "viewer", "ko")
        self.browser.wait_text("mount its disk")
        self.look("continuous-backup-ko")

    def test_a_failed_refund_is_paid_only_by_its_own_button(self):
        def refunds():
            return [[r["state"] for r in self.stack.admin("GET", f"/reservations/{one}")["refunds"]] for one in booked]

        def letters():
            return [x["kind"] for x in self.stack.admin("GET", "/deadletters")["letters"] if x["state"] == "DEAD"]
        self.stack.put_event(**{**CONCERT, "id": "owed"})
        booked = [buy(self.stack, "owed", seat) for seat in ("A-1-1", "A-1-2")]
        self.stack.provider.habits(refunds="refuse")
        self.addCleanup(self.stack.provider.habits, refunds="succeed")
        for count, one in enumerate(booked, 1):
            wait_for(lambda: self.stack.admin("GET", f"/reservations/{one}")["state"] == "CONFIRMED", 30, "the booking")
            http("POST", f"{self.url}/admin/v1/reservations/{one}/refunds", {"allSeats": True, "reason": "ill"}, self.stack.key, Idempotency_Key=one)
            wait_for(lambda: letters() == ["payment"] * count, 30, "the failed refund", 0.2)
        self.stack.provider.habits(refunds="succeed")
        closed = socket.socket()  # bound, but not listening
        self.addCleanup(closed.close)
        closed.bind(("127.0.0.1", 0))
        self.stack.admin("POST", "/webhooks", {"name": "late", "url": f"http://127.0.0.1:{closed.getsockname()[1]}/", "events": ["owed"],
                                               "types": ["reservation.confirmed"], "from": "start"})
        self.addCleanup(self.stack.admin, "DELETE", "/webhooks/late")

        self.open("/cluster/delivery")
        self.browser.press("button", "Retry all…")
        self.browser.wait_text("refunds are left out", "dialog")
        self.look("retry-all")
        self.confirm()
        self.assertEqual(refunds(), [["FAILED"], ["FAILED"]])

        self.browser.press("button", "Mark as paid…")
        self.browser.type("dialog input[name=reason]", "bank transfer")
        self.confirm()
        wait_for(lambda: letters() == ["payment"], 30, "one refund is left", 0.2)
        self.open("/cluster/delivery", language="ko")
        self.browser.press("button", "다시 지급…")
        self.browser.wait_text("89.00", "dialog")
        self.browser.type("dialog input[name=reason]", "new card")
        self.look("refund-again-ko")
        self.confirm()
        wait_for(lambda: sorted("SUCCEEDED" in states for states in refunds()) == [False, True], 30, "one refund is paid", 0.2)

    def test_a_failing_webhook_and_its_dead_letters(self):
        closed = socket.socket()  # bound, but not listening
        self.addCleanup(closed.close)
        closed.bind(("127.0.0.1", 0))
        self.stack.put_event(**{**CONCERT, "id": "hooked"})
        self.stack.admin("POST", "/webhooks", {"name": "shop", "url": f"http://127.0.0.1:{closed.getsockname()[1]}/", "events": ["hooked"],
                                               "types": ["reservation.confirmed"], "retrySeconds": 1})
        self.addCleanup(self.stack.admin, "DELETE", "/webhooks/shop")
        buy(self.stack, "hooked", "A-1-1")
        wait_for(lambda: [x for x in self.stack.admin("GET", "/deadletters")["letters"] if x["state"] == "DEAD"], 60, "a dead letter", 0.2)
        self.open("/cluster/delivery")
        self.browser.wait_text("Given up")
        self.look("delivery")
        self.browser.press("button", "Discard…")
        self.browser.keys("enter", "\ue00c")  # neither Enter nor Escape confirms
        self.assertEqual(len(self.stack.admin("GET", "/deadletters")["letters"]), 1)
        self.browser.press("button", "Discard…")
        self.confirm()
        self.browser.wait_text("No delivery has failed")
        self.browser.press("button", "Pause…")
        self.confirm()
        self.browser.wait_text("Paused")
        self.browser.press("button", "Rewind…")
        self.browser.run("document.querySelector('dialog input').value = '2020-01-01T00:00'")
        self.confirm()
        self.browser.press("button", "Resume…")
        self.confirm()
        self.browser.press("button", "Retry…", seconds=60)
        self.confirm()

    def test_a_mismatch_raises_an_alert_and_is_accepted(self):
        self.stack.put_event(**{**CONCERT, "id": "odd"})
        booking = buy(self.stack, "odd", "A-1-1")
        refund = f"http://127.0.0.1:{self.stack.provider.port}/v1/payments/{booking}/refund"
        self.assertEqual(http("POST", refund, {"amount": 8900, "currency": "EUR"}, Idempotency_Key="by-hand")[0], 200)
        self.open("/events/odd/file")
        self.browser.press("a", "Check for mismatches")
        self.browser.press("button", "Reconcile…")
        self.confirm()
        self.browser.wait_text("Mismatches found: 1")
        self.browser.wait_text("Critical: Reconciliation found a mismatch (event odd)", "#alerts", 60)
        self.look("reconcile")

        self.open("/alerts", "viewer", "ko")
        self.browser.wait_text("대사 결과 불일치가 발견되었습니다 (event odd)")
        self.look("alerts-ko")
        self.browser.open(self.browser.run("return document.querySelector('#alerts a').href"))
        self.assertEqual(self.browser.text(":target"), "SALE_INCONSISTENT")
        self.look("runbook")

        self.open("/cluster/payments")
        self.browser.with_text("td a", "Reconcile")
        self.look("payments")
        self.browser.press("td a", "Reconcile")
        self.browser.press("button", "Reconcile…")
        self.confirm()
        self.browser.press("button", "Accept…")
        self.browser.type("dialog input", "goodwill")
        self.confirm()
        self.browser.wait_text("No mismatch was found")
        self.browser.wait(lambda: "odd" not in self.browser.text("#alerts"), "the alert to clear", 60)


if __name__ == "__main__":
    World.options = ("--alert-after", "1s")
    main()
