"""A continuous backup of real nodes: what a restore brings back, what it refuses, and which nodes it stops."""
import concurrent.futures
import hashlib
import http.client
import re
import shutil
import subprocess
import time
import unittest
from unittest.mock import ANY

from backups import MINIO, Destination, Minio, await_copied, destroy, make_key, now_text, use_destination
from cluster import Cluster
from erasure_test import await_erasure, book, erase, name, places
from harness import LIVE, PROGRAMS, Case, Customer, definition, main, wait_for
from readers import MailSink


def findings(node):
    return {finding["code"]: finding for finding in node.admin("GET", "/cluster")["findings"]}


class BackupCase(Case):
    def setUp(self):
        self.title = self._testMethodName[:40]
        self.provider = self.make_provider(self.title).start()
        self.addCleanup(self.provider.end)
        self.backup = self.make_destination(self.make_folder(self.title))

    def make_destination(self, folder):
        return Destination(folder)

    def node(self, title, *options):
        node = self.make_node(*self.backup.options, *options, name=f"{self.title}/{title}", provider=self.provider)
        self.addCleanup(node.end)
        return node

    def selling_node(self, *options, **settings):
        node = self.node("old", *options).start()
        node.put_event(definition("show", **settings))
        await_copied(node)
        return node

    def buy(self, node, seat):
        Customer(node, "show").enter().buy(seat)
        await_copied(node)

    def assert_sells_on(self, node, sold):
        """Without a manual step."""
        newcomer = Customer(node, "show").enter()
        wait_for(lambda: "SALE_RESTORED" not in findings(node) and node.stats("show")["confirmed"] == sold, 60, lambda: findings(node), 0.2)
        hold = wait_for(lambda: newcomer.try_hold({"seats": ["A-2-10"]}).json.get("holdId"), 60, lambda: findings(node), 0.2)
        newcomer.await_state(newcomer.pay(hold), "CONFIRMED")
        self.assertEqual(self.assert_adds_up(node, "show")["confirmed"], sold + 1)

    def assert_refuses_to_start(self, node, why):
        node.start(wait=False)
        self.assertEqual(node.process.wait(60), 1)
        self.assertIn(why, node.log_text().splitlines()[-1])


