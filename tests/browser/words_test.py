"""Every sentence of the pages is translated, with the same gaps, in a file that is loaded when the sentence is shown."""
import re
import unittest

from programs import REPOSITORY

WEB = REPOSITORY / "src" / "api" / "web"


def sentences(source):
    """What stands in t`…`, gaps numbered as the page numbers them."""
    for start in re.finditer(r"(?<![\w$.])t`", source):
        at, said, gaps = start.end(), "", 0
        while source[at] != "`":
            if source.startswith("${", at):
                depth, at = 1, at + 2
                while depth:
                    depth += {"{": 1, "}": -1}.get(source[at], 0)
                    at += 1
                said += f"{{{gaps}}}"
                gaps += 1
            else:
                said += source[at]
                at += 1
        yield said


def modules(*entries):
    """The files and all that they import."""
    found, pending = set(), [WEB / entry for entry in entries]
    while pending:
        file = pending.pop().resolve()
        if file not in found:
            found.add(file)
            pending += [file.parent / name for name in re.findall(r"^(?:import|export|})[^'\n=(]*'(\.[^']+)';", file.read_text(), re.M)]
    return found


def english_in(files):
    found = set()
    for file in files:
        text = file.read_text()
        found |= set(re.findall(r"data-t>([^<]+)<", text) if file.suffix == ".html" else sentences(text))
    return found


def korean_in(file):
    strings = r"""'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)\""""
    pairs = re.findall(rf"^  (?:(\w+)|{strings}):\s*(?:{strings}),$", file.read_text(), re.M)
    return {(a or b or c).replace("\\'", "'"): d or e for a, b, c, d, e in pairs}


def translations(files):
    return {file: korean_in(file) for file in files if file.name == "korean.js"}


class Words(unittest.TestCase):
    maxDiff = None

    def check(self, files, loaded_before=frozenset()):
        english = english_in(files - loaded_before)
        self.assertGreater(len(english), 10)
        known = {}
        for file, korean in translations(files | loaded_before).items():
            for sentence, translated in korean.items():
                self.assertEqual(known.setdefault(sentence, translated), translated, f"translated in two ways: {sentence}")
                self.assertLessEqual(set(re.findall(r"\{\d\}", translated)), set(re.findall(r"\{\d\}", sentence)), sentence)
            if file not in loaded_before:
                with self.subTest(file=str(file.relative_to(WEB))):
                    self.assertEqual(sorted(korean.keys() - english), [], "translated, but not used in this bundle")
        self.assertEqual(sorted(english - known.keys()), [], "not translated")

    def test_the_page(self):
        self.check(modules("buyer/app.js", "buyer/index.html"))

    def test_the_purchase_bundle(self):
        self.check(modules("buyer/purchase/index.js"), modules("buyer/app.js"))

    def test_the_door_page(self):
        self.check(modules("door/door.js", "door/door.html"), modules("buyer/app.js"))

    def test_each_folder_of_the_console(self):
        for table in sorted(WEB.glob("console/*/korean.js")):
            with self.subTest(table.parent.name):
                self.check(set(table.parent.rglob("*.js")))


if __name__ == "__main__":
    unittest.main()
