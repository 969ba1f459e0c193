"""A majority is lost for good: one survivor goes on with what it has, and says what is gone."""
import re
import shutil
import subprocess
import time

from backups import Destination, await_copied
from cluster import PARTITIONS, ClusterCase
from harness import PROGRAMS, Case, Customer, definition, main, wait_for


def recover(node, cluster, *more):
    return subprocess.run([str(PROGRAMS / "sluicectl"), "cluster", "recover", *more, "--data", node.data, cluster],
                          capture_output=True, text=True, timeout=60)


class Command(Case):
    def test_it_asks_for_any_free_port(self):
        """A script stands in for sluiced, since occupying port 8080 would disturb whatever else runs here."""
        folder = self.make_folder("recovery")
        (folder / "rocks").mkdir()
        (folder / "sluiced").write_text('#!/bin/sh\necho "$@"\n')
        (folder / "sluiced").chmod(0o755)
        done = subprocess.run([shutil.copy(PROGRAMS / "sluicectl", folder), "cluster", "recover", "--unsafe", "--data", folder, "id"],
                              env={"LD_LIBRARY_PATH": PROGRAMS.parent / "lib/sluice"}, capture_output=True, text=True, timeout=60)
        self.assertIn("--listen 127.0.0.1:0 ", done.stdout)


class MajorityLost(ClusterCase):
    def test_a_survivor_goes_on_with_what_it_has(self):
        self.cluster.put_event(definition("show", rows=2, seats=10))
        buyer = Customer(self.cluster[1], "show").enter()
        buyer.buy("A-1-1")
        survivor = self.cluster[3]
        wait_for(lambda: survivor.client().get("/api/v1/events/show/availability").json["blocks"][0]["confirmed"] == 1, 10,
                 "the survivor has the sale")
        self.cluster.await_equal_states()
        id = self.cluster.describe()["clusterId"]
        for number in (1, 2):
            self.cluster[number].kill()
        wait_for(lambda: survivor.client().get("/readyz").status == 503, 60, "alone, it is not ready", 0.2)
        self.assertIn("has no leader", self.assert_problem(survivor.client().get("/api/v1/events/other"), 503, "NODE_NOT_READY")["detail"])
        survivor.kill()

        told = recover(survivor, id)
        self.assertEqual(told.returncode, 2, told)
        self.assertIn("--unsafe", told.stderr)
        told = recover(survivor, "some-other", "--unsafe")
        self.assertEqual(told.returncode, 1, told)
        self.assertIn("nothing was changed", told.stderr)
        told = recover(survivor, id, "--unsafe")
        self.assertEqual(told.returncode, 0, told)
        self.assertIn("is now the whole cluster", told.stderr)
        survivor.start()
        wait_for(lambda: survivor.admin("GET", "/cluster")["epoch"] == 2, 20, "it is founded anew")
        told = [(a["what"], a["detail"]) for a in survivor.admin("GET", "/cluster/audit")["records"]]
        self.assertTrue(any("without a majority" in what and "epoch 2" in detail for what, detail in told), told)
        self.assertTrue(survivor.verify("show")["ok"])
        self.assertEqual(survivor.verify("show")["confirmed"], 1)
        survivor.resume_restored("show")
        again = Customer(survivor, "show").enter()
        self.assertEqual(again.try_hold({"seats": ["A-1-1"]}).status, 409)
        again.buy("A-1-2")


