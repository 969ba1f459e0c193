"""The built-in gate as its operator meets it: a node that restarts, programs that know no queue, status, and load tests."""
import json
import socket
import subprocess
import threading

from gate_test import OwnGate, Site, Visitor
from harness import Case, definition, main, wait_for


class Room(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.site = Site()
        cls.addClassCleanup(cls.site.server_close)
        cls.addClassCleanup(cls.site.shutdown)
        cls.node = cls.make_node("--trusted-proxy", "127.0.0.1").start()
        cls.gate = OwnGate(cls.make_folder("gate"), cls.site.server_port, cls.node.port).start()
        cls.programs.append(cls.gate)
        cls.url = f"http://127.0.0.1:{cls.gate.port}"

    def put(self, gate="renewed", **admission):
        self.node.put_event({"id": "shop", "name": "The shop", "startsAt": "2031-05-01T20:00", "gate": gate, "timeZone": "UTC",
                             "admission": {"usersPerMinute": 60_000, "maxActiveUsers": 1, "activeTtlSeconds": 600, **admission}})
        self.addCleanup(self.node.admin, "DELETE", "/events/shop?force=true")

    def enter(self, **fields):
        visitor = Visitor(self.gate)
        visitor.keep(visitor.open(**fields))
        return visitor

    def test_a_visitor_stays_while_the_only_node_restarts(self):
        self.put(maxActiveUsers=2)
        visitor = self.enter()
        statuses, is_over = set(), threading.Event()

        def browse():
            while not is_over.wait(0.02):
                statuses.add(visitor.open("/order", "POST", b"a hat").status)
        browsing = threading.Thread(target=browse)
        browsing.start()
        try:
            for stop in (self.node.stop, self.node.kill):
                stop()
                thief = Visitor(self.gate)
                self.assertEqual(thief.open().status, 503)
                thief.cookies = dict(visitor.cookies)
                self.assertEqual(thief.open(**{"User-Agent": "another"}).status, 503)
                self.node.start()
                wait_for(lambda: self.gate.client().get("/line/readyz").status == 200, 20, "the gate finds the node")
        finally:
            is_over.set()
            browsing.join()
        self.assertEqual(statuses, {200})
        self.assertIn("__Host-sluice-shop", self.enter(**{"User-Agent": "a newcomer"}).cookies)
        self.assertEqual(self.node.stats("shop")["activeUsers"], 2)

    def test_a_download_fails_and_takes_no_place(self):
        self.put()
        self.enter()
        file = self.folder / "report.zip"
        done = subprocess.run(["curl", "-fso", str(file), self.url + "/report.zip"], check=False, timeout=60)
        self.assertEqual((done.returncode, file.exists(), self.node.stats("shop")["waitingUsers"]), (22, False, 0))
        told = self.gate.client().get("/report.zip")
        told = self.gate.client().get("/report.zip", X_Queue_Token=told.headers["X-Queue-Token"])
        self.assertEqual((told.status, told.headers["X-Queue-Position"]), (429, "1"))

    def test_status_counts_who_uses_the_site(self):
        self.put(maxActiveUsers=3, mode="always", claimWindowSeconds=600)
        absent, present = Visitor(self.gate), Visitor(self.gate)
        absent.join()
        present.join()
        present.claim()
        wait_for(lambda: present.is_inside() and self.node.stats("shop")["visits"]["inUse"] == 1, 20, "one visit is in use", 0.2)
        self.assertIn("1 of 2 admitted visitors used the site", self.node.ctl("event", "stats", "shop").stdout)
        waiting = [Visitor(self.gate).join() for _ in range(2)]
        wait_for(lambda: self.node.stats("shop")["limitedBy"].get("unclaimedUsers") == len(waiting), 20, "the room is full", 0.2)
        self.assertIn("2 have not entered: claimWindowSeconds limits admission", self.node.ctl("event", "stats", "shop").stdout)
        self.assertIn('sluice_gate_visits_in_use{event="shop"} 1', self.node.client().get("/metrics").body.decode())

    def test_a_restarted_node_knows_how_long_the_visits_have_left(self):
        self.put("fixed", activeTtlSeconds=3600)
        self.enter()
        token = self.node.client().post("/api/v1/events/shop/queue", {}).json["token"]

        def told():
            return self.node.client().get("/api/v1/events/shop/queue", token).json.get("estimatedWaitSeconds", {}).get("likely", 0)
        wait_for(lambda: told() > 3000, 30, told)
        self.node.kill()
        self.node.start()
        wait_for(lambda: told() > 3000, 30, told)

    def load_test(self, *words, code=0):
        done = self.node.ctl("--json", "load-test", *words, "--seconds", "6", "--visit-seconds", "1", "--pause-seconds", "0.3",
                             "--max-latency", "60000", "--yes")
        self.assertEqual(done.returncode, code, done)
        return json.loads(done.stdout)

    def test_a_load_test_through_the_gate_finds_its_cap(self):
        self.put(maxActiveUsers=5)
        report = self.load_test("sudden", "shop", "--gate", self.url, "--path", "/", "--path", "/basket", "--rate", "1800")
        self.assertEqual((report["limitedBy"], report["failures"]), ("SETTINGS", []))
        self.assertTrue(0 < max(i["active"] for i in report["intervals"]) <= 5, report)
        stats = self.node.stats("shop")
        self.assertEqual((stats["waitingUsers"], stats["activeUsers"]), (0, 0), "its visitors have left")

    def test_a_site_that_hangs_sustains_no_load(self):
        self.put(maxActiveUsers=100)
        with socket.create_server(("127.0.0.1", 0), backlog=100) as silent:
            gate = OwnGate(self.make_folder("hanging"), silent.getsockname()[1], self.node.port, "--site-timeout", "4").start()
            self.addCleanup(gate.kill)
            done = self.node.ctl("--json", "load-test", "sustained", "shop", "--gate", f"http://127.0.0.1:{gate.port}", "--seconds", "3",
                                 "--max-latency", "200", "--yes")
        self.assertEqual((done.returncode, json.loads(done.stdout)["limitedBy"]), (1, "SERVER"), done)

    def test_a_load_test_of_the_api_buys_and_fails_when_nobody_gets_in(self):
        self.node.put_event(definition("show", identity="anonymous", categories=[{"id": "seat", "name": "Seat", "price": 0}]))
        report = self.load_test("gradual", "show", "--rate", "240", "--hold", '{"best": {"quantity": 1}}', "--pay", '{"method": "free"}')
        self.assertEqual(report["failures"], [])
        self.assertGreater(self.node.stats("show")["sold"], 0)
        self.node.act("show", "close")
        report = self.load_test("sustained", "show", code=1)
        self.assertEqual((report["usersPerMinute"], report["failures"][0]["cause"][4:]), (0, "EVENT_CLOSED"))


if __name__ == "__main__":
    main()
