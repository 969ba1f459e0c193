"""Five failures during a sale, on real processes."""
import http.server
import json
import secrets
import socket
import subprocess
import threading

from cluster import ClusterCase, partition_of
from harness import PROGRAMS, Case, Client, Customer, definition, main, wait_for
from readers import SECRET, Member, Receiver, act_when_led, ask, facts, letters, metrics, warnings


def status_of(node, event, seat):
    return next(s["status"] for s in node.client().get(f"/api/v1/events/{event}/blocks/A").json["seats"] if s["id"] == seat)


class Leader(ClusterCase):
    def test_1_the_leader_dies_between_hold_and_answer(self):
        self.cluster.put_event(definition("show"))
        leader = self.cluster.leader_of_event("show")
        other = self.cluster.any(but=leader)
        ann = Customer(other, "show").enter()
        body = json.dumps({"seats": ["A-1-1"]})
        with socket.create_connection((leader.host, leader.port)) as unanswered:
            unanswered.sendall((f"POST {ann.base}/holds HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer {ann.admission}\r\nIdempotency-Key: once\r\n"
                                f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}").encode())
            wait_for(lambda: status_of(other, "show", "A-1-1") == "HELD", 20, "the hold is made")
            leader.kill()
        again = wait_for(lambda: (a := ann.try_hold(json.loads(body), "once")).status != 503 and a, 30, "an answer")
        self.assertEqual([f["data"]["holdId"] for f in facts(other, type="hold.made")], [again.json["holdId"]])
        warm = wait_for(lambda: (told := act_when_led(other, "show", "warm-up"))["ok"] and told, 30, "a node that leads nothing blocks no warm-up")
        self.assertIn((f"node {leader.title}", "WARNING"), [(c["check"], c["result"]) for c in warm["checks"]])


class Editor(http.server.ThreadingHTTPServer):
    """Stands before the provider, and changes what it says of some payments."""

    lags = False  # its list
    refusals = {}  # by a part of the path: the status to answer with instead, without a body

    class Relay(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            body = self.rfile.read(int(self.headers.get("Content-Length", 0))) or None
            for path, status in self.server.refusals.items():
                if path in self.path:
                    self.send_response(status)
                    return self.end_headers()
            answer = Client(self.server.provider.port).request(self.command, self.path, headers=dict(self.headers), raw=body)
            told = answer.json
            for payment in told.get("payments", [told]):
                payment.update(self.server.edits.get(payment.get("reference"), {}))
                if "payments" in told and self.server.lags:
                    payment["state"] = "AUTHORISED"
            self.send_response(answer.status)
            self.end_headers()
            self.wfile.write(json.dumps(told).encode())

        do_POST = do_GET

        def log_message(self, *_):
            pass

    def __init__(self, provider):
        super().__init__(("127.0.0.1", 0), self.Relay)
        self.provider, self.edits, self.port = provider, {}, self.server_address[1]
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def end(self):
        self.shutdown()
        self.server_close()


class Money(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.receiver = Receiver()
        cls.programs.append(cls.receiver)

    def start(self, name, *options, provider=None):
        return self.make_node("--webhook-allow", "127.0.0.1", *options, name=name, provider=provider or self.provider).start()

    def kinds(self, node):
        return sorted(m["kind"] for m in node.act("show", "reconcile")["mismatches"])

    def test_2_confirming_keeps_failing(self):
        editor = Editor(self.provider)
        editor.refusals = {"/capture": 503}  # after a stored 500, Sluice would give the payment up instead
        self.programs.append(editor)
        node = self.start("stuck", provider=editor)
        node.put_event(definition("show", paymentWindowSeconds=10))
        self.receiver.hook(node, "alarm", types=["reservation.stuck"])
        ann = Customer(node, "show").enter()
        booking = ann.pay(ann.hold("A-1-1"))
        ann.await_state(booking, "STUCK", seconds=120)
        self.assertEqual(self.receiver.await_taken("alarm", 1)[0]["data"]["reservationId"], booking)
        self.assertIn('sluice_payments_stuck{event="show"} 1', metrics(node))
        self.assertIn("outcome is unknown", warnings(node))
        self.assertEqual([(x["id"], x["type"]) for x in letters(node)], [(booking, "payment.capture")])
        self.assertIn("cannot be discarded", node.ctl("deadletter", "discard", booking).stderr)
        self.assertEqual(status_of(node, "show", "A-1-1"), "CONFIRMED")
        self.assertEqual(node.ctl("deadletter", "retry", booking).stdout, "dead letters retried: 1\n")
        editor.refusals = {}
        ann.await_state(booking, "CONFIRMED")
        self.assertEqual((letters(node), self.provider.payments()[booking]["captures"]), ([], 1))

    def test_3_a_payment_is_declined(self):
        node = self.start("declined")
        node.put_event(definition("show", holdTtlSeconds=5, notices="en"))
        self.receiver.hook(node, "declined", types=["notice"])
        ann = Customer(node, "show").enter()
        booking = ann.pay(ann.hold("A-1-1"), "4000000000009995")
        self.assertIn("did not go through", self.receiver.await_taken("declined", 1)[0]["notice"]["subject"])
        wait_for(lambda: status_of(node, "show", "A-1-1") == "AVAILABLE", 20, "the seat is back with the hold's end", 0.2)
        self.assertEqual((self.provider.payments()[booking]["captured"], self.kinds(node)), (0, []))

    def test_4_all_nodes_are_lost_and_restored(self):
        old = self.start("old")
        old.put_event(definition("show", area=10))
        old.admin("POST", "/consumers", {"name": "books", "types": ["reservation.confirmed"]})
        self.receiver.hook(old, "kept", types=["check.repaired"])
        Customer(old, "show").enter().buy("A-1-1")
        member = Member(old, "books", "m")
        member.read()
        member.commit()
        old.admin("POST", "/backups", {})
        bob = Customer(old, "show").enter()
        lost = [Customer(old, "show").enter().buy("A-1-2", "A-1-3")["reservationId"], bob.pay(bob.hold_area("floor", 4))]
        bob.await_state(lost[1], "CONFIRMED")
        old.kill()
        node = self.start("new", "--restore", next((old.data / "backups").iterdir()))
        cy = Customer(node, "show").enter()
        self.assert_problem(cy.try_hold({"seats": ["A-1-2"]}), 409, "SALE_STOPPED")
        self.assert_problem(ask(node, after=member.offset), 410, "OFFSET_GONE")
        self.provider.control(mode="down")
        self.assertEqual(node.act("show", "reconcile")["stopped"], ["A", "floor"], "a silent provider lifts no stop")
        self.assertEqual(node.act("show", "reconcile", {"accept": ["unchecked"], "reason": "it is gone"})["stopped"], [])
        self.provider.behave()
        dry = node.ctl("reconcile", "show")
        self.assertEqual((dry.returncode, node.stats("show")["sold"]), (1, 1))
        self.assertIn("seats=A-1-2,A-1-3\n  --repair would book", dry.stdout)
        self.assertEqual(node.ctl("reconcile", "show", "--repair").returncode, 0)
        self.assert_problem(cy.try_hold({"seats": ["A-1-2"]}), 409, "SEAT_NOT_AVAILABLE")
        self.assertEqual((self.assert_adds_up(node, "show")["confirmed"], node.stats("show")["revenue"]), (7, 35_000))
        self.assertEqual(node.ctl("audit", "show").stdout.count("repaired"), 2)
        self.assertCountEqual([f["data"]["reservationId"] for f in Member(node, "books", "m").read()], lost)
        self.assertIn("NEEDS_SECRET", node.ctl("webhook", "list").stdout)
        node.admin("PATCH", "/webhooks/kept", {"secret": SECRET})
        self.receiver.await_taken("kept", 2)
        cy.buy("A-1-4")

    def test_4_nothing_is_sold_after_a_restore_until_the_provider_answers(self):
        old = self.start("before")
        old.put_event(definition("show", area=10))
        old.admin("POST", "/backups", {})
        Customer(old, "show").enter().buy("A-1-2")
        old.kill()
        self.provider.control(mode="down")
        self.addCleanup(self.provider.behave)
        node = self.start("after", "--reconcile-every", "1s", "--restore", next((old.data / "backups").iterdir()))
        cy = Customer(node, "show").enter()
        self.assert_problem(cy.try_hold({"seats": ["A-1-2"]}), 409, "SALE_STOPPED")
        self.assertEqual([m["id"] for m in node.act("show", "reconcile")["mismatches"]], ["restored", "unchecked"])
        node.act("show", "reconcile", {"accept": ["restored"], "reason": "nothing else changed"})
        self.assertEqual(self.kinds(node), ["UNCHECKED"])
        self.assertIn("the sale is stopped", node.ctl("event", "show", "show").stdout)
        self.assertIn("sluicectl reconcile show", node.ctl("event", "show", "show").stdout)
        self.assertIn("STOPPED", node.ctl("event", "list").stdout)
        self.provider.behave()
        wait_for(lambda: facts(node, type="check.mismatch")[-1]["data"]["stopped"] == ["A"], 60, "what is in no doubt sells again", 0.2)
        self.assert_problem(cy.try_hold({"seats": ["A-1-2"]}), 409, "SALE_STOPPED")

    def test_4_only_an_operator_lets_a_restored_sale_go_on_without_a_list(self):
        old = self.start("listed")
        old.put_event(definition("show"))
        old.admin("POST", "/backups", {})
        Customer(old, "show").enter().buy("A-1-2")
        old.kill()
        backup = next((old.data / "backups").iterdir())
        nodes = {}
        for name, refusals in {"bad-key": {"/v1/payments?": 401}, "proxy": {"/": 404}, "no-list": {"/v1/payments?": 404}}.items():
            editor = Editor(self.provider)
            editor.refusals = refusals
            self.programs.append(editor)
            nodes[name] = self.make_node("--restore", backup, name=name, provider=editor).start(wait=False)
            self.addCleanup(nodes[name].kill)
        for node in nodes.values():
            node.wait_ready()
            self.assert_problem(Customer(node, "show").enter().try_hold({"seats": ["A-1-2"]}), 409, "SALE_STOPPED")
        self.assertIn("offers no list", nodes["no-list"].ctl("reconcile", "show").stdout)
        for node in nodes.values():
            node.act("show", "reconcile", {"accept": ["restored"], "reason": "nothing else changed"})
        for name in ("bad-key", "proxy"):
            self.assert_problem(Customer(nodes[name], "show").enter().try_hold({"seats": ["A-1-2"]}), 409, "SALE_STOPPED")
            self.assertEqual(self.kinds(nodes[name]), ["UNCHECKED"])
        self.assertIn("status 401", nodes["bad-key"].log_text())
        Customer(nodes["no-list"], "show").enter().hold("A-1-3")

    def test_4_payments_that_no_list_shows_stop_the_sale_until_an_operator_accepts(self):
        restored = self.make_node(name="level-3", provider=self.provider).start()
        restored.put_event(definition("show"))
        cluster = restored.admin("GET", "/cluster")["clusterId"]
        restored.stop()
        subprocess.run([PROGRAMS / "spoil-state", restored.data, "feature-level", "3"], check=True)  # as version 0.1 left it
        self.assertEqual(restored.ctl("cluster", "recover", "--unsafe", "--data", str(restored.data), cluster).returncode, 0)
        self.assertEqual([m["id"] for m in restored.start().act("show", "reconcile")["mismatches"]], ["unlisted"])
        self.assert_problem(Customer(restored, "show").enter().try_hold({"seats": ["A-1-2"]}), 409, "SALE_STOPPED")
        restored.stop()
        told = restored.start().ctl("reconcile", "show", "--repair")
        self.assertEqual(told.returncode, 1, told)
        self.assertIn("not compared", told.stdout)
        self.assertIn("reconcile show --accept unlisted", told.stdout)
        cy = Customer(restored, "show").enter()
        self.assert_problem(cy.try_hold({"seats": ["A-1-2"]}), 409, "SALE_STOPPED")
        accepted = restored.act("show", "reconcile", {"accept": ["unlisted"], "reason": "refunded the one payment"})
        self.assertEqual((accepted["ok"], accepted["stopped"], accepted["provider"]), (True, [], "PARTIAL"))
        cy.buy("A-1-2")

    def test_5_planted_mismatches_are_found_in_the_log(self):
        node = self.start("spoiled", "--reconcile-every", "1d")  # a check would archive the records before they are spoilt
        number = node.put_event(definition("show", rows=7, seats=11, area=10, price=99))["number"]
        Customer(node, "show").enter().buy("A-1-1")
        node.stop()
        # Block 1 has 78 seats instead of 77; a confirmed reservation cost 98 instead of 99.
        for bytes_, others in (("\x32\x04\x08\x01\x10\x4d", "\x32\x04\x08\x01\x10\x4e"), ("\x20\x02\x28\x01\x30\x63", "\x20\x02\x28\x01\x30\x62")):
            subprocess.run([PROGRAMS / "spoil-state", node.data, str(partition_of(number)), bytes_, others], check=True)
        node.options = (*node.options[:-1], "1s")
        node.start()
        wait_for(lambda: "blocks are off sale" in warnings(node), 60, "it is found unasked", 0.2)
        self.assertEqual(facts(node, type="check.mismatch")[0]["data"]["stopped"], ["A"])
        self.assertEqual(self.kinds(node), ["STOCK", "SUMS", "WRONG_AMOUNT"])
        ann = Customer(node, "show").enter()
        self.assert_problem(ann.try_hold({"seats": ["A-1-2"]}), 409, "SALE_STOPPED")
        ann.hold_area("floor", 1)
        left = node.act("show", "reconcile", {"repair": True})["mismatches"]
        self.assertEqual(len(left), 3, "nothing is guessed")
        accepted = node.ctl("reconcile", "show", "--accept", ",".join(m["id"] for m in left), "--reason", "counted the chairs")
        self.assertEqual(accepted.returncode, 0, accepted)
        self.assertIn("counted the chairs", node.ctl("audit", "show").stdout)
        ann.buy("A-1-2")
        self.assertEqual(self.kinds(node), [])

    def test_5_planted_mismatches_are_found_at_the_provider(self):
        editor = Editor(self.provider)
        self.programs.append(editor)
        node = self.start("edited", "--reconcile-every", "1s", provider=editor)
        node.put_event(definition("show"))
        refunded, voided = (Customer(node, "show").enter().buy(seat)["reservationId"] for seat in ("A-1-1", "A-1-2"))
        ann = Customer(node, "show").enter()
        kept = ann.await_state(ann.pay(ann.hold("A-1-3"), "4000000000009995"), "FAILED")["reservationId"]
        node.put_event(definition("show", price=0, cancelUntil="never"))  # the rest is free; the deadline does not bind a repair
        editor.lags = True
        self.assertEqual(self.kinds(node), [])
        editor.lags = False
        self.provider.client().post(f"/v1/payments/{refunded}/refund", {"amount": 5000, "currency": "EUR"}, key=secrets.token_hex(8))
        editor.edits = {voided: {"state": "VOIDED"}, kept: {"state": "CAPTURED", "amount": 5000}}
        wait_for(lambda: 'sluice_mismatches{event="show"} 3' in metrics(node), 60, "they are found unasked", 0.2)
        self.assertEqual(self.kinds(node), ["NOT_PAID", "NOT_PAID", "NOT_REFUNDED"])
        self.assertEqual(node.act("show", "reconcile", {"repair": True})["settled"], 1)
        self.assertEqual([status_of(node, "show", seat) for seat in ("A-1-1", "A-1-2")], ["AVAILABLE", "CONFIRMED"])
        wait_for(lambda: facts(node, type="reservation.refunded"), 20, "the reservation is refunded", 0.1)
        self.assertEqual(self.provider.payments()[refunded]["refunded"], 5000)


if __name__ == "__main__":
    main()
