"""25 000 students register for six of 4 500 sections each, in four phases with a draw. Some sections reserve places for first-year students."""
import datetime
import json
import time

from programs import wait_for
from sales.crowd import Buyer
from sales.terms import Area, Terms
from sales.university import University, slots_of

EVENT = "campus"
STUDENTS = 25_000
SECTIONS = 4_500
YEARS = ["year4", "year3", "year2", "year1"]
PRE_QUEUE = datetime.timedelta(hours=1)


class Campus(University):
    COURSES_EACH = 6
    FULL = (*University.FULL, "RESERVED_FOR_GROUP")

    def prepare(self):
        self.sections = []
        for n in range(max(self.scaled(SECTIONS), 90)):
            hour = self.random.randrange(9, 18)
            self.sections.append({"id": f"C{n // 2}-{n % 2 + 1}", "category": "course", "capacity": 45, "credits": 3, "groups": [f"C{n // 2}"],
                                  "limitPerUser": 1, "waitingList": True, "slots": [f"{self.random.choice(['Mon/Wed', 'Tue/Thu'])} {hour}:00-{hour}:50"],
                                  **({"reserved": [{"for": "year1", "places": 15}]} if n % 10 == 0 else {})})
        areas = {s["id"]: Area(s["groups"][0], 3, slots_of(s["slots"][0]), reserved=("year1", 15) if "reserved" in s else None) for s in self.sections}
        self.terms = Terms(6, {("course", None): 0}, areas, credits=18, phases={year: year for year in YEARS})
        self.demand = list(areas) + 2 * list(areas)[::10]
        self.buyers = [Buyer(EVENT, f"s{n}", YEARS[n % 4]) for n in range(self.scaled(STUDENTS))]
        self.phases = []

    def broken_by(self, student, courses):
        return self.terms.broken_by(dict.fromkeys(courses, 1)) if len(set(courses)) == len(courses) else "group"

    def begin_pre_queue(self, number):
        """Closes the phase before, and moves this one and the later ones up, since nobody knows how long a phase takes."""
        now = datetime.datetime.now(datetime.timezone.utc)
        self.phases[number:] = [{"id": year, "eligible": year, "opensAt": (now + (2 * later + 1) * PRE_QUEUE).isoformat()}
                                for later, year in enumerate(YEARS[number:])]
        if number > 0:
            self.phases[number - 1].update(opensAt=self.began.isoformat(), preQueueSeconds=0)
        self.began = now
        event = {"id": EVENT, "name": "Registration", "startsAt": "2031-03-03T09:00", "timeZone": "UTC", "wording": "courses", "raffle": True,
                 "preQueueSeconds": PRE_QUEUE.seconds, "sale": {"phases": self.phases}, "limitPerUser": 6, "creditsPerUser": 18,
                 "admission": {"usersPerMinute": 600_000, "maxActiveUsers": 10_000}, "categories": [{"id": "course", "price": 0}],
                 "buyerGroups": [{"id": year, "codes": [year]} for year in YEARS], "areas": self.sections,
                 "groups": [{"id": s["groups"][0], "limitPerUser": 1} for s in self.sections[::2]]}
        (self.folder / "campus.yaml").write_text("".join(f"{name}: {json.dumps(value)}\n" for name, value in event.items()))
        self.apply("campus.yaml", [EVENT], options=["--confirm"])  # a past phase has lost its pre-queue
        self.full = set()

    def status(self):
        return self.cluster.any().client().get(f"/api/v1/events/{EVENT}/status").json

    async def come_early(self, http, student):
        refusal = await http.call("POST", student.path + "/queue", self.key, {"userId": student.user, "accessCode": student.code}, ("EVENT_NOT_OPEN",))
        assert refusal.json["rule"]["id"] == student.code and refusal.json["rule"]["opensAt"], refusal

    async def take_turn(self, http, student):
        await student.claim(http)
        await self.book(http, student)

    def run_phase(self, number):
        students = self.buyers[number::4]
        self.begin_pre_queue(number)
        began = time.monotonic()
        self.crowd.run(students, lambda http, student: student.join(http, self.key))
        self.crowd.run([student for student in self.buyers[:200] if YEARS.index(student.code) > number], self.come_early)
        self.ctl("event", "open", EVENT)
        wait_for(lambda: self.status().get("phase") in ("OPEN", "QUEUEING"), 30, "the draw")
        self.crowd.run(students, self.take_turn, (lambda: self.kill_leader(EVENT)) if number == 1 else None)
        return time.monotonic() - began

    def run(self):
        self.prepare()
        self.figures["registration seconds"] = round(sum(self.run_phase(number) for number in range(len(YEARS))), 1)
        self.restart_killed()
        checker = self.judge(EVENT, self.terms)
        self.ctl("event", "close", EVENT)
        wait_for(lambda: self.status().get("phase") == "CLOSED", 10, "the close")
        assert f"places were drawn for {len(self.buyers):,} people".replace(",", " ") in self.ctl("verify-order", EVENT).replace(",", " ")
        self.figures["students"] = len(self.buyers)
        self.figures["places booked"] = sum(checker.taken.values())
        return checker
