"""Estimates how long the remaining tests take."""
import dataclasses
import math


@dataclasses.dataclass
class Test:
    name: str
    seconds: float
    cpu: float  # seconds
    needs: dict[str, int]  # of each limited resource
    labels: set[str]
    words: list[str]  # of its command


def limits_of(cores: int, slots: int) -> dict[str, int]:
    """How many tests that only compute, how many browsers and how many slots may be in use."""
    return {"background": cores, "browser": max(1, cores // 2), "slots": slots}


class Progress:
    def __init__(self, tests: list[Test], limits: dict[str, int]) -> None:
        self.tests = tests
        self.limits = limits
        self.started: dict[str, float] = {}
        self.finished: set[str] = set()

    def seconds_left(self, now: float) -> float:
        """The time of the longest test, of the busiest resource or of the cores, whichever is longest."""
        left = [(test, max(0, test.seconds - (now - self.started.get(test.name, now))))
                for test in self.tests if test.name not in self.finished]
        busy = [sum(seconds * min(test.needs.get(resource, 0), limit) for test, seconds in left) / limit
                for resource, limit in self.limits.items()]
        cpu = sum(test.cpu * seconds / test.seconds for test, seconds in left if seconds > 0) / self.limits["background"]
        return max(cpu, *busy, *(seconds for _, seconds in left))

    def describe(self, now: float) -> str:
        minutes = max(1, math.ceil(self.seconds_left(now) / 60))
        return f"{len(self.finished)} of {len(self.tests)} tests done, about {minutes} min left"
