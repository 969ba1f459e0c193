"""What the tests of the console share: one node, one browser, a key for each role, and the checks of every view."""
import unittest

import page_case
import webdriver
from page_case import AT_REST, OUTPUT, World
from programs import PROGRAMS

AXE = PROGRAMS.parent / "outside" / "node_modules" / "axe-core" / "axe.min.js"
VIOLATIONS = """return axe.run({resultTypes: ['violations']}).then((result) =>
  result.violations.flatMap((v) => v.nodes.map((n) => `${v.id}: ${n.html.slice(0, 200)}: ${n.failureSummary}`)))"""
KEEP_DOWNLOADS = "const real = URL.createObjectURL; URL.createObjectURL = (blob) => real(window.saved = blob);"
TOP = "dialog[open]:last-of-type"  # a preview lies above the dialog that it came from
DESKTOP, PHONE = (1280, 900), (375, 740, True)


class ConsoleTest(unittest.TestCase):
    maxDiff = None
    keys: dict = {}

    def setUp(self):
        World.begin()
        self.stack, self.browser = World.stack, World.browser
        self.url = self.stack.url
        self.browser.size(*DESKTOP)
        self.browser.dark(False)
        self.browser.complaints()

    def tearDown(self):
        said = [entry["message"] for entry in self.browser.complaints() if entry["level"] == "SEVERE"]
        self.browser.open("about:blank")
        self.assertEqual([message for message in said if "Failed to load resource" not in message], [])

    def key(self, role):
        """A key named after its role; the admin's is the cluster's first."""
        if role not in self.keys:
            self.keys[role] = self.stack.key if role == "admin" else self.stack.admin("POST", "/keys", {"name": role, "role": role})["key"]
        return self.keys[role]

    def open_signed_out(self, path, language="en"):
        self.browser.open(self.url + "/healthz")
        self.browser.run("localStorage.clear(); localStorage.setItem('sluice.language', JSON.stringify(arguments[0]))", language)
        self.browser.open(f"{self.url}/admin#{path}")

    def enter_key(self, key):
        self.browser.type("input[name=key]", key)
        self.browser.keys("enter")

    def open(self, path, role="operator", language="en"):
        self.open_signed_out(path, language)
        self.enter_key(self.key(role))
        self.browser.find(".view:not(:empty)")

    def confirm(self):
        self.browser.click(f"{TOP} button[type=submit]")
        self.browser.wait(lambda: not self.browser.all("dialog form"), "the dialog to close")

    def buttons(self, css="main"):
        return self.browser.run("return [...document.querySelectorAll(arguments[0] + ' button')].map((b) => b.textContent)", css)

    def look(self, name):
        """Checks what is shown with axe-core, on a phone and a desktop, and keeps a picture of each."""
        if not self.browser.run("return Boolean(window.axe)"):
            self.browser.run(AXE.read_text())
        for size, suffix in ((PHONE, "-phone"), (DESKTOP, "")):
            self.browser.size(*size)
            self.browser.wait(lambda: self.browser.run(AT_REST), f"{name} to stand still")
            self.browser.screenshot(OUTPUT / f"console-{name}{suffix}.png", whole=not self.browser.all("dialog"))
            self.assertEqual(self.browser.run(VIOLATIONS), [], name + suffix)
            self.assertLessEqual(self.browser.run("return document.documentElement.scrollWidth"), size[0], f"{name} is wider than the screen")
        loaded = self.browser.run("return performance.getEntriesByType('resource').map((e) => e.name)")
        self.assertEqual([url for url in loaded if not url.startswith(self.url + "/")], [], f"loads of {name}")


def main():
    page_case.main(webdriver.missing() or ("" if AXE.exists() else "axe-core is not installed; tools/check installs it"))
