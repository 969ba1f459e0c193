#!/usr/bin/env python3
"""Logins of buyers and staff on three nodes, and links by mail and reissues on one."""
import datetime
import re
import secrets

import identity_providers
from cluster import ClusterCase
from harness import APPROVED, Case, Customer, definition, free_port, main, wait_for
from hosted_provider import url_of
from identity_providers import IdentityProvider, Person
from readers import MailSink


def book(node, event, token, seat, **contact):
    buyer = Customer(node, event)
    buyer.token = token
    buyer.claim()
    paid = buyer.try_pay(buyer.hold(seat), {"method": "card", "card": APPROVED, **contact}, wait=20)
    return buyer.await_state(paid.json["reservationId"], "CONFIRMED")["reservationId"]


def booked_ids(holdings):
    return {r["reservationId"] for own in holdings.values() for r in own["reservations"]}


class OnThreeNodes(ClusterCase):
    @classmethod
    def setUpClass(cls):
        Case.setUpClass.__func__(cls)
        cls.provider = cls.make_provider().start()
        cls.identity = IdentityProvider(cls.folder, "node")
        cls.programs.append(cls.identity)
        cls.cluster = cls.make_cluster(start=False)
        cls.node = cls.cluster.nodes[0]
        cls.site = url_of(cls.node)
        for node in cls.cluster.nodes:
            node.options = (*node.options, "--public-url", cls.site, "--webhook-allow", "127.0.0.1", *cls.identity.flags())
        cls.identity.start(cls.site)
        cls.cluster.start()

    def sell(self, event, **more):
        self.cluster.put_event(definition(event, identity="signed", identityProvider={"login": "node"}, **more))

    def signed_in(self, name, part="api"):
        person = Person(self.site)
        self.assertEqual(person.sign_in("node", name, part), "/signed-in/%2Fmy")
        return person

    def join(self, person, event):
        return person.call("POST", f"/api/v1/events/{event}/queue", {}).json["token"]

    def test_bookings_follow_the_person_and_a_sign_out_holds_on_every_node(self):
        for event in ("monday", "tuesday"):
            self.sell(event)
        library, phone = self.signed_in("ann"), self.signed_in("ann")
        token = self.join(library, "monday")
        booked = {book(self.node, "monday", token, "A-1-1"), book(self.node, "tuesday", self.join(library, "tuesday"), "A-1-1")}
        wait_for(lambda: booked_ids(phone.holdings()) == booked, 10, "the phone lists both")
        self.assertEqual(self.signed_in("bob").holdings(), {})
        self.assertEqual(library.call("POST", "/api/v1/me/sign-out", {}).status, 204)
        for node in self.cluster.nodes:
            node.stop()
        self.cluster.restart_all()
        for node in self.cluster.nodes:
            self.assert_problem(node.client().get("/api/v1/reservations", token), 401, "LOGIN_REQUIRED")
        own = wait_for(lambda: phone.holdings().get("monday"), 20, "the phone is still signed in")
        self.assertEqual(self.node.client().delete(f"/api/v1/reservations/{own['reservations'][0]['reservationId']}", own["token"]).status, 202)
        self.assertEqual(library.sign_in("node", "cy"), "/signed-in/%2Fmy")  # the provider asks again
        self.assertEqual(library.call("GET", "/api/v1/me").json["userId"], "cy")

    def warm_up(self, event):
        return {check["check"]: check["detail"] for check in self.node.admin("POST", f"/events/{event}/actions/warm-up", {})["checks"]}

    def test_one_of_two_people_with_an_id_is_exported_signed_out_and_erased(self):
        self.sell("term")
        self.cluster.put_event(definition("gala", contact="optional"))
        student, guest = self.join(self.signed_in("1001"), "term"), Customer(self.node, "gala", "1001").join()["token"]
        course = book(self.node, "term", student, "A-1-1")
        ticket = book(self.node, "gala", guest, "A-1-1", email="typo@example.org")
        sink = MailSink()
        self.programs.append(sink)
        self.node.admin("POST", "/webhooks", {"name": "gala", "url": sink.url, "sender": "box@tickets.example", "events": ["gala"]})
        self.node.admin("POST", f"/reservations/{ticket}/mail", {"email": "alan@example.org"})

        def issuers(query):
            return sorted(customer["issuer"] for customer in self.node.admin("POST", "/customers/search", {"query": query})["customers"])
        self.assertEqual([issuers(query) for query in ("1001", "alan@example.org", "typo@example.org")], [["node", "none"], ["none"], []])
        self.assert_problem(self.node.client(self.node.key).post("/admin/v1/customers/export", {"userId": "1001"}), 409, "ACTION_NOT_ALLOWED")
        alan = {"userId": "1001", "issuer": "none"}
        self.assertEqual([own["event"] for own in self.node.admin("POST", "/customers/export", alan)["events"]], ["gala"])
        self.node.admin("POST", "/customers/sign-out", alan)
        for node in self.cluster.nodes:
            self.assertEqual([node.client().get("/api/v1/reservations", token).status for token in (student, guest)], [200, 401])
        erasure = self.node.admin("POST", "/erasures", alan, expect=(202,))["id"]
        wait_for(lambda: self.node.admin("GET", f"/erasures/{erasure}")["state"] == "FINISHED", 90, "the erasure", 0.3)
        self.assertEqual([self.node.admin("GET", f"/reservations/{one}")["userId"][:4] for one in (course, ticket)], ["1001", "eras"])

    def test_every_node_sends_links_and_the_warm_up_tries_the_servers(self):
        sink = MailSink()
        self.programs.append(sink)
        self.cluster.put_event(definition("play", contact="required"))
        book(self.node, "play", Customer(self.node, "play").join()["token"], "A-1-1", email="gil@example.org")
        self.sell("checked", notices="en")
        for name, url, events in (("mail", sink.url, ["play", "checked"]), ("down", f"smtp://127.0.0.1:{free_port()}", ["checked"])):
            self.node.admin("POST", "/webhooks", {"name": name, "url": url, "sender": "box@tickets.example", "events": events})
        for node in self.cluster.nodes:
            node.client().post("/api/v1/me/link", {"email": "gil@example.org"})
        wait_for(lambda: sum("Your link" in mail["Subject"] for mail in sink.mail) == 3, 20, "a link from each node")
        checks = self.warm_up("checked")
        self.assertEqual([bool(checks[name]) for name in ("login node", "mail server of webhook mail", "mail server of webhook down")], [False, False, True])

    def test_signing_in_and_listing_write_nothing(self):
        self.sell("quiet")
        book(self.node, "quiet", self.join(self.signed_in("dee"), "quiet"), "A-1-1")

        def commands():
            return [[entry["commands"] for entry in self.node.log_entries(p) if entry.get("commands")] for p in range(4)]
        self.assertIn("quiet", self.signed_in("dee").holdings())
        before = str(commands()).count("session")
        for _ in range(5):
            self.assertIn("quiet", self.signed_in("dee").holdings())
        self.assertGreater(before, 0)
        self.assertEqual(str(commands()).count("session"), before)

    def test_the_cookie_alone_and_a_callback_of_another_browser_do_nothing(self):
        self.sell("guarded")
        ann = self.signed_in("ann")
        ann.headers = {}
        self.assert_problem(ann.call("POST", "/api/v1/events/guarded/queue", {}), 401, "LOGIN_REQUIRED")
        self.assertEqual(ann.holdings(), {})
        stranger = Person(self.site)
        stranger.fetch(self.site + "/api/v1/logins/node/callback?code=c&state=s")
        self.assertIn("#/sign-in-failed/expired/", stranger.landed)
        ann.fetch(self.site + "/api/v1/logins/node/start?to=//other.example/")
        self.assertEqual(ann.landed, self.site + "/#/signed-in/%2F")

    def test_a_listed_origin_gets_the_login_and_only_the_bookings_of_its_events(self):
        shop, stranger = url_of(self.cluster.nodes[1]), url_of(self.cluster.nodes[2])
        self.sell("listing", origins=[shop])
        self.sell("private")
        self.cluster.put_event(definition("no-login", origins=[stranger]))
        ida = self.signed_in("ida")
        for event in ("listing", "private"):
            book(self.node, event, self.join(ida, event), "A-1-1")
        wait_for(lambda: len(ida.holdings()) == 2, 10, "both are listed")
        for origin, events in ((shop, ["listing"]), (stranger, [])):
            ida.headers["Origin"] = origin
            self.assertEqual(list(ida.holdings()), events)
            self.assertEqual(ida.call("GET", "/api/v1/me").json["signedIn"], origin == shop)
        for origin, landed in ((shop, shop + "/healthz"), (stranger, self.site + "/#/signed-in/%2F")):
            ida.fetch(f"{self.site}/api/v1/logins/node/start?to={origin}/healthz")
            self.assertEqual(ida.landed, landed)

    def test_a_sign_in_with_another_login_does_not_undo_a_sign_out(self):
        library = self.signed_in("ann")
        library.call("POST", "/api/v1/me/sign-out", {})
        library.sign_in("node", "cy")
        record = next(cookie for cookie in library.cookies if cookie.name == "sluice_signed_out")
        record.value = record.value.replace("node", "other")  # as that login would have left it
        library.sign_in("node", "dee")
        self.assertEqual(library.call("GET", "/api/v1/me").json["userId"], "dee")

    def test_several_tabs_can_sign_in_at_once(self):
        person, forms = Person(self.site), []
        for tab in range(8):
            person.fetch(f"{self.site}/api/v1/logins/node/start?to=/{tab}")
            forms.append(person.landed)
        person.fetch(forms[0], b"username=gil")
        self.assertEqual(person.landed, self.site + "/#/signed-in/%2F0")

    def test_staff_have_the_roles_of_their_claims_until_those_are_removed(self):
        self.sell("own")
        self.sell("other")
        self.node.admin("POST", "/staff", {"name": "counter", "role": "clerk", "login": "node", "claim": "groups", "value": "box-office", "events": ["own"]})
        self.assertIn("/sign-in-failed/no-role/", Person(self.site).sign_in("node", "ann", "admin"))
        clerk, colleague = self.signed_in("clerk-1", "admin"), self.signed_in("clerk-2", "admin")
        sale = {"items": [{"seat": "A-1-1"}], "payment": "cash"}
        clerk.headers["Idempotency-Key"] = secrets.token_hex(8)
        self.assertEqual(clerk.call("POST", "/admin/v1/events/own/reservations", sale).status, 201)
        self.assert_problem(clerk.call("POST", "/admin/v1/events/other/reservations", sale), 403, "FORBIDDEN")
        copy = [*clerk.cookies]
        self.assertEqual(clerk.call("DELETE", "/admin/v1/session").status, 204)
        for cookie in copy:
            clerk.cookies.set_cookie(cookie)
        wait_for(lambda: clerk.call("GET", "/admin/v1/session").status == 401, 5, "a copy of the session is refused")
        self.assertEqual(colleague.call("GET", "/admin/v1/session").json["name"], "node:clerk-2@example.edu")
        self.node.admin("DELETE", "/staff/counter")
        wait_for(lambda: colleague.call("GET", "/admin/v1/session").status == 401, 5, "the role is gone")

    def test_without_the_provider_people_who_are_signed_in_go_on(self):
        self.sell("outage")
        eve = self.signed_in("eve")
        self.identity.kill()
        try:
            def is_told():
                try:
                    return "/sign-in-failed/unavailable/" in Person(self.site).sign_in("node", "fay")
                except OSError:  # the node still took the provider for up
                    return False
            wait_for(is_told, 30, "others are told why they cannot enter", 0.5)
            self.assertIn("LOGIN_FAILING", [f["code"] for f in self.node.admin("GET", "/cluster")["findings"]])
            wait_for(lambda: "cannot be reached" in self.warm_up("outage")["login node"], 20, "the warm-up fails", 0.5)
            book(self.node, "outage", self.join(eve, "outage"), "A-1-1")
        finally:
            self.identity.start(self.site)
        fay = Person(self.site)
        wait_for(lambda: "/signed-in/" in fay.sign_in("node", "fay"), 30, "the provider is back, with a new key", 1)
        book(self.node, "outage", self.join(fay, "outage"), "A-1-2")


