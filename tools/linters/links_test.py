#!/usr/bin/env python3
"""The link check reports each kind of broken reference, and nothing else."""
import pathlib
import tempfile
import unittest

from links import Checker

TREE = {
    "docs/README.md": "[Guide](how-to/guide.md)",
    "docs/how-to/guide.md": "# Guide\n## Run `x --y`, twice\n## 한국어\n## Guide\n<a id=\"old\"></a>\n```sh\n# A comment\n```\n",
    "docs/map.png": "",
    "src/base/clock.hpp": "",
}


def problems(files: dict[str, str]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        root = pathlib.Path(folder)
        for name, text in (TREE | files).items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)
        return list(Checker(root).problems())


class Links(unittest.TestCase):
    def test_valid_references_pass(self) -> None:
        links = "".join(f"[a](../docs/how-to/guide.md#{anchor})" for anchor in ["run-x---y-twice", "한국어", "guide-1", "old"])
        self.assertEqual(problems({"src/README.md": f"# Top\n{links} [b](#top) ![c](../docs/map.png) [d](base) [e](https://x.example/y)"
                                                    " src/base/clock, `src/*/*.hpp`, src/LAYER/MODULE and src/base."}), [])

    def test_code_is_no_link_and_build_folders_are_no_sources(self) -> None:
        self.assertEqual(problems({"README.md": "`f[0](x)`\n```\n[a](b)\n```\n", "build-fuzz/README.md": "[a](b)"}), [])

    def test_broken_links_are_reported_with_their_line(self) -> None:
        for link in ["gone.md", "docs/gone.png", "#gone", "docs/how-to/guide.md#a-comment", "../"]:
            for text in [f"[two\nlines]({link})", f"\n![a]({link})", f"\n[a]: {link}", f"\n<img src=\"{link}\">"]:
                self.assertEqual(problems({"README.md": "```\n```\n" + text}), [f"README.md:4: broken link: {link}"])

    def test_missing_paths_are_reported(self) -> None:
        for path in ["src/clock.hpp", "src/*.cpp", "tests/MODULE", "tools/gone"]:
            self.assertEqual(problems({"README.md": f"`{path}`"}), [f"README.md:1: no such path: {path}"])

    def test_code_names_only_pages_that_exist(self) -> None:
        self.assertEqual(problems({"src/a.cpp": "// docs/how-to/guide.md\n// docs/guide.md", "proto/sluice/a.proto": "// docs/guide.md"}),
                         ["src/a.cpp:2: no such page: docs/guide.md"])

    def test_the_index_lists_every_page(self) -> None:
        self.assertEqual(problems({"docs/how-to/new.md": ""}), ["docs/how-to/new.md: not listed in docs/README.md"])


if __name__ == "__main__":
    unittest.main()
