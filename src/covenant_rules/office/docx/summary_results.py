"""The results of a province: the sums of its blocs, taken over the units of them all."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules.compiled.titles import upper_first
from covenant_rules.files.office import Body
from covenant_rules.office.docx.tables import Row, table
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.bloc_sums import Addend, add_up
from covenant_rules.output.wording.overview import Overview
from covenant_rules.output.wording.read_reports import lacking_figures
from covenant_rules.output.wording.sum_words import SumWords
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.text.language import say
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


def result_values(council: Year, seats: Sequence[Seat]) -> dict[str, object]:
    """Return the `sums` as sentences, a table of the `single_results`, and the `sum_notes`."""
    language = council.language
    seats = [seat for seat in seats if seat.bloc.body is not Body.STAFF]
    names = {seat.key: seat.bloc.names[seat.unit] for seat in seats}
    times = _addends_by_time(seats)
    sums = []
    rows = []
    for (year, stage), addends in times.items():
        for total in add_up(addends):
            words = SumWords(total, language, is_mid_year=stage == HALF_YEAR)
            title = upper_first(words.title)
            if len(times) > 1:
                title = f"{title}, {stage_name(stage).in_(language)} {year}".strip()
            if len(total.addends) > 1:
                sums.append(council.say("province_sum", title, len(total.addends), words.result))
            else:
                rows.append(Row([names[total.addends[0].unit], title, words.result]))
    results = [seat.bloc.standings[seat.unit] for seat in seats]
    keys = ("minutes.unit", "papers.head_target", "sentences.result")
    heads = [upper_first(say(key, language)) for key in keys]
    return {
        "sums": sums,
        "single_results": table(heads, rows, [38, 58, 0], "lll") if rows else "",
        "sum_notes": [*lacking_figures(results, language), *_namesakes(council, seats)],
    }


def _addends_by_time(seats: Sequence[Seat]) -> dict[tuple[str, str], list[Addend]]:
    """Return the addends by year and months, since half a year is not added to a whole one."""
    keys = {(seat.bloc, seat.unit): seat.key for seat in seats}
    times = defaultdict[tuple[str, str], list[Addend]](list)
    for bloc in dict.fromkeys(seat.bloc for seat in seats):
        overview = Overview(bloc.standings, bloc.language, bloc.previous)
        stage = HALF_YEAR if is_half_year(bloc.standings.stage) else FINAL
        for addend in overview.addends(bloc.standings.covenant.criteria):
            times[bloc.years, stage].append(evolve(addend, unit=keys[bloc, addend.unit]))
    return times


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
