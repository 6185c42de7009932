"""Which figures of several blocs are one and the same, however their tables are numbered.

A *question* is what units are asked for: one measure, or several that belong together, as the part and the whole
of a rate do. Questions can be one only if their measures have the same titles and units. They then are one if:

1. they have the same ids, and these are names such as `jobs`, or stand in the very same table;
2. or they stand in criteria of the same title, under the same headings;
3. or they stand in criteria of the same title, and one table lacks the headings that the other has.

Steps 2 and 3 are then repeated without the unit of measure after a title, which other tables have in a column.
A question that could be either of two others joins neither, since a false sum is worse than two true ones.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import product

from attrs import define, evolve, field, frozen

from covenant_rules._common.language import Language, Text
from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion
from covenant_rules._engine.compiled.titles import bare_title, without_number_and_points
from covenant_rules._engine.formula.quantity import Measure, Unit
from covenant_rules._engine.formula.units_of_measure import last_brackets, stated_unit
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.account.outcomes import Outcome
from covenant_rules._office.narrative.overview import Overview, goals_of
from covenant_rules._office.narrative.row_numbers import is_row_number
from covenant_rules._office.narrative.typed_targets import measure_of

# The position of a bloc among those of the paper, and the id of a unit in it.
Seat = tuple[int, str]


def title_key(title: Text) -> str:
    """Return what all spellings of a title share."""
    return name_key(bare_title(title.vi))


def key_without_own_unit(title: str, measures: Iterable[Measure], language: Language = "vi") -> str:
    """Return the key of a criterion's *title* without final brackets that only repeat the unit of its *measures*.

    With the measure "Forest (ha)", "Planting (ha)" gets the key of "Planting", but "Planting (new)" does not.
    """
    key = name_key(title)
    remark = last_brackets(title)
    for measure in measures:
        is_percent = measure.quantity.unit is Unit.PERCENT
        unit = "%" if is_percent else last_brackets(measure.title.in_(language))
        if not unit and measure.quantity.unit is Unit.COUNT:
            # "Số sáng kiến" (number of initiatives) has its unit after the first word.
            unit = measure.title.in_(language).partition(" ")[2]
        if unit and name_key(stated_unit(remark)) == name_key(unit):  # "ĐVT: đồng" (unit: đồng)
            unit = remark
        for in_brackets in (f"({unit})", f"[{unit}]"):
            key = key.removesuffix(name_key(in_brackets)).rstrip()
    return key


def _row_key(title: Text) -> str:
    """Return the key of the title of a criterion or a heading, whatever number and points it states."""
    return name_key(without_number_and_points(title.vi))


@frozen
class Place:
    """Where a table asks a question. *content* is None where that says nothing, as the only one of a table does."""

    row: str
    criterion: Text
    content: Text | None
    headings: tuple[Text, ...]
    measures: Sequence[Measure] = field(default=(), eq=False)

    @property
    def above(self) -> tuple[Text, ...]:
        """The titles above the criterion, outermost first."""
        return self.headings if self.content is None else (self.content, *self.headings)

    @cached_property
    def criterion_key(self) -> str:
        """The key of the criterion's title, which is compared with that of every other bloc."""
        return _row_key(self.criterion)

    @cached_property
    def key_without_unit(self) -> str:
        """The key of the criterion's title, wherever the table states the unit of the question's *measures*."""
        return key_without_own_unit(without_number_and_points(self.criterion.vi), self.measures)

    @cached_property
    def keys_above(self) -> list[str]:
        """The keys of the titles above the criterion."""
        return _keys(self.above)


