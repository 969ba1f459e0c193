"""Payments that go well, badly, slowly or nowhere: seats and the provider's ledger must tell the same story."""
import datetime
import secrets
from concurrent.futures import ThreadPoolExecutor

from harness import APPROVED, Case, Customer, definition, main, wait_for

SETTLED = ("CONFIRMED", "FAILED", "CANCELLED", "REFUNDED")
PRICE = 5000
WINDOW = 10  # seconds for a payment of the event "short"
SILENT, STUCK = "4000000000000101", "4000000000000184"  # never answered; authorised, and never captured


def moment(text):
    return datetime.datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


class PaymentCase(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.node = cls.start_node()
        for event, window in (("show", 120), ("short", WINDOW)):
            cls.node.put_event(definition(event, rows=20, seats=20, price=PRICE, keepActiveAfterBooking=True,
                                          paymentWindowSeconds=window))

    @classmethod
    def start_node(cls):
        """Where customers ask."""
        return cls.make_node(provider=cls.provider).start()

    def setUp(self):
        self.provider.behave()

    def customer(self, event="show"):
        return Customer(self.node, event).enter()

    def seat(self, id, event="show"):
        seats = self.node.client().get(f"/api/v1/events/{event}/blocks/A").json["seats"]
        return next(s["status"] for s in seats if s["id"] == id)

    def book(self, reservation):
        return self.provider.payments().get(reservation, {"captured": 0, "refunded": 0, "captures": 0, "state": "NONE"})

    def assert_consistent(self, customer, reservation, seat, *expected):
        """Waits until all is settled, and compares reservation, seat and money. `expected`: states it may end in, if not all."""
        told = customer.await_state(reservation, *SETTLED, seconds=60)
        if expected:
            self.assertIn(told["state"], expected, told)
        # The void of a failed payment follows in the background.
        book = wait_for(lambda: (b := self.book(reservation))["state"] != "AUTHORISED" and b, 40, "no money stays reserved")
        confirmed = told["state"] == "CONFIRMED"
        self.assertEqual(book["captured"] - book["refunded"], PRICE if confirmed else 0, (told, book))
        self.assertLessEqual(book["captures"], 1, book)
        # After a failed payment the hold lasts until its own end, for another card.
        follows = {"CONFIRMED": "CONFIRMED", "FAILED": "HELD"}.get(told["state"], "AVAILABLE")
        wait_for(lambda: self.seat(seat, customer.event) == follows, 10, f"{seat} follows {told['state']}")
        return told


class Outcomes(PaymentCase):
    @classmethod
    def setUpClass(cls):
        """Two payments that take long begin here; meanwhile the other tests run."""
        super().setUpClass()
        cls.slow = {}
        for card, seat in ((SILENT, "A-1-1"), (STUCK, "A-2-1")):
            c = Customer(cls.node, "short").enter()
            cls.slow[card] = c, c.pay(c.hold(seat), card), seat

    def test_every_card(self):
        """All at once: each takes its time."""
        cards = {APPROVED: ("CONFIRMED", None), "4000000000009995": ("FAILED", "INSUFFICIENT_FUNDS"),
                 "4000000000000341": ("FAILED", "CAPTURE_DECLINED"), "4000000000000200": ("CONFIRMED", None),
                 "4000000000000119": ("CONFIRMED", None), "4000000000000127": ("FAILED", "PROVIDER_UNREACHABLE"),
                 "4000000000000135": ("CONFIRMED", None), "4000000000000143": ("CONFIRMED", None),
                 "4000000000000150": ("CONFIRMED", None), "4000000000000168": ("CONFIRMED", None),
                 "4000000000000176": ("CONFIRMED", None), "4000000000000218": ("CONFIRMED", None),
                 "4000000000000226": ("CONFIRMED", None), "4000000000000234": ("CONFIRMED", None)}
        begun = []
        for n, card in enumerate(cards, 1):
            c = self.customer()
            begun.append((c, c.pay(c.hold(f"A-1-{n}"), card), f"A-1-{n}", card))
        for c, reservation, seat, card in begun:
            with self.subTest(card=card):
                state, reason = cards[card]
                told = self.assert_consistent(c, reservation, seat, state)
                self.assertEqual(told.get("reason"), reason)
        self.assert_adds_up(self.node, "show")

    def test_stuck_and_freed(self):
        c, reservation, seat = self.slow[STUCK]
        c.await_state(reservation, "STUCK", seconds=60)
        self.assertEqual(self.seat(seat, "short"), "CONFIRMED")  # the money may have moved: nobody else gets it
        self.assert_problem(c.http.delete(f"/api/v1/reservations/{reservation}", c.token), 409, "NOT_CANCELLABLE")
        self.provider.control(cards={STUCK: "approve"})
        self.assert_consistent(c, reservation, seat, "CONFIRMED")

    def test_a_payment_does_not_outlast_its_window(self):
        told = self.assert_consistent(*self.slow[SILENT], "FAILED")
        self.assertEqual(told["reason"], "PAYMENT_TIMED_OUT")
        took = moment(told["updatedAt"]) - moment(told["createdAt"])
        self.assertTrue(WINDOW - 0.01 <= took < WINDOW + 2, told)  # the window is in log time, which is rounded apart from these

    def test_nothing_to_pay_needs_no_provider(self):
        provider = self.make_provider("free").start()  # the shared one gets the voids of other tests at any time
        node = self.make_node(name="free", provider=provider).start()
        node.put_event(definition("free", price=0))
        before = provider.totals()
        c = Customer(node, "free").enter()
        answer = c.try_pay(c.hold("A-1-1"), {"method": "free"}, wait=5)
        self.assertEqual((answer.status, answer.json["state"]), (201, "CONFIRMED"))
        cancelled = c.http.delete("/api/v1/reservations/" + answer.json["reservationId"], c.token)
        self.assertEqual((cancelled.status, cancelled.json["state"]), (202, "CANCELLED"))
        self.assertEqual(provider.totals(), before)

    def test_two_cancels_refund_once(self):
        c = self.customer()
        reservation = c.pay(c.hold("A-3-1"))
        c.await_state(reservation, "CONFIRMED")
        path = f"/api/v1/reservations/{reservation}"
        with ThreadPoolExecutor(8) as rush:
            answers = list(rush.map(lambda _: self.node.client(c.token).delete(path), range(8)))
        self.assertEqual({a.status for a in answers}, {202}, answers)
        self.assert_consistent(c, reservation, "A-3-1", "REFUNDED")
        self.assertEqual(self.book(reservation)["refunded"], PRICE)

    def test_the_current_cancellation_deadline_decides(self):
        def publish(deadline, **settings):
            self.node.put_event(definition("terms", price=PRICE, sale={"closesAt": "never"}, **settings), confirm=True)
            wait_for(lambda: self.node.client().get("/api/v1/events/terms").json.get("cancelUntil") == deadline, 10,
                     f"the event shows the deadline {deadline}")

        def hours_ahead(hours):
            at = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=hours)
            return at.strftime("%Y-%m-%dT%H:%M:%S.000Z")

        tomorrow, past = hours_ahead(24), hours_ahead(-1)
        publish(tomorrow, startsAt=tomorrow)
        c = self.customer("terms")
        reservation = c.pay(c.hold("A-1-1"))
        self.assertEqual(c.await_state(reservation, "CONFIRMED")["cancelUntil"], tomorrow)
        path = f"/api/v1/reservations/{reservation}"
        yesterday = (datetime.datetime.fromisoformat(tomorrow[:19]) - datetime.timedelta(hours=48)).isoformat() + ".000Z"
        for deadline, settings in ((past, {"startsAt": past}), ("never", {"startsAt": tomorrow, "cancelUntil": "never"}),
                                   (yesterday, {"startsAt": tomorrow, "cancelUntil": "48h"})):
            with self.subTest(settings):
                publish(deadline, **settings)
                self.assert_problem(c.http.delete(path, c.token), 409, "CANCELLATION_CLOSED")
                self.assertEqual(self.assert_consistent(c, reservation, "A-1-1", "CONFIRMED")["cancelUntil"], deadline)
        publish(tomorrow, startsAt=past, cancelUntil=tomorrow)
        self.assertEqual(c.http.delete(path, c.token).status, 202)
        publish("never", cancelUntil="never")
        self.assertEqual(c.http.delete(path, c.token).status, 202)  # a repeat of an accepted cancellation
        self.assertNotIn("cancelUntil", self.assert_consistent(c, reservation, "A-1-1", "REFUNDED"))

    def test_two_payments_of_one_hold(self):
        c = self.customer()
        hold = c.hold("A-4-1")
        self.provider.control(mode="down")  # the first cannot end before the second begins
        first, second = c.try_pay(hold), c.try_pay(hold)
        self.assertEqual(first.status, 202)
        self.assert_problem(second, 409, "PAYMENT_RUNNING")
        self.provider.behave()
        self.assert_consistent(c, first.json["reservationId"], "A-4-1", "CONFIRMED")

    def test_a_flaky_provider(self):
        self.provider.control(mode="flaky", failEvery=3)
        begun = []
        for n in range(1, 21):
            c = self.customer()
            begun.append((c, c.pay(c.hold(f"A-5-{n}")), f"A-5-{n}"))
        states = [self.assert_consistent(*one)["state"] for one in begun]
        self.assertGreater(states.count("CONFIRMED"), 10, states)