class PartitionsLost(ClusterCase):
    """Five nodes hold three copies of each partition: a survivor has some of them."""

    SIZE = 1

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cluster = cls.cluster
        for _ in range(4):
            cls.programs.append(cluster.add())
        cluster.replicate(3)
        cluster.await_replicated(3)
        held = {node: {p["id"] for p in cluster.describe()["partitions"] if node.id in p["voters"]} for node in cluster.nodes}
        cls.survivor = next(n for n in cluster.nodes[1:] if 0 in held[n] and 1 < len(held[n]) < PARTITIONS)
        cls.bystander = next(n for n in cluster.nodes if 0 not in held[n])  # the first node, perhaps: it had all of them once
        cls.held_by_first = held[cluster[1]]
        cls.lost = set(range(PARTITIONS)) - held[cls.survivor]
        cls.kept = held[cls.survivor] - {0}
        cls.stays, cls.gone = cls.event_in(cls.kept), cls.event_in(cls.lost)
        cls.came, cls.went = cls.event_in(cls.lost), cls.event_in(cls.kept)
        for event in (cls.stays, cls.gone, cls.came, cls.went):
            Customer(cls.survivor, event).enter().buy("A-1-1")
        cls.survivor.move(cls.came, min(cls.kept))
        cls.survivor.move(cls.went, min(cls.lost))
        wait_for(lambda: all(cls.survivor.stats(e)["confirmed"] == 1 for e in (cls.stays, cls.came)), 10, "the survivor has the sales")
        for p in held[cls.survivor]:  # its figures come from the leaders, which commit without it
            end = max(node.log_end(p) for node in cluster.nodes if p in held[node])
            wait_for(lambda: cls.survivor.log_end(p) >= end, 10, f"the survivor has the log of partition {p}")
        cls.id = cluster.describe()["clusterId"]
        for node in cluster.nodes:
            node.kill()
        cls.refused = recover(cls.bystander, cls.id, "--unsafe")
        cls.asked = recover(cls.survivor, cls.id, "--unsafe")
        cls.told = recover(cls.survivor, cls.id, "--unsafe", "--accept-loss")
        cls.survivor.start()
        wait_for(lambda: cls.survivor.admin("GET", "/cluster")["epoch"] == 2, 20, "it is founded anew")

    @classmethod
    def event_in(cls, partitions):
        """A new one, in one of these."""
        while True:
            event = f"show-{len(cls.cluster.homes)}"
            cls.cluster.put_event(definition(event, rows=2, seats=10))
            if cls.cluster.homes[event] in partitions:
                return event

    def listed(self):
        """Names by event."""
        return {e["id"]: e["name"] for e in self.survivor.client().get("/api/v1/events").json["events"]}

    def rename(self, event):
        self.survivor.put_event(definition(event, rows=2, seats=10, name="Second night"))
        wait_for(lambda: self.listed().get(event) == "Second night", 10, lambda: f"the list knows the new name of {event}; {self.listed()}")

    def places(self):
        told = self.survivor.ctl("cluster", "where")
        self.assertEqual(told.returncode, 0, told.stderr)
        return {line.split()[0]: line.split()[1:] for line in told.stdout.splitlines()[1:]}

    def test_who_has_no_catalogue_is_told_so_before_anything_changes(self):
        self.assertEqual(self.refused.returncode, 1, self.refused)
        self.assertIn("nothing was changed", self.refused.stderr)
        self.assertIn("partition 0", self.refused.stderr)

    def test_a_replica_of_before_it_was_moved_away_is_not_taken_for_a_present_one(self):
        """The first node held all partitions once. What was moved away it keeps for some seconds."""
        first = self.cluster[1]
        told = self.refused if self.bystander is first else recover(first, self.id, "--unsafe", "--accept-loss")
        if 0 not in self.held_by_first:
            return self.assertIn("no current copy of partition 0", told.stderr)
        listed = lambda word: {int(p) for p in re.findall(r"\d+", (re.findall(word + r"[^.]*partitions ([\d, ]+)", told.stderr) or [""])[0])}
        self.assertEqual(listed("OLD") | listed("LOST"), set(range(PARTITIONS)) - self.held_by_first, told.stderr)
        self.assertEqual(listed("LOST"), {int(p) for p in re.findall(r"partition.vacated partition=(\d+)", first.log_text())})

    def test_it_names_the_events_before_it_gives_them_up(self):
        self.assertEqual(self.asked.returncode, 1, self.asked)
        named = set(re.findall(r"show-\d+", self.asked.stderr))
        self.assertEqual(named, {e for e, home in self.cluster.homes.items() if home in self.lost} - {self.came} | {self.went})

    def test_it_says_what_is_lost(self):
        self.assertEqual(self.told.returncode, 0, self.told)
        self.assertRegex(self.told.stderr, "LOST.*: partitions " + ", ".join(map(str, sorted(self.lost))))

    def test_what_it_had_is_sold_on_and_the_list_hears_of_it(self):
        doubted = self.survivor.act(self.came, "reconcile")  # its first facts are lost with the partition it came from
        self.assertEqual(doubted["stopped"], ["A"])
        self.survivor.act(self.came, "reconcile", {"accept": [m["id"] for m in doubted["mismatches"]], "reason": "recovered"})
        self.survivor.resume_restored(self.stays)
        for event in (self.stays, self.came):
            again = Customer(self.survivor, event).enter()
            self.assertEqual(again.try_hold({"seats": ["A-1-1"]}).status, 409, event)
            again.buy("A-1-2")
            self.rename(event)

    def test_what_was_elsewhere_begins_again(self):
        for event in (self.gone, self.went):
            self.assertNotIn(event, self.listed())
            self.assertEqual(self.survivor.client().get(f"/api/v1/events/{event}").status, 404)
            self.survivor.put_event(definition(event, rows=2, seats=10))
            self.assertEqual(self.survivor.act(event, "reconcile", {"repair": True})["settled"], 1, "the provider has its payment")
            again = Customer(self.survivor, event).enter()
            self.assert_problem(again.try_hold({"seats": ["A-1-1"]}), 409, "SEAT_NOT_AVAILABLE")
            again.buy("A-1-2")
            self.rename(event)

    def test_an_event_that_moved_is_where_it_came_to(self):
        self.assertEqual(self.places()[self.came], [str(min(self.kept)), self.survivor.title, "-"])


