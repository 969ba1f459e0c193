"""The purchases in Python and Java of tools/examples, run as their first lines say."""
import os
import subprocess
import sys

from harness import APPROVED, REPOSITORY, Case, definition, main, wait_for

EXAMPLES = REPOSITORY / "tools/examples"
JACKSON = ":".join(f"/usr/share/java/jackson-{part}.jar" for part in ("core", "databind", "annotations"))
SLOW_BANK, DECLINED = "4000000000000150", "4000000000009995"


class Examples(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.node = cls.make_node(provider=cls.provider).start()
        key = cls.node.admin("POST", "/keys", {"name": "shop", "role": "caller"})["key"]
        cls.env = {**os.environ, "SLUICE_KEY": key, "SLUICE_URL": f"http://127.0.0.1:{cls.node.port}"}

    def sells(self, event, *command):
        cards, folder = {}, self.make_folder(event)

        def start(user, card, order):
            token = cards.setdefault(order, self.provider.client().post("/v1/tokens", {"card": card}).json["token"])
            process = subprocess.Popen([*command, event, user, "floor", "2", token, order], env=self.env, cwd=folder, stdout=subprocess.PIPE, text=True)
            self.addCleanup(process.kill)
            return lambda: process.communicate(timeout=90)[0].split()

        self.node.put_event(definition(event, rows=0, area=4, identity="keyed", limitPerUser=2, admission={"maxActiveUsers": 1}))
        self.assertEqual(start("민지", DECLINED, "주문 1")()[0], "refused")
        waiting = start("bob", SLOW_BANK, "order-2")
        wait_for(lambda: self.node.stats(event)["waitingUsers"] == 1, 60, "the second buyer waits")
        late = start("eve", APPROVED, "order-3")
        wait_for(lambda: self.node.stats(event)["waitingUsers"] == 2, 60, "the third buyer waits")
        first = start("민지", APPROVED, "주문 4")()
        second = waiting()
        self.assertEqual([first[0], second[0], late()], ["booked", "booked", ["refused", "SOLD_OUT"]])
        self.assertEqual(start("bob", SLOW_BANK, "order-2")(), second)
        payments = self.provider.payments()
        self.assertEqual([payments[booked[1]]["captures"] for booked in (first, second)], [1, 1])

    def test_python(self):
        self.sells("python", sys.executable, EXAMPLES / "purchase.py")

    def test_java(self):
        self.sells("java", "java", "-XX:TieredStopAtLevel=1", "-cp", JACKSON, EXAMPLES / "Purchase.java")


if __name__ == "__main__":
    main()
