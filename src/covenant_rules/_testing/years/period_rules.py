"""Random rules for the classes of months, quarters and half-years, with their facts and the rules that count them.

An *entry* is one item of `periods` in `awards.yaml`, and gives its rules to several terms.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules._common.language import exact_text
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._testing.years.covenant import standard_points
from covenant_rules._testing.years.drawing import COVENANT_ID, REASON, Drawing
from covenant_rules._testing.years.facts import OVERLAPPING_GROUP
from covenant_rules._testing.years.periods import longer_terms, period_ids, periods_in
from covenant_rules._testing.years.policy import CLASSES
from covenant_rules._testing.years.reports import existed
from covenant_rules._testing.years.year import Document

COUNTS: tuple[Document, ...] = (
    {"count": "0"},
    {"count": "<= 1"},
    {"count": ">= 1"},
    {"count": ">= 2"},
    {"percent": ">= 50"},
    {"percent": "100"},
    {"percent": "< 34"},
    {"running": "< 2"},
    {"running": ">= 2"},
)
DECISION = {"authority": "Thủ trưởng", "because": REASON}


def add_rules_for_periods(
    drawing: Drawing, covenant: Document, units: Sequence[Document], policy: Document | None
) -> Document:
    """Return the year's *policy*, or else a new one, with classes for some terms and rules that count them."""
    writer = PeriodWriter(drawing, covenant, units)
    policy = policy or writer.bare_policy()
    policy["periods"] = writer.entries()
    terms = list(rules_by_term(policy, covenant))
    if "classes" not in policy:
        policy["classes"] = writer.classes(counts_terms=True, is_long=True)
        policy["vetoed"] = drawing.tape.of(("poor", "none"))
    counted = writer.count_of_terms()
    if drawing.tape.one_in(2):
        counted["periods"]["among"] = [drawing.tape.of(terms)]
    steady = {"id": "steady", "title": "Steady", "when": [counted], "quota": {"at_most": "none"}}
    policy["awards"].append(steady)
    writer.add_facts(policy)
    return policy


def rules_by_term(policy: Document, covenant: Document) -> dict[str, Document]:
    """Return the entry of each term that has one, by the term's name. Single periods come first."""
    periods = period_ids(covenant)
    entries = {
        term: entry for entry in policy.get("periods", ()) for term in entry.get("of", periods)
    }
    return dict(sorted(entries.items(), key=lambda item: item[0] not in periods))


