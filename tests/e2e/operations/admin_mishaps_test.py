"""An operator loses the admin key, or gives a node a backup folder that it cannot use."""
import json
import subprocess

from cluster import ClusterCase
from harness import PROGRAMS, Case, Customer, definition, main, wait_for


def recover_key(data, *options):
    return subprocess.run([PROGRAMS / "sluicectl", "key", "recover", "--data", data, *options], capture_output=True, text=True,
                          timeout=60)


def accepts(node, key):
    return node.client(key).get("/admin/v1/keys").status == 200


class SingleNode(Case):
    def test_a_stopped_node_gets_a_new_admin_key_once(self):
        node = self.make_node(name="stopped", provider=self.make_provider("provider").start()).start()
        node.put_event(definition("show"))
        node.key_file.write_text("slk_" + "a" * 40)
        self.assertIn("sluicectl key recover", node.ctl("key", "list").stderr)
        node.stop()
        refused = recover_key(node.data, "--output", node.key_file)
        self.assertEqual((refused.returncode, "File exists" in refused.stderr), (1, True), refused)
        request = node.data / "admin-key.request"
        self.assertFalse(request.exists())

        node.key_file.unlink()
        done = recover_key(node.data, "--output", node.key_file)
        self.assertEqual(done.returncode, 0, done)
        self.assertIn("becomes valid once this node runs", done.stderr)
        node.start()
        wait_for(lambda: accepts(node, node.key) and not request.exists(), 20, "the key is valid")
        self.assertEqual(node.ctl("key", "delete", "admin").returncode, 0)
        node.stop()
        node.start()
        name, = [key["name"] for key in node.admin("GET", "/keys")["keys"]]
        added = [(r["subject"], r["detail"], r["by"]) for r in node.admin("GET", "/cluster/audit")["records"] if r["what"] == "key added"]
        self.assertEqual(added, [(name, "admin", "data folder of " + node.admin("GET", "/cluster")["nodes"][0]["name"])])
        self.assertNotIn(node.key, node.log_text())
        Customer(node, "show").enter().buy("A-1-1")

    def test_a_folder_without_a_node_is_refused(self):
        folder = self.make_folder("empty")
        refused = recover_key(folder)
        self.assertEqual((refused.returncode, refused.stdout, list(folder.iterdir())), (1, "", []))
        self.assertIn("is not the data folder of a node", refused.stderr)

    def test_a_backup_that_cannot_succeed_says_how_to_fix_it(self):
        obstacle = self.folder / "disk"
        obstacle.touch()
        node = self.make_node("--backups", obstacle / "backups", name="backups").start()
        for command in ("create", "list"):
            failed = node.ctl("backup", command)
            self.assertEqual(failed.returncode, 1, failed)
            self.assertIn(f"{obstacle}/backups: Not a directory; check that the `backups` setting", failed.stderr)
            self.assertIn("BACKUP_FAILED", failed.stderr)
            self.assertNotRegex(failed.stderr, "try again|retry after")
        obstacle.unlink()
        self.assertEqual(node.ctl("backup", "create").returncode, 0)


class InACluster(ClusterCase):
    def test_any_running_node_adds_the_key_for_all(self):
        self.cluster[1].kill()
        done = recover_key(self.cluster[3].data, "--json")
        self.assertEqual(done.returncode, 0, done)
        told = json.loads(done.stdout)
        self.cluster[1].start()
        for node in self.cluster.nodes:
            wait_for(lambda: accepts(node, told["key"]), 30, f"{node.title} accepts the key")
        added = [(r["subject"], r["by"]) for r in self.cluster[2].admin("GET", "/cluster/audit")["records"] if r["what"] == "key added"]
        self.assertEqual(added, [(told["name"], "data folder of n3")])


if __name__ == "__main__":
    main()
