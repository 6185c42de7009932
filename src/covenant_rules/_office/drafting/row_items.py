"""Turn the printed rows of a scoring table into the items from which its outline is built.

A row gives one item for itself, and method items for words in a column of methods (`Cách chấm`) or of remarks, in a
cell for a bonus or penalty, or in a header. A row's *detail* is its number in a second column of points.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction

from covenant_rules._common.language import fold_for_search
from covenant_rules._load.rule_text.clauses import read_rate
from covenant_rules._load.rule_text.components import highest_clause_points, likely_components
from covenant_rules._load.rule_text.parser import parse_rule_text
from covenant_rules._load.rule_text.sentences import figures_about_points
from covenant_rules._load.rule_text.statements import Cap, Clause, Exemption, Unread
from covenant_rules._load.rule_text.vocabulary import CHOICE, POINTS_UNIT, search_pattern
from covenant_rules._load.scoring_tables.columns import is_wording
from covenant_rules._load.scoring_tables.header import Hint
from covenant_rules._load.scoring_tables.numbering import Label, split_label
from covenant_rules._load.scoring_tables.printed import match_points, parse_figure
from covenant_rules._load.scoring_tables.rows import PrintedRow, with_whole_title
from covenant_rules._load.scoring_tables.words import number, says
from covenant_rules._load.tabular.labels import is_signature
from covenant_rules._office.drafting.items import MAX_RULE_TEXT, Item

# The next three match headers without their accents.
# `Giải trình` (explanation), `Lý do` (reason), `Nhận xét` (comment), `Kết quả` (result)
_OWN_ACCOUNT = "giai trinh|thuyet minh|ly do|nhan xet|ket qua"
_EVIDENCE = "(minh|kiem) chung|tai lieu|evidence"  # `Tài liệu kiểm chứng` (documents as evidence)
_NOTES = "ghi chu|luu y|note"  # `Ghi chú` (notes)
# `Điểm trừ/lần` (points taken each time), `Trừ theo số lỗi` (taken by the number of faults)
_PER_CASE = r"(?:/ ?|\b(?:từng|theo) )(?:0?1 |số )?(?:lần|lỗi|vụ|lượt|trường hợp)"
_RATE = r"(?i)\d ?(điểm|diem|đ) ?/ ?(0?1 )?[^\W\d]"
_RATE_WITHOUT_VERB = r"(?i)\W{0,3}[\d.,]+ ?(điểm|diem|đ)\)? ?(/|(cho )?mỗi) ?(0?1 )?\D+"
# `mỗi` (each), `trừ` (take), `cộng` (add), `2 điểm/lần` (2 points each time)
_COUNTS_CASES = r"\b(moi|tru|cong)\b|(diem|d) ?/|[-+] ?\d"
_PLACEHOLDER = re.compile(r"[-–—.…_/xX0 ]*")  # `-`, `x`, `0` or `…` in a cell that says nothing


def items_of(rows: Sequence[tuple[str, PrintedRow]]) -> list[Item]:
    """Return the items of named rows in their order, without the signatures under the table."""
    positive = [row for _, row in rows if (row.points or 0) > 0]
    # `+2`, or `cộng 2` (add 2)
    with_plus = {row for row in positive if row.points_text.casefold().startswith(("+", "cộng"))}
    # A plus marks a bonus only if most rows have none: some tables write it before all points.
    plus_is_bonus = 2 * len(with_plus) < len(positive)
    items = []
    for name, row in rows:
        if row.points is None and not row.label.number and is_signature(row.points_text):
            continue  # `Người lập biểu` (prepared by) in the column of points
        items += _row_items(name, row, is_bonus=plus_is_bonus and row in with_plus)
    while items and not _belongs_to_table(items[-1]):  # the names of those who sign
        items.pop()
    return items


def _belongs_to_table(item: Item) -> bool:
    """Say whether a last row is part of the table, and no name or title of somebody who signs under it."""
    if item.label.number and says("unscored", item.unread_points):  # “not scored” is nobody's name
        return True
    has_digits = any(map(str.isdigit, item.unread_points))
    if item.unread_points and not (item.text and has_digits):  # a name in the column of points
        return False
    if item.has_figure or item.is_method or says("unranked", item.text):
        return True
    # A row of mere words stays if it states a rule, or has a number in a cell of its own.
    states_rule = bool(parse_rule_text(item.text, Fraction()))
    return states_rule or (bool(item.label.number) and not item.is_wide)


def _row_items(name: str, row: PrintedRow, *, is_bonus: bool) -> list[Item]:
    """Return the items of one printed row: one for its title and points, then those for how it is scored.

    With *is_bonus*, the number in its column of points is a bonus, and no standard points.
    """
    item = _item_as_printed(name, row)
    if item.is_total:
        return [item]

    # Sort out what its cells hold. The two `_take` calls also clear from `item` what they return.
    item.is_per_case = _header_says_per_case(row)
    printed_points = match_points(row.points_text)
    item.is_rough = bool(printed_points and printed_points["range"])  # a range such as `1-3`
    method_cell = row.cell(row.table.columns.method)[:MAX_RULE_TEXT]
    method = "\n".join(filter(None, [method_cell, *_take_rules_in_cells(item, row)]))
    stacked = _take_stacked_points(item, row)
    _move_other_points(item, row, is_bonus=is_bonus)

    if method and _has_levels_beside(row):
        return _title_and_level(item, method)
    return _with_scoring_words(item, row, method, stacked)


def _title_and_level(item: Item, method: str) -> list[Item]:
    """Return the items of a row that prints one of several levels, such as `Tốt` (good) 5 and `Khá` (fair) 3.

    The title is merged downwards beside the levels. So the points of *item* are those of the level that *method*
    names, and only the first of the rows has the title.
    """
    level = Item(item.row, method, points=item.points, penalty=item.penalty, bonus=item.bonus)
    level.is_method = True
    return [Item(item.row, item.text, item.label), level] if item.text else [level]


def _with_scoring_words(
    item: Item, row: PrintedRow, method: str, stacked: list[Item]
) -> list[Item]:
    """Return *item*, updated by its words on scoring, and after it the items that hold those words.

    *method* is the rule in the row's cells, and *stacked* are the components that its cell of points lists.
    """
    # Some tables have a second column of points, for what the words on scoring in this row are worth.
    details = []
    if row.detail is not None and method:
        details = [_detail_item(item.row, method, row)]
        method = ""
    elif row.detail is not None and row.detail != item.points:
        # No words say what that number is for, so a person will be asked.
        item.unread_points = _figure(row.cell(row.table.columns.detail))

    rules = _all_rules(row, method)
    if item.points is None and item.effect and not details:
        # The row prints only a bonus or a penalty. Its text and its rules both say what one case gives or takes,
        # so they are read together.
        item.text = f"{item.text}\n{rules}".strip()
        rules = ""
    elif item.text and not (item.has_figure or stacked or details):
        # No cell prints points, so take them from words such as `Tốt: 5 điểm; khá: 3 điểm` (good: 5; fair: 3).
        item.points = _points_in_words(method)
        item.is_summed = item.points not in (None, *figures_about_points(method))

    # A row without title and points only continues the words on scoring of the row above.
    items = [item] if item.text or item.has_figure else []
    items += stacked or details
    if rules:
        items.append(Item(item.row, rules, is_method=True))
    return items


def _all_rules(row: PrintedRow, method: str) -> str:
    """Return *method* with the rules in a row's remarks and headers; each once, since columns may repeat them."""
    passages = dict.fromkeys([method, *rules_in_remarks(row), *_header_rules(row)])
    return "\n".join(filter(None, passages))[:MAX_RULE_TEXT]


