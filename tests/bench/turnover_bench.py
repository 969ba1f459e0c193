"""What a node keeps of sales that are over and deleted: counts its live allocations over many short sales, with jemalloc's heap profile.

With --output, the profiles stay. `jeprof --text --inuse_objects --base EARLIER.heap build/bin/sluiced LATER.heap` says what has grown."""
import argparse
import concurrent.futures
import contextlib
import pathlib
import re
import shutil
import tempfile
import time

from backups import Destination
from cluster import Cluster
from harness import Customer, definition
from programs import Provider, wait_for

PUBLIC_READS = ("", "/status", "/availability", "/plan", "/plan/state", "/blocks/A", "/progress", "/order")
STAFF_READS = ("/stats", "/fairness", "/verify", "/timeline", "/clients", "/reservations", "/reports/sales", "/reports/attendees", "/reports/open")


def sell(cluster, event):
    """A sale with a stream, a return, a waiting list and open holds, which is then cancelled and deleted."""
    first = cluster[1]
    areas = [{"id": "floor", "category": "seat", "capacity": 1, "waitingList": True}]
    first.put_event(definition(event, areas=areas, receipts=True, tickets=True, keepActiveAfterBooking=True, gate="renewed",
                               admission={"adaptive": True}))
    for node in cluster.nodes:
        wait_for(lambda: node.client().get(f"/api/v1/events/{event}/status").status == 200, 60, "the event is known")
        buyer = Customer(node, event).enter()
        with contextlib.closing(node.stream(f"/api/v1/events/{event}/status/stream")):
            booking = buyer.buy(f"A-1-{node.number}")["reservationId"]
        for path in PUBLIC_READS:
            assert node.client().get(buyer.base + path, buyer.admission).status == 200, path
    assert buyer.http.delete(f"/api/v1/reservations/{booking}", buyer.token).status < 300
    buyer.hold_area("floor", 1)
    buyer.hold("A-2-1")
    late = Customer(first, event).enter()
    listed = late.http.post(late.base + "/waiting-list", {"area": "floor", "quantity": 1}, late.admission, "list")
    assert listed.status == 201, listed
    first.act(event, "cancel", {"reason": "storm"})
    for path in STAFF_READS:
        wait_for(lambda: first.client(first.key).get(f"/admin/v1/events/{event}{path}").status == 200, 60, path, 0.3)
    wait_for(lambda: first.client(first.key).delete(f"/admin/v1/events/{event}?force=true").status < 300, 30, "the event is deleted", 0.3)


def next_profile(node):
    """jemalloc writes one whenever the node has allocated enough, which requests hasten."""
    def profiles():
        return sorted(node.data.parent.glob("*.heap"), key=lambda path: int(path.name.split(".")[2]))
    for old in profiles():
        old.unlink()
    wait_for(lambda: node.client().get("/openapi.json") and len(profiles()) >= 2, 300, "a profile is complete", 0.02)
    return profiles()[0]


def measure(cluster, arguments):
    print("sales  live allocations of each node  their kB")
    for done in range(0, arguments.sales + 1, arguments.step):
        if done:
            with concurrent.futures.ThreadPoolExecutor(4) as pool:
                list(pool.map(lambda number: sell(cluster, f"sale-{number}"), range(done - arguments.step, done)))
        time.sleep(arguments.settle)
        profiles = [next_profile(node) for node in cluster.nodes]
        totals = [re.search(r"t\*: (\d+): (\d+)", profile.read_text()) for profile in profiles]
        print(f"{done:5}  {[int(t[1]) for t in totals]!s:29}  {[int(t[2]) // 1000 for t in totals]}", flush=True)
        if arguments.output:
            arguments.output.mkdir(parents=True, exist_ok=True)
            for node, profile in zip(cluster.nodes, profiles):
                shutil.copy(profile, arguments.output / f"{node.title}-{done}.heap")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sales", type=int, default=400)
    parser.add_argument("--step", type=int, default=100, help="sales between two counts")
    parser.add_argument("--settle", type=int, default=70, help="seconds without requests before each count")
    parser.add_argument("--output", type=pathlib.Path)
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="sluice-turnover-") as name, contextlib.ExitStack() as stack:
        folder = pathlib.Path(name)
        provider = Provider(folder)
        cluster = Cluster(folder, provider, options=Destination(folder).options)
        for program in (provider, *cluster.nodes):
            stack.callback(program.end)
        provider.start()
        for node in cluster.nodes:  # every allocation is recorded, and a profile is written after each 64 MiB
            node.prefix = ["env", f"MALLOC_CONF=prof:true,lg_prof_sample:0,lg_prof_interval:26,prof_prefix:{node.data.parent}/live"]
        measure(cluster.start(), arguments)


if __name__ == "__main__":
    main()
