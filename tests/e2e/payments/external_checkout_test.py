"""External checkout: the shop's calls, and the example shop through a purchase, a refund and a restore."""
import shutil
from concurrent.futures import ThreadPoolExecutor

from example_shop import ExampleShop
from harness import Case, Customer, definition, main, wait_for
from openapi_live_test import Specification


class ShopCase(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.node = cls.make_node().start()  # no provider runs
        cls.key = cls.node.admin("POST", "/keys", {"name": "shop", "role": "caller"})["key"]
        cls.node.put_event(definition("show", area=10, payment="external"))

    def call(self, path, body, event="show", key=None):
        return self.node.client().post(f"/api/v1/events/{event}{path}", body, self.key, key)

    def book(self, hold, order, amount=5000, event="show"):
        return self.call(f"/holds/{hold}/book", {"orderId": order, "amount": amount}, event=event)

    def ok(self, answer):
        self.assertEqual(answer.status, 200, answer)
        return answer.json


class Calls(ShopCase):
    def test_a_blocked_user_gets_no_checkout(self):
        buyer = Customer(self.node, "show").enter()
        hold = buyer.hold("A-2-9")
        self.assertEqual(self.node.ctl("edge", "block", f"user:{buyer.user}").returncode, 0)
        self.assert_problem(self.call(f"/holds/{hold}/checkout", {}), 403, "CLIENT_BLOCKED")

    def test_scenario_22_book_is_idempotent_and_refuses_another_order(self):
        buyer = Customer(self.node, "show").enter()
        hold = buyer.hold("A-1-1", "A-1-2")
        pinned = self.ok(self.call(f"/holds/{hold}/checkout", {}))
        self.assertEqual((pinned["state"], pinned["amount"], pinned["userId"]), ("PAYING", 10000, buyer.user))
        self.assertEqual(self.ok(self.call(f"/holds/{hold}/checkout", {})), pinned)
        self.assert_problem(self.book(hold, "first", 9999), 409, "AMOUNT_MISMATCH")
        booked = self.ok(self.book(hold, "first", 10000))
        self.assertEqual((booked["state"], booked["reservationId"], booked["orderId"]), ("CONFIRMED", pinned["reservationId"], "first"))
        self.assertEqual(self.ok(self.book(hold, "first", 10000)), booked)
        self.assert_problem(self.book(hold, "second", 10000), 409, "ORDER_CONFLICT")
        self.assertEqual(buyer.reservation(booked["reservationId"])["state"], "CONFIRMED")
        self.assert_adds_up(self.node, "show")

    def test_scenario_22_of_simultaneous_orders_one_wins(self):
        hold = Customer(self.node, "show").enter().hold_area("floor", 1)
        with ThreadPoolExecutor(8) as pool:
            answers = list(pool.map(lambda n: self.book(hold, f"order-{n % 2}"), range(8)))
        winners = {(a.json["orderId"], a.json["reservationId"]) for a in answers if a.status == 200}
        self.assertEqual(len(winners), 1, answers)
        self.assertEqual(sorted(a.status for a in answers), [200] * 4 + [409] * 4, answers)

    def test_scenario_22_a_late_order_books_nothing(self):
        self.node.put_event(definition("brief", payment="external", holdTtlSeconds=5))
        hold = Customer(self.node, "brief").enter().hold("A-1-1")
        wait_for(lambda: self.node.verify("brief")["held"] == 0, 30, "the hold expires", 0.3)
        self.assert_problem(self.book(hold, "late", event="brief"), 410, "HOLD_LAPSED")
        self.ok(self.book(Customer(self.node, "brief").enter().hold("A-1-1"), "next", event="brief"))

    def test_buyers_cannot_pay_book_or_cancel(self):
        buyer = Customer(self.node, "show").enter()
        hold = buyer.hold("A-1-3")
        self.assertEqual(buyer.try_pay(hold).json["code"], "METHOD_NOT_ACCEPTED")
        for step in ("checkout", "book"):
            answer = buyer.http.post(f"{buyer.base}/holds/{hold}/{step}", {"orderId": "mine", "amount": 5000}, buyer.admission)
            self.assert_problem(answer, 401, "UNAUTHENTICATED")
        reservation = self.ok(self.book(hold, "theirs"))["reservationId"]
        self.assertEqual(buyer.http.request("DELETE", f"/api/v1/reservations/{reservation}", None, buyer.admission).status, 409)
        self.assertEqual(buyer.reservation(reservation)["state"], "CONFIRMED")

    def test_a_shop_cannot_book_or_refund_for_an_event_that_sluice_charges(self):
        self.node.put_event(definition("own", price=0))
        buyer = Customer(self.node, "own").enter()
        hold = buyer.hold("A-1-1")
        self.assertEqual(self.call(f"/holds/{hold}/checkout", {}, event="own").json["code"], "METHOD_NOT_ACCEPTED")
        self.assertEqual(self.book(hold, "free", 0, event="own").json["code"], "METHOD_NOT_ACCEPTED")
        reservation = buyer.try_pay(hold, {"method": "free"}).json["reservationId"]
        self.assert_problem(self.call(f"/orders/{reservation}/refunds", {"allSeats": True}, event="own", key="k"), 409, "NOT_REFUNDABLE")

    def test_refusals_are_those_of_the_specification(self):
        http = self.node.client()
        specification = Specification(http.get("/openapi.json").json)
        self.node.put_event(definition("free", price=0))
        buyer = Customer(self.node, "free").enter()
        booked = buyer.hold("A-1-1")
        self.assertEqual(buyer.try_pay(booked, {"method": "free"}).json["state"], "CONFIRMED")
        held = Customer(self.node, "show").enter().hold("A-2-1")
        for event, hold, status, code in (("show", held, 404, "RESERVATION_UNKNOWN"), ("free", booked, 409, "ORDER_CONFLICT")):
            path = f"/api/v1/events/{event}/holds/{hold}/checkout"
            answer = http.request("DELETE", path, None, self.key)
            self.assert_problem(answer, status, code)
            specification.check_answer("DELETE", path, answer.status, answer.json)

    def test_bad_input_books_nothing(self):
        hold = Customer(self.node, "show").enter().hold("A-1-4")
        for body, field in (({"amount": 5000}, "orderId"), ({"orderId": "o"}, "amount"), ({"orderId": 7, "amount": 5000}, "orderId"),
                            ({"orderId": "a\nb", "amount": 5000}, "orderId"), ({"orderId": "o", "amount": 50.5}, "amount"),
                            ({"orderId": "o", "amount": 5000, "curency": "EUR"}, "curency")):
            answer = self.call(f"/holds/{hold}/book", body)
            self.assertIn(answer.status, (400, 422), answer)
            self.assertIn(field, answer.body.decode())
        self.assert_problem(self.call(f"/holds/{hold}/book", {"orderId": "o", "amount": 5000, "currency": "USD"}), 409, "AMOUNT_MISMATCH")
        self.assert_problem(self.call(f"/holds/{hold}/book", {"orderId": "o", "amount": 50.0}), 409, "AMOUNT_MISMATCH")
        self.assert_problem(self.book(hold[:-8] + "7" * 8, "o"), 404, "HOLD_UNKNOWN")
        booked = self.call(f"/holds/{hold}/book", {"orderId": "주문 <1>", "amount": 5000.0, "currency": "eur"})
        self.assertEqual(self.ok(booked)["orderId"], "주문 <1>")


class Resending(ShopCase):
    def test_a_resent_order_keeps_the_dearer_of_two_equal_places(self):
        def put_event(price):
            self.node.put_event(definition("show", payment="external", categories=[{"id": "seat", "price": 5000}, {"id": "shoe", "price": price}],
                                           areas=[{"id": "shoe", "category": "shoe", "capacity": 9}]))
        put_event(4000)
        items = [{"area": "shoe", "quantity": 1}, {"seat": "A-1-1"}]
        hold = Customer(self.node, "show").enter().try_hold({"items": items}).json["holdId"]
        reservation = self.ok(self.book(hold, "o", 9000))["reservationId"]
        put_event(3000)
        self.ok(self.call(f"/orders/{reservation}/exchange", {"give": items[1:], "take": items[:1]}, key="swap"))
        self.assertEqual(self.node.ctl("backup", "create").returncode, 0)
        backup = shutil.copytree(next((self.node.data / "backups").iterdir()), self.folder / "shoes")
        self.node.kill()
        shutil.rmtree(self.node.data)
        self.node.options = ("--restore", backup)
        self.key = self.node.start().admin("POST", "/keys", {"name": "shop", "role": "caller"})["key"]
        resent = self.ok(self.call("/orders", {"orderId": "o", "reservationId": reservation, "amount": 4000, "items": items[:1]}))
        self.assertEqual([refund["amount"] for refund in resent["refunds"]], [2000, 3000])


class Example(ShopCase):
    def buy(self, shop, *seats):
        order = shop.open_checkout("show", Customer(self.node, "show").enter().hold(*seats))
        self.assertEqual(shop.press(order, "pay").status, 303)
        return order

    def test_purchase_refund_and_restore(self):
        shop = ExampleShop(self.make_folder("shop"), self.key, self.node)
        self.programs.append(shop)
        shop.start()
        first = self.buy(shop, "A-1-1", "A-1-2")
        for _ in range(2):
            refunded = self.ok(shop.staff().post(f"/orders/{first}/refunds", {"seats": ["A-1-2"]}, key="once"))
            self.assertEqual((refunded["captured"], refunded["refunded"]), (10000, 5000))
        self.assert_problem(self.call(f"/orders/{refunded['reservation']}/refunds", {"amount": 5001}, key="more"), 409, "REFUND_TOO_LARGE")

        for body in ({}, {"amount": None}, {"allSeats": False}):
            self.assertIn(self.call(f"/orders/{refunded['reservation']}/refunds", body, key="unclear").status, (400, 422), body)

        undecided = Customer(self.node, "show").enter()
        hold = undecided.hold("A-1-2")
        self.assertEqual(shop.press(shop.open_checkout("show", hold), "cancel").status, 303)
        during_backup = shop.open_checkout("show", hold)  # the hold went on
        self.assertEqual(self.node.ctl("backup", "create").returncode, 0)
        backup = shutil.copytree(next((self.node.data / "backups").iterdir()), self.folder / "backup")
        self.assertEqual(shop.press(during_backup, "pay").status, 303)
        self.ok(shop.staff().post(f"/orders/{during_backup}/refunds", {"amount": 500}, key="goodwill"))
        self.ok(shop.staff().post(f"/orders/{first}/refunds", {"allSeats": True, "amount": 4000}, key="keeps-a-fee"))
        after_backup = self.buy(shop, "A-1-1", "A-1-3", "A-1-5")
        self.ok(shop.staff().post(f"/orders/{after_backup}/refunds", {"seats": ["A-1-5"], "amount": 4000}, key="return-with-a-fee"))
        buyer = self.node.admin("GET", "/reservations/" + shop.order(after_backup)["reservation"])["userId"]

        self.node.kill()
        shutil.rmtree(self.node.data)
        self.node.options = ("--restore", backup)
        self.node.start()
        late = Customer(self.node, "show").enter()
        self.assertEqual(late.try_hold({"seats": ["A-1-3"]}).json["code"], "SALE_STOPPED")
        new_key = self.node.admin("POST", "/keys", {"name": "shop", "role": "caller"})["key"]
        incomplete = {"orderId": after_backup, "reservationId": shop.order(after_backup)["reservation"], "amount": 11000, "seats": ["A-1-3"]}
        for _ in range(2):  # before and after the cluster knows the order
            self.assert_problem(self.node.client().post("/api/v1/events/show/orders", incomplete, new_key), 409, "AMOUNT_MISMATCH")
            self.assertEqual(self.ok(shop.staff().post("/resend", {"key": new_key})), {"sent": 3})
        restored = self.node.admin("GET", "/reservations/" + shop.order(after_backup)["reservation"])
        self.assertEqual((restored["state"], restored["orderId"], restored["restored"], restored["userId"]), ("CONFIRMED", after_backup, True, buyer))
        self.assertEqual((restored["split"]["tickets"], restored["split"]["kept"]), (10000, 1000))
        # A shop must not choose a hold's id: it could name one that is in use.
        self.assertNotEqual(restored["holdId"], incomplete["reservationId"])
        [mismatch] = self.node.act("show", "reconcile")["mismatches"]
        accepted = self.node.ctl("reconcile", "show", "--accept", mismatch["id"], "--reason", "the shop has sent its orders")
        self.assertEqual(accepted.returncode, 0, accepted)
        self.assertEqual(late.try_hold({"seats": ["A-1-3"]}).json["code"], "SEAT_NOT_AVAILABLE")
        self.buy(shop, "A-1-4")
        self.assertEqual(self.assert_adds_up(self.node, "show")["confirmed"], 4)
        ledger = shop.staff().get("/orders").json["orders"]
        self.assertEqual(self.node.stats("show")["revenue"], sum(o["captured"] - o["refunded"] for o in ledger))


class Moves(ShopCase):
    def test_an_order_that_staff_have_moved_survives_a_restore(self):
        self.node.put_event(definition("later", area=10, payment="external", price=3000))

        def order(seat):
            return self.ok(self.book(Customer(self.node, "show").enter().hold(seat), seat))

        def move(booked, *options):
            done = self.node.ctl("reservation", "create", "later", "--items", booked["orderId"], "--replaces", booked["reservationId"],
                                 "--idempotency-key", booked["orderId"], "--yes", *options)
            self.assertEqual(done.returncode, 0, done)
        orders = [order("A-1-1")]
        self.assertEqual(self.node.ctl("backup", "create").returncode, 0)
        backup = shutil.copytree(next((self.node.data / "backups").iterdir()), self.folder / "backup")
        orders.append(order("A-1-2"))
        for booked in orders:
            move(booked)
        self.node.kill()
        shutil.rmtree(self.node.data)
        self.node.options = ("--restore", backup)
        self.node.start()
        self.key = self.node.admin("POST", "/keys", {"name": "shop", "role": "caller"})["key"]
        for booked in orders:
            resent = {"orderId": booked["orderId"], "reservationId": booked["reservationId"], "amount": 3000, "seats": [booked["orderId"]]}
            self.ok(self.call("/orders", resent))
            move(booked, "--refund", "0", "--after-restore")
        wait_for(lambda: [self.node.stats(event)["revenue"] for event in ("show", "later")] == [0, 6000], 10, "the value has moved")
        self.assertEqual([self.node.stats(event)["sold"] for event in ("show", "later")], [0, 2])


if __name__ == "__main__":
    main()
