"""A student's pages on a phone of 360 px: phases, reserved places, the timetable, and the words for courses."""
import json
import re

from page_case import from_now
from programs import REPOSITORY
from sale_stories import SaleTest
from stack import COURSE, http

VOCABULARY = re.compile("|".join(json.loads((REPOSITORY / "tests/web/ticket_vocabulary.json").read_text()).values()), re.I)
# All that is shown or read aloud.
SAID = """const named = [...document.querySelectorAll('[aria-label], [title], [placeholder]')].filter((e) => e.checkVisibility());
  return [document.title, document.body.innerText, ...named.flatMap((e) => [e.ariaLabel, e.title, e.placeholder])].join('\\n');"""
CLIPPED = """return [...document.querySelectorAll('.weekday li')]
  .filter((e) => e.scrollHeight > e.clientHeight + 1 || e.scrollWidth > e.clientWidth + 1).map((e) => e.title);"""
DAY = 86_400
GROUPS = [{"id": "seniors", "name": "Year 4", "codes": ["FOUR"]}, {"id": "juniors", "name": "Year 3", "codes": ["THREE"]}]


def at(seconds):
    return from_now(seconds).isoformat()


def section(id, name, *slots, **more):
    return {"id": id, "name": name, "category": "all", "capacity": 30, "limitPerUser": 1, "credits": 3, "waitingList": True,
            "slots": list(slots), **more}


class RegistrationTest(SaleTest):
    event = "term"

    def setUp(self):
        super().setUp()
        self.browser.size(360, 740, mobile=True)
        self.areas = {area["id"]: area for area in (
            section("ds", "자료구조와 알고리즘 설계 (001)", "Mon 09:00-09:50", "Wed 09:00-09:50"),
            section("os", "Introduction to Operating Systems (A)", "Mon 10:00-10:50", "Thu 13:30-14:45"),
            section("db", "Databases (A)", "Fri 15:00-17:45", credits=1.5),
            section("art", "Drawing (A)", "Tue 09:00-10:15", capacity=1))}
        self.file = {"id": self.event, "name": "Autumn term", "venue": "Campus", "timeZone": "UTC", "wording": "courses", "identity": "anonymous",
                     "categories": [{"id": "all", "name": "Standard", "price": 0}], "creditsPerUser": 18, "buyerGroups": GROUPS,
                     "keepActiveAfterBooking": True}

    def put(self, **more):
        self.file.update(more)
        self.stack.put_event(**self.file, areas=list(self.areas.values()))

    def put_phases(self, seniors, juniors):
        """Each is a dictionary of changes to that phase."""
        self.phases = getattr(self, "phases", [{"id": "first", "name": "Day 1", "eligible": ["seniors"]},
                                               {"id": "second", "name": "Day 2", "eligible": ["juniors", "seniors"]}])
        self.phases = [{**phase, **change} for phase, change in zip(self.phases, (seniors, juniors))]
        self.put(sale={"phases": self.phases})

    def go(self, address):
        self.browser.open(f"{self.stack.url}/#/{address}")

    def join_with(self, code):
        self.browser.wait(lambda: self.browser.run("return document.querySelector('#code')?.checkVisibility()"), "the form")
        self.browser.type("#code", code)
        self.join_line()

    def register(self, *areas):
        for area in areas:
            self.browser.click(f".view-seats [data-area={area}] .pick")
        self.browser.click(".basket button.main")
        self.browser.find("[data-stage=CONFIRMED]")

    def open_timetable(self):
        self.browser.click("main a[href^='#/courses/']")
        self.browser.find(".courses")

    def courses(self):
        return self.browser.run("return [...document.querySelectorAll('.courses [data-area]')].map((e) => e.dataset.area)")

    def look(self, name):
        super().look(name)
        self.check_words(name)

    def check_words(self, name):
        self.assertEqual([line for line in self.browser.run(SAID).splitlines() if VOCABULARY.search(line)], [], name)


