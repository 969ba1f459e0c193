"""The commands of the README and of docs/, run as a newcomer would: in order, in one shell, beside tools/run.

Every fenced ```sh block of these pages is run. A comment right before a block steers it: `<!-- test: skip REASON -->`, or
`<!-- test: expects TEXT -->` for text its output must hold. Port 8080 and the folder var/ are replaced by those of this test's own node,
ports 3000 and 8000 by free ones.
"""
import os
import pathlib
import re
import shutil
import signal
import subprocess
import tempfile
import types
import unittest

from harness import OUTPUT, PROGRAMS, REPOSITORY, Client, Customer, free_port, main, wait_for
from hosted_provider import HostedProvider

PAGES = ["README.md", "docs/tutorials/first-sale.md", "docs/how-to/sell/events.md", "docs/how-to/integrate/gate.md",
         "docs/how-to/integrate/rate-limits.md", "docs/reference/feed.md", "docs/how-to/operate/checks.md",
         "docs/tutorials/theatre.md", "docs/tutorials/university.md", "docs/tutorials/flash-sale.md"]
SAMPLE = """\
# Title
Some words.
```sh
curl http://127.0.0.1:8080/x
```
<!-- test: expects two words -->
```sh
echo two \\
  words
```
<!-- test: skip it takes too long -->
```sh
sleep 1000
```
```json
{"not": "a command"}
```
## Elsewhere
```sh
cat var/admin.key
```
"""


class Block:
    def __init__(self, page, line, text, expects, skipped):
        self.page = page
        self.line = line
        self.text = text
        self.expects = expects
        self.skipped = skipped


def blocks_of(text, page=""):
    blocks, fence, expects, skipped = [], None, None, None
    for number, line in enumerate(text.splitlines(), 1):
        if fence is not None:
            if line.startswith("```"):
                language, start, lines = fence
                if language == "sh":
                    blocks.append(Block(page, start, "\n".join(lines), expects, skipped))
                fence, expects, skipped = None, None, None
            else:
                fence[2].append(line)
            continue
        if line.startswith("```"):
            fence = (line[3:].strip(), number + 1, [])
        elif comment := re.fullmatch(r"<!-- (.*) -->", line.strip()):
            said = comment.group(1)
            if said.startswith("test: expects "):
                expects = said.removeprefix("test: expects ")
            elif said.startswith("test: skip"):
                skipped = said.removeprefix("test: skip").strip() or "no reason given"
        elif line.strip():
            expects, skipped = None, None
    return blocks


def here(text, port, data, site=3000, gate=8000):
    """The same commands for other ports, another data folder and another place of the programs."""
    text = text.replace("127.0.0.1:8080", f"127.0.0.1:{port}").replace("localhost:8080", f"localhost:{port}")
    text = re.sub(r"(127\.0\.0\.1:|http\.server )(3000|8000)\b", lambda m: m[1] + str(site if m[2] == "3000" else gate), text)
    text = text.replace("--role gate", f"--role gate --nodes 127.0.0.1:{port}")
    text = re.sub(r"(?<![\w./-])var/", f"{data}/", text)
    return text.replace("build/bin/", f"{PROGRAMS}/")


class Reading(unittest.TestCase):
    def test_blocks_are_found_with_what_is_said_of_them(self):
        blocks = blocks_of(SAMPLE)
        self.assertEqual([b.text for b in blocks],
                         ["curl http://127.0.0.1:8080/x", "echo two \\\n  words", "sleep 1000", "cat var/admin.key"])
        self.assertEqual([b.expects for b in blocks], [None, "two words", None, None])
        self.assertEqual([b.skipped for b in blocks], [None, None, "it takes too long", None])
        self.assertEqual(blocks[0].line, 4)
        self.assertEqual(here("curl http://127.0.0.1:8080/x var/admin.key /var/log", 99, "/d"),
                         "curl http://127.0.0.1:99/x /d/admin.key /var/log")


