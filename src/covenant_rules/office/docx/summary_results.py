"""The results of a province: those of all units of its blocs, in the text or in the annex."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules.compiled.titles import upper_first
from covenant_rules.files.office import Body
from covenant_rules.office.docx.tables import Row, table
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.half_year import unreported
from covenant_rules.output.wording.joint_results import JointResult, KeyedBloc, joint_results
from covenant_rules.output.wording.overview import Overview
from covenant_rules.output.wording.predecessors import predecessors_of
from covenant_rules.output.wording.read_reports import lacking_figures
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.text.language import Language, Text, say
from covenant_rules.text.stages import FINAL, HALF_YEAR, is_half_year, stage_name


@frozen(eq=False)
class Seat:
    """A *unit* in one *bloc*; *key* is the same in every bloc in which that unit sits."""

    bloc: Year
    unit: str
    key: str


def seats_of(blocs: Sequence[Year]) -> list[Seat]:
    """Return the units of all blocs.

    Ids hold only within a bloc, and many blocs have a "Văn phòng". So two are one unit only if they have the same
    name and report the same figures.
    """
    seats: list[Seat] = []
    namesakes = defaultdict[str, list[Seat]](list)
    for bloc in blocs:
        for result in bloc.standings:
            seat = Seat(bloc, result.unit, key=str(len(seats)))
            others = namesakes[result.title.vi.casefold()]
            twin = next((other for other in others if _report_alike(seat, other)), seat)
            seats.append(evolve(seat, key=twin.key))
            others.append(seats[-1])
    return seats


@frozen
class Results:
    """The results of a year or a movement: those that units have *in_common*, and rows for *single* bodies."""

    council: Year
    in_common: Sequence[JointResult]
    single: Sequence[Row]
    notes: Sequence[str]

    def values(self, max_words: float, caption: str = "") -> dict[str, object]:
        """Return `sums` of at most *max_words*, and the tables `more_results` and `single_results`."""
        council = self.council
        in_text = set()
        words = 0
        for result in sorted(self.in_common, key=lambda one: (not one.has_target, -len(one.units))):
            words += len(result.sentence.split()) + 1  # and its dash
            if words <= max_words:
                in_text.add(result)
        sums = [result.sentence for result in self.in_common if result in in_text]
        more = [Row([one.title, one.cell]) for one in self.in_common if one not in in_text]
        if more or self.single:
            sums.append(council.say("more_in_annex" if sums else "all_in_annex"))
        heads = [council.say("head_result"), upper_first(say("sentences.result", council.language))]
        values: dict[str, object] = {"sums": sums, "more_results": "", "single_results": ""}
        if more:
            values["more_results"] = table(
                heads, more, [58, 0], "ll", together=False, caption=caption
            )
        if self.single:
            heads = [council.say("unit"), *heads]
            values["single_results"] = table(
                heads, self.single, [34, 48, 0], "lll", together=False, caption=caption
            )
        return values


def results_of(council: Year, seats: Sequence[Seat]) -> Results:
    """Return every result of the units in *seats*."""
    language = council.language
    seats = [seat for seat in seats if seat.bloc.body is not Body.STAFF]
    # Half a year is not added to a whole one.
    times = defaultdict[str, list[Seat]](list)
    for seat in seats:
        stage = HALF_YEAR if is_half_year(seat.bloc.standings.stage) else FINAL
        times[f"{stage_name(stage).in_(language)} {seat.bloc.years}".strip()].append(seat)
    results = []
    for time, of_time in times.items():
        for result in joint_results(_keyed_blocs(of_time)):
            if len(times) == 1:
                results.append(result)
            else:
                sentence = council.say("at_time", time, result.sentence)
                results.append(evolve(result, sentence=sentence, title=f"{result.title}, {time}"))
    names = {seat.key: seat.bloc.names[seat.unit] for seat in seats}
    blank = dict.fromkeys(f"“{result.title}”" for result in results if result.is_blank)
    results = [result for result in results if not result.is_blank]
    single: dict[str, list[Row]] = {key: [] for key in names}
    for result in results:
        if len(result.units) == 1:
            (key,) = result.units
            single[key].append(Row([names[key], result.title, result.cell]))
    totals = [result.total for result in results if result.total is not None]
    council.notices.note_means(totals)
    notes = [council.say("about_means")] if any(total.is_mean for total in totals) else []
    if blank:
        notes.append(say("overview.without_figures", language, "; ".join(blank)))
    notes += _gaps(seats, language)
    notes += _namesakes(council, seats)
    in_common = [result for result in results if len(result.units) > 1]
    return Results(council, in_common, [row for rows in single.values() for row in rows], notes)


def _gaps(seats: Sequence[Seat], language: Language) -> Iterator[str]:
    """Yield who lacks figures. In a review of progress most do, so it names only those that sent nothing."""
    ranked = (seat.bloc.standings[seat.unit] for seat in seats if not seat.bloc.is_review)
    yield from lacking_figures(ranked, language)
    reviews = dict.fromkeys(seat.bloc for seat in seats if seat.bloc.is_review)
    silent = [name for bloc in reviews for name in unreported(bloc.standings)]
    if silent:
        yield say("overview.unreported", language, Text.joined("; ", silent))


def _keyed_blocs(seats: Sequence[Seat]) -> list[KeyedBloc]:
    keys = defaultdict[Year, dict[str, str]](dict)
    for seat in seats:
        keys[seat.bloc][seat.unit] = seat.key
    # The blocs of one covenant have one year before between them.
    years = {bloc.whole or bloc: (bloc.standings, bloc.previous) for bloc in keys}
    predecessors = dict(zip(years, predecessors_of(list(years.values())), strict=True))
    blocs: list[KeyedBloc] = []
    for bloc, of_units in keys.items():
        own = predecessors[bloc.whole or bloc]
        overview = Overview(bloc.standings, bloc.language, bloc.previous, own, bloc.is_running)
        blocs.append((overview, of_units))
    return blocs


def _figures(seat: Seat) -> Mapping[str, Fraction]:
    standings = seat.bloc.standings
    return evidence_of(standings.bloc, standings.stage).of(seat.unit).figures


def _report_alike(seat: Seat, other: Seat) -> bool:
    if seat.bloc.standings.bloc is other.bloc.standings.bloc:
        return seat.unit == other.unit
    figures = _figures(seat)
    others = _figures(other)
    shared = figures.keys() & others.keys()
    return bool(shared) and all(figures[name] == others[name] for name in shared)


def _namesakes(council: Year, seats: Sequence[Seat]) -> Iterator[str]:
    """Yield how each name that stands in several blocs was counted."""
    by_name = defaultdict[str, list[Seat]](list)
    for seat in seats:
        by_name[seat.bloc.names[seat.unit]].append(seat)
    for name, alike in by_name.items():
        if len({id(seat.bloc.standings.bloc) for seat in alike}) > 1:
            count = len({seat.key for seat in alike})
            yield council.say("counted_once" if count == 1 else "counted_apart", name, count)
