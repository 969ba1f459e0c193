"""What a season of idle events costs one node.

    tests/e2e/run season_bench [--events 2000] [--seats 800] [--settle 90] [--watch 20]

Every event has a plan of its own and one paid booking. Memory and CPU are compared with those of an empty node that runs at the same time:
once the events have gone idle, and again after a restart."""
import argparse
import concurrent.futures
import pathlib
import statistics
import tempfile
import time

from harness import Customer, Node, Provider, definition

SEATS_PER_ROW = 20
BLOCKS = 4
SIZES = ("/metrics", "/metrics?events=active", "/metrics?events=none", "/api/v1/events", "/api/v1/events?limit=50")


def event_file(number, seats):
    """No two events share a seat id or a price, so nothing is saved by sharing plans."""
    rows = max(1, seats // SEATS_PER_ROW // BLOCKS)
    blocks = [{"id": f"{name}{number}", "name": f"Block {name}", "category": "seat", "rows": rows, "seatsPerRow": SEATS_PER_ROW}
              for name in "ABCDEFGH"[:BLOCKS]]
    return definition(f"show-{number}", price=5000 + number, sections=[{"id": "s", "name": "Stalls", "blocks": blocks}])


def book(node, number, seat):
    """Seconds from the join until the seat is held."""
    buyer = Customer(node, f"show-{number}")
    began = time.monotonic()
    hold = buyer.enter().hold(f"A{number}-1-{seat}")
    took = time.monotonic() - began
    paid = buyer.try_pay(hold, wait=20)
    assert paid.json["state"] == "CONFIRMED", paid
    return took


def measure(when, node, empty, options):
    time.sleep(options.settle)
    before = node.cpu_seconds(), empty.cpu_seconds()
    time.sleep(options.watch)
    cpu, cpu_empty = ((n.cpu_seconds() - spent) * 100 / options.watch for n, spent in zip((node, empty), before))
    memory, memory_empty = node.resident_kib(), empty.resident_kib()
    print(f"{when}: {memory / 1024:.0f} MiB ({memory_empty / 1024:.0f} empty), {(memory - memory_empty) / options.events:.0f} KiB an event; "
          f"{cpu:.1f} % of a core ({cpu_empty:.1f} empty)", flush=True)


def run(node, empty, options):
    def set_up(number):
        node.put_event(event_file(number, options.seats))
        book(node, number, 1)
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        list(pool.map(set_up, range(options.events)))
    print(f"{options.events} events of {options.seats} seats, set up with {node.cpu_seconds():.0f} s of CPU: {node.resident_kib() / 1024:.0f} MiB", flush=True)
    measure("idle", node, empty, options)
    for path in SIZES:
        print(f"{path}: {len(node.client(node.key).get(path).body) / 1000:.0f} kB")
    sample = range(0, options.events, max(1, options.events // 20))
    first, second = (statistics.median(book(node, number, seat) for number in sample) for seat in (2, 3))
    print(f"from join to hold: {first * 1000:.1f} ms for the first buyer of an idle event, {second * 1000:.1f} ms for the next", flush=True)
    node.stop()
    began = time.monotonic()
    node.start()
    print(f"ready {time.monotonic() - began:.1f} s after a restart, with {node.cpu_seconds():.1f} s of CPU: {node.resident_kib() / 1024:.0f} MiB", flush=True)
    measure("idle after the restart", node, empty, options)
    book(node, options.events - 1, 4)
    assert node.verify(f"show-{options.events - 1}")["ok"]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--events", type=int, default=2000)
    parser.add_argument("--seats", type=int, default=800, help="of each event")
    parser.add_argument("--settle", type=int, default=90, help="seconds without requests before each measurement")
    parser.add_argument("--watch", type=int, default=20, help="seconds over which CPU is measured")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folders = [pathlib.Path(name, part) for part in ("season", "empty")]
        for folder in folders:
            folder.mkdir()
        provider = Provider(folders[0])
        nodes = [Node(folder, provider.port) for folder in folders]
        try:
            for program in (provider, *nodes):
                program.start()
            run(*nodes, options)
        finally:
            for program in (*nodes, provider):
                program.end()


if __name__ == "__main__":
    main()
