"""The console on three nodes: sessions across nodes, the cluster's actions, and the loss of a majority.
Runs only under `tools/check --all`."""

from console_case import ConsoleTest, main
from alerts_test import Pager
from cluster import ClusterCase
from harness import Customer, definition, wait_for


def url_of(node):
    return f"http://{node.host}:{node.port}"


class OnThreeNodes(ConsoleTest, ClusterCase):
    @classmethod
    def make_cluster(cls):
        cls.pager = Pager(cls.folder)
        cls.programs.append(cls.pager)
        return super().make_cluster(options=cls.pager.flags())

    def key(self, role):
        return self.cluster[1].key

    def test_1_a_session_is_valid_on_every_node_until_its_key_is_deleted(self):
        key = self.cluster[1].admin("POST", "/keys", {"name": "night", "role": "viewer"})["key"]
        answer = self.cluster[1].client(key).request("POST", "/admin/v1/session")
        session = {"Cookie": answer.headers["Set-Cookie"].split(";")[0], "X-CSRF-Token": answer.json["csrfToken"]}

        def statuses():
            return {node.client().request("GET", "/admin/v1/alerts", headers=session).status for node in self.cluster.nodes}
        self.assertEqual(statuses(), {200})
        self.cluster[2].admin("DELETE", "/keys/night")
        self.assertEqual(statuses(), {401})

    def test_2_actions_on_leaders_and_nodes(self):
        self.url = url_of(self.cluster[1])
        self.open("/cluster", "admin")
        self.browser.wait_text("3 / 3")
        self.look("cluster")
        term = self.cluster.describe()["partitions"][0]["term"]
        self.browser.press("button", "Transfer…")
        self.look("transfer")
        self.confirm()
        wait_for(lambda: self.cluster.describe()["partitions"][0]["term"] > term, 30, "a new leader")
        self.browser.press("button", "Rebalance…")
        self.confirm()
        self.browser.press("button", "Drain…")
        self.confirm()
        self.browser.press("button", "Remove…")  # refused: its replicas have nowhere to go
        self.browser.click("dialog button[type=submit]")
        self.browser.find("dialog [role=alert]")
        self.browser.press("dialog button", "Cancel")
        self.browser.press("button", "Activate…")
        self.confirm()
        self.assertEqual({node["state"] for node in self.cluster.describe()["nodes"]}, {"ACTIVE"})
        self.cluster.await_replicated()

        self.browser.press("#menu a", "Alerts")
        self.browser.press("button", "Send a test alert…")
        self.confirm()
        self.browser.wait_text("Delivered", "dialog")
        self.assertIn("TEST", [alert["code"] for alert in self.pager.alerts])

    def test_3_without_a_majority(self):
        first, second, third = self.cluster.nodes
        self.url = url_of(third)
        first.kill()
        second.kill()
        self.open("/cluster", "admin", "ko")
        self.browser.wait_text("1 / 3", seconds=60)
        self.browser.wait_text("심각", "#alerts", 60)
        self.browser.wait_text("준비 안 됨")
        self.look("cluster-down-ko")
        third.kill()
        self.browser.wait_text("화면이 최신 상태가 아닙니다", "#stale")
        third.start(wait=False)
        wait_for(lambda: getattr(third.not_ready(), "json", {}).get("reasons"), 60, "the node answers")
        self.open_signed_out("/cluster")
        self.browser.wait_text("This node is not ready")
        self.browser.wait_text("no leader for any partition")
        self.look("sign-in-not-ready")
        first.start(wait=False)
        second.start()
        third.wait_ready()
        self.enter_key(self.key("admin"))
        self.browser.wait_text("3 / 3", seconds=60)
        self.cluster.put_event(definition("back"))
        Customer(third, "back").enter().buy("A-1-1")


if __name__ == "__main__":
    main()
