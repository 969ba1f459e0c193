"""Twenty dates of an imported hall: best seats for adults and children, exchanges, returns, house seats, and the door."""
import collections
import dataclasses
import re

from harness import APPROVED
from programs import wait_for
from qr_reader import read_qr
from sales.crowd import Buyer
from sales.sale import DEMOS, Sale
from sales.terms import Terms

PARTIES_EACH_DATE = 600  # of one to four people, for 2 012 seats
ADULT = {"Premium": 7900, "First": 5900, "Second": 3900, "Third": 2400}
CHILD = {"First": 2500, "Second": 1800, "Third": 1200}
HOUSE = frozenset(f"parquet-6-{number}" for number in range(13, 21))


class Theatre(Sale):
    def prepare(self):
        prices = [word for name, price in ADULT.items() for word in ("--price", f"{name}={price / 100:.2f}")]
        self.ctl("event", "import-plan", self.folder / "plan.json", "--id", "opera-house", *prices,
                 "-o", self.folder / "imported" / "opera-house.yaml")
        self.dates = {f"hamlet-{day}": hour for day, hour in re.findall(r"(2030-\d\d-\d\d)T(\d\d)", (DEMOS / "theatre.yaml").read_text())}
        self.first, self.second, *_ = self.dates
        quota = self.scaled(200)
        self.apply("theatre.yaml", self.dates, [("usersPerMinute: 600", "usersPerMinute: 60000"), ("quota: 200", f"quota: {quota}")])
        by_type = {(category, ticket_type): price for ticket_type, of in (("adult", ADULT), ("child", CHILD)) for category, price in of.items()}
        self.terms = Terms(6, by_type, quotas={"child": quota}, off_sale=HOUSE)
        self.buyers = [Buyer(date, f"guest{n}") for n in range(self.scaled(PARTIES_EACH_DATE)) for date in self.dates]
        self.door_key = self.make_key("door")
        self.void_codes = []

    def terms_of(self, date):
        is_matinee = self.dates[date] == "15"
        return dataclasses.replace(self.terms, prices={**self.terms.prices, ("Premium", "adult"): 5900}) if is_matinee else self.terms

    async def buy(self, http, guest, body=None):
        await guest.join(http, self.key)
        await guest.claim(http)
        adults, children = self.random.choice([1, 2, 2, 2]), self.random.choice([0, 0, 0, 1, 2])
        types = {"adult": adults, **({"child": children} if children else {})}
        hold = await guest.hold(http, body or {"best": {"quantity": adults + children, "ticketTypes": types}}, "TICKET_TYPE_SOLD_OUT")
        if hold.code:
            hold = await guest.hold(http, {"best": {"quantity": adults + children}})
        seats = sorted((item["block"], item["row"], int(item["number"])) for item in hold.json["items"])
        assert seats == [(*seats[0][:2], seats[0][2] + k) for k in range(len(seats))], f"not side by side: {hold}"
        await guest.pay(http, hold.json["holdId"], {"method": "card", "card": APPROVED, "email": f"{guest.user}@example.com"})

    async def tickets_of(self, http, guest, status="VALID"):
        tickets = (await http.call("GET", guest.booking_path + "/tickets", guest.token)).json["tickets"]
        return [ticket for ticket in tickets if ticket["status"] == status]

    async def change(self, http, guest):
        """Gives back one of several seats, or moves to the cheapest category."""
        seat = next(item["seat"] for item in guest.booking["items"] if item["ticketType"] == "adult")
        code = next(ticket["code"] for ticket in await self.tickets_of(http, guest) if ticket["seat"] == seat)
        if len(guest.booking["items"]) > 1 and self.random.random() < 0.5:
            action, body, refusal = "/returns", {"items": [{"seat": seat}]}, "TICKET_REFUNDED"
        else:
            action, body, refusal = "/exchange", {"give": [{"seat": seat}], "best": {"quantity": 1, "category": "Third"}}, "TICKET_EXCHANGED"
        guest.booking = (await http.call("POST", guest.booking_path + action, guest.token, body)).json
        self.void_codes.append((guest.event, code, refusal))

    async def scan(self, http, date, code, expect):
        body = {"code": code, "scanId": f"scan-{self.random.getrandbits(64):x}"}
        await http.call("POST", f"/api/v1/door/events/{date}/check-ins", self.door_key, body, [expect])

    async def enter(self, http, guest):
        for ticket in await self.tickets_of(http, guest):
            code = read_qr(ticket["qrSvg"]) if guest is self.buyers[0] else ticket[self.random.choice(["qr", "shortCode"])]
            await self.scan(http, self.second, ticket["qr"], "WRONG_EVENT")
            await self.scan(http, guest.event, code, 200)
            await self.scan(http, guest.event, code, "ALREADY_CHECKED_IN")

    def sell_house_seats(self):
        critic = Buyer(self.first, "critic")
        self.ctl("seats", "release", self.first, "--group", "house")
        self.crowd.run([critic], lambda http, guest: self.buy(http, guest, {"seats": sorted(HOUSE)[:2]}))
        self.buyers.append(critic)

    def run(self):
        self.prepare()
        self.timed("selling", self.buyers, self.buy, lambda: self.kill_leader(self.first))
        self.timed("exchanges and returns", self.buyers[::7], self.change)
        self.restart_killed()
        self.sell_house_seats()
        self.crowd.run(self.void_codes, lambda http, void: self.scan(http, *void))
        self.timed("door", [guest for guest in self.buyers if guest.event == self.first], self.enter)
        checkers = [self.judge(date, self.terms_of(date)) for date in self.dates]
        revenue = sum(checker.revenue for checker in checkers)
        taken = lambda: sum(payment["captured"] - payment["refunded"] for payment in self.cluster.provider.payments().values())
        wait_for(lambda: taken() == revenue, 60, lambda: f"the provider has {revenue}, not {taken()}", 0.5)
        self.seen = sum((checker.seen for checker in checkers), collections.Counter())
        self.figures.update({"bookings": len(self.buyers), "seats sold": sum(sum(checker.taken.values()) for checker in checkers),
                             "checked in": self.seen["checkin.admitted"]})
        return checkers[0]
