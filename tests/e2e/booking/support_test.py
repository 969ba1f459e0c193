"""Finding a customer, their history and their export: with sluicectl, and across failover, moves, restores and upgrades."""
import json
import secrets
import stat
import unittest

from backup_test import restored
from cluster import PARTITIONS, ClusterCase
from harness import Case, Customer, definition, main, wait_for
from released import SELECTED

DECLINED = "4000000000009995"


def post(node, route, **body):
    return node.admin("POST", f"/customers/{route}", body)


def found(node, query, **more):
    """(user, event) of each match, once all partitions have answered."""
    def complete():
        told = post(node, "search", query=query, **more)
        return None if told["missingPartitions"] or told["indexingPartitions"] else told
    told = wait_for(complete, 20, "every partition answers")
    return sorted((c["userId"], m["event"]) for c in told["customers"] for m in c["matches"])


def codes(node, user, event):
    def complete():
        told = post(node, "history", userId=user, event=event)
        return None if told["missingEvents"] else told
    return [entry["code"] for e in wait_for(complete, 20, "the event's leader answers")["events"] for entry in e["history"]]


def book(buyer, *seats):
    answer = buyer.try_pay(buyer.hold(*seats), {"method": "card", "card": "4242424242424242", "email": f"{buyer.user}@example.org"}, wait=20)
    assert answer.json["state"] == "CONFIRMED", answer
    return answer.json["reservationId"]


def change(node, reservation, action, **body):
    answer = node.client(node.key).post(f"/admin/v1/reservations/{reservation}/{action}", {"reason": "asked", **body}, None, secrets.token_hex(8))
    assert answer.status == 200, answer


