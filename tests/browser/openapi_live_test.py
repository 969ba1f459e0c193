#!/usr/bin/env python3
"""What a running node answers is what its /openapi.json says: every answer of a walk through the contract is checked
against the schema of its operation and status, and the examples are sent as requests. SLUICE_BIN: folder of sluiced and
sandbox-provider."""
import json
import pathlib
import re
import secrets
import shutil
import tempfile
import time
import unittest
import urllib.parse

from stack import CONCERT, COURSE, NEXT_YEAR, Stack, http
from programs import wait_for

TYPES = {"object": dict, "array": list, "string": str, "integer": int, "number": (int, float), "boolean": bool}
OMITTED = object()


class Specification:
    def __init__(self, document):
        self.document = document
        self.paths = [(re.compile(re.sub(r"\\{\w+\\}", "[^/]+", re.escape(p)) + "$"), p) for p in document["paths"]]
        self.seen = set()

    def follow(self, node):
        while "$ref" in node:
            target = self.document
            for name in node["$ref"][2:].split("/"):
                target = target[name]
            node = target
        return node

    def operation(self, method, path):
        for pattern, name in sorted(self.paths, key=lambda p: p[1].count("{")):
            if pattern.match(path) and method.lower() in self.document["paths"][name]:
                self.seen.add(f"{method} {name}")
                return self.document["paths"][name][method.lower()]
        raise AssertionError(f"{method} {path} is not described")

    def check_answer(self, method, path, status, body):
        answers = self.operation(method, path)["responses"]
        assert str(status) in answers, f"{method} {path} answered {status}: {body}"
        told = answers[str(status)]
        if "$ref" in told:
            assert body["code"] in told["description"].split(", "), f"{method} {path}: {body['code']} is not described"
        content = self.follow(told).get("content")
        if not content:
            assert body in ({}, None), f"{method} {path}: a body nobody described"
            return
        self.check(next(iter(content.values()))["schema"], body, f"{method} {path} {status}")

    def examples(self):
        """(where, schema, example) of every parameter, body and answer that has one."""
        components = self.document["components"]
        for name, parameter in components["parameters"].items():
            if "example" in parameter:
                yield f"parameter {name}", parameter["schema"], parameter["example"]
        told = [(f"answer {name}", answer) for name, answer in components["responses"].items()]
        for path, item in self.document["paths"].items():
            for method, operation in item.items():
                where = f"{method.upper()} {path}"
                told.append((where, operation.get("requestBody", {})))
                told += [(f"{where} {status}", answer) for status, answer in operation["responses"].items()]
        for where, part in told:
            for content in part.get("content", {}).values():
                if "example" in content:
                    yield where, content["schema"], content["example"]

    def fields(self, schema):
        """Names of all fields an object may have; None: any."""
        schema = self.follow(schema)
        named = [set(schema["properties"])] if "properties" in schema else []
        named += filter(None, map(self.fields, schema.get("allOf", [])))
        return set().union(*named) if named else None

    def check(self, schema, value, where, beside=frozenset()):
        """`beside`: fields that another part of the schema describes."""
        schema = self.follow(schema)
        for part in schema.get("allOf", []):
            self.check(part, value, where, self.fields(schema) or beside)
        for word in ("anyOf", "oneOf"):
            if word in schema:
                assert any(self.fits(s, value) for s in schema[word]), f"{where}: fits none of {word}"
        if "const" in schema:
            assert value == schema["const"], f"{where}: {value!r}"
        if "enum" in schema:
            assert value in schema["enum"], f"{where}: {value!r}"
        kind = schema.get("type")
        if kind:
            assert isinstance(value, TYPES[kind]), f"{where}: {value!r}"
            assert (kind == "boolean") == isinstance(value, bool), f"{where}: {value!r}"
        if kind in ("integer", "number"):
            assert schema.get("minimum", value) <= value <= schema.get("maximum", value), f"{where}: {value!r}"
        if isinstance(value, str) and "pattern" in schema:
            assert re.search(schema["pattern"], value), f"{where}: {value!r}"
        if schema.get("format") == "date-time":
            assert re.fullmatch(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z", value), f"{where}: {value!r}"
        if isinstance(value, dict):
            for name in schema.get("required", []):
                assert name in value, f"{where}: {name} is missing"
            for name, inner in value.items():
                if name in schema.get("properties", {}):
                    self.check(schema["properties"][name], inner, f"{where}/{name}")
                else:  # a schema that names no fields lets anything in
                    free = schema.get("additionalProperties", "properties" not in schema)
                    assert free or name in beside, f"{where}: {name} is not described"
        if isinstance(value, list) and "items" in schema:
            for inner in value:
                self.check(schema["items"], inner, where + "[]")

    def properties(self, schema):
        schema = self.follow(schema)
        parts = [self.properties(part) for word in ("allOf", "anyOf", "oneOf") for part in schema.get(word, [])]
        return {name: inner for part in (schema.get("properties", {}), *parts) for name, inner in part.items()}

    def written_by(self, library, schema, value):
        """`value` with every member that `schema` has, as `library` writes it."""
        schema = self.follow(schema)
        if isinstance(value, list):
            return [self.written_by(library, schema.get("items", {}), item) for item in value]
        if not isinstance(value, dict):
            return value
        known = self.properties(schema)
        if library.writes_doubles and "quantity" in value and known.keys() & {"seat", "seats"}:
            value = value | {"quantity": float(value["quantity"])}
        unset = {name: written for name, inner in known.items() if (written := library.unset(self.follow(inner))) is not OMITTED}
        return unset | {name: self.written_by(library, known.get(name, {}), inner) for name, inner in value.items()}

    def fits(self, schema, value):
        try:
            self.check(schema, value, "")
            return True
        except AssertionError:
            return False


class Running(unittest.TestCase):
    """A node of its own for each class."""
    unset = None  # what the client's JSON library writes for a member that was not set, by its schema
    writes_doubles = False

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-openapi-"))
        cls.stack = Stack(cls.folder, cls.folder)
        cls.addClassCleanup(shutil.rmtree, cls.folder, True)
        cls.addClassCleanup(cls.stack.stop)
        cls.specification = Specification(http("GET", cls.stack.url + "/openapi.json")[1])

    def ask(self, method, path, expect, body=None, token=None, **fields):
        request = self.specification.operation(method, path.split("?")[0]).get("requestBody", {})
        if self.unset and expect < 300 and (content := request.get("content", {}).get("application/json")):
            body = self.specification.written_by(self, content["schema"], body)
        status, answer = http(method, self.stack.url + path, body, token, **fields)
        self.assertEqual(status, expect, (method, path, answer))
        self.specification.check_answer(method, path.split("?")[0], status, answer)
        return answer

    def once(self):
        return {"Idempotency_Key": secrets.token_hex(8)}


class Examples(Running):
    """They tell one story: an operator declares a concert, and a shop buys two seats of it for somebody."""

    def test_each_fits_its_schema(self):
        for where, schema, example in self.specification.examples():
            with self.subTest(where):
                self.specification.check(schema, example, where)

    def test_a_node_accepts_the_requests(self):
        document = self.specification.document
        self.names = {p["name"]: p["example"] for p in document["components"]["parameters"].values() if p["in"] == "path"}
        self.calls = {operation["operationId"]: (method.upper(), path, operation)
                      for path, item in document["paths"].items() for method, operation in item.items()}
        self.left = {name for name, (*_, operation) in self.calls.items()
                     if "application/json" in operation.get("requestBody", {}).get("content", {})}
        self.send("putEvent", self.stack.key, 201)
        caller = self.send("createKey", self.stack.key, 201)["key"]
        ticket = self.send("join", caller, 200)["token"]
        admission = self.send("claim", ticket, 200)["admissionToken"]
        self.names["hold"] = self.send("makeHold", admission, 201)["holdId"]
        self.send("extendHold", admission, 200)
        self.send("pay", admission, 201)
        second = self.ask("POST", "/api/v1/events/concert/queue", 200, {"userId": "grace", "claim": True}, caller)
        self.send("purchase", second["admissionToken"], 201)
        self.left.discard("commitOffset")  # an offset is of one cluster; the walk commits one
        # These need a reservation in a certain state, or another kind of event; the walk has both.
        self.left -= {"beginCheckout", "bookHold", "resendOrder", "refundOrder", "refundReservation", "resolveRefund",
                      "assignReservation", "resendOwnMail", "resendMail", "checkIn", "undoCheckIn",
                      "exchangeHold", "exchangeOwnReservation", "returnItems", "exchangeOrder", "exchangeReservation", "cancelArea",
                      "previewOwnExchange", "previewReturn", "previewExchange", "previewRefund", "previewAreaCancellation", "resolveRebooking",
                      "checkInAtCounter", "undoCheckInAtCounter", "joinWaitingList", "editWaitingEntry",
                      "receiveProviderWebhook", "cancelEvent", "checkPaymentAccount",
                      "reissueTickets", "addStaff", "openMailLink", "requestMailLink", "saveSelection", "issueBuyerToken", "recordPayment",
                      "signOutCustomer", "signOutStaff"}
        for name in [name for name in self.calls if name in self.left]:
            self.send(name, self.stack.key, 200, 201, 204, 409)  # 409: one node alone cannot do all that a cluster can

    def send(self, name, token, *expect):
        """Sends an operation's example; its answer has the fields that the example of the answer shows."""
        self.left.discard(name)
        method, path, operation = self.calls[name]
        body = operation.get("requestBody", {}).get("content", {}).get("application/json", {}).get("example")
        path = re.sub(r"{(\w+)}", lambda match: self.names[match[1]], path)
        status, answer = http(method, self.stack.url + path, body, token, Prefer="wait=10", **self.once())
        self.assertIn(status, expect, (name, answer))
        self.specification.check_answer(method, path, status, answer)
        if status in (200, 201):
            shown = operation["responses"][str(status)]["content"]["application/json"]["example"]
            self.assertEqual(sorted(answer), sorted(shown), f"{name}: the example shows other fields than the node answers")
        return answer


class NullMembers(Running):
    def with_one_null(self, value):
        members = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
        for name, inner in members:
            for changed in (None, *self.with_one_null(inner)):
                yield value | {name: changed} if isinstance(value, dict) else [*value[:name], changed, *value[name + 1:]]

    def test_no_null_in_an_operators_request_fails_the_node(self):
        document = self.specification.document
        names = {p["name"]: p["example"] for p in document["components"]["parameters"].values() if p["in"] == "path"}
        for pattern, item in document["paths"].items():
            for method, operation in item.items():
                example = operation.get("requestBody", {}).get("content", {}).get("application/json", {}).get("example")
                for body in self.with_one_null(example if pattern.startswith("/admin/") else None):
                    path = re.sub(r"{(\w+)}", lambda match: names[match[1]], pattern)
                    self.assertLess(http(method.upper(), self.stack.url + path, body, self.stack.key, **self.once())[0], 500, (path, body))


class Walk(Running):
    def test_every_answer_is_as_described(self):
        self.operators()
        self.customers()
        self.short_purchase()
        self.redirects()
        self.shops()
        self.exchanges()
        self.counter()
        self.tickets()
        self.logins()
        self.mistakes()
        self.readers()
        self.reports()
        left = {f"{m.upper()} {p}" for p, item in self.specification.document["paths"].items() for m in item}
        left -= self.specification.seen
        # Streams, the page and Prometheus text are no JSON; they are read by other tests.
        text = (r"/stream$|/ws$|/pages/|/metrics$|GET /$|GET /docs$|GET /door$|GET /admin(/|/runbook)?$|/calendar$|openapi.json|/logo$"
                r"|/start$|/callback$|/order/log$|embed.js| /plain|/pdf$|/sales-receipt$|/assets/")
        left = {name for name in left if not re.search(text, name)}
        self.assertEqual(left, set(), "operations nobody walked by")

    def short_purchase(self):
        self.stack.put_event(**{**CONCERT, "id": "short", "internalTokens": True})
        base = "/api/v1/events/short"
        joined = self.ask("POST", base + "/queue", 200, {"userId": "ada", "claim": True, "intent": {"seats": ["B-1-1"]}})
        admission = joined["admissionToken"]
        self.ask("POST", base + "/reservations", 422, {"seats": ["B-1-2"]}, admission, **self.once())
        paid = {"seats": ["B-1-2"], "payment": {"method": "card", "card": "4242424242424242"}}
        self.ask("POST", base + "/reservations", 201, paid, admission, Prefer="wait=10", **self.once())

    def operators(self):
        key = self.stack.key
        self.stack.put_event(**CONCERT)
        file = self.ask("GET", "/admin/v1/events/concert", 200, token=key)
        self.ask("PUT", "/admin/v1/events/concert", 200, file, key)
        self.stack.put_event(**COURSE)
        self.ask("POST", "/admin/v1/blocklist", 201, {"client": "203.0.113.9"}, key)
        self.ask("GET", "/admin/v1/blocklist", 200, token=key)
        self.ask("DELETE", "/admin/v1/blocklist/203.0.113.9", 204, token=key)
        self.ask("GET", "/admin/v1/edge", 200, token=key)
        self.ask("POST", "/admin/v1/events/concert/plan", 200, {**file, "name": "Another name"}, key)
        series = {"id": "tour", "name": "Tour", "timeZone": "UTC", "dates": ["2030-04-12T20:00"], "categories": file["categories"],
                  "areas": file["areas"]}
        self.ask("POST", "/admin/v1/series/tour/plan", 200, series, key)
        self.ask("PUT", "/admin/v1/series/tour", 200, series, key)
        for report in ("sales", "refunds", "attendees", "ledger", "open"):
            self.ask("GET", "/admin/v1/series/tour/reports/" + report, 200, token=key)
        self.ask("POST", "/admin/v1/events/concert/actions/delete-finished", 409, {"dryRun": True}, key)
        self.ask("DELETE", "/admin/v1/events/tour-2030-04-12", 204, None, key)
        self.ask("PATCH", "/admin/v1/events/concert/admission", 200, {"usersPerMinute": 59000}, key)
        self.ask("POST", "/admin/v1/events/concert/seats/withhold", 200, {"seats": ["A-1-1"]}, key)
        self.ask("GET", "/admin/v1/events/concert/seats/off-sale", 200, token=key)
        self.ask("POST", "/admin/v1/events/concert/seats/release", 422, {"seats": ["nowhere"]}, key)
        self.ask("POST", "/admin/v1/events/concert/seats/release", 200, {"seats": ["A-1-1"]}, key)
        self.ask("POST", "/admin/v1/events/concert/actions/message", 204, {"message": "Hello"}, key)
        self.ask("POST", "/admin/v1/keys", 201, {"name": "door", "role": "viewer"}, key)
        for path in ("keys", "cluster", "cluster/audit", "events/concert/stats", "events/concert/verify", "events/concert/fairness", "events/concert/audit",
                     "events/concert/timeline?last=600&step=30", "events/concert/forecast?rate=100&maxActive=5&stock=50",
                     "events/concert/place", "inspect/entities", "inspect/entity?kind=catalogue", "inspect/log?limit=3"):
            self.ask("GET", "/admin/v1/" + path, 200, token=key)
        self.ask("DELETE", "/admin/v1/keys/door", 204, token=key)
        for path in ("/healthz", "/readyz", "/.well-known/jwks.json"):
            self.ask("GET", path, 200)
        self.cluster(key)

    def cluster(self, key):
        actions = "/admin/v1/cluster/actions/"
        self.ask("POST", actions + "renew-keys", 204, {}, key)
        name = self.ask("GET", "/admin/v1/cluster", 200, token=key)["nodes"][0]["name"]
        self.ask("POST", actions + "join", 201, {"ttlSeconds": 60}, key)
        self.ask("POST", actions + "replace", 201, {"node": name, "ttlSeconds": 1}, key)
        self.ask("POST", actions + "drain", 409, {"node": name}, key)
        self.ask("POST", actions + "activate", 204, {"node": name}, key)
        self.ask("POST", actions + "remove", 409, {"node": name}, key)
        self.ask("POST", actions + "remove", 404, {"node": "nobody"}, key)
        self.ask("POST", "/admin/v1/backups", 201, {}, key)
        self.ask("GET", "/admin/v1/backups", 200, token=key)
        self.ask("GET", "/admin/v1/alerts", 200, token=key)
        self.ask("POST", "/admin/v1/alerts/test", 409, {}, key)
        self.ask("PUT", "/admin/v1/log-level", 200, {"level": "info", "durationSeconds": 60}, key)
        self.ask("GET", "/admin/v1/log-level", 200, token=key)
        self.ask("POST", "/admin/v1/erasures", 200, {"userId": "ann", "dryRun": True}, key)
        self.ask("POST", "/admin/v1/erasures", 404, {"event": "nothing"}, key)
        self.ask("POST", "/admin/v1/erasures", 404, {"userId": "nobody"}, key)
        erasure = self.ask("POST", "/admin/v1/erasures", 202, {"userId": "nobody", "force": True}, key)
        self.ask("GET", "/admin/v1/erasures/" + erasure["id"], 200, token=key)
        self.ask("GET", "/admin/v1/erasures", 200, token=key)
        for method, status in (("POST", 200), ("GET", 200), ("DELETE", 204)):
            self.ask(method, "/admin/v1/session", status, token=key)
        convert = self.specification.document["paths"]["/admin/v1/event-files/convert"]["post"]
        self.ask("POST", "/admin/v1/event-files/convert", 200, convert["requestBody"]["content"]["application/json"]["example"], key)
        self.ask("POST", "/admin/v1/event-files/convert", 422, {"text": "include: hall.yaml"}, key)
        self.ask("POST", actions + "repair", 204, {"afterSeconds": 600}, key)
        self.ask("POST", actions + "renew-ca", 409, {}, key)
        self.ask("GET", "/admin/v1/cluster/settings", 409, token=key)
        self.ask("PUT", "/admin/v1/cluster/settings", 409, {"settings": []}, key)
        self.ask("POST", actions + "replication", 204, {"factor": 1}, key)
        self.ask("POST", actions + "replication", 409, {"factor": 3}, key)
        self.ask("POST", actions + "activate-feature", 409, {"level": 4_000_000_000}, key)
        self.ask("POST", actions + "transfer", 422, {"partition": 99_999}, key)
        self.ask("POST", actions + "rebalance", 204, {}, key)
        self.ask("POST", actions + "release", 409, {"event": "concert"}, key)
        self.ask("POST", actions + "move", 200, {"event": "concert", "partition": 1}, key)
        self.ask("POST", actions + "move", 404, {"event": "nothing", "partition": 1}, key)

    def customers(self):
        self.stack.put_event(**{**COURSE, "id": "open", "receipts": True, "gate": "fixed"})
        self.ask("GET", "/api/v1/events/open/order", 200)
        self.ask("GET", "/api/v1/events/open/order/proof?ticket=1", 404)
        self.ask("GET", "/api/v1/events/open/gate", 401)
        areas = [{**COURSE["areas"][0], "id": f"c{n}", "slots": ["Mon 09:00-10:00"], "reserved": [{"for": ["club"], "places": 1}]} for n in range(100)]
        phases = [{"id": "club", "opensAt": f"{NEXT_YEAR}-03-01T09:00", "preQueueSeconds": 60, "raffle": True}]
        self.stack.put_event(**{**COURSE, "id": "term", "wording": "courses", "areas": areas, "sale": {"phases": phases},
                                "buyerGroups": [{"id": "club", "codes": ["CLUB-31"]}]})
        term = "/api/v1/events/term"
        for path in ("", "/availability", "/status", "/order", "/catalogue/" + self.ask("GET", term + "?catalogue=linked", 200)["catalogue"]):
            self.ask("GET", term + path, 200)
        self.ask("POST", term + "/queue", 409, {"userId": "ada"})
        event = "/api/v1/events/concert"
        for path in ("/api/v1/events", event, f"{event}/availability", f"{event}/blocks/A", f"{event}/progress", f"{event}/status",
                     f"{event}/plan", f"{event}/plan/state"):
            self.ask("GET", path, 200)
        token = self.ask("POST", f"{event}/queue", 200, {"userId": "ada"})["token"]
        self.ask("GET", f"{event}/queue", 200, token=token)
        self.ask("POST", f"{event}/queue/heartbeat", 204, {}, token)
        admission = self.ask("POST", f"{event}/queue/admission", 200, {}, token)["admissionToken"]
        wish = {"seats": ["A-1-1", "B-2-2"]}
        hold = self.ask("POST", f"{event}/holds", 201, wish, admission, **self.once())["holdId"]
        self.ask("GET", f"{event}/holds/{hold}", 200, token=admission)
        self.ask("GET", f"{event}/holds", 200, token=admission)
        self.ask("POST", f"{event}/holds/{hold}/extend", 200, {}, admission)
        self.ask("DELETE", f"{event}/holds/{hold}", 204, token=admission)
        managed = event.replace("/api/", "/admin/")
        hold = self.ask("POST", f"{event}/holds", 201, wish, admission, **self.once())["holdId"]
        client = self.ask("GET", managed + "/clients", 200, token=self.stack.key)["clients"][0]["client"]
        self.ask("POST", managed + "/clients/remove", 200, {"client": client, "dryRun": True}, self.stack.key)
        self.ask("DELETE", f"{managed}/holds/{hold}", 204, token=self.stack.key)
        for card, status in (("4000000000009995", 200), ("4242424242424242", 201)):
            area = self.ask("POST", f"{event}/holds", 201, {"area": "pit", "quantity": 2}, admission, **self.once())
            paid = self.ask("POST", f"{event}/holds/{area['holdId']}/payment", status, {"method": "card", "card": card},
                            admission, Prefer="wait=10", **self.once())
        self.ask("GET", "/api/v1/reservations", 200, token=token)
        one = f"/api/v1/reservations/{paid['reservationId']}"
        self.ask("GET", one, 200, token=token)
        self.ask("GET", "/api/v1/concerts/ranking", 200)
        until = time.monotonic() + 10  # the ranking hears of a sale a moment later
        date = f"/api/v1/concerts/{NEXT_YEAR}-06-12/ranking"
        while http("GET", self.stack.url + date)[0] == 404 and time.monotonic() < until:
            time.sleep(0.05)
        self.ask("GET", date, 200)
        self.ask("DELETE", one, 202, token=token)
        token = self.ask("POST", f"{event}/queue", 200, {"userId": "grace"})["token"]
        self.ask("POST", f"{event}/queue/admission", 200, {}, token)
        self.ask("POST", f"{event}/queue/complete", 204, {}, token)
        token = self.ask("POST", f"{event}/queue", 200, {"userId": "joan"})["token"]
        self.ask("DELETE", f"{event}/queue", 204, token=token)

    def example(self, method, path):
        return self.specification.operation(method, path)["requestBody"]["content"]["application/json"]["example"]

    def send_example(self, path, status, token=None, **changes):
        return self.ask("POST", path, status, {**self.example("POST", path), **changes}, token, **self.once())

    def redirects(self):
        key = self.stack.key
        self.stack.put_event(**{**CONCERT, "id": "hosted", "payment": "stripe", "checkoutSeconds": 300})
        self.ask("GET", "/admin/v1/events/hosted", 200, token=key)
        token, admission = self.stack.enter("hosted", "ada")
        hold = self.stack.hold("hosted", admission, {"seats": ["A-1-1", "A-1-2"]})[1]["holdId"]

        def begin():
            return self.ask("POST", f"/api/v1/events/hosted/holds/{hold}/payment", 202, {"method": "redirect"}, admission,
                            Prefer="wait=10", **self.once())
        one = "/api/v1/reservations/" + begin()["reservationId"]
        self.ask("DELETE", one + "/payment", 202, token=token)
        self.assertEqual(self.ask("GET", one + "?waitMs=15000", 200, token=token)["reason"], "PAYMENT_ABANDONED")
        paying = begin()
        back = self.stack.provider.pay(paying["redirectUrl"])
        self.assertIn("303", self.specification.operation("GET", urllib.parse.urlsplit(back).path)["responses"])
        one = "/reservations/" + paying["reservationId"]
        self.assertEqual(self.ask("GET", f"/api/v1{one}?waitMs=15000", 200, token=token)["state"], "CONFIRMED")
        self.send_example("/api/v1/payments/toss/webhook", 200)
        self.send_example("/api/v1/payments/stripe/webhook", 400)
        self.ask("DELETE", "/api/v1" + one, 422, {"seats": ["A-1-1"]}, token)

        self.stack.provider.habits(refunds="refuse")
        self.send_example(f"/admin/v1{one}/refunds", 200, key, seats=["A-1-2"])
        wait_for(lambda: self.ask("GET", "/admin/v1" + one, 200, token=key)["refunds"][0]["state"] == "FAILED")
        self.stack.provider.behave()
        self.ask("GET", "/admin/v1/events/hosted/refunds?state=owed", 200, token=key)
        self.send_example(f"/admin/v1{one}/refunds/1/resolve", 200, key)
        self.send_example(f"/admin/v1{one}/assign", 409, key)
        self.send_example("/admin/v1/events/hosted/actions/cancel", 204, key)
        wait_for(lambda: self.ask("GET", "/admin/v1/events/hosted/stats", 200, token=key).get("cancellation", {}).get("finished"))
        for path in ("/api/v1/events/hosted", "/admin/v1/events/hosted/reservations", "/admin/v1/events/hosted/audit"):
            self.ask("GET", path, 200, token=key)
        self.ask("GET", "/admin/v1/payment-accounts", 200, token=key)
        self.ask("POST", "/admin/v1/payment-accounts/stripe/check", 200, {}, key)

    def shops(self):
        key = self.stack.key
        self.stack.put_event(**{**CONCERT, "id": "shop", "payment": "external", "checkoutUrl": "https://shop.example/pay"})
        event = "/api/v1/events/shop"
        self.ask("GET", event, 200)
        seats = ["A-1-1", "A-1-2"]
        hold = f"{event}/holds/" + self.stack.hold("shop", self.stack.enter("shop", "ada")[1], {"seats": seats})[1]["holdId"]
        self.send_example(hold + "/checkout", 200, key)
        self.ask("DELETE", hold + "/checkout", 200, token=key)
        self.send_example(hold + "/book", 409, key, amount=1)
        booked = self.send_example(hold + "/book", 200, key)["reservationId"]
        self.send_example(event + "/orders", 200, key, reservationId=booked, seats=seats)
        self.send_example(f"{event}/orders/{booked}/refunds", 200, key, seats=seats[1:])
        self.send_example(f"{event}/orders/{booked}/exchange", 200, key, give=[{"seat": "A-1-1"}], take=[{"seat": "A-1-3"}])

    def exchanges(self):
        key = self.stack.key
        areas = [{"id": name, "name": name, "capacity": 1, "category": "free", "waitingList": True} for name in ("floor", "a", "b", "c")]
        self.stack.put_event(**{**COURSE, "id": "term", "limitPerUser": 3, "areas": areas})
        event = "/api/v1/events/term"
        token, admission = self.stack.enter("term", "ada")
        hold = self.stack.hold("term", admission, {"items": [{"area": "floor"}, {"area": "a"}]})[1]["holdId"]
        self.send_example(f"{event}/holds/{hold}/exchange", 200, admission, give=[{"area": "a"}], take=[{"area": "b"}])
        booked = self.stack.pay("term", admission, hold, {"method": "free"})[1]["reservationId"]
        own = "/api/v1/reservations/" + booked
        expect = self.send_example(own + "/exchange/preview", 200, token, give=[{"area": "b"}], take=[{"area": "c"}])["expect"]
        self.send_example(own + "/exchange", 200, token, give=[{"area": "b"}], take=[{"area": "c"}], expect=expect)
        self.send_example(own + "/returns/preview", 200, token, items=[{"area": "c"}])
        self.send_example(own + "/exchange", 409, token, give=[{"area": "b"}], take=[{"area": "a"}])
        self.send_example(f"/admin/v1/reservations/{booked}/exchange", 200, key, give=[{"area": "c"}], take=[{"area": "a"}])
        waiter = self.stack.enter("term", "bo")[0]
        self.send_example(event + "/waiting-list", 201, waiter)
        self.send_example(event + "/waiting-list", 200, waiter)
        self.send_example(event + "/waiting-list", 201, waiter, area="a")
        self.send_example(own + "/returns", 200, token, items=[{"area": "floor"}])
        wait_for(lambda: "offer" in self.ask("GET", event + "/waiting-list", 200, token=waiter)["entries"][0], what="the offer")
        self.ask("GET", event + "/holds", 200, token=waiter)
        for path in ("waiting-list", "stats"):
            self.ask("GET", "/admin/v1/events/term/" + path, 200, token=key)
        self.ask("PUT", event + "/waiting-list/2", 200, {}, waiter)
        self.ask("POST", event + "/waiting-list/2/resume", 204, token=waiter)
        self.ask("DELETE", event + "/waiting-list/1", 204, token=waiter)
        self.ask("DELETE", "/admin/v1/events/term/waiting-list/2", 204, token=key)
        self.send_example("/admin/v1/events/term/areas/a/cancel/preview", 200, key)
        self.send_example("/admin/v1/events/term/areas/a/cancel", 204, key)
        self.send_example("/admin/v1/events/term/messages", 409, key)
        self.send_example("/admin/v1/events/term/group-grants", 204, key)
        self.send_example("/admin/v1/events/term/reservations", 201, key, items=[{"area": "b"}], reason="tutor")
        self.send_example("/admin/v1/events/term/reservations", 409, key, items=[{"area": "b"}])
        for path in ("reservations", "reports/sales?by=category,payment", "reports/refunds", "reports/attendees?limit=1", "reports/ledger", "reports/open",
                     "reports/drops", "reports/demand", "reports/grants"):
            self.ask("GET", "/admin/v1/events/term/" + path, 200, token=key)
        preview = self.ask("POST", "/admin/v1/events/term/actions/book-selections/preview", 200, {}, key)
        self.ask("POST", "/admin/v1/events/term/actions/book-selections", 200, {"expect": preview["expect"]}, key)

    def counter(self):
        key, event = self.stack.key, "/admin/v1/events/desk"
        self.stack.put_event(**{**CONCERT, "id": "desk", "tickets": True, "contact": "optional", "notices": "en"})
        self.ask("POST", event + "/seats/withhold", 200, {"seats": ["B-1-1"], "places": [{"area": "pit", "quantity": 2}]}, key)
        self.ask("GET", event + "/seats/off-sale", 200, token=key)
        old = self.send_example(event + "/reservations", 201, key, items=[{"seat": "A-1-1"}, {"seat": "A-1-2"}], email="kim@example.org")["reservationId"]
        one = f"/admin/v1/reservations/{old}"
        self.send_example(one + "/exchange/preview", 200, key, give=[{"seat": "A-1-1"}], take=[{"seat": "B-1-1"}, {"seat": "A-1-3"}])
        self.send_example(one + "/refunds/preview", 200, key, seats=["A-1-1"])
        self.send_example(one + "/refunds", 409, key, seats=["A-1-1"], expect="0")
        rebooking = {"items": [{"seat": "B-1-1"}], "overrides": ["offSale"], "replaces": {"reservationId": old}}
        expect = self.send_example(event + "/reservations/preview", 200, key, **rebooking)["expect"]
        new = self.send_example(event + "/reservations", 201, key, expect=expect, **rebooking)["reservationId"]
        self.send_example(f"/admin/v1/reservations/{new}/rebooking/resolve", 200, key)
        self.assertTrue(self.ask("GET", event + "/refunds?state=OWED", 200, token=key)["refunds"])
        self.send_example(one + "/refunds/1/resolve", 200, key)
        code = self.ask("GET", f"/admin/v1/reservations/{new}/tickets", 200, token=key)["tickets"][0]["code"]
        for path in ("/check-ins", "/check-ins/undo"):
            self.send_example(event + path, 200, key, code=code)
        invoiced = self.send_example(event + "/reservations", 201, key, items=[{"seat": "A-2-1"}, {"seat": "A-2-2"}], payment="invoice")["reservationId"]
        for path in ("/refunds/preview", "/refunds"):
            self.send_example(f"/admin/v1/reservations/{invoiced}{path}", 200, key, seats=["A-2-2"])
        self.assertTrue(self.ask("GET", event + "/reservations?state=UNPAID", 200, token=key)["reservations"])
        self.assertTrue(self.ask("GET", "/admin/v1/reports/open", 200, token=key)["rows"])
        self.send_example(f"/admin/v1/reservations/{invoiced}/payment", 409, key, amount=1)
        self.send_example(f"/admin/v1/reservations/{invoiced}/payment", 200, key)
        for path, status in (("/reservations/preview", 200), ("/reservations", 201)):
            self.send_example(event + path, status, key, items=[{"seat": "B-2-1"}], payment="moved", replaces={"reservationId": invoiced})
        self.assertTrue(self.ask("GET", "/admin/v1/reports/ledger?payment=invoice", 200, token=key)["totals"])
        user = self.ask("POST", "/admin/v1/customers/search", 200, {"query": "minj", "partial": True, "event": "desk"}, key)["customers"][0]["userId"]
        self.ask("POST", "/admin/v1/customers/history", 200, {"userId": user}, key)
        self.ask("GET", event + "/reservations", 200, token=key)
        self.send_example(event + "/actions/cancel/preview", 200, key)

    def tickets(self):
        key = self.stack.key
        self.stack.put_event(**{**CONCERT, "id": "gala", "payment": "external", "tickets": True, "contact": "optional"})
        self.addCleanup(self.stack.add_mail_server("gala"))
        token, admission = self.stack.enter("gala", "ada")
        hold = self.stack.hold("gala", admission, {"seats": ["A-1-1"]})[1]["holdId"]
        booked = self.send_example(f"/api/v1/events/gala/holds/{hold}/book", 200, key, amount=8900, email="ada@example.org")["reservationId"]
        self.assertEqual(self.ask("GET", f"/api/v1/events/gala/orders/{booked}", 200, token=key)["state"], "CONFIRMED")
        self.ask("GET", f"/api/v1/events/gala/orders/{booked}/tickets", 200, token=key)
        self.send_example(f"/api/v1/reservations/{booked}/mail", 204, token)
        self.send_example(f"/admin/v1/reservations/{booked}/mail", 204, key)
        self.assertTrue(self.ask("POST", "/admin/v1/customers/search", 200, {"query": booked}, key)["customers"])
        for route in ("history", "export"):
            self.assertTrue(self.ask("POST", f"/admin/v1/customers/{route}", 200, {"userId": "ada"}, key)["events"])
        code = self.ask("GET", f"/api/v1/reservations/{booked}/tickets", 200, token=token)["tickets"][-1]["qr"]
        door = "/api/v1/door/events"
        self.send_example(door + "/gala/check-ins", 404, key)
        self.send_example(door + "/gala/check-ins", 200, key, code=code)
        self.send_example(door + "/gala/check-ins", 409, key, code=code, scanId="second")
        for path in (door, door + "/gala", f"/admin/v1/reservations/{booked}/tickets", "/admin/v1/events/gala/stats"):
            self.ask("GET", path, 200, token=key)
        number = self.ask("GET", f"/admin/v1/reservations/{booked}", 200, token=key)["bookingNumber"]
        self.assertTrue(self.send_example(door + "/gala/guests", 200, key, query=number)["guests"])
        self.send_example(door + "/gala/check-ins/undo", 200, key, code=code)
        self.send_example(f"/admin/v1/reservations/{booked}/reissue", 204, key)
        self.send_example(door + "/gala/check-ins", 409, key, code=code, scanId="third")
        self.ask("GET", f"/admin/v1/reservations/{booked}/tickets", 200, token=key)
        for action in ("rotate-ticket-secret", "retire-ticket-secrets"):
            self.send_example(f"/admin/v1/cluster/actions/{action}", 204, key)

    def logins(self):
        key = self.stack.key
        self.stack.put_event(**{**CONCERT, "id": "members", "identity": "keyed"})
        token = self.send_example("/api/v1/events/members/buyer-token", 200, key)["token"]
        self.ask("PUT", "/api/v1/events/members/selection", 204, self.example("put", "/api/v1/events/members/selection"), token)
        for digest, status in (("free text", 422), ("a1.b2", 204)):
            self.ask("PUT", "/api/v1/events/members/selection", status, {"items": [{"seat": "A-1-1"}], "seen": {"gone": digest}}, token)
        tokens = [token, *(queued for _, queued in self.stack.inside)]
        self.assertTrue(any("selection" in own for own in self.ask("POST", "/api/v1/me/bookings", 200, {"tokens": tokens})["events"]))
        self.ask("POST", "/api/v1/me/sign-out", 204, {"tokens": [token]})
        self.ask("GET", "/api/v1/reservations", 401, token=token)
        for path in ("/api/v1/me", "/api/v1/logins", "/admin/v1/logins", "/admin/v1/staff"):
            self.ask("GET", path, 200, token=key)
        self.send_example("/api/v1/me/link", 204)
        self.send_example("/api/v1/me/link/open", 401)
        self.send_example("/admin/v1/staff", 422, key)
        self.ask("DELETE", "/admin/v1/staff/nobody", 404, token=key)
        self.send_example("/admin/v1/staff/actions/sign-out", 422, key)
        self.send_example("/admin/v1/customers/sign-out", 404, key)
        self.ask("POST", "/admin/v1/customers/sign-out", 200, {"userId": "lost-phone", "issuer": "none"}, key)

    def lines(self, path):
        self.specification.operation("GET", path.split("?")[0])
        answer = self.stack.node.client(self.stack.key).get(path)
        self.assertEqual(answer.status, 200, answer)
        facts = [json.loads(line) for line in answer.body.splitlines()]
        for fact in facts:
            self.specification.check({"$ref": "#/components/schemas/Fact"}, fact, fact["type"])
        return facts

    def readers(self):
        key = self.stack.key
        self.ask("GET", "/api/v1/feed/" + self.lines("/api/v1/feed")[-1]["id"], 200, token=key)
        self.ask("POST", "/admin/v1/consumers", 201, {"name": "consumer"}, key)
        self.ask("POST", "/admin/v1/webhooks", 201, {"name": "webhook", "url": "https://shop.example/", "events": ["never"]}, key)
        member = "/api/v1/consumers/consumer/members/one"
        generation = self.ask("PUT", member, 200, token=key)["generation"]
        last = self.lines(f"{member}/feed?generation={generation}")[-1]
        self.ask("POST", member + "/commit", 200, {"generation": generation, "offset": last["offset"], "failed": [{"id": last["id"]}]}, key)
        self.ask("DELETE", member, 204, token=key)
        self.ask("GET", "/admin/v1/deadletters", 200, token=key)
        self.ask("POST", "/admin/v1/deadletters", 200, {"action": "discard", "all": True}, key)
        self.ask("GET", "/admin/v1/webhooks/webhook/skipped", 200, token=key)
        for action in ("pause", "resume"):
            self.ask("POST", "/admin/v1/webhooks/webhook/actions/" + action, 204, {}, key)
        for noun in ("consumer", "webhook"):
            self.ask("GET", f"/admin/v1/{noun}s", 200, token=key)
            self.ask("PATCH", f"/admin/v1/{noun}s/{noun}", 200, {"types": ["hold"]}, key)
            self.ask("POST", f"/admin/v1/{noun}s/{noun}/actions/rewind", 204, {"from": "now"}, key)
            self.ask("DELETE", f"/admin/v1/{noun}s/{noun}", 204, token=key)

    def reports(self):
        key = self.stack.key
        for action, body in (("reconcile", {}), ("warm-up", {}), ("rehearse", {"people": 5})):
            self.ask("POST", "/admin/v1/events/concert/actions/" + action, 200, body, key)
        self.ask("POST", "/admin/v1/events/open/actions/close", 204, {}, key)
        now = time.strftime("%Y-%m-%dT%H:%M:%S.999Z", time.gmtime())
        for path in ("concert/reservations", f"concert/replay?at={now}&block=A&user=ada", "concert/stats", "concert/audit", "open/certificate"):
            self.ask("GET", "/admin/v1/events/" + path, 200, token=key)

    def mistakes(self):
        event = "/api/v1/events/concert"
        _, admission = self.stack.enter("concert", "clumsy")
        self.ask("GET", "/api/v1/events/nothing", 404)
        self.ask("GET", f"{event}/blocks/Z", 404)
        self.ask("GET", f"{event}/queue", 401)
        self.ask("POST", f"{event}/queue", 400, {"userId": "x", "shoe": 42})
        self.ask("POST", f"{event}/holds", 400, {"seats": ["A-1-1"]}, admission)
        self.ask("POST", f"{event}/holds", 422, {"seats": ["Z-1-1"]}, admission, **self.once())
        self.ask("POST", f"{event}/holds", 422, {"area": "pit", "quantity": 9}, admission, **self.once())
        self.stack.hold("concert", self.stack.enter("concert", "quick")[1], {"seats": ["A-9-9"]})
        taken = self.ask("POST", f"{event}/holds", 409, {"seats": ["A-9-9"]}, admission, **self.once())
        self.assertEqual(taken["seats"], ["A-9-9"])
        self.ask("GET", f"{event}/holds/unheard-of", 404, token=admission)
        self.ask("GET", "/admin/v1/keys", 401)
        self.ask("PUT", "/admin/v1/events/concert", 422, {"id": "concert"}, self.stack.key)
        self.ask("POST", "/admin/v1/events/course/actions/close", 204, {}, self.stack.key)
        self.ask("POST", "/api/v1/events/course/queue", 409, {"userId": "late"})
        self.ask("DELETE", "/admin/v1/events/course", 204, token=self.stack.key)


class WalkWithNulls(Walk):
    """Jackson, Pydantic and Python's dataclasses write null."""

    def unset(self, schema):
        return None


class WalkWithEmptyLists(Walk):
    """OpenAPI Generator's Java models begin with an empty list unless it is nullable, and Gson sends a response's items back with doubles."""
    writes_doubles = True

    def unset(self, schema):
        return [] if schema.get("type") == "array" and not schema.get("x-nullable") else OMITTED


class WalkWithZeroValues(Walk):
    """Go writes nil slices, maps and pointers as null, and free text without `omitempty` as the empty string."""

    def unset(self, schema):
        is_free_text = schema.get("type") == "string" and not schema.keys() & {"enum", "const", "pattern", "format", "minLength"}
        return "" if is_free_text else None


if __name__ == "__main__":
    unittest.main(verbosity=2)
