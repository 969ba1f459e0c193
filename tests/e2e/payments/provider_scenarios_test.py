"""Buyers pay on the sandbox's Stripe and Toss Payments pages, while answers get lost, webhooks misbehave and time runs out."""
import hashlib
import hmac
import json
import time
import urllib.parse

from harness import Case, Customer, definition, main, wait_for
from hosted_provider import DIALECTS, WEBHOOK_SECRET, HostedProvider, fetch

PRICE = 5000
PAID_ONCE = {"captures": 1, "captured": PRICE, "refunded": 0, "net": PRICE}
NO_MONEY = {"captures": 0, "captured": 0, "refunded": 0, "net": 0}
SHORTEST = 5  # seconds, of a hold and of a visit


class Buyer(Customer):
    """Holds a seat, and pays for it on the provider's page."""

    def __init__(self, node, event, seat="A-1-1", *more):
        super().__init__(node, event)
        self.seat = seat
        self.held = self.enter().hold(seat, *more)
        self.id = self.link = None

    def ask_for_page(self):
        answer = self.try_pay(self.held, {"method": "redirect"})
        assert answer.status == 202, answer
        self.id = answer.json["reservationId"]
        return self

    def await_link(self):
        self.link = wait_for(lambda: self.booking().get("redirectUrl"), 40, lambda: f"there is a link: {self.booking()}")
        return self

    def open_page(self):
        return self.ask_for_page().await_link()

    def booking(self):
        answer = self.node.client().get(f"/api/v1/reservations/{self.id}", self.token)
        assert answer.status == 200, answer
        return answer.json

    def outcome(self):
        """The state in which the payment ends, with the reason if there is one."""
        wait_for(lambda: self.booking()["state"] != "PAYING", 40, "the payment ends", 0.05)
        told = self.booking()
        return " ".join(filter(None, (told["state"], told.get("reason"))))

    def abandon(self):
        answer = self.node.client().delete(f"/api/v1/reservations/{self.id}/payment", self.token)
        assert answer.status in (200, 202), answer


