"""A script against the demos and a plain sale, on three nodes: allowances outlast a failover, and staff can see and clear it."""
import collections
import itertools
import json
import secrets

from cluster import ClusterCase
from harness import REPOSITORY, definition, main, wait_for

SCRIPT = "203.0.113.7"


class Scripts(ClusterCase):
    OPTIONS = ("--trusted-proxy", "127.0.0.0/8")

    def ctl(self, *arguments):
        done = self.cluster.any().ctl(*arguments)
        self.assertEqual(done.returncode, 0, done)
        return done.stdout

    def join(self, node, event, address):
        """With other headers each time; a 503 during an election is repeated."""
        key = secrets.token_hex(16)
        fields = {"X-Forwarded-For": address, "X-Device": secrets.token_hex(8), "User-Agent": secrets.token_hex(8), "Idempotency-Key": key}

        def answered():
            answer = node.client().request("POST", f"/api/v1/events/{event}/queue", {}, headers=fields)
            return answer if answer.status != 503 else None
        answer = wait_for(answered, 30, "a join is answered")
        self.assertIn(answer.status, (200, 202), answer)
        return answer.json

    def test_the_demos_allowances_hold_across_nodes_and_a_failover(self):
        for file in ("course.yaml", "theatre.yaml"):
            self.ctl("event", "apply", "-f", str(REPOSITORY / "tools" / "demo" / file))
        hamlet = next(e["id"] for e in self.cluster.any().client().get("/api/v1/events").json["events"] if e["id"].startswith("hamlet"))
        fast = collections.Counter()

        def run_script():
            for event, node in zip(["course", hamlet] * 30, itertools.cycle(self.cluster.live())):
                fast[event] += not self.join(node, event, SCRIPT).get("slowed")
        for victim in self.cluster.nodes:  # each leader fails once
            run_script()
            victim.kill()
            run_script()
            victim.start()
            self.cluster.await_replicated()
        self.assertLess(fast["course"], 120 / 10)
        self.assertLess(fast[hamlet] * 6, 2004 / 10)
        self.assertEqual(self.join(self.cluster.any(), "course", "198.51.100.1")["state"], "ADMITTED")
        self.cluster.await_equal_states()

    def test_staff_are_told_of_people_who_wait_only_for_their_address(self):
        self.cluster.put_event(definition("office", identity="anonymous"))
        slowed = sum(bool(self.join(self.cluster.any(), "office", "198.51.100.200").get("slowed")) for _ in range(15))
        self.join(self.cluster.any(), "office", "198.51.99.1")
        wait_for(lambda: "BUYERS_SLOWED" in json.dumps(self.cluster.leader_of_event("office").describe()), 30, "the finding")
        self.assertIn(f"in order except that {slowed} slowed entries were overtaken", self.ctl("fairness", "office"))

    def test_staff_are_alerted_and_clear_a_script_and_the_order_stays_true(self):
        self.cluster.put_event(definition("plain", identity="anonymous", fairShare=False, receipts=True, admission={"maxActiveUsers": 2}))
        self.assertIn("fairShare", self.ctl("event", "warm-up", "plain"))
        node = self.cluster.any()
        for address in (SCRIPT, "192.0.2.9"):
            for _ in range(30):
                self.join(node, "plain", address)
        person = self.join(node, "plain", "198.51.100.1")
        wait_for(lambda: "CLIENT_DOMINATES" in json.dumps(self.cluster.leader_of_event("plain").describe()), 30, "the finding")
        self.assertIn("sluicectl edge remove plain hash:", self.ctl("fairness", "plain"))

        self.assertIn("would end 28 waiting entries, 2 visits", self.ctl("edge", "remove", "plain", SCRIPT, "--dry-run"))
        self.assertIn("ended 28 waiting entries, 2 visits", self.ctl("edge", "remove", "plain", SCRIPT, "--yes"))
        self.ctl("edge", "block", "192.0.2.0/24")
        wait_for(lambda: node.client().get("/api/v1/events/plain/queue", person["token"]).json["state"] == "ADMITTED", 20, "the person's turn")

        self.cluster.any().act("plain", "close")
        wait_for(lambda: node.client().get("/api/v1/events/plain/order").json.get("says", {}).get("final"), 30, "the final statement")
        self.assertIn("nobody was overtaken", self.ctl("verify-order", "plain"))
        self.assertIn("client_removed", self.ctl("audit", "plain"))
        self.assertNotIn("203.0.113", self.ctl("audit", "plain") + self.ctl("cluster", "audit"))
        self.assert_adds_up(node, "plain")


if __name__ == "__main__":
    main()
