"""Leaders leave a node that cannot reach the payment provider or another node, or that has another provider."""
import contextlib
import functools
import os
import pathlib
import socket
import threading

from cluster import PARTITIONS, Cluster
from harness import Case, Customer, definition, main, wait_for
from nemesis_wires import Relays


def has_socket(port, node):
    """Whether the node's process has the TCP socket with this local port."""
    process = pathlib.Path("/proc", str(node.process.pid))
    rows = [row.split() for row in (process / "net/tcp").read_text().splitlines() if f":{port:04X} " in row]
    sockets = {f"socket:[{row[9]}]" for row in rows if row[1].endswith(f":{port:04X}")}
    for descriptor in (process / "fd").iterdir():
        with contextlib.suppress(FileNotFoundError):  # closed meanwhile
            if os.readlink(descriptor) in sockets:
                return True
    return False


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
            is_from = functools.cache(functools.partial(has_socket, port))
            for source, sink in ((near, far), (far, near)):
                threading.Thread(target=self.copy, args=(source, sink, is_from), daemon=True).start()

    def copy(self, source, sink, is_from):
        try:
            while (data := source.recv(65536)) and not ((node := self.blocked) and is_from(node)):
                sink.sendall(data)
            sink.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass
        source.close()


class LeadershipCase(Case):
    """Three members and a bridge. Every buyer sends a card number, which stays on the node that receives it."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.provider.control(tokens="unknown")
        cls.seats = (f"A-1-{n}" for n in range(1, 101))

    @classmethod
    def start_cluster(cls, provider, wires=None):
        cls.cluster = Cluster(cls.make_folder("cluster"), provider, 3, tls=False)
        cls.members = list(cls.cluster.nodes)
        cls.bridge = cls.cluster.make(4)
        for node in (*cls.members, cls.bridge):
            cls.programs.append(node)
            if wires:
                wires.equip(node)
        cls.cluster.start()
        cls.cluster.nodes.append(cls.bridge)
        cls.cluster.let_in(cls.bridge, None, "--role", "bridge")
        cls.cluster.put_event(definition("show", rows=1, seats=100))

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


class PaymentProvider(LeadershipCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.relay = ProviderRelay(cls.provider)
        cls.addClassCleanup(cls.relay.listener.close)
        cls.start_cluster(cls.relay)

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


class Links(LeadershipCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.wires = Relays(4)
        cls.addClassCleanup(cls.wires.close)
        cls.start_cluster(cls.provider, cls.wires)

    def test_a_broken_link(self):
        one, two, three = self.members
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


if __name__ == "__main__":
    main()
