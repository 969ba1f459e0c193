"""Judges a sale by its feed alone. Rules are checked after each log entry, since an exchange takes before it gives."""
import collections
import itertools
import json
import time

Counter = collections.Counter


def read_feed(node, event):
    client, position = node.client(node.key), "from=start"
    deadline = time.monotonic() + 300
    while True:
        response = client.get(f"/api/v1/feed?event={event}&limit=10000&{position}")
        assert response.status == 200 and time.monotonic() < deadline, (response.status, response.headers)
        yield from map(json.loads, response.body.splitlines())
        if "Feed-Missing" in response.headers:  # leaders move after a restart
            time.sleep(0.1)
        elif response.headers["Feed-More"] != "true":
            return
        position = "after=" + response.headers["Feed-Offset"]


def units(items):
    """Counts seats and places by (seat or area, ticket type)."""
    counted = Counter()
    for item in items:
        counted[item.get("seat") or item["area"], item.get("ticketType")] += item.get("quantity", 1)
    return counted


def price_of(items):
    return sum(item["price"] * item.get("quantity", 1) for item in items)


class FeedChecker:
    """Has one method for each record type that matters. `faults` lists what is wrong."""

    def __init__(self, terms):
        self.terms = terms
        self.faults = []
        self.seen = Counter()
        self.version = 0
        self.admitted = 0
        self.buyer_groups = {}
        self.phase = None
        self.outsiders = collections.defaultdict(set)  # by area: holds of buyers for whom it reserves nothing
        self.off_sale = set(terms.off_sale)
        self.capacity, self.taken = {}, Counter()  # by block or area
        self.seat_holder = {}
        self.holds = collections.defaultdict(Counter)  # places by block or area
        self.holder, self.holds_of = {}, collections.defaultdict(set)
        self.bookings, self.types_sold = {}, Counter()
        self.revenue = 0
        self.unconsidered = collections.defaultdict(dict)  # waiting-list entries by area
        self.scanned = set()
        self.changed_holds, self.changed_blocks = set(), set()

    def read(self, records):
        for self.version, entry in itertools.groupby(records, lambda record: record["version"]):
            for record in entry:
                self.seen[record["type"]] += 1
                if handle := getattr(self, "on_" + record["type"].replace(".", "_"), None):
                    handle(record["data"])
            self.end_entry()
        return self

    def require(self, condition, fault):
        if not condition:
            self.faults.append(f"at version {self.version}: {fault}")

    def places_of(self, user):
        return sum((self.holds[hold] for hold in self.holds_of[user]), Counter())

    def end_entry(self):
        for block in self.changed_blocks:
            self.require(0 <= self.taken[block] <= self.capacity[block], f"oversold: {block}")
            if block in self.outsiders:
                taken = sum(self.holds[hold][block] for hold in self.outsiders[block])
                self.require(taken <= self.capacity[block] - self.terms.areas[block].reserved[1], f"reserved place taken: {block}")
        for hold in self.changed_holds:
            self.require(hold in self.holder or not +self.holds[hold], f"no owner: {hold}")
        for user in {self.holder[hold] for hold in self.changed_holds if hold in self.holder}:
            broken = self.terms.broken_by(self.places_of(user), self.buyer_groups[user])
            self.require(not broken, f"rule broken: {broken}, by {user}")
        for ticket_type, quota in self.terms.quotas.items():
            self.require(self.types_sold[ticket_type] <= quota, f"quota exceeded: {ticket_type}")
        self.changed_holds, self.changed_blocks = set(), set()

    # ---- the queue ----

    def on_event_changed(self, data):
        self.phase = data["detail"] if data["what"] == "phase" else self.phase

    def on_ticket_joined(self, data):
        groups = self.buyer_groups[data["userId"]] = data.get("buyerGroups", ())
        self.require(not self.terms.phases or self.terms.phases[self.phase] in groups, f"wrong phase: {data}")

    def on_ticket_admitted(self, data):
        for number in data["ticketNumbers"]:
            self.require(number > self.admitted, f"admitted out of order: {number}")
            self.admitted = number

    # ---- stock ----

    def on_stock_defined(self, data):
        self.capacity[data["block"]] = data["capacity"]

    def on_stock_released(self, data):
        self.off_sale -= set(data["seatIds"])

    def on_hold_itemized(self, data):
        self.holder[data["holdId"]] = data["userId"]
        self.holds_of[data["userId"]].add(data["holdId"])
        self.check_prices(data["items"])
        for area in {item.get("area") for item in data["items"]} & self.terms.areas.keys():
            if (reserved := self.terms.areas[area].reserved) and reserved[0] not in self.buyer_groups[data["userId"]]:
                self.outsiders[area].add(data["holdId"])
        if data["purpose"].lower() == "hold":
            for area in {item.get("area") for item in data["items"]}:
                self.require(not self.unconsidered.get(area), f"waiting list passed: {area}, by {data['userId']}")

    def on_hold_made(self, data):
        for seat in data["seatIds"]:
            self.require(seat not in self.seat_holder, f"sold twice: {seat}")
            self.require(seat not in self.off_sale, f"off sale: {seat}")
            self.seat_holder[seat] = data["holdId"]
        self.count(data, data["quantity"])

    def on_hold_released(self, data):
        for seat in data["seatIds"]:
            self.require(self.seat_holder.pop(seat, None) == data["holdId"], f"not this hold's: {seat}")
        self.count(data, -data["quantity"])

    on_hold_lapsed = on_hold_returned = on_hold_released

    def count(self, data, quantity):
        self.holds[data["holdId"]][data["block"]] += quantity
        self.taken[data["block"]] += quantity
        self.changed_holds.add(data["holdId"])
        self.changed_blocks.add(data["block"])

    # ---- bookings and money ----

    def check_prices(self, items):
        for item in items:
            self.require(self.terms.prices.get((item["category"], item.get("ticketType"))) == item["price"], f"wrong price: {item}")

    def book(self, reservation, booked):
        for sign, counted in (-1, self.bookings.get(reservation, {})), (1, booked):
            for (_, ticket_type), quantity in counted.items():
                self.types_sold[ticket_type] += sign * quantity
        self.bookings[reservation] = booked

    def on_reservation_confirmed(self, data):
        self.require(data["reservationId"] not in self.bookings, f"confirmed twice: {data['reservationId']}")
        self.require(data["amount"] == price_of(data["items"]), f"wrong amount: {data}")
        self.check_prices(data["items"])
        self.book(data["reservationId"], units(data["items"]))
        self.revenue += data["amount"]

    def on_reservation_exchanged(self, data):
        gave, took = data["gave"], data["took"]
        self.require(self.bookings[data["reservationId"]] + units(took) - units(gave) == units(data["items"]), f"wrong exchange: {data}")
        self.require(0 <= data.get("refund", 0) == price_of(gave) - price_of(took), f"wrong refund: {data}")
        self.book(data["reservationId"], units(data["items"]))

    def on_refund_pending(self, data):
        if data["new"]:
            self.book(data["reservationId"], self.bookings[data["reservationId"]] - units(data.get("items", ())))
            self.revenue -= data["amount"]

    on_refund_succeeded = on_refund_pending

    def on_checkin_admitted(self, data):
        ticket = data["reservationId"], data["ticketId"]
        self.require(ticket not in self.scanned, f"admitted twice: {ticket}")
        self.require(self.bookings[data["reservationId"]][data.get("seat") or data["area"], data.get("ticketType")], f"void ticket: {data}")
        self.scanned.add(ticket)

    # ---- waiting lists, of one place each ----

    def on_waitlist_joined(self, data):
        self.unconsidered[data["area"]][data["entryId"]] = data

    def on_waitlist_left(self, data):
        self.unconsidered[data["area"]].pop(data["entryId"], None)

    def on_waitlist_skipped(self, data):
        wanted = self.places_of(data["userId"]) + Counter([data["area"]])
        if "reservationId" not in data:  # the record does not say what the entry would give up
            self.require(self.terms.broken_by(wanted, self.buyer_groups[data["userId"]]), f"skipped without cause: {data}")
        self.on_waitlist_left(data)

    def on_waitlist_offered(self, data):
        self.on_waitlist_left(data)
        self.require(all(entry > data["entryId"] for entry in self.unconsidered[data["area"]]), f"offered out of order: {data}")

    on_waitlist_exchanged = on_waitlist_offered

    # ---- the end ----

    def check_end(self, buyers, is_sold_out=False):
        """Once nothing is held: the stock that is taken is booked, and each buyer has what the API last showed."""
        booked = sum(sum(counted.values()) for counted in self.bookings.values())
        self.require(booked == sum(self.taken.values()), f"{booked} booked, but {sum(self.taken.values())} taken")
        self.require(not is_sold_out or booked == sum(self.capacity.values()), f"only {booked} sold")
        for area, entries in self.unconsidered.items():
            self.require(not entries or self.taken[area] == self.capacity[area], f"not offered to its waiting list: {area}")
        for booking in (buyer.booking for buyer in buyers if buyer.booking):
            self.require(self.bookings.get(booking["reservationId"]) == units(booking["items"]), f"lost: {booking}")
        return self
