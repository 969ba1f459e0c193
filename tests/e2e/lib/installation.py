"""A cluster on test hosts, operated only by the commands of cluster/samples/README.md, and the buyers in front of it."""
import contextlib
import itertools
import json
import re
import shutil
import ssl
import subprocess
import threading

from harness import PROGRAMS, Client, Customer, Provider, definition, wait_for
from hosts import Network
from manual import GUIDE, RELEASED_GUIDE, Manual, Operator

SITE, PROXY, PROVIDER, BUYERS, ADMIN = "tickets.example", "10.0.0.10", "10.0.0.20", "10.0.0.1", "10.0.0.5"
ADDRESSES = {**{f"n{k}": f"10.0.0.1{k}" for k in range(1, 6)}, "b1": "10.0.0.17", "ops": "10.0.0.18"}
EVENT, ROWS, SEATS_PER_ROW, PRICE = "concert", 40, 50, 5000


def put_package(host, package):
    """Makes it the only package file in root's folder."""
    host.shell("rm -f sluice_*.deb")
    shutil.copy(package, host.file("/root"))


class ClosingClient(Client):
    """Keeps no idle connection, since a reload of nginx closes those, perhaps just as the next request is sent."""

    def request(self, *arguments, **options):
        with contextlib.closing(self):
            return super().request(*arguments, **options)


class Shop:
    """Buyers who come through the proxy, over TLS. They retry nothing."""

    def __init__(self, authority):
        self.tls = ssl.create_default_context(cafile=authority)
        self.tls.check_hostname = False  # they connect by address
        self.seats = (f"A-{row + 1}-{seat + 1}" for row, seat in itertools.product(range(ROWS), range(SEATS_PER_ROW)))
        self.sold = set()

    def client(self):
        client = ClosingClient(443, host=PROXY)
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

    guide = GUIDE

    def __init__(self, folder, package):
        self.folder = folder
        self.package = package
        self.operator = Operator(Manual(self.guide))
        self.network = Network(folder, [BUYERS, PROVIDER], {SITE: PROXY})
        self.provider = Provider(folder, 8090, PROVIDER)
        self.nodes = {}  # the hosts that belong to the cluster, by name
        self.tokens = []  # that the first node's set-up has printed
        self.admin = self.proxy = self.shop = None

    def close(self):
        self.provider.end()
        self.network.close()

    def follow(self, section, node=None, only=None, each=None, **values):
        """`node` is the host that the procedure is about. The first other node serves as "a running node"."""
        peer = next((host for host in self.nodes.values() if host is not node), None)
        machines = {"the admin machine": [self.admin], "the proxy": [self.proxy], "n1": [self.nodes.get("n1")], "the node": [node],
                    "a running node": [peer], "each node": each or list(self.nodes.values())}
        if node:
            values.update(NODE=node.name, ADDRESS=node.address)
        if peer:
            values.update(PEER=peer.address)
        output = self.operator.follow(section, machines, only, EVENT=EVENT, **values)
        self.tokens = re.findall(r"(?m)^  sluicectl cluster setup --join \S+ --token (\S+)$", output) or self.tokens
        return output

    def describe(self, node):
        return json.loads(node.shell("sluicectl --json cluster status 2>/dev/null", check=False).stdout)["cluster"]

    def members(self):
        return [host for host in self.nodes.values() if host.name.startswith("n")]

    # ---- set-up ----

    def unpack(self, name):
        host = self.network.add(name, ADDRESSES[name])
        put_package(host, self.package)
        return host

    def form(self):
        self.nodes = {"n1": self.unpack("n1")}
        self.follow("1. Set up the first node")
        for name in ("n2", "n3"):
            self.join(self.unpack(name))

    def join(self, host, options=""):
        if not self.tokens:
            self.follow("Add a node or a bridge", only=[0])
        self.follow("2. Join each other node", host, TOKEN=self.tokens.pop() + options)
        self.nodes[host.name] = host

    def open_shop(self):
        self.provider.start()
        self.proxy = self.network.add("proxy", PROXY)
        site = self.folder / "site"
        subprocess.run([PROGRAMS / "sluicectl", "cluster", "certs", "--out", site, SITE], check=True, capture_output=True)
        for ending in ("crt", "key"):
            shutil.copy(site / f"{SITE}.{ending}", self.proxy.file(f"/etc/nginx/sluice.{ending}"))
        self.connect_proxy(site / "ca.crt")
        self.shop = Shop(site / "ca.crt")
        event = definition(EVENT, ROWS, SEATS_PER_ROW, PRICE, admission={"maxActiveUsers": ROWS * SEATS_PER_ROW})
        self.nodes["n1"].file("/root/event.json").write_text(json.dumps(event))
        self.nodes["n1"].shell("sluicectl event apply event.json")

    def connect_proxy(self, authority):
        self.follow("3. Apply your settings")
        self.follow("4. Set up the proxy")

    def add_operator_bridge(self):
        """Returns what the reader's commands print."""
        host = self.unpack("ops")
        self.join(host, " --role bridge")
        return self.follow("Read the feed from another machine", host)

    # ---- maintenance ----

    def add(self, name, options=""):
        host = self.unpack(name)
        self.join(host, options)
        self.follow("Add a node or a bridge", host, only=[1])
        return host

    def remove(self, host):
        self.follow("Remove a node or a bridge", host)
        del self.nodes[host.name]
        host.shell("systemctl disable --now sluiced")

    def move(self, addresses):
        """`addresses` has the new address of each host that moves."""
        old = {host: host.address for host in addresses}
        for host, address in addresses.items():
            host.shell("systemctl stop sluiced")
            host.change_address(address)
        for host in addresses:
            self.follow("Move nodes to new addresses", host, OLD_ADDRESS=old[host])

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
        self.insert_empty_disk(host)
        host.shell("systemctl start sluiced")  # as at a boot
        self.follow("Replace a disk", host)

    def rebuild_around(self, first, others):
        self.nodes = {first.name: first}
        wait_for(lambda: first.shell(f"sluicectl reconcile {EVENT} --repair", check=False).returncode == 0, 60, "the sale resumes", 1)
        for host in others:
            self.insert_empty_disk(host)
            self.join(host)

    def restore(self, destination, key):
        first, *others = self.nodes.values()
        self.insert_empty_disk(first)
        shutil.copy(key, first.file("/srv/backup.key"))
        self.follow("Restore a backup", DESTINATION=destination)
        self.rebuild_around(first, others)

    def recover(self, survivor, other):
        others = [host for host in self.nodes.values() if host is not survivor]
        self.nodes = {host.name: host for host in (other, *self.nodes.values())}  # `other` is PEER
        self.follow("Recover from a lost majority", survivor)
        self.rebuild_around(survivor, others)


