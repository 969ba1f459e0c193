"""Backups that are scheduled, pruned and encrypted, and the restore of one."""
import hashlib
import json
import os
import subprocess

from harness import PROGRAMS, Case, Customer, definition, main, wait_for

PATIENCE = 60


class Encrypted(Case):
    @classmethod
    def make_key(cls, name):
        """The file with the private key, and the public key."""
        file = cls.folder / name
        subprocess.run(["age-keygen", "-o", file], check=True, capture_output=True)
        return file, subprocess.run(["age-keygen", "-y", file], check=True, capture_output=True, text=True).stdout.strip()

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()
        cls.keys = [cls.make_key(name) for name in ("ann.key", "bob.key", "stranger.key")]
        cls.encrypted = ("--backup-recipient", f"{cls.keys[0][1]},{cls.keys[1][1]}")

    def restore(self, backup, node, *options):
        return subprocess.run([PROGRAMS / "sluiced", "--data", node.data, "--listen", "127.0.0.1:0", "--restore", backup, "--exit-after-restore",
                               *options], capture_output=True, text=True, timeout=PATIENCE)

    def test_old_backups_are_pruned_and_the_latest_is_restored_with_a_private_key(self):
        node = self.make_node(*self.encrypted, provider=self.provider).start()
        node.put_event(definition("show"))
        booking = Customer(node, "show", "ann").enter().buy("A-1-1")["reservationId"]
        manual = node.admin("POST", "/backups", {})["id"]
        node.stop()
        node.options += ("--backup-every", "1s", "--backup-keep", "2")
        node.start()
        wait_for(lambda: node.log_text().count("backup.deleted") >= 2, PATIENCE, "two backups are pruned", 0.1)
        self.assertRegex(node.ctl("backup", "list").stdout, rf"{manual} .* no +yes\n.* yes +yes")
        node.stop()
        manifests = sorted((json.loads(f.read_text()) for f in node.data.glob("backups/*/manifest.json")), key=lambda m: m["createdAt"])
        self.assertEqual([(m["id"] == manual, m.get("scheduled", False)) for m in manifests], [(True, False), (False, True), (False, True)])
        backup = node.data / "backups" / manifests[-1]["id"]
        self.assertEqual(sorted(f.name for f in backup.iterdir()), ["manifest.json", *(f"p-{p}.parts.age" for p in range(4))])
        for part in manifests[-1]["partitions"]:
            content = (backup / part["file"]).read_bytes()
            self.assertTrue(content.startswith(b"age-encryption.org/v1\n"))
            self.assertEqual(hashlib.sha256(content).hexdigest(), part["sha256"])

        new = self.make_node(name="new", provider=self.provider)
        for options, complaint in (((), "is encrypted; name the file"), (("--restore-identity", self.keys[2][0]), "no identity matched"),
                                   (("--restore-identity", self.folder / "absent"), "absent is missing")):
            done = self.restore(backup, new, *options)
            self.assertEqual(done.returncode, 1, done)
            self.assertIn(complaint, done.stderr)
        self.assertEqual(self.restore(backup, new, "--restore-identity", self.keys[1][0]).returncode, 0)
        new.start()
        self.assertEqual(new.admin("GET", "/reservations/" + booking)["state"], "CONFIRMED")
        new.resume_restored("show")
        wait_for(lambda: not new.client().get("/readyz").json["findings"], PATIENCE, "the sale resumes", 0.1)
        Customer(new, "show").enter().buy("A-1-2")
        self.assert_adds_up(new, "show")

    def test_no_backup_is_written_if_it_cannot_be_encrypted(self):
        public = self.keys[0][1]
        mistyped = public[:-1] + ("q" if public[-1] != "q" else "p")
        for name, key, path, complaint in (("no-age", public, str(self.folder), "install the package age"),
                                           ("mistyped", mistyped, os.environ["PATH"], "checksum")):
            node = self.make_node("--backup-recipient", key, name=name).start(env={**os.environ, "PATH": path})
            done = node.ctl("backup", "create")
            self.assertEqual(done.returncode, 1, done)
            self.assertIn(complaint, done.stderr)
            self.assertEqual(list((node.data / "backups").iterdir()), [])
            node.kill()


if __name__ == "__main__":
    main()
