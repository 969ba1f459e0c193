"""Payment accounts in real nodes: TLS, a proxy, a revoked key and its rotation, and what operators are told."""
import json
import signal

from cluster import Cluster, partition_of
from gate_test import OwnGate
from harness import Case, Customer, definition, free_port, main, wait_for
from hosted_provider import STRIPE_KEY, HostedProvider, fetch, url_of
from provider_network import ConnectProxy, TlsFront, make_certificates


def findings(node):
    return {f["code"]: f for f in node.client().get("/readyz").json["findings"]}


def await_finding(node, code):
    return wait_for(lambda: findings(node).get(code), 30, lambda: f"{code} is among {findings(node)}", 0.1)


def account_of(node, name):
    return next(a for a in node.admin("GET", "/payment-accounts")["accounts"] if a["name"] == name)


def begin_payment(buyer, hold):
    """The reservation, once it has a link or has failed."""
    began = buyer.try_pay(hold, {"method": "redirect"})
    assert began.status == 202, began

    def decided():
        told = buyer.reservation(began.json["reservationId"])
        return told if "redirectUrl" in told or told["state"] != "PAYING" else None
    return wait_for(decided, 30, "the payment has a link, or has failed", 0.1)


def buy_by_redirect(provider, buyer, hold):
    began = begin_payment(buyer, hold)
    provider.pay(began["redirectUrl"])
    buyer.await_state(began["reservationId"], "CONFIRMED")
    return began["reservationId"]


class BehindGate(Case):
    def test_a_buyer_returns_from_the_provider_through_the_gate(self):
        provider = HostedProvider(self.make_folder("provider"))
        node = self.make_node(provider=provider)
        gate = OwnGate(self.make_folder("gate"), free_port(), node.port)
        self.programs.extend([provider, gate])
        provider.start()
        node.options = provider.flags(url_of(gate) + "/line")
        node.start().put_event(definition("shop", payment="toss", currency="KRW"))
        gate.start()
        buyer = Customer(node, "shop").enter()
        began = begin_payment(buyer, buyer.hold("A-1-1"))
        back = fetch(provider.pay(began["redirectUrl"], returns=False))
        self.assertRegex(back.headers["Location"], "^" + url_of(gate) + "/line/.*#/return/shop")
        buyer.await_state(began["reservationId"], "CONFIRMED")

    def test_a_login_is_refused(self):
        gate, login = "https://shop.example/line", "campus,issuer=http://localhost:1,client-id=sluice"
        for name, site, more, why in (("buyers", gate, "", "a login does not work behind a gate"),
                                      ("staff", "https://line", f",console-url={gate}", "a gate does not serve the console")):
            node = self.make_node("--public-url", site, "--login", login + more, name=name)
            node.start(wait=False)
            wait_for(lambda: not node.running, 20, "the node exits")
            self.assertIn(why, node.log_text())


