"""`cluster setup`, and the settings and certificates that such a cluster distributes. procedures_test.py does it under systemd."""
import contextlib
import itertools
import json
import re
import shutil
import subprocess

from backups import Destination, await_copied, destroy, now_text
from cluster import Cluster
from harness import PROGRAMS, Customer, definition, free_port, main, wait_for
from secrets_test import open_to_others
from setup_cluster import SetupCase

SECRET = "whsec_" + "c2VjcmV0" * 4
SEATS = (f"A-{row}-{seat}" for row, seat in itertools.product(range(1, 41), range(1, 51)))


def certificate_of(machine):
    return (machine.data / "cluster" / "node.pem").read_text()


def starts(machine):
    return machine.log_text().count("node.ready")


class NewCluster(SetupCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.nodes = cls.n1, cls.n2, cls.n3 = [cls.make_machine(k) for k in (1, 2, 3)]
        cls.backup = Destination(cls.make_folder("backup"))
        (cls.folder / "alerts.secret").write_text(SECRET + "\n")
        cls.alerts = f'alert-webhook = "http://127.0.0.1:{free_port()}/"\nalert-webhook-secret-file = "alerts.secret"\n'
        cls.backups = f'backup-destination = "{cls.backup.location}"\nbackup-recipient = "{cls.backup.options[3]}"\n'

    def assert_well(self):
        self.n2.run("cluster", "status", "--wait", 60)
        self.assertEqual(self.n2.describe()["replication"], 3)
        for node in self.nodes:
            Customer(node, "show").enter().buy(next(SEATS))

    @contextlib.contextmanager
    def restarts_in_turn(self):
        known = [len(node.log_text()) for node in self.nodes]
        yield
        logs = "".join(node.log_text()[old:] for node, old in zip(self.nodes, known))
        steps = sorted(re.findall(r"(?m)^(\S+) info (n\d node.(?:stopping|ready))", logs))
        self.assertEqual([what for _, what in steps], [f"{node.title} node.{what}" for node in self.nodes for what in ("stopping", "ready")])

    def test_01_a_mistake_changes_nothing(self):
        before = self.n1.config.read_text()
        self.assertIn("needs --backup-recipient", self.n1.set_up("--settings", self.settings_file('backup-destination = "/mnt"\n'), exits=1))
        self.assertIn("line 3: a cluster does not share", self.n1.set_up("--settings", self.settings_file('listen = "0.0.0.0:80"\n'), exits=1))
        self.assertEqual((self.n1.config.read_text(), list(self.n1.data.iterdir())), (before, []))

    def test_02_three_machines_keep_three_copies(self):
        self.n1.config.write_text(self.n1.config.read_text() + "partitions = 4\n")
        self.n1.set_up("--settings", self.settings_file(self.alerts))
        type(self).authority = json.loads((self.n1.data / "cluster" / "proposal").read_text())["authorities"][0]
        self.n1.start().put_event(definition("show", rows=40, seats=50))
        self.join(self.n2, self.n1)
        self.assertEqual(self.n1.describe()["replication"], 1)
        self.join(self.n3, self.n2)
        self.assert_well()
        self.assertEqual(len({certificate_of(node) for node in self.nodes}), 3)
        self.assertEqual([path for node in self.nodes for path in open_to_others(node.data)], [])

    def test_03_a_token_works_once_and_only_for_its_cluster(self):
        n4 = self.make_machine(4)
        *join, token = self.n1.join_options()
        self.assertIn("not from the CA that the token names", n4.set_up(*join, token[:-64] + "0" * 64, exits=1))
        for cut in (5, 65):
            self.assertIn("is incomplete", n4.set_up(*join, token[:-cut], exits=1))
        self.assertIn("token is unknown; copy it again", n4.set_up(*join, "slj_" + "a" * 26 + token[30:], exits=1))
        self.assertIn("the name 'n2' is node 2's", n4.set_up(*join, token, "--name", "n2", exits=1))
        self.assertFalse((n4.data / "cluster").exists())
        unchanged, marker = n4.config.read_text(), n4.config.with_suffix(".toml.joining")
        begun = marker.read_text()
        n4.set_up(*join, token, "--role", "bridge")
        self.assertIn("belongs to a node already", n4.set_up(*join, token, exits=1))
        n4.config.write_text(unchanged)  # as after Ctrl-C, just when it had joined
        marker.write_text(begun)
        n4.set_up(*join, token, "--role", "bridge")
        n4.admin_key_of = self.n1
        Customer(n4.start(), "show").enter().buy(next(SEATS))
        self.assertIn("spent", self.make_machine(5).set_up(*join, token, exits=1))
        for action in ("drain", "remove"):
            self.n1.run("cluster", action, "n4")
        n4.kill()

    def test_04_secrets_are_encrypted_in_the_log(self):
        self.assertIn('alert-webhook-secret-file = ""', self.n3.run("cluster", "settings"))
        self.n3.stop()
        records = subprocess.run([PROGRAMS / "store-text", self.n3.data], capture_output=True, check=True).stdout
        self.assertIn(b"node-n1", records)
        self.assertFalse([text for text in (SECRET, "PRIVATE KEY") if text.encode() in records])
        ca_key = self.authority["key"].encode()
        self.assertFalse([path for node in self.nodes for path in (node.data / "cluster").rglob("*") if path.is_file() and ca_key in path.read_bytes()])
        self.n3.start()

    def test_05_one_command_changes_all_nodes(self):
        file = self.folder / "printed.toml"
        file.write_text(self.n3.ctl("cluster", "settings").stdout + self.backups)
        self.assert_well()
        with self.restarts_in_turn():
            self.n3.run("cluster", "settings", file)
        for node in self.nodes:
            self.assertIn("http://127.0.0.1", node.run("alerts"))
            self.assertEqual([path.read_text() for path in (node.data / "cluster").glob("*/*secret-file")], [SECRET + "\n"])
        await_copied(self.n1)
        self.assertEqual(len(self.backup.files("*.heartbeat")), 3)
        self.assert_well()

    def test_06_bad_settings_stop_no_node(self):
        self.assertIn("removing alert-webhook, ", self.n1.run("cluster", "settings", self.settings_file(), exits=2))
        self.assertIn("--public-url: must be a URL", self.n1.run("cluster", "settings", "--yes", self.settings_file('public-url = "x"\n'), exits=1))
        before = [starts(node) for node in self.nodes]
        silent = self.folder / "silent.toml"
        silent.write_text(re.sub(r"(?m)^payment-provider = .*", f'payment-provider = "127.0.0.1:{free_port()}"', self.n1.ctl("cluster", "settings").stdout))
        self.assertIn("does not answer node n1", self.n1.run("cluster", "settings", silent, exits=1))
        absent = self.backups.replace(str(self.backup.location), str(self.folder / "absent"))
        self.assertIn("absent does not exist", self.n1.run("cluster", "settings", self.settings_file(self.alerts + absent), exits=1))
        own = self.n1.config.read_text()
        self.n1.config.write_text(own + 'log-levl = "debug"\n')
        self.assertRegex(self.n1.run("cluster", "settings", self.settings_file(self.alerts + self.backups), exits=1), "node n1 cannot use.*log-levl")
        inside = self.backups.replace(str(self.backup.location), str(self.n2.data))
        self.n1.run("cluster", "settings", self.settings_file(self.alerts + inside), exits=1)
        self.n1.config.write_text(own)
        self.assertEqual([starts(node) for node in self.nodes], before)
        self.n2.stop()
        self.n2.start()  # with the previous settings
        wait_for(lambda: re.search("node n2 cannot use the cluster's settings.*inside the data directory", self.n2.ctl("cluster", "status").stdout),
                 30, "it says why", 0.2)
        self.n1.run("cluster", "settings", self.settings_file(self.alerts + self.backups))
        self.assert_well()

    def test_07_an_own_value_is_reported(self):
        before = self.n2.config.read_text()
        self.n2.config.write_text(before + self.base_settings + 'backup-retention = "1d"\ntrusted-proxy = "10.0.0.10"\n')
        self.n2.stop()
        self.n2.start()
        finding = wait_for(lambda: self.n1.findings().get("SETTINGS_NOT_APPLIED"), 30, "another node reports it", 0.2)
        self.assertEqual(finding["node"], "n2")
        self.assertRegex(finding["message"], "settings: backup-retention$")
        self.n2.config.write_text(before)
        self.n2.stop()
        self.n2.start()

    def test_08_a_certificate_is_renewed_before_it_expires(self):
        for name in ("certificate", "key"):
            (self.folder / f"ca.{name}").write_text(self.authority[name])
        brief = subprocess.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -days 90 -subj /CN=n2 -CA ca.certificate "
                               "-CAkey ca.key".split(), cwd=self.folder, capture_output=True, text=True, check=True).stdout
        (self.n2.data / "cluster" / "node.pem").write_text(brief)
        wait_for(lambda: certificate_of(self.n2) != brief, 30, "it has a new certificate", 0.2)
        subprocess.run("openssl x509 -checkend 63072000".split(), input=certificate_of(self.n2), capture_output=True, text=True, check=True)
        self.assert_well()

    def test_08_damaged_files_are_rewritten_or_their_fix_is_named(self):
        provider, = (self.n2.data / "cluster").glob("*/payment-provider")
        right = provider.read_text()
        provider.write_text("x" + right)
        wait_for(lambda: provider.read_text() == right, 30, "the setting is rewritten", 0.2)
        self.n2.stop()
        authority = self.n2.data / "cluster" / "ca.crt"
        subprocess.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null -subj /CN=other -out".split() + [authority],
                       capture_output=True, check=True)
        self.assertEqual(self.n2.start(wait=False).process.wait(30), 1)
        self.assertIn(f"copy {authority} from the data folder of another node", self.n2.log_text()[-600:])
        shutil.copy(self.n1.data / "cluster" / "ca.crt", authority)
        self.n2.start()
        self.assert_well()

    def test_09_a_wiped_member_starts_no_second_cluster(self):
        old_key = self.n1.key
        destroy(self.n1)
        self.assertEqual(self.n1.start(wait=False).process.wait(30), 1)
        self.assertIn("sluicectl cluster replace n1", self.n1.log_text()[-500:])
        self.assertIn("sluicectl cluster replace n1", self.n1.set_up(exits=1))
        self.assertIn("n1 cannot be reached", self.n2.run("cluster", "renew-ca", exits=1))
        urls = ",".join(f"http://{node.host}:{node.port}" for node in self.nodes)
        told = subprocess.run([PROGRAMS / "sluicectl", "--url", urls, "--key-file", self.n3.key_file, "key", "list"], capture_output=True, text=True)
        self.assertIn("node-n1", told.stdout, told)
        wait_for(lambda: all(p["leader"] > 1 for p in self.n2.describe()["partitions"]), 30, "the others lead", 0.2)
        self.n1.set_up(*self.n2.join_options("replace", "n1"))
        self.n1.start()
        self.assert_well()
        self.assertEqual(self.n2.client(old_key).get("/admin/v1/cluster").status, 401)

    def test_10_the_ca_is_replaced_by_one_command(self):
        *join, token = self.n1.join_options()
        before = [certificate_of(node) for node in self.nodes]
        with self.restarts_in_turn():
            self.n2.run("cluster", "renew-ca")
        for node, old in zip(self.nodes, before):
            self.assertNotEqual(certificate_of(node), old)
            self.assertNotIn(self.authority["certificate"], (node.data / "cluster" / "ca.crt").read_text())
        self.assertIn("not from the CA that the token names", self.make_machine(6).set_up(*join, token, exits=1))
        self.assert_well()

    def test_11_a_restore_to_an_earlier_time_has_the_latest_settings_and_the_ca(self):
        self.n1.run("backup", "create")
        shutil.copytree(next((self.n1.data / "backups").iterdir()), self.folder / "snapshot")
        await_copied(self.n1)
        before = now_text()
        self.n1.run("cluster", "settings", "--yes", self.settings_file(self.backups + 'public-url = "https://later.example"\n'))
        await_copied(self.n1)
        sold, shown = self.n1.verify("show")["confirmed"], self.n1.run("cluster", "settings")
        destroy(*self.nodes)
        self.backup.run("sluiced", "--config", self.n3.config, "--restore", self.backup.location, "--until", before, "--exit-after-restore",
                        exits=0, key=None)
        self.assertEqual(self.n3.start().run("cluster", "settings"), shown)
        self.assertEqual(self.n3.verify("show")["confirmed"], sold)
        self.n3.resume_restored("show")
        for node in (self.n1, self.n2):
            self.join(node, self.n3)
        self.assert_well()

    def test_12_a_snapshot_needs_the_settings_again(self):
        destroy(*self.nodes)
        self.backup.run("sluiced", "--config", self.n2.config, "--restore", self.folder / "snapshot", "--exit-after-restore", exits=0, key=None)
        self.assertIn("give them with --settings", self.n2.set_up(exits=1))
        self.n2.set_up("--settings", self.settings_file())
        self.assertEqual(self.n2.start().run("cluster", "settings"), "".join(sorted(self.base_settings.splitlines(True))))
        self.join(self.n1, self.n2)


