"""Everyday mishaps of a continuous backup. Each test carries out the fix that the message advises."""
import pathlib
import re
import shutil
import tempfile
import time

from backups import Destination, await_copied, destroy, make_key, now_text, use_destination
from continuous_backup_test import BackupCase, findings
from harness import Customer, definition, main, wait_for
from memory_bucket import MemoryBucket


def state(node):
    return node.admin("GET", "/backups")["continuous"]


def cluster_of(node):
    return node.admin("GET", "/cluster")["clusterId"]


class AdviceCase(BackupCase):
    def ctl(self, node, *words):
        done = node.ctl(*words)
        self.assertEqual(done.returncode, 0, done)
        return done.stdout

    def cash(self, node, items, *more):
        booked = self.ctl(node, "--json", "reservation", "create", "show", "--items", items, "--payment", "cash", "--yes", *more)
        return re.search(r'"reservationId":"(\w+)"', booked)[1]

    def elsewhere(self):
        return pathlib.Path(tempfile.mkdtemp(dir=self.backup.key.parent))

    def await_finding(self, node, code, detail):
        """None: it is gone."""
        def has_come():
            found = findings(node).get(code)
            return found is None if detail is None else found and detail in found.get("detail", "")
        wait_for(has_come, 90, lambda: findings(node), 0.3)


class Green(AdviceCase):
    def test_a_backup_that_is_moved_off_the_data_disk_heals_its_gap(self):
        node = self.selling_node()
        self.await_finding(node, "BACKUP_ON_DATA_DISK", "")
        disk = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(dir="/dev/shm")))
        node.stop()
        self.backup.location = shutil.copytree(self.backup.location, disk / "backup")
        self.buy(node.start(), "A-1-1")
        first = state(node)["restorableFrom"]
        node.stop()
        self.buy(use_destination(node, self.backup.location).start(), "A-1-2")
        self.assertIn("show: 2 of 20 sold", self.backup.verify())
        self.assertGreater(state(node)["restorableFrom"], first)
        self.assertRegex(self.backup.verify("--until", state(node)["restorableFrom"]), "show: [12] of 20 sold")
        self.assertNotIn("BACKUP_ON_DATA_DISK", findings(node))
        node.stop()

    def test_a_file_that_was_cut_short_is_replaced(self):
        node = self.selling_node()
        for seat, pattern in enumerate(("base-*", "log-*"), 1):
            self.buy(node, f"A-1-{seat}")
            node.stop()
            file = self.backup.files(pattern)[-1]
            file.write_bytes(file.read_bytes()[:-1])
            await_copied(node.start())
            self.assertIn(f"show: {seat} of 20 sold", self.backup.verify())

    def test_each_key_must_be_verified_and_a_wrong_one_counts_as_a_failure(self):
        spare, wrong = self.elsewhere() / "key", self.elsewhere() / "key"
        make_key(wrong)
        node = self.selling_node("--backup-recipient", recipient := make_key(spare))
        self.backup.verify()
        self.await_finding(node, "BACKUP_UNVERIFIED", recipient)
        self.backup.verify(key=wrong, exits=1)
        self.await_finding(node, "BACKUP_UNVERIFIED", "cannot be decrypted")
        self.backup.verify(key=spare)
        self.await_finding(node, "BACKUP_UNVERIFIED", None)
        self.assertEqual(len(self.backup.files("*.base-*")), 1)