class OverTls(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = provider = HostedProvider(cls.make_folder("0"))
        folder = cls.make_folder("tls")
        make_certificates(folder)
        cls.direct, cls.tunnelled, cls.untrusted = fronts = [TlsFront(provider, folder) for _ in range(3)]
        cls.proxy = ConnectProxy(cls.tunnelled, "sluice:50%:hidden")
        cls.programs.extend([provider, *fronts, cls.proxy])
        provider.options = ("--public-url", cls.direct.url)  # Sluice shows no link to plain HTTP at another address
        provider.start()
        (folder / "login").write_text("sluice:50%:hidden\n")
        cls.node = cls.make_node(provider=provider)
        key, ca = provider.secret_files["stripe"], folder / "ca.crt"
        (folder / "sluiced.toml").write_text(f"""
            public-url = "{url_of(cls.node)}"
            outbound-proxy = "{cls.proxy.url}"
            outbound-proxy-login-file = "{folder / 'login'}"
            [payment.cards]
            provider = "sluice"
            url = "{cls.direct.url}"
            ca-file = "{ca}"
            proxy = "none"
            [payment.tunnelled]
            provider = "stripe"
            url = "{cls.tunnelled.url}"
            secret-file = "{key}"
            webhook-secret-file = "{provider.secret_files['webhook']}"
            ca-file = "{ca}"
            [payment.forbidden]
            provider = "stripe"
            url = "{cls.direct.url}"
            secret-file = "{key}"
            ca-file = "{ca}"
            [payment.untrusted]
            provider = "stripe"
            url = "{cls.untrusted.url}"
            secret-file = "{key}"
            proxy = "none"
            """)
        cls.node.options = ("--config", folder / "sluiced.toml")
        cls.node.start()

    def check(self, account, exit_code):
        done = self.node.ctl("payment", "check", account)
        self.assertEqual(done.returncode, exit_code, done)
        return done.stdout

    def test_card_payments_share_connections_to_a_provider_with_a_private_ca(self):
        self.assertIn("connected with verified TLS", self.check("cards", 0))
        self.node.put_event(definition("cards", payment="cards"))
        before = len(self.direct.handshakes)
        for seat in range(1, 9):
            Customer(self.node, "cards").enter().buy(f"A-1-{seat}")
        self.assertEqual(self.provider.totals()["captured"], {"count": 8, "amounts": {"EUR": 40_000}})
        self.assertLess(len(self.direct.handshakes) - before, 16, "8 authorisations and 8 captures")

    def test_a_payment_goes_through_the_proxy_which_sees_no_key(self):
        told = self.check("tunnelled", 0)
        self.assertIn(f"through the proxy {self.proxy.url}", told)
        self.assertIn(f"{url_of(self.node)}/api/v1/payments/tunnelled/webhook", told)
        self.node.put_event(definition("tunnel", payment="tunnelled"))
        buyer = Customer(self.node, "tunnel").enter()
        reservation = buy_by_redirect(self.provider, buyer, buyer.hold("A-1-1"))
        self.assertEqual(self.provider.money(reservation)["net"], 5000)
        self.assertGreaterEqual(len(self.proxy.heads), len(self.tunnelled.handshakes))
        self.assertNotIn(STRIPE_KEY, "".join(self.proxy.heads))
        shown = told + self.node.log_text() + self.node.ctl("payment", "list").stdout + self.node.ctl("cluster", "status").stdout
        self.assertNotRegex(shown, f"{STRIPE_KEY}|hidden|whsec_")

    def test_a_proxy_that_refuses_the_tunnel_is_named(self):
        self.assertRegex(self.check("forbidden", 1), r"failed +connection: the proxy .* 403")

    def test_nothing_is_sent_to_a_server_with_an_untrusted_certificate(self):
        self.assertRegex(self.check("untrusted", 1), r"certificate is not trusted.*\n.*set ca-file")
        self.node.put_event(definition("wary", payment="untrusted"))
        self.assertIn("payment account untrusted", await_finding(self.node, "PROVIDER_UNREACHABLE")["message"])
        self.assertIn("certificate", self.node.ctl("cluster", "status").stdout)
        self.assertEqual(self.node.metric('sluice_payment_account_unreachable{account="untrusted"}'), 1)
        self.assertEqual(self.node.metric("sluice_payment_provider_away"), 0)
        self.assertEqual(self.untrusted.handshakes, [])

    def test_a_rejected_webhook_is_a_warning(self):
        answer = self.node.client().post("/api/v1/payments/tunnelled/webhook", {"id": "evt_1"})
        self.assert_problem(answer, 400, "SIGNATURE_INVALID")
        await_finding(self.node, "PAYMENT_WEBHOOK_REJECTED")
        self.assertIn("this node rejected one", self.check("tunnelled", 0))

    def test_scenario_17_event_check_asks_the_node_about_the_account(self):
        file = self.folder / "event.json"
        file.write_text(json.dumps(definition("cheap", price=20, payment="tunnelled")))
        done = self.node.ctl("event", "check", str(file))
        self.assertEqual(done.returncode, 0, done)
        self.assertIn("/categories/0/price would be refused by the payment account tunnelled", done.stderr)
        self.assertIn("is more than the 400 purchases a minute", done.stderr)

    def test_an_event_without_its_account_is_reported_until_it_is_corrected(self):
        self.assertIn("did you mean 'cards'", str(self.node.put_event(definition("typo", payment="card"))["warnings"]))
        self.assertIn("event typo", await_finding(self.node, "PAYMENT_ACCOUNT_MISSING")["message"])
        self.assertIn("no such payment account", self.node.ctl("payment", "check", "card").stderr)
        self.node.put_event(definition("typo"))
        wait_for(lambda: "PAYMENT_ACCOUNT_MISSING" not in findings(self.node), 20, "the finding ends")
        wait_for(lambda: self.node.client().get("/api/v1/events/typo").json["payment"]["test"], 20, "the sandbox is recognised")


class RefusedCalls(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = HostedProvider.start_for(cls)
        cls.node = cls.make_node(provider=cls.provider)
        cls.provider.attach(cls.node)
        cls.node.start()

    def tearDown(self):
        self.provider.behave()
        super().tearDown()

    def buy(self, event, *seats):
        buyer = Customer(self.node, event).enter()
        return buy_by_redirect(self.provider, buyer, buyer.hold(*seats))

    def refund(self, reservation, *options):
        return self.node.ctl("refund", "create", reservation, *options, "--reason", "returned", "--yes")

    def await_refunded(self, reservation, amount):
        wait_for(lambda: self.provider.money(reservation)["refunded"] == amount, 60, "the refund is paid", 0.1)

    def test_an_account_with_managed_payments_takes_payments(self):
        self.provider.habits(managedPayments=True)
        self.node.put_event(definition("managed", payment="stripe"))
        self.buy("managed", "A-1-1")

    def test_a_refused_page_is_explained_until_a_check_passes(self):
        self.node.put_event(definition("inactive", payment="stripe"))
        self.provider.fault("open", "rejected", 100)
        buyer = Customer(self.node, "inactive").enter()
        self.assertEqual(begin_payment(buyer, buyer.hold("A-1-1"))["reason"], "PAYMENT_UNAVAILABLE")
        self.assertIn("new payments", await_finding(self.node, "PAYMENT_CALLS_REFUSED")["message"])
        self.assertEqual(account_of(self.node, "stripe")["state"], "CALLS_REFUSED")
        for command in (("status",), ("cluster", "status")):
            self.assertIn("until it is activated", self.node.ctl(*command).stdout)
        for account, reason in (("stripe", "until it is activated"), ("toss", "is not registered")):
            checked = self.node.ctl("payment", "check", account)
            self.assertEqual(checked.returncode, 1, checked)
            self.assertRegex(checked.stdout, f"failed +page: .*{reason}")

        self.provider.behave()
        for account, state in (("stripe", "EXPIRED"), ("toss", "OPEN")):
            checked = self.node.ctl("payment", "check", account)
            self.assertEqual(checked.returncode, 0, checked)
            self.assertEqual(self.provider.checkouts()[-1]["state"], state)
        wait_for(lambda: not findings(self.node), 30, lambda: f"nothing is wrong any more: {findings(self.node)}")
        self.assertEqual(self.node.act("inactive", "reconcile")["mismatches"], [])

    def test_a_key_that_may_not_refund_still_sells(self):
        self.node.put_event(definition("restricted", payment="stripe"))
        reservation = self.buy("restricted", "A-1-1")
        self.provider.fault("refund", "forbidden", 1000)
        self.refund(reservation, "--all-seats")
        self.assertIn("refunds", await_finding(self.node, "PAYMENT_CALLS_REFUSED")["message"])
        self.assertNotIn("PAYMENT_KEY_REFUSED", findings(self.node))
        self.assertGreater(self.node.stats("restricted")["usersPerMinute"], 1)
        self.buy("restricted", "A-1-2")
        self.provider.behave()
        self.await_refunded(reservation, 5000)
        wait_for(lambda: not findings(self.node), 30, lambda: f"nothing is wrong any more: {findings(self.node)}")

    def test_a_refund_that_toss_defers_is_paid_once(self):
        self.node.put_event(definition("deferred", payment="toss", currency="KRW"))
        reservation = self.buy("deferred", "A-1-1", "A-1-2")
        self.provider.fault("refund", "try-later")
        self.refund(reservation, "--all-seats")
        wait_for(lambda: self.node.admin("GET", f"/reservations/{reservation}")["refunds"][0]["state"] == "SUCCEEDED", 60,
                 "the refund succeeds", 0.1)
        self.assertEqual(self.provider.money(reservation)["refunded"], 10000)


class Rotation(Case):
    def test_scenario_16_the_key_is_revoked_in_mid_sale(self):
        provider = HostedProvider.start_for(type(self))
        node = self.make_node(provider=provider)
        provider.attach(node)
        node.start().put_event(definition("sale", payment="stripe"))
        buyer = Customer(node, "sale").enter()
        buy_by_redirect(provider, buyer, buyer.hold("A-1-1"))
        buyer = Customer(node, "sale").enter()
        hold = buyer.hold("A-1-2")

        provider.habits(revokedKey=STRIPE_KEY)
        refused = begin_payment(buyer, hold)
        self.assertEqual((refused["state"], refused["reason"]), ("FAILED", "PAYMENT_UNAVAILABLE"))
        await_finding(node, "PAYMENT_KEY_REFUSED")
        wait_for(lambda: node.stats("sale")["usersPerMinute"] == 1, 30, lambda: f"admission pauses: {node.stats('sale')}")
        for command in (("status",), ("cluster", "status"), ("payment", "list"), ("payment", "check", "stripe")):
            told = node.ctl(*command).stdout
            self.assertIn("key refused", told)
            self.assertNotRegex(told, "unreachable|has not answered")
        for _ in range(10):  # more often than a card may be declined
            self.assertEqual(begin_payment(buyer, hold)["reason"], "PAYMENT_UNAVAILABLE")

        file = provider.secret_files["stripe"]
        file.write_text("pk_test_wrong\n")
        node.process.send_signal(signal.SIGHUP)
        await_finding(node, "PAYMENT_SECRET_NOT_LOADED")
        self.assertIn("publishable key", node.ctl("payment", "check", "stripe").stdout)

        file.write_text("\ufeffsk_test_rotated\r\n", encoding="utf-8")
        node.process.send_signal(signal.SIGHUP)
        wait_for(lambda: not findings(node), 30, lambda: f"nothing is wrong any more: {findings(node)}")
        buy_by_redirect(provider, buyer, hold)
        wait_for(lambda: node.stats("sale")["usersPerMinute"] > 1, 30, "admission resumes")
        late = Customer(node, "sale").enter()
        buy_by_redirect(provider, late, late.hold("A-1-3"))
        self.assertEqual(provider.money(), {"captures": 3, "captured": 15_000, "refunded": 0, "net": 15_000})

        # The node notices a changed file by itself too, but logs an unchanged one only on request.
        reloads = node.log_text().count("payments.secrets-reloaded account=toss")
        node.process.send_signal(signal.SIGHUP)
        wait_for(lambda: node.log_text().count("payments.secrets-reloaded account=toss") > reloads, 20, "SIGHUP reloads")
        self.assertNotRegex(node.log_text(), "sk_test_[a-z]")

    def test_a_rotation_that_is_half_done_does_not_stop_the_sale(self):
        provider = HostedProvider.start_for(type(self), "half")
        cluster = Cluster(self.make_folder("cluster"), provider, 3, tls=False)
        self.programs.extend(cluster.nodes)
        for node in cluster.nodes:
            node.secret_file = self.folder / f"{node.title}.secret"
            node.secret_file.write_text(STRIPE_KEY)
            node.options = ("--public-url", url_of(cluster[1]), *provider.account("stripe", secret_file=node.secret_file))
        cluster.start()
        cluster.put_event(definition("sale", payment="stripe"))
        rotated, stale = cluster[1], cluster[3]
        cluster.make_lead(stale, partition_of(1))

        rotated.secret_file.write_text("sk_test_rotated")
        rotated.process.send_signal(signal.SIGHUP)
        wait_for(lambda: account_of(rotated, "stripe")["keyFingerprint"] != account_of(stale, "stripe")["keyFingerprint"], 20, "a new key")
        buyer = Customer(rotated, "sale").enter()
        buy_by_redirect(provider, buyer, buyer.hold("A-1-1"))
        self.assertTrue(all(node.is_ready() for node in cluster.nodes))

        provider.habits(revokedKey=STRIPE_KEY)
        buyer = Customer(rotated, "sale").enter()
        hold = buyer.hold("A-1-2")
        self.assertEqual(begin_payment(buyer, hold)["reason"], "PAYMENT_UNAVAILABLE")
        wait_for(lambda: {p["leader"] for p in rotated.describe()["partitions"]} == {rotated.id}, 60, "the node with the new key leads")
        self.assertIn(f"key refused on node {stale.title}", rotated.ctl("cluster", "status").stdout)
        buy_by_redirect(provider, buyer, hold)
        self.assertEqual(provider.money()["net"], 10_000)


if __name__ == "__main__":
    main()
