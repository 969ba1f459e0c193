"""Money follows what the provider says: whatever its habits, a booking is confirmed if and only if its money is captured,
and nothing stays authorised."""
from harness import Case, Customer, definition, main, wait_for
from moody_provider import MoodyProvider

CARD = "40000000%s"


class Habits(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = MoodyProvider()
        cls.addClassCleanup(cls.provider.stop)
        cls.node = cls.make_node(provider=cls.provider).start()
        cls.node.put_event(definition("show", keepActiveAfterBooking=True))
        cls.thinking = None  # (customer, reservation) whose bank takes its time

    def assert_fits(self, customer, reservation, state):
        told = customer.await_state(reservation, "CONFIRMED", "FAILED", seconds=90)
        self.assertEqual(told["state"], state, told)
        fits = ("CAPTURED",) if state == "CONFIRMED" else ("NONE", "DECLINED", "VOIDED", "REFUNDED")
        wait_for(lambda: self.provider.state(reservation) in fits, 60, lambda: f"{state} fits {self.provider.state(reservation)}")

    def test_1_a_bank_that_thinks_holds_up_nobody_else(self):
        self.provider.thinks["0020"] = 25
        slow = Customer(self.node, "show").enter()
        begun = slow.pay(slow.hold("A-2-1"), CARD % "0020")
        type(self).thinking = slow, begun
        quick = Customer(self.node, "show").enter()
        self.assert_fits(quick, quick.pay(quick.hold("A-2-2"), CARD % "0021"), "CONFIRMED")
        self.assertEqual(slow.reservation(begun)["state"], "PAYING")

    def test_2_whatever_happens_to_the_answers(self):
        """Meanwhile the bank thinks."""
        moods = [(step, mood) for step in ("authorise", "capture") for mood in ("lost", "proxy", "away")]
        for n, (step, mood) in enumerate(moods, 1):
            with self.subTest(step=step, mood=mood):
                self.provider.moods[f"{n:04}", step] = mood
                c = Customer(self.node, "show").enter()
                reservation = c.pay(c.hold(f"A-1-{n}"), CARD % f"{n:04}")
                self.assert_fits(c, reservation, "CONFIRMED")
                self.assertEqual(self.provider.moods, {}, "it did not happen")

    def test_3_what_the_bank_agreed_to_at_last_is_confirmed(self):
        self.assert_fits(*self.thinking, "CONFIRMED")

    def test_another_card_on_the_same_hold(self):
        self.provider.declines.add("0030")
        c = Customer(self.node, "show").enter()
        hold = c.hold("A-2-3")
        path = f"{c.base}/holds/{hold}"
        before = c.http.get(path, c.admission).json["expiresAt"]
        self.assert_fits(c, c.pay(hold, CARD % "0030"), "FAILED")
        self.assertEqual(c.http.get(path, c.admission).json["expiresAt"], before)
        self.assert_fits(c, c.pay(hold, CARD % "0031"), "CONFIRMED")

    def test_five_declined_cards_end_a_hold(self):
        self.provider.declines.add("0040")
        c = Customer(self.node, "show").enter()
        hold = c.hold("A-2-4")
        for _ in range(5):
            self.assert_fits(c, c.pay(hold, CARD % "0040"), "FAILED")
        self.assert_problem(c.http.get(f"{c.base}/holds/{hold}", c.admission), 410, "CARDS_DECLINED")
        Customer(self.node, "show").enter().hold("A-2-4")

    def test_everybody_is_told_that_it_is_away(self):
        c = Customer(self.node, "show").enter()
        hold = c.hold("A-2-5")
        self.provider.go_away(60)
        reservation = c.pay(hold, CARD % "0050")

        def warned():
            answer = self.node.client().get("/readyz")
            self.assertEqual(answer.status, 200)
            return answer.json["warnings"] and answer.json
        told = wait_for(warned, 20, "/readyz warns")
        self.assertIn("paymentProviderAwaySince", told)
        self.assertEqual(self.node.metric("sluice_payment_provider_away"), 1)
        self.assertIn("payment provider", self.node.ctl("status").stdout)
        c.await_state(reservation, "FAILED")
        self.provider.go_away(0)
        self.assert_fits(c, reservation, "FAILED")
        self.assertEqual(c.http.get(f"{c.base}/holds/{hold}", c.admission).status, 200)  # the hold keeps its own time
        wait_for(lambda: not self.node.client().get("/readyz").json["warnings"], 40, "it is back")
        self.assert_fits(c, c.pay(hold, CARD % "0051"), "CONFIRMED")


if __name__ == "__main__":
    main()