class Outages(PaymentCase):
    def setUp(self):
        if not self.provider.running:
            self.provider.start()
        super().setUp()

    def test_no_provider_at_all_and_then_one(self):
        self.provider.stop()
        c = self.customer()
        reservation = c.pay(c.hold("A-1-1"))
        told = c.await_state(reservation, "FAILED", seconds=60)
        self.assertEqual(told["reason"], "PROVIDER_UNREACHABLE")
        self.assertEqual(self.seat("A-1-1"), "HELD")
        self.provider.start()
        self.assert_consistent(c, reservation, "A-1-1", "FAILED")
        self.assert_consistent(c, c.pay(told["holdId"]), "A-1-1", "CONFIRMED")

    def test_it_comes_back_in_time(self):
        self.provider.stop()
        c = self.customer()
        reservation = c.pay(c.hold("A-2-1"))
        self.provider.start()
        self.assert_consistent(c, reservation, "A-2-1", "CONFIRMED")

    def test_it_dies_after_taking_the_money(self):
        c = self.customer()
        card = "4111" + secrets.token_hex(6).translate(str.maketrans("abcdef", "123456"))
        for n, dies_at in enumerate(("AUTHORISED", "CAPTURED"), 1):
            with self.subTest(dies_at=dies_at):
                hold = c.hold(f"A-3-{n}")
                if dies_at == "CAPTURED":
                    reservation = c.pay(hold, STUCK)
                    wait_for(lambda: self.book(reservation)["state"] == "AUTHORISED", 10)
                    self.provider.control(die="after-effect", cards={STUCK: "approve"})
                else:
                    self.provider.control(die="after-effect")
                    reservation = c.pay(hold, card)
                wait_for(lambda: not self.provider.running, 20, "the provider died")
                self.provider.start()
                self.assert_consistent(c, reservation, f"A-3-{n}", "CONFIRMED")

    def test_refunds_wait_for_it(self):
        c = self.customer()
        reservation = c.pay(c.hold("A-4-1"))
        c.await_state(reservation, "CONFIRMED")
        self.provider.control(mode="down")
        answer = c.http.delete(f"/api/v1/reservations/{reservation}", c.token)
        self.assertEqual((answer.status, answer.json["state"]), (202, "REFUND_PENDING"))
        self.assertEqual(self.seat("A-4-1"), "AVAILABLE")
        self.provider.behave()
        self.assert_consistent(c, reservation, "A-4-1", "REFUNDED")

    def test_a_frozen_provider(self):
        c = self.customer()
        hold = c.hold("A-5-1")
        self.provider.pause()
        reservation = c.pay(hold)
        self.assertEqual(self.node.client().get("/readyz").status, 200)  # the line does not suffer
        self.customer()
        self.provider.resume()
        self.assert_consistent(c, reservation, "A-5-1", "CONFIRMED")


if __name__ == "__main__":
    main()
