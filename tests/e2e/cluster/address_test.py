"""Nodes that come back at other addresses rejoin by themselves, and an address that nobody can dial admits no node."""
import itertools

from cluster import ClusterCase
from harness import Customer, definition, main, wait_for
from programs import free_port


class Addresses(ClusterCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.cluster.put_event(definition("show", seats=20))
        cls.seats = itertools.count(1)
        cls.hosts = (f"127.0.0.{k}" for k in itertools.count(20))

    def relocate(self, node):
        node.host = next(self.hosts)
        node.port, node.peer_port = free_port(node.host), free_port(node.host)

    def assert_whole(self, seller):
        """Every node lists every node at its current address, and a new buyer can buy."""
        wanted = {n.title: n.peer_address for n in self.cluster.nodes}

        def listed():
            return [{n["name"]: n["peerAddress"] for n in node.describe()["nodes"] if n["state"] != "REMOVED"}
                    for node in self.cluster.nodes]
        for node in self.cluster.nodes:
            node.wait_ready()
        wait_for(lambda: all(one == wanted for one in listed()), 30, lambda: f"{wanted} are listed; {listed()}", 0.2)
        self.cluster.await_replicated()
        Customer(seller, "show").enter().buy(f"A-1-{next(self.seats)}")

    def test_one_node_moves(self):
        first, _, moved = self.cluster.nodes
        seen = len(first.log_text())
        moved.kill()
        self.relocate(moved)
        moved.start(wait=False)
        self.assert_whole(moved)
        self.assertRegex(first.log_text()[seen:], rf"peer\.moved node=\d+ name=n3 from=\S+ to={moved.peer_address}")

    def test_all_nodes_move_and_each_knows_one_other(self):
        first, second, third = self.cluster.nodes
        for node in self.cluster.nodes:
            node.kill()
            self.relocate(node)
        first.start(wait=False)
        second.start(wait=False, more=("--join", first.peer_address))
        third.start(wait=False, more=("--join", second.peer_address))
        self.assert_whole(third)

    def test_all_nodes_get_each_others_addresses(self):
        places = [(n.host, n.port, n.peer_port) for n in self.cluster.nodes]
        for node, place in zip(self.cluster.nodes, places[1:] + places[:1]):
            node.kill()
            node.host, node.port, node.peer_port = place
        for node in self.cluster.nodes:
            node.start(wait=False)
        self.assert_whole(self.cluster[1])

    def test_a_late_node_is_found_at_an_address_that_another_has_left(self):
        first, second, late = self.cluster.nodes
        for node in self.cluster.nodes:
            node.kill()
        late.host, late.port, late.peer_port = first.host, first.port, first.peer_port
        self.relocate(first)
        self.relocate(second)
        first.start(wait=False)
        second.start(more=("--join", first.peer_address))
        late.start(wait=False)  # nobody listens at the addresses that it knows
        self.assert_whole(late)

    def test_a_mistyped_address_is_corrected(self):
        first, node, _ = self.cluster.nodes
        node.kill()
        # A peer keeps a connection that works. At the old address, one could open before the wrong address arrives.
        self.relocate(node)
        mistyped = f"{node.host}:{free_port(node.host)}"
        node.start(wait=False, more=("--peer-address", mistyped))
        wait_for(lambda: f"why=cannot reach {mistyped}" in first.log_text(), 30, "its peers name the wrong address", 0.2)
        wait_for(lambda: mistyped.encode() in node.client().get("/readyz").body, 30,
                 lambda: f"it names it too; {node.not_ready()}", 0.2)
        self.assertEqual(first.log_text().count(f"name=n2 why=cannot reach {mistyped}"), 1)  # it dials ten times a second
        node.kill()
        node.start(wait=False)
        self.assert_whole(node)

    def test_an_address_that_reaches_nobody_is_refused(self):
        first = self.cluster[1]
        token = first.admin("POST", "/cluster/actions/join", {})["token"]
        node = self.cluster.make(4)
        self.programs.append(node)
        for address, cause in ((f"0.0.0.0:{node.peer_port}", "every interface"), (node.host, "host:port"),
                               (f"{node.host}:{free_port(node.host)}", "cannot connect"),
                               (self.cluster[2].peer_address, "another node listens there")):
            with self.subTest(address=address):
                seen = len(node.log_text())
                node.extra = ["--peer-address", address]
                node.join(first, token, wait=False)
                self.assertNotEqual(node.process.wait(30), 0)
                self.assertRegex(node.log_text()[seen:], f"{cause}.*set --peer-address")
                self.assertNotIn(node.title, [n["name"] for n in first.describe()["nodes"]])
        node.extra = ["--role", "bridge"]
        node.join(first, token)  # the token is unspent
        Customer(node, "show").enter().buy(f"A-1-{next(self.seats)}")
        self.cluster.act("drain", node=node.title)
        wait_for(lambda: first.ctl("cluster", "remove", node.title).returncode == 0, 20, "it is removed", 0.3)
        node.kill()


if __name__ == "__main__":
    main()
