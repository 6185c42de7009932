"""The documents that a table asks units to hand in, from its column `Tài liệu kiểm chứng` or `Minh chứng` (evidence).

In a table that a unit has filled in, that column may hold the unit's own evidence instead. A `Drafted` is a criterion
with the item that it was made of.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from covenant_rules._common.language import fold_for_search
from covenant_rules._load.rule_text.vocabulary import search_pattern
from covenant_rules._load.scoring_tables.header import ABOUT_POINTS, Hint
from covenant_rules._load.scoring_tables.printed import match_points
from covenant_rules._load.scoring_tables.rows import PrintedRow
from covenant_rules._load.scoring_tables.table import ScoringTable
from covenant_rules._office.drafting.items import MAX_RULE_TEXT, Item
from covenant_rules._office.drafting.reviews import Drafted
from covenant_rules._office.drafting.row_items import rules_in_remarks
from covenant_rules._office.drafting.rule_text import MAX_WORDING
from covenant_rules._office.drafting.selection import Candidate
from covenant_rules._office.drafting.stated_once import AS_ABOVE, merged_from_above

# Without accents: `Minh chứng`, `Tài liệu kiểm chứng` or `Hồ sơ chứng minh`, which all mean evidence.
_HEADER = re.compile(r"(minh|kiem) chung|(tai lieu|ho so) chung minh|evidence|documents to hand in")
# Such a column says who checks the evidence, when, or with what result: `Người kiểm chứng`, `Thời hạn nộp minh chứng`.
_ABOUT_CHECKING = re.compile(
    r"(don vi|co quan|bo phan|nguoi|ngay|thoi (gian|han))\b.*(minh|kiem) chung"
    r"|ket qua kiem chung|co minh chung"
)
_ABOUT_SCORING = re.compile(r"(?i)chấm|điểm|scor|points?\b")
# Points that are given or taken, as in `Có: 6 điểm` (yes: 6 points) or `trừ 2đ`; `3 điểm tiếp dân` are three places.
_GIVES_POINTS = re.compile(
    r"(?i)(:|=|\b(trừ|cộng|thưởng|được|tính|cho|tối đa|deducts?|earns?|loses?)\b)\D{0,12}[\d.,/%]+ ?(điểm|đ|points?)\b"
    r"|\d ?(điểm|đ|points?) ?(?m:[.;/]|$)|không (được |có |tính |cho )*điểm|trừ hết"
)
_WORD = re.compile(r"[^\W\d_]\w")  # a dash, dots or an `x` name no document
_TICKS = ("x", "X", "✓", "✔")


def add_documents(candidate: Candidate, criteria: Sequence[Drafted]) -> None:
    """Give each criterion the documents of the headings above it, of its own row and of the rows under it."""
    items_by_row = criteria_by_row(candidate, criteria)
    filled_rows = _filled_rows(candidate, criteria, items_by_row)
    texts: dict[Item, list[str]] = defaultdict(list)
    for name, text in _requested_documents(candidate.rows, filled_rows):
        for criterion in items_by_row[name]:
            texts[criterion].append(text)
    for drafted in criteria:
        if drafted.item in texts:
            drafted.body["documents"] = "\n".join(dict.fromkeys(texts[drafted.item]))[:MAX_WORDING]


def criteria_by_row(candidate: Candidate, criteria: Sequence[Drafted]) -> dict[str, list[Item]]:
    """Return the criteria that each row speaks of: the one that it belongs to, or all under a heading."""
    # A criterion is concerned by the headings above it, by its own row, and by the rows under it.
    by_item: dict[Item, list[Item]] = defaultdict(list)
    for drafted in criteria:
        for item in {*drafted.item.ancestry(), *drafted.item.walk()}:
            by_item[item].append(drafted.item)
    by_row: dict[str, list[Item]] = {}
    # Several items may share a printed row. A section in a column of its own shares that of its first criterion,
    # which comes later and wins. The words on how a row is scored never override the row itself.
    for item in candidate.outline.root.walk():
        if item in by_item and not (item.is_method and item.row in by_row):
            by_row[item.row] = by_item[item]
    previous: list[Item] = []
    for name, row in candidate.rows.items():
        # Any other row, such as one that holds only a further document, goes on with the row above.
        # A total belongs to no criterion.
        previous = by_row.setdefault(name, [] if row.is_total else previous)
    return by_row


def _filled_rows(
    candidate: Candidate, criteria: Sequence[Drafted], items_by_row: Mapping[str, Sequence[Item]]
) -> set[str]:
    """Return the names of the rows whose column of evidence a unit has probably filled in itself.

    Those are all rows about a criterion that somebody has given a score. Their cells list what that unit handed in,
    and not what all units are asked for.
    """
    rows_of_criteria = {item.row for drafted in criteria for item in drafted.item.walk()}
    scored: set[Item] = set()
    for name, row in candidate.rows.items():
        scores = list(_scores(row))
        # Beside a heading or a total, 0 is no sign of a score: the sums of an empty form show it too.
        if name not in rows_of_criteria:
            scores = [score for score in scores if re.search("[1-9]", score)]
        if scores:
            scored.update(items_by_row[name])
    return {name for name in candidate.rows if not scored.isdisjoint(items_by_row[name])}


def _scores(row: PrintedRow) -> Iterator[str]:
    """Yield the points or ticks that somebody gave in a row, in a column such as `Điểm tự chấm` (own score)."""
    table = row.table
    for column, cell in table.body.get(row.number, {}).items():
        if column in table.columns.read or table.hint(column) not in (Hint.SCORE, Hint.POINTS):
            continue  # the column belongs to the covenant itself, or holds no points
        score = cell.partition("\n")[0]  # a reason may follow it
        if match_points(score) or score in _TICKS:
            yield score


def _requested_documents(
    rows: Mapping[str, PrintedRow], filled_rows: set[str]
) -> Iterator[tuple[str, str]]:
    """Yield each row's name with its documents. A merged cell and `Như trên` (as above) repeat those above."""
    columns = {table: _document_columns(table) for table in {row.table for row in rows.values()}}
    above: dict[int, str] = {}  # the latest documents in each column
    for name, row in rows.items():
        for column in columns[row.table]:
            text = row.cell(column)
            # Neither a rule nor a unit's own evidence is asked for, here or by a ditto below.
            if name in filled_rows or _is_rule(row, column):
                above[column] = ""
                continue
            if (ditto := search_pattern(AS_ABOVE, text)) and column in above:
                # Whatever follows the words “as above” is kept.
                text = f"{above[column]}{text[ditto.end() :]}".strip()
            elif not text and merged_from_above(row, column):
                text = above.get(column, "")
            if _WORD.search(text):  # a dash or an `x` names no document
                above[column] = text
                yield name, text


def _is_rule(row: PrintedRow, column: int) -> bool:
    """Say whether a cell was read as its row's rule, as under `Cách chấm và minh chứng` (scoring and evidence).

    In a column of evidence alone, a cell still names a document unless it gives or takes points outside brackets.
    """
    text = row.cell(column)[:MAX_RULE_TEXT]
    if text not in rules_in_remarks(row):
        return False
    header = " ".join(row.table.headers[column])
    outside_brackets = re.sub(r"\([^()]*\)", "", text)
    return bool(_ABOUT_SCORING.search(header) or _GIVES_POINTS.search(outside_brackets))


def _document_columns(table: ScoringTable) -> list[int]:
    """Return the columns whose header asks for evidence, and that hold neither rules nor points."""
    return [
        column
        for column, texts in table.headers.items()
        if _HEADER.search(fold_for_search(" ".join(texts)))
        and not any(_ABOUT_CHECKING.match(fold_for_search(text)) for text in texts)
        and column not in table.columns.read
        and table.hint(column) not in ABOUT_POINTS
    ]
