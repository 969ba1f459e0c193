"""A concert from its presale to its cancellation, without a terminal."""
import json

from console_case import PHONE, TOP, ConsoleTest, main
from page_case import OUTPUT, World
from qr_reader import read_qr
from stack import NEXT_YEAR

GALA = {"id": "gala", "name": "Gala", "timeZone": "Europe/Berlin", "identity": "anonymous", "tickets": True, "contact": "optional", "buyerName": "optional",
        "sale": {"phases": [{"id": "friends", "name": "Friends first", "opensAt": "2020-01-01T10:00", "eligible": ["friends"]},
                            {"id": "public", "opensAt": f"{NEXT_YEAR}-05-01T10:00", "closesAt": "startsAt"}]},
        "buyerGroups": [{"id": "friends", "name": "Friends", "codes": ["OLD"]}],
        "ticketTypes": [{"id": "child", "name": "Child", "price": 1000}, {"id": "regular", "name": "Regular"}],
        "categories": [{"id": "floor", "name": "Floor", "price": 3000}], "areas": [{"id": "floor", "name": "Standing", "category": "floor", "capacity": 50}],
        "dates": [f"{NEXT_YEAR}-06-11T19:30", f"{NEXT_YEAR}-06-12T19:30"]}
EVENT = f"gala-{NEXT_YEAR}-06-11"


class Concert(ConsoleTest):
    def test_from_the_presale_to_the_cancellation(self):
        self.open("/events/upload", "admin")
        self.upload(GALA)
        self.apply()
        self.go("/events?series=gala", "Presale: Friends first")
        self.edit()
        self.sell_by_telephone()
        self.postpone()
        self.write_to_holders()
        self.check_in_by_name()
        self.cancel()

    def go(self, path, text):
        self.browser.run("location.hash = arguments[0]", path)
        self.browser.wait_text(text)

    def upload(self, content):
        path = World.folder / "gala.json"
        path.write_text(json.dumps(content).replace("3000", "30.00"))
        self.browser.call("POST", f"/element/{self.browser.find('input[type=file]')}/value", {"text": str(path)})

    def apply(self):
        self.browser.press("main button", "Apply…")
        self.confirm()
        self.browser.wait_text("The file was applied.")

    def fill(self, **values):
        for name, value in values.items():
            self.browser.find(f"{TOP} [name='{name}']")
            self.browser.run("document.querySelector(arguments[0]).value = arguments[1]", f"{TOP} [name='{name}']", value)

    def preview(self, text):
        self.browser.click(f"{TOP} button[type=submit]")
        self.browser.wait_text(text, TOP)

    def change(self, setting, value, shown):
        self.browser.click(f"button[aria-label='Change: {setting}']")
        self.fill(value=value)
        self.preview("Apply this change?")
        self.assertIn(shown, self.browser.text(TOP))
        self.look("concert-edit-preview")
        self.confirm()

    def edit(self):
        self.go(f"/events/{EVENT}/file", "Price of Floor")
        self.look("concert-edit")
        for setting, value, shown, listed in (("Price of Floor", "35", "Floor · Price", "€35.00"),
                                              ("Access codes of Friends", "NEW", "Friends · Access codes", "NEW"),
                                              ("Capacity of Standing", "61", "Standing · Capacity", "61"),
                                              ("Start", f"{NEXT_YEAR}-06-11T20:15", "8:15", "8:15")):
            self.change(setting, value, shown)
            self.browser.wait_text(listed, "main table")
        edited = self.stack.admin("GET", f"/events/{EVENT}")
        self.assertEqual(edited["sale"]["phases"][1]["closesAt"], edited["startsAt"])
        self.upload(GALA)
        self.browser.wait_text("/categories/floor/price was changed in the console")
        for undone in ("/startsAt was changed", "/buyerGroups/friends/codes was changed", "instead of the 61"):
            self.assertIn(undone, self.browser.text())

    def sell_by_telephone(self):
        self.go(f"/events/{EVENT}/box-office", "Regular")
        self.browser.type("input[name=name]", "Zoë Marchetti")
        self.browser.type("input[name=phone]", "+49 30 1234-567")
        self.browser.click("main form button[type=submit]")
        self.browser.wait_text("€35.00", TOP)  # not the child's, although that type comes first
        self.browser.run("document.querySelectorAll('dialog [required]').forEach((e) => (e.type === 'checkbox' ? (e.checked = true) : (e.value = 'a friend')))")
        self.confirm()
        self.browser.wait_text("Booked")
        self.go("/support", "Support")
        self.browser.type("main input[name=query]", "1234/567")
        self.browser.keys("enter")
        self.browser.wait_text("Zoë Marchetti")
        self.assertEqual(self.stack.admin("GET", f"/events/{EVENT}/reservations")["reservations"][0]["phone"], "+49 30 1234-567")

    def postpone(self):
        self.go("/events/upload", "Event or series file")
        self.upload({**GALA, "dates": [f"{NEXT_YEAR}-06-12T19:30", f"{NEXT_YEAR}-06-18T19:30"]})
        self.fill(**{EVENT: "1"})
        self.look("concert-postponement")
        self.confirm()
        self.browser.wait_text("Jun 18")
        self.look("concert-dry-run")
        self.apply()
        self.assertIn(f"id: {EVENT}", self.browser.text())
        moved = self.stack.admin("GET", f"/events/{EVENT}")
        self.assertEqual((moved["startsAt"], moved["categories"][0]["price"]), (f"{NEXT_YEAR}-06-18T17:30:00.000Z", 3000))

    def write_to_holders(self):
        self.addCleanup(self.stack.add_mail_server(EVENT))
        self.go(f"/events/{EVENT}/holders", "Cancel this date…")
        self.browser.press("main button", "Write to the ticket holders…")
        self.fill(subject="North entrance", text="Use <b>it</b>.")
        self.preview("Use <b>it</b>.")
        self.look("concert-message")
        self.confirm()
        self.assertIn("North entrance", json.dumps(self.stack.admin("GET", f"/events/{EVENT}/audit")))

    def check_in_by_name(self):
        self.go("/keys", "New key…")
        self.browser.press("main button", "New key…")
        self.fill(name="north-door", kind="1", reach="series gala")
        self.preview("not shown again")
        self.look("concert-door-key")
        self.door = read_qr(self.browser.run("return decodeURIComponent(document.querySelector('dialog .qr').src.split(',')[1])"))
        self.browser.open(self.door)
        self.browser.size(*PHONE)
        self.browser.press("main button", "June 18")
        self.browser.type("#guest", "marchetti")
        self.browser.keys("enter")
        self.browser.wait_text("Zoë Marchetti")
        self.browser.screenshot(OUTPUT / "console-concert-door.png")
        self.browser.click(".guests li button")
        self.browser.find(".scan[data-verdict=admit]")

    def cancel(self):
        self.open(f"/events/{EVENT}/holders", "admin")
        self.browser.press("main button", "Cancel this date…")
        self.browser.wait_text("€35.00", TOP)
        self.fill(reason="storm")
        self.browser.click(f"{TOP} [name=understood]")
        self.look("concert-cancel")
        self.confirm()
        self.browser.wait_text("This date is cancelled.")
        self.browser.press("main a", "Open money")
        self.browser.wait_text("€35.00", "main table")
        self.browser.open(self.door)
        self.browser.wait_text("This date is cancelled.")
        self.open("/keys", "admin", "ko")
        self.look("concert-keys-ko")
        self.browser.click("button[aria-label$=north-door]")
        self.confirm()
        self.assertNotIn("north-door", json.dumps(self.stack.admin("GET", "/keys")))


if __name__ == "__main__":
    main()
