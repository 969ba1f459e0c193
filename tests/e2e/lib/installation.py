"""A cluster on test hosts, operated only by the commands of cluster/samples/README.md, and the buyers in front of it."""
import contextlib
import itertools
import json
import shutil
import ssl
import subprocess
import threading

from harness import PROGRAMS, Client, Customer, Provider, definition
from hosts import Network
from manual import GUIDE, Manual, Operator

SITE, PROXY, PROVIDER, BUYERS, ADMIN = "tickets.example", "10.0.0.10", "10.0.0.20", "10.0.0.1", "10.0.0.5"
# By name: address and sample.
NODES = {**{f"n{k}": (f"10.0.0.1{k}", f"three-nodes/n{k}.toml") for k in (1, 2, 3)}, "n4": ("10.0.0.14", "five-nodes/n4.toml"),
         "b1": ("10.0.0.17", "bridge.toml"), "ops": ("10.0.0.18", "operator-bridge.toml")}
EVENT, ROWS, SEATS_PER_ROW, PRICE = "concert", 40, 50, 5000


def put_package(host, package):
    """Makes it the only package file in root's folder."""
    host.shell("rm -f sluice_*.deb")
    shutil.copy(package, host.file("/root"))


class Shop:
    """Buyers who come through the proxy, over TLS. They retry nothing."""

    def __init__(self, authority):
        self.tls = ssl.create_default_context(cafile=authority)
        self.tls.check_hostname = False  # they connect by address
        self.seats = (f"A-{row + 1}-{seat + 1}" for row, seat in itertools.product(range(ROWS), range(SEATS_PER_ROW)))
        self.sold = set()

    def client(self):
        client = Client(443, host=PROXY)
        client.tls = self.tls
        return client

    def buy(self):
        seat = next(self.seats)
        Customer(self, EVENT).enter().buy(seat)
        self.sold.add(seat)
        return seat

    def shown_as_sold(self):
        answer = self.client().get(f"/api/v1/events/{EVENT}/blocks/A")
        assert answer.status == 200, answer
        return {seat["id"] for seat in answer.json["seats"] if seat["status"] == "CONFIRMED"}

    @contextlib.contextmanager
    def busy(self):
        """One buyer follows the other meanwhile, and none may see an error."""
        over, errors = threading.Event(), []

        def keep_buying():
            try:
                self.buy()
                while not over.wait(0.3):
                    self.buy()
            except Exception as error:  # noqa: BLE001 - raised below
                errors.append(error)
        thread = threading.Thread(target=keep_buying)
        thread.start()
        try:
            yield
        finally:
            over.set()
            thread.join()
        if errors:
            raise AssertionError("a buyer saw an error") from errors[0]


