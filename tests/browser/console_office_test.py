"""The office of a university with 8 000 free sections."""
from console_case import TOP, ConsoleTest, main
from registration_stories import section
from stack import http

MONEY = r"(?i)€|EUR\b|cash|price|\bpa(y|id)|refund|revenue|money|invoice|complimentary|현금|결제|환불|금액|매출"


class Office(ConsoleTest):
    def setUp(self):
        super().setUp()
        self.event = self._testMethodName[-12:].strip("_")
        areas = [section(f"S{n}", f"Seminar {n}") for n in range(8_000)] + [section("CS201-01", "자료구조")]
        self.stack.put_event(id=self.event, name="Autumn term", wording="courses", identity="trusted", categories=[{"id": "all", "price": 0}], areas=areas)

    def post(self, path, body):
        status, answer = http("POST", f"{self.url}/admin/v1{path}", body, self.stack.key, Idempotency_Key=self.event)
        self.assertLess(status, 300, answer)
        return answer

    def add(self, student, name):
        return self.post(f"/events/{self.event}/reservations", {"items": [{"area": "S1"}], "payment": "complimentary", "userId": student, "name": name})

    def look(self, name):
        super().look("office-" + name)
        for css in ("main", *(["dialog", TOP] if self.browser.all(TOP) else [])):
            self.assertNotRegex(self.browser.text(css), MONEY)

    def preview(self, within="main"):
        self.browser.click(f"{within} button[type=submit]")
        self.browser.find(".counter-preview")

    def test_it_searches_and_is_warned(self):
        self.add("2030-1", "Kim Minjun")
        self.stack.join(self.event, "2030-2")
        self.open(f"/events/{self.event}/box-office", "clerk")
        self.browser.type("[name=section-search]", "ㅈㄹㄱㅈ")
        self.browser.type("[name=userId]", "minj")
        self.browser.press("button", "Find")
        self.browser.press(".counter-students button", "2030-1 · Kim Minjun")
        self.look("form")
        self.preview()
        self.assertNotIn("Unknown", self.browser.text(TOP))
        self.confirm()
        self.browser.wait_text("자료구조 (CS201-01)", "main .facts")
        self.look("registered")
        for student, is_unknown in (("2030-2", False), ("2030-9", True)):
            self.open(f"/events/{self.event}/box-office", "clerk", "ko")
            self.browser.type("[name=section-search]", "s79")
            self.browser.type("[name=userId]", student)
            self.preview()
            self.assertEqual(bool(self.browser.all("[name=isNewStudent]:invalid")), is_unknown)
        self.look("unknown-ko")
        self.browser.click("[name=isNewStudent]")
        self.confirm()

        self.open(f"/events/{self.event}/bookings")
        self.browser.type("[name=seat-search]", "S79")
        self.browser.press("button", "Show")
        self.browser.wait(lambda: len(self.browser.all("tbody tr")) == 1, "one student")
        self.look("bookings")
        self.browser.press("a", "Live sale")
        self.browser.wait_text("Held", ".figures")
        self.assertNotRegex(self.browser.text(), "€|Revenue|[Pp]ayments")
        self.browser.press("a", "Reports")
        self.browser.wait_text("Places taken")
        self.look("sales")
        self.browser.click("[name=report] [value=attendees]")
        self.browser.type("[name=area-search]", "자료")
        self.browser.wait(lambda: len(self.browser.all("tbody tr")) == 1 and "2030-1" in self.browser.text(), "one class list")
        self.look("class-list")

    def test_it_swaps_and_drops_what_it_sees(self):
        booking = self.add("2030-3", "Lee Seoyeon")["reservationId"]
        self.open(f"/support?reservation={booking}", "clerk")
        self.browser.press("button", "Swap")
        self.browser.click("[name=item-0]")
        self.browser.type("[name=section-search]", "S2")
        self.preview(TOP)
        self.look("swap")
        self.browser.type(f"{TOP} [name=reason]", "asked")
        self.confirm()
        self.prepare_drop("Seminar 2")
        self.post(f"/reservations/{booking}/exchange", {"give": [{"area": "S2"}], "take": [{"area": "S3"}], "reason": "a colleague"})
        self.browser.click(f"{TOP} button[type=submit]")
        self.browser.wait_text("has just changed", TOP)
        self.browser.press(f"{TOP} button", "Cancel")
        self.browser.wait(lambda: len(self.browser.all("dialog")) == 1, "the first step")
        self.browser.press(f"{TOP} button", "Cancel")
        self.prepare_drop("Seminar 3")
        self.confirm()
        self.browser.wait_text("Cancelled", ".counter-booking")
        self.look("dropped")

    def prepare_drop(self, course):
        self.browser.wait_text(course, ".counter-booking")
        self.browser.press("button", "Drop")
        self.browser.click("[name=item-0]")
        self.preview(TOP)
        self.browser.type(f"{TOP} [name=reason]", "asked")


if __name__ == "__main__":
    main()
