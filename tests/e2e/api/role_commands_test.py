#!/usr/bin/env python3
"""Runs sluicectl's commands with the weakest role and the narrowest scope that their routes allow."""
import json
import subprocess

from harness import PROGRAMS, Case, Customer, definition, main

SCOPES = {"all": {}, "event": {"events": ["own"]}, "series": {"series": ["season"]}}
# Role, scope and commands, in the order in which they run. Those with "!" must be forbidden.
COMMANDS = [
    ("caller", "all", ["status", "event list"]),
    ("door", "event", ["status", "checkin scan own {code} --scan-id first-scan", "checkin undo own {code} --scan-id first-scan"]),
    ("viewer", "all", ["status", "cluster status", "cluster audit", "consumer list", "payment list", "backup list", "log-level",
                       "inspect actors", "customer erasures"]),
    ("viewer", "event", ["status", "event show own", "event stats own", "event forecast own", "event watch --count 1", "verify",
                         "cluster where", "fairness own", "audit own", "seats list own", "report sales own", "!verify other",
                         "!report sales season"]),
    ("viewer", "series", ["verify", "report sales season", "event apply {dir}/season.json --confirm --dry-run", "!event apply {dir}/season.json --confirm"]),
    ("clerk", "event", ["find ann", "customer history ann", "reservations own", "reservation show {booking}", "tickets list {booking}",
                        "tickets print {booking} -o {dir}/tickets.pdf", "tickets reissue {booking} --yes", "waiting-list list own",
                        "seats withhold own A-2-1", "seats release own A-2-1", "report attendees own", "report ledger", "report ledger own",
                        "reservation create own --items A-1-5 --payment cash --amount 50.00", "refund list own",
                        "reservation exchange {booking} --give A-1-1 --take A-1-2 --reason wish --yes",
                        "refund create {booking} --amount 1.00 --reason wish --yes", "!event export own {dir}/clerk.jsonl"]),
    ("clerk", "series", ["report attendees season", "report ledger season"]),
    ("operator", "all", ["feed", "webhook list", "deadletter list", "edge show", "edge blocked", "customer export ann"]),
    ("operator", "event", ["event pause own", "event resume own", "event set own --users-per-minute 600", "report refunds own",
                           "area cancel own floor --reason rain --yes", "event export own {dir}/own.jsonl", "!event pause season"]),
    ("operator", "series", ["event apply {dir}/season.json --confirm", "!event apply {dir}/single.json", "!event apply {dir}/theirs.json",
                            "event pause season", "event resume season", "event message season Hello", "report refunds season",
                            "event set season --users-per-minute 900", "event close season"]),
    ("admin", "event", ["event cancel own --reason rain --yes"]),
    ("admin", "series", ["event delete season --force --yes"]),
]


class RoleCommands(Case):
    def test_each_command_with_its_weakest_key(self):
        node = self.make_node(provider=self.make_provider().start()).start()
        node.put_event(definition("own", area=5, tickets=True, series={"id": "season", "name": "Season"}))
        node.put_event(definition("other"))
        booking = Customer(node, "own", "ann").enter().buy("A-1-1")["reservationId"]
        code = node.admin("GET", f"/reservations/{booking}/tickets")["tickets"][0]["code"]
        season = definition("season", dates=["2031-06-01T20:00"])
        del season["startsAt"]
        for file in (season, {**season, "id": "theirs"}, definition("single")):
            (self.folder / f"{file['id']}.json").write_text(json.dumps(file))
        for role, scope, commands in COMMANDS:
            key = self.folder / f"{role}-{scope}.key"
            key.touch(0o600)
            key.write_text(node.admin("POST", "/keys", {"name": key.stem, "role": role, **SCOPES[scope]})["key"])
            for command in commands:
                with self.subTest(command, key=key.stem):
                    words = [word.format(booking=booking, code=code, dir=self.folder) for word in command.lstrip("!").split()]
                    done = subprocess.run([PROGRAMS / "sluicectl", "--url", f"http://{node.host}:{node.port}", "--key-file", key, *words],
                                          stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60)
                    self.assertEqual((done.returncode, "FORBIDDEN" in done.stderr), (1, True) if command[0] == "!" else (0, False), done.stderr)
                    if words[0] == "verify" and done.returncode == 0:
                        self.assertIn("own: ok", done.stdout)


if __name__ == "__main__":
    main()