class Restores(BackupCase):
    def test_tickets_keys_refunds_and_erasures_survive(self):
        sink = MailSink()
        self.addCleanup(sink.end)
        mail = ("--webhook-allow", "127.0.0.1", "--public-url", "https://tickets.example")
        old = self.selling_node(*mail, tickets=True, contact="optional")
        old.admin("POST", "/webhooks", {"name": "mail", "url": sink.url, "sender": "box@tickets.example"})
        viewer = old.admin("POST", "/keys", {"name": "viewer", "role": "viewer"})["key"]
        reservation = book(Customer(old, "show").enter(), "ann@example.org", "A-1-1", "A-1-2", "A-1-3")
        link = re.search(r"/#/tickets/\w+/(\w+)", wait_for(lambda: sink.mail, 30)[0].get_body("plain").get_content())[1]
        used, unused, _ = old.client().get(f"/api/v1/reservations/{reservation}/tickets", link).json["tickets"]
        self.assertEqual(old.ctl("checkin", "scan", "show", used["qr"]).returncode, 0)
        self.assertEqual(old.ctl("refund", "create", reservation, "--seat", "A-1-3", "--reason", "ill", "--yes").returncode, 0)
        wait_for(lambda: self.provider.payments()[reservation]["refunded"], 30, "the refund")
        gone = name()
        book(Customer(old, "show", gone).enter(), f"{gone}@example.org", "A-1-4")
        old.move("show", (old.admin("GET", "/events/show/place")["partition"] + 1) % 4)
        await_erasure(old, erase(old, userId=gone))
        signing_keys = old.client().get("/.well-known/jwks.json").json
        await_copied(old)
        ledger = self.provider.ledger()
        self.assertIn("show: 3 of 20 sold", self.backup.verify())
        self.assertFalse([file for file in self.backup.files() if b"example.org" in file.read_bytes()])

        new = self.node("new", *mail)
        self.assertIn("the old cluster still runs", self.backup.restore(new, exits=1))
        old.kill()
        self.assertRegex(self.backup.restore(new), r"restored up to 20\S+Z, the end of the log")
        new.start()
        self.assert_refuses_to_start(old, "cluster was restored")
        self.assertEqual(new.client(viewer).get("/admin/v1/events/show/stats").status, 200)
        self.assertEqual(new.client().get("/.well-known/jwks.json").json, signing_keys)
        self.assertEqual(new.client().get(f"/api/v1/reservations/{reservation}/tickets", link).status, 200)
        self.assertIn("ALREADY_CHECKED_IN", new.ctl("checkin", "scan", "show", used["qr"]).stderr)
        self.assertEqual(new.ctl("checkin", "scan", "show", unused["qr"]).returncode, 0)
        self.assert_sells_on(new, 3)
        self.assertEqual([entry for entry in self.provider.ledger() if entry["reference"] in {e["reference"] for e in ledger}], ledger)
        book(Customer(new, "show").enter(), "bob@example.org", "A-1-3")
        wait_for(lambda: "bob@example.org" in [sent["To"] for sent in sink.mail], 30, "mail is sent without a new secret")
        wait_for(lambda: "erasure.purged" in new.log_text(), 60, "the purge")
        new.stop()
        self.assertEqual(places(new, gone), [])

    def test_payments_of_the_last_second_are_booked_from_the_provider(self):
        old = self.selling_node(area=5000, admission={"maxActiveUsers": 10_000})
        confirmed = []

        def buy_until_lost():
            try:
                while True:
                    buyer = Customer(old, "show").enter()
                    confirmed.append(buyer.await_state(buyer.pay(buyer.hold_area("floor", 1)), "CONFIRMED")["reservationId"])
            except (OSError, http.client.HTTPException):
                pass
        with concurrent.futures.ThreadPoolExecutor() as pool:
            buyers = [pool.submit(buy_until_lost) for _ in range(4)]
            try:
                wait_for(lambda: len(confirmed) > 10, 60, "purchases")
                held = (seated := Customer(old, "show").enter()).hold("A-1-1", "A-1-2")
                await_copied(old)
                self.backup.location.rename(away := self.backup.location.with_name("away"))
                confirmed.append(seated.await_state(seated.pay(held), "CONFIRMED")["reservationId"])
                copied = len(confirmed)
                wait_for(lambda: len(confirmed) > copied + 8, 60, "purchases that the backup lacks")
            finally:
                destroy(old)
        self.assertEqual([buyer.exception() for buyer in buyers], [None] * 4)
        away.rename(self.backup.location)
        self.backup.restore(old)
        old.start()

        def paid():
            return {reference for reference, payment in self.provider.payments().items() if payment["captured"] > payment["refunded"]}
        wait_for(lambda: old.ctl("reconcile", "show").returncode == 0 and old.stats("show")["confirmed"] == len(paid()) + 1, 90,
                 lambda: old.ctl("reconcile", "show"), 0.5)
        self.assertLessEqual(set(confirmed), paid())
        self.assertEqual(max(payment["captures"] for payment in self.provider.payments().values()), 1)
        self.assert_sells_on(old, len(paid()) + 1)  # one payment is for two seats

    def test_until_undoes_a_mistake_but_no_erasure_or_revocation(self):
        old = self.selling_node()
        gone = name()
        Customer(old, "show", gone).enter().buy("A-1-1")
        kept = Customer(old, "show", "kept").enter().buy("A-1-2")["reservationId"]
        leaked = old.admin("POST", "/keys", {"name": "leaked", "role": "viewer"})["key"]
        await_copied(old)
        before = now_text()
        await_copied(old)
        old.admin("DELETE", "/keys/leaked")
        erasure = erase(old, userId=gone)
        await_erasure(old, erasure)
        self.assertEqual(old.ctl("event", "delete", "show", "--force", "--yes").returncode, 0)
        wait_for(lambda: len(old.admin("GET", "/erasures")["erasures"]) == 2, 60, "the deletion erases its buyers", 0.2)
        old.stop()

        first, second = self.node("first"), self.node("second")
        self.assertIn("UTC offset", self.backup.restore(first, "--until", "2030-01-01T10:00", exits=105))
        self.assertIn("in the future", self.backup.restore(first, "--until", "2130-01-01T10:00:00Z", exits=105))
        self.assertIn("The nearest time that can be restored is", self.backup.restore(first, "--until", "2020-01-01T10:00:00Z", exits=1))
        self.backup.restore(first)
        await_copied(first.start())
        self.assertEqual(first.client().get("/api/v1/events/show").status, 404)
        first.stop()
        self.assertIn("repeated-erasures=1", self.backup.restore(second, "--until", before))
        second.start()
        self.assert_refuses_to_start(first, "cluster was restored")
        self.assertEqual(second.admin("GET", "/cluster")["epoch"], 3)
        self.assertEqual(second.client(leaked).get("/admin/v1/events/show/stats").status, 401)
        self.assertIn("SALE_RESTORED", findings(second))
        self.assertEqual(second.ctl("reconcile", "show", "--repair", "--yes").returncode, 0)
        self.assert_sells_on(second, 2)
        await_erasure(second, erasure)
        self.assertEqual(second.admin("GET", f"/reservations/{kept}")["userId"], "kept")
        second.stop()
        self.assertEqual(places(second, gone), [])

    def test_a_change_of_keys_and_a_backup_that_was_behind(self):
        old = self.selling_node()
        self.buy(old, "A-1-1")
        before = now_text()
        old.stop()
        first, second = self.backup.key, self.backup.key.with_name("second.key")
        recipient = make_key(second)
        old.options = tuple(recipient if str(word).startswith("age1") else word for word in old.options)
        bases = set(self.backup.files("*.base-*"))
        self.buy(old.start(), "A-1-2")
        wait_for(lambda: set(self.backup.files("*.base-*")) - bases, 30, "a base backup for the new key")
        old.stop()
        self.assertIn("put all of them into that file", self.backup.verify(exits=1))
        self.assertIn(b"cannot be decrypted", self.backup.files("verified")[0].read_bytes())
        self.assertIn("erased people may be back", self.backup.verify("--until", before, exits=1))
        self.assertIn("both.key is missing", self.backup.verify(exits=1, key=(both := first.with_name("both.key"))))
        both.write_text((first.read_text() + second.read_text()).replace("\n", " \r\n"), "utf-16")  # pasted on Windows
        self.assertIn("show: 1 of 20 sold", self.backup.verify("--until", before, key=both))

        self.assertIn("--until now", self.backup.restore(self.node("hasty"), key=second))
        self.backup.restore(new := self.node("new"), "--until", "now", key=both)
        self.assertIn("SALE_RESTORED", findings(new.start()))
        self.assertEqual(new.ctl("reconcile", "show", "--repair", "--yes").returncode, 0)
        self.assert_sells_on(new, 2)


