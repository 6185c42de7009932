"""The independent scorer's year: each unit's mean over its periods, and the ranks in a bloc."""

from __future__ import annotations

from collections import defaultdict
from fractions import Fraction
from operator import mul

from tests.differential.caps import combined
from tests.differential.rule_formulas import Level, rounded
from tests.differential.scorecards import Flawless, Scorecard, Uncut, weight
from tests.differential.shorthands import criteria_of


def over_periods(cards):
    """Return the weighted mean of all the numbers of some scorecards."""
    if len(cards) == 1:
        return defaultdict(Fraction, cards[0].got)
    means = defaultdict(Fraction)
    for card in cards:
        share = weight(card.report.period) / sum(weight(other.report.period) for other in cards)
        for key, value in card.got.items():
            means[key] += value * share
    return means


class Unit:
    """A unit's year, from its figures in each period. If it is `pending`, its numbers rest on late figures."""

    def __init__(self, sheet, periods):
        self.periods = periods
        self.sheet, self.registration = sheet, periods[0].report.registration
        self.name = self.registration["unit"]
        assessed = [figures for figures in periods if figures.report.is_assessed]
        self.cards = [Scorecard(figures, assessed) for figures in assessed]
        self.pending = any(card.pending for card in self.cards)
        self.errors = {code for card in self.cards for code in card.errors}
        self.vetoes = {name for card in self.cards for name in card.vetoes}
        self.is_classified = bool(self.cards) and not any(card.unclassified for card in self.cards)
        self.got = over_periods(self.cards)
        self.total, how = self.got["points", ""], self.sheet["rounding"]
        if how["at"] in ("period", "total") or how.get("and_total") == "true":
            self.total = rounded(self.total, how["decimals"], how["mode"])
        self.rank = None
        self.is_rank_open = False
        self.tie_gaps = set()

    def standard(self, name):
        contents = self.sheet["contents"]
        if name:
            return next(Fraction(node["points"]) for node in contents + criteria_of(self.sheet) if node["id"] == name)
        contents = self.periods[0].report.sheet["contents"]  # each period's table has the same total
        parts = [(Fraction(one["points"]), weight(one)) for one in contents if Fraction(one["points"])]
        return combined(self.sheet.get("combine", "sum"), parts)

    def content_around(self, name):
        contents = self.sheet["contents"]
        return next((content for content in contents if any(node["id"] == name for node in content["criteria"])), None)

    def compared_points(self, name):
        """Return the points of a part out of its whole standard; if it is left out, by the part around it."""
        applying = over_periods([Flawless(card.figures, card.year) for card in self.cards])["points", name]
        points, standard = self.got.get(("points", name), 0), self.standard(name)
        if applying:
            return points * standard / applying
        if not standard or not name:
            return points
        content = self.content_around(name)
        around = content["id"] if content else ""
        return self.compared_points(around) * standard / self.standard(around)

    def figure_of_the_year(self, name):
        figures = [card.figures.limited(name, self.tie_gaps) for card in self.cards]
        figures = [figure.place if isinstance(figure, Level) else figure for figure in figures]
        weights = [weight(card.report.period) for card in self.cards]
        return sum(map(mul, figures, weights)) / sum(weights)

    def tie_value(self, kind, name):
        if kind in ("highest", "lowest"):
            return self.figure_of_the_year(name)
        content = self.content_around(name)
        if content and any(card.report.stated(content) for card in self.cards):
            self.tie_gaps.add("stated")  # nobody knows the criteria behind a content's stated points
        if kind == "points":
            return self.compared_points(name)
        return over_periods([Uncut(card.figures, card.year) for card in self.cards])[kind, name]

    def order(self):
        """Return the numbers by which the unit is ranked, the smaller the better."""
        how, total = self.sheet["ranking"], self.got["points", ""]
        if how["precision"] == "rounded":
            total = self.total
        elif how["precision"] != "exact":
            total = rounded(total, how["precision"], self.sheet["rounding"]["mode"])
        order = [-total]
        for breaker in how.get("tie_breakers", []):
            kind, name = (breaker, "") if isinstance(breaker, str) else next(iter(breaker.items()))
            value = self.tie_value(kind, name)
            order.append(value if kind in ("penalty", "lowest") else -value)
        return order


def assign_ranks(bloc, method):
    ranked = [unit for unit in bloc if unit.is_classified and unit.registration.get("ranked") != "false"]
    orders = [(*unit.order(), n if method == "ordinal" else 0) for n, unit in enumerate(ranked)]
    totals = [order[0] for order in orders]
    is_open = any(
        unit.pending or (unit.tie_gaps and totals.count(total) > 1) for unit, total in zip(ranked, totals, strict=True)
    )
    places = sorted(set(orders) if method == "dense" else orders)
    for unit, order in zip(ranked, orders, strict=True):
        unit.rank, unit.is_rank_open = places.index(order) + 1, is_open
