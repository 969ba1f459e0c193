"""The three demo sales of tools/demo, walked on a phone."""
import pathlib
import re
import shutil
import subprocess
import tempfile

import webdriver
from programs import REPOSITORY
from stack import Stack, http
from page_case import GOOD, OUTPUT, PageSteps, World
from example_shop import ExampleShop

DEMOS = REPOSITORY / "tools" / "demo"
QR = "svg.qr"
# Whether the element is on the screen before any scrolling, and nothing covers its middle.
ON_FIRST_SCREEN = """const e = document.querySelector(arguments[0]);
  scrollTo(0, 0);
  const { left, top, width, height, bottom } = e.getBoundingClientRect();
  return top >= 0 && bottom <= innerHeight && e.contains(document.elementFromPoint(left + width / 2, top + height / 2));"""


class SaleTest(PageSteps):
    """A node of its own, since the demos' events have fixed ids."""

    def setUp(self):
        World.begin()
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-sale-"))
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        shutil.copytree(DEMOS, self.folder / "demo")
        self.stack, self.browser = Stack(self.folder, OUTPUT), World.browser
        self.addCleanup(self.stack.stop)
        self.addCleanup(self.browser.open, "about:blank")
        self.browser.size(390, 844, mobile=True)
        self.browser.dark(False)
        self.browser.complaints()

    def ctl(self, *words):
        done = self.stack.node.ctl(*words)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def apply(self, name, *changes):
        """`changes` are pairs of a pattern in the demo's file and its replacement."""
        file = self.folder / "demo" / name
        text = file.read_text()
        for pattern, replacement in changes:
            text, count = re.subn(pattern, replacement, text)
            self.assertEqual(count, 1, pattern)
        file.write_text(text)
        self.ctl("event", "apply", "-f", file)

    def start(self, language, address=""):
        self.browser.open(self.stack.url + "/")
        self.browser.run("localStorage.clear(); localStorage.setItem('sluice.language', JSON.stringify(arguments[0]))", language)
        self.browser.open("about:blank")
        self.browser.open(f"{self.stack.url}/#/{address}")

    def in_both_languages(self, name, ready):
        """Looks at the view in the present language and in the other, and returns to the first."""
        for _ in range(2):
            self.browser.find(ready)
            language = self.browser.run("return document.documentElement.lang")
            self.look(f"sale-{name}-{language}")
            self.browser.screenshot(self.output(f"sale-{name}-{language}-screen"), whole=False)
            self.browser.run("document.getElementById('language').click()")
            self.browser.wait(lambda: self.browser.run("return document.getElementById('language')?.lang") == language, "the other language")
        self.browser.find(ready)

    def assert_on_first_screen(self, *selectors):
        for css in selectors:
            self.assertTrue(self.browser.run(ON_FIRST_SCREEN, css), f"{css} is not on the first screen")

    def assert_in_order(self, *selectors):
        edges = self.browser.run("scrollTo(0, 0); return arguments[0].map((css) => document.querySelector(css).getBoundingClientRect())"
                                 ".flatMap((box) => [box.top, box.bottom])", selectors)
        self.assertEqual(edges, sorted(edges), selectors)

    def select(self, css, value):
        self.browser.click(f'{css} option[value="{value}"]')

    def join_line(self):
        self.wait_phase()
        self.browser.click(".view-join button[type=submit]")

    def booked(self):
        """The items of this browser's confirmed bookings, as the node has them."""
        token = self.browser.run("return JSON.parse(localStorage.getItem('sluice.bookings'))[0].token")
        return [item for r in self.stack.reservations(token) if r["state"] == "CONFIRMED" for item in r["items"]]

    def other_buyer(self, body):
        """Holds something, and returns a function that releases it."""
        _, admission = self.stack.enter(self.event, None)
        status, hold = self.stack.hold(self.event, admission, body)
        self.assertEqual(status, 201, hold)
        url = f"{self.stack.url}/api/v1/events/{self.event}/holds/{hold['holdId']}"
        return lambda: self.assertEqual(http("DELETE", url, token=admission)[0], 204)


