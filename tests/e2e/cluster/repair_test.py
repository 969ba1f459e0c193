"""A dead member's replicas are rebuilt in the right zones, and go back when it returns."""
import collections

from cluster import ClusterCase
from harness import Customer, definition, main, wait_for

ZONES = "aabbc"


class Repair(ClusterCase):
    SIZE = 1

    def placement(self):
        """For each partition, the names of its voters."""
        told = self.cluster[2].describe()
        names = {n["id"]: n["name"] for n in told["nodes"]}
        return [{names[id] for id in p["voters"]} for p in told["partitions"]]

    def await_placement(self, holds):
        return wait_for(lambda: all(map(holds, now := self.placement())) and now, 90, lambda: f"the replicas are on {self.placement()}", 0.2)

    def test_a_member_dies_and_returns(self):
        cluster = self.cluster
        zones = lambda names: sorted(collections.Counter(ZONES[int(name[1]) - 1] for name in names).values())
        cluster[1].stop()
        cluster[1].extra += ["--zone", ZONES[0]]
        cluster[1].start()
        for zone in ZONES[1:]:
            self.programs.append(cluster.add("--zone", zone))
        cluster.replicate(3)
        self.await_placement(lambda names: zones(names) == [1, 1, 1])
        self.assertRegex(cluster[2].ctl("cluster", "status", "--wait", "60").stdout, r"(?s)repair +after 5 min.*n5 [^\n]* c\n.*all is well")
        before = self.placement()  # a partition can span three zones while it still moves
        cluster.put_event(definition("show"))
        Customer(cluster[2], "show").enter().buy("A-1-1")

        self.assertEqual(cluster[2].ctl("cluster", "repair", "10s").stdout, "repair after 10 s\n")
        cluster[5].kill()
        self.await_placement(lambda names: "n5" not in names and zones(names) == [1, 2])
        self.assertIn("other members have rebuilt its replicas", cluster[2].ctl("cluster", "status").stdout)
        cluster[1].kill()  # without the repair, some partitions would now lack a majority
        self.await_placement(lambda names: not {"n1", "n5"} & names and len(names) == 3)
        Customer(cluster[2], "show").enter().buy("A-1-2")

        cluster[1].start()
        cluster[5].start()
        wait_for(lambda: self.placement() == before, 90, lambda: f"the replicas return; they are on {self.placement()}", 0.2)
        cluster.await_equal_states()
        self.assertEqual(self.assert_adds_up(cluster[5], "show")["confirmed"], 2)
        self.assertEqual(cluster[2].ctl("cluster", "repair", "off").stdout, "repair off\n")


if __name__ == "__main__":
    main()
