"""Erasure: what the APIs return and what the data folders hold, before and after."""
import datetime
import json
import re
import secrets
import subprocess
import unittest

from backup_test import restored
from clock_test import Clock
from cluster import PARTITIONS, ClusterCase
from harness import Case, Customer, definition, main, wait_for
from programs import PROGRAMS, REPOSITORY
from readers import MailSink, Member, ask, facts, letters
from released import LEVEL_4

PATHS = json.loads((REPOSITORY / "src/api/web/buyer/openapi.json").read_text())["paths"]


def name():
    return secrets.token_hex(10)


def places(node, *texts):
    """Where the data folder has them. The node must not be running."""
    done = subprocess.run([PROGRAMS / "folder-search", node.data, *texts], capture_output=True, text=True)
    assert done.returncode == 0, done
    return done.stdout.splitlines()


def book(buyer, email, *seats):
    answer = buyer.try_pay(buyer.hold(*seats), {"method": "card", "card": "4242424242424242", "email": email}, wait=20)
    assert answer.json["state"] == "CONFIRMED", answer
    return answer.json["reservationId"]


def post(node, path, body):
    return node.client(node.key).post(path, body, None, secrets.token_hex(8))


def erase(node, **whom):
    return node.admin("POST", "/erasures", whom, expect=(202,))["id"]


def await_erasure(node, erasure, **wanted):
    def told():
        return node.admin("GET", f"/erasures/{erasure}", expect=(200, 404))
    wanted = wanted or {"state": "FINISHED"}
    wait_for(lambda: wanted.items() <= told().items(), 90, lambda: f"{wanted}; it is {told()}", 0.2)


def routes_with(node, texts, **values):
    """The GET routes for operators whose answers have one of the texts. `values` are lists, by path parameter."""
    targets = [f"/admin/v1/inspect/log?partition={p}&limit=200" for p in range(PARTITIONS)]
    for path, item in PATHS.items():
        if path.startswith("/admin/") and "get" in item:
            made = [path]
            for parameter in re.findall(r"{(\w+)}", path):
                made = [m.replace("{" + parameter + "}", value) for m in made for value in values.get(parameter, ())]
            targets += made
    answers = {target: node.client(node.key).get(target).body.decode(errors="replace") for target in targets}
    answers["feed"] = json.dumps(facts(node))
    for text in texts:
        answers["search"] = answers.get("search", "") + json.dumps(node.admin("POST", "/customers/search", {"query": text, "thorough": True}))
    return {target.removeprefix("/admin/v1").split("?")[0] for target, answer in answers.items() if any(t in answer for t in texts)}


