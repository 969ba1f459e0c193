"""The sample clusters: their files make clusters, and the commands of the released guide still work."""
import os
import re
import shutil
import subprocess
import tomllib

from harness import Case, Customer, definition, main, wait_for
from manual import RELEASED_GUIDE, Manual, fill
from programs import PROGRAMS
from samples import RELEASED_SAMPLES, SAMPLES, Sample, SampleNode

SIZES = {"three-nodes": 3, "five-nodes": 5}


def commands(section, **values):
    """The arguments of each sluicectl command in that section of the released guide."""
    lines = [command for block in Manual(RELEASED_GUIDE).blocks(section) for command in block.commands]
    return [fill(line, values).split()[1:] for line in lines if line.startswith("sluicectl ")]


class Files(Case):
    def test_each_node_is_itself_and_knows_the_others(self):
        for name, size in SIZES.items():
            files = {f.stem: tomllib.loads(f.read_text()) for f in sorted((SAMPLES / name).glob("*.toml"))}
            self.assertEqual(list(files), [f"n{k}" for k in range(1, size + 1)])
            for title, told in files.items():
                with self.subTest(name=name, title=title):
                    self.assertEqual(told["name"], title)
                    self.assertIn(f"/{title}.crt", told["cluster-cert"])
                    self.assertIn(f"/{title}.key", told["cluster-key"])
                    self.assertEqual(told.get("join"), None if title == "n1" else files["n1"]["peer-address"])
            for own in ("peer-address", "http-address"):
                self.assertEqual(len({f[own] for f in files.values()}), size)
            for same in ("payment-provider", "listen", "peer-listen", "data", "cluster-ca", "trusted-proxy"):
                self.assertEqual(len({f[same] for f in files.values()}), 1)

    def test_a_bridge_is_a_node_without_copies(self):
        node, bridge = (tomllib.loads((SAMPLES / f).read_text()) for f in ("three-nodes/n2.toml", "bridge.toml"))
        self.assertEqual(bridge.pop("role"), "bridge")
        self.assertEqual(bridge, {k: v.replace("n2", "b1").replace("10.0.0.12", "10.0.0.17") if isinstance(v, str) else v
                                  for k, v in node.items()})

    def test_the_proxy_knows_the_three(self):
        proxy = (SAMPLES / "nginx.conf").read_text()
        nodes = {tomllib.loads(f.read_text())["http-address"] for f in (SAMPLES / "three-nodes").glob("*.toml")}
        for upstream in re.findall(r"upstream \w+ \{(.*?)\}", proxy, re.S):
            self.assertEqual(set(re.findall(r"server (\S+)", upstream)), nodes)


class Released(Case):
    """Set-ups made from the samples and the README of a released version start with the current programs."""

    # Root reads any file unless it drops its capabilities.
    UNPRIVILEGED = ["setpriv", "--bounding-set=-all", "--inh-caps=-all"] if os.geteuid() == 0 else []

    def test_every_sample_starts(self):
        provider = self.make_provider().start()
        releases = sorted(f for f in RELEASED_SAMPLES.iterdir() if f.is_dir())
        self.assertTrue(releases)
        for root in releases:
            started = set()
            for name in sorted(f.name for f in root.iterdir() if f.is_dir()):
                sample = Sample(self.make_folder(f"{root.name}-{name}"), name, provider, root)
                self.programs.extend(sample.nodes)
                sample.form()
                files = {node: root / name / f"{node.title}.toml" for node in sample.nodes[1:]}
                if not started:
                    files[self.start_bridge(sample)] = root / "bridge.toml"
                    self.start_packaged(sample, root / "sluiced.toml")
                    started.add(root / "sluiced.toml")
                for node, file in files.items():
                    self.restart_as_released(node, file)
                started |= {root / name / "n1.toml", *files.values()}
                for node in (sample[1], *files):
                    node.kill()
            self.assertEqual(started, set(root.rglob("*.toml")) - {root / "operator-bridge.toml"})  # procedures_test.py starts that

    def start_bridge(self, sample):
        try:
            return sample.add_bridge()
        finally:
            self.programs.extend(sample.bridges)

    def start_packaged(self, sample, file):
        """The package's own file: a single node."""
        text = file.read_text().replace("127.0.0.1:8080", "0.0.0.0:8080").replace("127.0.0.1:8090", "10.0.0.20:8090")
        node = SampleNode(sample, 9, "packaged", text)
        self.programs.append(node)
        node.start().kill()

    def restart_as_released(self, node, file):
        """With the sample's blank join token, and a copy of admin.key that the service cannot read."""
        node.kill()
        node.config.write_text(node.sample.here(file.read_text(), node))
        self.assertEqual(tomllib.loads(node.config.read_text())["join-token"], "")
        shutil.copy(node.key_file, node.data / "admin.key")
        (node.data / "admin.key").chmod(0)
        node.prefix = self.UNPRIVILEGED
        node.start()
        self.assertIn("node.admin-key-unreadable", node.log_text())


