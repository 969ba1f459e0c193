"""The manual against the programs: its commands are run, and what it says of commands and options is in their help.

Every page of docs/tutorials and docs/how-to gets a test, which runs all its blocks in order (see pages.py). If they need something
first, add a method named after the page, such as `waiting_lists`. It prepares that, and may run blocks itself in between.
"""
import http.server
import json
import re
import shutil
import sys
import threading
import unittest

import readme_test
from backups import await_copied
from harness import APPROVED, PROGRAMS, REPOSITORY, Case, Client, Customer, definition, free_port, main, wait_for
from hosted_provider import HostedProvider, url_of
from pages import Page, Shell, blocks_of, substitute
from readers import letters

sys.path.append(str(REPOSITORY / "tools"))
import cli_reference  # noqa: E402
import limits_reference  # noqa: E402

DOCS = REPOSITORY / "docs"
TUTORIALS = sorted(DOCS.glob("tutorials/**/*.md"))
HOW_TO = sorted(DOCS.glob("how-to/**/*.md"))


def tests_of(pages):
    """Gives the class one test for each page that has commands."""
    def add_tests(cls):
        for path in pages:
            name = path.stem.replace("-", "_")

            def test(self, path=path, name=name):
                self.page = self.open_page(path.relative_to(REPOSITORY))
                getattr(self, name, lambda: None)()
                self.page.finish()
            assert not hasattr(cls, f"test_{name}"), f"two pages are named {path.name}"
            if any(block.language == "sh" and not block.skip for block in blocks_of(path.read_text())):
                setattr(cls, f"test_{name}", test)
        return cls
    return add_tests


def api_key(output):
    return re.search(r"slk_\S+", output)[0]


def start_example_shop(page, heading, values):
    port = free_port()
    page.run(heading, values | {"3000": port}, background=True)
    wait_for(lambda: page.shell.run(f"curl -s http://127.0.0.1:{port}/")[0] == "0", 30, "the example shop answers", 0.1)


class Reading(unittest.TestCase):
    def test_blocks_are_found_with_their_directives(self):
        blocks = blocks_of("# Title\n```sh\n# no heading\ncurl x\n```\n<!-- test: expects two words -->\n```sh\necho two \\\n  words\n```\n"
                           "## Next\n1. Step\n\n   <!-- test: skip too slow -->\n   ```sh\n   sleep 9\n   ```\n```json\n{}\n```\n\n    a,b\n")
        self.assertEqual([(block.line, block.heading, block.language, block.text, block.expects, block.skip) for block in blocks],
                         [(3, "Title", "sh", "# no heading\ncurl x", None, None),
                          (8, "Title", "sh", "echo two \\\n  words", "two words", None),
                          (16, "Next", "sh", "sleep 9", None, "too slow"),
                          (19, "Next", "json", "{}", None, None),
                          (22, "Next", "", "a,b", None, None)])

    def test_only_whole_words_are_replaced(self):
        self.assertEqual(substitute("$KEY KEY-1 SLUICE_KEY KEYS :80 :8080", {"KEY": "k", "80": 1}), "k k-1 SLUICE_KEY KEYS :1 :8080")

    def test_no_command_hides_in_another_kind_of_block(self):
        for path in TUTORIALS + HOW_TO:
            for block in blocks_of(path.read_text()):
                if block.language != "sh":
                    self.assertNotRegex(block.text, r"(?m)^(\$ |tools/|(\S*/)?(sluicectl|sluiced|curl|openssl|systemctl) )",
                                        f"{path}:{block.line}: fence commands as sh")


