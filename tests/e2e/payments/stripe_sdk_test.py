"""Stripe's own SDK as an independent check of the sandbox provider, of Sluice's requests, and of its webhook route.
tools/check installs the SDK from outside/package.json."""
import json
import re
import subprocess
import time
import urllib.parse

from harness import PROGRAMS, REPOSITORY, Case, Customer, definition, main, wait_for
from hosted_provider import STRIPE_KEY, WEBHOOK_SECRET, HostedProvider

RESOURCES = {"checkout/sessions": "checkout.sessions", "payment_intents": "paymentIntents", "refunds": "refunds",
             "disputes": "disputes", "events": "events"}
TYPES = {"checkout.session": "Checkout.Session", "payment_intent": "PaymentIntent", "charge": "Charge", "refund": "Refund",
         "dispute": "Dispute", "event": "Event", "balance": "Balance", "account": "Account"}


def run_script(name, *arguments, given=None):
    done = subprocess.run(["node", REPOSITORY / "tests/e2e/outside" / name, PROGRAMS.parent / "outside", *map(str, arguments)],
                          input=json.dumps(given), capture_output=True, text=True, timeout=180)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def literal(value):
    """Forms have only strings and objects; this restores numbers, booleans and arrays."""
    if isinstance(value, str):
        return int(value) if re.fullmatch(r"-?\d+", value) else {"true": True, "false": False}.get(value, value)
    if value and list(value) == [str(index) for index in range(len(value))]:
        return [literal(item) for item in value.values()]
    return {name: literal(item) for name, item in value.items()}


def parameters_of(form):
    tree = {}
    for key, value in urllib.parse.parse_qsl(form, keep_blank_values=True):
        *parents, name = key.replace("]", "").split("[")
        level = tree
        for parent in parents:
            level = level.setdefault(parent, {})
        level[name] = value
    return literal(tree)


def sdk_call(request):
    """The SDK call that makes this HTTP request, as TypeScript."""
    target = urllib.parse.urlsplit(request["target"])
    resource, object_id, action = re.fullmatch(rf"/v1/({'|'.join(RESOURCES)})(?:/(\w+)(?:/(\w+))?)?", target.path).groups()
    method = {("GET", False): "list", ("GET", True): "retrieve", ("POST", False): "create",
              ("POST", True): action}[request["method"], bool(object_id)]
    parameters = parameters_of(request["body"] if request["method"] == "POST" else target.query)
    arguments = ([object_id] if object_id else []) + [parameters]
    return f"stripe.{RESOURCES[resource]}.{method}({', '.join(map(json.dumps, arguments))});"


def sdk_value(answer):
    return f"({json.dumps(answer)}) satisfies Stripe.{TYPES[answer['object']]};"


class Sandbox(Case):
    def setUp(self):
        self.provider = HostedProvider.start_for(type(self), self._testMethodName)

    def drive(self, command):
        return run_script("stripe_client.mjs", self.provider.port, command)

    def test_the_sdk_pays_and_refunds_and_its_types_fit_the_answers_and_the_adapters_requests(self):
        answers = self.drive("payment")
        self.assertEqual({answer["object"] for answer in answers}, set(TYPES))
        self.assertEqual(self.provider.money(), {"captures": 1, "captured": 5000, "refunded": 1500, "net": 3500})

        # A unit test keeps this file equal to what the adapter sends.
        requests = [json.loads(line) for line in (REPOSITORY / "tests/payments/stripe_requests.jsonl").read_text().splitlines()]
        right = [*map(sdk_call, requests), *map(sdk_value, answers)]
        opening = next(r for r in requests if (r["method"], r["target"]) == ("POST", "/v1/checkout/sessions"))
        wrong = [sdk_call({**opening, "body": f"{opening['body']}&{mistake}"}) for mistake in (
            "colour=red", "payment_method_types[0]=card", "payment_intent_data[capture_method]=later", "expires_at=soon",
            "line_items[1][price_data][unit_amount]=5")]
        wrong += [sdk_value({**answers[0], "status": "closed"}), sdk_value({**answers[0], "colour": "red"}),
                  sdk_value({name: value for name, value in answers[0].items() if name != "url"})]
        errors = run_script("stripe_types.mjs", given=right + wrong)
        self.assertEqual([(statement[:200], found) for statement, found in zip(right, errors) if found], [])
        self.assertEqual([statement for statement, found in zip(wrong, errors[len(right):]) if not found], [])

    def test_the_sdk_raises_its_error_classes(self):
        self.assertEqual(self.drive("errors")[0]["status"], "succeeded")
        self.assertEqual(self.provider.money(), {"captures": 1, "captured": 5000, "refunded": 0, "net": 5000})
        before = self.provider.checkouts()
        self.provider.kill()
        self.assertEqual(self.provider.start().checkouts(), before)

    def test_the_sdk_verifies_the_webhooks(self):
        self.assertEqual([event["type"] for event in self.drive("webhooks")], [
            "checkout.session.completed", "payment_intent.amount_capturable_updated", "charge.succeeded", "payment_intent.created"])
        self.provider.await_webhooks()


