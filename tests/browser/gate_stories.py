"""A site behind a line, as people come by it: nginx with the sample's file, over HTTPS. And a line inside a page of another site."""
import html
import http.server
import pathlib
import re
import shutil
import subprocess
import tempfile
import threading
import unittest

from programs import free_port
from stack import SMALL
from page_case import PageTest, World

import gate_test
from programs import PROGRAMS, REPOSITORY


class SecureNginx(gate_test.Nginx):
    def __init__(self, folder, site, sluice):
        subprocess.run([str(PROGRAMS / "sluicectl"), "cluster", "certs", "--out", str(folder / "tls"), "front"], check=True,
                       capture_output=True)
        self.certificate = folder / "tls/front"
        super().__init__(folder, site, sluice)


@unittest.skipUnless(shutil.which("nginx", path=gate_test.PLACES), "nginx is not here")
class Gate(PageTest):
    @classmethod
    def setUpClass(cls):
        World.begin()
        cls.site = gate_test.Site()
        cls.addClassCleanup(cls.site.server_close)
        cls.addClassCleanup(cls.site.shutdown)
        folder = World.folder / "gate"
        folder.mkdir()
        cls.front = SecureNginx(folder, cls.site.server_address[1], World.stack.port).start()
        cls.addClassCleanup(cls.front.kill)
        cls.url = f"https://127.0.0.1:{cls.front.port}"

    def setUp(self):
        super().setUp()
        self.event = "shop"
        self.stack.put_event(id="shop", name="The lamp shop", venue="", identity="anonymous", gate="renewed",
                             admission={"usersPerMinute": 60000, "maxActiveUsers": 1, "activeTtlSeconds": 60})
        self.browser.open(self.url + "/line/")
        self.browser.run("localStorage.clear(); sessionStorage.clear()")
        self.browser.cdp("Network.clearBrowserCookies")

    def tearDown(self):
        self.browser.open(self.url + "/line/")
        super().tearDown()

    def test_whoever_comes_in_quiet_times_hardly_notices(self):
        self.browser.open(self.url + "/lamps?colour=green")
        self.browser.wait_text("the shop: GET /lamps?colour=green", "body")
        self.browser.open(self.url + "/basket")
        self.assertIn("the shop: GET /basket", self.browser.text("body"))

    def test_the_address_in_a_refused_forms_answer_joins_the_queue(self):
        self.stack.enter("shop", None)
        self.browser.open(self.url + "/line/?event=shop")
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place")

    def test_others_wait_and_come_back_to_where_they_wanted(self):
        token, _ = self.stack.enter("shop", None)
        self.browser.open(self.url + "/lamps?colour=green")
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place")
        self.look("51-gate-line")
        self.browser.size(360, 740, mobile=True)
        self.look("52-gate-line-phone")
        self.browser.reload()
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place after a reload")
        self.stack.complete("shop", token)
        self.browser.wait_text("the shop: GET /lamps?colour=green", "body")


class Lamps(http.server.BaseHTTPRequestHandler):
    """A site of one page and one form."""
    page = """<!doctype html><html lang="en"><meta charset="utf-8"><title>Lamps</title><h1>Lamps</h1>
      <form method="post" action="/order"><label>How many <input name="lamps"></label> <button>Order</button></form>"""

    def answer(self, text):
        self.send_response(200)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        self.answer(self.page)

    def do_POST(self):
        said = self.rfile.read(int(self.headers["Content-Length"])).decode()
        self.answer(f"<h1>Thank you</h1><p>Ordered: {html.escape(said)}")

    def log_message(self, *_):
        pass