class Readme(unittest.TestCase):
    """One node from tools/run, one shell."""

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-readme-"))
        cls.port = free_port(beside=[10])
        cls.data = cls.folder / "data"
        cls.log = cls.folder / "run.log"
        with open(cls.log, "wb") as log:
            # It ends with this test, however that ends.
            cls.running = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", REPOSITORY / "tools/run", "--port", str(cls.port),
                                            "--data", str(cls.data)], stdout=log, stderr=log, stdin=subprocess.DEVNULL)
        try:
            wait_for(lambda: "Ctrl-C stops all of it." in cls.log.read_text() or cls.running.poll() is not None, 300, "tools/run is up")
            if cls.running.poll() is not None:
                raise AssertionError(cls.log.read_text())
        except AssertionError:
            cls.keep()
            raise

    @classmethod
    def keep(cls):
        if cls.running.poll() is None:
            cls.running.send_signal(signal.SIGTERM)
            cls.running.wait(30)
        kept = OUTPUT / "Readme"
        shutil.rmtree(kept, ignore_errors=True)
        kept.mkdir(parents=True)
        for file in [*cls.folder.glob("*.log"), *cls.data.glob("*.log")]:
            shutil.copy(file, kept)
        shutil.rmtree(cls.folder, ignore_errors=True)

    @classmethod
    def tearDownClass(cls):
        cls.keep()

    def test_1_the_commands_work(self):
        blocks = []
        for page in PAGES:
            found = [b for b in blocks_of((REPOSITORY / page).read_text(), page) if not b.skipped]
            self.assertTrue(found, f"{page} has no commands")
            blocks += found
        mark = "--- end of block"
        ports = free_port(beside=[10]), free_port(beside=[10])
        script = "failed=0; trap 'failed=$?' ERR; trap 'kill $(jobs -p)' EXIT\n" + "".join(
            f"{here(b.text, self.port, self.data, *ports)}\necho; echo '{mark}' $failed; failed=0\n" for b in blocks)
        environment = {**os.environ, "SLUICE_URL": f"http://127.0.0.1:{self.port}",
                       "SLUICE_ADMIN_KEY_FILE": str(self.data / "admin.key")}
        environment.pop("SLUICE_ADMIN_KEY", None)
        done = subprocess.run(["bash", "-c", script], cwd=REPOSITORY, env=environment, capture_output=True, text=True,
                              timeout=300, stdin=subprocess.DEVNULL)
        (self.folder / "commands.log").write_text(done.stdout + done.stderr)
        outputs = re.split(rf"^{mark} (\d+)$", done.stdout, flags=re.MULTILINE)
        for block, output, status in zip(blocks, outputs[::2], outputs[1::2]):
            with self.subTest(page=block.page, line=block.line):
                where = f"{block.page}:{block.line}\n{block.text}\n{output}{done.stderr}"
                self.assertEqual(status, "0", where)
                self.assertNotIn("application/problem+json", output, where)
                self.assertNotRegex(output, r'"status":[45]\d\d', where)
                if block.expects:
                    self.assertIn(block.expects, output, where)
        self.assertEqual(len(outputs) // 2, len(blocks), "the shell ended early: " + done.stderr)

    def test_2_a_demo_event_pays_by_redirect(self):
        buyer = Customer(types.SimpleNamespace(client=lambda: Client(self.port)), "festival").enter()
        reservation = buyer.try_pay(buyer.hold("T-1-1"), {"method": "redirect"}).json["reservationId"]
        provider = HostedProvider(self.folder, self.port + 10)  # the one that tools/run started
        provider.pay(wait_for(lambda: buyer.reservation(reservation).get("redirectUrl"), what="there is a link"))
        buyer.await_state(reservation, "CONFIRMED")
        self.assertEqual(provider.money(reservation)["net"], 9500)

    def test_2_a_second_one_is_told_what_is_taken(self):
        def refused(*arguments):
            done = subprocess.run([REPOSITORY / "tools/run", *arguments], capture_output=True, text=True, timeout=60)
            self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
            return done.stderr
        self.assertIn("another process listens", refused("--port", str(self.port), "--data", str(self.folder / "other")))
        self.assertIn("another node uses the data folder", refused("--port", str(free_port(beside=[10])), "--data", str(self.data)))

    def test_3_a_signal_stops_all_of_it(self):
        children = subprocess.run(["ps", "-o", "pid=,comm=", "--ppid", str(self.running.pid)], capture_output=True, text=True).stdout
        self.assertIn("sluiced", children)
        self.running.send_signal(signal.SIGTERM)
        self.assertEqual(self.running.wait(30), 0)
        for line in children.splitlines():
            self.assertFalse(pathlib.Path("/proc", line.split()[0]).exists(), line)


if __name__ == "__main__":
    main()
