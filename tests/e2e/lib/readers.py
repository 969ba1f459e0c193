"""Whoever is at the other end of the feed: a reader, a member of a consumer, a receiver of webhooks, a mail server."""
import base64
import email
import email.policy
import json
import socketserver
import subprocess
import threading
import time
import urllib.parse

from harness import PROGRAMS, REPOSITORY, Client, free_port, wait_for

SECRET = "whsec_" + base64.b64encode(bytes(range(200, 232))).decode()


def ask(node, path="/api/v1/feed", **query):
    return node.client(node.key).get(path + "?" + urllib.parse.urlencode(query))


def act_when_led(node, event, action):
    """The report of a check that the event's leader makes. While the leader changes, the answer is 503."""
    path = f"/admin/v1/events/{event}/actions/{action}"
    answer = wait_for(lambda: (a := node.client(node.key).post(path, {})).status != 503 and a, 20, f"an answer to {action}", 0.2)
    assert answer.status == 200, answer
    return answer.json


def lines(answer):
    assert answer.status == 200, answer
    return [json.loads(line) for line in answer.body.splitlines()]


def facts(node, **query):
    """All there are."""
    found = []
    for _ in range(1_000):
        answer = ask(node, **query)
        found += lines(answer)
        query["after"] = answer.headers["Feed-Offset"]
        if answer.headers["Feed-More"] == "false" and "Feed-Missing" not in answer.headers:
            return found
        time.sleep(0.02 if "Feed-Missing" in answer.headers else 0)
    raise AssertionError("the feed has no end")


def ids(found):
    return [fact["id"] for fact in found]


def letters(node, **query):
    return ask(node, "/admin/v1/deadletters", **query).json["letters"]


def warnings(node):
    answer = node.client().get("/readyz")
    assert answer.status == 200, answer
    return "\n".join(answer.json["warnings"])


def metrics(node):
    return node.client().get("/metrics").body.decode()


class Member:
    def __init__(self, node, consumer, name):
        self.node = node
        self.path = f"/api/v1/consumers/{consumer}/members/{name}"
        self.join()

    def join(self):
        told = self.node.client(self.node.key).request("PUT", self.path).json
        self.generation, self.offset = told["generation"], told["offset"]

    def try_read(self):
        return ask(self.node, self.path + "/feed", generation=self.generation, after=self.offset)

    def read(self):
        answer = self.try_read()
        self.offset = answer.headers["Feed-Offset"]
        return lines(answer)

    def try_commit(self, **more):
        return self.node.client(self.node.key).post(self.path + "/commit", {"generation": self.generation, "offset": self.offset, **more})

    def commit(self, **more):
        return wait_for(lambda: (a := self.try_commit(**more)).status != 429 and a, 10, "a commit is taken", 0.2)


class Receiver:
    """outside/receiver.mjs; tools/check installs its library."""

    def __init__(self):
        self.port = free_port()
        self.process = subprocess.Popen(["node", REPOSITORY / "tests/e2e/outside/receiver.mjs", PROGRAMS.parent / "outside", str(self.port), SECRET])
        wait_for(self.listens, 30, "the receiver listens")

    def listens(self):
        assert self.process.poll() is None, "the receiver ended"
        try:
            return self.came("") == []
        except OSError:
            return False

    def hook(self, node, name, **more):
        return node.admin("POST", "/webhooks", {"name": name, "url": f"http://127.0.0.1:{self.port}/{name}", "secret": SECRET, **more})

    def answers(self, name, status):
        Client(self.port).request("PUT", "/" + name, status)

    def came(self, name):
        return Client(self.port).get("/" + name).json

    def taken(self, name):
        return [one["fact"] for one in self.came(name) if one["status"] == 204]

    def await_taken(self, name, count):
        return wait_for(lambda: len(got := self.taken(name)) >= count and got, 40, lambda: f"{count} facts; came: {self.came(name)}", 0.1)

    def end(self):
        self.process.kill()
        self.process.wait()


class MailSink(socketserver.ThreadingTCPServer):
    """Takes mail for anybody but nobody@ and afar@. It offers a login, and TLS if it has a context: at once, or after STARTTLS."""

    daemon_threads = True

    class Talk(socketserver.StreamRequestHandler):
        def encrypt(self):
            self.request = self.server.tls.wrap_socket(self.request, server_side=True)
            self.setup()

        def finish(self):
            super().finish()
            self.request.close()

        def handle(self):
            if self.server.url.startswith("smtps"):
                self.encrypt()
            self.wfile.write(b"220 sink\r\n")
            while line := self.rfile.readline():
                self.server.heard.append(line)
                if line.startswith(b"STARTTLS"):
                    self.wfile.write(b"220 go on\r\n")
                    self.encrypt()
                    continue
                if line.startswith(b"AUTH"):
                    self.wfile.write(b"334 \r\n")
                    self.server.heard.append(base64.b64decode(self.rfile.readline()))
                    self.wfile.write(b"235 welcome\r\n")
                    continue
                if line.startswith(b"DATA"):
                    self.wfile.write(b"354 go on\r\n")
                    text = b"".join(iter(lambda: self.rfile.readline() or b".\r\n", b".\r\n"))
                    self.server.mail.append(email.message_from_bytes(text, policy=email.policy.default))
                offer = b"250-sink\r\n250-AUTH PLAIN\r\n" + b"250-STARTTLS\r\n" * bool(self.server.tls) if line.startswith(b"EHLO") else b""
                refusal = b"550 5.1.1 no such user\r\n" * (b"<nobody@" in line) + b"550 5.7.1 no relay\r\n" * (b"<afar@" in line)
                self.wfile.write(refusal or offer + b"250 ok\r\n")

    def __init__(self, tls=None, scheme="smtp"):
        super().__init__(("127.0.0.1", 0), self.Talk)
        self.mail, self.heard, self.tls = [], [], tls
        self.url = f"{scheme}://127.0.0.1:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def end(self):
        self.shutdown()
        self.server_close()
