"""Which row of an old form is which row of today's. All that a form keeps of its edition is what it prints.

There are these kinds of keys:

- `#unit:…`: the unit's name, with which each page begins.
- `#1.1`: a node, which prints its standard points.
- `late` or `late@h1`: a *question*, which asks for a figure, perhaps in one period. So does, here, the waiver of a
  line, `waiver:1.1/2`.
- `#1.2:late`: a remark under a criterion whose figure is asked elsewhere.
- `points:1.1`, `not_applicable:1.1@h1` or `invalid:late`: a special row.

Keys change when a covenant is renumbered, so rows are paired by *descriptions*: their titles with those above them.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from difflib import SequenceMatcher
from fractions import Fraction
from functools import cached_property
from itertools import pairwise

from attrs import define, field

from covenant_rules._common.language import Language
from covenant_rules._common.names import name_key
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.pairing import (
    Description,
    pair_by_elimination,
    pair_by_title,
    place_descriptions,
)
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.units_of_measure import last_brackets, title_scale
from covenant_rules._load.forms.filled_forms import POINTS, TITLE, FilledRow, Key
from covenant_rules._load.reports.form_layout import (
    HOW_SCORED_COLUMN,
    REMARK_KEY_PREFIX,
    Kind,
    Row,
    kind_of_key,
    without_hints,
)
from covenant_rules._load.tabular.cells import PREFIXES

PAGE_START = f"{REMARK_KEY_PREFIX}unit:"
# The share of its letters that a title keeps when a typo in it is fixed.
LEAST_RESEMBLANCE = Fraction(9, 10)
MAX_COMPARED_LETTERS = 300
_NUMBER = re.compile(r"\d+")
# "33", "2.5" or "1/3"
_PART_OF_POINTS = re.compile(r"\d{1,20}(?:\.\d{1,20}|/[1-9]\d{0,20})?")


@define
class Outline:
    """One unit's rows by their keys, with what stands above each.

    Attributes:
        texts: what is printed on each row.
        nodes: the descriptions of each content, heading and criterion.
        parents: the content and the headings above each of those, outermost first.
        owners: the criteria of each question and waiver; a question of the last page has none.
    """

    texts: dict[str, Sequence[str]]
    language: Language
    nodes: dict[str, list[Description]] = field(factory=dict)
    parents: dict[str, list[str]] = field(factory=dict)
    owners: dict[str, list[str]] = field(factory=dict)

    @classmethod
    def by_unit(cls, rows: Mapping[Key, Row | FilledRow], language: Language) -> dict[str, Outline]:
        """Return the outline of each unit that has *rows*."""
        texts: dict[str, dict[str, Sequence[str]]] = defaultdict(dict)
        for (unit, key), row in rows.items():
            texts[unit][key] = row.texts
        return {unit: cls(own, language) for unit, own in texts.items()}

    def __attrs_post_init__(self) -> None:
        """Work out `parents`, `nodes` and `owners` from the order of the rows, since a form stores no tree."""
        self._find_parents()
        # Describe each row by its own title and those above it. Rows of two forms are paired by these descriptions.
        for key, parents in self.parents.items():
            if parents:
                content, *headings = map(self.title, parents)
                self.nodes[key] = place_descriptions(self.title(key), headings, content)
            else:  # a content
                self.nodes[key] = [(self.title(key), Kind.CONTENT)]
        # Older records knew only the nearest heading above a row, and their replay must pair rows in the same way.
        if undone("answers-keep-their-heading"):
            self._describe_by_last_heading()
        self._find_owners()

    def _is_node(self, key: str) -> bool:
        return key.startswith(REMARK_KEY_PREFIX) and bool(self.texts[key][POINTS])

    def _heading_keys(self) -> set[str]:
        """Return the keys of the rows that look like headings, and not like criteria.

        A criterion has a row such as `points:1.1` on the last page, for its stated points. A heading has none, and is
        directly followed by another row that prints points. Rows of other kinds may be among the keys; the caller skips
        them.
        """
        return {
            key
            for key, below in pairwise(self.texts)
            if self._is_node(below)
            and f"{Kind.POINTS}:{key.removeprefix(REMARK_KEY_PREFIX)}" not in self.texts
        }

    def _find_parents(self) -> None:
        """Fill `parents`. A form shows no depth, so each heading gets the rows that add up to its points.

        After a heading of 10 points, criteria of 4 and 6 stand under it, and a third of 5 does not.
        """
        headings = self._heading_keys()
        content = None
        full_at: dict[str, Fraction] = {}  # the running total at which each open heading is full
        total = Fraction(0)
        for key, texts in self.texts.items():
            if key.startswith(PAGE_START):
                content = None
                full_at = {}
            elif not self._is_node(key):
                continue
            elif content is None:  # the first node of a page is its content
                content = key
                self.parents[key] = []
            else:
                points = _printed_points(texts[POINTS])
                # Close the headings whose points are used up. A criterion without standard points, such as a bonus,
                # closes none, since it may still belong to a full heading.
                if points or key in headings:
                    full_at = {heading: end for heading, end in full_at.items() if end > total}
                self.parents[key] = [content, *full_at]
                if key in headings:
                    full_at[key] = total + points  # a heading opens, and adds no points of its own
                else:
                    total += points

    def _describe_by_last_heading(self) -> None:
        """Describe the nodes as 0.11.0 did, which knew neither outer headings nor where one ends."""
        heading = ""
        for above, key in pairwise(self.texts):
            if above in self.nodes and key in self.nodes:  # no question stands between them
                heading = self.title(above)
            if self.parents.get(key):
                title = self.title(key)
                content = self.title(self.parents[key][0])
                self.nodes[key] = [(title, heading, content), (title, content), (title,)]

    def _find_owners(self) -> None:
        """Fill `owners` with the criteria that each question belongs to, which tell questions of the same title apart.

        A question belongs to the criterion above it. A waiver stands on the last page, under no criterion, so its key
        tells which it belongs to.
        """
        owners = defaultdict(list)
        criterion = None
        for key in self.texts:
            if key.startswith(PAGE_START):
                criterion = None
            elif key in self.nodes:
                criterion = key
            elif criterion:
                # The remark `#1.2:late` makes `#1.2` a further owner of `late`.
                question = key.removeprefix(f"{criterion}:")
                owners[question].append(criterion)
            elif kind_of_key(key) is Kind.WAIVER:  # `waiver:1.1/2` belongs to `#1.1`
                line = key.partition(":")[2]
                criterion_id = line.partition("/")[0]
                owners[key].append(f"{REMARK_KEY_PREFIX}{criterion_id}")
        for key in self.texts:
            # Remarks ask for nothing, and a row such as an exemption follows the row that it is about.
            is_question = not key.startswith(REMARK_KEY_PREFIX) and self.referent(key) == key
            if is_question:
                self.owners[key] = [owner for owner in owners[key] if owner in self.nodes]

    @property
    def unit_name(self) -> str:
        """The name that stands above the rows; empty if it was deleted."""
        return next((self.title(key) for key in self.texts if key.startswith(PAGE_START)), "")

    def title(self, key: str) -> str:
        """Return the title of a row, without the hints on how to fill it in.

        A waiver's title also says what its line counts, since two penalties of a criterion may differ in nothing else.
        """
        texts = self.texts[key]
        if kind_of_key(key) is Kind.WAIVER:
            return f"{texts[TITLE]}: {texts[HOW_SCORED_COLUMN]}"
        return without_hints(texts[TITLE], self.language)

    def titles(self, key: str) -> list[str]:
        """Return the title of a row's first criterion, if it has one, and then its own."""
        owners = self.owners.get(key, [])
        return [*map(self.title, owners[:1]), self.title(key)]

    def node_of(self, key: str) -> str:
        """Return the key of a row's first criterion, or else its own."""
        owners = self.owners.get(key)
        return owners[0] if owners else key

    def headings(self, key: str) -> list[str]:
        """Return the keys of the headings above a row, or above the row that it is about."""
        parents = self.parents.get(self.node_of(self.referent(key)), [])
        return parents[1:]  # the first is the content

    @cached_property
    def _title_counts(self) -> Counter[str]:
        return Counter(map(self.title, self.nodes))

    def label(self, key: str) -> str:
        """Return what a message calls a row, such as "Late reports: Cases" for a question under its criterion.

        Where several nodes have that title, those above come first: "Tasks / Schools / Late reports: Cases".
        """
        *criterion_titles, label = self.titles(key)
        if kind_of_key(key) is Kind.MEASURE:
            label = self.texts[key][TITLE]  # with its hints
        # The criterion's title is put in front, unless the question repeats it anyway.
        if criterion_titles and criterion_titles[0] not in label:
            label = f"{criterion_titles[0]}: {label}"
        node = self.node_of(key)
        if self._title_counts[self.title(node)] > 1:
            return " / ".join([*map(self.title, self.parents.get(node, ())), label])
        return label

    def points(self, key: str) -> str:
        """Return the standard points of a row, or of its first criterion."""
        return self.texts[self.node_of(key)][POINTS]

    def referent(self, key: str) -> str:
        """Return the key of the row that a special row is about; any other row is about itself."""
        prefix, colon, name = key.partition(":")
        if not colon or prefix not in PREFIXES:
            return key
        if prefix == Kind.INVALID:  # `invalid:late@h1` is about `late@h1`
            referent = name
        elif prefix == Kind.WAIVER:  # `waiver:1.1/2@h1` is about `waiver:1.1/2`
            referent = key.partition("@")[0]
        else:  # `points:1.1@h1` is about `#1.1`
            referent = f"{REMARK_KEY_PREFIX}{name.partition('@')[0]}"
        # If the form lacks that row, the special row has to stand for itself.
        return referent if referent in self.texts else key

    def questions(self) -> dict[str, list[Description]]:
        """Return the descriptions by which each question is recognised on another form.

        A description is the question's kind and title, followed by one of the descriptions of a criterion that it
        belongs to. A question without a criterion has only its kind and title.
        """
        descriptions = {}
        for key, owners in self.owners.items():
            own = (kind_of_key(key), self.title(key))
            under_owners = [(*own, *above) for owner in owners for above in self.nodes[owner]]
            descriptions[key] = under_owners or [own]
        return descriptions


