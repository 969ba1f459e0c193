"""How long a customer search takes on a node with many events and bookings.

    tests/e2e/run search_bench [--events 2000] [--bookings 1000000] [--searches 50]

sluice-bench fills the node with free bookings, each with a name and an address: a twentieth in many small events, and the rest in a few
large ones, which sell much faster.
Customers with every kind of id book before and after that.
The searches run again after a restart, with cold caches. Exits with 1 if a search takes 200 ms or more."""
import argparse
import pathlib
import random
import statistics
import sys
import tempfile
import time

from harness import Customer, Node, Provider, definition, wait_for

TARGET_MS = 200
EVENT = "known"


def book_known(node, numbers):
    """For each customer, the searches that must find them, by kind."""
    for n in numbers:
        buyer, seat = Customer(node, EVENT, f"known-{n}").enter(), f"A-{n + 1}-1"
        paid = buyer.try_pay(buyer.hold(seat), {"method": "card", "card": "4242424242424242", "email": f"known-{n}@example.com",
                                                "name": f"Zoë Marchetti{n}x"}, wait=20)
        reservation = paid.json["reservationId"]
        code = node.admin("GET", f"/reservations/{reservation}/tickets")["tickets"][0]["shortCode"]
        yield buyer.user, {"user id": {"query": buyer.user}, "e-mail": {"query": f"Known-{n}@Example.com"}, "reservation": {"query": reservation},
                           "short code": {"query": code}, "seat": {"query": seat, "event": EVENT},
                           "part of name": {"query": f"chetti{n}x zoe", "partial": True}}


def fill(node, events, bookings):
    """Sells in so many new events until the node has `bookings`."""
    def sold():
        lines = node.client(node.key).get("/metrics").body.decode().splitlines()
        return int(sum(float(line.split()[-1]) for line in lines if line.startswith("sluice_sold")))
    began = time.monotonic()
    bench = node.bench("journey", "--free", "--contacts", "--events-per-run", events, "--connections", 2048, "--warm-up", 0, "--seconds", 3600)
    try:
        while bench.poll() is None and sold() < bookings:
            time.sleep(4)
    finally:
        bench.kill()
    assert sold() >= bookings, bench.communicate()
    print(f"{events} more events, {sold()} bookings in all, after {time.monotonic() - began:.0f} s and {node.cpu_seconds():.0f} s of CPU", flush=True)


def timed(node, route, body):
    client = node.client(node.key)
    began = time.monotonic()
    answer = client.post(f"/admin/v1/customers/{route}", body)
    took = (time.monotonic() - began) * 1000
    assert answer.status == 200, answer
    return took, answer.json


def is_indexed(node):
    told = timed(node, "search", {"query": "nobody"})[1]
    return not told["indexingPartitions"] and not told["missingPartitions"]


def measure(when, node, known):
    """The longest search, in milliseconds."""
    wait_for(lambda: is_indexed(node), 300, "all partitions are indexed")
    times = {}
    for user, searches in random.Random(1).sample(known, len(known)):
        for kind, body in searches.items():
            took, told = timed(node, "search", body)
            assert [c["userId"] for c in told["customers"]] == [user], (body, told)
            times.setdefault(kind, []).append(took)
        times.setdefault("no match", []).append(timed(node, "search", {"query": "not-" + user})[0])
        times.setdefault("common part", []).append(timed(node, "search", {"query": "uyer", "partial": True})[0])
    longest = max(map(max, times.values()))
    times["(history)"] = [timed(node, "history", {"userId": user})[0] for user, _ in known]
    times["(export)"] = [timed(node, "export", {"userId": known[0][0]})[0]]
    print(when)
    for kind, all_ms in times.items():
        print(f"  {kind:12} median {statistics.median(all_ms):7.1f} ms, longest {max(all_ms):7.1f} ms", flush=True)
    return longest


def run(node, options):
    node.put_event(definition(EVENT, rows=options.searches, seats=1, tickets=True, contact="optional", buyerName="optional"))
    known = list(book_known(node, range(options.searches // 2)))
    large = max(1, options.events // 200)
    fill(node, options.events - large, options.bookings // 20)
    fill(node, large, options.bookings)
    known += book_known(node, range(options.searches // 2, options.searches))
    longest = measure("after the sale", node, known)
    node.stop(120)
    node.start()
    return max(longest, measure("after a restart", node, known))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--events", type=int, default=2000)
    parser.add_argument("--bookings", type=int, default=1_000_000)
    parser.add_argument("--searches", type=int, default=50, help="of each kind")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        provider = Provider(pathlib.Path(name))
        node = Node(pathlib.Path(name), provider.port)
        try:
            provider.start()
            longest = run(node.start(), options)
        finally:
            node.end()
            provider.end()
    print(f"the longest search took {longest:.1f} ms; the target is {TARGET_MS} ms")
    sys.exit(longest >= TARGET_MS)


if __name__ == "__main__":
    main()
