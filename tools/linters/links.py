#!/usr/bin/env python3
"""Checks the references of the documentation: links, images, anchors and paths in Markdown files, and the pages that code names.
Also checks that the manual's index leads to every page."""
import collections
import functools
import os
import pathlib
import re
import sys
import urllib.parse
from typing import Iterator

INDEX = "docs/README.md"
NOT_SOURCES = re.compile(r"(build[^/]*|var|\.git)$|(.*/)?(node_modules|__pycache__|\.mypy_cache)$")
# Code in which page names are not checked: the schemas are frozen, and this checker's test names missing pages on purpose.
UNCHECKED = re.compile(r"proto/sluice/|tools/linters/links_test\.py$")

FENCE = re.compile(r"^ *(`{3,}).*?^ *\1", re.MULTILINE | re.DOTALL)
CODE_SPAN = re.compile(r"`[^`\n]*`")
LINK = re.compile(r"\]\(<?([^)\s>]+)>?(?: \"[^\"]*\")?\)|^\[[^\]]+\]: +(\S+)|<(?:a|img) [^>]*(?:href|src)=\"([^\"]+)\"", re.MULTILINE)
PAGE = re.compile(r"(?<![\w./-])docs/[\w/-]+\.md")
PATH = re.compile(r"(?<![\w./-])(?:src|tests|tools)/[\w./*-]*")
PLACEHOLDER = re.compile(r"\b(?!README)[A-Z]{3,}\b")


def blank(pattern: re.Pattern[str], text: str) -> str:
    """Removes the matches and keeps the line numbers."""
    return pattern.sub(lambda found: "\n" * found[0].count("\n"), text)


def anchors(text: str) -> set[str]:
    """The anchors of a page, as GitHub derives them from the headings."""
    text = blank(FENCE, text)
    found = set(re.findall(r"<a (?:id|name)=\"([^\"]+)\"", text))
    seen: collections.Counter[str] = collections.Counter()
    for heading in re.findall(r"^#+ +(.*)", text, re.MULTILINE):
        anchor = re.sub(r"[^\w -]", "", re.sub(r"\]\([^)]*\)", "", heading).strip().lower()).replace(" ", "-")
        found.add(f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor)
        seen[anchor] += 1
    return found


def source_files(root: pathlib.Path) -> Iterator[str]:
    for folder, folders, files in os.walk(root):
        base = pathlib.Path(folder).relative_to(root)
        folders[:] = sorted(name for name in folders if not NOT_SOURCES.match((base / name).as_posix()))
        yield from ((base / name).as_posix() for name in sorted(files))


class Checker:
    def __init__(self, root: pathlib.Path) -> None:
        self.root = root
        self.texts = {name: (root / name).read_text(errors="replace") for name in source_files(root) if (root / name).is_file()}
        self.links: dict[str, set[str]] = collections.defaultdict(set)
        self.anchors = functools.cache(lambda page: anchors(self.texts[page]))

    def resolves(self, target: str, anchor: str) -> bool:
        if target.startswith("..") or not (self.root / target).exists():
            return False
        return not anchor or not target.endswith(".md") or anchor in self.anchors(target)

    def exists(self, path: str) -> bool:
        """A path may be a pattern, end in a placeholder such as `tests/MODULE`, or name a header and its source file."""
        if placeholder := PLACEHOLDER.search(path):
            path = path[:placeholder.start()].rpartition("/")[0]
        path = path.rstrip("./")
        return any(self.root.glob(path)) or any(self.root.glob(path + ".[ch]pp"))

    def broken_references(self, name: str) -> Iterator[tuple[re.Match[str], str]]:
        text = self.texts[name]
        for found in PAGE.finditer(text):
            if found[0] not in self.texts:
                yield found, f"no such page: {found[0]}"
        if not name.endswith(".md"):
            return
        for found in PATH.finditer(text):
            if not self.exists(found[0]):
                yield found, f"no such path: {found[0]}"
        for found in LINK.finditer(blank(CODE_SPAN, blank(FENCE, text))):
            link = found[1] or found[2] or found[3]
            if urllib.parse.urlsplit(link).scheme:
                continue
            path, _, anchor = urllib.parse.unquote(link).partition("#")
            target = os.path.normpath(os.path.join(os.path.dirname(name), path)) if path else name
            self.links[name].add(target)
            if not self.resolves(target, anchor):
                yield found, f"broken link: {link}"

    def problems(self) -> Iterator[str]:
        for name in self.texts:
            if not UNCHECKED.match(name):
                for found, problem in self.broken_references(name):
                    line = found.string.count("\n", 0, found.start()) + 1
                    yield f"{name}:{line}: {problem}"
        for name in self.texts:
            if name.startswith("docs/") and name.endswith(".md") and name != INDEX and name not in self.links[INDEX]:
                yield f"{name}: not listed in {INDEX}"


def main() -> int:
    problems = list(Checker(pathlib.Path(__file__).resolve().parents[2]).problems())
    for problem in problems:
        print(problem, file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
