"""Paying on a provider's page or in a shop, and what a booking shows after refunds. On a phone, in both languages."""
import secrets

from stack import CONCERT, http
from page_case import PageTest
from programs import wait_for

# Fits on a phone without scrolling.
NARROW = [{"id": "floor", "name": "Floor", "blocks": [{"id": "A", "name": "Block A", "category": "front", "rows": 3, "seatsPerRow": 8}]}]


class PaymentTest(PageTest):
    def setUp(self):
        super().setUp()
        self.browser.size(360, 740, True)
        self.hosted = self.stack.provider
        self.addCleanup(self.hosted.behave)

    def hold(self, *seats, **event):
        self.sell(CONCERT, sections=NARROW, areas=[], **event)
        self.join()
        self.choose(*seats)

    def look_in_both_languages(self, name, english, korean):
        self.browser.wait_text(english)
        self.look(f"pay-{name}-en")
        self.browser.run("document.getElementById('language').click()")
        self.browser.wait_text(korean)
        self.look(f"pay-{name}-ko")
        self.browser.run("localStorage.removeItem('sluice.language')")
        self.browser.reload()
        self.browser.wait_text(english)

    def back(self):
        self.browser.call("POST", "/back", {})

    def post(self, path, body):
        status, answer = http("POST", self.stack.url + path, body, self.stack.key, Idempotency_Key=secrets.token_hex(8))
        self.assertEqual(status, 200, answer)
        return answer

    def show_tab_again(self):
        self.browser.run("document.dispatchEvent(new Event('visibilitychange'))")


class Redirect(PaymentTest):
    def test_scenario_5_back_and_a_second_tab_offer_the_same_page(self):
        self.hold("A-1-1", "A-1-2", payment="stripe")
        self.look_in_both_languages("1-checkout", "This is a test site", "결제사 화면에서")
        self.assertEqual(self.browser.all("#card"), [])
        page = self.pay_at_provider()
        self.back()
        self.browser.wait_text("Time left to pay")
        self.look_in_both_languages("2-unpaid", "Finish your payment", "결제를 완료해 주세요")
        self.browser.run("window.open(location.href)")
        self.browser.to_new_tab()
        self.browser.press("button", "Continue payment")
        self.browser.find("#pay")
        self.assertEqual(self.browser.run("return location.href"), page)
        self.browser.click("#pay")
        self.browser.wait_text("Your booking is confirmed")
        self.assertEqual(self.browser.run("return location.search"), "")
        self.browser.close_tab()
        self.browser.wait_text("Your booking is confirmed")
        [booking] = self.own_reservations()
        self.assertEqual(self.hosted.money(booking["reservationId"])["captures"], 1)
        self.no_complaints(["favicon"])

    def test_scenario_6_cancelling_keeps_the_places(self):
        self.hold("A-1-1", payment="stripe")
        first = self.pay_at_provider()
        self.browser.click("#back")
        self.browser.press("button", "Cancel payment")
        self.browser.press("button", "Yes, cancel")
        self.browser.wait_text("your order is still held for you")
        self.look_in_both_languages("3-abandoned", "The payment was cancelled", "결제가 취소되었습니다")
        self.assertEqual(self.hosted.checkout(self.journey()["reservation"])["state"], "EXPIRED")
        self.browser.press("button", "Pay again")
        self.assertNotEqual(self.pay_at_provider(), first)
        self.browser.click("#pay")
        self.browser.wait_text("Your booking is confirmed")

    def test_scenario_1_the_visit_ends_meanwhile(self):
        self.hold("A-1-1", payment="stripe")
        token = self.journey()["token"]
        self.pay_at_provider()
        self.browser.click("#challenge")
        self.stack.complete(self.event, token)
        self.browser.click("#approve")
        self.browser.wait_text("Your booking is confirmed")

    def test_the_link_is_slow_and_streams_are_blocked(self):
        self.addCleanup(self.browser.no_longer_before, self.browser.before_each_page("delete window.EventSource"))
        self.hold("A-1-1", payment="stripe")
        self.hosted.fault("open", "429", 1000)
        self.wait_seat_map("checkout")
        self.browser.press("button", "Pay €")
        self.look_in_both_languages("4-opening", "Opening the payment page", "결제 화면으로 이동하고 있습니다")
        self.hosted.behave()
        self.browser.find("#pay", seconds=60)

    def test_coming_back_in_another_browser(self):
        self.hold("A-1-1", payment="toss", currency="KRW")
        token = self.journey()["token"]
        page = self.pay_at_provider()
        self.browser.open(self.stack.url + "/docs")
        self.browser.run("localStorage.clear(); sessionStorage.clear()")
        self.browser.open(page)
        self.browser.click("#pay")
        self.look_in_both_languages("5-other-browser", "Please do not pay again", "선택을 진행하던 화면에서")
        wait_for(lambda: self.stack.reservations(token)[0]["state"] == "CONFIRMED")

    def test_a_refused_key_is_not_blamed_on_the_card(self):
        self.hold("A-1-1", payment="stripe")
        self.hosted.habits(keyRevoked=True)
        self.wait_seat_map("checkout")
        self.browser.press("button", "Pay €")
        self.look_in_both_languages("6-unavailable", "This is not a problem with your card", "카드의 문제는 아닙니다")
        self.hosted.behave()
        self.browser.press("button", "Pay again")
        self.pay_at_provider()

    def test_a_live_account_shows_no_test_cards(self):
        self.addCleanup(self.browser.no_longer_before, self.browser.before_each_page("""
            const real = window.fetch;
            window.fetch = async (path, o) => {
              const answer = await real(path, o);
              if (!/events\\/[^/]+$/.test(path)) return answer;
              return new Response((await answer.text()).replace('"test":true', '"test":false'), answer);
            };"""))
        self.hold("A-1-1")
        self.browser.find("#card:not([placeholder])")
        self.assertEqual(self.browser.all(".test-card"), [])
        self.assertNotIn("test site", self.browser.text())