class Phases(RegistrationTest):
    def test_a_student_learns_their_phase_prepares_and_joins_when_its_line_opens(self):
        self.put_phases({"opensAt": at(DAY), "closesAt": at(DAY + 3_600)}, {"opensAt": at(2 * DAY), "preQueueSeconds": 600, "raffle": True})
        self.start("en", "event/term")
        self.browser.wait_text("Up next", ".phases [aria-current]")
        self.assertIn("For: Year 3, Year 4", self.browser.text(".phases li:last-child"))
        self.assertNotIn("drawn by lot", self.browser.text(), "the first phase has no draw")
        self.join_with("")
        self.browser.wait_text("None of the remaining phases is open to you.", ".problem")
        self.join_with("THREE")
        self.browser.wait_text("Your phase, Day 2, begins on", ".state")
        self.browser.wait_text("drawn by lot")
        self.in_both_languages("phases-1-ahead", ".phases li:last-child .chip")

        self.put_phases({"opensAt": at(-3_600)}, {})
        self.browser.wait_text("Now", ".phases [aria-current]")
        self.assertEqual(self.browser.text(".join button.main"), "Find my phase")
        self.browser.click(".preparation summary")
        self.browser.click("[data-area=db] .pick")

        self.put_phases({"closesAt": at(-900)}, {"opensAt": at(500)})
        self.browser.wait_text("Join the line", ".join button.main")
        self.join_with("THREE")
        self.browser.wait_text("taking part in the draw")
        self.in_both_languages("phases-2-draw", ".view-line .place")
        self.put_phases({}, {"opensAt": at(1)})
        self.browser.wait_text("Databases", ".view-receipt .order")
        self.go("order/term")
        self.browser.wait_text("Day 2", ".draws")
        self.in_both_languages("phases-3-order", ".draws")

        def holds():
            self.browser.press("button", "Check this receipt")
            self.browser.wait(lambda: re.search("It holds|this position yet", self.browser.text()), "a verdict")
            return "It holds" in self.browser.text()
        self.browser.wait(holds, "the receipt holds", 30)

    def test_the_turn_comes_while_the_student_reads_their_timetable(self):
        self.put(admission={"usersPerMinute": 60000, "maxActiveUsers": 1})
        ahead, _ = self.stack.enter(self.event, None)
        self.start("en", "event/term")
        self.join_line()
        self.at_step("line")
        self.open_timetable()
        self.stack.complete(self.event, ahead)
        self.at_step("seats")

    def test_a_place_in_line_ends_with_the_phase(self):
        self.file["admission"] = {"usersPerMinute": 60000, "maxActiveUsers": 1}
        self.put_phases({"opensAt": at(-60), "closesAt": at(3_600)}, {"opensAt": at(DAY)})
        token = http("POST", f"{self.stack.url}/api/v1/events/term/queue", {"accessCode": "FOUR"})[1]["token"]
        self.assertEqual(http("POST", f"{self.stack.url}/api/v1/events/term/queue/admission", {}, token)[0], 200)
        self.start("en", "event/term")
        self.join_with("THREE")
        self.browser.wait_text("Your phase, Day 2, begins on", ".state")
        self.join_with("FOUR")
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the position")
        self.put_phases({"closesAt": at(2)}, {})
        self.browser.wait_text("This phase has ended", "h1")
        self.in_both_languages("phases-4-ended", ".notice:not([hidden]) button")
        self.browser.press("button", "See the next phases")
        self.browser.wait_text("Day 2", ".phases [aria-current]")

    def test_drop_is_refused_if_the_course_was_swapped_meanwhile(self):
        self.put_phases({"opensAt": at(-60), "closesAt": at(3_600)}, {"opensAt": at(DAY), "closesAt": at(2 * DAY)})
        self.start("en", "event/term")
        self.join_with("FOUR")
        self.register("ds")
        journey = self.journey()
        self.go("courses/term")
        self.browser.press("[data-area=ds] button", "Drop")
        swap = {"give": [{"area": "ds", "quantity": 1}], "take": [{"area": "os", "quantity": 1}]}
        swapped = self.stack.node.client().post(f"/api/v1/reservations/{journey['reservation']}/exchange", swap, journey["token"], key="swap")
        self.assertLess(swapped.status, 300, swapped)
        self.browser.press("button", "Yes, drop")
        self.browser.wait_text("Your courses have changed meanwhile")
        self.browser.wait(lambda: self.courses() == ["os"], "the other course stays")

    def test_between_phases_a_student_drops_but_cannot_swap_or_wait(self):
        self.put_phases({"opensAt": at(-60), "closesAt": at(3_600)}, {"opensAt": at(DAY), "closesAt": at(2 * DAY)})
        self.start("en", "event/term")
        self.join_with("FOUR")
        self.register("ds", "os")
        booking = self.journey()["reservation"]
        self.browser.press("button", "Add courses")
        self.browser.click(".view-seats [data-area=db] .pick")
        self.put_phases({"closesAt": at(2)}, {})
        self.browser.wait_text("This phase has ended", ".problem")
        self.browser.press("button", "See the next phases")
        self.browser.click(".preparation summary")
        self.browser.wait_text("Databases", ".chosen")

        self.go("waiting/term/area/art")
        self.browser.press("button", "Join the waiting list")
        self.browser.wait_text("Your phase, Day 2, begins on", "form .problem")
        self.go(f"change/{booking}/ds")
        self.browser.wait_text("You cannot swap courses at the moment. Your phase, Day 2, begins on")
        self.assertEqual(self.browser.all(".choosing"), [])
        self.look("phases-5-no-swap")
        self.browser.press("a", "Back to my timetable")
        self.browser.wait_text("You cannot swap", ".courses")
        self.assertEqual(self.browser.all("a[href^='#/change/']"), [])
        self.browser.press("[data-area=os] button", "Drop")
        self.browser.press("button", "Yes, drop")
        self.browser.wait(lambda: self.courses() == ["ds"], "one course")
        self.stack.act("term", "close")
        self.browser.reload()
        self.browser.wait_text("You cannot swap courses at the moment. Registration has ended.")


