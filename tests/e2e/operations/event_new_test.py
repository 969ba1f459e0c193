"""`event new`, the schema of event files in an outside validator, and the question about a postponed date."""
import json
import os
import pty
import re
import subprocess
import sys
import textwrap

from ctl_test import CtlCase
from harness import main
from programs import PROGRAMS, REPOSITORY

sys.path.insert(0, str(REPOSITORY / "tools"))
import event_schema  # noqa: E402

KINDS = ["concert", "series", "courses", "flash-sale", "gate"]
# Ajv with the parser that editors use. It prints the errors of each YAML text.
VALIDATE = """const [schema, texts] = JSON.parse(require('fs').readFileSync(0));
const check = new (require('ajv'))({allowUnionTypes: true, allErrors: true}).compile(schema);
const errorsIn = (text) => (check(require('yaml').parse(text)) ? [] : check.errors.map((e) => `${e.instancePath} ${e.message}`));
console.log(JSON.stringify(texts.map(errorsIn)))"""


class NewEvents(CtlCase):
    def new(self, kind, *more, **how):
        price = [] if kind in ("courses", "gate") else ["--price", "25"]
        return self.ctl("event", "new", kind, "--name", f"봄: {kind} #1", "--id", kind, "--starts-at", "2031-05-01 20:00",
                        "--time-zone", "asia/seoul", *price, *more, **how)

    def on_terminal(self, answers, *arguments):
        """Types each answer after a line that ends like a question. Returns the screen."""
        keyboard, terminal = pty.openpty()
        command = [PROGRAMS / "sluicectl", "--url", f"http://127.0.0.1:{self.node.port}", "--key-file", self.node.data / "admin.key", *arguments]
        with subprocess.Popen(command, stdin=terminal, stdout=terminal, stderr=terminal, cwd=self.files) as process:
            os.close(terminal)
            os.write(keyboard, "".join(answer + "\n" for answer in answers).encode())
            screen = b""
            try:
                while more := os.read(keyboard, 65536):
                    screen += more
            except OSError:  # the program has ended
                pass
        os.close(keyboard)
        self.assertEqual(process.returncode, 0, screen)
        return screen.decode()

    def schema_errors(self, texts):
        schema = self.node.client().get("/pages/event-file.schema.json").json
        done = subprocess.run(["node", "-e", VALIDATE], input=json.dumps([schema, texts]), capture_output=True, text=True, cwd=PROGRAMS.parent / "outside")
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def test_each_kind_applies_fits_the_schema_and_is_safe_from_scripts(self):
        for kind in KINDS:
            with self.subTest(kind):
                self.new(kind)
                text = (self.files / f"{kind}.yaml").read_text()
                self.assertLess(text.count("\n"), 35)
                self.assertEqual(self.schema_errors([text]), [[]])
                self.assertNotIn("warning", self.ctl("event", "check", "-f", f"{kind}.yaml").stderr)
                self.ctl("event", "apply", "-f", f"{kind}.yaml")
                event = self.node.admin("GET", "/events/" + {"series": "series-2031-05-01"}.get(kind, kind))
                self.assertEqual((event["name"], event["fairShare"], event["startsAt"]), (f"봄: {kind} #1", True, "2031-05-01T11:00:00.000Z"))
                self.assertNotEqual(event["identity"], "trusted")
        concert = self.node.admin("GET", "/events/concert")
        self.assertEqual((concert["categories"][0]["price"], concert["currency"]), (25, "KRW"))
        self.new("concert", "--currency", "EUR", "-o", "euro.yaml")
        self.assertIn("price: 25.00", (self.files / "euro.yaml").read_text())
        self.assertIn("exists", self.new("concert", code=1).stderr)

    def test_a_mistake_names_its_option_and_leaves_no_file(self):
        self.assertIn("--name", self.ctl("event", "new", code=2).stderr)
        self.assertIn("--starts-at", self.new("concert", "--starts-at", "2031-05-02T20:00", "-o", "none.yaml", code=2).stderr)
        self.assertIn("capacity", self.new("concert", "--places", "99999999", "-o", "none.yaml", code=2).stderr)
        self.assertFalse((self.files / "none.yaml").exists())

    def test_questions_on_a_terminal(self):
        answers = ["", "Spring Show", "", "Europe/Berlin", "tomorrow", "1.5.2031 20:00", "", "", "krw", "50000"]
        self.assertIn("Type one time, such as", self.on_terminal(answers, "event", "new"))
        self.ctl("event", "apply", "-f", "spring-show.yaml")
        event = self.node.admin("GET", "/events/spring-show")
        self.assertEqual((event["currency"], event["categories"][0]["price"], event["areas"][0]["capacity"]), ("KRW", 50_000, 100))

    def test_the_time_zone_is_the_users_unless_that_is_utc(self):
        options = ("event", "new", "courses", "--name", "Zoned", "--starts-at", "2031-05-01 20:00")
        self.assertIn("--time-zone", self.ctl(*options, code=2, env={**os.environ, "TZ": "UTC"}).stderr)
        self.ctl(*options, env={**os.environ, "TZ": "Asia/Seoul"})
        self.assertIn("timeZone: Asia/Seoul", (self.files / "zoned.yaml").read_text())

    def test_a_changed_date_can_be_a_postponement(self):
        def apply(day, *answers):
            self.write("run.yaml", "{id: run, name: Run, identity: keyed, timeZone: UTC, categories: [{id: a, price: 0}], "
                                   f"areas: [{{id: a, category: a, capacity: 9}}], dates: [2031-05-01T20:00, 2031-05-{day}T20:00]}}")
            screen = self.on_terminal([*answers, "y"], "event", "apply", "-f", "run.yaml")
            return screen, {e["id"]: e["startsAt"][:10] for e in self.node.client().get("/api/v1/events?series=run").json["events"]}
        apply("02")
        screen, dates = apply("09", "1")
        self.assertIn("{id: run-2031-05-02, startsAt: 2031-05-09T20:00}", screen)
        self.assertEqual(dates, {"run-2031-05-01": "2031-05-01", "run-2031-05-02": "2031-05-09"})
        self.assertEqual(len(apply("16", "no")[1]), 3)
        self.assertIn("lacks run-2031-05-02, ", apply("16", "yes")[0])  # also if the file adds no date

    def test_the_schema_takes_every_demo_and_every_example_of_the_manual(self):
        self.assertEqual(event_schema.OUTPUT.read_text(), event_schema.schema_text(), "run tools/event_schema.py")
        texts = {str(path): path.read_text() for path in (REPOSITORY / "tools/demo").rglob("*.yaml")}
        for page in [*(REPOSITORY / "docs/tutorials").glob("*.md"), *(REPOSITORY / "docs/how-to/sell").glob("*.md")]:
            for number, example in enumerate(re.findall(r"```yaml\n(.*?) *```", page.read_text(), re.S)):
                texts[f"{page} {number}"] = textwrap.dedent(example)
        self.assertGreater(len(texts), 30)
        self.assertEqual({name: errors for name, errors in zip(texts, self.schema_errors(list(texts.values()))) if errors}, {})

    def test_the_schema_finds_mistakes(self):
        wrong = ["identiy: keyed", "identity: open", "admission: {usersPerMinute: 0}", "areas: [{capacity: many}]", "dates: [{venu: Hall}]"]
        self.assertEqual([bool(errors) for errors in self.schema_errors(wrong)], [True] * len(wrong))


if __name__ == "__main__":
    main()
