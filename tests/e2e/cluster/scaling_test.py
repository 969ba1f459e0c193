"""cluster/samples/scale-bridges adds a bridge when the connections rise, and removes one when they fall."""
import os
import shutil
import subprocess

from cluster import ClusterCase
from harness import PROGRAMS, REPOSITORY, Customer, definition, main, wait_for


class Scaling(ClusterCase):
    SIZE = 1

    def scale(self):
        """Runs the script, and does what it has asked its two commands to do. Returns that."""
        asked = self.folder / "asked"
        asked.write_text("")
        for name, line in (("start", 'echo "start $1 $(cat)"'), ("stop", 'echo "stop $1"')):
            (self.folder / name).write_text(f"#!/bin/sh\n{line} >>{asked}\n")
            (self.folder / name).chmod(0o700)
        first = self.cluster[1]
        env = {"PATH": f"{PROGRAMS}:{os.environ['PATH']}", "SLUICE_URL": f"http://{first.host}:{first.port}",
               "SLUICE_ADMIN_KEY_FILE": str(self.cluster.key_file)}
        done = subprocess.run([REPOSITORY / "cluster/samples/scale-bridges", self.folder / "start", self.folder / "stop",
                               "--max-bridges", "2", "--bridge-connections", "20"], env=env, capture_output=True, text=True, timeout=60)
        self.assertEqual(done.returncode, 0, done)
        orders = [line.split() for line in asked.read_text().splitlines()]
        for order, name, *token in orders:
            if order == "start":
                self.start_bridge(name, *token)
            else:
                self.bridges.pop(name).stop()
        return [order for order, *_ in orders]

    def start_bridge(self, name, token):
        node = self.cluster.make(1 + int(name[1:]))
        shutil.rmtree(node.data, ignore_errors=True)
        node.title, node.extra = name, ["--role", "bridge"]
        self.programs.append(node)
        self.bridges[name] = node.join(self.cluster[1], token)

    def test_bridges_come_and_go(self):
        self.bridges = {}
        self.cluster.certify("b1", "b2")
        self.cluster.put_event(definition("show"))
        self.assertEqual(self.scale(), ["start"])
        for seat in ("A-1-1", "A-1-2"):  # the second time, a name is used again
            (busy,) = self.bridges.values()
            crowd = [busy.stream("/api/v1/events/show/status/stream") for _ in range(30)]
            wait_for(lambda: self.scale() == ["start"], 30, "a second bridge is added", 0.3)
            for connection in crowd:
                connection.close()
            wait_for(lambda: self.scale() == ["stop"], 90, "a bridge is removed", 0.3)
            (left,) = self.bridges.values()
            buyer = Customer(left, "show").enter()
            buyer.await_state(buyer.pay(buyer.hold(seat)), "CONFIRMED")
        self.assertEqual(self.cluster[1].ctl("cluster", "status", "--wait", "30").returncode, 0)


if __name__ == "__main__":
    main()
