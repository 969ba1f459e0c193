"""A buyer sees a change before it is made, and rebooks to dearer seats or another date."""
import re

from page_case import PageTest, from_now
from stack import CONCERT, NEXT_YEAR, http


class Changes(PageTest):
    def book(self, *seats):
        self.join()
        self.choose(*seats)
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        return self.journey()["reservation"]

    def booking(self, reservation):
        return self.stack.admin("GET", f"/reservations/{reservation}")

    def reads(self, pattern):
        self.browser.wait(lambda: re.search(pattern, self.browser.text()), pattern)

    def replace_by(self, seat):
        self.browser.press("button", "Choose a replacement")
        self.wait_seat_map("change")
        self.browser.click(f'.place-picker option[value="{seat.split("-")[0]}"]')
        self.browser.click(f'[data-seat="{seat}"]')
        self.browser.press(".basket button", "Exchange")

    def test_two_seats_for_one_are_shown_first_and_a_new_price_is_not_taken_unasked(self):
        self.sell(CONCERT)
        booked = self.book("A-1-1", "A-1-2")
        self.browser.press("a", "Exchange or return")
        for seat in (1, 2):
            self.browser.press(".tick", f"seat {seat}")
        self.replace_by("L-1-1")
        self.browser.wait_text("Your refund: €136.00")
        self.browser.size(375, 740, True)
        self.look("change-preview")
        self.assertEqual(len(self.booking(booked)["seats"]), 2)
        self.change(categories=[{**c, "price": 5000} if c["id"] == "balcony" else c for c in CONCERT["categories"]])
        self.browser.press("button", "Yes, exchange")
        self.browser.wait_text("Something has changed meanwhile")
        self.browser.press(".basket button", "Exchange")
        self.browser.wait_text("Your refund: €128.00")
        self.browser.press("button", "Yes, exchange")
        self.at_step("booking")
        self.assertEqual([refund["amount"] for refund in self.booking(booked)["refunds"]], [12800])
        self.browser.press("button", "Cancel this booking")
        self.browser.wait_text("Your refund: €50.00", ".question")

    def test_a_dearer_seat_at_the_limit(self):
        self.sell(CONCERT, limitPerUser=1)
        old = self.book("B-1-1")
        self.browser.press("a", "Exchange")
        self.replace_by("A-1-1")
        self.browser.press("button", "Buy it instead")
        self.browser.wait_text("This order replaces")
        self.browser.find('.seat.chosen[data-seat="A-1-1"]')
        self.browser.click(".basket button.main")
        self.reads(r"Once this is booked, we take back 1 ticket of booking .*Your refund: €64.00")
        self.pay()
        self.reads(r"This replaces 1 ticket of booking .*Your refund: €64.00")
        self.assertEqual(self.booking(old)["refunds"][0]["rebookedTo"], self.journey()["reservation"])

    def test_a_hold_is_paid_after_its_phase_has_ended(self):
        def sale(seconds):
            return {"phases": [{"id": "first", "closesAt": from_now(seconds).isoformat()}, {"id": "second", "opensAt": from_now(86_400).isoformat()}]}
        self.sell(CONCERT, sale=sale(3_600))
        self.join()
        self.choose("A-1-1")
        self.change(sale=sale(2))
        entry = f"{self.stack.url}/api/v1/events/{self.event}/queue"
        self.browser.wait(lambda: http("GET", entry, token=self.journey()["token"])[1].get("state") != "ACTIVE", "the visit to end")
        self.reload_at("checkout")
        self.wait_seat_map("checkout")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")

    def test_another_date_after_a_declined_card(self):
        dates = [{"id": f"run-{day}", "startsAt": f"{NEXT_YEAR}-06-{day}T19:30"} for day in (11, 12)]
        self.stack.admin("PUT", "/series/run", {**CONCERT, "id": "run", "currency": "EUR", "timeZone": "UTC", "dates": dates})
        self.addCleanup(self.stack.remove, "run-11")
        self.event = "run-11"
        self.browser.open(f"{self.stack.url}/#/event/run-11")
        old = self.book("A-1-1")
        self.browser.press("a", "Exchange")
        self.browser.press("button", "Rebook for another date")
        self.browser.find(".other-dates")
        self.look("change-dates")
        self.browser.click(".other-dates button")
        self.event = "run-12"
        self.choose("B-1-1")
        self.pay("4000000000009995")
        self.browser.press("button", "Pay again")
        self.assertEqual(self.booking(old)["state"], "CONFIRMED")
        self.reads(r"Once this is booked, we take back 1 ticket of booking .*Your refund: €89.00")
        self.look("change-checkout")
        self.pay()
        self.reads(r"This replaces 1 ticket of booking .*Your refund: €89.00")
        self.browser.wait(lambda: self.booking(old)["state"] == "REFUNDED", "the refund")
