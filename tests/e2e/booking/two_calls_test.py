"""Purchases in two calls on three nodes, while the event's leader is killed: a retry with the same key completes each one, once."""
import concurrent.futures
import http.client
import itertools
import threading

from cluster import ClusterCase
from harness import APPROVED, Customer, definition, main, wait_for

BUYERS_AT_ONCE = 24
PRICE = 5000


class TwoCalls(ClusterCase):
    def post_until(self, user, is_final, path, body, **how):
        """Tries the nodes in turn, as a client behind a load balancer would."""
        nodes = itertools.islice(itertools.cycle(self.cluster.nodes), user % 3, None)

        def attempt():
            try:
                answer = next(nodes).client().post("/api/v1/events/show" + path, body, Prefer="wait=10", **how)
            except (OSError, http.client.HTTPException):
                return None
            if answer.status in (429, 503) or answer.code == "IDEMPOTENCY_KEY_IN_USE":
                return None
            self.assertLess(answer.status, 300, answer)
            return answer.json if is_final(answer.json) else None
        return wait_for(attempt, 90, f"buyer {user} gets a final response from {path}", 0.1)

    def buy(self, user):
        turn = self.post_until(user, lambda told: "admissionToken" in told, "/queue", {"userId": f"buyer-{user}", "claim": True})
        order = {"area": "floor", "quantity": 1, "payment": {"method": "card", "card": APPROVED}}
        return self.post_until(user, lambda told: told["state"] != "PAYING", "/reservations", order,
                               token=turn["admissionToken"], key=f"order-{user}")

    def test_each_buyer_gets_one_booking_across_a_failover(self):
        cluster = self.cluster
        cluster.put_event(definition("show", area=100_000, price=PRICE))
        users, bookings, is_over = itertools.count(), [], threading.Event()

        def keep_buying():
            while not is_over.is_set():
                bookings.append(self.buy(next(users)))

        def await_bookings(count):
            enough = len(bookings) + count
            wait_for(lambda: len(bookings) >= enough or any(b.done() for b in buyers), 90, f"{count} more bookings")

        with concurrent.futures.ThreadPoolExecutor(BUYERS_AT_ONCE) as pool:
            buyers = [pool.submit(keep_buying) for _ in range(BUYERS_AT_ONCE)]
            try:
                await_bookings(100)
                leader = cluster.leader_of_event("show")
                leader.kill()
                await_bookings(100)
            finally:
                is_over.set()
        for buyer in buyers:
            buyer.result()
        leader.start()
        self.assertEqual({booking["state"] for booking in bookings}, {"CONFIRMED"})
        self.assertEqual(len({booking["reservationId"] for booking in bookings}), len(bookings))
        counts = self.assert_adds_up(leader, "show")
        self.assertEqual((counts["confirmed"], counts["held"]), (len(bookings), 0))
        self.assertEqual(sorted(p["captured"] for p in self.provider.payments().values()), [PRICE] * len(bookings))
        Customer(leader, "show").enter().buy("A-1-1")


if __name__ == "__main__":
    main()
