"""Entities as they were, through checkpoints, crashes and moves; the archive; facts that expire."""
import datetime
import json
import time

from cluster import PARTITIONS, ClusterCase
from harness import Case, Customer, definition, main, wait_for
from readers import Member, ask, facts


def photograph(node, number, user):
    """A moment, and what the actors themselves say at it."""
    live = {kind: ask(node, "/admin/v1/inspect/entity", kind=kind, event=number, **more).json
            for kind, more in (("seat_block", {"block": 1}), ("session", {"user": user}))}
    at = datetime.datetime.now(datetime.timezone.utc).isoformat(timespec="milliseconds")
    time.sleep(0.002)  # what follows is in another millisecond
    return at, user, live


def await_history(nodes, times):
    wait_for(lambda: all(node.log_text().count("history.began") >= times for node in nodes), 30, "history begins", 0.1)


def replayed(node, event, at, user=None):
    """The user's session and block A or, without a user, the event."""
    def answered():
        answer = ask(node, f"/admin/v1/events/{event}/replay", at=at, state="true", **({"block": "A", "user": user} if user else {}))
        return answer.status != 503 and answer
    answer = wait_for(answered, 30, "a replay", 0.2)
    return answer.json.get("entities", answer)


class OneNode(Case):
    def test_any_entity_as_it_was(self):
        node = self.make_node(provider=self.make_provider().start()).start()
        number = node.put_event(definition("show", history="week"))["number"]
        await_history([node], 1)
        ann = Customer(node, "show", "앤").enter()
        hold = ann.hold("A-1-1")
        moments = [photograph(node, number, "앤")]
        node.stop()
        node.start()
        ann.http.close()
        ann.await_state(ann.pay(hold), "CONFIRMED")
        Customer(node, "show", "bob").enter().hold("A-1-2")
        moments += [photograph(node, number, user) for user in ("앤", "bob")]
        node.act("show", "pause")
        node.kill()
        node.start()
        self.assertNotEqual(moments[0][2], moments[1][2])
        for at, user, live in moments:
            self.assertEqual(replayed(node, "show", at, user), live)

        def event_at(at):
            return json.loads(node.ctl("--json", "replay", "show", "--at", at, "--state").stdout)["entities"]["event"]
        told = facts(node, event="show")
        self.assertEqual([event_at(f["timestamp"]).get("paused", False) for f in (told[0], told[-1])], [False, True])
        self.assertIn("future", node.ctl("replay", "show", "--at", "2099-01-01").stderr)
        self.assertIn("deleted for good", str(node.put_event(definition("show"), confirm=True)["warnings"]))
        self.assertIn("history: week", node.ctl("replay", "show", "--at", moments[0][0], "--state").stderr)

    def test_history_begins_about_when_it_is_asked_for(self):
        node = self.make_node(name="late").start()
        number = node.put_event(definition("show"))["number"]
        ann = Customer(node, "show", "ann").enter()
        early = photograph(node, number, "ann")[0]
        ann.hold("A-1-1")
        node.stop()
        node.start()
        node.put_event(definition("show", history="hour"))
        refused = replayed(node, "show", early, "ann")
        self.assertIn("earliest moment", refused.json["detail"])
        self.assertIn("holds", replayed(node, "show", refused.json["detail"].split()[-1], "ann")["session"])

    def test_facts_of_deleted_events_go_once_consumers_have_them(self):
        node = self.make_node("--feed-retention", "1s", name="brief").start()
        for event in ("kept", "first"):
            node.put_event(definition(event))
            time.sleep(0.01)  # a consumer keeps all facts of the millisecond it stands in
            Customer(node, event).enter()
        node.admin("POST", "/consumers", {"name": "slow", "from": "now"})
        node.put_event(definition("second"))
        Customer(node, "second").enter()
        time.sleep(1.3)  # the second's facts are old when the first's go
        for event in ("second", "first"):
            self.assertEqual(node.ctl("event", "delete", event, "--force", "--yes").returncode, 0)
        wait_for(lambda: "feed.expired" in node.log_text(), 20, "facts expire", 0.2)
        self.assertIn(("second", "ticket.joined"), [(f.get("event"), f["type"]) for f in Member(node, "slow", "m").read()])
        self.assertEqual(node.verify("kept")["joined"], 1)
        node.stop()
        node.options = ()
        left = [(f.get("event"), f["type"]) for f in facts(node.start())]
        self.assertIn((None, "feed.unreadable"), left)
        self.assertNotIn(("first", "event.changed"), left[:left.index(("second", "ticket.joined"))])


class ThreeNodes(ClusterCase):
    def test_history_and_archive_outlast_moves_and_leaders(self):
        cluster = self.cluster
        cluster.put_event(definition("tour", history="day"))
        number = facts(cluster[1], event="tour")[0]["eventNumber"]
        await_history(cluster.nodes, 1)
        moments = []
        for n in (1, 2, 3):
            Customer(cluster[n], "tour", f"buyer{n}").enter().buy(f"A-2-{n}")
            Customer(cluster[n], "tour", f"u{n}").enter().hold(f"A-1-{n}")
            moments.append(photograph(cluster[n], number, f"u{n}"))
            self.assertEqual(len(ask(cluster[n], "/admin/v1/events/tour/reservations").json["reservations"]), n)
            cluster[n].move("tour", (cluster.homes["tour"] + n % 2) % PARTITIONS)
            await_history(cluster.nodes, n + 1)
        cluster[1].act("tour", "close")
        wait_for(lambda: any("event.archived event=tour" in node.log_text() for node in cluster.nodes), 30, "it is archived", 0.1)
        next(node for node in cluster.nodes if "event.archived" in node.log_text()).kill()
        for at, user, live in moments:
            self.assertEqual(replayed(cluster.any(), "tour", at, user), live)
        self.assertIn("buyer2", cluster.any().ctl("reservations", "tour", "--seat", "a-2-2").stdout)
        self.assertIn("never had a seat", cluster.any().ctl("reservations", "tour", "--seat", "A-2-99").stderr)


if __name__ == "__main__":
    main()
