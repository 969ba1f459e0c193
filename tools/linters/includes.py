#!/usr/bin/env python3
"""Checks that dependencies between folders point one way. Every target has the whole tree on its include path, so the
compiler does not."""
import pathlib
import re
import sys
from typing import Iterator

# Each module, and the modules it may include. It may also include whatever those may.
USES: dict[str, str] = {
    "core": "",
    "version": "domain",
    "crypto": "core",
    "domain": "core",
    "codec": "domain",
    "reconciliation": "domain",
    "storage": "core",
    "cluster": "storage",
    "feed": "cluster",
    "actors": "cluster codec",
    "history": "actors",
    "diagnosis": "codec",
    "net": "codec version",
    "auth": "crypto codec",
    "views": "net actors feed",
    "rpc": "crypto actors feed diagnosis",
    "payments": "crypto views reconciliation",
    "abuse": "views rpc",
    "tickets": "crypto codec",
    "delivery": "views rpc tickets",
    "alerts": "delivery",
    "reports": "codec",
    "audit": "auth payments delivery history reports",
    "indexing": "audit",
    "analytics": "indexing",
    "support": "indexing",
    "privacy": "indexing",
    "admission": "audit",
    "control": "auth views rpc version",
    "http": "auth abuse delivery payments reports",
    "gate": "crypto net",
    "node": "admission alerts analytics control http gate privacy support",
}
# Single headers that a module may include beyond that.
EXCEPTIONS: set[tuple[str, str]] = {("gate", "base/net/unchecked_passes.hpp")}
# Modules that the simulator runs, and what they must not include.
PURE = {"core", "domain", "codec", "feed", "history", "reconciliation"}
IMPURE = re.compile(r"<(boost/asio|boost/beast|caf/|rocksdb/|spdlog/|curl/)")
# Pure folders inside other modules, and all the project headers that they may include.
PURE_FOLDERS: dict[str, tuple[str, ...]] = {
    "src/services/control/policy": ("control/policy/", "core/", "domain/", "cluster/raft/", "cluster/placement.hpp"),
}


def reachable(module: str, path: tuple[str, ...] = ()) -> set[str]:
    if module in path:
        sys.exit(f"the table of modules has a cycle: {' -> '.join((*path, module))}")
    return {module}.union(*(reachable(used, (*path, module)) for used in USES[module].split()))


def faults_in(file: pathlib.Path) -> Iterator[str]:
    module = file.parts[1] if file.parts[0] == "src" else file.parts[0]
    if module not in USES:
        yield f"{file}: the module {module} is missing from the table in tools/linters/includes.py"
        return
    allowed = reachable(module) | {"sluice"}  # sluice/ holds what protoc generates
    only = PURE_FOLDERS.get(file.parent.as_posix())
    for number, line in enumerate(file.read_text().splitlines(), 1):
        header = re.match(r'#include "([^"]+)"', line)
        if header and header[1].split("/")[0] not in allowed and (module, header[1]) not in EXCEPTIONS:
            yield f"{file}:{number}: {module} must not depend on {header[1]}; move what both need into a lower module"
        if header and only and not header[1].startswith(only):
            yield f"{file}:{number}: {file.parent} is pure and must not depend on {header[1]}; pass the data in"
        if (module in PURE or only) and line.startswith("#include") and IMPURE.search(line):
            yield f"{file}:{number}: {module} runs in the simulator and must not use a library that does I/O"


def main() -> int:
    files = sorted(file for top in ("src", "actors", "cluster") for file in pathlib.Path(top).rglob("*.[ch]pp"))
    faults = [fault for file in files for fault in faults_in(file)]
    for fault in faults:
        print(fault, file=sys.stderr)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