class Mishaps(BackupCase):
    def test_a_wrong_key_or_a_bad_file_changes_nothing(self):
        old, new = self.selling_node(), self.node("new")
        for seat in "A-1-1", "A-1-2", "A-1-3":
            self.buy(old, seat)
        old.stop()

        def refused(why, **how):
            before = {file: hashlib.sha256(file.read_bytes()).digest() for file in self.backup.files()}
            output = self.backup.restore(new, exits=1, **how)
            self.assertIn(why, output)
            self.assertEqual({file: hashlib.sha256(file.read_bytes()).digest() for file in self.backup.files()}, before)
            return output
        make_key(other := self.backup.key.with_name("other.key"))
        refused("cannot be decrypted", key=other)
        self.assertIn("cannot be decrypted", self.backup.verify(exits=1, key=other))
        self.assertIn(b"cannot be decrypted", self.backup.files("verified")[0].read_bytes())
        *_, middle, last = self.backup.files("log-*")
        for file in middle, last, self.backup.files("base-*")[-1], self.backup.files("manifest")[-1], last.with_name("key.age"):
            whole = file.read_bytes()
            file.write_bytes(whole[:-1])
            refused(f"{file.name} is damaged")
            file.unlink()
            refused("is missing")
            file.write_bytes(whole)
        self.assert_refuses_to_start(new, "run it again with --restore")

        middle.write_bytes(last.read_bytes())
        advice = re.search(r"--until (\S+)", refused("is damaged"))[1]
        self.assertRegex(self.backup.verify("--until", advice, exits=1), r"(?s)of 20 sold.*a restore works without it")
        self.assertIn("is damaged", self.backup.verify(exits=1))
        bases = len(self.backup.files("*.base-*"))
        old.start()
        wait_for(lambda: middle.name in findings(old).get("BACKUP_UNVERIFIED", {}).get("detail", ""), 30, "the finding")
        wait_for(lambda: len(self.backup.files("*.base-*")) > bases, 60, "a new base backup replaces the damaged log")
        self.backup.verify()
        old.stop()
        self.backup.restore(new)
        self.assert_sells_on(new.start(), 3)

    def test_an_absent_destination_stops_no_sale_and_leaves_no_gap(self):
        node = self.selling_node()
        self.backup.location.rename(away := self.backup.location.with_name("away"))
        self.backup.location.mkdir()  # a bare mount point
        Customer(node, "show").enter().buy("A-1-1")
        node.stop()
        node.start()
        Customer(node, "show").enter().buy("A-1-2")
        self.assertIn("mount its disk", wait_for(lambda: findings(node).get("BACKUP_LAGGING"), 60, "the finding", 0.3)["detail"])
        wait_for(lambda: node.metric("sluice_backup_lag_seconds") > 15, 60, "the lag grows", 0.3)
        self.assertIn("mount its disk", node.ctl("backup", "list").stdout)
        self.assertEqual(self.backup.files(), [])
        away.rename(self.backup.location)
        await_copied(node)
        self.assertNotIn("BACKUP_LAGGING", findings(node))
        self.assertEqual(len(self.backup.files("*.base-*")), 1)
        self.assertIn("show: 2 of 20 sold", self.backup.verify())

    def test_a_rolled_back_or_emptied_disk_does_not_replace_the_backup(self):
        node = self.selling_node()
        cluster = node.admin("GET", "/cluster")["clusterId"]
        node.stop()
        shutil.copytree(node.data, snapshot := node.data.with_name("snapshot"))
        self.buy(node.start(), "A-1-1")
        node.stop()
        destroy(node)
        snapshot.rename(node.data)
        self.assert_refuses_to_start(node, "is newer than the data folder")
        destroy(node)
        await_copied(node.start())  # founds another cluster
        destroy(node)
        self.assertIn("several clusters", self.backup.restore(node, exits=1))
        self.backup.restore(node, below=f"/{cluster}/")
        self.assert_sells_on(node.start(), 1)

    def test_a_node_that_was_cut_off_stops_when_it_sees_the_restore(self):
        old = self.selling_node()
        old.stop()
        home = self.backup.location
        self.backup.location = home.rename(home.with_name("away"))
        old.start()
        self.backup.restore(new := self.node("new"))
        use_destination(new, self.backup.location).start().stop()
        self.backup.location.rename(home)
        self.assertEqual(old.process.wait(30), 1)
        self.assertIn("node.fenced", old.log_text())
        home.rename(self.backup.location)
        self.assert_refuses_to_start(old, "cluster was restored")
        home.mkdir()
        self.assert_refuses_to_start(old, "cluster was restored")

    def test_a_series_that_was_deleted_is_replaced(self):
        node = self.selling_node()
        shutil.rmtree(self.backup.files("manifest")[-1].parent)
        self.buy(node, "A-1-1")
        wait_for(lambda: len(self.backup.files("*.base-*")) == 2, 60, "a new base backup", 0.2)
        self.assertIn("show: 1 of 20 sold", self.backup.verify())

    def test_a_series_whose_key_was_truncated_is_replaced(self):
        node = self.selling_node()
        key = self.backup.files("key.age")[-1]
        key.write_bytes(key.read_bytes()[:-1])
        self.buy(node, "A-1-1")
        wait_for(lambda: len(self.backup.files("*.base-*")) == 2, 60, "a new base backup", 0.2)

    def test_a_new_disk_is_used_once_it_has_the_cluster_s_folder(self):
        node = self.selling_node()
        node.stop()
        (folder,) = self.backup.location.iterdir()
        shutil.rmtree(folder)
        node.start()
        wait_for(lambda: f"create the folder {folder.name}" in node.ctl("backup", "list").stdout, 30, "the advice", 0.2)
        folder.mkdir()
        self.buy(node, "A-1-1")
        self.assertIn("show: 1 of 20 sold", self.backup.verify())

    def test_a_member_that_has_stopped_copying_makes_the_restore_incomplete(self):
        cluster = Cluster(self.make_folder(self.title), self.provider, 2, False, self.backup.options)
        for node in cluster.nodes:
            self.addCleanup(node.end)
        cluster.found().let_in(cluster[2])
        cluster.spread()
        placed = [[2], [2], [1], [2]]  # by cluster/placement.cpp
        wait_for(lambda: [p["voters"] for p in cluster.describe()["partitions"]] == placed, 60, "each node has partitions of its own", 0.2)
        await_copied(cluster[2])
        cluster[2].stop()
        cluster[2].options = ()
        cluster[2].start()
        wait_for(lambda: "the backup was behind" in self.backup.verify(exits=ANY), 90, "the warning", 5)
        self.assertIn("the backup is incomplete", self.backup.verify(exits=1))
        for node in cluster.nodes:
            self.assertIn("no running member copies partitions 0, 1, 3", node.ctl("backup", "list").stderr)
            self.assertIn("the continuous backup lacks", node.ctl("cluster", "status").stdout)

    def test_a_drained_member_does_not_lag(self):
        cluster = Cluster(self.make_folder(self.title), self.provider, 2, False, self.backup.options)
        for node in cluster.nodes:
            self.addCleanup(node.end)
        cluster.found().let_in(cluster[2])
        cluster.spread()
        self.assertEqual(cluster[1].ctl("cluster", "drain", cluster[2].title, "--wait", "60").returncode, 0)
        wait_for(lambda: "partition.left" in cluster[2].log_text(), 20, "it knows", 0.2)
        time.sleep(1)  # time must pass: its replicas miss their leaders after an election timeout
        await_copied(cluster[2])
        cluster[2].stop()
        await_copied(cluster[2].start())

    def test_wrong_settings_and_a_missing_one(self):
        node = self.make_node("--payment-mode", "live", name=self.title, provider=self.provider)
        recipient = self.backup.options[2:]
        for options, why in (((self.backup.location,), "needs --backup-recipient"), ((node.data / "b", *recipient), "inside the data directory"),
                             (("s3://bucket", *recipient), "a URL such as https://"), (("http://127.0.0.1:1/b", *recipient), "--backup-login-file")):
            done = subprocess.run([PROGRAMS / "sluiced", "--data", node.data, "--backup-destination", *options], capture_output=True, text=True,
                                  timeout=30)
            self.assertIn(why, done.stderr)
        self.assertIn("BACKUP_NOT_CONTINUOUS", findings(node.start(env=LIVE)))
        self.assertEqual(node.ctl("cluster", "status").returncode, 0)
        self.assertNotIn("BACKUP_NOT_CONTINUOUS", findings(self.node("backed-up", "--payment-mode", "live").start(env=LIVE)))


