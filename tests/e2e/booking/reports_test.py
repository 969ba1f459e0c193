"""The box office and the reports, through the API and sluicectl. Python's csv module reads the files."""
import csv
import decimal
import io
import json
import shutil

from cluster import ClusterCase
from harness import Case, Customer, definition, main, wait_for
from readers import MailSink


def read_csv(data, delimiter=","):
    assert data.startswith(b"\xef\xbb\xbf") and data.endswith(b"\r\n") and b"\n" not in data.replace(b"\r\n", b""), data[:200]
    return list(csv.DictReader(io.StringIO(data.decode("utf-8-sig"), newline=""), delimiter=delimiter, strict=True))


class Office(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.node = cls.make_node("--webhook-allow", "127.0.0.1", provider=cls.provider).start()

    def ctl(self, *arguments, exits=0):
        done = self.node.ctl(*arguments)
        self.assertEqual(done.returncode, exits, done)
        return done.stdout + done.stderr

    def book(self, event, *arguments):
        return json.loads(self.ctl("reservation", "create", event, "--json", *arguments))

    def saved(self, *arguments, delimiter=","):
        file = self.folder / "report.csv"
        self.ctl("report", *arguments, "-o", file)
        self.assertEqual(file.stat().st_mode & 0o777, 0o600)
        data = file.read_bytes()
        file.unlink()
        return read_csv(data, delimiter)


class BoxOffice(Office):
    def test_a_guest_gets_tickets_before_the_opening_and_hears_of_the_cancellation(self):
        sink = MailSink()
        self.programs.append(sink)
        self.ctl("webhook", "add", "mail", sink.url, "--sender", "box@tickets.example")
        self.node.put_event(definition("gala", tickets=True, contact="optional", sale={"opensAt": "2031-01-01T10:00"}))
        self.ctl("seats", "withhold", "gala", "A-1-1")
        order = ("reservation", "create", "gala", "--items", "A-1-1", "--best", "2", "--payment", "cash", "--name", "김민준",
                 "--email", "kim@example.org", "--reason", "walk-up", "--idempotency-key", "till-1")
        self.assertIn("add --off-sale", self.ctl(*order, exits=1))
        self.assertIn("the total is 150.00 EUR", self.ctl(*order, "--off-sale", "--amount", "100", exits=1))
        first = self.ctl(*order, "--off-sale")
        self.assertRegex(first, r"(?s)user +guest-\w+.*CONFIRMED.*150\.00 EUR.*payment +cash.*/#/tickets/")
        self.assertEqual(self.ctl(*order, "--off-sale"), first)
        self.assertIn("IDEMPOTENCY_KEY_REUSED", self.ctl(*order, "--off-sale", "--user", "ann", exits=1))

        reservation, key = first.split()[-1].split("/")[-2:]
        tickets = self.node.client().get(f"/api/v1/reservations/{reservation}/tickets", key).json
        self.assertEqual(tickets["reservation"]["boxOffice"], {"payment": "cash"})
        self.ctl("checkin", "scan", "gala", tickets["tickets"][0]["shortCode"])
        self.assertEqual([(row["Name"], row["Checked in"]) for row in self.saved("attendees", "gala")],
                         [("김민준", "1"), ("김민준", "0"), ("김민준", "0")])
        self.assertRegex(self.ctl("audit", "gala"), "box office booking.*3 seats or places, 150.00 EUR, cash")
        self.ctl("reconcile", "gala")
        self.assert_adds_up(self.node, "gala")

        self.node.act("gala", "cancel", {"reason": "storm"})
        wait_for(lambda: len(sink.mail) == 2, 30, "the confirmation and the cancellation")
        self.assertEqual([mail["To"] for mail in sink.mail], ["kim@example.org"] * 2)
        self.assertIn("The organiser returns the amount below", sink.mail[1].get_content())
        self.assertEqual([(row["Payment"], row["Amount"]) for row in self.saved("refunds", "gala")], [("cash", "150.00")])

    def test_bad_requests_name_their_mistake(self):
        self.node.put_event(definition("picky"))
        good = {"items": [{"seat": "A-1-1"}], "payment": "cash"}
        for change, status, code in (({"payment": "card"}, 422, "BAD_VALUE"), ({"payment": None}, 422, "MISSING_FIELD"),
                                     ({"items": None}, 422, "MISSING_FIELD"), ({"items": [{"seat": "Z"}]}, 422, "SEAT_UNKNOWN"),
                                     ({"name": "a\nb"}, 422, "BAD_VALUE"), ({"name": "가" * 67}, 422, "BAD_VALUE"),
                                     ({"email": "ann"}, 422, "BAD_VALUE"), ({"userId": ""}, 422, "BAD_VALUE"),
                                     ({"best": {"quantity": 9}}, 422, "LIMIT_PER_USER"), ({"price": 1}, 400, "UNKNOWN_FIELD")):
            with self.subTest(change):
                body = {name: value for name, value in {**good, **change}.items() if value is not None}
                self.assert_problem(self.node.client().post("/admin/v1/events/picky/reservations", body, self.node.key, "k"), status, code)
        self.assertEqual(self.node.stats("picky")["sold"], 0)


class Reports(Office):
    def test_totals_agree_and_text_stays_text(self):
        self.node.put_event(definition("show", area=50))
        bought = Customer(self.node, "show", "007").enter().buy("A-1-1", "A-1-2")["reservationId"]
        self.ctl("refund", "create", bought, "--seat", "A-1-2", "--amount", "19.95", "--reason", '=cmd|"x", y;z', "--yes", "--wait", "20")
        self.book("show", "--items", "floor:3", "--payment", "complimentary", "--name", "-Lee, Ann", "--order-id", "1-2")
        stats = self.node.stats("show")
        for by in ("day", "hour,payment", "category,ticketType"):
            rows = self.saved("sales", "show", "--by", by)
            self.assertEqual(sum(int(row["Tickets"]) for row in rows), stats["sold"])
            self.assertEqual(sum(decimal.Decimal(row["Revenue"]) for row in rows) * 100, stats["revenue"])
        self.assertIn("name the file *.csv", self.ctl("report", "refunds", "show", "-o", "refunds.xls", exits=2))
        [refund] = self.saved("refunds", "show", "--separator", "semicolon", "--lang", "ko", delimiter=";")
        self.assertEqual((refund["금액"], refund["사유"], refund["사용자 ID"]), ("19,95", "'=cmd|\"x\", y;z", "'007"))
        self.assertEqual([(row["Name"], row["Order"]) for row in self.saved("attendees", "show", "--area", "floor")], [("'-Lee, Ann", "'1-2")] * 3)
        self.assertEqual(json.loads(self.ctl("report", "attendees", "show", "--json"))["rows"][1]["name"], "-Lee, Ann")
        self.assertRegex(self.ctl("report", "sales", "show", "--by", "payment"), r"\nTotal +EUR +5 +1 +0 +4 +100\.00 +19\.95 +0\.00 +80\.05")
        self.assertIn("BLOCK_UNKNOWN", self.ctl("report", "attendees", "show", "--area", "moon", exits=1))

    def test_viewers_read_no_list_and_each_read_is_audited(self):
        self.node.put_event(definition("private"))
        viewer = self.node.client(self.node.admin("POST", "/keys", {"name": "press", "role": "viewer"})["key"])
        self.assertEqual([viewer.get("/admin/v1/events/private/reports/" + name).status for name in ("sales", "refunds", "attendees")], [200, 403, 403])
        self.ctl("report", "attendees", "private", "--area", "A")
        self.assertRegex(self.ctl("cluster", "audit"), "report read.*private.*attendees of A")

    def test_a_series_in_won_with_more_rows_than_one_page(self):
        series = definition("tour", rows=0, area=6000, price=30000, currency="KRW", timeZone="Asia/Seoul", dates=["2031-05-02T19:00", "2031-05-01T19:00"])
        del series["startsAt"]
        self.node.admin("PUT", "/series/tour", series)
        for date in ("tour-2031-05-01", "tour-2031-05-02"):
            for _ in range(6):
                self.book(date, "--items", "floor:900", "--payment", "invoice", "--ignore-limits")
        self.assertEqual([(row["Starts"], row["Revenue"]) for row in self.saved("sales", "tour", "--by", "event")],
                         [("2031-05-01 19:00:00", "162000000"), ("2031-05-02 19:00:00", "162000000")])
        self.assertEqual([row["Event"] for row in self.saved("attendees", "tour")], ["tour-2031-05-01"] * 5400 + ["tour-2031-05-02"] * 5400)
        whole = self.node.client(self.node.key).get("/admin/v1/series/tour/reports/attendees?format=csv")
        self.assertIn("sluicectl report", self.assert_problem(whole, 422, "BAD_VALUE")["detail"])

    def test_an_erased_guest_appears_under_the_alias(self):
        self.node.put_event(definition("past"))
        user = self.book("past", "--items", "A-1-1", "--payment", "cash", "--name", "Ann Lee", "--email", "ann@example.org")["userId"]
        self.assertEqual(self.saved("attendees", "past")[0]["Name"], "Ann Lee")
        self.ctl("customer", "erase", user, "--yes")
        [row] = self.saved("attendees", "past")
        self.assertEqual((row["Name"], row["E-mail"], row["User ID"][:7]), ("", "", "erased-"))
        self.assertIn(row["User ID"], self.ctl("reservation", "show", row["Reservation"]))
        self.assertEqual(self.saved("sales", "past")[0]["Revenue"], "50.00")


class Restore(Office):
    def test_a_lost_booking_that_is_entered_again_has_the_same_tickets(self):
        self.node.put_event(definition("show", tickets=True))
        self.book("show", "--items", "A-1-1", "--payment", "cash")
        self.ctl("backup", "create")
        backup = shutil.copytree(next((self.node.data / "backups").iterdir()), self.folder / "backup")
        order = ("--items", "A-2-1", "--payment", "terminal", "--idempotency-key", "receipt-2")
        lost = self.book("show", *order)["reservationId"]
        [ticket] = self.node.admin("GET", f"/reservations/{lost}/tickets")["tickets"]

        self.node.kill()
        shutil.rmtree(self.node.data)
        self.node.options += ("--restore", backup)
        self.node.start()
        self.assertEqual(self.book("show", *order, "--after-restore")["reservationId"], lost)
        self.ctl("checkin", "scan", "show", ticket["qr"])
        self.node.resume_restored("show")
        Customer(self.node, "show").enter().buy("A-1-2")
        self.assertEqual([(row["Payment"], row["Tickets"]) for row in self.saved("sales", "show", "--by", "payment")],
                         [("card", "1"), ("cash", "1"), ("terminal", "1")])
        self.assert_adds_up(self.node, "show")


class Failover(ClusterCase):
    TLS = False

    def test_keys_and_reports_outlast_a_move_and_a_new_leader(self):
        self.cluster.put_event(definition("show"))
        asked, leader = self.cluster[1], self.cluster[3]

        def book(key):
            done = asked.ctl("reservation", "create", "show", "--best", "2", "--payment", "cash", "--idempotency-key", key, "--json")
            self.assertEqual(done.returncode, 0, done)
            return json.loads(done.stdout)["reservationId"]

        def attendees():
            return [row["reservationId"] for row in asked.admin("GET", "/events/show/reports/attendees")["rows"]]
        first = book("one")
        self.assertEqual(attendees(), [first] * 2)
        partition = next(p for p in (1, 2) if p != self.cluster.homes["show"])
        asked.move("show", partition)
        self.cluster.make_lead(leader, partition)
        second = book("two")
        self.assertCountEqual(attendees(), [first, second] * 2)
        leader.kill()
        self.assertEqual([book("one"), book("two")], [first, second])
        bought = Customer(asked, "show").enter().buy("A-2-10")["reservationId"]
        self.assertCountEqual(attendees(), [first, second] * 2 + [bought])
        for node in self.cluster.nodes:
            node.kill()


if __name__ == "__main__":
    main()