def _printed_points(text: str) -> Fraction:
    """Return points as `number_text` prints them, such as `2,5` or `33 1/3`."""
    parts = _PART_OF_POINTS.findall(text.replace(",", "."))
    return sum(map(Fraction, parts[:2]), Fraction(0))


def pair_rows(old: Outline, new: Outline, *, under_any_heading: bool = False) -> dict[str, str]:
    """Return the new key of each row that surely asks the same under the same criterion.

    With *under_any_heading*, a row of a repeated title is also paired if its heading has other words.
    """
    pair = pair_by_elimination if under_any_heading else pair_by_title
    pairs = pair(old.nodes, new.nodes) | pair(old.questions(), new.questions())
    return _with_special_rows(pairs, old)


def pair_reworded_rows(old: Outline, new: Outline, paired: Mapping[str, str]) -> dict[str, str]:
    """Return pairs for the nodes and questions that are not yet *paired*, but keep their key and nearly their words."""
    taken = set(paired.values())
    unpaired = (key for key in (*old.nodes, *old.owners) if key not in paired and key not in taken)
    pairs = {key: key for key in unpaired if key in new.texts and _is_reworded(key, old, new)}
    return _with_special_rows(pairs, old)


def reordered_namesakes(old: Outline, new: Outline, pairs: Mapping[str, str]) -> set[str]:
    """Return the old nodes that share a title under a heading whose rows have changed their order.

    Only their keys pair them. If "Jobs" and "Training" change places, each with a row "Of whom women" after it,
    those two rows get each other's answers.
    """
    keys_by_heading = defaultdict(list)
    for key, parents in old.parents.items():
        if key in pairs:
            keys_by_heading[tuple(parents)].append(key)
    new_position = {key: position for position, key in enumerate(new.texts)}
    namesakes: set[str] = set()
    for keys in keys_by_heading.values():
        positions = [new_position[pairs[key]] for key in keys]
        if positions != sorted(positions):
            titles = {key: name_key(old.title(key)) for key in keys}
            counts = Counter(titles.values())
            namesakes.update(key for key, title in titles.items() if counts[title] > 1)
    return namesakes


