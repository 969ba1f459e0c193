"""A loaded cluster at the last release's feature level is upgraded node by node, and nobody notices. The new level activates itself
after the last node, unless that is postponed; from then on the old program is turned away."""
import time

from cluster import ClusterCase
from cluster_load_test import SHOW, Guest, Load, Stroller
from harness import Case, Customer, definition, main, wait_for
from history_checks import HistoryChecks
from programs import PROGRAMS
from readers import ask
from shopper import History

OLD = PROGRAMS / "level-8"
NEWEST = 9  # see src/domain/model/feature_level.hpp


def await_activation(nodes):
    wait_for(lambda: all(n.admin("GET", "/cluster")["featureLevel"] == NEWEST for n in nodes), 30, f"level {NEWEST} is active", 0.2)


class Upgrade(HistoryChecks, ClusterCase):
    """One story; afterwards each test looks at one side of it."""

    OPTIONS = ("--checkpoint-log-mib", "1", "--active-sessions-max", "20")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.levels = [cls.levels_now()]
        cls.cluster.put_event(SHOW)
        cls.history = History()
        cls.told = {}
        load = Load(cls.cluster.nodes, cls.history, [Guest] * 4 + [Stroller] * 2)
        with load:
            load.await_answers(100)
            cls.before = time.monotonic()
            cls.run_as(cls.cluster[1], PROGRAMS)
            cls.run_as(cls.cluster[1], OLD)  # an operator who thinks better of it
            for node in cls.cluster.nodes:
                cls.upgrade(node)
            await_activation(cls.cluster.nodes)
            cls.after = time.monotonic()
            cls.tell("activate too much", "activate-feature", NEWEST + 1)
            # What a node said of itself before it was restarted is shown until it speaks again.
            wait_for(lambda: cls.levels_now()[1] == [NEWEST] * 3, 10, lambda: f"everybody runs the new one; {cls.levels_now()}")
            cls.levels.append(cls.levels_now())
            load.await_answers(100)
            load.await_variety("join", "claim", "hold", "pay")
        load.check()
        cls.node = cls.cluster[1]

    @classmethod
    def make_cluster(cls, *arguments, **options):
        made = super().make_cluster(*arguments, start=False, **options)
        for node in made.nodes:
            node.build = OLD
        made.start()
        return made

    @classmethod
    def levels_now(cls):
        told = cls.cluster.describe()
        return told["featureLevel"], [n.get("featureLevel") for n in told["nodes"]]

    @classmethod
    def tell(cls, what, *arguments):
        done = cls.cluster.any().ctl("cluster", *map(str, arguments))
        cls.told[what] = (done.returncode, done.stderr)

    @classmethod
    def run_as(cls, node, build):
        assert node.stop() == 0, f"{node.title}: {node.log_text()[-800:]}"
        node.build = build
        node.start()
        cls.cluster.await_replicated()

    @classmethod
    def upgrade(cls, node):
        cls.run_as(node, PROGRAMS)
        if node is not cls.cluster.nodes[-1]:
            cls.tell(f"activate with {node.number} of 3", "activate-feature", NEWEST)

    def test_the_old_program_is_another(self):
        self.assertEqual(self.levels[0], (NEWEST - 1, [NEWEST - 1] * 3))
        self.assertEqual(self.levels[1], (NEWEST, [NEWEST] * 3))

    def test_no_request_failed(self):
        counts = {name: len(self.history.of(name)) for name in ("join", "claim", "hold", "pay")}
        self.assertTrue(all(n >= 10 for n in counts.values()), counts)
        self.assertEqual([f for f in self.history.failures if self.before <= f[0] <= self.after], [])

    def test_what_is_new_waits_for_the_last_node(self):
        for upgraded in (1, 2):
            code, said = self.told[f"activate with {upgraded} of 3"]
            self.assertEqual(code, 1, said)
            self.assertIn("VERSION_TOO_OLD", said)
        self.assertIn("VERSION_TOO_OLD", self.told["activate too much"][1])

    def test_the_old_program_is_turned_away(self):
        node = self.cluster[3]
        self.assertEqual(node.stop(), 0)
        node.build = OLD
        try:
            node.start(wait=False)
            wait_for(lambda: not node.running, 20, "it ends")
            self.assertEqual(node.process.returncode, 1)
            self.assertIn(f"feature level {NEWEST}", node.log_text()[-600:])
        finally:
            node.kill()
            node.build = PROGRAMS
            node.start()
            self.cluster.await_replicated()

    def test_all_replicas_are_equal(self):
        self.cluster.await_equal_states()

    def test_every_node_proves_the_sale(self):
        for node in self.cluster.nodes:
            self.assert_adds_up(node, "show")


class Postponed(Case):
    def test_it_keeps_a_way_back_and_the_activation_recounts(self):
        node = self.make_node("--payment-mode", "test", provider=self.make_provider().start())
        node.build = OLD
        node.start().put_event(definition("show"))
        Customer(node, "show", "ann").enter().buy("A-1-1")
        node.act("show", "close")
        usual = node.options
        for build, options in ((PROGRAMS, (*usual, "--postpone-activation")), (OLD, usual), (PROGRAMS, (*usual, "--postpone-activation"))):
            node.stop()
            node.build, node.options = build, options
            told = node.start().ctl("cluster", "status", "--wait", "10")
            self.assertEqual(told.returncode, 0, told)
        self.assertIn(f"level {NEWEST - 1}", told.stdout)
        self.assertEqual(node.ctl("cluster", "activate-feature", str(NEWEST)).returncode, 0)
        await_activation([node])
        number = node.stats("show")["eventNumber"]
        wait_for(lambda: "countsAsTest" in str(ask(node, "/admin/v1/inspect/entity", kind="session", event=number, user="ann").json), 60,
                 "the closed event is recounted", 0.2)
        self.assertEqual(node.stats("show")["revenue"], 5000)  # a test cluster counts test payments


if __name__ == "__main__":
    main()
