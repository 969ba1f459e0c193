"""Whole lines, retold from what everybody can read of them by a program that shares no code with the node. Figures for a quiet
machine.

    tests/e2e/run line_bench sale --people 100000
    tests/e2e/run line_bench admission --minutes 10
    tests/e2e/run line_bench refused

`sale`: so many people buy an event empty; its signed report has to be what the log says. `admission`: a cluster of three lets people in for
minutes, some leave, some do not come, and half-way the leader is killed; no window may have more than rate × window and a batch. `refused`:
what it costs a node to refuse a join that is beyond a limit, and to answer a poll (needs wrk)."""
import argparse
import datetime
import json
import pathlib
import secrets
import shutil
import subprocess
import sys
import tempfile
import threading
import time

from cluster import Cluster
from harness import definition, wait_for
from order_witness import Line, read_log
from programs import Node, Provider


def final_report(node, event):
    """The node's own word on a sale that is over, signed."""
    def said():
        told = node.client().get(f"/api/v1/events/{event}/order").json.get("says", {})
        return told if told.get("final") else None
    return wait_for(said, 120, "the report is signed", 1)


def sale(options, folder):
    provider = Provider(folder).start()
    node = Node(folder, provider.port).start()
    try:
        file = folder / "event.json"
        event = definition("sale", rows=0, area=options.people, receipts=True, price=500, limitPerUser=1,
                           admission={"usersPerMinute": 6_000_000, "maxActiveUsers": 1_000_000, "batchMs": 10})
        file.write_text(json.dumps(event))
        bench = node.bench("sellout", "--file", file, "--json", folder / "sellout.json")
        told, errors = bench.communicate()
        assert bench.returncode == 0, told + errors
        node.act("sale", "close")
        said = final_report(node, "sale")
        line = Line(read_log(node.client(), "sale"))
        line.check_statements(node.client().get("/.well-known/jwks.json").json)
        report = said["report"]
        own = {"joined": len(line.marks), "admitted": len(line.let_in), "overtaken": line.overtaken}
        assert own == {name: report[name] for name in own}, (own, report)
        checked = node.ctl("verify-order", "sale")
        assert checked.returncode == 0, checked
        print(json.dumps({**own, "statements": len(line.statements), "waitMs": report["waitMs"]}))
    finally:
        node.end()
        provider.end()


class Crowd(threading.Thread):
    """People who come for as long as it goes on: they take their turn and are done, leave before it, or never look again."""

    def __init__(self, cluster, until):
        super().__init__(daemon=True)
        self.cluster = cluster
        self.until = until
        self.failures = 0

    def call(self, method, path, body, token=None):
        """At any node that answers."""
        for _ in range(40):
            node = next((n for n in self.cluster.nodes if n.running and n.key), None)
            try:
                answer = node.client(timeout=10).request(method, path, body, token)
                if answer.status < 500:
                    return answer
            except OSError:
                pass
            time.sleep(0.25)
        self.failures += 1
        return None

    def run(self):
        people, n = [], 0
        while time.monotonic() < self.until:
            n += 1
            joined = self.call("POST", "/api/v1/events/flow/queue", {"userId": secrets.token_hex(8)})
            if joined is not None:
                people.append(joined.json["token"])
            if n % 10 == 0:  # gives up
                self.call("DELETE", "/api/v1/events/flow/queue", None, people.pop())
            time.sleep(0.02)


def admission(options, folder):
    provider = Provider(folder).start()
    (folder / "cluster").mkdir()
    cluster = Cluster(folder / "cluster", provider, 3)
    cluster.start()
    rate, batch_ms = 600, 100  # ten a second
    try:
        cluster.put_event(definition("flow", receipts=True, admission={
            "usersPerMinute": rate, "batchMs": batch_ms, "maxActiveUsers": 100_000, "claimWindowSeconds": 5}))
        seconds = options.minutes * 60
        crowds = [Crowd(cluster, time.monotonic() + seconds) for _ in range(2)]
        for crowd in crowds:
            crowd.start()
        time.sleep(seconds / 2)
        leader = cluster.leader_of_event("flow")
        leader.kill()
        time.sleep(10)
        leader.start()
        for crowd in crowds:
            crowd.join()
        node = cluster.nodes[0]
        node.act("flow", "close")
        final_report(node, "flow")
        lines = read_log(node.client(), "flow")
        times = [datetime.datetime.fromisoformat(line["at"].replace("Z", "+00:00")).timestamp()
                 for line in lines for _ in line.get("letIn", ())]
        most = 0.0  # beyond rate × window, over all windows: by the highest climb of what was let in over what may be
        lowest = float("inf")
        for i, at in enumerate(times):
            lowest = min(lowest, i - at * rate / 60)
            most = max(most, i + 1 - at * rate / 60 - lowest)
        share = len(times) / ((times[-1] - times[0]) * rate / 60)
        print(json.dumps({"letIn": len(times), "beyondRate": round(most, 2), "share": round(share, 4),
                          "overtaken": Line(lines).overtaken, "failures": sum(c.failures for c in crowds)}))
        assert most <= 1 + max(1, rate * batch_ms // 60_000) and share >= 0.95, "outside of rate and batch"
    finally:
        for node in cluster.nodes:
            node.end()
        provider.end()


def refused(_, folder):
    """CPU of the node for each request, in turns."""
    node = Node(folder, 1).start()
    join, poll = folder / "join.lua", folder / "poll.lua"

    def cost(script):
        before = node.cpu_seconds()
        told = subprocess.run(["wrk", "-t1", "-c32", "-d3", "-s", script, f"http://127.0.0.1:{node.port}"], check=True,
                              capture_output=True, text=True).stdout
        after = node.cpu_seconds()
        return (after - before) * 1e6 / int(told.split(" requests in ")[0].split()[-1])
    try:
        limits = [{"call": "join", "per": "node", "most": 1, "seconds": 86_400}]
        node.put_event(definition("busy", admission={"maxActiveUsers": 1}))
        path, client = "/api/v1/events/busy/queue", node.client()
        # Each ticket may be polled fifty times a second.
        tokens = [client.post(path, {"userId": f"user-{n}"}).json["token"] for n in range(4_000)]
        node.put_event(definition("busy", limits=limits, admission={"maxActiveUsers": 1}))
        join.write_text(f"""wrk.method, wrk.path, wrk.body = 'POST', '{path}', '{{"userId":"ben"}}'
            wrk.headers['Content-Type'] = 'application/json'""")
        poll.write_text(f"""local all, n = {{'{"','".join(tokens)}'}}, 0
            function request()
              n = n % #all + 1
              return wrk.format('GET', '{path}', {{Authorization = 'Bearer ' .. all[n]}})
            end""")
        rounds = [(cost(join), cost(poll)) for _ in range(4)]
        for name, all_of_it in zip(("refused join", "poll"), zip(*rounds)):
            print(f"{name}: {min(all_of_it):.1f} to {max(all_of_it):.1f} us CPU")
    finally:
        node.end()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["sale", "admission", "refused"])
    parser.add_argument("--people", type=int, default=100_000)
    parser.add_argument("--minutes", type=float, default=10)
    options = parser.parse_args()
    folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-line-"))
    try:
        {"sale": sale, "admission": admission, "refused": refused}[options.what](options, folder)
    except BaseException:
        print(f"logs and data are kept in {folder}", file=sys.stderr)
        raise
    shutil.rmtree(folder)


if __name__ == "__main__":
    main()