@define(eq=False)
class Question:
    """A question with its *places* in each bloc, and the *ids* of its measures for each unit that is asked it."""

    places: dict[int, list[Place]] = field(factory=dict)
    ids: dict[Seat, frozenset[str]] = field(factory=dict)

    @property
    def criteria(self) -> set[str]:
        """The keys of the titles of its criteria, without their units of measure."""
        return {place.key_without_unit for places in self.places.values() for place in places}

    @cached_property
    def above(self) -> tuple[Text, ...]:
        """The titles above it, if they agree in all tables that have any, once all its places are known."""
        headed = [place for places in self.places.values() for place in places if place.above]
        if headed and all(_have_same_headings(place, headed[0]) for place in headed):
            return headed[0].above
        return ()

    @cached_property
    def has_several_headings(self) -> bool:
        """Whether it stands under different headings within contents, once all its places are known."""
        places = (place for places in self.places.values() for place in places)
        return len({tuple(_keys(place.headings)) for place in places if place.headings}) > 1

    def add_place(self, bloc: int, place: Place) -> None:
        """Note that a bloc asks it in *place*."""
        places = self.places.setdefault(bloc, [])
        if place not in places:
            places.append(place)


Questions = Mapping[Seat, Mapping[frozenset[str], Question]]
_PlacesTest = Callable[[Place, Place], bool]


def shared_questions(blocs: Sequence[Overview]) -> Questions:
    """Return the questions of each unit by the ids of their measures. Units that share one get the same object."""
    by_seat = defaultdict[Seat, dict[frozenset[str], Question]](dict)
    for alike in _questions_worded_alike(blocs):
        questions = _joined_by_name(alike)
        # Equal titles come first, or a bloc's own "Funds (VND)" would put in doubt where another's "Funds" belongs.
        for titles_fit in (_have_same_title, _have_same_title_without_unit):
            for headings_fit in (_have_same_headings, _may_have_same_headings):
                questions = _joined_by_place(questions, titles_fit, headings_fit)
        for question in questions:
            for seat, ids in question.ids.items():
                by_seat[seat][ids] = question
    return by_seat


def measures_behind(standings: Standings, unit: str, outcomes: Iterable[Outcome]) -> list[Measure]:
    """Return the reported measures that a unit's *outcomes* are made of, each once."""
    names = dict.fromkeys(figure.name for outcome in outcomes for figure in outcome.figures)
    measures = (measure_of(standings, unit, name) for name in names)
    return [measure for measure in measures if measure is not None]


def _questions_worded_alike(blocs: Sequence[Overview]) -> list[list[Question]]:
    """Return the questions of each table, in lists of those whose measures have the same titles and units."""
    table_numbers: dict[Hashable, int] = {}
    by_words = defaultdict[Hashable, dict[Hashable, Question]](dict)
    for bloc, overview in enumerate(blocs):
        rows = _rows_of(overview.standings.covenant)
        table = table_numbers.setdefault(rows, len(table_numbers))
        for unit, place, measures in _asked_in(overview):
            words = frozenset(
                (title_key(measure.title), measure.quantity.unit) for measure in measures
            )
            ids = frozenset(measure.id for measure in measures)
            question = by_words[words].setdefault((table, ids), Question())
            question.ids[bloc, unit] = ids
            question.add_place(bloc, place)
    return [list(questions.values()) for questions in by_words.values()]


def _rows_of(covenant: Covenant) -> Hashable:
    """Return a key that two covenants share if they have the very same rows, with the same measures."""
    return tuple(
        (
            _place_of(covenant, content, criterion, criterion.title),
            frozenset(name for line in criterion.lines for name in line.measures),
        )
        for content in covenant.contents
        for criterion in content.criteria
    )


def _place_of(covenant: Covenant, content: Content, criterion: Criterion, title: Text) -> Place:
    # `import` wraps a row that stands under no heading in a content of the same title.
    is_wrapper = title_key(content.title) == title_key(criterion.title)
    is_heading = len(covenant.contents) > 1 and not is_wrapper
    headings = tuple(heading.title for heading in criterion.headings)
    return Place(criterion.id, title, content.title if is_heading else None, headings)


