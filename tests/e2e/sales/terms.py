"""What an organiser asked for, written down without Sluice's help, and whether a buyer's items keep to it."""
import collections
import dataclasses
import itertools


@dataclasses.dataclass
class Area:
    group: str  # a buyer may have one place in it
    credits: int = 0
    slots: tuple = ()  # (from, until), in minutes of the week
    eligible: str = ""
    reserved: tuple = None  # buyer group, places


@dataclasses.dataclass
class Terms:
    limit: int
    prices: dict  # by (category, ticket type); None stands for a category's price without a type
    areas: dict = dataclasses.field(default_factory=dict)
    credits: int = 0
    quotas: dict = dataclasses.field(default_factory=dict)
    off_sale: frozenset = frozenset()
    phases: dict = dataclasses.field(default_factory=dict)  # the buyer group of each

    def broken_by(self, places, buyer_groups=()):
        """The first rule that these places break, or None. `places` counts them by area or block."""
        if sum(places.values()) > self.limit:
            return "limit"
        areas = [self.areas[name] for name in collections.Counter(places).elements() if name in self.areas]
        if len({area.group for area in areas}) < len(areas):
            return "group"
        if self.credits and sum(area.credits for area in areas) > self.credits:
            return "credits"
        if any(area.eligible and area.eligible not in buyer_groups for area in areas):
            return "eligibility"
        slots = sorted(slot for area in areas for slot in area.slots)
        return "clash" if any(later[0] < earlier[1] for earlier, later in itertools.pairwise(slots)) else None
