"""Where memory and disk settle: three nodes with a continuous backup sell one event after another, and old ones are deleted."""
import argparse
import collections
import concurrent.futures
import contextlib
import pathlib
import re
import tempfile
import time

from backups import Destination, await_copied
from cluster import Cluster
from harness import Customer, definition
from programs import Provider, wait_for

SALE_SECONDS = 120
EVENTS_KEPT = 5
RETENTION = "20m"
SEATS_PER_ROW = 40


def visit(node, event, number):
    """One visitor in ten lets the hold lapse, and one cancels the booking."""
    buyer = Customer(node, event).enter()
    row, seat = divmod(number, SEATS_PER_ROW)
    hold = buyer.hold(f"B{row // 20}-{row % 20 + 1}-{seat + 1}")
    if number % 10 == 0:
        return
    reservation = buyer.pay(hold)
    buyer.await_state(reservation, "CONFIRMED")
    if number % 10 == 1:
        answer = buyer.http.delete(f"/api/v1/reservations/{reservation}", buyer.token)
        assert answer.status < 300, answer


def sell(cluster, event, rate, crowd):
    """Returns the exceptions of the visits that failed."""
    people = rate * SALE_SECONDS
    blocks = [{"id": f"B{n}", "category": "seat", "rows": 20, "seatsPerRow": SEATS_PER_ROW} for n in range(people // (20 * SEATS_PER_ROW) + 1)]
    cluster.put_event(definition(event, sections=[{"id": "hall", "blocks": blocks}], holdTtlSeconds=30, tickets=True,
                                 admission={"activeTtlSeconds": 60, "maxActiveUsers": people}))
    began, visits = time.monotonic(), []
    with concurrent.futures.ThreadPoolExecutor(64) as pool:
        for number in range(people):
            time.sleep(max(0, began + number / rate - time.monotonic()))
            visits.append(pool.submit(visit, cluster.nodes[number % 3], event, number))
    if crowd:
        cluster[1].act(event, "pause")
        cluster.leader_of_event(event).fill_line(event, people + crowd, 512)
    cluster[1].act(event, "close")
    return [done.exception() for done in visits if done.exception()]


def megabytes_in(folder):
    total = 0
    for path in folder.rglob("*"):
        with contextlib.suppress(FileNotFoundError):
            total += path.stat().st_size
    return round(total / 1e6)


def soak(cluster, backup, arguments):
    print("minute  failed  memory of each node, MB  its data folder, MB  backup, MB")
    began, kept = time.monotonic(), collections.deque()
    while (elapsed := time.monotonic() - began) < arguments.minutes * 60:
        kept.append(f"sale-{elapsed:.0f}")
        failures = sell(cluster, kept[-1], arguments.rate, arguments.crowd)
        if len(kept) > EVENTS_KEPT:
            wait_for(lambda: cluster[1].verify(kept[0])["ok"], 30, "the recount agrees", 1)
            cluster[1].admin("DELETE", f"/events/{kept.popleft()}?force=true")
        memory = [round(node.resident_kib() * 1024 / 1e6) for node in cluster.nodes]
        disk = [megabytes_in(node.data) for node in cluster.nodes]
        print(f"{(time.monotonic() - began) / 60:6.0f}  {len(failures):6}  {memory!s:23}  {disk!s:19}  {megabytes_in(backup.location)}",
              *failures[:1], flush=True)
    cluster.await_equal_states()
    await_copied(cluster[1])
    print("the replicas are equal, and the backup reaches", re.search(r"reached +(\S+)", backup.verify())[1])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=int, default=120)
    parser.add_argument("--rate", type=int, default=10, help="visitors a second")
    parser.add_argument("--crowd", type=int, default=400_000, help="people who join each sale too late; they bring the logs to their limits")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="sluice-soak-") as name, contextlib.ExitStack() as stack:
        folder = pathlib.Path(name)
        provider, backup = Provider(folder), Destination(folder)
        cluster = Cluster(folder, provider, options=(*backup.options, "--backup-retention", RETENTION, "--feed-retention", RETENTION))
        for program in (provider, *cluster.nodes):
            stack.callback(program.end)
        provider.start()
        soak(cluster.start(), backup, arguments)


if __name__ == "__main__":
    main()
