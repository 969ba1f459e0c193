#!/usr/bin/env python3
"""Checks the structure of the source: layers, cycles, include paths, namespaces, old feature levels and the size of folders.
Every target has the whole tree on its include path, so the compiler does not."""
import collections
import graphlib
import pathlib
import re
import sys
from typing import Iterator, NamedTuple, Optional

# From the bottom up. A folder that ends in /* holds several modules; any other is one.
LAYERS = ["src/base/*", "src/domain", "src/formats/*", "cluster", "actors", "src/platform/*", "src/services/*", "src/api/*", "src/node"]
INCLUDE_PATH = ["src", ".", "tests", "tools"]
GENERATED = re.compile(r"sluice/\w+\.pb\.h")
FILES_MAX = 50

# Modules whose namespace is not sluice::MODULE. `cluster` also adds its placement and its formats to those of core, and `json` has
# a hook of libstdc++.
NAMESPACES = {"core": r"sluice(::\w+)*", "cluster": r"sluice(::wire)?|sluice::(raft|partition|link)(::\w+)*", "json": r"sluice::json(::\w+)*|__gnu_cxx"}
# What a module may put into another namespace: forward declarations, and specialisations and their members.
FOREIGN = re.compile(r"(class|struct|enum( class)?) \w+( : [\w:]+)?;|template <.*>$|(template <.*> )?(class|struct) \w+<|.*\w<.*>::\w+\(")

# Modules that may include only these layers, beside themselves.
RESTRICTED = {"gate": ("src/base/*",)}
# Modules that the simulator runs, and what they must not include.
PURE = {"core", "json", "domain", "codec", "event_file", "feed", "history", "bookings", "reconciliation"}
IMPURE = re.compile(r'<(boost/asio|boost/beast|caf/|rocksdb/|spdlog/|curl/)|"base/logging/')
# Pure folders inside other modules, and all the project headers that they may include.
PURE_FOLDERS = {
    "src/services/control/policy": ("services/control/policy/", "base/core/", "domain/", "cluster/raft/", "cluster/placement.hpp"),
    "src/services/backup/engine": ("services/backup/engine/", "base/core/", "base/storage/", "domain/", "formats/codec/", "cluster/",
                                   "actors/entity_shell.hpp", "actors/partition_codec.hpp", "sluice/"),
}

# The top folders of the domain. Each may include itself and the first.
DOMAIN_FOLDERS = ["model", "event", "session", "stock", "catalogue"]

# Only code that executes or restores old logs may know a feature level below the one at which a cluster serves.
LEVELS = pathlib.Path("src/domain/model/feature_level.hpp")
KNOWS_OLD_LEVELS = ("src/domain/", "src/base/core/time/", "cluster/partition/", "actors/entity_shell.cpp", "src/services/backup/",
                    "src/services/control/recovery/recover.cpp", "src/services/control/restore.cpp", "tests/")

Uses = dict[str, dict[str, str]]  # for each module, the modules that it includes and one place where it does


class Module(NamedTuple):
    layer: int
    name: str


def module_of(file: pathlib.Path) -> Optional[Module]:
    for number, layer in enumerate(LAYERS):
        depth = layer.count("/") + 1
        if len(file.parts) > depth and pathlib.Path("/", *file.parts[:depth]).match(f"/{layer}"):
            return Module(number, file.parts[depth - 1])
    return None


def domain_folder_of(file: pathlib.Path) -> Optional[str]:
    return file.parts[2] if file.parts[:2] == ("src", "domain") else None


