#!/usr/bin/env python3
"""Buyers and staff sign in with two providers, on two devices and on a shared computer."""
import re

import identity_providers
import webdriver
from gate_test import OwnGate
from harness import Case, Customer, free_port, main, wait_for
from hosted_provider import url_of
from identity_providers import IdentityProvider, Person
from page_case import OUTPUT, PageSteps, from_now
from readers import MailSink
from stack import NEXT_YEAR

KEPT = "return [localStorage, sessionStorage].flatMap(Object.keys).filter((name) => !/language|erased/.test(name))"


def course(name, day, capacity=5):
    return {"id": name.lower(), "name": name, "capacity": capacity, "category": "all", "limitPerUser": 1, "waitingList": True,
            "slots": [f"{day} 09:00-10:15"]}


class SignIn(Case, PageSteps):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        OUTPUT.mkdir(parents=True, exist_ok=True)
        cls.sink, cls.node = MailSink(), cls.make_node()
        cls.site = url_of(cls.node)
        providers = [IdentityProvider(cls.folder, kind) for kind in ("node", "django")]
        cls.programs += [cls.sink, *providers]
        cls.node.options = ("--webhook-allow", "127.0.0.1", "--public-url", cls.site, *(flag for p in providers for flag in p.start(cls.site).flags()))
        cls.node.start().admin("POST", "/webhooks", {"name": "mail", "url": cls.sink.url, "sender": "box@tickets.example"})
        cls.browser = webdriver.Browser(free_port(), cls.folder / "profile", OUTPUT / "chromedriver-sign-in.log")
        cls.addClassCleanup(cls.browser.close)

    def sell(self, event, login=None, **more):
        self.event = event
        identity = {"identity": "signed", "identityProvider": {"login": login}} if login else {"identity": "trusted"}
        self.node.put_event({"id": event, "name": "Spring term", "venue": "Campus", "currency": "EUR", "timeZone": "Europe/Berlin",
                             "startsAt": f"{NEXT_YEAR}-04-01T09:00", "limitPerUser": 6, "categories": [{"id": "all", "name": "Courses", "price": 0}],
                             "admission": {"usersPerMinute": 60000, "maxActiveUsers": 100},
                             "areas": [course("Biology", "Mon", 1), course("Drawing", "Tue")], **identity, **more})

    def on_new_device(self, path, is_phone=False):
        self.browser.open(self.site + "/healthz")
        self.browser.run("localStorage.clear(); sessionStorage.clear()")
        self.browser.cdp("Network.clearBrowserCookies")
        self.browser.size(*((390, 844, True) if is_phone else (1280, 900)))
        self.browser.open(self.site + path)

    def sign_in(self, name, control="main a[href*='/logins/']"):
        self.browser.click(control)
        self.browser.type("input[name=username]", name)
        self.browser.keys("enter")
        self.browser.wait_text(name, "#account")

    def sign_out(self, login, way_back):
        """Only one of the providers has a logout."""
        self.browser.press("#account button", "Sign out")
        if login == "node":
            self.browser.click("button[name=logout]")
            self.browser.find("#left")
            self.browser.open(self.site + way_back)

    def book(self, area):
        self.browser.click(f"[data-area={area}] button.pick")
        self.browser.click(".basket button.main")
        self.browser.find(".state-card[data-stage=CONFIRMED]")

    def book_as_guest(self, address):
        self.on_new_device(f"/#/event/{self.event}")
        self.join()
        self.browser.click("[data-area=drawing] button.pick")
        self.browser.click(".basket button.main")
        self.browser.type("#email", address)
        self.browser.press("button", "Confirm")
        self.browser.find(".state-card[data-stage=CONFIRMED]")

    def ask_for_link(self, address):
        """The path of the sign-in link that arrives by mail."""
        self.browser.type("#link-to", address)
        self.browser.press("button", "Send me a link")

        def link():
            return re.search(r"\S+/#/link/\S+", "".join(mail.get_body(("plain",)).get_content() for mail in self.sink.mail if address in mail["To"]))
        return wait_for(link, 20, "the mail")[0].removeprefix(self.site)

    def test_a_booking_is_on_every_device_and_signing_out_leaves_nothing(self):
        for login in ("django", "node"):
            with self.subTest(login):
                self.sell(f"term-{login}", login)
                self.on_new_device(f"/#/event/{self.event}")
                self.look("sign-in")
                self.sign_in("ann")
                self.join()
                self.book("drawing")
                token = self.journey()["token"]
                self.sign_out(login, "/#/signed-out/login")
                self.browser.wait_text("You are signed out")
                self.look("signed-out")
                self.assertEqual(self.browser.run(KEPT), [])
                self.assertEqual(self.node.client().get("/api/v1/reservations", token).status, 401)
                self.browser.open(self.site + "/#/my")
                self.browser.wait_text("This browser has no bookings")

                self.on_new_device("/#/my", is_phone=True)
                self.sign_in("ann", f"main a[href*='/logins/{login}/']")
                self.browser.press(".holdings a", "Show, change or cancel")
                self.browser.press("button", "Cancel this booking")
                self.browser.press("button", "Yes, cancel")
                self.browser.find(".state-card[data-stage=CANCELLED]")
                self.browser.click("#account a")
                self.browser.wait_text("Cancelled", ".holdings")

    def test_an_offer_is_no_booking_and_is_accepted_on_another_device(self):
        self.sell("offers", "node")
        first, waiting = Customer(self.node, "offers"), Customer(self.node, "offers")
        for name, buyer in (("first", first), ("bob", waiting)):
            person = Person(self.site)
            person.sign_in("node", name)
            buyer.token = person.call("POST", "/api/v1/events/offers/queue", {}).json["token"]
            buyer.claim()
        booking = first.try_pay(first.hold_area("biology", 1), {"method": "free"}, wait=10).json["reservationId"]
        self.assertEqual(waiting.http.post(waiting.base + "/waiting-list", {"area": "biology", "quantity": 1}, waiting.token).status, 201)
        first.http.delete(f"/api/v1/reservations/{booking}", first.token)
        wait_for(lambda: person.holdings().get("offers", {}).get("waitingList", [{}])[0].get("state") == "OFFERED", 10, "the offer is listed")

        self.on_new_device("/#/event/offers", is_phone=True)
        self.sign_in("bob")
        self.browser.wait_text("You have an offer from a waiting list")
        self.join()
        self.browser.wait_text("It is not booked yet", "[data-area=biology]")
        self.assertEqual((len(self.browser.all(".weekday li.offered")), len(self.browser.all(".weekday li.booked"))), (1, 0))
        self.look("offer-in-the-catalogue")

        self.on_new_device("/#/my", is_phone=True)
        self.sign_in("bob", "main a[href*='/logins/node/']")
        self.browser.wait_text("The offer ends in", "[data-kind=offer]")
        self.look("my-bookings-offer")
        self.browser.press("button", "Accept")
        self.browser.find(".state-card[data-stage=CONFIRMED]")
        self.browser.click("#language")
        self.browser.press("#account a", "내 예매")
        self.browser.wait_text("Biology", "[data-kind=booking]")
        self.look("my-bookings-korean")

    def test_a_selection_from_before_the_opening_is_on_the_phone(self):
        self.sell("early", "node", sale={"opensAt": f"{NEXT_YEAR}-03-01T09:00"})
        self.on_new_device("/#/event/early")
        self.sign_in("cy")
        self.browser.click(".preparation summary")
        self.browser.click("[data-area=drawing] button.pick")
        self.browser.wait_text("It is also on your other devices")
        self.on_new_device("/#/my", is_phone=True)
        self.sign_in("cy", "main a[href*='/logins/node/']")
        self.browser.wait_text("Drawing", "[data-kind=selection]")
        self.browser.press(".holdings a", "Continue choosing")
        self.browser.find("[data-area=drawing].picked")

    def test_a_page_that_stays_open_keeps_the_courses_saved_on_another_device(self):
        self.sell("cart", "node", wording="courses", sale={"opensAt": f"{NEXT_YEAR}-03-01T09:00"},
                  areas=[course(name, day) for name, day in (("Biology", "Mon"), ("Drawing", "Tue"), ("Law", "Wed"), ("Music", "Thu"))])
        phone = Person(self.site)
        phone.sign_in("node", "dee")
        token = phone.call("POST", "/api/v1/events/cart/buyer-token", {}).json["token"]

        def saved():
            return {item["area"] for item in phone.holdings().get("cart", {}).get("selection", {}).get("items", [])}

        def save_on_phone(*areas):
            self.assertEqual(self.node.client(token).request("PUT", "/api/v1/events/cart/selection", {"items": [{"area": a} for a in areas]}).status, 204)
            wait_for(lambda: saved() == set(areas), 10, "the phone's selection is listed", 0.2)
        save_on_phone("biology", "drawing")
        self.on_new_device("/#/event/cart")
        self.sign_in("dee")
        self.browser.click(".preparation summary")
        self.browser.find("[data-area=drawing].picked")
        save_on_phone("biology", "law")
        self.browser.click("[data-area=music] button.pick")
        wait_for(lambda: saved() == {"biology", "law", "music"}, 15, lambda: f"both devices' changes are saved, not {saved()}", 0.2)
        self.browser.find("[data-area=law].picked")

    def test_a_buyer_whose_login_ends_in_line_is_told_and_gets_their_position_back(self):
        self.sell("line", "node", sale={"opensAt": from_now(3_000).isoformat()}, preQueueSeconds=3_600)
        self.on_new_device("/#/event/line")
        self.sign_in("eve")
        self.join()
        self.at_step("line")
        before = self.journey()
        self.node.client().post("/api/v1/me/sign-out", {"tokens": [before["token"]]})
        self.browser.reload()
        self.browser.wait_text("Your sign-in has ended")
        self.sign_in("eve")  # the provider asks again, since it may be the next person
        self.at_step("line")
        self.assertEqual(self.journey()["ticket"], before["ticket"])

    def test_a_guest_removes_their_booking_and_gets_it_back_by_mail(self):
        self.sell("evening", contact="required", tickets=True)
        self.book_as_guest("dee@example.org")
        self.browser.find(".ticket-list")
        self.browser.click("#account a")
        self.browser.press("button", "Remove my bookings")
        self.browser.press("button", "Yes, remove")
        self.browser.wait_text("no longer has your bookings")
        self.assertEqual(self.browser.run(KEPT), [])
        self.browser.click("#account a")
        link = self.ask_for_link("dee@example.org")
        self.look("link-by-mail")
        self.on_new_device(link, is_phone=True)
        self.browser.press("button", "Show my bookings")
        self.browser.press(".holdings a", "Show, change or cancel")
        self.browser.find(".ticket-list")
        self.browser.cdp("Network.clearBrowserCookies")  # as when the browser is closed
        self.browser.reload()
        self.browser.wait_text("This booking cannot be found")

    def test_a_buyer_who_opens_a_mail_link_behind_a_gate_can_sign_out(self):
        self.sell("shop", contact="required")
        gate = OwnGate(self.make_folder("gate"), free_port(), self.node.port)
        self.addCleanup(gate.end)
        gate.start()
        self.book_as_guest("eve@example.org")
        self.browser.click("#account a")
        self.browser.open(f"{url_of(gate)}/line{self.ask_for_link('eve@example.org')}")
        self.browser.press("button", "Show my bookings")
        self.browser.find(".holdings")
        self.look("signed-in-behind-gate")
        self.browser.press("#account button", "Sign out")
        self.browser.wait_text("signed out")
        self.assertEqual(self.browser.run(KEPT), [])

    def test_a_clerk_signs_in_to_the_console_and_sees_their_event(self):
        for event in ("hidden", "counter"):
            self.sell(event)
        for login in ("node", "django"):
            with self.subTest(login):
                added = self.node.ctl("staff", "add", login, "--login", login, "--claim", "groups=box-office", "--role", "clerk", "--event", "counter")
                self.assertEqual(added.returncode, 0, added)
                self.on_new_device("/admin#/events")
                self.sign_in("clerk-1", f"main a[href*='/logins/{login}/']")
                self.browser.wait_text("counter", ".events-list")
                self.assertNotIn("hidden", self.browser.text(".events-list"))
                self.assertEqual(self.browser.text("#menu").split(), ["Events", "Support"])
                self.browser.click(".events-name")
                self.browser.find(".view form")
                self.assertEqual(sorted(self.browser.text("main .tabs").splitlines()), ["Bookings", "Box office", "Reports", "Stock"])
                self.sign_out(login, "/admin")
                self.browser.wait_text("Sign in to the console" if login == "node" else "You may still be signed in")
        self.on_new_device("/admin")
        self.browser.click("main a[href*='/logins/node/']")
        self.browser.type("input[name=username]", "ann")
        self.browser.keys("enter")
        self.browser.wait(lambda: self.browser.run("return document.body?.innerText.includes('Your account has no role here')"), "the reason")

    def test_a_clerk_who_was_signed_out_enters_the_password_again(self):
        self.node.ctl("staff", "add", "again", "--login", "node", "--claim", "groups=box-office", "--role", "clerk")
        self.addCleanup(self.node.ctl, "staff", "remove", "again", "--yes")
        self.on_new_device("/admin#/events")
        self.sign_in("clerk-2", "main a[href*='/logins/node/']")
        name = self.browser.run("return JSON.parse(localStorage.getItem('sluice.console')).name")
        self.node.admin("POST", "/staff/actions/sign-out", {"name": name})
        self.sign_in("clerk-2", "dialog.opaque a[href*='/logins/node/']")

        self.browser.open(self.site + "/api/v1/logins/node/start?to=/my")
        self.browser.wait(lambda: self.browser.run("return document.body?.innerText.includes('Signed in as')"), "the buyer's sign-in")
        self.sign_out("node", "/admin")
        self.browser.wait_text("Sign in to the console")


if __name__ == "__main__":
    main(webdriver.missing() or identity_providers.missing())
