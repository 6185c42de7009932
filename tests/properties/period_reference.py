"""Months and quarters decided as small years, and the year from their classes, without anything of the engine.

The independent scorer gives the totals, and the reference for awards the classes. A *history* has the class of each
unit in each term so far. There is one for each way in which the meetings may have settled their ties.
"""

from collections import defaultdict
from itertools import islice

from tests.differential.independent import score
from tests.differential.random_blocs import as_text
from tests.differential.reported import Reports
from tests.properties.award_reference import Meeting, Unit
from tests.properties.dated_years import dicts_in, draw_dated_year, groups_in, is_points_for_the_year

from covenant_rules._testing.years.period_rules import rules_by_term
from covenant_rules._testing.years.periods import period_ids, periods_in
from covenant_rules._testing.years.policy import CLASSES

MANY_HISTORIES = 8  # beyond these, further ways to settle ties are left out
NEVER_REPORTED = defaultdict(lambda: "0")  # the scorer also looks at the figures of other posts


def draw_complete_year(tape, without=()):
    """Return a year whose rules the reference knows, and in which each period has all its figures."""

    def is_complete(year):
        return not any(is_points_for_the_year(row) and row["measure"].startswith("points:") for row in year.rows)

    return draw_dated_year(tape, ["awards", "forfeits", "computed", "figures", *without], is_complete)


class Reference:
    """The results of a drawn year. A term is given by its name, and the year by None."""

    def __init__(self, year):
        self.year = year
        self.terms = rules_by_term(year.awards, year.covenant)
        self.rules = self.terms | {None: year.awards}
        self.scored = {}

    def periods(self, term):
        return periods_in(term, self.year.covenant)

    def units(self, term):
        """Return by name the units that a term counts for. Where terms have rules, the year's points count in none."""
        if term not in self.scored:
            rows = [row | {"stage": "final"} for row in self.year.rows]
            if term is not None and self.terms:
                rows = [row for row in rows if not is_points_for_the_year(row)]
            documents = as_text([self.year.covenant, self.year.registrations])
            for unit in documents[1]["units"]:
                if term is not None and "ranked_in_periods" in unit:
                    unit["ranked"] = "true"
            units = score(*documents, Reports(rows, self.year.tasks, NEVER_REPORTED), term and self.periods(term))
            self.scored[term] = {unit.name: unit for unit in units if unit.cards}
        return self.scored[term]

    def totals(self, term):
        return {name: unit.total for name, unit in self.units(term).items()}

    def outcomes(self):
        """Return the possible holders of each class and award by term, and the terms for which none is left out."""
        histories, outcomes, complete = [{}], {}, set()
        are_all_kept = True
        for term in self.rules:
            numbers = {
                name: self.numbers(unit) for name, unit in self.units(term).items() if not self.has_merged(name, term)
            }
            by_history = [self.meeting(term, numbers, history).outcomes() for history in histories]
            outcomes[term] = [holders for own in by_history for holders in own]
            if are_all_kept or not self.inside(term):
                complete.add(term)
            longer = (
                history | {term: {name: class_of(name, holders) for name in numbers}}
                for history, own in zip(histories, by_history, strict=True)
                for holders in own
            )
            are_all_kept &= len(outcomes[term]) <= MANY_HISTORIES
            histories = list(islice(longer, MANY_HISTORIES))
        return outcomes, complete

    def has_merged(self, name, term):
        """Say whether a unit has gone into another by the end of *term*. It then keeps its total, and nothing else."""
        periods = period_ids(self.year.covenant)
        so_far = periods[: periods.index(self.periods(term)[-1]) + 1]
        units = self.year.registrations["units"]
        return any(name in unit.get("merged_from", ()) and unit["merged_in"] in so_far for unit in units)

    def inside(self, term):
        """Return the terms with rules that lie inside *term*."""
        return [other for other in self.terms if set(self.periods(other)) < set(self.periods(term))]

    def meeting(self, term, numbers, history):
        inside = self.inside(term)
        counted = tuple(each for each in inside if not any(each in self.inside(other) for other in inside))
        units = {}
        for name in numbers:
            unit = self.units(term)[name]
            classes = {each: history[each][name] for each in inside if name in history[each]}
            key = None if unit.rank is None else (-unit.rank,)
            exempt_from = tuple(part["id"] for part in unit.sheet["contents"] if self.is_exempt(unit, part))
            bloc = unit.registration.get("bloc")
            units[name] = Unit(bloc, key, numbers[name], bool(unit.vetoes), exempt_from, classes, counted)
        policy = self.rules[term] | {"facts": self.facts(term)}
        return Meeting(policy, units, "competition", 2026)

    def is_exempt(self, unit, content):
        return not any(card.report.is_assessed_in(content) for card in unit.cards)

    def facts(self, term):
        """A violation counts wherever its period lies, a decision only where it says, and a dated group in its range."""
        facts = self.year.awards["facts"]
        return {
            "violations": [fact for fact in facts["violations"] if fact["period"] in self.periods(term)],
            "decided": [fact for fact in facts.get("decided", ()) if fact.get("period") == term],
            "exceptions": [fact for fact in facts.get("exceptions", ()) if fact.get("period") == term],
            "groups": groups_in(self.year, term),
        }

    def numbers(self, unit):
        """Return what conditions compare. A content counts by its share of the standard that applies."""
        total = unit.total if self.year.awards["compare"] == "rounded" else unit.got["points", ""]
        numbers = {("points", ""): total}
        for content in unit.sheet["contents"]:
            name = content["id"]
            numbers["percent", name] = 100 * unit.compared_points(name) / unit.standard(name)
        for name in {condition["measure"]["of"] for condition in dicts_in(self.year.awards) if "measure" in condition}:
            figures = sum(card.report.figure(name) for card in unit.cards)
            numbers |= {("measure", name): figures, ("sum", name): figures}
        return numbers


def class_of(name, holders):
    return next((each for each in CLASSES if name in holders[each]), None)
