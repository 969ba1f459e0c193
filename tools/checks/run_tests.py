"""run_tests.py FOLDER RESULTS SLOTS [CTEST OPTION...]

Runs the tests that FOLDER lists, shows the time that remains, and names what was skipped. Writes RESULTS.xml, RESULTS.log and
RESULTS-skipped.txt, and updates times.tsv beside them. Each test's verdict is appended to FOLDER/verdicts.txt as soon as it is known."""
import json
import os
import pathlib
import re
import subprocess
import sys
import threading
import time

from progress import Progress, limits_of
from results import list_tests, read_results, read_times, write_times

REPORT_EVERY = 30  # seconds


def run(command: list[str], progress: Progress, verdicts: pathlib.Path) -> int:
    ended = threading.Event()

    def report() -> None:
        while not ended.wait(REPORT_EVERY):
            print(f"-- {progress.describe(time.monotonic())}\n", end="", flush=True)

    threading.Thread(target=report, daemon=True).start()
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, errors="replace") as ctest:
        for line in ctest.stdout or ():
            print(line, end="", flush=True)
            if started := re.match(r" +Start +\d+: (\S+)", line):
                progress.started[started[1]] = time.monotonic()
            elif finished := re.match(r" *\d+/\d+ Test +#\d+: (\S+)", line):
                progress.finished.add(finished[1])
                with verdicts.open("a") as file:
                    print("passed" if " Passed " in line else "skipped" if "***Skipped" in line else "failed", finished[1], file=file)
    ended.set()
    return ctest.returncode


def main(folder: str, results: str, slots: str, *options: str) -> int:
    limits = limits_of(len(os.sched_getaffinity(0)), int(slots))
    resources = pathlib.Path(folder, "resources.json").resolve()
    resources.write_text(json.dumps({"version": {"major": 1, "minor": 0},
                                     "local": [{kind: [{"id": "0", "slots": limit}] for kind, limit in limits.items()}]}))
    junit, times = pathlib.Path(f"{results}.xml"), pathlib.Path(results).with_name("times.tsv")
    measured = read_times(times)

    ctest = ["ctest", "--test-dir", folder]
    verdicts = pathlib.Path(folder, "verdicts.txt")
    progress = Progress(list_tests([*ctest, *options], measured), limits)
    print(f"-- {progress.describe(time.monotonic())}", flush=True)
    # The results need each test's whole output, which has its skips and its CPU time.
    status = run([*ctest, "--parallel", slots, "--resource-spec-file", str(resources), "--no-tests=error", "--output-on-failure",
                  "--no-label-summary", "--output-junit", str(junit), "--output-log", f"{results}.log",
                  "--test-output-size-passed", "10000000", "--test-output-size-failed", "10000000", *options], progress, verdicts)
    if not junit.exists():
        return status

    outcomes = read_results(junit)
    write_times(times, {**measured, **{outcome.name: (outcome.wall, outcome.cpu) for outcome in outcomes if outcome.passed}})
    skipped = "".join(f"  {line}\n" for outcome in outcomes for line in outcome.skipped)
    pathlib.Path(f"{results}-skipped.txt").write_text(skipped)
    print(f"The tests used {sum(outcome.cpu for outcome in outcomes):.0f} s of CPU time; see {os.path.relpath(times)}")
    print(f"Skipped:\n{skipped}" if skipped else "Nothing was skipped.\n", end="")
    return status


if __name__ == "__main__":
    try:
        sys.exit(main(*sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit(130)