class Adoption(SetupCase):
    """Of a cluster whose operator made the certificates, and wrote each node's file."""

    def test_each_node_is_converted_by_one_command(self):
        tls = Cluster(self.make_folder("old"), self.provider, size=0).certificates
        nodes = n1, n2, n3 = [self.make_machine(k) for k in (1, 2, 3)]
        key = self.folder / "admin.key"
        for node in nodes:
            join = "" if node is n1 else f'join = "{n1.peer_address}"\njoin-token = "{n1.admin("POST", "/cluster/actions/join", {})["token"]}"\n'
            node.config.write_text(f'{node.config.read_text()}name = "{node.title}"\npeer-listen = "{node.peer_address}"\n{self.base_settings}{join}'
                                   f'cluster-ca = "{tls}/ca.crt"\ncluster-cert = "{tls}/{node.title}.crt"\ncluster-key = "{tls}/{node.title}.key"\n')
            node.start(wait=False)
            wait_for(node.is_ready, 60, "it is ready")
            node.key = (n1.data / "admin.key").read_text().strip()
        shutil.copy(n1.data / "admin.key", key)
        n1.admin("POST", "/cluster/actions/replication", {"factor": 3})
        n1.put_event(definition("show"))
        self.assertIn("shares no settings", n1.admin("GET", "/cluster/settings", expect=(409,))["detail"])
        self.assertIn("give that CA's key with --ca-key", n2.set_up("--key-file", key, exits=1))
        for seat, (node, options) in enumerate(((n2, ("--key-file", key, "--ca-key", tls / "ca.key")), (n1, ()), (n3, ())), 1):
            node.set_up(*options)
            self.assertFalse(re.search(r"(?m)^(payment|cluster)-", node.config.read_text()))
            node.stop()
            node.start()
            node.run("cluster", "status", "--wait", 60)
            Customer(node, "show").enter().buy(f"A-1-{seat}")
        shutil.rmtree(tls)
        n3.run("cluster", "renew-ca")
        self.join(self.make_machine(4), n1)
        n1.run("cluster", "status", "--wait", 60)


if __name__ == "__main__":
    main()
