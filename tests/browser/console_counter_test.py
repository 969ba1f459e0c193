"""A day at the counter: two clerks with a browser each, one in English and one in Korean, and then the other way round."""
import collections
import re
import contextlib
import json

import webdriver
from console_case import DESKTOP, KEEP_DOWNLOADS, TOP, ConsoleTest, main
from harness import free_port
from page_case import OUTPUT, World
from stack import NEXT_YEAR, http
from catalogues import translations

KOREAN = translations("staff/ko.po", "counter")
Clerk = collections.namedtuple("Clerk", "name language browser")


def season(series):
    return {"id": series, "name": "Hamlet", "currency": "EUR", "timeZone": "Europe/Berlin", "identity": "trusted", "tickets": True, "contact": "optional",
            "buyerName": "optional", "notices": "en", "admission": {"usersPerMinute": 60000, "maxActiveUsers": 100},
            "categories": [{"id": "front", "name": "Front", "price": 6000}, {"id": "rear", "name": "Rear", "price": 4000}, {"id": "tour", "price": 1000}],
            "sections": [{"id": "stalls", "name": "Stalls", "blocks": [{"id": "A", "name": "Stalls", "rows": [
                {"id": str(row), "category": "front" if row == 1 else "rear", "seats": 10} for row in (1, 2, 3)]}]}],
            "areas": [{"id": "tour", "name": "Backstage tour", "category": "tour", "capacity": 1, "waitingList": True}],
            "offSale": [{"id": "house", "name": "House seats", "seats": ["A-1-5", "A-1-6"]}],
            "dates": [{"id": f"{series}-{day}", "startsAt": f"{NEXT_YEAR}-06-{day}T19:30"} for day in (11, 12)]}


