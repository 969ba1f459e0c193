"""Commands during a failover, and a restart while a partition is down."""
import json
from concurrent.futures import ThreadPoolExecutor

from cluster import PARTITIONS, ClusterCase
from harness import Customer, definition, main, wait_for


class Outages(ClusterCase):
    TLS = False

    def test_feed_and_reconcile_outlast_a_failover(self):
        self.cluster.put_event(definition("show"))
        booking = Customer(self.cluster[1], "show").enter().buy("A-1-1")["reservationId"]
        asked, leader = self.cluster[1], self.cluster[3]
        self.cluster.make_lead(leader, self.cluster.homes["show"])
        leader.kill()
        with ThreadPoolExecutor(2) as pool:
            feed, reconciled = pool.map(lambda words: asked.ctl("--json", *words), (("feed",), ("reconcile", "show")))
        self.assertEqual((feed.returncode, reconciled.returncode), (0, 0), (feed.stderr, reconciled.stderr))
        self.assertIn(booking, feed.stdout)
        self.assertEqual(json.loads(reconciled.stdout)["reservations"], 1)
        for node in self.cluster.nodes:
            node.kill()

    def test_a_node_becomes_ready_while_the_partition_of_a_moved_event_is_down(self):
        cluster = self.make_cluster("single-copies", size=1)
        first, second, bridge = cluster[1], cluster.add(), cluster.add("--role", "bridge")
        self.programs += [second, bridge]
        cluster.spread()

        def homes():
            """The partitions of each node, once they are spread."""
            told = first.describe()["partitions"]
            found = {node: [p["id"] for p in told if p["leader"] == node.id and len(p["replicas"]) == 1] for node in (first, second)}
            return found if all(found.values()) and sum(map(len, found.values())) == PARTITIONS else None
        held = wait_for(homes, 60, first.describe, 0.2)
        stays, goes = (first, second) if 0 in held[first] else (second, first)
        for n in range(20):
            cluster.put_event(definition(event := f"show-{n}"))
            if cluster.homes[event] in held[stays]:
                break
        stays.move(event, held[goes][0])
        goes.kill()
        for node in (bridge, stays):
            node.kill()
            node.start()
        goes.start()
        wait_for(lambda: bridge.client().get(f"/api/v1/events/{event}/blocks/A").status == 200, 60, "the event is back", 0.1)
        Customer(bridge, event).enter().buy("A-1-1")


if __name__ == "__main__":
    main()