class Owners(AdviceCase):
    def with_clone(self):
        node, clone = self.selling_node(), self.node("clone")
        node.stop()
        shutil.copytree(node.data, clone.data)
        return node, clone

    def begin_again(self, node):
        folder = pathlib.Path(re.findall(r"move all that is in (\S+)", node.log_text())[-1])
        folder.rename(self.elsewhere() / folder.name)
        folder.mkdir()

    def test_a_clone_that_has_run_meanwhile_costs_no_data(self):
        node, clone = self.with_clone()
        self.cash(clone.start(), "A-1-1,A-1-2")
        clone.stop()
        self.assert_refuses_to_start(node, "a copy of it has run")
        self.begin_again(node)
        self.buy(node.start(), "A-1-1")
        self.assertIn("show: 1 of 20 sold", self.backup.verify())

    def test_a_drill_does_not_stop_production(self):
        node, drill = self.selling_node(), self.node("drill")
        node.stop()
        files = self.backup.files()
        self.backup.restore(drill)
        self.assertEqual(self.backup.files(), files)
        self.buy(node.start(), "A-1-1")
        node.stop()
        self.assert_refuses_to_start(drill, "has changed since")
        await_copied(use_destination(drill, self.elsewhere()).start())
        self.buy(node.start(), "A-1-2")

    def test_a_takeover_by_mistake_is_undone(self):
        node, drill = self.selling_node(), self.node("drill")
        node.stop()
        self.backup.restore(drill)
        self.assert_refuses_to_start(use_destination(drill, self.backup.location / "absent"), "must reach backup-destination")
        await_copied(use_destination(drill, self.backup.location).start())
        self.assert_refuses_to_start(node, "If the new cluster is a mistake")
        moved = cluster_of(drill), re.findall(r"the file (\S+)", node.log_text())[-1]
        drill.stop()
        for name in moved:
            shutil.move(self.backup.location / name, self.elsewhere())
        self.buy(node.start(), "A-1-1")
        self.assert_refuses_to_start(drill, "has changed since")
        self.assertIn("show: 1 of 20 sold", self.backup.verify())

    def test_an_empty_disk_and_a_snapshot_wait_until_production_has_stopped(self):
        node = self.selling_node()
        self.assert_refuses_to_start(self.node("empty"), "another cluster was found writing")
        snapshot, first = re.search(r"(?m)^folder +(\S+)", self.ctl(node, "backup", "create"))[1], cluster_of(node)

        def restored(name):
            copy = self.node(name)
            self.backup.run("sluiced", "--data", copy.data, "--listen", "127.0.0.1:0", "--restore", snapshot, "--exit-after-restore", exits=0, key=None)
            return copy
        self.assert_refuses_to_start(drill := restored("drill"), "another cluster was found writing")
        self.buy(node, "A-1-1")
        node.stop()
        self.assert_refuses_to_start(drill, "repeat the restore")
        await_copied(restored("new").start())
        self.assert_refuses_to_start(node, "cluster was restored")
        self.assertIn("show: 0 of 20 sold", self.backup.verify())
        self.backup.location /= first
        self.assertIn("show: 1 of 20 sold", self.backup.verify())


