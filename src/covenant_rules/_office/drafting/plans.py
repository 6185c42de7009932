"""What `import` adds to the grammar for words about a plan or target, such as a question for its per cent.

The grammar also reads the rules that are typed in stored workbooks, so it must not learn this.
A line is its own only *member*, unless it combines several, as `best_of` does. A target's *terms* are what the words
say of meeting it, of a miss (`below`) and of a bonus. A measure's title is its question to units.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve

from covenant_rules._common.language import say
from covenant_rules._engine.formula.quantity import unambiguous_text
from covenant_rules._load.rule_text.awards import percent_quantity
from covenant_rules._load.rule_text.parser import parse_rule_text
from covenant_rules._load.rule_text.plans import PERCENT_OF_PLAN, TARGET
from covenant_rules._load.rule_text.questions import bands_of, may_exceed_100_percent
from covenant_rules._load.rule_text.scales import FULL_PERCENT, MAX_PERCENT_OF_PLAN
from covenant_rules._load.rule_text.statements import Cap, Clause, Origin, Rate, Statement
from covenant_rules._load.rule_text.steps import step_line
from covenant_rules._load.rule_text.target_terms import TargetTerms, read_terms, step_of
from covenant_rules._load.rule_text.unused import has_registered_target
from covenant_rules._load.rule_text.vocabulary import search_pattern
from covenant_rules._load.rule_text.writer import Body, Writer, WrittenLine
from covenant_rules._office.drafting.items import Item
from covenant_rules._office.drafting.rule_text import wording_of

_UP_TO_THE_PLAN = {"target": FULL_PERCENT, "exceed": "stop"}


def terms_of(item: Item, statements: Sequence[Statement]) -> TargetTerms | None:
    """Return what a criterion's words say that meeting, missing and exceeding a target earn.

    The result is None if the criterion has no standard points, or its words are not simply the rule of one target.
    """
    if not item.worth:
        return None
    if not statements:
        # The words name no points. But beside the standard points, `Đạt chỉ tiêu được giao` (meets the assigned
        # target) means that this earns them, so read it again with `đủ điểm` (full points) added.
        statements = parse_rule_text(f"{wording_of(item).rstrip('.')}: đủ điểm", item.worth)
    terms = read_terms(item.title, statements, item.worth)
    if terms is not None and item.rule_source in ("heading", "outside"):
        # In a rule for many rows, a further penalty or a cap may be for each, or for all of them together.
        # We cannot tell which, so such a rule is not taken.
        has_cap = any(isinstance(statement, Cap) for statement in statements)
        return None if terms.others or has_cap else terms
    return terms


def ask_for_percent_of_plan(writer: Writer) -> None:
    """Adapt the measures of *writer* that ask for a per cent of a plan, as in `đạt 90% kế hoạch` (90 % of the plan).

    The title of each then says that it is about the plan. And since a unit can exceed its plan, the measure accepts
    more than 100 %, where the lines can score that.
    """
    if has_registered_target(writer):  # units report the figure itself, and no per cent of the plan
        return
    for name, measure in writer.measures.items():
        clauses = [
            clause for line in writer.lines if line.members_scoring(name) for clause in line.clauses
        ]
        words = "\n".join([measure["title"], *(clause.text for clause in clauses)])
        if measure["unit"] != "percent" or not search_pattern(PERCENT_OF_PLAN, words):
            continue
        high = measure["high"]
        if high == FULL_PERCENT and _open_lines_above_100(writer, name, words):
            high = MAX_PERCENT_OF_PLAN
        writer.measures[name] = {**measure, "title": _against_plan(measure["title"]), "high": high}


def _open_lines_above_100(writer: Writer, name: str, words: str) -> bool:
    """Let the lines of *writer* score more than 100 % of the measure *name*; say whether they now do.

    Then 120 % earns what 100 % does. The lines stay as they are if they and the *words* give such a figure no sense.
    """
    opened_lines = [_open_above(line, name) for line in writer.lines]
    members = [member for line in opened_lines for member in line.members_scoring(name)]
    if not may_exceed_100_percent(members, words):
        return False
    writer.lines = opened_lines
    return True


def write_percent_of_plan(writer: Writer, terms: TargetTerms, origin: Origin) -> None:
    """Give *writer* a measure that asks which per cent of its plan a unit has reached, and the lines that score it.

    *terms* say what a miss earns, and whether each step above the plan earns a bonus.
    """
    measure = writer.declare(writer.id, writer.title, percent_quantity(MAX_PERCENT_OF_PLAN))
    title = _against_plan(writer.measures[measure]["title"])
    writer.measures[measure] = {**writer.measures[measure], "title": title}

    # The standard points.
    if terms.below == "proportion":  # 80 % of the plan earns 80 % of the points
        award = _in_proportion(measure)
    else:  # all or nothing
        table = {f">= {FULL_PERCENT}": writer.points, "otherwise": Fraction(0)}
        award = {"award": "core.banded", "with": {"table": table}, "from": {"value": measure}}
    if terms.below is None:  # the words do not say what a miss earns
        writer.note(origin, "missed_target")
    clause = Clause(terms.met or terms.missed, origin, terms.met, writer.points)
    writer.lines = [WrittenLine(award, (clause,))]

    # `Cứ vượt 5% cộng 1 điểm` (each 5 % above adds 1 point). We assume that only whole steps count, and note that.
    if terms.bonus:
        step = evolve(terms.bonus, rate=Rate(step_of(terms.bonus), "%", "above"))
        bonus = step_line("bonus", "core.exceed_points", step, FULL_PERCENT, measure)
        writer.lines.append(WrittenLine(bonus, (step,)))
        writer.note(origin, "whole_steps")


def _against_plan(title: str) -> str:
    """Return a question that says that it is about the plan, unless it names a plan or target already."""
    return title if search_pattern(TARGET, title) else say("drafting.against_plan", "vi", title)


def _in_proportion(measure: str) -> dict[str, Any]:
    settings = dict(_UP_TO_THE_PLAN)
    return {"award": "core.proportional", "with": settings, "from": {"actual": measure}}


def _open_above(line: WrittenLine, measure: str) -> WrittenLine:
    """Return *line* so that a result above 100 % earns what 100 % does."""
    if not line.members_scoring(measure):
        return line
    members = [_member_open_above(member, measure) for member in line.members]
    group = next((key for key in ("best_of", "sum") if key in line.body), None)
    return evolve(line, body={**line.body, group: members} if group else members[0])


def _member_open_above(member: Body, measure: str) -> Body:
    """Return a single line so that a *measure* above 100 % earns what 100 % does; unchanged if it reads another."""
    if measure not in member.get("from", {}).values():
        return member
    # A line that pays the per cent itself becomes one that pays in proportion, but stops at the plan.
    if member.get("award") == "core.percentage":
        return {**member, **_in_proportion(measure)}
    # In a table of bands, the one that ends at 100 loses its end: `90 .. 100` becomes `>= 90`.
    table: Mapping[str, Fraction] = (member.get("with") or {}).get("table") or {}
    opened = {
        band.written(unambiguous_text): evolve(band, high=None).written(unambiguous_text)
        for band in bands_of(member)
        if band.high == FULL_PERCENT and band.with_high and band.low is not None
    }
    if not opened:
        return member
    table = {opened.get(band, band): points for band, points in table.items()}
    return {**member, "with": {**member["with"], "table": table}}