class Day(ConsoleTest):
    def test_the_first_clerk_in_english(self):
        self.play("en", "ko")

    def test_the_first_clerk_in_korean(self):
        self.play("ko", "en")

    def play(self, *languages):
        series = "hamlet-" + languages[0]
        self.stack.admin("PUT", f"/series/{series}", season(series))
        self.friday, self.saturday = f"{series}-11", f"{series}-12"
        self.addCleanup(self.stack.add_mail_server(self.friday, self.saturday))
        second = webdriver.Browser(free_port(), World.folder / f"profile-{series}", OUTPUT / "chromedriver-second.log")
        self.addCleanup(second.close)
        second.size(*DESKTOP)
        self.ann, self.bora = (Clerk(f"{name}-{language}-{series}", language, browser)
                               for name, language, browser in zip(("ann", "bora"), languages, (self.browser, second), strict=True))
        for clerk in (self.ann, self.bora):
            with self.at_the_desk_of(clerk):
                self.open_signed_out(f"/events/{self.friday}/box-office", clerk.language)
                self.enter_key(self.stack.admin("POST", "/keys", {"name": clerk.name, "role": "operator"})["key"])
                self.browser.find(".seat-map[width]")
        self.sell_for_cash()
        self.both_refund_one_ticket()
        self.both_pay_it_out()
        self.move_to_a_house_seat()
        self.add_to_the_full_tour()
        self.rebook_to_saturday()
        self.keep_the_stock()
        self.move_and_refund_from_the_original_payment()
        self.record_an_invoice()
        self.cash_up()
        self.close_the_day(series)

    @contextlib.contextmanager
    def at_the_desk_of(self, clerk):
        self.browser, self.clerk = clerk.browser, clerk
        yield
        self.browser = World.browser

    def words(self, english, *gaps):
        return re.sub(r"\{\w+\}", lambda _: gaps[0], KOREAN[english] if self.clerk.language == "ko" else english)

    def press(self, english, within="main"):
        self.browser.press(f"{within} button", self.words(english))

    def reads(self, english, *gaps, within="main"):
        self.browser.wait_text(self.words(english, *gaps), within)

    def go(self, path):
        self.browser.run("document.querySelector('.view').replaceChildren(); location.hash = arguments[0]; dispatchEvent(new Event('hashchange'))", path)
        self.browser.find(".view:not(:empty)")

    def submit(self):
        self.browser.click(f"{TOP} button[type=submit]")

    def preview(self, within=TOP):
        self.press("Preview…", within)
        self.browser.find(".counter-preview")

    def commit(self, *ticks, reason=None):
        for name in ticks:
            self.browser.click(f"{TOP} input[name={name}]")
        if reason:
            self.browser.type(f"{TOP} input[name=reason]", reason)
        self.submit()
        self.browser.wait(lambda: not self.browser.all("dialog"), "the dialogs to close")

    def show(self, name):
        self.look(f"counter-{name}-{self.clerk.language}")

    def booking(self, reservation=None):
        return self.stack.admin("GET", f"/reservations/{reservation or self.patron}")

    def open_booking(self, reservation):
        self.go(f"/support?reservation={reservation}")
        self.browser.find(".counter-booking")

    def sell_for_cash(self):
        with self.at_the_desk_of(self.ann):
            self.assertIn(f"/#/event/{self.friday}", self.browser.text(".buyers-link"))
            for seat in ("A-2-3", "A-2-4", "A-2-5"):
                self.browser.click(f'[data-seat="{seat}"]')
            self.browser.type("input[name=name]", f"Zoë Müller-{self.friday}")
            self.browser.type("input[name=email]", "zoe@example.org")
            self.show("box-office")
            self.preview("main")
            self.assertRegex(self.browser.text(".counter-preview"), r"(?s)120[.,]00.*zoe@example.org")
            self.commit()
            self.reads("Booked")
        self.patron = self.stack.admin("GET", f"/events/{self.friday}/reservations")["reservations"][0]["reservationId"]

    def both_refund_one_ticket(self):
        """One finds her by part of her name and one by her number. Both see the same preview; only the first commit counts."""
        for clerk, query in ((self.ann, f"{self.friday} mull"), (self.bora, self.booking()["bookingNumber"])):
            with self.at_the_desk_of(clerk):
                self.go("/support")
                self.browser.type("input[name=query]", query)
                self.press("Search")
                if clerk is self.ann:
                    self.browser.press("td button", "Zoë Müller")
                self.press("Refund", ".counter-booking")
                self.browser.type("dialog input[name=amount]", "10")
                self.preview()
        with self.at_the_desk_of(self.ann):
            self.reads("{amount}, which the box office pays out", "€10.00", within=TOP)
            self.commit(reason="late start")
            self.reads("The box office owes {amount}.", "€10.00")
        with self.at_the_desk_of(self.bora):
            self.browser.type(f"{TOP} input[name=reason]", "late start")
            self.submit()
            self.reads("Something has changed since the preview, so nothing was done. Go back, and preview it again.", within=TOP)
            self.show("outdated")
            self.press("Cancel", TOP)
            self.browser.wait(lambda: len(self.browser.all("dialog")) == 1, "the first step")
            self.submit()
            self.reads("Somebody has just changed this booking. Press Cancel to see it as it is now.", within=TOP)
            self.press("Cancel", TOP)
            self.reads("The box office owes {amount}.", "€10.00")
        self.assertEqual([(r["amount"], r["state"]) for r in self.booking()["refunds"]], [(1000, "OWED")])

    def both_pay_it_out(self):
        with self.at_the_desk_of(self.bora):
            self.go(f"/events/{self.friday}/bookings")
            self.reads("The box office owes {amount}.", "€10.00")
            self.assertIn("Zoë Müller", self.browser.text())
            self.show("bookings")
            self.press("Pay out…")
        with self.at_the_desk_of(self.ann):
            self.press("Pay out…")
            self.commit()
        with self.at_the_desk_of(self.bora):
            self.submit()
            self.browser.wait_text(f"already paid out, by {self.ann.name}", TOP)
            self.press("Cancel", TOP)
            self.reads("Nothing is owed.")

    def move_to_a_house_seat(self):
        with self.at_the_desk_of(self.bora):
            self.open_booking(self.patron)
            self.press("Exchange", ".counter-booking")
            self.browser.click("dialog input[name=item-0]")
            self.browser.click('dialog [data-seat="A-1-5"]')
            self.show("exchange")
            self.preview()
            self.reads("Waive the price difference of {amount}", "€20.00", within=TOP)
            self.show("overrides")
            self.commit("offSale", "price", "keepOffSale", reason="broken seat")
        self.assertEqual([seat["id"] for seat in self.booking()["seats"]], ["A-1-5", "A-2-4", "A-2-5"])
        self.assertEqual(self.off_sale(), ["A-1-5", "A-1-6", "A-2-3"])

    def off_sale(self):
        return [seat["id"] for seat in self.stack.admin("GET", f"/events/{self.friday}/seats/off-sale")["seats"] if seat["offSale"]]

    def buy(self, event, user, wish):
        admission = self.stack.enter(event, user)[1]
        hold = self.stack.hold(event, admission, wish)[1]["holdId"]
        paid = self.stack.pay(event, admission, hold, {"method": "card", "card": "4242424242424242"})[1]
        self.assertEqual(paid["state"], "CONFIRMED")
        return paid["reservationId"]

    def waiting(self):
        return [(entry["userId"], entry["state"]) for entry in self.stack.admin("GET", f"/events/{self.friday}/waiting-list")["entries"]]

    def add_to_the_full_tour(self):
        self.online = self.buy(self.friday, f"omar-{self.friday}", {"items": [{"seat": "A-3-1"}, {"area": "tour"}]})
        token = self.stack.enter(self.friday, "wanda")[0]
        self.assertEqual(http("POST", f"{self.url}/api/v1/events/{self.friday}/waiting-list", {"area": "tour"}, token)[0], 201)
        with self.at_the_desk_of(self.ann):
            self.go(f"/events/{self.friday}/box-office")
            self.browser.click("option[value='area:tour']")
            self.preview("main")
            self.commit("waitingList", "capacity", reason="the sponsor")
            self.reads("Booked")
        self.assertEqual(self.waiting(), [("wanda", "WAITING")])

    def rebook_to_saturday(self):
        """The online buyer moves his seat, and checks in at the counter."""
        with self.at_the_desk_of(self.ann):
            self.open_booking(self.online)
            self.press("Rebook", ".counter-booking")
            self.browser.click("dialog input[name=item-1]")
            self.browser.click(f"dialog option[value={self.saturday}]")
            self.browser.click("dialog option[value='best:front']")
            self.browser.click("dialog option[value=terminal]")
            self.preview()
            self.reads("{amount}, through the payment provider", "€40.00", within=TOP)
            self.show("rebooking")
            self.commit(reason="works on Friday")
            self.reads("The new booking has replaced their earlier tickets")
            self.browser.run(KEEP_DOWNLOADS)
            card = ".card:has(a[href*='" + self.saturday + "'])"
            self.press("Tickets", card)
            self.press("Print (PDF)", TOP)
            self.assertEqual(self.browser.wait(lambda: self.browser.run("return window.saved?.slice(0, 4).text()"), "the tickets"), "%PDF")
            self.press("Check in", TOP)
            self.reads("Undo check-in", within=TOP)
            self.show("tickets")
            self.press("Close", TOP)
        self.assertEqual((self.booking(self.online)["seats"], self.stack.stats(self.saturday)["checkedIn"]), ([], 1))

    def keep_the_stock(self):
        with self.at_the_desk_of(self.bora):
            self.go(f"/events/{self.friday}/stock")
            self.browser.wait_text("wanda")
            self.browser.click('[data-seat="A-1-6"]')
            self.show("stock")
            self.press("Release these seats…")
            self.commit()
            self.browser.click('[data-seat="A-3-10"]')
            self.press("Withhold these seats…")
            self.commit(reason="camera")
            self.press("Capacity…")
            self.browser.type("dialog input[name=capacity]", "3")
            self.commit()
            self.browser.wait(lambda: self.waiting() == [("wanda", "OFFERED")], "the offer")
            self.go(f"/events/{self.friday}/audit")
            exceptions = f"(?s)waitingList, capacity.*{self.ann.name}.*the sponsor.*offSale, price.*{self.bora.name}.*broken seat"
            self.assertRegex(self.browser.text("table"), exceptions)
            self.show("audit")
            self.go("/audit")
            self.browser.wait_text(self.bora.name, "table")
        self.assertEqual(self.off_sale(), ["A-1-5", "A-2-3", "A-3-10"])

    def move_and_refund_from_the_original_payment(self):
        old = self.buy(self.friday, f"mia-{self.friday}", {"seats": ["A-3-4"]})
        with self.at_the_desk_of(self.ann):
            self.open_booking(old)
            self.press("Rebook", ".counter-booking")
            self.browser.click(f"dialog option[value={self.saturday}]")
            self.browser.click("dialog option[value='best:front']")
            self.preview()
            self.reads("Nothing to collect", within=TOP)
            self.commit("price", reason="ill on Friday")
            self.reads("Moved to another booking")
            self.press("Refund", f".card:has(a[href*='{self.saturday}'])")
            self.press("Select all", TOP)
            self.preview()
            self.assertEqual(self.browser.all("[name=paidOut]"), [])
            self.commit(reason="still ill")
            self.reads("The buyer is owed {amount}.", "€40.00")
            self.go(f"/events/{self.saturday}/bookings")
            self.press("Refund from the original payment…")
            self.commit(reason="back to her card")
            self.reads("Nothing is owed.")
        self.browser.wait(lambda: self.booking(old)["state"] == "REFUNDED", "the card refund")
        self.assertEqual(self.booking(old)["refundedAmount"], 4000)

    def record_an_invoice(self):
        school = http("POST", f"{self.url}/admin/v1/events/{self.friday}/reservations", {"items": [{"seat": "A-3-6"}], "payment": "invoice"},
                      self.stack.key, Idempotency_Key=f"invoice-{self.friday}")[1]["reservationId"]
        with self.at_the_desk_of(self.bora):
            self.go(f"/events/{self.friday}/bookings")
            self.browser.click("option[value=UNPAID]")
            self.press("Show")
            self.browser.wait(lambda: len(self.browser.all("main td a")) == 1, "only the invoice")
            self.open_booking(school)
            self.reads("The invoice is unpaid: {due} is due.", "€40.00")
            self.press("Record the payment")
            self.commit(reason="bank transfer")
            self.reads("Their payment of {amount} was recorded", "€40.00")

    def cash_up(self):
        with self.at_the_desk_of(self.bora):
            self.go(f"/events/{self.saturday}/reports")
            self.press("Cash up…")
            self.browser.wait_text(self.bora.name, "dialog table")
            self.assertRegex(self.browser.text("dialog table"), rf"{self.words('Invoice')}\s*{self.bora.name}\s*€40.00")
            self.show("cash-up")
            self.press("Close", TOP)

    def ctl(self, *words):
        done = self.stack.node.ctl(*words)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def close_the_day(self, series):
        self.browser.wait(lambda: self.booking(self.online)["refunds"][0]["state"] == "SUCCEEDED", "the card refund")
        self.buy(self.saturday, "last", {"seats": ["A-3-2"]})
        for date in (self.friday, self.saturday):
            self.ctl("verify", date)
            self.ctl("reconcile", date)
        takings = collections.Counter()
        for line in json.loads(self.ctl("--json", "report", "ledger", series))["rows"]:
            takings[line["payment"]] += line["amount"]
        self.assertEqual(takings, {"cash": 12000 - 1000 + 1000, "card": 5000 - 4000 + 4000, "terminal": 6000, "moved": 0, "invoice": 4000})
        self.assertEqual(takings.total(), sum(self.stack.stats(date)["revenue"] for date in (self.friday, self.saturday)))


if __name__ == "__main__":
    main()
