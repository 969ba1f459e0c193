"""Lectures with labs, a clashing fallback course, and parking, on a phone."""
from registration_stories import RegistrationTest, section
from sale_stories import SaleTest

LINKS = [{"id": "lecture", "name": "Biology, Lecture", "limitPerUser": 1, "requires": ["labs"]},
         {"id": "labs", "name": "Biology, Lab", "limitPerUser": 1, "requires": ["lecture"]}]


class Labs(RegistrationTest):
    def setUp(self):
        super().setUp()
        self.areas |= {area["id"]: area for area in (
            section("bio", "Biology", "Tue 13:00-14:15", groups=["lecture"], description="A long description. " * 40),
            section("lab1", "Biology lab", "Wed 13:00-15:00", groups=["labs"], credits=1),
            section("lab2", "Biology lab", "Thu 09:00-11:00", groups=["labs"], credits=1),
            section("design", "Design (A)", "Tue 09:30-10:45"))}
        self.put(groups=LINKS)

    def enter(self):
        self.start("en", "event/term")
        self.join_line()
        self.at_step("seats")

    def test_a_student_chooses_swaps_and_drops_a_lab_with_its_lecture(self):
        self.enter()
        self.browser.click("[data-area=bio] .pick")
        self.browser.wait_text("Also choose one of: Biology, Lab", "[data-area=bio]")
        self.assert_in_order("[data-area=bio] .about", "[data-area=bio] .partners", "[data-area=bio] .description")
        self.in_both_languages("labs-1-choose", "[data-partner=lab2] button")
        self.browser.click("[data-partner=lab2] button")
        self.register()
        self.open_timetable()
        self.assertEqual(self.courses(), ["bio", "lab2"])

        self.browser.press("[data-area=lab2] a", "Swap")
        self.browser.click(".area-list [data-area=lab1] .pick")
        self.browser.click(".basket button.main")
        self.browser.wait_text("Thu 09:00", ".change-preview")
        self.browser.wait_text("Wed 13:00", ".change-preview")
        self.look("labs-2-swap")
        self.browser.click(".change-preview button.main")
        self.browser.wait(lambda: self.courses() == ["bio", "lab1"], "the other lab")

        self.browser.press("[data-area=lab1] button", "Drop")
        self.browser.wait_text("This also drops Biology.", ".question")
        self.look("labs-3-drop")
        self.browser.press("button", "Yes, drop")
        self.browser.wait_text("You have no courses yet.")

    def test_a_student_swaps_to_another_lecture_and_its_lab(self):
        self.areas["bio"]["groups"] += ["lectures"]
        self.areas |= {area["id"]: area for area in (
            section("bio2", "Biology (B)", "Wed 13:00-14:15", groups=["lecture2", "lectures"]),  # at the time of her old lab
            section("lab3", "Biology lab (B)", "Fri 13:00-15:00", groups=["labs2"], credits=1))}
        self.put(groups=[*LINKS, {"id": "lectures", "limitPerUser": 1}, {"id": "lecture2", "requires": ["labs2"]}, {"id": "labs2", "requires": ["lecture2"]}])
        self.enter()
        self.register("lab1")
        self.open_timetable()
        for old, new, courses in (("bio", "bio2", ["bio2", "lab3"]), ("lab3", "lab2", ["bio", "lab2"])):
            self.browser.press(f"[data-area={old}] a", "Swap")
            self.browser.click(f".area-list [data-area={new}] .pick")
            self.browser.click(".basket button.main")
            self.browser.click(".change-preview button.main")
            self.browser.wait(lambda: sorted(self.courses()) == courses, "the other pair")

    def test_a_lab_brings_its_only_lecture(self):
        self.enter()
        self.register("lab1")
        self.assertEqual(sorted(item["area"] for item in self.booked()), ["bio", "lab1"])

    def test_a_cancelled_lab_takes_its_lecture(self):
        self.enter()
        self.register("lab1")
        self.stack.admin("POST", "/events/term/areas/lab1/cancel", {"reason": "no room"})
        self.open_timetable()
        self.browser.wait_text("Biology was dropped too, since it cannot be taken alone.")

    def test_a_waiting_student_replaces_her_cancelled_lab(self):
        self.areas["bio"] |= {"capacity": 1, "waitingList": True}
        self.put()
        release = self.other_buyer({"items": [{"area": "bio"}, {"area": "lab2"}]})
        self.enter()
        self.browser.click("[data-area=bio] a[href*=waiting]")
        self.browser.click(".join-list button[type=submit]")
        self.browser.wait_text("Your position: 1")
        self.stack.admin("POST", "/events/term/areas/lab1/cancel", {"reason": "no room"})
        self.browser.wait_text("Biology lab is cancelled.", ".obstacle")
        self.in_both_languages("labs-5-cancelled", ".obstacle select")
        self.browser.click(".obstacle button")
        self.browser.wait(lambda: self.browser.run("return !document.querySelector('.obstacle')"), "the other lab")
        release()
        self.browser.wait(lambda: self.browser.run("return Boolean(document.querySelector('[data-state=OFFERED]'))"), "the offer", 20)

    def test_a_student_names_her_fallback_and_keeps_her_position(self):
        release = self.other_buyer({"area": "art", "quantity": 1})
        self.enter()
        self.browser.click("[data-area=art] a[href*=waiting]")
        self.browser.click(".join-list button[type=submit]")
        self.browser.wait_text("Your position: 1")
        self.go("event/term")
        self.register("design")
        self.open_timetable()
        self.browser.wait_text("you would be passed over", ".obstacle")
        self.in_both_languages("labs-4-fallback", ".obstacle button")
        self.browser.click(".obstacle button")
        self.browser.wait_text("Design (A)", ".entries .muted")
        release()
        self.browser.wait(lambda: self.courses() == ["art"], "the swap", 20)


class Parking(SaleTest):
    event = "concert"

    def test_the_door_refuses_parking_and_the_car_park_redeems_it(self):
        self.browser.size(360, 740, mobile=True)
        self.stack.put_event(id=self.event, name="Concert", venue="Hall", timeZone="UTC", identity="anonymous", tickets=True,
                             categories=[{"id": "floor", "name": "Floor", "price": 0}, {"id": "car", "name": "Parking", "price": 0}],
                             groups=[{"id": "cars", "name": "Car park", "extra": True, "requires": ["admission"]}],
                             areas=[{"id": "floor", "name": "Floor", "category": "floor", "capacity": 9, "limitPerUser": 1},
                                    {"id": "parking", "name": "Parking", "category": "car", "capacity": 9, "limitPerUser": 1, "groups": ["cars"]}])
        self.start("en", "event/concert")
        self.join_line()
        self.browser.click(".view-seats [data-area=parking] .pick")
        self.browser.wait_text("Parking requires an admission ticket.", ".basket")
        self.browser.click("[data-area=floor] .pick")
        self.browser.click(".basket button.main")
        self.browser.wait_text("Not an admission ticket")
        code = self.browser.text(".ticket:last-child code")

        self.addCleanup(self.stack.admin, "DELETE", "/keys/north")
        self.browser.open(f"{self.stack.url}/door#key={self.stack.admin('POST', '/keys', {'name': 'north', 'role': 'door'})['key']}")
        self.browser.click(".door-events button")
        for entrance, verdict in (("", "Parking is an extra, and admits nobody."), ("cars", "Redeemed")):
            self.select("#entrance", entrance)
            self.browser.type("#code", code)
            self.browser.press("button", "Check in")
            self.browser.wait_text(verdict, ".latest")
            self.look(f"parking-door-{entrance}")
        self.browser.wait_text("0 checked in · 1 sold")