class ReleasedInstallation(Installation):
    """By the guide of 1.0, with certificates from an admin machine. `guide_of_today` switches to the present one."""

    guide = RELEASED_GUIDE

    def guide_of_today(self):
        self.operator = Operator(Manual(GUIDE))

    def prepare(self, name, sample):
        host = self.unpack(name)
        self.follow("Sample clusters", only=[0], each=[host])
        self.follow("1. Prepare each node", host, SAMPLE=sample)
        return host

    def form(self):
        self.admin = self.network.add("admin", ADMIN)
        put_package(self.admin, self.package)
        self.follow("Sample clusters", only=[1])
        first, *others = [self.prepare(name, f"three-nodes/{name}.toml") for name in ("n1", "n2", "n3")]
        self.nodes = {"n1": first}
        self.follow("2. Start the first node")
        for host in others:
            self.follow("3. Join each other node", host)
            self.nodes[host.name] = host
        self.follow("4. Replicate the data")

    def connect_proxy(self, authority):
        shutil.copy(authority, self.admin.file("/root/site-ca.crt"))
        self.admin.shell("export CURL_CA_BUNDLE=/root/site-ca.crt")  # a real site's CA is in the system's bundle
        self.follow("5. Set up the proxy")

    def add_operator_bridge(self):
        host = self.prepare("ops", "operator-bridge.toml")
        self.follow("Read the feed from another machine", host, only=[0])
        self.follow("3. Join each other node", host)
        self.nodes[host.name] = host
        return self.follow("Read the feed from another machine", only=[1])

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

    def convert(self):
        self.guide_of_today()
        shutil.copy(self.admin.file("/root/tls/ca.key"), self.nodes["n1"].file("/root"))
        self.follow("Convert a cluster that has its own certificates")