def _item_as_printed(name: str, row: PrintedRow) -> Item:
    """Return the item of a row with its cells as they stand, before anything in them is interpreted."""
    columns = row.table.columns
    return Item(
        name,
        with_whole_title(row.text[:MAX_RULE_TEXT]),
        row.label,
        row.points,
        bonus=_figure(row.cell(columns.bonus)),
        penalty=_figure(row.cell(columns.penalty)),
        unread_points=_figure(row.points_text) if row.points is None else "",
        group_level=row.group_level,
        is_cut=max(len(row.text), len(row.cell(columns.method))) > MAX_RULE_TEXT,
        is_percent="%" in row.points_text,
        is_total=row.is_total,
        is_wide=row.is_wide,
        is_section=row.number == 0,  # row 0 is the caption above a table
    )


def _move_other_points(item: Item, row: PrintedRow, *, is_bonus: bool) -> None:
    """Take out of `item.points` what stands in the column of points, but is no standard points."""
    if (row.points or 0) < 0:  # `-2`
        item.penalty = item.penalty or row.points_text
        item.points = None
    elif is_bonus:  # `+2`
        item.bonus = item.bonus or row.points_text
        item.plus_points = item.points
        item.points = None
    elif "/" in row.points_text:  # `2 điểm/lần` (2 points each time) is no maximum
        item.unread_points = _figure(row.points_text)
        item.points = None