class SeveralSources(ClusterCase):
    """Four members hold three copies, so none has all partitions."""

    SIZE = 1

    def prepare(self, name, *options):
        """Sells a seat in every partition, twice. Returns the cluster's id and two survivors, of which the first lacks a partition."""
        cluster = self.cluster = self.make_cluster(name, options=options)
        for _ in range(3):
            self.programs.append(cluster.add())
        cluster.replicate(3)
        cluster.await_replicated(3)
        while len(set(cluster.homes.values())) < PARTITIONS:
            cluster.put_event(definition(f"show-{len(cluster.homes)}"))
        for seat in ("A-1-1", "A-1-2"):
            self.sold = {event: Customer(cluster[1], event).enter().buy(seat)["reservationId"] for event in cluster.homes}
            if seat == "A-1-1":  # a checkpoint, and a log after it
                for node in cluster.nodes:
                    node.stop()
                cluster.restart_all()
        cluster.await_equal_states()
        held = {node: {p["id"] for p in cluster.describe()["partitions"] if node.id in p["voters"]} for node in cluster.nodes}
        first = min((n for n in cluster.nodes if 0 in held[n]), key=lambda n: len(held[n]))
        return cluster.describe()["clusterId"], first, next(n for n in cluster.nodes if len(held[n] | held[first]) == PARTITIONS)

    def assert_whole(self, node):
        node.start()
        for event, reservation in self.sold.items():
            self.assertEqual(node.admin("GET", f"/reservations/{reservation}")["state"], "CONFIRMED")
            self.assertEqual(self.assert_adds_up(node, event)["confirmed"], 2)
            node.resume_restored(event)
            Customer(node, event).enter().buy("A-1-3")
        node.kill()

    def test_another_survivor_has_the_rest(self):
        id, first, other = self.prepare("survivors")
        for node in self.cluster.nodes:
            if node is not other:
                node.kill()
        self.assertIn("another sluiced is using it", recover(first, id, "--unsafe", "--survivor", other.data).stderr)
        other.kill()
        self.assertIn("is not a node's data folder", recover(first, id, "--unsafe", "--survivor", other.data.parent).stderr)
        self.assertIn("LOST", recover(first, id, "--unsafe", "--accept-loss").stderr)  # in haste
        told = recover(first, id, "--unsafe", "--survivor", other.data)
        self.assertIn("It had a copy of every partition", told.stderr)
        self.assert_whole(first)

    def test_a_survivor_that_was_down_is_not_taken_for_current(self):
        id, first, other = self.prepare("was-down")
        only_there = {p["id"] for p in first.describe()["partitions"] if first.id not in p["voters"]}
        other.stop()
        for seat, pause in (("A-1-3", 2.5), ("A-1-4", 0)):  # longer than a leader goes on without a majority
            for event in self.sold:
                Customer(first, event).enter().buy(seat)
            time.sleep(pause)
        for node in self.cluster.nodes:
            node.kill()
        told = recover(first, id, "--unsafe", "--survivor", other.data)
        self.assertEqual(told.returncode, 1, told)
        self.assertEqual(set(re.findall(r"show-\d+", told.stderr)), {e for e, home in self.cluster.homes.items() if home in only_there})

    def test_the_backup_has_the_rest(self):
        backup = Destination(self.make_folder("backup"))
        id, first, _ = self.prepare("with-backup", *backup.options)
        await_copied(first)
        for node in self.cluster.nodes:
            node.kill()
        sources = ("--unsafe", "--from", backup.location, "--restore-identity", backup.key)
        self.assertRegex(recover(first, id, *sources).stderr, r"lose any change after 20\S+, where the backup ends: show-")
        self.assertIn("FROM THE BACKUP", recover(first, id, *sources, "--accept-loss").stderr)
        self.assert_whole(first)

    def test_the_backup_shows_that_a_lone_survivor_was_down(self):
        backup = Destination(self.make_folder("lone-backup"))
        cluster = self.make_cluster("lone", options=backup.options)
        for _ in range(2):
            self.programs.append(cluster.add())
        cluster.replicate(3)
        cluster.await_replicated(3)
        cluster.put_event(definition("show"))
        cluster.await_equal_states()
        id, first, down = cluster.describe()["clusterId"], cluster.nodes[0], cluster.nodes[2]
        down.stop()
        Customer(first, "show").enter().buy("A-1-1")
        await_copied(first)
        for node in cluster.nodes[:2]:
            node.stop()
        told = recover(down, id, "--unsafe")
        self.assertEqual(told.returncode, 1, told)
        self.assertRegex(told.stderr, "their copy was not up to date: show.*the continuous backup with --from")


if __name__ == "__main__":
    main()
