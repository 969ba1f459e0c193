"""Compares one node with a booking service on Node.js, Redis and PostgreSQL. One client drives both in turn, with 256 connections.

    tests/e2e/run peer_bench FOLDER [--rounds 5] [--seconds 2] [--waiting 50000]

FOLDER has that service (seed-stack/), the client (loadgen/) and the client's description of Sluice's API (sluice/). They are not part of
Sluice. The service needs redis-server, postgresql, node and npm."""
import argparse
import collections
import concurrent.futures
import json
import os
import pathlib
import statistics
import subprocess
import tempfile

from harness import Node, Provider, definition
from programs import free_port, wait_for

HOLDS = 20_000
POLLERS = 20_000
SEATS = 40_000  # of an event for purchases
PURCHASES = {"card, four calls": "enqueue,claim,hold,confirm", "free, four calls": "enqueue,claim,hold,free",
             "free, two calls": "enter,book", "free, two calls, internalTokens": "enter,book"}
TWO_CALLS = """
[op enter]
method = POST
path = /api/v1/events/{event}/queue
body = {"userId":"{user}","claim":true}
capture = admission:admissionToken
[op book]
method = POST
path = /api/v1/events/{event}/reservations
header = Authorization: Bearer {admission}
header = Idempotency-Key: b{n}
body = {"seats":["{seat}"]}
"""


class LoadClient:
    """`servers` has the process id of each server whose CPU time counts."""

    def __init__(self, program, mapping, port, servers):
        self.command = [program, "--map", mapping, "--base", f"http://127.0.0.1:{port}", "--json"]
        for name, pid in servers.items():
            self.command += ["--cpu", f"{name}={pid}"]

    def run(self, *arguments):
        return subprocess.run(list(map(str, [*self.command, *arguments])), check=True, stdout=subprocess.PIPE, text=True).stdout

    def measure(self, *arguments):
        """Operations a second, and the servers' microseconds of CPU time for each."""
        result = json.loads(self.run("-c", 256, *arguments).splitlines()[0])
        assert not result["bad"] and not result["full"], f"requests failed: {result}"
        return result["per_s"], sum(us for name, us in result.items() if name.startswith("cpu_us_") and name != "cpu_us_client")


class Service:
    """Its `setup` empties Redis."""

    def __init__(self, options, folder):
        self.options = options
        self.folder = folder
        self.scripts = options.folder / "seed-stack"
        self.port = free_port()
        self.environment = dict(os.environ, PEER_WORK=str(folder / "service"), PORT=str(self.port), REDIS_PORT=str(free_port()),
                                PG_PORT=str(free_port()), WAITING=str(options.waiting))

    def script(self, name, *arguments):
        subprocess.run([self.scripts / name, *arguments], check=True, env=self.environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)

    def start(self):
        self.script("run.sh", "start", "always")
        servers = {name: (self.folder / "service" / f"{name}.pid").read_text().strip() for name in ("node", "redis", "pg")}
        self.client = LoadClient(self.folder / "loadgen", self.scripts / "seed-stack.map", self.port, servers)
        self.purchase()  # warms up the JIT compiler

    def stop(self):
        self.script("run.sh", "stop")

    def set_up(self, active):
        self.client.run("once", "setup", "--set", f"maxActive={active}", "--set", "stock=10000000")

    def fill_queue(self):
        self.set_up(0)
        self.script("fill.sh")

    def poll(self):
        return self.client.measure("op", "position", "-d", self.options.seconds, "--users", self.options.waiting, "--random")

    def join(self, first):
        return self.client.measure("op", "enqueue", "-d", self.options.seconds, "--first", first)

    def hold(self):
        self.set_up(100_000_000)
        self.client.measure("op", "enqueue", "-n", HOLDS)
        wait_for(lambda: '"waiting":0' in self.client.run("once", "stats"), 60, "everybody is admitted")
        return self.client.measure("op", "hold", "-n", HOLDS)

    def purchase(self):
        self.set_up(100_000)
        return self.client.measure("journey", "enqueue,position*,hold,confirm", "-d", self.options.seconds, "--poll-ms", 50)


