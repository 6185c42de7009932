"""What the office means, and the results that follow from it by the manual. Nothing here calls the library.

Criteria and units have an identity apart from number and title. Targets and figures hang on it.
"""

from dataclasses import dataclass, field
from fractions import Fraction

ASSIGNED = "assigned"
DEDUCTION = "deduction"
JUDGED = "judged"
SLOT = "slot"

PERCENT = "%"
MILLIONS = "triệu đồng"
BILLIONS = "tỷ đồng"
FINAL = "final"
FLAG = "co"
COMMENDATION = "giay-khen"


@dataclass(eq=False)
class Unit:
    title: str
    id: str


@dataclass(eq=False)
class Heading:
    title: str
    number: str = ""


@dataclass(eq=False)
class Criterion:
    kind: str
    title: str
    number: str = ""
    points: int = 20
    question: str = ""
    counted_in: str = ""
    more_is_better: bool = True
    in_proportion: bool = True
    each: int = 1
    targets: dict = field(default_factory=dict)  # by unit
    figures: dict = field(default_factory=dict)  # by stage and unit
    last_year: dict = field(default_factory=dict)  # by unit
    last_titles: tuple = ()
    heading: Heading | None = None

    @property
    def titles(self):
        return (self.heading.title, self.title) if self.heading else (self.title,)

    @property
    def has_targets(self):
        return self.kind in (ASSIGNED, SLOT)

    @property
    def adds_up(self):
        """Whether it counts cases, or its rule says “cộng lại”."""
        return self.kind == DEDUCTION or (self.kind == ASSIGNED and self.counted_in != PERCENT)

    def typed(self, amount):
        """Return a target or figure in the unit of measure that is asked for."""
        return amount * {MILLIONS: 100, BILLIONS: Fraction(1, 10)}.get(self.counted_in, 1)

    def earned(self, stage, unit):
        figure = self.figures[stage, unit]
        if self.kind == JUDGED:
            return figure
        if self.kind == DEDUCTION:
            return max(self.points - self.each * figure, 0)
        target = self.targets[unit]
        missed = Fraction(target - figure if self.more_is_better else figure - target, target)
        if missed <= 0:
            return self.points
        return self.points * max(1 - missed, 0) if self.in_proportion else 0


class Year:
    """Two criteria of each kind, with equal points, and three things that name a criterion by its number.

    After them come two headings with equal rows.
    """

    def __init__(self):
        self.edition = 2026
        self.serial = 0
        self.stages = [FINAL]
        self.units = [Unit("Xã An Bình", "xa-an-binh"), Unit("Xã Tân Hòa", "xa-tan-hoa")]
        self.criteria = [
            Criterion(ASSIGNED, "Nước sạch", question="Tỷ lệ nước sạch", counted_in=PERCENT),
            Criterion(ASSIGNED, "Lao động", question="Tỷ lệ qua đào tạo", counted_in=PERCENT),
            Criterion(ASSIGNED, "Ngân sách", question="Thu ngân sách", counted_in=MILLIONS),
            Criterion(DEDUCTION, "Chế độ báo cáo"),
            Criterion(DEDUCTION, "Dự họp cụm"),
            Criterion(JUDGED, "Sáng kiến"),
            Criterion(JUDGED, "Tuyên truyền"),
            Criterion(SLOT, "Việc trọng tâm", question="Trồng rừng", counted_in="ha"),
            Criterion(SLOT, "Việc đột phá", question="Khai hoang", counted_in="ha"),
        ]
        self.headings = [Heading("Cây lúa"), Heading("Cây mía")]
        for each, heading in enumerate(self.headings, 1):
            self.criteria += [
                Criterion(ASSIGNED, "Sản lượng", question="Sản lượng", counted_in="tấn", heading=heading),
                Criterion(DEDUCTION, "Ổ dịch", each=each, heading=heading),
            ]
        self.merged = []  # the units that no longer exist
        self.votes = 2  # that each unit got for the flag
        self.flag_excludes_commendation = False
        self.award_from = 17  # points of one criterion
        self.award_of = self.criteria[3]
        self.waiver_of = self.criteria[4]
        self.waiver_for = self.units[0]
        self.tie_breaker_of = self.criteria[5]
        self.number_in_order()
        self.complete()

    def of_kind(self, *kinds):
        return [criterion for criterion in self.criteria if criterion.kind in kinds]

    def under(self, heading):
        return [criterion for criterion in self.criteria if criterion.heading is heading]

    def without_heading(self, *kinds):
        return [one for one in self.under(None) if not kinds or one.kind in kinds]

    def new_name(self, start):
        self.serial += 1
        return f"{start} {self.serial}"

    def number_in_order(self):
        for number, row in enumerate([*self.without_heading(), *self.headings], 1):
            row.number = str(number)
        for heading in self.headings:
            for number, criterion in enumerate(self.under(heading), 1):
                criterion.number = f"{heading.number}.{number}"

    def new_amount(self, criterion):
        """Return a number that differs from the latest ones, so that an exchange shows."""
        self.serial += 1
        if criterion.has_targets:
            return 52 + self.serial * 17 % 47
        return 1 + self.serial * 3 % 11

    def complete(self):
        """Make up the targets and figures that are lacking. Return the new figures' criterion, stage and unit."""
        added = set()
        for criterion in self.criteria:
            for unit in self.units:
                if criterion.has_targets and unit not in criterion.targets:
                    criterion.targets[unit] = self.new_amount(criterion)
                for stage in self.stages:
                    if (stage, unit) not in criterion.figures:
                        criterion.figures[stage, unit] = self.new_amount(criterion)
                        added.add((criterion, stage, unit))
        return added

    def points(self, criterion, stage, unit):
        if (criterion, stage, unit) == (self.waiver_of, FINAL, self.waiver_for):
            return criterion.points
        return criterion.earned(stage, unit)

    def leaders(self):
        standing = {}
        for unit in self.units:
            total = sum(self.points(criterion, FINAL, unit) for criterion in self.criteria)
            hundredths = int(100 * total + Fraction(1, 2))
            standing[unit] = (hundredths, self.points(self.tie_breaker_of, FINAL, unit))
        return [unit for unit in self.units if standing[unit] == max(standing.values())]

    def awarded(self):
        """The leader gets the flag with the votes of more than half of the bloc."""
        flagged = self.leaders() if 2 * self.votes > len(self.units) else []
        awards = {(FLAG, unit.id) for unit in flagged}
        for unit in self.units:
            is_excluded = self.flag_excludes_commendation and unit in flagged
            if not is_excluded and self.points(self.award_of, FINAL, unit) >= self.award_from:
                awards.add((COMMENDATION, unit.id))
        return awards

    def begin_next(self):
        self.edition += 1
        self.stages = [FINAL]
        for criterion in self.criteria:
            criterion.last_year = {unit: criterion.figures[FINAL, unit] for unit in self.units}
            criterion.last_titles = criterion.titles
            criterion.targets = {}
            criterion.figures = {}