class OnOneNode(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.node = cls.make_node(provider=cls.provider).start()

    def ctl(self, *arguments, exits=0):
        done = self.node.ctl(*arguments)
        self.assertEqual(done.returncode, exits, done)
        return done.stdout + done.stderr

    def test_a_booking_is_found_at_once_by_all_its_names_and_told_in_words(self):
        self.node.put_event(definition("show", tickets=True, contact="optional"))
        ann = Customer(self.node, "show", "ann").enter()
        ann.await_state(ann.pay(ann.hold("A-2-1"), DECLINED), "FAILED")
        reservation = book(ann, "A-1-1", "A-1-2")
        self.assertEqual(post(self.node, "search", query=reservation)["customers"][0]["userId"], "ann")
        change(self.node, reservation, "exchange", give=[{"seat": "A-1-1"}], take=[{"seat": "A-1-5"}])
        change(self.node, reservation, "refunds", seats=["A-1-2"])
        ticket, = (t for t in self.node.admin("GET", f"/reservations/{reservation}/tickets")["tickets"] if "shortCode" in t)
        self.ctl("checkin", "scan", "show", ticket["shortCode"])
        for query in ("ann", "ANN@example.org", ticket["shortCode"].lower(), ticket["qr"]):
            self.assertEqual(found(self.node, query), [("ann", "show")], query)
        for seat in ("a-1-5", "Block A-1-1"):
            self.assertEqual(found(self.node, seat, event="show"), [("ann", "show")], seat)
        wait_for(lambda: "refund.succeeded" in codes(self.node, "ann", "show"), 20, "the refund")
        told = self.ctl("find", "ann@example.org")
        for words in ("joined the queue as number 1", "held Block A, row 2, seat 1", "the payment failed: there was not enough money on the card",
                      "booked Block A, row 1, seat 1; Block A, row 1, seat 2 for 100.00 EUR",
                      "exchanged Block A, row 1, seat 1 for Block A, row 1, seat 5: asked (by admin)", "was refunded 50.00 EUR",
                      "checked in: Block A, row 1, seat 5"):
            self.assertIn(words, told)
        self.assertEqual(told.count("  held "), 2, told)
        self.assertNotIn("ann@example", self.node.log_text())

    def test_an_export_has_queues_parties_and_deleted_events_and_is_audited(self):
        self.node.put_event(definition("gone", contact="optional"))
        self.node.put_event(definition("line", partySize=2))
        book(Customer(self.node, "gone", "bea").enter(), "A-1-1")
        self.node.act("gone", "close")
        self.node.admin("DELETE", "/events/gone?force=true")
        joined = self.node.client(self.node.key).post("/api/v1/events/line/queue", {"userId": "carl", "party": ["bea"]})
        self.assertLess(joined.status, 300, joined)
        self.assertIn("--thorough", self.ctl("find", "carl", exits=1))
        self.assertIn("in a party of 2", self.ctl("find", "carl", "--event", "line"))
        self.assertEqual(found(self.node, "bea", thorough=True), [("bea", "gone"), ("bea", "line")])

        file = self.folder / "bea.json"
        self.ctl("customer", "export", "bea", "-o", str(file))
        self.assertEqual(stat.S_IMODE(file.stat().st_mode), 0o600)
        exported = json.loads(file.read_text())
        line, gone = exported["events"]
        self.assertEqual((line["history"][0]["code"], gone["deleted"], gone["reservations"][0]["email"]), ("queue.joined", True, "bea@example.org"))
        self.assertNotIn("carl", file.read_text())
        record = self.node.admin("GET", "/cluster/audit")["records"][-1]
        self.assertEqual((record["what"], record["subject"], record["by"]), ("customer exported", exported["reference"], "admin"))
        self.assertNotIn("bea", json.dumps(record).replace(exported["reference"], ""))

    def test_an_export_by_address_has_all_its_customers_and_an_unknown_customer_fails(self):
        self.node.put_event(definition("twice", contact="optional"))
        for user, seat, email in (("v-1", "A-1-1", "fay@example.org"), ("v-2", "A-1-2", "Fay@example.org"), ("v-3", "A-1-3", "gus@example.org")):
            self.ctl("reservation", "create", "twice", "--items", seat, "--payment", "cash", "--user", user, "--email", email)
        file = self.folder / "fay.json"
        self.assertIn("2 customers in 1 event", self.ctl("customer", "export", "--email", "fay@example.org", "-o", str(file)))
        exported = json.loads(file.read_text())
        self.assertEqual((exported["email"], sorted(c["userId"] for c in exported["customers"])), ("fay@example.org", ["v-1", "v-2"]))

        file = self.folder / "nobody.json"
        self.assertIn("use --email", self.ctl("customer", "export", "fay@example.org", "-o", str(file), exits=1))
        self.assertIn("no customer has this address", self.ctl("customer", "export", "--email", "nobody@example.org", "-o", str(file), exits=1))
        self.assertFalse(file.exists())
        self.assertIn("either", self.ctl("customer", "export", exits=2))

    def test_a_waiting_list_and_a_shops_order(self):
        self.node.put_event(definition("course", rows=0, payment="external",
                                       areas=[{"id": "floor", "name": "Floor", "category": "seat", "capacity": 1, "waitingList": True}]))
        dora = Customer(self.node, "course", "dora").enter()
        emil = Customer(self.node, "course", "emil").enter()
        booked = self.node.client(self.node.key).post(f"{dora.base}/holds/{dora.hold_area('floor', 1)}/book", {"orderId": "Order 17", "amount": 5000})
        self.assertLess(booked.status, 300, booked)
        listed = emil.http.post(emil.base + "/waiting-list", {"area": "floor"}, emil.admission)
        self.assertLess(listed.status, 300, listed)
        self.assertEqual(found(self.node, "order 17"), [("dora", "course")])
        self.assertIn("joined the waiting list for Floor", self.ctl("find", "emil"))

    @unittest.skipIf(SELECTED.missing, SELECTED.missing)
    def test_what_a_release_stored_is_found(self):
        node = self.make_node(name="old", provider=self.provider)
        new, node.build = node.build, SELECTED.programs
        node.start().put_event(definition("show"))
        reservation = Customer(node, "show", "old").enter().buy("A-1-1")["reservationId"]
        node.stop()
        node.build = new
        node.start()
        for query in ("old", reservation, "A-1-1"):
            self.assertEqual(found(node, query, event="show"), [("old", "show")], query)
        self.assertEqual(codes(node, "old", "show")[:6],
                         ["queue.joined", "queue.admitted", "queue.claimed", "hold.made", "payment.started", "reservation.confirmed"])


class InACluster(ClusterCase):
    def test_after_a_move_a_failover_and_a_restore(self):
        cluster = self.cluster
        cluster.put_event(definition("show", contact="optional"))
        bridge = cluster.add("--role", "bridge")
        self.programs.append(bridge)
        book(Customer(cluster[1], "show", "ann").enter(), "A-1-1")
        bob = Customer(cluster[1], "show", "bob").enter()
        away = (cluster.homes["show"] + 1) % PARTITIONS
        cluster[1].move("show", away)
        book(bob, "A-1-2")
        whole = codes(bridge, "bob", "show")
        self.assertEqual(whole[:5], ["queue.joined", "queue.admitted", "queue.claimed", "hold.made", "payment.started"])

        def check(node):
            for user in ("ann", "bob"):
                self.assertEqual(found(node, f"{user}@example.org"), [(user, "show")])
            self.assertEqual(codes(node, "bob", "show")[:len(whole)], whole)
        check(bridge)
        backup = cluster[1].data / "backups" / json.loads(cluster[1].ctl("--json", "backup", "create").stdout)["id"]
        first = cluster.leader(away)
        first.kill()
        check(bridge)
        book(Customer(bridge, "show", "cy").enter(), "A-1-3")
        self.assertEqual(found(bridge, "cy"), [("cy", "show")])

        for node in cluster.nodes[:3]:
            node.kill()
        self.assertEqual(post(bridge, "search", query="ann")["missingPartitions"], list(range(PARTITIONS)))
        self.assertEqual(bridge.ctl("find", "ann").returncode, 4)
        self.assert_problem(bridge.client(bridge.key).post("/admin/v1/customers/export", {"userId": "ann"}), 503, "NODE_NOT_READY")

        again = restored(type(self), backup, "again", self.provider.port)
        again.wait_ready()
        check(again)


if __name__ == "__main__":
    main()
