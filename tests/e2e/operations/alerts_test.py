"""Causes each kind of trouble on real nodes, sees its alert arrive and resolve, and then buys a seat.
`Drill` takes minutes, and runs only under `tools/check --all`."""
import base64
import hmac
import http.server
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import threading

from cluster import Cluster
from findings_test import self_signed
from harness import PROGRAMS, Case, Customer, definition, free_port, main, wait_for
from hosted_provider import STRIPE_KEY, HostedProvider
from payment_accounts_test import begin_payment, buy_by_redirect
from readers import SECRET, MailSink, Receiver

PATIENCE = 120
NEVER_CAPTURED = "4000000000000184"


class Pager(http.server.ThreadingHTTPServer):
    """Takes signed notifications while `status` is 204, and counts heartbeats."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def log_message(self, *_):
            pass

        def reply(self, status):
            self.send_response(status)
            self.send_header("Content-Length", "0")
            self.end_headers()

        def do_GET(self):
            self.server.heartbeats += 1
            self.reply(204)

        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"]))
            signed = f"{self.headers['webhook-id']}.{self.headers['webhook-timestamp']}.".encode() + body
            signature = base64.b64encode(hmac.digest(base64.b64decode(SECRET.removeprefix("whsec_")), signed, "sha256")).decode()
            status = self.server.status if self.headers["webhook-signature"] == "v1," + signature else 401
            if status == 204:
                told = json.loads(body)
                self.server.alerts += [{**alert, "sender": told["node"]} for alert in told["alerts"]]
            self.reply(status)

    def __init__(self, folder):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.alerts, self.heartbeats, self.status = [], 0, 204
        self.url = f"http://127.0.0.1:{self.server_address[1]}"
        self.secret_file = folder / "alerts.secret"
        self.secret_file.write_text(SECRET + "\n")
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def flags(self):
        return "--alert-webhook", self.url + "/hook/s3cret", "--alert-webhook-secret-file", self.secret_file, "--alert-after", "2s"

    def end(self):
        self.shutdown()
        self.server_close()


class AlertCase(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = HostedProvider.start_for(cls)
        cls.pager = Pager(cls.folder)
        cls.programs.append(cls.pager)

    @classmethod
    def start_cluster(cls, *options, with_accounts=False):
        cls.cluster = Cluster(cls.make_folder("cluster"), cls.provider, options=(*cls.pager.flags(), *options))
        cls.programs += cls.cluster.nodes
        if with_accounts:
            cls.provider.attach(*cls.cluster.nodes)
        cls.cluster.start()
        cls.node = cls.cluster[1]

    def setUp(self):
        self.pager.alerts.clear()
        self.provider.behave()

    def received(self, code, state, **fields):
        return [a for a in self.pager.alerts if a.items() >= {"code": code, "state": state, **fields}.items()]

    def await_alert(self, code, state="FIRING", **fields):
        def summary():
            return f"{code} {state} {fields}; came: {[(a['code'], a['state'], a.get('node'), a['sender']) for a in self.pager.alerts]}"
        return wait_for(lambda: self.received(code, state, **fields), PATIENCE, summary, 0.1)[0]

    def await_resolved(self, *alerts):
        for alert in alerts:
            self.await_alert(alert["code"], "RESOLVED", key=alert["key"])

    def firing(self, node):
        return {a["code"] for a in node.admin("GET", "/alerts")["alerts"] if a["state"] == "FIRING"}

    def assert_recovers(self, event):
        wait_for(lambda: not self.firing(self.node), PATIENCE, lambda: f"no alert fires: {self.firing(self.node)}", 0.2)
        self.node.put_event(definition(event))
        Customer(self.node, event).enter().buy("A-1-1")


class InACluster(AlertCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.start_cluster()

    def test_a_node_and_then_the_majority_is_lost(self):
        first, second, third = self.cluster.nodes
        first.kill()
        missing = self.await_alert("NODE_UNREACHABLE", node="n1")
        self.assertEqual((missing["sender"], missing["title"]["ko"]), ("n2", "노드가 응답하지 않습니다"))
        self.assertEqual(missing["runbook"], f"http://{second.host}:{second.port}/admin/runbook#node_unreachable")

        second.kill()
        leaderless = self.await_alert("PARTITION_LEADERLESS", subject="partition 0", sender="n3")
        self.assertEqual(leaderless["severity"], "CRITICAL")
        self.assertIn("CRITICAL PARTITION_LEADERLESS: A partition has no leader", third.ctl("alerts").stdout)
        self.assertEqual(third.ctl("alerts", "test").returncode, 0)
        self.assertEqual(json.loads(third.ctl("--json", "log-level", "info").stdout)["unreached"], ["n1", "n2"])

        first.start(wait=False)
        second.start()
        first.wait_ready()
        self.await_resolved(missing, leaderless)
        self.assert_recovers("back")
        self.assertIn("RESOLVED NODE_UNREACHABLE", third.ctl("alerts", "--all").stdout)


class OnOneNode(AlertCase):
    def test_mail_in_korean_reports_a_broken_webhook_and_an_alert_resolves_after_a_restart(self):
        sink = MailSink()
        self.programs.append(sink)
        self.pager.status = 500
        self.addCleanup(setattr, self.pager, "status", 204)
        node = self.node = self.make_node(
            *self.pager.flags(), "--alert-mail-server", sink.url, "--alert-mail-from", "sluice@shop.example", "--alert-mail-to", "ops@shop.example",
            "--alert-language", "ko", "--alert-queue-stall", "1s", "--alert-heartbeat", self.pager.url, "--alert-heartbeat-every", "1s",
            provider=self.provider).start()
        node.put_event(definition("slow", admission={"maxActiveUsers": 1}))
        Customer(node, "slow").enter()
        Customer(node, "slow").join()

        def await_mail(text):
            return wait_for(lambda: next((m for m in sink.mail if text in m.get_content()), None), PATIENCE, text, 0.1)
        mail = await_mail("--max-active")
        self.assertEqual((mail["To"], mail["Subject"]), ("ops@shop.example", "Sluice: [경고] 대기열이 움직이지 않습니다 (event slow)"))
        await_mail("경보를 전달할 수 없습니다 (destination webhook-1)")
        tested = node.ctl("alerts", "test")
        self.assertEqual(tested.returncode, 1)
        self.assertRegex(tested.stdout, r"webhook-1 .* answered 500\nmail-2 .* delivered")
        self.assertNotIn("s3cret", json.dumps(node.admin("GET", "/alerts")) + node.log_text())
        self.assertGreater(self.pager.heartbeats, 0)

        self.pager.status = 204
        stalled = self.await_alert("QUEUE_STALLED")
        wait_for(lambda: node.admin("GET", "/alerts")["destinations"][0]["delivered"] and
                 '"firing":false' not in (node.data / "alerts.json").read_text(), PATIENCE, "the delivery is stored", 0.1)
        node.set_admission("slow", maxActiveUsers=2)
        node.kill()
        node.start()
        self.await_resolved(stalled)
        self.assert_recovers("moving")

    def test_a_standard_webhooks_library_accepts_the_test_alert(self):
        receiver = Receiver()
        self.programs.append(receiver)
        node = self.make_node("--alert-webhook", f"http://127.0.0.1:{receiver.port}/alerts", "--alert-webhook-secret-file", self.pager.secret_file,
                              name="signed", provider=self.provider).start()
        self.assertEqual(node.ctl("alerts", "test").returncode, 0)
        self.assertEqual([(told["type"], told["alerts"][0]["code"]) for told in receiver.taken("alerts")], [("alerts.firing", "TEST")])

    def test_mistakes_in_the_configuration_name_their_fix(self):
        file = self.folder / "wrong.toml"
        hook = f'alert-webhook = "{self.pager.url}/s3cret"\n'
        for text, complaint in ((hook, "needs --alert-webhook-secret-file"),
                                (hook + f'alert-webhook-secret-file = "{self.provider.secret_files["stripe"]}"', "must contain whsec_"),
                                ('alert-webhook = "ops.example/s3cret"', "must be a URL"),
                                ('alert-mail-to = "ops@shop.example"', "--alert-mail-server"),
                                ('alert-after = "20"', "--alert-after"), ('backup-every = "0s"', "--backup-every"),
                                ('backup-recipient = "AGE-SECRET-KEY-1s3cret"', "age-keygen -y")):
            with self.subTest(text):
                file.write_text(text)
                done = subprocess.run([PROGRAMS / "sluiced", "--config", file, "--data", self.folder / "unused", "--listen", "127.0.0.1:0"],
                                      capture_output=True, text=True, timeout=30)
                self.assertNotEqual(done.returncode, 0)
                self.assertIn(complaint, done.stderr)
                self.assertNotIn("s3cret", done.stderr)


class Drill(AlertCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.start_cluster("--reconcile-every", "1s", "--alert-queue-stall", "2s", "--webhook-allow", "127.0.0.1",
                          with_accounts=True)

    def restart(self, node, *extra):
        node.stop()
        node.extra = list(extra)
        node.start()

    def test_backup_overdue(self):
        obstacle = self.folder / "backups"
        obstacle.write_text("a file where the folder should be")
        self.restart(self.cluster[3], "--backup-every", "5s", "--backups", obstacle)
        overdue = self.await_alert("BACKUP_OVERDUE", node="n3")
        self.assertIn(str(obstacle), overdue["detail"])
        wait_for(lambda: "BACKUP_OVERDUE" in self.firing(self.node), PATIENCE, "another node shows it", 0.2)
        obstacle.unlink()
        self.await_resolved(overdue)
        self.restart(self.cluster[3])
        self.assert_recovers("backed-up")

    def test_certificate_expiring(self):
        bundle = self.cluster.certificates / "ca.crt"
        original = bundle.read_text()
        bundle.write_text(original + self_signed("Old CA", 2, self.folder / "old-ca.key"))
        alerts = [self.await_alert("CERTIFICATE_EXPIRING", node=node.title) for node in self.cluster.nodes]
        bundle.write_text(original)
        self.await_resolved(*alerts)
        self.assert_recovers("renewed")

    def test_disk_low(self):
        node = self.make_node(*self.pager.flags(), name="small", provider=self.provider)
        node.data.mkdir()
        # A small disk in a mount namespace of the node's own.
        node.prefix = ["unshare", "--map-root-user", "--mount", "sh", "-c", 'mount -t tmpfs -o size=256m tmpfs "$0" && exec "$@"', str(node.data)]
        node.start(wait=False)
        wait_for(lambda: not node.running or node.is_ready(), PATIENCE, node.log_text)
        if not node.running and node.log_text().startswith(("unshare:", "mount:")):
            self.skipTest(f"needs a mount namespace: {node.log_text()}")
        node.data = pathlib.Path(f"/proc/{node.process.pid}/root{node.data}")
        node.wait_ready()
        balloon = node.data / "balloon"
        with open(balloon, "wb") as file:
            os.posix_fallocate(file.fileno(), 0, shutil.disk_usage(node.data).free - 20 * 2**20)
        low = self.await_alert("DISK_LOW")
        balloon.unlink()
        self.await_resolved(low)
        self.node = node
        self.assert_recovers("roomy")
        node.kill()

    def test_key_refused(self):
        self.cluster.put_event(definition("keyed", payment="stripe"))
        buyer = Customer(self.node, "keyed").enter()
        hold = buyer.hold("A-1-1")
        self.provider.habits(revokedKey=STRIPE_KEY)
        begin_payment(buyer, hold)
        refused = self.await_alert("PAYMENT_KEY_REFUSED", subject="account stripe")
        self.provider.secret_files["stripe"].write_text("sk_test_rotated\n")
        for node in self.cluster.nodes:
            node.process.send_signal(signal.SIGHUP)
        self.await_resolved(refused)
        self.assert_recovers("rotated")
        buy_by_redirect(self.provider, buyer, hold)

    def test_mismatch(self):
        self.cluster.put_event(definition("odd"))
        booking = Customer(self.node, "odd").enter().buy("A-1-1")["reservationId"]
        self.provider.client().post(f"/v1/payments/{booking}/refund", {"amount": 5000, "currency": "EUR"}, key="behind-its-back")
        mismatch = self.await_alert("SALE_INCONSISTENT", subject="event odd")
        found = ",".join(m["id"] for m in self.node.act("odd", "reconcile")["mismatches"])
        self.assertEqual(self.node.ctl("reconcile", "odd", "--accept", found, "--reason", "goodwill").returncode, 0)
        self.await_resolved(mismatch)
        self.assert_recovers("even")

    def test_money_owed(self):
        self.cluster.put_event(definition("owed", payment="stripe"))
        buyer = Customer(self.node, "owed").enter()
        booking = buy_by_redirect(self.provider, buyer, buyer.hold("A-1-1"))
        self.provider.habits(refunds="refuse")
        self.node.ctl("refund", "create", booking, "--reason", "ill", "--yes", "--wait", "60")
        owed = self.await_alert("MONEY_OWED", subject="event owed")
        self.provider.behave()
        self.assertEqual(self.node.ctl("refund", "retry", booking + "-1", "--reason", "new card", "--yes", "--wait", "60").returncode, 0)
        self.await_resolved(owed)
        self.assert_recovers("repaid")

    def test_notices_late(self):
        self.cluster.put_event(definition("told", notices="en"))
        self.node.admin("POST", "/webhooks", {"name": "sms", "url": f"http://127.0.0.1:{free_port()}/", "secret": SECRET, "types": ["notice"],
                                              "events": ["told"]})
        Customer(self.node, "told").enter().buy("A-1-1")
        late = self.await_alert("NOTICES_LATE", subject="webhook sms")
        receiver = Receiver()
        self.programs.append(receiver)
        self.assertEqual(self.node.ctl("webhook", "set", "sms", f"http://127.0.0.1:{receiver.port}/sms").returncode, 0)
        self.await_resolved(late)
        self.assertTrue(receiver.taken("sms"))
        self.assert_recovers("timely")

    def test_payment_stuck(self):
        self.cluster.put_event(definition("stuck", paymentWindowSeconds=10))
        buyer = Customer(self.node, "stuck").enter()
        buyer.pay(buyer.hold("A-1-1"), NEVER_CAPTURED)
        stuck = self.await_alert("PAYMENTS_UNRESOLVED", subject="event stuck")
        self.provider.control(cards={NEVER_CAPTURED: "approve"})
        self.await_resolved(stuck)
        self.assert_recovers("freed")

    def test_provider_unreachable(self):
        self.cluster.put_event(definition("away"))
        buyer = Customer(self.node, "away").enter()
        hold = buyer.hold("A-1-1")
        self.provider.kill()
        buyer.pay(hold)
        away = self.await_alert("PROVIDER_UNREACHABLE")
        self.provider.start()
        self.await_resolved(away)
        self.assert_recovers("reachable")

    def test_queue_stalled_is_sent_once(self):
        self.cluster.put_event(definition("slow", admission={"maxActiveUsers": 1}))
        Customer(self.node, "slow").enter()
        Customer(self.node, "slow").join()
        stalled = self.await_alert("QUEUE_STALLED", sender="n1")

        def third_has_had_its_turn():
            alert = next(a for a in self.cluster[3].admin("GET", "/alerts")["alerts"] if a["code"] == "QUEUE_STALLED")
            return int(re.search(r"for (\d+) seconds", alert["message"])[1]) > 30
        wait_for(third_has_had_its_turn, PATIENCE, "the other nodes' waits have passed", 0.5)
        self.assertEqual(len(self.received("QUEUE_STALLED", "FIRING")), 1)
        self.node.set_admission("slow", maxActiveUsers=2)
        self.await_resolved(stalled)
        self.assert_recovers("moving")


if __name__ == "__main__":
    main()
