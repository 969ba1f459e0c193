"""A payment provider within the test's own process, with the habits real ones have and the sandbox gives to single cards:
here any of them can strike any call at any time."""
import json
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

STEPS = {"authorise": ("NONE", "AUTHORISED"), "capture": ("AUTHORISED", "CAPTURED"), "void": ("AUTHORISED", "VOIDED"),
         "refund": ("CAPTURED", "REFUNDED")}


class MoodyProvider:
    """`moods` maps (last four digits of the card, step) to what happens once, when that step first takes effect:
    "lost" the answer never comes, "proxy" something else answers everybody with HTML for a while, "away" nobody does;
    `thinks` maps digits to the seconds a bank needs; `declines` holds digits that are declined; a key is forgotten at once."""

    def __init__(self, spell=4):
        self.spell = spell
        self.moods, self.thinks, self.declines = {}, {}, set()
        self.payments, self.lock = {}, threading.Lock()
        self.away_until = self.proxy_until = 0.0
        provider = self

        class Desk(BaseHTTPRequestHandler):
            def log_message(self, *_):
                pass

            def do_GET(self):
                provider.serve(self, None)

            def do_POST(self):
                wish = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                provider.serve(self, wish)

        class Server(ThreadingHTTPServer):
            daemon_threads = True
            request_queue_size = 100

            def handle_error(self, *_):
                pass  # callers who left

        self.server = Server(("127.0.0.1", 0), Desk)
        self.port = self.server.server_address[1]
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def stop(self):
        self.server.shutdown()
        self.server.server_close()

    def state(self, reference):
        with self.lock:
            return self.payments.get(reference, {"state": "NONE"})["state"]

    def go_away(self, seconds):
        self.away_until = time.monotonic() + seconds

    def serve(self, call, wish):
        """HTTP/1.0 throughout: no length, the connection's end is the answer's."""
        if self._in_a_spell(call):
            return
        reference, _, verb = call.path.removeprefix("/v1/payments/").partition("/")
        if wish is None:
            state = self.state(reference)
            return self._say(call, 404 if state == "NONE" else 200, {"state": state})
        with self.lock:
            payment = self.payments.setdefault(reference, {"state": "NONE", "card": wish.get("card", "")[-4:]})
        needed, given = STEPS[verb]
        if verb == "authorise":
            time.sleep(self.thinks.get(payment["card"], 0))
        with self.lock:
            fits = payment["state"] == needed
            if fits:
                payment["state"] = "DECLINED" if verb == "authorise" and payment["card"] in self.declines else given
            state = payment["state"]
            mood = self.moods.pop((payment["card"], verb), None) if fits else None
        if mood:
            until = time.monotonic() + self.spell
            self.proxy_until = until if mood == "proxy" else self.proxy_until
            self.away_until = until if mood == "away" else self.away_until
            return
        status = 402 if state == "DECLINED" else 200 if fits else 409
        self._say(call, status, {"state": state, "code": "DONE" if fits else "ALREADY_" + state})

    def _in_a_spell(self, call):
        if time.monotonic() < self.away_until:
            return True  # closed without a word
        if time.monotonic() < self.proxy_until:
            call.send_response(404)
            call.send_header("Content-Type", "text/html")
            call.end_headers()
            call.wfile.write(b"<html>Not Found</html>")
            return True
        return False

    @staticmethod
    def _say(call, status, body):
        call.send_response(status)
        call.send_header("Content-Type", "application/json")
        call.end_headers()
        call.wfile.write(json.dumps(body).encode())
