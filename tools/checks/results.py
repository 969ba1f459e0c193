"""Reads CTest's JUnit results, and keeps the tests' last times."""
import dataclasses
import pathlib
import re
from xml.etree import ElementTree

Times = dict[str, tuple[float, float]]  # wall and CPU seconds by test


@dataclasses.dataclass
class Outcome:
    name: str
    passed: bool
    wall: float
    cpu: float
    skipped: list[str]  # one line for each thing that did not run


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
