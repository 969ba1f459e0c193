"""The line: places that move, turns that come, and a network that goes."""
import base64
import hashlib
import json
import re
import time
import urllib.request

from stack import CONCERT, SMALL, http
from page_case import PageTest, from_now
from programs import wait_for

NO_STREAMS = "delete window.EventSource;"
# Until show(), the tab is hidden, and no new timer of setTimeout runs. It counts its claims.
HIDE = """let state = 'hidden';
  const timer = setTimeout;
  Object.defineProperty(document, 'visibilityState', { get: () => state });
  const send = fetch;
  window.claims = 0;
  window.fetch = (url, how) => ((claims += String(url).endsWith('/admission')), send(url, how));
  window.setTimeout = () => 0;
  window.show = () => ((state = 'visible'), (window.setTimeout = timer), document.dispatchEvent(new Event('visibilitychange')));"""
# The title beside each heading, however briefly it was shown.
NOTE_HEADINGS = """window.titles = {};
  const heading = document.querySelector('h1');
  new MutationObserver(() => (window.titles[heading.textContent] = document.title))
    .observe(heading, { childList: true, characterData: true, subtree: true });"""


class Line(PageTest):
    def crowd(self, ahead):
        """Somebody is inside, `ahead` others wait; returns their tokens in order."""
        self.sell(SMALL)
        first, _ = self.stack.enter(self.event, "first")
        return [first] + [self.stack.join(self.event, f"other-{n}")["token"] for n in range(ahead)]

    def place(self, n):
        self.browser.wait(lambda: self.browser.text(".place") == str(n), f"place {n}")

    def let_in(self, token):
        status, _ = http("POST", f"{self.stack.url}/api/v1/events/{self.event}/queue/admission", {}, token)
        self.assertEqual(status, 200)

    def test_places_move_and_the_turn_comes(self):
        inside, *others = self.crowd(3)
        self.join()
        self.place(4)
        ticket = self.browser.run("return document.querySelector('.view-line').innerText.match(/queue number (\\d+)/)[1]")
        self.reload_at("line")
        self.place(4)
        self.assertIn(f"queue number {ticket} ", self.browser.text())
        for place, token in zip((3, 2, 1), [inside] + others):
            self.stack.complete(self.event, token)
            self.place(place)
            self.let_in(others[3 - place])
            if place == 2:
                self.look("12-line")
        self.browser.wait(lambda: "number" in self.browser.run("return document.getElementById('say').textContent"), "the announcement")
        self.stack.complete(self.event, others[-1])
        self.at_step("seats")
        self.no_complaints()

    def test_without_streams_it_polls(self):
        handle = self.browser.before_each_page(NO_STREAMS)
        try:
            inside, other = self.crowd(1)
            self.join()
            self.place(2)
            self.stack.complete(self.event, inside)
            self.place(1)
            self.let_in(other)
            self.stack.complete(self.event, other)
            self.at_step("seats")
            self.browser.find(".seat-map .seat")
            self.choose("room-1-1")
            self.card("4242424242424242")
            self.browser.press("button", "Pay €")
            self.browser.wait_text("Your booking is confirmed")
        finally:
            self.browser.no_longer_before(handle)

    def test_phases_are_explained(self):
        self.crowd(0)
        self.join()
        self.place(1)
        self.stack.act(self.event, "pause")
        self.browser.wait_text("The sale is paused")
        self.stack.act(self.event, "message", {"message": "The soundcheck takes a little longer."})
        self.browser.wait_text("soundcheck")
        self.look("13-paused")
        self.stack.act(self.event, "resume")
        self.browser.wait(lambda: "The sale is paused" not in self.browser.text(), "the pause to end")
        self.stack.act(self.event, "close")
        self.browser.wait_text("The sale has ended")
        self.look("14-closed")
        self.browser.open(self.stack.url + "/")
        self.browser.open(f"{self.stack.url}/#/event/{self.event}")
        self.browser.run("localStorage.clear()")
        self.browser.reload()
        self.browser.wait_text("Closed.")
        self.assertFalse(self.browser.run("return document.querySelector('form').checkVisibility()"))

    def test_sold_out_is_explained(self):
        self.sell({**CONCERT, "id": "sold"}, sections=[], areas=[{
            "id": "pit", "name": "Pit", "capacity": 2, "category": "standing"}])
        _, admission = self.stack.enter(self.event, "first")
        hold = self.stack.hold(self.event, admission, {"area": "pit", "quantity": 2})[1]["holdId"]
        self.stack.pay(self.event, admission, hold, {"method": "card", "card": "4242424242424242"})
        self.browser.reload()
        self.browser.wait_text("Everything is sold")
        self.look("15-sold-out")

    def test_a_web_socket_says_the_same(self):
        inside, other = self.crowd(1)
        self.browser.open(self.stack.url + "/")
        self.browser.run(f"""
            window.heard = [];
            const socket = new WebSocket(`ws://${{location.host}}/api/v1/events/{self.event}/queue/ws?token={other}`);
            socket.onmessage = (e) => window.heard.push(JSON.parse(e.data));
            socket.onclose = (e) => (window.ended = e.code);""")
        heard = lambda: self.browser.run("return window.heard.map((m) => [m.event, m.data.position])")
        self.browser.wait(lambda: heard() == [["position", 1]], "the place")
        self.stack.complete(self.event, inside)
        self.browser.wait(lambda: heard()[1:] == [["admitted", 0]], "the turn")
        self.stack.complete(self.event, other)
        self.browser.wait(lambda: self.browser.run("return window.ended") == 1000, "an orderly end")

    def test_a_place_goes_on_at_another_device(self):
        self.crowd(1)
        self.join()
        self.place(2)
        token, ticket = self.journey()["token"], self.journey()["ticket"]
        self.browser.run("localStorage.clear()")  # another device knows nothing
        self.browser.open("about:blank")
        self.browser.open(f"{self.stack.url}/#/continue/{self.event}/{ticket}/{token}")
        self.place(2)
        self.assertNotIn(token, self.browser.run("return location.href"))
        self.assertEqual(self.journey()["token"], token)
        self.browser.run("localStorage.clear()")
        self.browser.open("about:blank")
        self.browser.open(f"{self.stack.url}/#/continue/{self.event}/{ticket}/damaged")
        self.browser.wait_text("copy it there once more")

    def test_the_line_before_the_sale(self):
        self.sell(SMALL, sale={"opensAt": from_now(300).isoformat()}, preQueueSeconds=600)
        self.browser.wait_text("The sale opens in")
        self.join()
        self.place(1)
        self.browser.wait_text("The sale opens in")
        self.look("19-before-the-sale")
        opens = from_now(2)
        self.change(sale={"opensAt": opens.isoformat()})
        self.at_step("seats")
        self.assertGreaterEqual(from_now(0), opens)

    def test_a_locked_phone_is_next_when_it_returns(self):
        inside, = self.crowd(0)
        self.change(admission={**SMALL["admission"], "claimWindowSeconds": 2, "waitingTtlSeconds": 3600})
        self.join()
        self.browser.wait_text("you have 30 minutes to enter. If you have not entered by")
        self.look("16-deadlines")
        page = self.browser.run("return location.href")
        self.browser.open("about:blank")
        self.stack.complete(self.event, inside)
        wait_for(lambda: self.stack.stats(self.event)["admittedTotal"] == 2 and not self.stack.stats(self.event)["activeUsers"], 20, "the turn is missed")
        self.change(admission=SMALL["admission"])
        inside, _ = self.stack.enter(self.event, "second")
        self.stack.join(self.event, "third")
        self.browser.open(page)
        self.browser.wait_text("You were away for a while")
        self.place(1)
        self.look("61-back")
        self.stack.complete(self.event, inside)
        self.at_step("seats")

    def test_a_missed_turn_is_explained(self):
        inside, = self.crowd(0)
        self.change(admission={**SMALL["admission"], "awayTtlSeconds": 5, "claimWindowSeconds": 3})
        handle = self.browser.before_each_page(
            "Object.defineProperty(document, 'visibilityState', { get: () => window.seen ? 'visible' : 'hidden' });")
        try:
            self.browser.reload()
            self.join()
            self.place(1)
            self.browser.run(NOTE_HEADINGS)
            self.stack.complete(self.event, inside)
            self.browser.wait_text("You did not enter in time")
            self.assertIn("It is your turn", self.browser.run("return window.titles")["It is your turn"])
            self.change(admission=SMALL["admission"])
            self.look("16-missed")
            self.browser.press("button", "Join again")
            self.browser.run("window.seen = true")
            self.wait_phase()
            self.browser.press("button", "Choose seats")
            self.at_step("seats")
        finally:
            self.browser.no_longer_before(handle)

    def wait_in_a_hidden_tab(self, **admission):
        """Returns the visitor's token, once their turn has come."""
        inside, = self.crowd(0)
        self.change(admission={**SMALL["admission"], **admission})
        self.join()
        self.place(1)
        self.browser.run(HIDE)
        self.stack.complete(self.event, inside)
        self.browser.wait_text("Time left to enter")
        return self.journey()["token"]

    def state_of(self, token):
        return http("GET", f"{self.stack.url}/api/v1/events/{self.event}/queue", token=token)[1]["state"]

    def test_a_hidden_tab_keeps_its_turn_without_timers(self):
        token = self.wait_in_a_hidden_tab()
        self.browser.wait(lambda: re.search(r"\b(29|30):\d\d", self.browser.text(".turn")), "the countdown")
        self.assertEqual((self.state_of(token), self.browser.run("return window.claims")), ("ADMITTED", 0))
        self.assertIn("It is your turn", self.browser.title())
        self.assertEqual(self.browser.run("return navigator.locks.query().then(({held}) => held.map(({name}) => name))"), ["sluice.waiting"])
        self.look("17-turn-hidden")
        self.browser.run("window.show()")
        self.at_step("seats")

    def test_the_list_of_events_shows_a_turn(self):
        self.browser.size(390, 844, mobile=True)
        inside, = self.crowd(0)
        self.join()
        self.place(1)
        self.browser.open(self.stack.url + "/")
        self.browser.wait_text("Back to your position in line")
        self.stack.complete(self.event, inside)
        self.browser.wait_text("It is your turn", ".go-on")
        self.look("17-turn-in-the-list")
        self.browser.click(".go-on a")
        self.at_step("seats")

    def test_a_turn_waits_with_a_countdown(self):
        self.sell(SMALL)
        handle = self.browser.before_each_page(
            "Object.defineProperty(document, 'visibilityState', { get: () => 'hidden' });")
        try:
            self.browser.reload()
            self.join()
            self.browser.wait_text("Time left to enter")
            self.look("17-turn")
            self.browser.press("button", "Enter now")
            self.at_step("seats")
        finally:
            self.browser.no_longer_before(handle)

    def test_somebody_who_is_slowed_is_told_why(self):
        self.sell(SMALL, admission={**SMALL["admission"], "maxActiveUsers": 100})
        forwarded = {"X-Forwarded-For": "203.0.113.7"}
        self.assertEqual(http("POST", f"{self.stack.url}/api/v1/events/{self.event}/queue", {"userId": "neighbour"}, **forwarded)[0], 200)
        self.browser.cdp("Network.enable")
        self.browser.cdp("Network.setExtraHTTPHeaders", headers=forwarded)
        self.addCleanup(self.browser.cdp, "Network.setExtraHTTPHeaders", headers={})
        self.join()
        for language, why in (("en", "Many people have joined from your network"), ("ko", "같은 네트워크에서 많은 분이 접속하여")):
            self.browser.wait_text(why)
            self.assertFalse(self.browser.run("return document.querySelector('.place').checkVisibility()"))
            self.look(f"59-slowed-{language}")
            self.browser.click("#language")

    def test_stand_by_in_both_languages(self):
        self.sell(SMALL, sections=[], areas=[{"id": "pit", "name": "Pit", "capacity": 2, "category": "all"}],
                  admission={**SMALL["admission"], "admitByStock": True})
        self.stack.enter(self.event, "first")
        self.join()
        for language, stand_by in (("en", "You are on stand-by"), ("ko", "예비 순번입니다")):
            self.browser.wait_text(stand_by)
            self.look(f"60-stand-by-{language}")
            self.browser.click("#language")

    def test_the_line_in_korean_on_a_phone(self):
        def shows(state, text, css="main"):
            self.browser.wait_text(text, css)
            self.assertNotRegex(self.browser.text(), "[a-z]{3}", "no English is left")
            self.look(f"62-korean-{state}")

        def join_again():
            self.browser.press("button", "다시 줄 서기")
            self.wait_phase()
            self.browser.click(".join button.main")
        handle = self.browser.before_each_page("""localStorage.setItem('sluice.language', '"ko"');
            Object.defineProperty(document, 'visibilityState', { get: () => window.unseen ? 'hidden' : 'visible' });""")
        self.addCleanup(self.browser.no_longer_before, handle)
        self.browser.size(360, 740, mobile=True)
        self.sell(SMALL, name="현악 사중주", venue="옛 도서관", categories=[{"id": "all", "name": "전석", "price": 2500}], identity="anonymous",
                  sale={"opensAt": from_now(300).isoformat()}, preQueueSeconds=600)
        first = self.stack.join(self.event, None)["token"]
        self.wait_phase()
        self.browser.press("button", "줄 서기")
        self.place(2)
        shows("before-the-sale", "판매 시작까지")
        self.change(sale={"opensAt": from_now(0).isoformat()})
        shows("waiting", "1", ".place")
        self.stack.act(self.event, "pause")
        shows("paused", "판매가 잠시 멈췄습니다")
        self.stack.act(self.event, "resume")
        self.browser.run("window.unseen = true")  # or it would go on at once
        self.stack.complete(self.event, first)
        shows("turn", "입장 마감까지")
        self.stack.complete(self.event, self.journey()["token"])
        shows("ended", "다시 줄 서기")
        self.change(admission={**SMALL["admission"], "claimWindowSeconds": 3, "awayTtlSeconds": 5})
        join_again()
        shows("missed", "차례가 지났습니다")
        self.stack.act(self.event, "pause")
        join_again()
        self.place(1)
        self.stack.act(self.event, "close")
        shows("closed", "판매가 끝났습니다")

    def test_leaving_gives_the_place_up(self):
        self.crowd(1)
        self.join()
        self.place(2)
        self.browser.press("button", "Leave the line")
        self.browser.press("button", "Yes, leave")
        self.at_step("events")
        self.browser.wait(lambda: self.stack.stats(self.event)["waitingUsers"] == 1, "the place to be given up")

    def test_somebody_else_is_faster(self):
        self.sell(CONCERT)
        self.join()
        self.pick("A-1-1")
        _, other = self.stack.enter(self.event, "faster")
        self.assertEqual(self.stack.hold(self.event, other, {"seats": ["A-1-1", "A-1-2"]})[0], 201)
        self.browser.wait_text("somebody else was faster")
        self.browser.find('.seat.held[data-seat="A-1-2"]')
        self.assertEqual(self.browser.text(".chosen"), "")

    def test_offline_is_shown_and_passes(self):
        inside, = self.crowd(0)
        self.join()
        self.place(1)
        self.browser.offline(True)
        self.browser.wait_text("You are offline", "#banner")
        self.look("18-offline")
        self.stack.complete(self.event, inside)
        time.sleep(1)  # time must pass: the turn comes, and the page cannot hear of it
        self.browser.offline(False)
        self.at_step("seats")
        self.browser.wait(lambda: self.browser.run("return document.getElementById('banner').hidden"), "calm")

    def test_a_killed_node_comes_back(self):
        inside, *_ = self.crowd(2)
        self.join()
        self.place(3)
        self.stack.node.kill()
        told = "return !document.getElementById('banner').hidden"
        self.browser.wait(lambda: self.browser.run(told), "a word about it", 20)
        self.browser.wait_text("Reconnecting. You keep your position in line.", ".why")
        self.assertEqual(self.browser.text(".place"), "…", "an old position is not shown as current")
        self.stack.node.start()
        self.browser.wait(lambda: self.browser.text(".place") == "3", "the unchanged place to be shown again", 60)
        self.assertTrue(self.browser.run("return document.querySelector('.why').hidden"))
        self.stack.complete(self.event, inside)
        self.browser.wait(lambda: self.browser.text(".place") == "2", "the place to move on", 60)

    def test_a_page_that_is_opened_during_an_outage_recovers(self):
        self.sell(CONCERT)
        handle = self.browser.before_each_page("""
            const real = window.fetch;
            window.isStale = true;
            window.fetch = (path, o) =>
              window.isStale && path.endsWith('/status')
                ? Promise.resolve(new Response('{"type":"urn:sluice:problem:NODE_NOT_READY","code":"NODE_NOT_READY"}', { status: 503 }))
                : real(path, o);""")
        try:
            self.browser.reload()
            self.browser.wait_text("The server is not ready yet", "main")
            self.browser.run("window.isStale = false")
            self.browser.wait_text("Choose seats", "main")
            self.join()
            self.at_step("seats")
        finally:
            self.browser.no_longer_before(handle)

    def test_retry_after_is_respected(self):
        self.sell(CONCERT)
        handle = self.browser.before_each_page("""
            const real = window.fetch;
            window.asked = [];
            window.fetch = (path, o) => {
              if (!path.endsWith('/queue') || o.method !== 'POST') return real(path, o);
              window.asked.push(performance.now());
              if (window.asked.length > 2) return real(path, o);
              const headers = { 'Retry-After': '3' };
              return Promise.resolve(new Response('{"type":"urn:sluice:problem:OVERLOADED","code":"OVERLOADED"}', { status: 503, headers }));
            };""")
        try:
            self.browser.reload()
            self.join()
            self.browser.wait_text("The site is very busy", "#banner")
            self.at_step("seats")
            asked = self.browser.run("return window.asked")
            self.assertEqual(len(asked), 3)
            for a, b in zip(asked, asked[1:]):
                self.assertGreaterEqual(b - a, 2990)
        finally:
            self.browser.no_longer_before(handle)

    def test_the_policy_lets_nothing_foreign_in(self):
        with urllib.request.urlopen(self.stack.url + "/") as answer:
            policy = answer.headers["Content-Security-Policy"]
            text = answer.read().decode()
        self.assertIn("default-src 'none'", policy)
        self.assertIn("script-src 'self'", policy)
        self.assertNotIn("unsafe", policy)
        inline = r"(?s)<(script|style)[^>]*>(.*?)</\1>"
        with urllib.request.urlopen(self.stack.url + "/pages/" + re.search(r"purchase-\w+\.json", text)[0]) as answer:
            allowed = [*json.load(answer).values(), *(code for _, code in re.findall(inline, text))]
        hashes = [base64.b64encode(hashlib.sha256(code.encode()).digest()).decode() for code in allowed]
        self.assertCountEqual(re.findall(r"'sha256-([^']+)'", policy), hashes)
        self.assertNotRegex(re.sub(inline, "", text), r"<script|<style|stylesheet| style=| on\w+=|//")
        self.assertRegex(text, r'<html lang="\w+')
