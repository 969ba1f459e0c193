"""What an open Live sale view adds to a sale's CPU.

    tests/e2e/run console_bench [PURCHASES_A_SECOND]

One node sells a hall of 20 000 seats at a steady rate. In turns, no console is open, or many are, since one is below the noise. They
sign in, and make the view's requests at the view's intervals. A busier node forms larger batches, which can hide their cost, so it is
measured again once the buyers have stopped. Exits with 1 if by either measure one console adds 2 % or more."""
import heapq
import pathlib
import re
import statistics
import sys
import tempfile
import time

from harness import Node, Provider
from programs import REPOSITORY, wait_for

CONSOLE = REPOSITORY / "src" / "api" / "web" / "console"
CONSOLES, TURNS, TURN_SECONDS = 40, 4, 4


def polls(event):
    """Path → seconds between requests, from the console's sources. console_live_test compares them with a browser's."""
    table = re.findall(r"base: '(.+?)', target: '(.+?)', everyMs: (\d+)", (CONSOLE / "live" / "requests.js").read_text())
    banner = re.search(r"poll\(load, ([\d_]+)", (CONSOLE / "alerts" / "banner.js").read_text())[1]
    return {"/admin/v1/alerts": int(banner) / 1000, **{f"{base}/events/{event}{target}": int(ms) / 1000 for base, target, ms in table}}


def cpu_seconds(node):
    """Finer than the clock ticks of /proc/PID/stat."""
    return sum(int(task.read_text().split()[0]) for task in pathlib.Path(f"/proc/{node.process.pid}/task").glob("*/schedstat")) / 1e9


class Consoles:
    """Their requests are spread evenly, so that every turn has its share of each."""

    def __init__(self, node, event):
        self.http = node.client()
        session = node.client(node.key).post("/admin/v1/session")
        self.headers = {"Cookie": session.headers["Set-Cookie"].split(";")[0], "X-CSRF-Token": session.json["csrfToken"]}
        self.gaps = {path: seconds / CONSOLES for path, seconds in polls(event).items()}
        self.get(f"/api/v1/events/{event}/plan")

    def get(self, path):
        answer = self.http.request("GET", path, headers=self.headers)
        assert answer.status == 200, f"{path}: {answer}"

    def watch(self, seconds):
        began = time.monotonic()
        due = sorted((gap / 2, path) for path, gap in self.gaps.items())
        while due[0][0] < seconds:
            at, path = due[0]
            time.sleep(max(0, began + at - time.monotonic()))
            self.get(path)
            heapq.heapreplace(due, (at + self.gaps[path], path))
        time.sleep(max(0, began + seconds - time.monotonic()))


def measure(node, rate):
    load = node.bench("journey", "--rate", rate, "--seats", 20_000, "--seconds", 2 * TURNS * TURN_SECONDS + 30)
    try:
        event = wait_for(lambda: node.client().get("/api/v1/events").json["events"], 30, "the sale begins")[0]["id"]
        wait_for(lambda: node.stats(event)["sold"] >= 2 * rate, 30, "the sale runs", 0.5)
        consoles = Consoles(node, event)

        def turn(spend):
            """The node's CPU seconds, and the purchases meanwhile."""
            sold, cpu = node.stats(event)["sold"], cpu_seconds(node)
            spend(TURN_SECONDS)
            return cpu_seconds(node) - cpu, node.stats(event)["sold"] - sold
        turns = [(turn(time.sleep), turn(consoles.watch)) for _ in range(TURNS)]
    finally:
        load.kill()
        load.communicate()
    turn(time.sleep)  # the last payments end
    after = (turn(consoles.watch)[0] - turn(time.sleep)[0]) / TURN_SECONDS / CONSOLES
    alone = statistics.median(cpu / sold for (cpu, sold), _ in turns) * rate
    added = statistics.median(cpu - sold * cpu_alone / sold_alone for (cpu_alone, sold_alone), (cpu, sold) in turns) / TURN_SECONDS / CONSOLES
    print(f"the sale, at {rate} purchases a second: {1000 * alone:.1f} ms of CPU a second")
    for when, cost in (("during", added), ("after", after)):
        print(f"one console, {when} the sale: {1000 * cost:.2f} ms a second, or {100 * cost / alone:.2f} % of the sale's CPU")
    return max(added, after) / alone


def main():
    rate = sys.argv[1] if len(sys.argv) > 1 else "100"
    if not rate.isdigit() or not 1 <= int(rate) <= 400:
        sys.exit(f"{__doc__}\nPURCHASES_A_SECOND is 1 to 400; by default 100.")
    with tempfile.TemporaryDirectory() as name:
        provider = Provider(pathlib.Path(name))
        node = Node(pathlib.Path(name), provider.port)
        try:
            provider.start()
            sys.exit(0 if measure(node.start(), int(rate)) < 0.02 else 1)
        finally:
            node.end()
            provider.end()


if __name__ == "__main__":
    main()
