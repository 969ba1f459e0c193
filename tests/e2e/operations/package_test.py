"""The Debian package: what is in it, that it installs, runs and goes, and that systemd runs it in its sandbox."""
import gzip
import itertools
import os
import pathlib
import re
import resource
import shutil
import stat
import subprocess
import tempfile
import time
import types
import unittest

from debian_package import BUILD, make_package, why_no_package
from harness import REPOSITORY, Case, Client, Customer, Node, definition, free_port, main, wait_for
from machine import Machine, programs_missing
from tls_test import outer_address

UNIT = "usr/lib/systemd/system/sluiced.service"
CONFIG = "etc/sluice/sluiced.toml"
FILES = {"usr/bin/sluiced": 0o755, "usr/bin/sluicectl": 0o755, "usr/bin/sandbox-provider": 0o755, UNIT: 0o644, CONFIG: 0o644,
         "usr/lib/systemd/system/sandbox-provider.service": 0o644, "usr/share/doc/sluice/examples/concert.yaml": 0o644,
         "usr/share/bash-completion/completions/sluicectl": 0o644, "usr/lib/sluice/libstdc++.so.6": 0o644,
         "usr/share/doc/sluice/README.Debian": 0o644, "usr/share/doc/sluice/copyright": 0o644,
         "usr/share/doc/sluice/changelog.gz": 0o644, "usr/share/doc/sluice/examples/nginx.conf": 0o644,
         "usr/share/doc/sluice/examples/README.md": 0o644, "usr/share/doc/sluice/examples/three-nodes/n1.toml": 0o644,
         "usr/share/doc/sluice/examples/five-nodes/n5.toml": 0o644, "usr/share/doc/sluice/going-live.md": 0o644,
         "usr/share/doc/sluice/runbook.md": 0o644, "usr/share/sluice/monitoring/rules.yml": 0o644,
         "usr/share/sluice/monitoring/dashboard.json": 0o644}
FILES_MAX = resource.getrlimit(resource.RLIMIT_NOFILE)[1]  # more is not to be had where even root may not raise it
EXPOSURE_MAX = 2.0  # of systemd-analyze security; 0 is best, 10 worst


def read_unit(text):
    """Every value of every option, in order."""
    options = {}
    for line in text.splitlines():
        if re.match(r"[A-Z]\w+=", line):
            name, _, value = line.partition("=")
            options.setdefault(name, []).append(value)
    return options


class PackagedNode(Node):
    """A node that was not started from the build folder, with the package's own configuration."""

    def __init__(self, folder, command, data, provider):
        super().__init__(folder, provider.port)
        self.command = command
        self.data = pathlib.Path(data)

    def configure(self, file, **paths):
        """The package's file with this test's ports, and with other paths."""
        text = file.read_text().replace("127.0.0.1:8080", f"127.0.0.1:{self.port}").replace("127.0.0.1:8090",
                                                                                            f"127.0.0.1:{self.provider_port}")
        for old, new in paths.items():
            text = text.replace(old.replace("_", "/"), str(new))
        file.write_text(text)

    def start(self, wait=True, **launch):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen([*map(str, self.command)], stdout=log, stderr=log, stdin=subprocess.DEVNULL, **launch)
        if wait:
            self.wait_ready()
        return self


def setUpModule():
    made = pathlib.Path(tempfile.mkdtemp(prefix="sluice-package-"))
    unittest.addModuleCleanup(shutil.rmtree, made)
    PackageCase.package = make_package(made)


class PackageCase(Case):
    """The package of the build folder these tests belong to."""

    package = None

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider()

    def dpkg_deb(self, *arguments):
        return subprocess.run(["dpkg-deb", *map(str, arguments)], check=True, capture_output=True, text=True, timeout=60).stdout

    def buy(self, node, event):
        node.put_event(definition(event))
        return Customer(node, event).enter().buy("A-1-1", "A-1-2")


