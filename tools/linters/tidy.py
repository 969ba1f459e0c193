#!/usr/bin/env python3
"""Runs clang-tidy on the C++ that is new or changed since `tools/check --full` last passed, tests included. Findings count
in the changed lines only. With --all, every line of the programs' source counts as well, and the static analyzer runs,
which takes longer than all other checks together. A shallow clone is compared with HEAD; without git history, only --all works.

The files of a module are read together, since clang-tidy spends most of its time in the libraries' headers. A group that passed
is remembered in the user's cache folder until one of its inputs changes."""
import concurrent.futures
import functools
import hashlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
from typing import Optional

Lines = Optional[list[list[int]]]  # ranges of line numbers; None: the whole file

CLANG_TIDY = "clang-tidy-22"
WORK = pathlib.Path("build-tidy")
PASSED = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "sluice" / "tidy"
INCLUDE_PATH = ["src", ".", "tests", "tools"]
PANGO_FLAGS = subprocess.run(["pkg-config", "--cflags-only-I", "pangocairo"], check=True, stdout=subprocess.PIPE, text=True).stdout.split()
GCC_FOLDER = os.path.dirname(subprocess.check_output(["g++", "-print-libgcc-file-name"], text=True))
FLAGS = ["-std=c++23", f"--gcc-install-dir={GCC_FOLDER}",
         "-DSPDLOG_COMPILED_LIB", "-DSPDLOG_FMT_EXTERNAL", '-DSLUICE_VERSION="0"', '-DSLUICE_SOURCE_TREE="."',
         *(flag.replace("-I", "-isystem", 1) for flag in PANGO_FLAGS), "-isystem", str(WORK), "-idirafter", "tests/support/catch3",
         *(f"-I{folder}" for folder in INCLUDE_PATH)]
# These also report correct code in older files, so only the run without --all has them, for the changed lines.
FOR_CHANGED_LINES = [
    "bugprone-empty-catch", "bugprone-multi-level-implicit-pointer-conversion", "bugprone-pointer-arithmetic-on-polymorphic-object",
    "bugprone-return-const-ref-from-parameter", "bugprone-suspicious-stringview-data-usage", "bugprone-throwing-static-initialization",
    "modernize-use-emplace", "performance-avoid-endl", "performance-inefficient-vector-operation", "performance-unnecessary-value-param"]
# Lines that only wire files together, and hold nothing to check.
WIRING = re.compile(r"\s*($|//|#include |namespace \S+ \{$|\} // namespace)")


def output_of(*command: str) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def changed_lines(base: str) -> dict[str, Lines]:
    changed: dict[str, list[list[int]]] = {}
    file, number = "", 0
    for line in output_of("git", "diff", "--find-renames", "--unified=0", "--no-prefix", base, "--", "*.[ch]pp").splitlines():
        if line.startswith("+++ "):
            file = line[4:]
        elif hunk := re.match(r"@@ \S+ \+(\d+)", line):
            number = int(hunk[1])
        elif line.startswith("+"):
            if not WIRING.match(line[1:]):
                ranges = changed.setdefault(file, [])
                if ranges and ranges[-1][1] == number - 1:
                    ranges[-1][1] = number
                else:
                    ranges.append([number, number])
            number += 1
    untracked = output_of("git", "ls-files", "--others", "--exclude-standard", "*.[ch]pp").splitlines()
    return {**changed, **dict.fromkeys(untracked)}


def has_commit(commit: str) -> bool:
    """Whether HEAD descends from it. False in a source archive, even if it was unpacked inside another repository."""
    if not pathlib.Path(".git").exists() or not shutil.which("git"):
        return False
    return subprocess.run(["git", "merge-base", "--is-ancestor", commit, "HEAD"], stderr=subprocess.DEVNULL, check=False).returncode == 0


def group_of(file: str) -> str:
    """The file's module. Files that define main() or replace a library's function cannot share a translation unit."""
    alone = re.search(r"main\.cpp$|^tests/e2e/", file)
    folders = pathlib.PurePath(file).parent.parts
    depth = 3 if folders[0] == "src" and folders[1] not in ("domain", "node") else 2  # src/LAYER/MODULE, or TOP/MODULE
    return file if alone else "/".join(folders[:depth])


