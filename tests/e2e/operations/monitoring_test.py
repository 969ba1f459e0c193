"""JSON logs, the log level and latency histograms of real nodes; the packaged dashboard and rules."""
import copy
import json
import math
import re
import shutil
import subprocess
import unittest
import urllib.parse

from cluster import ClusterCase
from harness import PROGRAMS, REPOSITORY, Case, Client, Customer, Program, definition, free_port, main, wait_for
from readers import metrics

MONITORING = REPOSITORY / "tools/packaging/monitoring"
DASHBOARD = json.loads((MONITORING / "dashboard.json").read_text())
PATIENCE = 60


def records(node):
    """Every complete line must be JSON."""
    return [json.loads(line) for line in node.log_text().split("\n")[:-1]]


def events_of(node, request):
    return {r["event"]: r["fields"] for r in records(node) if r.get("requestId") == request}


class Logs(ClusterCase):
    SIZE = 1
    TLS = False
    OPTIONS = ("--log-format", "json")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.member, cls.bridge = cls.cluster[1], cls.cluster.add("--role", "bridge")
        cls.programs.append(cls.bridge)
        cls.cluster.put_event(definition("show"))

    def levels(self, *arguments):
        done = self.bridge.ctl("--json", "log-level", *arguments)
        self.assertEqual(done.returncode, 0, done)
        return {n["name"]: n["level"] for n in json.loads(done.stdout)["nodes"]}

    def send(self, request, method, path, body, key=None):
        return self.bridge.client(key).request(method, path, body, headers={"X-Request-ID": request})

    def test_one_request_id_is_in_the_logs_of_both_nodes(self):
        queue = "/api/v1/events/show/queue"
        self.assertIn(self.send("quiet", "POST", queue, {"userId": "ann"}).status, (200, 202))
        self.assertEqual(self.levels("debug"), {"n1": "debug", "n2": "debug"})
        self.assertIn(self.send("loud", "POST", queue, {"userId": "bob"}).status, (200, 202))
        self.assertEqual(events_of(self.bridge, "loud")["http.request"]["route"], "/api/v1/events/{event}/queue")
        self.assertEqual(events_of(self.member, "loud")["request.forwarded"]["kind"], "command")
        self.assertEqual((events_of(self.bridge, "quiet"), events_of(self.member, "quiet")), ({}, {}))
        self.assertNotIn("bob", self.bridge.log_text())

        changes = [r["fields"] for r in records(self.member) if r["event"] == "log.level-changed"]
        self.assertEqual((changes[-1]["to"], changes[-1]["key"]), ("debug", "admin"))

        self.levels("warn", "--for", "1s")
        wait_for(lambda: self.levels() == {"n1": "info", "n2": "info"}, PATIENCE, "the configured level returns", 0.2)
        self.assertEqual(self.send("change", "POST", "/admin/v1/events/show/actions/reconcile", {}, self.bridge.key).status, 200)
        self.assertEqual(events_of(self.bridge, "change")["http.request"]["key"], "admin")
        self.assertEqual(events_of(self.member, "change")["request.forwarded"]["kind"], "call")

    def test_only_an_admin_changes_the_level_and_only_to_a_known_one(self):
        key = self.member.admin("POST", "/keys", {"name": "night", "role": "operator"})["key"]
        self.assert_problem(self.member.client(key).request("PUT", "/admin/v1/log-level", {"level": "debug"}), 403, "FORBIDDEN")
        for body in ({"level": "off"}, {"level": "debug", "durationSeconds": 0}):
            self.assert_problem(self.member.client(self.member.key).request("PUT", "/admin/v1/log-level", body), 422, "BAD_VALUE")
        self.assertEqual(set(self.levels().values()), {"info"})

    def test_a_refused_key_is_logged_without_the_key(self):
        for _ in range(3):
            self.assertEqual(self.send("guess", "GET", "/admin/v1/keys", None, "slk_mistyped").status, 401)
        lines = [r["fields"] for r in records(self.bridge) if r["event"] == "key.refused"]
        self.assertEqual(lines, [{"reason": "unknown", "address": "127.0.0.1", "unlogged": "0"}])
        self.assertIn('sluice_keys_refused_total{reason="unknown"} 3\n', metrics(self.bridge))
        self.assertNotIn("mistyped", self.bridge.log_text())

    def test_latencies_are_counted_by_route_and_by_provider_call(self):
        for seat in ("A-1-1", "A-1-2"):
            Customer(self.member, "show").enter().buy(seat)
        text = metrics(self.member)
        self.assertIn('sluice_http_request_duration_seconds_count{method="POST",route="/api/v1/events/:event/holds",long_poll="false"} 2\n', text)
        self.assertIn('sluice_payment_call_duration_seconds_count{account="default",call="capture"} 2\n', text)


