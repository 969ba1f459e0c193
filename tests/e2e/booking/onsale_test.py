"""`sluice-bench onsale` at a small size, and the node's limits that a large one needs."""
import contextlib
import json
import resource
import subprocess
from pathlib import Path

from harness import PROGRAMS, Case, EventStream, definition, main, wait_for


def parents():
    """The parent of each running process."""
    found = {}
    for file in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            state, parent = file.read_text().rsplit(")", 1)[1].split()[:2]
            if state != "Z":
                found[int(file.parent.name)] = int(parent)
    return found


class Onsale(Case):
    def start(self, *options):
        bench = subprocess.Popen([PROGRAMS / "sluice-bench", "onsale", "--people", "300", "--seats", "200", "--clients", "2",
                                  "--folder", self.folder, "--json", "-", *options], stdout=subprocess.PIPE, text=True)
        self.addCleanup(bench.communicate)
        self.addCleanup(bench.kill)
        return bench

    def test_a_sale_over_tls_survives_two_kills(self):
        # Admissions far outrun the purchases, and people must still be waiting when their node is killed.
        bench = self.start("--tls", "--join-seconds", "0.5", "--sale-seconds", "0.1", "--think-seconds", "0.05", "--time-limit", "120")
        report = json.loads(bench.stdout.read())
        figures = report["figures"]
        self.assertEqual((report["failures"], bench.wait()), ([], 0), figures)
        self.assertEqual((figures["joined"], figures["seatsSold"], figures["verify"]), (300, 200, "ok"))
        self.assertGreater(figures["reconnect"]["count"], 0)
        self.assertGreater(figures["notice"]["count"], 0)
        self.assertLess(figures["bytesUntilPosition"], 50_000)
        self.assertIn("s-maxage", figures["pageCacheControl"])

    def test_a_sale_behind_a_cdn_needs_no_bridge(self):
        bench = self.start("--cdn", "--join-seconds", "0.5", "--wait-seconds", "0.5", "--sale-seconds", "2", "--think-seconds", "0.05", "--time-limit", "120")
        report = json.loads(bench.stdout.read())
        figures = report["figures"]
        self.assertEqual((report["failures"], bench.wait()), ([], 0), figures)
        self.assertEqual((figures["bridges"], figures["killed"], figures["seatsSold"]), (0, "the leader", 200))
        self.assertLess(figures["cacheMisses"], figures["cacheHitsLeftOut"])
        for name in ("cacheMisses", "waitingCores", *(f"peakResidentBytes of member-{n}" for n in (1, 2, 3))):
            self.assertGreater(figures[name], 0, name)

    def test_no_process_outlives_a_killed_run(self):
        bench = self.start("--join-seconds", "100")
        children = wait_for(lambda: len(pids := {p for p, parent in parents().items() if parent == bench.pid}) == 7 and pids, 90,
                            "a provider, four nodes and two clients run", 0.1)
        bench.kill()
        wait_for(lambda: not children & parents().keys(), 10, "all of them have ended")


class Limits(Case):
    def test_the_node_raises_its_limit_on_open_files_and_limits_streams(self):
        node = self.make_node("--max-streams", "2")
        node.start(preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (256, 4096)))
        self.assertEqual(resource.prlimit(node.process.pid, resource.RLIMIT_NOFILE), (4096, 4096))
        node.put_event(definition("show"))
        path = "/api/v1/events/show/status/stream"
        for _ in range(2):
            stream = EventStream(node.port, path)
            self.addCleanup(stream.close)
            self.assertEqual(stream.next()["event"], "status")
        self.assert_problem(node.client().get(path), 503, "OVERLOADED")


if __name__ == "__main__":
    main()
