"""Every sentence of the page is said in every language it speaks, with the same gaps."""
import pathlib
import re
import unittest

PAGES = pathlib.Path(__file__).resolve().parents[2] / "src" / "web" / "buyer"
LANGUAGES = ("korean",)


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


def said_in_english():
    found = set()
    for file in PAGES.glob("*.js"):
        found |= set(sentences(file.read_text()))
    return found | set(re.findall(r"data-t>([^<]+)<", (PAGES / "index.html").read_text()))


def said_in(language):
    text = (PAGES / f"{language}.js").read_text()
    strings = r"""'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)\""""
    pairs = re.findall(rf"^  (?:(\w+)|{strings}):\s*(?:{strings}),$", text, re.M)
    return {(a or b or c).replace("\\'", "'"): d or e for a, b, c, d, e in pairs}


class Words(unittest.TestCase):
    def test_every_sentence_is_translated(self):
        english = said_in_english()
        self.assertGreater(len(english), 100)
        for language in LANGUAGES:
            known = said_in(language)
            self.assertEqual(sorted(english - known.keys()), [], f"missing in {language}.js")
            self.assertEqual(sorted(known.keys() - english), [], f"said nowhere any more, in {language}.js")
            for sentence, translated in known.items():
                gaps = set(re.findall(r"\{\d\}", translated))
                self.assertLessEqual(gaps, set(re.findall(r"\{\d\}", sentence)), sentence)


if __name__ == "__main__":
    unittest.main()
