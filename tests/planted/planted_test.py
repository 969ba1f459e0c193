"""Tests of planted.py on small sources and tables."""
import pathlib
import tempfile
import unittest

import planted
from planted import Bug, Edit, TableError


def is_on(bug):
    return f'(::sluice::test::active_bug == "{bug}")'


class Edits(unittest.TestCase):
    def edited(self, text, *edits):
        return planted.with_edits(text, [Edit(bug, "a.cpp", old, new) for bug, old, new in edits]).partition("#line 1\n")[2]

    def test_two_bugs_edit_one_line(self):
        line = "if (a && b) pay();"
        self.assertEqual(self.edited(line, ("x", line, "if (!BUG && a && b) pay();"), ("y", line, "if (a && b) pay(BUG);")),
                         f"if (!{is_on('x')} && a && b) pay({is_on('y')});")

    def test_a_statement_is_inserted_whole(self):
        self.assertEqual(self.edited("if (a) b();", ("x", "if (a)", "if (BUG) return; if (a)")), f"if ({is_on('x')}) return; if (a) b();")

    def test_a_text_must_occur_once(self):
        for text, count in (("refund();", 0), ("pay(); pay();", 2)):
            with self.assertRaisesRegex(TableError, f"x: a.cpp has this text {count} times"):
                self.edited(text, ("x", "pay();", "if (!BUG) pay();"))

    def test_two_bugs_cannot_replace_the_same_words(self):
        with self.assertRaisesRegex(TableError, "x and y replace the same text"):
            self.edited("pay(a);", ("x", "(a)", "(BUG)"), ("y", "(a)", "(BUG + 1)"))


class Files(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)
        return self.root / name

    def test_a_bug_must_depend_on_its_switch(self):
        self.write("t.toml", "search = 's'\n[x]\neffect = 'e'\n[[x.edit]]\nfile = 'a.cpp'\nold = 'a'\nnew = 'b'\n")
        with self.assertRaisesRegex(TableError, "an edit that uses BUG"):
            planted.read_tables(self.root)

    def test_the_copy_changes_only_what_differs(self):
        kept, gone = self.write("src/kept.cpp", "kept"), self.write("src/gone.cpp", "gone")
        copy = self.root / "build-copy"
        planted.copy(self.root, {}, copy)
        written = (copy / "src/kept.cpp").stat().st_mtime_ns
        gone.unlink()
        self.write("src/new.cpp", "new")
        planted.copy(self.root, {"src/new.cpp": "edited"}, copy)
        self.assertEqual({path.name: path.read_text() for path in (copy / "src").iterdir()}, {kept.name: "kept", "new.cpp": "edited"})
        self.assertEqual((copy / "src/kept.cpp").stat().st_mtime_ns, written)

    def search(self, script):
        self.write("sim", f"#!/bin/sh\n{script}\n").chmod(0o755)
        planted.search(self.root, "x", Bug("sim", []))

    def test_a_search_fails_if_the_bug_is_not_found(self):
        with self.assertRaisesRegex(SystemExit, "x was not found"):
            self.search("true")

    def test_a_failure_without_the_bug_proves_nothing(self):
        with self.assertRaisesRegex(SystemExit, "also fails without the bug"):
            self.search("false")


if __name__ == "__main__":
    unittest.main()