def _take_rules_in_cells(item: Item, row: PrintedRow) -> Iterator[str]:
    """Yield each rule in words that stands where a bonus or penalty was expected, and clear it from *item*.

    Such a cell says `Mỗi lần chậm trừ 1 điểm` (each delay takes 1 point) beside the row's standard points.
    """
    columns = row.table.columns
    for effect, column in (("bonus", columns.bonus), ("penalty", columns.penalty)):
        cell = row.cell(column)[:MAX_RULE_TEXT]
        # A mere amount such as `-2 điểm` (2 points less) stays a cell. It is a rule if it says “each”, or more.
        if row.points and says("amount", cell) and (says("per", cell) or not match_points(cell)):
            setattr(item, effect, "")
            yield cell


def _header_says_per_case(row: PrintedRow) -> bool:
    """Say whether a header above one of a row's figures makes it an amount for each case, and none states a rule."""
    is_per_case = any(
        read_rate(header) or search_pattern(_PER_CASE, header) for header in _figure_headers(row)
    )
    return is_per_case and not any(_header_rules(row))


def _figure_headers(row: PrintedRow) -> Iterator[str]:
    columns = row.table.columns
    for column in (columns.points, columns.bonus, columns.penalty):
        if _figure(row.cell(column)):
            yield from row.table.headers.get(column, ())


def unread_rules(row: PrintedRow) -> list[int]:
    """Return the unread columns in which a row speaks of points, if its table has no column of methods."""
    if row.table.columns.method or row.is_total:
        return []
    return [column for column, _ in _words_about_points(row) if not _may_hold_rules(row, column)]


def columns_with_bare_rate(row: PrintedRow) -> list[int]:
    """Return the columns of notes in which a row has only a rate, about which a person must be asked."""
    return [column for column in row.table.headers if _is_bare_rate(row, column)]


def _is_bare_rate(row: PrintedRow, column: int) -> bool:
    """Say whether a note is a rate such as `2 điểm/lần` (2 points each time), which may give points or take them."""
    table = row.table
    header = fold_for_search(" ".join(table.headers.get(column, ())))
    if column in table.columns.read or not re.search(_NOTES, header):
        return False
    text = row.cell(column)[:MAX_RULE_TEXT]
    # Beside a rule that counts cases, even `Trừ 2 điểm/lần` (2 points off each time) may only repeat it.
    counts_cases = re.search(_COUNTS_CASES, fold_for_search(row.cell(table.columns.method)))
    may_repeat = counts_cases and re.search(_RATE, text) and not is_wording(text)
    return bool(may_repeat or re.fullmatch(_RATE_WITHOUT_VERB, text))


def rules_in_remarks(row: PrintedRow) -> list[str]:
    """Return the words about a row's points in those further columns that are read as part of its rule."""
    return [text for column, text in _words_about_points(row) if _may_hold_rules(row, column)]


def _may_hold_rules(row: PrintedRow, column: int) -> bool:
    """Say whether a column follows the titles, and is not where a unit may explain its own score."""
    table = row.table
    if column < table.columns.text or table.hint(column) is Hint.SCORE:
        return False
    return not re.search(_OWN_ACCOUNT, fold_for_search(" ".join(table.headers.get(column, ()))))


def _words_about_points(row: PrintedRow) -> Iterator[tuple[int, str]]:
    """Yield the column and the text of each further cell of words that bears on a row's points."""
    table = row.table
    known_columns = table.columns.read
    for column in table.body.get(row.number, {}):
        text = row.cell(column)[:MAX_RULE_TEXT]
        if column in known_columns or _is_bare_rate(row, column):
            continue
        header = fold_for_search(" ".join(table.headers.get(column, ())))
        # A note such as `Trừ 2 điểm/lần` (2 points off each time) or `Không quá 5 điểm` (at most 5 points) looks
        # like a cell of points, but is a rule. One that only repeats the row's points is none.
        is_cap = says("cap", text) and number(text) != row.points
        is_rule_in_notes = re.search(_NOTES, header) and (re.search(_RATE, text) or is_cap)
        if (is_wording(text) or is_rule_in_notes) and _bears_on_points(text, header, row.points):
            yield column, text


def _bears_on_points(text: str, header: str, points: Fraction | None) -> bool:
    """Say whether *text*, under a *header* without accents, may change how a row of these *points* is scored."""
    statements = parse_rule_text(text, points or Fraction())
    is_evidence = re.search(_EVIDENCE, header)
    # A column of evidence lists documents, whose titles may look like rules. So there only an exemption counts, or
    # an amount such as `2 điểm` (2 points).
    if is_evidence:
        statements = [
            statement
            for statement in statements
            if isinstance(statement, Exemption)
            or search_pattern(rf"\d{POINTS_UNIT}", statement.text)
        ]
    # `Mỗi lần chậm trừ 1 điểm` (each delay takes 1 point), or other words about points, understood or not.
    if any(isinstance(statement, Clause | Cap | Exemption | Unread) for statement in statements):
        return True
    if figures_about_points(text) - {points}:  # it names other points than the standard
        return True
    # `chỉ tính mức cao nhất` (only the highest level counts), `không áp dụng đối với cấp xã` (not for communes)
    if not is_evidence and (search_pattern(CHOICE, text) or says("not_for_all", text)):
        return True
    # Under the header `Ghi chú` (notes), even a condition that names no points counts.
    return bool(statements and re.search(_NOTES, header))


