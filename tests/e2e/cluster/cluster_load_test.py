"""Three nodes under load, and everything that may happen to one of them: those who are served elsewhere notice nothing, and
whatever was acknowledged is there."""
import random
import threading
import time

from cluster import ClusterCase
from harness import definition, main, wait_for
from history_checks import HistoryChecks
from shopper import History, Shopper, Walker

SEATS = [f"A-{row}-{n}" for row in range(1, 41) for n in range(1, 51)]


# What `Load` sells.
SHOW = definition("show", rows=40, seats=50, area=5000, price=1000, limitPerUser=8, keepActiveAfterBooking=True,
                  admission={"maxActiveUsers": 6})


def sold_in(history):
    """The holds that were paid for and kept."""
    return [h for h in history.holds.values() if h.get("free_from") == float("inf")]


class Balancer(threading.Thread):
    """What stands in front of nodes: looks which of them are ready."""

    def __init__(self, nodes):
        super().__init__(daemon=True)
        self.nodes = nodes
        self.ready = [True] * len(nodes)
        self.over = threading.Event()

    def run(self):
        while not self.over.wait(0.05):
            self.ready = [n.running and n.is_ready() for n in self.nodes]


class Guest(Shopper):
    """A shopper behind a balancer."""

    balancer = None

    def line(self):
        ready = self.balancer.ready
        if not ready[self.at]:
            self.go_to(next((n for n in range(len(ready)) if ready[n]), self.at))
        return super().line()

    def failed(self, operation, why):
        if isinstance(why, ConnectionRefusedError):  # nothing was sent: a balancer asks the next one
            return self.go_to((self.at + 1) % len(self.nodes))
        super().failed(operation, why)


class Stroller(Guest, Walker):
    """A walker behind a balancer."""


class Load:
    """Shoppers on all nodes, from `with` on to its end."""

    def __init__(self, nodes, history, kinds):
        self.stop = threading.Event()
        self.history = history
        self.balancer = Balancer(nodes)
        self.balancer.start()
        self.customers = [kind(n, nodes, "show", history, self.stop, SEATS, "floor") for n, kind in enumerate(kinds)]
        for c in self.customers:
            c.balancer = self.balancer

    def __enter__(self):
        for c in self.customers:
            c.start()
        return self

    def __exit__(self, *_):
        self.stop.set()
        until = time.monotonic() + 60
        for c in self.customers:  # in a cluster that stands still all of them ask for ever
            c.join(max(0.0, until - time.monotonic()))
        self.balancer.over.set()

    def await_answers(self, count, seconds=30):
        """So many more, wherever they were asked for; none are awaited once a customer failed."""
        told = self.history.operations
        enough = len(told) + count
        wait_for(lambda: len(told) >= enough or self.stop.is_set(), seconds, lambda: f"{count} more answers, {enough - len(told)} are missing")

    def await_history(self, condition, what):
        """Until `condition(history)` holds, or a customer failed."""
        def holds():
            with self.history.lock:
                return condition(self.history)
        wait_for(lambda: self.stop.is_set() or holds(), 60, what, 0.1)

    def await_variety(self, *names):
        """Until the history has every outcome that HistoryChecks needs, and ten of each named operation."""
        def is_varied(history):
            seats = [seat for hold in history.holds.values() for seat in hold["seats"]]
            return (sold_in(history) and history.of("cancel") and any(o["answer"]["state"] == "FAILED" for o in history.of("settle")) and
                    len(set(seats)) < len(seats) and all(len(history.of(name)) >= 10 for name in names))
        self.await_history(is_varied, f"a sale, a refund, a failed payment, a seat held twice, and ten each of {names}")

    def check(self):
        told = [repr(c.failure) for c in self.customers if c.failure] + [f"{c.name} hangs" for c in self.customers if c.is_alive()]
        if told:
            raise AssertionError("\n".join(told))


