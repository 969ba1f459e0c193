"""The commands of the README, run as a newcomer would: in order, in one shell, beside tools/run. manual_test has the other pages."""
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import types
import unittest

from harness import OUTPUT, PROGRAMS, REPOSITORY, Client, Customer, free_port, main, wait_for
from hosted_provider import HostedProvider
from pages import Page, Shell

NO_BUILD = {**os.environ, "SLUICE_BIN": str(PROGRAMS)}


class BesideToolsRun(unittest.TestCase):
    """One node from tools/run, on a free port."""

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp(prefix="sluice-readme-"))
        cls.port = free_port(beside=[10])
        cls.data = cls.folder / "data"
        cls.log = cls.folder / "run.log"
        cls.start()

    @classmethod
    def start(cls):
        with open(cls.log, "wb") as log:
            # It ends with this test, however that ends.
            cls.running = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", REPOSITORY / "tools/run", "--port", str(cls.port),
                                            "--data", str(cls.data)], stdout=log, stderr=log, stdin=subprocess.DEVNULL, env=NO_BUILD)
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
        kept = OUTPUT / cls.__name__
        shutil.rmtree(kept, ignore_errors=True)
        kept.mkdir(parents=True)
        for file in [*cls.folder.glob("*.log"), *cls.data.glob("*.log")]:
            shutil.copy(file, kept)
        shutil.rmtree(cls.folder, ignore_errors=True)

    @classmethod
    def tearDownClass(cls):
        cls.keep()

    def open_page(self, name):
        shell = Shell(pathlib.Path(tempfile.mkdtemp(dir=self.folder)), self.port, self.data)
        self.addCleanup(shell.end)
        return Page(name, shell, {"127.0.0.1:8080": f"127.0.0.1:{self.port}"})


class Readme(BesideToolsRun):
    def test_1_the_commands_work(self):
        page = self.open_page("README.md")
        self.assertTrue(page.waiting, "the README has no commands")
        page.finish()

    def test_2_the_purchase_survives_kill_9(self):
        def ctl(*arguments):
            return subprocess.run([PROGRAMS / "sluicectl", "--url", f"http://127.0.0.1:{self.port}", "--key-file", self.data / "admin.key", *arguments],
                                  capture_output=True, text=True, check=True, timeout=60).stdout
        subprocess.run(["pkill", "-KILL", "--parent", str(self.running.pid), "sluiced"], check=True)
        self.assertEqual(self.running.wait(30), 1)
        self.start()
        self.assertRegex(ctl("reservations", "concert"), "CONFIRMED.*B-A-1.*B-A-2")
        self.assertIn("concert: ok", ctl("verify", "concert"))

    def test_2_a_demo_event_pays_by_redirect(self):
        buyer = Customer(types.SimpleNamespace(client=lambda: Client(self.port)), "festival").enter()
        reservation = buyer.try_pay(buyer.hold("T-1-1"), {"method": "redirect"}).json["reservationId"]
        provider = HostedProvider(self.folder, self.port + 10)  # the one that tools/run started
        provider.pay(wait_for(lambda: buyer.reservation(reservation).get("redirectUrl"), what="there is a link"))
        buyer.await_state(reservation, "CONFIRMED")
        self.assertEqual(provider.money(reservation)["net"], 9500)

    def test_2_a_second_one_is_told_what_is_taken(self):
        def refused(*arguments):
            done = subprocess.run([REPOSITORY / "tools/run", *arguments], capture_output=True, text=True, timeout=60, env=NO_BUILD)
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
