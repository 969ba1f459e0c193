"""A node whose disk is rolled back to a snapshot finds that out, does not vote on what it has forgotten, and catches up."""
import shutil

from cluster import ClusterCase
from harness import Customer, definition, main, wait_for

DETECTED = "node.rolled-back"


class RolledBack(ClusterCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.cluster.put_event(definition("show", rows=5, seats=10))

    def buy(self, node, seat):
        Customer(node, "show").enter().buy(seat)

    def take_snapshot(self, node):
        snapshot = self.folder / self.id()
        shutil.copytree(node.data, snapshot)
        return snapshot

    def roll_back(self, node, snapshot):
        node.kill()
        shutil.rmtree(node.data)
        shutil.copytree(snapshot, node.data)

    def await_detection(self, node, before):
        wait_for(lambda: node.log_text().count(DETECTED) > before, 30, lambda: f"it finds out; {node.log_text()[-800:]}", 0.1)

    def await_whole(self):
        self.cluster.await_replicated()
        self.cluster.await_equal_states()

    def tearDown(self):
        for node in (self.cluster[1], self.cluster[2]):
            self.assertNotIn(DETECTED, node.log_text())

    def test_a_snapshot_of_a_running_node(self):
        first, _, third = self.cluster.nodes
        before = third.log_text().count(DETECTED)
        third.pause()
        snapshot = self.take_snapshot(third)
        third.resume()
        self.buy(first, "A-1-1")
        self.await_whole()
        self.roll_back(third, snapshot)
        third.start()
        self.await_detection(third, before)
        self.assertEqual(third.metric("sluice_node_rolled_back"), 1)
        self.await_whole()
        self.buy(third, "A-1-2")

    def test_it_elects_no_node_that_lacks_a_sale(self):
        first, second, third = self.cluster.nodes
        before = third.log_text().count(DETECTED)
        third.stop()
        snapshot = self.take_snapshot(third)
        third.start()
        third.kill()
        third.start()
        self.await_whole()
        second.stop()
        self.buy(first, "A-2-1")  # after the rollback, only the first node has this sale
        first.kill()
        self.roll_back(third, snapshot)
        second.start(wait=False)
        third.start(wait=False)
        self.await_detection(third, before)
        self.assertFalse(second.is_ready())
        self.assertFalse(third.is_ready())

        first.start()
        second.wait_ready()
        third.wait_ready()
        self.await_whole()
        self.assertEqual(Customer(third, "show").enter().try_hold({"seats": ["A-2-1"]}).status, 409)

        third.kill()  # the others still remember the processes that it forgot
        third.start()
        self.await_whole()
        self.buy(third, "A-2-2")
        self.assertEqual(third.stop(), 0)
        self.assertEqual(third.log_text().count(DETECTED), before + 1)
        third.start()
        self.await_whole()
        self.buy(third, "A-2-3")


if __name__ == "__main__":
    main()
