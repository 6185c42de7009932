"""The results in a province's summary: those of all units of its blocs, in the text or in the annex.

A *result* is one target or one sum, worded both as a sentence and as a row of a table.
A *seat* is a unit in one bloc, since a unit may sit in several.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules._common.language import say
from covenant_rules._common.stages import FINAL, HALF_YEAR, is_half_year, stage_name
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._load.office import Body
from covenant_rules._office.docx.tables import Row, table
from covenant_rules._office.docx.year import Year
from covenant_rules._office.narrative.joint_results import JointResult, KeyedBloc, joint_results
from covenant_rules._office.narrative.overview import Overview, joined_names
from covenant_rules._office.narrative.predecessors import predecessors_of
from covenant_rules._office.narrative.read_reports import lacking_figures
from covenant_rules._office.narrative.row_numbers import is_row_number
from covenant_rules._office.narrative.shared_figures import (
    Question,
    Questions,
    shared_questions,
    title_key,
)
from covenant_rules._office.narrative.typed_targets import measure_of

PER_PARAGRAPH = 5  # results under one label


@frozen(eq=False)
class Seat:
    """A *unit* in one *bloc*; *key* is the same in every bloc in which that unit sits."""

    bloc: Year
    unit: str
    key: str


def seats_of(blocs: Sequence[Year]) -> list[Seat]:
    """Return a seat for each unit of each bloc; the seats of one and the same unit share a key.

    Ids hold only within a bloc, and many blocs have a "Văn phòng" (office). So two seats are one unit only if
    they have the same name and report the same figures.
    """
    seats: list[Seat] = []
    by_name = defaultdict[str, list[Seat]](list)
    answers = _Answers(blocs)
    for bloc in blocs:
        for result in bloc.standings:
            seat = Seat(bloc, result.unit, key=str(len(seats)))
            namesakes = by_name[result.title.vi.casefold()]
            same_unit = next(
                (other for other in namesakes if _report_alike(seat, other, answers)), None
            )
            if same_unit is not None:
                seat = evolve(seat, key=same_unit.key)
            seats.append(seat)
            namesakes.append(seat)
    return seats


@frozen
class Results:
    """The results of a year or a movement: those that units have *in_common*, and rows for *single* bodies."""

    council: Year
    in_common: Sequence[JointResult]
    single: Sequence[Row]
    notes: Sequence[str]

    def values(self, max_words: float, caption: str = "") -> dict[str, object]:
        """Return the template's fields: `sums` for the text, and `more_results` and `single_results` for the annex.

        The text takes at most *max_words*. The common results that do not fit go to `more_results`.
        """
        council = self.council
        in_text = self._fitting(max_words)
        sums = list(_paragraphs(result for result in self.in_common if result in in_text))
        more = _under_blocs(
            (result, Row([result.full_title, result.cell]))
            for result in self.in_common
            if result not in in_text
        )
        if more or self.single:  # "The annex has the other results."
            sums.append(council.say("more_in_annex" if sums else "all_in_annex"))
        heads = [council.say("head_result"), upper_first(say("sentences.result", council.language))]
        values: dict[str, object] = {"sums": sums, "more_results": "", "single_results": ""}
        if more:
            values["more_results"] = table(
                heads, more, widths=[58, 0], alignments="ll", together=False, caption=caption
            )
        if self.single:
            heads = [council.say("unit"), *heads]
            values["single_results"] = table(
                heads,
                self.single,
                widths=[34, 48, 0],
                alignments="lll",
                together=False,
                caption=caption,
            )
        return values

    def _fitting(self, max_words: float) -> set[JointResult]:
        """Return the common results that fit the text, taking the most important first."""
        fitting = set()
        labels = Counter[str]()
        words = 0
        for result in sorted(self.in_common, key=_importance, reverse=True):
            words += len(result.sentence.split()) + 1  # and its dash
            if labels[result.label] % PER_PARAGRAPH == 0:  # it opens each paragraph
                words += len(result.label.split())
            labels[result.label] += 1
            if words <= max_words:
                fitting.add(result)
        return fitting


def _importance(result: JointResult) -> tuple[bool, int, bool, int]:
    """Return a key that is greatest for targets and for the rows that a province hands out, then for the most blocs.

    By blocs alone, many a "9/12 units reached the standard" would displace the revenue of two clusters.
    """
    is_handed_out = result.is_for_information and len(result.blocs) > 1
    is_main_result = result.has_target or is_handed_out
    return is_main_result, len(result.blocs), result.has_target, len(result.units)


def _paragraphs(results: Iterable[JointResult]) -> Iterator[str]:
    """Yield a paragraph for each result without a label, and then one for every few results of each label."""
    by_label = defaultdict[str, list[str]](list)
    for result in results:
        by_label[result.label].append(result.sentence)
    yield from by_label.pop("", [])  # further down, they would seem to fall under the label above
    for label, sentences in by_label.items():
        for start in range(0, len(sentences), PER_PARAGRAPH):
            yield f"{label}: {' '.join(sentences[start : start + PER_PARAGRAPH])}"


def _under_blocs(rows: Iterable[tuple[JointResult, Row]]) -> list[Row]:
    """Return the *rows* of results that are of all blocs, and then the others under headings that name their blocs."""
    by_blocs = defaultdict[str, list[Row]](list)
    for result, row in rows:
        by_blocs[result.bloc_names].append(row)
    ordered = by_blocs.pop("", [])
    for bloc_names, of_blocs in by_blocs.items():
        ordered += [Row([bloc_names], heading=True), *of_blocs]
    return ordered


def results_of(council: Year, seats: Sequence[Seat]) -> Results:
    """Return every result of the units in *seats*, with the notes on them. Civil servants' ratings are left out."""
    language = council.language
    seats = [seat for seat in seats if seat.bloc.body is not Body.STAFF]
    results = list(_joint_results(council, seats))
    # A target for which no unit has a figure yet is only named in a note.
    blank_titles = dict.fromkeys(f"“{result.title}”" for result in results if result.is_blank)
    results = [result for result in results if not result.is_blank]
    totals = [result.total for result in results if result.total is not None]
    # Where a mean stands in for a sum, the reader gets a note, and whoever prints the paper may get a warning.
    council.notices.note_means(totals)
    notes = [council.say("about_means")] if any(total.is_mean for total in totals) else []
    if blank_titles:
        notes.append(say("overview.without_figures", language, "; ".join(blank_titles)))
    blocs = dict.fromkeys(seat.bloc for seat in seats)
    notes += lacking_figures((bloc.standings for bloc in blocs), language)
    notes += _namesakes(council, seats)
    in_common = [result for result in results if len(result.units) > 1]
    return Results(council, in_common, _single_rows(results, seats), notes)


