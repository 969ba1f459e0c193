"""selection.py BUILD COMMITS < CHANGED_FILES

Prints the tests of `tools/check --full` that `tools/check --ci` leaves out. The choice depends only on the changed files, on the number of
commits, and on the costs in tests/costs.tsv."""
import pathlib
import sys

from progress import Progress, Test, limits_of
from results import list_tests, read_times

COSTS = pathlib.Path(__file__).resolve().parents[2] / "tests" / "costs.tsv"
CORES = 2  # it plans for the same machine everywhere
SHARE = 1 / 6  # of the time that all tests take
ALWAYS = {"check-basic", "check-ci"}

# Beside its own file, a suite watches these paths, by its label.
WATCHED = {
    "api": ("src/api/http/", "src/services/delivery/", "src/services/login/", "src/platform/auth/"),
    "booking": ("src/domain/", "src/formats/", "src/services/bookings/", "src/services/reports/"),
    "browser": ("src/api/web/", "tests/browser/", "po/"),
    "cluster": ("cluster/", "actors/", "src/base/storage/", "src/node/", "src/services/control/"),
    "gate": ("src/api/gate/", "tools/gate/"),
    "operations": ("docs/", "tools/packaging/", "tools/sluicectl/", "src/services/alerts/", "src/services/backup/"),
    "payments": ("src/domain/model/payment/", "src/domain/session/payment/", "src/services/payments/",
                 "src/services/reconciliation/", "tools/sandbox-provider/"),
    "sim": ("tests/sim/",),
}


def seconds_of(tests: list[Test]) -> float:
    return Progress(tests, limits_of(CORES, 4 * CORES)).seconds_left(0)


def relevance(test: Test, changed: list[str]) -> int:
    """2: the test's own file has changed; 1: a file that it watches; 0: neither."""
    if any(pathlib.PurePath(file).stem in test.words for file in changed if file.startswith("tests/")):
        return 2
    return int(any(file.startswith(WATCHED.get(label, ())) for label in test.labels for file in changed))


def choose(tests: list[Test], changed: list[str], commits: int) -> list[Test]:
    """The tests that always run, and as many others as fit: the most relevant first, and among those in rotation."""
    budget = SHARE * seconds_of(tests)
    chosen = [test for test in tests if test.labels & ALWAYS]
    others = sorted((test for test in tests if not test.labels & ALWAYS), key=lambda test: test.name)
    # Steps of nearly irrational size mix the kinds of tests, and spread evenly however many commits lie between two runs.
    turn = {test.name: (index * 61_803 + commits * 41_421) % 100_000 for index, test in enumerate(others)}
    for test in sorted(others, key=lambda test: (-relevance(test, changed), turn[test.name])):
        if seconds_of([*chosen, test]) <= budget:
            chosen.append(test)
    return chosen


def main(build: str, commits: str) -> None:
    tests = list_tests(["ctest", "--test-dir", build, "-L", "^check-(basic|ci|full)$"], read_times(COSTS))
    chosen = choose(tests, sys.stdin.read().splitlines(), int(commits))
    print(*sorted(test.name for test in tests if test not in chosen), sep="\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
