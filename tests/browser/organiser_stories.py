"""A theatre's own pages: no queue where nobody waits, its details, the buyer's name, receipts, and tickets without a network."""
from page_case import PageTest, World
from stack import NEXT_YEAR, SMALL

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

    def test_from_the_date_to_the_receipt(self):
        self.event = f"run-{NEXT_YEAR}-06-12"
        hall = {name: SMALL[name] for name in ("name", "categories", "sections")}
        self.stack.admin("PUT", "/series/run", {**hall, "id": "run", "dates": [f"{NEXT_YEAR}-06-12T19:30"], "organiser": ORGANISER, "tax": 7,
                                                "bookingFee": 150, "buyerName": "required", "tickets": True})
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