class OwnGate(PageTest):
    """The gate that comes with Sluice, as somebody tries it on their own machine."""

    def setUp(self):
        super().setUp()
        self.event = "shop"
        self.stack.put_event(id="shop", name="The lamp shop", venue="", identity="anonymous", gate="renewed",
                             admission={"usersPerMinute": 60000, "maxActiveUsers": 1, "activeTtlSeconds": 60})
        self.site = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Lamps)
        threading.Thread(target=self.site.serve_forever, daemon=True).start()
        self.addCleanup(self.stop_site)
        folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-gate-"))
        self.addCleanup(shutil.rmtree, folder)
        self.front = gate_test.OwnGate(folder, self.site.server_port, self.stack.port).start()
        self.addCleanup(self.front.kill)
        self.url = f"http://127.0.0.1:{self.front.port}"

    def stop_site(self):
        self.site.shutdown()
        self.site.server_close()

    def test_two_tabs_come_in_together(self):
        inside, _ = self.stack.enter("shop", None)
        self.browser.open(self.url + "/one")
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place")
        self.browser.call("POST", "/window/new", {"type": "tab"})
        self.browser.to_new_tab()
        self.browser.open(self.url + "/two")
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the same place")
        self.stack.complete("shop", inside)
        self.browser.wait_text("Lamps", "h1")
        self.assertTrue(self.browser.run("return location.pathname") == "/two")
        self.browser.close_tab()
        self.browser.wait_text("Lamps", "h1")
        self.assertTrue(self.browser.run("return location.pathname") == "/one")

    def test_a_waiting_visitor_enters_a_gate_that_fails_open(self):
        self.stack.put_event(id="shop", name="The lamp shop", venue="", identity="anonymous", gate="renewed", gateWhenDown="open",
                             admission={"usersPerMinute": 60000, "maxActiveUsers": 1, "activeTtlSeconds": 60})
        self.stack.enter("shop", None)
        self.browser.open(f"http://127.0.0.1:{self.front.port}/lamps")
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place")
        self.stack.node.kill()
        try:
            self.browser.wait_text("The site may be open meanwhile.", seconds=40)
            self.browser.click(".to-site a")
            self.browser.wait_text("How many", "body")
        finally:
            self.stack.node.start()

    def test_the_way_back_stays_on_the_site(self):
        other = f"127.0.0.1:{self.site.server_port}"  # another origin than the gate's
        for to in (f"/.//{other}/", f"%2Fa%2F..%2F%2F{other}"):
            self.browser.open(f"{self.url}/line/?to={to}#/event/shop")
            self.browser.wait_text("Join the line")
            self.assertEqual(self.browser.run("return sessionStorage.getItem('sluice.back.shop')"), None)
        self.wait_phase()
        self.browser.press("button", "Join the line")
        self.browser.wait_text("Lamps", "h1")
        self.assertEqual(self.browser.run("return location.href"), self.url + "/")

    def test_whoever_comes_before_the_opening_need_not_press(self):
        self.stack.act("shop", "close")
        self.browser.open(self.url + "/")
        self.browser.wait_text("Entry is closed")
        self.stack.act("shop", "open")
        self.browser.wait_text("Lamps", "h1")

    def test_whoever_waited_at_a_close_keeps_the_position_if_it_is_undone(self):
        self.stack.put_event(id="shop", name="The lamp shop", venue="", identity="anonymous", gate="fixed", admission={"maxActiveUsers": 1})
        inside, _ = self.stack.enter("shop", None)
        self.browser.open(self.url + "/")
        self.browser.wait_text("You are in line")
        self.stack.act("shop", "close")
        self.browser.wait_text("Entry is closed")
        self.stack.act("shop", "open")
        self.stack.complete("shop", inside)
        self.browser.wait(lambda: "Lamps" in self.browser.text("body"), "the site", 30)

    def test_the_page_tells_the_wait_and_speaks_of_no_sale(self):
        self.stack.put_event(id="shop", name="The lamp shop", venue="", identity="anonymous", gate="fixed",
                             admission={"usersPerMinute": 60000, "maxActiveUsers": 1, "activeTtlSeconds": 600})
        self.stack.enter("shop", None)
        self.browser.open(self.url + "/lamps")
        self.browser.wait_text("about 10 minutes")
        for action, told in (("pause", "Nobody is let in for now"), ("close", "Entry is closed")):
            self.stack.act("shop", action)
            self.browser.wait_text(told)
            self.assertNotRegex(self.browser.text("body"), r"(?i)\b(sale|events?|bookings?|API)\b")
        self.stack.put_event(id="shop", name="The lamp shop", venue="", identity="anonymous", gate="fixed", admission={"mode": "off"})
        self.browser.press("a", "Try the site again")
        self.browser.wait_text("Lamps", "h1")

    def test_the_gates_front_page_lists_no_events(self):
        self.browser.open(self.url + "/line/")
        self.browser.wait_text("Waiting room", "h1")
        self.assertNotIn("The lamp shop", self.browser.text("body"))
        self.browser.press("a", "Go on to the site")
        self.browser.wait_text("Lamps", "h1")

    def test_the_guides_script_keeps_a_visit_while_somebody_types(self):
        self.stack.put_event(id="shop", name="The lamp shop", venue="", identity="anonymous", gate="renewed", admission={"activeTtlSeconds": 600})
        self.browser.open(self.url + "/lamps")
        guide = (REPOSITORY / "docs/how-to/integrate/gate-visits.md").read_text()
        self.browser.run("const ask = fetch; window.answers = []; fetch = (url) => ask(url).then((r) => answers.push(r.status));"
                         + re.search(r"(?s)<script>(.*)</script>", guide)[1])
        self.browser.type("input", "two")
        self.browser.wait(lambda: self.browser.run("return answers") == [204], "one report of the visit's use")

    def test_a_browser_without_cookies_is_told_why_and_takes_no_place(self):
        self.stack.enter("shop", None)
        self.browser.cdp("Emulation.setDocumentCookieDisabled", disabled=True)
        self.addCleanup(self.browser.cdp, "Emulation.setDocumentCookieDisabled", disabled=False)
        self.browser.open(self.url + "/lamps")
        self.browser.wait_text("This site needs cookies")
        self.assertEqual(self.browser.run("return fetch('api/v1/events/shop/status').then((r) => r.json())")["waitingUsers"], 0)

    def test_a_turn_won_in_an_embedded_queue_opens_the_gate(self):
        """From a page of the site's other origin."""
        other = f"http://127.0.0.1:{self.site.server_port}"
        self.stack.put_event(id="shop", name="The lamp shop", venue="", identity="anonymous", gate="renewed", origins=[other],
                             admission={"usersPerMinute": 60000, "maxActiveUsers": 1, "activeTtlSeconds": 60})
        self.browser.open(other)
        self.browser.run("""addEventListener('turn', () => location.assign(`${arguments[0]}/lamps`));
            document.body.innerHTML = '<sluice-line event="shop"></sluice-line>';
            document.head.append(Object.assign(document.createElement('script'), { src: `${arguments[0]}/line/embed.js` }));""", self.url)
        button = "document.querySelector('sluice-line').shadowRoot?.querySelector('button')"
        self.browser.wait(lambda: self.browser.run(f"return Boolean({button})"), "the way in")
        self.browser.run(f"{button}.click()")
        self.browser.wait_text("Lamps", "h1")
        self.assertEqual(self.browser.run("return location.href"), self.url + "/lamps")

    def test_a_page_and_a_form(self):
        inside, _ = self.stack.enter("shop", None)
        self.browser.size(360, 740, mobile=True)
        self.browser.open(self.url + "/lamps?colour=green#sizes")
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place")
        self.look("56-own-gate-line")
        self.browser.click(".brand")
        self.assertEqual(self.browser.text(".place"), "1")  # it leads nowhere else
        self.stack.complete("shop", inside)
        self.browser.wait_text("Lamps", "h1")
        self.assertEqual(self.browser.run("return location.href"), self.url + "/lamps?colour=green#sizes")
        self.browser.type("input", "two & a half")
        self.browser.press("button", "Order")
        self.browser.wait_text("Ordered: lamps=two+%26+a+half", "body")
        self.stop_site()
        for _ in range(2):
            self.browser.open(self.url + "/lamps")
            self.browser.wait_text("This page tries again by itself", "body")
        self.browser.screenshot(self.output("57-site-away"))
        self.browser.complaints()


