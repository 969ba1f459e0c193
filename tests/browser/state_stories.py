"""The page shows what the server knows: holds and bookings made elsewhere, the draw, and a postponed opening."""
from stack import CONCERT, SMALL, http
from page_case import PageTest, from_now


class ServerState(PageTest):
    def link_of(self, user, **more):
        status, joined = http("POST", f"{self.stack.url}/api/v1/events/{self.event}/queue", {"userId": user, **more})
        self.assertIn(status, (200, 202), joined)
        return f"{self.stack.url}/#/continue/{self.event}/{joined['ticketNumber']}/{joined['token']}"

    def open_on_another_device(self, link):
        self.browser.open(self.stack.url + "/healthz")
        self.browser.run("localStorage.clear(); sessionStorage.clear()")
        self.browser.open(link)

    def test_a_second_device_sees_hold_and_booking(self):
        self.sell(CONCERT, limitPerUser=2)
        link = self.link_of("ann")
        self.browser.open(link)
        self.choose("A-2-9")
        held = self.journey()["hold"]["holdId"]
        self.open_on_another_device(link)
        self.at_step("checkout")
        self.assertEqual(self.journey()["hold"]["holdId"], held)
        self.wait_seat_map("checkout")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        self.open_on_another_device(link)
        self.browser.wait_text("Your booking is confirmed")
        self.browser.press("button", "Book more")
        self.join()
        self.at_step("seats")
        self.assertEqual([r["holdId"] for r in self.own_reservations()], [held])  # still Ann, with her limit

    def test_an_intent_opens_the_checkout(self):
        self.sell(CONCERT)
        wish = {"seats": ["A-2-9"]}
        self.browser.open(self.link_of("ann", intent=wish))
        self.at_step("checkout")
        self.browser.wait_text("Row 2, seat 9")
        self.browser.open(self.link_of("bob", intent=wish))
        self.at_step("seats")
        self.browser.wait_text("Somebody else was faster")

    def test_the_countdown_follows_a_postponement(self):
        self.sell(SMALL, sale={"opensAt": from_now(300).isoformat()}, preQueueSeconds=600)
        self.join()
        self.browser.wait_text("4:", ".waiting .timer")
        self.change(sale={"opensAt": from_now(3000).isoformat()})
        self.browser.wait_text("49:", ".waiting .timer")

    def test_a_turn_waits_for_a_postponed_sale(self):
        self.sell(SMALL)
        link = self.link_of("ann")
        self.change(sale={"opensAt": from_now(3000).isoformat()})
        self.browser.open(link)
        self.browser.wait_text("Your turn is kept")
        self.look("70-postponed")
        self.stack.act(self.event, "open")
        self.at_step("seats")

    def test_a_latecomer_is_not_in_the_draw(self):
        self.sell(SMALL, sale={"opensAt": from_now(300).isoformat()}, preQueueSeconds=600, raffle=True,
                  raffleValue="Saturday's numbers")
        self.browser.open(self.link_of("ann"))
        self.browser.wait_text("taking part in the draw")
        self.stack.act(self.event, "open")
        self.browser.open(self.link_of("bob"))
        self.browser.wait_text("after entry to the draw had closed")
        self.assertNotIn("taking part", self.browser.text())
        self.assertEqual(self.browser.text(".place"), "2")
        self.look("71-latecomer")
