"""Idle events on three nodes: they leave memory, survive a failover and a wiped node, and sell as before. It waits for a real minute."""
import re

from cluster import ClusterCase
from harness import Customer, definition, main, wait_for

BLOCKS = [{"id": f"B{number}", "category": "seat", "rows": 2, "seatsPerRow": 5} for number in range(40)]  # enough for a checkpoint
EVENTS = ("monday", "tuesday", "wednesday")


def is_asleep(node):
    text = node.client().get("/metrics?events=active").body.decode()
    entities = sum(map(int, re.findall(r"^sluice_entities_active\S* (\d+)$", text, re.MULTILINE)))
    return 'event="' not in text and entities < len(BLOCKS)


class IdleCluster(ClusterCase):
    def test_idle_events_sell_after_a_failover_and_on_a_wiped_node(self):
        cluster = self.cluster
        for event in EVENTS:
            cluster.put_event(definition(event, sections=[{"id": "s", "blocks": BLOCKS}]))
        buyers = {event: Customer(cluster[1], event).enter() for event in EVENTS}
        bookings = {event: buyer.buy("B0-1-1")["reservationId"] for event, buyer in buyers.items()}
        listed = cluster[1].client().get("/api/v1/events").body
        wait_for(lambda: all(map(is_asleep, cluster.nodes)), 150, "the events are idle on all nodes", 1)
        self.assertEqual(cluster[2].client().get("/api/v1/events").body, listed)

        leader = cluster.leader_of_event("monday")
        cluster.wipe(leader)
        cluster.await_replicated()
        for node, event in zip(cluster.nodes, EVENTS):
            buyer = Customer(node, event).enter()
            self.assert_problem(buyer.try_hold({"seats": ["B0-1-1"]}), 409, "SEAT_NOT_AVAILABLE")
            buyer.buy("B39-2-5")
            self.assertEqual(node.admin("GET", "/reservations/" + bookings[event])["state"], "CONFIRMED")
            self.assertEqual(self.assert_adds_up(leader, event)["confirmed"], 2)
        cluster.await_equal_states()


if __name__ == "__main__":
    main()
