"""Two OpenID Connect providers that others wrote, and a person who signs in without a browser."""
import http.cookiejar
import json
import pathlib
import re
import shutil
import urllib.error
import urllib.parse
import urllib.request

from programs import PROGRAMS, REPOSITORY, Program, free_port, wait_for
from web import Answer

SECRET = "client-secret-of-the-test"
MODULES = PROGRAMS.parent / "outside"


def missing():
    return "" if (MODULES / "node_modules" / "oidc-provider").exists() else "oidc-provider is not installed; tools/check installs it"


class IdentityProvider(Program):
    """At `localhost`, which is another site than the nodes' 127.0.0.1. `kind` is "node" or "django"."""

    def __init__(self, folder, kind):
        program = pathlib.Path(shutil.which("node") if kind == "node" else "/usr/bin/python3")
        super().__init__(program.name, folder / f"{kind}-provider.log")
        self.build, self.kind, self.port = program.parent, kind, free_port()
        self.issuer = f"http://localhost:{self.port}" + ("/o" if kind == "django" else "")
        self.secret_file = folder / "login.secret"
        self.secret_file.touch(0o600)
        self.secret_file.write_text(SECRET + "\n")
        self.script = ("outside/oidc_provider.mjs", MODULES) if kind == "node" else ("lib/django_provider.py", folder)

    def flags(self):
        """For a node. The login has the name of the kind."""
        return "--login", f"{self.kind},issuer={self.issuer},client-id=sluice,client-secret-file={self.secret_file},label=Campus"

    def start(self, public_url):
        uris = [f"{public_url}/{part}/v1/logins/{self.kind}/callback" for part in ("api", "admin")]
        self.launch(REPOSITORY / "tests/e2e" / self.script[0], self.script[1], self.port, SECRET, *uris)
        wait_for(self._answers, 60, self.log_text)
        return self

    def _answers(self):
        assert self.running, self.log_text()
        try:
            return Person("").fetch(self.issuer + "/.well-known/openid-configuration").status == 200
        except OSError:
            return False


class Person:
    """A browser's cookies. `landed` is the URL after the latest redirects."""

    def __init__(self, site):
        self.site, self.landed, self.headers = site, "", {}
        self.cookies = http.cookiejar.CookieJar()
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor(self.cookies))

    def fetch(self, url, data=None, method=None, headers=None):
        try:
            response = self.opener.open(urllib.request.Request(url, data, headers or {}, method=method), timeout=30)
        except urllib.error.HTTPError as refusal:
            response = refusal
        with response:
            self.landed = response.url
            return Answer(response.status, response.headers, response.read())

    def call(self, method, path, body=None, site=None):
        data = None if body is None else json.dumps(body).encode()
        return self.fetch((site or self.site) + path, data, method, {"Content-Type": "application/json"} | self.headers if data else self.headers)

    def sign_in(self, login, name, part="api"):
        """Returns what follows the # of the page where it ends."""
        self.fetch(f"{self.site}/{part}/v1/logins/{login}/start?to=/my")
        if "//localhost" in self.landed:
            page = self.fetch(self.landed, urllib.parse.urlencode({"username": name}).encode()).body.decode()
            if "//localhost" in self.landed:  # a form that submits itself ends the previous person's session
                fields = dict(re.findall(r'name="(\w+)" value="([^"]*)"', page))
                self.fetch(re.search(r'action="([^"]+)"', page)[1], urllib.parse.urlencode(fields).encode())
        ended = self.landed.partition("#")[2]
        if ended.startswith("/signed-in/") and part == "api":
            self.headers = {"X-CSRF-Token": self.call("GET", "/api/v1/me").json["id"]}
        elif ended.startswith("/signed-in/"):
            self.headers = {"X-CSRF-Token": "login"}
            self.headers = {"X-CSRF-Token": self.call("POST", "/admin/v1/session").json["csrfToken"]}
        return ended

    def holdings(self, *tokens, site=None):
        """By event."""
        answer = self.call("POST", "/api/v1/me/bookings", {"tokens": list(tokens)}, site)
        assert answer.status == 200, answer
        return {own["event"]["id"]: own for own in answer.json["events"]}
