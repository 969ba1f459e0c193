"""What the three sales share: a demo file applied to three nodes, a leader killed halfway, and the verdict."""
import random
import re
import shutil
import time

from programs import REPOSITORY, wait_for
from sales.crowd import Crowd
from sales.feed_checker import FeedChecker, read_feed

DEMOS = REPOSITORY / "tools" / "demo"


class Sale:
    """`scale` is the fraction of the full number of people and stock."""

    def __init__(self, cluster, folder, scale=1.0, connections=256):
        self.cluster = cluster
        self.folder = folder
        self.scale = scale
        self.crowd = Crowd(cluster.nodes, connections)
        self.random = random.Random(1)
        self.buyers = []
        self.figures = {}
        self.killed = None
        self.key = self.make_key("caller")
        shutil.copytree(DEMOS, folder, ignore=shutil.ignore_patterns("imported"))
        (folder / "imported").mkdir()

    def make_key(self, role):
        return self.cluster.any().admin("POST", "/keys", {"name": f"{type(self).__name__}-{role}".lower(), "role": role})["key"]

    def scaled(self, number):
        return max(1, round(number * self.scale))

    def ctl(self, *arguments):
        done = self.cluster.any().ctl(*map(str, arguments))
        assert done.returncode == 0, done
        return done.stdout

    def apply(self, demo, events, changes=(), options=()):
        """Applies the demo with `keyed` identity, so that buyers have names, and with other texts replaced."""
        file = self.folder / demo
        text = re.sub(r"(?m)^identity:.*\n", "", file.read_text()) + "identity: keyed\n"
        for old, new in changes:
            assert old in text, f"{demo} has no {old}"
            text = text.replace(old, new)
        file.write_text(text)
        self.ctl("event", "apply", "-f", file, *options)
        for event in events:
            self.cluster.homes[event] = self.cluster.any().admin("GET", f"/events/{event}/place")["partition"]

    def kill_leader(self, event):
        self.killed = self.cluster.leader_of_event(event)
        self.killed.kill()

    def timed(self, name, people, act, midway=None):
        began = time.monotonic()
        self.crowd.run(people, act, midway)
        self.figures[name + " seconds"] = round(time.monotonic() - began, 1)

    def restart_killed(self):
        self.killed.start()

    def judge(self, event, terms, is_sold_out=False):
        """The checker after the whole feed. Sluice's own recount must agree."""
        node = self.cluster.any()
        checker = FeedChecker(terms).read(read_feed(node, event))
        checker.check_end([buyer for buyer in self.buyers if buyer.event == event], is_sold_out)
        assert not checker.faults, f"{event}: {len(checker.faults)} faults:\n" + "\n".join(checker.faults[:10])
        wait_for(lambda: node.verify(event)["ok"], 30, lambda: f"verify agrees: {node.verify(event)}", 0.5)
        return checker