class HostedCase(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = HostedProvider.start_for(cls)
        cls.node = cls.make_node(provider=cls.provider)
        cls.provider.attach(cls.node, calls_per_second=0, endpoint_calls_per_second=0)
        cls.node.start()
        cls.sales = 0

    @classmethod
    def sale(cls, dialect, **more):
        cls.sales += 1
        event = f"{dialect}-{cls.sales}"
        cls.node.put_event(definition(event, payment=dialect, currency="KRW" if dialect == "toss" else "EUR", **more))
        return event

    @classmethod
    def at_page(cls, dialect, **more):
        """A buyer of a new sale who has the link to the provider's page."""
        return Buyer(cls.node, cls.sale(dialect, **more)).open_page()

    def sent(self, step, buyer):
        """The idempotency keys of the buyer's calls of this step."""
        return [request["key"] for request in self.provider.requests(step) if buyer.id in (request["key"] or "")]

    def assert_paid_once(self, buyer):
        self.assertEqual(buyer.outcome(), "CONFIRMED")
        self.assertEqual(self.provider.money(buyer.id), PAID_ONCE)
        self.assertEqual(self.assert_adds_up(self.node, buyer.event)["confirmed"], 1)

    def assert_seat_is_sold_to_another(self, buyer):
        other = Buyer(self.node, buyer.event, buyer.seat).open_page()
        self.provider.pay(other.link)
        self.assert_paid_once(other)
        self.assertEqual(self.provider.money(buyer.id), NO_MONEY)

    def await_no_open_payment(self, event):
        def figures():
            stats = self.node.stats(event)
            return stats["unsettledPayments"], stats["checkoutsOpen"]
        wait_for(lambda: figures() == (0, 0), 20, lambda: f"no payment or checkout is open: {figures()}")


class Deadlines(HostedCase):
    """All buyers begin together, so that their deadlines pass together. No webhooks are sent."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider.habits(readsUnapproved=False)
        short = {"holdTtlSeconds": SHORTEST, "checkoutSeconds": 10}
        cls.challenged = {}
        for dialect in DIALECTS:
            buyer = cls.challenged[dialect] = cls.at_page(dialect, holdTtlSeconds=SHORTEST, admission={"activeTtlSeconds": SHORTEST})
            cls.provider.begin_challenge(buyer.link)
        cls.tab_closed, cls.return_url = {}, {}
        for dialect in DIALECTS:
            buyer = cls.tab_closed[dialect] = cls.at_page(dialect, **short)
            cls.return_url[dialect] = cls.provider.pay(buyer.link, returns=False)
        cls.walked_away = {dialect: cls.at_page(dialect, **short) for dialect in DIALECTS}
        cls.too_late = cls.at_page("stripe", holdTtlSeconds=SHORTEST)
        for buyer in (*cls.tab_closed.values(), *cls.walked_away.values()):
            buyer.outcome()  # by then, all holds and visits have ended too

    def test_scenario_1_a_challenge_outlasts_hold_and_visit(self):
        for dialect, buyer in self.challenged.items():
            with self.subTest(dialect):
                self.assertEqual(buyer.booking()["state"], "PAYING")
                self.assertEqual(Customer(self.node, buyer.event).enter().try_hold({"seats": [buyer.seat]}).status, 409)
                stats = self.node.stats(buyer.event)
                self.assertEqual((stats["unsettledPayments"], stats["checkoutsOpen"]), (0, 1))  # admission steers by the first
                self.provider.pass_challenge(buyer.link)
                self.assert_paid_once(buyer)

    def test_scenario_3_stripe_finds_a_payment_without_return_or_webhook(self):
        self.assert_paid_once(self.tab_closed["stripe"])

    def test_scenarios_3_and_13_toss_confirms_neither_unread_nor_after_the_deadline(self):
        buyer = self.tab_closed["toss"]
        self.assertEqual(buyer.outcome(), "FAILED PAYMENT_TIMED_OUT")
        self.assertEqual(fetch(self.return_url["toss"]).status, 303)
        self.assert_seat_is_sold_to_another(buyer)
        self.assertEqual(self.sent("capture", buyer), [])

    def test_scenario_6_the_buyer_walks_away(self):
        self.provider.await_checkout(self.walked_away["stripe"].id, "EXPIRED")
        for dialect, buyer in self.walked_away.items():
            with self.subTest(dialect):
                self.assertEqual(buyer.outcome(), "FAILED PAYMENT_TIMED_OUT")
                self.await_no_open_payment(buyer.event)
                self.assert_seat_is_sold_to_another(buyer)

    def test_scenario_7_an_authorisation_lands_after_the_seats_were_freed(self):
        buyer = self.too_late
        self.provider.fault("expire", "pay-first")
        buyer.abandon()
        self.assertEqual(buyer.outcome(), "FAILED PAYMENT_ABANDONED")
        self.provider.await_checkout(buyer.id, "VOIDED")
        self.await_no_open_payment(buyer.event)
        self.assert_seat_is_sold_to_another(buyer)
        self.assertEqual(self.sent("capture", buyer), [])


class Faults(HostedCase):
    def tearDown(self):
        self.provider.behave()
        self.provider.remove_webhook_endpoints()

    def deliver(self, dialect, event, *secrets, age=0):
        body, at = json.dumps(event).encode(), int(time.time()) - age
        signatures = (hmac.new(secret.encode(), b"%d.%s" % (at, body), hashlib.sha256).hexdigest() for secret in secrets)
        headers = {"Stripe-Signature": ",".join((f"t={at}", *(f"v1={s}" for s in signatures)))} if secrets else {}
        return self.node.client().request("POST", f"/api/v1/payments/{dialect}/webhook", raw=body, headers=headers)

    @staticmethod
    def stripe_event(metadata, kind="checkout.session.completed", **more):
        return {"id": "evt_1", "object": "event", "type": kind, "livemode": False, **more,
                "data": {"object": {"id": "cs_1", "object": "checkout.session", "status": "complete", "metadata": metadata}}}

    def reads(self, buyer):
        checkout = self.provider.checkout(buyer.id)["id"]
        return sum(checkout in request["target"] for request in self.provider.requests("read"))

    def states_in_feed(self, buyer):
        lines = self.node.ctl("feed", "--type", "reservation").stdout.splitlines()
        facts = (json.loads(line) for line in lines if buyer.id in line)
        return [fact["type"].removeprefix("reservation.") for fact in facts]

    def test_scenario_2_a_declined_card_leaves_the_page_open(self):
        for dialect in DIALECTS:
            with self.subTest(dialect):
                buyer = self.at_page(dialect)
                self.provider.decline(buyer.link)
                self.assertEqual(fetch(f"/api/v1/payments/{dialect}/return/{buyer.id}", self.node).status, 303)
                wait_for(lambda: self.reads(buyer), 20, "Sluice reads the declined payment")
                self.provider.pay(buyer.link)
                self.assert_paid_once(buyer)
                self.assertNotIn("failed", self.states_in_feed(buyer))

    def test_scenario_3_toss_confirms_what_a_read_shows_in_progress(self):
        buyer = self.at_page("toss")
        self.provider.pay(buyer.link, returns=False)
        self.assertEqual(fetch(f"/api/v1/payments/toss/return/{buyer.id}", self.node).status, 303)  # no approval: only a read
        self.assert_paid_once(buyer)

    def test_scenario_4_returns_and_webhooks_come_twice_and_out_of_order(self):
        self.provider.send_webhooks_to(self.node, self.node)
        for dialect in DIALECTS:
            with self.subTest(dialect):
                buyer = self.at_page(dialect)
                self.provider.habits(webhooks="held")
                return_url = self.provider.pay(buyer.link, returns=False)
                self.provider.habits(webhooks="reversed")
                self.assertEqual([fetch(return_url).status for _ in range(2)], [303, 303])
                self.assert_paid_once(buyer)
                self.provider.await_webhooks()
                self.assertEqual(len(self.sent("capture", buyer)), 1)
                self.assertEqual(self.states_in_feed(buyer).count("confirmed"), 1)

    def test_scenario_5_a_second_tab_gets_the_same_link(self):
        for dialect in DIALECTS:
            with self.subTest(dialect):
                buyer = Buyer(self.node, self.sale(dialect))
                first = buyer.ask_for_page().id
                self.assertEqual(buyer.ask_for_page().id, first)
                link = buyer.await_link().link
                self.assertEqual(buyer.open_page().link, link)
                self.assertEqual(self.provider.checkout(first)["url"], link)
                self.provider.pay(link)
                self.assert_paid_once(buyer)

    def test_scenario_6_the_buyer_goes_back_and_keeps_the_hold(self):
        for dialect in DIALECTS:
            with self.subTest(dialect):
                buyer = self.at_page(dialect)
                first = buyer.id
                buyer.abandon()
                self.assertEqual(buyer.outcome(), "FAILED PAYMENT_ABANDONED")
                if dialect == "stripe":
                    self.assertEqual(self.provider.checkout(first)["state"], "EXPIRED")
                else:  # Toss's window stays open, and Sluice does not confirm it
                    self.provider.pay(buyer.link)
                self.provider.pay(buyer.open_page().link)
                self.assert_paid_once(buyer)
                self.assertEqual(self.provider.money(first), NO_MONEY)

    def test_scenario_8_the_node_dies_after_opening_the_page(self):
        buyers = [Buyer(self.node, self.sale(dialect)) for dialect in DIALECTS]
        self.provider.fault("open", "silence", times=len(buyers))
        pages = [self.provider.await_checkout(buyer.ask_for_page().id, "OPEN")["url"] for buyer in buyers]
        self.node.kill()
        self.node.start()
        for buyer, page in zip(buyers, pages):
            with self.subTest(buyer.event):
                self.assertEqual(buyer.await_link().link, page)
                self.assertEqual(self.sent("open", buyer), [f"{buyer.id}-open"] * 2)
                self.provider.pay(page)
                self.assert_paid_once(buyer)

    def test_scenario_9_a_capture_or_its_answer_is_lost(self):
        self.provider.habits(readsUnapproved=False)
        for dialect in DIALECTS:
            for fault in ("lost-answer", "lost-request"):
                with self.subTest(dialect=dialect, fault=fault):
                    buyer = self.at_page(dialect)
                    self.provider.fault("capture", fault, times=2)  # the HTTP client repeats a call on a reused connection once
                    self.provider.pay(buyer.link)
                    self.assert_paid_once(buyer)
                    self.assertEqual(set(self.sent("capture", buyer)), {f"{buyer.id}-capture"})
                    self.provider.behave()
                    self.provider.habits(readsUnapproved=False)

    def test_scenario_10_a_replayed_error_gets_a_new_key(self):
        for dialect in DIALECTS:
            for fault, keys in (("stored-500", 2), ("stored-500-after-effect", 1)):
                with self.subTest(dialect=dialect, fault=fault):
                    buyer = self.at_page(dialect)
                    self.provider.fault("capture", fault)
                    self.provider.pay(buyer.link)
                    self.assert_paid_once(buyer)
                    self.assertEqual(len(set(self.sent("capture", buyer))), keys)

    def test_scenario_11_a_webhook_needs_a_right_and_recent_signature(self):
        buyer = self.at_page("stripe")
        event = self.stripe_event({"sluice_reservation": buyer.id})
        for secrets, age, cause in ((["whsec_other"], 0, "no webhook secret"), ([WEBHOOK_SECRET], 3600, "timestamp"), ([], 0, "missing")):
            self.assertIn(cause, self.assert_problem(self.deliver("stripe", event, *secrets, age=age), 400, "SIGNATURE_INVALID")["detail"])
        wait_for(lambda: "PAYMENT_WEBHOOK_REJECTED" in self.node.ctl("status", "--json").stdout, 20, "status warns of it", 0.2)
        self.assertEqual(self.reads(buyer), 0)
        self.provider.pay(buyer.link, returns=False)
        self.assertEqual(self.deliver("stripe", event, "whsec_other", WEBHOOK_SECRET).status, 200)
        self.assert_paid_once(buyer)

    def test_scenario_12_a_webhook_changes_nothing_unless_a_read_confirms_it(self):
        for event in (self.stripe_event({"cart": "7"}), self.stripe_event({}, "customer.created")):
            self.assertEqual(self.deliver("stripe", event, WEBHOOK_SECRET).status, 200)
        for dialect in DIALECTS:
            with self.subTest(dialect):
                buyer = self.at_page(dialect)
                if dialect == "stripe":
                    lie = self.stripe_event({"sluice_reservation": buyer.id}, api_version="2099-01-01.zucchini")
                else:
                    lie = {"eventType": "PAYMENT_STATUS_CHANGED", "data": {"orderId": buyer.id, "status": "DONE", "totalAmount": PRICE}}
                self.assertEqual(self.deliver(dialect, lie, WEBHOOK_SECRET).status, 200)
                wait_for(lambda: self.reads(buyer), 20, "Sluice reads the payment")
                self.assertEqual((buyer.booking()["state"], self.sent("capture", buyer)), ("PAYING", []))
                self.provider.pay(buyer.link)
                self.assert_paid_once(buyer)

    def test_scenario_13_a_return_from_toss_with_another_amount_or_key_is_not_confirmed(self):
        buyer = self.at_page("toss")
        return_url = self.provider.pay(buyer.link, returns=False)
        path, _, query = return_url.partition("?")
        for wrong in ({"amount": PRICE - 1}, {"paymentKey": "another"}, {"amount": "much"}):
            self.assertEqual(fetch(path + "?" + urllib.parse.urlencode({**dict(urllib.parse.parse_qsl(query)), **wrong})).status, 303)
            self.assertIn("redirectUrl", buyer.booking())  # it goes when a capture begins
        self.assertEqual(self.sent("capture", buyer), [])
        self.assertEqual(fetch(return_url).status, 303)
        self.assert_paid_once(buyer)

    def test_scenario_14_toss_declines_at_confirm(self):
        buyer = self.at_page("toss")
        declined = buyer.id
        self.provider.pay_without_funds(buyer.link)
        self.assertEqual(buyer.outcome(), "FAILED REJECT_CARD_PAYMENT")
        self.assertNotEqual(buyer.open_page().id, declined)
        self.provider.pay(buyer.link)
        self.assert_paid_once(buyer)
        self.assertEqual(self.provider.money(declined), NO_MONEY)

    def test_an_authorisation_of_another_amount_currency_or_mode_is_voided(self):
        for habit in ({"amountOffBy": -1}, {"currency": "usd"}, {"livemode": True}):
            with self.subTest(habit):
                buyer = self.at_page("stripe")
                self.provider.habits(**habit)
                self.provider.pay(buyer.link)
                self.provider.behave()
                self.assertEqual(buyer.outcome(), "FAILED PAYMENT_MISMATCH")
                self.assertEqual(self.provider.checkout(buyer.id)["state"], "VOIDED")
                self.provider.pay(buyer.open_page().link)
                self.assert_paid_once(buyer)

    def test_a_cancellation_refunds_only_what_the_dashboard_left(self):
        for dialect in DIALECTS:
            with self.subTest(dialect):
                buyer = self.at_page(dialect)
                self.provider.pay(buyer.link)
                self.assert_paid_once(buyer)
                self.provider.dashboard_refund(buyer.id, 2000)
                self.provider.fault("refund", "lost-answer")
                self.assertEqual(self.node.client().delete(f"/api/v1/reservations/{buyer.id}", buyer.token).status, 202)
                wait_for(lambda: buyer.booking()["state"] == "REFUNDED", 20, lambda: f"it is refunded: {buyer.booking()}")
                self.assertEqual([refund["amount"] for refund in self.provider.checkout(buyer.id)["refunds"]], [2000, 3000])


if __name__ == "__main__":
    main()
