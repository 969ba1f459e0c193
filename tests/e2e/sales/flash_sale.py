"""100 000 people queue for 1 000 items. A shop takes the money, and some customers abandon its checkout."""
import re

from sales.crowd import Buyer
from sales.sale import DEMOS, Sale
from sales.terms import Area, Terms

EVENT = "drop"
PEOPLE = 100_000
PRICES = {("hoodie", None): 8900, ("sneaker", None): 15900, ("cap", None): 2900}


class FlashSale(Sale):
    def prepare(self):
        text = (DEMOS / "flash-sale.yaml").read_text()
        stock = {area: int(capacity) for area, capacity in re.findall(r"id: ([\w-]+),.*capacity: (\d+)", text)}
        self.left = {area: self.scaled(capacity) if self.scale < 0.1 else capacity for area, capacity in stock.items()}
        self.items = sum(self.left.values())
        smaller = [(line, line.replace(f"capacity: {stock[area]}", f"capacity: {self.left[area]}"))
                   for line, area in re.findall(r"(\{id: ([\w-]+),.*capacity.*)", text)]
        self.apply("flash-sale.yaml", [EVENT], [*smaller, ("usersPerMinute: 6000", "usersPerMinute: 60000"),
                                                ("closesAt: never", "opensAt: 2030-03-15T10:00"),
                                                ("startsAt: 2030-03-15T10:00", "startsAt: 2030-03-16T10:00")])
        self.terms = Terms(3, PRICES, {area: Area(area.split("-")[0]) for area in stock})
        self.buyers = [Buyer(EVENT, f"c{n}") for n in range(self.scaled(PEOPLE))]
        self.ctl("event", "open", EVENT)
        self.ctl("event", "pause", EVENT)

    async def join(self, http, customer):
        assert await customer.join(http, self.key)

    def is_sold_out(self):
        return not any(self.left.values())

    async def shop(self, http, customer):
        if self.is_sold_out() or not await customer.claim(http, self.is_sold_out):
            return
        for area in self.random.sample(list(self.left), len(self.left)):
            if self.left[area] and not (hold := await customer.hold(http, {"items": [{"area": area}]}, "SEAT_NOT_AVAILABLE")).code:
                another_size = self.random.choice([a for a in self.left if self.terms.areas[a].group == self.terms.areas[area].group])
                await http.call("POST", customer.path + "/holds", customer.admission, {"area": another_size, "quantity": 1}, ["LIMIT_PER_USER"])
                if await self.check_out(http, customer, f"{customer.path}/holds/{hold.json['holdId']}"):
                    self.left[area] -= 1
                    if self.killed is None and sum(self.left.values()) <= self.items // 2:
                        self.kill_leader(EVENT)
                    return
                break
        await customer.leave(http)

    async def check_out(self, http, customer, hold):
        amount = (await http.call("POST", hold + "/checkout", self.key, {})).json["amount"]
        if self.random.random() < 0.1:
            await http.call("DELETE", hold + "/checkout", self.key)
            return False
        customer.booking = (await http.call("POST", hold + "/book", self.key, {"orderId": customer.user, "amount": amount})).json
        return True

    async def look(self, http, customer):
        """Nobody who came too late is left to hope."""
        entry = (await http.call("GET", customer.path + "/queue", customer.token)).json
        assert entry["state"] != "WAITING" or entry["phase"] == "SOLD_OUT", entry

    def run(self):
        self.prepare()
        self.timed("joining", self.buyers, self.join)
        self.buyers.sort(key=lambda customer: customer.number)
        self.ctl("event", "resume", EVENT)
        self.timed("selling", self.buyers, self.shop)
        self.restart_killed()
        checker = self.judge(EVENT, self.terms, is_sold_out=True)
        self.timed("last poll", [customer for customer in self.buyers if not customer.admission], self.look)
        self.figures.update({"people": checker.seen["ticket.joined"], "admitted": checker.admitted, "items sold": self.items})
        return checker
