"""A line whose order is open, in the organiser's own look; places by lot; and the line without JavaScript."""
import base64

from stack import COURSE, SMALL
from page_case import PageTest, from_now

LOGO = "data:image/svg+xml;base64," + base64.b64encode(
    b"<svg xmlns='http://www.w3.org/2000/svg' width='96' height='28'><rect width='96' height='28' rx='6' fill='#e5a50a'/></svg>").decode()
LOOK = {"name": "Lake Theatre", "colour": "#ffd000", "logo": LOGO}


class Order(PageTest):
    def test_a_receipt_is_checked_in_the_organisers_look(self):
        self.sell(SMALL, receipts=True, organiser=LOOK)
        self.stack.enter(self.event, "first")
        self.join()
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place")
        self.browser.wait(lambda: self.browser.text(".brand") == "Lake Theatre", "the organiser's name")
        self.browser.wait(lambda: self.browser.run("return document.querySelector('.brand img')?.naturalWidth > 0"), "the logo")
        self.look("41-organiser")
        self.browser.dark(True)
        self.look("42-organiser-dark")
        self.browser.press("a", "Check the order of this line")  # the line goes on in its own tab
        self.browser.to_new_tab()

        def holds():
            self.browser.press("button", "Check this receipt")
            self.browser.wait(lambda: any(said in self.browser.text() for said in ("It holds", "this position yet")), "a verdict")
            return "It holds: you were number 2 of 2 to join" in self.browser.text()
        self.browser.wait(holds, "the receipt holds", 30)
        self.look("43-order")
        self.browser.run("document.getElementById('receipt').value = document.getElementById('receipt').value.replace('2.', '1.')")
        self.browser.press("button", "Check this receipt")
        self.browser.wait_text("It does not hold")
        self.browser.close_tab()
        self.browser.open(self.stack.url + "/")
        self.browser.wait(lambda: self.browser.text(".brand") == "Lake Theatre", "the name of the only organiser")
        self.stack.put_event(**COURSE)
        self.browser.reload()
        self.browser.wait_text(COURSE["name"])
        self.browser.wait(lambda: self.browser.text(".brand") == "Sluice", "the page's own name")

    def test_places_by_lot_are_explained(self):
        self.sell(SMALL, sale={"opensAt": from_now(300).isoformat()}, preQueueSeconds=600, raffle=True)
        self.browser.wait_text("Positions are drawn by lot")
        self.join()
        self.browser.wait_text("taking part in the draw")
        self.look("44-lots")
        self.change(sale={"opensAt": from_now(2).isoformat()})
        self.at_step("seats")

    def test_no_equal_chance_is_promised_once_entry_has_closed(self):
        raffle = {"preQueueSeconds": 600, "raffle": True, "raffleValue": "the lottery numbers of Saturday"}
        self.sell(SMALL, sale={"opensAt": from_now(300).isoformat()}, **raffle)
        self.browser.wait_text("Positions are drawn by lot")
        self.stack.join(self.event, "ann@example.org")
        self.change(sale={"opensAt": from_now(-60).isoformat()})
        self.browser.wait_text("The opening is delayed")
        self.assertNotIn("Positions are drawn by lot", self.browser.text())

    def test_an_access_code_is_asked_for(self):
        self.sell(SMALL, lanes=[{"name": "Members", "codes": ["SPRING"]}])
        self.browser.type("#code", "winter")
        self.join()
        self.browser.wait_text("This access code is not known")
        self.look("48-access-code")
        self.browser.type("#code", "spring")
        self.browser.press("button", "Choose seats")
        self.at_step("seats")

    def test_the_language_is_chosen_by_hand(self):
        self.sell(SMALL)
        self.wait_phase()
        self.browser.press("button", "한국어")
        self.browser.wait_text("좌석 선택")
        self.browser.reload()
        self.browser.wait_text("좌석 선택")
        self.wait_phase()
        self.look("45-korean-by-hand")
        self.browser.press("button", "English")
        self.browser.wait_text("Choose seats")

    def test_a_line_without_javascript(self):
        self.sell(SMALL)
        inside, _ = self.stack.enter(self.event, "first")
        self.browser.cdp("Emulation.setScriptExecutionDisabled", value=True)
        try:
            self.browser.open(f"{self.stack.url}/plain/{self.event}")
            self.browser.click("button")
            self.browser.wait(lambda: self.browser.find("dd"), "the place")
            self.browser.screenshot(self.output("46-plain"))
            self.stack.complete(self.event, inside)
            self.browser.find(".button", seconds=20)  # the page asks again by itself
            self.browser.screenshot(self.output("47-plain-turn"))
        finally:
            self.browser.cdp("Emulation.setScriptExecutionDisabled", value=False)
        self.browser.click(".button")
        self.at_step("seats")