@unittest.skipUnless(MINIO, "it needs the program minio, which tools/check installs if micromamba is there")
class InABucket(BackupCase):
    def make_destination(self, folder):
        self.server = Minio(folder)
        self.addCleanup(self.server.end)
        return Destination(folder, self.server.start().url + "/backups/hall/a", Minio.LOGIN)

    def test_a_frozen_server_pruning_and_a_restore(self):
        node = self.selling_node("--backup-retention", "4s")
        stored = self.server.folder / "minio/backups/hall/a"
        first = next(stored.glob("*/*/manifest"))
        self.server.pause()
        Customer(node, "show").enter().buy("A-1-1")
        self.server.resume()
        wait_for(lambda: not first.parent.exists(), 60, "the first base backup is deleted", 0.2)
        self.buy(node, "A-1-2")
        node.stop()
        destroy(node)

        # A listing has at most 1 000 names, and these come before the cluster's.
        subprocess.run(["curl", "-sfZ", "--noproxy", "*", "-XPUT", "-d", "", "--aws-sigv4", "aws:amz:us-east-1:s3", "-u", Minio.LOGIN,
                        "-H", f"x-amz-content-sha256: {hashlib.sha256().hexdigest()}", f"{self.backup.location}/other-[1-1001]"],
                       check=True, capture_output=True)
        login = self.backup.access[1]
        login.write_text("sluice:wrong")
        self.assertRegex(self.backup.restore(node, exits=1), "SignatureDoesNotMatch.*backup-login-file")
        login.write_text(Minio.LOGIN + "\r\n")
        self.assertIn("show: 2 of 20 sold", self.backup.verify())
        self.backup.restore(node)
        self.assert_sells_on(node.start(), 2)


if __name__ == "__main__":
    main()
