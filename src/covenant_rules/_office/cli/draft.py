"""`covenant-rules import`: turns the scoring table of an office into the folder of a bloc-year.

A `Draft` is the covenant that was read from the table, with an account of each row. A row is *open* if it leaves a
question for a person. The *perfect total* is what a faultless unit scores, and the *highest total* adds every bonus.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from covenant_rules._common.atomic_write import create_atomically, make_folder
from covenant_rules._common.diagnostics import CovenantError, diagnostic
from covenant_rules._common.language import Language, key_for_count, number_text, say
from covenant_rules._load.rule_text.typed import scored_criteria
from covenant_rules._load.scoring_tables.columns import TableColumns
from covenant_rules._load.year_files import AWARDS, COVENANT, REGISTRATIONS, WORKBOOK
from covenant_rules._office.cli.blocs import installed_rules
from covenant_rules._office.cli.codes import FILE_EXISTS
from covenant_rules._office.cli.options import Lang
from covenant_rules._office.cli.screen import CLEAN, document_language, language_of, write
from covenant_rules._office.drafting.criteria import RuleState
from covenant_rules._office.drafting.definition import Role
from covenant_rules._office.drafting.draft import OPEN_ROW, TOTAL_DIFFERS, Draft, import_table
lazy from covenant_rules._office.xlsx.covenant import bloc_workbook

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
    columns = TableColumns(
        _column_number(number_column), _column_number(text_column), _column_number(points_column)
    )
    result = import_table(table, tables=_table_numbers(tables), columns=columns, rules=rules)
    if yaml:
        target = out / COVENANT
        data = result.covenant.encode()
    else:
        parts = {COVENANT: result.definition(with_notes=True), AWARDS: {"compare": "rounded"}}
        target = out / WORKBOOK
        data = bloc_workbook(parts, installed_rules(), document_language(lang))
    make_folder(out)
    # An existing covenant is never overwritten.
    if not create_atomically(target, data):
        raise CovenantError(diagnostic(FILE_EXISTS, file=target))
    language = language_of(lang)
    if yaml:
        # If the folder has registrations already, they stay.
        create_atomically(out / REGISTRATIONS, result.registrations.encode())
        advice = say("drafting.next_yaml", language, out / REGISTRATIONS, out)
    else:
        # The advice on what to do next says how many criteria a person must still review in the workbook.
        criteria = scored_criteria(result.definition()["contents"])
        open_count = sum("open" in criterion.get("review", ()) for criterion in criteria)
        advice = say("rule_review.next", language, target, open_count, out, out)
    lines = [_total_sentence(result, language), *_summary_lines(result, language), advice]
    write("\n".join(lines) + "\n")
    return CLEAN


def _table_numbers(option: str | None) -> list[int]:
    """Return the numbers in the option `--tables`, such as `[2, 3]` for "2,3"; none if it is not given."""
    if option is None:
        return []
    if not re.fullmatch(r"[0-9]{1,4}(?:[, ]+[0-9]{1,4})*", option):
        raise CovenantError(diagnostic(BAD_OPTION, value=option))
    return [int(position) for position in re.findall("[0-9]+", option)]


def _column_number(option: str | None) -> int:
    """Return a column that is given by its number or its letters, counted from 1; 0 if it is not given.

    >>> _column_number("3"), _column_number("c"), _column_number("AA")
    (3, 3, 27)
    """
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


def _total_sentence(result: Draft, language: Language) -> str:
    """Return the sentence that compares the total that the table prints with what its rows add up to."""
    computed = number_text(result.perfect_total, language)
    # The criteria add up to more than their sections allow. The sentence then gives the printed total, the sum of the
    # rows, and what a unit can really get.
    if result.surplus and result.printed_total is not None:
        printed = number_text(result.printed_total, language)
        sum_of_rows = number_text(result.perfect_total + result.surplus, language)
        return say("drafting.rows_exceed", language, printed, sum_of_rows, computed)
    if result.printed_total == result.highest_total and result.agrees:
        # The printed total includes any bonus.
        computed = number_text(result.highest_total, language)
    elif result.highest_total > result.perfect_total:
        # Bonuses can raise it further, so the sentence says that they are left out.
        computed = say("drafting.before_bonus", language, computed)
    if result.printed_total is None:
        return say("drafting.no_total", language, computed)
    key = "drafting.total_agrees" if result.agrees else "drafting.total_differs"
    return say(key, language, number_text(result.printed_total, language), computed)


def _summary_lines(result: Draft, language: Language) -> Iterator[str]:
    """Yield what was read: the tables and columns, the rows by their role, the rules, and what needs a person."""
    columns = []
    for role, (letter, header) in result.columns.items():
        column = f"{say(f'drafting.column_{role}', language)} {letter}"
        columns.append(f"{column} “{header}”" if header else column)
    tables = ", ".join(map(str, result.tables))
    yield say("drafting.layout", language, tables, ", ".join(columns))

    counts = Counter(row.role for row in result.rows)
    roles = (say(f"drafting.role_{role}", language, counts[role]) for role in Role if counts[role])
    rows_key = key_for_count("drafting.rows", len(result.rows))
    yield say(rows_key, language, len(result.rows), "; ".join(roles))
    rule_counts = Counter(row.rule for row in result.rows)
    yield say("drafting.rules", language, *(rule_counts[state] for state in RuleState))

    yield from _open_row_lines(result, language)
    if result.once:  # these rows take their points once, since nothing in them says "each"
        yield say("drafting.once", language, ", ".join(result.once))
    for warning in result.diagnostics:
        if warning.code not in (OPEN_ROW, TOTAL_DIFFERS):  # these have lines of their own
            yield f"{warning.code}: {warning.message(language)}; {warning.help(language)}."


def _open_row_lines(result: Draft, language: Language) -> Iterator[str]:
    """Yield how many rows are open, and then each question with the rows that raise it."""
    open_rows = [row for row in result.rows if row.questions]
    if open_rows:
        yield say("drafting.open_rows", language, len(open_rows))
    rows_by_question: dict[str, list[str]] = {}
    for row in open_rows:
        for question in row.questions:
            rows_by_question.setdefault(question.in_(language), []).append(row.row)
    for question_text, rows in rows_by_question.items():
        yield f"  {', '.join(rows)}: {question_text}"
