"""Which criteria have changed their numbers since a workbook was written.

The hidden keys on Review describe the edition that was written, and the worksheet Criteria holds today's.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from attrs import field, frozen

from covenant_rules.compiled.pairing import (
    Description,
    pair_by_elimination,
    pair_by_title,
    place_descriptions,
)
from covenant_rules.files.moved_numbers import MovedNumbers
from covenant_rules.office.covenant_xlsx.review import ABOVE, TITLE, ReviewRow, lines_fingerprint
from covenant_rules.office.rule_review.fingerprints import fingerprint, text_hash
from covenant_rules.office.rule_text.typed import measures_used_by
from covenant_rules.text.semantics import undone

Values = Mapping[str, Any]


@frozen
class Renumbering:
    """The criteria of a workbook, then and now.

    Attributes:
        rows: each row of Review, with the number that its criterion has now; None if it is gone.
        moved: the numbers that may have meant something else.
        titles: what a message calls each of today's rows.
        new: the criteria that the workbook was written without.
        under_new_heading: the criteria that only a heading tells from others, where that has changed.
    """

    rows: Sequence[tuple[ReviewRow, str | None]] = ()
    moved: MovedNumbers = field(factory=dict)
    titles: Mapping[str, str] = field(factory=dict)
    new: Sequence[str] = ()
    under_new_heading: Sequence[str] = ()


@frozen
class _Traits:
    """The hashes by which a criterion is known without its number."""

    title: str
    lines: str
    above: tuple[str, ...]
    has_measures: bool = True

    @property
    def words(self) -> str:
        return self.lines.partition("-")[0]

    @property
    def rule(self) -> str:
        return self.lines.partition("-")[2]

    @property
    def descriptions(self) -> Iterator[Description]:
        yield (self.words, self.rule, *self.above)
        yield (self.words, self.rule)
        yield (self.title,)
        if self.has_measures:  # without them, unrelated criteria have the same rule
            yield (self.rule,)

    @property
    def place(self) -> list[Description]:
        content, *headings = self.above or ("",)
        return place_descriptions(self.title, headings, content)


def find_renumbering(rows: Sequence[ReviewRow], covenant: Values) -> Renumbering:
    """Pair the *rows* of Review with the criteria of *covenant*, before any row is applied."""
    criteria = {}
    headings = {}
    now = {}
    nodes = list(_nodes(covenant.get("contents") or (), ()))
    for node, above in nodes:
        number = str(node.get("id"))
        if "criteria" in node:
            headings[number] = title_of(node)
            continue
        criteria[number] = node
        has_measures = bool(measures_used_by(node, covenant.get("measures") or {}))
        title = text_hash(title_of(node))
        now[number] = _Traits(
            title, lines_fingerprint(node), tuple(map(text_hash, above)), has_measures
        )
    if undone("renumbering-is-followed"):
        return Renumbering(list(_by_number(rows, criteria)))

    named = _named_rows(rows)
    then = {name: _traits_of(row) for name, row in named.items() if row.key}
    pairs, unsure = _pair_criteria(then, now)
    titles = _distinct_titles(nodes)
    moved = {number: {"title": titles[number]} for number in unsure}
    moved |= _changed_hands(pairs, titles)
    moved |= _changed_hands(_pair_headings(rows, headings), titles)
    kept = set(pairs.values()) - set(unsure)
    return Renumbering(
        rows=[(row, pairs.get(name)) for name, row in named.items()],
        moved=moved,
        titles=titles,
        new=[number for number in now if number not in kept],
        under_new_heading=_under_new_heading(then, now, pairs),
    )


def title_of(node: Values) -> str:
    """Return the Vietnamese title of a row, or else what stands in for it."""
    title = node.get("title") or node.get("use") or ""
    if isinstance(title, Mapping):
        title = title.get("vi") or title.get("en") or ""
    return str(title)


def _nodes(
    nodes: object, above: tuple[str, ...]
) -> Iterator[tuple[dict[str, Any], tuple[str, ...]]]:
    """Yield each content, heading and criterion, with the titles above it."""
    if not isinstance(nodes, list):
        return
    for node in nodes:
        if isinstance(node, dict):
            yield node, above
            yield from _nodes(node.get("criteria"), (*above, title_of(node)))


def _distinct_titles(nodes: Sequence[tuple[Values, tuple[str, ...]]]) -> dict[str, str]:
    """Return the title of each row by its number. A repeated title comes after that of its heading."""
    counts = Counter(title_of(node) for node, _ in nodes)
    titles = {}
    for node, above in nodes:
        title = title_of(node)
        if above and counts[title] > 1:
            title = f"{above[-1]} / {title}"
        titles[str(node.get("id"))] = title
    return titles


def _named_rows(rows: Sequence[ReviewRow]) -> dict[str, ReviewRow]:
    """Return the rows by their numbers. A copy of a row, or one without a key, gets a name that is no id."""
    named = {}
    for position, row in enumerate(rows):
        name = row.key.get("id")
        if name is None or name in named:
            name = f"#{position}"
        named[name] = row
    return named


def _headings_of(row: ReviewRow) -> dict[str, str]:
    """Return the hashes of the titles above a row by their numbers; releases up to 0.10.0 wrote none."""
    above = row.key.get(ABOVE)
    if not isinstance(above, dict):
        return {}
    return {number: str(title) for number, title in above.items()}


def _traits_of(row: ReviewRow) -> _Traits:
    above = tuple(_headings_of(row).values())
    return _Traits(str(row.key["cells"].get(TITLE)), row.key["lines"], above)


def _pair_criteria(
    then: Mapping[str, _Traits], now: Mapping[str, _Traits]
) -> tuple[dict[str, str], list[str]]:
    """Return today's number for each former one, and those that are paired by their number alone."""
    pairs = pair_by_elimination(
        {number: traits.descriptions for number, traits in then.items()},
        {number: traits.descriptions for number, traits in now.items()},
    )
    free = {number: traits for number, traits in now.items() if number not in pairs.values()}
    former_titles = {traits.title for traits in then.values()}
    unsure = []
    for number, former in then.items():
        if number not in pairs and number in free:
            # Nothing else claims this number, so the row stays with it.
            pairs[number] = number
            present = free.pop(number)
            is_retitled = present.rule == former.rule and present.title not in former_titles
            # A ready criterion may take its title from its sector; its written words are then alike.
            has_its_title = present.title == former.title or present.words == former.words
            if not (has_its_title or is_retitled):
                unsure.append(number)
    for number, former in then.items():
        twins = [other for other, traits in free.items() if traits.lines == former.lines]
        if number not in pairs and twins:
            pairs[number] = twins[0]
            del free[twins[0]]
    return pairs, unsure


