"""A node's log has a time in the future, because its clock was wrong from the start."""
import json
import time

from backup_test import restored
from clock_test import HOURS, Clock
from harness import Case, Customer, definition, main
from programs import wait_for
from readers import Member, facts, ids


def closes_in_an_hour(event):
    return definition(event, sale={"closesAt": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + HOURS))})


def await_phase(node, phase):
    wait_for(lambda: node.client().get("/api/v1/events/show/status").json.get("phase") == phase, 30, f"the sale is {phase}")


class FutureTime(Case):

    def start_ahead(self, name):
        """The wrong time has closed the sale "show"."""
        self.provider = self.make_provider(name + "-provider").start()
        node = self.make_node(name=name, provider=self.provider)
        clock = Clock(node)
        clock.shift(8 * HOURS)
        node.start()
        node.put_event(closes_in_an_hour("show"))
        await_phase(node, "CLOSED")
        return node, clock

    def test_after_a_restart_buyers_and_readers_go_on(self):
        node, clock = self.start_ahead("restarted")
        node.put_event(definition("other"))
        early = Customer(node, "other").enter()
        node.admin("POST", "/consumers", {"name": "books"})
        member = Member(node, "books", "one")
        seen = ids(member.read())
        member.commit()
        node.kill()
        clock.shift(0)
        node.start()

        await_phase(node, "OPEN")
        Customer(node, "show").enter().buy("A-1-1")
        early.http.close()
        early.buy("A-1-1")
        everything = ids(facts(node))
        wait_for(lambda: seen.extend(ids(member.read())) or set(everything) <= set(seen), 30, "the consumer reads on")
        self.assertEqual(len(seen), len(set(seen)))
        self.assertLess(member.commit().status, 300)
        self.assertFalse(set(ids(Member(node, "books", "one").read())) & set(seen))
        self.assertTrue(node.verify("show")["ok"])

    def test_its_backup_sells_again(self):
        node, _ = self.start_ahead("backed-up")
        told = node.ctl("--json", "backup", "create")
        self.assertEqual(told.returncode, 0, told)
        backup = node.data / "backups" / json.loads(told.stdout)["id"]
        node.kill()
        again = restored(type(self), backup, "again", self.provider.port)
        again.wait_ready()
        await_phase(again, "OPEN")
        again.resume_restored("show")
        Customer(again, "show").enter().buy("A-1-1")


if __name__ == "__main__":
    main()