class Dashboard(unittest.TestCase):
    def test_it_follows_the_schema_of_grafana(self):
        wrong = [copy.deepcopy(DASHBOARD) for _ in range(4)]
        del wrong[0]["schemaVersion"]
        wrong[1]["panels"][0]["gridPosition"] = {}
        wrong[2]["panels"][-1]["options"]["tooltip"]["mode"] = "all"
        wrong[3]["templating"]["list"][0]["type"] = "source"
        done = subprocess.run(["node", REPOSITORY / "tests/e2e/outside/grafana_types.mjs", PROGRAMS.parent / "outside"],
                              input=json.dumps([DASHBOARD, *wrong]), capture_output=True, text=True, timeout=180)
        self.assertEqual(done.returncode, 0, done.stderr)
        errors = json.loads(done.stdout)
        self.assertEqual(errors[0], [])
        self.assertTrue(all(errors[1:]), errors)

    def test_the_rules_link_to_sections_of_the_runbook(self):
        headings = re.findall(r"(?m)^#+ (.*)$", (REPOSITORY / "docs/reference/runbook.md").read_text())
        anchors = re.findall(r'runbook\.md#([\w-]+)"', (MONITORING / "rules.yml").read_text())
        self.assertTrue(anchors)
        self.assertLessEqual(set(anchors), {h.lower().replace(" ", "-") for h in headings})


class WithPrometheus(Case):
    """The packaged configuration, with the test's node as its target and a shorter interval."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.node = cls.make_node("--backup-every", "1h", provider=cls.provider).start()
        cls.node.put_event(definition("show", rows=20, seats=20))
        cls.node.admin("POST", "/consumers", {"name": "books"})
        shutil.copy(MONITORING / "rules.yml", cls.folder)
        settings = (MONITORING / "prometheus.yml").read_text().replace("15s", "1s").replace(":8080", f":{cls.node.port}")
        settings = settings.replace("#authorization", "authorization").replace("/etc/prometheus/sluice.key", str(cls.node.key_file))
        (cls.folder / "prometheus.yml").write_text(settings)
        cls.port = free_port()
        prometheus = Program(shutil.which("prometheus") or "prometheus", cls.folder / "prometheus.log")
        cls.programs.append(prometheus)
        prometheus.launch(f"--config.file={cls.folder}/prometheus.yml", f"--storage.tsdb.path={cls.folder}/tsdb",
                          f"--web.listen-address=127.0.0.1:{cls.port}")
        wait_for(lambda: "Server is ready" in prometheus.log_text(), PATIENCE, prometheus.log_text, 0.2)

    def ask(self, path, **query):
        answer = Client(self.port).get(f"/api/v1/{path}?{urllib.parse.urlencode(query)}")
        self.assertEqual(answer.status, 200, (query, answer))
        return answer.json["data"]

    def has_values(self, query):
        found = self.ask("query", query=query.replace("$__rate_interval", "1m").replace("$event", "show"))["result"]
        return any(math.isfinite(float(series["value"][1])) for series in found)

    def rules(self):
        return [rule for group in self.ask("rules")["groups"] for rule in group["rules"]]

    def await_alert(self, name, code=None):
        def found():
            return next((a for a in self.ask("alerts")["alerts"] if (a["labels"]["alertname"], a["labels"].get("code")) == (name, code)), None)
        return wait_for(found, 2 * PATIENCE, f"{name} is active", 0.5)

    def test_1_promtool_accepts_the_files(self):
        done = subprocess.run(["promtool", "check", "config", "--lint-fatal", MONITORING / "prometheus.yml"], capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done)

    def test_2_every_query_has_values_during_a_sale(self):
        queries = [target["expr"] for panel in DASHBOARD["panels"] for target in panel.get("targets", ())]
        # A condition that does not hold gives no values, so its threshold is removed.
        queries += [rule["query"].removeprefix("absent") for rule in self.rules()]
        left = {re.sub(r" (>|==) [\d.]+$", "", query) for query in queries}
        seats = (f"A-{row}-{seat}" for row in range(1, 21) for seat in range(1, 21))

        def sell_and_ask():
            Customer(self.node, "show").enter().buy(next(seats))
            left.difference_update([query for query in left if self.has_values(query)])
            return not left
        wait_for(sell_and_ask, PATIENCE, lambda: f"these have values: {left}", 0.5)
        self.assertEqual({rule["health"] for rule in self.rules()}, {"ok"})
        self.assertEqual(self.ask("alerts")["alerts"], [])
        selector, label = re.fullmatch(r"label_values\((.*), (\w+)\)", DASHBOARD["templating"]["list"][1]["query"]).groups()
        self.assertEqual(self.ask(f"label/{label}/values", **{"match[]": selector}), ["show"])

    def test_2_promtool_accepts_the_metrics(self):
        text = self.node.client(self.node.key).get("/metrics").body.decode()
        self.assertRegex(text, r'sluice_seats_sold\{event="show"\} \d')
        done = subprocess.run(["promtool", "check", "metrics"], input=text, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_3_faults_activate_the_rules(self):
        self.provider.kill()
        buyer = Customer(self.node, "show").enter()
        buyer.pay(buyer.hold("A-20-20"))
        link = self.await_alert("SluiceCritical", "PROVIDER_UNREACHABLE")["annotations"]["runbook_url"]
        self.assertTrue(link.endswith("runbook.md#provider_unreachable"), link)
        self.node.kill()
        self.await_alert("SluiceNodeDown")
        self.await_alert("SluiceDown")


if __name__ == "__main__":
    main()
