"""Estimates how long the remaining tests take."""
import dataclasses
import math


@dataclasses.dataclass
class Test:
    name: str
    seconds: float
    needs: dict[str, int]  # of each limited resource


class Progress:
    def __init__(self, tests: list[Test], limits: dict[str, int]) -> None:
        self.tests = tests
        self.limits = limits
        self.started: dict[str, float] = {}
        self.finished: set[str] = set()

    def seconds_left(self, now: float) -> float:
        """The time of the longest test or of the busiest resource, whichever is longer."""
        left = [(test, max(0, test.seconds - (now - self.started.get(test.name, now))))
                for test in self.tests if test.name not in self.finished]
        busy = [sum(seconds * min(test.needs.get(resource, 0), limit) for test, seconds in left) / limit
                for resource, limit in self.limits.items()]
        return max(busy + [seconds for _, seconds in left])

    def describe(self, now: float) -> str:
        minutes = max(1, math.ceil(self.seconds_left(now) / 60))
        return f"{len(self.finished)} of {len(self.tests)} tests done, about {minutes} min left"
