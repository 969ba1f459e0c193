"""From the list of events to the receipt, and what may come in between."""
import re
import webdriver
from stack import CONCERT, COURSE, SMALL
from page_case import GOOD, POOR, SLOW, PageTest, from_now


class Journey(PageTest):
    def test_what_is_set_up_later_appears_on_an_empty_list(self):
        self.browser.open(self.stack.url + "/")
        self.browser.wait_text("There are no events yet")
        self.look("00-no-events")
        self.event = SMALL["id"]
        self.stack.put_event(**SMALL)
        self.browser.find(f'h2 a[href$="{self.event}/book"]')

    def test_from_the_list_to_the_receipt_with_a_reload_at_each_step(self):
        self.sell(CONCERT)
        self.stack.put_event(**COURSE)
        self.stack.put_event(**SMALL)
        self.browser.open(self.stack.url + "/")
        self.browser.wait_text("€35.00 – €89.00")
        self.browser.wait_text("1,192 of 1,192 available")
        self.look("01-events")
        self.browser.wait(lambda: self.browser.all("#health[data-state=good]"), "a connection")

        self.browser.open(f"{self.stack.url}/#/event/{self.event}")
        self.at_step("join")
        self.reload_at("join")
        self.browser.wait_text("60 available")
        self.look("02-join")
        self.browser.press("button", "Choose seats")

        self.at_step("seats")
        self.wait_seat_map("seats")
        self.reload_at("seats")
        self.pick("A-2-9", "A-2-10")
        self.assertEqual(self.browser.text(".total .amount"), "€178.00")
        self.look("03-seats")
        self.reload_at("seats")
        self.browser.find('.seat.chosen[data-seat="A-2-10"]')
        self.assertEqual(self.browser.text(".total .amount"), "€178.00")
        self.browser.press(".basket button", "Continue")

        self.at_step("checkout")
        held = self.journey()["hold"]["holdId"]
        self.reload_at("checkout")
        self.browser.wait(lambda: re.search(r"\b4:\d\d", self.browser.text(".timer")), "the time that is left")
        self.assertEqual(self.journey()["hold"]["holdId"], held)
        self.look("04-checkout")
        ends = self.journey()["hold"]["expiresAt"]
        self.browser.press("button", "More time")
        self.browser.wait(lambda: self.journey()["hold"]["expiresAt"] > ends, "more time")
        self.browser.press("button.test-card", "is accepted")
        self.browser.press("button", "Pay €")

        self.at_step("receipt")
        self.browser.wait_text("Your booking is confirmed")
        self.reload_at("receipt")
        self.browser.wait_text("Your booking is confirmed")
        self.look("05-receipt")
        mine = self.own_reservations()
        self.assertEqual([(r["state"], r["amount"], len(r["seats"])) for r in mine], [("CONFIRMED", 17800, 2)])
        number = self.browser.text(".reservation-number code").replace("\n", "")
        self.assertEqual(number, mine[0]["bookingNumber"])

        self.browser.press("#account a", "My bookings")
        self.browser.press(".holdings a", "Show, change or cancel")
        self.browser.wait_text("Your booking is confirmed")
        self.no_complaints()

    def test_a_name_stays_on_the_device_and_leads_nobody_to_a_place(self):
        for identity in ("anonymous", "trusted"):
            with self.subTest(identity=identity):
                self.sell({**SMALL, "id": identity}, identity=identity)
                self.stack.enter(self.event, "first")
                self.join("Augustina")
                self.at_step("line")
                self.browser.wait_text("In line as Augustina")
                self.look(f"20-named-{identity}")
                first = self.journey()
                logs = [self.stack.admin("GET", f"/inspect/log?limit=200&partition={n}") for n in range(4)]
                self.assertNotIn("Augustina", str(logs))  # a short name occurs in Base64 by chance
                self.browser.run("localStorage.clear()")  # another browser, the same name
                self.browser.reload()
                self.join("Augustina")
                self.at_step("line")
                self.assertNotEqual(self.journey()["ticket"], first["ticket"])
                self.tearDown()

    def test_where_servers_join_for_buyers_the_page_says_so(self):
        self.sell(CONCERT, identity="keyed")
        self.browser.wait_text("Book on the organiser's own website")
        self.look("21-keyed")
        self.assertEqual(self.browser.all("#name"), [])

    def test_a_double_click_books_once(self):
        self.sell(CONCERT)
        self.join()
        self.choose("A-1-1")
        self.card(SLOW)
        captured, twice = self.stack.captured()
        pay = self.browser.with_text("button", "Pay €")
        self.browser.call("POST", "/actions", {"actions": [{
            "type": "pointer", "id": "mouse", "parameters": {"pointerType": "mouse"}, "actions": [
                {"type": "pointerMove", "origin": {webdriver.ELEMENT: pay}, "x": 0, "y": 0}] + [
                {"type": t, "button": 0} for t in ("pointerDown", "pointerUp") * 4]}]})
        self.browser.run("const f = document.querySelector('form'); f?.requestSubmit(); f?.requestSubmit()")
        self.browser.wait_text("Your booking is confirmed", seconds=30)
        self.assertEqual(len(self.own_reservations()), 1)
        self.assertEqual(self.stack.stats(self.event)["sold"], 1)
        self.assertEqual(self.stack.captured(), (captured + 1, twice))

    def test_a_lost_answer_and_a_reload_book_once(self):
        # The request reaches the node, its answer never reaches the page, and the page is loaded anew.
        self.sell(CONCERT)
        self.join()
        self.at_step("seats")
        lose = self.browser.before_each_page("""
            const real = window.fetch;
            window.fetch = (path, o) => {
              if (o?.method !== 'POST' || !/holds$|payment$/.test(path) || !window.lose) return real(path, o);
              real(path, { ...o, signal: undefined });
              return new Promise(() => {});
            };""")
        self.browser.reload()
        self.pick("A-1-4")
        self.browser.run("window.lose = true")
        self.browser.press(".basket button", "Continue")
        self.browser.wait(lambda: self.journey().get("holding"), "the order to be stored")
        self.browser.wait(lambda: self.stack.stats(self.event)["held"] == 1, "the node to hold it")
        self.reload_at("checkout")
        self.assertEqual(self.stack.stats(self.event)["held"], 1)
        self.card(GOOD)
        self.browser.run("window.lose = true")
        self.browser.press("button", "Pay €")
        self.browser.wait(lambda: self.journey().get("paying"), "the payment to be stored")
        self.browser.wait(lambda: self.stack.stats(self.event)["sold"] == 1, "the node to sell it")
        self.browser.no_longer_before(lose)
        self.browser.reload()
        self.browser.wait_text("Your booking is confirmed")
        self.assertEqual(len(self.own_reservations()), 1)
        self.assertEqual(self.stack.stats(self.event)["sold"], 1)

    def test_a_reload_while_the_payment_runs(self):
        self.sell(CONCERT)
        self.join()
        self.choose("B-5-5")
        self.stack.provider.pause()  # the payment must outlast the reload
        try:
            self.pay()
            self.browser.wait_text("Your payment is under way")
            self.browser.reload()
            self.browser.wait_text("Your payment is under way")
            self.look("06-paying")
        finally:
            self.stack.provider.resume()
        self.browser.wait_text("Your booking is confirmed", seconds=30)
        self.assertEqual(len(self.own_reservations()), 1)

    def test_a_declined_card_is_explained_and_another_one_works(self):
        self.sell(CONCERT)
        self.join()
        self.choose("A-3-3", "A-3-4")
        self.card("1234")
        self.browser.press("button", "Pay €")
        self.browser.wait_text("12 to 19 digits")
        self.pay(POOR)
        self.browser.wait_text("not enough money")
        self.browser.wait_text("You were not charged, and your order is still held for you")
        self.browser.wait(lambda: "4:" in self.browser.text(".timer"), "the time that is left")
        self.look("07-declined")
        self.browser.press("a", "All events")
        self.browser.press("a", "Check your payment")
        self.reload_at("receipt")
        self.browser.press("button", "Pay again")
        self.at_step("checkout")
        self.browser.wait_text("Row 3, seat 4")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        self.assertEqual(sorted(r["state"] for r in self.own_reservations()), ["CONFIRMED", "FAILED"])

    def test_after_a_declined_card_the_time_runs_out(self):
        self.sell(CONCERT, holdTtlSeconds=8)
        self.join()
        self.choose("A-3-5")
        self.pay(POOR)
        self.browser.wait_text("still held for you")
        self.browser.wait_text("your selection went back on sale")
        self.browser.press("button", "Choose again")
        self.at_step("seats")

    def test_too_many_declined_cards_are_named_as_the_reason(self):
        self.sell(CONCERT)
        self.join()
        self.choose("A-3-6")
        for _ in range(4):
            self.pay(POOR)
            self.browser.press("button", "Pay again")
            self.at_step("checkout")
        self.pay(POOR)
        self.browser.wait_text("Too many cards were declined")
        self.browser.press("button", "Choose again")
        self.at_step("seats")

    def test_a_silent_provider_is_named_while_one_pays(self):
        self.sell(CONCERT)
        self.join()
        self.choose("A-3-7")
        self.stack.provider.control(mode="down")
        try:
            self.pay()
            self.browser.wait_text("The payment provider has not answered since", seconds=20)
            self.browser.wait_text("Your order is held")
        finally:
            self.stack.provider.control(mode="normal")
        self.browser.wait_text("Your booking is confirmed", seconds=30)

    def test_nothing_to_pay(self):
        self.sell(COURSE)
        self.join("grace@example.org")
        self.at_step("seats")
        self.browser.press("button.step", "+")
        self.look("08-course")
        self.assertNotIn("Payment", self.browser.text("#steps"))
        self.browser.press("button", "Book now")
        self.browser.wait_text("Your booking is confirmed")
        self.assertNotRegex(self.browser.text(), "Total|Free")
        self.look("09-free")
        self.browser.press("button", "Book more")
        self.browser.wait_text("That is all one person may book.")
        self.browser.run("localStorage.removeItem('sluice.bookings')")  # of another device this one knows nothing
        self.browser.reload()
        self.wait_phase()
        self.browser.press("button", "Make your selection")
        self.at_step("seats")
        self.browser.press("button.step", "+")
        self.browser.press("button", "Book now")
        self.browser.wait_text("more than one person may book")

    def test_a_hold_that_lapses_is_explained(self):
        self.sell(CONCERT, holdTtlSeconds=8, holdExtensionsMax=1)
        self.join()
        self.choose("A-7-7")
        ends = self.journey()["hold"]["expiresAt"]
        self.browser.press("button", "More time")
        self.browser.wait(lambda: self.journey()["hold"]["expiresAt"] > ends, "more time")
        self.browser.press("button", "More time")
        self.browser.wait_text("cannot be extended any further")
        self.browser.wait_text("The time to pay ran out", seconds=30)
        self.change(holdTtlSeconds=300)
        self.look("19-lapsed")
        self.browser.press("button", "Choose again")
        self.choose()
        self.browser.press("button", "Release this order")
        self.browser.press("button", "Yes, release")
        self.at_step("seats")
        self.browser.wait(lambda: self.stack.stats(self.event)["held"] == 0, "the seat to be free")

    def test_standing_places(self):
        self.sell(CONCERT)
        self.join()
        self.wait_seat_map("seats")
        for _ in range(7):  # one more than allowed
            self.browser.press("button.step", "+")
        self.assertEqual(self.browser.text(".total .amount"), "€210.00")
        self.browser.press("button.step", "−")
        self.browser.press(".basket button", "Continue")
        self.at_step("checkout")
        self.browser.wait_text("Standing in front of the stage × 5")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        self.assertEqual([(r["area"], r["quantity"]) for r in self.own_reservations()], [("pit", 5)])

    def test_the_way_back_leads_through_the_steps_and_to_the_place_in_the_list(self):
        self.sell(CONCERT)
        self.browser.open(self.stack.url + "/")
        self.browser.click(f'h2 a[href$="{self.event}/book"]')
        self.choose("A-6-1")
        self.browser.run("history.back()")
        self.at_step("held")
        self.browser.wait_text("This order is held for you")
        self.look("22-held")
        self.browser.press("button", "Continue to payment")
        self.at_step("checkout")
        self.browser.run("history.back()")
        self.browser.press("button", "Release it and choose again")
        self.at_step("seats")
        self.browser.wait(lambda: self.stack.stats(self.event)["held"] == 0, "the seat to be free")
        self.browser.run("history.back()")
        self.at_step("events")
        self.browser.press("a", "Continue choosing")
        self.at_step("seats")

    def test_before_joining_again_one_reads_what_one_has(self):
        self.sell(CONCERT, limitPerUser=1)
        self.join()
        self.choose("A-6-2")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        self.browser.press("button", "Book more")
        self.browser.wait_text("You already have 1 ticket for this event. That is all one person may book.")

    def test_a_booking_is_shown_without_a_connection(self):
        self.sell(CONCERT)
        self.join()
        self.choose("A-6-3")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        number = self.browser.text(".reservation-number code")
        self.browser.press("a", "All events")
        self.browser.find(".event")
        self.browser.offline(True)
        try:
            self.browser.wait_text("You are offline", "#banner")
            self.browser.press("#account a", "My bookings")
            self.browser.wait_text("This list may be incomplete")
            self.browser.press(".holdings a", "Show, change or cancel")
            self.browser.wait_text("Your booking is confirmed")
            self.assertEqual(self.browser.text(".reservation-number code"), number)
            self.browser.wait_text("Row 6, seat 3")
        finally:
            self.browser.offline(False)

    def test_cancelling_gives_the_money_back(self):
        self.sell(CONCERT)
        self.join()
        self.choose("L-1-1")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        self.browser.press("button", "Cancel this booking")
        self.browser.press("button", "Keep it")
        self.browser.press("button", "Cancel this booking")
        self.browser.press("button", "Yes, cancel and refund")
        self.browser.wait_text("Your refund is complete", seconds=20)
        self.look("10-refunded")
        self.assertEqual(self.stack.stats(self.event)["confirmed"], 0)
        self.browser.press("#account a", "My bookings")
        self.browser.wait_text("Cancelled", ".holdings")

    def test_no_cancelling_after_the_deadline(self):
        self.sell(CONCERT)
        self.join()
        self.choose("L-1-1")
        self.browser.wait_text("You can cancel until", ".cancel-terms")  # before paying, too
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        self.browser.wait_text("You can cancel until", ".cancel-terms")
        self.change(cancelUntil="never")  # the open page does not know yet
        self.browser.press("button", "Cancel this booking")
        self.browser.press("button", "Yes, cancel and refund")
        self.browser.wait_text("This booking can no longer be cancelled")
        self.browser.wait_text("Bookings for this event cannot be cancelled", ".cancel-terms")
        self.assertNotIn("Cancel this booking", self.browser.text())
        self.change(cancelUntil=from_now(-60).isoformat())
        self.browser.reload()
        self.browser.wait_text("The cancellation deadline has passed", ".cancel-terms")
        self.assertNotIn("Cancel this booking", self.browser.text())
        self.assertEqual(self.stack.stats(self.event)["confirmed"], 1)

    def test_with_the_keyboard_alone(self):
        self.sell(CONCERT)
        self.wait_phase()
        self.tab_to(lambda: self.browser.run("return document.activeElement.textContent") == "Choose seats")
        self.browser.keys("enter")
        self.at_step("seats")
        self.wait_seat_map("seats")
        self.tab_to(lambda: self.browser.run("return document.activeElement.dataset.place") == "A")
        self.browser.keys("enter", "home")
        self.assertEqual(self.focused()["seat"], "A-1-1")
        self.browser.keys("right", "right", "down")
        self.assertEqual(self.focused()["seat"], "A-2-4")
        self.assertTrue(self.browser.run("return getComputedStyle(document.querySelector('.ring')).display !== 'none'"))
        self.browser.keys("space", "right", "enter", "home")
        self.assertEqual(self.focused()["seat"], "A-2-1")
        self.assertEqual(self.browser.text(".total .amount"), "€178.00")
        tabs = self.browser.run("return document.querySelectorAll('.seat-map [tabindex=\"0\"]').length")
        self.assertEqual(tabs, 1, "one seat is in the tab order")
        seat = '[data-seat="A-2-4"]'
        self.assertEqual(self.browser.use(seat, self.browser.label), "Row 2, seat 4, Front, €89.00, your choice")
        self.assertEqual(self.browser.use(seat, self.browser.role), "gridcell")
        self.look("11-keyboard")
        self.tab_to(lambda: "Continue" in self.focused()["text"])
        self.browser.keys("enter")
        self.at_step("checkout")
        self.browser.find("#card")
        self.tab_to(lambda: self.browser.run("return document.activeElement.id") == "card")
        self.browser.write(GOOD)
        self.browser.keys("enter")
        self.browser.wait_text("Your booking is confirmed")
        self.assertEqual(len(self.own_reservations()), 1)

    def focused(self):
        return self.browser.run("const a = document.activeElement; return {text: a.textContent, seat: a.dataset.seat}")

    def tab_to(self, there):
        for _ in range(60):
            if there():
                return
            self.browser.keys("tab")
        self.fail("the keyboard does not get there")
