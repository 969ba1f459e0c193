"""Reconciliation against the sandbox's Stripe and Toss Payments dialects, without any webhook."""
import json
import secrets

from harness import Case, Customer, definition, main, wait_for
from hosted_provider import DIALECTS, HostedProvider
from provider_scenarios_test import Buyer
from readers import facts, warnings

PRICE = 5000


def event_on(account, event, **more):
    return definition(event, payment=account, currency="KRW" if account == "toss" else "EUR", **more)


class HostedCase(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = HostedProvider.start_for(cls)

    @classmethod
    def start_node(cls, name, *options, **settings):
        node = cls.make_node("--reconcile-every", "1s", *options, name=name, provider=cls.provider)
        cls.provider.attach(node, **settings)
        return node.start()

    def buy(self, node, event, *seats):
        buyer = Buyer(node, event, *seats).open_page()
        self.provider.pay(buyer.link)
        self.assertEqual(buyer.outcome(), "CONFIRMED")
        return buyer

    def listed(self, node, event, **body):
        return sorted(m["id"] for m in node.act(event, "reconcile", body)["mismatches"])

    def refund(self, node, reservation, **body):
        answer = node.client(node.key).post(f"/admin/v1/reservations/{reservation}/refunds", {"reason": "goodwill", **body},
                                            key=secrets.token_hex(8))
        self.assertEqual(answer.status, 200, answer)

    def await_refunds(self, node, reservation, *expected):
        def refunds():
            told = node.admin("GET", f"/reservations/{reservation}")
            return tuple((r["source"], r["amount"], r["state"]) for r in told.get("refunds", []))
        wait_for(lambda: refunds() == expected, 40, lambda: f"the refunds are {expected}: {refunds()}", 0.1)


class Running(HostedCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.node = cls.start_node("running")

    def test_scenario_3_a_buyer_pays_and_closes_the_tab(self):
        self.node.put_event(event_on("stripe", "closed-tab"))
        buyer = Buyer(self.node, "closed-tab").open_page()
        self.provider.pay(buyer.link, returns=False)
        self.assertEqual(buyer.outcome(), "CONFIRMED")  # the session itself reads the payment only after five minutes
        self.assertEqual((self.provider.money(buyer.id)["captures"], self.listed(self.node, "closed-tab")), (1, []))

    def test_scenario_19_a_refund_fails_later(self):
        self.node.put_event(event_on("stripe", "late"))
        buyer = self.buy(self.node, "late", "A-1-1")
        self.refund(self.node, buyer.id, allSeats=True)
        self.await_refunds(self.node, buyer.id, ("operator", PRICE, "SUCCEEDED"))
        self.provider.settle_refund(buyer.id, "failed")
        self.await_refunds(self.node, buyer.id, ("operator", PRICE, "FAILED"))
        self.assertEqual(buyer.booking()["state"], "REFUND_FAILED")
        self.assertIn(buyer.id, self.node.ctl("refund", "list", "late", "--owed").stdout)
        self.assertEqual(len(self.provider.checkout(buyer.id)["refunds"]), 1)
        self.node.act("late", "close")
        self.assertIn("still owed to buyers: 50.00 EUR", self.node.ctl("certificate", "late").stdout)

    def test_scenario_20_refunds_in_the_dashboard(self):
        for account in DIALECTS:
            with self.subTest(account):
                event = "dashboard-" + account
                self.node.put_event(event_on(account, event))
                part, whole = (self.buy(self.node, event, seat) for seat in ("A-1-1", "A-1-2"))
                self.provider.dashboard_refund(part.id, 2000)
                self.provider.dashboard_refund(whole.id)
                self.await_refunds(self.node, part.id, ("provider", 2000, "SUCCEEDED"))
                self.await_refunds(self.node, whole.id, ("provider", PRICE, "SUCCEEDED"))
                self.assertEqual(self.listed(self.node, event), [f"NOT_PAID-{whole.id}", f"PROVIDER_REFUND-{part.id}"])
                self.assertEqual(self.node.stats(event)["sold"], 2)
                self.assertEqual(self.listed(self.node, event, repair=True, accept=[f"PROVIDER_REFUND-{part.id}"], reason="goodwill"), [])
                self.assertEqual((whole.booking()["state"], len(self.provider.checkout(whole.id)["refunds"])), ("REFUNDED", 1))
                self.buy(self.node, event, "A-1-2")
                self.node.act(event, "close")
                claims = json.loads(self.node.ctl("--json", "certificate", event).stdout)["claims"]
                self.assertEqual([claims[k] for k in ("sold", "refunded", "refundedAmount", "revenue", "provider")],
                                 [2, 1, PRICE + 2000, 2 * PRICE - 2000, "COMPARED"])

    def test_scenario_20_a_dispute(self):
        self.node.put_event(event_on("stripe", "disputed"))
        buyer = self.buy(self.node, "disputed", "A-1-1")
        self.provider.dispute(buyer.id, "warning_needs_response")
        self.assertEqual((self.listed(self.node, "disputed"), buyer.booking()["dispute"]), ([f"DISPUTED-{buyer.id}"], "INQUIRY"))
        self.provider.dispute(buyer.id)
        wait_for(lambda: buyer.booking().get("dispute") == "OPEN", 40, "the dispute is recorded", 0.1)
        self.assertEqual(self.listed(self.node, "disputed"), [f"DISPUTED-{buyer.id}"])
        self.provider.dispute(buyer.id, "lost")
        self.assertEqual((self.listed(self.node, "disputed"), buyer.booking()["dispute"]), ([f"DISPUTED-{buyer.id}"], "LOST"))
        self.provider.dispute(buyer.id, "won")
        self.assertEqual((self.listed(self.node, "disputed"), buyer.booking()["dispute"]), ([], "WON"))

    def test_a_rate_limited_list_is_resumed(self):
        self.addCleanup(self.provider.behave)
        self.node.put_event(event_on("stripe", "limited"))
        self.provider.fault("list", "429", times=2)
        self.assertEqual(self.node.act("limited", "reconcile")["provider"], "COMPARED")

    def test_warm_up_and_rehearsal_for_every_way_to_pay(self):
        for account in (*DIALECTS, "external"):
            with self.subTest(account):
                event = "ready-" + account
                self.node.put_event(event_on(account, event, sale={"opensAt": "2031-01-01T10:00"}))
                checks = {c["check"]: c["result"] for c in self.node.act(event, "warm-up")["checks"]}
                self.assertEqual((set(checks.values()), "provider" in checks), ({"OK"}, account != "external"), checks)
                before = self.provider.calls("open")
                told = json.loads(self.node.ctl("--json", "event", "rehearse", event, "--people", "5").stdout)
                self.assertEqual((told["ok"], told["sold"], self.provider.calls("open")), (True, 5, before), told)


class Restored(HostedCase):
    def test_a_seat_that_was_refunded_after_the_backup_is_not_refunded_again(self):
        old = self.start_node("refunding")
        for account in DIALECTS:
            old.put_event(event_on(account, account))
        paid = {event: self.buy(old, event, "A-1-1", "A-1-2").id for event in DIALECTS}
        old.admin("POST", "/backups", {})
        for reservation in paid.values():
            self.refund(old, reservation, seats=["A-1-2"])
            wait_for(lambda: self.provider.money(reservation)["net"] == 5000, what="the provider refunds")
        old.kill()

        node = self.start_node("frozen", "--restore", next((old.data / "backups").iterdir()))
        for event, reservation in paid.items():
            told = node.act(event, "reconcile", {"repair": True})
            self.assertEqual(([m["kind"] for m in told["mismatches"]], told["stopped"]), (["PROVIDER_REFUND"], []))
            again = ("refund", "create", reservation, "--seat", "A-1-2", "--reason", "returned", "--yes")
            self.assertIn("frozen", node.ctl(*again).stderr)
            self.assertEqual(node.ctl(*again, "--amount", "0").returncode, 0)
            self.assertEqual((self.provider.money(reservation)["net"], self.listed(node, event)), (5000, []))
            self.refund(node, reservation, allSeats=True)
            wait_for(lambda: self.provider.money(reservation)["net"] == 0, what="the rest is refunded")

    def test_scenario_21_a_restore_with_a_list_that_lags(self):
        old = self.start_node("old")
        for account in DIALECTS:
            old.put_event(event_on(account, account))
        old.admin("POST", "/backups", {})
        old.put_event(event_on("stripe", "later"))
        old.put_event(definition("later-card"))
        self.provider.habits(listLagMs=4000)
        paid = {event: self.buy(old, event, "A-1-1").id for event in (*DIALECTS, "later")}
        paid["later-card"] = Customer(old, "later-card").enter().buy("A-1-1")["reservationId"]
        on_page, authorised = (Buyer(old, "stripe", seat).open_page() for seat in ("A-1-2", "A-1-3"))
        old.kill()
        self.provider.pay(authorised.link, returns=False)

        node = self.start_node("new", "--restore", next((old.data / "backups").iterdir()), list_lag="5s")
        node.put_event(event_on("stripe", "later"))
        node.put_event(definition("later-card"))
        for event in paid:
            self.assert_problem(Customer(node, event).enter().try_hold({"seats": ["A-1-1"]}), 409, "SALE_STOPPED")
            self.assertIn(f"event {event} ", warnings(node))
        for event, reservation in paid.items():
            told = node.act(event, "reconcile", {"repair": True})
            self.assertEqual((told["ok"], told["settled"]), (True, 1), told)
            self.assert_problem(Customer(node, event).enter().try_hold({"seats": ["A-1-1"]}), 409, "SEAT_NOT_AVAILABLE")
            self.assertEqual([(f["data"]["reservationId"], f["data"]["restored"]) for f in facts(node, event=event, type="reservation.confirmed")],
                             [(reservation, True)])
        self.provider.await_checkout(on_page.id, "EXPIRED")
        self.provider.await_checkout(authorised.id, "VOIDED")

        for event, reservation in paid.items():
            with self.subTest(event):
                owner = Customer(node, event).enter()
                node.admin("POST", f"/reservations/{reservation}/assign", {"userId": owner.user, "reason": "the receipt is theirs"})
                self.assertEqual(owner.reservation(reservation)["state"], "CONFIRMED")
                self.refund(node, reservation, allSeats=True)
                owner.await_state(reservation, "REFUNDED")
                self.assertEqual((self.provider.money(reservation)["net"], self.listed(node, event)), (0, []))
        self.buy(node, "stripe", "A-1-3")


class Recreated(Case):
    def test_an_event_that_is_deleted_and_created_again_has_no_lost_sales(self):
        node = self.make_node(provider=self.make_provider().start()).start()
        for _ in range(2):
            node.put_event(definition("show"))
            Customer(node, "show").enter().buy("A-1-1")
            self.assertEqual(node.act("show", "reconcile")["mismatches"], [])
            node.admin("DELETE", "/events/show?force=true")


if __name__ == "__main__":
    main()