class Timetable(RegistrationTest):
    def test_all_bookings_are_one_timetable_with_drop_swap_and_an_offer(self):
        self.put()
        release = self.other_buyer({"area": "art", "quantity": 1})
        self.start("en", "")
        self.browser.wait_text("Course registration", "h1")
        self.in_both_languages("courses-1-list", ".event .price[hidden]")
        self.go("my")
        self.in_both_languages("courses-2-nothing", ".view-my > .card:not([hidden])")
        self.go("event/term")
        self.in_both_languages("courses-3-event", ".state:not(:empty)")
        self.join_line()
        self.in_both_languages("courses-4-choose", ".view-seats [data-area=art] a:not([hidden])")
        self.register("ds", "os")
        self.in_both_languages("courses-5-registered", "[data-stage=CONFIRMED]")
        self.browser.press("button", "Add courses")
        self.browser.press("[data-area=art] a", "Waiting list")
        self.in_both_languages("courses-6-join-list", ".view-waiting form")
        self.browser.press("button", "Join the waiting list")
        self.browser.wait_text("Your position: 1")
        self.open_timetable()
        self.assertEqual(self.browser.text(".courses .total"), "6 of 18 credits")
        self.in_both_languages("courses-7-timetable", ".waits [data-state=WAITING]")
        self.assertEqual(self.browser.run(CLIPPED), [])
        self.assertLessEqual(*self.browser.run("const e = document.querySelector('.timetable'); return [e.scrollWidth, e.clientWidth]"))

        release()
        self.browser.find(".weekday li.offered")
        self.in_both_languages("courses-8-offer", "[data-state=OFFERED] .timer")
        self.browser.press("button", "Accept")
        self.browser.find("[data-stage=CONFIRMED]")
        self.browser.click("#account a")
        self.in_both_languages("courses-9-my", "[data-kind=booking]")
        self.open_timetable()
        self.assertEqual(self.courses(), ["art", "ds", "os"])

        self.browser.press("[data-area=os] a", "Swap")
        self.browser.click(".view-change [data-area=db] .pick")
        self.in_both_languages("courses-10-swap", ".chosen li")
        self.browser.press(".basket button", "Swap")
        self.browser.find(".change-preview")
        self.look("courses-11-preview")
        self.browser.press("button", "Yes, swap")
        self.browser.wait(lambda: self.courses() == ["art", "db", "ds"], "the swap")
        self.browser.press("[data-area=art] button", "Drop")
        self.look("courses-12-drop")
        self.browser.press("button", "Yes, drop")
        self.browser.wait_text("4.5 of 18 credits")
        self.browser.click("[data-area=ds] h3 a")
        self.in_both_languages("courses-13-booking", "[data-stage=CONFIRMED]")
        self.no_complaints()

    def test_a_moved_class_shows_its_clash_on_another_device(self):
        self.put(contact="optional")
        self.start("en", "event/term")
        self.join_line()
        for area in ("ds", "os", "db"):
            self.browser.click(f".view-seats [data-area={area}] .pick")
        self.assertEqual(self.browser.run(CLIPPED), [])
        self.browser.click(".basket button.main")
        self.in_both_languages("courses-14-confirm", "#email")
        self.browser.click(".pay-bar button")
        self.in_both_languages("courses-15-mail", ".mail-form")
        token = self.journey()["token"]
        self.areas["os"]["slots"] = ["Mon 09:30-10:20"]
        self.put()
        self.start("en", f"my/{token}")
        self.open_timetable()
        self.browser.wait_text("(001) clashes with Introduction to Operating Systems (A).", ".warnings")
        self.in_both_languages("courses-16-clash", ".weekday li.clash")
        self.assertEqual(self.browser.run(CLIPPED), [])

    def test_other_events_keep_their_words(self):
        self.put()
        self.stack.put_event(**COURSE)
        self.start("en", "event/term")
        self.browser.wait_text("You can register right away.")
        self.go("")
        self.browser.wait(lambda: sorted(self.browser.run("return [...document.querySelectorAll('.chip')].map((e) => e.textContent)")) == ["On sale", "Open"],
                          "each event's words")
        self.assertEqual((self.browser.text("h1"), self.browser.text("#account")), ("Events", "My bookings"))
        self.go("event/course")
        self.browser.wait_text("You can book right away.")
        self.stack.put_event(id="site", name="A site", gate="renewed", sale={"opensAt": at(DAY)})
        self.go("event/site")
        self.browser.wait_text("Not open yet. Entry begins on")
        self.start("en", "my")
        self.browser.wait_text("This browser has no bookings.")


