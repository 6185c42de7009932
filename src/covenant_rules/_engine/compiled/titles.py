"""The titles and printed numbers of contents, criteria, lines and measures, which files and results name by id.

`import` is the command that makes a covenant from an office's table.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from covenant_rules._common.language import Text, word
from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.quantity import declared_title

# As `import` spells the letters of a list, since ids have no accents.
_LETTERS = {"dd": "đ", "DD": "Đ", "ee": "ê", "oo": "ô", "ow": "ơ", "uw": "ư"}
_ROMAN = re.compile(r"\b[ivx]+\b")
_POINTS = re.compile(r"(?i)\b(trừ|cộng|thưởng)\b.{0,20}?\d ?điểm|^điểm (trừ|cộng|thưởng) được")
# "(200 điểm)", "(điểm chuẩn: 200)", "(200đ)" or "- 200 điểm", but not the range "8 - 10 điểm".
_ENDS_IN_POINTS = (
    r"(?i)(?:[(:]|(?<!\d) [-–]) ?"
    r"(?:(?:tối đa:? )?\d[\d.,]* ?(?:điểm|points?)|điểm (?:chuẩn|tối đa):? \d[\d.,]*|\d{1,3} ?đ)\)?$"
)
_BEGINS_WITH_NUMBER = r"^(?:[IVX]+|\d{1,2}(?:\.\d{1,2})*)[.)] "
_WORD = re.compile(r"[a-z]{3}|[a-z]{2}[-_][a-z]")


def printed_number(node: str) -> str:
    """Return an id as the number that papers print, such as `1.2`; "" for an id that is a word.

    >>> [printed_number(node) for node in ("A.I.2.dd", "iii", "muc-1", "y-te-xa")]
    ['A.I.2.đ', 'iii', '', '']
    """
    if _WORD.search(_ROMAN.sub("", node)):
        return ""
    return ".".join(_LETTERS.get(segment, segment) for segment in node.split("."))


def is_made_up(node: str) -> bool:
    """Say whether `import` invented the id of a content, because its table printed no number."""
    return node.startswith("muc-")


def content_number(covenant: Covenant, content: str) -> str:
    """Return the number to print for a content: its id if that is a number, and else its position."""
    ids: list[str] = [other.id for other in covenant.contents]
    criteria = covenant.contents[ids.index(content)].criteria
    position = str(ids.index(content) + 1)
    # `import` wraps a section without rows in a content `muc-ID`, and its one criterion keeps the number.
    if len(criteria) == 1 and content == f"muc-{criteria[0].id}":
        return printed_number(criteria[0].id) or position
    if printed_number(content):
        return content
    # Another content may have this position as its id, and no number must be printed twice.
    return content if position in ids else position


def bare_title(title: str) -> str:
    """Return a title without the punctuation around it in the cell of an office's table."""
    title = title.removeprefix("- ").removeprefix("+ ")
    if title.endswith("..."):
        return title
    return title.rstrip(" .:;,") or title


def without_number_and_points(title: str) -> str:
    """Return a row's title without the number and the points that tables often repeat in it.

    >>> without_number_and_points("II. Kinh tế (200 điểm)")
    'Kinh tế'
    """
    unnumbered = re.sub(_BEGINS_WITH_NUMBER, "", bare_title(title))
    return re.sub(_ENDS_IN_POINTS, "", unnumbered).rstrip()


def upper_first(text: str) -> str:
    """Return *text* as the beginning of a sentence."""
    return text[:1].upper() + text[1:]


def straight_quotes(title: str) -> str:
    """Return *title* without Word's quotation marks, as the title of its figure is stored."""
    return re.sub("[“”]", '"', title)


def bracketed_addition(longer: str, title: str) -> str:
    """Return what *longer* adds to *title* in brackets, such as a unit; "" if they differ in another way.

    >>> bracketed_addition("đàn bò (con)", "Đàn bò")
    'con'
    """
    start = f"{straight_quotes(bare_title(title))} ("
    if not straight_quotes(longer).lower().startswith(start.lower()) or not longer.endswith(")"):
        return ""
    addition = longer[len(start) : -1]
    return "" if ")" in addition else addition


def states_points(title: str) -> bool:
    """Say whether a title is a scoring rule, such as "mỗi báo cáo chậm trừ 2 điểm" (2 points off per late report)."""
    return bool(_POINTS.search(title))