class Evidence(AdviceCase):
    def test_until_repeats_the_reissue_of_a_booking_that_was_assigned_later(self):
        old, rebuilt, new = self.selling_node(tickets=True), self.node("rebuilt"), self.node("new")
        unsold = now_text()
        await_copied(old)
        self.buy(old, "A-1-1")
        booking = old.admin("GET", "/events/show/reservations")["reservations"][0]["reservationId"]
        old.stop()
        self.backup.restore(rebuilt, "--until", unsold)
        self.ctl(rebuilt.start(), "reconcile", "show", "--repair", "--yes")
        stolen = rebuilt.admin("GET", f"/reservations/{booking}/tickets")["tickets"][0]["qr"]
        await_copied(rebuilt)
        unassigned = now_text()
        await_copied(rebuilt)
        self.ctl(rebuilt, "reservation", "assign", booking, "--user", "ann", "--reason", "she called")
        self.ctl(rebuilt, "tickets", "reissue", booking, "--yes")
        rebuilt.stop()
        self.backup.restore(new, "--until", unassigned)
        self.assertIn("TICKET_REISSUED", new.start().ctl("checkin", "scan", "show", stolen).stderr)

    def test_until_lists_later_changes_and_keeps_their_seats_and_revocations(self):
        old, new = self.selling_node(tickets=True, area=3), self.node("new")
        robbed = self.cash(old, "A-1-1")

        def code():
            return next(ticket["qr"] for ticket in old.admin("GET", f"/reservations/{robbed}/tickets")["tickets"] if "qr" in ticket)
        stolen = code()
        await_copied(old)
        before = now_text()
        await_copied(old)
        self.ctl(old, "tickets", "reissue", robbed, "--yes")
        replaced, later = code(), self.cash(old, "A-2-7,floor:2", "--user", "ann")
        self.cash(old, "A-2-8")
        self.ctl(old, "edge", "block", "user:tout")
        self.ctl(old, "event", "delete", "show", "--force", "--yes")
        old.stop()

        self.assertIn(f"show reservation.confirmed {later} A-2-7,floor:2, ", verified := self.backup.verify("--until", before))
        self.assertIn("cash, user ann", verified)
        listed = pathlib.Path(re.search(r"(\S+) lists them", self.backup.restore(new, "--until", before))[1]).read_text()
        self.assertRegex(listed, f"(?s)reissued {robbed}.*{later}.*client blocked.*event removed show")
        self.assertNotRegex(listed, r"\b(ann|tout)\b")
        self.assertIn("user:tout", self.ctl(new.start(), "edge", "blocked"))
        self.assertIn("TICKET_REISSUED", new.ctl("checkin", "scan", "show", stolen).stderr)
        self.ctl(new, "checkin", "scan", "show", replaced)
        self.ctl(new, "reconcile", "show", "--repair", "--yes")
        buyer = Customer(new, "show").enter()
        self.assertEqual([buyer.try_hold(items).status for items in ({"seats": ["A-2-8"]}, {"area": "floor", "quantity": 2})], [409, 409])
        self.cash(new, "A-2-7,floor:2", "--off-sale", "--reason", "restore")
        self.ctl(new, "seats", "release", "show", "A-2-7", "A-2-8")
        buyer.buy("A-2-8")
        self.assertEqual(self.assert_adds_up(new, "show")["confirmed"], 5)

    def test_an_event_that_was_created_later_waits_for_its_box_office_bookings(self):
        old, new = self.selling_node(), self.node("new")
        await_copied(old)
        before = now_text()
        await_copied(old)
        gala = definition("gala", price=0, tickets=True)
        sale = ("reservation", "create", "gala", "--items", "A-1-1", "--payment", "cash", "--idempotency-key", "till-1", "--yes")
        old.put_event(gala)
        self.ctl(old, *sale)
        booking = old.admin("GET", "/events/gala/reservations")["reservations"][0]["reservationId"]
        ticket = old.admin("GET", f"/reservations/{booking}/tickets")["tickets"][0]
        old.stop()
        self.backup.restore(new, "--until", before)
        new.start().put_event(gala)
        buyer = Customer(new, "gala").enter()
        self.assertEqual(buyer.try_hold({"seats": ["A-1-1"]}).json["code"], "SALE_STOPPED")
        self.assertIn(booking, self.ctl(new, *sale, "--after-restore"))
        self.ctl(new, "reconcile", "gala", "--repair", "--yes")
        self.ctl(new, "checkin", "scan", "gala", ticket["qr"])
        self.assertIn("ALREADY_CHECKED_IN", new.ctl("checkin", "scan", "gala", ticket["code"]).stderr)
        buyer.hold("A-1-2")
        self.assertEqual(self.assert_adds_up(new, "gala")["confirmed"], 1)

    def test_a_repeated_move_to_such_an_event_still_needs_its_original_payment(self):
        old, new = self.selling_node(), self.node("new")
        booking = self.cash(old, "A-1-1")
        await_copied(old)
        before = now_text()
        await_copied(old)
        move = "reservation", "create", "gala", "--items", "A-1-1", "--replaces", booking, "--idempotency-key", "till-1", "--yes"
        old.put_event(definition("gala"))
        self.ctl(old, *move)
        old.stop()
        self.backup.restore(new, "--until", before)
        new.start().put_event(definition("gala"))
        self.ctl(new, *move, "--after-restore")
        self.assertIn("moved", self.ctl(new, "report", "open", "show"))

    def test_a_seat_that_was_refunded_and_resold_for_cash_waits_for_its_buyer(self):
        old, new = self.selling_node(), self.node("new")
        self.buy(old, "A-1-1")
        before, (paid,) = now_text(), self.provider.payments()
        await_copied(old)
        self.ctl(old, "refund", "create", paid, "--seat", "A-1-1", "--reason", "ill", "--yes")
        wait_for(lambda: self.provider.payments()[paid]["refunded"], 30, "the refund")
        self.cash(old, "A-1-1")
        old.stop()
        self.backup.restore(new, "--until", before)
        self.ctl(new.start(), "reconcile", "show", "--repair", "--yes")
        self.assertEqual(Customer(new, "show").enter().try_hold({"seats": ["A-1-1"]}).status, 409)
        self.cash(new, "A-1-1", "--after-restore", "--off-sale", "--reason", "restore")

    def test_a_late_payment_keeps_all_sales_waiting(self):
        node = self.selling_node()
        node.put_event(definition("free", price=0))
        await_copied(node)
        self.backup.location.rename(away := self.elsewhere() / "backup")
        time.sleep(17)
        Customer(node, "show").enter().buy("A-1-1")
        destroy(node)
        away.rename(self.backup.location)
        self.backup.restore(node)
        node.start()
        for event in "show", "free":
            wait_for(lambda: "deletions of keys" in node.ctl("reconcile", event).stdout, 60, node.log_text, 0.3)
            self.ctl(node, "reconcile", event, "--repair", "--yes")
        self.assertEqual(node.log_text().count("restore.behind"), 1)
        self.assert_sells_on(node, 1)


