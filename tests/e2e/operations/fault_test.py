"""A state machine fails in a log entry, on one node and on three: only its event is suspended, and nothing acknowledged is lost."""
import http.client
import os
import resource

from backups import Destination, await_copied, destroy
from cluster import Cluster
from harness import PROGRAMS, Case, Customer, definition, main, wait_for

POISONS = "poison-assertion poison-exception poison-overflow"
UNREACHABLE = (OSError, http.client.HTTPException)


def findings(node):
    try:
        return {finding["code"]: finding for finding in node.client(timeout=5).get("/readyz").json.get("findings", ())}
    except UNREACHABLE:
        return {}


class FaultCase(Case):
    SIZE = 1

    def setUp(self):
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        os.environ["SLUICE_TEST_FAULTS"] = POISONS
        folder = self.make_folder(self._testMethodName[:40])
        self.backup = Destination(folder)
        self.cluster = Cluster(folder, self.make_provider(folder.name).start(), self.SIZE, False, (*self.backup.options, "--alert-after", "1s"))
        for node in self.cluster.nodes:
            node.build = PROGRAMS / "faulty"
            self.addCleanup(node.end)
        self.cluster.start()
        self.node = self.cluster[1]
        for event in "bad", "good":  # beside the catalogue, without which no node serves
            self.cluster.put_event(definition(event, history="day"))
            self.node.move(event, 0)
            Customer(self.node, event).enter().buy("A-1-1")
        self.restarts = 0

    def poison(self, word, path="/api/v1/events/bad/queue", field="userId", **more):
        try:
            self.assertEqual(self.node.client(self.node.key if more else None).post(path, {field: word, **more}).status, 503)
        except UNREACHABLE:
            pass

    def supervise(self, nodes, condition, what):
        """Restarts what has crashed, as systemd does, until the condition holds for each node."""
        def holds():
            for node in nodes:
                if not node.running:
                    self.restarts += 1
                    node.start(wait=False)
            return all(map(condition, nodes))
        wait_for(holds, 90, lambda: f"{what}: {[findings(node) for node in nodes]}", 0.1)

    def await_suspension(self, nodes):
        self.supervise(nodes, lambda node: node.is_ready() and "EVENT_SUSPENDED" in findings(node), "the suspension")

    def release(self, event="bad"):
        wait_for(lambda: self.node.ctl("event", "release", event).returncode == 0, 30, "the release, which needs a leader", 0.2)
        wait_for(lambda: not any("EVENT_SUSPENDED" in findings(node) for node in self.cluster.live()), 20, "the finding ends")

    def assert_contained(self, seat):
        self.assert_problem(self.node.client().post("/api/v1/events/bad/queue", {"userId": "ann"}), 503, "EVENT_SUSPENDED")
        self.await_shown("PAUSED", True)
        self.assertEqual(self.node.stats("bad")["limitedBy"]["code"], "SUSPENDED")
        self.assertRegex(self.node.ctl("event", "list").stdout, r"(?m)^bad +SUSPENDED")
        Customer(self.node, "good").enter().buy(seat)

    def await_shown(self, phase, is_suspended):
        def shown():
            answers = [self.node.client().get(f"/api/v1/events/bad{path}").json for path in ("", "/status")]
            return {(answer.get("phase"), answer.get("suspended", False)) for answer in answers}
        wait_for(lambda: shown() == {(phase, is_suspended)}, 20, shown, 0.1)

    def assert_sells(self, seat, sold):
        self.await_shown("OPEN", False)
        Customer(self.node, "bad").enter().buy(seat)
        self.assertEqual(self.assert_adds_up(self.node, "bad")["confirmed"], sold)