class Theatre(SaleTest):
    event = "hamlet-2030-04-12"

    def scan(self, ticket):
        """What a camera reads in the ticket's QR code."""
        picture = self.folder / "ticket.png"
        self.browser.run("arguments[0].scrollIntoView({ block: 'center' })", {webdriver.ELEMENT: ticket})
        self.browser.element_screenshot(ticket, picture)
        return subprocess.run(["zbarimg", "--quiet", "--raw", "--nodbus", picture], capture_output=True, text=True, check=True).stdout.strip()

    def check_in(self, code, scan):
        status, answer = http("POST", f"{self.stack.url}/api/v1/door/events/{self.event}/check-ins", {"code": code, "scanId": scan}, self.stack.key)
        return status, answer.get("result", answer.get("code"))

    def codes(self):
        self.browser.find(QR)
        return [self.scan(ticket) for ticket in self.browser.all(QR)]

    def test_from_the_date_picker_to_the_door(self):
        self.apply("theatre.yaml")
        self.start("en")
        self.browser.wait_text("20 dates")
        self.assertEqual(len(self.browser.all(".event")), 1)
        self.browser.press("h2 a", "Hamlet")
        self.in_both_languages("theatre-1-dates", ".description p")
        self.assertTrue(self.browser.run("return document.querySelector('.picture').naturalWidth"))
        self.assertEqual(len(self.browser.all(".date")), 20)
        self.browser.click(f'.date[href$="{self.event}/book"]')

        self.in_both_languages("theatre-3-hall", ".seat-map[width]")
        self.assert_on_first_screen(".best", ".seat-window", ".basket button.main")
        self.assertLess(self.browser.run("return document.querySelector('.seat-window').getBoundingClientRect().top / innerHeight"), 0.45)
        self.select("[data-type=adult]", 2)
        self.select("[data-type=child]", 1)
        self.select("[name=category]", "First")
        self.assertEqual(self.browser.text(".total .amount"), "€143.00")
        self.in_both_languages("theatre-4-best", ".chosen li")
        self.browser.press(".basket button", "Continue")

        self.in_both_languages("theatre-5-checkout", ".pictures")
        self.assert_on_first_screen(".order")
        self.assert_in_order("#email", ".checkout .links", ".pay-bar button")
        self.card(GOOD)
        self.browser.press("button", "Pay €143.00")
        self.browser.wait_text("An e-mail address is required")
        self.browser.type("#email", "ada@example.org")
        self.browser.press("button", "Pay €143.00")
        self.in_both_languages("theatre-6-tickets", QR)
        self.assert_in_order(QR, "main :is(button, .button)")
        items = self.booked()
        self.assertEqual(sorted((i["ticketType"], i["price"]) for i in items), [("adult", 5900), ("adult", 5900), ("child", 2500)])
        numbers = sorted(int(i["number"]) for i in items)
        self.assertEqual((len({(i["block"], i["row"]) for i in items}), numbers[2] - numbers[0]), (1, 2), "side by side")
        before = self.codes()
        self.assertEqual(len(set(before)), 3)

        # One adult stays at home, and the other moves to a cheaper seat.
        self.browser.press("a", "Exchange or return")
        self.browser.press(".tick", "Adult")
        self.in_both_languages("theatre-7-change", ".giving input:checked")
        self.browser.press(".giving button", "Return")
        self.browser.press("button", "Yes, return and refund")
        self.browser.press("a", "Exchange or return")
        self.browser.press(".tick", "Adult")
        self.browser.press("button", "Choose a replacement")
        self.select("[data-type=adult]", 1)
        self.select("[name=category]", "Premium")
        self.browser.press(".basket button", "Exchange")
        self.browser.wait_text("This costs more than what you give back.")
        self.select("[name=category]", "Second")
        self.in_both_languages("theatre-8-exchange", ".chosen li")
        self.browser.press(".basket button", "Exchange")
        self.browser.wait_text("Your refund: €20.00")
        self.browser.press("button", "Yes, exchange")
        self.at_step("booking")
        self.assertEqual(sorted((i["ticketType"], i["price"]) for i in self.booked()), [("adult", 3900), ("child", 2500)])
        self.in_both_languages("theatre-9-exchanged", QR)
        after = self.codes()
        self.assertEqual([self.check_in(code, f"first-{i}") for i, code in enumerate(after)], [(200, "ADMITTED")] * 2)
        self.assertEqual(self.check_in(after[0], "again"), (409, "ALREADY_CHECKED_IN"))
        self.assertEqual(sorted(self.check_in(code, f"old-{i}") for i, code in enumerate(set(before) - set(after))),
                         [(409, "TICKET_EXCHANGED"), (409, "TICKET_REFUNDED")])
        self.no_complaints(allowed=["status of 422"])


