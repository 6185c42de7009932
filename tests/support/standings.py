"""Ranks of scorecards that tests make by hand, without the formula of a sheet."""

from fractions import Fraction

from attrs import evolve

from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring import ranking

ZERO = Interval.point(Fraction(0))


def rank(cards, covenant):
    """Return the standings of *cards*, what breaks ties read off the cards themselves."""

    def numbers(card):
        return {"bonus": card.bonus, "penalty": ZERO - card.penalty, "points": card.contents["1"].points}

    breakers = covenant.ranking.tie_breakers
    full = [evolve(card, ties=tuple(numbers(card)[breaker.what] for breaker in breakers)) for card in cards]
    return ranking.rank(full, covenant)
