"""Tickets by mail, at the door with sluicectl, and after key renewals and a restore."""
import json
import re
import shutil

from backups import Destination, await_copied
from harness import Case, Customer, definition, main, wait_for
from readers import MailSink, facts


class Tickets(Case):
    def setUp(self):
        self.sink = MailSink()
        self.programs.append(self.sink)
        self.node = self.make_node("--webhook-allow", "127.0.0.1", "--public-url", "https://tickets.example", name=self._testMethodName).start()
        self.ctl("webhook", "add", "mail", self.sink.url, "--sender", "box@tickets.example")

    def ctl(self, *arguments, exits=0):
        done = self.node.ctl(*arguments)
        self.assertEqual(done.returncode, exits, done)
        return done.stdout + done.stderr

    def book(self, buyer, email, *seats):
        answer = buyer.try_pay(buyer.hold(*seats), {"method": "free", "email": email})
        self.assertEqual(answer.status, 202, answer)
        return answer.json["reservationId"]

    def await_mails(self, count):
        wait_for(lambda: len(self.sink.mail) >= count, 30, f"{count} mails")
        return self.sink.mail[count - 1]

    def open_link(self, mail):
        reservation, key = re.search(r"https://tickets\.example/#/tickets/(\w+)/(\w+)", mail.get_body("plain").get_content()).groups()
        answer = self.node.client().get(f"/api/v1/reservations/{reservation}/tickets", key)
        self.assertEqual(answer.status, 200, answer)
        return answer.json["tickets"]

    def test_the_mail_leads_to_the_door_and_the_feed_has_no_address(self):
        self.node.put_event(definition("show", price=0, tickets=True, contact="optional"))
        self.book(Customer(self.node, "show", "stranger@example.org").enter(), "", "A-2-1")
        reservation = self.book(Customer(self.node, "show").enter(), "ann@example.org", "A-1-1", "A-1-2")
        mail = self.await_mails(1)
        self.assertEqual((mail["To"], mail["Subject"]), ("ann@example.org", "[TEST] Your booking is confirmed: Show"))
        first, second = self.open_link(mail)

        self.assertIn("admitted: Block A, row 1, seat 1", self.ctl("checkin", "scan", "show", first["qr"], "--scan-id", "one"))
        self.assertRegex(self.ctl("checkin", "scan", "show", first["shortCode"], exits=1), "checked in by admin.*ALREADY_CHECKED_IN")
        self.assertRegex(self.ctl("tickets", "list", reservation), first["shortCode"] + ".*CHECKED_IN.*admin +one")
        self.ctl("checkin", "undo", "show", first["shortCode"], "--scan-id", "one")
        self.ctl("checkin", "scan", "show", second["shortCode"].lower())

        self.ctl("tickets", "resend", reservation, "--email", "anne@example.org")
        self.assertEqual(self.await_mails(2)["To"], "anne@example.org")
        self.node.act("show", "cancel", {"reason": "flood"})
        self.assertEqual([self.await_mails(3)[field] for field in ("To", "Subject")], ["anne@example.org", "[TEST] The event is cancelled: Show"])
        wait_for(lambda: "gave no e-mail address" in self.ctl("webhook", "skipped", "mail"), 20, "the skipped notice")
        self.assertNotIn("stranger@example.org", [mail["To"] for mail in self.sink.mail])

        feed = facts(self.node)
        scans = [(fact["type"], fact["data"]["seat"]) for fact in feed if fact["type"].startswith("checkin.")]
        self.assertEqual(scans, [("checkin.admitted", "A-1-1"), ("checkin.undone", "A-1-1"), ("checkin.admitted", "A-1-2")])
        logs = [self.node.log_entries(partition) for partition in range(4)]
        self.assertNotRegex(json.dumps([feed, logs]) + self.node.log_text(), "anne?@example")

    def test_booking_and_cancelling_again_and_again_floods_nobody(self):
        self.node.put_event(definition("show", price=0, contact="required"))
        for n in range(12):
            buyer = Customer(self.node, "show").enter()
            reservation = self.book(buyer, f"victim+{n}@example.org", "A-1-1")
            self.assertEqual(buyer.http.request("DELETE", f"/api/v1/reservations/{reservation}", token=buyer.token).status, 202)
        wait_for(lambda: self.ctl("webhook", "skipped", "mail").count("too many mails") == 4, 30, "four notices are skipped")
        self.await_mails(20)
        self.assertEqual(len(self.sink.mail), 20)

    def test_a_clone_shares_no_secret_with_its_original(self):
        original, backup = self.node, Destination(self.make_folder("continuous"))
        original.stop()
        original.options += backup.options
        original.start().put_event(definition("show", price=0, tickets=True, contact="optional"))
        reservation = self.book(Customer(original, "show").enter(), "ann@example.org", "A-1-1")
        [real] = self.open_link(self.await_mails(1))
        self.ctl("backup", "create")
        await_copied(original)
        for name, source in (("clone", backup.location), ("of-snapshot", next((original.data / "backups").iterdir()))):
            clone = self.make_node("--webhook-allow", "127.0.0.1", name=name)
            backup.run("sluiced", "--data", clone.data, "--listen", "127.0.0.1:0", "--restore", source, "--clone", "--exit-after-restore",
                       exits=0, key=None)
            self.assertEqual(clone.start(wait=False).process.wait(30), 1)
            self.assertIn("needs payment accounts for tests", clone.log_text())
            clone.options += ("--payment-mode", "test")
            clone.start()
            self.assertEqual(clone.client(original.key).get("/admin/v1/cluster").status, 401)
            wait_for(lambda: clone.admin("GET", "/webhooks")["webhooks"] == [], 20, "the clone has no webhooks")
            [copied] = clone.admin("GET", f"/reservations/{reservation}/tickets")["tickets"]
            self.assertEqual((clone.ctl("checkin", "scan", "show", real["qr"]).returncode, original.ctl("checkin", "scan", "show", copied["qr"]).returncode),
                             (1, 1))
            self.assertEqual(clone.ctl("checkin", "scan", "show", copied["qr"]).returncode, 0)
            clone.kill()
        self.ctl("checkin", "scan", "show", real["qr"])
        self.assertEqual(len(self.sink.mail), 1)

    def test_tickets_and_links_outlast_key_renewals_and_a_restore(self):
        self.node.put_event(definition("show", tickets=True, contact="optional", payment="external"))

        def order(number, *seats):
            hold = Customer(self.node, "show").enter().hold(*seats)
            body = {"orderId": number, "amount": 5000 * len(seats), "email": "ann@example.org"}
            return self.node.client().post(f"/api/v1/events/show/holds/{hold}/book", body, self.node.key).json["reservationId"]
        order("1", "A-1-1")
        [kept] = self.open_link(self.await_mails(1))
        self.ctl("backup", "create")
        backup = shutil.copytree(next((self.node.data / "backups").iterdir()), self.folder / "backup")
        for _ in range(2):
            self.node.renew_keys()
        lost_id = order("2", "A-2-2", "A-2-1")
        lost = self.open_link(self.await_mails(2))

        self.node.kill()
        shutil.rmtree(self.node.data)
        self.node.options += ("--restore", backup)
        self.node.start()
        self.assertEqual(self.open_link(self.sink.mail[0]), [kept])
        self.ctl("checkin", "scan", "show", kept["qr"])
        self.assertIn("RESERVATION_UNKNOWN", self.ctl("checkin", "scan", "show", lost[0]["qr"], exits=1))
        resent = {"orderId": "2", "reservationId": lost_id, "amount": 10000, "seats": ["A-2-1", "A-2-2"]}
        self.assertEqual(self.node.client().post("/api/v1/events/show/orders", resent, self.node.key).status, 200)
        self.assertEqual(self.open_link(self.sink.mail[1]), lost)
        self.assertIn("row 2, seat 1", self.ctl("checkin", "scan", "show", lost[0]["qr"]))
        self.assertIn("row 2, seat 2", self.ctl("checkin", "scan", "show", lost[1]["shortCode"]))


if __name__ == "__main__":
    main()