@functools.cache
def included_by(file: pathlib.Path) -> list[pathlib.Path]:
    found = []
    for name in re.findall(r'(?m)^#include "([^"]+)"', file.read_text()):
        places = (pathlib.Path(folder, name) for folder in (str(file.parent), *INCLUDE_PATH, str(WORK)))
        found += [place for place in places if place.exists()][:1]
    return found


def digest_of(unit: pathlib.Path, command: list[str]) -> str:
    """Of everything that the verdict depends on, but for the system's headers."""
    files, pending = {pathlib.Path(".clang-tidy")}, [unit]
    while pending:
        file = pending.pop()
        if file not in files:
            files.add(file)
            pending += included_by(file)
    digest = hashlib.sha256(json.dumps([command, output_of(CLANG_TIDY, "--version")]).encode())
    for file in sorted(files):
        digest.update(file.read_bytes())
    return digest.hexdigest()


def passes(group: str, files: dict[str, Lines], deep: bool) -> bool:
    # The static analyzer follows included source files only into a file of this name.
    unit = WORK / f"UnifiedSource-{group.replace('/', '-')}.cpp"
    unit.write_text("".join(f'#include "{file}" // NOLINT\n' for file in sorted(files)))
    lines = [{"name": file, "lines": ranges or []} for file, ranges in sorted(files.items())]
    command = [CLANG_TIDY, "--quiet", f"--line-filter={json.dumps(lines)}", str(unit)]
    left_out = [*FOR_CHANGED_LINES]
    if not deep or group.startswith("tests/"):
        left_out = ["clang-analyzer-*"]
    elif any("awaitable" in pathlib.Path(file).read_text() for file in files):
        # The analyzer loses sight of what a coroutine keeps while it is suspended.
        left_out += ["clang-analyzer-core.NullDereference", "clang-analyzer-core.CallAndMessage"]
    command += [f"--checks={','.join('-' + check for check in left_out)}", "--", *FLAGS]
    mark = PASSED / digest_of(unit, command)
    if mark.exists():
        return True
    done = subprocess.run(["nice", "-n", "5", *command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        print(done.stdout, file=sys.stderr, flush=True)
        return False
    mark.touch()
    return True


def main() -> int:
    deep = "--all" in sys.argv[1:]
    base = pathlib.Path("tools/checks/full-passed").read_text().split()[-1]
    files: dict[str, Lines] = {}
    if has_commit(base):
        files = changed_lines(base)
    elif has_commit("HEAD"):
        print(f"SKIPPED: {'committed tests and tools' if deep else 'committed changes'}, since the git history does not reach back to {base[:8]}")
        files = changed_lines("HEAD")
    elif deep:
        print("SKIPPED: tests and tools, since this copy has no git history")
    else:
        print("SKIPPED: this copy has no git history that shows what changed; tools/lint cpp-all checks all source")
        return 77
    if deep:
        files.update({str(file): None for top in ("src", "actors", "cluster") for file in pathlib.Path(top).rglob("*.[ch]pp")})
    groups: dict[str, dict[str, Lines]] = {}
    for file, lines in files.items():
        groups.setdefault(group_of(file), {})[file] = lines

    WORK.mkdir(exist_ok=True)
    PASSED.mkdir(parents=True, exist_ok=True)
    output_of("protoc", "--proto_path=proto", f"--cpp_out={WORK}", *map(str, pathlib.Path("proto/sluice").glob("*.proto")))
    subprocess.run(["cmake", "-DPROTOC=protoc", f"-DOUTPUT={WORK.resolve()}/sluice/descriptors.pb.h", "-P", "../tools/cmake/descriptors.cmake"],
                   cwd="proto", check=True)
    with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("LINT_JOBS") or os.cpu_count() or 1)) as pool:
        verdicts = list(pool.map(lambda group: passes(group, groups[group], deep), sorted(groups)))
    print(f"clang-tidy: {len(files)} files in {len(groups)} groups, {verdicts.count(False)} groups with findings")
    return 0 if all(verdicts) else 1


if __name__ == "__main__":
    sys.exit(main())
