"""Best seats, ticket types, and seats and areas in one order; waiting lists after a sell-out."""
from stack import CONCERT, SMALL, http
from page_case import PageTest

TYPES = dict(
    buyerGroups=[{"id": "members", "name": "Members", "codes": ["CLUB"]}],
    ticketTypes=[{"id": "adult", "name": "Adult"}, {"id": "child", "name": "Child", "prices": {"front": 2000, "standing": 1000}, "quota": 2},
                 {"id": "member", "name": "Member", "prices": {"front": 5000}, "eligible": ["members"]}])
ROW = dict(SMALL, admission={"usersPerMinute": 6000, "maxActiveUsers": 100}, identity="anonymous",
           categories=[{"id": "all", "name": "All seats", "price": 2500, "waitingList": True}],
           sections=[{"id": "room", "name": "Room", "blocks": [{"id": "room", "name": "The room", "category": "all", "rows": 1, "seatsPerRow": 3}]}])


class Choosing(PageTest):
    def others_hold(self, *seats):
        _, admission = self.stack.enter(self.event, None)
        status, hold = self.stack.hold(self.event, admission, {"seats": seats})
        self.assertEqual(status, 201, hold)
        return admission, hold["holdId"]

    def test_seats_and_an_area_with_ticket_types_in_one_order(self):
        self.sell(CONCERT, **TYPES)
        self.wait_phase()
        self.browser.type("#code", "CLUB")
        self.join()
        self.pick("A-1-1", "A-1-2")
        self.browser.click('.chosen li:first-child option[value="member"]')
        self.browser.click('.chosen li:last-child option[value="child"]')
        for _ in range(2):
            self.browser.click('[aria-label^="One more"][aria-label$="Child"]')
        self.look("23-types")
        self.browser.press(".basket button", "Continue")
        self.browser.wait_text("There are not enough tickets of the type Child.")
        self.browser.click('[aria-label^="One fewer"][aria-label$="Child"]')
        self.choose()
        self.browser.wait_text("Block A · Front · Member")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        booking, = self.own_reservations()
        self.assertEqual([(i.get("seat") or i["area"], i["ticketType"]) for i in booking["items"]],
                         [("A-1-1", "member"), ("A-1-2", "child"), ("pit", "child")])
        self.assertEqual(booking["amount"], 8000)

    def test_best_seats_are_split_only_with_consent(self):
        self.sell(ROW)
        self.others_hold("room-1-2")
        self.join()
        self.browser.click('.best option[value="2"]')
        self.browser.press(".basket button", "Continue")
        self.browser.wait_text("There are not enough seats next to each other.")
        self.browser.press("button", "Accept separate seats")
        self.at_step("checkout")
        self.assertEqual([seat["id"] for seat in self.journey()["hold"]["seats"]], ["room-1-1", "room-1-3"])

    def test_best_seats_replace_chosen_seats_which_can_be_undone(self):
        self.sell(CONCERT)
        self.join()
        self.pick("A-1-1")
        self.browser.click('.best option[value="2"]')
        self.browser.wait_text("The best seats replace the seats that you chose")
        self.assertEqual(self.browser.text(".total .amount"), "€84.00 – €178.00")
        self.browser.press("button", "Undo")
        self.browser.find('.seat.chosen[data-seat="A-1-1"]')
        self.assertEqual(self.browser.text(".total .amount"), "€89.00")

    def test_a_waiting_list_after_the_sell_out(self):
        self.sell(ROW)
        bookings = []
        for seat in ("room-1-1", "room-1-2", "room-1-3"):
            admission, hold = self.others_hold(seat)
            paid = self.stack.pay(self.event, admission, hold, {"method": "card", "card": "4242424242424242"})[1]
            bookings.append((f"{self.stack.url}/api/v1/reservations/{paid['reservationId']}", self.stack.inside[-1][1]))

        def list_and_get_an_offer():
            self.browser.press("button", "Join the waiting list")
            self.browser.wait_text("Your position: 1")
            url, token = bookings.pop()
            self.assertLess(http("DELETE", url, token=token)[0], 300)
            self.browser.wait_text("The offer ends in")

        self.browser.press("button", "Go to the waiting list")
        self.browser.press("button", "Join the waiting list")
        self.browser.press("button", "Leave the waiting list")
        self.browser.press("button", "Yes, leave")
        self.browser.wait_text("You left this waiting list.")
        self.browser.press("summary", "Join a waiting list")
        list_and_get_an_offer()
        self.browser.press("button", "Decline")
        self.browser.press("button", "Yes, decline")
        self.browser.wait_text("You declined the offer.")

        self.stack.complete(self.event, self.journey()["token"], range(200, 500))  # or they would keep their turn
        self.browser.wait(lambda: self.stack.stats(self.event)["available"] == 1, "the seat to be on sale")
        self.others_hold("room-1-3")
        self.browser.press("summary", "Join a waiting list")
        list_and_get_an_offer()
        self.look("24-offer")
        self.browser.press("button", "Accept")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        self.assertEqual([seat["id"] for r in self.own_reservations() for seat in r["seats"]], ["room-1-2"])

    def test_an_exchange_waits_for_its_turn_while_people_queue(self):
        self.sell(SMALL, limitPerUser=1)
        self.join()
        self.choose("room-1-1")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        inside, _ = self.stack.enter(self.event, "inside")
        waiting = self.stack.join(self.event, "waiting")["token"]
        self.browser.press("a", "Exchange")
        self.browser.press("button", "Choose a replacement")
        self.browser.click('[data-seat="room-2-2"]')
        self.browser.press(".basket button", "Exchange")
        self.browser.press("a", "Go to the line")
        self.join()
        self.at_step("line")
        self.assertEqual(http("DELETE", f"{self.stack.url}/api/v1/events/{self.event}/queue", token=waiting)[0], 204)
        self.stack.complete(self.event, inside)
        self.browser.find('.view-change .seat.chosen[data-seat="room-2-2"]')
        self.browser.press(".basket button", "Exchange")
        self.browser.press("button", "Yes, exchange")
        self.at_step("booking")
        self.browser.wait_text("Row 2, seat 2")
