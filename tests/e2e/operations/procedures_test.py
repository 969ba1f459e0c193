"""The commands of cluster/samples/README.md and README.Debian, run as written against the Debian package on test hosts. A failure
keeps `transcript.log` and each host's journal."""
import base64
import datetime
import json
import os
import pathlib
import re
import shutil
import socket
import ssl
import tempfile
import types
import unittest

from backups import make_key
from debian_package import make_package, repack, why_no_package
from harness import Case, Client, Customer, definition, main, wait_for
from hosts import Network, isolate
from installation import BUYERS, EVENT, PRICE, PROVIDER, PROXY, SITE, Installation, ReleasedInstallation, put_package
from manual import README_DEBIAN, Manual, Operator
from memory_bucket import MemoryBucket
from released import LAST

UPGRADE_SECTIONS = {"Upgrade each node"}
CONVERSION = "Convert a cluster that has its own certificates"
# All of the test's buyers have one address, and it verifies no backup.
TRUE_WARNINGS = (f"event {EVENT} has one address or network", "the continuous backup was never verified")
packages = types.SimpleNamespace(current=None, released=None)


def setUpModule():
    folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-package-"))
    unittest.addModuleCleanup(shutil.rmtree, folder)
    packages.current = make_package(folder)
    if not LAST.missing:
        packages.released = repack(packages.current, LAST.programs / "sluiced", "1.1.0", folder)


class Story(Case):
    """Each test continues where the previous one ended."""

    def setUp(self):
        if self.failures:
            self.skipTest("an earlier step failed")


class ClusterStory(Story):
    @classmethod
    def install(cls, package, kind=Installation):
        cls.site = kind(cls.folder, package)
        cls.addClassCleanup(cls.site.close)

    def assert_sells(self, *names):
        """These nodes form one healthy cluster, a new buyer can buy through the proxy, and every payment so far has its seat."""
        site = self.site
        site.shop.buy()
        self.assertEqual(sorted(site.nodes), sorted(names))
        for host in site.members():
            warnings = re.findall(r"(?m)^! (.*)", host.shell("sluicectl cluster status --wait 60").stdout)
            self.assertEqual([warning for warning in warnings if not warning.startswith(TRUE_WARNINGS)], [])
        views = [site.describe(host) for host in site.members()]
        self.assertEqual(len({(view["clusterId"], view["epoch"]) for view in views}), 1)
        self.assertEqual({n["name"]: n["peerAddress"] for n in views[0]["nodes"] if n["state"] != "REMOVED"},
                         {name: f"{host.address}:7080" for name, host in site.nodes.items()})
        self.assertEqual(views[0]["replication"], 3)
        wait_for(lambda: site.shop.shown_as_sold() == site.shop.sold, 30, "the seat map shows exactly what was sold", 0.2)
        self.assertEqual(site.provider.totals()["captured"]["amounts"], {"EUR": PRICE * len(site.shop.sold)})
        site.nodes["n1"].shell(f"sluicectl verify {EVENT}")

    def greet_as_peer(self, host, authority):
        with socket.create_connection((host.address, 7080), 30) as connection:
            ssl.create_default_context(cafile=authority).wrap_socket(connection, server_hostname=host.name).close()


