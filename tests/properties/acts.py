"""Draws the acts of a meeting. An act enters one number for one unit's content or criterion."""

from contextlib import suppress
from fractions import Fraction
from typing import NamedTuple

from tests.properties.written_years import Year, parts_of

import covenant_rules as cr

SHARES_OF_THE_STANDARD = [Fraction(percent, 100) for percent in (1, 4, 10, 25, 50, 100)]


class Act(NamedTuple):
    """*kind* is `agreed` or `points`, *period* is "" for the whole year, and *earned* is what the part had before."""

    year: Year
    unit: str
    kind: str
    part: dict
    period: str
    earned: Fraction
    points: Fraction

    def __str__(self):
        return f"{self.unit}, {self.measure} from {self.earned} to {self.points}"

    @property
    def measure(self):
        return f"{self.kind}:{self.part['id']}@{self.period}".removesuffix("@")

    @property
    def change(self):
        return self.points - self.earned

    @property
    def levels(self):
        """The part, the content around it if it is a criterion, and the covenant."""
        covenant, _ = self.year.signed_by(self.unit)
        around = [content for content in covenant["contents"] if self.part in content["criteria"]]
        return [self.part, *around, covenant]

    @property
    def reports(self):
        """What was written before the act for each period that it covers."""
        reports = self.year.reports(self.unit)
        return [reports[self.period]] if self.period else list(reports.values())

    @property
    def ends_an_exemption(self):
        """Whether it gives points for a period in which the unit was exempt from the whole part."""
        return any(self.is_exempt_in(report) or not report.is_assessed_in(self.part) for report in self.reports)

    def is_exempt_in(self, report):
        return any(report.is_exempt(part) and not report.stated(part) for part in self.levels[:-1])

    def done(self):
        return self.year.with_points(self.unit, self.measure, self.points)


def assessed_periods(year, unit):
    return [period for period, report in year.reports(unit).items() if report.is_assessed]


def settled(year, unit, dice):
    """Return the year with stated points for the unit's criteria that wait for figures, so that it has a total."""
    if year.standings[unit].card.unrounded.exact is not None:
        return year
    for name, earned in year.standings[unit].card.criteria.items():
        low, high = earned.points.low, earned.points.high
        if None not in (low, high) and low != high:
            with suppress(cr.CovenantError):  # its content may have points already
                year = year.with_points(unit, f"points:{name}", dice.choice([low, (low + high) / 2, high]))
    return year


def acts_on(year, unit, part, dice):
    """Yield a confirmation, a cut and a raise of one part, if its points are known."""
    one_period = dice.choice(assessed_periods(year, unit))
    period = dice.choice(["", one_period])
    if any(row["unit"] == unit and row["measure"].startswith(f"agreed:{part['id']}@") for row in year.rows):
        period = one_period  # a number for the year would not replace the one that a period already has
    standings = year.by_period[period] if period else year.standings
    score = standings[unit].card.score(part["id"])
    earned = score.points.exact
    if earned is None:
        return
    cut, rise = (share * (Fraction(part["points"]) or 1) for share in dice.choices(SHARES_OF_THE_STANDARD, k=2))
    for points in (earned, earned - cut, earned + rise):
        # Stated points that contradict complete figures are refused, so few of those are drawn.
        is_stated = dice.random() < (0.5 if points == earned or score.stated else 0.15)
        yield Act(year, unit, "points" if is_stated else "agreed", part, period, earned, points)


def draw_acts(year, dice, units=2, parts=3):
    """Yield acts for so many *units*, on so many *parts* of each. No act builds on another."""
    classified = [result.unit for result in year.standings if result.card.is_classified]
    for unit in dice.sample(sorted(classified), min(units, len(classified))):
        before = settled(year, unit, dice)
        card = before.standings[unit].card
        if card.unrounded.exact is None:
            continue
        covenant, _ = year.signed_by(unit)
        candidates = parts_of(covenant)
        dice.shuffle(candidates)
        # Caps and rescaling treat a bonus or penalty apart, so one part has either if any has.
        with_sides = [part for part in candidates if _has_bonus_or_penalty(card.score(part["id"]))][:1]
        chosen = with_sides + [part for part in candidates if part not in with_sides]
        for part in chosen[:parts]:
            yield from acts_on(before, unit, part, dice)


def _has_bonus_or_penalty(score):
    return bool(score.bonus.exact or score.penalty.exact)
