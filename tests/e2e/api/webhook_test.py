"""Webhooks against the reference library of Standard Webhooks, and notices against a mail server."""
import base64
import contextlib
import http.server
import os
import re
import select
import socket
import socketserver
import ssl
import subprocess
import threading

from harness import Case, Customer, definition, main, wait_for
from readers import SECRET, MailSink, Receiver, facts, ids, letters, warnings


class Proxy(socketserver.ThreadingTCPServer):
    """Opens tunnels to one port on this machine, whatever the target. `heads` has the requests for them."""

    daemon_threads = True

    class Tunnel(socketserver.StreamRequestHandler):
        def handle(self):
            self.server.heads.append(b"".join(iter(lambda: self.rfile.readline() or b"\r\n", b"\r\n")).decode())
            with socket.create_connection(("127.0.0.1", self.server.to_port)) as target, contextlib.suppress(ConnectionError):
                self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
                other = {self.request: target, target: self.request}
                while data := (source := select.select(list(other), [], [])[0][0]).recv(65536):
                    other[source].sendall(data)

    def __init__(self, to_port):
        super().__init__(("127.0.0.1", 0), self.Tunnel)
        self.heads, self.to_port = [], to_port
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def end(self):
        self.shutdown()
        self.server_close()


class Webhooks(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.node = cls.make_node("--webhook-allow", "127.0.0.1", provider=cls.make_provider().start()).start()
        cls.receiver, cls.sink = Receiver(), MailSink()
        cls.programs += [cls.receiver, cls.sink]

    def joins(self, name, status, people, **terms):
        """An event and a webhook of that name, whose receiver answers so; the ids of the joins."""
        self.node.put_event(definition(name))
        self.receiver.answers(name, status)
        self.receiver.hook(self.node, name, events=[name], types=["ticket.joined"], **terms)
        for n in range(people):
            Customer(self.node, name, f"손님{n}").join()
        return ids(facts(self.node, event=name, type="ticket.joined"))

    def await_state(self, name, state):
        wait_for(lambda: any((h["name"], h["state"]) == (name, state) for h in self.node.admin("GET", "/webhooks")["webhooks"]), 30, state, 0.1)

    def first_reason(self, name):
        return wait_for(lambda: letters(self.node, consumer=name), 30, "a letter", 0.1)[0]["reason"]

    def test_signed_in_order_and_again_by_command(self):
        sent = self.joins("plain", 204, 20)
        self.receiver.await_taken("plain", 20)
        self.assertEqual(self.node.ctl("webhook", "rewind", "plain", "--from", "start").returncode, 0)
        self.assertEqual(ids(self.receiver.await_taken("plain", 40)), sent * 2)
        self.assertEqual(ids(self.receiver.came("plain")), sent * 2)
        self.assertNotIn(SECRET[6:20], str([self.node.admin("GET", "/webhooks"), facts(self.node)]))

    def test_a_wrong_secret_is_noticed_and_can_be_mended(self):
        sent = self.joins("forged", 204, 1, secret=None)
        self.assertEqual(self.first_reason("forged"), "answered 401")
        file = self.folder / "secret.txt"
        file.write_bytes(b"\xef\xbb\xbf" + SECRET.encode() + b"\r\n")
        self.assertEqual(self.node.ctl("webhook", "set", "forged", "--secret-file", str(file)).returncode, 0)
        self.assertEqual(ids(self.receiver.await_taken("forged", 1)), sent)

    def test_a_replaced_secret_signs_for_as_long_as_it_overlaps(self):
        self.joins("rotated", 204, 0)
        self.assertIn("whsec_", self.node.ctl("webhook", "set", "rotated", "--new-secret", "--overlap", "1h").stdout)
        Customer(self.node, "rotated").join()
        self.receiver.await_taken("rotated", 1)
        self.node.admin("PATCH", "/webhooks/rotated", {"overlapSeconds": 60}, expect=(422,))
        self.node.admin("PATCH", "/webhooks/rotated", {"newSecret": True})
        Customer(self.node, "rotated").join()
        self.assertEqual(self.first_reason("rotated"), "answered 401")

    def test_notices_that_cannot_be_sent_are_listed(self):
        self.node.put_event(definition("late", notices="en", admission={"mode": "always"}))
        self.receiver.hook(self.node, "late", events=["late"], types=["notice"])
        self.node.ctl("webhook", "pause", "late")
        Customer(self.node, "late", "ann").enter().buy("A-1-1")
        self.node.admin("DELETE", "/events/late?force=true")
        wait_for(lambda: self.node.client().get("/api/v1/events/late").status == 404, 10, "the event is gone")
        self.node.ctl("webhook", "resume", "late")
        self.assertIn("the event was deleted", self.first_reason("late"))
        self.assertRegex(self.node.ctl("webhook", "skipped", "late").stdout, "ticket.called.*the turn ended")
        self.assertEqual(self.receiver.came("late"), [])

    def test_mail_goes_through_the_proxy_and_the_guard_stays(self):
        sink = MailSink()
        proxy = Proxy(sink.server_address[1])
        self.programs += [sink, proxy]
        (self.folder / "proxy-login").write_text("shop:p%40ss\n")
        node = self.make_node("--webhook-allow", "127.0.0.1,localhost", "--webhook-direct", "localhost",
                              "--outbound-proxy", f"http://127.0.0.1:{proxy.server_address[1]}",
                              "--outbound-proxy-login-file", str(self.folder / "proxy-login"), name="proxied").start()
        node.put_event(definition("show", notices="en", identity="keyed", admission={"mode": "always"}))
        name = '봄밤 "Live" 예매처'
        self.assertEqual(node.ctl("webhook", "add", "mail", sink.url, "--sender", "a@shop.example", "--sender-name", name).returncode, 0)
        node.admin("POST", "/webhooks", {"name": "inside", "url": sink.url.replace("127.0.0.1", "shop.localhost"), "sender": "a@shop.example"})
        self.receiver.hook(node, "direct", types=["notice"], url=f"http://localhost:{self.receiver.port}/direct")
        node.client(node.key).post("/api/v1/events/show/queue", {"userId": "ann@shop.example"})
        self.receiver.await_taken("direct", 1)
        wait_for(lambda: sink.mail and letters(node), 30, "both were tried", 0.1)
        self.assertEqual([(a.display_name, a.addr_spec) for a in sink.mail[0]["From"].addresses], [(name, "a@shop.example")])
        self.assertIn("--webhook-allow shop.localhost", letters(node, consumer="inside")[0]["reason"])
        self.assertEqual([head.split()[:2] for head in proxy.heads], [["CONNECT", sink.url.removeprefix("smtp://")]])
        self.assertIn(base64.b64encode(b"shop:p%40ss").decode(), proxy.heads[0])

    def test_a_receiver_that_was_away_gets_everything_by_itself(self):
        sent = self.joins("away", 503, 30)
        self.await_state("away", "FAILING")
        self.assertLess(len(self.receiver.came("away")), 15)
        self.receiver.answers("away", 204)
        self.assertCountEqual(ids(self.receiver.await_taken("away", 30)), sent)
        wait_for(lambda: not letters(self.node, consumer="away"), 10, "no letter is left")

    def test_steady_failure_pauses_it_and_nothing_is_lost(self):
        sent = self.joins("broken", 302, 6, retrySeconds=2)
        self.await_state("broken", "PAUSED")
        self.assertIn("DEAD", self.node.ctl("deadletter", "list", "--webhook", "broken").stdout)
        self.assertEqual(self.receiver.came("elsewhere"), [])
        wait_for(lambda: "webhook broken is PAUSED" in warnings(self.node), 10, "a warning", 0.2)
        self.receiver.answers("broken", 204)
        self.node.ctl("webhook", "resume", "broken")
        self.node.ctl("deadletter", "retry", "--event", "broken")
        self.assertCountEqual(ids(self.receiver.await_taken("broken", 6)), sent)

    def test_410_switches_it_off(self):
        self.joins("gone", 410, 5)
        self.await_state("gone", "OFF")
        self.assertEqual(len(self.receiver.came("gone")), 1)

    def test_this_machine_is_called_only_by_the_name_that_is_allowed(self):
        port = self.receiver.port
        for url in (f"http://localhost:{port}/", f"http://[::ffff:127.0.0.1]:{port}/", f"ftp://127.0.0.1:{port}/", f"http://a:b@127.0.0.1:{port}/"):
            self.node.admin("POST", "/webhooks", {"name": "no", "url": url}, expect=(422,))
        self.joins("inside", 204, 1, url=f"http://shop.localhost:{port}/inside")  # libcurl resolves it to loopback by itself
        self.assertIn("--webhook-allow shop.localhost", self.first_reason("inside"))
        self.assertEqual(self.receiver.came("inside"), [])

    def test_customers_are_told_by_mail_and_by_webhook(self):
        name = "봄밤의 아주 길고 긴 이름을 가진 음악회 <Live>"
        self.node.put_event(definition("told", name=name, notices="ko+en", identity="keyed", admission={"mode": "always"}))
        self.node.put_event(definition("unproven", notices="en"))
        self.receiver.hook(self.node, "notices", types=["notice"], events=["told"])
        self.assertEqual(self.node.ctl("webhook", "add", "mail", self.sink.url, "--sender", "tickets@shop.example").returncode, 0)
        self.node.admin("POST", "/webhooks", {"name": "login", "url": self.sink.url, "sender": "a@shop.example", "secret": "a:b"})
        Customer(self.node, "unproven", "stranger@shop.example").enter().buy("A-1-1")
        for user in ("nobody@shop.example", "no-address", "앤@shop.example", "afar@shop.example", "ann@shop.example"):
            ann = Customer(self.node, "told", user)
            ann.http.token = self.node.key
            ann.enter()
        wait_for(lambda: self.sink.mail, 30, "the turn's mail, which is urgent and so has no order")
        hold = ann.hold("A-1-7")
        ann.await_state(ann.pay(hold, "4000000000009995"), "FAILED")
        booking = ann.await_state(ann.pay(hold), "CONFIRMED")["reservationId"]
        ann.http.delete(f"/api/v1/reservations/{booking}", ann.token)
        posted = [f for f in self.receiver.await_taken("notices", 8) if f["notice"]["userId"] == ann.user]
        self.assertEqual([f["type"] for f in posted], ["ticket.called", "reservation.failed", "reservation.confirmed", "reservation.refunded"])
        wait_for(lambda: len(self.sink.mail) >= 4, 30, "four mails")
        self.assertEqual([(m["To"], m["Subject"], m.get_content().replace("\r\n", "\n")) for m in self.sink.mail],
                         [("ann@shop.example", "[TEST] " + f["notice"]["subject"], f["notice"]["text"]) for f in posted])
        for part in (name, "1열 7번", "row 1, seat 7", "€50.00", ann.reservation(booking)["bookingNumber"]):
            self.assertIn(part, self.sink.mail[2].get_content())
        refusals = "DEAD.*no such user.*DEAD.*ASCII.*RETRYING.*no relay"
        wait_for(lambda: re.search(refusals, str([(x["state"], x["reason"]) for x in letters(self.node, consumer="mail")])), 30, refusals, 0.1)
        self.assertIn("STARTTLS", self.first_reason("login"))
        self.assertFalse([line for line in self.sink.heard if line.startswith(b"AUTH")])

    def test_tls_to_receivers_and_mail_servers(self):
        certificate, key = self.folder / "receiver.crt", self.folder / "receiver.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", key, "-out", certificate, "-subj", "/CN=receiver",
                        "-addext", "subjectAltName=IP:127.0.0.1"], check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        posted = []

        class Takes(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                self.rfile.read(int(self.headers["Content-Length"]))
                posted.append(self.path)
                self.wfile.write(b"HTTP/1.0 204 Taken\r\n\r\n")
        site = http.server.HTTPServer(("127.0.0.1", 0), Takes)
        site.socket = tls.wrap_socket(site.socket, server_side=True)
        threading.Thread(target=site.serve_forever, daemon=True).start()
        self.addCleanup(site.server_close)
        self.addCleanup(site.shutdown)
        self.joins("stranger", 204, 1, url=f"https://127.0.0.1:{site.server_port}/stranger")
        self.assertIn("certificate", self.first_reason("stranger"))

        node = self.make_node("--webhook-allow", "127.0.0.1,localhost", name="trusting").start(env={**os.environ, "SSL_CERT_FILE": certificate})
        node.put_event(definition("show", notices="en", identity="keyed", admission={"mode": "always"}))
        for name, host in (("right", "127.0.0.1"), ("misnamed", "localhost")):
            node.admin("POST", "/webhooks", {"name": name, "url": f"https://{host}:{site.server_port}/{name}", "types": ["notice"]})
        sinks = [MailSink(tls), MailSink(tls, "smtps")]
        self.programs += sinks
        for n, sink in enumerate(sinks):
            node.admin("POST", "/webhooks", {"name": f"mail{n}", "url": sink.url, "sender": "a@shop.example", "secret": "shop:pass:word"})
        node.client(node.key).post("/api/v1/events/show/queue", {"userId": "ann@shop.example"})
        wait_for(lambda: posted and all(sink.mail for sink in sinks) and letters(node), 30, "all were tried", 0.1)
        self.assertEqual((posted, len(letters(node, consumer="misnamed"))), (["/right"], 1))
        self.assertLess(sinks[0].heard.index(b"STARTTLS\r\n"), sinks[0].heard.index(b"\0shop\0pass:word"))


if __name__ == "__main__":
    main()
