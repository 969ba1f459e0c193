"""The phones that people have: older browsers, storage that fails, clocks that are set, large text, odd languages."""
import webdriver
from programs import free_port
from stack import CONCERT, SMALL
from page_case import OUTPUT, PageTest, World

OLD_IPHONE = """delete AbortSignal.timeout; delete AbortSignal.any; delete AbortSignal.prototype.reason;
  delete HTMLFormElement.prototype.requestSubmit; delete window.BroadcastChannel; delete window.structuredClone;
  delete Array.prototype.at; delete Array.prototype.findLast; delete ShadowRoot.prototype.adoptedStyleSheets;
  delete CSSStyleSheet.prototype.replaceSync;"""
BLOCKED = """for (const name of ['localStorage', 'sessionStorage'])
  Object.defineProperty(window, name, { configurable: true, get() { throw new DOMException('', 'SecurityError'); } });"""
FULL = "Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); };"
# What reaches beyond the screen, or beyond its own box, unless it is meant to scroll.
STICKS_OUT = """return [...document.querySelectorAll('body *')]
  .filter((e) => e.checkVisibility() && !e.closest('.seat-window, .unseen, .skip, svg, input, select'))
  .filter((e) => e.getBoundingClientRect().right > 391 || e.getBoundingClientRect().left < -1 ||
                 (e.clientWidth && e.scrollWidth > e.clientWidth + 25))
  .map((e) => e.outerHTML.slice(0, 100));"""


