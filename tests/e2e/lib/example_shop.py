"""tools/example-shop as a program under test."""
import os
import pathlib
import re
import shutil

from programs import REPOSITORY, Program, wait_for
from web import Client


class ExampleShop(Program):
    def __init__(self, folder, key, *nodes):
        node_js = pathlib.Path(shutil.which("node"))
        super().__init__(node_js.name, folder / "shop.log")
        self.build = node_js.parent
        self.key = key
        self.nodes = ",".join(f"http://{node.host}:{node.port}" for node in nodes)
        self.port = None

    def start(self):
        self.launch(REPOSITORY / "tools/example-shop/shop.mjs", self.nodes, 0, env={**os.environ, "SLUICE_KEY": self.key})
        self.port = int(wait_for(lambda: re.search(r"shop.ready port=(\d+)", self.log_text()), 30, self.log_text)[1])
        return self

    def browser(self):
        return Client(self.port, timeout=90)

    def staff(self):
        return Client(self.port, self.key, timeout=90)

    def open_checkout(self, event, hold):
        """Returns the id of the order."""
        page = self.browser().get(f"/checkout?event={event}&hold={hold}")
        assert page.status == 200, page
        return re.search(r"/orders/([^/]+)/pay", page.body.decode())[1]

    def press(self, order, button):
        return self.browser().post(f"/orders/{order}/{button}", {})

    def order(self, order):
        return next(o for o in self.staff().get("/orders").json["orders"] if o["id"] == order)
