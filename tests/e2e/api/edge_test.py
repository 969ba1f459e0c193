"""What keeps greedy clients and robots off: limits, challenges and the block list, as clients behind a proxy meet them."""
import hashlib
import http.server
import json
import secrets
import threading
import urllib.parse

from cluster import ClusterCase
from harness import Case, Customer, definition, free_port, main, wait_for


def solved(challenge):
    """Works as the API description tells, and nothing else."""
    seed = hashlib.sha256(challenge["task"].encode()).digest()
    numbers = []
    for part in range(challenge["parts"]):
        n = 0
        while int.from_bytes(hashlib.sha256(seed + part.to_bytes(4, "big") + n.to_bytes(4, "big")).digest()[:4], "big") >> (32 - challenge["bits"]):
            n += 1
        numbers.append(f"{n:x}")
    return challenge["task"] + "." + "-".join(numbers)


class Judge(http.server.BaseHTTPRequestHandler):
    """A provider of challenges as Turnstile and hCaptcha document theirs: each answer counts once."""

    def do_POST(self):
        got = dict(urllib.parse.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        judged = self.server.judged
        judged.append(got)
        if self.server.is_broken:
            return self.send_error(503)
        host = got["response"].partition(" on ")[2] or "127.0.0.1"
        if got.get("secret") != "the secret":
            told = {"success": False, "error-codes": ["invalid-input-secret"]}
        elif got["response"].startswith("good") and sum(g["response"] == got["response"] for g in judged) == 1:
            told = {"success": True, "hostname": host, "challenge_ts": "2026-12-23T10:00:00Z", "error-codes": []}
        else:
            told = {"success": False, "error-codes": ["timeout-or-duplicate"]}
        body = json.dumps(told).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class EdgeCase(Case):
    OPTIONS = ("--trusted-proxy", "127.0.0.1, 10.0.0.0/8")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.node = cls.make_node(*cls.OPTIONS, provider=cls.provider).start()

    def put(self, event, **more):
        self.node.put_event(definition(event, fairShare=False, **more))
        return f"/api/v1/events/{event}"

    def ctl(self, *words):
        done = self.node.ctl(*words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def join(self, base, address, user=None, **fields):
        """Through the proxy on this machine."""
        fields = {"X_Forwarded_For": address, "User_Agent": "Firefox", "Accept_Language": "de", **fields}
        return self.node.client().post(base + "/queue", {"userId": user or secrets.token_hex(6)}, None, **fields)


class Limits(EdgeCase):
    def test_every_proxy_of_the_option_is_trusted(self):
        base = self.put("proxies", limits=[{"call": "join", "per": "address", "most": 1, "seconds": 600}])
        self.assertEqual([self.join(base, a).status for a in ("203.0.113.7", "203.0.113.7, 10.1.2.3")], [200, 429])

    def test_the_audit_sums_up_who_was_limited(self):
        def flood(event):
            base = self.put(event, limits=[{"call": "join", "per": "address", "most": 1, "seconds": 600}])
            self.assertEqual([self.join(base, "198.51.100.9").status for _ in range(3)][-1], 429)

        def lines(event):
            return [line for line in self.ctl("cluster", "audit").splitlines() if "calls kept off" in line and event in line]
        flood("audited")
        self.assertIn("LIMITED; most often 198.51.100.9 (join-address)", wait_for(lambda: lines("audited"), 30, "the audit tells", 0.3)[0])
        flood("audited")
        flood("witness")
        wait_for(lambda: lines("witness"), 30, "the node has looked again", 0.3)
        self.assertEqual(len(lines("audited")), 1)

    def test_a_change_counts_at_once_and_a_dry_run_refuses_nobody(self):
        dry = {"call": "join", "per": "address", "most": 1, "seconds": 600, "dryRun": True}
        base = self.put("dry", limits=[dry])
        self.assertEqual([self.join(base, "198.51.100.1").status for _ in range(3)], [200] * 3)
        self.put("dry", limits=[{**dry, "dryRun": False}])
        self.assertEqual(self.join(base, "198.51.100.1").status, 429)
        told = self.ctl("edge", "show")
        self.assertIn("COUNTED", told)
        self.assertIn("198.51.100.1", told)
        self.assertRegex(self.node.client(self.node.key).get("/metrics").body.decode(),
                         r'sluice_edge_calls_total{event="dry",deed="COUNTED",why="join-address"} 2')
        self.put("dry")
        self.assertEqual(self.join(base, "198.51.100.1").status, 200)

    def test_every_kind_of_call(self):
        limits = [{"call": call, "per": "identity", "most": 2, "seconds": 600} for call in ("poll", "hold", "pay", "admin")]
        base = self.put("kinds", limits=limits)
        ann = Customer(self.node, "kinds").enter()
        self.assertEqual([ann.http.get(base + "/queue", ann.token).status for _ in range(3)], [200, 200, 429])
        self.assertEqual([ann.try_hold({"seats": [f"A-1-{n}"]}).status for n in (1, 2, 3)], [201, 201, 429])
        hold = Customer(self.node, "kinds").enter()  # another person has their own
        held = hold.hold("A-2-1")
        self.assertEqual([hold.try_pay(held, {"method": "nonsense"}).status for _ in range(3)][-1], 429)
        path = "/admin/v1/events/kinds/stats"
        self.assertEqual([self.node.client(self.node.key).get(path).status for _ in range(3)], [200, 200, 429])
        self.put("kinds")  # the file can always be changed

    def test_devices_and_networks(self):
        base = self.put("by-device", limits=[{"call": "join", "per": "device", "most": 1, "seconds": 600}])
        for address, fields, status in (("203.0.113.1", {"X_Device": "phone"}, 200), ("203.0.113.1", {"X_Device": "phone", "User_Agent": "Edge"}, 429),
                                        ("203.0.113.1", {"X_Device": "laptop"}, 200), ("203.0.113.2", {"X_Device": "phone"}, 200),
                                        ("203.0.113.1", {}, 200), ("203.0.113.1", {}, 429), ("203.0.113.1", {"User_Agent": "Edge"}, 200)):
            self.assertEqual(self.join(base, address, **fields).status, status, (address, fields))
        base = self.put("by-network", limits=[{"call": "join", "per": "network", "most": 1, "seconds": 600}])
        for first, neighbour, stranger in (("203.0.113.1", "203.0.113.254", "203.0.112.1"), ("2001:db8:2:1::1", "2001:db8:2:ffff::1", "2001:db8:3::1")):
            self.assertEqual([self.join(base, a).status for a in (first, neighbour, stranger)], [200, 429, 200])

    def test_a_refused_call_spends_no_other_limit(self):
        base = self.put("two", limits=[{"call": "poll", "per": per, "most": most, "seconds": 600} for per, most in (("identity", 2), ("address", 1))])
        ann = Customer(self.node, "two").enter()
        told = [ann.http.get(base + "/queue", ann.token, X_Forwarded_For=f"203.0.113.{n}") for n in (1, 1, 1, 2, 3)]
        self.assertEqual([a.status for a in told], [200, 429, 429, 200, 429])
        self.assertIn('"poll-identity";r=1;', told[2].headers["RateLimit"])

    def waiting(self, event, limit):
        self.put(event, admission={"maxActiveUsers": 1}, limits=[{"call": "poll", "per": "identity", "most": 2, "seconds": 600, **limit}])
        Customer(self.node, event).enter()
        ann = Customer(self.node, event)
        ann.join()
        self.assertEqual(self.node.stats(event)["waitingUsers"], 1)
        return ann

    def test_early_claims_and_plain_pages_are_polls(self):
        ann = self.waiting("early", {})
        claim = lambda: ann.http.post(ann.base + "/queue/admission", {}, ann.token).status
        page = lambda: ann.http.get("/plain/early", Cookie=f"sluice-line-early={ann.token}")
        self.assertEqual([claim(), page().status, claim()], [202, 200, 429])
        refused = page()
        self.assertEqual((refused.status, refused.headers["Refresh"]), (429, "5"))
        self.assertIn(b"Your position is kept", refused.body)
        self.node.set_admission("early", maxActiveUsers=2)
        wait_for(lambda: claim() == 200, 10, "no limit keeps anybody from their turn")

    def test_servers_that_join_for_buyers_are_not_one_greedy_client(self):
        base = self.put("keyed", identity="keyed", limits=[{"call": "join", "per": "address", "most": 1, "seconds": 600}])
        shop = self.node.client(self.node.key)
        self.assertEqual([shop.post(base + "/queue", {"userId": f"buyer-{n}"}).status for n in range(3)], [200] * 3)

    def test_what_cannot_be_meant_is_refused_by_name(self):
        def refusal(limits):
            return self.node.client(self.node.key).request("PUT", "/admin/v1/events/odd", definition("odd", limits=limits)).json["detail"]
        self.assertIn("/limits/0/most is required", refusal([{"call": "join"}]))
        self.assertIn("per must be", refusal([{"call": "join", "per": "ip", "most": 1}]))
        self.assertIn("second join-address limit", refusal([{"call": "join", "most": 1}, {"call": "join", "most": 2}]))


class UnnamedProxy(EdgeCase):
    OPTIONS = ()

    def test_its_clients_are_not_taken_for_one(self):
        base = self.put("hidden", limits=[{"call": "join", "per": "address", "most": 1, "seconds": 600}])
        self.assertEqual([self.join(base, f"203.0.113.{n}").status for n in range(3)], [200] * 3)
        self.assertIn("--trusted-proxy 127.0.0.1", json.dumps(self.node.admin("GET", "/edge")))


class Blocked(EdgeCase):
    def test_a_blocked_client_keeps_the_place(self):
        base = self.put("blocked")
        ann = Customer(self.node, "blocked", "ann")
        ann.join()
        self.assertIn("is blocked until", self.ctl("edge", "block", "user:ann", "--for", "2h", "--reason", "resells"))
        self.assertEqual(ann.http.post(base + "/queue/admission", {}, ann.token).status, 403)
        refused = self.assert_problem(ann.http.post(base + "/queue/admission", {}, ann.token), 403, "CLIENT_BLOCKED")
        self.assertNotIn("resells", refused["detail"])
        self.assertEqual(ann.http.get(base + "/queue", ann.token).status, 200)
        self.assertIn("resells", self.ctl("edge", "blocked"))
        self.ctl("edge", "unblock", "user:ann")
        wait_for(lambda: ann.http.post(base + "/queue/admission", {}, ann.token).status == 200, 5, "ann may go on")
        told = self.ctl("cluster", "audit")
        self.assertIn("client blocked", told)
        self.assertIn("client unblocked", told)

    def test_a_gate_without_a_line_keeps_the_block_list(self):
        base = self.put("no-line", gate="fixed", admission={"mode": "off"})
        self.ctl("edge", "block", "198.51.100.9")
        self.assertEqual(self.node.client().get(base + "/gate", X_Forwarded_For="198.51.100.9").code, "CLIENT_BLOCKED")
        self.assertEqual(self.node.client().get(base + "/gate", X_Forwarded_For="198.51.100.10").status, 204)

    def test_a_network_and_never_a_carrier_by_mistake(self):
        base = self.put("network")
        self.ctl("edge", "block", "203.0.113.0/24")
        self.assertEqual(self.join(base, "203.0.113.200").status, 403)
        self.assertEqual(self.join(base, "203.0.114.1").status, 200)
        admin = self.node.client(self.node.key)
        self.assert_problem(admin.post("/admin/v1/blocklist", {"client": "10.0.0.0/8"}), 422, "BAD_VALUE")
        self.assert_problem(admin.post("/admin/v1/blocklist", {"client": "somebody"}), 422, "BAD_VALUE")
        self.assertEqual(admin.post("/admin/v1/blocklist", {"client": "172.16.0.0/12", "wide": True, "seconds": 1}).status, 201)
        self.assert_problem(admin.delete("/admin/v1/blocklist/203.0.115.0%2F24"), 404, "NOT_FOUND")
        self.assertEqual(admin.delete("/admin/v1/blocklist/203.0.113.0%2F24").status, 204)


class Challenges(EdgeCase):
    def test_everybody_at_join(self):
        base = self.put("at-join", challenge="at-join")
        refused = self.assert_problem(self.join(base, "203.0.113.1", "ann"), 403, "CHALLENGE_REQUIRED")
        answer = solved(refused["challenge"])
        self.assert_problem(self.join(base, "203.0.113.1", "ben", X_Challenge=answer), 403, "CHALLENGE_REQUIRED")  # another's work
        joined = self.join(base, "203.0.113.1", "ann", X_Challenge=answer)
        self.assertEqual(joined.status, 200)
        again = self.node.client().post(base + "/queue", {"userId": "ann"}, joined.json["token"])
        self.assertEqual(again.json["ticketNumber"], joined.json["ticketNumber"])  # the place is hers, without more work
        self.assertTrue(self.node.client().get(base).json["looksForRobots"])
        self.assertEqual(self.node.client().delete(base + "/queue", joined.json["token"]).status, 204)
        anew = lambda **more: self.node.client().post(base + "/queue", {"userId": "ann"}, joined.json["token"], **more)
        work = self.assert_problem(anew(), 403, "CHALLENGE_REQUIRED")["challenge"]  # an ended ticket spares nothing
        self.assertEqual(anew(X_Challenge=solved(work)).json["ticketNumber"], 2)

    def test_the_work_rises_for_a_busy_device_and_in_a_rush(self):
        base = self.put("rising", challenge="at-join")
        bits = lambda address: self.join(base, address).json["challenge"]["bits"]
        asked = [bits("203.0.113.30") for _ in range(6)]
        self.assertEqual(asked[:5], [13] * 5)
        self.assertGreaterEqual(asked[5], 15)
        strangers = (f"2001:db8:{n:x}::1" for n in range(0x10000))
        self.assertEqual({bits(next(strangers)) for _ in range(500)}, {13})
        wait_for(lambda: bits(next(strangers)) == 14, 20, "everybody works more", 0)
        self.assertIn("rush of joins", self.node.client(self.node.key).get("/metrics").body.decode())

    def test_anonymous_ones_are_known_by_their_key(self):
        base = self.put("nameless", challenge="at-join", identity="anonymous")
        client, key = self.node.client(), secrets.token_hex(16)
        self.assert_problem(client.post(base + "/queue", {}), 400, "IDEMPOTENCY_KEY_MISSING")
        work = self.assert_problem(client.post(base + "/queue", {}, None, key), 403, "CHALLENGE_REQUIRED")["challenge"]
        self.assertEqual(client.post(base + "/queue", {}, None, key, X_Challenge=solved(work)).status, 200)

    def test_only_those_who_behave_like_robots(self):
        base = self.put("on-score", challenge="on-score")
        person = self.join(base, "203.0.113.20", "ann").json
        browser = {"X_Forwarded_For": "203.0.113.20", "User_Agent": "Firefox", "Accept_Language": "de"}
        self.assertEqual(self.node.client().post(base + "/queue/admission", {}, person["token"], **browser).status, 200)
        robots = [self.join(base, "203.0.113.66", f"robot-{n}", User_Agent="script") for n in range(8)]
        self.assertEqual({r.status for r in robots}, {200})  # whoever is wrongly taken for one has the place already
        script = {**browser, "X_Forwarded_For": "203.0.113.66", "User_Agent": "script"}
        claim = lambda **more: self.node.client().post(base + "/queue/admission", {}, robots[0].json["token"], **script, **more)
        work = self.assert_problem(claim(), 403, "CHALLENGE_REQUIRED")["challenge"]
        self.assertGreater(work["bits"], 13)  # robots pay more
        self.assertEqual(claim(X_Challenge=solved(work)).status, 200)
        self.assertIn("many places from one device", self.ctl("edge", "show"))

    def test_a_dry_run_counts_robots_and_asks_nobody(self):
        base = self.put("dry-run", challenge="dry-run")
        robots = [self.join(base, "203.0.113.67", f"robot-{n}", User_Agent="script").json for n in range(8)]
        script = {"X_Forwarded_For": "203.0.113.67", "User_Agent": "script", "Accept_Language": "de"}
        claimed = self.node.client().post(base + "/queue/admission", {}, robots[0]["token"], **script)
        self.assertEqual(claimed.status, 200)
        self.assertRegex(self.ctl("edge", "show"), "COUNTED.*many places from one device")


class Turnstile(EdgeCase):
    NAME, SOURCE = "turnstile", "https://challenges.cloudflare.com"
    HOSTNAMES = ("--challenge-hostname", "127.0.0.1,Tickets.example")

    @classmethod
    def setUpClass(cls):
        Case.setUpClass.__func__(cls)
        cls.judge = http.server.ThreadingHTTPServer(("127.0.0.1", free_port()), Judge)
        cls.judge.judged, cls.judge.is_broken = [], False
        cls.judge.daemon_threads = True
        threading.Thread(target=cls.judge.serve_forever, daemon=True).start()
        cls.addClassCleanup(cls.judge.shutdown)
        secret = cls.folder / "secret"
        secret.write_bytes(b"the secret\r\n")
        cls.node = cls.make_node(*cls.HOSTNAMES, "--challenge-provider", cls.NAME, "--challenge-site-key", "0x4AAA", "--challenge-secret", str(secret),
                                 "--challenge-verify", f"http://127.0.0.1:{cls.judge.server_port}/siteverify",
                                 "--trusted-proxy", "127.0.0.1").start()

    def test_a_browser_without_the_widget_does_more_work(self):
        base = self.put("no-widget", challenge="at-join")
        work = self.assert_problem(self.join(base, "203.0.113.6", "dan", X_Challenge="unavailable"), 403, "CHALLENGE_REQUIRED")["challenge"]
        self.assertEqual((work["kind"], work["bits"]), ("work", 16))
        self.assertEqual(self.join(base, "203.0.113.6", "dan", X_Challenge=solved(work)).status, 200)

    def test_a_captcha_counts_only_on_our_hosts(self):
        base = self.put("hosts", challenge="at-join", origins=["https://shop.example"])
        join = lambda host, **more: self.join(base, "203.0.113.8", host, X_Challenge=f"good on {host}", **more)
        self.assertEqual(join("www.shop.example").status, 200)
        self.assertEqual(join("tickets.example", Origin="https://tickets.example").status, 200)
        self.assertEqual(self.assert_problem(join("othershop.example"), 403, "CHALLENGE_REQUIRED")["challenge"]["kind"], "work")
        self.assertIn("challenge.other-hostname hostname=othershop.example", self.node.log_text())
        self.assertEqual(join("other.example", Origin="https://other.example").status, 403 if self.HOSTNAMES else 200)

    def test_a_provider_judges_and_its_absence_stops_nobody(self):
        base = self.put("judged", challenge="at-join")
        asked = self.assert_problem(self.join(base, "203.0.113.5", "ann"), 403, "CHALLENGE_REQUIRED")["challenge"]
        self.assertEqual(asked, {"kind": self.NAME, "siteKey": "0x4AAA"})
        self.assert_problem(self.join(base, "203.0.113.5", "ann", X_Challenge="bad"), 403, "CHALLENGE_REQUIRED")
        self.assertEqual(self.join(base, "203.0.113.5", "ann", X_Challenge="good & well").status, 200)
        self.assertEqual(self.judge.judged[-1], {"secret": "the secret", "response": "good & well", "remoteip": "203.0.113.5"})
        self.assert_problem(self.join(base, "203.0.113.5", "ben", X_Challenge="good & well"), 403, "CHALLENGE_REQUIRED")  # used
        self.assertIn(self.SOURCE, self.node.client().get("/").headers["Content-Security-Policy"])
        self.judge.is_broken = True
        for _ in range(6):
            told = self.join(base, "203.0.113.5", "cho", X_Challenge="good one").json
        self.assertEqual(told["challenge"]["kind"], "work")
        self.assertEqual(self.join(base, "203.0.113.5", "cho", X_Challenge=solved(told["challenge"])).status, 200)
        self.assertIn("challenge.provider-away", self.node.log_text())


class HCaptcha(Turnstile):
    NAME, SOURCE = "hcaptcha", "https://*.hcaptcha.com"
    HOSTNAMES = ()


class Together(ClusterCase):
    OPTIONS = ("--trusted-proxy", "127.0.0.0/8")

    def test_nodes_count_together(self):
        self.cluster.put_event(definition("both", limits=[{"call": "join", "per": "address", "most": 40, "seconds": 600}]))

        def fit(node):
            client, count = node.client(), 0
            for _ in range(60):
                told = client.post("/api/v1/events/both/queue", {"userId": secrets.token_hex(6)}, None, X_Forwarded_For="203.0.113.7")
                count += told.status in (200, 202)
            return count
        first, second, _ = self.cluster.nodes
        wait_for(lambda: all(n["reachable"] for n in first.describe()["nodes"]), 20, "counts can reach every node")
        self.assertEqual(fit(first), 40)
        # A join without a user meets the limit, but spends none of it.
        probe = lambda: second.client().post("/api/v1/events/both/queue", {}, X_Forwarded_For="203.0.113.7").status
        wait_for(lambda: probe() == 429, 5, "the second node has the first one's count", 0.25)
        self.assertLessEqual(fit(second), 1)
        names = [n["node"] for n in first.admin("GET", "/edge")["nodes"]]
        self.assertEqual(len(names), 3)

    def test_a_gate_that_opens_while_nobody_keeps_the_line(self):
        for event, failure in (("opens", "open"), ("stays-shut", "closed")):
            self.cluster.put_event({"id": event, "name": event, "startsAt": "2031-05-01T20:00", "gate": "renewed", "timeZone": "UTC",
                                    "gateWhenDown": failure, "admission": {"maxActiveUsers": 1}})
        left, *others = self.cluster.nodes

        def asked(event):
            return left.client().get(f"/api/v1/events/{event}/gate", None, X_Forwarded_For="203.0.113.7").status
        self.assertEqual((asked("opens"), asked("stays-shut")), (401, 401))
        for node in others:
            node.kill()
        wait_for(lambda: asked("opens") == 204, 20, "the gate opens")
        self.assertEqual(asked("stays-shut"), 401)
        for node in others:
            node.start()
        wait_for(lambda: asked("opens") == 401, 20, "it is kept again")
        wait_for(lambda: "the gate let everybody pass" in left.ctl("cluster", "audit").stdout, 20, "the audit tells")
        self.assertRegex(left.ctl("cluster", "audit").stdout, r"opens.*203\.0\.113\.7")


if __name__ == "__main__":
    main()
