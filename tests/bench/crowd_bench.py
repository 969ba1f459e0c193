"""How long each operation on an event with a large crowd pauses another event in its partition. Run it at two sizes.

    tests/e2e/run crowd_bench --people 1000000"""
import argparse
import datetime
import pathlib
import secrets
import shutil
import subprocess
import tempfile
import threading
import time

from cluster import PARTITIONS, Cluster
from harness import PROGRAMS, definition, wait_for
from programs import Provider


class Bench:
    """Node 1 is never stopped, and takes all requests."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.node = cluster[1]
        cluster.put_event(definition("other", admission={"maxActiveUsers": 1}))
        self.open_in(20_000)
        self.home = cluster.homes["other"]
        if cluster.homes["crowd"] != self.home:
            self.node.move("crowd", self.home)

    def open_in(self, seconds):
        opens = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds)
        self.cluster.put_event(definition("crowd", raffle=True, preQueueSeconds=86_400, sale={"opensAt": opens.isoformat()},
                                          admission={"waitingTtlSeconds": 86_400}))

    def ctl(self, *arguments):
        command = [PROGRAMS / "sluicectl", "--url", f"http://{self.node.host}:{self.node.port}", "--key-file", self.node.key_file]
        done = subprocess.run([*command, *arguments], capture_output=True, text=True)
        assert done.returncode == 0, done

    def probe(self, stop, pauses):
        client = self.node.client(timeout=120)
        while not stop.wait(0.02):
            began = time.monotonic()
            while client.post("/api/v1/events/other/queue", {"userId": secrets.token_hex(8)}).status >= 300:
                time.sleep(0.02)
            pauses.append(time.monotonic() - began)

    def measure(self, name, act):
        """The pause includes the three seconds afterwards."""
        stop, pauses = threading.Event(), []
        prober = threading.Thread(target=self.probe, args=(stop, pauses), daemon=True)
        prober.start()
        began = time.monotonic()
        act()
        took = time.monotonic() - began
        time.sleep(3)
        stop.set()
        prober.join()
        memory = max(node.resident_kib() for node in self.cluster.live()) / 1024
        print(f"{name:28} takes {took:6.1f} s, pauses {max(pauses):5.2f} s, and then a node has {memory:5.0f} MiB", flush=True)

    def status(self):
        return self.node.client().get("/api/v1/events/crowd/status").json

    def fill(self, people):
        while (missing := people - self.status()["waitingUsers"]) > 0:
            seconds = min(max(missing // 60_000, 1), 20)
            crowd = self.node.bench("join", "--event", "crowd", "-s", seconds, "--warm-up", 0, "-c", 256, "-t", 1)
            told, complaint = crowd.communicate()
            assert crowd.returncode == 0, told[-500:] + complaint
        print(f"{self.status()['waitingUsers']} people wait", flush=True)

    def draw(self):
        self.open_in(0)
        wait_for(lambda: self.status().get("phase") == "QUEUEING", 600, "the draw ends", 0.05)

    def fail_over(self, when):
        leader = self.cluster[2]
        self.cluster.make_lead(leader, self.home)
        time.sleep(3)
        self.measure(f"failover {when}", leader.kill)
        self.measure("that node restarts", lambda: self.restart(leader))

    def restart(self, node):
        """Until the cluster has given it partitions to lead again."""
        node.start()
        self.cluster.await_replicated(seconds=300)
        wait_for(lambda: any(self.cluster.leader_id(p) == node.id for p in range(PARTITIONS)), 300, "it leads again", 0.2)

    def expire(self):
        self.node.set_admission("crowd", waitingTtlSeconds=10)
        wait_for(lambda: self.status().get("waitingUsers") == 0, 1200, "everybody expires", 0.5)

    def move(self, partition):
        self.ctl("cluster", "move", "crowd", str(partition), "--wait", "600")

    def run(self, people, moves):
        self.measure("joining", lambda: self.fill(people))
        self.node.client().post("/api/v1/events/crowd/queue", {"userId": "ann"})
        self.measure("the draw", self.draw)
        self.fail_over("after the draw")
        self.measure("fairness", lambda: self.ctl("fairness", "crowd"))
        self.measure("verify", lambda: self.ctl("verify", "crowd"))
        self.measure("a backup", lambda: self.ctl("backup", "create"))
        self.measure("removing a client", lambda: self.ctl("edge", "remove", "crowd", "192.0.2.1", "--yes"))
        self.measure("erasing a customer", lambda: self.ctl("customer", "erase", "ann", "--force", "--yes", "--wait", "1200"))
        if moves:
            self.measure("moving it away", lambda: self.move((self.home + 1) % PARTITIONS))
            self.measure("moving it back", lambda: self.move(self.home))
        self.measure("mass expiry", self.expire)
        self.fail_over("after the expiry")
        self.measure("closing", lambda: self.node.act("crowd", "close"))
        self.measure("verify-order", lambda: self.ctl("verify-order", "crowd"))
        self.measure("cancelling", lambda: self.ctl("event", "cancel", "crowd", "--reason", "storm", "--yes"))
        self.measure("deleting", lambda: self.ctl("event", "delete", "crowd", "--yes"))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--people", type=int, default=1_000_000)
    parser.add_argument("--no-moves", action="store_true", help="leave the event in its partition")
    options = parser.parse_args()
    folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-crowd-bench-"))
    provider = Provider(folder).start()
    cluster = Cluster(folder / "cluster", provider, 3, tls=False)
    try:
        cluster.folder.mkdir(exist_ok=True)
        cluster.start()
        Bench(cluster).run(options.people, not options.no_moves)
    finally:
        for node in cluster.nodes:
            node.end()
        provider.kill()
        shutil.rmtree(folder, ignore_errors=True)


if __name__ == "__main__":
    main()