def _asked_in(overview: Overview) -> Iterator[tuple[str, Place, list[Measure]]]:
    """Yield each unit of a bloc with the place and the measures of each of its questions, answered or not."""
    standings = overview.standings
    for content in standings.covenant.contents:
        for criterion in content.criteria:
            for card in overview.scored_in(content, criterion):
                title = card.filled.nodes[criterion.id].title  # a unit names its own slots
                place = _place_of(standings.covenant, content, criterion, title)
                outcomes = overview.outcomes(card, criterion)
                for measures in _told_together(standings, card.unit, outcomes):
                    yield card.unit, evolve(place, measures=measures), measures


def _told_together(
    standings: Standings, unit: str, outcomes: Sequence[Outcome]
) -> Iterator[list[Measure]]:
    """Yield the measures that decide a criterion, each measure alone, and the part with the whole of each rate."""
    yield measures_behind(standings, unit, goals_of(outcomes) or outcomes)
    for measure in measures_behind(standings, unit, outcomes):
        yield [measure]
    for outcome in outcomes:
        if share := outcome.indicator.share:
            part, whole = (measure_of(standings, unit, symbol.name) for symbol in share)
            if part is not None and whole is not None:
                yield [part, whole]


def _joined_by_name(questions: Sequence[Question]) -> list[Question]:
    """Join the questions whose ids are the same names."""
    groups = defaultdict[Hashable, list[Question]](list)
    for question in questions:
        ids = next(iter(question.ids.values()))  # it is of one table, so all its units have these
        rows = {place.row for places in question.places.values() for place in places}
        is_numbered = any(is_row_number(name, rows) for name in ids)
        groups[question if is_numbered else ids].append(question)
    return [_joined(group) for group in groups.values()]


def _joined_by_place(
    questions: Sequence[Question], titles_fit: _PlacesTest, headings_fit: _PlacesTest
) -> list[Question]:
    """Join the questions that fit each other, and also fit just the same further ones.

    A row "People" without a heading fits both "People" under "Blood donors" and under "Militia".
    Those two do not fit each other, so all three stay apart.
    """
    by_criterion = defaultdict[str, list[Question]](list)
    for question in questions:
        for title in question.criteria:
            by_criterion[title].append(question)
    groups = defaultdict[frozenset[Question], list[Question]](list)
    for question in questions:
        candidates = {other for title in question.criteria for other in by_criterion[title]}
        fitting = {other for other in candidates if _fit(question, other, titles_fit, headings_fit)}
        groups[frozenset({question, *fitting})].append(question)
    return [_joined(group) for group in groups.values()]


def _fit(
    first: Question, second: Question, titles_fit: _PlacesTest, headings_fit: _PlacesTest
) -> bool:
    """Say whether every bloc of the one question has a place in common with every bloc of the other."""
    if not first.ids.keys().isdisjoint(second.ids):
        return False  # a unit answers both, so they are two

    def are_alike(place: Place, other: Place) -> bool:
        return titles_fit(place, other) and headings_fit(place, other)

    return all(
        any(are_alike(place, other) for place, other in product(places, others))
        for places, others in product(first.places.values(), second.places.values())
    )


def _have_same_title(place: Place, other: Place) -> bool:
    return place.criterion_key == other.criterion_key


def _have_same_title_without_unit(place: Place, other: Place) -> bool:
    return place.key_without_unit == other.key_without_unit


def _have_same_headings(place: Place, other: Place) -> bool:
    return place.keys_above == other.keys_above


def _may_have_same_headings(place: Place, other: Place) -> bool:
    """Say whether the headings agree as far as both tables have any."""
    if not place.above or not other.above or _have_same_headings(place, other):
        return True
    lacks_content = place.content is None or other.content is None
    return lacks_content and _keys(place.headings) == _keys(other.headings)


def _keys(titles: Iterable[Text]) -> list[str]:
    return [_row_key(title) for title in titles]


def _joined(questions: Iterable[Question]) -> Question:
    joined = Question()
    for question in questions:
        joined.ids |= question.ids
        for bloc, places in question.places.items():
            for place in places:
                joined.add_place(bloc, place)
    return joined
