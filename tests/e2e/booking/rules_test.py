"""Ticket types and rules on a real node: groups from signed claims, a crash, and what sluicectl shows and refunds."""
from harness import Case, Customer, definition, main
from portal import Portal
from readers import facts


class Rules(Case):
    def student(self, name, year):
        token = self.portal.token(sub=name, year=year)
        student = Customer(self.node, "term", name)
        student.token = student.http.post(student.base + "/queue", {}, **{"X-User-Token": token}).json["token"]
        student.claim()
        return student

    def ctl(self, *arguments):
        done = self.node.ctl(*arguments)
        self.assertEqual(done.returncode, 0, done)
        return done.stdout

    def test_rules_quotas_and_groups_survive_a_crash(self):
        self.portal = Portal(self.folder)
        provider = self.make_provider()
        provider.start()
        self.node = self.make_node(provider=provider)
        self.node.start()
        self.node.put_event(definition(
            "term", identity="signed", identityKey=self.portal.public_key,
            keepActiveAfterBooking=True, buyerGroups=[{"id": "year4", "claim": "year", "values": ["4"]}],
            ticketTypes=[{"id": "full"}, {"id": "grant", "price": 500, "quota": 2}],
            areas=[{"id": "thesis", "name": "Thesis", "category": "seat", "capacity": 9, "limitPerUser": 1, "eligible": ["year4"]},
                   {"id": "trip", "name": "Trip", "category": "seat", "capacity": 9}]))
        ann, bob = self.student("ann", 4), self.student("bob", 1)
        thesis, grant = {"area": "thesis"}, {"area": "trip", "ticketType": "grant"}
        hold = ann.try_hold({"items": [thesis, {"area": "trip"}, {**grant, "quantity": 2}]}).json
        booking = ann.pay(hold["holdId"])
        self.assertEqual(ann.await_state(booking, "CONFIRMED")["amount"], 11_000)

        self.node.kill()
        self.node.start()
        ann.http, bob.http = self.node.client(), self.node.client()
        self.assertEqual(self.assert_problem(ann.try_hold({"items": [thesis]}), 422, "LIMIT_PER_USER")["rule"]["id"], "thesis")
        self.assert_problem(bob.try_hold({"items": [thesis]}), 422, "NOT_ELIGIBLE")
        self.assert_problem(bob.try_hold({"items": [grant]}), 409, "TICKET_TYPE_SOLD_OUT")

        self.assertIn("thesis × 1 (full),trip × 1 (full),trip × 2 (grant)", self.ctl("reservation", "show", booking))
        self.ctl("refund", "create", booking, "--area", "trip", "--quantity", "1", "--ticket-type", "grant", "--reason", "ill", "--yes")
        self.assertEqual(ann.reservation(booking)["refundedAmount"], 500)
        self.assertEqual(bob.try_hold({"items": [grant]}).status, 201)
        self.assertEqual([f["data"]["buyerGroups"] for f in facts(self.node, type="hold.itemized")], [["year4"], []])
        self.assertEqual(facts(self.node, type="rules.defined")[0]["data"]["ticketTypes"][1], {"id": "grant", "quota": 2})
        self.assertEqual(self.assert_adds_up(self.node, "term")["rulesBroken"], 0)

    def test_a_grant_gives_one_student_more_credits_also_after_a_crash(self):
        self.node = self.make_node(name="grants").start()
        self.addCleanup(self.node.end)
        halves = [{"id": f"c{n}", "category": "seat", "capacity": 9, "credits": 1.5, "slots": [f"Mon 09:00-10:00 {dates}"]}
                  for n, dates in enumerate(["until 2030-04-26", "from 2030-04-27"])]
        self.node.put_event(definition("term", price=0, creditsPerUser=2.5, buyerGroups=[{"id": "overload", "creditsPerUser": 3}], areas=halves))
        self.ctl("group", "grant", "term", "overload", "ann", "bob")
        self.ctl("group", "revoke", "term", "overload", "bob")
        self.assertIn("buyerGroups", self.node.ctl("group", "grant", "term", "overlaod", "ann").stderr)
        self.node.kill()
        self.node.start()
        both = {"items": [{"area": "c0"}, {"area": "c1"}]}
        self.assertEqual(Customer(self.node, "term", "ann").enter().try_hold(both).status, 201)
        refused = self.assert_problem(Customer(self.node, "term", "bob").enter().try_hold(both), 422, "CREDITS_EXCEEDED")
        self.assertEqual(refused["rule"]["limit"], 2.5)
        self.assertEqual(self.assert_adds_up(self.node, "term")["rulesBroken"], 0)
        self.assertIn("overload: ann", self.ctl("audit", "term"))
        viewer = self.node.client(self.node.admin("POST", "/keys", {"name": "looker", "role": "viewer"})["key"])
        records = viewer.get("/admin/v1/events/term/audit").json["records"]
        self.assertEqual([r["detail"] for r in records if r["what"].startswith("group ")], ["overload"] * 3)
        self.assertIn("was removed from the buyer group overload", self.node.ctl("customer", "history", "bob").stdout)
        self.assertEqual([f["data"]["userId"] for f in facts(self.node, type="group.granted")], ["ann", "bob"])


if __name__ == "__main__":
    main()
