"""What a release has stored opens whole: after SIGKILL, and from a backup that spans an activation. The release is the last one, or
the version that SLUICE_RELEASE names. Its own answers are the expected values."""
import time
import unittest

from backups import Destination, await_copied, destroy, now_text
from harness import LIVE, Case, Customer, definition, main, wait_for
from history_test import await_history, replayed
from programs import PROGRAMS, has_option
from readers import facts
from release_upgrade_test import SLOW_CARD, ReleasedCluster
from released import LAST, SELECTED
from upgrade_test import await_activation

PATIENT = {"activeTtlSeconds": 900, "claimWindowSeconds": 900}


def as_known_to(old, new):
    """`new` without the fields that `old` lacks."""
    if isinstance(old, dict) and isinstance(new, dict):
        return {name: as_known_to(old[name], value) for name, value in new.items() if name in old}
    if isinstance(old, list) and isinstance(new, list):
        return [*map(as_known_to, old, new), *new[len(old):]]
    return new


def state_at(node, at, user):
    """Of the event, its block and the user's session."""
    return {**replayed(node, "show", at), **replayed(node, "show", at, user)}


class Sale:
    """A sale on the release, with everything that the release said about it."""

    def __init__(self, node):
        self.node = node
        self.moments = []
        self.bookings = {}
        node.put_event(definition("show", area=20, history="week", holdTtlSeconds=900, admission=PATIENT))
        node.put_event(definition("queue", admission={"maxActiveUsers": 1, **PATIENT}))
        await_history([node], 1)
        Customer(node, "queue").enter()
        self.waiting = [Customer(node, "queue") for _ in range(5)]
        self.places = [customer.join()["position"] for customer in self.waiting]

    def remember(self, customer):
        at = now_text()
        time.sleep(0.002)  # what follows is in another millisecond
        state = state_at(self.node, at, customer.user)
        assert {"event", "seat_block", "session"} <= set(state), state
        self.moments.append((at, customer.user, state))

    def sell(self, row):
        """Leaves two places confirmed, one refunded and one held."""
        buyer, refunded, self.holder = (Customer(self.node, "show", f"{name}-{row}").enter() for name in ("앤", "bob", "cy"))
        for hold in (buyer.hold(f"A-{row}-1"), buyer.hold_area("floor", 1)):
            self.remember(buyer)
            booking = buyer.await_state(buyer.pay(hold), "CONFIRMED")
            self.bookings[booking["reservationId"]] = booking
        booking = refunded.buy(f"A-{row}-2")["reservationId"]
        assert refunded.http.delete(f"/api/v1/reservations/{booking}", refunded.admission).status == 202
        self.bookings[booking] = refunded.await_state(booking, "REFUNDED")
        self.hold = self.holder.hold(f"A-{row}-3")
        for customer in (buyer, refunded, self.holder):
            self.remember(customer)
        self.feed = facts(self.node, event="show")


class StoredData(Case):
    maxDiff = None

    def assert_keeps(self, old, new):
        self.assertEqual(as_known_to(old, new), old)

    def assert_has_bookings(self, node, bookings):
        for reservation, told in bookings.items():
            self.assert_keeps(told, node.admin("GET", f"/reservations/{reservation}"))

    def assert_whole(self, node, sale):
        self.assert_has_bookings(node, sale.bookings)
        self.assert_keeps(sale.feed, facts(node, event="show")[:len(sale.feed)])
        self.assertEqual([node.client().get(c.base + "/queue", c.token).json["position"] for c in sale.waiting], sale.places)
        for at, user, state in sale.moments:
            self.assert_keeps(state, state_at(node, at, user))

    def await_caught_up(self):
        """A single node has."""

    def kill_and_upgrade(self, nodes, provider, restart):
        """The first half of the sale is in a checkpoint, and the second only in the log. A payment is in progress."""
        node = nodes[0]
        sale = Sale(node)
        sale.sell(1)
        for one in nodes:  # in turn: a node that needs a snapshot to catch up has a gap in its history
            self.assertEqual(one.stop(), 0)
            one.start()
            self.await_caught_up()
        if len(nodes) > 1:
            nodes[-1].kill()  # its log ends earlier than the others'
        sale.sell(2)
        payer = Customer(node, "show").enter()
        payment = payer.pay(payer.hold("A-2-4"), SLOW_CARD)
        for one in nodes:
            one.kill()
            one.build = PROGRAMS
        restart()
        for one in nodes:
            self.assert_whole(one, sale)
        payer.http, sale.holder.http = node.client(), node.client()
        payer.await_state(payment, "CONFIRMED")

        await_activation(nodes)
        sale.holder.await_state(sale.holder.pay(sale.hold), "CONFIRMED")
        for one in nodes:
            one.kill()
        restart()
        for one in nodes:
            self.assert_whole(one, sale)
            self.assertEqual([self.assert_adds_up(one, "show")[count] for count in ("confirmed", "held")], [6, 1])
        totals = provider.totals()
        self.assertEqual((totals["captured"]["amounts"], totals["refunded"]["amounts"], totals["doubleCaptures"]),
                         ({"EUR": 8 * 5000}, {"EUR": 2 * 5000}, 0))


