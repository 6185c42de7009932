"""A model of a year, in which targets and figures hang on criteria and units, not on their numbers or titles."""

from dataclasses import dataclass, field
from fractions import Fraction
from itertools import product

FLAG = "co"
MISSES = {"proportion": "tính theo tỷ lệ", "nothing": "0 điểm"}
SUBJECTS = ["Nước sạch", "Trồng rừng", "Dạy nghề", "Hòa giải", "Thủy lợi", "Y tế", "Văn thư", "Dân vận"]
PLACES = ["thôn", "bản", "ấp", "phố", "xóm", "làng", "buôn", "sóc"]


@dataclass(eq=False)
class Criterion:
    kind: str  # assigned, slot or deduction
    title: str
    points: int = 20
    better: str = "higher"
    below: str = "proportion"
    counted_in: str = "triệu đồng"
    bonus: int = 0  # at most; one point for each whole 10 % over the target
    has_share: bool = False  # whether that most is a fifth of its points
    tenths: int = 1  # of a point, for each case
    full_stop: str = ""
    heading: str = ""

    @property
    def name(self):
        """What a person knows it by."""
        return self.heading, self.title

    @property
    def most(self):
        return "20%" if self.has_share else str(self.bonus)

    @property
    def words(self):
        if self.kind == "deduction":
            return f"Mỗi trường hợp trừ 0,{self.tenths} điểm"
        if self.kind == "slot":
            return ""
        return f"Đạt chỉ tiêu được giao: đủ điểm; không đạt thì {MISSES[self.below]}{self.full_stop}"

    def earned(self, figure, target):
        """Return the points by the manual's rules, or None while something is missing."""
        if figure is None:
            return None
        if self.kind == "deduction":
            return max(self.points - Fraction(self.tenths * figure, 10), 0)
        if target is None:
            return None
        excess = Fraction(figure - target if self.better == "higher" else target - figure, target)
        if excess >= 0:
            return self.points + min(int(excess * 10), self.bonus)
        return max(self.points * (1 + excess), 0) if self.below == "proportion" else 0


@dataclass
class Year:
    """Numbers are kept by criterion and unit. All differ, so that one that moves is seen."""

    criteria: list = field(default_factory=list)
    units: list = field(default_factory=list)
    targets: dict = field(default_factory=dict)
    typed: dict = field(default_factory=dict)  # targets that wait for approval
    figures: dict = field(default_factory=lambda: {"midyear": {}, "final": {}})
    last_year: dict = field(default_factory=dict)
    least: dict = field(default_factory=dict)  # the points that each award asks for, the highest award first
    votes: dict = field(default_factory=dict)  # for the flag

    def __post_init__(self):
        self.titles = iter([f"{subject} ở {place}" for place, subject in product(PLACES, SUBJECTS)])
        self.amounts = iter([300 + step * 233 % 601 for step in range(601)])
        self.cases = iter(list(range(1, 98)) * 5)

    def new_criterion(self, kind):
        return Criterion(kind, next(self.titles))

    def new_figure(self, criterion):
        return next(self.cases if criterion.kind == "deduction" else self.amounts)

    def of_kind(self, *kinds):
        return [criterion for criterion in self.criteria if criterion.kind in kinds]

    def forget(self, criterion):
        for numbers in (self.targets, self.typed, *self.figures.values()):
            for unit in self.units:
                numbers.pop((criterion, unit), None)

    def replace(self, criterion):
        """Let a row stand for something else from now on."""
        self.forget(criterion)
        for unit in self.units:
            self.last_year.pop((criterion, unit), None)

    def headings(self):
        return list(dict.fromkeys(criterion.heading for criterion in self.criteria if criterion.heading))

    def under(self, heading):
        return [criterion for criterion in self.criteria if criterion.heading == heading]

    def has_namesake(self, criterion):
        return [other.title for other in self.criteria].count(criterion.title) > 1

    def total(self, unit):
        earned = [
            one.earned(self.figures["final"].get((one, unit)), self.targets.get((one, unit))) for one in self.criteria
        ]
        return None if None in earned else sum(earned)

    def winners(self, deciding):
        """Give each award to the best unit that is left and has its points; the flag also needs 70 % of the votes."""
        left = sorted(self.units, key=lambda unit: (-round(self.total(unit), 2), self.figures["final"][deciding, unit]))
        winners = {}
        for award, least in self.least.items():
            for unit in left:
                has_votes = award != FLAG or 10 * self.votes[unit] >= 7 * len(self.units)
                if has_votes and round(self.total(unit), 2) >= least:
                    winners[award] = unit
                    left.remove(unit)
                    break
        return winners

    def table(self):
        rows = [
            ("TT", "Nội dung", "Điểm", "Cách chấm"),
            ("I", "Nhiệm vụ", sum(one.points for one in self.criteria), ""),
        ]
        plain = self.under("")
        rows += [(number, one.title, one.points, one.words) for number, one in enumerate(plain, 1)]
        for number, heading in enumerate(self.headings(), len(plain) + 1):
            criteria = self.under(heading)
            rows.append((number, heading, sum(one.points for one in criteria), ""))
            rows += [(f"{number}.{place}", one.title, one.points, one.words) for place, one in enumerate(criteria, 1)]
        return "\n".join("\t".join(map(str, row)) for row in rows)
