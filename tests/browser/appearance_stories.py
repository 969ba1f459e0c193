"""How it looks in the dark, and on a small phone."""
from stack import CONCERT, SMALL
from page_case import GOOD, PageTest


class Appearance(PageTest):
    def test_dark(self):
        self.views("dark", lambda: self.browser.dark(True))

    def test_narrow(self):
        self.views("narrow", lambda: self.browser.size(360, 740, True))

    def test_nothing_moves_where_that_is_not_wanted(self):
        self.browser.cdp("Emulation.setEmulatedMedia", features=[{"name": "prefers-reduced-motion", "value": "reduce"}])
        self.sell(CONCERT)
        self.browser.wait_text("available")
        self.assertEqual(self.browser.run("return document.getAnimations().length"), 0)
        self.join()
        self.wait_seat_map("seats")
        self.assertEqual(self.browser.run("return document.getAnimations().length"), 0)

    def test_korean(self):
        handle = self.browser.before_each_page(
            "for (const n of ['language', 'languages'])"
            "  Object.defineProperty(navigator, n, { get: () => (n === 'language' ? 'ko-KR' : ['ko-KR', 'en']) });")
        try:
            for width in (1280, 360):
                with self.subTest(width=width):
                    self.browser.size(width, 800, width == 360)
                    self.in_korean(f"korean-{width}")
                    self.tearDown()
        finally:
            self.browser.no_longer_before(handle)

    def in_korean(self, name):
        self.sell({**SMALL, "id": name})
        inside, _ = self.stack.enter(self.event, "first")
        self.wait_phase()
        self.browser.wait_text("줄 서기")
        self.assertEqual(self.browser.run("return document.documentElement.lang"), "ko")
        self.look(f"{name}-1-join")
        self.browser.type("#name", "김하나")
        self.browser.press("button", "줄 서기")
        self.browser.wait_text("대기자 이름: 김하나")
        self.look(f"{name}-2-line")
        self.stack.complete(self.event, inside)
        self.browser.click('[data-seat="room-1-1"]')
        self.look(f"{name}-3-seats")
        self.browser.press("button", "다음 단계")
        self.wait_seat_map("checkout")
        self.look(f"{name}-4-checkout")
        self.browser.press("button.test-card", "거절됨")
        self.browser.press("button", "결제하기")
        self.browser.wait_text("결제하지 못했습니다")
        self.look(f"{name}-5-declined")
        self.browser.press("button", "다시 결제하기")
        self.wait_seat_map("checkout")
        self.browser.press("button.test-card", "승인됨")
        self.browser.press("button", "결제하기")
        self.browser.wait_text("예매가 완료되었습니다")
        self.look(f"{name}-6-receipt")

    def views(self, name, become):
        become()
        self.sell(CONCERT)
        _, others = self.stack.enter(self.event, "somebody else")
        hold = self.stack.hold(self.event, others, {"seats": [f"A-4-{n}" for n in range(11, 15)]})[1]["holdId"]
        self.stack.pay(self.event, others, hold, {"method": "card", "card": GOOD})
        _, others = self.stack.enter(self.event, "yet another")
        self.stack.hold(self.event, others, {"seats": [f"A-5-{n}" for n in range(8, 13)]})
        self.browser.open(self.stack.url + "/")
        self.browser.wait_text("available")
        self.look(f"{name}-1-events")
        self.browser.open(f"{self.stack.url}/#/event/{self.event}")
        self.browser.wait_text("available")
        self.look(f"{name}-2-join")
        self.join()
        self.pick("A-3-10", "A-3-11")
        self.browser.wait(lambda: len(self.browser.all(".seat.sold")) >= 4, "what others bought")
        if name == "narrow":
            smallest = self.browser.run("const m = document.querySelector('.seat-map');"
                                        "return m.getBoundingClientRect().width / (m.viewBox.baseVal.width / 10)")
            self.assertGreaterEqual(smallest, 24, "seats are large enough to touch")
        self.look(f"{name}-3-seats")
        self.browser.press(".basket button", "Continue")
        self.browser.wait_text("Pay by card")
        self.wait_seat_map("checkout")
        self.browser.press("summary", "Cards that test rare errors")
        self.look(f"{name}-4-checkout")
        self.browser.press("button.test-card", "is accepted")
        self.browser.press("button", "Pay €")
        self.browser.wait_text("Your booking is confirmed")
        self.look(f"{name}-5-receipt")
