"""The console's Support view and box office."""
import json
import pathlib
import re

from console_case import ConsoleTest, main
from node import CONCERT

ROOT = pathlib.Path(__file__).resolve().parents[2]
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
    def sell(self, event, user, *seats, card=CARD):
        self.stack.put_event(**{**CONCERT, "id": event, "tickets": True, "contact": "optional", "notices": "en", "keepActiveAfterBooking": True})
        _, admission = self.stack.enter(event, user)
        hold = self.stack.hold(event, admission, {"seats": list(seats)})[1]["holdId"]
        return self.stack.pay(event, admission, hold, {"method": "card", "card": card, "email": f"{user}@example.com"})[1]["reservationId"]

    def search(self, text, language="en"):
        self.browser.type("input[name=query]", text)
        self.browser.press("button", "Search" if language == "en" else "검색")

    def test_an_operator_refunds_once_exchanges_and_resends(self):
        self.sell("gig", "ann", "A-2-1", card=DECLINED)
        booked = self.sell("gig", "ann", "A-1-1", "A-1-2")
        self.open("/support")
        self.search("Ann@Example.com")
        self.browser.wait_text("Booked Block A, row 1, seat 1; Block A, row 1, seat 2 for €178.00")
        self.assertIn("There was not enough money on the card.", self.browser.text())
        self.assertNotIn("Erase", self.buttons())
        self.assertNotIn("ann", self.browser.run("return location.href").lower())

        self.browser.press("button", "Refund")
        self.browser.click("dialog input[name=item-1]")
        self.browser.type("dialog input[name=reason]", "<b>cannot come</b>")
        self.look("support-refund")
        self.browser.run(LOSE_AN_ANSWER)
        self.browser.click("dialog[open] button[type=submit]")
        self.browser.wait_text("The node does not answer", "dialog")
        self.confirm()
        self.browser.wait_text("Was refunded €89.00")
        self.assertIn("<b>cannot come</b> · by operator", self.browser.text())
        self.assertEqual([r["amount"] for r in self.stack.admin("GET", f"/reservations/{booked}")["refunds"]], [8900])

        self.browser.press("button", "Exchange")
        self.browser.click("dialog input[name=item-0]")
        self.browser.type("dialog input[name=seats-0]", "Z-9-9")
        self.browser.type("dialog input[name=reason]", "restricted view")
        self.browser.click("dialog[open] button[type=submit]")
        self.browser.find("dialog .note.bad")
        self.browser.type("dialog input[name=seats-0]", "A-3-3")
        self.look("support-exchange")
        self.confirm()
        self.browser.wait_text("Exchanged Block A, row 1, seat 1 for Block A, row 3, seat 3")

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
        self.browser.wait_text("예매했습니다: Block A 1열 1번")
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
        self.browser.type("input[name=seats-0]", "A-1-2, A-1-3")
        self.browser.type("input[name=name]", "Eve Park")
        self.browser.type("input[name=email]", "di@example.com")
        self.look("box-office")
        self.browser.press("button", "Book")
        self.confirm()
        self.browser.wait_text("€178.00")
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
            self.browser.press("button", "Book")
            self.confirm()
            self.browser.wait_text(total)
            self.browser.press(*(("button", "Next booking") if where == "best:front" else ("a", "Open in Support")))
        self.browser.press("button", "Refund")
        self.browser.type("dialog input[name=item-1]", "1")
        self.browser.type("dialog input[name=reason]", "ill")
        self.confirm()
        self.browser.wait_text("Returned Standing in front of the stage × 1 (Child)")
        self.browser.press("button", "Refund")
        self.browser.press("dialog button", "Select all")
        self.browser.type("dialog input[name=reason]", "ill too")
        self.confirm()
        self.browser.wait_text("Was refunded €70.00")
        self.assertIn("The booking was cancelled", self.browser.text())

    def test_a_viewer_is_offered_neither(self):
        self.open("/support", "viewer")
        self.browser.wait_text("This key’s role does not allow that.")
        self.assertNotIn("Support", self.browser.text("#menu"))

    def test_the_console_and_sluicectl_have_words_for_every_code(self):
        schemas = json.loads((ROOT / "src/web/buyer/openapi.json").read_text())["components"]["schemas"]
        codes = schemas["CustomerHistoryEntry"]["properties"]["code"]["enum"]
        for file in ("src/web/console/support/history_words.js", "tools/sluicectl/customer/history_words.cpp"):
            self.assertEqual(re.findall(r"""^ +\{?['"]([a-z]+\.[a-z_]+)['"]""", (ROOT / file).read_text(), re.M), codes, file)


if __name__ == "__main__":
    main()
