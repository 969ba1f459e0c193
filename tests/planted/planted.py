"""Usage: planted.py check | list | copy FOLDER | search PROGRAMS BUG

  check   every edit of the tables applies to the source
  list    print the names of the bugs
  copy    make FOLDER a copy of the source with all edits
  search  prove that the programs in the folder PROGRAMS, built from that copy, find the bug"""
import dataclasses
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tomllib

HERE = pathlib.Path(__file__).resolve().parent
REPOSITORY = HERE.parents[1]
SEEDS_MAX = 5000
HANG_SECONDS = 120  # a run takes less than one


class TableError(Exception):
    pass


@dataclasses.dataclass
class Edit:
    bug: str
    file: str
    old: str
    new: str


@dataclasses.dataclass
class Bug:
    search: str
    edits: list[Edit]


def read_tables(folder: pathlib.Path) -> dict[str, Bug]:
    bugs: dict[str, Bug] = {}
    for path in sorted(folder.glob("*.toml")):
        table = tomllib.loads(path.read_text())
        search = table.pop("search")
        for name, row in table.items():
            edits = [Edit(name, **edit) for edit in row.get("edit", [])]
            if name in bugs or not row.get("effect") or not any("BUG" in edit.new for edit in edits):
                raise TableError(f"{path.name}: {name} needs a name of its own, an effect, and an edit that uses BUG")
            bugs[name] = Bug(row.get("search", search), edits)
    return bugs


def changed_span(text: str, edit: Edit) -> tuple[int, int, str]:
    """Start, end and replacement, without what `old` and `new` share at both ends. So several bugs can edit one line."""
    if (count := text.count(edit.old)) != 1:
        raise TableError(f"{edit.bug}: {edit.file} has this text {count} times instead of once; update the edit in tests/planted:\n{edit.old}")
    old, new = (re.findall(r"\w+|\W", side) for side in (edit.old, edit.new))
    start = text.index(edit.old)
    if edit.new.endswith(edit.old):
        return start, start, edit.new.removesuffix(edit.old)
    while old and new and old[0] == new[0]:
        start += len(old.pop(0))
        new.pop(0)
    while old and new and old[-1] == new[-1]:
        del old[-1], new[-1]
    return start, start + len("".join(old)), "".join(new)


def with_edits(text: str, edits: list[Edit]) -> str:
    result, done, previous = '#include "tests/planted/active_bug.hpp"\n#line 1\n', 0, ""
    for (start, end, new), bug in sorted((changed_span(text, edit), edit.bug) for edit in edits):
        if start < done:
            raise TableError(f"{previous} and {bug} replace the same text of {edits[0].file}; let one of them only insert")
        result += text[done:start] + re.sub(r"\bBUG\b", f'(::sluice::test::active_bug == "{bug}")', new)
        done, previous = end, bug
    return result + text[done:]


def edited_files(root: pathlib.Path, bugs: dict[str, Bug]) -> dict[str, str]:
    by_file: dict[str, list[Edit]] = {}
    for edit in (edit for bug in bugs.values() for edit in bug.edits):
        if not (root / edit.file).is_file():
            raise TableError(f"{edit.bug}: there is no file {edit.file}; update the edit in tests/planted")
        by_file.setdefault(edit.file, []).append(edit)
    return {file: with_edits((root / file).read_text(), edits) for file, edits in by_file.items()}


def source_files(root: pathlib.Path) -> set[str]:
    folders = [top for top in root.iterdir() if top.is_dir() and not top.name.startswith((".", "build", "var"))]
    paths = [*root.iterdir(), *(path for folder in folders for path in folder.rglob("*"))]
    return {str(path.relative_to(root)) for path in paths if path.is_file() and path.name != ".git"}


def copy(root: pathlib.Path, edited: dict[str, str], folder: pathlib.Path) -> None:
    """Writes only the files that differ, so that the next build is incremental."""
    folder.mkdir(parents=True, exist_ok=True)
    files = source_files(root)
    for file in source_files(folder) - files:
        (folder / file).unlink()
    for file in files:
        content, target = edited[file].encode() if file in edited else (root / file).read_bytes(), folder / file
        if not target.exists() or target.read_bytes() != content:
            target.parent.mkdir(parents=True, exist_ok=True)
            target.write_bytes(content)
        target.chmod((root / file).stat().st_mode)


def regression_seeds() -> list[tuple[str, str]]:
    """The bug and the command of each seed file that has a line `catches BUG`."""
    found = []
    for path in sorted((REPOSITORY / "tests/sim/seeds").glob("*.seed")):
        options = dict(re.findall(r"(?m)^(\w+) +([^\s#]+)", path.read_text()))
        if bug := options.pop("catches", None):
            found.append((bug, " ".join(["sluice-sim", *(f"--{name} {value}" for name, value in options.items())])))
    return found


def failure_of(programs: pathlib.Path, command: str, bug: str) -> str:
    """Why the command fails with this bug; empty if it passes."""
    program, *arguments = shlex.split(command)
    try:
        run = subprocess.run([programs / program, *arguments], env={**os.environ, "SLUICE_BUG": bug}, timeout=HANG_SECONDS,
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    except subprocess.TimeoutExpired:
        return "it hangs"
    return f"exit status {run.returncode}: {run.stdout[:400]}" if run.returncode else ""


def catches(programs: pathlib.Path, command: str, bug: str) -> bool:
    failure = failure_of(programs, command, bug)
    if failure:
        if other := failure_of(programs, command, ""):
            sys.exit(f"{command} also fails without the bug, {other}")
        print(f"found by: SLUICE_BUG={bug} {command}\n{failure}")
    return bool(failure)


def search(programs: pathlib.Path, name: str, bug: Bug) -> None:
    for caught, command in regression_seeds():
        if caught == name and not catches(programs, command, name):
            sys.exit(f"{command} misses {name}; put another seed into its file in tests/sim/seeds")
    commands = dict.fromkeys(bug.search.format(seed=seed) for seed in range(1, SEEDS_MAX + 1))
    if not any(catches(programs, command, name) for command in commands):
        sys.exit(f"{name} was not found in {len(commands)} runs of {bug.search}")


def main(arguments: list[str]) -> None:
    bugs = read_tables(HERE)
    match arguments:
        case ["check"]:
            edited_files(REPOSITORY, bugs)
            if unknown := {bug for bug, _ in regression_seeds()} - set(bugs):
                raise TableError(f"tests/sim/seeds names bugs that no table has: {', '.join(sorted(unknown))}")
        case ["list"]:
            print(*bugs, sep="\n")
        case ["copy", folder]:
            copy(REPOSITORY, edited_files(REPOSITORY, bugs), pathlib.Path(folder))
        case ["search", programs, name] if name in bugs:
            search(pathlib.Path(programs).resolve(), name, bugs[name])
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except TableError as error:
        sys.exit(str(error))
