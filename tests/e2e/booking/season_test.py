"""Many events on one node, with sluicectl: paging their list, filtering their metrics, and exporting and deleting finished ones."""
import datetime
import hashlib
import http.server
import json
import re
import stat
import subprocess
import threading

from harness import Case, Customer, definition, main, wait_for
from hosted_provider import HostedProvider
from programs import PROGRAMS
from readers import facts

PAST = {"startsAt": f"{datetime.date.today() - datetime.timedelta(days=1)}T10:00", "sale": {"closesAt": "never"}}


class FailingProxy(http.server.HTTPServer):
    """Passes GET requests to the node, but answers those for its refunds itself."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            status, body, fields = self.server.status, self.server.body, {}
            if "/refunds" not in self.path:
                answer = self.server.node.client(self.server.node.key).get(self.path)
                status, body, fields = answer.status, answer.body, answer.headers
            self.send_response(status)
            for name, value in fields.items():
                if name.lower().startswith("feed-"):
                    self.send_header(name, value)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    def __init__(self, node):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.node, self.status, self.body = node, 502, b""
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Season(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = HostedProvider.start_for(cls)
        cls.node = cls.make_node(provider=cls.provider)
        cls.provider.attach(cls.node)
        cls.node.start()

    def ctl(self, *arguments, expect=0):
        done = self.node.ctl(*map(str, arguments))
        self.assertEqual(done.returncode, expect, done)
        return done.stdout + done.stderr

    def refund(self, reservation, *arguments, expect=0):
        self.ctl("refund", "create", reservation, *arguments, "--reason", "ill", "--yes", "--wait", "60", expect=expect)

    def read_export(self, file):
        """The data of its lines by kind, after checking what the last line says of the others."""
        *lines, last = file.read_bytes().splitlines(keepends=True)
        parts = {}
        for line in map(json.loads, lines):
            parts.setdefault(line["kind"], []).append(line["data"])
        end = json.loads(last)["data"]
        self.assertEqual(end["sha256"], hashlib.sha256(b"".join(lines)).hexdigest())
        self.assertEqual(end["lines"], {kind: len(items) for kind, items in parts.items()})
        self.assertEqual((end["consistent"], end["allRecords"]), (True, True))
        self.assertEqual(stat.S_IMODE(file.stat().st_mode), 0o600)
        return parts

    def assert_kept(self, event, why):
        file = self.folder / f"{event}-refused.jsonl"
        self.assertIn(why, self.ctl("event", "export", event, file, "--delete", "--yes", expect=1))
        self.assertFalse(file.exists())
        self.assertEqual(self.node.stats(event)["id"], event)

    def test_the_list_has_pages_and_the_metrics_a_filter(self):
        for number in range(3):
            self.node.put_event(definition(f"tour-{number}"))
        self.node.act("tour-1", "close")
        first = self.ctl("event", "list", "--search", "TOUR", "--limit", 2)
        self.assertEqual(re.findall(r"tour-\d", first), ["tour-0", "tour-1"])
        cursor = re.search(r"2 of 3 events; .* --after (\S+)", first)[1]
        self.assertEqual(re.findall(r"tour-\d|--after", self.ctl("event", "list", "--search", "tour", "--limit", 2, "--after", cursor)), ["tour-2"])
        self.assertEqual(re.findall(r"tour-\d", self.ctl("event", "list", "--phase", "closed,sold-out")), ["tour-1"])
        self.assertIn("no event matches", self.ctl("event", "list", "--search", "opera"))
        for query, wanted in (("", "012"), ("?events=active", "012"), ("?events=tour-0,tour-2", "02"), ("?events=none", "")):
            text = self.node.client().get("/metrics" + query).body.decode()
            self.assertEqual(set(re.findall(r'event="tour-(\d)"', text)), set(wanted), query)
            self.assertIn("sluice_findings{", text)

    def test_an_export_answers_for_the_deleted_event(self):
        self.node.put_event(definition("gala"))  # an earlier event with the same id
        Customer(self.node, "gala", "earlier").join()
        self.ctl("event", "delete", "gala", "--yes")
        wait_for(lambda: self.node.client(self.node.key).request("PUT", "/admin/v1/events/gala", definition("gala", **PAST)).status == 201)
        ann = Customer(self.node, "gala", "안나").enter().buy("A-1-1", "A-1-2")["reservationId"]
        self.refund(ann, "--seat", "A-1-2")
        bob = Customer(self.node, "gala", "bob").enter()
        hold = bob.hold("A-2-1")
        self.assert_kept("gala", "close the event")
        self.node.act("gala", "close")
        self.assert_kept("gala", "holds and payments")
        bob.await_state(bob.pay(hold), "CONFIRMED")
        wait_for(lambda: self.node.stats("gala")["unsettledPayments"] == 0)

        file = self.folder / "gala.jsonl"
        self.assertIn("needs confirmation", self.ctl("event", "export", "gala", file, "--delete", expect=2))
        self.assertIn("and deleted (reservations: 2, refunds: 1", self.ctl("event", "export", "gala", file, "--delete", "--yes"))
        self.assertEqual(self.node.client().get("/api/v1/events/gala").status, 404)
        parts = self.read_export(file)
        self.assertEqual([(r["userId"], r["places"]) for r in parts["reservation"]], [("안나", ["A-1-1"]), ("bob", ["A-2-1"])])
        self.assertEqual(sum(r["amount"] - r.get("refundedAmount", 0) for r in parts["reservation"]), parts["certificate"][0]["claims"]["revenue"])
        self.assertEqual([(r["reservationId"], r["refund"]["amount"]) for r in parts["refund"]], [(ann, 5000)])
        self.assertEqual([r["data"]["userId"] for r in parts["record"] if r["type"] == "ticket.joined"], ["안나", "bob"])
        self.assertEqual(len(parts["attendee"]), 2)
        self.assertTrue(parts["sales.day"] and parts["keys"][0]["keys"] and parts["verification"][0]["ok"])
        self.node.put_event({**parts["definition"][0], "id": "gala-again"})
        Customer(self.node, "gala-again").enter().buy("A-1-1")

    def test_an_event_on_sale_can_be_exported_but_not_deleted(self):
        self.node.put_event(definition("future"))
        Customer(self.node, "future").enter().buy("A-1-1")
        wait_for(lambda: self.node.stats("future")["unsettledPayments"] == 0)
        file = self.folder / "future.jsonl"
        self.assertEqual(json.loads(self.ctl("--json", "event", "export", "future", file))["reservations"], 1)
        self.assertIn("File exists", self.ctl("event", "export", "future", file, expect=1))
        self.assertNotIn("certificate", self.read_export(file))
        self.node.act("future", "close")
        self.assert_kept("future", "has not taken place")

    def test_a_proxys_answer_is_not_an_empty_list(self):
        self.node.put_event(definition("proxied"))
        proxy = FailingProxy(self.node)
        self.addCleanup(proxy.server_close)
        self.addCleanup(proxy.shutdown)
        file = self.folder / "proxied.jsonl"
        for proxy.status, proxy.body in ((502, b"<h1>Bad Gateway</h1>"), (404, b""), (200, b"{}")):
            done = subprocess.run([PROGRAMS / "sluicectl", "--url", f"http://127.0.0.1:{proxy.server_port}", "--key-file", self.node.key_file,
                                   "event", "export", "proxied", file], capture_output=True, text=True, timeout=60)
            self.assertNotEqual(done.returncode, 0, done)
            self.assertIn("Sluice node", done.stderr)
            self.assertFalse(file.exists())

    def test_a_changed_event_is_not_deleted(self):
        self.node.put_event(definition("changed"))
        self.node.act("changed", "close")
        seal = self.node.verify("changed")["seal"]
        self.node.admin("POST", "/events/changed/actions/message", {"message": "Goodbye"})
        path = "/events/changed/actions/delete-finished"
        self.node.admin("POST", path, {}, expect=(422,))
        self.assertIn("have changed", self.node.admin("POST", path, {"seal": seal}, expect=(409,))["detail"])
        lasting = self.node.verify("changed")["lastingSeal"]
        self.assertIn("during an erasure", self.node.admin("POST", path, {"seal": lasting}, expect=(409,))["detail"])
        self.node.admin("POST", path, {"seal": self.node.verify("changed")["seal"]}, expect=(204,))

    def test_money_owed_or_disputed_prevents_the_deletion(self):
        self.node.put_event(definition("owed", payment="stripe", **PAST))
        bookings = []
        for seat in ("A-1-1", "A-1-2"):
            buyer = Customer(self.node, "owed").enter()
            begun = buyer.try_pay(buyer.hold(seat), {"method": "redirect"}, wait=20).json
            self.provider.pay(begun["redirectUrl"])
            bookings.append(buyer.await_state(begun["reservationId"], "CONFIRMED")["reservationId"])
        self.node.act("owed", "close")
        self.provider.habits(refunds="refuse")
        self.refund(bookings[0], expect=1)
        self.provider.behave()
        self.assert_kept("owed", "money is owed")
        self.ctl("refund", "resolve", bookings[0] + "-1", "--reason", "bank transfer", "--yes")
        self.provider.dispute(bookings[1])
        wait_for(lambda: self.node.act("owed", "reconcile") and facts(self.node, event="owed", type="payment.disputed"), 40, "the dispute is known", 0.2)
        self.assert_kept("owed", "the sale has mismatches")
        (mismatch,) = self.node.act("owed", "reconcile")["mismatches"]
        self.ctl("reconcile", "owed", "--accept", mismatch["id"], "--reason", "answered at the provider")
        self.assert_kept("owed", "dispute about reservation " + bookings[1])
        self.node.stop()
        self.addCleanup(self.node.start)
        self.addCleanup(self.node.stop)
        self.addCleanup(setattr, self.node, "options", self.node.options)
        self.node.options += ("--feed-retention", "1s")
        self.node.start()
        wait_for(lambda: b"payment.disputed" not in self.node.client(self.node.key).get("/api/v1/feed?event=owed").body, 30, "the record expires", 0.2)
        self.assert_kept("owed", "dispute about reservation " + bookings[1])


if __name__ == "__main__":
    main()