class SignedWebhooks(Case):
    """The buyers never return and Stripe's events are not listed, so only a webhook can complete a payment."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = HostedProvider.start_for(cls)
        cls.provider.habits(listLagMs=3_600_000)
        cls.node = cls.make_node(provider=cls.provider)
        cls.provider.attach(cls.node)
        cls.node.start().put_event(definition("show", payment="stripe"))

    def open_checkout(self, seat):
        self.buyer = Customer(self.node, "show").enter()
        answer = self.buyer.try_pay(self.buyer.hold(seat), {"method": "redirect"})
        self.assertEqual(answer.status, 202, answer)
        self.reservation = answer.json["reservationId"]
        return wait_for(lambda: self.buyer.reservation(self.reservation).get("redirectUrl"), what="there is a link")

    def event(self, changes=None, **more):
        """A webhook's body about the reservation's session."""
        session = self.provider.client().get(f"/v1/checkout/sessions/{self.provider.checkout(self.reservation)['id']}", STRIPE_KEY).json
        return json.dumps({"id": "evt_1", "object": "event", "api_version": "2026-12-16.endive", "livemode": False,
                           "type": "checkout.session.completed", "data": {"object": {**session, **(changes or {})}}, **more})

    def sign(self, *messages):
        return run_script("stripe_client.mjs", self.provider.port, "sign",
                          given=[{"secret": WEBHOOK_SECRET, **message} for message in messages])

    def deliver(self, body, signature):
        return self.node.client().request("POST", "/api/v1/payments/stripe/webhook", raw=body.encode(),
                                          headers={"Stripe-Signature": signature})

    def assert_unpaid(self):
        self.assertEqual(self.buyer.reservation(self.reservation)["state"], "PAYING")
        self.assertEqual(self.provider.money(self.reservation)["captures"], 0)

    def assert_confirmed_by(self, body, signature):
        self.assertEqual(self.deliver(body, signature).status, 200)
        self.buyer.await_state(self.reservation, "CONFIRMED")
        self.assertEqual(self.provider.money(self.reservation), {"captures": 1, "captured": 5000, "refunded": 0, "net": 5000})

    def test_scenario_11_a_wrong_or_stale_signature_changes_nothing_and_one_right_of_two_counts(self):
        self.provider.pay(self.open_checkout("A-1-1"), returns=False)
        body, now = self.event(), int(time.time())
        right, foreign, stale = self.sign({"payload": body, "timestamp": now}, {"payload": body, "timestamp": now, "secret": "whsec_old"},
                                          {"payload": body, "timestamp": now - 3600})
        for payload, signature in ((body, foreign), (body, stale), (body + " ", right), (body, right.replace("v1=", "v0=")), (body, "")):
            self.assert_problem(self.deliver(payload, signature), 400, "SIGNATURE_INVALID")
        wait_for(lambda: "PAYMENT_WEBHOOK_REJECTED" in self.node.ctl("--json", "status").stdout, what="the operator is warned", every=0.3)
        self.assert_unpaid()
        self.assert_confirmed_by(body, f"{foreign},{right.partition(',')[2]}")

    def test_scenario_12_a_signed_webhook_counts_only_if_a_read_confirms_it(self):
        link = self.open_checkout("A-1-2")
        paid = {"status": "complete", "payment_status": "paid", "payment_intent": "pi_made_up"}
        bodies = [self.event({**paid, "id": "cs_test_other", "client_reference_id": "cart-7", "metadata": {}}),
                  self.event(type="customer.created", data={"object": {"id": "cus_1", "object": "customer"}}),
                  self.event(paid, api_version="2019-02-19"), self.event(paid)]
        signatures = self.sign(*({"payload": body} for body in bodies))
        reads = self.provider.calls("read")["calls"]
        for body, signature in zip(bodies, signatures):
            self.assertEqual(self.deliver(body, signature).status, 200)
        wait_for(lambda: self.provider.calls("read")["calls"] > reads, what="Sluice reads the session")
        self.assert_unpaid()
        self.provider.pay(link, returns=False)
        self.assert_confirmed_by(bodies[2], signatures[2])


if __name__ == "__main__":
    main()
