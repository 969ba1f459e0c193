"""Previews, overrides, rebooking and cash refunds with sluicectl, and a shop's late order, on a real node."""
import concurrent.futures
import json
import re

from harness import Case, Customer, definition, main, wait_for


class Counter(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        provider = cls.make_provider()
        provider.start()
        cls.node = cls.make_node(provider=provider)
        cls.node.start()

    def ctl(self, *arguments, exits=0):
        done = self.node.ctl(*arguments)
        self.assertEqual(done.returncode, exits, done)
        return done.stdout + done.stderr

    def sell(self, event, items, *more):
        return json.loads(self.ctl("--json", "reservation", "create", event, "--items", items, "--payment", "cash", *more))["reservationId"]

    def expectation(self, *arguments):
        return ["--expect", re.search(r"--expect (\w+)", self.ctl(*arguments, "--dry-run"))[1]]

    def test_a_dry_run_names_the_overrides_and_its_code_commits_once(self):
        self.node.put_event(definition("course", area=1, limitPerUser=1))
        self.sell("course", "floor:1", "--user", "ann")
        extra = ["reservation", "create", "course", "--items", "floor:1", "--payment", "cash", "--user", "ann", "--reason", "the dean"]
        self.assertIn("add --over-capacity --ignore-limits", self.ctl(*extra, exits=1))
        extra += ["--over-capacity", "--ignore-limits"]
        self.assertRegex(self.ctl(*extra, "--dry-run"), r"(?s)Floor \[floor\] × 1.*50.00 EUR.*breaks.*capacity, ?limits")
        booking = json.loads(self.ctl("--json", *extra, *self.expectation(*extra)))["reservationId"]
        refund = ["refund", "create", booking, "--amount", "5", "--reason", "cold room"]
        expect = self.expectation(*refund)
        self.ctl(*refund, *expect)
        self.assertIn("has changed since the preview", self.ctl(*refund, *expect, exits=1))
        self.assertRegex(self.ctl("audit", "course"), r"capacity.*the dean")
        self.assert_adds_up(self.node, "course")

    def test_what_a_command_says_of_required_extras_is_what_happens(self):
        for date in ("friday", "saturday"):
            event = definition(date, area=3, limitPerUser=1, groups=[{"id": "cars", "extra": True, "requires": ["admission"]}])
            event["categories"].append({"id": "cars", "price": 800})
            event["areas"].append({"id": "parking", "category": "cars", "capacity": 9, "groups": ["cars"]})
            self.node.put_event(event)
        self.sell("saturday", "floor:1", "--user", "ann")
        old = self.sell("friday", "floor:1,parking:1", "--user", "ann")
        move = ["reservation", "create", "saturday", "--items", "floor:1", "--replaces", old, "--give", "floor:1", "--reason", "ill"]
        preview = self.ctl(*move, "--dry-run")
        self.assertRegex(preview, "keeps +parking")
        self.ctl(*move, *re.search("command with (.*) instead", preview)[1].split())
        invoice = json.loads(self.ctl("--json", "reservation", "create", "friday", "--items", "floor:1,parking:1", "--payment", "invoice"))
        told = self.ctl("refund", "create", invoice["reservationId"], "--area", "floor", "--quantity", "1", "--amount", "30", "--reason", "ill", "--yes")
        self.assertRegex(told, r"(?s)CANCELLED.* 20.00 EUR is still due")

    def test_of_simultaneous_rebookings_only_one_clerk_is_told_to_pay_out(self):
        dates = [f"date-{n}" for n in range(4)]
        for date in dates:
            self.node.put_event(definition(date))
        old = self.sell(dates[0], "A-1-1")

        def rebook(date):
            return self.node.ctl("reservation", "create", date, "--items", "A-1-1", "--payment", "cash", "--replaces", old, "--paid-out", "--yes")
        with concurrent.futures.ThreadPoolExecutor() as clerks:
            self.assertEqual(sorted(done.returncode for done in clerks.map(rebook, dates[1:])), [0, 1, 1])
        self.assertEqual([(r["amount"], r["state"]) for r in self.node.admin("GET", f"/reservations/{old}")["refunds"]], [(5000, "SUCCEEDED")])
        self.assertEqual(sum(self.node.stats(date)["sold"] - self.node.stats(date)["rebookingsFailed"] for date in dates), 1)
        for date in dates:
            self.assert_adds_up(self.node, date)

    def test_a_shop_books_late_and_keeps_a_return_off_sale(self):
        self.node.put_event(definition("drop", rows=0, area=2, payment="external"))
        buyer = Customer(self.node, "drop").enter()
        hold = buyer.hold_area("floor", 1)
        self.assertEqual(buyer.http.delete(f"{buyer.base}/holds/{hold}", buyer.admission).status, 204)
        shop, order = self.node.client(self.node.key), {"orderId": "17", "amount": 5000}
        self.assertIn(shop.post(f"{buyer.base}/holds/{hold}/book", order).status, (404, 410))
        booked = shop.post(f"{buyer.base}/holds/{hold}/book", {**order, "items": [{"area": "floor"}]})
        self.assertEqual(booked.json["state"], "CONFIRMED", booked)
        returned = shop.post(f"{buyer.base}/orders/{booked.json['reservationId']}/refunds", {"allSeats": True, "keepOffSale": True}, key="damaged")
        self.assertEqual(returned.status, 200, returned)
        wait_for(lambda: self.node.admin("GET", "/events/drop/seats/off-sale")["areas"] == [{"id": "floor", "offSale": 1}], what="the place is off sale")
        self.assert_adds_up(self.node, "drop")


if __name__ == "__main__":
    main()
