#!/usr/bin/env python3
"""The console's Reports view. SLUICE_BIN: folder of sluiced and sandbox-provider."""
import csv
import pathlib
import secrets
import tempfile

from console_case import TOP, ConsoleTest, main
from harness import Customer, definition
from stack import CONCERT, http
from page_case import OUTPUT


class Reports(ConsoleTest):
    def post(self, path, body):
        status, answer = http("POST", f"{self.url}/admin/v1{path}", body, self.stack.key, Idempotency_Key=secrets.token_hex(8))
        self.assertIn(status, (200, 201), answer)
        return answer

    def sell(self, event):
        self.stack.put_event(**{**CONCERT, "id": event, "tickets": True})
        book = f"/events/{event}/reservations"
        kim = self.post(book, {"items": [{"seat": "A-1-1"}, {"seat": "A-1-2"}], "payment": "cash", "name": "김민준", "email": "kim@example.org"})
        self.post(book, {"items": [{"seat": "A-9-1"}], "payment": "terminal", "name": "<b>Ann</b>"})
        self.post(book, {"items": [{"area": "pit", "quantity": 120}], "payment": "invoice", "name": "Lake School", "ignoreLimits": True})
        self.post(f"/reservations/{kim['reservationId']}/refunds", {"seats": ["A-1-2"], "reason": "ill"})

    def choose(self, name, value):
        self.browser.click(f"select[name={name}] option[value='{value}']")

    def downloaded(self, name):
        with tempfile.TemporaryDirectory() as folder:
            self.browser.cdp("Browser.setDownloadBehavior", behavior="allow", downloadPath=folder)
            self.browser.press("button", "Download CSV")
            file = pathlib.Path(folder) / name
            self.browser.wait(lambda: file.exists() and file.stat().st_size, "the download", 60)
            self.assertTrue(file.read_bytes().startswith(b"\xef\xbb\xbf"))
            return list(csv.DictReader(file.read_text("utf-8-sig").splitlines()))

    def test_an_operator_reads_pages_downloads_and_prints(self):
        self.sell("reports-en")
        self.open("/events/reports-en/reports?by=category")
        self.browser.wait_text("4,353.00", ".figures")
        self.assertRegex(self.browser.text(".reports-table"), r"(?s)Front.*Stalls.*Standing.*Total")
        self.look("reports-sales")
        self.choose("report", "refunds")
        self.browser.wait_text("kim@example.org")
        self.look("reports-refunds")
        self.choose("report", "attendees")
        self.browser.wait_text("<b>Ann</b>")
        self.browser.press("button", "Next")
        self.browser.wait_text("Rows 101–122")

        rows = self.downloaded("test-reports-en-attendees.csv")
        self.assertEqual((len(rows), rows[0]["Name"]), (122, "김민준"))

        self.browser.press("a", "Printable page")
        self.browser.wait_text("Tickets: 120, checked in: 0")
        self.assertEqual(len(self.browser.all(".reports-sheet")), 2)

    def test_a_clerk_settles_open_money(self):
        node, provider = self.stack.node, self.stack.provider
        self.addCleanup(provider.behave)
        for language, assign, retry in (("en", "Assign…", "Retry refunds…"), ("ko", "용도 지정…", "환불 재시도…")):
            event = "open-" + language
            node.put_event(definition(event, payment="stripe"))
            buyer = Customer(node, event).enter()
            begun = buyer.try_pay(buyer.hold("A-1-1", "A-1-2"), {"method": "redirect"}, wait=20).json
            provider.pay(begun["redirectUrl"])
            booking = buyer.await_state(begun["reservationId"], "CONFIRMED")["reservationId"]
            provider.dashboard_refund(booking, 2000)
            provider.habits(refunds="refuse")
            self.post(f"/reservations/{booking}/refunds", {"seats": ["A-1-1"], "reason": "ill"})
            self.browser.wait(lambda id=event: node.stats(id)["moneyOwed"] == 5000, "one part to wait, and one to fail")
            provider.behave()

            self.open(f"/events/{event}/reports?report=open", "clerk", language)
            self.browser.find(".reports-table a")
            self.look("open-money-" + language)
            self.browser.click(".reports-table a")
            self.browser.press("button", assign)
            self.browser.click(f"{TOP} option[value=goodwill]")
            self.look("assign-" + language)
            self.browser.click(f"{TOP} button[type=submit]")
            self.browser.find(".counter-preview")
            self.browser.type(f"{TOP} input[name=reason]", "asked Kim")
            self.confirm()

            self.open(f"/events/{event}/reports?report=open", "clerk", language)
            self.browser.press("button", retry)
            self.browser.type(f"{TOP} input[name=reason]", "topped up")
            self.confirm()
            self.browser.wait(lambda id=booking: provider.money(id)["net"] == 3000, "the seat's price beside the goodwill")

    def test_a_class_list_in_korean(self):
        self.sell("reports-ko")
        self.open("/events/reports-ko/reports?report=attendees&area=A", role="admin", language="ko")
        self.browser.wait_text("입장 일시")
        self.assertNotIn("Lake School", self.browser.text())
        self.look("reports-attendees-ko")
        self.browser.press("a", "인쇄용 화면")
        self.browser.wait_text("티켓 2매, 입장 0매")
        self.look("reports-print-ko")
        self.browser.cdp("Emulation.setEmulatedMedia", media="print")
        self.addCleanup(self.browser.cdp, "Emulation.setEmulatedMedia", media="")
        self.browser.screenshot(OUTPUT / "console-reports-paper-ko.png")
        self.assertTrue(self.browser.text("body").startswith("Floor, Block A"), self.browser.text("body"))

    def test_a_registrar_sees_the_phase_grants_a_group_and_prints_class_lists(self):
        course = {**CONCERT["areas"][0], "id": "CS101", "name": "Algorithms"}
        self.stack.put_event(**{**CONCERT, "id": "term", "wording": "courses", "areas": [course], "buyerGroups": [{"id": "majors", "codes": ["MAJOR-31"]}],
                                "sale": {"phases": [{"id": "first", "name": "Majors first", "eligible": ["majors"]}]}})
        for student in ("2027-10", "2027-9"):
            self.post("/events/term/reservations", {"items": [{"area": "CS101"}], "payment": "cash", "userId": student})
        self.open("/events/term/live")
        self.browser.wait_text("Phase 1 of 1: Majors first")
        self.browser.press("a", "Bookings")
        self.browser.type("input[name=userId]", "2027-9")
        for change, answer in (("grant", "is in the group"), ("revoke", "is revoked")):
            self.choose("change", change)
            self.browser.press("button", "Save membership")
            self.browser.wait_text(answer, "#toast")
        self.assertEqual([entry["code"] for entry in self.post("/customers/history", {"userId": "2027-9"})["events"][0]["history"]][-2:],
                         ["group.granted", "group.revoked"])
        self.look("group-grant")
        self.browser.press("a", "Reports")
        self.choose("report", "attendees")
        self.browser.wait_text("Student ID")
        self.browser.press("a", "Printable page")
        self.browser.wait_text("Students: 2")
        self.assertRegex(self.browser.text(".reports-sheet"), r"(?s)Algorithms.*CS101.*2027-9.*2027-10")
        self.assertNotRegex(self.browser.text(".reports-sheet"), "(?i)ticket|checked")
        self.look("class-list")

    def test_a_download_joins_its_pages(self):
        self.stack.put_event(**{**CONCERT, "id": "reports-large", "areas": [{**CONCERT["areas"][0], "capacity": 11_000}]})
        for _ in range(11):
            self.post("/events/reports-large/reservations", {"items": [{"area": "pit", "quantity": 1000}], "payment": "cash", "ignoreLimits": True})
        self.open("/events/reports-large/reports?report=attendees")
        self.assertEqual([row["Area ID"] for row in self.downloaded("test-reports-large-attendees.csv")], ["pit"] * 11_000)

    def test_a_viewer_gets_only_sales(self):
        self.stack.put_event(**{**CONCERT, "id": "reports-empty"})
        self.open("/events/reports-empty/reports?report=attendees", role="viewer")
        self.browser.wait_text("Nothing is sold yet.")
        self.assertNotIn("Attendees", self.browser.text())
        self.look("reports-empty")


if __name__ == "__main__":
    main()
