"""The tables of registered targets in the appendix of the covenant to sign.

Common criteria share tables with a column for each unit. Each unit also has a table of its own for its other targets
and its slots, with their rules. A letter takes about two millimetres.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from math import ceil

from covenant_rules._common.language import say
from covenant_rules._engine.compiled.bloc import Registration
from covenant_rules._engine.compiled.covenant import Criterion
from covenant_rules._engine.compiled.switches import Role
from covenant_rules._engine.compiled.titles import bracketed_addition, printed_number, upper_first
from covenant_rules._explain.rules.line_clauses import NO_TARGETS
from covenant_rules._explain.rules.methods import target_texts
from covenant_rules._explain.rules.slot_rules import indicator_text
from covenant_rules._office.docx.general_terms import lacks_target
from covenant_rules._office.docx.scoring_texts import (
    is_in_dong,
    is_registered,
    method_of,
    rule_text,
    terms_text,
)
from covenant_rules._office.docx.shared_rules import shared_rules
from covenant_rules._office.docx.tables import Row, number_width, table
from covenant_rules._office.docx.year import Year

UNITS_WIDTH = 108  # millimetres for the columns of units beside the criteria
MIN_UNIT_WIDTH = 18
_BLANK = "………"  # for a target that is not registered yet


def has_common_rule(year: Year, criterion: Criterion) -> bool:
    """Say whether each unit registers one number for a criterion, so that its rule can speak of "the target".

    Several lines may have a target, if it is the same setting and each unit gives them all the same number.
    """
    keys = {key for line in criterion.lines for role, key in line.roles if role is Role.TARGET}
    settings = {setting for _line, setting in keys}
    if criterion.slot is not None or len(settings) != 1:
        return False
    return all(
        len({registration.targets.get((line, setting)) for line, setting in keys}) == 1
        for registration in year.registrations
    )


def target_tables(year: Year, common: Mapping[str, Criterion]) -> Iterator[dict[str, str]]:
    """Yield the `name` and the `table` of the targets of the *common* criteria, and then of each unit's others."""
    yield from _common_tables(year, list(common.values()))
    heads = [
        say(f"papers.head_{key}", year.language) for key in ("number", "criteria", "target", "how")
    ]
    for registration in year.registrations:
        rows = list(_own_rows(year, registration, common))
        if rows:
            widths = [number_width(rows), 42, _target_width(rows), 0]
            yield {
                "name": year.names[registration.unit],
                "table": table(heads, rows, widths, "clcl", together=False),
            }


def _unit_column_width(texts: Sequence[str]) -> int:
    """Return the width of every unit's column: what the longest word or number in *texts* needs, within limits."""
    longest_word = max(len(fragment) for text in texts for fragment in text.split())
    needed = 2 * longest_word + 3  # about 2 mm for each character, and room for the margins
    return min(max(needed, MIN_UNIT_WIDTH), UNITS_WIDTH)


def _units_per_table(unit_count: int, column_width: int) -> int:
    """Spread the units evenly over as few tables as fit the page. With room for 6, 8 units give two tables of 4."""
    most_per_table = UNITS_WIDTH // column_width
    table_count = ceil(unit_count / most_per_table)
    return ceil(unit_count / table_count)


def _common_tables(year: Year, criteria: Sequence[Criterion]) -> Iterator[dict[str, str]]:
    """Yield the targets of *criteria* with a column for each unit, spread evenly over as few tables as fit the page."""
    if not criteria or not year.registrations:
        return
    units = year.registrations
    cells = {
        criterion.id: [_registered_text(year, criterion, unit) for unit in units]
        for criterion in criteria
    }
    width = _unit_column_width([text for texts in cells.values() for text in texts])
    units_per_table = _units_per_table(len(units), width)
    heads = [say(f"papers.head_{key}", year.language) for key in ("number", "criteria")]
    for start in range(0, len(units), units_per_table):
        columns = slice(start, start + units_per_table)
        names = [year.names[registration.unit] for registration in units[columns]]
        rows = []
        for criterion in criteria:
            title = _target_title(year, criterion)
            rows.append(Row([printed_number(criterion.id), title, *cells[criterion.id][columns]]))
        widths = [number_width(rows), 0, *[width] * len(names)]
        yield {
            "name": year.say("common_targets"),
            "table": table([*heads, *names], rows, widths, "cl" + "r" * len(names), together=False),
        }


