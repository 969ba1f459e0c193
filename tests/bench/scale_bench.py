"""The CPU time that the same purchases cost the busiest member, in clusters of different sizes with three replicas.

    tests/e2e/run scale_bench 3 5 9"""
import argparse
import json
import pathlib
import tempfile
import time

from cluster import Cluster
from programs import Node, Provider

EVENTS = 45


def measure(folder, members, rate, seconds):
    """Milliseconds per purchase for each member, its idle cost included. Each member gets the same share of the requests."""
    provider = Provider(folder).start()
    cluster = Cluster(folder, provider, 1, tls=False)
    try:
        cluster.start()
        for _ in range(members - 1):
            cluster.add()
        cluster.replicate(3)
        cluster[1].ctl("cluster", "status", "--wait", "100").check_returncode()
        time.sleep(20)  # leaders are balanced after ten quiet seconds
        before = [node.cpu_seconds() for node in cluster.nodes]
        loads = [node.bench("journey", "--json", "-", "--rate", rate / members, "--events-per-run", EVENTS // members, "-s", seconds,
                            "--warm-up", 0, "-c", 32) for node in cluster.nodes]
        sold = sum(stage["finished"] for load in loads for stage in json.loads(load.communicate()[0])["stages"])
        assert sold > 0.95 * rate * seconds, f"only {sold} purchases; lower --rate"
        return [1000 * (node.cpu_seconds() - used) / sold for node, used in zip(cluster.nodes, before)]
    finally:
        for node in cluster.nodes:
            node.end()
        provider.kill()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sizes", type=int, nargs="+", help="members; the first is the basis of the ratios")
    parser.add_argument("--rate", type=int, default=180, help="purchases a second")
    parser.add_argument("--seconds", type=int, default=30)
    options = parser.parse_args()
    Node.partitions = "16"  # the default of sluiced
    basis = None
    for members in options.sizes:
        with tempfile.TemporaryDirectory(prefix="sluice-scale-bench-") as folder:
            costs = measure(pathlib.Path(folder), members, options.rate, options.seconds)
        basis = basis or max(costs)
        print(f"{members} members: busiest {max(costs):.2f} ms a purchase (ratio {max(costs) / basis:.2f}), all {sum(costs):.2f} ms", flush=True)


if __name__ == "__main__":
    main()
