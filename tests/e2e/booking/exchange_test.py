"""Exchanges, a waiting list and a cancelled area on a real node, as an operator runs them with sluicectl."""
import json

from harness import Case, Customer, definition, main, wait_for
from readers import facts


class Exchanges(Case):
    def ctl(self, *arguments, expect=0):
        done = self.node.ctl(*arguments)
        self.assertEqual(done.returncode, expect, done)
        return done.stdout + done.stderr

    def offer_of(self, buyer):
        return buyer.node.client().get(buyer.base + "/waiting-list", buyer.token).json["entries"][0].get("offer")

    def test_the_books_agree_through_a_crash(self):
        provider = self.make_provider()
        provider.start()
        self.node = self.make_node(provider=provider)
        self.node.start()
        file = definition("show", notices="en", categories=[{"id": "seat", "name": "Seat", "price": 5000},
                                                            {"id": "extra", "name": "Extra", "price": 700}],
                          areas=[{"id": "tour", "name": "Tour", "category": "extra", "capacity": 1, "waitingList": True}])
        self.node.put_event(file)
        ann = Customer(self.node, "show", "ann").enter()
        booking = ann.buy("A-1-1", "A-1-2", "A-1-3")["reservationId"]

        def exchange(give, take, *more, expect=0):
            return self.ctl("reservation", "exchange", booking, "--give", give, "--take", take, "--reason", "pillar", "--yes", *more,
                            expect=expect)
        for _ in range(2):
            self.assertIn("43.00 EUR", exchange("A-1-1,A-1-2", "A-2-1,tour:1", "--idempotency-key", "once"))
        self.assertIn("cost more", exchange("tour:1", "A-2-2", expect=1))
        self.assertIn("parking:2", exchange("tour:x", "A-2-2", expect=2))

        bob, cho, dan = (Customer(self.node, "show", name) for name in ("bob", "cho", "dan"))
        for buyer in (bob, cho, dan):
            buyer.join()
            self.assertEqual(buyer.http.post(buyer.base + "/waiting-list", {"area": "tour"}, buyer.token).status, 201)
        self.assertRegex(self.ctl("waiting-list", "list", "show", "--area", "tour"), r"2 +tour +2 +cho +1 +WAITING")
        returned = ann.http.post(f"/api/v1/reservations/{booking}/returns", {"items": [{"area": "tour"}]}, ann.token, "back")
        self.assertEqual(returned.status, 200, returned)
        wait_for(lambda: self.offer_of(bob), what="the first offer")

        self.node.kill()
        self.node.start()
        self.ctl("waiting-list", "remove", "show", "1")
        cho.http, cho.admission = self.node.client(), cho.token
        tour = cho.pay(wait_for(lambda: self.offer_of(cho), what="the second offer")["holdId"])
        cho.await_state(tour, "CONFIRMED")

        self.assertIn("tour: cancelled", self.ctl("area", "cancel", "show", "tour", "--reason", "rain", "--yes"))
        cho.await_state(tour, "REFUNDED")
        self.ctl("event", "warm-up", "show")
        wait_for(lambda: "nobody is waiting" in self.ctl("waiting-list", "list", "show"), what="the list is closed")
        path = self.make_folder("file") / "show.json"
        path.write_text(json.dumps(file))
        self.assertIn("cancelled: true", self.ctl("event", "apply", str(path), "--dry-run", expect=1))

        stats = self.node.admin("GET", "/events/show/stats")
        self.assertEqual((stats["sold"], stats["revenue"]), (2, 10_000))
        self.assertEqual([f["type"][9:] + " " + f["data"]["userId"] for f in facts(self.node, event="show", type="waitlist")],
                         ["joined bob", "joined cho", "joined dan", "offered bob", "removed bob", "offered cho", "accepted cho",
                          "closed dan"])
        notices = {(f["notice"]["userId"], f["notice"]["subject"].split(":")[0]) for f in facts(self.node, event="show", type="notice")}
        self.assertLessEqual({("ann", "Your booking has changed"), ("cho", "Tickets from the waiting list")}, notices)
        self.assertIn(booking, self.ctl("reservations", "show", "--seat", "tour"))
        self.assertNotIn(booking, self.ctl("reservations", "show", "--seat", "tour", "--state", "CONFIRMED"))
        owner, = self.node.admin("GET", "/events/show/reservations?seat=A-2-1&state=CONFIRMED")["reservations"]
        self.assertEqual([(item["seat"], item["price"]) for item in owner["items"]], [("A-1-3", 5000), ("A-2-1", 5000)])
        self.assertIn("exchange", self.ctl("audit", "show"))
        wait_for(lambda: self.node.admin("GET", "/events/show/stats")["unsettledPayments"] == 0, what="the refunds are paid")
        self.assert_adds_up(self.node, "show")
        told = self.node.act("show", "reconcile")
        self.assertEqual((told["ok"], told["provider"], told["mismatches"]), (True, "COMPARED", []), told)


if __name__ == "__main__":
    main()
