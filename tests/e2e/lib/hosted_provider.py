"""The sandbox provider's Stripe and Toss Payments dialects: accounts for a node, the buyer on the hosted page, injected
faults, the merchant's dashboard, and the ledger. tools/sandbox-provider/README.md describes the calls."""
import urllib.parse

from programs import Provider, wait_for
from web import Client

STRIPE_KEY = "sk_test_sandbox"
TOSS_KEY = "test_sk_sandbox"
WEBHOOK_SECRET = "whsec_sandbox"
DIALECTS = ("stripe", "toss")


def url_of(program):
    return f"http://{program.host}:{program.port}"


def fetch(url, node=None):
    """GETs a URL without following a redirect; from `node`, if given, instead of the URL's host."""
    parts = urllib.parse.urlsplit(url)
    client = node.client() if node else Client(parts.port, host=parts.hostname)
    return client.get(parts.path + ("?" + parts.query if parts.query else ""))


class HostedProvider(Provider):
    """A sandbox provider with two accounts, named `stripe` and `toss`. It also serves the default account."""

    def __init__(self, folder, port=None, host="127.0.0.1"):
        super().__init__(folder, port, host)
        self.secret_files = {}
        for name, secret in (("stripe", STRIPE_KEY), ("toss", TOSS_KEY), ("webhook", WEBHOOK_SECRET)):
            file = self.secret_files[name] = folder / f"{name}.secret"
            file.touch(0o600)
            file.write_text(secret + "\n")

    @classmethod
    def start_for(cls, case, name="0"):
        """Starts one that ends with the test class `case`."""
        provider = cls(case.make_folder(name))
        case.programs.append(provider)
        return provider.start()

    def _call(self, method, path, body=None):
        answer = self.client().request(method, "/sandbox" + path, body)
        assert answer.status in (200, 204), f"{method} {path}: {answer}"
        return answer.json if answer.body else None

    # ---- accounts ----

    def account(self, dialect, name=None, **settings):
        """The node's flag for one account. `list_lag="1s"` becomes `list-lag=1s`; it is 0 by default."""
        values = {"provider": dialect, "url": url_of(self) + ("/toss" if dialect == "toss" else ""),
                  "secret_file": self.secret_files[dialect], "list_lag": 0}
        if dialect == "stripe":
            values["webhook_secret_file"] = self.secret_files["webhook"]
        pairs = (f"{key.replace('_', '-')}={value}" for key, value in {**values, **settings}.items())
        return "--payment-account", ",".join((name or dialect, *pairs))

    def flags(self, public_url, **settings):
        """The node's flags for both accounts."""
        return "--public-url", public_url, *self.account("stripe", **settings), *self.account("toss", **settings)

    def attach(self, *nodes, public=None, **settings):
        """Adds both accounts to nodes that have not started. Buyers return to `public`, by default the first node."""
        for node in nodes:
            node.options = (*node.options, *self.flags(url_of(public or nodes[0]), **settings))

    # ---- the buyer ----

    def press(self, redirect_url, button):
        """Submits the hosted page's form. The answer is a 303, to the shop or to the page itself."""
        return self.client().request("POST", urllib.parse.urlsplit(redirect_url).path, raw=f"action={button}".encode(),
                                     headers={"Content-Type": "application/x-www-form-urlencoded"})

    def _leave(self, redirect_url, button, returns):
        answer = self.press(redirect_url, button)
        assert answer.status == 303 and answer.headers["Location"] != redirect_url, f"{button}: {answer}"
        if returns:
            back = fetch(answer.headers["Location"])
            assert back.status == 303, back
        return answer.headers["Location"]

    def _stay(self, redirect_url, button):
        answer = self.press(redirect_url, button)
        assert (answer.status, answer.headers["Location"]) == (303, redirect_url), f"{button}: {answer}"

    def pay(self, redirect_url, returns=True):
        """Pays, and gives the return URL. With `returns=False` the buyer closes the tab before the browser gets there."""
        return self._leave(redirect_url, "pay", returns)

    def decline(self, redirect_url):
        """Tries a card that is declined on the page, which stays open."""
        self._stay(redirect_url, "decline")

    def pay_without_funds(self, redirect_url, returns=True):
        """Toss only: the card passes the page and is declined at confirm."""
        return self._leave(redirect_url, "no-funds", returns)

    def begin_challenge(self, redirect_url):
        """Tries a card that needs 3-D Secure."""
        self._stay(redirect_url, "challenge")

    def pass_challenge(self, redirect_url, returns=True):
        return self._leave(redirect_url, "approve", returns)

    def fail_challenge(self, redirect_url):
        self._stay(redirect_url, "reject")

    def go_back(self, redirect_url, returns=True):
        return self._leave(redirect_url, "back", returns)

    # ---- faults ----

    def habits(self, **settings):
        """Changes the named settings of both dialects; see the sandbox's README."""
        return self._call("POST", "/habits", settings)

    def fault(self, step, fault, times=1):
        """The next `times` calls of this step fail in this way."""
        self._call("POST", "/faults", {"step": step, "fault": fault, "times": times})

    def behave(self):
        """Clears all habits and faults."""
        super().behave()
        self._call("DELETE", "/habits")

    # ---- webhooks ----

    def send_webhooks_to(self, *nodes, dialects=DIALECTS):
        """Each node gets every later event. Until this is called, no webhook is sent."""
        for node in nodes:
            for dialect in dialects:
                self.add_webhook_endpoint(dialect, f"{url_of(node)}/api/v1/payments/{dialect}/webhook")

    def add_webhook_endpoint(self, dialect, url, secret=WEBHOOK_SECRET):
        self._call("POST", "/webhook-endpoints", {"dialect": dialect, "url": url, "secret": secret})

    def remove_webhook_endpoints(self):
        self._call("DELETE", "/webhook-endpoints")

    def webhooks(self):
        """Every delivery: {event, type, reference, url, attempts, status, done}."""
        return self._call("GET", "/webhooks")["deliveries"]

    def await_webhooks(self, seconds=20):
        """Waits until every delivery has been answered with 2xx."""
        wait_for(lambda: all(d["done"] for d in self.webhooks()), seconds, lambda: f"all are delivered: {self.webhooks()}")

    # ---- the dashboard and the banks ----

    def dashboard_refund(self, reservation, amount=None):
        """Refunds `amount`, or all that is left, without Sluice."""
        return self._call("POST", f"/payments/{reservation}/refund", {} if amount is None else {"amount": amount})

    def settle_refund(self, reservation, status, number=None):
        """Stripe only: the last refund, or the `number`th, becomes "succeeded" or "failed"."""
        return self._call("POST", f"/payments/{reservation}/settle-refund", {"status": status, **({"number": number} if number else {})})

    def dispute(self, reservation, status="needs_response"):
        """Stripe only: opens a dispute, or gives it another of Stripe's statuses."""
        return self._call("POST", f"/payments/{reservation}/dispute", {"status": status})

    def expire(self, reservation):
        """The provider's own time limit ends the page, or an authorisation that was not captured."""
        return self._call("POST", f"/payments/{reservation}/expire", {})

    # ---- the ledger ----

    def checkouts(self, reservation=None):
        """Stripe's sessions and Toss's payments, oldest first: {dialect, id, paymentId, reference, url, state, currency,
        amount, captures, captured, refunded, net, refunds: [{id, amount, status}], dispute, metadata}."""
        return self._call("GET", "/payments" + (f"?reference={reservation}" if reservation else ""))["payments"]

    def checkout(self, reservation):
        """The reservation's checkout; there must be exactly one."""
        found = self.checkouts(reservation)
        assert len(found) == 1, f"checkouts of {reservation}: {found}"
        return found[0]

    def await_checkout(self, reservation, *states, seconds=20):
        def reached():
            return next((found for found in self.checkouts(reservation) if found["state"] in states), None)
        return wait_for(reached, seconds, lambda: f"the checkout is {' or '.join(states)}: {self.checkouts(reservation)}")

    def money(self, reservation=None):
        """{captures, captured, refunded, net} of one reservation or of all, in all three protocols. Currencies are added up."""
        payments = self.checkouts(reservation) + [p for reference, p in self.payments().items() if reservation in (None, reference)]
        sums = {name: sum(p[name] for p in payments) for name in ("captures", "captured", "refunded")}
        return {**sums, "net": sums["captured"] - sums["refunded"]}

    def calls(self, step=None):
        """{calls, limited} of one step or of all, since the start. `limited` counts the answers with 429."""
        found = [e for e in self._call("GET", "/calls")["endpoints"] if step in (None, e["step"])]
        return {name: sum(e[name] for e in found) for name in ("calls", "limited")}

    def requests(self, step=None):
        """The latest API requests, oldest first: {dialect, step, endpoint, method, target, key, body, status}."""
        return [r for r in self._call("GET", "/requests")["requests"] if step in (None, r["step"])]
