"""How often a node allocates memory for each operation. Unlike CPU time, that does not depend on the machine."""
import statistics

from harness import PROGRAMS, Case, Customer, definition, main

USERS = 120

# Requests come one at a time, so each count includes whole log entries. The limits are a tenth above the counts.
LIMITS = {"poll": 38, "join": 108, "claim": 134, "hold": 174, "free payment": 358, "card payment": 835}


class Allocations(Case):
    def setUp(self):
        self.file = self.folder / "allocations"
        self.file.write_bytes(bytes(8))
        self.counts = {}

    def count(self):
        return int.from_bytes(self.file.read_bytes(), "little")

    def measure(self, name, operation, subjects):
        """Keeps the first quartile, since background jobs add to some of the counts."""
        results, counts, before = [], [], self.count()
        for subject in subjects:
            results.append(operation(subject))
            counts.append((now := self.count()) - before)
            before = now
        self.counts[name] = statistics.quantiles(counts)[0]
        return results

    def test_no_operation_allocates_more_than_it_used_to(self):
        provider = self.make_provider()
        provider.start()
        node = self.make_node(provider=provider)
        node.prefix = ["env", f"LD_PRELOAD={PROGRAMS / 'count-allocations.so'}", f"SLUICE_COUNT_FILE={self.file}"]
        node.start()
        for event, price, payment in (("free", 0, {"method": "free"}), ("card", 5_000, None)):
            node.put_event(definition(event, rows=0, area=10_000, price=price, admission={"usersPerMinute": 6_000_000}))
            users = [Customer(node, event, f"buyer-{number:04}@example.org") for number in range(USERS)]
            for user in users:
                user.http = users[0].http
            self.measure("join", Customer.join, users)
            self.measure("poll", lambda user: user.http.get(user.base + "/queue", user.token), users)
            self.measure("claim", Customer.claim, users)
            holds = self.measure("hold", lambda user: user.hold_area("floor", 1), users)
            paid = self.measure(f"{event} payment", lambda pair, body=payment: pair[0].try_pay(pair[1], body, wait=10), zip(users, holds))
            self.assertEqual({answer.json["state"] for answer in paid}, {"CONFIRMED"})
        over = {name: count for name, count in self.counts.items() if not 0 < count <= LIMITS[name]}
        self.assertEqual(over, {}, f"the limits are {LIMITS}")


if __name__ == "__main__":
    main()