def numbered_title(node: str, title: Text) -> Text:
    """Return a title after its number, if it has one."""
    number = printed_number(node)
    prefix = f"{number}. " if number else ""
    return Text.each(lambda language: prefix + bare_title(title.in_(language)))


def measure_title(covenant: Covenant, name: str) -> Text:
    """Return the title of a measure, with that of its period."""
    key, _, period = name.partition("@")
    measure = covenant.measures.get(key) or covenant.computed.get(key) or BUILT_IN_MEASURES.get(key)
    return title_with_period(covenant, Text.same(key) if measure is None else measure.title, period)


def title_with_period(covenant: Covenant, title: Text, period: str) -> Text:
    """Return *title*, followed by that of *period* where one is named."""
    if not period:
        return title
    titles = {str(known.id): known.title for known in covenant.periods}
    return Text.same("{} ({})").filled(title, titles.get(period, period))


def item_title(covenants: Iterable[Covenant], name: str) -> Text:
    """Return the title of a content, criterion, line or measure in the first of *covenants* that has it."""
    key, _, period = name.partition("@")
    for covenant in covenants:
        title = _title_in(covenant, key)
        if title is not None:
            return title_with_period(covenant, title, period)
    return Text.same(name)


def _title_in(covenant: Covenant, key: str) -> Text | None:
    """Return the title of the content, criterion, line, measure or period with the id *key*, or None."""
    if key in covenant.nodes:
        return numbered_title(key, covenant.nodes[key].title)
    for criterion in covenant.criteria:
        # A line or a group of lines is named after its criterion, with its own title in brackets.
        if any(item.id == key for item in (*criterion.items, *criterion.lines)):
            title = numbered_title(criterion.id, criterion.title)
            return Text.same("{} ({})").filled(title, line_title(covenant, key))
    if key in covenant.measures or key in covenant.computed:
        return measure_title(covenant, key)
    return next((period.title for period in covenant.periods if period.id == key), None)


def line_title(covenant: Covenant, name: str) -> Text:
    """Return what sets a line apart within its criterion: its own title, or its position and effect."""
    for criterion in covenant.criteria:
        # A line is counted among all lines. A group is not one of them, and is counted among the top items.
        for items in (criterion.lines, criterion.items):
            for position, item in enumerate(items, 1):
                if item.id != name:
                    continue
                if item.title != criterion.title:
                    return item.title
                return word(f"sentences.line_{item.effect}").filled(position)
    return Text.same(name)


def line_titles(covenant: Covenant, ids: Iterable[str]) -> Text:
    """Return the quoted titles of the lines or unfilled slots with these *ids*, joined by commas."""
    titles = {criterion.id: criterion.title for criterion in covenant.criteria}
    titles |= {line.id: line.title for line in covenant.lines}
    for criterion in covenant.criteria:
        for line in criterion.lines:
            # A veto without its own title is named by its figures: the criterion's would blame others too.
            if line.effect == "veto" and line.title == criterion.title and line.measures:
                figures = (measure_title(covenant, measure) for measure in line.measures)
                titles[line.id] = Text.joined("”, “", figures)
    quoted = (Text.same("“{}”").filled(titles.get(name, name)) for name in ids)
    return Text.joined(", ", dict.fromkeys(quoted))


def title_ends_in_parameter(covenant: Covenant, name: str) -> bool:
    """Say whether the brackets that end a measure's title hold a rule's parameter, and no unit of measure.

    Where a criterion has several figures, `covenant_of` gives each the id `CRITERION_PARAMETER`, and the
    criterion's title with `(PARAMETER)` after it. If the rule titles that parameter, the brackets may hold its title.
    """
    title = measure_title(covenant, name).vi
    if not title.endswith(")"):
        return False
    titled = covenant.measures.get(name)
    if titled is not None and declared_title(titled) != titled.title:
        return any(title.startswith(f"{criterion.title.vi} (") for criterion in covenant.criteria)
    # `covenant_of` adds the brackets only if the criterion has several figures, so that is checked too.
    for criterion in covenant.criteria:
        parameter = name.removeprefix(f"{criterion.id}_")
        if title == f"{criterion.title.vi} ({parameter})":
            return len({measure for line in criterion.lines for measure in line.measures}) > 1
    return False