def _joint_results(council: Year, seats: Sequence[Seat]) -> Iterator[JointResult]:
    """Yield the results of *seats*. Half a year is not added to a whole one, nor one year to another."""
    by_time = defaultdict[str, list[Seat]](list)
    for seat in seats:
        stage = HALF_YEAR if is_half_year(seat.bloc.standings.stage) else FINAL
        time = f"{stage_name(stage).in_(council.language)} {seat.bloc.years}".strip()
        by_time[time].append(seat)
    for time, of_time in by_time.items():
        names = [bloc.bloc_name for bloc in dict.fromkeys(seat.bloc for seat in of_time)]
        for result in joint_results(_keyed_blocs(of_time)):
            bloc_names = joined_names([names[bloc] for bloc in result.blocs])
            if len(by_time) > 1:  # each says which time it is of, such as "half-year 2026"
                sentence = council.say("at_time", time, result.sentence)
                title = f"{result.title}, {time}"
                yield evolve(result, sentence=sentence, title=title, bloc_names=bloc_names)
            elif len(result.blocs) < len(names):
                yield evolve(result, bloc_names=bloc_names)
            else:
                yield result


def _single_rows(results: Sequence[JointResult], seats: Sequence[Seat]) -> list[Row]:
    """Return a row for each result that only one unit has, unit by unit in the order of *seats*."""
    names = {seat.key: seat.bloc.names[seat.unit] for seat in seats}
    by_unit: dict[str, list[tuple[JointResult, Row]]] = {key: [] for key in names}
    for result in results:
        if len(result.units) == 1:
            (key,) = result.units
            by_unit[key].append((result, Row([names[key], result.full_title, result.cell])))
    return _under_blocs(row for rows in by_unit.values() for row in rows)


