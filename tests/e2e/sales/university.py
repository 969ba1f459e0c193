"""20 000 students register for five of 300 courses each. Then they swap, drop, and move up from waiting lists."""
import collections
import csv
import itertools
import time

from sales.crowd import Buyer
from sales.sale import DEMOS, Sale
from sales.terms import Area, Terms

EVENT = "registration"
STUDENTS = 20_000
DAYS = ["Mon", "Tue", "Wed", "Thu", "Fri"]
REFUSALS = {"group": "LIMIT_PER_USER", "credits": "CREDITS_EXCEEDED", "eligibility": "NOT_ELIGIBLE", "clash": "TIME_CLASH"}


def slots_of(text):
    """Of "Mon/Wed 9:00-10:15"."""
    days, hours = text.split()
    start, end = (int(hour) * 60 + int(minute) for hour, minute in (time.split(":") for time in hours.split("-")))
    return tuple((DAYS.index(day) * 1440 + start, DAYS.index(day) * 1440 + end) for day in days.split("/"))


def items(courses):
    return [{"area": course} for course in courses]


class University(Sale):
    COURSES_EACH = 5
    FULL = ("SEAT_NOT_AVAILABLE", "RESERVED_FOR_WAITING_LIST")

    def prepare(self):
        with open(DEMOS / "courses.csv", newline="") as file:
            rows = list(csv.DictReader(file))
        for row in rows:
            row["Capacity"] = self.scaled(int(row["Capacity"]) * 1.15)
        with open(self.folder / "courses.csv", "w", newline="") as file:
            writer = csv.DictWriter(file, rows[0].keys())
            writer.writeheader()
            writer.writerows(rows)
        self.ctl("event", "import-areas", self.folder / "courses.csv", "--id", "courses", "--waiting-list",
                 "-o", self.folder / "imported" / "courses.yaml")
        self.apply("university.yaml", [EVENT], [("usersPerMinute: 60000", "usersPerMinute: 600000")])
        areas = {f"{r['Code']}-{r['Section']}": Area(r["Code"], int(r["Credits"]), slots_of(r["Times"]), r["Eligible"]) for r in rows}
        categories = self.cluster.any().client().get(f"/api/v1/events/{EVENT}").json["categories"]
        self.terms = Terms(6, {(category["id"], None): 0 for category in categories}, areas, credits=18)
        self.popular = list(areas)[::10]  # three times as many want these
        self.demand = list(areas) + 2 * self.popular
        self.full = set()
        self.buyers = [Buyer(EVENT, f"s{n}", "SENIOR" if n % 4 == 0 else None) for n in range(self.scaled(STUDENTS))]
        self.listed = []
        self.wanted_beside = set()  # courses that somebody waits for, and can take without giving one up
        self.offers = itertools.count(1)

    def broken_by(self, student, courses):
        return self.terms.broken_by(collections.Counter(courses), ["seniors"] if student.code else [])

    def choose(self, student, courses, count):
        """Adds courses that the rules allow and that nobody has found full, starting again if credits run out."""
        for _ in range(200):
            chosen = list(courses)
            for course in self.random.choices(self.demand, k=30):
                if course not in self.full and not self.broken_by(student, chosen + [course]):
                    chosen.append(course)
                if len(chosen) == count:
                    return chosen
        raise AssertionError(f"no timetable is left for {student.user}")

    def note_full(self, response):
        if "item" in response.json:
            self.full.add(response.json["item"]["area"])

    async def register(self, http, student):
        await student.join(http, self.key)
        await student.claim(http)
        if self.random.random() < 0.2:
            careless = self.random.sample(list(self.terms.areas), self.COURSES_EACH)
            if self.broken_by(student, careless):
                await http.call("POST", student.path + "/holds", student.admission, {"items": items(careless)}, REFUSALS.values())
        await self.book(http, student)
        await student.leave(http)

    async def book(self, http, student):
        while (hold := await student.hold(http, {"items": items(self.choose(student, [], self.COURSES_EACH))}, *self.FULL)).code:
            self.note_full(hold)
        await student.pay(http, hold.json["holdId"], {"method": "free"})

    @staticmethod
    def courses_of(student):
        return [item["area"] for item in student.booking["items"]]

    async def change(self, http, student):
        """Some swap a course, and some wait for a full one: beside their own, or in place of one."""
        given, *kept = self.courses_of(student)
        if self.random.random() < 0.5:
            shuffled = self.random.sample(self.demand, len(self.demand))
            fitting = (course for course in shuffled if course not in self.full and not self.broken_by(student, [*kept, course]))
            wanted = next(fitting, given)  # every other course that fits may be full
            if wanted != given:
                body = {"give": items([given]), "take": items([wanted])}
                response = await http.call("POST", student.booking_path + "/exchange", student.token, body, (200, *self.FULL))
                student.booking = student.booking if response.code else response.json
            return
        gives_up, is_careless = self.random.random() < 0.3, self.random.random() < 0.2
        beside = kept if gives_up else [given, *kept]
        wanted = [course for course in self.awaited if course not in (given, *kept) and (is_careless or not self.broken_by(student, [*beside, course]))]
        if not wanted:
            return
        body = {"area": self.random.choice(wanted)}
        if gives_up:
            body["give"] = {"reservationId": student.booking["reservationId"], "items": items([given])}
        response = await http.call("POST", student.path + "/waiting-list", student.token, body, (200, 201, "STILL_AVAILABLE", "NOT_ELIGIBLE"))
        if not response.code:
            self.listed.append(student)
            if not gives_up and not is_careless:
                self.wanted_beside.add(body["area"])

    async def drop(self, http, student):
        wanted_by_others = [course for course in self.courses_of(student) if course in self.awaited]
        if wanted_by_others:
            body = {"items": items([course for course in wanted_by_others if course in self.wanted_beside] or wanted_by_others[:1])}
            student.booking = (await http.call("POST", student.booking_path + "/returns", student.token, body)).json

    async def answer_offer(self, http, student):
        """Every third student declines, which passes the place on."""
        entry, = (await http.call("GET", student.path + "/waiting-list", student.token)).json["entries"]
        if entry["state"] == "OFFERED" and next(self.offers) % 3 == 0:
            await http.call("DELETE", f"{student.path}/waiting-list/{entry['entryId']}", student.token)
        elif entry["state"] == "OFFERED":
            second = Buyer(EVENT, student.user)
            second.token = second.admission = student.token
            await second.pay(http, entry["offer"]["holdId"], {"method": "free"})
            self.buyers.append(second)
        elif entry["state"] == "EXCHANGED":
            student.booking = (await http.call("GET", student.booking_path, student.token)).json

    def settle_offers(self):
        """Until a whole round finds no offer and the stock stands still."""
        deadline, before = time.monotonic() + 120, None
        while (now := self.cluster.any().client().get(f"/api/v1/events/{EVENT}/availability").json["areas"]) != before or any(a["held"] for a in now):
            assert time.monotonic() < deadline, "offers do not end"
            before = now
            self.crowd.run(self.listed, self.answer_offer)
            time.sleep(0.5)

    def run(self):
        self.prepare()
        students = list(self.buyers)
        self.timed("registration", students, self.register, lambda: self.kill_leader(EVENT))
        self.awaited = [course for course in self.popular if course in self.full]
        self.timed("swaps and waiting lists", students[::5], self.change)
        self.timed("drops", students[1::5], self.drop)
        self.settle_offers()
        self.restart_killed()
        checker = self.judge(EVENT, self.terms)
        self.figures["students"] = len(students)
        self.figures["places booked"] = sum(checker.taken.values())
        return checker
