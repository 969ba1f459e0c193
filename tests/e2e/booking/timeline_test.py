"""A sale's timeline and forecast on a real cluster: through moves, a failover, a restart and a restore."""
import datetime
import json

from backup_test import restored
from cluster import PARTITIONS, ClusterCase
from harness import Customer, definition, main
from programs import wait_for


def fetch(node, path):
    return wait_for(lambda: (a := node.client(node.key).get("/admin/v1/events/" + path)).status == 200 and a.json, 30, f"{node.host} answers {path}", 0.1)


class Timeline(ClusterCase):
    def assert_shows(self, node, expected):
        timeline = fetch(node, "show/timeline?last=3600")
        series = timeline["series"]
        self.assertEqual({**timeline["funnel"], "sold": series["sold"][-1], "revenue": series["revenue"][-1]}, expected)
        self.assertEqual(sum(series["joined"]), expected["joined"])

    def assert_levels(self, node):
        """The step after the last activity has no peaks of its own."""
        def levels():
            series, stats = fetch(node, "show/timeline?last=1")["series"], node.stats("show")
            return [series[name][-1] for name in ("waiting", "active", "held")] == [stats[name] for name in ("waitingUsers", "activeUsers", "held")]
        wait_for(levels, 30, "the timeline agrees with the statistics", 0.5)

    def test_it_outlasts_moves_a_failover_a_restart_and_a_restore(self):
        cluster = self.cluster
        cluster.put_event(definition("show", admission={"maxActiveUsers": 2}))
        home = cluster.homes["show"]
        ann, bob = Customer(cluster[1], "show").enter(), Customer(cluster[2], "show").enter()
        cy, dee, eve = (Customer(cluster[3], "show") for _ in range(3))
        for customer in (cy, dee, eve):
            customer.join()
        ann.buy("A-1-1", "A-1-2")
        cy.claim()
        expected = dict(joined=5, admitted=3, entered=3, holds=1, purchases=1, paymentFailures=0, sold=2, revenue=10_000)
        for node in cluster.nodes:
            self.assert_shows(node, expected)

        # In the other partition, Bob's visit and Eve's wait end with the same record.
        cluster[1].move("show", (home + 1) % PARTITIONS)
        for customer in (eve, bob):
            self.assertEqual(customer.http.delete(customer.base + "/queue", customer.token).status, 204)
        dee.claim()
        expected.update(admitted=4, entered=4)
        self.assert_shows(cluster[2], expected)
        cluster[1].move("show", home)
        cy.buy("A-1-3")
        dee.hold("A-1-4")
        expected.update(holds=3, purchases=2, sold=3, revenue=15_000)
        self.assert_shows(cluster[3], expected)

        leader = cluster.leader_of_event("show")
        leader.kill()
        other = cluster.any()
        self.assert_shows(other, expected)
        Customer(other, "show").enter().buy("A-2-1")
        expected.update(joined=6, admitted=5, entered=5, holds=4, purchases=3, sold=4, revenue=20_000)
        leader.start()
        cluster.make_lead(leader, home)
        self.assert_shows(other, expected)
        self.assert_levels(other)

        backup = other.data / "backups" / json.loads(other.ctl("--json", "backup", "create").stdout)["id"]
        again = restored(type(self), backup, "again", self.provider.port, "--name", "again")
        again.wait_ready()
        self.assert_shows(again, expected)

    def test_a_coming_sale_learns_from_an_earlier_one(self):
        cluster, node = self.cluster, self.cluster[1]
        opens = (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(minutes=30)).strftime("%Y-%m-%dT%H:%M:%SZ")
        cluster.put_event(definition("next", rows=0, area=20, price=0, venue="Annex", sale={"opensAt": opens}, preQueueSeconds=3600))
        Customer(node, "next").join()
        told = node.ctl("event", "forecast", "next").stdout
        self.assertIn("at least 1 in the queue at the opening", told)
        self.assertIn("too little data", told)
        self.assertIn("NOT_OPEN: the sale has not opened", node.ctl("event", "stats", "next").stdout)

        cluster.put_event(definition("earlier", rows=0, area=100, price=0, venue="Annex"))
        for _ in range(32):
            customer = Customer(node, "earlier").enter()
            self.assertIn(customer.try_pay(customer.hold_area("floor", 2), {"method": "free"}).status, (200, 201, 202))
        self.assertEqual(fetch(cluster[2], "earlier/forecast")["basis"], "THIS_SALE")
        node.act("earlier", "close")
        forecast = wait_for(lambda: (f := fetch(cluster[3], "next/forecast?rate=6"))["basis"] == "EARLIER_SALES" and f, 10)
        self.assertAlmostEqual(forecast["queueAtOpening"]["likely"], 32, delta=2)
        self.assertAlmostEqual(forecast["measured"]["seatsPer100Visits"], 200, delta=20)
        self.assertEqual((forecast["sellOut"]["outlook"], forecast["sellOut"]["beforeEndOfQueue"]), ("LIKELY", True))
        self.assertIn("sell-out  not expected", node.ctl("event", "forecast", "next", "--stock", "5000").stdout)
        self.assertIn("closed", node.ctl("event", "forecast", "earlier").stdout)


if __name__ == "__main__":
    main()
