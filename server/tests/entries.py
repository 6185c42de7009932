"""A plain calculation of the points of a sample year, from what people entered. It never asks the library.

An entry is a *figure*, which includes marks, waivers and rejections, or a *whole*: the points or the exemption of a
criterion or content. A meeting's entry is strongest, then the appraiser's, then the unit's. Among equals, the later is.
A *span* is the lowest and the highest points.
"""

from fractions import Fraction
from typing import NamedTuple

from attrs import frozen

from .sample_years import EACH, MAX_CASES, SLOT_TARGET, UNITS

UNIT, APPRAISER, MEETING = range(3)
WHOLES = ("points", "agreed", "not_applicable")
STANDARD = {"1.1": 60, "1.2": 10, "1.3": 10, "2.1": 40}
CRITERION_OF = {"rate": "1.1", "late": "1.2", "fine": "1.2", "extra": "1.2", "result": "1.3"}  # all else is of 2.1


class Entry(NamedTuple):
    """What somebody saved in one row. Entries are ordered by their strength."""

    who: int
    serial: int
    key: str
    value: str

    @property
    def stem(self):
        return self.key.partition("@")[0]

    @property
    def period(self):
        return self.key.partition("@")[2]

    @property
    def kind(self):
        return self.stem.rpartition(":")[0]

    @property
    def node(self):
        name = self.stem.rpartition(":")[2]
        return name if self.kind in WHOLES else CRITERION_OF.get(name, "2.1")

    def __repr__(self):
        return f"{('unit', 'appraiser', 'meeting')[self.who]} {self.key} {self.value or 'cleared'}"


def standing(log):
    """Return the entry that stands in each row, the weakest first. Repeating the unit's value says nothing new."""
    own = {entry.key: entry for entry in log if entry.who == UNIT}
    decided = {entry.key: entry for entry in log if entry.who != UNIT}
    changed = {key: entry for key, entry in decided.items() if key not in own or own[key].value != entry.value}
    return sorted(entry for entry in (own | changed).values() if entry.value)


def speaks_against(entry, whole):
    """Say whether *entry* is stronger than *whole*, and is about the same points. No case is no news."""
    is_no_case = entry.stem in ("late", "extra") and entry.value == "0"
    if entry <= whole or whole.kind not in WHOLES or is_no_case:
        return False
    if entry.node == whole.node and entry.kind in WHOLES:  # a period may differ from its year
        return entry.period in ("", whole.period)
    is_same_time = entry.period == whole.period or not entry.period or not whole.period
    return is_same_time and entry.node.startswith(whole.node)


def overruled(entries):
    return [whole for whole in entries if any(speaks_against(entry, whole) for entry in entries)]


@frozen
class Calculation:
    """The rules of a sample year for one unit. Under *blank_is_zero*, a line of content 1 needs its figure to count."""

    unit: str
    criteria: tuple
    goal: int
    blank_is_zero: bool

    def by_figures(self, criterion, values):
        """Return the span of a criterion, from its figures by their keys."""

        def line(name, highest, points_for):
            if name in values:
                return (points_for(Fraction(values[name])),) * 2
            return 0, (0 if self.blank_is_zero and criterion != "2.1" else highest)

        if criterion == "1.1":
            return (0, 0) if "invalid:rate" in values else line("rate", 60, lambda rate: 60 * min(1, rate / self.goal))
        if criterion == "1.2":
            fine = (0, 0) if "waiver:fine" in values else line("late", EACH * MAX_CASES, lambda late: EACH * late)
            bonus = line("extra", EACH * MAX_CASES, lambda extra: EACH * extra)
            return 10 - fine[1] + bonus[0], 10 - fine[0] + bonus[1]
        if criterion == "1.3":
            return line("result", 10, lambda result: 10 * min(1, result / SLOT_TARGET))
        return mean([line(f"mark-{juror}", 40, Fraction) for juror in UNITS if juror != self.unit])

    def in_period(self, node, entries):
        """Return the span of a criterion or content, from the *entries* of one period."""
        inside = [criterion for criterion in self.criteria if criterion.startswith(node)]
        wholes = [entry for entry in entries if entry.kind in WHOLES and entry.node == node]
        if wholes:
            strongest = max(wholes)
            is_exempt = strongest.kind == "not_applicable"
            return (sum(STANDARD[criterion] for criterion in inside) if is_exempt else Fraction(strongest.value),) * 2
        if node in self.criteria:
            return self.by_figures(node, {entry.stem: entry.value for entry in entries})
        lows, highs = zip(*(self.in_period(criterion, entries) for criterion in inside), strict=True)
        return sum(lows), sum(highs)

    def over(self, periods, node, entries):
        """Return the span of a criterion or content as the mean of *periods*."""
        return mean([self.in_period(node, of_period(entries, period)) for period in periods])

    def right_spans(self, periods, content, entries):
        """Return the spans in which every entry counts, as far as no stronger one speaks against it.

        Figures may also just explain a weaker number, as two late papers explain 6. That number then stays.
        """
        weaker = overruled(entries)
        counting = [entry for entry in entries if entry not in weaker]
        no_cases = [
            Entry(UNIT, 0, f"{name}@{period}".removesuffix("@"), "0")
            for whole in weaker
            for period in periods
            for name in ("late", "extra")
            if "1.2".startswith(whole.node) and whole.period in ("", period)
        ]
        return [self.over(periods, content, counting), self.over(periods, content, no_cases + counting)]

    def impossible_points(self, periods, entries):
        """Return the stated points that no missing figure could explain. Agreed points take their place."""
        facts = [entry for entry in entries if entry.kind not in ("points", "agreed")]
        agreed = {(entry.node, entry.period) for entry in entries if entry.kind == "agreed"}
        any_figure = Calculation(self.unit, self.criteria, self.goal, blank_is_zero=False)
        impossible = []
        for entry in entries:
            if entry.kind == "points" and (entry.node, entry.period) not in agreed:
                low, high = any_figure.over([entry.period] if entry.period else periods, entry.node, facts)
                if not low <= Fraction(entry.value) <= high:
                    impossible.append(entry)
        return impossible


def of_period(entries, period):
    return [entry for entry in entries if entry.period in ("", period)]


def mean(spans):
    return tuple(Fraction(sum(ends), len(spans)) for ends in zip(*spans, strict=True))