class University(SaleTest):
    event = "registration"

    def find_course(self, query, area):
        self.browser.type("#search", query)
        self.browser.find(f'[data-area="{area}"]')
        return f'[data-area="{area}"]'

    def add(self, area):
        self.browser.click(self.find_course(area, area) + " .pick")

    def test_from_preparing_in_line_to_a_swap_and_a_waiting_list(self):
        self.apply("university.yaml", (r"maxActiveUsers: \d+", "maxActiveUsers: 1"),
                   (r"\nidentity:", "\nareas: [{id: KOR102-A, capacity: 1}]\nidentity:"))
        ahead, _ = self.stack.enter(self.event, None)
        self.start("ko", f"event/{self.event}")
        self.wait_phase()
        self.assertNotIn("가격", self.browser.text())
        self.assertNotIn("결제", self.browser.text("#steps"))
        self.join_line()

        self.browser.press("summary", "미리 담아 두기")
        self.browser.wait_text("300개 중 1–12")
        self.assertLess(self.browser.run("return document.querySelectorAll('main *').length"), 400)
        self.add("CS101-A")
        self.add("CS102-A")
        self.browser.wait_text("7 / 18학점", ".total")
        self.browser.wait_text("분반은 1개만", self.find_course("cs 102", "CS102-B"))
        self.browser.wait_text("Final-year students 전용", self.find_course("machine learn", "CS401-A"))
        self.browser.press("summary", "입장 코드가 있으신가요?")
        self.browser.type("#late-code", "SENIOR")
        self.browser.press("button", "적용")
        self.browser.wait_text("시간과 겹칩니다", '[data-area="CS401-A"]')  # Monday, with CS102-A
        self.browser.click('[data-area="CS401-A"] .pick')
        self.browser.wait_text("둘 중 하나만", ".preparation .problem")
        self.in_both_languages("university-1-prepared", ".chosen li")

        self.stack.complete(self.event, ahead)
        self.in_both_languages("university-2-registered", "[data-stage=CONFIRMED]")
        self.assertNotRegex(self.browser.text(), "무료|합계")
        self.assertEqual(sorted(i["area"] for i in self.booked()), ["CS101-A", "CS102-A"])

        self.browser.press(".state-card a", "내 시간표")
        self.browser.press('.courses [data-area="CS102-A"] a', "정정")
        self.browser.wait_text("1개 중 1–1")
        self.browser.click('[data-area="CS102-B"] .pick')
        self.in_both_languages("university-3-swap", ".weekday li.booked")
        self.browser.press(".basket button", "정정하기")
        self.browser.press("button", "네, 정정합니다")
        self.browser.find('.courses [data-area="CS102-B"]')
        self.assertEqual(sorted(i["area"] for i in self.booked()), ["CS101-A", "CS102-B"])

        self.ctl("event", "set", self.event, "--max-active-users", "100")
        release = self.other_buyer({"area": "KOR102-A", "quantity": 1})
        self.browser.press("a", "과목 추가 신청")
        self.in_both_languages("university-4-add", ".view-seats .weekday li")
        self.assert_on_first_screen(".timetable", "#search", ".basket button.main")
        self.browser.click(self.find_course("ㅎㄷㅅ", "KOR102-A") + " a")
        self.in_both_languages("university-5-join-list", ".view-waiting form")
        self.browser.press("button", "대기 신청하기")
        self.browser.wait_text("내 대기 순번: 1번")
        self.in_both_languages("university-6-listed", "[data-state=WAITING]")
        release()
        self.browser.find("[data-state=OFFERED]")
        self.browser.press("a", "수강신청 화면으로")
        self.browser.wait_text("10 / 18학점", ".total")  # the offer counts
        self.browser.press("a", "배정되었습니다")
        self.in_both_languages("university-7-offer", "[data-state=OFFERED]")
        self.assertRegex(self.browser.text(".timer"), r"59:\d\d|1:00:00")
        self.browser.press("button", "수락하기")
        self.browser.find("[data-stage=CONFIRMED]")
        self.assertEqual(sorted(i["area"] for i in self.booked()), ["CS101-A", "CS102-B", "KOR102-A"])
        self.no_complaints()


