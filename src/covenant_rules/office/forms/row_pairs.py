"""Which row of an old form is which row of today's. All that a form keeps of its edition is what it prints."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from difflib import SequenceMatcher
from fractions import Fraction
from functools import cached_property
from itertools import pairwise

from attrs import define, field

from covenant_rules.compiled.pairing import (
    Description,
    pair_by_elimination,
    pair_by_title,
    place_descriptions,
)
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.files.reports.form_layout import (
    HOW_SCORED_COLUMN,
    SAYS,
    Kind,
    Row,
    kind_of_key,
    without_hints,
)
from covenant_rules.files.tabular.cells import MARKS
from covenant_rules.formula.units_of_measure import last_brackets, title_scale
from covenant_rules.office.forms.filled_forms import POINTS, TITLE, FilledRow, Key
from covenant_rules.text.language import Language
from covenant_rules.text.names import name_key
from covenant_rules.text.semantics import undone

PAGE_START = f"{SAYS}unit:"
# The share of its letters that a title keeps when a slip in it is mended.
LEAST_RESEMBLANCE = Fraction(9, 10)
MAX_COMPARED_LETTERS = 300
_NUMBER = re.compile(r"\d+")
_PART_OF_POINTS = re.compile(r"\d{1,20}(?:\.\d{1,20}|/[1-9]\d{0,20})?")


@define
class Outline:
    """One unit's rows by their keys, with what stands above each.

    Attributes:
        texts: what is printed on each row.
        places: the descriptions of each content, heading and criterion.
        parents: the content and the headings above each of those, outermost first.
        owners: the criteria of each question and waiver; a question of the last page has none.
    """

    texts: dict[str, Sequence[str]]
    language: Language
    places: dict[str, list[Description]] = field(factory=dict)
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
        """Read the outline off the order of the rows."""
        self._find_parents()
        for key, parents in self.parents.items():
            if parents:
                content, *headings = map(self.title, parents)
                self.places[key] = place_descriptions(self.title(key), headings, content)
            else:
                self.places[key] = [(self.title(key), Kind.CONTENT)]
        if undone("answers-keep-their-heading"):
            self._describe_by_last_heading()
        self._find_owners()

    def _is_place(self, key: str) -> bool:
        return key.startswith(SAYS) and bool(self.texts[key][POINTS])

    def _find_parents(self) -> None:
        """Give each heading the rows that add up to its points, since a form shows no depth."""
        # A heading has no question under it, and no row for its points on the last page.
        headings = {
            key
            for key, below in pairwise(self.texts)
            if self._is_place(below) and f"{Kind.POINTS}:{key.removeprefix(SAYS)}" not in self.texts
        }
        content = None
        ends: dict[str, Fraction] = {}  # the running total at which each open heading is full
        total = Fraction(0)
        for key, texts in self.texts.items():
            if key.startswith(PAGE_START):
                content = None
                ends = {}
            elif self._is_place(key) and content is None:
                content = key
                self.parents[key] = []
            elif self._is_place(key) and content is not None:
                points = _printed_points(texts[POINTS])
                if points or key in headings:
                    ends = {heading: end for heading, end in ends.items() if end > total}
                self.parents[key] = [content, *ends]
                if key in headings:
                    ends[key] = total + points
                else:
                    total += points

    def _describe_by_last_heading(self) -> None:
        """Describe the rows as 0.11.0 did, which knew neither outer headings nor where one ends."""
        heading = ""
        for above, key in pairwise(self.texts):
            if above in self.places and key in self.places:
                heading = self.title(above)
            if self.parents.get(key):
                title = self.title(key)
                content = self.title(self.parents[key][0])
                self.places[key] = [(title, heading, content), (title, content), (title,)]

    def _find_owners(self) -> None:
        owners = defaultdict(list)
        criterion = None
        for key in self.texts:
            if key.startswith(PAGE_START):
                criterion = None
            elif key in self.places:
                criterion = key
            elif criterion:
                # A figure that is asked elsewhere has a remark under each further criterion.
                owners[key.removeprefix(f"{criterion}:")].append(criterion)
            elif kind_of_key(key) is Kind.WAIVER:
                line = key.partition(":")[2]
                owners[key].append(f"{SAYS}{line.partition('/')[0]}")
        for key in self.texts:
            if not key.startswith(SAYS) and self.subject(key) == key:
                self.owners[key] = [owner for owner in owners[key] if owner in self.places]

    @property
    def unit_name(self) -> str:
        """The name that stands above the rows; empty if it was deleted."""
        return next((self.title(key) for key in self.texts if key.startswith(PAGE_START)), "")

    def title(self, key: str) -> str:
        """Return what a row asks. Two penalties of one criterion may differ only in what they count."""
        texts = self.texts[key]
        if kind_of_key(key) is Kind.WAIVER:
            return f"{texts[TITLE]}: {texts[HOW_SCORED_COLUMN]}"
        return without_hints(texts[TITLE], self.language)

    def titles(self, key: str) -> list[str]:
        """Return the title of a row's first criterion, if it has one, and then its own."""
        return [self.title(one) for one in (*self.owners.get(key, ())[:1], key)]

    def place(self, key: str) -> str:
        """Return the key of a row's first criterion, or else its own."""
        return (self.owners.get(key) or [key])[0]

    def headings(self, key: str) -> list[str]:
        """Return the keys of the headings above a row, or above the row that it is about."""
        return self.parents.get(self.place(self.subject(key)), [])[1:]

    @cached_property
    def _title_counts(self) -> Counter[str]:
        return Counter(map(self.title, self.places))

    def label(self, key: str) -> str:
        """Return what a message calls a row. A repeated title comes after those above it."""
        *criterion, own = self.titles(key)
        if kind_of_key(key) is Kind.MEASURE:
            own = self.texts[key][TITLE]  # with its hints
        if criterion and criterion[0] not in own:
            own = f"{criterion[0]}: {own}"
        place = self.place(key)
        if self._title_counts[self.title(place)] > 1:
            return " / ".join([*map(self.title, self.parents.get(place, ())), own])
        return own

    def points(self, key: str) -> str:
        """Return the standard points of a row, or of its first criterion."""
        return self.texts[self.place(key)][POINTS]

    def subject(self, key: str) -> str:
        """Return the key of the row that a special row is about; any other row is about itself."""
        mark, colon, name = key.partition(":")
        if not colon or mark not in MARKS:
            return key
        if mark == Kind.INVALID:
            subject = name
        elif mark == Kind.WAIVER:
            subject = key.partition("@")[0]
        else:
            subject = f"{SAYS}{name.partition('@')[0]}"
        return subject if subject in self.texts else key

    def questions(self) -> dict[str, list[Description]]:
        """Return the descriptions of each question and waiver."""
        descriptions = {}
        for key, owners in self.owners.items():
            places = [place for owner in owners for place in self.places[owner]]
            descriptions[key] = [
                (kind_of_key(key), self.title(key), *one) for one in places or [()]
            ]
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
    pairs = pair(old.places, new.places) | pair(old.questions(), new.questions())
    return _with_special_rows(pairs, old)