class Installation:
    """Each method is a procedure of the guide. Besides `follow`, it does only what the guide says in prose."""

    def __init__(self, folder, package):
        self.folder = folder
        self.package = package
        self.operator = Operator(Manual(GUIDE))
        self.network = Network(folder, [BUYERS, PROVIDER], {SITE: PROXY})
        self.provider = Provider(folder, 8090, PROVIDER)
        self.nodes = {}  # the hosts that belong to the cluster, by name
        self.admin = self.proxy = self.shop = None

    def close(self):
        self.provider.end()
        self.network.close()

    def follow(self, section, node=None, only=None, each=None, **values):
        """`node` is the host that the procedure is about. The first other node serves as "a running node"."""
        peer = next((host for host in self.nodes.values() if host is not node), None)
        machines = {"the admin machine": [self.admin], "the proxy": [self.proxy], "n1": [self.nodes.get("n1")], "the node": [node],
                    "a running node": [peer], "each node": each or list(self.nodes.values())}
        values.update(EVENT=EVENT)
        if node:
            values.update(NODE=node.name, ADDRESS=node.address, SAMPLE=NODES[node.name][1])
        if peer:
            values.update(PEER=peer.address)
        return self.operator.follow(section, machines, only, **values)

    def describe(self, node):
        return json.loads(node.shell("sluicectl --json cluster status 2>/dev/null", check=False).stdout)["cluster"]

    # ---- set-up ----

    def set_up(self):
        self.provider.start()
        self.admin = self.network.add("admin", ADMIN)
        put_package(self.admin, self.package)
        self.follow("Sample clusters", only=[1])
        first, *others = [self.prepare(name) for name in ("n1", "n2", "n3")]
        self.start_first(first)
        self.grow(others)
        self.set_up_proxy()
        event = definition(EVENT, ROWS, SEATS_PER_ROW, PRICE, admission={"maxActiveUsers": ROWS * SEATS_PER_ROW})
        first.file("/root/event.json").write_text(json.dumps(event))
        first.shell("sluicectl event apply event.json")

    def prepare(self, name):
        host = self.network.add(name, NODES[name][0])
        put_package(host, self.package)
        self.follow("Sample clusters", only=[0], each=[host])
        self.follow("1. Prepare each node", host)
        return host

    def start_first(self, host):
        self.nodes = {host.name: host}
        self.follow("2. Start the first node")

    def join(self, host):
        self.follow("3. Join each other node", host)
        self.nodes[host.name] = host

    def grow(self, hosts):
        for host in hosts:
            self.join(host)
        self.follow("4. Replicate the data")

    def set_up_proxy(self):
        self.proxy = self.network.add("proxy", PROXY)
        site = self.folder / "site"
        subprocess.run([PROGRAMS / "sluicectl", "cluster", "certs", "--out", site, SITE], check=True, capture_output=True)
        for ending in ("crt", "key"):
            shutil.copy(site / f"{SITE}.{ending}", self.proxy.file(f"/etc/nginx/sluice.{ending}"))
        shutil.copy(site / "ca.crt", self.admin.file("/root/site-ca.crt"))
        self.admin.shell("export CURL_CA_BUNDLE=/root/site-ca.crt")  # a real site's CA is in the system's bundle
        self.follow("5. Set up the proxy")
        self.shop = Shop(site / "ca.crt")

    def add_operator_bridge(self):
        """Returns what the reader's commands print."""
        host = self.prepare("ops")
        self.follow("Read the feed from another machine", host, only=[0])
        self.join(host)
        return self.follow("Read the feed from another machine", only=[1])

    # ---- maintenance ----

    def add(self, name):
        host = self.prepare(name)
        self.join(host)
        self.follow("Add a node or a bridge", host)
        return host

    def remove(self, host):
        self.follow("Remove a node or a bridge", host)
        del self.nodes[host.name]

    def move(self, addresses):
        """`addresses` has the new address of each host that moves."""
        section, old = "Move nodes to new addresses", {host: host.address for host in addresses}
        for host, address in addresses.items():
            self.follow(section, host, only=[0])
            host.change_address(address)
        for block in (1, 2, 3):
            for host in addresses:
                self.follow(section, host, only=[block], OLD_ADDRESS=old[host])

    def change_authority(self):
        self.follow("Create the new CA")
        for step in ("Let each node trust both CAs", "Give each node its new certificate"):
            for host in self.nodes.values():
                self.follow(step, host)
                if host.name == "n2":  # new connections must work when only some nodes have taken the step
                    self.follow("Restart a node", host)
        for host in self.nodes.values():
            self.follow("Let each node trust only the new CA", host)
            self.follow("Restart a node", host)

    def upgrade(self, host, package):
        put_package(host, package)
        self.follow("Upgrade each node", host)

    # ---- recovery ----

    def crash(self, host):
        """The process dies without a handover, and systemd does not start it again."""
        host.shell("systemctl kill --signal=KILL sluiced; systemctl stop sluiced")

    def insert_empty_disk(self, host):
        """As a new ext4 file system looks."""
        host.shell("rm -rf /var/lib/sluice; mkdir /var/lib/sluice; mkdir -m 0700 /var/lib/sluice/lost+found")

    def replace_disk(self, host):
        self.follow("Replace a disk", host, only=[0])
        self.insert_empty_disk(host)
        self.follow("Replace a disk", host, only=[1, 2])

    def restore(self):
        first, *others = self.nodes.values()
        self.follow("Restore a backup", only=[0])
        for host in self.nodes.values():
            self.insert_empty_disk(host)
        self.follow("Restore a backup", only=[1, 2])
        self.start_first(first)
        self.follow("Reconcile an event")
        self.grow(others)

    def recover(self, survivor):
        others = [host for host in self.nodes.values() if host is not survivor]
        self.follow("Recover from a lost majority", survivor)
        self.nodes = {survivor.name: survivor}
        self.follow("Reconcile an event")
        for host in others:
            self.insert_empty_disk(host)
        self.grow(others)
