"""Leaders leave a node that cannot reach the payment provider or another node, or that has another provider."""
import os
import pathlib
import socket
import threading

from cluster import PARTITIONS, Cluster
from harness import Case, Customer, definition, main, wait_for
from nemesis_wires import Relays


class ProviderRelay:
    """Stands in front of the provider, and drops the connections of one node. All nodes must name the same address."""

    host = "127.0.0.1"

    def __init__(self, provider):
        self.target = (provider.host, provider.port)
        self.listener = socket.create_server((self.host, 0))
        self.port = self.listener.getsockname()[1]
        self.blocked = None
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            try:
                near, (_, port) = self.listener.accept()
                far = socket.create_connection(self.target)
            except OSError:
                return
            for source, sink in ((near, far), (far, near)):
                threading.Thread(target=self.copy, args=(source, sink, port), daemon=True).start()

    def copy(self, source, sink, client_port):
        try:
            while (data := source.recv(65536)) and not self.is_blocked(client_port):
                sink.sendall(data)
            sink.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass
        source.close()

    def is_blocked(self, client_port):
        """Whether the blocked node has the socket with this local port."""
        if not (node := self.blocked):
            return False
        process = pathlib.Path("/proc", str(node.process.pid))
        rows = [row.split() for row in (process / "net/tcp").read_text().splitlines()[1:]]
        sockets = {f"socket:[{row[9]}]" for row in rows if row[1].endswith(f":{client_port:04X}")}
        return any(os.path.basename(os.path.realpath(descriptor)) in sockets for descriptor in (process / "fd").iterdir())


class Leadership(Case):
    """Three members and a bridge. Every buyer sends a card number, which the node that receives it must deal with."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.relay = ProviderRelay(cls.provider)
        cls.addClassCleanup(cls.relay.listener.close)
        cls.wires = Relays(4)
        cls.addClassCleanup(cls.wires.close)
        cls.cluster = Cluster(cls.make_folder("cluster"), cls.relay, 3, tls=False)
        cls.members = list(cls.cluster.nodes)
        cls.bridge = cls.cluster.make(4)
        cls.programs += [*cls.members, cls.bridge]
        for node in (*cls.members, cls.bridge):
            cls.wires.equip(node)
        cls.cluster.start()
        cls.cluster.nodes.append(cls.bridge)
        cls.cluster.let_in(cls.bridge, None, "--role", "bridge")
        cls.provider.control(tokens="unknown")  # so the leader must ask the node that keeps the number
        cls.cluster.put_event(definition("show", rows=1, seats=100))
        cls.seats = (f"A-1-{n}" for n in range(1, 101))

    def make_lead_all(self, node):
        def leads_all():
            for partition in range(PARTITIONS):
                self.cluster.make_lead(node, partition)
            return self.leaders(node) == {node.id}
        wait_for(leads_all, 30, f"{node.title} leads every partition")

    def leaders(self, witness):
        return {p["leader"] for p in witness.describe()["partitions"]}

    def await_leaders_among(self, nodes):
        ids = {node.id for node in nodes}
        wait_for(lambda: self.leaders(nodes[0]) <= ids, 60, lambda: f"only {ids} lead, not {self.leaders(nodes[0])}", 0.2)

    def buy_at(self, *nodes):
        for node in nodes:
            node.wait_ready()
            Customer(node, "show").enter().buy(next(self.seats))

    def test_a_leader_that_alone_cannot_reach_the_provider(self):
        unfit, *others = self.members
        self.make_lead_all(unfit)
        self.relay.blocked = unfit
        self.addCleanup(setattr, self.relay, "blocked", None)
        first = Customer(others[0], "show").enter()
        first.pay(first.hold(next(self.seats)))
        self.await_leaders_among(others)
        self.buy_at(*others, self.bridge)
        wait_for(lambda: not unfit.is_ready(), 30, "the node without the provider is not ready")
        refused = others[0].ctl("cluster", "transfer", "0", unfit.title)
        self.assertIn("cannot reach the payment provider", refused.stderr)
        self.relay.blocked = None
        self.buy_at(unfit)

    def test_a_broken_link(self):
        one, two, three = self.members
        self.addCleanup(self.wires.heal)
        for leader, cut_off, fit in ((one, two, [three]), (three, self.bridge, [one, two])):
            self.make_lead_all(leader)
            self.wires.cut(leader.number, cut_off.number)
            self.await_leaders_among(fit)
            event = f"new-{leader.title}"  # its definition crosses partitions, and is published to every node
            fit[0].put_event(definition(event))
            self.buy_at(*self.cluster.nodes)
            wait_for(lambda: cut_off.client().get(f"/api/v1/events/{event}").status == 200, 20, "the new event is known")
            Customer(cut_off, event).enter().buy("A-1-1")
            self.wires.heal()

    def test_a_node_with_another_provider(self):
        *others, odd = self.members
        elsewhere = self.make_provider("other").start()
        odd.stop()
        odd.provider_port = elsewhere.port
        odd.start(wait=False)
        wait_for(lambda: "provider" in str(odd.not_ready()), 60, "it says why it is not ready")
        self.await_leaders_among(others)
        wait_for(lambda: "payment provider" in others[0].ctl("cluster", "transfer", "0", odd.title).stderr, 30, "it is refused")
        self.buy_at(*others)
        self.assertEqual(elsewhere.ledger(), [])
        odd.stop()
        odd.provider_port = self.relay.port
        self.buy_at(odd.start())


if __name__ == "__main__":
    main()