def _target_title(year: Year, criterion: Criterion) -> str:
    """Return the title for a row of targets, so that a reader knows their unit of measure.

    That unit often stands only in the brackets of the figure's title, as in "Revenue (million đồng)".
    """
    title = criterion.title.in_(year.language)
    subject, _ = method_of(year, criterion, year.standings.covenant, NO_TARGETS).split_off_subject()
    figures = {name for line in criterion.lines for name in line.measures}
    if len(figures) == 1 and bracketed_addition(subject, title):
        return subject  # the same title, with the unit in brackets
    if len(figures) == 1 and subject.endswith(")"):  # the titles differ, so both are printed
        return f"{title}\n{subject}"
    return title


def _registered_text(year: Year, criterion: Criterion, registration: Registration) -> str:
    """Return the number that a unit registered, without those that the rule itself fixes."""
    texts = target_texts(
        criterion.lines,
        registration.targets,
        year.language,
        is_in_dong=is_in_dong(criterion, year.standings.covenant),
        with_fixed=False,
    )
    return "\n".join(texts) or _BLANK


def _own_rows(year: Year, registration: Registration, common: Container[str]) -> Iterator[Row]:
    """Yield the number, the title, the target and the rule of each criterion that a unit registered for itself."""
    signed = year.signed[registration.unit]
    criteria = [
        criterion
        for criterion in signed.criteria
        if is_registered(criterion) and criterion.id not in common
    ]
    rules = _own_rules(year, registration, criteria)
    for criterion in criteria:
        targets = target_texts(
            criterion.lines,
            registration.targets,
            year.language,
            is_in_dong=is_in_dong(criterion, signed),
        )
        is_empty_slot = not criterion.items
        if lacks_target(criterion.lines, registration) or is_empty_slot:
            targets.append(_BLANK)
        yield Row(
            [
                printed_number(criterion.id),
                criterion.title.in_(year.language),
                "\n".join(targets) or year.say("see_method"),
                upper_first(rules[criterion.id]),
            ]
        )


def _own_rules(
    year: Year, registration: Registration, criteria: Sequence[Criterion]
) -> dict[str, str]:
    """Return the cell "How it is scored" for each of a unit's own *criteria*.

    Where the covenant has the rule of a slot, the cell only adds what the unit's indicator is.
    Otherwise it has the whole rule, or refers to an earlier row with the same one.
    """
    signed = year.signed[registration.unit]
    methods = {
        criterion.id: method_of(year, criterion, signed, registration.targets)
        for criterion in criteria
    }
    # Each is "" unless the slot's rule, which the covenant prints, covers the unit's choice.
    indicators = {criterion.id: indicator_text(methods[criterion.id]) for criterion in criteria}
    # The other rows need their whole rule. Word each without its figure, to find those that are alike.
    wordings = {}
    for criterion in criteria:
        if not indicators[criterion.id]:
            _, bare = methods[criterion.id].split_off_subject()
            wordings[criterion.id] = [f"{rule_text(bare)}\n{terms_text(year, criterion)}"]
    shared = shared_rules(wordings)
    texts = {}
    for criterion in criteria:
        method = methods[criterion.id]
        rule = shared.get(criterion.id)
        if rule and rule.first != criterion.id:  # "FIGURE: scored like item 3.1"
            subject, _ = method.split_off_subject()
            reference = say("terms.like_item", year.language, rule.first)
            texts[criterion.id] = ": ".join(filter(None, (subject, reference)))
        elif indicators[criterion.id]:
            texts[criterion.id] = indicators[criterion.id]
        else:
            terms = _own_terms(year, criterion)
            whole_rule = rule_text(method) or say("papers.unfilled", year.language)
            texts[criterion.id] = f"{whole_rule}\n{terms}".strip()
    return texts


def _own_terms(year: Year, criterion: Criterion) -> str:
    """Return the terms of a unit's own criterion, or "" if the covenant's table of criteria has the same ones."""
    terms = terms_text(year, criterion)
    terms_in_covenant = terms_text(year, year.standings.covenant.nodes[criterion.id])
    return "" if terms == terms_in_covenant else terms


def _target_width(rows: list[Row]) -> int:
    """Return a width for the targets, in the third column, in which a sum of money stays on one line."""
    longest_word = max(len(fragment) for row in rows for fragment in row.cells[2].split())
    return min(max(2 * longest_word + 4, 20), 46)
