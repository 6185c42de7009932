"""Which criteria have changed their numbers (their ids) since a workbook was written.

The hidden keys of the rows on the worksheet Review describe the criteria *then*, as they were written; they hold only
hashes of titles, words and rules. The worksheet Criteria holds them *now*.
*Pairs* give today's number for each former one.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from typing import Any

from attrs import field, frozen

from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.pairing import (
    Description,
    pair_by_elimination,
    pair_by_title,
    place_descriptions,
)
from covenant_rules._load.moved_numbers import MovedNumbers
from covenant_rules._load.rule_review.fingerprints import fingerprint, text_hash
from covenant_rules._load.rule_text.typed import measures_used_by
from covenant_rules._load.workbook.review import ABOVE, TITLE, ReviewRow, lines_fingerprint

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
    """The hashes by which a criterion is known without its number.

    *fingerprint* is `WORDS-RULE`, without the standard points. *above* are the titles of its content and headings.
    """

    title: str
    fingerprint: str
    above: tuple[str, ...]
    has_measures: bool = True

    @property
    def words(self) -> str:
        return self.fingerprint.partition("-")[0]

    @property
    def rule(self) -> str:
        return self.fingerprint.partition("-")[2]

    @property
    def descriptions(self) -> Iterator[Description]:
        """The ways to recognise the criterion, the most exact first."""
        yield (self.words, self.rule, *self.above)
        yield (self.words, self.rule)
        yield (self.title,)
        if self.has_measures:  # without them, unrelated criteria have the same rule
            yield (self.rule,)

    @property
    def place(self) -> list[Description]:
        """The ways to recognise the criterion by its title and the titles above it alone."""
        content, *headings = self.above or ("",)
        return place_descriptions(self.title, headings, content)


def find_renumbering(rows: Sequence[ReviewRow], covenant: Values) -> Renumbering:
    """Find out which criterion of *covenant* each of the *rows* of Review was written for.

    People insert, delete and renumber criteria, so the number in a row may now be another criterion's. Call this
    before any row is applied, since that changes the titles and rules by which criteria are recognised.
    """
    # Describe today's criteria by hashes like those in the rows.
    criteria = {}
    heading_titles = {}
    now = {}
    nodes = list(_nodes(covenant.get("contents") or (), ()))
    for node, above in nodes:
        number = str(node.get("id"))
        if "criteria" in node:  # a content or a heading
            heading_titles[number] = title_of(node)
        else:
            criteria[number] = node
            now[number] = _traits_now(node, above, covenant.get("measures") or {})
    # Records of earlier releases are verified as they were computed: a row went by its number, with no warnings.
    if undone("renumbering-is-followed"):
        return Renumbering(list(_by_number(rows, criteria)))

    rows_by_number = _rows_by_number(rows)
    then = {number: _traits_then(row) for number, row in rows_by_number.items() if row.key}
    pairs, uncertain = _pair_criteria(then, now)

    # Other cells may name a criterion by its number. Collect the numbers at which that needs a warning: those whose
    # criterion was not recognised, and those that a criterion or a heading has left or taken.
    titles = _distinct_titles(nodes)
    moved = {number: {"title": titles[number]} for number in uncertain}
    moved |= _moved_numbers(pairs, titles)
    moved |= _moved_numbers(_pair_headings(rows, heading_titles), titles)
    recognised = set(pairs.values()) - set(uncertain)
    return Renumbering(
        rows=[(row, pairs.get(number)) for number, row in rows_by_number.items()],
        moved=moved,
        titles=titles,
        new=[number for number in now if number not in recognised],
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


def _rows_by_number(rows: Sequence[ReviewRow]) -> dict[str, ReviewRow]:
    """Return the rows by their former numbers. A copy of a row, or one without a key, gets a name like `#3`."""
    by_number = {}
    for position, row in enumerate(rows):
        number = row.key.get("id")
        if number is None or number in by_number:
            number = f"#{position}"
        by_number[number] = row
    return by_number


def _headings_of(row: ReviewRow) -> dict[str, str]:
    """Return the hashes of the titles above a row by their numbers; releases up to 0.10.0 wrote none."""
    above = row.key.get(ABOVE)
    if not isinstance(above, dict):
        return {}
    return {number: str(title) for number, title in above.items()}


def _traits_then(row: ReviewRow) -> _Traits:
    above = tuple(_headings_of(row).values())
    return _Traits(str(row.key["cells"].get(TITLE)), row.key["lines"], above)


def _traits_now(
    criterion: dict[str, Any], titles_above: Sequence[str], measures: Values
) -> _Traits:
    return _Traits(
        has_measures=bool(measures_used_by(criterion, measures)),
        title=text_hash(title_of(criterion)),
        fingerprint=lines_fingerprint(criterion),
        above=tuple(map(text_hash, titles_above)),
    )


def _pair_criteria(
    then: Mapping[str, _Traits], now: Mapping[str, _Traits]
) -> tuple[dict[str, str], list[str]]:
    """Recognise the former criteria among today's, from the surest sign to the weakest.

    Return today's number for each former one, and the uncertain numbers: those that were paired only because the
    number is the same, and may now hold a different criterion.
    """
    # First, the criteria that their words, rule or title single out.
    pairs = pair_by_elimination(
        {number: traits.descriptions for number, traits in then.items()},
        {number: traits.descriptions for number, traits in now.items()},
    )
    unpaired = {number: traits for number, traits in now.items() if number not in pairs.values()}
    former_titles = {traits.title for traits in then.values()}
    uncertain = []

    # Second, a row stays with its number if nothing else claims that.
    for number, former in then.items():
        if number not in pairs and number in unpaired:
            pairs[number] = number
            present = unpaired.pop(number)
            if not _is_surely_same(former, present, former_titles):
                uncertain.append(number)

    # Last, criteria with the same words and rule are paired in their order.
    for number, former in then.items():
        twins = [
            other for other, traits in unpaired.items() if traits.fingerprint == former.fingerprint
        ]
        if number not in pairs and twins:
            pairs[number] = twins[0]
            del unpaired[twins[0]]
    return pairs, uncertain


def _is_surely_same(former: _Traits, present: _Traits, former_titles: Container[object]) -> bool:
    """Say whether the criterion at a number has kept its title, or has kept its rule and got a title that is new."""
    # A ready criterion may take its title from its sector; its written words are then alike.
    has_its_title = present.title == former.title or present.words == former.words
    is_retitled = present.rule == former.rule and present.title not in former_titles
    return has_its_title or is_retitled


def _under_new_heading(
    then: Mapping[str, _Traits], now: Mapping[str, _Traits], pairs: Mapping[str, str]
) -> list[str]:
    """Return the numbers of the criteria that may have been mistaken for another one of the same title.

    *pairs* also goes by the rule. A pair is in doubt if the criterion kept its title but stands under another heading,
    and a person who went by titles and headings alone would not make that pair.
    """
    by_place = pair_by_title(
        {number: traits.place for number, traits in then.items()},
        {number: traits.place for number, traits in now.items()},
    )
    numbers = []
    for old, new in pairs.items():
        # Old workbooks did not store the headings, so no change can be seen in them.
        has_new_heading = bool(then[old].above) and then[old].above != now[new].above
        if has_new_heading and then[old].title == now[new].title and by_place.get(old) != new:
            numbers.append(new)
    return numbers


def _moved_numbers(
    pairs: Mapping[str, str], titles: Mapping[str, str]
) -> dict[str, dict[str, str]]:
    """Return each of today's numbers that a row has left or taken, with the values for a warning.

    Here “Culture” went from 1 to 2, and “Revenue” now has its number:

    >>> _moved_numbers({"1": "2"}, {"1": "Revenue", "2": "Culture"})
    {'2': {'title': 'Culture'}, '1': {'title': 'Revenue', 'former': 'Culture', 'new': '2'}}
    """
    changed = {old: new for old, new in pairs.items() if old != new}
    moved = {new: {"title": titles[new]} for new in changed.values()}
    for old, new in changed.items():
        if old in titles:
            moved[old] = {"title": titles[old], "former": titles[new], "new": new}
    return moved


def _pair_headings(rows: Sequence[ReviewRow], titles: Mapping[str, str]) -> dict[str, str]:
    """Return today's number for each former content or heading whose title is among today's *titles*."""
    then = {number: title for row in rows for number, title in _headings_of(row).items()}
    return pair_by_title(then, {number: text_hash(title) for number, title in titles.items()})


def _by_number(
    rows: Sequence[ReviewRow], criteria: Mapping[str, Values]
) -> Iterator[tuple[ReviewRow, str | None]]:
    """Yield each row with the number of its criterion as releases up to 0.10.0 found it, or with None.

    A row keeps its number while any criterion has it. Only if the number is gone does the row take a criterion with
    a new number and exactly the words and rule that it shows.
    """
    former_numbers = {row.key.get("id") for row in rows}
    new_numbers = {
        fingerprint(body): number
        for number, body in criteria.items()
        if number not in former_numbers
    }
    for row in rows:
        number = row.key.get("id")
        yield row, number if number in criteria else new_numbers.get(row.key.get("shown", ""))
