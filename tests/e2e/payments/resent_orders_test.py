#!/usr/bin/env python3
"""Shops with seeded histories follow the manual's steps after a restore. Sluice must end up with their orders."""
import collections
import dataclasses
import random
import shutil
import uuid

from harness import Case, Customer, definition, main

PRICES = {"coat": 8000, "cap": 3000, "scarf": 3000, "pin": 3000}
STOCK = {"coat": 6, "cap": 1, "scarf": 2, "pin": 1}
SHOPS = 40


def listed(items):
    return [{"area": area, "quantity": quantity} for area, quantity in sorted(items.items()) if quantity > 0]


@dataclasses.dataclass
class Order:
    id: str
    reservation: str
    items: collections.Counter

    def amount(self):
        return sum(PRICES[area] * quantity for area, quantity in self.items.items())


@dataclasses.dataclass
class Exchange:
    order: Order
    give: str
    take: str
    key: str = dataclasses.field(default_factory=lambda: uuid.uuid4().hex)


class Shop:
    def __init__(self, node, seed):
        self.node, self.event, self.dice = node, f"shop-{seed}", random.Random(seed)
        self.orders, self.exchanges = [], []
        node.put_event(definition(self.event, rows=0, payment="external", categories=[{"id": a, "price": p} for a, p in PRICES.items()],
                                  areas=[{"id": area, "category": area, "capacity": places} for area, places in STOCK.items()]))

    def call(self, path, body, key=None):
        return self.node.client().post(f"/api/v1/events/{self.event}{path}", body, self.node.key, key or uuid.uuid4().hex)

    def exchange(self, e):
        done = self.call(f"/orders/{e.order.reservation}/exchange", {"give": [{"area": e.give}], "take": [{"area": e.take}]}, e.key)
        if done.status not in (200, 404):
            e.key = uuid.uuid4().hex
        return done

    def trade(self, steps):
        for _ in range(steps):
            free = collections.Counter(STOCK) - sum((order.items for order in self.orders), collections.Counter())
            order = self.dice.choice([order for order in self.orders if order.items] or [None])
            if free and (order is None or self.dice.random() < 0.25):
                self.sell(collections.Counter(self.dice.sample([*free.elements()], min(free.total(), self.dice.randint(1, 3)))))
                continue
            give = self.dice.choice([*order.items.elements()])
            cheaper = [area for area in free if area != give and PRICES[area] <= PRICES[give]]
            if cheaper and self.dice.random() < 0.6:
                take = self.dice.choice(cheaper)
                self.exchanges.append(Exchange(order, give, take))
                done = self.exchange(self.exchanges[-1])
                order.items[take] += 1
            else:
                done = self.call(f"/orders/{order.reservation}/refunds", {"area": give, "quantity": 1})
            assert done.status == 200, done
            order.items -= collections.Counter([give])

    def sell(self, items):
        order = Order(f"order-{len(self.orders)}", "", items)
        hold = Customer(self.node, self.event).enter().try_hold({"items": listed(items)}).json["holdId"]
        order.reservation = self.call(f"/holds/{hold}/book", {"orderId": order.id, "amount": order.amount()}).json["reservationId"]
        self.orders.append(order)

    def send(self, order):
        state = {"items": listed(order.items)} if order.items else {"cancelled": True}
        return self.call("/orders", {"orderId": order.id, "reservationId": order.reservation, "amount": order.amount(), **state}).status < 300

    def booked(self, order):
        known = self.node.client().get(f"/api/v1/events/{self.event}/orders/{order.reservation}", self.node.key).json
        items = known.get("items", [known]) if known.get("state") == "CONFIRMED" else []
        return collections.Counter(area for item in items for area in [item["area"]] * item["quantity"])

    def catch_up(self):
        """Returns the orders that stay refused. As the manual of 1.0 said, it repeats refused exchanges even if their order has got 200."""
        exchanges = self.exchanges
        for _ in range(4):
            exchanges = [exchange for exchange in exchanges if self.exchange(exchange).status not in (200, 404)]
            refused = [order for order in self.orders if not self.send(order)]
        return refused

    def correct(self, order):
        """Staff exchange what the reservation has in excess for what it lacks."""
        excess, lacking = self.booked(order) - order.items, order.items - self.booked(order)
        for give, take in zip(*(sorted(items.elements(), key=PRICES.get, reverse=True) for items in (excess, lacking))):
            self.node.ctl("reservation", "exchange", order.reservation, "--give", f"{give}:1", "--take", f"{take}:1", "--over-capacity",
                          "--reason", "restore", "--yes")
        return self.send(order)


class ResentOrders(Case):
    def test_every_order_comes_back_as_the_shop_has_it(self):
        node = self.make_node().start()
        shops = [Shop(node, seed) for seed in range(SHOPS)]
        for shop in shops:
            shop.trade(5)
            shop.exchanges.clear()
        self.assertEqual(node.ctl("backup", "create").returncode, 0)
        backup = shutil.copytree(next((node.data / "backups").iterdir()), self.folder / "backup")
        for shop in shops:
            shop.trade(10)
        node.kill()
        shutil.rmtree(node.data)
        node.options = ("--restore", backup)
        node.start()
        for shop in shops:
            with self.subTest(shop.event):
                first = shop.catch_up()
                self.assertEqual([order for order in shop.catch_up() if order not in first], [], "a second run does no harm")
                self.assertEqual([order for order in first if not shop.correct(order)], [])
                self.assertTrue(all(map(shop.send, shop.orders)))
                self.assertEqual([shop.booked(order) for order in shop.orders], [order.items for order in shop.orders])
                self.assertEqual(node.stats(shop.event)["revenue"], sum(order.amount() for order in shop.orders))


if __name__ == "__main__":
    main()
