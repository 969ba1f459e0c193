"""Before a sale: warm-up and rehearsal. During it: no false alarm. After it: search, replay, ranking, certificate."""
import json
import subprocess

from cluster import partition_of
from harness import Case, Customer, definition, main, wait_for
from readers import ask, facts, metrics, warnings

CHECKS_JWS = """const [jws, keys] = process.argv.slice(1), [head, claims, signature] = jws.split('.'), bytes = (text) => Buffer.from(text, 'base64url');
const key = JSON.parse(keys).keys.find((k) => k.kid === JSON.parse(bytes(head)).kid);
if (require('node:crypto').verify(null, Buffer.from(`${head}.${claims}`), {key, format: 'jwk'}, bytes(signature))) console.log(`${bytes(claims)}`);"""


class Sale(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.node = cls.make_node(provider=cls.provider).start()

    def test_a_replay_does_not_guess_which_of_two_blocks_is_meant(self):
        self.node.put_event(definition("tiers", sections=[
            {"id": tier, "name": tier, "blocks": [{"id": tier + "-left", "name": "Left", "category": "seat", "rows": 1, "seatsPerRow": 2}]}
            for tier in ("circle", "stalls")]))
        moment = facts(self.node, event="tiers")[-1]["timestamp"]
        self.assertIn("ids: circle-left, stalls-left", self.node.ctl("replay", "tiers", "--at", moment, "--block", "Left").stderr)
        self.assertEqual(self.node.ctl("replay", "tiers", "--at", moment, "--block", "circle-left").returncode, 0)

    def test_a_required_warm_up_holds_the_opening_until_the_provider_answers(self):
        self.provider.control(mode="down")
        self.addCleanup(self.provider.behave)
        self.node.put_event(definition("cold", warmUp="require"))
        wait_for(lambda: "cold failed its warm-up: the payment provider" in warnings(self.node), 20, "a warning", 0.1)
        self.assertEqual(self.node.stats("cold")["phase"], "SCHEDULED")
        by_hand = self.node.ctl("event", "warm-up", "cold")
        self.assertEqual(by_hand.returncode, 1)
        self.assertRegex(by_hand.stdout, "provider +FAILED")
        self.provider.behave()
        wait_for(lambda: self.node.stats("cold")["phase"] == "OPEN", 30, "it opens by itself", 0.1)
        self.assertEqual([f["type"] for f in facts(self.node, event="cold", type="check")], ["check.warm_up_failed"] * 2 + ["check.warmed_up"])

    def test_a_rehearsal_leaves_no_trace(self):
        node = self.make_node(name="stage", provider=self.provider).start()
        number = node.put_event(definition("show", area=80, identity="keyed", sale={"opensAt": "2031-01-01T10:00"}))["number"]

        def traces():
            public = [node.client().get("/api/v1/" + path).json for path in ("events", "concerts/ranking", "concerts/ranking?by=speed")]
            return public, len(facts(node)), self.provider.totals(), [line for line in metrics(node).splitlines() if "event=" in line]
        before = traces()
        told = json.loads(node.ctl("--json", "event", "rehearse", "show", "--people", "150").stdout)
        self.assertEqual((told["ok"], told["sold"], told["failed"]), (True, 100, 0), told)
        self.assertNotEqual(told["partition"], partition_of(number))
        self.assertEqual(traces(), before)

    def test_a_sale_at_full_speed_raises_no_alarm(self):
        node = self.make_node(name="busy", provider=self.make_provider("busy").start()).start()
        load, compared = node.bench("journey", "-s", 2), 0
        while load.poll() is None:
            for event in node.client().get("/api/v1/events").json["events"]:
                told = node.admin("POST", f"/events/{event['id']}/actions/reconcile", {}, expect=(200, 404, 503))  # the bench removes it
                self.assertEqual(told.get("mismatches", []), [])
                compared += told.get("reservations", 0)
        self.assertGreater(compared, 0, load.communicate())

    def test_a_seat_of_a_renamed_block_is_found_by_name_and_certified_once(self):
        def apply(name, *more):
            file = self.folder / "gala.yaml"
            file.write_text("id: gala\nname: Gala\nvenue: Hall\nstartsAt: 2031-05-01T20:00\ntimeZone: UTC\nidentity: trusted\n"
                            "categories: [{id: r, price: 50.00}]\n"
                            f"sections: [{{id: s, blocks: [{{name: {name}, category: r, rows: 1, seatsPerRow: 3}}]}}]\n")
            return self.node.ctl("event", "apply", "-f", str(file), *more)
        self.assertEqual(apply("가구역").returncode, 0)
        named = facts(self.node, event="gala", type="stock.named")
        Customer(self.node, "gala", "ann").enter().buy(named[0]["data"]["names"][0]["id"])
        self.assertRegex(self.node.ctl("reservations", "gala", "--seat", "가구역-1-1").stdout, "ann .* 가구역-1-1")
        self.assertIn("only renamed", apply("나구역").stderr)
        self.assertEqual(apply("나구역", "--force").returncode, 0)
        self.node.act("gala", "close")
        self.assertIn("capacity 3, sold 1", self.node.ctl("certificate", "gala").stdout)

    def test_history(self):
        node = self.node
        node.put_event(definition("slow", rows=1, seats=3))
        node.put_event(definition("fast", rows=1, seats=1))
        Customer(node, "fast").enter().buy("A-1-1")
        ann, bob = Customer(node, "slow", "ann").enter(), Customer(node, "slow", "밥").enter()
        bobs = bob.hold("A-1-3")
        first = ann.buy("A-1-1", "A-1-2")
        self.assertIn("not over", node.ctl("certificate", "slow").stderr)
        second = bob.await_state(bob.pay(bobs), "CONFIRMED")
        bob.http.delete(f"/api/v1/reservations/{second['reservationId']}", bob.token)
        bob.await_state(second["reservationId"], "REFUNDED")
        node.act("slow", "close")
        node.stop()
        node.start()

        def found(**query):
            told = ask(node, "/admin/v1/events/slow/reservations", **query).json
            return [r["userId"] for r in told["reservations"]] + (found(**{**query, "after": told["next"]}) if "next" in told else [])
        self.assertEqual(found(limit=1), ["ann", "밥"])
        self.assertEqual([found(user="밥"), found(state="refunded"), found(**{"from": second["createdAt"]})], [["밥"]] * 3)
        self.assertEqual([found(seat="A-1-2"), found(before=second["createdAt"]), found(before="2020-01-01")], [["ann"], ["ann"], []])
        self.assertRegex(node.ctl("reservations", "slow", "--user", "ann").stdout, "100.00 EUR +A-1-1,A-1-2")

        then = node.ctl("replay", "slow", "--at", first["updatedAt"], "--block", "A", "--user", "밥").stdout
        for part in ("0 waiting, 1 inside, 2 sold for 100.00 EUR", "밥 had queue number 2, ACTIVE", bobs + " +HELD +1 +A-1-3"):
            self.assertRegex(then, part)
        self.assertIn("earliest moment is " + facts(node, event="slow")[0]["timestamp"], node.ctl("replay", "slow", "--at", "2020-01-01").stderr)

        ranked = node.client().get("/api/v1/concerts/ranking?by=speed").json
        self.assertEqual(([r["event"] for r in ranked], ranked[1]["soldOutAt"]), (["fast", "slow"], second["updatedAt"]))

        statement = node.ctl("certificate", "slow").stdout.split()[-1]
        claims = json.loads(subprocess.check_output(["node", "-e", CHECKS_JWS, statement, node.client().get("/.well-known/jwks.json").body]))
        self.assertEqual([claims[k] for k in ("capacity", "sold", "refunded", "oversold", "provider")], [3, 2, 1, 0, "COMPARED"])


if __name__ == "__main__":
    main()
