"""The checks' own logic: what is measured, what CI selects, and when a pass counts."""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import selection
from progress import Test

REPOSITORY = pathlib.Path(__file__).resolve().parents[2]


class Measure(unittest.TestCase):
    def measure(self, *command):
        return subprocess.run([REPOSITORY / "tests/measure", *command], capture_output=True, text=True, timeout=60)

    def test_it_counts_a_process_that_outlives_its_parent(self):
        burn = "import time\nwhile time.process_time() < 0.5: pass"
        done = self.measure("bash", "-c", '("$0" -c "$1" &) | cat', sys.executable, burn)
        self.assertGreaterEqual(sum(map(float, re.findall(r"[\d.]+", done.stdout))), 0.49)

    def test_the_exit_code_is_the_tests(self):
        self.assertEqual([self.measure("bash", "-c", script).returncode for script in ("true", "exit 3", "kill -9 $$")], [0, 3, 137])
        self.assertEqual(self.measure("no-such-program").returncode, 77)


def suite(name, label, seconds=10):
    return Test(name, seconds, seconds, {"slots": 2}, {label}, ["run", name])


class Selection(unittest.TestCase):
    TESTS = [suite("unit", "check-basic"), suite("endless", "gate", 700),
             *(suite(f"{label}_{number}", label) for label in ("browser", "cluster", "gate", "payments") for number in range(25))]

    def chosen(self, commits, *changed):
        return {test.name for test in selection.choose(self.TESTS, list(changed), commits)}

    def test_the_choice_fits_however_much_has_changed(self):
        everything = [f"tests/e2e/{test.name}.py" for test in self.TESTS]
        chosen = selection.choose(self.TESTS, everything, 7)
        self.assertIn(self.TESTS[0], chosen)
        self.assertTrue(0.9 < selection.seconds_of(chosen) / (selection.SHARE * selection.seconds_of(self.TESTS)) <= 1)

    def test_a_changed_suite_comes_first_and_then_those_that_watch_a_change(self):
        for commits in range(20):
            chosen = self.chosen(commits, "tests/e2e/gate/gate_3.py", "cluster/raft/core.cpp")
            self.assertLessEqual({"gate_3", *(f"cluster_{number}" for number in range(25))}, chosen)

    def test_every_suite_that_fits_gets_its_turn(self):
        for commits_per_run in (1, 7, 20):
            ran = set().union(*(self.chosen(1000 + run * commits_per_run) for run in range(12)))
            self.assertEqual({test.name for test in self.TESTS} - ran, {"endless"})

    def test_the_watched_paths_exist(self):
        for paths in selection.WATCHED.values():
            self.assertEqual([path for path in paths if not (REPOSITORY / path).is_dir()], [])


class FullCheck(unittest.TestCase):
    """The real scripts in a repository whose --full has two tests. Each leaves a line in build/ran; `second` needs build/fixed."""

    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(REPOSITORY / "tools/checks", self.root / "tools/checks")
        (self.root / "tests").mkdir()
        for name in ("tools/check", "tools/release", "tools/lib.sh", "tests/measure", ".gitignore"):
            shutil.copy(REPOSITORY / name, self.root / name)
        (self.root / "tools/checks/parts.sh").write_text("""check_full() {
          also first 1 60 sh -c "echo first >>$PWD/build/ran"
          also second 1 60 sh -c "echo second >>$PWD/build/ran; test -e $PWD/build/fixed"
        }""")
        self.shell("git init -q && git config user.name Test && git config user.email test@example.org && git add -A && git commit -qm first\n"
                   "git rev-parse HEAD >tools/checks/full-passed && echo 1 >source && git add -A && git commit -qm second && mkdir build")

    def shell(self, script, exits=0):
        done = subprocess.run(["bash", "-ec", script], cwd=self.root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=60)
        self.assertEqual(done.returncode != 0, exits != 0, done.stdout)
        return done.stdout

    def ran(self, script, exits=0):
        self.shell(": >build/ran;" + script, exits)
        return sorted((self.root / "build/ran").read_text().split())

    def last_pass(self):
        return self.shell("source tools/lib.sh; source tools/checks/history.sh; describe_full_pass")

    def test_it_resumes_on_the_same_source_only(self):
        self.assertEqual(self.ran("tools/check --full", exits=1), ["first", "second"])
        self.assertEqual(self.ran("touch build/fixed; tools/check --full >build/log"), ["second"])
        self.assertIn("second failed earlier", (self.root / "build/log").read_text())
        self.assertEqual(self.ran("tools/check --full"), [])
        self.assertEqual(self.ran("tools/check --full -R first"), ["first"])
        self.assertEqual(self.ran("tools/check --full --again"), ["first", "second"])
        self.assertEqual(self.ran("echo 2 >source; tools/check --full"), ["first", "second"])

    def test_a_later_failure_cancels_a_pass(self):
        self.shell("touch build/fixed; tools/check --full -R second")
        self.shell("rm build/fixed; tools/check --full -R second", exits=1)
        self.assertIn("second", self.ran("tools/check --full", exits=1))

    def test_a_change_that_was_undone_cancels_the_passes(self):
        self.shell("tools/check --full", exits=1)
        self.assertEqual(self.ran("echo 2 >source; git checkout -q source; tools/check --full", exits=1), ["first", "second"])

    def test_a_selection_of_nothing_fails(self):
        self.shell("touch build/fixed; tools/check --full")
        self.shell("tools/check --full -R nothing", exits=1)

    def test_a_record_that_a_rebase_has_lost_is_refused(self):
        self.shell("touch build/fixed; tools/check --full; git commit -qa --amend -m squashed")
        self.assertIn("restore the file's previous version", self.shell("tools/check --full", exits=1))

    def test_only_a_whole_pass_on_a_commit_is_recorded(self):
        self.shell("tools/check --full", exits=1)
        self.shell("touch build/fixed; tools/check --full -R second")
        self.assertIn("not recorded", self.shell("touch untracked; tools/check --full; rm untracked"))
        self.assertIn("last passed 1 commits ago", self.last_pass())
        self.shell("tools/check --full; git commit -qam record")
        self.assertIn("has passed on this source", self.last_pass())

    def test_a_release_needs_a_pass_on_its_source(self):
        self.assertIn("has not passed on this source", self.shell("tools/release", exits=1))
        self.shell("touch build/fixed; tools/check --full; git commit -qam record; echo 2 >source")
        self.assertIn("has not passed on this source", self.shell("tools/release", exits=1))
        self.assertFalse((self.root / "build-release").exists())


if __name__ == "__main__":
    unittest.main()
