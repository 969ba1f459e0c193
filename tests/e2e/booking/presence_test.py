"""A missed turn is kept; who has to queue, and from when on; and nobody is let in for whom there is no seat."""
import base64
import datetime
import json
import subprocess
import time

from cluster import ClusterCase
from harness import Customer, definition, main, wait_for


class Presence(ClusterCase):
    """People speak through any node; the line is led by one."""

    def line(self, event, **admission):
        """One inside, and more behind, at different nodes."""
        self.cluster.put_event(definition(event, admission={"maxActiveUsers": 1, **admission}))
        people = [Customer(self.cluster.nodes[n % 3], event) for n in range(5)]
        for p in people:
            p.join()
        people[0].claim()
        return people

    @staticmethod
    def look(customer):
        answer = customer.http.get(customer.base + "/queue", customer.token)
        assert answer.status == 200, answer
        return answer.json

    def finish(self, customer):
        self.assertEqual(customer.http.post(customer.base + "/queue/complete", {}, customer.token).status, 204)

    def test_a_missed_turn_outlasts_a_failover_and_its_owner_is_next(self):
        inside, locked, second, third, last = self.line("away", claimWindowSeconds=3)
        self.finish(inside)
        wait_for(lambda: self.look(second)["state"] == "ADMITTED", 10, "the slot goes to the next one")
        self.cluster.any().act("away", "pause")
        leader = self.cluster.leader_of_event("away")
        leader.kill()
        leader.start()
        self.cluster.await_replicated()
        for customer in (locked, third, last):
            customer.http.close()
        claim = lambda: locked.http.post(locked.base + "/queue/admission", {}, locked.token)
        told = wait_for(lambda: (answer := claim()).status == 202 and answer.json, 30, "the claim waits for the end of the pause")
        self.assertEqual((told["state"], told["position"]), ("WAITING", 1))
        self.cluster.any().admin("PATCH", "/events/away/admission", {"claimWindowSeconds": 600})
        self.cluster.any().act("away", "resume")
        wait_for(lambda: claim().status == 200, 10, "whoever came back is next")
        self.assertEqual(self.look(last)["state"], "WAITING")
        self.assert_adds_up(self.cluster[1], "away")


