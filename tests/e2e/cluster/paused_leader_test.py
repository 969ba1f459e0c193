"""A leader that is paused while its successor sells takes those sales for lost ones, unless it confirms its leadership."""
from concurrent.futures import ThreadPoolExecutor

from cluster import ClusterCase
from harness import Customer, definition, main, wait_for
from readers import act_when_led, facts


class PausedLeader(ClusterCase):
    OPTIONS = ("--reconcile-every", "1s")

    def test_it_stops_no_block_when_it_resumes(self):
        self.cluster.put_event(definition("show"))
        paused = self.cluster.leader_of_event("show")
        other, home, paused_id = self.cluster.any(but=paused), self.cluster.homes["show"], paused.id
        Customer(other, "show").enter().buy("A-1-1")
        self.assertTrue(act_when_led(paused, "show", "reconcile")["ok"])
        paused.pause()
        self.addCleanup(paused.resume)
        with ThreadPoolExecutor() as pool:
            asked = pool.submit(paused.admin, "POST", "/events/show/actions/reconcile", {"repair": True}, (200, 503))
            wait_for(lambda: self.cluster.leader_id(home, other) not in (0, paused_id), 20, "another node leads")
            Customer(other, "show").enter().buy("A-1-2")
            paused.resume()
            self.assertEqual((asked.result().get("mismatches", []), asked.result().get("settled", 0)), ([], 0))
        self.assertEqual(act_when_led(paused, "show", "reconcile")["reservations"], 2)
        self.assertEqual(facts(other, event="show", type="check"), [])
        Customer(other, "show").enter().buy("A-1-3")


if __name__ == "__main__":
    main()
