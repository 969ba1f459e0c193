"""Two people share one browser: a link's token decides whose visit it shows."""
from stack import CONCERT, SMALL
from page_case import PageTest


class Identity(PageTest):
    def link_of(self, user):
        joined = self.stack.join(self.event, user)
        return f"{self.stack.url}/#/continue/{self.event}/{joined['ticketNumber']}/{joined['token']}"

    def book(self, seat):
        self.at_step("seats")
        self.choose(seat)
        self.pay()
        self.browser.wait_text("Your booking is confirmed")
        return self.journey()

    def assert_hidden(self, journey):
        self.browser.open(f"{self.stack.url}/#/booking/{journey['reservation']}")
        self.browser.find(".notice[role=alert]")
        self.assertNotIn(journey["reservation"], self.browser.run("return JSON.stringify(localStorage)"))
        self.assertNotIn(journey["token"], self.browser.run("return JSON.stringify(localStorage)"))
        self.assertEqual([r["state"] for r in self.stack.reservations(journey["token"])], ["CONFIRMED"])

    def test_a_link_wins_over_a_booking(self):
        self.sell(CONCERT)
        anns_link, bobs_link = self.link_of("ann"), self.link_of("bob")
        self.browser.open(anns_link)
        ann = self.book("A-2-9")
        self.browser.open(bobs_link)
        self.at_step("seats")
        self.assertTrue(bobs_link.endswith(self.journey()["token"]))
        self.assert_hidden(ann)
        self.browser.open(bobs_link)
        bob = self.book("A-2-10")
        self.browser.open(anns_link)
        self.browser.wait_text(self.stack.reservations(ann["token"])[0]["bookingNumber"])
        self.assert_hidden(bob)

    def test_a_guest_keeps_their_booking(self):
        self.sell(CONCERT, limitPerUser=1)
        self.join("Ann")
        self.book("A-2-9")
        self.browser.open(self.link_of("bob"))
        self.book("A-2-10")  # Ann's seat does not count against Bob's limit
        self.browser.click("#account a")
        self.browser.wait(lambda: len(self.browser.all("[data-kind=booking]")) == 2, "both bookings")

    def test_what_version_0_3_has_hidden_is_removed_unless_it_is_the_guests(self):
        self.sell(CONCERT)
        tokens = {user: self.stack.join(self.event, user)["token"] for user in ("ann", "guest")}
        self.browser.run("""localStorage.setItem('sluice.bookings', JSON.stringify(arguments[0]));
                            localStorage.setItem(`sluice.others.${arguments[1]}`, '[{"user":"ann"},{"user":"guest","key":"k"}]')""",
                         [{"id": user, "token": token, "hidden": True, "event": {"id": self.event}} for user, token in tokens.items()], self.event)
        self.browser.reload()
        self.wait_phase()
        kept = self.browser.run("return JSON.stringify(localStorage)")
        self.assertEqual([text in kept for text in (tokens["ann"], tokens["guest"], "sluice.others")], [False, True, False])

    def test_a_link_wins_over_a_place_in_line(self):
        self.sell(SMALL)
        self.stack.enter(self.event, "inside")
        anns_link, bobs_link = self.link_of("ann"), self.link_of("bob")
        for link, place in ((anns_link, "1"), (bobs_link, "2"), (anns_link, "1")):
            self.browser.open(link)
            self.browser.wait(lambda: self.browser.text(".place") == place, f"place {place}")

    def test_own_and_damaged_links_lose_nothing(self):
        self.sell(CONCERT)
        link = self.link_of("ann")
        self.browser.open(link)
        self.choose("A-2-9")
        held = self.journey()["hold"]["holdId"]
        self.browser.open(f"{self.stack.url}/#/continue/{self.event}/1/damaged")
        self.browser.wait_text("copy it there once more")
        for _ in range(2):
            self.browser.open(link)
            self.browser.wait(lambda: self.browser.run("return location.hash").endswith("/checkout"), "the checkout")
            self.assertEqual(self.journey()["hold"]["holdId"], held)
