"""Two sales on two nodes share one payment account's rate limit."""
from concurrent.futures import ThreadPoolExecutor

from cluster import Cluster, partition_of
from harness import Case, Customer, definition, main, wait_for
from hosted_provider import HostedProvider

LIMIT = 25  # calls a second: 400 purchases a minute
BUYERS = 20  # of each sale
EVENTS = ("first", "second")


class SharedAccount(Case):
    def test_scenario_15_two_sales_on_one_account(self):
        provider = HostedProvider.start_for(type(self))
        cluster = Cluster(self.make_folder("cluster"), provider, 3, tls=False)
        self.programs.extend(cluster.nodes)
        provider.attach(*cluster.nodes, calls_per_second=LIMIT)
        cluster.start()
        node = cluster[1]
        for number, event in enumerate(EVENTS, 1):
            cluster.put_event(definition(event, rows=0, area=1000, payment="stripe"))
            cluster.make_lead(cluster[number], partition_of(number))

        def rates():
            return [node.stats(event)["usersPerMinute"] for event in EVENTS]
        wait_for(lambda: rates() == [400, 400], 30, lambda: f"idle sales are capped at the account's capacity, not {rates()}")

        # The provider allows less than Sluice was told, and answers 429 without Retry-After.
        provider.habits(callsPerSecond=LIMIT // 2)
        buyers = [Customer(node, event) for _ in range(BUYERS) for event in EVENTS]
        for buyer in buyers:
            buyer.join()
        for event in EVENTS:
            for _ in range(100):
                Customer(node, event).join()

        def buy(buyer):
            buyer.claim(120)
            began = buyer.try_pay(buyer.hold_area("floor", 1), {"method": "redirect"})
            self.assertEqual(began.status, 202, began)
            reservation = began.json["reservationId"]
            provider.pay(wait_for(lambda: buyer.reservation(reservation).get("redirectUrl"), 120, "the link is ready", 0.2))
            return buyer.await_state(reservation, "CONFIRMED", "FAILED", seconds=120)["state"]

        with ThreadPoolExecutor(len(buyers)) as pool:
            states = pool.map(buy, buyers)
            wait_for(lambda: sum(rates()) <= 400, 60, lambda: f"the sales share the capacity, not {rates()}", 0.2)
            self.assertEqual(set(states), {"CONFIRMED"})
        self.assertEqual(provider.money(), {"captures": len(buyers), "captured": 5000 * len(buyers), "refunded": 0, "net": 5000 * len(buyers)})
        self.assertIn("shared with other events", node.ctl("audit", "first").stdout)
        for event in EVENTS:
            self.assert_adds_up(node, event)


if __name__ == "__main__":
    main()
