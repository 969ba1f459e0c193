"""A node and a sandbox provider of their own, with events to sell."""
import secrets
import time
import urllib.parse

from hosted_provider import HostedProvider, url_of
from programs import Node
from readers import MailSink
from web import Client, header_fields

NEXT_YEAR = time.gmtime().tm_year + 1  # a node refuses a new event that began more than a month ago


def http(method, url, body=None, token=None, **fields):
    """The status and the parsed body of one request."""
    parts = urllib.parse.urlsplit(url)
    answer = Client(parts.port, token, 20, parts.hostname).request(
        method, url.removeprefix(f"http://{parts.netloc}"), body, headers=header_fields({"Accept": "application/json", **fields}))
    return answer.status, answer.json if answer.body else {}


class Stack:
    """Keeps its data in the folder `data`, and the programs' logs in `output`."""

    def __init__(self, data, output, options=()):
        self.provider = HostedProvider(data)
        self.node = Node(data, self.provider.port, "--webhook-allow", "127.0.0.1", *options)
        self.provider.attach(self.node)
        for program in (self.provider, self.node):
            program.log = output / program.log.name
            program.start()
        self.port, self.url, self.key, self.admin = self.node.port, url_of(self.node), self.node.key, self.node.admin
        self.inside = []  # (event, queue token) of customers let in

    def stop(self):
        self.node.end()
        self.provider.end()

    # ---- the operator ----

    def act(self, event, action, body=None):
        return self.node.act(event, action, body)

    def put_event(self, **event):
        definition = {"venue": "Harbour Hall", "currency": "EUR", "timeZone": "Europe/Berlin",
                      "startsAt": f"{NEXT_YEAR}-06-12T19:30", "limitPerUser": 6, "holdTtlSeconds": 300, "identity": "trusted",
                      "admission": {"usersPerMinute": 60000, "maxActiveUsers": 1000}, **event}
        self.node.put_event(definition, confirm=True)

    def add_mail_server(self, *events):
        """Returns the function that removes it."""
        sink = MailSink()
        self.admin("POST", "/webhooks", {"name": "mail", "url": sink.url, "sender": "box@tickets.example", "events": events})

        def remove():
            self.admin("DELETE", "/webhooks/mail")
            sink.end()
        return remove

    def stats(self, event):
        return self.node.stats(event)

    # ---- other customers ----

    def join(self, event, user):
        status, answer = http("POST", f"{self.url}/api/v1/events/{event}/queue", {"userId": user} if user else {})
        if status == 422 and "identity is anonymous" in answer["detail"]:
            return self.join(event, None)
        assert status in (200, 202), answer
        return answer

    def enter(self, event, user):
        token = self.join(event, user)["token"]
        status, answer = http("POST", f"{self.url}/api/v1/events/{event}/queue/admission", {}, token)
        assert status == 200, answer
        self.inside.append((event, token))
        return token, answer["admissionToken"]

    def complete(self, event, token, expect=(204,)):
        status, answer = http("POST", f"{self.url}/api/v1/events/{event}/queue/complete", {}, token)
        assert status in expect, answer

    def remove(self, event):
        """Closes and forgets it, as far as running payments let it."""
        for of, token in self.inside:
            if of == event:
                self.complete(of, token, range(200, 500))
        self.inside = [i for i in self.inside if i[0] != event]
        for method, path in (("POST", "/actions/close"), ("DELETE", "?force=true")):
            http(method, f"{self.url}/admin/v1/events/{event}{path}", None, self.key)

    def hold(self, event, admission, body):
        return http("POST", f"{self.url}/api/v1/events/{event}/holds", body, admission,
                    Idempotency_Key=secrets.token_hex(8))

    def pay(self, event, admission, hold, body):
        return http("POST", f"{self.url}/api/v1/events/{event}/holds/{hold}/payment", body, admission,
                    Idempotency_Key=secrets.token_hex(8), Prefer="wait=10")

    def reservations(self, token):
        status, answer = http("GET", self.url + "/api/v1/reservations", token=token)
        assert status == 200, answer
        return answer["reservations"]

    def captured(self):
        """How many payments the provider has taken, and how many of them twice."""
        totals = self.provider.totals()
        return totals["captured"]["count"], totals["doubleCaptures"]


CONCERT = dict(
    id="concert", name="Northern Lights — Summer Concert",
    categories=[{"id": "front", "name": "Front", "price": 8900}, {"id": "stalls", "name": "Stalls", "price": 6400},
                {"id": "balcony", "name": "Balcony", "price": 4200},
                {"id": "standing", "name": "Standing", "price": 3500}],
    sections=[
        {"id": "floor", "name": "Floor", "blocks": [
            {"id": "A", "name": "Block A", "rows": [
                {"id": str(n), "category": "front" if n <= 3 else "stalls", "seats": 16 + min(n, 4) * 2}
                for n in range(1, 13)]},
            {"id": "B", "name": "Block B", "category": "stalls", "rows": 10, "seatsPerRow": 18}]},
        {"id": "upper", "name": "Balcony", "blocks": [
            {"id": "L", "name": "Balcony left", "category": "balcony", "rows": 6, "seatsPerRow": 12},
            {"id": "M", "name": "Balcony middle", "category": "balcony", "rows": 8, "seatsPerRow": 24},
            {"id": "R", "name": "Balcony right", "category": "balcony", "rows": 6, "seatsPerRow": 12}]}],
    areas=[{"id": "pit", "name": "Standing in front of the stage", "capacity": 400, "category": "standing"}])

COURSE = dict(
    id="course", name="Sailing for beginners", venue="Lake club", startsAt=f"{NEXT_YEAR}-04-03T09:00", limitPerUser=1,
    categories=[{"id": "free", "name": "Place in the course", "price": 0}],
    areas=[{"id": "places", "name": "Course places", "capacity": 24, "category": "free"}])

SMALL = dict(  # one person at a time: everybody else waits
    id="quartet", name="String quartet by candlelight", venue="Old library", startsAt=f"{NEXT_YEAR}-05-21T20:00",
    categories=[{"id": "all", "name": "All seats", "price": 2500}],
    sections=[{"id": "room", "name": "Room", "blocks": [{"id": "room", "name": "The room", "category": "all",
                                                        "rows": 5, "seatsPerRow": 8}]}],
    admission={"usersPerMinute": 6000, "maxActiveUsers": 1})