def include_faults(root: pathlib.Path, file: pathlib.Path, lines: list[str], uses: Uses) -> Iterator[str]:
    module, only = module_of(file), PURE_FOLDERS.get(file.parent.as_posix())
    for number, line in enumerate(lines, 1):
        place = f"{file}:{number}"
        if module and (module.name in PURE or only) and line.startswith("#include") and IMPURE.search(line):
            yield f"{place}: {module.name} runs in the simulator and must not use a library that does I/O"
        if not (match := re.match(r'#include "([^"]+)"', line)):
            continue
        name = match[1]
        if only and not name.startswith(only):
            yield f"{place}: {file.parent} is pure and must not depend on {name}; pass the data in"
        if GENERATED.fullmatch(name):
            continue
        header = next((path for folder in INCLUDE_PATH if (root / (path := pathlib.Path(folder, name))).is_file()), None)
        if not header or ".." in header.parts:
            yield f"{place}: {name} is not the whole path of a file, from one of {', '.join(INCLUDE_PATH)}"
        elif module and (used := module_of(header)) != module:
            if not used or used.layer > module.layer:
                yield f"{place}: {module.name} must not depend on {name}, of a later layer; move what both need into an earlier one"
            elif LAYERS[used.layer] not in RESTRICTED.get(module.name, LAYERS):
                yield f"{place}: {module.name} may include only {', '.join(RESTRICTED[module.name])}, not {name}"
            else:
                uses.setdefault(module.name, {}).setdefault(used.name, place)
        elif (own := domain_folder_of(file)) and domain_folder_of(header) not in (own, DOMAIN_FOLDERS[0]):
            yield f"{place}: domain/{own} must not depend on {name}, a part of a machine; move what both need into domain/model"


def namespace_faults(file: pathlib.Path, lines: list[str], module: str) -> Iterator[str]:
    """Relies on the layout of clang-format: namespaces are not indented, and end with a comment."""
    own = NAMESPACES.get(module, rf"sluice::{module}(::\w+)*")
    opened: list[str] = []
    for number, line in enumerate(lines, 1):
        if match := re.match(r"(?:inline )?namespace ?([\w:]*) \{$", line):
            opened.append(match[1])
        elif line.startswith("} // namespace") or (line == "}" and number > 2 and lines[number - 3].startswith("namespace ")):
            opened = opened[:-1]
        elif re.match(r"\w", line) and (name := "::".join(filter(None, opened))):
            if not re.fullmatch(own, name) and not FOREIGN.match(line):
                yield f"{file}:{number}: the namespace of the module {module} is not {name}"
                return


def old_levels(root: pathlib.Path) -> set[str]:
    """Also the oldest served level's own constants: they are always active."""
    text = (root / LEVELS).read_text() if (root / LEVELS).is_file() else ""
    levels = {name: int(number) for name, number in re.findall(r"uint32_t (\w+_level) = (\d+);", text)}
    oldest = levels.pop("oldest_served_level", 0)
    return {name for name, number in levels.items() if number <= oldest}


def level_faults(file: pathlib.Path, lines: list[str], old: set[str]) -> Iterator[str]:
    for number, line in enumerate([] if file.as_posix().startswith(KNOWS_OLD_LEVELS) else lines, 1):
        for name in sorted(old.intersection(re.findall(r"\w+_level\b", line))):
            yield f"{file}:{number}: {name} is active in every cluster that serves; delete the check"


def cycle_faults(uses: Uses) -> Iterator[str]:
    try:
        graphlib.TopologicalSorter(uses).prepare()
    except graphlib.CycleError as error:
        cycle = error.args[1][::-1]
        yield "the modules have a cycle: " + ", ".join(f"{a} includes {b} at {uses[a][b]}" for a, b in zip(cycle, cycle[1:]))


def faults_in(root: pathlib.Path) -> Iterator[str]:
    files = sorted(file.relative_to(root) for top in ("src", "actors", "cluster", "tools", "tests") for file in (root / top).rglob("*")
                   if file.suffix in (".cpp", ".hpp", ".py"))
    for folder, count in collections.Counter(file.parent for file in files).items():
        if count > FILES_MAX:
            yield f"{folder}: has {count} files of C++ or Python, more than {FILES_MAX}; split it by subject"
    uses: Uses = {}
    old = old_levels(root)
    for file in files:
        if file.suffix != ".py":
            lines = (root / file).read_text().splitlines()
            yield from include_faults(root, file, lines, uses)
            yield from level_faults(file, lines, old)
            if module := module_of(file):
                yield from namespace_faults(file, lines, module.name)
                if domain_folder_of(file) not in (None, *DOMAIN_FOLDERS):
                    yield f"{file}: is in none of the domain's folders: {', '.join(DOMAIN_FOLDERS)}"
            elif file.parts[0] == "src":
                yield f"{file}: is in no module of the layers in tools/linters/includes.py"
    yield from cycle_faults(uses)


def main() -> int:
    faults = list(faults_in(pathlib.Path()))
    for fault in faults:
        print(fault, file=sys.stderr)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
