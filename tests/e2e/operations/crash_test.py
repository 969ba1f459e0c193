"""kill -9 under load, at least thirty times: at random moments, while the node starts, and while it writes checkpoints.
Afterwards the customers' own history must agree with the node and with the payment provider."""
import random
import threading
import time

from harness import Case, definition, main, wait_for
from history_checks import HistoryChecks
from shopper import History, Shopper, Walker

KILLS = 36
PRICE = 1000
SEATS = [f"A-{row}-{n}" for row in range(1, 41) for n in range(1, 51)]


class Crash(HistoryChecks, Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.node = cls.make_node("--checkpoint-log-mib", "1", "--active-sessions-max", "20", provider=cls.provider)
        cls.node.start()
        cls.node.put_event(definition("show", rows=40, seats=50, area=5000, price=PRICE, limitPerUser=8,
                                      keepActiveAfterBooking=True, admission={"maxActiveUsers": 6}))
        cls.history = History()
        cls.kills = {"at random": 0, "while starting": 0, "while writing a checkpoint": 0}
        cls.start_takes, cls.stop_takes = 0.08, 0.03  # seconds; halved where this machine turns out faster
        cls.run_under_fire()

    # ---- the run ----

    @classmethod
    def run_under_fire(cls):
        stop = threading.Event()
        customers = [kind(n, [cls.node], "show", cls.history, stop, SEATS, "floor")
                     for n, kind in enumerate([Shopper] * 6 + [Walker] * 2)]
        for c in customers:
            c.start()
        dice = random.Random(7)
        try:
            for n in range(KILLS):
                cls.node.wait_ready()
                if n == KILLS - 3:  # a slow machine may not have logged enough for one yet
                    wait_for(lambda: cls.has_checkpoint() or stop.is_set(), 90, "a checkpoint", 0.2)
                time.sleep(dice.uniform(0.1, 1.5))  # time must pass: the moment of each kill is drawn
                if stop.is_set():
                    break
                cls.kill_once(n, dice)
                cls.node.start(wait=False)
            cls.node.wait_ready()
            enough = len(cls.history.operations) + 200  # some load without trouble, too
            wait_for(lambda: len(cls.history.operations) >= enough or stop.is_set(), 30, "customers go on")
        finally:
            stop.set()
            over = time.monotonic() + 60
            for c in customers:
                c.join(max(0, over - time.monotonic()))
        failures = [repr(c.failure) for c in customers if c.failure] + [f"{c.name} hangs" for c in customers if c.is_alive()]
        if failures:
            raise AssertionError("\n".join(failures))

    @classmethod
    def has_checkpoint(cls):
        return any(p.get("checkpointIndex") for p in cls.node.admin("GET", "/cluster")["partitions"])

    @classmethod
    def kill_once(cls, n, dice):
        node, kind = cls.node, "at random"
        if n % 3 == 1:
            node.kill()
            node.start(wait=False)
            time.sleep(dice.uniform(0, cls.start_takes))
            kind = "while starting" if not node.is_ready() else kind
            if not cls.kills["while starting"] and kind == "at random":
                cls.start_takes /= 2
        elif n % 3 == 2:
            # A node told to stop writes a checkpoint of everything first.
            node.process.terminate()
            time.sleep(dice.uniform(0, cls.stop_takes))
            kind = "while writing a checkpoint"
        if node.running:
            cls.kills[kind] += 1
        else:
            cls.stop_takes /= 2
        node.kill()

    # ---- what must hold ----

    def test_the_run_was_worth_something(self):
        h = self.history
        self.assertGreaterEqual(sum(self.kills.values()), 30, self.kills)
        self.assertTrue(all(self.kills.values()), self.kills)
        counts = {name: len(h.of(name)) for name in ("join", "claim", "hold", "extend", "release", "pay", "cancel", "leave")}
        retried = sum(1 for o in h.operations if o["tries"] > 1)
        print(f"\n{len(h.operations)} operations, {retried} retried, {h.unknown} tries unknown; {counts}; {self.kills}")
        self.assertTrue(all(n >= 10 for n in counts.values()), counts)
        self.assertGreaterEqual(retried, 30)
        self.assertTrue(self.has_checkpoint(), "no checkpoint was ever written")


if __name__ == "__main__":
    main()
