"""From a spreadsheet to a running sale with sluicectl: imports, included files, and commands on a whole series."""
from ctl_test import CtlCase
from harness import Customer, main

SEATS = "Block,Row,Seat,Category,Price,Off sale\nStalls,A,1-4,Front,30,\nStalls,A,5,,,House\n"
SERIES = """\
id: hamlet
name: Hamlet
include: hall.yaml
timeZone: Europe/Berlin
identity: trusted
dates:
  - 2031-05-01T20:00
  - 2031-05-02T20:00
"""


class Series(CtlCase):
    def test_a_series_from_an_import_to_its_deletion(self):
        self.ctl("event", "import-seats", self.write("hall.csv", SEATS), "-o", "hall.yaml")
        checked = self.ctl("event", "check", "-f", self.write("hamlet.yaml", SERIES))
        self.assertIn("up to 1,200 users per minute", checked.stdout)
        self.assertEqual(checked.stderr.count("/identity"), 1)
        applied = self.ctl_json("event", "apply", "-f", "hamlet.yaml")
        self.assertEqual([line.get("result") for line in applied], ["created", "created", None])

        buyer = Customer(self.node, "hamlet-2031-05-02", "ada")
        buyer.enter().hold("Stalls-A-4")
        self.ctl("event", "import-seats", self.write("hall.csv", SEATS.replace("1-4", "1-3")), "-o", "hall.yaml")
        self.assertIn("hamlet-2031-05-02: ", self.ctl("event", "apply", "-f", "hamlet.yaml", code=1).stderr)
        self.assertEqual(self.node.client().get("/api/v1/events/hamlet-2031-05-01").json["capacity"], 5)

        shorter = self.write("hamlet.yaml", SERIES.replace("  - 2031-05-02T20:00\n", ""))
        self.assertIn("would stay on sale", self.ctl("event", "apply", "-f", shorter, code=1).stderr)
        self.assertIn("hamlet-2031-05-02: not in the file", self.ctl("event", "apply", "-f", shorter, "--confirm").stdout)
        self.assertEqual(self.ctl("event", "pause", "hamlet").stdout.count(": paused"), 2)
        self.assertEqual(len(self.ctl_json("event", "list", "hamlet")[0]["events"]), 2)
        self.assertIn("needs confirmation", self.ctl("event", "delete", "hamlet", code=2).stderr)
        partly = self.ctl("event", "delete", "hamlet", "--yes", code=1)  # a seat is held on one date
        self.assertIn("hamlet-2031-05-01: deleted", partly.stdout)
        self.assertIn("failed for 1 of 2 dates", partly.stderr)
        self.assertIn("EVENT_UNKNOWN", self.ctl("event", "pause", "macbeth", code=1).stderr)

    def test_courses_from_a_table(self):
        table = "학수번호;교과목명;정원;학점;강의시간\nCS101;논리학;30;3;월,수 09:00-10:15\nCS102;대수학;0;3;\n"
        (self.files / "term.csv").write_bytes(table.encode("cp949"))
        self.ctl("event", "import-areas", "term.csv", "--waiting-list", "--time-zone", "Asia/Seoul", "--starts-at", "2031-03-03T09:00", "-o", "term.yaml")
        self.ctl("event", "apply", "-f", "term.yaml")
        area = self.node.client().get("/api/v1/events/term").json["areas"][0]
        self.assertEqual((area["name"], area["limitPerUser"], area["waitingList"], area["slots"][1]["text"]),
                         ("논리학", 1, True, "Wed 09:00-10:15"))
        shown = self.write("shown.yaml", self.ctl("event", "show", "term").stdout)
        self.assertIn("no changes", self.ctl("event", "apply", "-f", shown, "--dry-run").stdout)
        self.ctl("verify", "term")


if __name__ == "__main__":
    main()
