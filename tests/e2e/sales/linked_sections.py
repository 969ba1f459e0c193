"""The same students book the same lectures and labs twice: once while any section can be booked alone, and once with links."""
import time

from sales.crowd import Buyer
from sales.sale import Sale
from sales.terms import Area, Terms

STUDENTS = 10_000
COURSES = 300
COURSES_EACH = 3
LABS = ("L1", "L2", "L3")


class LinkedSections(Sale):
    def prepare(self, event, options):
        lines = ["Code,Section,Type,Capacity,Credits"]
        for course in range(COURSES):
            lines += [f"C{course},A,Lecture,{STUDENTS},3", *(f"C{course},{lab},Lab,{STUDENTS},0" for lab in LABS)]
        (self.folder / "sections.csv").write_text("\n".join(lines) + "\n")
        self.ctl("event", "import-areas", self.folder / "sections.csv", "--catalogue", "--id", "courses", *options,
                 "-o", self.folder / "imported" / f"{event}.yaml")
        (self.folder / f"{event}.yaml").write_text(
            f"id: {event}\nname: Term\ninclude: imported/{event}.yaml\nstartsAt: 2030-09-02T09:00\ntimeZone: UTC\n"
            "limitPerUser: 6\nadmission: {usersPerMinute: 600000, maxActiveUsers: 5000}\n")
        self.apply(f"{event}.yaml", [event])

    async def register(self, http, student):
        await student.join(http, self.key)
        await student.claim(http)
        courses = self.random.sample(range(COURSES), COURSES_EACH)
        wanted = [{"area": f"C{course}-{section}"} for course in courses for section in ("A", self.random.choice(LABS))]
        hold = await student.hold(http, {"items": wanted})
        await student.pay(http, hold.json["holdId"], {"method": "free"})

    def run(self):
        kinds = {"unlinked": ("--column", "course=Code+Type"), "linked": ("--column", "link=Code")}
        for event, options in kinds.items():
            self.prepare(event, options)
        seconds = dict.fromkeys(kinds, 0.0)
        turns = ("unlinked", "linked", "linked", "unlinked") * 2  # so that a drift of the machine's speed meets both alike
        for turn, event in enumerate(turns):
            students = [Buyer(event, f"s{turn}-{n}") for n in range(self.scaled(STUDENTS) * len(kinds) // len(turns))]
            self.buyers += students
            began = time.monotonic()
            self.crowd.run(students, self.register)
            seconds[event] += time.monotonic() - began
        self.figures = {f"{event} seconds": round(taken, 1) for event, taken in seconds.items()}
        self.figures["linked / unlinked"] = round(seconds["linked"] / seconds["unlinked"], 2)
        areas = {f"C{course}-{section}": Area(f"C{course}{section[0]}") for course in range(COURSES) for section in ("A", *LABS)}
        return self.judge("linked", Terms(6, {("Standard", None): 0}, areas))
