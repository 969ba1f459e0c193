#!/usr/bin/env python3
"""Writes docs/reference/sluiced.md and docs/reference/sluicectl.md from the help of every command.

Usage: tools/cli_reference.py. SLUICE_BIN names the folder of the programs (build/bin).
"""
import collections
import os
import pathlib
import re
import subprocess
import sys

REPOSITORY = pathlib.Path(__file__).resolve().parents[1]
PROGRAMS = ["sluiced", "sluicectl"]
COLUMN = 30  # where CLI11 begins a description; a longer signature has a line of its own
SECTION = re.compile(r"\n\n(Positionals|Options|Subcommands|Commands to .*):((?:\n  .*)+)")

Entry = collections.namedtuple("Entry", "signature description")


def entries(section):
    found = []
    for first, rest in re.findall(rf"\n(  \S.*)((?:\n {{{COLUMN}}}.*)*)", section):
        signature, description = (first, rest) if rest else (first[:COLUMN], first[COLUMN:])
        found.append(Entry(signature.strip(), " ".join(description.split())))
    return found


class Command:
    """The help of a command, and of all commands below it."""

    def __init__(self, program, *words):
        self.name = " ".join([program.name, *words])
        text = subprocess.run([program, *words, "--help"], check=True, capture_output=True, text=True).stdout
        sections = {name: entries(body) for name, body in SECTION.findall(text)}
        self.about, self.usage, self.footer = (part.strip() for part in re.split(r"(?m)^Usage: (.*)", SECTION.sub("", text), maxsplit=1))
        self.usage = self.usage.replace(str(program), program.name)
        self.arguments = sections.pop("Positionals", [])
        self.options = sections.pop("Options", [])
        self.groups = sections
        self.subcommands = {}  # also by alias
        for entry in sum(self.groups.values(), []):
            names = entry.signature.split(", ")
            self.subcommands |= dict.fromkeys(names, Command(program, *words, names[0]))

    def flags(self):
        return {flag for option in self.options for flag in re.findall(r"--?[\w-]+", option.signature.split()[0])}


def prose(text):
    """Escapes what Markdown would interpret outside code spans."""
    return re.sub(r"(`[^`]*`)|([*<\\])", lambda found: found[1] or "\\" + found[2], text)


def row(entry):
    """CLI11's signature, such as `--ttl N:UINT in [1 - 9]=5 Needs: --x`, becomes a name, a value and notes."""
    name, _, value = entry.signature.partition(" ")
    notes = [prose(entry.description).rstrip(".")]
    # A value may be named with an equals sign too: CATEGORY=AMOUNT, ROLE=HEADING.
    for pattern, note in [(r"REQUIRED()", "Required"), (r"Excludes: (.*)", "Excludes `{}`"), (r"Needs: (.*)", "Needs `{}`"),
                          (r"\(Env:(\w+)\)", "Environment: `{}`"), (r"=(?!AMOUNT|HEADING|VALUE|NEW|FIRST|ROWS)(\S+)", "Default: `{}`")]:
        if found := re.search(pattern, value):
            notes.insert(1, note.format(found[1].strip()))
            value = value.replace(found[0], "")
    value = re.sub(r"(^|:)(\w+):\2\b", r"\1\2", " ".join(value.split()).lstrip(":"))
    cells = [f"`{name.replace(',', ', ')}`", value and f"`{value}`", ". ".join(notes)]
    return "| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |"


def table(heading, rows):
    return ["\n".join([heading, "|---" * (heading.count("|") - 1) + "|", *rows])] if rows else []


def paragraphs(command, parent=None):
    """What every command repeats, the help options and the footer, is shown only for the program."""
    yield "#" * len(command.name.split()) + " " + command.name
    if not parent:
        yield f"This page is generated from `{command.name} --help` by `tools/cli_reference.py`. Do not edit it."
    yield prose(command.about.rstrip(".")) + "."
    yield f"```text\n{command.usage}\n```"
    options = [option for option in command.options if not (parent and "--help" in option.signature)]
    yield from table("| Argument | Value | Meaning |", [row(entry) for entry in command.arguments + options])
    if command.footer and not (parent and command.footer == parent.footer):
        yield f"```text\n{command.footer}\n```"
    for group, members in command.groups.items():
        named = [(word, command.subcommands[word]) for entry in members for word in entry.signature.split(", ")]
        yield from table(f"| {group.replace('Subcommands', 'Command')} | Purpose |",
                         [f"| [`{word}`](#{below.name.replace(' ', '-')}) | {prose(below.about)} |" for word, below in named])
    for below in dict.fromkeys(command.subcommands.values()):
        yield from paragraphs(below, command)


def page(command):
    """The path and the text of a program's reference."""
    return REPOSITORY / "docs" / "reference" / f"{command.name}.md", "\n\n".join(paragraphs(command)) + "\n"


def main():
    if sys.argv[1:]:
        sys.exit(__doc__.strip())
    folder = pathlib.Path(os.environ.get("SLUICE_BIN") or REPOSITORY / "build" / "bin").resolve()
    for program in PROGRAMS:
        path, text = page(Command(folder / program))
        path.write_text(text)


if __name__ == "__main__":
    main()
