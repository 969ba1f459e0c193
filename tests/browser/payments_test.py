#!/usr/bin/env python3
"""In Chromium, on three nodes: a buyer pays in each of the three ways while the event's leader is killed, and is then refunded
in part. The ledger of the provider or the shop agrees with Sluice to the cent. Exits with 77 without Chromium or Node.js."""
import shutil

import webdriver
from cluster import ClusterCase
from example_shop import ExampleShop
from harness import Customer, definition, free_port, wait_for
from hosted_provider import HostedProvider, url_of
from page_case import OUTPUT, PageSteps, main

SEATS = ("A-1-1", "A-1-2", "A-1-3")


class Payments(ClusterCase, PageSteps):
    TLS = False

    @classmethod
    def make_provider(cls, name="0"):
        provider = HostedProvider(cls.make_folder(name))
        cls.programs.append(provider)
        return provider

    @classmethod
    def make_cluster(cls):
        cluster = super().make_cluster(start=False)
        cls.provider.attach(*cluster.nodes)
        return cluster.start()

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.public = cls.cluster[1]  # stands for the load balancer, so it is never killed
        OUTPUT.mkdir(parents=True, exist_ok=True)
        cls.browser = webdriver.Browser(free_port(), cls.folder / "profile", cls.folder / "chromedriver.log")
        cls.addClassCleanup(cls.browser.close)
        cls.browser.size(360, 740, True)

    def tearDown(self):
        for node in self.cluster.nodes:
            if not node.running:
                node.start()
        self.cluster.await_replicated()

    def kill_leader(self):
        leader = self.cluster.leader_of_event(self.event)
        if leader is self.public:
            leader = self.cluster[2]
            self.cluster.make_lead(leader, self.cluster.homes[self.event])
        leader.kill()
        return leader

    def buy_while_the_leader_dies(self, event):
        """Returns the reservation's id."""
        self.event = event["id"]
        self.cluster.put_event(event)
        self.browser.open(f"{url_of(self.public)}/#/event/{self.event}")
        self.join()
        self.choose(*SEATS)
        self.pay_at_provider()
        killed = self.kill_leader()
        self.browser.click("#pay")
        self.browser.wait_text("Your booking is confirmed", seconds=60)
        wait_for(lambda: f"node {killed.title} cannot be reached" in self.public.ctl("status").stdout, 30,
                 lambda: self.public.ctl("status"), 0.5)
        return self.journey()["reservation"]

    def assert_refund_is_shown(self, amount):
        self.browser.reload()
        self.browser.wait_text(amount, ".refunds")
        self.browser.wait_text("Your booking is confirmed")
        self.assertNotIn("seat 3", self.browser.text(".order:not(.refunds)"))
        self.look(f"cluster-{self.event}")

    def assert_sluice_has(self, reservation, paid, refunded):
        booking = self.public.admin("GET", f"/reservations/{reservation}")
        self.assertEqual((booking["state"], booking["amount"], booking["refundedAmount"]), ("CONFIRMED", paid, refunded))
        wait_for(lambda: self.public.stats(self.event)["revenue"] == paid - refunded, 10, lambda: self.public.stats(self.event))
        self.assertEqual(self.assert_adds_up(self.public, self.event)["confirmed"], 2)

    def through_provider(self, account, currency, price, goodwill, shown):
        """`goodwill`: an amount as the operator types it, and in minor units."""
        reservation = self.buy_while_the_leader_dies(definition(account, price=price, currency=currency, payment=account))
        for what in (("--seat", SEATS[2]), ("--amount", goodwill[0])):
            done = self.public.ctl("refund", "create", reservation, *what, "--reason", "test", "--yes", "--wait", "30")
            self.assertEqual(done.returncode, 0, done)
        refunded = price + goodwill[1]
        self.assertEqual(self.provider.money(reservation),
                         {"captures": 1, "captured": 3 * price, "refunded": refunded, "net": 3 * price - refunded})
        self.assertEqual([c["reference"] for c in self.provider.checkouts() if c["dialect"] == account], [reservation])
        self.assert_sluice_has(reservation, 3 * price, refunded)
        self.assert_refund_is_shown(shown)

        other = Customer(self.public, self.event).enter()
        paying = other.try_pay(other.hold(SEATS[2]), {"method": "redirect"}, wait=20).json
        self.provider.pay(paying["redirectUrl"])
        other.await_state(paying["reservationId"], "CONFIRMED")
        net = sum(c["net"] for c in self.provider.checkouts() if c["dialect"] == account)
        wait_for(lambda: self.public.stats(self.event)["revenue"] == net, 10, lambda: (net, self.public.stats(self.event)))
        report = self.public.act(self.event, "reconcile")
        self.assertEqual((report["ok"], report["provider"], report["mismatches"]), (True, "COMPARED", []), report)

    def test_stripe(self):
        self.through_provider("stripe", "EUR", 4999, ("3.33", 333), "€3.33")

    def test_toss(self):
        self.through_provider("toss", "KRW", 55_000, ("1500", 1500), "₩1,500")

    def test_external_checkout(self):
        key = self.public.admin("POST", "/keys", {"name": "shop", "role": "caller"})["key"]
        shop = ExampleShop(self.make_folder("shop"), key, *self.cluster.nodes)
        self.programs.append(shop)
        shop.start()
        reservation = self.buy_while_the_leader_dies(
            definition("shop", price=4999, payment="external", checkoutUrl=f"http://127.0.0.1:{shop.port}/checkout"))
        [order] = shop.staff().get("/orders").json["orders"]
        for what, once in (({"seats": [SEATS[2]]}, "seat"), ({"amount": 333}, "goodwill")):
            self.assertEqual(shop.staff().post(f"/orders/{order['id']}/refunds", what, key=once).status, 200)
        order = shop.order(order["id"])
        self.assertEqual((order["reservation"], order["captured"], order["refunded"]), (reservation, 14_997, 5332))
        self.assert_sluice_has(reservation, order["captured"], order["refunded"])
        self.assert_refund_is_shown("€3.33")

        second = shop.open_checkout(self.event, Customer(self.public, self.event).enter().hold(SEATS[2]))
        self.assertEqual(shop.press(second, "pay").status, 303)
        wait_for(lambda: self.public.stats(self.event)["revenue"] == 14_997 - 5332 + 4999, 10, lambda: self.public.stats(self.event))


if __name__ == "__main__":
    main(webdriver.missing() or ("" if shutil.which("node") else "node is not installed"))
