"""A student's saved selection at their turn, and actions on something that has changed since the page showed it."""
from registration_stories import RegistrationTest, at, section
from stack import http

LOOK_AGAIN = "document.dispatchEvent(new Event('visibilitychange'))"
HIDE = "for (const [name, value] of [['hidden', true], ['visibilityState', 'hidden']]) Object.defineProperty(document, name, { value });"
# The node executes the hold, and its answer never arrives.
LOSE_HOLD = """const send = fetch;
  fetch = (url, how) => send(url, how).then((a) => (String(url).endsWith('/holds') && a.status === 201 ? new Promise(() => (window.lost = true)) : a));"""


class SavedSelection(RegistrationTest):
    def post(self, path, body, token):
        status, answer = http("POST", f"{self.stack.url}/api/v1{path}", body, token)
        self.assertLess(status, 300, answer)
        return answer

    def queue(self):
        joined = self.post("/events/term/queue", {"userId": "2030-1"}, self.stack.key)
        self.token, self.link = joined["token"], f"continue/term/{joined['ticketNumber']}/{joined['token']}"

    def save(self, *areas, **settings):
        """Leaves the student in line, before the opening."""
        self.put(identity="keyed", sale={"opensAt": at(1_800)}, preQueueSeconds=3_600, **settings)
        self.queue()
        self.start("en", self.link)
        self.browser.click(".preparation summary")
        for area in areas:
            self.browser.click(f"[data-area={area}] .pick")
        self.browser.wait(lambda: self.saved() == sorted(areas), "the selection on the server")

    def saved(self):
        events = self.post("/me/bookings", {"tokens": [self.token]}, None)["events"]
        return sorted(item["area"] for own in events for item in own.get("selection", {}).get("items", []))

    def open_sale(self):
        self.put(sale={"opensAt": at(1)})

    def registered(self):
        return sorted(item["area"] for r in self.stack.reservations(self.token) if r["state"] == "CONFIRMED" for item in r["items"])

    def add_by_office(self, student, area):
        body = {"items": [{"area": area}], "payment": "complimentary", "userId": student}
        self.assertEqual(http("POST", f"{self.stack.url}/admin/v1/events/term/reservations", body, self.stack.key, Idempotency_Key=student)[0], 201)

    def become(self, device):
        self.browser.open(self.stack.url + "/healthz")
        self.browser.run("localStorage.clear(); Object.assign(localStorage, arguments[0])", device)
        self.go(self.link)

    def test_the_turn_keeps_what_fits_and_says_what_did_not(self):
        self.save("art", "ds", "os", "db")
        self.add_by_office("other", "art")
        self.add_by_office("2030-1", "db")
        self.areas["os"]["slots"] = ["Thu 16:00-17:15"]
        self.put()
        self.start("en", self.link)
        self.browser.wait_text("this page registers you", ".saved-courses")
        self.in_both_languages("selection-1-waiting", ".saved-courses [data-section=os]")
        self.open_sale()
        self.browser.wait_text("Drawing (A) is full", ".view-receipt .left-out")
        self.assertIn("has changed: class times", self.browser.text(".left-out"))
        self.in_both_languages("selection-2-result", ".left-out [data-section=art] a")
        self.assertEqual(self.registered(), ["db", "ds"])
        self.browser.wait(lambda: self.saved() == ["os"], "the changed section stays saved")
        self.browser.press("button", "Add courses")
        self.browser.press("button", "Accept the change")
        self.register()
        self.assertEqual(self.registered(), ["db", "ds", "os"])

    def test_changes_show_in_an_open_page_and_on_another_device(self):
        self.save("art", "ds", "os")
        self.areas["ds"]["credits"] = 4
        del self.areas["art"]
        self.put()
        self.stack.admin("POST", "/events/term/areas/os/cancel", {"reason": "no teacher"})
        for look in (lambda: self.browser.run(LOOK_AGAIN), lambda: self.start("en", f"my/{self.token}"), lambda: self.start("en", self.link)):
            look()
            for text in ("has changed: credits", "4 credits", "art is no longer offered", "Systems (A) is cancelled"):
                self.browser.wait_text(text)
        self.browser.press("button", "Review my selection")
        self.in_both_languages("selection-3-changes", ".choosing [data-section=ds] button")
        self.browser.press("button", "Accept the change")
        self.stack.act("term", "open")
        self.browser.find("[data-stage=CONFIRMED]")
        self.assertEqual(self.registered(), ["ds"])

    def test_a_hidden_page_submits_from_another_view(self):
        self.save("ds")
        self.go("courses/term")
        self.browser.find(".courses")
        self.browser.run(HIDE)
        self.open_sale()
        self.browser.find("[data-stage=CONFIRMED]")
        self.assertEqual(self.registered(), ["ds"])

    def test_it_happens_once_and_a_dropped_course_stays_dropped(self):
        self.areas["ds"] = section("ds", "Seminar")
        self.save("ds")
        self.areas["ds"]["limitPerUser"] = 5  # so that no rule hides a second submission
        waiting = self.browser.run("return { ...localStorage }")
        self.browser.run(LOSE_HOLD)
        self.open_sale()
        self.browser.wait(lambda: self.browser.run("return window.lost"), "the hold")
        submitting = self.browser.run("return { ...localStorage }")
        self.browser.reload()
        self.browser.find("[data-stage=CONFIRMED]")
        for device in (submitting, waiting):
            self.become(device)
            self.browser.find("[data-stage=CONFIRMED], .view-seats .basket")
            self.assertEqual(self.registered(), ["ds"])
        self.go("courses/term")
        self.browser.press("[data-area=ds] button", "Drop")
        self.browser.press("button", "Yes, drop")
        self.browser.wait_text("You have no courses yet")
        self.stack.complete("term", self.token)
        self.queue()
        self.become({name: value.replace("choiceSavedAt", "neverSaved") for name, value in waiting.items()})
        self.browser.find(".view-seats .basket")
        self.assertEqual((self.registered(), self.browser.all(".chosen li")), ([], []))

    def test_drop_takes_a_course_out_of_the_selection(self):
        self.save("ds")
        self.open_sale()
        self.browser.find("[data-stage=CONFIRMED]")
        booking = self.journey()["reservation"]
        self.browser.press("button", "Add courses")
        for area in ("os", "db"):
            self.browser.click(f".view-seats [data-area={area}] .pick")
        self.browser.wait(lambda: self.saved() == ["db", "os"], "the next selection")
        self.stack.node.client().post(f"/api/v1/reservations/{booking}/exchange", {"give": [{"area": "ds"}], "take": [{"area": "os"}]}, self.token, key="swap")
        self.start("en", f"my/{self.token}")
        self.open_timetable()
        self.browser.press("[data-area=os] button", "Drop")
        self.browser.press("button", "Yes, drop")
        self.browser.wait(lambda: self.saved() == ["db"], "the rest of the selection")

    def test_a_course_with_a_fee_is_only_held(self):
        self.save("ds", categories=[{"id": "all", "name": "Standard", "price": 5_000}])
        self.browser.wait_text("You then have to confirm them", ".saved-courses")
        self.open_sale()
        self.browser.wait_text("Pay €50", ".pay-bar")
        self.assertEqual(self.stack.reservations(self.token), [])

    def test_if_nothing_fits_the_student_chooses_again(self):
        self.save("art")
        self.add_by_office("other", "art")
        self.open_sale()
        self.browser.wait_text("Drawing (A) is full", ".view-seats .left-out")
        self.browser.click("[data-area=ds] .pick")
        self.browser.reload()
        self.browser.find(".view-seats .chosen li")
        self.assertEqual(self.registered(), [])


