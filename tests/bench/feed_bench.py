"""The feed's figures, for a quiet machine.

    tests/e2e/run feed_bench read|latency|slow|history

`read`: facts a second from the disk of a restarted node, and disk for each booking. `latency`: from the answer to a join until a stream at another
node has its fact. `slow`: CPU for joins and holds, in turns with and without readers who take nothing. `history`: what that setting costs, and how long
a replay and a search take."""
import json
import pathlib
import re
import statistics
import sys
import tempfile
import time

from cluster import Cluster
from harness import Customer, Node, Provider, definition, free_port
from readers import Member, ask, metrics


def sell_out(node, folder, bookings, **settings):
    file = folder / "event.json"
    file.write_text(json.dumps(definition("sale", rows=0, area=bookings, limitPerUser=1, **settings,
                                          admission={"usersPerMinute": 6_000_000, "maxActiveUsers": 1_000_000, "batchMs": 10})))
    load = node.bench("sellout", "--file", file)
    assert load.communicate() and load.returncode == 0


def stored_bytes(node, family):
    """Each table file names its column family among its properties."""
    return sum(len(t) for t in (table.read_bytes() for table in node.data.rglob("*.sst")) if b"name" + family.encode() in t[-4096:])


def read(folder, provider, started):
    bookings = 50_000
    node = started(Node(folder, provider.port).start())
    sell_out(node, folder, bookings)
    node.stop()
    node.start()
    for _ in range(3):
        began, count, answer = time.monotonic(), 0, None
        while answer is None or answer.headers["Feed-More"] == "true":
            answer = ask(node, limit=10_000, after=answer.headers["Feed-Offset"] if answer else "")
            count += answer.body.count(b"\n")
        print(f"{count} facts, {count / (time.monotonic() - began):.0f} a second")
    began = time.monotonic()
    assert node.act("sale", "reconcile")["ok"]
    print(f"reconciled in {time.monotonic() - began:.1f} s")
    node.stop()
    for family in ("state", "feed"):
        print(f"{family}: {stored_bytes(node, family) / bookings:.0f} bytes a booking")


def history(folder, provider, started):
    bookings, cpu, disk = 10_000, {"off": [], "week": []}, {}
    for turn, setting in enumerate(["off", "week"] * 2):
        (own := folder / str(turn)).mkdir()
        node = started(Node(own, provider.port).start())
        sell_out(node, own, bookings, history=setting)
        cpu[setting].append(node.cpu_seconds())
        node.stop()
        disk[setting] = stored_bytes(node, "feed")
    print(f"{statistics.median(cpu['week']) / statistics.median(cpu['off']):.2f} of the CPU without")
    print(f"{(disk['week'] - disk['off']) / bookings:.0f} bytes a booking")
    node.start()

    def timed(what, path, **query):
        began, answer = time.monotonic(), ask(node, "/admin/v1/events/sale/" + path, **query)
        assert answer.status == 200, answer
        print(f"{what}: {time.monotonic() - began:.3f} s")
        return answer.json
    last = timed("archiving", "reservations", after=bookings - 1)["reservations"][0]
    timed("a search by user", "reservations", user=last["userId"])
    timed("a replay with state", "replay", at=last["createdAt"], user=last["userId"], state="true")


def latency(folder, provider, started):
    cluster = Cluster(folder, provider)
    for node in cluster.nodes:
        started(node)
    cluster.start().put_event(definition("live"))
    leader = cluster.leader_of_event("live")
    stream = cluster.any(but=leader).stream("/api/v1/feed?type=ticket.joined", leader.key, Accept="text/event-stream")
    took = []
    for n in range(500):
        time.sleep(0.02 + n % 17 / 1000)
        Customer(leader, "live").join()
        began = time.monotonic()
        stream.next()
        took.append((time.monotonic() - began) * 1000)
    print(f"p50 {statistics.median(took):.0f} ms, p99 {statistics.quantiles(took, n=100)[98]:.0f} ms")


def slow(_, provider, started):
    def cost(kind, with_readers):
        with tempfile.TemporaryDirectory() as folder:
            node = started(Node(pathlib.Path(folder), provider.port, "--webhook-allow", "127.0.0.1").start())
            if with_readers:
                node.admin("POST", "/consumers", {"name": "gone"})
                node.admin("POST", "/webhooks", {"name": "away", "url": f"http://127.0.0.1:{free_port()}/"})
                node.readers = Member(node, "gone", "m"), node.stream("/api/v1/feed", node.key, Accept="text/event-stream")
            node.bench(kind, "-s", 3).communicate()
            spent = node.cpu_seconds() / float(re.search(r'answers_total{status="2xx"} (.*)', metrics(node))[1])
            node.end()
            return spent
    for kind in ("join", "hold"):
        print(f"{kind}: {statistics.median(cost(kind, True) / cost(kind, False) for _ in range(5)):.2f} of the CPU without readers")


def main():
    figure = {f.__name__: f for f in (read, latency, slow, history)}.get(sys.argv[-1]) or sys.exit(__doc__)
    programs = []

    def started(program):
        programs.append(program)
        return program
    with tempfile.TemporaryDirectory() as name:
        try:
            figure(pathlib.Path(name), started(Provider(pathlib.Path(name)).start()), started)
        finally:
            for program in programs:
                program.end()


if __name__ == "__main__":
    main()