def _is_reworded(key: str, old: Outline, new: Outline) -> bool:
    """Say whether the row *key* means the same on both forms, though its title or its criterion's has changed."""
    before = old.titles(key)  # of its criterion, if it has one, and its own
    after = new.titles(key)
    if before == after:
        # Nothing was reworded. It is still unpaired because several rows read alike, and so may be any of them.
        return False
    is_question = key in old.owners
    # An answer in millions is no answer to a question in billions, however alike the words are.
    if is_question and _unit_and_scale(old.title(key)) != _unit_and_scale(new.title(key)):
        return False
    keeps_own_title = before[-1] == after[-1]
    # Only its criterion was renamed, and the question can be recognised without that.
    if is_question and keeps_own_title and _is_known_without_criterion(key, before):
        return True
    # Otherwise each title must be nearly what it was.
    return len(before) == len(after) and all(map(_resembles, before, after))


def _is_known_without_criterion(key: str, titles: Sequence[str]) -> bool:
    """Say whether a question can still be recognised after its criterion has got another title.

    It can if its own title repeats the criterion's old one, or if an author chose its id, such as `late`. An id with a
    digit may be a mere row number, and proves nothing. *titles* are the criterion's and the question's.
    """
    measure = key.partition("@")[0]
    return _resembles(titles[0], titles[-1]) or not _NUMBER.search(measure)