class Sluice:
    def __init__(self, options, folder):
        self.options = options
        self.folder = folder
        self.programs = []
        self.events = 0
        self.mapping = folder / "sluice.map"
        self.mapping.write_text((options.folder / "sluice" / "sluice.map").read_text() + TWO_CALLS)

    def start_empty(self):
        self.stop()
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        provider = Provider(folder)
        self.node = Node(folder, provider.port)
        self.programs = [provider, self.node]
        for program in self.programs:
            program.start()
        self.client = LoadClient(self.folder / "loadgen", self.mapping, self.node.port, {p.name: p.process.pid for p in self.programs})

    def stop(self):
        for program in self.programs:
            program.end()

    def new_event(self, seats, admitted=1_000_000, **more):
        """Its seats have the ids that the client counts through. Returns the client's options for it."""
        self.events += 1
        self.event = f"sale-{self.events}"
        rows = [{"id": str(row), "seats": [{"number": str(n), "id": f"S{row * 50 + n:07d}"} for n in range(50)]} for row in range(seats // 50)]
        blocks = [{"id": f"B{at}", "category": "seat", "rows": rows[at:at + 20]} for at in range(0, len(rows), 20)]
        self.node.put_event(definition(self.event, admission={"usersPerMinute": 6 * admitted, "maxActiveUsers": admitted},
                                       sections=[{"id": "hall", "blocks": blocks}], **more))
        return ["--set", f"event={self.event}"]

    def write_tokens(self, count, field, **more):
        """Joins so many people to the newest event. Returns a file with `field` of each response."""
        def join_some(numbers):
            http = self.node.client()
            path = f"/api/v1/events/{self.event}/queue"
            wait = {"Prefer": "wait=10"} if more else {}
            return [http.post(path, {"userId": f"u{number:09d}", **more}, **wait).json[field] for number in numbers]
        with concurrent.futures.ThreadPoolExecutor(32) as pool:
            parts = pool.map(join_some, (range(at, min(at + 100, count)) for at in range(0, count, 100)))
            file = self.folder / f"{self.event}.tokens"
            file.write_text("".join(token + "\n" for part in parts for token in part))
        return file

    def fill_queue(self):
        self.queue = self.new_event(1_000, admitted=1)
        self.client.measure(*self.queue, "op", "enqueue", "-n", self.options.waiting)
        self.polled = self.write_tokens(POLLERS, "token")

    def poll(self):
        return self.client.measure(*self.queue, "--varfile", f"token={self.polled}", "op", "position", "-d", self.options.seconds,
                                   "--users", POLLERS, "--random")

    def join(self, first):
        return self.client.measure(*self.queue, "op", "enqueue", "-d", self.options.seconds, "--first", first)

    def hold(self):
        event = self.new_event(HOLDS)
        admissions = self.write_tokens(HOLDS, "admissionToken", claim=True)
        return self.client.measure(*event, "--varfile", f"admission={admissions}", "op", "hold", "-n", HOLDS, "--seats", HOLDS)

    def purchase(self, kind):
        event = self.new_event(SEATS, price=5_000 if kind.startswith("card") else 0, internalTokens="internalTokens" in kind)
        return self.client.measure(*event, "journey", PURCHASES[kind], "-d", self.options.seconds, "-n", SEATS, "--seats", SEATS)


def compare(service, sluice, rounds):
    """For each operation, the service's and Sluice's result of each round."""
    results = collections.defaultdict(list)
    sluice.start_empty()
    service.fill_queue()
    sluice.fill_queue()
    results["poll"] = [(service.poll(), sluice.poll()) for _ in range(rounds)]
    results["join"] = [(service.join(first), sluice.join(first)) for first in range(2_000_000, 2_000_000 * (rounds + 1), 2_000_000)]
    for _ in range(rounds):
        sluice.start_empty()
        results["hold"].append((service.hold(), sluice.hold()))
    for _ in range(rounds):
        sluice.start_empty()
        theirs = service.purchase()  # its only kind: a stub in the process approves the payment
        for kind in PURCHASES:
            results["purchase, " + kind].append((theirs, sluice.purchase(kind)))
    return results


def print_medians(results):
    for operation, rounds in results.items():
        (their_rate, their_cpu), (rate, cpu) = ([statistics.median(figure) for figure in zip(*system)] for system in zip(*rounds))
        ratios = [ours[0] / theirs[0] for theirs, ours in rounds]
        print(f"{operation}: the service {their_rate:.0f}/s, {their_cpu:.0f} us; Sluice {rate:.0f}/s, {cpu:.0f} us; "
              f"throughput {rate / their_rate:.1f} x (rounds: {min(ratios):.1f} to {max(ratios):.1f}), CPU 1/{their_cpu / cpu:.1f}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=lambda path: pathlib.Path(path).resolve())
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--seconds", type=float, default=2)
    parser.add_argument("--waiting", type=int, default=50_000, help="people in the queue before polls and joins")
    options = parser.parse_args()
    if not (options.folder / "loadgen" / "loadgen.cpp").exists():
        parser.error(f"{options.folder} has no loadgen/loadgen.cpp; see --help")
    with tempfile.TemporaryDirectory() as temporary:
        folder = pathlib.Path(temporary)
        folder.chmod(0o711)  # PostgreSQL may run as another user
        subprocess.run(["g++", "-std=c++17", "-O2", "-w", "-o", folder / "loadgen", options.folder / "loadgen" / "loadgen.cpp"], check=True)
        service, sluice = Service(options, folder), Sluice(options, folder)
        try:
            service.start()
            print_medians(compare(service, sluice, options.rounds))
        finally:
            sluice.stop()
            service.stop()


if __name__ == "__main__":
    main()