def _under_new_heading(
    then: Mapping[str, _Traits], now: Mapping[str, _Traits], pairs: Mapping[str, str]
) -> list[str]:
    by_place = pair_by_title(
        {number: traits.place for number, traits in then.items()},
        {number: traits.place for number, traits in now.items()},
    )
    numbers = []
    for old, new in pairs.items():
        has_new_heading = bool(then[old].above) and then[old].above != now[new].above
        if has_new_heading and then[old].title == now[new].title and by_place.get(old) != new:
            numbers.append(new)
    return numbers


def _changed_hands(
    pairs: Mapping[str, str], titles: Mapping[str, str]
) -> dict[str, dict[str, str]]:
    """Return those of today's numbers that something has left or taken."""
    changed = {old: new for old, new in pairs.items() if old != new}
    moved = {new: {"title": titles[new]} for new in changed.values()}
    for old, new in changed.items():
        if old in titles:
            moved[old] = {"title": titles[old], "former": titles[new], "new": new}
    return moved


def _pair_headings(rows: Sequence[ReviewRow], titles: Mapping[str, str]) -> dict[str, str]:
    then = {number: title for row in rows for number, title in _headings_of(row).items()}
    return pair_by_title(then, {number: text_hash(title) for number, title in titles.items()})


def _by_number(
    rows: Sequence[ReviewRow], criteria: Mapping[str, Values]
) -> Iterator[tuple[ReviewRow, str | None]]:
    """Pair as releases up to 0.10.0 did: a row looked for its criterion only if its number was gone."""
    named = {row.key.get("id") for row in rows}
    renamed = {fingerprint(body): name for name, body in criteria.items() if name not in named}
    for row in rows:
        name = row.key.get("id")
        yield row, name if name in criteria else renamed.get(row.key.get("shown", ""))
