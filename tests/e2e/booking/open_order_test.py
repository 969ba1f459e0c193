"""Receipts that prove one's place, places drawn by lot, parties, wishes, and a line without JavaScript."""
import datetime
import hashlib
import http.server
import re
import shutil
import threading
import time

from backups import Destination, await_copied
from harness import Case, Customer, definition, main, wait_for
from order_witness import Line, climb, content_of, mark_of, read_log


class OpenOrder(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.node = cls.make_node(provider=cls.provider).start()

    def keys(self):
        return self.node.client().get("/.well-known/jwks.json").json

    def order(self, event):
        return self.node.client().get(f"/api/v1/events/{event}/order").json

    def let_in(self, people):
        for p in people:
            p.claim()
            self.assertEqual(p.http.post(p.base + "/queue/complete", {}, p.token).status, 204)

    def said_of(self, event, condition, what):
        def said():
            told = self.order(event).get("says")
            return told if told and condition(told) else None
        return wait_for(said, 30, what, 0.3)

    def test_a_receipt_proves_ones_place_and_anybody_can_check_the_line(self):
        self.node.put_event(definition("open", admission={"maxActiveUsers": 1}, receipts=True))
        people = [Customer(self.node, "open") for _ in range(5)]
        joined = [p.join() for p in people]
        self.assertEqual(people[2].join()["receipt"], joined[2]["receipt"], "the same however often one joins")
        self.said_of("open", lambda s: s["tickets"] == 5, "all are in a statement")
        self.assertEqual(content_of(self.node.client().get("/api/v1/events/open/status").json["orderStatement"], self.keys())["tickets"], 5)
        for earlier, later in zip(joined, joined[1:]):
            self.assertTrue(0 < earlier["logIndex"] <= earlier["version"] < later["logIndex"])
        for p, told in zip(people, joined):
            ticket, mark = mark_of(told["receipt"], "open")
            self.assertEqual(ticket, told["ticketNumber"])
            proof = self.node.client().get(f"/api/v1/events/open/order/proof?ticket={ticket}").json
            self.assertEqual(climb(mark, proof).hex(), content_of(proof["statement"], self.keys())["root"])
        self.assert_problem(self.node.client().get("/api/v1/events/open/order/log"), 409, "ACTION_NOT_ALLOWED")
        self.assert_problem(self.node.client().get("/api/v1/events/open/order/proof?ticket=99"), 404, "NOT_FOUND")
        self.let_in(people[:3])
        people[3].http.delete(people[3].base + "/queue", people[3].token)
        self.node.act("open", "close")
        last = self.said_of("open", lambda s: s.get("final"), "the sale's report is signed")
        line = Line(read_log(self.node.client(), "open"))
        self.assertEqual(line.check_statements(self.keys())["root"], last["root"])
        self.assertEqual((len(line.marks), line.overtaken), (5, 0))
        report = last["report"]
        self.assertEqual((report["joined"], report["admitted"], report["overtaken"]), (5, len(line.let_in), 0))
        checked = self.node.ctl("verify-order", "open", "--receipt", joined[1]["receipt"])
        self.assertEqual(checked.returncode, 0, checked)
        self.assertIn("nobody was overtaken", checked.stdout)
        self.assertIn("your receipt is number 2, admitted at ", checked.stdout)
        forged = joined[1]["receipt"].replace("2.", "3.", 1)
        self.assertIn("somebody else's", self.node.ctl("verify-order", "open", "--receipt", forged).stdout)

    def test_a_sale_stays_checkable_when_its_keys_are_retired(self):
        self.node.renew_keys()
        self.node.put_event(definition("past", receipts=True))
        ann = Customer(self.node, "past")
        receipt = ann.join()["receipt"]
        self.let_in([ann])
        self.node.act("past", "close")
        self.said_of("past", lambda s: s.get("final"), "the sale's report is signed")
        for status in [200] + [401] * 9:
            self.node.renew_keys()
            self.assertEqual(ann.http.get(ann.base + "/queue", ann.token).status, status)
        self.assertEqual(len(self.keys()["keys"]), 3)  # current, previous and next
        checked = self.node.ctl("verify-order", "past", "--receipt", receipt)
        self.assertEqual(checked.returncode, 0, checked)

    def test_no_restored_copy_calls_a_genuine_receipt_forged(self):
        backup = Destination(self.make_folder("backup"))
        original = self.make_node(*backup.options, name="original", provider=self.provider).start()
        original.put_event(definition("past", receipts=True))
        receipt = Customer(original, "past").join()["receipt"]
        original.act("past", "close")
        wait_for(lambda: original.client().get("/api/v1/events/past/order").json.get("says", {}).get("final"), 30, "the report is signed")
        self.assertEqual(original.ctl("backup", "create").returncode, 0)
        await_copied(original)
        original.stop()
        copies = {"snapshot": [next((original.data / "backups").iterdir())], "clone": [backup.location, "--clone"], "continuous": [backup.location]}
        for name, source in copies.items():
            with self.subTest(name):
                keeps_secrets = name == "continuous"
                copy = self.make_node(*(backup.options if keeps_secrets else ("--payment-mode", "test")), name=name, provider=self.provider)
                backup.run("sluiced", "--data", copy.data, "--listen", "127.0.0.1:0", "--restore", *source, "--exit-after-restore", exits=0, key=None)
                if keeps_secrets:
                    shutil.copy(original.key_file, copy.key_file)
                http = copy.start().client()
                wait_for(lambda: http.get("/api/v1/events/past/order").status == 200, 20, "the event is loaded")
                proof = http.get("/api/v1/events/past/order/proof?ticket=1")
                checked = copy.ctl("verify-order", "past", "--receipt", receipt)
                copy.kill()
                self.assertNotIn("WRONG", checked.stdout)
                self.assertEqual(checked.returncode, 0 if keeps_secrets else 1, checked)
                if keeps_secrets:
                    self.assertEqual(proof.status, 200, proof)
                else:
                    self.assert_problem(proof, 409, "ACTION_NOT_ALLOWED")
                    self.assertIn("cannot be checked here", checked.stderr)

    def test_places_are_drawn_once_the_public_value_is_known(self):
        def open_in(seconds):
            opens = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds)
            self.node.put_event(definition("lots", raffle=True, raffleValue="the lottery numbers of Saturday", preQueueSeconds=3600,
                                           sale={"opensAt": opens.isoformat()}, admission={"usersPerMinute": 60, "batchMs": 1000}))
        open_in(600)
        people = [Customer(self.node, "lots") for _ in range(12)]
        receipts = [p.join()["receipt"] for p in people]
        place = people[0].http.get(people[0].base + "/queue", people[0].token).json
        self.assertEqual((place["phase"], place["position"]), ("PREQUEUE", 12), "everybody may be last")
        commitment = self.order("lots")["raffle"]["commitment"]
        early = self.node.ctl("event", "draw", "lots", "--value", "1 2 3")
        self.assertIn("people can still enter", early.stderr)
        open_in(1)
        wait_for(lambda: self.order("lots")["raffle"]["state"] == "CLOSED", 20, "the entry ends")
        late = Customer(self.node, "lots")
        late.join()
        time.sleep(1.5)
        self.assertEqual(self.order("lots")["raffle"]["state"], "CLOSED", "it waits for the value")
        self.assertEqual(self.node.ctl("event", "draw", "lots", "--value", "4 8 15").returncode, 0)
        wait_for(lambda: self.order("lots")["raffle"]["state"] == "DRAWN", 20, "lots are drawn")
        raffle = self.order("lots")["raffle"]
        self.assertEqual(hashlib.sha256(raffle["secret"].encode()).hexdigest(), commitment)

        def look(p):
            return p.http.get(p.base + "/queue", p.token).json
        places = {p.user: (look(p)["ticketNumber"], look(p)["state"]) for p in people + [late]}
        self.assertEqual(sorted(number for number, _ in places.values()), list(range(14, 27)), "tokens of before go on")
        self.assertEqual(places[late.user][0], 26, "who came late is behind all others")
        self.node.act("lots", "close")
        line = Line(read_log(self.node.client(), "lots"))
        seed = hashlib.sha256(f"{raffle['secret']}:{line.draw['root']}:4 8 15".encode()).hexdigest()
        self.assertEqual(seed, raffle["seed"])
        for p, receipt in zip(people, receipts):
            former = int(receipt.split(".")[0])
            self.assertEqual(places[p.user][0], 14 + line.draw["drawn"].index(former))
        checked = self.node.ctl("verify-order", "lots", "--receipt", receipts[3])
        self.assertEqual(checked.returncode, 0, checked)
        self.assertIn("places were drawn for 12 people", checked.stdout)

    def test_a_large_raffle_reads_as_one_draw_and_a_restarted_node_finds_the_new_numbers(self):
        node = self.make_node(provider=self.provider, name="large").start()

        def open_in(seconds):
            opens = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds)
            node.put_event(definition("large", raffle=True, preQueueSeconds=3600, sale={"opensAt": opens.isoformat()}, admission={"maxActiveUsers": 1}))
        open_in(600)
        ann = Customer(node, "large")
        receipt = ann.join()["receipt"]
        while node.stats("large")["lastTicket"] <= 33_000:
            node.bench("join", "--event", "large", "-s", 0.5, "--warm-up", 0).communicate()
        open_in(-1)
        latecomers = []
        while not latecomers or latecomers[-1]["phase"] == "PREQUEUE":
            latecomers.append(Customer(node, "large").join())
        node.kill()
        node.start()
        own = node.client().get(ann.base + "/queue", ann.token).json
        node.act("large", "close")
        log = read_log(node.client(), "large")
        self.assertIn("draw_finished", [line.get("changed") for line in log])
        drawn = Line(log).draw["drawn"]
        self.assertEqual(own["ticketNumber"], len(drawn) + 1 + drawn.index(1))
        self.assertEqual(own["position"], drawn.index(1))
        wait_for(lambda: node.client().get("/api/v1/events/large/order/proof?ticket=1").status == 200, 30, "the order is signed", 0.3)
        ticket, mark = mark_of(receipt, "large")
        proof = node.client().get(f"/api/v1/events/large/order/proof?ticket={ticket}").json
        keys = node.client().get("/.well-known/jwks.json").json
        self.assertEqual(climb(mark, proof).hex(), content_of(proof["statement"], keys)["root"])
        checked = node.ctl("verify-order", "large", "--receipt", receipt)
        self.assertEqual(checked.returncode, 0, checked)
        self.assertTrue(node.verify("large")["ok"])

    def test_a_raffle_removed_after_entry_closed_fails_the_check(self):
        def open_in(event, seconds, **raffle):
            opens = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds)
            self.node.put_event(definition(event, preQueueSeconds=3600, sale={"opensAt": opens.isoformat()}, **raffle))
        raffle = {"raffle": True, "raffleValue": "the lottery numbers of Saturday"}
        for event in ("removed", "reopened"):
            open_in(event, 600, **raffle)
            entrant = Customer(self.node, event)
            entrant.join()
            open_in(event, -1, **raffle)
            wait_for(lambda: self.order(event)["raffle"]["state"] == "CLOSED", 20, "the entry ends")
            if event == "reopened":
                open_in(event, 600)
            open_in(event, -1)
            entrant.claim()
            self.node.act(event, "close")
            checked = self.node.ctl("verify-order", event)
            self.assertNotEqual(checked.returncode, 0, checked)
            self.assertIn("WRONG: the raffle was removed", checked.stdout)
            self.assertEqual("was reopened" in checked.stdout, event == "reopened", checked)
        self.assertEqual(self.order("removed")["raffle"]["state"], "REMOVED")

    def test_a_party_has_one_place_and_all_its_limits(self):
        self.node.put_event(definition("party", partySize=3, limitPerUser=2))
        client = self.node.client()

        def join(user, *party):
            return client.post("/api/v1/events/party/queue", {"userId": user, "party": list(party)})
        self.assert_problem(join("a", "b", "c", "d"), 422, "BAD_VALUE")
        self.assert_problem(join("a", "a"), 422, "BAD_VALUE")
        ana = Customer(self.node, "party", "ana")
        ana.token = join("ana", "ben", "cho").json["token"]
        self.assert_problem(join("ben"), 409, "IN_A_PARTY")
        self.assert_problem(join("dan", "cho"), 409, "IN_A_PARTY")
        self.assert_problem(join("ana", "ben"), 409, "ALREADY_QUEUED")
        ana.claim()
        self.assert_problem(ana.try_hold({"seats": [f"A-1-{n}" for n in range(1, 8)]}), 422, "LIMIT_PER_USER")
        ana.hold(*[f"A-1-{n}" for n in range(1, 7)])

    def test_an_access_code_opens_a_lane_of_its_own(self):
        self.node.put_event(definition("lanes", admission={"maxActiveUsers": 1}, receipts=True, lanes=[
            {"name": "Members", "weight": 2, "codes": ["spring-27"]}]))
        inside = Customer(self.node, "lanes").enter()
        client = self.node.client()

        def join(user, code=None):
            return client.post("/api/v1/events/lanes/queue", {"userId": user, **({"accessCode": code} if code else {})})
        self.assert_problem(join("x", "winter"), 422, "BAD_VALUE")
        others = [join(f"other-{n}").json for n in range(4)]
        members = [join(f"member-{n}", " Spring-27").json for n in range(4)]
        self.assertEqual([t["position"] for t in members], [1, 2, 3, 4], "positions count the own lane")
        self.assertEqual([t["position"] for t in others], [1, 2, 3, 4])
        waiting = {t["token"]: t["ticketNumber"] for t in others + members}
        turns, token = [], inside.token
        while waiting:
            self.assertEqual(client.post("/api/v1/events/lanes/queue/complete", {}, token).status, 204)

            def next_one():
                return next((t for t in waiting if client.post("/api/v1/events/lanes/queue/admission", {}, t).status == 200), None)
            token = wait_for(next_one, 10, "somebody is let in", 0.05)
            turns.append("M" if waiting.pop(token) > 5 else "o")
        self.assertEqual("".join(turns), "oMMoMMoo")
        self.assertEqual(self.node.admin("GET", "/events/lanes/fairness")["overtaken"], 0)
        self.node.act("lanes", "close")
        self.said_of("lanes", lambda s: s.get("final"), "the report is signed")
        self.assertEqual(Line(read_log(client, "lanes")).overtaken, 0)
        self.assertEqual(self.node.ctl("verify-order", "lanes").returncode, 0)

    def test_a_wish_is_held_with_the_turn(self):
        self.node.put_event(definition("wish", area=5))
        client = self.node.client()

        def enter(user, intent):
            token = client.post("/api/v1/events/wish/queue", {"userId": user, "intent": intent}).json["token"]
            return [client.post("/api/v1/events/wish/queue/admission", {}, token).json for _ in range(2)]
        first, again = enter("a", {"seats": ["A-1-1", "A-1-2"]})
        self.assertEqual(len(first["hold"]["seats"]), 2)
        self.assertEqual(again["hold"]["holdId"], first["hold"]["holdId"])
        second, _ = enter("b", {"seats": ["A-1-2"]})
        self.assertEqual(second["intentRefused"], "SEAT_NOT_AVAILABLE")
        self.assertEqual(enter("c", {"area": "floor", "quantity": 2})[0]["hold"]["quantity"], 2)
        answer = client.post("/api/v1/events/wish/queue", {"userId": "d", "intent": {"seats": ["nowhere"]}})
        self.assert_problem(answer, 422, "SEAT_UNKNOWN")

    def test_a_shop_that_is_not_well_slows_the_line(self):
        class Shop(http.server.BaseHTTPRequestHandler):
            status = 200

            def do_GET(self):
                self.send_response(Shop.status)
                self.end_headers()

            def log_message(self, *_):
                pass
        shop = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Shop)
        self.addCleanup(shop.shutdown)
        threading.Thread(target=shop.serve_forever, daemon=True).start()
        node = self.make_node("--sale-health", f"http://127.0.0.1:{shop.server_port}/healthz", name="shop", provider=self.provider).start()
        node.put_event(definition("shop", admission={"usersPerMinute": 600, "adaptive": True}))
        Shop.status = 500
        wait_for(lambda: node.stats("shop")["usersPerMinute"] == 300, 30, "the rate is halved", 0.3)
        self.assertIn("the system behind the line is not well", node.ctl("audit", "shop").stdout)
        node.stop()

    def test_polls_without_a_pause_are_refused(self):
        self.node.put_event(definition("calm", admission={"maxActiveUsers": 1}))
        Customer(self.node, "calm").enter()
        eager, calm = Customer(self.node, "calm"), Customer(self.node, "calm")
        eager.join()
        calm.join()
        answers = [eager.http.get(eager.base + "/queue", eager.token) for _ in range(600)]
        self.assertEqual({a.status for a in answers[:40]}, {200})
        beyond = [a for a in answers if a.status != 200]  # one in between fits now and then
        self.assertGreater(len(beyond), 100)
        refused = self.assert_problem(beyond[0], 429, "POLLED_TOO_OFTEN")
        self.assertIn("pollAfterMs", refused["detail"])
        self.assertEqual(calm.http.get(calm.base + "/queue", calm.token).status, 200, "nobody else is")

    def test_the_line_works_without_javascript(self):
        self.node.put_event(definition("plain", name="Bells & <Whistles>", identity="anonymous", admission={"maxActiveUsers": 1}))
        first = self.node.client()
        token = first.post("/api/v1/events/plain/queue", {}).json["token"]
        client = self.node.client()
        page = client.get("/plain/plain")
        self.assertIn(b"Bells &amp; &lt;Whistles&gt;", page.body)
        joined = client.request("POST", "/plain/plain", raw=b"", headers={"Content-Type": "application/x-www-form-urlencoded"})
        self.assertEqual((joined.status, joined.headers["Location"]), (303, "./plain"), joined)
        cookie = joined.headers["Set-Cookie"].split(";")[0]
        waiting = client.request("GET", "/plain/plain", headers={"Cookie": cookie})
        self.assertIn(b"<dd>1</dd>", waiting.body)
        self.assertGreater(int(waiting.headers["Refresh"]), 0)
        korean = client.request("GET", "/plain/plain", headers={"Cookie": cookie, "Accept-Language": "ko-KR,en;q=0.5"})
        self.assertIn("내 대기 순서".encode(), korean.body)
        self.node.act("plain", "pause")
        paused = wait_for(lambda: b"is paused" in (p := client.get("/plain/plain", Cookie=cookie).body) and p, 5, "the pause is told")
        self.assertNotIn(b"Estimated wait", paused)
        self.node.act("plain", "resume")
        first.post("/api/v1/events/plain/queue/admission", {}, token)
        first.post("/api/v1/events/plain/queue/complete", {}, token)
        turn = wait_for(lambda: (p := client.request("GET", "/plain/plain", headers={"Cookie": cookie})) and b"your turn" in p.body and p, 10,
                        "the turn comes")
        self.assertTrue(re.search(rb"/#/continue/plain/2/[\w.-]+", turn.body))


if __name__ == "__main__":
    main()