class Shop(http.server.BaseHTTPRequestHandler):
    """A page of somebody's own with the line in it, which holds a seat at the turn."""
    html = """<!doctype html><html lang="en"><title>Shop</title><h1>Our shop</h1>
      <script src="{url}/embed.js"></script><sluice-line event="{event}"></sluice-line>
      <script>addEventListener('turn', async ({{ detail }}) => {{
        const headers = {{ Authorization: `Bearer ${{detail.admissionToken}}`, 'Content-Type': 'application/json', 'Idempotency-Key': 'one-seat' }};
        const body = JSON.stringify({{ seats: ['room-1-1'] }});
        const answer = await fetch('{url}/api/v1/events/{event}/holds', {{ method: 'POST', headers, body }});
        document.querySelector('h1').textContent = `Held: ${{(await answer.json()).seats.length}}`;
      }});</script>"""
    page = b""

    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(self.page)

    def log_message(self, *_):
        pass


class Embedded(PageTest):
    def test_a_stored_place_stays_with_its_user(self):
        self.sell(SMALL)
        self.stack.enter(self.event, "inside")
        token = self.stack.join(self.event, "ann")["token"]
        self.browser.run("""localStorage.setItem(`sluice-line.${location.host}.${arguments[0]}`, arguments[1]);
            document.head.append(Object.assign(document.createElement('script'), { src: 'embed.js' }));""", self.event, token)
        self.browser.wait(lambda: self.browser.run("return Boolean(customElements.get('sluice-line'))"), "the element")
        for user, shown in (("bob", "Join the line"), ("ann", "You are number 1 in line")):
            self.browser.run("""document.querySelector('sluice-line')?.remove();
                const line = document.createElement('sluice-line');
                line.setAttribute('event', arguments[0]);
                line.setAttribute('user-token', `e30.${btoa(JSON.stringify({ sub: arguments[1] }))}.x`);
                document.body.append(line);""", self.event, user)
            self.browser.wait(lambda: shown in self.browser.run("return document.querySelector('sluice-line').shadowRoot.textContent"), shown)

    def embed(self, **attributes):
        """Sets attributes of the page's element, which the first call creates."""
        self.browser.run("""if (!window.embedded) {
              document.head.append(Object.assign(document.createElement('script'), { src: 'embed.js' }));
              window.embedded = document.body.appendChild(document.createElement('sluice-line'));
              window.turns = [];
              embedded.addEventListener('turn', ({ detail }) => turns.push(detail.admissionToken));
            }
            for (const [name, value] of Object.entries(arguments[0])) embedded.setAttribute(name, value);""", attributes)

    def wait_embedded(self, text, is_shown=True):
        self.browser.wait(lambda: (text in self.browser.run("return embedded.shadowRoot?.textContent ?? ''")) == is_shown, text)

    def test_the_element_follows_its_attributes(self):
        self.sell(SMALL, identity="anonymous")
        other = self.event + "-2"
        self.stack.put_event(**{**self.file, "id": other})
        inside, _ = self.stack.enter(self.event, None)
        self.stack.enter(other, None)
        ahead = self.stack.join(other, None)["token"]
        for event, position in ((self.event, 1), (other, 2)):
            self.embed(event=event)
            self.wait_embedded("Join the line")
            self.browser.run("embedded.shadowRoot.querySelector('button').click()")
            self.wait_embedded(f"You are number {position} in line")
        self.stack.complete(self.event, inside)
        self.embed(lang="ko")
        self.wait_embedded("대기 순서 2번째")
        self.assertEqual(self.browser.run("return turns"), [], "the first event is no longer followed")
        self.embed(event=self.event)
        self.wait_embedded("내 차례입니다")
        self.embed(lang="en")
        self.wait_embedded("It is your turn")
        self.embed(**{"user-token": "e30.eyJzdWIiOiJib2IifQ.x"})  # bob
        self.wait_embedded("Join the line")
        self.embed(event=other, token=ahead)
        self.wait_embedded("You are number 1 in line")
        self.assertEqual(self.browser.run("return turns.length"), 1)
        self.no_complaints()

    def test_the_element_shows_the_operators_message(self):
        self.sell(SMALL)
        self.stack.enter(self.event, "inside")
        self.stack.act(self.event, "message", {"message": "Doors open at six"})
        self.embed(event=self.event, token=self.stack.join(self.event, "ann")["token"])
        self.wait_embedded("Doors open at six")
        self.stack.act(self.event, "message", {"message": "<b>Back soon</b>"})
        self.wait_embedded("<b>Back soon</b>")
        self.stack.act(self.event, "message", {"message": ""})
        self.wait_embedded("Back soon", is_shown=False)
        self.wait_embedded("You are number 1 in line")

    def start_site(self):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", free_port()), Shop)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        return f"http://127.0.0.1:{server.server_address[1]}"

    def test_another_site_buys_with_the_served_client(self):
        site = self.start_site()
        self.sell(SMALL, identity="anonymous", origins=[site])
        Shop.page = f"""<!doctype html><title>Shop</title><h1>Our shop</h1><script type="module">
          import {{ Sluice }} from '{self.stack.url}/pages/client.js';
          const [sluice, event] = [new Sluice('{self.stack.url}'), '{self.event}'];
          const show = (text) => (document.querySelector('h1').textContent = text);
          const turn = await sluice.waitForTurn(event, (await sluice.join(event)).token, {{ onProgress: (entry) => show(entry.state) }});
          const visit = sluice.visit(event, turn.admissionToken);
          const booking = await visit.purchase({{ seats: ['room-1-1'] }}, {{ method: 'card', card: '4242424242424242' }});
          show((await visit.outcome(booking.reservationId)).state);</script>""".encode()
        inside, _ = self.stack.enter(self.event, None)
        self.browser.open(site)
        self.browser.wait_text("WAITING", "h1")
        self.stack.complete(self.event, inside)
        self.browser.wait_text("CONFIRMED", "h1")
        self.no_complaints(["favicon"])

    def test_a_line_inside_another_sites_page(self):
        site = self.start_site()
        self.sell(SMALL, identity="anonymous", origins=[site + "/"])
        Shop.page = Shop.html.format(url=self.stack.url, event=self.event).encode()
        inside, _ = self.stack.enter(self.event, None)
        line = lambda: self.browser.run("return document.querySelector('sluice-line').shadowRoot?.textContent ?? ''")
        self.browser.open(site)
        self.browser.wait(lambda: "Join the line" in line(), "the way in")
        self.browser.run("document.querySelector('sluice-line').shadowRoot.querySelector('button').click()")
        self.browser.wait(lambda: "You are number 1 in line" in line(), "the place")
        self.browser.screenshot(self.output("53-embedded"))
        self.browser.reload()
        self.browser.wait(lambda: "You are number 1 in line" in line(), "the place after a reload")
        self.stack.act(self.event, "pause")
        self.browser.wait(lambda: "paused" in line() and not re.search("(?i)about|less than", line()), "no estimate while nobody is let in")
        self.stack.act(self.event, "resume")
        self.stack.complete(self.event, inside)
        self.browser.wait_text("Held: 1", "h1")
        own = f"return Object.entries(localStorage).find(([name]) => name.startsWith('sluice-line') && name.endsWith('.{self.event}'))[1]"
        self.stack.complete(self.event, self.browser.run(own))  # the seat goes back with the visit
        self.browser.reload()
        self.browser.wait(lambda: "has ended" in line(), "the end of the visit")
        loaded = self.browser.run("return performance.getEntriesByType('resource').map((entry) => entry.name)")
        self.assertEqual([name for name in loaded if "/stream" in name], [], "no stream for an ended ticket")
        self.no_complaints(["favicon"])
        self.stack.put_event(**{**SMALL, "id": self.event, "identity": "anonymous"})
        self.browser.run("localStorage.clear()")
        self.browser.reload()
        self.browser.wait(lambda: "Join the line" in line(), "the way in")
        self.browser.run("document.querySelector('sluice-line').shadowRoot.querySelector('button').click()")
        self.browser.wait(lambda: "no connection" in line(), "the node refuses a site that the file does not name")
        self.browser.complaints()
