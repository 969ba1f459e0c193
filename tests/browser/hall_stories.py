"""The map of the whole hall: 20 000 seats on a phone, the keyboard, and changes while it is shown."""
import math

from page_case import PageTest

ESCAPE = "\ue00c"
ARENA = dict(
    id="arena", name="Arena tour",
    categories=[{"id": "lower", "name": "Lower tier", "price": 9000}, {"id": "upper", "name": "Upper tier", "price": 4500}],
    sections=[{"id": tier, "name": tier, "blocks": [
        {"id": f"{first + n}", "name": f"{first + n}", "category": tier, "rows": 20, "seatsPerRow": 25} for n in range(20)]}
        for tier, first in (("lower", 101), ("upper", 201))])


def curved_row(number, radius, degrees, seats, **more):
    angles = [math.radians(degrees[0] + (degrees[1] - degrees[0]) * i / (seats - 1)) for i in range(seats)]
    return {"id": str(number), "seats": seats, "at": [[round(radius * math.sin(a)), round(radius * math.cos(a))] for a in angles], **more}


THEATRE = dict(
    id="theatre", name="Hamlet", focalPoint=[0, 100],
    categories=[{"id": "stalls", "name": "Stalls", "price": 4900}, {"id": "circle", "name": "Circle", "price": 2900}],
    offSale=[{"id": "house", "name": "House seats", "seats": ["S-2-1", "S-2-2"]}],
    sections=[{"id": "hall", "name": "Hall", "blocks": [
        {"id": "S", "name": "Stalls", "category": "stalls", "rows": [curved_row(1, 500, (-35, 35), 13, wheelchair=[1], companion=[2])] + [
            curved_row(n, 440 + 60 * n, (-35, 35), 12 + n) for n in range(2, 13)]},
        *({"id": side[0].upper(), "name": f"Circle {side}", "category": "circle",
           "rows": [curved_row(n, 1350 + 60 * n, degrees, 22 + n) for n in range(1, 8)]}
          for side, degrees in (("left", (-50, -4)), ("right", (4, 50))))]}])