def _header_rules(row: PrintedRow) -> Iterator[str]:
    """Yield each header that states a rule for all rows: `Điểm (mỗi lỗi trừ 1 điểm)`, each fault takes 1 point."""
    if not row.points:  # such a rule is for the criteria, which print standard points
        return
    columns = row.table.columns
    for column in (columns.points, columns.method, columns.bonus, columns.penalty):
        for header in row.table.headers.get(column, ()):
            statements = parse_rule_text(header, row.points)
            clauses = (statement for statement in statements if isinstance(statement, Clause))
            # It must add, take or give a share; a header such as `Thang 100 điểm` (scale of 100) only names points.
            if any(clause.sign or clause.share for clause in clauses):
                yield header


def _points_in_words(method: str) -> Fraction | None:
    """Return the standard points that the levels of a method give, where no cell prints them.

    Bonuses, penalties and amounts for each case do not count. “Good: 5 points; fair: 3 points” gives the best level:

    >>> _points_in_words("Tốt: 5 điểm; khá: 3 điểm")
    Fraction(5, 1)
    """
    statements = parse_rule_text(method, Fraction())
    clauses = [statement for statement in statements if isinstance(statement, Clause)]
    levels = [
        clause
        for clause in clauses
        if not clause.sign and (clause.rate is None or clause.rate.is_implied)
    ]
    if not levels:
        return None
    # The words may have several components, each with its own levels. The best levels of all components add up.
    return sum(map(highest_clause_points, likely_components(levels)), Fraction()) or None


def _take_stacked_points(item: Item, row: PrintedRow) -> list[Item]:
    """Return the components of a row whose cell of points has a number beside each line of its text; update *item*.

    With `5`, `3` and `2` beside a title and two listed lines, the row has 5 points, and its components 3 and 2.
    """
    figures = _numbers_by_line(row.points_text)
    if len(figures) <= 1:
        return []
    item.unread_points = ""
    item.is_rough = True  # which number goes with which line is only a guess, so no rule is made

    # The first number is the row's own if it is the sum of the others, and each of those has a listed line.
    lines = item.text.splitlines()
    lines_with_label = [line for line in lines[1:] if split_label(line)[0] != Label()]
    first_label, _ = split_label(row.cell(row.table.columns.text))
    first, *others = figures
    if len(lines_with_label) == len(others) and first == sum(others) and not first_label.bullet:
        item.points = first  # it stands beside the title
        figures = others
    # The components are the last lines of the text. If there are too few, they stay without words.
    texts = lines[-len(figures) :] if len(lines) >= len(figures) else ["…"] * len(figures)
    return [
        Item(item.row, text, points=points, is_method=True)
        for text, points in zip(texts, figures, strict=True)
    ]


def _numbers_by_line(cell: str) -> list[Fraction]:
    """Return the number on each line of *cell*; none at all if any line has no number, a sign, or “for each”."""
    matches = [match_points(line) for line in cell[:MAX_RULE_TEXT].splitlines()]
    plain = (match for match in matches if match and not (match["sign"] or match["each"]))
    figures = [points for match in plain if (points := parse_figure(match["figure"])) is not None]
    return figures if len(figures) == len(matches) else []


def _figure(cell: str) -> str:
    """Return a cell of points on one line; empty if it holds only a placeholder such as `-`."""
    return "" if _PLACEHOLDER.fullmatch(cell) else " ".join(cell[:MAX_RULE_TEXT].split())


def _detail_item(name: str, method: str, row: PrintedRow) -> Item:
    """Return a method with the points in the row's second column of points; negative ones are a penalty."""
    if (row.detail or 0) < 0:
        return Item(name, method, penalty=row.cell(row.table.columns.detail), is_method=True)
    return Item(name, method, points=row.detail, is_method=True)


def _has_levels_beside(row: PrintedRow) -> bool:
    """Say whether a row's points are those of one level: it, or the row below, has points but no text of its own."""
    columns = row.table.columns
    below = row.table.body.get(row.number + 1, {})
    # The row below has words on scoring and points, but no cell in or before the column of titles.
    next_is_level = {columns.method, columns.points} <= below.keys() and min(below) > columns.text
    return row.points is not None and (next_is_level or not row.text)
