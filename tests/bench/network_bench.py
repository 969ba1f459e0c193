"""What three nodes need of the network between them: their traffic, and what its round-trip time does to purchases and failover.

    tests/e2e/run network_bench [--round-trips 0 2 20 100 200] [--seconds 5]

The nodes connect through relays that delay and count every byte, without TLS. Clients use a node that does not lead their event."""
import argparse
import collections
import json
import pathlib
import queue
import socket
import statistics
import tempfile
import threading
import time

from cluster import Cluster
from failover_bench import Writer, first_after
from harness import definition, wait_for
from nemesis_wires import Relays
from programs import Provider

LOADS = {"join": ("join", "--rate", 1_000), "hold": ("hold", "--rate", 200), "free purchase": ("journey", "--free", "--rate", 100),
         "card purchase": ("journey", "--rate", 100)}
KILLS = 5


class SlowRelays(Relays):
    """Delivers each chunk `delay` seconds after it was sent, and counts the bytes."""

    def __init__(self, size):
        super().__init__(size)
        self.delay = 0
        self.sent = collections.Counter()  # by direction, so that threads do not lose each other's counts

    def copy(self, one, two, way):
        two.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        chunks = queue.SimpleQueue()
        threading.Thread(target=self.deliver, args=(chunks, two), daemon=True).start()
        try:
            while data := one.recv(65536):
                self.sent[way] += len(data)
                chunks.put((time.monotonic() + self.delay, data))
        except OSError:
            pass
        chunks.put((time.monotonic() + self.delay, b""))

    @staticmethod
    def deliver(chunks, to):
        with to:
            try:
                while True:
                    due, data = chunks.get()
                    time.sleep(max(0, due - time.monotonic()))
                    if not data:
                        return to.shutdown(socket.SHUT_RDWR)
                    to.sendall(data)
            except OSError:
                pass

    def total(self):
        return sum(dict(self.sent).values())


class Bench:
    def __init__(self, folder, seconds):
        self.seconds = seconds
        self.relays = SlowRelays(3)
        self.provider = Provider(folder)
        self.cluster = Cluster(folder / "cluster", self.provider, tls=False)

    def start(self):
        self.provider.start()
        for node in self.cluster.nodes:
            self.relays.equip(node)
        self.cluster.start()
        self.cluster.put_event(definition("show", admission={"maxActiveUsers": 1}))

    def stop(self):
        for program in (*self.cluster.nodes, self.provider):
            program.end()
        self.relays.close()

    def lead_all(self, node):
        for partition in self.cluster.describe()["partitions"]:
            if partition["leader"] != node.id:
                self.cluster.make_lead(node, partition["id"])

    def idle_bytes_per_second(self):
        before = self.relays.total()
        time.sleep(self.seconds)
        return (self.relays.total() - before) / self.seconds

    def load(self, name, idle):
        self.lead_all(self.cluster[1])
        before, began = self.relays.total(), time.monotonic()
        process = self.cluster[2].bench(*LOADS[name], "-s", self.seconds, "--warm-up", 0, "-c", 512, "--json", "-")
        output, errors = process.communicate()
        assert process.returncode == 0, output[-500:] + errors
        traffic = self.relays.total() - before - idle * (time.monotonic() - began)
        stage = json.loads(output)["stages"][-1]
        print(f"  {name}: p50 {stage['unit']['p50Ms']:.0f} ms, p99 {stage['unit']['p99Ms']:.0f} ms, {stage['failed']} of {stage['finished']} failed; "
              f"{traffic / stage['finished']:.0f} bytes each")

    def failover(self):
        leader = self.cluster.leader_of_event("show")
        writers = [Writer(node, 0.01) for node in self.cluster.nodes * 4 if node is not leader]
        for writer in writers:
            writer.start()
        time.sleep(0.5)
        killed = time.monotonic()
        leader.kill()
        acknowledged = wait_for(lambda: first_after(writers, killed), 60, "a write is acknowledged", 0.001)
        for writer in writers:
            writer.stop.set()
        leader.start()
        self.cluster.await_replicated()
        return acknowledged - killed

    def run(self, round_trip_ms):
        self.relays.delay = round_trip_ms / 2_000
        idle = self.idle_bytes_per_second()
        print(f"round trip {round_trip_ms} ms: {idle:.0f} bytes/s between all nodes while idle")
        for name in LOADS:
            self.load(name, idle)
        pauses = [self.failover() for _ in range(KILLS)]
        print(f"  first write after kill -9 of the leader: median {statistics.median(pauses):.2f} s, at most {max(pauses):.2f} s", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--round-trips", type=int, nargs="+", default=[0, 2, 20, 100, 200], metavar="MS")
    parser.add_argument("--seconds", type=int, default=5, help="of each load")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="sluice-network-bench-") as folder:
        bench = Bench(pathlib.Path(folder), options.seconds)
        try:
            bench.start()
            for round_trip_ms in options.round_trips:
                bench.run(round_trip_ms)
        finally:
            bench.stop()


if __name__ == "__main__":
    main()