class Story(Case):
    """The sluicectl commands of the guide of 1.0, with five nodes on this machine."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.sample = Sample(cls.folder, "five-nodes", cls.provider)
        cls.programs += cls.sample.nodes

    def run_ctl(self, *words):
        """As in the README, with the key where it says."""
        first = self.sample[1]
        return subprocess.run([str(PROGRAMS / "sluicectl"), "--url", f"http://{first.host}:{first.port}", *words], capture_output=True,
                              text=True, timeout=120, cwd=self.folder, env={"SLUICE_ADMIN_KEY_FILE": str(first.key_file), "PATH": "/usr/bin"})

    def ctl(self, *words):
        done = self.run_ctl(*words)
        self.assertEqual(done.returncode, 0, f"{words}: {done.stdout}{done.stderr}")
        return done.stdout

    def await_all_well(self):
        def well():
            done = self.run_ctl("cluster", "status")
            told = self.sample[1].admin("GET", "/cluster")["partitions"]
            return done.returncode == 0 and "all is well" in done.stdout and told and all(
                p["leader"] and len(p["voters"]) == 3 for p in told)
        wait_for(well, 90, lambda: f"the copies are there; {self.sample[1].admin('GET', '/cluster')['partitions']}", 0.3)

    def follow(self, section, **values):
        """What the section's last command prints."""
        return [self.ctl(*words) for words in commands(section, **values)][-1]

    def test_1_the_steps(self):
        sample = self.sample
        for node in sample.nodes:
            self.follow("1. Prepare each node", NODE=node.title)
        sample[1].start()
        for node in sample.nodes[1:]:
            create_token, *_ = commands("3. Join each other node")
            sample.token(re.search(r"^token +(\S+)", self.ctl(*create_token), re.M)[1], node.number)
            node.start()
        sample[1].edit("#join", "join")
        self.assertIn("all is well", self.follow("4. Replicate the data"))
        self.put_event()
        self.assertIn("BYTES", self.follow("Create a backup"))
        self.assertIn("all is well", self.follow("Remove a node or a bridge", NODE="n3"))
        sample[3].stop()
        self.assertTrue(sample[1].verify("show")["ok"])

    def put_event(self):
        self.sample[1].put_event(definition("show"))
        Customer(self.sample[4], "show").enter().buy("A-1-1")

    def test_2_a_rolling_restart(self):
        for node in (self.sample[k] for k in (2, 4, 5, 1)):
            self.assertEqual(node.stop(), 0)
            node.start()
            self.await_all_well()
        self.assertTrue(self.sample[2].verify("show")["ok"])

    def test_3_an_empty_disk_founds_no_second_cluster(self):
        """Not even n1's, whose `join` the README has put in."""
        first = self.sample[1]
        first.kill()
        first.data.rename(first.data.with_name("lost"))
        first.start(wait=False)
        self.assertEqual(first.process.wait(20), 1)
        self.assertIn("cannot join", first.log_text()[-600:])


if __name__ == "__main__":
    main()