class OnOneNode(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()

    def start(self, *options):
        node = self.make_node(*options, name=self._testMethodName[:30], provider=self.provider)
        self.addCleanup(node.end)
        return node.start()

    def ctl(self, node, *arguments, exits=0):
        done = node.ctl(*arguments)
        self.assertEqual(done.returncode, exits, done)
        return done.stdout + done.stderr

    def test_a_customer_with_everything(self):
        node = self.start("--webhook-allow", "127.0.0.1")
        sink = MailSink()
        self.addCleanup(sink.end)
        node.admin("POST", "/webhooks", {"name": "mail", "url": sink.url, "sender": "a@shop.example"})
        node.admin("POST", "/consumers", {"name": "shop", "from": "start"})
        user, email, guest_name, bystander = name(), f"{name()}@example.org", name(), name()
        floor = [{"id": "floor", "name": "Floor", "category": "seat", "capacity": 1, "waitingList": True}]
        node.put_event(definition("show", tickets=True, contact="optional", receipts=True, history="day", notices="en", areas=floor))
        node.put_event(definition("party", partySize=2))
        node.put_event(definition("gone", contact="optional"))
        node.put_event(definition("closed", history="day"))
        node.act("closed", "close")
        wait_for(lambda: node.log_text().count("history.began") == 2, 30, "the histories begin")
        book(Customer(node, "gone", user).enter(), email, "A-1-1")
        node.admin("DELETE", "/events/gone?force=true")
        wait_for(lambda: [e["state"] for e in node.admin("GET", "/erasures")["erasures"]] == ["FINISHED"], 90, "its buyers are erased", 0.2)

        other = Customer(node, "show", bystander).enter()
        other.await_state(other.pay(other.hold_area("floor", 1)), "CONFIRMED")
        ann = Customer(node, "show", user)
        receipt = ann.join()["receipt"]
        ann.claim()
        self.assertEqual(ann.http.post(ann.base + "/waiting-list", {"area": "floor"}, ann.admission).status, 201)
        hold = ann.hold("A-2-1")
        refused = self.assert_problem(post(node, "/admin/v1/erasures", {"userId": user}), 409, "ERASURE_BLOCKED")
        self.assertIn("in show seats are held", refused["detail"])
        self.assertIn("HOLD", self.ctl(node, "customer", "erase", user, "--yes", exits=1))
        ann.http.delete(f"{ann.base}/holds/{hold}", ann.admission)
        reservation = book(ann, email, "A-1-1", "A-1-2")
        refund = post(node, f"/admin/v1/reservations/{reservation}/refunds", {"reason": f"{guest_name} called", "amount": 1})
        self.assertEqual(refund.status, 200, refund)
        wait_for(lambda: node.admin("GET", f"/reservations/{reservation}")["refunds"][0]["state"] == "SUCCEEDED", 20, "the refund is paid")
        sold = post(node, "/admin/v1/events/party/reservations", {"items": [{"seat": "A-2-2"}], "payment": "cash", "userId": user, "name": guest_name,
                                                                  "reason": f"for {guest_name}"})
        self.assertEqual(sold.status, 201, sold)
        leader = Customer(node, "party", bystander)
        leader.token = post(node, leader.base + "/queue", {"userId": bystander, "party": [user]}).json["token"]
        leader.claim()
        leader.buy("A-1-1", "A-1-2")
        self.assertEqual(node.client().post("/api/v1/events/closed/queue", {"userId": user}).code, "EVENT_CLOSED")
        node.admin("POST", "/consumers/shop/actions/rewind", {"from": "start"})
        node.admin("POST", "/blocklist", {"client": "user:" + user, "reason": "resells"})
        self.assertEqual(node.client().post("/api/v1/events/party/queue", {"userId": user}).status, 403)
        node.act("show", "close")
        wait_for(lambda: node.ctl("verify-order", "show", "--receipt", receipt).returncode == 0, 30, "the order is signed", 0.5)
        wait_for(lambda: sink.mail, 30, "the booking's mail")

        personal = (user, email, guest_name)
        values = {"event": ["show", "party", "closed"], "reservation": [reservation, sold.json["reservationId"]],
                  "webhook": ["mail"], "consumer": ["shop"]}
        self.assertLessEqual({"feed", "search", "/blocklist", "/edge", "/cluster/audit", "/inspect/log", "/inspect/entities",
                              "/events/show/reservations", "/events/show/waiting-list", "/events/party/reports/attendees"},
                             routes_with(node, personal, **values))
        before = node.verify("show")
        reports = [node.admin("GET", f"/events/{event}/reports/sales") for event in ("show", "party")]
        ticket = node.admin("GET", f"/reservations/{reservation}/tickets")["tickets"][0]

        told = self.ctl(node, "customer", "erase", "--email", email, "--yes", "--wait", "90")
        for words in ("the tickets stay valid", "finished"):
            self.assertIn(words, told)
        self.assertEqual(routes_with(node, personal, **values), set())
        self.assertIn("feed", routes_with(node, [bystander], **values))
        self.assertEqual([r["what"] for r in node.admin("GET", "/cluster/audit")["records"] if r["what"].startswith("erasure")],
                         ["erasure requested", "erasure finished"] * 2)
        self.assertEqual([node.admin("GET", f"/events/{event}/reports/sales") for event in ("show", "party")], reports)
        for event in ("show", "party"):
            self.assert_adds_up(node, event)
        self.ctl(node, "verify-order", "show", "--receipt", receipt)
        self.ctl(node, "verify", "show", "--seal", before["lastingSeal"])
        self.assertIn("was erased since", self.ctl(node, "verify", "show", "--seal", before["seal"], exits=1))
        node.kill()
        self.assertEqual(places(node, *personal), [])
        self.assertIn(f"{bystander}: family feed", places(node, bystander))

        node.start()
        self.ctl(node, "verify-order", "show", "--receipt", receipt)
        self.ctl(node, "checkin", "scan", "show", ticket["shortCode"])
        self.assertEqual(post(node, f"/admin/v1/reservations/{reservation}/refunds", {"reason": "asked", "seats": ["A-1-2"]}).status, 200)
        wait_for(lambda: node.admin("GET", f"/reservations/{reservation}")["refunds"][1]["state"] == "SUCCEEDED", 20, "the refund is paid")
        self.ctl(node, "reconcile", "show")
        self.assertEqual(routes_with(node, personal, **values), set())

    def test_a_consumers_error_text_is_deleted(self):
        node = self.start()
        node.put_event(definition("show"))
        user = name()
        Customer(node, "show", user).join()
        node.admin("POST", "/consumers", {"name": "shop", "from": "start", "types": ["ticket.joined"]})
        member = Member(node, "shop", "one")
        member.join()
        joined, = member.read()
        member.commit(failed=[{"id": joined["id"], "reason": f"550 <{user}@example.org> is unknown, as is {user}"}])
        self.assertIn(user, json.dumps(letters(node)))
        await_erasure(node, erase(node, userId=user))
        self.assertEqual([letter["reason"] for letter in letters(node)], ["(erased)"])
        node.kill()
        self.assertEqual(places(node, user), [])

    def test_a_retry_of_a_mail_is_skipped(self):
        node = self.start("--webhook-allow", "127.0.0.1")
        sink = MailSink()
        self.addCleanup(sink.end)
        node.admin("POST", "/webhooks", {"name": "mail", "url": sink.url, "sender": "a@shop.example"})
        node.put_event(definition("show", identity="keyed", notices="en"))
        user = "afar@example.org"
        sold = post(node, "/admin/v1/events/show/reservations", {"items": [{"seat": "A-1-1"}], "payment": "cash", "userId": user})
        self.assertEqual(sold.status, 201, sold)
        wait_for(lambda: "no relay" in json.dumps(letters(node)), 30, "the mail waits for a retry")
        await_erasure(node, erase(node, userId=user))
        self.assertNotIn("no relay", json.dumps(letters(node)))
        node.admin("POST", "/webhooks/mail/actions/resume")
        wait_for(lambda: not letters(node), 30, lambda: f"the notice is skipped: {letters(node)}", 0.2)
        self.assertEqual(sink.mail, [])

    def test_an_overdue_erasure_is_a_finding(self):
        node = self.make_node(name="overdue", provider=self.provider)
        self.addCleanup(node.end)
        clock = Clock(node)
        node.start()
        node.put_event(definition("show"))
        Customer(node, "show").enter().hold("A-1-1")
        node.act("show", "close")
        await_erasure(node, erase(node, event="show"), state="BLOCKED")
        node.stop()
        clock.shift(9 * 86400)
        node.start()
        wait_for(lambda: b"ERASURE_OVERDUE" in node.client(node.key).get("/admin/v1/cluster").body, 40, "the finding", 0.2)

    def test_a_customer_is_found_as_by_find(self):
        node = self.start()
        node.put_event(definition("show", contact="optional"))
        book(Customer(node, "show", "Bob").enter(), "bob@example.org", "A-1-1")
        book(Customer(node, "show", "Cat@Example.org").enter(), "other@example.org", "A-1-2")
        book(Customer(node, "show", "cat2").enter(), "cat@example.org", "A-1-3")
        self.assertIn("no customer matches", self.ctl(node, "customer", "erase", "nobody", "--yes", exits=1))
        self.assertIn("could be somebody else", self.ctl(node, "customer", "erase", "bob", "--yes", exits=1))
        self.assertIn("2 user ids", self.ctl(node, "customer", "erase", "--email", "cat@example.org", "--yes", exits=1))
        self.assertIn("not erased: 1", self.ctl(node, "customer", "erase", "Cat@Example.org", "--dry-run"))
        self.assertEqual(node.admin("GET", "/erasures")["erasures"], [])
        self.assertIn("customer Bob\n", self.ctl(node, "customer", "erase", "BOB@example.org", "--dry-run"))
        told = self.ctl(node, "customer", "erase", "--email", "bob@example.org", "--yes", "--wait", "90")
        self.assertRegex(told, r"(?s)customer Bob\n.*finished")
        self.assert_problem(post(node, "/admin/v1/erasures", {"userId": "Bob"}), 404, "NOT_FOUND")
        self.assertIn("finished", self.ctl(node, "customer", "erase", "Bob", "--force", "--yes", "--wait", "90"))

    def test_a_repeat_does_not_erase_somebody_else(self):
        node = self.start()
        node.put_event(definition("show", contact="optional"))
        Customer(node, "show", "ann@example.org").join()
        book(Customer(node, "show", "cy").enter(), "ann@example.org", "A-1-1")
        self.assertIn("finished", self.ctl(node, "customer", "erase", "ann@example.org", "--yes", "--wait", "90"))
        self.assert_problem(post(node, "/admin/v1/erasures", {"userId": "ann@example.org"}), 404, "NOT_FOUND")
        self.assertIn("The customer cy has it", self.ctl(node, "customer", "erase", "ann@example.org", "--yes", exits=1))
        self.assertEqual(len(node.admin("GET", "/erasures")["erasures"]), 1)

    def test_an_address_is_not_taken_for_a_user_id(self):
        node = self.start()
        node.put_event(definition("show", contact="optional", history="day"))
        wait_for(lambda: "history.began" in node.log_text(), 30, "the history begins")
        book(Customer(node, "show", "pat").enter(), "pat@example.org", "A-1-1")
        node.put_event(definition("later", history="day"))  # the recorder copies the booking before it begins this history
        wait_for(lambda: node.log_text().count("history.began") == 2, 30, "the booking is in the history")
        for text in ("pat@example.org", " pat@example.org "):
            self.assertIn("customer pat\n", self.ctl(node, "customer", "erase", text, "--dry-run"))
        self.assertIn("not erased: 1", self.ctl(node, "customer", "erase", "pat@example.org", "--force", "--yes", exits=1))
        self.assertEqual(node.admin("GET", "/erasures")["erasures"], [])

    def test_a_guest_whose_booking_was_refused(self):
        node = self.start()
        node.put_event(definition("show"))
        Customer(node, "show").enter().buy("A-1-1")
        user = name()
        refused = post(node, "/admin/v1/events/show/reservations", {"items": [{"seat": "A-1-1"}], "payment": "cash", "userId": user})
        self.assert_problem(refused, 409, "SEAT_NOT_AVAILABLE")
        await_erasure(node, erase(node, userId=user))
        node.kill()
        self.assertEqual(places(node, user), [])

    def test_retention_and_deletion_erase(self):
        node = self.start()
        users = {event: name() for event in ("past", "deleted", "future")}
        for event, user in users.items():
            starts = f"{datetime.date.today() + datetime.timedelta(days=-2 if event == 'past' else 9)}T20:00"
            node.put_event(definition(event, startsAt=starts, sale={"closesAt": "never"}))
            Customer(node, event, user).enter().buy("A-1-1")
            if event == "deleted":
                node.admin("DELETE", "/events/deleted?force=true")
            else:
                node.put_event(definition(event, startsAt=starts, retention="3s"), confirm=True)

        def finished():
            return {e["event"] for e in node.admin("GET", "/erasures")["erasures"] if e["state"] == "FINISHED"}
        wait_for(lambda: finished() == {"past", "deleted"}, 90, "both are erased", 0.2)
        self.assertEqual(self.assert_adds_up(node, "past")["confirmed"], 1)
        self.assertIn("retention: 3s", self.ctl(node, "event", "show", "past"))
        self.assertEqual(len(node.admin("GET", "/erasures")["erasures"]), 2)
        self.assert_problem(post(node, "/admin/v1/erasures", {"event": "future"}), 409, "EVENT_IN_SALE")
        node.kill()
        self.assertEqual({place.split(":")[0] for place in places(node, *users.values())}, {users["future"]})

    @unittest.skipIf(LEVEL_4.missing, LEVEL_4.missing)
    def test_what_version_0_2_stored(self):
        node = self.make_node(name="old", provider=self.provider)
        new, node.build = node.build, LEVEL_4.programs
        node.start()
        user, others = name(), [name() for _ in range(3)]
        node.put_event(definition("show", partySize=2))
        node.put_event(definition("gone"))
        leader = Customer(node, "show", user)
        leader.token = node.client().post(leader.base + "/queue", {"userId": user, "party": others[:1]}).json["token"]
        leader.claim()
        reservation = leader.buy("A-1-1")["reservationId"]
        for other in others[1:]:
            Customer(node, "gone", other).enter()
        node.admin("DELETE", "/events/gone?force=true")
        node.stop()
        self.assertEqual({place.split(":")[0] for place in places(node, user, *others)}, {user, *others})
        node.build = new
        node.start()
        erase(node, userId=user)
        erase(node, userId=others[0])
        self.assertIn("finished", self.ctl(node, "event", "erase", "gone", "--yes", "--wait", "90"))
        self.assertEqual(post(node, f"/admin/v1/reservations/{reservation}/refunds", {"reason": "asked", "seats": ["A-1-1"]}).status, 200)
        self.assert_adds_up(node, "show")
        node.kill()
        self.assertEqual(places(node, user, *others), [])


class InACluster(ClusterCase):
    def test_a_moved_event_a_node_that_is_down_and_a_restore(self):
        cluster = self.cluster
        cluster.put_event(definition("show", contact="optional", history="day"))
        bridge = cluster.add("--role", "bridge")
        self.programs.append(bridge)
        user, email, bystander = name(), f"{name()}@example.org", name()
        book(Customer(cluster[1], "show", user).enter(), email, "A-1-1")
        book(Customer(cluster[1], "show", bystander).enter(), "other@example.org", "A-1-2")
        cluster[1].move("show", (cluster.homes["show"] + 1) % PARTITIONS)
        book(Customer(cluster[1], "show", user).enter(), email, "A-1-3")
        self.assertIn(user, ask(bridge, "/admin/v1/events/show/reservations").body.decode())
        backup = self.folder / "backup"
        (cluster[1].data / "backups" / json.loads(cluster[1].ctl("--json", "backup", "create").stdout)["id"]).rename(backup)
        cluster.await_equal_states()
        cluster[3].stop()
        self.assertLessEqual({f"{text}: family {family}" for text in (user, email) for family in ("feed", "log", "state")},
                             set(places(cluster[3], user, email)))

        erasure = erase(bridge, userId=user)
        await_erasure(bridge, erasure, state="PURGING", waitingForNodes=[cluster[3].title])
        self.assertEqual(routes_with(bridge, (user, email), event=["show"]), set())
        cluster[3].start()
        await_erasure(bridge, erasure)
        for partition in range(PARTITIONS):
            cluster.make_lead(cluster[3], partition)
        self.assertEqual(routes_with(cluster[3], (user, email), event=["show"]), set())
        Customer(bridge, "show").enter().buy("A-1-4")
        self.assertEqual(self.assert_adds_up(bridge, "show")["confirmed"], 4)
        cluster.await_equal_states()
        for number in (1, 2, 3):
            cluster[number].kill()
        for number in (1, 2, 3):
            self.assertEqual(places(cluster[number], user, email), [], number)
            self.assertIn(f"{bystander}: family feed", places(cluster[number], bystander))

        node = restored(self, backup, "restored", self.provider.port)
        node.wait_ready()
        self.assertIn("feed", routes_with(node, (user,), event=["show"]))
        await_erasure(node, erase(node, userId=user))
        node.kill()
        self.assertEqual(places(node, user, email), [])


if __name__ == "__main__":
    main()
