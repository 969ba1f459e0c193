"""Reads CTest's list of tests and its JUnit results, and keeps the tests' last times."""
import dataclasses
import json
import pathlib
import re
import subprocess
from xml.etree import ElementTree

from progress import Test

Times = dict[str, tuple[float, float]]  # wall and CPU seconds by test


@dataclasses.dataclass
class Outcome:
    name: str
    passed: bool
    wall: float
    cpu: float
    skipped: list[str]  # one line for each thing that did not run


def list_tests(ctest: list[str], measured: Times) -> list[Test]:
    tests = []
    for test in json.loads(subprocess.run([*ctest, "--show-only=json-v1"], stdout=subprocess.PIPE, check=True).stdout)["tests"]:
        properties = {entry["name"]: entry["value"] for entry in test["properties"]}
        needs = {"slots": properties.get("PROCESSORS", 1)}
        for group in properties.get("RESOURCE_GROUPS", []):
            needs.update({need[".type"]: need["slots"] for need in group["requirements"]})
        expected = float(properties["MEASUREMENT"][0]["value"])  # seconds; COST only orders the tests
        seconds, cpu = measured.get(test["name"], (expected, expected / 2))
        tests.append(Test(test["name"], seconds, cpu, needs, set(properties["LABELS"]), test.get("command", [])))
    return tests


def outcome_of(case: ElementTree.Element) -> Outcome:
    name, output = case.attrib["name"], case.findtext("system-out") or ""
    cpu = re.findall(r"(?m)^CPU time: ([\d.]+) s user, ([\d.]+) s system", output)  # printed by tests/measure
    reasons = re.findall(r"SKIPPED: (.*)", output)
    if case.find("skipped") is None:
        skipped = [f"{name}: {reason}" for reason in reasons]
    else:
        skipped = [f"{name} (whole test): {'; '.join(reasons) or 'it did not run'}"]
    return Outcome(name, case.get("status") == "run", float(case.get("time", 0)), sum(map(float, cpu[-1])) if cpu else 0, skipped)


def read_results(junit: pathlib.Path) -> list[Outcome]:
    return [outcome_of(case) for case in ElementTree.parse(junit).iter("testcase")]


def read_times(file: pathlib.Path) -> Times:
    rows = [line.split("\t") for line in file.read_text().splitlines()[1:]] if file.exists() else []
    return {name: (float(wall), float(cpu)) for name, wall, cpu in rows}


def write_times(file: pathlib.Path, times: Times) -> None:
    rows = sorted(times.items(), key=lambda row: row[1], reverse=True)
    file.write_text("test\twall seconds\tCPU seconds\n" + "".join(f"{name}\t{wall:.1f}\t{cpu:.1f}\n" for name, (wall, cpu) in rows))