def _keyed_blocs(seats: Sequence[Seat]) -> list[KeyedBloc]:
    """Return the overview of each bloc among *seats*, with the key of each of its units.

    Last year's units are sought in all blocs together, since a unit may have moved from one to another.
    """
    keys = defaultdict[Year, dict[str, str]](dict)
    for seat in seats:
        keys[seat.bloc][seat.unit] = seat.key
    # Blocs under one covenant share its `whole` year, so they are paired with last year only once.
    years = {bloc.whole or bloc: (bloc.standings, bloc.previous) for bloc in keys}
    predecessors = dict(zip(years, predecessors_of(list(years.values())), strict=True))
    blocs: list[KeyedBloc] = []
    for bloc, of_units in keys.items():
        own = predecessors[bloc.whole or bloc]
        overview = Overview(bloc.standings, bloc.language, bloc.previous, own, bloc.is_running)
        blocs.append((overview, of_units))
    return blocs


@frozen
class _Answers:
    """The figures of the units in *blocs*, which tell whether two of one name are the same."""

    blocs: Sequence[Year]

    @cached_property
    def _questions(self) -> Questions:
        return shared_questions([Overview(bloc.standings, bloc.language) for bloc in self.blocs])

    def _asked_of(self, seat: Seat) -> Mapping[frozenset[str], Question]:
        return self._questions.get((self.blocs.index(seat.bloc), seat.unit), {})

    def of(self, seat: Seat, *, beside: Seat) -> Mapping[object, Fraction]:
        """Return a unit's figures of each period, under keys by which they are compared with those *beside* it.

        A question that only one of the two is asked may just be reworded, so it goes by its id and its measure's title.
        """
        standings = seat.bloc.standings
        figures = evidence_of(standings.bloc, standings.stage).of(seat.unit).figures
        questions = self._asked_of(seat)
        asked_of_other = set(self._asked_of(beside).values())
        answers: dict[object, Fraction] = {}
        for name, value in figures.items():
            reported_id, _, period = name.partition("@")
            measure = measure_of(standings, seat.unit, reported_id)
            measure_id = reported_id if measure is None else measure.id
            if not is_row_number(measure_id, standings.covenant.nodes):
                answers[measure_id, period] = value
            question = questions.get(frozenset({measure_id}))
            if question in asked_of_other:
                answers[question, period] = value
            elif measure is not None:
                answers[measure_id, title_key(measure.title), period] = value
        return answers


def _report_alike(seat: Seat, other: Seat, answers: _Answers) -> bool:
    """Say whether two seats with the same name are one unit.

    Under one covenant, the id decides. Otherwise they must have figures in common, and agree in all of these.
    """
    if seat.bloc.standings.bloc is other.bloc.standings.bloc:
        return seat.unit == other.unit
    figures = answers.of(seat, beside=other)
    others = answers.of(other, beside=seat)
    shared = figures.keys() & others.keys()
    return bool(shared) and all(figures[key] == others[key] for key in shared)


def _namesakes(council: Year, seats: Sequence[Seat]) -> Iterator[str]:
    """Yield, for each name that stands under several covenants, whether it was counted as one unit or as several."""
    by_name = defaultdict[str, list[Seat]](list)
    for seat in seats:
        by_name[seat.bloc.names[seat.unit]].append(seat)
    for name, alike in by_name.items():
        if len({id(seat.bloc.standings.bloc) for seat in alike}) > 1:
            count = len({seat.key for seat in alike})
            yield council.say("counted_once" if count == 1 else "counted_apart", name, count)