def _unit_and_scale(question: str) -> tuple[str, object]:
    """Return what a question counts in: for "Thu (triệu đồng)", the key of "triệu đồng" and 1,000,000."""
    return name_key(last_brackets(question)), title_scale(question)


def _resembles(title: str, other: str) -> bool:
    """Say whether a title only got or lost words at its end, or changed in a few letters but in no number.

    >>> _resembles("Thu ngân sách", "Thu ngân sách nhà nước")  # budget revenue, and that of the state
    True
    >>> _resembles("Số trường đạt chuẩn mức 1", "Số trường đạt chuẩn mức 2")  # schools at level 1, and at 2
    False
    """
    shorter, longer = sorted((_comparable(title), _comparable(other)), key=len)
    if longer.startswith(f"{shorter} "):
        return True
    if _NUMBER.findall(shorter) != _NUMBER.findall(longer):
        return False
    return SequenceMatcher(None, shorter, longer, autojunk=False).ratio() >= LEAST_RESEMBLANCE


def _comparable(title: str) -> str:
    """Return the start of a title in its normal spelling, without a closing unit such as "(ha)"."""
    return name_key(title.removesuffix(f"({last_brackets(title)})"))[:MAX_COMPARED_LETTERS]


def _with_special_rows(pairs: Mapping[str, str], old: Outline) -> dict[str, str]:
    """Return *pairs* with the special rows of *old*, each of which follows its referent.

    If `#1.1` is now `#1.2`, then `points:1.1@h1` becomes `points:1.2@h1`.
    """
    special = {}
    for key in old.texts:
        referent = old.referent(key)
        # An ordinary row needs nothing more, and a special row is lost with the row that it is about.
        if referent == key or referent not in pairs:
            continue
        prefix = key.partition(":")[0]
        # The bare id of today's referent: `1.2` for `#1.2`, and `1.2/1` for `waiver:1.2/1`.
        new_id = pairs[referent].removeprefix(REMARK_KEY_PREFIX).removeprefix(f"{prefix}:")
        # The referent of a rejection is a figure, whose key already has the period.
        period = None if prefix == Kind.INVALID else key.partition("@")[2]
        special[key] = f"{prefix}:{id_at_period(new_id, period or None)}"
    return {**pairs, **special}
