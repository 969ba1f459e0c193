"""Rolling upgrades from the real sluiced of the last release. Unlike upgrade_test.py, whose old node is built from today's source,
these show whether old and new nodes compute the same from one log."""

import datetime

from cluster import PARTITIONS, ClusterCase
from cluster_load_test import SHOW, Guest, Load, Stroller
from harness import Customer, definition, main, wait_for
from history_checks import HistoryChecks
from order_witness import Line, read_log
from programs import PROGRAMS
from released import SELECTED
from shopper import History
from upgrade_test import await_activation

SLOW_CARD = "4000000000000150"
# Node number and the program it gets. Node 1 is rolled back once.
STEPS = ((1, PROGRAMS), (2, PROGRAMS), (1, SELECTED.programs), (3, PROGRAMS), (1, PROGRAMS))


class ReleasedCluster(ClusterCase):
    OPTIONS = ("--checkpoint-log-mib", "1", "--active-sessions-max", "20")

    @classmethod
    def make_cluster(cls, *arguments, **options):
        made = super().make_cluster(*arguments, start=False, **options)
        for node in made.nodes:
            node.build = SELECTED.programs
        made.start()
        assert made.describe()["featureLevel"] == SELECTED.level, f"{SELECTED.programs} is not version {SELECTED.version}"
        return made

    @classmethod
    def restart_as(cls, number, build):
        node = cls.cluster[number]
        assert node.stop() == 0, f"{node.title}: {node.log_text()[-800:]}"
        node.build = build
        node.start()
        cls.cluster.await_replicated()

    def assert_no_replica_diverged(self):
        self.cluster.await_equal_states()
        for node in self.cluster.nodes:
            self.assertNotIn("partition.halted", node.log_text(), node.title)


class UnderLoad(HistoryChecks, ReleasedCluster):
    """Buyers compete for seats throughout. In every mix of versions, each version leads the event for a while."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.cluster.put_event(SHOW)
        cls.history = History()
        load = Load(cls.cluster.nodes, cls.history, [Guest] * 4 + [Stroller] * 2)
        with load:
            load.await_variety("join", "claim", "hold", "pay")
            for number, build in STEPS:
                cls.restart_as(number, build)
                for leader in {node.build: node for node in cls.cluster.nodes}.values():
                    cls.cluster.make_lead(leader, cls.cluster.homes["show"])
                    load.await_answers(200, 120)
            await_activation(cls.cluster.nodes)
            load.await_answers(200, 120)
        load.check()
        cls.node = cls.cluster[1]

    def test_no_request_failed(self):
        self.assertEqual(self.history.failures, [])

    def test_no_replica_diverged(self):
        self.assert_no_replica_diverged()

    def test_every_node_proves_the_sale(self):
        for node in self.cluster.nodes:
            self.assert_adds_up(node, "show")


class CarriedOver(ReleasedCluster):
    """What the release began continues under the new version, with the tokens and idempotency keys of before."""

    def test_queue_holds_bookings_and_payments(self):
        cluster = self.cluster
        patient = {"activeTtlSeconds": 900, "claimWindowSeconds": 900}
        cluster.put_event(definition("queue", holdTtlSeconds=900, admission={"maxActiveUsers": 1, **patient}))
        cluster.put_event(definition("sale", holdTtlSeconds=900, admission=patient))
        inside = Customer(cluster[1], "queue").enter()
        waiting = [Customer(cluster[1 + n % 3], "queue") for n in range(20)]
        places = [self.place_in(customer.join()) for customer in waiting]
        holder, booker = (Customer(cluster[2], "sale").enter() for _ in range(2))
        hold = holder.try_hold({"seats": ["A-1-1"]}, "before").json
        booking = booker.buy("A-1-2")["reservationId"]

        for step, (number, build) in enumerate(STEPS, 1):
            for partition in range(PARTITIONS):  # so that the payment is in progress on the node that stops
                cluster.make_lead(cluster[number], partition)
            payer = Customer(cluster[number % 3 + 1], "sale").enter()
            payment = payer.pay(payer.hold(f"A-2-{step}"), SLOW_CARD)
            self.restart_as(number, build)
            payer.await_state(payment, "CONFIRMED")
            self.assertEqual([self.place_in(c.http.get(c.base + "/queue", c.token).json) for c in waiting], places)
            self.assert_no_replica_diverged()
        await_activation(self.cluster.nodes)

        for customer in (inside, holder, booker, *waiting):
            customer.http.close()  # the restarts closed their connections
        self.assertEqual(holder.try_hold({"seats": ["A-1-1"]}, "before").json["holdId"], hold["holdId"])
        holder.await_state(holder.pay(hold["holdId"]), "CONFIRMED")
        self.assertEqual(booker.http.delete(f"/api/v1/reservations/{booking}", booker.admission).status, 202)
        booker.await_state(booking, "REFUNDED")
        self.assertEqual(inside.http.post(inside.base + "/queue/complete", {}, inside.token).status, 204)
        waiting[0].claim()
        waiting[0].buy("A-1-1")

        sold = sum(self.assert_adds_up(cluster[3], event)["confirmed"] for event in ("queue", "sale"))
        self.assertEqual(sold, len(STEPS) + 2)
        totals = self.provider.totals()
        self.assertEqual((totals["captured"]["amounts"], totals["refunded"]["amounts"], totals["doubleCaptures"]),
                         ({"EUR": (sold + 1) * hold["amount"]}, {"EUR": hold["amount"]}, 0))
        self.assert_no_replica_diverged()

    def place_in(self, entry):
        return entry["state"], entry["ticketNumber"], entry["position"]


class LargeRaffles(ReleasedCluster):
    """Both are large enough to be drawn in steps."""

    def open_in(self, event, seconds):
        opens = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds)
        self.cluster.put_event(definition(event, raffle=True, preQueueSeconds=3600, sale={"opensAt": opens.isoformat()},
                                          admission={"maxActiveUsers": 1}))

    def draw(self, event):
        self.open_in(event, -1)
        wait_for(lambda: self.cluster[1].stats(event)["phase"] == "QUEUEING", 60, "the draw ends")

    def test_one_is_drawn_before_the_upgrade_and_one_after_it(self):
        node = self.cluster[1]
        first = {}
        for event in ("drawn", "gathered"):
            self.open_in(event, 900)
            first[event] = Customer(node, event)
            first[event].join()
            while node.stats(event)["lastTicket"] <= 33_000:
                node.bench("join", "--event", event, "-s", 0.5, "--warm-up", 0).communicate()
        self.draw("drawn")
        for member in self.cluster.nodes:
            self.restart_as(member.number, PROGRAMS)
        await_activation(self.cluster.nodes)
        self.draw("gathered")
        for event, customer in first.items():
            own = node.client().get(customer.base + "/queue", customer.token).json
            node.act(event, "close")
            drawn = Line(read_log(node.client(), event)).draw["drawn"]
            self.assertEqual(own["ticketNumber"], len(drawn) + 1 + drawn.index(1))
            checked = node.ctl("verify-order", event)
            self.assertEqual(checked.returncode, 0, checked)
            self.assertTrue(node.verify(event)["ok"])
        self.assert_no_replica_diverged()


if __name__ == "__main__":
    main(SELECTED.missing)
