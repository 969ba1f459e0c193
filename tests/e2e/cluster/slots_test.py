"""An event changes partitions while it is sold: what was promised before holds after, whoever is asked, and its figures are
those of one sale."""
import json
import secrets
import threading
import time

from backup_test import restored
from cluster import PARTITIONS, ClusterCase
from cluster_load_test import SHOW, Guest, Load, Stroller, sold_in
from harness import Customer, definition, main, wait_for
from history_checks import HistoryChecks
from shopper import History


class MoveCase(ClusterCase):
    OPTIONS = ("--checkpoint-log-mib", "1", "--active-sessions-max", "20")

    def move(self, event, partition, through=None, asks=None):
        """It gets there, and from then on it answers from there: user `asks` is known to it, and joins again at every node."""
        asks = asks or Customer(self.cluster.any(), event)
        place = asks.join()["ticketNumber"]
        self.order_move(through or self.cluster.any(), event, partition)
        self.cluster.homes[event] = partition
        ends = {p: self.last_index(p) for p in range(PARTITIONS)}
        for node in self.cluster.nodes:
            self.assertEqual(Customer(node, event, asks.user).join()["ticketNumber"], place, node.title)
        joins = lambda p: [c for e in self.cluster.leader(p).log_entries(p, after=ends[p]) for c in e.get("commands", [])
                           if c["command"].get("join", {}).get("user") == asks.user]
        wait_for(lambda: len(joins(partition)) >= len(self.cluster.nodes), 5, f"partition {partition} was asked each time")
        for other in range(PARTITIONS):
            self.assertTrue(other == partition or not joins(other), f"partition {other} was asked")

    def order_move(self, node, event, partition):
        done = node.move(event, partition)
        self.assertIn(f"is in partition {partition}", done.stdout)
        place = node.admin("GET", f"/events/{event}/place")
        self.assertEqual((place["partition"], "movingTo" in place), (partition, False), place)

    @classmethod
    def last_index(cls, partition):
        """Of the longest log: some replicas hear of an entry after it was answered."""
        return max(node.log_end(partition) for node in cls.cluster.nodes)

    def other(self, *partitions):
        return next(p for p in range(PARTITIONS) if p not in partitions)