class Help(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.programs = {name: cli_reference.Command(PROGRAMS / name) for name in cli_reference.PROGRAMS}

    def test_the_references_are_the_help_of_the_programs(self):
        for program in self.programs.values():
            path, text = cli_reference.page(program)
            self.assertEqual(path.read_text().splitlines(), text.splitlines(), f"{path} is out of date: run tools/cli_reference.py")

    def test_the_limits_are_those_of_the_code(self):
        self.assertEqual(limits_reference.PAGE.read_text(), limits_reference.page(), "run tools/limits_reference.py")

    def unknown_words(self, text):
        """The subcommands and options of the command lines in `text` that no help has."""
        text = re.sub(r"'[^'\n]*'|\"[^\"\n]*\"| #.*|\\\n", " ", text)
        for name, arguments in re.findall(r"(?m)(?:^|bin/|[;&|(] *)(sluicectl|sluiced) ([^\n;&|>)]*)", text):
            command = self.programs[name]
            flags = command.flags()
            for word in arguments.split():
                if word in command.subcommands:
                    command = command.subcommands[word]
                    flags |= command.flags()
                elif re.match(r"--?[a-z]", word):
                    if word.partition("=")[0] not in flags:
                        yield f"{command.name} {word}"
                elif command.subcommands and re.fullmatch(r"[a-z-]+", word):
                    yield f"{command.name} {word}"

    def test_mistakes_are_noticed(self):
        text = "sluicectl --url NODE event set x \\\n --mode off --gone # --note\nbuild/bin/sluicectl event gone; sluiced --site='a --b' --gone"
        self.assertEqual(list(self.unknown_words(text)), ["sluicectl event set --gone", "sluicectl event gone", "sluiced --gone"])

    def test_every_command_and_option_exists(self):
        """Also in blocks that are skipped, and in the text."""
        for path in [REPOSITORY / "README.md", *DOCS.glob("**/*.md")]:
            text = path.read_text()
            code = [block.text for block in blocks_of(text)] + re.findall(r"(?<!`)`([^`\n]+)`", text)
            with self.subTest(page=path.name):
                self.assertEqual(list(self.unknown_words("\n".join(code))), [])


@tests_of(TUTORIALS)
class Tutorials(readme_test.BesideToolsRun):
    def theatre(self):
        self.page.shell.run("cp tools/demo/plan.json .")
        self.page.run("Begin")
        (self.page.shell.folder / "macbeth.yaml").write_text(self.page.example("Set up"))

    def flash_sale(self):
        key = api_key(self.page.run("Running a flash sale"))
        start_example_shop(self.page, "Running a flash sale", {"slk_…": key})
        self.page.run("Begin")
        (self.page.shell.folder / "hoodies.yaml").write_text("".join(self.page.example("Set up", number) for number in range(4)))

    def university(self):
        """The page's own event file, with a key in place of the identity provider."""
        shell = self.page.shell
        shell.run("cp tools/demo/courses.csv .")
        self.page.run("Begin")
        self.page.run("Set up")
        public_key = shell.run("openssl genpkey -algorithm ED25519 -out portal.pem && openssl pkey -in portal.pem -pubout")[1]
        event = self.page.example("Set up", 1)
        event = re.sub(r"(?m)^identityProvider:.*\n", lambda _: f"identityKey: {json.dumps(public_key)}\n", event)
        (shell.folder / "registration.yaml").write_text(event)
        status, output = shell.run("sluicectl event apply -f registration.yaml")
        self.assertEqual(status, "0", output)


class Accepting(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


@tests_of([*HOW_TO, DOCS / "reference/feed.md"])
class HowTo(Case):
    """Pages cancel, erase and restore, so each has its own node. It sells the demo's concert, with user ids and tickets."""

    def open_page(self, path):
        self.provider = HostedProvider.start_for(self, path.stem)
        self.addCleanup(self.provider.end)
        self.node = self.make_node("--webhook-allow", "127.0.0.1", name=path.stem, provider=self.provider).start()
        self.addCleanup(self.node.end)
        self.shell = Shell(self.make_folder(f"{path.stem}/shell"), self.node.port, self.node.data)
        self.addCleanup(self.shell.end)
        self.apply_concert()
        url = url_of(self.node)
        return Page(path, self.shell, {"http://127.0.0.1:8080": url, "https://tickets.example": url, "SLUICE": url})

    # ---- what the pages need ----

    def sh(self, commands):
        status, output = self.shell.run(commands)
        self.assertEqual(status, "0", f"{commands}\n{output}")
        return output

    def write(self, name, text):
        (self.shell.folder / name).write_text(text)

    def apply_concert(self, **settings):
        self.write("concert.json", json.dumps({"include": "tools/demo/concert.yaml", "id": "concert", "name": "Concert",
                                               "startsAt": "2030-06-21T20:00", "timeZone": "Europe/Berlin", "identity": "trusted", "tickets": True,
                                               "sharedAddresses": ["127.0.0.1"], **settings}))
        self.sh("sluicectl event apply -f concert.json")

    def book(self, *items, user=None, event="concert", **payment):
        """A buyer with `reservation_id`. An item is a seat's id, or an item of a hold."""
        buyer = Customer(self.node, event, user).enter()
        hold = buyer.try_hold({"items": [{"seat": item} if isinstance(item, str) else item for item in items]})
        self.assertEqual(hold.status, 201, hold)
        paid = buyer.try_pay(hold.json["holdId"], {"method": "card", "card": APPROVED, **payment}, wait=10)
        buyer.reservation_id = paid.json["reservationId"]
        buyer.await_state(buyer.reservation_id, "CONFIRMED")
        return buyer

    def short_code(self, buyer):
        return buyer.http.get(f"/api/v1/reservations/{buyer.reservation_id}/tickets", buyer.token).json["tickets"][0]["shortCode"]

    def backup(self):
        return re.search(r"(?m)^folder +(\S+)", self.sh("sluicectl backup create"))[1]

    def restore(self, backup):
        self.node.stop()
        backup = shutil.move(backup, self.shell.folder)
        shutil.rmtree(self.node.data)
        self.sh(f"sluiced --data {self.node.data} --restore {backup} --exit-after-restore")
        self.node.start()

    def lose_a_sale(self, seat):
        """The id of a reservation that a restore has lost."""
        backup = self.backup()
        reservation = self.book(seat).reservation_id
        self.restore(backup)
        return reservation

    def failed_refund(self, seat):
        reservation = self.book(seat).reservation_id
        self.provider.habits(refunds="refuse")
        self.assertEqual(self.shell.run(f"sluicectl refund create {reservation} --reason test --yes --wait 30")[0], "1")
        self.provider.behave()
        return reservation

    # ---- sell ----

    def events(self):
        self.write("spring-show.yaml", self.page.example("Create an event"))
        self.page.values["RESERVATION_ID"] = self.book("B-A-1").reservation_id
        self.apply_concert(startsAt=self.sh("date -u -d yesterday +%FT%R").strip(), admission={"activeTtlSeconds": 5})
        self.node.act("concert", "close")
        wait_for(lambda: self.node.stats("concert")["activeUsers"] == 0, what="the visit ends", every=0.2)
        wait_for(lambda: self.node.client().get("/api/v1/events/concert/order").json.get("says", {}).get("final"), 30,
                 "the signed statement of the queue's order, which is the event's last record", 0.1)

    def importing(self):
        self.write("seats.csv", self.page.example("Seat lists"))
        self.sh("cp tools/demo/courses.csv . && "
                "sed 's/Premium/Stalls/g; s/First/House/g; s/Second/Wheelchair/g; s/Third/Companion/g' tools/demo/plan.json >plan.json")

    def importing_courses(self):
        self.sh("cp tools/demo/courses.csv .")

    def series(self):
        self.write("hamlet.yaml", self.page.example("Series"))
        self.write("hall.yaml", "categories: [{id: stalls, price: 49.00}]\nareas: [{id: floor, category: stalls, capacity: 9}]\n")

    def seating(self):
        self.write("hamlet.yaml", "id: hamlet\nname: Hamlet\nstartsAt: 2030-04-02T19:30\ntimeZone: UTC\nidentity: trusted\n"
                   "categories: [{id: stalls, price: 49.00}]\n"
                   "areas: [{id: standing, category: stalls, capacity: 50}]\n" + self.page.example("Describing the hall"))
        self.sh("sluicectl event apply -f hamlet.yaml")

    def ticket_types_and_rules(self):
        self.apply_concert(ticketTypes=[{"id": "adult", "name": "Adult"}])
        self.node.put_event(definition("registration", buyerGroups=[{"id": "overload"}]))
        self.page.values["RESERVATION"] = self.book("A-1-1", "A-1-2", {"area": "floor"}).reservation_id

    def related_items(self):
        examples = ("Extras", "Items that require others", "A shared capacity")
        for n, heading in enumerate(examples):
            self.write(f"part{n}.yaml", self.page.example(heading))
        self.write("term.yaml", "id: term\nname: Term\nstartsAt: 2030-04-02T19:30\ntimeZone: UTC\nidentity: trusted\n"
                   "include: [part0.yaml, part1.yaml, part2.yaml]\n"
                   "categories: [{id: standing, price: 9.00}]\nareas:\n  - {id: bio, category: standing, capacity: 9, groups: bio-lecture}\n"
                   "  - {id: bio-lab-a, category: standing, capacity: 9, groups: bio-lab}\n")
        self.sh("sluicectl event apply -f term.yaml")
        self.page.values["RESERVATION"] = self.book({"area": "bio"}, {"area": "bio-lab-a"}, {"area": "parking"}, event="term").reservation_id

    def languages(self):
        event = "id: winter\nname: Winterkonzert\nstartsAt: 2030-12-02T19:30\ntimeZone: UTC\nidentity: trusted\n" \
                "ticketTypes: [{name: Ermäßigt}]\n" \
                "categories: [{id: a, name: Parkett, price: 9.00}]\nareas: [{id: hall, category: a, capacity: 9}]\n"
        self.write("winter.yaml", event + self.page.example("Languages"))
        self.write("swedish.yaml", event + self.page.example("Add a language"))
        self.write("de.po", self.page.example("Change a sentence"))
        (self.shell.folder / "po").symlink_to(REPOSITORY / "po")
        # The translator's work.
        self.sh("""msginit() { command msginit "$@" && sed -i '/^msgid "Join the line"$/{n;s/""/"Ställ dig i kön"/}' sv.po; }""")

    def tickets(self):
        self.write("login.txt", "user:password\n")
        self.page.run("Set up")
        self.write("message.txt", "The south entrance is closed.\n")
        self.apply_concert(notices="en")
        self.page.values |= {"hamlet-2030-04-02": "concert", "balcony": "B", "DOOR_KEY": api_key(self.page.run("Check tickets at the door")),
                             "7KQ4M-XD2HC": self.short_code(self.book("B-A-1"))}

    def tax_and_receipts(self):
        self.write("hamlet.yaml", "id: hamlet\nname: Hamlet\nstartsAt: 2030-04-02T19:30\ntimeZone: UTC\nidentity: trusted\n"
                   "areas: [{id: parking, category: parking, capacity: 9}]\n"
                   + self.page.example("Say who sells") + self.page.example("Tax and a booking fee"))
        self.sh("sluicectl event apply -f hamlet.yaml")
        reservation = self.page.values["RESERVATION"] = self.book({"area": "parking"}, event="hamlet", name="Ann").reservation_id
        self.sh(f"sluicectl refund create {reservation} --reason test --yes --wait 30")

    def waiting_lists(self):
        self.node.put_event(definition("spring", areas=[{"id": "lab", "category": "seat", "capacity": 1, "waitingList": True}]))
        self.book({"area": "lab"}, event="spring")
        joined = self.page.run("Join a list", {"TOKEN": Customer(self.node, "spring").enter().token})
        self.page.values["17"] = re.search(r'"entryId":(\d+)', joined)[1]

    def exchanges(self):
        self.node.put_event(definition(
            "spring", areas=[{"id": area, "category": "seat", "capacity": 9} for area in ("maths-a", "maths-b", "parking")],
            ticketTypes=[{"id": "adult", "name": "Adult"}, {"id": "child", "name": "Child", "price": 1000}]), confirm=True)
        buyer = self.book("A-1-1", "A-1-2", {"area": "maths-a"}, {"area": "parking"}, event="spring")
        self.book({"area": "maths-a"}, event="spring")
        self.page.values |= {"TOKEN": buyer.token, "RESERVATION": buyer.reservation_id}

    def refunds(self):
        reservation = self.book("B-A-1", "B-A-2", user="ann@example.org").reservation_id
        self.page.run("Find a reservation", {"RESERVATION": reservation, "pi_3Nx…": reservation})
        self.page.run("Refund a reservation", {"RESERVATION": reservation})
        self.page.run("Money owed", {"RESERVATION": self.failed_refund("B-B-1")})
        self.page.run("Money owed", {"RESERVATION": self.failed_refund("B-B-2")})
        self.provider.habits(refunds="refuse")
        reservation = self.book("B-A-2", "B-A-3").reservation_id
        self.page.run("HTTP API", {"id": reservation})
        wait_for(lambda: self.node.admin("GET", "/events/concert/refunds?state=owed")["refunds"], what="the refund fails")
        self.provider.behave()
        self.page.run("HTTP API", {"id": reservation})
        wait_for(lambda: self.node.admin("GET", f"/reservations/{reservation}")["refunds"][-1]["state"] == "SUCCEEDED")
        lost = self.lose_a_sale("B-C-1")
        self.sh("sluicectl reconcile concert --repair --yes")
        self.page.run("Give a restored booking back", {"RESERVATION": lost})

    def support(self):
        self.apply_concert(contact="optional", buyerName="optional")
        buyer = self.book("A-1-2", user="ann", email="ann@example.com", name="Ann Minjun")
        self.page.run("Find a customer", {"7KQ4M-XD2HC": self.short_code(buyer)})

    def box_office(self):
        seminar = [{"id": "seminar", "category": "seat", "capacity": 1, "waitingList": True}]
        self.sh("sluicectl event delete concert --yes")
        for event in ("concert", "concert-2"):
            self.node.put_event(definition(event, rows=5, seats=10, areas=seminar, offSale=[{"id": "house", "seats": ["A-2-1"]}]))
        self.book({"area": "seminar"})
        guest = re.search(r"/tickets/(\w+)/", self.page.run("Book").split("A-1-1")[-1])[1]
        for heading in ("Preview, then commit", "Overrides"):
            self.page.run(heading, {"RESERVATION": guest})
        for heading, seats, payment in (("Another date, or dearer seats", "A-5-1,A-5-2", "cash"), ("Invoices", "A-5-3", "invoice"),
                                        ("Cash refunds", "A-5-4", "cash")):
            booking = json.loads(self.sh(f"sluicectl --json reservation create concert --items {seats} --payment {payment}"))
            self.page.run(heading, {"RESERVATION": booking["reservationId"]})

    def my_bookings(self):
        for event in ("registration", "autumn"):
            self.node.put_event(definition(event, identity="keyed"))
        self.page.values["CALLER_KEY"] = api_key(self.sh("sluicectl key create portal --role caller"))

    def reports(self):
        self.book("B-A-1")
        self.node.put_event(definition("autumn", areas=[{"id": "maths-101", "category": "seat", "capacity": 9}]))

    def personal_data(self):
        self.apply_concert(contact="optional")
        self.book("B-A-1", user="ann")
        self.book("B-A-2", email="ann@example.org")

    # ---- integrate ----

    def going_live(self):
        self.sh("sluicectl event delete concert --yes")
        self.page.values["/usr/share/doc/sluice/examples"] = "tools/demo"

    def external_checkout(self):
        self.apply_concert(payment="external")
        key = api_key(self.page.run("Set up"))
        start_example_shop(self.page, "Set up", {"slk_…": key})
        backup = self.backup()
        self.page.values |= {"KEY": key, "HOLD": Customer(self.node, "concert", "ann").enter().hold("B-A-1", "B-A-2")}
        self.page.run("Sell")
        reservation = re.search(r'"reservationId":"(\w+)"', self.page.run("Sell"))[1]
        self.page.run("Refund", {"RESERVATION": reservation})
        self.restore(backup)
        self.page.values |= {"KEY": api_key(self.sh("sluicectl key create shop --role caller")), "…": reservation}

    def login(self):
        self.node.stop()
        self.node.options += ("--public-url", url_of(self.node), "--login", f"campus,issuer=http://localhost:{free_port()},client-id=sluice")
        self.node.start()

    def gate(self):
        self.page.values |= {"3000": free_port(), "8000": free_port(), "--role gate": f"--role gate --nodes 127.0.0.1:{self.node.port}"}

    def webhooks(self):
        self.write("login.txt", "user:password\n")
        nobody = f"http://127.0.0.1:{free_port()}"
        self.page.values |= {"https://shop.example": nobody, "https://pager.example": nobody}
        self.page.run("Add a webhook")
        self.book("B-A-1")
        letter = wait_for(lambda: letters(self.node), what="a delivery fails")[0]["id"]
        self.page.values["f_3_1z_0_ofs2k0a1"] = letter.partition(":")[2]

    def feed(self):
        self.book("B-A-1")

    # ---- operate ----

    def install(self):
        self.node.stop()
        self.page.values |= {"DIR": "data", "8080": self.node.port, "8090": self.provider.port, "NAME": "ann", "ROLE": "viewer",
                             "FILE": "recovered.key"}
        self.page.run("Start and stop", background=True)

    def backups(self):
        recipient = re.search(r"age1\w+", self.page.run("Set up continuous backup"))[0]
        destination = self.node.data.with_name("destination")
        destination.mkdir()
        self.page.values |= {"DESTINATION": str(destination), "NEW": "restored"}
        self.node.stop()
        self.node.options += ("--backup-destination", destination, "--backup-recipient", recipient)
        await_copied(self.node.start())
        self.page.run("Set up continuous backup")
        self.node.stop()
        self.assertIn("the end of the log", self.page.run("Restore a backup"))

    def after_a_restore(self):
        self.lose_a_sale("B-A-1")

    def monitoring(self):
        self.page.run("Set up alerts", {"/etc/sluice/secrets": "."})
        receiver = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Accepting)
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        self.addCleanup(receiver.server_close)
        self.addCleanup(receiver.shutdown)
        self.node.stop()
        self.node.options += ("--alert-webhook", f"http://127.0.0.1:{receiver.server_port}/",
                              "--alert-webhook-secret-file", self.shell.folder / "alerts.secret")
        self.page.values["NODE"] = url_of(self.node.start())

    def checks(self):
        reservation = self.book("B-A-1").reservation_id
        self.page.run("Checking a sale")
        self.lose_a_sale("B-A-2")
        self.page.run("Resolve a mismatch")
        self.page.run("Resolve a mismatch")
        refund = Client(self.provider.port).post("/v1/partial-refunds", {"reference": reservation, "amount": 100, "currency": "EUR"},
                                                 None, "in-the-dashboard")
        self.assertEqual(refund.status, 200, refund)
        report = self.shell.run("sluicectl --json reconcile concert 2>/dev/null")[1]
        self.page.values["ID"] = json.loads(report)["mismatches"][0]["id"]

    def cluster(self):
        cluster_id = re.search(r"(?m)^cluster +([^\s,]+)", self.sh("sluicectl cluster status --wait 20"))[1]
        self.page.run("Move an event to another partition")
        self.node.stop()
        self.page.run("Recover from the loss of a majority", {"DIR": self.node.data, "CLUSTER-ID": cluster_id})

        port = free_port(beside=[10, -1000])
        self.addCleanup(self.shell.run, "tools/cluster down")
        self.page.run("Try a cluster on one machine", {"up 3": f"up 3 --port {port} --partitions 4"})
        self.sh(f"tools/cluster start 2; export SLUICE_URL=http://127.0.0.1:{port} SLUICE_ADMIN_KEY_FILE=var/cluster/admin.key")
        self.sh("sluicectl cluster status --wait 120")
        self.sh("sluicectl cluster replication 1")  # so that a node can be spared
        self.page.run("Remove a node", {"NODE": "n3"})
        self.sh("sluicectl cluster status --wait 120")
        self.page.values["NODE"] = "n2"


if __name__ == "__main__":
    main()
