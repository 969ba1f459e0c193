"""The organiser cancels an event or an area while buyers have its pages open."""
from stack import COURSE, SMALL
from page_case import PageTest

COURSES = dict(COURSE, limitPerUser=4, areas=[
    {"id": name.lower(), "name": name, "capacity": 5, "category": "free", "limitPerUser": 1, "waitingList": True, "slots": [slot]}
    for name, slot in (("Knots", "Mon 07:00-09:00"), ("Tides", "Tue 10:00-12:00"))])


class Cancellation(PageTest):
    def cancel(self):
        self.stack.act(self.event, "cancel", {"reason": "storm"})

    def expect_notice(self):
        """Both on the open page and after a reload."""
        for _ in range(2):
            self.browser.wait_text("This event is cancelled", "h1", seconds=25)
            self.assertIn("cancelled", self.browser.title())
            self.assertEqual(self.browser.all("main :is(button, .timer)"), [])
            self.browser.reload()

    def test_before_joining(self):
        self.sell(SMALL)
        self.wait_phase()
        self.cancel()
        self.expect_notice()

    def test_in_the_queue(self):
        self.sell(SMALL)
        self.stack.enter(self.event, "inside")
        self.join()
        self.browser.wait_text("1", ".place")
        self.cancel()
        self.expect_notice()

    def test_at_the_selection_with_a_booking(self):
        self.sell(SMALL)
        self.join()
        self.choose("room-1-1")
        self.pay()
        self.browser.press("button", "Book more")
        self.join()
        self.wait_seat_map("seats")
        self.cancel()
        self.expect_notice()
        self.browser.find(".view-cancelled .button.main")
        self.look("72-cancelled")
        self.browser.press("a", "See your booking")
        self.browser.wait_text("Refunded to your card: €25.00")
        self.browser.press("main a", "My bookings")
        self.browser.press("a", "All events")
        self.browser.wait_text("Cancelled", ".events")
        self.assertNotIn("Continue choosing", self.browser.text())

    def test_at_the_checkout(self):
        self.sell(SMALL)
        self.join()
        self.choose("room-1-1")
        self.wait_seat_map("checkout")
        self.card("4242424242424242")
        self.cancel()
        self.browser.run("document.querySelector('form.checkout')?.requestSubmit()")  # the page may have noticed already
        self.expect_notice()

    def test_on_a_waiting_list(self):
        self.sell(COURSES, areas=[dict(area, capacity=1) for area in COURSES["areas"]])
        self.stack.hold(self.event, self.stack.enter(self.event, "first")[1], {"area": "knots", "quantity": 1})
        self.join()
        self.browser.press('[data-area="knots"] a', "Waiting list")
        self.browser.press("button", "Join the waiting list")
        self.browser.wait_text("Your position: 1")
        self.cancel()
        self.expect_notice()

    def test_an_area(self):
        self.sell(COURSES)
        self.join()
        self.browser.wait_text("5 available", '[data-area="knots"]')
        self.browser.click('[aria-label="Add Knots"]')
        self.stack.admin("POST", f"/events/{self.event}/areas/knots/cancel", {"reason": "illness"})
        self.browser.wait_text("Knots is cancelled.")
        self.browser.wait_text("Cancelled", '[data-area="knots"]')
        self.assertNotIn("Waiting list", self.browser.text())
        self.assertEqual(self.journey()["choice"]["items"], [])
        self.look("73-area-cancelled")