class OnOneNode(FaultCase):
    def test_each_kind_of_fault_suspends_its_event(self):
        causes = "a planted assertion", "a planted exception", "Segmentation fault"
        for count, (word, cause) in enumerate(zip(POISONS.split(), causes), 1):
            self.poison(word)
            self.await_suspension([self.node])
            self.assertEqual(self.restarts, 2 * count)
            self.assert_contained(f"A-2-{count}")
            status = self.node.ctl("cluster", "status")
            self.assertRegex(status.stdout + status.stderr, rf"event bad is suspended after a fault in entry \d+ of partition 0.*{cause}")
            wait_for(lambda: cause in str(self.node.admin("GET", "/alerts")), 30, "an alert names the cause", 0.2)
            self.assertIn("release it first", self.node.ctl("cluster", "move", "bad", "1").stderr)
            self.node.kill()
            self.node.start()
            self.assert_contained(f"A-2-{count + 3}")
            self.release()
            self.assert_sells(f"A-2-{count}", 1 + count)
        self.assertIn("is not suspended", self.node.ctl("event", "release", "bad").stderr)
        await_copied(self.node)
        self.assertIn("bad: 4 of 20 sold", self.backup.verify())

    def test_a_gate_that_is_off_or_fails_open_lets_visitors_pass(self):
        for settings in {"admission": {"mode": "off"}}, {"gateWhenDown": "open"}:
            self.cluster.put_event(definition("bad", gate="fixed", **settings), confirm=True)
            self.poison("poison-assertion")
            self.await_suspension([self.node])
            self.await_shown("PAUSED", True)
            self.assertEqual(self.node.client().get("/api/v1/events/bad/gate").status, 204)
            self.release()

    def test_a_restore_releases_the_event(self):
        self.poison("poison-assertion")
        self.await_suspension([self.node])
        await_copied(self.node)
        self.node.stop()
        destroy(self.node)
        self.backup.restore(self.node, "--name", self.node.title)
        self.cluster.found()
        lasting = {"BACKUP_ON_DATA_DISK", "BACKUP_UNVERIFIED"}  # true of every backup in this suite
        wait_for(lambda: set(findings(self.node)) == lasting, 60, lambda: findings(self.node), 0.2)
        self.assert_sells("A-1-2", 2)

    def test_a_fault_that_does_not_recur_suspends_nothing(self):
        self.poison("poison-assertion")
        self.node.process.wait(30)
        os.environ["SLUICE_TEST_FAULTS"] = ""
        self.node.start()
        self.assert_sells("A-1-2", 2)

    def test_the_catalogue_misses_only_the_faulty_command(self):
        self.poison("poison-exception", "/admin/v1/keys", "name", role="viewer")
        self.await_suspension([self.node])
        self.node.admin("POST", "/keys", {"name": "another", "role": "viewer"})
        self.assertEqual([key["name"] for key in self.node.admin("GET", "/keys")["keys"]], ["admin", "another"])
        self.assert_sells("A-1-2", 2)
        self.release("sluice.catalogue")

    def test_an_acknowledged_entry_is_never_omitted(self):
        self.node.move("bad", 1)
        self.node.stop()
        self.node.options = ()  # a base backup would take a checkpoint
        self.node.start(env={**os.environ, "SLUICE_TEST_FAULTS": ""})
        self.node.put_event(definition("bad"), confirm=True)  # and so would its history
        self.node.stop()
        self.node.start(env={**os.environ, "SLUICE_TEST_FAULTS": ""})
        Customer(self.node, "bad", "poison-assertion").enter().buy("A-1-2")
        self.node.kill()
        self.supervise([self.node], lambda node: node.is_ready() and "ENTRY_FAILING" in findings(node), "the stall")
        self.assertIn("run a version of sluiced without this fault", findings(self.node)["ENTRY_FAILING"]["fix"])
        Customer(self.node, "good").enter().buy("A-1-2")
        self.node.stop()
        self.node.build = PROGRAMS
        self.node.start()
        self.assert_sells("A-1-3", 3)


class OnThreeNodes(FaultCase):
    SIZE = 3

    def latest_base_backup(self):
        await_copied(self.node)
        return self.node.admin("GET", "/backups")["continuous"]["baseBackupAt"]

    def test_the_suspension_waits_for_every_voter_unless_it_is_forced(self):
        *running, absent = self.cluster.nodes
        for count, is_forced in enumerate((False, True), 2):
            absent.stop()
            based = self.latest_base_backup()
            self.poison("poison-assertion")
            self.supervise(running, lambda node: "ENTRY_FAILING" in findings(node), "the stall")
            finding = findings(self.node)["ENTRY_FAILING"]
            self.assertIn("start the members that are down", finding["fix"])
            if is_forced:
                self.node.stop()
                self.node.extra += ["--suspend-unsafe", "0:" + finding["message"].partition("entry ")[2].split()[0]]
                self.await_suspension(running)
            self.await_suspension(self.cluster.nodes)
            self.assert_contained(f"A-1-{count}")
            self.assertGreater(self.latest_base_backup(), based)
            self.release()
            self.assert_sells(f"A-1-{count}", count)
        self.cluster.await_equal_states()

    def test_a_fault_of_one_node_suspends_nothing(self):
        *healthy, faulty = self.cluster.nodes
        for node in healthy:
            node.stop()
            node.build = PROGRAMS
            node.start()
        Customer(self.node, "bad", "poison-exception").enter().buy("A-1-2")
        self.supervise([faulty], lambda node: node.is_ready() and "partition.forgotten" in node.log_text(), "it copies the others' data")
        self.cluster.await_replicated()
        self.assert_sells("A-1-3", 3)
        self.cluster.await_equal_states()


if __name__ == "__main__":
    main()