class Doors(ClusterCase):
    SIZE = 1

    def put(self, event, **more):
        self.cluster.put_event(definition(event, **more))
        return self.cluster[1]

    def test_no_more_are_let_in_than_there_are_seats_for(self):
        node = self.put("scarce", rows=1, seats=6, admission={"admitByStock": True})
        people = [Customer(node, "scarce") for _ in range(6)]
        states = [p.join()["state"] for p in people]
        self.assertEqual(states, ["ADMITTED"] * 3 + ["STANDBY"] * 3)  # two seats each, as long as nobody has bought
        self.assertEqual(node.client().get("/api/v1/events/scarce/status").json["standbyFrom"], 1)
        people[0].claim()
        people[0].hold("A-1-1")
        self.assertEqual(people[0].http.post(people[0].base + "/queue/complete", {}, people[0].token).status, 204)
        told = wait_for(lambda: people[3].http.get(people[3].base + "/queue", people[3].token).json["state"] == "ADMITTED", 5,
                        "what was given back goes to the line")
        self.assertTrue(told)
        self.assertEqual(people[4].http.get(people[4].base + "/queue", people[4].token).json["state"], "STANDBY")

    def test_modes_change_at_once(self):
        node = self.put("moody", admission={"maxActiveUsers": 1, "mode": "off"})
        crowd = [Customer(node, "moody") for _ in range(5)]
        self.assertEqual({c.join()["state"] for c in crowd}, {"ADMITTED"})
        node.admin("PATCH", "/events/moody/admission", {"mode": "reject"})
        refused = node.client().post("/api/v1/events/moody/queue", {"userId": "late"})
        self.assert_problem(refused, 503, "QUEUE_CAPACITY_EXCEEDED")
        self.assertIn("new joins are rejected", refused.json["detail"])
        node.admin("PATCH", "/events/moody/admission", {"mode": "always", "maxActiveUsers": 100})
        self.assertEqual(Customer(node, "moody").join()["state"], "WAITING")

    def test_the_line_opens_before_the_sale(self):
        def open_in(seconds):
            """Each step sets the time of the next, so that none has to be done by a deadline."""
            opens = datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0) + datetime.timedelta(seconds=seconds)
            self.put("early", sale={"opensAt": opens.isoformat()}, preQueueSeconds=600, admission={"maxActiveUsers": 1})
            return opens
        node = self.cluster[1]
        open_in(1200)
        self.assert_problem(node.client().post("/api/v1/events/early/queue", {"userId": "keen"}), 409, "EVENT_NOT_OPEN")
        status = lambda: node.client().get("/api/v1/events/early/status").json
        open_in(602)
        wait_for(lambda: status()["phase"] == "PREQUEUE", 8, lambda: f"people can join; {status()}")
        first, second = Customer(node, "early"), Customer(node, "early")
        self.assertEqual([(t["state"], t["position"]) for t in (first.join(), second.join())], [("WAITING", 1), ("WAITING", 2)])
        opens = open_in(2)
        wait_for(lambda: first.http.get(first.base + "/queue", first.token).json["state"] == "ADMITTED", 10, "the sale opens")
        self.assertGreaterEqual(datetime.datetime.now(datetime.timezone.utc), opens)
        self.assertEqual(second.http.get(second.base + "/queue", second.token).json["state"], "WAITING")

    def test_the_organisers_site_names_the_user(self):
        key = self.folder / "shop.pem"
        run = lambda *arguments, **more: subprocess.run(["openssl", *map(str, arguments)], check=True, capture_output=True, **more).stdout
        key.write_bytes(run("genpkey", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:2048"))
        node = self.put("members", identity="signed", identityKey=run("pkey", "-in", key, "-pubout").decode())

        def token(**claims):
            part = lambda d: base64.urlsafe_b64encode(d if isinstance(d, bytes) else json.dumps(d).encode()).rstrip(b"=").decode()
            text = part({"alg": "RS256", "typ": "JWT"}) + "." + part({"exp": int(time.time()) + 60, **claims})
            return text + "." + part(run("dgst", "-sha256", "-sign", key, input=text.encode()))

        def join(**fields):
            return node.client().post("/api/v1/events/members/queue", {}, **fields)
        first = join(**{"X-User-Token": token(sub="ada")})
        self.assertEqual(first.status, 200, first)
        self.assertEqual(join(**{"X-User-Token": token(sub="ada")}).json["ticketNumber"], first.json["ticketNumber"])
        self.assertEqual(join(**{"X-User-Token": token(sub="eve")}).json["ticketNumber"], 2)
        self.assert_problem(join(), 401, "TOKEN_INVALID")
        self.assert_problem(join(**{"X-User-Token": token(sub="ada", aud="another")}), 401, "TOKEN_INVALID")

    def test_a_sale_slows_down_while_payments_cannot_keep_up(self):
        node = self.put("steered", admission={"usersPerMinute": 600, "maxActiveUsers": 1, "adaptive": True})
        for _ in range(3):
            Customer(node, "steered").join()
        rate = lambda: node.client().get("/api/v1/events/steered/status").json["usersPerMinute"]
        self.assertEqual(rate(), 600)
        self.provider.kill()
        other = Customer(self.put("elsewhere"), "elsewhere").enter()
        other.pay(other.hold("A-1-1"))
        wait_for(lambda: rate() == 300, 40, lambda: f"the rate is halved; it is {rate()}")
        told = [r for r in node.admin("GET", "/events/steered/audit")["records"] if r["what"] == "steered"]
        self.assertIn("provider", told[-1]["detail"])
        self.provider.start()

    def test_the_line_is_retold(self):
        node = self.put("told", admission={"maxActiveUsers": 2})
        people = [Customer(node, "told") for _ in range(4)]
        for p in people:
            p.join()
        people[2].http.delete(people[2].base + "/queue", people[2].token)
        people[0].claim()
        people[0].http.post(people[0].base + "/queue/complete", {}, people[0].token)
        told = node.admin("GET", "/events/told/fairness")
        self.assertEqual((told["joined"], told["people"], told["admitted"], told["overtaken"]), (4, 4, 3, 0), told)
        self.assertEqual(told["notServed"], {"left": 1, "expired": 0, "missedTheirTurn": 0, "waiting": 0})
        shown = node.ctl("fairness", "told")
        self.assertIn("nobody was overtaken", shown.stdout)
        changed = node.ctl("event", "set", "told", "--mode", "always", "--admit-by-stock", "on")
        self.assertIn("mode  auto -> always", changed.stdout, changed)
        self.assertIn("admitByStock  false -> true", changed.stdout)
        self.assertEqual(node.ctl("event", "set", "told", "--mode", "sometimes").returncode, 2)


if __name__ == "__main__":
    main()