class Hall(PageTest):
    def enter(self, template):
        self.sell(template)
        self.join()
        self.wait_seat_map("seats")

    def touch(self, *fingers):
        """Each finger goes from one point to another, in pixels from the middle of the map."""
        x, y = self.browser.run("""
            const map = document.querySelector('.seat-window');
            map.scrollIntoView({ block: 'center' });
            const { left, top, width, height } = map.getBoundingClientRect();
            return [left + width / 2, top + height / 2];""")

        def at(share):
            return [{"id": i, "x": x + a[0] + (b[0] - a[0]) * share, "y": y + a[1] + (b[1] - a[1]) * share} for i, (a, b) in enumerate(fingers)]
        self.browser.cdp("Input.dispatchTouchEvent", type="touchStart", touchPoints=at(0))
        for step in range(1, 6) if any(a != b for a, b in fingers) else ():
            self.browser.cdp("Input.dispatchTouchEvent", type="touchMove", touchPoints=at(step / 5))
        self.browser.cdp("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[])

    def shown(self):
        return self.browser.run("return [...document.querySelectorAll('[data-seat]')].map((e) => e.dataset.seat)")

    def view(self):
        return [float(n) for n in self.browser.run("return document.querySelector('.seat-map').getAttribute('viewBox')").split()]

    def focused(self):
        return self.browser.run("const { seat, place } = document.activeElement.dataset; return seat ?? place")

    def label(self, css):
        return self.browser.use(css, self.browser.label)

    def test_twenty_thousand_seats_on_a_phone(self):
        self.browser.size(390, 844, mobile=True)
        self.enter(ARENA)
        self.assertEqual(len(self.browser.all("[data-place]")), 40)
        self.assertEqual(self.shown(), [])
        self.assertEqual(self.label('[data-place="201"]'), "201, €45.00, 500 available")
        loaded = self.browser.run("return performance.getEntriesByType('resource').filter((e) => /\\/plan(\\?|\\/state)/.test(e.name))"
                                  ".map((e) => e.encodedBodySize)")
        self.assertTrue(0 < sum(loaded) < 30_000, loaded)
        self.look("hall-1-arena")

        self.touch(((-12, 0), (-150, 0)), ((12, 0), (150, 0)))
        before = self.browser.wait(self.shown, "seats after a pinch")
        self.touch(((100, 60), (-100, -60)))
        self.browser.wait(lambda: set(self.shown()) - set(before), "other seats after a drag")
        self.assertEqual(self.browser.all(".seat.chosen[data-seat]"), [], "a drag chooses nothing")
        self.assertLess(len(self.browser.all(".seat-map *")), 1_500)

        self.browser.click('.place-picker option[value="220"]')
        self.browser.find('[data-seat^="220-"]')
        self.touch(((0, 0), (0, 0)))
        self.browser.find('.seat.chosen[data-seat^="220-"]')
        self.look("hall-2-arena-seats")
        self.browser.click('[aria-label="Zoom in"]')
        self.browser.click('.place-picker option[value=""]')
        self.browser.wait(lambda: not self.shown(), "the whole hall")
        self.no_complaints()

    def test_the_keyboard_goes_from_sections_to_seats_and_back(self):
        self.enter(ARENA)
        self.browser.run("document.querySelector('.seat-map [tabindex=\"0\"]').focus()")
        self.browser.keys("right")
        self.assertEqual(self.focused(), "102")
        self.browser.keys("enter", "home")
        self.assertEqual(self.focused(), "102-1-1")
        self.browser.keys("left", "down", "space")
        self.assertEqual(self.focused(), "101-2-25")
        self.assertEqual(self.label('[data-seat="101-2-25"]'), "Row 2, seat 25, Lower tier, €90.00, your choice")
        self.assertEqual(len(self.browser.all('.seat-map [tabindex="0"]')), 1)
        self.browser.keys(ESCAPE)
        self.assertEqual((self.focused(), self.shown()), ("101", []))

        whole = self.view()
        self.browser.click('[aria-label="Zoom in"]')
        self.browser.wait(lambda: self.view()[2] < whole[2], "the button to zoom in")
        self.browser.run("document.querySelector('.seat-window').dispatchEvent(new WheelEvent('wheel', { deltaY: 900 }));" * 2)
        self.browser.wait(lambda: self.view() == whole, "the wheel to zoom out")
        self.no_complaints()

    def test_the_map_follows_buyers_operators_and_the_event_file(self):
        self.browser.dark(True)
        self.enter(THEATRE)
        self.look("hall-3-theatre")
        self.browser.click('.place-picker option[value="S"]')
        self.assertEqual(self.label('[data-seat="S-1-1"]'), "Row 1, seat 1, wheelchair space, Stalls, €49.00, available")
        self.browser.find('.seat.blocked[data-seat="S-2-1"]')
        self.stack.admin("POST", f"/events/{self.event}/seats/release", {"seats": ["S-2-1"]})
        self.browser.find('.seat.free[data-seat="S-2-1"]')
        _, admission = self.stack.enter(self.event, "other")
        self.stack.hold(self.event, admission, {"best": {"quantity": 2, "wheelchair": 1}})
        self.browser.find('.seat.held[data-seat="S-1-2"]')

        self.browser.click('[data-seat="S-3-5"]')
        box = {"id": "X", "name": "Box", "category": "stalls", "rows": [{"id": "1", "seats": 2, "at": [[-700, 300], [-700, 350]]}]}
        self.change(sections=[{"id": "boxes", "name": "Boxes", "blocks": [box]}, *THEATRE["sections"]])
        self.browser.find('.place-picker option[value="X"]')
        for seat, look in (("S-3-5", "chosen"), ("S-1-2", "held"), ("S-2-1", "free"), ("S-2-2", "blocked")):
            self.browser.find(f'.seat.{look}[data-seat="{seat}"]')
        self.look("hall-4-theatre-seats")
        self.no_complaints()

    def test_a_schematic_map_says_so(self):
        self.browser.size(390, 844, mobile=True)
        self.enter({**THEATRE, "id": "listed", "shapes": [{"label": "Schematic plan", "at": [0, -128]}]})
        self.browser.wait_text("This map is schematic", ".map-notice")
        self.assertNotIn("Schematic plan", self.browser.text())
        self.look("hall-schematic")
        self.no_complaints()

    def test_the_map_has_the_stage_and_the_floors_and_no_trace_of_blocks(self):
        def block(block_id, name, rows):
            return {"id": block_id, "name": name, "category": "stalls", "rows": [curved_row(n, 440 + 60 * n, (-35, 35), 12 + n) for n in rows]}
        self.browser.size(390, 844, mobile=True)
        stage = {"label": "Stage", "stage": True, "rectangle": [-300, 0, 600, 200]}
        shards = [block("a", "Stalls", range(1, 7)), block("b", "Stalls, from row 7", range(7, 13))]
        self.enter({"id": "floors", "name": "Hamlet", "categories": THEATRE["categories"], "shapes": [stage], "sections": [
            {"id": "stalls", "name": "Stalls", "floor": "Ground floor", "blocks": shards},
            {"id": "circle", "name": "Circle", "floor": "First floor", "blocks": [block("c", "Circle", range(4, 8))]}]})
        self.assertEqual(len(self.browser.all("[data-place]")), 2)
        labels = self.browser.run("return [...document.querySelectorAll('.scenery text')].map((e) => e.textContent)")
        self.assertEqual(labels, ["Stage", "Ground floor", "First floor"])
        self.assertNotIn("schematic", self.browser.text())
        self.look("hall-5-floors")
        self.browser.click('.place-picker option[value="a"]')
        self.browser.find(".seat-numbers text")
        self.browser.run("document.querySelector('.seat-map [tabindex=\"0\"]').focus()")
        self.browser.keys(*["down"] * 7, "space")
        self.browser.wait_text("Ground floor, Stalls", ".basket")
        self.assertRegex(self.focused(), "^b-8-")
        self.assertNotIn("from row", self.browser.text())
        self.look("hall-6-numbers")
        self.no_complaints()
