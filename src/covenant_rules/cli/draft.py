"""`covenant-rules import`: the scoring table of an office becomes a bloc-year."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from covenant_rules.cli.blocs import installed_rules
from covenant_rules.cli.options import Lang
from covenant_rules.cli.screen import CLEAN, document_language, language_of, write
from covenant_rules.files.year_files import AWARDS, COVENANT, REGISTRATIONS, WORKBOOK
from covenant_rules.office.drafting.criteria import RuleState
from covenant_rules.office.drafting.definition import Role
from covenant_rules.office.drafting.draft import OPEN_ROW, TOTAL_DIFFERS, Draft, draft
from covenant_rules.office.rule_text.typed import scored_criteria
from covenant_rules.office.scoring_tables.columns import TableColumns
from covenant_rules.output.atomic_write import create_atomically, make_folder
from covenant_rules.text.diagnostics import CovenantError, diagnostic
from covenant_rules.text.language import Language, key_for_count, number_text, say

FILE_EXISTS = "E942"
BAD_OPTION = "E951"


def import_command(  # noqa: PLR0913  (one for each option)
    table: Path,
    *,
    out: Path,
    yaml: bool = False,
    tables: str | None = None,
    number_column: str | None = None,
    text_column: str | None = None,
    points_column: str | None = None,
    rules: bool = True,
    lang: Lang = None,
) -> int:
    """Import a scoring table from Word or Excel into a new folder.

    Example: covenant-rules import bang-diem.docx --out khoi-1

    What the table does not say is marked `CHƯA RÕ` beside its row in covenant.xlsx, and listed here.

    Parameters
    ----------
    table
        The file with the table (.docx, .doc, .pdf, .xlsx, .xls, .ods, .csv).
    out
        The folder to write; an existing covenant is never overwritten.
    yaml
        Write covenant.yaml and registrations.yaml instead of the workbook.
    tables
        Which tables or worksheets to read, counted from 1: `3`, or `2,3` as one table.
    number_column
        The column that numbers the rows, as a letter or counted from 1.
    text_column
        The column that names the criteria.
    points_column
        The column of the standard points.
    rules
        Turn the wording into rules; with --no-rules people enter the points.
    """
    columns = TableColumns(_column(number_column), _column(text_column), _column(points_column))
    result = draft(table, tables=_positions(tables), columns=columns, rules=rules)
    if yaml:
        target = out / COVENANT
        data = result.covenant.encode()
    else:
        from covenant_rules.office.xlsx.covenant import bloc_workbook  # noqa: PLC0415  (slow to import)

        parts = {COVENANT: result.definition(with_notes=True), AWARDS: {"compare": "rounded"}}
        target = out / WORKBOOK
        data = bloc_workbook(parts, installed_rules(), document_language(lang))
    make_folder(out)
    if not create_atomically(target, data):
        raise CovenantError(diagnostic(FILE_EXISTS, file=target))
    language = language_of(lang)
    if yaml:
        create_atomically(
            out / REGISTRATIONS, result.registrations.encode()
        )  # named units are kept
        advice = say("drafting.next_yaml", language, out / REGISTRATIONS, out)
    else:
        criteria = scored_criteria(result.definition()["contents"])
        open_count = sum("open" in criterion.get("review", ()) for criterion in criteria)
        advice = say("rule_review.next", language, target, open_count, out, out)
    write("\n".join([_verdict(result, language), *_summary(result, language), advice, ""]))
    return CLEAN


def _positions(option: str | None) -> list[int]:
    if option is None:
        return []
    if not re.fullmatch(r"[0-9]{1,4}(?:[, ]+[0-9]{1,4})*", option):
        raise CovenantError(diagnostic(BAD_OPTION, value=option))
    return [int(position) for position in re.findall("[0-9]+", option)]


def _column(option: str | None) -> int:
    if option is None:
        return 0
    if re.fullmatch("[1-9][0-9]{0,3}", option):
        return int(option)
    if not re.fullmatch("[A-Za-z]{1,2}", option):
        raise CovenantError(diagnostic(BAD_OPTION, value=option))
    column = 0
    for letter in option.upper():
        column = column * 26 + ord(letter) - ord("A") + 1
    return column


def _verdict(result: Draft, language: Language) -> str:
    perfect = number_text(result.perfect_total, language)
    if result.surplus and result.printed_total is not None:
        totals = (result.printed_total, result.perfect_total + result.surplus)
        return say(
            "drafting.rows_exceed",
            language,
            *(number_text(total, language) for total in totals),
            perfect,
        )
    if result.printed_total == result.highest_total and result.agrees:
        perfect = number_text(result.highest_total, language)
    elif result.highest_total > result.perfect_total:
        perfect = say("drafting.before_bonus", language, perfect)
    if result.printed_total is None:
        return say("drafting.no_total", language, perfect)
    key = "drafting.total_agrees" if result.agrees else "drafting.total_differs"
    return say(key, language, number_text(result.printed_total, language), perfect)


def _summary(result: Draft, language: Language) -> Iterator[str]:
    columns = ", ".join(
        f"{say(f'drafting.column_{role}', language)} {letter}" + (f" “{header}”" if header else "")
        for role, (letter, header) in result.columns.items()
    )
    yield say("drafting.layout", language, ", ".join(map(str, result.tables)), columns)
    counts = Counter(row.role for row in result.rows)
    roles = (say(f"drafting.role_{role}", language, counts[role]) for role in Role if counts[role])
    rows_key = key_for_count("drafting.rows", len(result.rows))
    yield say(rows_key, language, len(result.rows), "; ".join(roles))
    rules = Counter(row.rule for row in result.rows)
    yield say("drafting.rules", language, *(rules[state] for state in RuleState))
    if open_rows := [row for row in result.rows if row.questions]:
        yield say("drafting.open_rows", language, len(open_rows))
    rows_by_reason: dict[str, list[str]] = {}
    for row in open_rows:
        for reason in row.questions:
            rows_by_reason.setdefault(reason.in_(language), []).append(row.row)
    for words, rows in rows_by_reason.items():
        yield f"  {', '.join(rows)}: {words}"
    if result.once:
        yield say("drafting.once", language, ", ".join(result.once))
    for warning in result.diagnostics:
        if warning.code not in (OPEN_ROW, TOTAL_DIFFERS):  # these were said above
            yield f"{warning.code}: {warning.message(language)}; {warning.help(language)}."
