"""Months and quarters decided as small years, and the year from their classes, without anything of the library.

The independent scorer gives the totals, and the reference for awards the classes. A *history* has the class of each
unit in each term so far. There is one for each way in which the meetings may have settled their ties.
"""

from collections import defaultdict
from fractions import Fraction
from itertools import islice

from tests.differential.independent import score
from tests.differential.random_blocs import as_text
from tests.differential.reported import Reports
from tests.differential.scorecards import Flawless
from tests.differential.standings import over_periods
from tests.properties.award_reference import Meeting, Unit
from tests.properties.period_years import BANDS, RATES

MANY_HISTORIES = 8  # beyond these, further ways to settle ties are left out
NEVER_REPORTED = defaultdict(lambda: "0")  # the scorer also looks at the figures of other posts


class Reference:
    """The results of an `OfficeYear`. A term is given by its name, and the year by None."""

    def __init__(self, year):
        self.year, self.awards = year, year.awards()
        self.rules = {
            term: self.awards["periods"][year.rules["periods"].index(own)] for term, own in year.terms().items()
        }
        self.rules[None] = self.awards
        self.scored = {}

    def units(self, term):
        """Return by name the units that a term counts for. Where terms have rules, the year's points count in none."""
        if term not in self.scored:
            rows = self.year.rows()
            if term is not None and self.year.terms():
                rows = [row for row in rows if "@" in row["measure"]]
            documents = as_text([self.year.covenant(), self.year.registrations()])
            units = score(*documents, Reports(rows, [], NEVER_REPORTED), term and self.year.months_of(term))
            self.scored[term] = {unit.name: unit for unit in units if unit.cards}
        return self.scored[term]

    def totals(self, term):
        return {name: unit.total for name, unit in self.units(term).items()}

    def outcomes(self):
        """Return the possible holders of each class and award by term, and the terms for which none is left out."""
        histories, outcomes, complete = [{}], {}, set()
        numbers = {term: {name: self.numbers(unit) for name, unit in self.units(term).items()} for term in self.rules}
        are_all_kept = True
        for term in self.rules:
            by_history = [self.meeting(term, numbers[term], history).outcomes() for history in histories]
            outcomes[term] = [holders for own in by_history for holders in own]
            if are_all_kept or not self.inside(term):
                complete.add(term)
            longer = (
                history | {term: {name: class_of(name, holders) for name in numbers[term]}}
                for history, own in zip(histories, by_history, strict=True)
                for holders in own
            )
            are_all_kept &= len(outcomes[term]) <= MANY_HISTORIES
            histories = list(islice(longer, MANY_HISTORIES))
        return outcomes, complete

    def inside(self, term):
        """Return the terms with rules that lie inside *term*."""
        months = set(self.year.months_of(term))
        return [other for other in self.year.terms() if set(self.year.months_of(other)) < months]

    def meeting(self, term, numbers, history):
        inside = self.inside(term)
        counted = tuple(each for each in inside if not any(each in self.inside(other) for other in inside))
        units = {}
        for name, unit in self.units(term).items():
            classes = {each: history[each][name] for each in inside if name in history[each]}
            key = None if unit.rank is None else (-unit.rank,)
            units[name] = Unit(None, key, numbers[name], classes=classes, counted=counted)
        policy = self.rules[term] | {"facts": self.facts(term)}
        return Meeting(policy, units, "competition", 2026)

    def facts(self, term):
        """A violation counts wherever its month lies, a decision only where it says, and a dated group in its range."""
        facts, months = self.year.facts, self.year.months_of(term)
        return {
            "violations": [fact for fact in facts["violations"] if fact["period"] in months],
            "decided": [fact for fact in facts["decided"] if fact.get("period") == term],
            "groups": self.year.groups_in(months[0]),
        }

    def numbers(self, unit):
        """Return what conditions compare. A part counts by its share of the standard that applies."""
        total = unit.total if self.awards["compare"] == "rounded" else unit.got["points", ""]
        standards = over_periods([Flawless(card.figures, card.year) for card in unit.cards])
        numbers = {("points", ""): total}
        for part in ("1", *RATES):
            if standards["points", part]:
                numbers["percent", part] = 100 * unit.got["points", part] / standards["points", part]
        most = max(Fraction(figures.report.sheet["contents"][0]["points"]) for figures in unit.periods)
        numbers["points", "1"] = numbers["percent", "1"] * most / 100
        unfinished = sum(card.report.figure("unfinished") for card in unit.cards)
        return numbers | {("measure", "unfinished"): unfinished, ("sum", "unfinished"): unfinished}


def class_of(name, holders):
    return next((each for each in BANDS if name in holders[each]), None)
