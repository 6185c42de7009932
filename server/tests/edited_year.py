"""A model of a year, in which targets and figures hang on criteria and units, not on their numbers or titles."""

from dataclasses import dataclass, field
from fractions import Fraction
from itertools import product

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

    def table(self):
        rows = [f"{number}\t{one.title}\t{one.points}\t{one.words}" for number, one in enumerate(self.criteria, 1)]
        return "\n".join(["TT\tNội dung\tĐiểm\tCách chấm", *rows])