class Buckets(AdviceCase):
    def make_destination(self, folder):
        self.bucket = MemoryBucket()
        self.addCleanup(self.bucket.end)
        return Destination(folder, self.bucket.url, "first:secret")

    def test_one_refused_kind_of_request_stops_no_other(self):
        node = self.selling_node("--backup-retention", "4s")
        for seat, refused in enumerate(("DELETE", "LIST", "GET"), 1):
            self.bucket.refuse = lambda kind: kind == refused and (403, "AccessDenied")
            self.await_finding(node, "BACKUP_MAINTENANCE_FAILING", {"GET": "cannot read"}.get(refused, f"cannot {refused.lower()}"))
            base = state(node)["baseBackupAt"]
            self.buy(node, f"A-1-{seat}")
            wait_for(lambda: state(node)["baseBackupAt"] > base, 60, "another base backup", 0.3)
        full = len(self.bucket.objects)
        self.bucket.refuse = lambda kind: kind == "PUT" and len(self.bucket.objects) >= full and (507, "InsufficientStorage")
        self.buy(node, "A-1-4")
        self.await_finding(node, "BACKUP_MAINTENANCE_FAILING", None)

    def test_a_new_secret_needs_no_restart_and_a_restore_outlasts_throttling(self):
        node = self.selling_node()
        self.bucket.access_key = "second"
        Customer(node, "show").enter().buy("A-1-1")
        wait_for(lambda: "backup-login-file" in str(state(node)["failures"]), 30, "the advice", 0.2)
        self.backup.access[1].write_text("second:secret")
        await_copied(node)
        node.stop()
        refusals = [(429, "TooManyRequests"), (408, ""), (400, "RequestTimeout"), (503, "SlowDown")]
        self.bucket.refuse = lambda kind: refusals and refusals.pop()
        self.assertIn("show: 1 of 20 sold", self.backup.verify())


if __name__ == "__main__":
    main()