class Moves(MoveCase):
    def setUp(self):
        self.event = "show-" + secrets.token_hex(3)
        self.cluster.put_event(definition(self.event, rows=10, seats=20, area=50, keepActiveAfterBooking=True))
        self.home = self.cluster.homes[self.event]

    def customer(self, number):
        return Customer(self.cluster[number], self.event)

    def test_what_was_promised_before_holds_after(self):
        buyer, holder, waiter = (self.customer(n) for n in (1, 2, 3))
        bought = buyer.enter().buy("A-1-1")
        hold = holder.enter().hold("A-1-2", "A-1-3")
        place = waiter.join()["ticketNumber"]
        key = secrets.token_hex(8)
        again = {"area": "floor", "quantity": 2}
        first = holder.try_hold(again, key)
        self.assertEqual(first.status, 201, first)
        before = self.cluster[1].verify(self.event)
        away = self.other(self.home, 0)
        end = self.last_index(away)
        self.move(self.event, away, asks=waiter)
        entries = self.cluster.leader(away).log_entries(away, after=end)
        steps = [c["command"]["step"] for e in entries for c in e.get("commands", []) if c["to"] == "slots"]
        self.assertIn("arrives", steps)
        self.assertEqual(steps[-1], "part", steps)

        self.assertEqual(waiter.join()["ticketNumber"], place)
        self.assertEqual(holder.http.get(f"{holder.base}/holds/{hold}", holder.admission).status, 200)
        self.assertEqual(holder.try_hold(again, key).json, first.json)
        self.assertEqual(buyer.reservation(bought["reservationId"])["state"], "CONFIRMED")
        waiter.claim()
        self.assert_problem(waiter.try_hold({"seats": ["A-1-3"]}), 409, "SEAT_NOT_AVAILABLE")
        holder.await_state(holder.pay(hold), "CONFIRMED")
        self.assertEqual(buyer.http.delete(f"/api/v1/reservations/{bought['reservationId']}", buyer.token).status, 202)
        buyer.await_state(bought["reservationId"], "REFUNDED")
        waiter.buy("A-1-1")
        for node in self.cluster.nodes:
            self.assertEqual(node.stats(self.event)["confirmed"], 3)
            told = node.verify(self.event)
            self.assertTrue(told["ok"], told)
            self.assertGreater(told["facts"], before["facts"])
            sealed = node.admin("GET", f"/events/{self.event}/verify?seal={before['seal']}")
            self.assertTrue(sealed["sealHolds"], sealed)  # the same past, though part of it is read elsewhere
            self.assertEqual(told["joined"], 3)

    def test_who_did_what_is_told_as_one_story(self):
        node = self.cluster[1]
        node.act(self.event, "pause")
        self.move(self.event, self.other(self.home))
        node.act(self.event, "resume")
        self.move(self.event, self.home, through=self.cluster[2])
        node.act(self.event, "close")
        for asked in self.cluster.nodes:
            records = asked.admin("GET", f"/events/{self.event}/audit")["records"]
            self.assertEqual([r["what"] for r in records], ["defined", "pause", "resume", "close"], records)
            self.assertEqual(sorted(r["index"] for r in records), [r["index"] for r in records])
        deeds = node.admin("GET", "/cluster/audit")["records"]
        self.assertEqual([d["detail"] for d in deeds if d["subject"] == self.event and d["what"] == "event moved"][0],
                         f"to partition {self.other(self.home)}")

    def test_a_payment_under_way_comes_to_its_end(self):
        self.cluster.provider.control(delayMs=2000)
        try:
            buyer = self.customer(1).enter()
            reservation = buyer.pay(buyer.hold("A-2-1"))
            self.move(self.event, self.other(self.home))
            buyer.await_state(reservation, "CONFIRMED")
        finally:
            self.cluster.provider.control(delayMs=0)
        told = self.cluster[2].verify(self.event)
        self.assertEqual((told["ok"], told["confirmed"]), (True, 1), told)

    def test_a_new_start_of_all_nodes_knows_where_it_is(self):
        waiter = self.customer(1)
        place = waiter.join()["ticketNumber"]
        self.move(self.event, self.other(self.home), asks=waiter)
        for node in self.cluster.nodes:
            node.stop()
        self.cluster.restart_all()
        self.assertEqual(self.customer(2).join()["ticketNumber"], place + 1)
        self.cluster.await_equal_states()
        self.assertTrue(self.cluster[3].verify(self.event)["ok"])

    def test_a_cluster_made_from_a_backup_has_it_where_it_was(self):
        waiter = self.customer(1)
        place = waiter.join()["ticketNumber"]
        self.customer(2).enter().buy("A-3-1")
        self.move(self.event, self.other(self.home), asks=waiter)
        source = self.cluster[2]
        told = source.ctl("--json", "backup", "create")
        self.assertEqual(told.returncode, 0, told.stderr)
        folder = source.data / "backups" / json.loads(told.stdout)["id"]
        node = restored(type(self), folder, "again-" + self.event, self.provider.port, "--name", "again")
        node.wait_ready()
        self.assertEqual(Customer(node, self.event, waiter.user).join()["ticketNumber"], place)
        # What the recount reads of before the move is in another partition's feed, which was copied as well.
        verdict = node.verify(self.event)
        self.assertEqual((verdict["ok"], verdict["confirmed"], verdict["joined"]), (True, 1, 2), verdict)
        self.order_move(node, self.event, self.home)
        self.assertEqual(Customer(node, self.event, waiter.user).join()["ticketNumber"], place)
        self.assertTrue(node.verify(self.event)["ok"])

    def test_where_it_is_already_it_stays(self):
        self.move(self.event, self.home)
        told = self.cluster[2].admin("POST", "/cluster/actions/move", {"event": self.event, "partition": self.home})
        self.assertEqual(told, {"event": self.event, "partition": self.home, "moved": True})

    def test_operators_see_where_it_is(self):
        away = self.other(self.home)
        self.move(self.event, away)
        successor = self.cluster.any(but=self.cluster.leader(away))
        self.cluster.make_lead(successor, away)  # balancing leaves a new leader alone for ten seconds
        leader = successor.title
        for node in self.cluster.nodes:  # also those that believe it to be where it was
            looked = node.ctl("inspect", "entity", "event", self.event)
            self.assertEqual(looked.returncode, 0, looked)
            self.assertIn("\"available\": 200", looked.stdout)
        for node in self.cluster.nodes:
            place = node.admin("GET", f"/events/{self.event}/place")
            self.assertEqual(place, {"event": self.event, "partition": away, "leader": leader})
        told = self.cluster[1].ctl("cluster", "where", self.event)
        self.assertEqual(told.stdout.split()[-4:], [self.event, str(away), leader, "-"], told)
        self.assert_problem(self.cluster[1].client(self.cluster[1].key).get("/admin/v1/events/nobody/place"), 404, "EVENT_UNKNOWN")