class Phone(PageTest):
    def setUp(self):
        super().setUp()
        self.browser.size(390, 844, mobile=True)

    def on_each_page(self, script):
        self.addCleanup(self.browser.no_longer_before, self.browser.before_each_page(script))

    def wait_first_in_line(self, **more):
        self.sell(SMALL, **more)
        self.inside, _ = self.stack.enter(self.event, "inside")
        self.join()
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place")

    def buy(self):
        self.stack.complete(self.event, self.inside)
        self.choose("room-1-1")
        self.pay()
        self.browser.wait_text("Your booking is confirmed")

    def test_an_older_iphone(self):
        self.on_each_page(OLD_IPHONE)
        self.wait_first_in_line()
        self.buy()
        self.no_complaints()
        self.browser.run("""document.head.append(Object.assign(document.createElement('script'), { src: 'embed.js' }));
            const line = document.body.appendChild(document.createElement('sluice-line'));
            line.setAttribute('event', arguments[0]);""", self.event)
        self.browser.wait(lambda: self.browser.run("return document.querySelector('sluice-line').shadowRoot?.querySelector('button')"), "embed.js")

    def buy_without_storage(self):
        self.wait_first_in_line()
        self.browser.wait_text("do not reload it")
        self.browser.click("#language")
        self.browser.wait_text("새로 고치지 마세요")
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the same place")
        self.look("73-not-stored")
        self.assertNotIn("token", self.browser.run("return JSON.stringify(history.state)"))
        self.browser.click("#language")
        self.browser.wait_text("do not reload it")
        self.assertEqual(self.stack.stats(self.event)["waitingUsers"], 1)
        self.buy()
        self.browser.open(self.stack.url + "/healthz")

    def test_blocked_storage(self):
        self.on_each_page(f"if (location.pathname === '/') {{ {BLOCKED} }}")
        self.buy_without_storage()

    def test_full_storage(self):
        self.on_each_page(FULL)
        self.buy_without_storage()

    def test_storage_that_is_cleared(self):
        self.wait_first_in_line()
        self.browser.wait_text("You may reload")
        self.browser.run("localStorage.clear(); sessionStorage.clear()")
        self.browser.wait_text("do not reload it")
        self.buy()

    def test_another_language_keeps_what_was_typed(self):
        self.sell(SMALL)
        self.stack.enter(self.event, "first")
        self.browser.wait_text("Join the line")
        self.browser.type("#name", "Ada")
        self.browser.click("#language")
        self.browser.wait_text("줄 서기")
        self.browser.wait(lambda: self.browser.run("return document.getElementById('name').value") == "Ada", "the name")

    def test_the_clock_is_set_during_checkout(self):
        self.sell(CONCERT)
        self.join()
        self.choose("A-6-12")
        self.wait_seat_map("checkout")
        shown = self.browser.wait(lambda: "4:" in (text := self.browser.text(".timer")) and text, "the countdown")
        self.browser.run("const real = Date.now; Date.now = () => real() + 3600000")
        self.browser.wait(lambda: self.browser.text(".timer") != shown, "the next second")
        self.assertIn("4:", self.browser.text(".timer"))
        self.pay()
        self.browser.wait_text("Your booking is confirmed")

    def test_invalid_languages(self):
        self.on_each_page("""Object.defineProperty(navigator, 'languages', { get: () => ['en-US@posix', 'C', ''] });
            Object.defineProperty(navigator, 'language', { get: () => undefined });
            if (location.host) localStorage.setItem('sluice.language', '"??"');""")
        self.sell(CONCERT)
        self.browser.wait_text("€89.00")
        self.no_complaints()

    def test_a_signature_is_not_called_right_unchecked(self):
        self.wait_first_in_line(receipts=True)
        self.browser.open(f"{self.stack.url}/#/order/{self.event}")

        def verdict():
            self.browser.press("button", "Check this receipt")
            self.browser.wait(lambda: not self.browser.all("button.busy"), "a verdict")
            return "this position yet" not in self.browser.text() and self.browser.text(".join .notice")
        self.assertIn("It holds", self.browser.wait(verdict, "the signed order", 30))
        self.browser.run("crypto.subtle.verify = async () => false")
        self.assertIn("the signature of the order is wrong", verdict())
        self.browser.run("""const real = crypto.subtle.importKey.bind(crypto.subtle);
            crypto.subtle.importKey = (...a) => a[2].name === 'Ed25519' ? Promise.reject(new DOMException('', 'NotSupportedError')) : real(...a);""")
        self.assertIn("the signature was not checked", verdict())
        self.assertNotIn("It holds", self.browser.text())

    def test_text_at_200_percent(self):
        def fits(view):
            for language in ("en", "ko"):
                self.browser.wait(lambda: self.browser.run("return document.documentElement.lang") == language, language)
                self.browser.find(ready[view])
                self.look(f"74-large-{view}-{language}")
                self.assertEqual(self.browser.run("return getComputedStyle(document.body).fontSize"), "32px")
                self.assertEqual(self.browser.run(STICKS_OUT), [], f"{view} in {language}")
                self.browser.click("#language")
            self.browser.wait(lambda: self.browser.run("return document.documentElement.lang") == "en", "English")
        ready = {"events": ".event .price", "join": ".state:not(:empty)", "line": ".waiting progress[value]", "seats": ".chosen li",
                 "checkout": ".seat-map[width]", "receipt": "[data-stage=CONFIRMED]"}
        self.browser = webdriver.Browser(free_port(), World.folder / "large-text", OUTPUT / "large-text.log", "--blink-settings=defaultFontSize=32")
        self.addCleanup(self.browser.close)
        self.browser.size(390, 844, mobile=True)
        self.sell(CONCERT, admission={"usersPerMinute": 6000, "maxActiveUsers": 1})
        inside, _ = self.stack.enter(self.event, "inside")
        self.browser.open(self.stack.url + "/#/")
        fits("events")
        self.browser.open(f"{self.stack.url}/#/event/{self.event}")
        fits("join")
        self.join()
        self.at_step("line")
        fits("line")
        self.stack.complete(self.event, inside)
        self.wait_seat_map("seats")
        self.pick("A-6-12")
        fits("seats")
        self.choose()
        fits("checkout")
        self.wait_seat_map("checkout")
        self.pay()
        self.at_step("receipt")
        fits("receipt")
