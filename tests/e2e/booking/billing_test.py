"""Mail, PDFs and the ledger of a taxed sale, read by other people's programs: Python's email, Poppler, zbar and xlsx2csv."""
import csv
import decimal
import json
import re
import subprocess
import urllib.parse

from harness import Case, Customer, definition, main, wait_for
from hosted_provider import HostedProvider
from readers import MailSink

ORGANISER = {"name": "시립 극장 & Co", "colour": "#8a1538", "email": "box@theatre.example", "legal": ["Théâtre Θέατρο مسرح", "VAT ID DE123456789"]}


def output_of(*command):
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


class Billing(Case):
    def setUp(self):
        self.sink = MailSink()
        self.programs.append(self.sink)
        self.provider = HostedProvider.start_for(type(self), self._testMethodName)
        self.node = self.make_node("--webhook-allow", "127.0.0.1", provider=self.provider, name=self._testMethodName)
        self.provider.attach(self.node)
        self.node.start()
        self.ctl("webhook", "add", "mail", self.sink.url, "--sender", "tickets@tickets.example")
        self.file = definition("show", name="햄릿 <Hamlet>", venue="Playhouse", tickets=True, contact="required", buyerName="required",
                               organiser=ORGANISER, tax=7, bookingFee={"amount": 150, "tax": 19})
        self.node.put_event(self.file)

    def ctl(self, *arguments, exits=0):
        done = self.node.ctl(*arguments)
        self.assertEqual(done.returncode, exits, done)
        return done.stdout + done.stderr

    def book(self, email, *seats):
        buyer = Customer(self.node, "show").enter()
        hold = buyer.hold(*seats)
        card = {"method": "card", "card": "4242424242424242", "email": email}
        self.assertEqual(buyer.try_pay(hold, card).status, 422, "the name is required")
        count = len(self.sink.mail)
        reservation = buyer.try_pay(hold, {**card, "name": "=김하나"}).json["reservationId"]
        mail = self.mail(count)
        return self.node.admin("GET", f"/reservations/{reservation}"), mail

    def mail(self, index):
        return wait_for(lambda: self.sink.mail[index:], 30, "a mail")[0]

    def attachment(self, mail, kind):
        [part] = [part for part in mail.iter_attachments() if part.get_filename().startswith(kind)]
        path = self.folder / part.get_filename()
        path.write_bytes(part.get_content())
        return path

    def test_the_mail_has_tickets_that_admit_and_a_receipt_that_adds_up(self):
        reservation, mail = self.book("ann@example.org", "A-1-1", "A-1-2")
        number = reservation["bookingNumber"]
        self.assertEqual((mail["Reply-To"], mail["From"].addresses[0].display_name), (ORGANISER["email"], ORGANISER["name"]))
        self.assertIn(number, mail.get_body("plain").get_content())
        self.assertIn("햄릿 &lt;Hamlet&gt;", mail.get_body("html").get_content())

        tickets = self.attachment(mail, "tickets")
        for text in ("햄릿 <Hamlet>", "Block A", "김하나", number):
            self.assertIn(text, output_of("pdftotext", tickets, "-"))
        output_of("pdftoppm", "-r", "100", "-png", tickets, self.folder / "page")
        codes = sorted(output_of("zbarimg", "--quiet", "--raw", "--nodbus", *self.folder.glob("page*.png")).split())
        for n, image in enumerate(part for part in mail.walk() if part.get_content_type() == "image/png"):
            (self.folder / f"qr{n}.png").write_bytes(image.get_content())
        self.assertEqual(sorted(output_of("zbarimg", "--quiet", "--raw", "--nodbus", *self.folder.glob("qr*.png")).split()), codes)
        self.assertEqual([self.ctl("checkin", "scan", "show", code).count("admitted") for code in codes], [1, 1])

        receipt = output_of("pdftotext", "-layout", self.attachment(mail, "receipt"), "-")
        self.assertRegex(receipt, r"(?s)Θέατρο.*DE123456789.*Total paid +€103.00")
        self.assertRegex(receipt, r"VAT 7 % +€93.46 +€6.54 +€100.00\s+VAT 19 % +€2.52 +€0.48 +€3.00")
        self.assertIn(reservation["reservationId"], self.ctl("find", number.replace("-", " ")))
        for command in (("reservation", "show"), ("reservations", "show", "--ref")):
            self.assertIn(reservation["reservationId"], self.ctl(*command, number))
        self.assertEqual(self.ctl("tickets", "list", number), self.ctl("tickets", "list", reservation["reservationId"]))

    def test_the_ledger_equals_the_provider_in_both_formats(self):
        first, _ = self.book("ann@example.org", "A-1-1", "A-1-2")
        self.book("bob@example.org", "A-2-1")
        self.ctl("refund", "create", first["bookingNumber"], "--seat", "A-1-2", "--amount", "50.00", "--reason", "ill", "--yes")
        self.assertRegex(output_of("pdftotext", "-layout", self.attachment(self.mail(2), "receipt"), "-"), r"Total refunded +€50.00")
        wait_for(lambda: len(json.loads(self.ctl("report", "ledger", "show", "--json"))["rows"]) == 3, 20, "the refund's line")
        self.ctl("report", "ledger", "show", "-o", self.folder / "ledger.csv")
        self.ctl("report", "ledger", "show", "-o", self.folder / "ledger.xlsx")
        kept = sum(sign * self.provider.totals()[what]["amounts"]["EUR"] for what, sign in (("captured", 1), ("refunded", -1)))
        for text in ((self.folder / "ledger.csv").read_text("utf-8-sig"), output_of("xlsx2csv", self.folder / "ledger.xlsx")):
            rows = list(csv.DictReader(text.splitlines()))
            self.assertEqual(sum(decimal.Decimal(row["Amount"]) for row in rows) * 100, kept)
            self.assertEqual(rows[0]["Booking number"], first["bookingNumber"])
            self.assertEqual([decimal.Decimal(row["Tax at 7 %"]) * 100 for row in rows], [654, -327, 327])
        self.assertIn("has no payments", self.ctl("report", "ledger", "show", "--until", "2020-01-01"))

    def test_a_name_that_xml_cannot_contain_leaves_a_workbook_readable(self):
        self.node.put_event(self.file)
        self.ctl("reservation", "create", "show", "--items", "A-1-1", "--payment", "cash", "--name", "Ann\uffffLee", "--yes")
        self.ctl("report", "attendees", "show", "-o", self.folder / "attendees.xlsx")
        self.assertIn("Ann\ufffdLee", output_of("xlsx2csv", self.folder / "attendees.xlsx"))

    def test_stripe_gets_the_address_and_the_date_and_a_lost_dispute_is_in_the_ledger(self):
        self.node.put_event({**self.file, "payment": "stripe"})
        for seat, email in (("A-1-1", "ann@example.org"), ("A-1-2", "o'dd@example.org")):
            buyer = Customer(self.node, "show").enter()
            begun = buyer.try_pay(buyer.hold(seat), {"method": "redirect", "email": email, "name": "Ann"}, wait=20).json
            self.provider.pay(begun["redirectUrl"])
            reservation = buyer.await_state(begun["reservationId"], "CONFIRMED")["reservationId"]
        sessions = [urllib.parse.parse_qs(r["body"]) for r in self.provider.requests() if r["method"] == "POST" and r["target"].endswith("/sessions")]
        self.assertEqual([session.get("customer_email") for session in sessions], [["ann@example.org"], None])
        self.assertRegex(sessions[0]["line_items[0][price_data][product_data][name]"][0], r"햄릿.*20\d\d")
        self.provider.dispute(reservation, "lost")
        self.node.ctl("reconcile", "show")
        rows = wait_for(lambda: json.loads(self.ctl("report", "ledger", "show", "--json"))["rows"][2:], 30, "the dispute's line")
        self.assertEqual([(row["kind"], row["amount"], row["tax"]) for row in rows], [("dispute", -5150, -351)])

    def test_holders_get_a_message_and_enter_again_after_a_postponement(self):
        _, mail = self.book("ann@example.org", "A-1-1")
        code = re.search(r"seat 1: (\S+)", mail.get_body("plain").get_content())[1]
        self.ctl("checkin", "scan", "show", code)
        self.ctl("mail", "show", "--subject", "Fire alarm", "--text", "We are sorry. <b>", "--yes")
        self.assertEqual(self.mail(1)["Subject"], "[TEST] Fire alarm: 햄릿 <Hamlet>")
        self.assertIn("We are sorry. &lt;b&gt;", self.mail(1).get_body("html").get_content())
        self.node.put_event({**self.file, "startsAt": "2040-01-01T20:00:00Z", "venue": "Town hall"}, confirm=True)
        self.assertRegex(self.mail(2).get_body("plain").get_content(), "(?s)admit you again.*Previous venue: Playhouse")
        self.assertIn("Town hall", output_of("pdftotext", self.attachment(self.mail(2), "tickets"), "-"))
        self.ctl("checkin", "scan", "show", code)


if __name__ == "__main__":
    main()