class OutdatedPage(RegistrationTest):
    def enter(self, **settings):
        self.put(**settings)
        self.start("en", "event/term")
        self.join_line()
        self.browser.find(".view-seats .basket")

    def move(self, area, slot):
        self.areas[area]["slots"] = [slot]
        self.put()

    def swap_elsewhere(self, give, take):
        journey = self.journey()
        body = {"give": [{"area": give}], "take": [{"area": take}]}
        self.assertLess(self.stack.node.client().post(f"/api/v1/reservations/{journey['reservation']}/exchange", body, journey["token"], key=give).status, 300)

    def test_add_and_its_confirmation_show_new_times_first(self):
        self.enter(contact="optional")
        self.browser.click("[data-area=db] .pick")
        self.move("db", "Fri 08:00-08:50")
        self.browser.click(".basket button.main")
        self.browser.wait_text("08:50", ".changed-sections")
        self.assertIn("08:50", self.browser.text("[data-area=db]"))
        self.browser.press("button", "Accept the change")
        self.browser.click(".basket button.main")
        self.browser.find("#email")
        self.move("db", "Fri 11:00-11:50")
        self.browser.click(".pay-bar button")
        self.browser.wait_text("11:50", ".problem")
        self.assertEqual(self.stack.reservations(self.journey()["token"]), [])
        self.browser.click(".pay-bar button")
        self.browser.find("[data-stage=CONFIRMED]")

    def test_cancel_keeps_a_course_that_was_swapped_in(self):
        self.enter()
        self.register("ds")
        self.browser.click(".state-card > .actions > button:last-child")
        self.swap_elsewhere("ds", "os")
        self.browser.click(".question .danger")
        self.browser.wait_text("Your courses have changed meanwhile", ".problem")
        self.assertIn("Operating Systems", self.browser.text(".order"))
        self.assertEqual([item["area"] for item in self.booked()], ["os"])

    def test_a_swap_stops_if_either_course_has_changed(self):
        self.enter()
        self.register("ds")
        self.go(f"change/{self.journey()['reservation']}/ds")
        self.browser.click(".view-change [data-area=db] .pick")
        self.browser.press(".basket button", "Swap")
        self.browser.find(".change-preview")
        self.move("db", "Fri 08:00-08:50")
        self.browser.press("button", "Yes, swap")
        self.browser.press("button", "Accept the change")
        self.swap_elsewhere("ds", "os")
        self.browser.press(".basket button", "Swap")
        self.browser.wait_text("Your courses have changed meanwhile", ".problem")
        self.assertIn("Operating Systems", self.browser.text(".order"))

    def wait_for_art(self):
        self.enter()
        release = self.other_buyer({"area": "art", "quantity": 1})
        self.browser.press("[data-area=art] a", "Waiting list")
        self.browser.press("button", "Join the waiting list")
        self.browser.wait_text("Your position: 1")
        return release

    def test_an_offer_is_not_accepted_at_unseen_times(self):
        self.wait_for_art()()
        self.browser.wait_text("10:15", "[data-state=OFFERED]")
        self.move("art", "Fri 08:00-08:50")
        self.browser.press("button", "Accept")
        self.browser.wait_text("08:50", ".problem")
        self.assertEqual(self.stack.reservations(self.journey()["token"]), [])

    def test_a_list_swaps_only_after_new_times_are_accepted(self):
        self.enter()
        self.register("ds")
        release = self.other_buyer({"area": "art", "quantity": 1})
        wish = {"area": "art", "give": {"reservationId": self.journey()["reservation"], "items": [{"area": "ds"}]}}
        self.assertEqual(http("POST", f"{self.stack.url}/api/v1/events/term/waiting-list", wish, self.journey()["token"])[0], 201)
        self.open_timetable()
        self.browser.wait_text("Your position: 1")
        self.move("art", "Fri 08:00-08:50")
        self.browser.wait_text("08:50", "[data-state=WAITING]")
        self.in_both_languages("selection-paused-swap", "[data-state=WAITING] .conflict")
        self.browser.press("[data-state=WAITING] button", "Accept the change")
        self.browser.wait(lambda: "have changed" not in self.browser.text("[data-state=WAITING]"), "the resumed swap")
        release()
        self.browser.wait(lambda: self.courses() == ["art"], "the swap")

    def test_a_list_is_not_joined_at_unseen_times(self):
        self.enter()
        self.other_buyer({"area": "art", "quantity": 1})
        self.browser.press("[data-area=art] a", "Waiting list")
        self.browser.wait_text("10:15", "form.card")
        self.move("art", "Fri 08:00-08:50")
        self.browser.press("button", "Join the waiting list")
        self.browser.wait_text("Its times or credits have changed", "form .problem")
        self.assertIn("08:50", self.browser.text("form.card"))

    def test_an_offer_that_has_moved_into_a_clash_says_so(self):
        self.enter()
        self.register("ds")
        release = self.other_buyer({"area": "art", "quantity": 1})
        self.assertEqual(http("POST", f"{self.stack.url}/api/v1/events/term/waiting-list", {"area": "art"}, self.journey()["token"])[0], 201)
        release()
        self.open_timetable()
        self.browser.find("[data-state=OFFERED]")
        self.move("art", "Mon 09:30-10:20")
        self.go("my")
        self.browser.press("[data-kind=offer] button", "Accept")
        self.browser.wait_text("Drawing (A) clashes with", "form .conflict")
        self.assertIn("10:20", self.browser.text("main form"))

    def test_leaving_a_list_does_not_decline_an_unseen_offer(self):
        release = self.wait_for_art()
        self.go("my")
        self.browser.press(".holdings button", "Leave the waiting list")
        release()
        entries = f"{self.stack.url}/api/v1/events/term/waiting-list"
        self.browser.wait(lambda: http("GET", entries, token=self.journey()["token"])[1]["entries"][0]["state"] == "OFFERED", "the offer")
        self.browser.press("button", "Yes, leave")
        self.browser.wait_text("has changed meanwhile, so nothing was done")
        self.browser.press("[data-kind=offer] button", "Decline")
        self.browser.press("button", "Yes, decline")
        self.browser.wait_text("You declined")
