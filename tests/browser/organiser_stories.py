"""A theatre's own pages: no queue where nobody waits, its details, the buyer's name, receipts, and tickets without a network."""
from page_case import PageTest, World
from stack import NEXT_YEAR, SMALL, http

ORGANISER = {"name": "City Theatre", "colour": "#8a1538", "email": "tickets@theatre.example", "phone": "+49 30 1234567",
             "terms": "https://theatre.example/terms", "legal": ["City Theatre gGmbH <Berlin>"]}
# Collects whatever the page has shown, however briefly.
WATCH = """window.seen = new Set();
  const look = () => (seen.add(`${document.title} ${document.body.innerText}`), requestAnimationFrame(look));
  look();"""


class Organiser(PageTest):
    def setUp(self):
        super().setUp()
        self.browser.size(390, 844, mobile=True)

    def assert_is_organisers(self):
        self.browser.wait_text("City Theatre gGmbH <Berlin>", "footer")
        self.browser.find('footer a[href="tel:+49301234567"]')
        self.assertEqual(self.browser.text(".brand"), "City Theatre")
        self.assertRegex(self.browser.title(), "· City Theatre$")

    def saved_by(self, text):
        self.browser.run("HTMLAnchorElement.prototype.click = () => {}; window.saved = null; URL.createObjectURL = (file) => (window.saved = file, '')")
        self.browser.press("button", text)
        return self.browser.wait(lambda: self.browser.run("return window.saved?.slice(0, 5).text()"), "the file")

    def test_a_visit_has_no_timer_while_nobody_waits(self):
        self.sell(SMALL, identity="anonymous", admission={**SMALL["admission"], "activeTtlSeconds": 5})
        self.join()
        self.pick("room-1-1")
        self.change(admission=SMALL["admission"])
        self.browser.wait(lambda: self.stack.stats(self.event)["activeUsers"] == 0, "the end of the visit")
        self.assertNotIn("visit", self.browser.text())
        self.reload_at("seats")
        self.choose()
        self.browser.wait_text("Row 1, seat 1", ".order")

    def test_a_buyer_without_a_timer_decides_again_after_a_new_price(self):
        self.sell(SMALL, identity="anonymous", admission={**SMALL["admission"], "activeTtlSeconds": 5})
        self.join()
        self.pick("room-1-1")
        self.change(admission=SMALL["admission"], categories=[{**SMALL["categories"][0], "price": 7700}])
        self.browser.wait(lambda: self.stack.stats(self.event)["activeUsers"] == 0, "the end of the visit")
        self.browser.click(".basket button.main")
        self.browser.wait_text("Something has changed meanwhile.")
        self.assertIn("77.00", self.browser.text(".total"))

    def test_the_timer_appears_when_somebody_waits(self):
        self.sell(SMALL)
        self.join()
        self.wait_seat_map("seats")
        http("POST", f"{self.stack.url}/api/v1/events/{self.event}/queue", {"userId": "next"})
        self.browser.wait_text("Your visit ends in")

    def test_members_enter_their_code_once_for_a_series(self):
        self.sell(SMALL, series={"id": "club", "name": "Club"}, admission={}, buyerGroups=[{"id": "members", "name": "Members", "codes": ["CLUB"]}],
                  categories=[{**SMALL["categories"][0], "eligible": ["members"]}])
        self.stack.put_event(**{**self.file, "id": "quartet", "venue": "Garden"})
        self.browser.wait_text("only for: Members. Enter your access code.")
        self.assertEqual(self.browser.text("[for=code]"), "Access code")
        self.browser.type("#code", "CLUB")
        self.join()
        self.at_step("seats")
        self.browser.open(f"{self.stack.url}/#/event/quartet/book")
        self.browser.wait_text("Garden")
        self.choose("room-1-1")

    def test_the_focused_seat_stays_in_view(self):
        self.browser.size(800, 500)
        self.sell(SMALL, sections=[{"id": "room", "blocks": [{"id": "room", "category": "all", "rows": 12, "seatsPerRow": 12}]}])
        self.join()
        self.pick("room-1-1")
        for key in ["down"] * 11 + ["enter"] + ["up"] * 11:
            self.browser.keys(key)
            self.assertTrue(self.browser.run("""const { x, y, width, height } = document.activeElement.getBoundingClientRect();
                return Boolean(document.elementFromPoint(x + width / 2, y + height / 2)?.closest('.seat-window'))"""))

    def test_from_the_date_to_the_receipt(self):
        self.event = f"run-{NEXT_YEAR}-06-12"
        hall = {name: SMALL[name] for name in ("name", "categories", "sections")}
        self.stack.admin("PUT", "/series/run", {**hall, "id": "run", "timeZone": "Europe/Berlin", "dates": [f"{NEXT_YEAR}-06-12T19:30"],
                                                "organiser": ORGANISER, "tax": 7, "bookingFee": 150, "buyerName": "required", "tickets": True})
        self.browser.open(f"{self.stack.url}/#/event/run")
        self.at_step("series")
        self.assert_is_organisers()
        self.browser.run(WATCH)
        self.browser.click("a.date")
        self.choose("room-1-1")
        self.browser.wait_text("Prices include VAT. Booking fee: €1.50")
        self.browser.find('.checkout a[href="https://theatre.example/terms"]')
        self.pay()
        self.browser.wait_text("Enter your name.")
        self.browser.type("#buyer-name", "김하나")
        self.look("organiser-checkout")
        self.pay()
        self.browser.find(".qr")
        self.assertRegex(self.browser.text(".reservation-number code"), r"^\d{3}-\d{3}-\d{3}$")
        self.assert_is_organisers()
        self.look("organiser-receipt")
        self.assertNotRegex("\n".join(self.browser.run("return [...seen]")), r"(?i)\b(line|queue|turn|API)\b")
        self.assertEqual([self.saved_by("Tickets as PDF"), self.saved_by("Receipt as PDF")], ["%PDF-"] * 2)
        self.assertEqual(self.stack.admin("GET", f"/events/{self.event}/reports/attendees")["rows"][0]["name"], "김하나")

    def test_a_buyer_who_has_to_wait_after_all_sees_the_queue(self):
        self.sell(SMALL)
        self.browser.wait_text("Choose seats")
        self.browser.run("setInterval = () => {}; for (let id = 0; id < 1000; ++id) clearInterval(id)")  # it does not learn of the pause
        self.stack.act(self.event, "pause")
        self.browser.press("button", "Choose seats")
        self.browser.wait_text("your position in line")
        self.assertIn("Line", self.browser.run("return document.querySelector('#steps').textContent"))

    def test_tickets_open_without_the_node(self):
        self.sell(SMALL, tickets=True, organiser=ORGANISER)
        self.join()
        self.choose("room-1-1")
        self.pay()
        self.browser.find(".qr")
        link = self.browser.run("return document.querySelector('#booking-link').value")
        self.browser.open(link)
        self.at_step("tickets")
        self.browser.find(".qr")
        self.browser.run("return navigator.serviceWorker.ready.then(() => true)")
        self.browser.open("about:blank")
        self.browser.cdp("Network.clearBrowserCache")
        World.stack.node.end()
        try:
            self.browser.open(link)
            self.browser.wait_text("as it was last loaded")
            self.browser.find(".qr")
            self.assert_is_organisers()
            self.look("organiser-offline")
        finally:
            World.stack.node.start()