class FlashSale(SaleTest):
    event = "drop"

    def test_from_the_sizes_through_the_shop(self):
        shop = ExampleShop(self.folder, self.stack.key, self.stack.node).start()
        self.addCleanup(shop.stop)
        self.apply("flash-sale.yaml", (r"127\.0\.0\.1:3000", f"127.0.0.1:{shop.port}"), (r"maxActiveUsers: \d+", "maxActiveUsers: 1"),
                   (r"(id: hoodie-l,.*capacity: )\d+", r"\g<1>1"))
        ahead, admission = self.stack.enter(self.event, None)
        self.start("en", f"event/{self.event}")
        self.join_line()
        self.browser.press("button", "Prepare your selection")
        for size in ("hoodie-m", "hoodie-l", "sneaker-42"):  # a second size replaces the first
            self.browser.click(f'.size[data-area="{size}"]')
        self.assertEqual(self.browser.text(".total .amount"), "€248.00")
        self.in_both_languages("shop-1-prepared", ".size[aria-pressed=true]")

        hold = self.stack.hold(self.event, admission, {"area": "hoodie-l", "quantity": 1})[1]["holdId"]
        self.assertEqual(shop.press(shop.open_checkout(self.event, hold), "pay").status, 303)
        self.stack.complete(self.event, ahead, range(200, 500))
        self.at_step("seats")
        self.browser.wait_text("Not enough available", ".chosen")
        self.browser.press(".basket button", "Continue")
        self.browser.wait_text("Hoodie L is sold out.")
        self.browser.click('.size[data-area="hoodie-xl"]')
        self.browser.click('[data-area="cap"] .pick')
        self.in_both_languages("shop-2-sizes", ".size.out")
        self.assert_on_first_screen(".sizes", ".basket button.main")
        self.browser.press(".basket button", "Continue")
        self.in_both_languages("shop-3-checkout", ".pay-bar")
        self.browser.press("button", "Continue to the shop")
        self.browser.wait_text("€277.00", "#amount")
        self.browser.click("#pay")
        self.in_both_languages("shop-4-booked", "[data-stage=CONFIRMED]")
        self.assertEqual(sorted(i["area"] for i in self.booked()), ["cap", "hoodie-xl", "sneaker-42"])
        self.assertNotIn("Exchange", self.browser.text(), "only the shop changes its orders")
        self.no_complaints(allowed=[f"/{self.event}/holds", f"{shop.port}/favicon.ico"])  # the refused size, and the hold that was booked