class ReservedPlaces(RegistrationTest):
    def test_a_student_sees_only_the_places_that_they_can_take(self):
        self.areas["ds"].update(capacity=5, reserved=[{"for": ["seniors"], "places": 4, "until": at(DAY)}])
        self.put()
        self.start("en", "event/term")
        self.join_with("THREE")
        self.browser.wait_text("places left: 1", "[data-area=ds]")
        self.assertIn("4 reserved for Year 4 until", self.browser.text("[data-area=ds]"))
        self.browser.click("[data-area=ds] .pick")
        self.other_buyer({"area": "ds", "quantity": 1})
        self.browser.click(".basket button.main")
        self.browser.wait_text("the remaining places are reserved for other groups.", ".problem")
        self.browser.wait_text("only reserved places left", "[data-area=ds]")
        self.look("reserved")
        self.browser.press(".problem a", "Waiting list")
        self.browser.press("button", "Join the waiting list")
        self.browser.wait_text("Your position: 1")

        self.start("en", "event/term")
        self.join_with("FOUR")
        self.browser.wait_text("places left: 4", "[data-area=ds]")


class LargeCatalogue(RegistrationTest):
    def test_its_counts_are_polled_and_not_streamed(self):
        self.areas.update({f"s{n}": section(f"s{n}", f"Seminar {n}") for n in range(500)})
        self.areas["ds"].update(reserved=[{"for": ["seniors"], "places": 4}])
        self.put()
        self.start("en", "event/term")
        self.browser.run("window.streams = []; EventSource = class extends EventSource { constructor(url) { super(url); streams.push(url) } }")
        self.join_with("THREE")
        self.browser.wait_text("places left: 26", "[data-area=ds]")
        self.other_buyer({"area": "art", "quantity": 1})
        self.browser.wait_text("full", "[data-area=art]")
        self.assertEqual([url for url in self.browser.run("return streams") if "/plan/" in url], [])
