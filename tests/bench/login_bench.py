"""What a rush of sign-ins costs the purchases on the same node.

    tests/e2e/run login_bench [--people 20000] [--rounds 3]

The people have booked six courses each. In each round, sluice-bench buys as fast as it can, once alone, and once while people sign in
and list their bookings at the rate of all within a minute. The node has one half of the cores; the clients and the provider have the other."""
import argparse
import json
import os
import pathlib
import statistics
import subprocess
import tempfile

from harness import Node, Provider, definition, free_port

SECONDS = 20


def purchases_per_second(node):
    bench = node.bench("journey", "--free", "--connections", 256, "--warm-up", 2, "--seconds", SECONDS - 3, "--json", "-")
    out, errors = bench.communicate()
    assert bench.returncode == 0, errors
    return json.loads(out)["figures"]["journeysPerSecond"]


def measure(node, crowd, options):
    def begin(line):
        print(line, file=crowd.stdin, flush=True)
    courses = [{"id": name, "name": name, "category": "seat", "capacity": options.people} for name in "abcdef"]
    node.put_event(definition("term", rows=0, price=0, areas=courses, identity="signed", identityProvider={"login": "bench"},
                              admission={"maxActiveUsers": options.people}))
    begin(f"book {options.people}")
    print(f"{options.people} people have booked in {json.loads(crowd.stdout.readline())['seconds']:.0f} s", flush=True)
    before = node.cpu_seconds()
    begin(f"visit {options.people * SECONDS // 60} {options.people / 60}")
    crowd.stdout.readline()
    print(f"a sign-in with its list of bookings takes {(node.cpu_seconds() - before) * 60_000 / options.people / SECONDS:.2f} ms of the node's CPU time")
    ratios = []
    for _ in range(options.rounds):
        alone = purchases_per_second(node)
        begin(f"visit {options.people * SECONDS // 60} {options.people / 60}")
        beside = purchases_per_second(node)
        visits = json.loads(crowd.stdout.readline())
        ratios.append(beside / alone)
        print(f"purchases a second: {alone:.0f} alone, {beside:.0f} beside {options.people * SECONDS / visits['seconds']:.0f} sign-ins a minute, "
              f"which take {visits['medianMs']:.0f} ms (p99 {visits['p99Ms']:.0f} ms) up to the list of bookings", flush=True)
    print(f"purchases keep {statistics.median(ratios):.2f} of their throughput (median)")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--people", type=int, default=20_000)
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    cores = sorted(os.sched_getaffinity(0))
    with tempfile.TemporaryDirectory() as name:
        provider, port = Provider(pathlib.Path(name)), free_port()
        node = Node(pathlib.Path(name), provider.port)
        node.options = ("--public-url", f"http://127.0.0.1:{node.port}", "--login", f"bench,issuer=http://127.0.0.1:{port},client-id=sluice")
        os.sched_setaffinity(0, cores[len(cores) // 2:])
        crowd = subprocess.Popen(["node", pathlib.Path(__file__).with_name("login_crowd.mjs"), str(node.port), str(port)],
                                 stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        try:
            provider.start()
            measure(node.start(preexec_fn=lambda: os.sched_setaffinity(0, cores[:len(cores) // 2] or cores)), crowd, options)
        except Exception:
            print(node.log_text()[-2000:])
            raise
        finally:
            crowd.kill()
            node.end()
            provider.end()


if __name__ == "__main__":
    main()
