"""From the checkout's address to the scan at the door, on a phone."""
import subprocess

from stack import SMALL, http
from page_case import PageTest

# Stands in for the phone's camera, which sees the codes in `inView`.
CAMERA = """window.inView = []; window.frames_ = 0;
  window.BarcodeDetector = class {
    static async getSupportedFormats() { return ['qr_code']; }
    async detect() { ++window.frames_; return window.inView.map((rawValue) => ({ rawValue })); }
  };
  navigator.mediaDevices.getUserMedia = async () => {
    const canvas = document.createElement('canvas');
    canvas.getContext('2d').fillRect(0, 0, 300, 150);
    return (window.camera = canvas.captureStream());
  };"""
TYPES = [{"id": "adult", "name": "Adult"}, {"id": "child", "name": "Child", "price": 1000}]


class Tickets(PageTest):
    def setUp(self):
        super().setUp()
        self.browser.size(390, 844, mobile=True)

    def booked(self):
        """Somebody has an adult's and a child's ticket; what the API says of them."""
        self.sell(SMALL, tickets=True, ticketTypes=TYPES)
        token, admission = self.stack.enter(self.event, "ada")
        hold = self.stack.hold(self.event, admission, {"items": [{"seat": "room-1-1"}, {"seat": "room-1-2", "ticketType": "child"}]})[1]
        paid = self.stack.pay(self.event, admission, hold["holdId"], {"method": "card", "card": "4242424242424242"})[1]
        return http("GET", f"{self.stack.url}/api/v1/reservations/{paid['reservationId']}/tickets", token=token)[1]

    def door_key(self):
        self.addCleanup(self.stack.admin, "DELETE", "/keys/north")
        return self.stack.admin("POST", "/keys", {"name": "north", "role": "door"})["key"]

    def open_anew(self, url):
        self.browser.open("about:blank")
        self.browser.open(url)

    def sign_in(self):
        self.open_anew(f"{self.stack.url}/door#key={self.door_key()}")
        self.browser.click(".door-events button")
        self.browser.find("#code")

    def codes_on_screen(self, name):
        self.look(name)
        read = subprocess.run(["zbarimg", "--quiet", "--raw", "--nodbus", self.output(name)], capture_output=True, text=True, check=False)
        return sorted(read.stdout.split())

    def printed_codes(self, name):
        self.browser.size(720, 1000)
        self.browser.cdp("Emulation.setEmulatedMedia", media="print")
        try:
            self.assertNotRegex(self.browser.text(), "Print tickets|Booking number")
            return self.codes_on_screen(name)
        finally:
            self.browser.cdp("Emulation.setEmulatedMedia", media="")
            self.browser.size(390, 844, mobile=True)

    def verdict(self, *texts):
        for text in texts:
            self.browser.wait_text(text, ".latest")

    def test_the_code_on_the_screen_admits_once(self):
        self.sell(SMALL, tickets=True, contact="required")
        self.addCleanup(self.stack.add_mail_server(self.event))
        self.join()
        self.choose("room-1-1")
        self.browser.type("input[type=email]", "ada@example.org")
        self.pay()
        self.browser.wait_text("Mail about this booking goes to ada@example.org.")
        self.browser.dark(True)
        [link] = self.codes_on_screen("tickets-booked-dark")
        self.browser.dark(False)
        self.assertEqual(self.printed_codes("tickets-booked-print"), [link])
        self.browser.press("summary", "Send the mail again")
        self.browser.type("#mail-to", "ada@example.com")
        self.browser.press("button", "Send mail")
        self.browser.wait_text("A mail is on its way to ada@example.com.")

        for _ in range(2):  # ends the buyer's token
            self.stack.admin("POST", "/cluster/actions/renew-keys", {})
        self.browser.reload()
        self.browser.find(".view-tickets .qr")
        replaced, [link] = link, self.codes_on_screen("tickets-replaced")
        self.assertNotEqual(link, replaced)
        short_code = self.browser.text(".ticket code")

        self.open_anew(link)
        self.browser.wait_text("This page is for door staff.")
        self.browser.type("#key", "slk_wrong")
        self.browser.press("button", "Sign in")
        self.browser.wait_text("This key is not accepted")
        self.look("door-sign-in")
        self.browser.type("#key", self.door_key())
        self.browser.press("button", "Sign in")
        self.browser.click(".door-events button")
        self.verdict("Admit", "The room · Row 1, seat 1")
        self.browser.wait_text("1 checked in · 1 sold")
        self.look("door-admit")

        self.open_anew(link)  # as the camera app does
        self.verdict("Already checked in", "scanned by north")
        self.browser.run("window.confirm = () => true")
        self.browser.press(".latest button", "Undo check-in")
        self.verdict("Check-in undone")
        self.browser.write(short_code.lower())  # as a hand scanner does, with the focus elsewhere
        self.browser.keys("enter")
        self.verdict("Admit")
        self.browser.reload()
        self.browser.wait_text("1 checked in · 1 sold")
        self.assertEqual(self.browser.all(".scan"), [])

    def test_the_link_opens_the_booking_on_another_device(self):
        booked = self.booked()
        codes = sorted(ticket["qr"] for ticket in booked["tickets"])
        self.open_anew(booked["link"])
        self.browser.wait_text("Ticket 2 of 2")
        self.assertIn("Child", self.browser.text(".ticket-list"))
        self.assertEqual(self.codes_on_screen("tickets-link"), codes)

        self.browser.run("HTMLAnchorElement.prototype.click = () => {}; URL.createObjectURL = (file) => (window.saved = file, '')")
        self.browser.press("button", "Add to calendar")
        self.assertIn("SUMMARY:String quartet by candlelight", self.browser.wait(lambda: self.browser.run("return window.saved?.text()"), "the file"))

        self.assertEqual(self.printed_codes("tickets-print"), codes)
        self.no_complaints()

        self.browser.run("location.hash = '#/'")
        self.browser.find(".view-events")
        self.browser.offline(True)
        self.addCleanup(self.browser.offline, False)
        self.browser.run("location.href = arguments[0]", booked["link"])
        self.browser.wait_text("as it was last loaded")
        self.assertEqual(len(self.browser.all(".qr")), 2)
        self.browser.offline(False)
        self.open_anew(booked["link"][:-1])
        self.browser.wait_text("This link does not open a booking")

    def test_the_camera_reads_one_ticket_at_a_time_in_korean(self):
        adult, child = self.booked()["tickets"]
        self.addCleanup(self.browser.no_longer_before, self.browser.before_each_page(CAMERA))
        self.sign_in()
        self.browser.click("#language")
        self.browser.press("button", "카메라로 스캔")

        def show(*codes):
            seen = self.browser.run("window.inView = arguments[0]; return window.frames_", codes)
            self.browser.wait(lambda: self.browser.run("return window.frames_") > seen + 3, "some frames")
        show(adult["qr"], child["qr"])
        self.assertEqual(self.browser.all(".scan"), [])
        show(child["qr"])
        self.verdict("입장 가능", "Child")
        show("https://elsewhere.example/")
        self.verdict("유효하지 않은 티켓")
        self.assertEqual(len(self.browser.all(".scan")), 2)
        self.look("door-camera-ko")
        self.browser.press("button", "카메라 끄기")
        self.browser.wait(lambda: self.browser.run("return !window.camera.active"), "the camera to stop")

    def test_a_scan_whose_answer_was_lost_is_repeated_not_refused(self):
        code = self.booked()["tickets"][0]["shortCode"]
        self.sign_in()
        self.browser.run("const real = fetch; window.fetch = (...call) => real(...call).then(() => Promise.reject(new TypeError('lost')))")
        self.browser.type("#code", code)
        self.browser.keys("enter")
        self.verdict("No answer")
        self.assertEqual(self.stack.stats(self.event)["checkedIn"], 1)
        self.browser.reload()
        for expected in ("Admit", "Already checked in"):
            self.browser.type("#code", code)
            self.browser.keys("enter")
            self.verdict(expected)
        self.look("door-refused")