class DuringAnElection(MoveCase):
    def test_the_command_waits_for_a_new_leader(self):
        self.cluster.put_event(definition("show", rows=2, seats=5))
        home = self.cluster.homes["show"]
        leader = self.cluster.leader(home)
        other = self.cluster.any(but=leader)
        leader.pause()
        self.addCleanup(leader.resume)
        self.order_move(other, "show", self.other(home))
        Customer(other, "show").enter().buy("A-1-1")


class UnderLoad(HistoryChecks, MoveCase):
    """One long sale, moved around; afterwards each test looks at one side of it."""

    MOVES = 8
    KILLS = (3, 6)  # moves in which the old partition's leader dies

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.cluster.put_event(SHOW)
        cls.history = History()
        load = Load(cls.cluster.nodes, cls.history, [Guest] * 6 + [Stroller] * 2)
        cls.moves = []  # (partition, place as told afterwards, times it was ordered, seconds, users who joined there then)
        with load:
            load.await_answers(100)
            for step in range(cls.MOVES):
                home = cls.cluster.homes["show"]
                leader = cls.cluster.leader(home)
                killer = threading.Timer(0.05, leader.kill) if step in cls.KILLS else None
                if killer:
                    killer.start()
                began = time.monotonic()
                orders = cls.go("show", (home + 1) % PARTITIONS)
                took = time.monotonic() - began
                if killer:
                    killer.join()
                    leader.start()
                place = cls.cluster.any().admin("GET", "/events/show/place")
                end = cls.last_index(place["partition"])
                load.await_answers(100)
                # A hundred answers may all be looks at the line.
                joined = wait_for(lambda: cls.joined_since(end, place["partition"]) or load.stop.is_set(), 30,
                                  f"somebody joins in partition {place['partition']} after move {step}")
                cls.moves.append((cls.cluster.homes["show"], place, orders, took, joined))
            load.await_variety()
            load.await_history(lambda h: sum(len(s["seats"]) + s["places"] for s in sold_in(h)) > 20, "more than twenty are sold")
        load.check()
        cls.cluster.await_replicated()
        cls.cluster.any().act("show", "drain")
        cls.node = cls.cluster[1]

    @classmethod
    def go(cls, event, partition):
        """How often it had to be ordered: with a leader gone, perhaps more than once."""
        def is_there():
            node = wait_for(lambda: next((n for n in cls.cluster.nodes if n.running and n.is_ready()), None), 20, "a node is ready")
            done = node.ctl("cluster", "move", event, str(partition), "--wait", "20")
            cls.orders += 1
            return done.returncode == 0
        cls.orders = 0
        wait_for(is_there, 60, f"{event} gets to partition {partition}", 0.2)
        cls.cluster.homes[event] = partition
        return cls.orders

    @classmethod
    def joined_since(cls, end, partition):
        entries = [e for e in cls.cluster.any().log_entries(partition) if e["index"] > end]
        return {c["command"]["join"]["user"] for e in entries for c in e.get("commands", []) if "join" in c["command"]}

    def test_every_move_succeeded(self):
        print("moves took", [round(took, 2) for *_, took, _ in self.moves])
        self.assertEqual(len(self.moves), self.MOVES)
        for step, (partition, place, orders, _, _) in enumerate(self.moves):
            with self.subTest(step=step):
                self.assertEqual((place["partition"], "movingTo" in place), (partition, False), place)
                self.assertTrue(orders == 1 or step in self.KILLS, "nothing was in its way")

    def test_it_was_sold_meanwhile(self):
        """Wherever it was."""
        self.assertGreater(self.cluster[1].stats("show")["confirmed"], 20)
        users = {o["body"]["userId"] for o in self.history.of("join")}
        for step, (partition, *_, joined) in enumerate(self.moves):
            self.assertTrue(joined & users, f"after move {step} nobody joined in partition {partition}")

    def test_states_are_equal(self):
        self.cluster.await_equal_states()


if __name__ == "__main__":
    main()
