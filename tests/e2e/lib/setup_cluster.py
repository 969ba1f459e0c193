"""A cluster that `sluicectl cluster setup` makes, on loopback addresses and without systemd."""
import json
import shlex
import subprocess

from harness import Case
from programs import PROGRAMS, Node, free_port, wait_for


class Machine(Node):
    """A node that knows only its configuration file."""

    def __init__(self, folder, number):
        self.host = f"127.0.3.{number}"
        self.title = f"n{number}"
        super().__init__(folder, None)
        self.peer_address = f"{self.host}:{free_port(self.host)}"
        self.config = folder / "sluiced.toml"
        self.config.write_text(f'data = "{self.data}"\nlisten = "{self.host}:{self.port}"\n')
        self.admin_key_of = self

    @property
    def key_file(self):
        return self.admin_key_of.data / "node-admin.key"

    def set_up(self, *options, exits=0):
        named = () if "--name" in options else ("--name", self.title)
        done = subprocess.run([PROGRAMS / "sluicectl", "cluster", "setup", "--config", self.config, "--address", self.peer_address, *named, *options],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=150)
        assert done.returncode == exits, done
        return done.stdout

    def start(self, wait=True):
        self.launch("--config", self.config)
        if wait:
            self.wait_ready()
        return self

    def wait_ready(self, seconds=60):
        def has_key():
            return self.key_file.exists() and self.client(self.key_file.read_text().strip()).get("/admin/v1/keys").status == 200
        wait_for(lambda: not self.running or (self.is_ready() and has_key()), seconds, lambda: f"{self.title} is ready: {self.log_text()[-800:]}", 0.1)
        super().wait_ready()

    def run(self, *arguments, exits=0):
        done = self.ctl(*map(str, arguments))
        assert done.returncode == exits, done
        return done.stdout + done.stderr

    def join_options(self, *command):
        """Those of the command that `cluster token` or `cluster replace` prints."""
        words = shlex.split(json.loads(self.ctl("--json", "cluster", *(command or ["token"])).stdout)["command"])
        assert words[:3] == ["sluicectl", "cluster", "setup"], words
        return words[3:]

    def describe(self):
        return self.admin("GET", "/cluster")

    def findings(self):
        return {f["code"]: f for f in self.describe()["findings"]}


class SetupCase(Case):
    """Each test continues where the previous one ended."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.base_settings = f'payment-provider = "{cls.provider.host}:{cls.provider.port}"\npayment-list-lag = "0"\n'

    def setUp(self):
        if self.failures:
            self.skipTest("an earlier step failed")

    @classmethod
    def make_machine(cls, number):
        machine = Machine(cls.make_folder(f"n{number}"), number)
        cls.programs.append(machine)
        return machine

    @classmethod
    def settings_file(cls, more=""):
        file = cls.folder / "settings.toml"
        file.write_text(cls.base_settings + more)
        return file

    @classmethod
    def join(cls, machine, through, *options):
        machine.set_up(*through.join_options(), *options)
        return machine.start()
