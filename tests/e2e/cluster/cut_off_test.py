"""A node that is cut off from its cluster sends clients, and the gate, to the other nodes."""
import http.client
import time

from cluster import Cluster
from harness import Case, Customer, Node, definition, free_port, main, wait_for
from nemesis_wires import Relays


class Gate(Node):
    """The built-in gate, of which only the routes under /line/ are used."""

    def __init__(self, folder, nodes):
        super().__init__(folder, None)
        self.launch("--role", "gate", "--listen", f"127.0.0.1:{self.port}", "--site", f"http://127.0.0.1:{free_port()}",
                    "--lines", "/=show", "--nodes", ",".join(f"{n.host}:{n.port}" for n in nodes))

    def is_ready(self):
        try:
            return self.client(timeout=5).get("/line/readyz").status == 200
        except (OSError, http.client.HTTPException):
            return False


class CutOff(Case):
    def test_clients_go_to_another_node(self):
        relays = Relays(3)
        self.addCleanup(relays.close)
        cluster = Cluster(self.make_folder("cluster"), self.make_provider().start(), tls=False)
        self.programs += cluster.nodes
        for node in cluster.nodes:
            relays.equip(node)
        cluster.start()
        cluster.put_event(definition("show", admission={"maxActiveUsers": 1}, gate="fixed"))
        cut = cluster.leader_of_event("show")
        others = [node for node in cluster.nodes if node is not cut]
        gate = Gate(self.make_folder("gate"), [cut, *others])
        self.programs.append(gate)
        wait_for(gate.is_ready, 20, "the gate listens")
        inside, waiting = Customer(others[0], "show").enter(), Customer(cut, "show")
        waiting.join()
        path = waiting.base + "/queue"
        stream = cut.stream(path + "/stream", waiting.token, 60)
        self.addCleanup(stream.close)
        self.assertEqual(stream.next()["data"]["position"], 1)

        time.sleep(5)  # time must pass: a quiet event does not become stale
        for node in cluster.nodes:
            self.assertEqual(node.client().get(path, waiting.token).status, 200)

        for other in others:
            relays.cut(cut.number, other.number)
            relays.cut(other.number, cut.number)
        while event := stream.next():
            self.assertEqual(event["event"], "position")
        self.assert_problem(cut.client().get(path, waiting.token), 503, "NODE_NOT_READY")
        wait_for(lambda: "NODE_CUT_OFF" in cut.client().get("/readyz").body.decode(), 20, "the node says that it is cut off")
        self.assertFalse(cut.is_ready())

        wait_for(lambda: inside.http.post(path + "/complete", {}, inside.token).status == 204, 30, "the others go on")
        wait_for(lambda: gate.client().get("/line" + path, waiting.token).json.get("state") == "ADMITTED", 30,
                 "the gate uses another node", 0.2)

        relays.heal()
        wait_for(lambda: cut.is_ready() and cut.client().get(path, waiting.token).json.get("state") == "ADMITTED", 30,
                 "the node is current again")
        waiting.claim()
        waiting.buy("A-1-1")
        Customer(cut, "show").enter().buy("A-1-2")


if __name__ == "__main__":
    main()
