"""Live and test clusters as an operator meets them: refusals, the restore's purpose, and mail that waited for a server."""
import subprocess
import zipfile

from harness import LIVE, PROGRAMS, Case, Customer, definition, main, wait_for
from readers import MailSink

SHOW = """\
id: show
name: Show
startsAt: 2031-05-01T20:00
timeZone: Europe/Berlin
categories: [{id: seat, price: 120.00}]
areas: [{id: floor, category: seat, capacity: 9}]
contact: required
"""
SAFE = ("--backup-destination", "none", "--trusted-proxy", "127.0.0.1", "--public-url", "https://tickets.example", "--payment-mode", "live")
FIXES = ("backup-destination", "trusted-proxy", "payment-mode", "webhook add", "public-url")


class Modes(Case):
    def setUp(self):
        self.sink = MailSink()
        self.programs.append(self.sink)
        self.file = self.folder / "show.yaml"
        self.file.write_text(SHOW)

    def node(self, name, *options):
        return self.make_node("--webhook-allow", "127.0.0.1", *options, name=name)

    def add_mail_server(self, node):
        node.admin("POST", "/webhooks", {"name": "mail", "url": self.sink.url, "sender": "box@tickets.example"})

    def book(self, node, seat, email):
        buyer = Customer(node, "show").enter()
        self.assertEqual(buyer.try_pay(buyer.hold(seat), {"method": "free", "email": email}).status, 202)

    def test_a_live_cluster_names_every_fix_and_a_test_cluster_the_same(self):
        live = self.node("live").start(env=LIVE)
        refused = live.ctl("event", "apply", "-f", self.file)
        test = self.node("test", "--test").start(env=LIVE)
        checked = test.ctl("event", "check", "-f", self.file)
        self.assertEqual((refused.returncode, checked.returncode), (1, 0), (refused, checked))
        self.assertEqual(live.ctl("event", "check", "-f", self.file).returncode, 1)
        self.assertEqual([b'class="banner test"' in node.client().get("/admin").body for node in (live, test)], [False, True])
        for fix in FIXES:
            self.assertIn(fix, refused.stderr)
            self.assertIn(fix, checked.stdout + checked.stderr)
        live.stop()
        live.options += SAFE
        self.add_mail_server(live.start(env=LIVE))
        self.assertEqual(live.ctl("event", "apply", "-f", self.file).returncode, 0)
        self.assertIn("would get no mail", live.ctl("webhook", "delete", "mail", "--yes").stderr)

        live.stop()
        live.options = ()
        live.start(env=LIVE)
        wait_for(lambda: "SALE_UNSAFE" in [f["code"] for f in live.admin("GET", "/cluster")["findings"]], 40, "the alert", 0.2)
        Customer(live, "show").enter().hold_area("floor", 1)

    def test_a_backup_must_work_and_links_need_tls(self):
        store = self.folder / "store"
        store.write_text("a file, where the backup needs a folder")
        subprocess.run(["age-keygen", "-o", self.folder / "age.key"], check=True, capture_output=True)
        recipient = subprocess.check_output(["age-keygen", "-y", self.folder / "age.key"], text=True).strip()
        node = self.node("failing", "--backup-destination", store / "backups", "--backup-recipient", recipient, "--trusted-proxy", "127.0.0.1",
                         "--public-url", "http://tickets.example", "--payment-mode", "live").start(env=LIVE)
        wait_for(lambda: "does not work" in node.ctl("event", "apply", "-f", self.file).stderr, 30, "the backup is refused", 0.3)
        self.assertIn("needs an HTTPS address", node.ctl("event", "apply", "-f", self.file).stderr)

    def test_a_saved_report_of_a_test_cluster_says_so(self):
        node = self.node("reports").start()
        node.put_event(definition("show"))
        for name in ("sales.csv", "sales.xlsx"):
            self.assertIn("test cluster", node.ctl("report", "sales", "show", "-o", self.folder / name).stderr)
        self.assertIn(b'name="TEST sales"', zipfile.ZipFile(self.folder / "sales.xlsx").read("xl/workbook.xml"))

    def test_a_mail_server_with_unsent_mail_is_not_deleted(self):
        node = self.node("unsent", *SAFE).start(env=LIVE)
        self.add_mail_server(node)
        node.put_event(definition("show", price=0, identity="anonymous", contact="required"))
        node.admin("POST", "/webhooks/mail/actions/pause")
        self.book(node, "A-1-1", "ann@example.org")
        node.admin("POST", "/webhooks", {"name": "second", "url": self.sink.url, "sender": "box@tickets.example"})
        wait_for(lambda: node.admin("GET", "/webhooks")["webhooks"][0]["lagMs"] > 10_000, 30, "the mail has waited", 0.5)
        self.assertIn("unsent mail", node.ctl("webhook", "delete", "mail", "--yes").stderr)

    def test_the_mode_cannot_be_changed(self):
        live, test = self.node("stays-live").start(env=LIVE), self.node("stays-test").start()
        for node, more in ((live, ("--test",)), (test, SAFE)):
            node.stop()
            node.options += more
            self.assertEqual(node.start(wait=False, env=LIVE).process.wait(30), 1)
        self.assertIn("this is a test cluster", test.log_text())

    def test_a_restore_of_a_live_cluster_must_say_what_it_is_for(self):
        original = self.node("original", *SAFE).start(env=LIVE)
        self.add_mail_server(original)
        original.admin("POST", "/backups", {})
        backup = next((original.data / "backups").iterdir())

        def restore(node, *purpose):
            return subprocess.run([PROGRAMS / "sluiced", "--data", node.data, "--listen", "127.0.0.1:0", "--restore", backup, *purpose,
                                   "--exit-after-restore"], env=LIVE, capture_output=True, text=True, timeout=60)
        clone, successor = self.node("clone", "--payment-mode", "test"), self.node("successor", *SAFE)
        self.assertRegex(restore(clone).stderr, "--clone.*--take-over|--take-over.*--clone")
        refused = subprocess.run([PROGRAMS / "sluiced", "--data", clone.data, "--listen", "127.0.0.1:0", "--restore", backup, "--clone", *SAFE],
                                 env=LIVE, capture_output=True, text=True, timeout=60)
        self.assertIn("payment accounts for tests", refused.stderr)  # before it fills the folder
        for node, purpose, mode, webhooks in ((clone, "--clone", "test", 0), (successor, "--take-over", "live", 1)):
            self.assertEqual(restore(node, purpose).returncode, 0)
            self.assertRegex(node.start(env=LIVE).admin("GET", "/cluster")["clusterId"], f"^sluice-{mode}-")
            wait_for(lambda: len(node.admin("GET", "/webhooks")["webhooks"]) == webhooks, 20, f"{webhooks} webhooks")

    def test_promised_mail_goes_out_once_and_when_a_server_exists(self):
        node = self.node("mail", "--public-url", "https://tickets.example").start()
        node.put_event(definition("show", price=0, identity="anonymous", tickets=True, contact="required"))
        for seat, email in (("A-1-1", "ann@example.org"), ("A-1-2", "bob@example.org")):
            self.book(node, seat, email)
            wait_for(lambda: node.client().get("/api/v1/events/show").json.get("mailUnavailable"), 20, "pages promise no mail")
            self.add_mail_server(node)
            wait_for(lambda: self.sink.mail and self.sink.mail[-1]["To"] == email, 30, "the mail")
            wait_for(lambda: node.admin("GET", "/webhooks")["webhooks"][0]["lagMs"] == 0, 30, "the webhook has stored its offset", 0.2)
            node.admin("DELETE", "/webhooks/mail")
        self.assertEqual([mail["To"] for mail in self.sink.mail], ["ann@example.org", "bob@example.org"])


if __name__ == "__main__":
    main()