class Contents(PackageCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.root = cls.folder / "extracted"
        subprocess.run(["dpkg-deb", "-x", cls.package, cls.root], check=True, timeout=60)

    def test_files_their_modes_and_owners(self):
        for name, mode in FILES.items():
            self.assertEqual(stat.S_IMODE((self.root / name).stat().st_mode), mode, name)
        for line in self.dpkg_deb("-c", self.package).splitlines():
            mode, owner, *_, name = line.split()
            self.assertEqual(owner, "root/root", line)
            if mode.startswith("d"):
                self.assertEqual(mode, "drwxr-xr-x", line)

    def test_the_manual_is_what_the_programs_say(self):
        pages = {p.name: gzip.decompress(p.read_bytes()).decode() for p in (self.root / "usr/share/man").rglob("*.gz")}
        self.assertEqual(sorted(pages), ["sandbox-provider.1.gz", "sluice-demo.1.gz", "sluicectl.1.gz", "sluiced.8.gz"])
        self.assertIn("payment\\-provider", pages["sluiced.8.gz"])
        self.assertIn("apply", pages["sluicectl.1.gz"])

    def test_no_package_is_made_without_manual_pages(self):
        staged = shutil.copytree(self.root, self.folder / "staged")
        (staged / "usr/share/man/man8/sluiced.8.gz").unlink()
        done = subprocess.run(["cmake", f"-DCPACK_TEMPORARY_DIRECTORY={staged}", "-P", REPOSITORY / "tools/packaging/finish.cmake"],
                              capture_output=True, text=True, timeout=60)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("sluiced has no manual page. Install help2man", " ".join(done.stderr.split()))

    def test_cmake_installs_the_programs_below_a_prefix(self):
        prefix = self.folder / "prefix"
        subprocess.run(["cmake", "--install", BUILD, "--prefix", prefix], check=True, capture_output=True, timeout=120)
        self.assertEqual(sorted(p.name for p in (prefix / "bin").iterdir()), ["sandbox-provider", "sluice-demo", "sluicectl", "sluiced"])
        node = self.make_node(name="installed", provider=self.make_provider("installed").start())
        node.build = prefix / "bin"
        self.assertEqual(self.buy(node.start(), "installed")["state"], "CONFIRMED")

    def test_completion(self):
        script = self.root / "usr/share/bash-completion/completions/sluicectl"
        ask = (f"source {script}; PATH={self.root}/usr/bin:$PATH; for line in 'sluicectl ev' 'sluicectl event im' "
               "'sluicectl event apply --dry' 'sluicectl event show concert --js'; do read -ra COMP_WORDS <<<\"$line\"; "
               "COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); COMPREPLY=(); _sluicectl; echo \"${COMPREPLY[*]}\"; done")
        done = subprocess.run(["bash", "-c", ask], capture_output=True, text=True, timeout=20)
        self.assertEqual(done.stdout.splitlines(), ["event", "import-plan import-seats import-areas", "--dry-run", "--json"], done.stderr)

    def test_control_fields(self):
        field = lambda name: self.dpkg_deb("-f", self.package, name).strip()
        version = subprocess.run([self.root / "usr/bin/sluiced", "--version"], capture_output=True, text=True, timeout=20).stdout.strip()
        self.assertEqual(field("Package"), "sluice")
        self.assertRegex(version, rf"^{re.escape(field('Version').replace('~', '-'))} \(commit \w+, feature level \d+\)$")
        self.assertEqual(field("Architecture"), subprocess.run(["dpkg", "--print-architecture"], capture_output=True,
                                                               text=True).stdout.strip())
        self.assertRegex(field("Maintainer"), r"^.+ <\S+@\S+>$")
        needed = {d.split()[0] for d in field("Depends").split(", ")}
        self.assertLessEqual({"adduser", "tzdata", "libc6"}, needed)
        for library in ("libssl3", "librocksdb"):
            self.assertTrue(any(n.startswith(library) for n in needed), needed)

    def test_its_own_scripts(self):
        scripts = self.folder / "control"
        subprocess.run(["dpkg-deb", "-e", self.package, scripts], check=True, timeout=60)
        self.assertEqual((scripts / "conffiles").read_text(), f"/{CONFIG}\n")
        self.assertIn("usr/bin/sluiced", (scripts / "md5sums").read_text())
        for name in ("postinst", "prerm", "postrm"):
            self.assertEqual(stat.S_IMODE((scripts / name).stat().st_mode), 0o755, name)
            checker = ["shellcheck"] if shutil.which("shellcheck") else ["sh", "-n"]
            subprocess.run([*checker, scripts / name], check=True, timeout=60)

    def test_what_lintian_says(self):
        if programs_missing("lintian"):
            self.skipTest("lintian is not here")
        done = subprocess.run(["lintian", "--allow-root", "--fail-on", "error", self.package], capture_output=True, text=True, timeout=120)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_the_unit_is_hardened(self):
        if programs_missing("systemd-analyze"):
            self.skipTest("systemd-analyze is not here (package systemd)")
        done = subprocess.run(["systemd-analyze", "security", "--offline=true", "--no-pager", self.root / UNIT], capture_output=True,
                              text=True, timeout=60)
        level = re.search(r"Overall exposure level for \S+: ([\d.]+)", done.stdout)
        self.assertTrue(level, done)
        print(f"exposure {level[1]}", end=" ", flush=True)
        self.assertLessEqual(float(level[1]), EXPOSURE_MAX, done.stdout)

    def test_the_unit_lets_the_node_see_the_load_of_the_machine(self):
        self.assertNotRegex((self.root / UNIT).read_text(), r"(?m)^ProcSubset=pid")

    def test_the_unit_is_sound(self):
        if programs_missing("systemd-analyze"):
            self.skipTest("systemd-analyze is not here (package systemd)")
        unit = self.folder / "sluiced.service"  # as installed, but for the place of the program
        unit.write_text((self.root / UNIT).read_text().replace("/usr/bin/sluiced", str(self.root / "usr/bin/sluiced")))
        done = subprocess.run(["systemd-analyze", "verify", "--man=no", unit], capture_output=True, text=True, timeout=60)
        self.assertEqual((done.returncode, done.stdout + done.stderr), (0, ""))

    def test_it_runs_from_where_it_was_unpacked(self):
        self.provider.start()
        self.addCleanup(self.provider.stop)
        data = self.make_folder("data")
        node = PackagedNode(self.make_folder("node"), [self.root / "usr/bin/sluiced", "--config", self.root / CONFIG], data, self.provider)
        self.programs.append(node)
        node.configure(self.root / CONFIG, _var_lib_sluice=data)
        node.start()
        self.buy(node, "show")
        self.assertEqual(node.stop(), 0)

    def start_demo(self, port, *options):
        """In a home folder with a space in its name, far from the source. Returns the process and what it printed."""
        home = self.make_folder("demo home")
        demo = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", self.root / "usr/bin/sluice-demo", "--port", str(port), *options], cwd="/",
                                env={"HOME": str(home), "PATH": "/usr/bin:/bin"}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.addCleanup(demo.communicate, timeout=60)
        self.addCleanup(demo.terminate)
        printed = "".join(itertools.takewhile(lambda line: not line.startswith("Ctrl-C"), demo.stdout))
        self.assertIn("Sluice is running.", printed)
        return demo, printed

    def test_a_purchase_from_the_demo_survives_kill_9(self):
        port = free_port(beside=[10])
        demo, _ = self.start_demo(port)
        events = {event["id"].split("-")[0] for event in Client(port).get("/api/v1/events").json["events"]}
        self.assertLessEqual({"concert", "course", "festival", "hamlet", "registration", "drop"}, events)
        Customer(types.SimpleNamespace(client=lambda: Client(port)), "concert").enter().buy("B-A-1")
        subprocess.run(["pkill", "-KILL", "--parent", str(demo.pid), "sluiced"], check=True)
        self.assertEqual(demo.wait(30), 1)
        verify = re.search(r".* verify concert .*", self.start_demo(port)[1])[0]
        listed = subprocess.run(["bash", "-c", verify.replace(" verify ", " reservations ")], cwd="/", capture_output=True, text=True, timeout=60)
        self.assertRegex(listed.stdout, "CONFIRMED.*B-A-1", listed.stderr)

    def test_the_demo_keeps_out_of_a_nodes_folder(self):
        data = self.make_folder("service")
        (data / "admin.key").write_text("key")
        done = subprocess.run([self.root / "usr/bin/sluice-demo", "--port", str(free_port(beside=[10])), "--data", data],
                              capture_output=True, text=True, timeout=60)
        self.assertEqual(done.returncode, 1)
        self.assertIn("has files that are not the demo's", done.stderr)
        self.assertEqual([path.name for path in data.iterdir()], ["admin.key"])

    def test_the_example_shop_needs_no_source(self):
        shop = subprocess.Popen(["node", self.root / "usr/share/sluice/example-shop.mjs", f"http://127.0.0.1:{free_port()}", "0"],
                                env={**os.environ, "SLUICE_KEY": "slk_unused"}, stdout=subprocess.PIPE, text=True)
        self.addCleanup(shop.communicate)
        self.addCleanup(shop.kill)
        self.assertRegex(shop.stdout.readline(), r"^shop.ready port=[1-9]")

    def test_the_demo_in_a_container_serves_its_console_to_the_host(self):
        if not (address := outer_address()):
            self.skipTest("this machine has no address but loopback")
        port = free_port(beside=[10])
        key = re.search(r"sign in with (\S+)\)", self.start_demo(port, "--all-interfaces", "--data", self.make_folder("container"))[1])[1]
        self.assertEqual(Client(port, key, host=address).get("/admin/v1/session").status, 200)
        self.assertEqual(Client(port + 10, host=address).get("/totals").status, 200)

    def test_mistakes_in_the_configuration_are_not_tried_again(self):
        given_up = read_unit((self.root / UNIT).read_text())["RestartPreventExitStatus"][0].split()
        file = self.folder / "mistaken.toml"
        for text in ("nmae = 'n1'\n", "partitions = 'many'\n", "partitions = 9999\n", "tls-cert = '/x'\n", None):
            file.unlink(missing_ok=True)
            if text is not None:
                file.write_text(text)
            done = subprocess.run([self.root / "usr/bin/sluiced", "--config", file], capture_output=True, text=True, timeout=20,
                                  cwd=self.folder)
            self.assertIn(str(done.returncode), given_up, (text, done))


class InstalledCase(PackageCase):
    """Installed by dpkg on a machine of its own."""

    NODE = PackagedNode

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machine = Machine(cls.make_folder("machine"))
        cls.addClassCleanup(cls.machine.close)
        shutil.copy(cls.package, cls.machine.path("/root/sluice.deb"))
        cls.install()
        cls.provider.start()
        cls.node = cls.NODE(cls.make_folder("node"), [], cls.machine.path("/var/lib/sluice"), cls.provider)
        cls.node.configure(cls.machine.path("/" + CONFIG))
        cls.make_member()

    @classmethod
    def make_member(cls):
        """A node that speaks TLS to others, with keys that only its group may read."""
        cls.machine.run("sluicectl", "cluster", "certs", "--out", "/etc/sluice/tls", "node-1")
        cls.machine.run("sh", "-c", "chown root:sluice /etc/sluice/tls/* && chmod 0640 /etc/sluice/tls/*")
        file = cls.machine.path("/" + CONFIG)
        text = re.sub(r"^#(cluster-\w+|peer-listen) ", r"\1 ", file.read_text(), flags=re.M)
        file.write_text(text.replace("10.0.0.11:7080", f"127.0.0.1:{free_port()}"))

    @classmethod
    def install(cls):
        cls.machine.run("dpkg", "-i", "/root/sluice.deb")

    def identity(self):
        """The service's user and group, as the machine numbers them."""
        return tuple(int(self.machine.run("id", what, "sluice").stdout) for what in ("-u", "-g"))


class Installed(InstalledCase):
    """Without systemd: the unit's command line, as its user and with its limits."""

    def test_1_a_user_and_folders(self):
        user = self.machine.run("getent", "passwd", "sluice").stdout.strip().split(":")
        self.assertEqual(user[5:], ["/var/lib/sluice", "/usr/sbin/nologin"])
        keys = self.machine.path("/etc/sluice/tls").stat()
        secrets = self.machine.path("/etc/sluice/secrets").stat()
        self.assertEqual((secrets.st_mode, secrets.st_uid, secrets.st_gid), (keys.st_mode, keys.st_uid, keys.st_gid))
        self.assertEqual((keys.st_uid, keys.st_gid, stat.S_IMODE(keys.st_mode)), (0, self.identity()[1], 0o750))
        self.assertFalse(self.machine.path("/var/lib/sluice").exists(), "its first start makes it")

    def test_2_the_unit_is_sound_where_it_is(self):
        if programs_missing("systemd-analyze"):
            self.skipTest("systemd-analyze is not here (package systemd)")
        done = self.machine.run("systemd-analyze", "verify", "sluiced.service")
        self.assertEqual(done.stdout + done.stderr, "")

    def test_3_a_test_ticket_as_the_readme_says(self):
        told = self.machine.path("/usr/share/doc/sluice/README.Debian").read_text()
        for line in ("systemctl start sandbox-provider sluiced", "/usr/share/doc/sluice/examples/concert.yaml"):
            self.assertIn(line, told)
        self.machine.run("sluicectl", "event", "check", "/usr/share/doc/sluice/examples/concert.yaml")
        unit = read_unit(self.machine.path("/usr/lib/systemd/system/sandbox-provider.service").read_text())
        self.assertIn("/usr/bin/sandbox-provider --listen 127.0.0.1:8090", unit["ExecStart"][0])
        self.assertNotIn("WantedBy", unit, "off until somebody starts it")

    def test_4_its_command_runs(self):
        unit = {name: values[0] for name, values in read_unit(self.machine.path("/" + UNIT).read_text()).items()}
        folder = f"/var/lib/{unit['StateDirectory']}"
        self.machine.run("install", "-d", "-o", unit["User"], "-g", unit["Group"], "-m", unit["StateDirectoryMode"], folder)
        self.programs.append(self.node)
        files = min(int(unit["LimitNOFILE"]), FILES_MAX)
        self.node.command = self.machine.inside(
            "prlimit", f"--nofile={files}", "setpriv", f"--reuid={unit['User']}", f"--regid={unit['Group']}", "--init-groups",
            "--no-new-privs", "--bounding-set=-all", "--inh-caps=-all", "--", *unit["ExecStart"].split())
        self.node.start(umask=int(unit["UMask"], 8), env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "SLUICE_TEST": "1"})
        self.buy(self.node, "show")
        uid, _ = self.identity()
        for file in self.machine.path(folder).rglob("*"):
            told = file.stat()
            self.assertEqual((told.st_uid, told.st_mode & 0o077), (uid, 0), file)
        self.assertIn(f"\nUid:\t{uid}\t{uid}\t{uid}\t{uid}\n", pathlib.Path(f"/proc/{self.node.process.pid}/status").read_text())
        told = self.machine.run("sluicectl", "--url", f"http://127.0.0.1:{self.node.port}", "--key-file", f"{folder}/admin.key", "status")
        self.assertIn("READY", told.stdout.upper())
        subprocess.run(["kill", "-HUP", str(self.node.process.pid)], check=True)
        time.sleep(0.2)  # time must pass: a signal that it does not expect would end it
        self.assertTrue(self.node.is_ready())
        self.assertEqual(self.node.stop(int(unit["TimeoutStopSec"])), 0)

    def test_5_an_upgrade_keeps_what_was_changed(self):
        before = self.machine.path("/" + CONFIG).read_text()
        self.install()
        self.assertEqual(self.machine.path("/" + CONFIG).read_text(), before)

    def test_6_what_was_sold_outlives_the_package(self):
        self.machine.run("dpkg", "-r", "sluice")
        self.assertFalse(self.machine.path("/usr/bin/sluiced").exists())
        self.assertTrue(self.machine.path("/" + CONFIG).exists())
        told = self.machine.run("dpkg", "-P", "sluice")
        self.assertIn("is kept", told.stderr)
        self.assertFalse(self.machine.path("/" + CONFIG).exists())
        for kept in ("/var/lib/sluice/admin.key", "/etc/sluice/tls/node-1.key"):
            self.assertTrue(self.machine.path(kept).exists(), kept)


