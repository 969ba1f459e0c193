"""Refunds, money owed and the cancellation of an event, as an operator does them with sluicectl, against the sandbox provider."""
import collections
import concurrent.futures
import json
import os
import pty
import subprocess
import unittest

from harness import Case, Customer, definition, main, wait_for
from hosted_provider import HostedProvider
from programs import PROGRAMS
from readers import facts, letters, metrics
from released import LEVEL_4


class RefundCase(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = HostedProvider.start_for(cls)
        cls.node = cls.make_node(provider=cls.provider)

    def ctl(self, *arguments, expect=0):
        done = self.node.ctl(*arguments)
        self.assertEqual(done.returncode, expect, done)
        return done.stdout + done.stderr

    def question_of(self, *arguments):
        """What the command asks on a terminal, where it is answered with no."""
        leader, follower = pty.openpty()
        self.addCleanup(os.close, leader)
        self.addCleanup(os.close, follower)
        os.write(leader, b"no\n")
        command = [PROGRAMS / "sluicectl", "--url", f"http://127.0.0.1:{self.node.port}", "--key-file", self.node.data / "admin.key"]
        self.assertEqual(subprocess.run([*command, *arguments], stdin=follower, stderr=follower, timeout=60).returncode, 1)
        text = b""
        while b"nothing was done" not in text:
            text += os.read(leader, 4096)
        return text.decode()

    def refund(self, reservation, *arguments, expect=0):
        return self.ctl("refund", "create", reservation, *arguments, "--reason", "Ann is ill", "--yes", "--wait", "60", expect=expect)

    def shown(self, reservation):
        return self.node.admin("GET", "/reservations/" + reservation)

    def notices(self, event):
        return [f["notice"]["subject"].split(":")[0] for f in facts(self.node, event=event, type="notice")]

    def audit(self, event):
        return [(r["what"], r["by"], r.get("reason")) for r in self.node.admin("GET", f"/events/{event}/audit")["records"] if "reservationId" in r]

    def assert_agrees(self, event):
        self.assert_adds_up(self.node, event)
        told = self.node.act(event, "reconcile")
        self.assertEqual((told["ok"], told["provider"], told["mismatches"]), (True, "COMPARED", []), told)


class Refunds(RefundCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider.attach(cls.node)
        cls.node.start()

    def setUp(self):
        self.addCleanup(self.provider.behave)

    def buy_by_redirect(self, event, *seats):
        buyer = Customer(self.node, event).enter()
        begun = buyer.try_pay(buyer.hold(*seats), {"method": "redirect"}, wait=20).json
        self.provider.pay(begun["redirectUrl"])
        return buyer.await_state(begun["reservationId"], "CONFIRMED")["reservationId"]

    def test_scenario_18_two_of_four_seats_are_refunded_one_after_the_other(self):
        for account, currency in (("stripe", "EUR"), ("toss", "KRW")):
            with self.subTest(account):
                self.node.put_event(definition(account, payment=account, currency=currency, notices="en"))
                booking = self.buy_by_redirect(account, "A-1-1", "A-1-2", "A-1-3", "A-1-4")
                self.assertIn(f"refund {booking}-1_", self.refund(booking, "--seat", "A-1-2", "--idempotency-key", "first"))
                self.assertIn("is SUCCEEDED", self.refund(booking, "--seat", "A-1-3"))
                self.assertIn(f"refund {booking}-1_", self.refund(booking, "--seat", "A-1-2", "--idempotency-key", "first"))

                shown = self.shown(booking)
                self.assertEqual((shown["state"], [s["id"] for s in shown["seats"]]), ("CONFIRMED", ["A-1-1", "A-1-4"]))
                self.assertEqual([r["amount"] for r in self.provider.checkout(booking)["refunds"]], [5000, 5000])
                self.assertEqual(self.notices(account), ["Your booking is confirmed"] + ["Part of your booking is refunded"] * 2)
                self.assertEqual(self.audit(account), [("refund", "admin", "Ann is ill")] * 2)
                self.assertIn(booking, self.ctl("reservations", account, "--ref", shown["providerPaymentId"]))
                self.assertIn("Europe/Berlin", self.ctl("reservation", "show", booking))
                self.buy_by_redirect(account, "A-1-2", "A-1-3")
                self.assert_agrees(account)
                self.assertEqual(self.node.stats(account)["revenue"], 20_000)

    def test_scenario_19_a_refund_that_is_refused_for_good_is_listed_as_money_owed(self):
        self.node.put_event(definition("owed", payment="stripe", notices="en"))
        booking = self.buy_by_redirect("owed", "A-1-1")
        self.provider.habits(refunds="refuse")
        calls = self.provider.calls("refund")["calls"]
        self.assertIn("the money is owed", self.refund(booking, expect=1))
        self.assertEqual(self.shown(booking)["state"], "REFUND_FAILED")
        listed = wait_for(lambda: letters(self.node, event="owed"), 20, "the refund is listed")
        self.assertEqual([(x["id"], x["type"], x["state"]) for x in listed], [(booking + "-1", "payment.refund", "DEAD")])
        self.assertIn("money owed: 50.00 EUR", self.ctl("refund", "list", "owed", "--owed"))
        self.assertIn('sluice_refunds_failed{event="owed"} 1', metrics(self.node))
        self.assertIn("cannot be discarded", self.ctl("deadletter", "discard", booking + "-1", expect=1))
        self.assertEqual(listed[0]["refund"], {"number": 1, "state": "FAILED", "amount": 5000, "currency": "EUR"})
        self.assertIn("retried: 0", self.ctl("deadletter", "retry", "--event", "owed"))
        self.assertIn("refund retry", self.ctl("deadletter", "retry", booking + "-1", expect=1))
        self.assertRegex(self.question_of("refund", "retry", booking + "-1", "--reason", "x"), "50.00 EUR.*twice.*cannot be undone")
        self.assertIn("cannot be retried", self.question_of("refund", "resolve", booking + "-1", "--reason", "x"))
        self.assertRegex(self.question_of("deadletter", "discard", "--all"), "not delivered.*cannot be undone")
        self.assertRegex(self.question_of("webhook", "delete", "shop"), "dead letters.*cannot be undone")
        self.assertRegex(self.question_of("consumer", "rewind", "shop", "--from", "now"), "sent again.*skipped")
        self.assertRegex(self.question_of("reconcile", "owed", "--repair"), "stop being valid.*cannot be undone")
        self.assertRegex(self.question_of("key", "delete", "admin"), "is refused.*cannot be undone")
        self.assertRegex(self.question_of("cluster", "renew-keys"), "(?s)revokes .* tokens.*cannot be undone")
        self.assertRegex(self.question_of("event", "delete", "owed"), "(?s)Nobody is refunded.*Notices .* are dropped")
        self.assertEqual(self.provider.calls("refund")["calls"], calls + 1)

        self.provider.behave()
        self.assertIn("is SUCCEEDED", self.ctl("refund", "retry", booking + "-1", "--reason", "new card", "--yes", "--wait", "60"))
        self.assertEqual((self.shown(booking)["state"], self.provider.money(booking)["net"]), ("REFUNDED", 0))
        self.assertEqual(letters(self.node, event="owed"), [])
        self.assertEqual(self.notices("owed"), ["Your booking is confirmed", "Your refund did not go through", "Your booking is refunded"])
        self.assertIn(("refund resolved", "admin", "new card"), self.audit("owed"))
        self.buy_by_redirect("owed", "A-1-1")
        self.assert_agrees("owed")

    def test_scenario_19_a_refund_that_fails_later_is_owed_until_it_is_resolved(self):
        self.node.put_event(definition("late", payment="stripe"))
        booking = self.buy_by_redirect("late", "A-1-1")
        self.refund(booking, "--amount", "19.50")
        self.provider.settle_refund(booking, "failed")
        self.node.act("late", "reconcile")
        wait_for(lambda: self.node.stats("late")["moneyOwed"] == 1950, 40, "the money is owed", 0.2)
        self.assertIn("is RESOLVED", self.ctl("refund", "resolve", booking + "-1", "--reason", "bank transfer", "--yes"))
        self.assertIn("no money is owed", self.ctl("refund", "list", "late", "--owed"))
        self.assertEqual(self.shown(booking)["refundableAmount"], 3050)
        self.buy_by_redirect("late", "A-1-2")
        self.assert_agrees("late")

    def test_a_cancelled_date_reports_the_refunds_of_its_moved_bookings(self):
        for habit, state, code in (("refuse", "FAILED", 1), ("pending", "PENDING", 0)):
            self.provider.behave()
            for date in ("fri", "sat"):
                self.node.put_event(definition(f"{date}-{habit}", payment="stripe"))
            original = self.buy_by_redirect(f"fri-{habit}", "A-1-1")
            self.ctl("reservation", "create", f"sat-{habit}", "--items", "A-1-1", "--replaces", original, "--yes")
            wait_for(lambda: self.shown(original)["state"] != "CONFIRMED", 20, "the value has moved")
            self.provider.habits(refunds=habit)
            self.assertIn(f"50.00 EUR is {state} at its original payment; see: sluicectl reservation show {original}",
                          self.ctl("event", "cancel", f"sat-{habit}", "--reason", "storm", "--yes", expect=code))

    def test_a_refund_in_the_dashboard_waits_for_its_purpose_and_open_money_keeps_the_date(self):
        self.node.put_event(definition("open", payment="stripe", notices="en"))
        ann, bob = (self.buy_by_redirect("open", *seats) for seats in (("A-1-1", "A-1-2", "A-1-3"), ("A-1-4",)))
        for _ in range(12):  # more than a charge embeds
            self.provider.dashboard_refund(ann, 100)
        self.assertIn("12.00 EUR is not sent yet", self.refund(ann, "--seat", "A-1-1", expect=1))
        self.assertEqual(self.provider.money(ann)["net"], 10_000)
        waiting = next(r["id"] for r in self.shown(ann)["refunds"] if r.get("waiting"))
        self.assertIn("assigned to refund", self.ctl("refund", "assign", ann, "--to", waiting, "--reason", "asked", "--yes"))
        self.assertIn("no money is open", self.ctl("report", "open", "open"))

        self.provider.habits(refunds="pending")
        self.assertIn("waiting for the provider: 2", self.ctl("event", "cancel", "open", "--reason", "storm", "--yes"))
        self.assertIn("money is open", self.ctl("event", "delete", "open", "--yes", expect=1))
        self.provider.behave()
        self.provider.settle_refund(ann, "succeeded")
        self.provider.settle_refund(bob, "failed")
        self.node.act("open", "reconcile")
        wait_for(lambda: self.node.stats("open")["moneyOwed"] == 5000, 40, "the late failure", 0.2)
        self.assertIn("sent again: 1", self.ctl("refund", "retry-all", "open", "--reason", "topped up", "--yes"))
        wait_for(lambda: "no money is open" in self.ctl("report", "open", "open"), 20, "the retry", 0.2)
        self.assertEqual([self.provider.money(booking)["net"] for booking in (ann, bob)], [0, 0])

    def test_places_and_amounts_are_refunded_up_to_what_is_left(self):
        self.node.put_event(definition("club", rows=0, area=10))
        ann = Customer(self.node, "club").enter()
        booking = ann.await_state(ann.pay(ann.hold_area("floor", 3)), "CONFIRMED")["reservationId"]
        self.assertIn("needs confirmation", self.ctl("refund", "create", booking, "--reason", "ill", expect=2))
        self.assertRegex(self.question_of("refund", "create", booking, "--reason", "ill"), r"(?s)is cancelled.*refunds +150.00 EUR")
        self.assertRegex(self.question_of("refund", "create", booking, "--area", "floor", "--quantity", "2", "--reason", "ill"), r"refunds +100.00 EUR")
        for places, cause in ((("--seat", "A-1-1"), "has no seat A-1-1"), (("--area", "floor", "--quantity", "4"), "does not have")):
            self.assertIn(cause, self.ctl("refund", "create", booking, *places, "--reason", "ill", expect=1))
        for amount in ("19.505", "-5", "19.50 USD", ""):
            self.assertIn("written like 19.50", self.refund(booking, "--amount", amount, expect=2))
        self.assertIn("REFUND_TOO_LARGE", self.refund(booking, "--amount", "150.01", expect=1))
        self.refund(booking, "--area", "floor", "--quantity", "1")
        self.refund(booking, "--area", "floor", "--quantity", "1", "--amount", "19.50")
        self.assertEqual((self.assert_adds_up(self.node, "club")["confirmed"], self.provider.money(booking)["net"]), (1, 8050))
        self.assertIn("of 50.00 EUR is SUCCEEDED", self.refund(booking))
        self.assertIn("30.50 EUR was kept", self.refund(booking, expect=1))
        self.refund(booking, "--amount", "30.50")
        self.assertEqual(self.provider.money(booking)["net"], 0)
        self.assert_agrees("club")


class CancelledEvent(RefundCase):
    BOOKINGS = 300

    def test_every_booking_is_refunded_once_although_the_node_is_killed(self):
        self.node.start()
        self.node.put_event(definition("storm", rows=15, seats=20, price=1999, notices="en"))

        def buy(n):
            return Customer(self.node, "storm", f"u{n}").enter().buy(f"A-{n // 20 + 1}-{n % 20 + 1}")["reservationId"]
        with concurrent.futures.ThreadPoolExecutor(20) as pool:
            bookings = list(pool.map(buy, range(self.BOOKINGS)))
        self.refund(bookings[0], "--amount", "0.99")
        self.assertIn("needs confirmation", self.ctl("event", "cancel", "storm", "--reason", "storm", expect=2))

        self.provider.control(delayMs=300)
        self.assertIn("cancelling", self.ctl("event", "cancel", "storm", "--reason", "storm warning", "--yes", "--no-wait"))
        wait_for(lambda: self.provider.money()["refunded"] > 99, 60, "the first refunds are paid")
        self.node.kill()
        self.assertGreater(self.provider.money()["net"], 0)
        self.provider.behave()
        self.node.start()

        stats = json.loads(self.ctl("--json", "event", "cancel", "storm").splitlines()[-1])
        self.assertEqual((stats["cancellation"]["finished"], stats["sold"], stats["revenue"], stats["moneyOwed"]), (True, 0, 0, 0))
        total = self.BOOKINGS * 1999
        self.assertEqual(self.provider.money(), {"captures": self.BOOKINGS, "captured": total, "refunded": total, "net": 0})
        refunds = [row["refund"] for row in self.node.admin("GET", "/events/storm/refunds?limit=1000")["refunds"]]
        self.assertEqual((sum(r["amount"] for r in refunds), {r["state"] for r in refunds}), (total, {"SUCCEEDED"}))
        told = collections.Counter(self.notices("storm"))
        del told["It is your turn"]
        self.assertEqual(told, {"Your booking is confirmed": self.BOOKINGS, "You are getting a refund": 1, "The event is cancelled": self.BOOKINGS})
        audit = self.node.admin("GET", "/events/storm/audit")["records"]
        self.assertEqual([(r["by"], r["detail"]) for r in audit if r["what"] == "cancelled"], [("admin", "storm warning")])
        self.assert_agrees("storm")
        self.node.put_event(definition("next"))
        Customer(self.node, "next").enter().buy("A-1-1")


@unittest.skipIf(LEVEL_4.missing, LEVEL_4.missing)
class OlderReservations(RefundCase):
    def test_bookings_of_version_0_2_are_refunded(self):
        self.node.build = LEVEL_4.programs
        self.node.start()
        self.node.put_event(definition("old"))
        first = Customer(self.node, "old", "ann").enter().buy("A-1-1", "A-1-2")["reservationId"]
        Customer(self.node, "old", "bob").enter().buy("A-2-1")
        self.assertEqual(self.node.stop(), 0)
        self.node.build = PROGRAMS
        self.node.start()

        self.refund(first, "--seat", "A-1-2")
        self.assertEqual((self.shown(first)["userId"], self.provider.money(first)["net"]), ("ann", 5000))
        self.assertIn("2 of 2 seats and places returned", self.ctl("event", "cancel", "old", "--reason", "storm", "--yes"))
        self.assertEqual(self.provider.money()["net"], 0)
        self.assert_agrees("old")


if __name__ == "__main__":
    main()