class OneNode(StoredData):
    def released_node(self, name, *options):
        self.provider = self.make_provider(name).start()
        node = self.make_node(*options, name=name, provider=self.provider)
        node.build = SELECTED.programs
        return node.start()

    def test_a_killed_node(self):
        node = self.released_node("killed")
        self.kill_and_upgrade([node], self.provider, node.start)

    def test_a_live_cluster_leaves_the_release_s_test_payments_out_of_its_revenue(self):
        if not has_option(SELECTED.programs / "sluiced", "--payment-mode"):
            raise unittest.SkipTest(f"version {SELECTED.version} does not know test accounts")
        node = self.released_node("rehearsed", "--payment-mode", "test")
        node.put_event(definition("show"))
        Customer(node, "show").enter().buy("A-1-1")
        node.act("show", "close")
        self.assertEqual(node.stats("show")["revenue"], 5000)
        node.stop()
        node.build = PROGRAMS
        node.start(env=LIVE)
        wait_for(lambda: node.stats("show")["revenue"] == 0, 60, "the closed event is recounted", 0.2)

    def test_a_backup_that_spans_an_activation(self):
        if not has_option(SELECTED.programs / "sluiced", "--backup-destination"):
            raise unittest.SkipTest(f"version {SELECTED.version} has no continuous backup")
        backup = Destination(self.make_folder("backup"))
        old = self.released_node("original", *backup.options)
        await_copied(old)
        sale = Sale(old)
        sale.sell(1)
        before = dict(sale.bookings), now_text()
        await_copied(old)
        old.kill()
        old.build = PROGRAMS
        await_activation([old.start()])
        sale.sell(2)
        await_copied(old)
        destroy(old)

        self.assertIn("show: 4 of 40 sold", backup.verify())
        for name, bookings, options in (("earlier", before[0], ("--clone", "--until", before[1])), ("whole", sale.bookings, ("--take-over",))):
            new = self.make_node("--payment-mode", "test", name=name, provider=self.provider)
            backup.restore(new, *options)
            self.assert_has_bookings(new.start(), bookings)
            self.assertGreaterEqual(self.assert_adds_up(new, "show")["confirmed"], len(bookings) * 2 // 3)
            new.stop()


class ThreeNodes(StoredData, ReleasedCluster):
    def await_caught_up(self):
        self.cluster.await_equal_states()

    def test_a_killed_cluster(self):
        self.kill_and_upgrade(self.cluster.nodes, self.provider, self.cluster.restart_all)
        self.assert_no_replica_diverged()


@unittest.skipIf(SELECTED.level >= LAST.level, "a rolling upgrade is possible")
class NoRollingUpgrade(StoredData, ReleasedCluster):
    def test_an_older_node_is_refused_until_all_have_stopped(self):
        first, second, third = self.cluster.nodes
        sale = Sale(first)
        sale.sell(1)

        def start_refused(node):
            self.assertEqual(node.stop(), 0)
            node.build = PROGRAMS
            said = node.log_text().count("stop all nodes once")
            node.start(wait=False)
            wait_for(lambda: node.log_text().count("stop all nodes once") > said, 30, f"{node.title} says why it is not ready")
            self.assertEqual(node.client().get("/readyz").status, 503)
        start_refused(second)
        wait_for(lambda: "stop all nodes once" in first.log_text(), 30, "the older node says it too")
        second.stop()
        second.build = SELECTED.programs  # nothing has changed yet
        second.start()
        self.cluster.await_replicated()

        start_refused(first)
        start_refused(second)
        wait_for(lambda: "before version 1.1" in str(first.client().get("/readyz").json["reasons"]), 30, "the majority waits")
        self.assert_problem(first.client(first.key).get("/admin/v1/events/show/stats"), 503, "NODE_NOT_READY")
        third.kill()  # the others do without it
        for node in (first, second):
            wait_for(lambda: node.client().get("/readyz").status == 200, 60, f"{node.title} serves", 0.2)
        self.assertEqual(first.describe()["featureLevel"], LAST.level)
        self.assert_has_bookings(first, sale.bookings)
        third.build = PROGRAMS
        third.start()
        await_activation(self.cluster.nodes)
        self.assert_whole(third, sale)
        self.assert_no_replica_diverged()


if __name__ == "__main__":
    main(SELECTED.missing)
