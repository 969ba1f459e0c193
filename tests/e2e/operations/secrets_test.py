"""What nobody may find or use: numbers of cards on a disk, files of a node, keys and tokens that were taken away, a node's place."""
import http.client
import json
import shutil
import stat
import subprocess

from backup_test import restored
from cluster import ClusterCase
from harness import PROGRAMS, Case, Customer, definition, main, wait_for
from recover_test import recover

VISA = "4929000000006118"  # no test card of the sandbox's, which its own ledger would have in full
PLANTED = "5404000000000001"


def open_to_others(folder):
    """Paths under it, with it, that somebody but the owner may read, write or enter."""
    return [str(p) for p in [folder, *folder.rglob("*")] if not p.is_symlink() and stat.S_IMODE(p.stat().st_mode) & 0o077]


def stored(folder):
    """All bytes of a stopped node's folder: as they are, and the records of its store without their compression."""
    told = subprocess.run([PROGRAMS / "store-text", folder], capture_output=True)
    assert told.returncode == 0, told.stderr
    return told.stdout + b"".join(p.read_bytes() for p in folder.rglob("*") if p.is_file())


class Files(Case):
    def fresh(self):
        node = self.make_node(name=self.id().rsplit(".", 1)[1])
        self.addCleanup(node.kill)
        return node

    def test_only_the_owner_can_read_what_is_kept(self):
        node = self.fresh()
        node.start(umask=0)
        node.put_event(definition("show"))
        Customer(node, "show").join()
        self.assertEqual(node.ctl("backup", "create").returncode, 0)
        self.assertEqual(open_to_others(node.data), [])

    def test_an_older_folder_is_closed_at_the_start(self):
        node = self.fresh().start()
        self.assertEqual(node.ctl("backup", "create").returncode, 0)
        node.stop()
        for path in [node.data, *node.data.rglob("*")]:
            if path.suffix != ".key":
                path.chmod(0o755 if path.is_dir() else 0o644)
        node.start(umask=0)
        self.assertEqual(open_to_others(node.data), [])
        self.assertIn("node.closed-to-others", node.log_text())

    def test_the_provider_keeps_its_ledger_to_itself(self):
        provider = self.make_provider("ledger")
        provider.launch("--listen", f"127.0.0.1:{provider.port}", "--data", provider.data, umask=0)
        wait_for(lambda: (provider.data / "ledger.ndjson").exists(), 20, "it has a ledger")
        self.assertEqual(open_to_others(provider.data), [])

    def test_a_copy_beside_the_running_node_is_recognised(self):
        node = self.fresh().start()
        copy = self.make_node(name="copy")
        self.addCleanup(copy.kill)
        shutil.copytree(node.data, copy.data)
        copy.start(wait=False)
        wait_for(lambda: not copy.running, 30, "the copy gives up")
        self.assertIn("another process is running on the original", copy.log_text())
        self.assertTrue(node.is_ready())
        node.stop()
        copy.start(wait=False)  # what was sold meanwhile is missing there
        wait_for(lambda: not copy.running, 30, "the copy gives up again")
        self.assertIn("was copied while its node was running", copy.log_text())
        node.start()
        node.stop()
        shutil.rmtree(copy.data)
        shutil.copytree(node.data, copy.data)
        copy.start()  # alone it may take the other's place


class Cards(Case):
    """A node that sold tickets, with each kind of payment provider there is."""

    def sell(self, tokens):
        provider = self.make_provider(tokens).start()
        provider.control(tokens=tokens)
        node = self.make_node(name=tokens, provider=provider)
        self.addCleanup(node.kill)
        node.start()
        node.put_event(definition("show"))
        buyer = Customer(node, "show").enter()
        hold, second = buyer.hold("A-1-1"), buyer.hold("A-1-2")  # the visit ends with the last one that is paid for
        key = "key-" + tokens
        first = buyer.try_pay(hold, {"method": "card", "card": VISA}, key, 20)
        self.assertEqual((first.status, first.json["state"]), (201, "CONFIRMED"), first)
        again = buyer.try_pay(hold, {"method": "card", "card": VISA}, key)
        self.assertEqual((again.status, again.json["reservationId"]), (202, first.json["reservationId"]), again)
        other = buyer.try_pay(hold, {"method": "card", "card": PLANTED}, key)
        self.assert_problem(other, 422, "IDEMPOTENCY_KEY_REUSED")
        declined = buyer.pay(second, "4000000000009995")  # the token behaves as its card
        self.assertEqual(buyer.await_state(declined, "FAILED")["reason"], "INSUFFICIENT_FUNDS")
        return node, buyer

    def assert_no_number(self, node, buyer):
        shown = json.dumps([node.log_entries(p) for p in range(4)])
        shown += json.dumps(node.admin("GET", f"/inspect/entity?kind=session&event=1&user={buyer.user}"))
        told = node.ctl("--json", "backup", "create")
        self.assertEqual(told.returncode, 0, told.stderr)
        backup = node.data / "backups" / json.loads(told.stdout)["id"]
        node.stop()
        again = restored(type(self), backup, node.data.parent.name + "-again", node.provider_port)
        again.wait_ready()
        again.stop()
        for number in (VISA, PLANTED, "4000000000009995"):
            for place, where in (("inspect", shown.encode()), ("folder", stored(node.data)), ("backup", stored(again.data)),
                                 ("what it said", node.log_text().encode())):
                self.assertNotIn(number.encode(), where, place)

    def test_a_provider_that_makes_tokens(self):
        self.assert_no_number(*self.sell("known"))

    def test_a_provider_that_knows_no_tokens(self):
        self.assert_no_number(*self.sell("unknown"))

    def test_a_provider_that_hangs_up_on_what_it_does_not_know(self):
        self.assert_no_number(*self.sell("cut"))

    def test_the_search_finds_what_is_there(self):
        node = self.make_node(name="planted").start()
        node.put_event(definition("show", name="Show " + PLANTED))
        wait_for(lambda: node.client().get("/api/v1/events").json["events"], 10, "it is listed")
        node.stop()
        self.assertIn(PLANTED.encode(), stored(node.data))

    def test_a_token_of_the_shops_own_page(self):
        provider = self.make_provider("page").start()
        node = self.make_node(name="page", provider=provider).start()
        node.put_event(definition("show"))
        token = provider.client().post("/v1/tokens", {"card": VISA}).json["token"]
        buyer = Customer(node, "show").enter()
        hold = buyer.hold("A-1-1")
        for body in ({"token": VISA}, {"token": "kept-1-00"}, {"token": token, "card": VISA}, {"token": "4929-0000 00006118"}):
            self.assert_problem(buyer.try_pay(hold, {"method": "card", **body}), 422, "BAD_VALUE")
        paid = buyer.try_pay(hold, {"method": "card", "token": token}, wait=20)
        self.assertEqual((paid.status, paid.json["state"]), (201, "CONFIRMED"), paid)


