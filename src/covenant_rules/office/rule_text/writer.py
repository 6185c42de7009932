"""Collects the lines of one criterion, the measures that they ask for, and notes for a person."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from fractions import Fraction
from typing import Any

from attrs import define, field, frozen

from covenant_rules.formula.quantity import Quantity
from covenant_rules.model.terms import NotApplicable
from covenant_rules.office.rule_text.naming import name_of
from covenant_rules.office.rule_text.questions import (
    is_only_an_amount,
    may_exceed_100_percent,
    without_unit,
)
from covenant_rules.office.rule_text.scales import FULL_PERCENT, MAX_PERCENT_OF_PLAN
from covenant_rules.office.rule_text.statements import Clause, Note, Origin
from covenant_rules.office.rule_text.thresholds import chain_in_words
from covenant_rules.office.rule_text.vocabulary import EACH, REST, search_pattern
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import exact_text, say
from covenant_rules.text.names import name_key

Body = Mapping[str, Any]

ENTERED_DECIMALS = 4  # offices give parts of points by formulas, often to three or four decimals
MAX_CASES = 100
# The line of a criterion without standard points that only holds words.
NOTHING_ASKED: Body = FrozenDict({"award": "core.full"})
_EACH_FIRST = r"^(?:cứ )?mỗi (?:một |0?1 )?|^cứ (?:một|0?1) "
# In the name of a level, these would be read as a band.
_SIGNS_IN_WORDS = (
    (">=|≥", " từ "),
    ("<=|≤", " không quá "),
    ("<", " dưới "),
    (">", " trên "),
    ("=", " bằng "),
    (r"\.\.+", "…"),
)


@frozen
class WrittenLine:
    """One line as a covenant writes it, with the clauses that say it."""

    body: Body
    clauses: tuple[Clause, ...] = ()

    @property
    def members(self) -> Sequence[Body]:
        """The lines of a group, or else the line itself."""
        members: Sequence[Body] = self.body.get("best_of") or self.body.get("sum") or [self.body]
        return members

    def members_scoring(self, measure: str) -> list[Body]:
        """Return those members that score the answer to one question."""
        return [member for member in self.members if measure in member.get("from", {}).values()]


@define
class Writer:
    """The criterion *id* while it is written; *taken* are the ids of the measures of the covenant.

    *indicator* has the keys `indicator` and `with`, where they give the standard points in place of a line.
    """

    id: str
    title: str
    points: Fraction
    taken: Collection[str]
    lines: list[WrittenLine] = field(factory=list)
    measures: dict[str, Body] = field(factory=dict)
    limits: dict[str, Fraction] = field(factory=dict)
    notes: list[Note] = field(factory=list)
    not_applicable: NotApplicable | None = None
    indicator: Body = field(factory=dict)

    def keys(self) -> dict[str, Any]:
        """Return the keys of the criterion but for its lines; those without a value are None."""
        awards = sum(any("award" in member for member in line.members) for line in self.lines)
        return {
            **self.indicator,
            "limits": self.limits or None,
            "not_applicable": self.not_applicable and str(self.not_applicable),
            "combine": "sum" if awards > 1 else None,
        }

    def note(self, origin: Origin, key: str, *values: object) -> None:
        """Say what was assumed, or left out."""
        self.notes.append(Note(origin, key, values))

    def declare(self, wanted: str, title: str, quantity: Quantity | Body) -> str:
        """Add a measure under the *wanted* id or a free one, and return that."""
        name = wanted
        count = 1
        while not name or name in self.taken or name in self.measures:
            name = f"{self.id}-{count}"
            count += 1
        if isinstance(quantity, Quantity):
            quantity = {
                "unit": str(quantity.unit),
                "low": quantity.low,
                "high": quantity.high,
                "decimals": quantity.decimals or None,
            }
        written = {key: value for key, value in quantity.items() if value is not None}
        title = title.strip()
        if not title or (is_only_an_amount(title) and written["unit"] != "points"):
            title = self.title
        if written["unit"] == "percent":
            title = without_unit(title)
        self.measures[name] = {**written, "title": title}
        return name

    def settle_questions(self) -> None:
        """Let a per cent pass 100 where its lines allow that, and note a question that is asked twice."""
        asked: list[Body] = []
        for name, measure in self.measures.items():
            if name in self.taken:
                continue  # a question of the old rule stays as it is stored
            owners = [line for line in self.lines if line.members_scoring(name)]
            clauses = [clause for line in owners for clause in line.clauses]
            if measure["unit"] == "percent" and measure["high"] == FULL_PERCENT:
                members = [member for line in owners for member in line.members_scoring(name)]
                words = " ".join([self.title, measure["title"], *(one.text for one in clauses)])
                if members and may_exceed_100_percent(members, words):
                    self.measures[name] = {**measure, "high": MAX_PERCENT_OF_PLAN}
            question = {**measure, "title": name_key(measure["title"]), "high": None}
            if question in asked and clauses and measure["unit"] != "points":
                self.note(clauses[0].origin, "same_question", measure["title"])
            asked.append(question)

    def count(self, wanted: str, title: str, at_least: Fraction = Fraction()) -> str:
        """Add a count of cases that reaches *at_least*."""
        high = max(MAX_CASES, 10 * int(at_least))
        return self.declare(wanted, title, {"unit": "count", "low": 0, "high": high})

    def entered(self, effect: str, points: Fraction, wanted: str, title: str) -> dict[str, Any]:
        """Return a line of which a person enters the points."""
        decimals = max(ENTERED_DECIMALS, len(exact_text(points).partition(".")[2]))
        quantity = {"unit": "points", "low": 0, "high": points, "decimals": decimals}
        own = {} if effect == "award" and points == self.points else {"points": points}
        return {
            effect: "core.graded",
            **own,
            "with": {"step": Fraction(1, 10**decimals)},
            "from": {"given": self.declare(wanted, title, quantity)},
        }

    def choice(
        self, effect: str, clauses: Sequence[Clause], wanted: str, title: str
    ) -> dict[str, Any]:
        """Return a line for clauses of which a person chooses the one that holds."""
        names = level_names(clauses)
        levels = {name: clause.points for name, clause in zip(names, clauses, strict=True)}
        if all(levels.values()) and not any(
            search_pattern(REST, clause.condition) for clause in clauses
        ):
            levels[say("drafting.none_of_them", "vi")] = Fraction()
        levels = dict(sorted(levels.items(), key=lambda level: level[1]))
        measure = self.declare(wanted, title, {"unit": "level", "names": list(levels)})
        return {effect: "core.levels", "with": {"levels": levels}, "from": {"level": measure}}


def level_names(clauses: Sequence[Clause]) -> list[str]:
    """Return a distinct name for each clause, in the words of its condition."""
    has_leads = len({clause.lead for clause in clauses}) > 1
    names: dict[str, str] = {}
    for number, clause in enumerate(clauses, 1):
        name = chain_in_words(name_of(clause) or clause.text)
        if has_leads and clause.lead:
            name = f"{clause.lead}: {name}"
        for signs, words in _SIGNS_IN_WORDS:
            name = re.sub(signs, words, name)
        name = " ".join(name.split())
        if not search_pattern(r"[^\W\d]", name):
            name = say("drafting.level", "vi", name)
        if name_key(name) in names:
            name = f"{name} ({number})"
        names[name_key(name)] = name
    return list(names.values())


def count_title(clause: Clause, criterion: str) -> str:
    """Name what is counted for an amount; a clause that says more stays as it is."""
    if clause.origin.title:
        return clause.origin.title
    unit = clause.rate.unit if clause.rate else ""
    case = name_of(clause)
    if case[1:2].islower():
        case = case[0].lower() + case[1:]
    if clause.rate and clause.rate.is_step:
        return f"{criterion.rstrip(':')}: số lần {case.removeprefix('cứ ')}"
    counted = re.fullmatch(r"(?:cứ |có )?([^\d,:]*?)\b(?:mỗi(?: một)?|0?1) ([^\d:%]+)", case)
    if counted and not unit and clause.text.startswith(clause.condition):
        # A verb reads well only after a short noun.
        is_plain = not counted[1] or counted[2].count(" ") <= 1
        return f"Số {counted[2]} {counted[1]}".strip() if is_plain else case_title(clause)
    if unit and clause.condition in ("", criterion.partition(" (")[0]):
        return f"{criterion.rstrip(':')}: số {unit}"
    if unit and not counted:
        return f"Số {unit} {case}"
    if clause.origin.is_beside and case:
        return case_title(clause, clause.lead if ":" not in case else "")
    return f"{clause.lead}: {clause.text}" if clause.lead and ":" not in case else clause.text


def case_title(clause: Clause, lead: str = "") -> str:
    """Name the cases of a clause without its amount, unless reports may name them by all its words."""
    if not (clause.origin.is_beside and clause.condition):
        return clause.origin.title or clause.text
    case = re.sub(r"(?i)^(?:nếu |trường hợp |khi )+", "", name_of(clause))
    if case[1:2].islower():
        case = case[0].lower() + case[1:]
    whole = f"{lead}: {case}" if lead else case
    if each := search_pattern(_EACH_FIRST, whole):
        return f"Số {whole[each.end() :].replace(': ', ' ', 1)}"
    if search_pattern(EACH, case):
        return whole[0].upper() + whole[1:]
    return f"{lead}: số lần {case}" if lead else f"Số lần {case}"