@frozen
class PeriodWriter:
    """Draws the rules and facts of terms. Its *units* have the days on which they exist."""

    drawing: Drawing
    covenant: Document
    units: Sequence[Document]

    def bare_policy(self) -> Document:
        """Return a policy with just a veto and two groups."""
        names = [unit["unit"] for unit in self.units]
        north = self.drawing.subset(names)
        south = [name for name in names if name not in north]
        violations = [{"unit": name, "kind": "ky-luat"} for name in self.drawing.subset(names, 6)]
        return {
            "covenant": COVENANT_ID,
            "compare": self.drawing.tape.of(("rounded", "exact")),
            "vetoes": [{"id": "grave", "title": "Grave", "when": [{"violation": "ky-luat"}]}],
            "awards": [],
            "facts": {
                "violations": violations,
                "groups": {"north": north, "south": south, OVERLAPPING_GROUP: names[:1]},
            },
        }

    def entries(self) -> list[Document]:
        """Return rules for the periods, the longer terms or both. Those of periods may change, or begin late."""
        tape = self.drawing.tape
        periods = period_ids(self.covenant)
        longer = list(longer_terms(self.covenant))
        change = 1 + tape.below(len(periods) - 1)
        match tape.of(("periods", "changed", "changed", "late", "longer", "both")):
            case "periods":
                return [self.entry()]
            case "changed":
                return [self.entry() | {"of": own} for own in (periods[:change], periods[change:])]
            case "late":
                return [self.entry() | {"of": periods[change:]}]
            case "longer":
                return [self.entry(is_long=True) | {"of": longer}]
            case _:
                return [self.entry(), self.entry(counts_terms=True, is_long=True) | {"of": longer}]

    def entry(self, *, counts_terms: bool = False, is_long: bool = False) -> Document:
        """Return classes, perhaps with vetoes and units that get none. A term that *is_long* has several periods."""
        tape = self.drawing.tape
        entry: Document = {"classes": self.classes(counts_terms=counts_terms, is_long=is_long)}
        discipline = {"id": "discipline", "title": "Discipline", "when": [{"violation": "ky-luat"}]}
        weak = {"id": "weak", "title": "Weak", "when": [self.test_of_figure(is_long=is_long)]}
        # A veto line of the covenant strikes its period too, so every entry says what a veto leaves.
        entry["vetoed"] = tape.of(("poor", "poor", "none"))
        if vetoes := self.drawing.subset([discipline]) + self.drawing.subset([weak], once_in=4):
            entry["vetoes"] = vetoes
        if tape.one_in(6):
            entry["conditions"] = [
                {"id": "tardy", "title": "Tardy", "when": [self.test_of_content("< 50")]}
            ]
            entry["unclassified"] = [
                {"id": "reviewed", "title": "Under review", "when": [{"holds": "tardy"}]}
            ]
        return entry

    def classes(self, *, counts_terms: bool, is_long: bool) -> list[Document]:
        """Return three classes by points. The upper two may have conditions, and the best a quota."""
        tape = self.drawing.tape
        standard = int(standard_points(self.covenant["contents"], self.covenant["combine"]))
        upper = exact_text(standard * tape.of((Fraction(1, 2), Fraction(3, 4), Fraction(2, 5))))
        lower = exact_text(Fraction(standard, 4))
        bands = (f">= {upper}", f"{lower} ..< {upper}", f"< {lower}")
        classes: list[Document] = [
            {"id": name, "title": name.title(), "points": band}
            for name, band in zip(CLASSES, bands, strict=True)
        ]
        for rule in classes[:-1]:
            when = [self.count_of_terms()] if counts_terms and tape.one_in(2) else []
            if tape.one_in(4):
                when.append(self.condition(is_long=is_long))
            if when:
                rule |= {"when": when, "otherwise": "next"}
        if not tape.one_in(3):
            classes[0] |= {"quota": self.quota(), "otherwise": "next"}
        return classes

    def quota(self) -> Document:
        """Return one place or a share, perhaps for each group, which a decision may raise."""
        tape = self.drawing.tape
        share = {"percent": tape.of((34, 50)), "rounding": tape.of(("down", "half_up"))}
        sizes: tuple[Document, ...] = (
            {"at_most": 1},
            {"at_most": 1, "exception": {"at_most": 2}},
            share | {"of": "units"},
            share | {"of": "class good, fair", "counted": "before"},
        )
        ties = tape.of(("undecided", "undecided", "all", "none"))
        quota = tape.of(sizes) | {"order": "points", "ties": ties, "unused": "lost"}
        if tape.one_in(3):
            quota |= {"within": "group", "except_groups": [OVERLAPPING_GROUP]}
        return quota

    def condition(self, *, is_long: bool) -> Document:
        """Return a condition on a content, a figure or a group."""
        figure = self.test_of_figure(is_long=is_long)
        return self.drawing.tape.of((self.test_of_content(">= 50"), figure, {"group": "north"}))

    def test_of_content(self, band: str) -> Document:
        """Return a condition on the per cent in a content; on the total if some post lacks a part."""
        content = self.drawing.tape.of(self.covenant["contents"])
        if "posts" in self.covenant:
            return {"points": ">= 2"}
        return {"percent": {"of": content["id"], "is": band}}

    def test_of_figure(self, *, is_long: bool) -> Document:
        """Return a condition on a reported number, which is summed if the term *is_long*; else one on a content."""
        numbers = [
            name
            for name, quantity in self.drawing.quantities.items()
            if name in self.covenant["measures"]
            and quantity.unit not in UNITS_IN_WORDS
            and "juror" not in self.covenant["measures"][name]
        ]
        if not numbers:
            return self.test_of_content("< 25")
        test = {"of": self.drawing.tape.of(numbers), "is": ">= 3"}
        return {"measure": test | {"over": "sum"} if is_long else test}

    def count_of_terms(self) -> Document:
        """Return a condition on the classes of the terms inside."""
        tape = self.drawing.tape
        classes = tape.of(("good", "poor", ["good", "fair"], ["fair", "poor"]))
        return {"periods": {"class": classes, **tape.of(COUNTS)}}

    def add_facts(self, policy: Document) -> None:
        """Give each violation a period, and perhaps add decisions for some terms, and a move to another group."""
        tape = self.drawing.tape
        facts = policy["facts"]
        for violation in facts["violations"]:
            violation["period"] = tape.of(period_ids(self.covenant))
        rules = rules_by_term(policy, self.covenant)
        term = tape.of(list(rules))
        present = self._units_in(term)
        if present and tape.one_in(3):
            decision = {"unit": tape.of(present), "class": tape.of(CLASSES), "period": term}
            facts.setdefault("decided", []).append(decision | DECISION)
        for term, entry in rules.items():
            if "exception" in entry["classes"][0].get("quota", ()) and tape.one_in(3):
                raised = {"quota": "good", "at_most": 2, "period": term}
                facts.setdefault("exceptions", []).append(raised | DECISION)
        if facts["groups"]["north"] and tape.one_in(2):
            self._move_south(facts["groups"], since=tape.of(list(rules)))

    def _units_in(self, term: str) -> list[str]:
        own = periods_in(term, self.covenant)
        periods = [period for period in self.covenant["periods"] if period["id"] in own]
        return [
            unit["unit"] for unit in self.units if any(existed(unit, period) for period in periods)
        ]

    def _move_south(self, groups: Document, since: str) -> None:
        """Add the dated lists by which a unit of the north is in the south from the term *since* on."""
        span = f"{periods_in(since, self.covenant)[0]}..{period_ids(self.covenant)[-1]}"
        mover, *staying = groups["north"]
        groups[f"north@{span}"] = staying
        groups[f"south@{span}"] = [*groups["south"], mover]
