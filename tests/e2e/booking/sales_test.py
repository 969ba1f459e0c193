"""The three demo sales in small, on three nodes with a leader killed; and faults planted in their feeds, which the checker must find."""
import copy

from cluster import ClusterCase
from harness import main
from sales.feed_checker import FeedChecker, read_feed
from sales.campus import Campus
from sales.flash_sale import FlashSale
from sales.sale import DEMOS
from sales.theatre import Theatre
from sales.university import University


def first(records, kind, condition=lambda data: True):
    return next(record for record in records if record["type"] == kind and condition(record["data"]))


class DemoSales(ClusterCase):
    TLS = False
    OPTIONS = ("--public-url", "https://tickets.example")

    def run_sale(self, kind, scale):
        self.cluster.await_replicated()
        sale = kind(self.cluster, self.folder / kind.__name__, scale, connections=32)
        return sale, sale.run()

    def assert_found(self, fault, terms, event, tamper):
        records = copy.deepcopy(list(read_feed(self.cluster.any(), event)))
        tamper(records)
        faults = FeedChecker(terms).read(records).faults
        self.assertTrue(any(fault in found for found in faults), faults[:5])

    def test_theatre(self):
        sale, _ = self.run_sale(Theatre, 0.02)
        for kind in "reservation.exchanged", "checkin.admitted", "stock.released":
            self.assertTrue(sale.seen[kind], kind)
        self.assertEqual((sale.folder / "imported/opera-house.yaml").read_text().partition("currency")[2],
                         (DEMOS / "imported/opera-house.yaml").read_text().partition("currency")[2], "the demo is what the import writes")

        def repeat(kind):
            """Repeats the record at once: later, its seat may have been returned."""
            return lambda records: records.insert(records.index(first(records, kind)), first(records, kind))
        for fault, tamper in (("sold twice", repeat("hold.made")), ("admitted twice", repeat("checkin.admitted")),
                              ("off sale", lambda records: records.remove(first(records, "stock.released"))),
                              ("wrong price", lambda records: first(records, "reservation.confirmed")["data"]["items"][0].update(price=1))):
            self.assert_found(fault, sale.terms, sale.first, tamper)

    def test_campus(self):
        sale, checker = self.run_sale(Campus, 0.02)
        self.assertEqual(checker.seen["order.drawn"], 4)
        self.assertTrue(sale.crowd.responses["RESERVED_FOR_GROUP"])

        def no_first_years(records):
            for record in records:
                if record["type"] == "ticket.joined":
                    record["data"]["buyerGroups"] = ["year4"]
        for fault in "wrong phase", "reserved place taken":
            self.assert_found(fault, sale.terms, "campus", no_first_years)

    def test_university(self):
        sale, checker = self.run_sale(University, 0.03)
        for kind in "reservation.exchanged", "waitlist.offered", "waitlist.accepted":
            self.assertTrue(checker.seen[kind], kind)
        for code in "TIME_CLASH", "NOT_ELIGIBLE", "SEAT_NOT_AVAILABLE":
            self.assertTrue(sale.crowd.responses[code], code)

        def one_student(records):
            for record in records:
                if record["type"] == "hold.itemized":
                    record["data"]["userId"] = "s0"

        def earlier_entry(records):
            joined = first(records, "waitlist.joined", lambda data: data["entryId"] == first(records, "waitlist.offered")["data"]["entryId"])
            records.insert(records.index(joined), {**joined, "data": {**joined["data"], "entryId": 0}})
        self.assert_found("rule broken", sale.terms, "registration", one_student)
        self.assert_found("offered out of order", sale.terms, "registration", earlier_entry)

    def test_flash_sale(self):
        sale, checker = self.run_sale(FlashSale, 0.02)
        self.assertGreaterEqual(sale.crowd.responses["LIMIT_PER_USER"], sale.items)
        self.assertLess(checker.admitted, len(sale.buyers) // 10)
        self.assert_found("oversold", sale.terms, "drop", lambda records: records.append(first(records, "hold.made")))


if __name__ == "__main__":
    main()