class Shop(PaymentTest):
    def shop(self, step, body):
        return self.post(f"/api/v1/events/{self.event}/holds/{self.held}/{step}", body)

    def hold_for_shop(self):
        self.hold("A-1-1", payment="external", checkoutUrl=self.stack.url + "/healthz?from=sluice")
        self.held = self.journey()["hold"]["holdId"]

    def test_hand_over_and_back(self):
        self.hold_for_shop()
        self.look_in_both_languages("7-shop", "Continue to the shop", "판매처로 이동하기")
        self.wait_seat_map("checkout")
        self.browser.press("button", "Continue to the shop")
        self.browser.wait_text("alive", "body")
        self.assertEqual(self.browser.run("return location.search"), f"?from=sluice&event={self.event}&hold={self.held}")
        self.shop("checkout", {})
        self.back()
        self.browser.with_text("button", "Continue payment")
        self.assertNotIn("Cancel payment", self.browser.text())
        self.shop("book", {"orderId": "1", "amount": 8900})
        self.look_in_both_languages("8-shop-booked", "Ask the shop about cancellations", "취소는 판매처에 문의하세요")
        self.assertNotIn("Cancel this booking", self.browser.text())

    def test_a_booking_after_an_ended_checkout_is_found(self):
        self.hold_for_shop()
        self.shop("checkout", {})
        self.show_tab_again()
        self.browser.wait_text("Finish your payment")
        path = f"{self.stack.url}/api/v1/events/{self.event}/holds/{self.held}/checkout"
        self.assertEqual(http("DELETE", path, None, self.stack.key)[0], 200)
        self.browser.wait_text("Nothing was booked")
        self.shop("book", {"orderId": "2", "amount": 8900})
        self.show_tab_again()
        self.browser.wait_text("Your booking is confirmed")


class Refunds(PaymentTest):
    def buy(self, *seats):
        self.hold(*seats, payment="stripe")
        self.pay_at_provider()
        self.browser.click("#pay")
        self.browser.wait_text("Your booking is confirmed")
        self.path = "/reservations/" + self.journey()["reservation"]

    def refund(self, state, **what):
        self.post(f"/admin/v1{self.path}/refunds", {**what, "reason": "internal remark"})
        wait_for(lambda: self.stack.admin("GET", self.path)["refunds"][-1]["state"] == state)

    def test_partial_and_failed_refunds(self):
        self.buy("A-1-1", "A-1-2", "A-1-3")
        self.refund("SUCCEEDED", seats=["A-1-3"])
        self.hosted.habits(refunds="refuse")
        self.refund("FAILED", amount=1050)
        self.show_tab_again()
        self.look_in_both_languages("9-refunds", "Refund failed: contact the organiser", "환불 실패")
        self.assertRegex(self.browser.text(".refunds"), r"(?s)Refunded.*Row 1, seat 3.*€89.00.*Refund failed.*€10.50")
        self.assertNotIn("seat 3", self.browser.text(".order:not(.refunds)"))
        self.assertNotIn("internal remark", self.browser.text())
        self.browser.press("button", "Cancel this booking")
        self.browser.press("button", "Yes, cancel and refund")
        self.look_in_both_languages("10-refund-failed", "could not complete the refund of €178.00", "환불이 완료되지 않았습니다")
        for number in (2, 3):  # an event that owes money cannot be deleted
            self.post(f"/admin/v1{self.path}/refunds/{number}/resolve", {"reason": "bank transfer"})
        self.show_tab_again()
        self.browser.wait_text("Refunded: €267.00")

    def test_a_cancelled_event(self):
        self.buy("A-1-1")
        self.stack.act(self.event, "cancel", {"reason": "storm"})
        wait_for(lambda: self.stack.admin("GET", self.path)["state"] == "REFUNDED")
        self.show_tab_again()
        self.browser.wait_text("Refunded to your card: €89.00")
        self.look_in_both_languages("11-event-cancelled", "The organiser has cancelled this event", "주최자가 이 행사를 취소했습니다")
        self.assertEqual(self.browser.all(".state-card button"), [])