class ServiceNode(PackagedNode):
    """Started, stopped and watched by systemd."""

    running = True


class Booted(InstalledCase):
    """systemd runs the unit in its sandbox; a system call beyond it is death."""

    NODE = ServiceNode

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        folder = cls.machine.path("/etc/systemd/system")
        for wants in [*folder.glob("*.wants"), *folder.glob("*.requires")]:
            shutil.rmtree(wants)  # of this machine, not of the one under test
        (folder / "trial.target").write_text("[Unit]\nRequires=sluiced.service\nAfter=sluiced.service\n")
        (folder / "sluiced.service.d").mkdir()
        (folder / "sluiced.service.d/strict.conf").write_text("[Service]\nSystemCallErrorNumber=kill\nEnvironment=SLUICE_TEST=1\n")
        cls.machine.run("rm", "-f", "/bin/kill", "/usr/sbin/policy-rc.d")  # neither is on a minimal Debian
        cls.machine.boot("trial.target", cls.folder / "boot.log")
        cls.node.wait_ready()

    def shown(self, name):
        return self.machine.systemd("show", "--value", "--property", name, "sluiced").stdout.strip()

    def host_pid(self):
        """The node's process, as numbered outside."""
        for status in pathlib.Path("/proc").glob("[0-9]*/status"):
            try:
                numbers = re.search(r"^NSpid:(.*)$", status.read_text(), re.M)[1].split()
            except OSError:
                continue
            if len(numbers) > 1 and numbers[-1] == self.shown("MainPID"):
                comm = status.with_name("comm").read_text().strip()
                if comm == "sluiced":
                    return int(status.parent.name)
        raise AssertionError("sluiced does not run")

    def test_1_a_sale_in_the_sandbox(self):
        self.buy(self.node, "show")
        status = pathlib.Path(f"/proc/{self.host_pid()}/status").read_text()
        for wanted in (r"^CapEff:\s0+$", r"^CapBnd:\s0+$", r"^NoNewPrivs:\s1$", r"^Seccomp:\s2$"):
            self.assertRegex(status, re.compile(wanted, re.M))
        files = re.search(r"Max open files +(\d+)", pathlib.Path(f"/proc/{self.host_pid()}/limits").read_text())
        self.assertIn(int(files[1]), (262144, FILES_MAX))

    def test_2_reload(self):
        pid = self.shown("MainPID")
        self.machine.systemd("reload", "sluiced")
        self.assertTrue(self.node.is_ready())
        self.assertEqual(self.shown("MainPID"), pid)

    def test_3_it_comes_back_after_a_crash(self):
        self.machine.systemd("kill", "--signal=KILL", "sluiced")
        wait_for(lambda: self.shown("NRestarts") == "1" and self.node.is_ready(), 30, "it is started again", 0.2)
        self.assertTrue(self.node.verify("show")["ok"])

    def test_4_restart_and_stop(self):
        self.machine.systemd("restart", "sluiced")
        self.node.wait_ready()
        self.machine.systemd("stop", "sluiced")
        self.assertEqual((self.shown("Result"), self.shown("ExecMainStatus")), ("success", "0"))
        self.assertFalse(self.node.is_ready())

    def test_5_removal_stops_both_services(self):
        drop_in = self.machine.path("/etc/systemd/system/sandbox-provider.service.d")
        drop_in.mkdir()
        (drop_in / "port.conf").write_text("[Service]\nExecStart=\n"
                                           "ExecStart=/usr/bin/sandbox-provider --listen 127.0.0.1:0 --data /var/lib/sluice-sandbox\n")
        self.machine.systemd("daemon-reload")
        self.machine.systemd("start", "sluiced", "sandbox-provider")
        states = lambda: self.machine.systemd("is-active", "sluiced", "sandbox-provider", check=False).stdout.split()
        self.assertEqual(states(), ["active", "active"])
        subprocess.run(["nsenter", "--all", f"--target={self.machine.leader()}", "dpkg", "-r", "sluice"], check=True, capture_output=True,
                       timeout=120, env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"})
        self.assertEqual(states(), ["inactive", "inactive"])


if __name__ == "__main__":
    main(why_no_package())
