"""Damaged files in a data folder. A member repairs itself while the sale goes on; a single node says what is lost, and keeps the rest."""
import http.client
import itertools
import shutil
import subprocess
import threading

from cluster import ClusterCase
from harness import Customer, definition, main, wait_for
from programs import PROGRAMS, Program


def largest(node, pattern, family=None):
    files = [f for f in (node.data / "rocks").glob(pattern) if family is None or b"name" + family in f.read_bytes()[-4000:]]
    return max(files, key=lambda f: f.stat().st_size)


def change_bit(file, percent=20):
    with file.open("r+b") as content:
        at = content.seek(file.stat().st_size * percent // 100)
        old = content.read(1)[0]
        content.seek(at)
        content.write(bytes([old ^ 4]))


def truncate(file):
    with file.open("r+b") as content:
        content.truncate(file.stat().st_size // 2)


def codes(node):
    return {f["code"] for f in node.describe()["findings"]}


class Sale(threading.Thread):
    """Buys one seat after the other, and keeps every failure."""

    def __init__(self, node, seats):
        super().__init__(daemon=True)
        self.node, self.seats = node, seats
        self.sold, self.failures = 0, []
        self.ended = threading.Event()

    def run(self):
        while not self.ended.wait(0.05):
            try:
                Customer(self.node, "show").enter().buy(next(self.seats))
                self.sold += 1
            except (AssertionError, OSError, http.client.HTTPException) as e:
                self.failures.append(e)


class AmongOthers(ClusterCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.cluster.put_event(definition("show", rows=100, seats=50, admission={"maxActiveUsers": 10_000}))
        cls.seats = (f"A-{row}-{seat}" for row, seat in itertools.product(range(1, 101), range(1, 51)))
        cls.sold = 0
        cls.victim = cls.cluster[3]

    def setUp(self):
        self.sale = Sale(self.cluster[1], self.seats)
        self.sale.start()
        self.addCleanup(self.end_sale)
        wait_for(lambda: self.sale.sold >= 10, 60, "the sale runs")
        self.assertEqual(self.victim.stop(), 0)  # with checkpoints; its start then writes the log into a table
        self.victim.start()
        self.logged = len(self.victim.log_text())
        sold = self.sale.sold
        wait_for(lambda: self.sale.sold >= sold + 5, 60, "the sale goes on")

    def end_sale(self):
        self.sale.ended.set()
        self.sale.join()
        type(self).sold += self.sale.sold
        self.sale.sold = 0

    def await_log(self, text):
        wait_for(lambda: text in self.victim.log_text()[self.logged:], 90, lambda: f"{text} in: {self.victim.log_text()[-1500:]}", 0.2)

    def assert_heals(self):
        self.await_log("storage.repaired")
        self.victim.wait_ready()
        self.cluster.await_replicated()
        self.end_sale()
        self.assertEqual(self.sale.failures, [])
        self.cluster.await_equal_states()
        self.cluster.make_lead(self.victim, self.cluster.homes["show"])
        told = self.victim.verify("show")
        self.assertTrue(told["ok"], told)
        self.assertEqual(told["confirmed"], self.sold)
        self.assertEqual(list(self.victim.data.glob("damage*")), [])
        wait_for(lambda: "STORE_REPAIRED" in codes(self.cluster[1]), 20, "the repair is reported")

    def damage_while_stopped(self, damage):
        self.assertEqual(self.victim.stop(), 0)
        damage()
        self.victim.start(wait=False)
        self.assert_heals()

    def test_a_bit_of_the_feed_changes_while_the_node_runs(self):
        change_bit(largest(self.victim, "*.sst", b"feed"))
        self.assert_heals()

    def test_a_bit_of_a_checkpoint_changes(self):
        self.damage_while_stopped(lambda: change_bit(largest(self.victim, "*.sst", b"state")))

    def test_a_bit_of_the_votes_and_the_identity_changes(self):
        self.damage_while_stopped(lambda: change_bit(largest(self.victim, "*.sst", b"default")))

    def test_a_bit_of_the_write_ahead_log_changes(self):
        self.damage_while_stopped(lambda: change_bit(largest(self.victim, "*.log")))

    def test_a_table_is_lost(self):
        self.damage_while_stopped(lambda: largest(self.victim, "*.sst").unlink())

    def test_the_manifest_is_truncated(self):
        self.damage_while_stopped(lambda: truncate(largest(self.victim, "MANIFEST-*")))

    def test_it_keeps_voting_while_another_member_is_down(self):
        self.assertEqual(self.cluster[2].stop(), 0)
        change_bit(largest(self.victim, "*.sst", b"log"))
        wait_for(lambda: "STORE_DAMAGED" in codes(self.cluster[1]), 90, "the damage is reported", 0.2)
        sold = self.sale.sold
        wait_for(lambda: self.sale.sold >= sold + 40, 60, "the sale goes on")
        self.assertNotIn("storage.restarting", self.victim.log_text()[self.logged:])
        self.cluster[2].start()
        self.assert_heals()

    def test_repeated_crashes_are_reported_until_a_clean_stop(self):
        self.end_sale()
        for _ in range(3):
            Program.kill(self.victim)
            self.victim.start()
        wait_for(lambda: "NODE_CRASHING" in codes(self.cluster[1]), 20, "the crashes are reported", 0.2)
        self.assertEqual(self.cluster[1].ctl("cluster", "status").returncode, 1)
        self.assertEqual(self.victim.stop(), 0)
        self.assertNotIn("NODE_CRASHING", codes(self.victim.start()))


class Alone(ClusterCase):
    SIZE = 1

    def test_1_a_recovery_keeps_the_intact_part_of_the_log(self):
        node = self.cluster[1]
        self.cluster.put_event(definition("show", rows=1, seats=40))
        cluster_id = node.describe()["clusterId"]
        for seat in range(1, 41):
            Customer(node, "show").enter().buy(f"A-1-{seat}")
        node.kill()
        log = largest(node, "*.log")
        change_bit(log, 85)
        content = log.read_bytes()
        self.assertEqual(node.start(wait=False).process.wait(30), 1)
        self.assertIn(f"sluicectl cluster recover --unsafe --data {node.data} {cluster_id}", node.log_text())

        def recover(*options):
            return subprocess.run([PROGRAMS / "sluicectl", "cluster", "recover", "--unsafe", "--data", node.data, *options, cluster_id],
                                  text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertRegex(recover().stdout, "only damaged files had: show.*--accept-loss")
        self.assertEqual(log.read_bytes(), content)
        self.assertIn("DAMAGED", recover("--accept-loss").stdout)
        self.assertEqual((node.data / "old-store-1" / "rocks" / log.name).read_bytes(), content)
        node.start()
        wait_for(lambda: 20 < node.verify("show")["confirmed"] <= 40, 30, "most sales are kept")

    def test_2_it_stops_when_its_folder_is_deleted(self):
        node = self.cluster[1]
        shutil.move(node.data, self.folder / "moved")
        self.assertNotEqual(node.process.wait(10), 0)
        self.assertIn("was deleted or moved", node.log_text())


if __name__ == "__main__":
    main()