class OnOneNode(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.sink = MailSink()
        cls.programs.append(cls.sink)
        cls.node = cls.make_node(provider=cls.make_provider().start())
        cls.site = url_of(cls.node)
        cls.node.options = ("--webhook-allow", "127.0.0.1", "--public-url", cls.site)
        cls.node.start().admin("POST", "/webhooks", {"name": "mail", "url": cls.sink.url, "sender": "box@tickets.example"})

    def link_mailed_to(self, address, kind, skip=0):
        def links():
            texts = [mail.get_body(("plain",)).get_content() for mail in self.sink.mail if address in mail["To"]]
            return [link for text in texts for link in re.findall(rf"/#/{kind}/(\S+)", text)[:1]][skip:]
        return wait_for(links, 20, f"a mail to {address}")[0]

    def test_a_link_by_mail_opens_only_the_bookings_that_have_its_address_now(self):
        self.node.put_event(definition("play", tickets=True, contact="required"))
        buyer = Customer(self.node, "play")
        mine, friends = (book(self.node, "play", buyer.join()["token"], seat, email=address)
                         for seat, address in (("A-1-1", "Ann@example.org"), ("A-1-2", "bob@example.org")))
        self.link_mailed_to("bob@", "tickets")
        ann = Person(self.site)
        for address in ("stranger@example.org", "ann@example.org"):
            self.assertEqual(ann.call("POST", "/api/v1/me/link", {"email": address}).status, 204)
        link = self.link_mailed_to("ann@", "link")
        self.assertTrue(any(f'{link}">My bookings</a>' in mail.get_body(("html", "plain")).get_content() for mail in self.sink.mail))
        ann.headers = {"X-CSRF-Token": ann.call("POST", "/api/v1/me/link/open", {"link": link}).json["id"]}
        self.assertEqual(booked_ids(ann.holdings()), {mine})
        http = self.node.client(ann.holdings()["play"]["token"])
        self.assertEqual([r["reservationId"] for r in http.get("/api/v1/reservations").json["reservations"]], [mine])
        for refused in (http.get(f"/api/v1/reservations/{friends}/tickets"), http.delete(f"/api/v1/reservations/{friends}")):
            self.assert_problem(refused, 404, "RESERVATION_UNKNOWN")
        self.assert_problem(http.get("/api/v1/events/play/waiting-list"), 403, "FORBIDDEN")
        bob = Person(self.site)  # offers fall back to the address of his ticket, but are not his
        bob.call("POST", "/api/v1/me/link", {"email": "bob@example.org"})
        bob.headers = {"X-CSRF-Token": bob.call("POST", "/api/v1/me/link/open", {"link": self.link_mailed_to("bob@", "link")}).json["id"]}
        self.assert_problem(self.node.client().get("/api/v1/events/play/waiting-list", bob.holdings()["play"]["token"]), 403, "FORBIDDEN")
        self.assert_problem(http.post("/api/v1/events/play/queue/admission", {}), 403, "NOT_ADMITTED")
        self.node.admin("POST", f"/reservations/{mine}/mail", {"email": "anne@example.org"})
        self.assert_problem(http.delete(f"/api/v1/reservations/{mine}"), 404, "RESERVATION_UNKNOWN")
        ann.call("POST", "/api/v1/me/sign-out", {})
        self.assert_problem(ann.call("POST", "/api/v1/me/link/open", {"link": link}), 401, "LOGIN_REQUIRED")
        self.assertFalse([mail for mail in self.sink.mail if "stranger" in mail["To"]])

    def test_replaced_tickets_and_retired_secrets_admit_nobody(self):
        self.node.put_event(definition("gala", tickets=True, contact="required"))
        booking = book(self.node, "gala", Customer(self.node, "gala").join()["token"], "A-1-1", email="wrong@example.org")

        def code():
            return self.node.admin("GET", f"/reservations/{booking}/tickets")["tickets"][-1]["code"]

        def scan(text):
            return self.node.client(self.node.key).post("/api/v1/door/events/gala/check-ins", {"code": text, "scanId": secrets.token_hex(4)})

        def opens(link):
            return self.node.client().get(f"/api/v1/reservations/{booking}/tickets", link.split("/")[1]).status
        first, wrong_link = code(), self.link_mailed_to("wrong@", "tickets")
        self.assertIn("no longer work", self.node.ctl("tickets", "resend", booking, "--email", "right@example.org").stdout)
        second, link = code(), self.link_mailed_to("right@", "tickets")
        self.assertEqual((opens(wrong_link), opens(link)), (401, 200))
        self.assert_problem(scan(first), 409, "TICKET_REISSUED")
        self.assertEqual(self.node.ctl("cluster", "rotate-ticket-secret").returncode, 0)
        wait_for(lambda: code() != second, 5, "the new secret signs")
        self.assertEqual(opens(link), 200)
        self.assertEqual(self.node.ctl("cluster", "retire-ticket-secrets", "--yes").returncode, 0)
        wait_for(lambda: opens(link) == 401, 5, "the old link ends")
        self.assert_problem(scan(second), 404, "TICKET_UNKNOWN")
        self.assertEqual(scan(code()).status, 200)

    def test_a_portals_user_has_their_selection_before_the_opening_and_can_sign_out(self):
        self.node.put_event(definition("term", identity="keyed", sale={"opensAt": "2031-04-01T09:00"}))
        portal = self.node.client(self.node.key)
        laptop, phone = (portal.post("/api/v1/events/term/buyer-token", {"userId": "ann"}).json["token"] for _ in range(2))
        saved = self.node.client(laptop).request("PUT", "/api/v1/events/term/selection", {"items": [{"seat": "A-2-3"}]})
        self.assertEqual(saved.status, 204, saved)
        browser = Person(self.site)
        own = wait_for(lambda: browser.holdings(phone).get("term"), 10, "the phone has it")
        self.assertEqual([item["seat"] for item in own["selection"]["items"]], ["A-2-3"])
        self.assertEqual(browser.call("POST", "/api/v1/me/sign-out", {"tokens": [laptop]}).status, 204)
        self.assertEqual((browser.holdings(laptop), list(browser.holdings(phone))), ({}, ["term"]))

    def test_a_token_reaches_the_other_dates_that_its_key_reaches(self):
        for day in (1, 2):
            self.node.put_event(definition(f"date-{day}", identity="keyed", tickets=True, contact="optional", startsAt=f"2031-05-0{day}T20:00",
                                           series={"id": "season", "name": "Season"}))
            sale = {"items": [{"seat": "A-1-1"}], "payment": "cash", "userId": "typo@example.org"}
            booked = self.node.client(self.node.key).post(f"/admin/v1/events/date-{day}/reservations", sale, key=f"sale-of-day-{day}-0000").json

        def dates(**scope):
            key = self.node.admin("POST", "/keys", {"name": secrets.token_hex(4), "role": "caller", **scope})["key"]
            token = self.node.client(key).post("/api/v1/events/date-1/buyer-token", {"userId": "typo@example.org"}).json["token"]
            return sorted(Person(self.site).holdings(token))
        wait_for(lambda: dates(series=["season"]) == ["date-1", "date-2"], 10, "both are listed", 0.5)
        self.assertEqual(dates(events=["date-1"]), ["date-1"])
        self.node.admin("POST", f"/reservations/{booked['reservationId']}/mail", {"email": "fixed@example.org"})  # it went to the user id
        repeated = self.node.client(self.node.key).post("/admin/v1/events/date-2/reservations", sale, key="sale-of-day-2-0000").json
        self.assertEqual([self.node.client().get(f"/api/v1/reservations/{booked['reservationId']}/tickets", answer["ticketsUrl"].rpartition("/")[2]).status
                          for answer in (booked, repeated)], [401, 200])

    def test_a_key_has_a_creator_a_last_use_and_an_end(self):
        deputy = self.node.client(self.node.admin("POST", "/keys", {"name": "deputy", "role": "admin"})["key"])
        spare = deputy.post("/admin/v1/keys", {"name": "spare", "role": "admin"}).json["key"]
        hook = deputy.post("/admin/v1/webhooks", {"name": "crm", "url": self.sink.url, "sender": "crm@tickets.example", "events": ["none"]})
        self.assertEqual(hook.status, 201, hook)

        def listed(name):
            return next(key for key in self.node.admin("GET", "/keys")["keys"] if key["name"] == name)
        wait_for(lambda: "lastUsedAt" in listed("deputy"), 5, "its use is recorded")
        self.assertEqual((listed("spare")["createdBy"], listed("spare").get("lastUsedAt")), ("deputy", None))
        self.node.client(spare).post("/admin/v1/keys", {"name": "hidden", "role": "admin"})
        self.assertIn("key spare, webhook crm, key hidden (spare)", self.node.ctl("key", "delete", "deputy", "--yes").stdout)
        soon = (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=5)).strftime("%Y-%m-%dT%H:%M:%SZ")
        brief = self.node.client(self.node.admin("POST", "/keys", {"name": "brief", "role": "viewer", "expiresAt": soon})["key"])
        self.assertEqual(brief.get("/admin/v1/session").status, 200)
        wait_for(lambda: "expired" in brief.get("/admin/v1/session").json.get("detail", ""), 20, "it expires", 0.5)


if __name__ == "__main__":
    main(identity_providers.missing())
