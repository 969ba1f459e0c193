"""Damage in the middle of the store's log, which a failing disk leaves: a node of a cluster copies everything from the others
again, and one that has the only copy says so and touches nothing."""
import secrets

from cluster import ClusterCase
from harness import Customer, definition, main, wait_for


def logs(node):
    """The files of the store's log, oldest first."""
    return sorted(f for f in (node.data / "rocks").glob("*.log") if f.stat().st_size > 0)


def damage(node):
    """Spoils every block of all files of a stopped node's log but the newest, whose end may be torn after any crash."""
    older = logs(node)[:-1]
    assert older, logs(node)
    for name in older:
        with name.open("r+b") as file:
            for at in range(4096, name.stat().st_size, 4096):
                file.seek(at)
                file.write(b"!!!!")


class AmongOthers(ClusterCase):
    def test_it_copies_everything_from_them_again(self):
        self.cluster.put_event(definition("show", rows=2, seats=10))
        Customer(self.cluster[1], "show").enter().buy("A-1-1")
        victim = self.cluster.any(but=self.cluster.leader_of_event("show"))
        self.assertEqual(victim.stop(), 0)
        damage(victim)
        Customer(self.cluster.any(), "show").enter().buy("A-1-2")
        victim.start()
        self.assertIn("storage.damaged", victim.log_text())
        self.assertTrue((victim.data / "damaged").is_dir())
        self.cluster.await_replicated()
        self.cluster.await_equal_states()
        told = victim.verify("show")
        self.assertTrue(told["ok"], told)
        self.assertEqual(told["confirmed"], 2)
        # It counts as a voter again: with it and one more, selling goes on.
        self.cluster.any(but=victim).kill()
        wait_for(lambda: all(p["leader"] for p in victim.describe()["partitions"]), 30, "the two lead everything")
        Customer(victim, "show").enter().buy("A-1-3")


class Alone(ClusterCase):
    SIZE = 1
    OPTIONS = ("--checkpoint-log-mib", "1")

    def test_it_goes_on_or_says_that_nobody_else_has_a_copy(self):
        node = self.cluster[1]
        for event in ("show", *"abcdefgh"):
            self.cluster.put_event(definition(event, rows=2, seats=10))
        Customer(node, "show").enter().buy("A-1-1")
        self.assertEqual(node.stop(), 0)  # with a checkpoint of all that its log had
        damage(node)
        node.start()
        told = node.verify("show")
        self.assertTrue(told["ok"], told)
        self.assertEqual(told["confirmed"], 1)

        Customer(node, "show").enter().buy("A-1-2")
        busy = next(e for e in "abcdefgh" if self.cluster.homes[e] != self.cluster.homes["show"])
        http = node.client()
        while len(logs(node)) < 2:  # until the busy event's partition, and no other, has a checkpoint
            http.post(f"/api/v1/events/{busy}/queue", body={"userId": secrets.token_hex(40)})
        node.kill()
        damage(node)
        for _ in range(2):  # it is no better the second time
            node.start(wait=False)
            wait_for(lambda: not node.running, 20, "it does not start")
            self.assertIn("no other node has a copy", node.log_text())
            self.assertIn("backup restore", node.log_text())
            self.assertFalse((node.data / "damaged").exists())


if __name__ == "__main__":
    main()
