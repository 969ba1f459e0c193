"""Findings of real nodes: in /readyz, in the cluster's status, in the log and in the metrics."""
import json
import os
import re
import resource
import socket
import ssl
import subprocess

from cluster import ClusterCase
from harness import Case, Customer, Program, definition, free_port, main, wait_for

PATIENCE = 60


def by_code(findings):
    return {f["code"]: f for f in findings}


def public_findings(node):
    return by_code(node.client().get("/readyz").json["findings"])


def await_public(node, code):
    return wait_for(lambda: public_findings(node).get(code), PATIENCE, lambda: f"{code}; {public_findings(node)}", 0.1)


def logged(node, event, code):
    return len(re.findall(rf" finding\.{event} code={code}\b", node.log_text()))


def self_signed(name, days, key_file):
    """A new certificate as PEM."""
    return subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                           "-keyout", str(key_file), "-subj", f"/CN={name}", "-days", str(days)],
                          check=True, capture_output=True, text=True).stdout


class InACluster(ClusterCase):
    def status(self, node):
        done = node.ctl("--json", "cluster", "status")
        return done.returncode, by_code(json.loads(done.stdout)["findings"])

    def await_finding(self, node, code):
        return wait_for(lambda: by_code(node.describe()["findings"]).get(code), PATIENCE, f"{node.title} shows {code}", 0.1)

    def assert_recovers(self, event):
        done = self.cluster[1].ctl("cluster", "status", "--wait", str(PATIENCE))
        self.assertEqual(done.returncode, 0, done)
        self.assertIn("all is well", done.stdout)
        self.cluster.put_event(definition(event))
        Customer(self.cluster[3], event).enter().buy("A-1-1")

    def test_an_expiring_ca_in_the_bundle_is_noticed_without_a_restart(self):
        first, second, _ = self.cluster.nodes
        bundle = self.cluster.certificates / "ca.crt"
        original = bundle.read_text()
        bundle.write_text(original + self_signed("Old CA", 2, self.folder / "old-ca.key"))
        own = await_public(second, "CERTIFICATE_EXPIRING")
        self.assertEqual((own["node"], own["subject"], own["blocksReadiness"]), ("n2", str(bundle), False))
        self.assertNotIn("detail", own)

        def reporters():
            return {f["node"] for f in first.describe()["findings"] if "Old CA" in f.get("detail", "")}
        wait_for(lambda: reporters() == {"n1", "n2", "n3"}, PATIENCE, "n1 shows what the others found", 0.1)
        self.assertEqual(self.status(first)[0], 1)
        self.assertRegex(second.client().get("/metrics").body.decode(), r'(?m)^sluice_findings\{code="CERTIFICATE_EXPIRING".*\} 1$')

        bundle.write_text(original)
        wait_for(lambda: logged(second, "ended", "CERTIFICATE_EXPIRING"), PATIENCE, "the end is logged", 0.1)
        self.assertEqual([logged(second, event, "CERTIFICATE_EXPIRING") for event in ("started", "ended")], [1, 1])
        self.assert_recovers("renewed")

    def test_a_certificate_of_another_ca_is_not_loaded(self):
        second, other = self.cluster[2], self.folder / "other-ca"
        self.cluster.certify("n2", folder=other)
        own = {file: file.read_bytes() for file in self.cluster.certificates.glob("n2.*")}
        for file in own:
            file.write_bytes((other / file.name).read_bytes())
        wait_for(lambda: any("does not accept" in json.dumps(f) for f in second.describe()["findings"]), PATIENCE, "it is reported", 0.1)
        self.cluster[3].stop()
        self.cluster[3].start()
        self.cluster.await_replicated()
        for file, content in own.items():
            file.write_bytes(content)
        self.assert_recovers("restored")

    def test_settings_that_differ(self):
        first, _, odd = self.cluster.nodes
        elsewhere = self.make_provider("elsewhere").start()
        odd.stop()
        odd.provider_port = elsewhere.port
        odd.start(wait=False, more=("--feed-retention", "30d"))
        self.assertIn(f"n3: 127.0.0.1:{elsewhere.port}", self.await_finding(first, "PROVIDER_DIFFERS")["detail"])
        code, found = self.status(first)
        self.assertEqual((code, found["SETTING_DIFFERS"]["subject"]), (1, "--feed-retention"))
        self.assertNotIn(str(elsewhere.port), json.dumps(await_public(first, "PROVIDER_DIFFERS")))
        self.assertTrue(await_public(odd, "PAYMENTS_SUSPENDED")["blocksReadiness"])

        odd.stop()
        odd.provider_port = self.provider.port
        odd.start()
        self.assert_recovers("agreed")

    def test_the_first_node_after_a_power_cut_names_the_others(self):
        for node in self.cluster.nodes:
            node.kill()
        alone = self.cluster[3].start(wait=False)
        wait_for(lambda: "waits for nodes n1, n2" in alone.ctl("status").stdout, PATIENCE, alone.not_ready, 0.2)
        self.assertTrue(await_public(alone, "WAITING_FOR_PEERS")["blocksReadiness"])
        self.assertIn("waits for nodes n1, n2", alone.ctl("cluster", "status").stderr)
        for node in self.cluster.nodes[:2]:
            node.start(wait=False)
        self.assert_recovers("powered")


class OnOneNode(Case):
    def test_clients_refused_for_lack_of_descriptors(self):
        node = self.make_node(provider=self.make_provider().start())
        node.start(preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (400, 400)))
        node.put_event(definition("show"))
        self.assertEqual(public_findings(node), {})
        crowd = [socket.create_connection((node.host, node.port), 10) for _ in range(220)]
        try:
            self.assertIn("LimitNOFILE", await_public(node, "DESCRIPTOR_LIMIT_REACHED")["fix"])
        finally:
            for connection in crowd:
                connection.close()
        wait_for(lambda: node.client().get("/api/v1/events").status == 200, PATIENCE, "clients are served again")
        Customer(node, "show").enter().buy("A-1-1")

    def test_the_ca_file_for_outbound_connections_is_watched(self):
        bundle, key = self.folder / "outbound.crt", self.folder / "outbound.key"
        bundle.write_text(self_signed("Shop CA", 2, key))
        node = self.make_node(name="outbound").start(env={**os.environ, "SSL_CERT_FILE": str(bundle)})
        self.assertEqual(await_public(node, "CERTIFICATE_EXPIRING")["subject"], str(bundle))
        bundle.write_text(self_signed("Shop CA", 365, key))
        wait_for(lambda: not public_findings(node), PATIENCE, "the new file is in use", 0.1)

    def test_a_gate_reloads_its_certificate_without_a_signal(self):
        certificate, key, port = self.folder / "gate.crt", self.folder / "gate.key", free_port()
        certificate.write_text(self_signed("first", 365, key))
        gate = Program("sluiced", self.folder / "gate.log")
        self.programs.append(gate)
        gate.launch("--role", "gate", "--listen", f"127.0.0.1:{port}", "--site", f"http://127.0.0.1:{free_port()}", "--lines", "/=shop",
                    "--nodes", f"127.0.0.1:{free_port()}", "--tls-cert", certificate, "--tls-key", key)
        wait_for(lambda: "gate.ready" in gate.log_text(), PATIENCE, gate.log_text)

        def serves_the_file():
            return ssl.get_server_certificate(("127.0.0.1", port)) == certificate.read_text()
        self.assertTrue(serves_the_file())
        certificate.write_text(self_signed("second", 365, key))
        wait_for(serves_the_file, PATIENCE, gate.log_text, 0.1)


if __name__ == "__main__":
    main()
