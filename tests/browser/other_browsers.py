"""WebKit and Firefox, behind the interface of webdriver.Browser. What needs Chromium's DevTools protocol is not available."""
import glob
import json
import os
import re
import shutil
import socket
import subprocess
import time

import webdriver


def mini_browser():
    return next(iter(sorted(glob.glob("/usr/lib/*/webkit2gtk-4.*/MiniBrowser"), reverse=True)), None)


def stop(process):
    process.terminate()
    process.wait(20)


class WebKit(webdriver.Browser):
    @staticmethod
    def missing():
        return not (shutil.which("WebKitWebDriver") and shutil.which("Xvfb") and mini_browser()) and "install webkit2gtk-driver and xvfb"

    def __init__(self, port, profile, log):
        self.log = open(log, "wb")
        self.display = subprocess.Popen(["Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1280x1024x24"],
                                        stdout=subprocess.PIPE, stderr=self.log)
        environment = {**os.environ, "DISPLAY": ":" + self.display.stdout.readline().decode().strip(), "HOME": str(profile), "no_proxy": "*",
                       "WEBKIT_DISABLE_COMPOSITING_MODE": "1"}
        self.driver = subprocess.Popen(["WebKitWebDriver", f"--port={port}"], stdout=self.log, stderr=self.log, env=environment)
        self.base = f"http://127.0.0.1:{port}"
        self._await_driver()
        options = {"webkitgtk:browserOptions": {"binary": mini_browser(), "args": ["--automation"]}}
        self.session = "/session/" + self._call("POST", "/session", {"capabilities": {"alwaysMatch": options}})["sessionId"]

    def close(self):
        super().close()
        stop(self.display)
        self.display.stdout.close()


class Firefox(webdriver.Browser):
    """Debian has no geckodriver, so this translates WebDriver's requests to Firefox's own protocol, Marionette."""
    COMMANDS = {"/url": "Navigate", "/refresh": "Refresh", "/execute/sync": "ExecuteScript", "/elements": "FindElements",
                "/element/click": "ElementClick", "/element/clear": "ElementClear", "/element/value": "ElementSendKeys",
                "/screenshot": "TakeScreenshot"}

    @staticmethod
    def missing():
        return not shutil.which("firefox-esr") and "install firefox-esr"

    def __init__(self, port, profile, log):
        self.log = open(log, "wb")
        profile.mkdir()
        settings = {"marionette.port": port, "network.dns.disabled": True, "network.proxy.type": 0}  # it talks only to 127.0.0.1
        (profile / "user.js").write_text("".join(f'user_pref("{name}", {json.dumps(value)});\n' for name, value in settings.items()))
        self.driver = subprocess.Popen(["firefox-esr", "--headless", "--marionette", "--no-remote", "--profile", profile],
                                       stdout=self.log, stderr=self.log, env={**os.environ, "HOME": str(profile)})
        until = time.monotonic() + 120
        while True:
            try:
                self.socket = socket.create_connection(("127.0.0.1", port), timeout=120)
                break
            except OSError:
                if time.monotonic() > until or self.driver.poll() is not None:
                    stop(self.driver)
                    raise webdriver.DriverError(f"Firefox does not answer; see {log}") from None
                time.sleep(0.2)
        self.answers = self.socket.makefile("rb")
        self._receive()  # the greeting
        self._command("NewSession", {})

    def _receive(self):
        digits = b"".join(iter(lambda: self.answers.read(1) or b":", b":"))
        return json.loads(self.answers.read(int(digits)))

    def _command(self, name, parameters):
        message = json.dumps([0, 1, f"WebDriver:{name}", parameters]).encode()
        self.socket.sendall(b"%d:%s" % (len(message), message))
        _, _, error, result = self._receive()
        if error:
            raise webdriver.DriverError(f"{error['error']}: {error['message']}")
        return result.get("value", result) if isinstance(result, dict) else result

    def call(self, method, path, body=None):
        element = re.fullmatch(r"/element/([^/]+)(/\w+)", path)
        if element:
            return self._command(self.COMMANDS["/element" + element[2]], {**body, "id": element[1]})
        return self._command(self.COMMANDS[path], body or {})

    def close(self):
        self.answers.close()
        self.socket.close()
        stop(self.driver)
        self.log.close()
