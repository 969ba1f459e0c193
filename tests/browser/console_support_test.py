"""The console's Support view and box office."""
import json
import re

from console_case import KEEP_DOWNLOADS, TOP, ConsoleTest, main
from programs import REPOSITORY
from stack import CONCERT

CARD, DECLINED = "4242424242424242", "4000000000009995"
# The node carries out the first POST to a reservation, but its answer is lost.
LOSE_AN_ANSWER = """const real = window.fetch;
window.fetch = async (url, options) => {
  const answer = await real(url, options);
  if (!url.includes('/reservations/')) return answer;
  window.fetch = real;
  throw new TypeError('lost');
};"""


class Support(ConsoleTest):
    def sell(self, event, user, *seats, card=CARD, email=None, **settings):
        self.stack.put_event(**{**CONCERT, "id": event, "tickets": True, "contact": "optional", "notices": "en", "keepActiveAfterBooking": True,
                                "offSale": [{"id": "house", "name": "House seats", "seats": ["A-3-9"]}], **settings})
        _, admission = self.stack.enter(event, user)
        hold = self.stack.hold(event, admission, {"seats": list(seats)})[1]["holdId"]
        return self.stack.pay(event, admission, hold, {"method": "card", "card": card, "email": email or f"{user}@example.com"})[1]["reservationId"]

    def preview(self, within="dialog"):
        self.browser.press(f"{within} button", "…")
        self.browser.find(".counter-preview")

    def commit(self, reason=""):
        self.browser.type(f"{TOP} input[name=reason]", reason)
        self.confirm()

    def search(self, text, language="en"):
        self.browser.type("input[name=query]", text)
        self.browser.press("button", "Search" if language == "en" else "검색")

    def test_an_operator_refunds_once_exchanges_and_resends(self):
        self.addCleanup(self.stack.add_mail_server("gig"))
        self.sell("gig", "ann", "A-2-1", card=DECLINED)
        booked = self.sell("gig", "ann", "A-1-1", "A-1-2")
        self.open("/support")
        self.search("Ann@Example.com")
        self.browser.wait_text("Booked Floor, Block A, row 1, seat 1; Floor, Block A, row 1, seat 2 for €178.00")
        self.assertIn("There was not enough money on the card.", self.browser.text())
        self.assertNotIn("Erase", self.buttons())
        self.assertNotIn("ann", self.browser.run("return location.href").lower())

        self.browser.press("button", "Refund")
        self.browser.click("dialog input[name=item-1]")
        self.preview()
        self.browser.type(f"{TOP} input[name=reason]", "<b>cannot come</b>")
        self.look("support-refund")
        self.browser.run(LOSE_AN_ANSWER)
        self.browser.click(f"{TOP} button[type=submit]")
        self.browser.wait_text("The node does not answer", TOP)
        self.confirm()
        self.browser.wait_text("Was refunded €89.00")
        self.assertIn("<b>cannot come</b> · by operator", self.browser.text())
        self.assertEqual([r["amount"] for r in self.stack.admin("GET", f"/reservations/{booked}")["refunds"]], [8900])

        self.browser.press("button", "Exchange")
        self.browser.click("dialog input[name=item-0]")
        self.browser.type("dialog input[name=seats]", "Z-9-9")
        self.browser.click("dialog[open] button[type=submit]")
        self.browser.wait_text("This event has no such seat: Z-9-9.", "dialog")
        self.browser.type("dialog input[name=seats]", "A-3-9")
        self.preview()
        self.browser.wait_text("Take what is kept off sale", TOP)
        self.browser.press(f"{TOP} button", "Cancel")
        self.browser.type("dialog input[name=seats]", "A-3-3")
        self.look("support-exchange")
        self.preview()
        self.commit("restricted view")
        self.browser.wait_text("Exchanged Floor, Block A, row 1, seat 1 for Floor, Block A, row 3, seat 3")
        self.assertIn("A-3-3", self.browser.text(".counter-booking .facts"))

        self.browser.press("button", "Resend tickets")
        self.browser.type("dialog input[name=email]", "anne@example.com")
        self.confirm()
        self.browser.wait_text("Contact details were saved: anne@example.com")
        self.look("support")

        self.browser.press("button", "Export")
        self.browser.wait(lambda: "customer exported" in json.dumps(self.stack.admin("GET", "/cluster/audit")), "the export's audit record")

    def test_an_admin_finds_a_queuer_and_erases_a_customer_in_korean(self):
        booked = self.sell("erase", "bob", "A-1-1")
        self.stack.join("erase", "cy")
        self.open(f"/support?reservation={booked}", "admin", "ko")
        self.browser.wait_text("예매했습니다: Floor, Block A 1열 1번")
        self.assertIn("결제 대행사 ID", self.browser.text())
        self.look("support-ko")
        self.browser.press("button", "개인정보 삭제")
        self.browser.click("dialog input[name=understood]")
        self.assertIn("티켓이 1매", self.browser.text("dialog"))
        self.confirm()
        self.browser.wait_text("삭제가 끝났습니다", seconds=60)
        self.search(booked, "ko")
        self.browser.wait_text("삭제된 고객")
        self.assertNotIn("bob", self.browser.text())

        self.search("cy", "ko")
        self.browser.wait_text("일치하는 고객이 없습니다")
        self.look("support-empty-ko")
        self.browser.press("button", "대기열에서도 검색")
        self.browser.wait_text("2번으로 대기열에 들어왔습니다")

    def test_the_box_office_books_for_a_guest(self):
        booked = self.sell("desk", "di", "A-1-1")
        self.open("/events/desk/box-office")
        self.browser.click(".place-picker option[value=A]")
        self.browser.click("[data-seat=A-1-1]")
        self.browser.wait_text("Not free: Floor, Block A, row 1, seat 1.", "#toast")
        self.browser.click("[data-seat=A-1-2]")
        self.browser.click(".place-picker option[value=B]")
        self.browser.click("[data-seat=B-1-3]")
        self.browser.type("input[name=name]", "Eve Park")
        self.browser.type("input[name=email]", "di@example.com")
        self.look("box-office")
        self.preview("main")
        self.browser.wait_text("€153.00", "dialog")
        self.assertIn("Floor, Block A, row 1, seat 2; Floor, Block B, row 1, seat 3", self.browser.text("dialog"))
        self.look("box-office-total")
        self.confirm()
        self.browser.wait_text("€153.00")
        self.look("box-office-booked")
        self.browser.press("a", "Open in Support")
        self.browser.wait_text("Eve Park")
        self.search("di@example.com")
        self.browser.wait_text("Choose a customer")
        self.look("support-list")
        self.browser.press("td button", "di")
        self.browser.wait_text(booked)

    def test_ticket_types_in_an_area_and_best_seats_are_booked_and_refunded(self):
        self.stack.put_event(**{**CONCERT, "id": "family", "ticketTypes": [{"id": "adult", "name": "Adult"}, {"id": "child", "name": "Child"}]})
        self.open("/events/family/box-office")
        for where, total in (("best:front", "€267.00"), ("area:pit", "€105.00")):
            self.browser.click(f"option[value='{where}']")
            self.browser.type("input[name=quantity-1]", "2")
            self.preview("main")
            self.browser.wait_text(total, "dialog")
            self.confirm()
            self.browser.wait_text(total)
            self.browser.press(*(("button", "Next booking") if where == "best:front" else ("a", "Open in Support")))
        self.browser.press("button", "Refund")
        self.browser.type("dialog input[name=item-1]", "1")
        self.preview()
        self.commit("ill")
        self.browser.wait_text("Returned Standing in front of the stage × 1 (Child)")
        self.browser.press("button", "Refund")
        self.browser.press("dialog button", "Select all")
        for typed, answer in (("7,000", "This amount cannot be read"), ("€1,070.00", "Enter an amount of at most")):
            self.browser.type("dialog input[name=amount]", typed)
            self.browser.click("dialog[open] button[type=submit]")
            self.browser.wait_text(answer, "dialog")
        self.browser.type("dialog input[name=amount]", "70,00 EUR")
        self.preview()
        self.browser.click(f"{TOP} input[name=paidOut]")
        self.commit("ill too")
        self.browser.wait_text("Was refunded €70.00")
        self.assertIn("The booking was cancelled", self.browser.text())

    def test_the_total_follows_the_prices_of_ticket_types(self):
        categories = [{**c, "ticketTypes": []} if c["id"] == "balcony" else c for c in CONCERT["categories"]]
        types = [{"id": "adult", "name": "Adult"}, {"id": "child", "name": "Child", "prices": {"stalls": 1000}}]
        self.stack.put_event(**{**CONCERT, "id": "priced", "categories": categories, "ticketTypes": types})
        self.open("/events/priced/box-office")
        self.browser.type("input[name=seats]", "A-1-1, B-1-1, B-1-2, L-1-1")
        offered = self.browser.run("return [...document.querySelectorAll('.counter-types select')].map((s) => [s.name, s.length])")
        self.assertEqual(offered, [["type-A-1-1", 1], ["type-B-1-1", 2], ["type-B-1-2", 2]])
        self.browser.click("select[name=type-B-1-2] option[value=child]")
        self.browser.type("input[name=seats]", "B-1-1, B-1-2, L-1-1")
        self.preview("main")
        self.browser.wait_text("€116.00", "dialog")
        self.confirm()
        self.browser.wait_text("€116.00")

    def test_the_box_office_says_in_korean_why_a_seat_is_refused(self):
        self.sell("house", "hal", "A-1-1")
        self.open("/events/house/box-office", language="ko")
        self.browser.type("input[name=seats]", "A-1-1")
        self.browser.press("button", "미리 보기")
        self.browser.wait_text("빈 좌석이 아닙니다: Floor, Block A 1열 1번.")
        self.browser.type("input[name=seats]", "A-3-9")
        self.preview("main")
        self.browser.wait_text("판매 보류분 배정", "dialog")
        self.browser.click("dialog input[name=offSale]")
        self.commit("초대")
        self.browser.wait_text("예매 완료")

    def test_all_customers_with_an_address_are_exported_and_erased(self):
        self.sell("play-1", "v-1", "A-1-1", email="fay@example.com", name="Hamlet", startsAt="2099-03-01T19:30", timeZone="Asia/Seoul")
        self.sell("play-2", "v-2", "A-1-1", email="Fay@example.com", name="Hamlet", startsAt="2099-03-02T19:30", timeZone="Asia/Seoul")
        other = self.sell("other", "v-3", "A-1-1", email="gus@example.com")
        self.open("/support", "admin")
        self.search("fay@example.com")
        self.browser.wait_text("2 customers have the address fay@example.com")
        self.assertRegex(self.browser.text("table"), r"(?s)Hamlet · [^\n]*2099, (7:30|19:30).*Asia/Seoul")
        self.look("support-address")
        self.browser.run(KEEP_DOWNLOADS)
        self.browser.press("button", "Export all with this address")
        self.browser.wait(lambda: self.browser.run("return Boolean(window.saved)"), "the export")
        exported = json.loads(self.browser.run("return window.saved.text()"))
        self.assertEqual(sorted((c["userId"], c["events"][0]["event"]) for c in exported["customers"]), [("v-1", "play-1"), ("v-2", "play-2")])

        self.browser.type("input[name=event]", "Hamlet")
        self.search("A-1-1")
        self.browser.wait_text("Choose an event")
        self.look("support-events")
        self.browser.press("tr:first-child td button", "Hamlet")
        self.browser.press("button", "Erase only this customer")
        self.browser.wait_text("Other customers with the address fay@example.com are not erased: 1.", "dialog")
        self.browser.press("dialog button", "Cancel")
        self.look("support-shared")
        self.browser.press("button", "Erase all with this address")
        self.browser.wait_text("Erase all 2 customers with the address fay@example.com?", "dialog")
        self.browser.click("dialog input[name=understood]")
        self.confirm()
        self.browser.wait_text("All 2 customers are erased", seconds=60)
        self.search("fay@example.com")
        self.browser.wait_text("No customer found")
        self.search("gus@example.com")
        self.browser.wait_text(other)

    def test_a_viewer_is_offered_neither(self):
        self.open("/support", "viewer")
        self.browser.wait_text("This key’s role does not allow that.")
        self.assertNotIn("Support", self.browser.text("#menu"))

    def test_the_console_and_sluicectl_have_words_for_every_code(self):
        schemas = json.loads((REPOSITORY / "src/api/web/buyer/openapi.json").read_text())["components"]["schemas"]
        codes = schemas["CustomerHistoryEntry"]["properties"]["code"]["enum"]
        for file in ("src/api/web/console/support/history_words.js", "tools/sluicectl/bookings/history_words.cpp"):
            self.assertEqual(re.findall(r"""^ +\{?['"]([a-z]+\.[a-z_]+)['"]""", (REPOSITORY / file).read_text(), re.M), codes, file)


if __name__ == "__main__":
    main()
