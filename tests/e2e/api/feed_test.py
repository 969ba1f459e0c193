"""The feed and its consumers, on one node and through moves and failovers."""
import collections
import json
import shutil

from cluster import PARTITIONS, ClusterCase
from harness import Case, Customer, definition, main, wait_for
from readers import Member, Receiver, act_when_led, ask, facts, ids, letters, lines, metrics, warnings


class OneNode(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.node = cls.make_node(provider=cls.make_provider().start()).start()
        cls.node.put_event(definition("show", area=20))
        ann, bob, cy, dee = (Customer(cls.node, "show", name).enter() for name in ("ann", '밥 "b"', "cy", "dee"))
        ann.buy("A-1-1", "A-1-2")
        bob.await_state(bob.pay(bob.hold("A-1-3"), "4000000000009995"), "FAILED")
        cy.await_state(cy.pay(cy.hold_area("floor", 3)), "CONFIRMED")
        returned = dee.buy("A-2-1")["reservationId"]
        dee.http.delete(f"/api/v1/reservations/{returned}", dee.token)
        dee.await_state(returned, "REFUNDED")

    def test_a_read_model_from_the_feed_alone(self):
        seats, bookings = {}, {}
        status = {"made": "HELD", "pinned": "HELD", "unpinned": "HELD", "confirmed": "CONFIRMED"}
        for fact in facts(self.node, event="show"):
            (kind, what), data = fact["type"].split("."), fact["data"]
            seats.update({name["id"]: "AVAILABLE" for name in data.get("names", [])})
            if kind == "hold":
                seats.update({seat: status.get(what, "AVAILABLE") for seat in data["seatIds"]})
            if kind == "reservation":
                bookings[data["reservationId"]] = data
        self.assertEqual(seats, {s["id"]: s["status"] for s in self.node.client().get("/api/v1/events/show/blocks/A").json["seats"]})
        self.assertEqual(collections.Counter(seats.values()), {"AVAILABLE": 17, "CONFIRMED": 2, "HELD": 1})
        self.assertEqual([(b["userId"], b["state"]) for b in bookings.values()],
                         [("ann", "CONFIRMED"), ('밥 "b"', "FAILED"), ("cy", "CONFIRMED"), ("dee", "REFUNDED")])
        self.assertEqual(sum(b["amount"] for b in bookings.values() if b["state"] == "CONFIRMED"), self.node.stats("show")["revenue"])

    def test_any_offset_resumes_exactly(self):
        whole = facts(self.node, event="show")
        self.assertEqual(len(set(ids(whole))), self.node.verify("show")["facts"])
        for n, fact in enumerate(whole):
            self.assertEqual(ids(facts(self.node, event="show", after=fact["offset"], limit=7)), ids(whole[n + 1:]))
        since = whole[20]["timestamp"]
        self.assertEqual(ids(facts(self.node, event="show", **{"from": since})), ids(f for f in whole if f["timestamp"] >= since))
        printed = self.node.ctl("feed", "--event", "show", "--type", "payment,hold.made").stdout.splitlines()
        self.assertEqual(ids(map(json.loads, printed)), ids(f for f in whole if f["type"] in ("payment.step", "hold.made")))

    def test_a_stream_is_live_resumes_by_its_last_id_and_ends_with_its_key(self):
        self.node.put_event(definition("live"))
        key = self.node.admin("POST", "/keys", {"name": "reader", "role": "operator"})["key"]
        path = "/api/v1/feed?event=live&type=ticket.joined&from=now"
        stream = self.node.stream(path, key, Accept="text/event-stream")
        for user in ("one", "two"):
            Customer(self.node, "live", user).join()
        first = stream.next()
        self.assertEqual(first["data"]["data"]["userId"], "one")
        again = self.node.stream(path, key, Accept="text/event-stream", Last_Event_ID=first["id"])
        self.assertEqual(again.next()["data"]["data"]["userId"], "two")
        self.node.admin("DELETE", "/keys/reader")
        Customer(self.node, "live").join()
        self.assertIsNone(again.next())

    def test_an_offset_beyond_the_log_continues_by_its_time(self):
        node = self.make_node(name="rolled-back").start()
        node.put_event(definition("show"))
        node.stop()
        earlier = shutil.copytree(node.data, node.data.with_name("earlier"))
        node.start()
        for n in range(100):
            Customer(node, "show", f"lost-{n}").join()
        offset = facts(node, event="show")[-1]["offset"]
        node.stop()
        shutil.rmtree(node.data)
        earlier.rename(node.data)
        Customer(node.start(), "show", "ann").join()
        self.assertEqual([f["data"]["userId"] for f in facts(node, type="ticket.joined", after=offset)], ["ann"])

    def test_facts_outlive_their_event(self):
        self.node.put_event(definition("brief"))
        self.node.admin("DELETE", "/events/brief")
        self.assertEqual([f["data"]["what"] for f in facts(self.node, event="brief", type="event")], ["defined", "removed"])

    def test_mistakes(self):
        offset = ask(self.node).headers["Feed-Offset"]
        self.assert_problem(self.node.client().get("/api/v1/feed"), 401, "UNAUTHENTICATED")
        self.assert_problem(ask(self.node, events="show"), 400, "UNKNOWN_FIELD")
        self.assert_problem(ask(self.node, event="shwo"), 404, "EVENT_UNKNOWN")
        for wrong in ({"after": offset[:-3]}, {"type": "holds"}, {"from": "yesterday"}):
            self.assert_problem(ask(self.node, **wrong), 422, "BAD_VALUE")

    def test_what_has_expired_is_gone_but_for_consumers(self):
        node = self.make_node("--feed-retention", "2s", name="brief").start()
        node.admin("POST", "/consumers", {"name": "patient", "events": ["old"]})
        offset = ask(node).headers["Feed-Offset"]
        node.put_event(definition("old"))
        gone = wait_for(lambda: (a := ask(node, after=offset)).status != 200 and a, 20, "facts expire", 0.2)
        self.assert_problem(gone, 410, "OFFSET_GONE")
        wait_for(lambda: facts(node) == [], 10, "the start is behind them", 0.2)
        self.assert_problem(ask(node, **{"from": "2020-01-01"}), 410, "OFFSET_GONE")
        self.assertEqual(node.ctl("consumer", "rewind", "patient", "--from", "2020-01-01").returncode, 1)
        self.assertEqual(node.ctl("consumer", "rewind", "patient", "--from", "start").returncode, 0)
        self.assertIn("event.changed", [f["type"] for f in Member(node, "patient", "m").read()])
        self.assert_problem(ask(self.node, after=offset), 410, "OFFSET_GONE")

    def test_members_share_the_events_and_take_over(self):
        events = [f"e{n}" for n in range(8)]
        for event in events:
            self.node.put_event(definition(event))
        self.assertEqual(self.node.ctl("consumer", "add", "pair", "--event", ",".join(events), "--type", "event").returncode, 0)
        a, b = Member(self.node, "pair", "a"), Member(self.node, "pair", "b")
        self.assert_problem(a.try_commit(), 409, "GENERATION_OVER")
        self.assert_problem(a.try_read(), 409, "GENERATION_OVER")
        a.join()
        of_a, of_b = a.read(), b.read()
        self.assertTrue(of_a and of_b)
        self.assertEqual(sorted(f["event"] for f in of_a + of_b), events)
        self.assertEqual(a.commit().status, 200)
        self.node.admin("PATCH", "/consumers/pair", {"leaseSeconds": 3})
        b.join()  # and dies before it commits
        self.node.admin("PATCH", "/consumers/pair", {"leaseSeconds": 60})
        wait_for(lambda: a.try_read().status == 409, 20, "b's lease ends", 0.2)
        self.assertRegex(self.node.ctl("status").stdout, r"pair +a +[1-9]\d* s")
        a.join()
        self.assertEqual(sorted(ids(a.read())), sorted(ids(of_b)))

        def has_no_lag():
            self.assertEqual(a.read(), [])  # it moves past late records of other tests' events
            a.commit()
            return 'sluice_consumer_lag_seconds{consumer="pair"} 0\n' in metrics(self.node)
        wait_for(has_no_lag, 20, "no lag", 0.5)
        self.assertEqual(self.node.ctl("consumer", "rewind", "pair", "--from", "start").returncode, 0)
        a.join()
        self.assertEqual(len(a.read()), len(events))

    def test_what_a_member_cannot_finish_is_a_dead_letter(self):
        self.node.admin("POST", "/consumers", {"name": "books", "types": ["reservation.confirmed"]})
        member = Member(self.node, "books", "m")
        first, second, _ = member.read()
        self.assertEqual(member.commit(failed=[{"id": f["id"], "reason": "표가 없음\n" * 99} for f in (first, second)]).json["retry"], [])
        self.assertEqual([(x["event"], x["state"], x["attempts"]) for x in letters(self.node)], [("show", "DEAD", 1)] * 2)
        wait_for(lambda: "consumer books has dead letters" in warnings(self.node), 10, "a warning", 0.2)
        self.assertEqual(self.node.ctl("deadletter", "discard").returncode, 2)
        self.assertEqual(self.node.ctl("deadletter", "retry", "books:" + first["id"]).returncode, 0)
        self.assertEqual(member.commit().json["retry"], [first["id"]])
        self.assertEqual(ask(self.node, "/api/v1/feed/" + first["id"]).json["data"], first["data"])
        member.commit(done=[first["id"]])
        self.assertEqual(self.node.ctl("deadletter", "discard", "--consumer", "books").stdout, "dead letters discarded: 1\n")
        self.assertEqual(letters(self.node), [])


class Failovers(ClusterCase):
    OPTIONS = ("--webhook-allow", "127.0.0.1")

    def test_readers_go_on_while_the_event_moves_and_every_node_dies_in_turn(self):
        cluster, receiver = self.cluster, Receiver()
        self.programs.append(receiver)
        cluster.put_event(definition("tour"))
        receiver.hook(cluster[1], "joins", types=["ticket.joined"])
        users, got, offset = [], [], ""

        def join_and_read_less(node):
            nonlocal offset
            for _ in range(10):
                users.append(f"u{len(users)}")
                wait_for(lambda: node.client().post("/api/v1/events/tour/queue", {"userId": users[-1]}).status != 503, 30, "a join")
            answer = ask(node, type="ticket.joined", after=offset, limit=6, waitMs=10_000)
            got.extend(lines(answer))
            offset = answer.headers["Feed-Offset"]

        for n, step in ((1, 1), (2, 0), (3, 2)):
            join_and_read_less(cluster[n])
            cluster[n].move("tour", (cluster.homes["tour"] + step) % PARTITIONS)
            cluster[n].kill()
            join_and_read_less(cluster.any())
            cluster[n].start()
        got += facts(cluster[1], type="ticket.joined", after=offset)
        self.assertEqual([f["data"]["userId"] for f in got], users)
        order = [(f["version"], f["ordinal"]) for f in got]
        self.assertEqual(order, sorted(set(order)))
        self.assertEqual(ids(facts(cluster[2], type="ticket.joined", limit=5)), ids(got))
        wait_for(lambda: list(dict.fromkeys(ids(receiver.taken("joins")))) == ids(got), 40, "the webhook has them in order", 0.2)
        for node in cluster.nodes:
            self.assertTrue(act_when_led(node, "tour", "reconcile")["ok"])


if __name__ == "__main__":
    main()