def pair_reworded_rows(old: Outline, new: Outline, sure: Mapping[str, str]) -> dict[str, str]:
    """Return the rows without a *sure* partner that keep their id, and nearly their words."""
    taken = set(sure.values())
    pairs = {
        key: key
        for key in (*old.places, *old.owners)
        if key not in sure and key not in taken and key in new.texts and _is_reworded(key, old, new)
    }
    return _with_special_rows(pairs, old)


def _is_reworded(key: str, old: Outline, new: Outline) -> bool:
    before = old.titles(key)
    after = new.titles(key)
    if before == after:
        return False  # one of several rows that read alike
    if key in old.owners and _counted_in(old.title(key)) != _counted_in(new.title(key)):
        return False
    if key in old.owners and before[-1] == after[-1] and _says_enough(key, before):
        return True
    return len(before) == len(after) and all(map(_resembles, before, after))


def _says_enough(key: str, titles: Sequence[str]) -> bool:
    """Say whether a question is known without its criterion: it repeats that title, or an author chose its id."""
    return _resembles(titles[0], titles[-1]) or not _NUMBER.search(key.partition("@")[0])


def _counted_in(question: str) -> tuple[str, object]:
    return name_key(last_brackets(question)), title_scale(question)


def _resembles(title: str, other: str) -> bool:
    """Say whether a title only got or lost words at its end, or changed in a few letters."""
    shorter, longer = sorted((_bare(title), _bare(other)), key=len)
    if longer.startswith(f"{shorter} "):
        return True
    if _NUMBER.findall(shorter) != _NUMBER.findall(longer):
        return False
    return SequenceMatcher(None, shorter, longer, autojunk=False).ratio() >= LEAST_RESEMBLANCE


def _bare(title: str) -> str:
    return name_key(title.removesuffix(f"({last_brackets(title)})"))[:MAX_COMPARED_LETTERS]


def _with_special_rows(pairs: Mapping[str, str], old: Outline) -> dict[str, str]:
    """Add the stated points, exemptions and the like, each of which follows the row that it is about."""
    special = {}
    for key in old.texts:
        subject = old.subject(key)
        if subject == key or subject not in pairs:
            continue
        mark = key.partition(":")[0]
        name = pairs[subject].removeprefix(SAYS).removeprefix(f"{mark}:")
        period = None if mark == Kind.INVALID else key.partition("@")[2]
        special[key] = f"{mark}:{id_at_period(name, period or None)}"
    return {**pairs, **special}
