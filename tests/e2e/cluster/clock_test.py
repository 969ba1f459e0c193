"""Wrong clocks on real nodes. tests/control/policy/clock_agreement_test.cpp has the rules in detail."""
import email.utils
import os
import struct
import time

from cluster import PARTITIONS, ClusterCase
from harness import Case, Customer, definition, main
from programs import PROGRAMS, wait_for

HOURS = 3600


class Clock:
    """The wall clock of one node."""

    def __init__(self, node):
        self.file = node.log.with_name("clock")
        self.file.write_bytes(bytes(8))
        node.prefix = ["env", f"LD_PRELOAD={PROGRAMS / 'shifted-clock.so'}", f"SLUICE_CLOCK_FILE={self.file}"]

    def shift(self, seconds):
        with open(self.file, "r+b") as file:
            os.write(file.fileno(), struct.pack("q", seconds))


def opens_in_an_hour(event):
    return definition(event, sale={"opensAt": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + HOURS))})


def has_event(node, event):
    return node.client().get(f"/api/v1/events/{event}").status == 200


def assert_true_time(node):
    """Buyer pages take their countdowns from this header."""
    before = time.time()
    told = email.utils.parsedate_to_datetime(node.client().get("/healthz").headers["Date"]).timestamp()
    assert before - 5 <= told <= time.time() + 5, f"the node's time is {told - before:.0f} s ahead"


class OneOfThree(ClusterCase):

    @classmethod
    def make_cluster(cls):
        made = super().make_cluster(start=False)
        cls.clock = Clock(made[2])
        return made.start()

    def await_reported(self, node, seconds):
        wait_for(lambda: abs(node.metric("sluice_clock_error_seconds") - seconds) < 3, 30, "the node measures its error")
        direction = b"ahead" if seconds > 0 else b"behind"
        wait_for(lambda: direction in node.client().get("/readyz").body, 30, lambda: f"it names its clock; {node.not_ready()}")
        self.assertEqual(node.client().get("/readyz").status, 503)
        wait_for(lambda: all(self.cluster.leader(p) is not node for p in range(PARTITIONS)), 60, "it leads nothing", 0.2)

    def test_a_wrong_clock_is_reported_and_changes_nothing(self):
        cluster, wrong = self.cluster, self.cluster[2]
        cluster.put_event(definition("open"))
        cluster.put_event(opens_in_an_hour("later"))
        for partition in set(cluster.homes.values()):
            cluster.make_lead(wrong, partition)
        early = Customer(cluster[1], "open").enter()

        self.clock.shift(8 * HOURS)
        Customer(wrong, "open").enter().buy("A-1-1")
        self.await_reported(wrong, 8 * HOURS)
        assert_true_time(wrong)
        early.buy("A-1-2")

        wrong.kill()
        self.clock.shift(-120)
        wrong.start(wait=False)
        wait_for(lambda: "clock.wrong ahead-ms=-" in wrong.log_text(), 60, "the restarted node compares its clock")
        wait_for(lambda: has_event(wrong, "open"), 30, "it has the catalogue")
        self.await_reported(wrong, -120)
        assert_true_time(wrong)
        self.assertTrue(cluster[1].is_ready() and cluster[3].is_ready())

        self.clock.shift(0)
        wrong.wait_ready()
        Customer(wrong, "open").enter().buy("A-1-3")
        self.assertEqual(cluster[1].stats("later")["phase"], "SCHEDULED")


class SingleNode(Case):

    def test_a_jump_is_followed_only_when_it_lasts(self):
        node = self.make_node(provider=self.make_provider().start())
        clock = Clock(node)
        node.start()
        node.put_event(definition("open"))
        clock.shift(8 * HOURS)
        wait_for(lambda: "clock.stepped" in node.log_text(), 60, "the node follows the jump")
        self.assertIn("clock.held", node.log_text().split("clock.stepped")[0])
        Customer(node, "open").enter().buy("A-1-1")

        clock.shift(0)
        wait_for(lambda: node.log_text().count("clock.stepped") == 2, 60, "the node follows the correction")
        assert_true_time(node)
        Customer(node, "open").enter().buy("A-1-2")


if __name__ == "__main__":
    main()