class TakenAway(ClusterCase):
    """Nodes, keys and tokens after their end; and numbers of cards that only another node than the leader has."""

    def test_a_number_is_charged_by_the_node_that_has_it(self):
        self.provider.control(tokens="unknown")
        self.addCleanup(self.provider.behave)
        self.cluster.put_event(definition("show"))
        leader = self.cluster.leader_of_event("show")
        other = self.cluster.any(but=leader)
        buyer = Customer(other, "show").enter()
        first, hold = buyer.hold("A-1-1"), buyer.hold("A-1-2")
        paid = buyer.try_pay(first, {"method": "card", "card": VISA}, wait=20)
        self.assertEqual((paid.status, paid.json["state"]), (201, "CONFIRMED"), paid)
        # The node that has the number is gone before the provider hears of it: an honest end, and the customer pays again.
        self.provider.control(mode="down")
        reservation = buyer.pay(hold, VISA)
        other.kill()
        self.provider.control(mode="normal")
        buyer.http = leader.client()
        self.assertEqual(buyer.await_state(reservation, "FAILED", "CONFIRMED", seconds=100)["reason"], "CARD_NEEDED_AGAIN")
        buyer.await_state(buyer.pay(hold, VISA), "CONFIRMED")
        other.start()
        self.cluster.await_replicated()

    def test_a_removed_node_obeys_nobody(self):
        node = self.cluster.add()
        type(self).programs.append(node)
        key = node.admin("POST", "/keys", {"name": "late", "role": "admin"})["key"]
        self.cluster.act("drain", node=node.title)
        wait_for(lambda: self.cluster.any(but=node).admin("POST", "/cluster/actions/remove", {"node": node.title},
                                                          expect=(204, 409)) is None
                 and any(n["name"] == node.title and n["state"] == "REMOVED" for n in self.cluster[1].describe()["nodes"]),
                 60, "it is removed", 0.5)
        self.cluster.nodes.remove(node)
        self.addCleanup(node.kill)

        def refused():
            answer = node.client(key).get("/admin/v1/keys")
            return answer.status == 403 and answer.json["code"] == "NODE_REMOVED"
        wait_for(refused, 5, "it refuses admin calls")
        self.assertFalse(node.is_ready())
        self.assertIn("removed from its cluster", str(node.not_ready()))
        wait_for(lambda: "cluster.removed" in node.log_text(), 10, "it has stored its removal")
        node.kill()
        node.start(wait=False)  # without anybody who would tell it
        wait_for(lambda: self.answers(refused), 20, "it still does after a restart")

    @staticmethod
    def answers(condition):
        try:
            return condition()
        except (OSError, http.client.HTTPException):
            return False

    def test_a_copy_of_a_node_is_recognised(self):
        original = self.cluster[2]
        copy = self.cluster.make(2)
        type(self).programs.append(copy)
        copy.data, copy.log = self.folder / "copy-of-n2", self.folder / "copy-of-n2.log"
        shutil.copytree(original.data, copy.data)
        copy.start(wait=False)
        wait_for(lambda: not copy.running, 30, "the copy gives up")
        self.assertIn("another process is running on the original", copy.log_text())
        self.assertTrue(original.is_ready())


class NewBeginnings(ClusterCase):
    SIZE = 1

    def test_deleted_keys_stay_deleted(self):
        node = self.cluster[1]
        first = node.key
        second = node.admin("POST", "/keys", {"name": "second", "role": "admin"})["key"]
        backup = json.loads(node.ctl("--json", "backup", "create").stdout)["id"]
        node.key = second
        node.admin("DELETE", "/keys/admin")
        id = node.describe()["clusterId"]
        node.kill()
        self.assertEqual(recover(node, id, "--unsafe").returncode, 0)
        node.start(wait=False)
        wait_for(lambda: node.is_ready(), 30, "it is back")
        status = lambda n, key: n.client(key).get("/admin/v1/keys").status
        wait_for(lambda: status(node, second) == 200, 10, "the second key is good")
        self.assertEqual(status(node, first), 401)
        again = restored(type(self), node.data / "backups" / backup, "again", self.provider.port)
        again.wait_ready()
        self.assertEqual([status(again, key) for key in (first, second, again.key)], [401, 401, 200])


if __name__ == "__main__":
    main()