class Cluster(ClusterStory):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.install(packages.current)

    def test_01_set_up(self):
        site = self.site
        site.form()
        commands = re.findall(r"(?m)^n\d# (.*)", (self.folder / "transcript.log").read_text())
        self.assertEqual(len([command for command in commands if not command.startswith("rm -f sluice_")]), 6, commands)
        self.assertRegex(site.nodes["n3"].shell("sluicectl cluster status --wait 60").stdout, r"(?s)replication  3.*\nall is well\n")
        site.open_shop()
        self.assert_sells("n1", "n2", "n3")

    def test_01a_a_node_that_cannot_start_says_why(self):
        host = self.site.nodes["n3"]
        host.shell("systemctl stop sluiced; systemd-run --unit=other --property=Type=forking dropbear -R -s -p 7080 -P /run/other.pid")
        self.assertIn("Address already in use", host.shell("sluicectl cluster setup", check=False).stdout)
        host.shell("systemctl stop other; sluicectl cluster setup")
        self.assert_sells("n1", "n2", "n3")

    def test_02_a_websocket_passes_the_proxy(self):
        buyer = Customer(self.site.shop, EVENT)
        buyer.join()
        with self.site.shop.tls.wrap_socket(socket.create_connection((PROXY, 443), 30)) as connection, connection.makefile("rb") as stream:
            connection.sendall(f"GET {buyer.base}/queue/ws HTTP/1.1\r\nHost: {SITE}\r\nAuthorization: Bearer {buyer.token}\r\n"
                               "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                               f"Sec-WebSocket-Key: {base64.b64encode(os.urandom(16)).decode()}\r\n\r\n".encode())
            self.assertIn(b" 101 ", stream.readline())
            while stream.readline().strip():
                pass
            kind, length = stream.read(2)
            message = stream.read(int.from_bytes(stream.read(2), "big") if length == 126 else length)
        self.assertEqual(kind, 0x81, "a whole text frame")
        self.assertIn(b'"ticketNumber"', message)

    def test_03_nodes_see_the_buyers_address(self):
        node, shop = self.site.nodes["n1"], self.site.shop
        joins = lambda: {shop.client().post(f"/api/v1/events/{EVENT}/queue", {"userId": "blocked"}).code for _ in range(6)}
        node.shell(f"sluicectl edge block {BUYERS}")
        wait_for(lambda: joins() == {"CLIENT_BLOCKED"}, 30, "every node blocks the buyer's address", 0.3)
        node.shell(f"sluicectl edge unblock {BUYERS}")
        wait_for(lambda: joins() == {""}, 30, "every node admits it again", 0.3)

    def test_04_only_operators_read_the_feed(self):
        self.assertIn('"reservation.confirmed"', self.site.add_operator_bridge())
        key = self.site.nodes["n1"].file("/root/reader.key").read_text().strip()
        self.assertEqual(self.site.shop.client().get("/api/v1/feed", key).status, 404)
        self.assertEqual(Client(8080, key, host=self.site.nodes["n1"].address).get("/api/v1/feed").code, "TLS_REQUIRED")
        self.assert_sells("n1", "n2", "n3", "ops")

    def test_05_replace_a_disk(self):
        self.replace_crashed_disk(self.site.nodes["n1"])
        self.assert_sells("n1", "n2", "n3", "ops")

    def replace_crashed_disk(self, host):
        site = self.site
        other = next(h for h in site.nodes.values() if h is not host)
        number = next(n["id"] for n in site.describe(other)["nodes"] if n["name"] == host.name and n["state"] != "REMOVED")
        site.crash(host)
        wait_for(lambda: not {0, number} & {p["leader"] for p in site.describe(other)["partitions"]}, 60, "the others take over", 0.5)
        site.shop.buy()
        site.replace_disk(host)

    def placement(self):
        """For each partition, the zones of its voters by name."""
        view = self.site.describe(self.site.nodes["n1"])
        nodes = {n["id"]: n for n in view["nodes"]}
        return [{nodes[id]["name"]: nodes[id].get("zone") for id in p["voters"]} for p in view["partitions"]]

    def await_placement(self, without=""):
        def is_right(voters):
            return len(voters) == 3 and set(voters.values()) == {"a", "b"} and without not in voters
        wait_for(lambda: all(map(is_right, self.placement())), 450, lambda: f"the replicas are on {self.placement()}", 2)

    def test_06_grow_to_five_in_two_zones(self):
        site = self.site
        with site.shop.busy():
            for name, zone in (("n1", "a"), ("n2", "a"), ("n3", "b")):
                site.follow("Name a node's zone", site.nodes[name], ZONE=zone)
            site.add("n4", " --zone a")
            site.add("n5", " --zone b")
            self.await_placement()
        self.assert_sells("n1", "n2", "n3", "n4", "n5", "ops")

    def test_07_lose_a_machine_and_repair(self):
        site, lost = self.site, self.site.nodes["n3"]
        site.nodes["n1"].shell("sluicectl cluster repair 20s")
        site.crash(lost)
        wait_for(lambda: all(p["leader"] for p in site.describe(site.nodes["n1"])["partitions"]), 60, "the others take over", 0.5)
        with site.shop.busy():
            self.await_placement(without="n3")
            site.remove(lost)
        self.assert_sells("n1", "n2", "n4", "n5", "ops")

    def test_08_renew_all_certificates(self):
        site = self.site
        old = shutil.copy(site.nodes["n1"].file("/var/lib/sluice/cluster/ca.crt"), self.folder)
        with site.shop.busy():
            site.follow("Replace the CA")
        for host in site.nodes.values():
            self.greet_as_peer(host, site.nodes["n1"].file("/var/lib/sluice/cluster/ca.crt"))
            self.assertRaises(ssl.SSLCertVerificationError, self.greet_as_peer, host, old)
        self.assert_sells("n1", "n2", "n4", "n5", "ops")

    def test_09_recover_from_a_lost_majority(self):
        site = self.site
        site.nodes["n1"].shell("sluicectl cluster status")
        site.operator.printed["CLUSTER_ID"] = site.describe(site.nodes["n1"])["clusterId"]
        for name in ("n4", "n5"):
            site.crash(site.nodes[name])
        site.recover(site.nodes["n1"], site.nodes["n2"])
        self.assert_sells("n1", "n2", "n4", "n5", "ops")

    def test_10_restore_and_then_replace_a_disk(self):
        site, first = self.site, self.site.nodes["n1"]
        bucket = MemoryBucket(PROVIDER)
        self.programs.append(bucket)
        key = self.folder / "backup.key"
        first.shell(f"""echo first:secret >/srv/login; printf '%s\\n' 'backup-destination = "{bucket.url}"' 'backup-recipient = "{make_key(key)}"' \\
                        'backup-login-file = "/srv/login"' >>settings.toml; sluicectl cluster settings settings.toml""")
        site.shop.buy()
        sold_at = datetime.datetime.now(datetime.UTC).isoformat()
        wait_for(lambda: json.loads(first.shell("sluicectl --json backup list").stdout)["continuous"].get("copiedUntil", "") > sold_at, 60, "it is copied", 1)
        for host in site.nodes.values():
            site.crash(host)
        site.restore(f"{bucket.url} --backup-login-file /srv/login", key)
        self.assert_sells("n1", "n2", "n4", "n5", "ops")
        self.replace_crashed_disk(site.nodes["n1"])
        self.assert_sells("n1", "n2", "n4", "n5", "ops")

    def test_11_add_and_remove_nodes(self):
        site = self.site
        with site.shop.busy():
            bridge = site.add("b1", " --role bridge")
            site.remove(site.nodes["n5"])
        self.assert_sells("n1", "n2", "n4", "b1", "ops")
        self.assertEqual(site.proxy.shell("grep -c 'server 10.0.0.1[47]:8080' /etc/nginx/nginx.conf").stdout, "4\n")
        with site.shop.busy():
            site.remove(bridge)
        self.assert_sells("n1", "n2", "n4", "ops")

    def test_12_move_one_node(self):
        with self.site.shop.busy():
            self.site.move({self.site.nodes["n2"]: "10.0.0.32"})
        self.assert_sells("n1", "n2", "n4", "ops")

    def test_13_move_all_nodes(self):
        self.site.move({host: f"10.0.0.{number}" for number, host in enumerate(self.site.nodes.values(), 41)})
        for host in self.site.members():
            host.shell("sluicectl status --wait 60")
        self.assert_sells("n1", "n2", "n4", "ops")

    def test_99_every_command_was_run(self):
        self.assertEqual(self.site.operator.unfinished(), UPGRADE_SECTIONS | {CONVERSION})


class OwnCertificates(ClusterStory):
    """A cluster that was set up by the guide of 1.0."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.install(packages.current, ReleasedInstallation)

    def test_1_set_up(self):
        self.site.form()
        self.site.open_shop()
        self.assertIn('"ticket.joined"', self.site.shop.buy() and self.site.add_operator_bridge())
        self.assert_sells("n1", "n2", "n3", "ops")

    def test_2_change_the_ca(self):
        with self.site.shop.busy():
            self.site.change_authority()
        old, new = (self.site.admin.file(f"/root/{folder}/ca.crt") for folder in ("tls-old", "tls"))
        for host in self.site.nodes.values():
            self.greet_as_peer(host, new)
            self.assertRaises(ssl.SSLCertVerificationError, self.greet_as_peer, host, old)
        self.site.admin.shell("sluicectl --key-file reader.key feed --type reservation")
        self.assert_sells("n1", "n2", "n3", "ops")

    def test_3_convert_it(self):
        site = self.site
        with site.shop.busy():
            site.convert()
            site.add("n4")
            site.follow("Replace the CA")
        self.assert_sells("n1", "n2", "n3", "n4", "ops")


@unittest.skipIf(LAST.missing, LAST.missing)
class ClusterUpgrade(ClusterStory):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.install(packages.released, ReleasedInstallation)

    def levels(self):
        view = self.site.describe(self.site.nodes["n1"])
        return view["featureLevel"], [n["featureLevel"] for n in view["nodes"]]

    def test_1_set_up_the_last_release(self):
        self.site.form()
        self.site.open_shop()
        self.assert_sells("n1", "n2", "n3")
        self.assertEqual(self.levels(), (LAST.level, [LAST.level] * 3))

    def test_2_upgrade_with_a_rollback(self):
        site = self.site
        site.follow("Create a backup", site.nodes["n1"])
        site.guide_of_today()
        with site.shop.busy():
            site.upgrade(site.nodes["n2"], packages.current)
            site.upgrade(site.nodes["n2"], packages.released)
            self.assertEqual(self.levels(), (LAST.level, [LAST.level] * 3))
            for host in site.nodes.values():
                site.upgrade(host, packages.current)
        self.assert_sells("n1", "n2", "n3")
        wait_for(lambda: self.levels()[0] > LAST.level, 30, "the new level activates itself", 0.5)
        active, supported = self.levels()
        self.assertEqual(supported, [active] * 3)
        self.assertFalse(site.operator.unfinished() & UPGRADE_SECTIONS)


class SingleStory(Story):
    """README.Debian, on one host."""

    @classmethod
    def install(cls, package):
        network = Network(cls.folder, [])
        cls.addClassCleanup(network.close)
        cls.host = network.add("single", "10.0.0.11")
        cls.operator = Operator(Manual(README_DEBIAN))
        put_package(cls.host, package)
        cls.host.shell("apt install ./sluice_*.deb")

    def follow(self, section, only=None):
        return self.operator.follow(section, {"the node": [self.host]}, only)

    def start_for_good(self, event_file="/usr/share/doc/sluice/examples/concert.yaml"):
        self.host.shell("systemctl start sandbox-provider")  # in place of a real provider
        self.host.shell("""sed -i '1i backup-destination = "none"\\ntrusted-proxy = "127.0.0.1"\\npayment-mode = "live"' /etc/sluice/sluiced.toml""")
        self.follow("FIRST START")
        self.host.shell(f"sluicectl event apply {event_file}")

    def buy(self, seat, port=8080):
        with self.host.loopback():
            buyer = Customer(types.SimpleNamespace(client=lambda: Client(port)), "concert")
            joined = buyer.http.post(buyer.base + "/queue", {})  # the sample event is anonymous
            self.assertIn(joined.status, (200, 202), joined)
            buyer.token = joined.json["token"]
            buyer.claim()
            buyer.buy(seat)


class Single(SingleStory):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.install(packages.current)

    def test_1_a_test_ticket(self):
        section = "A TEST TICKET IN FIVE MINUTES"
        self.follow(section, [0])
        self.buy("A-1-1")
        self.assertIn("concert: ok", self.follow(section, [1]))
        self.follow(section, [2])

    def test_2_first_start_and_daily_operation(self):
        self.start_for_good()
        self.buy("A-1-1")
        self.assertIn("node.ready", self.follow("DAILY OPERATION"))
        self.buy("A-1-2")

    def test_3_a_lost_admin_key(self):
        self.host.shell("mv /var/lib/sluice/admin.key lost.key")
        self.follow("LOST ADMIN KEY")
        self.assertIn("UNAUTHENTICATED", self.host.shell("sluicectl --key-file lost.key key list", check=False).stdout)

    def test_4_backups_in_another_folder(self):
        self.follow("BACKUPS IN ANOTHER FOLDER")
        self.assertTrue(self.host.file(f"/srv/sluice-backups/{self.operator.printed['BACKUP']}/manifest.json").exists())
        self.buy("A-1-3")

    def test_5_a_low_port(self):
        self.host.shell("sed -i 's/^listen = .*/listen = \"127.0.0.1:443\"/' /etc/sluice/sluiced.toml")
        self.follow("PORTS BELOW 1024")
        self.host.shell("sluicectl --url http://127.0.0.1:443 status --wait 60")
        self.buy("A-1-4", 443)

    def test_6_removal(self):
        services = {"sluiced", "sandbox-provide"}  # the kernel keeps 15 characters
        self.assertLessEqual(services, self.host.programs())
        self.follow("REMOVAL", [0])
        self.assertFalse(services & self.host.programs())
        self.assertTrue(self.host.file("/var/lib/sluice/rocks").exists())
        self.follow("REMOVAL", [1])
        self.assertEqual(self.host.shell("find /etc /var/lib -maxdepth 4 -name 'sluice*'").stdout, "")

    def test_9_every_command_was_run(self):
        self.assertEqual(self.operator.unfinished(), {"UPGRADE"})


@unittest.skipIf(LAST.missing, LAST.missing)
class SingleUpgrade(SingleStory):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.install(packages.released)

    def test_upgrade(self):
        # Only sluiced is old in this package, and it does not know every field of the current example.
        self.host.file("/root/event.json").write_text(json.dumps(definition("concert", identity="anonymous")))
        self.start_for_good("event.json")
        self.buy("A-1-1")
        put_package(self.host, packages.current)
        self.follow("UPGRADE")
        wait_for(lambda: json.loads(self.host.shell("sluicectl --json cluster status").stdout)["cluster"]["featureLevel"] > LAST.level, 30,
                 "the new level activates itself", 0.5)
        self.buy("A-1-2")
        self.assertRegex(self.host.shell("sluicectl --json verify concert").stdout, r'"confirmed":2\b')


if __name__ == "__main__":
    isolate(why_no_package())
    main()