class UnderLoad(HistoryChecks, ClusterCase):
    """One long run; afterwards each test looks at one side of it."""

    OPTIONS = ("--checkpoint-log-mib", "1", "--active-sessions-max", "20")
    OPERATIONS = ("join", "claim", "hold", "extend", "release", "pay", "cancel", "leave")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.cluster.put_event(SHOW)
        cls.history = History()
        cls.phases = []  # (what, number of the node it happened to, from, to)
        load = Load(cls.cluster.nodes, cls.history, [Guest] * 6 + [Stroller] * 2)
        cls.load = load
        with load:
            load.await_answers(200)
            cls.everything_happens(load.stop)
            load.await_variety(*cls.OPERATIONS)
        load.check()
        cls.node = cls.cluster[1]

    @classmethod
    def everything_happens(cls, failed):
        steps = [cls.kill_leader, cls.kill_follower, cls.pause_leader, cls.pause_follower, cls.roll, cls.wipe_follower,
                 cls.wipe_leader, cls.roll, cls.power_cut]
        for step in steps:
            if failed.is_set():
                return
            step()
            for node in cls.cluster.nodes:
                node.wait_ready()
            cls.cluster.await_replicated()
            cls.load.await_answers(100)  # some in peace

    @classmethod
    def note(cls, what, node, began):
        cls.phases.append((what, node.number - 1, began, time.monotonic()))

    @classmethod
    def leader(cls):
        return cls.cluster.leader_of_event("show")

    @classmethod
    def follower(cls):
        leader = cls.leader()
        return random.Random(len(cls.phases)).choice([n for n in cls.cluster.nodes if n is not leader])

    @classmethod
    def kill(cls, what, node):
        began = time.monotonic()
        node.kill()
        cls.load.await_answers(200)  # of the others
        node.start()
        cls.note(what, node, began)

    @classmethod
    def kill_leader(cls):
        cls.kill("kill a leader", cls.leader())

    @classmethod
    def kill_follower(cls):
        cls.kill("kill a follower", cls.follower())

    @classmethod
    def pause(cls, what, node):
        began = time.monotonic()
        node.pause()
        time.sleep(4)  # time must pass: others vote after one or two seconds, and give its lines up later
        node.resume()
        cls.note(what, node, began)

    @classmethod
    def pause_leader(cls):
        cls.pause("pause a leader", cls.leader())

    @classmethod
    def pause_follower(cls):
        cls.pause("pause a follower", cls.follower())

    @classmethod
    def roll(cls):
        """One after the other, each once the last one is back."""
        for node in cls.cluster.nodes:
            began = time.monotonic()
            assert node.stop() == 0, f"{node.title}: {node.log_text()[-800:]}"
            node.start()
            cls.cluster.await_replicated()
            cls.note("restart", node, began)

    @classmethod
    def wipe(cls, what, node):
        began = time.monotonic()
        cls.cluster.wipe(node)
        cls.cluster.await_replicated()
        cls.note(what, node, began)

    @classmethod
    def wipe_follower(cls):
        cls.wipe("wipe a follower", cls.follower())

    @classmethod
    def wipe_leader(cls):
        cls.wipe("wipe a leader", cls.leader())

    @classmethod
    def power_cut(cls):
        began = time.monotonic()
        for node in cls.cluster.nodes:
            node.process.kill()
        for node in cls.cluster.nodes:
            node.kill()
        cls.cluster.restart_all()
        for node in cls.cluster.nodes:
            cls.note("power cut", node, began)

    # ---- what must hold ----

    def failures_in(self, what):
        """Of tries at nodes nothing happened to, neither then nor, where one waited for news, in the next phase."""
        told = []
        for name, _, began, ended in self.phases:
            if name == what:
                told += [f for f in self.history.failures if f[4] <= ended and began <= f[0] and not self.was_hit(f[1], f[4], f[0])]
        return told

    def may_be_behind(self, operation):
        """A node that stood still tells places as it knew them, until the leader's news reach it."""
        return any(what.startswith("pause") and victim == operation["node"] and ended - 0.1 < operation["told"] < ended + 1
                   for what, victim, _, ended in self.phases)

    def was_hit(self, node, sent, failed):
        """Whether a fault struck the node while the request was there. A freeze uses up the timeout of a request that fails later."""
        return any(victim == node and began <= failed and sent <= ended for _, victim, began, ended in self.phases)

    def test_the_run_was_worth_something(self):
        h = self.history
        counts = {name: len(h.of(name)) for name in self.OPERATIONS}
        print(f"\n{len(h.operations)} operations, {h.unknown} tries unknown; {counts}")
        for what, victim, began, ended in self.phases:
            spans = [o["told"] - o["tried"] for o in h.operations
                     if began <= o["told"] <= ended and o["node"] != victim and o["name"] != "settle"]  # which waits for news
            print(f"{what:18} n{victim + 1} {ended - began:5.1f} s, {len(spans):5} answers elsewhere, slowest {max(spans, default=0):.2f} s, "
                  f"{sum(1 for f in h.failures if began <= f[0] <= ended)} tries unknown")
        self.assertTrue(all(n >= 10 for n in counts.values()), counts)
        self.assertTrue(h.failures, "nobody noticed anything")
        self.assertTrue(any(p["checkpointIndex"] for p in self.node.describe()["partitions"]), "no checkpoint was ever written")

    def test_no_request_fails_elsewhere(self):
        for what in ("kill a leader", "kill a follower", "pause a leader", "pause a follower", "wipe a follower", "wipe a leader"):
            with self.subTest(what):
                self.assertEqual(self.failures_in(what), [])

    def test_nobody_waits_longer_than_three_seconds_elsewhere(self):
        """An election and a second try fit into two, on a quiet machine (failover_bench.py measures); this is the promise."""
        for what, victim, began, ended in self.phases:
            if what.startswith(("kill", "pause")):
                slow = [(round(o["told"] - o["tried"], 2), o["name"]) for o in self.history.operations
                        if o["tried"] <= ended and began <= o["told"] and o["node"] != victim and o["name"] != "settle"
                        and o["told"] - o["tried"] > 3]
                with self.subTest(what):
                    self.assertEqual(slow, [])

    def test_a_rolling_restart_fails_no_request_at_all(self):
        for name, victim, began, ended in self.phases:
            if name == "restart":
                with self.subTest(node=victim + 1):
                    self.assertEqual([f for f in self.history.failures if began <= f[0] <= ended], [])

    def test_all_replicas_are_equal(self):
        self.cluster.await_equal_states()
        told = self.cluster.describe()
        self.assertTrue(all(n["reachable"] for n in told["nodes"] if n["state"] != "REMOVED"), told)

    def test_every_node_proves_the_sale(self):
        for node in self.cluster.nodes:
            self.assert_adds_up(node, "show")

    def test_every_replica_can_prove_it(self):
        """Whoever leads recounts from its own copy: also those whose disk was replaced."""
        partition = self.cluster.homes["show"]
        for node in self.cluster.nodes:
            self.cluster.make_lead(node, partition)
            with self.subTest(leader=node.title):
                told = self.assert_adds_up(node, "show")
                self.assertEqual(told["joined"], len(self.history.of("join")))


if __name__ == "__main__":
    main()
