"""Finds who is who across years: which units of a linked bloc-year, the *source*, each unit of this year stands for.

*Here* is this year, and *there* is the source. Ids and titles may both change from year to year, so units are
*paired* by both. In `links.yaml`, a source's `match` can instead list a unit's *counterparts* there.
A unit's *formers* are those that were merged into it. An *idle* unit had nothing to assess.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence

from attrs import frozen

from covenant_rules.compiled.bloc import Registration
from covenant_rules.compiled.links import Extract
from covenant_rules.compiler.documents.problems import PathKey, Problems
from covenant_rules.files.links.structuring import ALL_UNITS, THIS_YEAR
from covenant_rules.model.links import Links, Source
from covenant_rules.text.language import Text, id_of
from covenant_rules.text.names import name_key
from covenant_rules.text.semantics import undone
from covenant_rules.text.unit_names import place_name, without_office

OTHER_ID = "W484"
OTHER_TITLE = "W485"
LEFT_OVER = "W486"
GOES_ON_TOO = "W490"

MAX_NAMED = 10

Titles = Mapping[str, Text]
TitleKey = Callable[[Text], str]


@frozen
class Pairing:
    """Which of the things here are which of those there.

    Attributes:
        pairs: by the id here, the id there.
        by_title: those of them whose ids differ.
        by_id: those of them whose titles differ.
        namesakes: those there that were left alone, although something here has their title.
    """

    here: Titles
    there: Titles
    pairs: Mapping[str, str]
    by_title: tuple[str, ...]
    by_id: tuple[str, ...]
    namesakes: tuple[str, ...]

    def report(
        self, source: str, path: PathKey, problems: Problems, only: Collection[str] | None = None
    ) -> None:
        """Warn of the pairs whose ids or titles differ; *only* limits them to the ids here that matter."""
        for code, names in ((OTHER_ID, self.by_title), (OTHER_TITLE, self.by_id)):
            pairs = [self._pair_text(name) for name in names if only is None or name in only]
            if pairs:
                problems.add(
                    code, path, key=True, source=source, pairs=abbreviated_list(pairs, "; ")
                )

    def _pair_text(self, name: str) -> str:
        other = self.pairs[name]
        return f"{name} ({self.here[name].vi}) ← {other} ({self.there[other].vi})"


def pair_by_id_and_title(
    here: Titles,
    there: Titles,
    *,
    found_elsewhere: Collection[str] = (),
    taken: Collection[str] = (),
) -> Pairing:
    """Pair things by id and title; the rest by a title that only one on each side has; the rest by id.

    Args:
        here: the titles of this year, by id.
        there: those of the source.
        found_elsewhere: ids here that another source has, so that a namesake in this one is somebody else.
        taken: ids there that are not paired by their title alone.

    >>> here = {"1": Text.same("Xã An Bình"), "2": Text.same("Xã Cẩm Sơn")}
    >>> pair_by_id_and_title(here, {"2": Text.same("Xã An Bình")}).pairs
    {'1': '2'}
    """
    pairs: dict[str, str] = {}
    by_title = []
    namesakes = set()
    # Whole titles are compared first, and then only the names of places, since a commune may have become a ward.
    for key in (_title_key, _place_key):
        free_here = {name: here[name] for name in here.keys() - pairs.keys()}
        free_there = {name: there[name] for name in there.keys() - pairs.values()}
        # First, those with the same id and the same title.
        pairs.update({name: name for name in ids_with_agreeing_titles(free_here, free_there, key)})

        # Second, those whose id has changed, but whose title only one on each side has.
        candidates_there = free_there.keys() - pairs.values() - set(taken)
        unique_there = _ids_by_unique_title(there, candidates_there, key)
        unique_here = _ids_by_unique_title(here, free_here.keys() - pairs.keys(), key)
        for id_here, id_there in _ids_with_same_title(unique_here, unique_there):
            # Its true counterpart is in another source, so this one only shares its title.
            if id_here in found_elsewhere and id_here not in there:
                namesakes.add(id_there)
                continue
            pairs[id_here] = id_there
            # Where one side has only a name, and no id of its own, the other id is worth no warning.
            has_two_ids = not (_is_untitled(id_here, here) or _is_untitled(id_there, there))
            if key is _place_key or has_two_ids:
                by_title.append(id_here)

    # Last, those that share only their id, and so were presumably renamed.
    by_id = sorted((here.keys() - pairs.keys()) & (there.keys() - pairs.values()))
    pairs.update({name: name for name in by_id})
    unpaired = namesakes - set(pairs.values())
    return Pairing(here, there, pairs, tuple(by_title), tuple(by_id), tuple(sorted(unpaired)))


def _title_key(title: Text) -> str:
    return name_key(without_office(title.vi))


def _place_key(title: Text) -> str:
    return name_key(place_name(title.vi))


def ids_with_agreeing_titles(here: Titles, there: Titles, key: TitleKey = _title_key) -> set[str]:
    """Return the ids that both sides have, unless their titles differ."""
    return {
        name
        for name in here.keys() & there.keys()
        if here[name].vi == there[name].vi
        or _is_untitled(name, here)
        or _is_untitled(name, there)
        or key(here[name]) == key(there[name])
    }


def abbreviated_list(names: Iterable[str], separator: str = ", ") -> str:
    """Return *names* as a list for a message, with "…" in place of all after the tenth."""
    shown = list(names)
    if len(shown) > MAX_NAMED:
        shown[MAX_NAMED:] = ["…"]
    return separator.join(shown)


def _ids_by_unique_title(titles: Titles, names: Iterable[str], key: TitleKey) -> dict[str, str]:
    """Return those of the ids *names* whose title none of the others has, by the *key* of that title."""
    by_title = defaultdict(list)
    for name in sorted(names):
        by_title[key(titles[name])].append(name)
    return {title: ids[0] for title, ids in by_title.items() if len(ids) == 1}


def _ids_with_same_title(
    ids_here: Mapping[str, str], ids_there: Mapping[str, str]
) -> Iterator[tuple[str, str]]:
    """Yield the id here and the id there for each title that both sides have; both are given by title."""
    for title, id_here in ids_here.items():
        # A record from before the fix `linked-by-title` is recomputed with pairs by id alone.
        if title in ids_there and not undone("linked-by-title"):
            yield id_here, ids_there[title]


def _is_untitled(name: str, titles: Titles) -> bool:
    """Say whether id and title are one, as where only the reports name a unit; then they cannot disagree."""
    return titles[name].vi == name


@frozen
class Succession:
    """Who is who in one source. Figures, groups, vetoes and earlier awards all follow it.

    Attributes:
        counterparts: by unit here, the units there whose results are its own.
        formers: by unit here and by its `merged_from`, the unit there that was merged into it.
        pairing: how the units that `match` does not name were found.
    """

    counterparts: Mapping[str, tuple[str, ...]]
    formers: Mapping[str, Mapping[str, str]]
    pairing: Pairing


def successions(
    registrations: Sequence[Registration], shape: Links, extracts: Mapping[str, Extract]
) -> dict[str, Succession]:
    """Return who is who in each source, by its name."""
    titles = {registration.unit: registration.title for registration in registrations}
    # A unit that one source has for certain is not paired with a namesake in another source of the same year.
    found_in_year = defaultdict[int | None, set[str]](set)
    for extract in extracts.values():
        found_in_year[extract.year] |= ids_with_agreeing_titles(titles, extract.units, _place_key)
    return {
        name: succession(
            registrations, shape.sources[name], extract.units, found_in_year[extract.year]
        )
        for name, extract in extracts.items()
    }


def succession(
    registrations: Sequence[Registration],
    source: Source,
    there: Titles,
    found_elsewhere: Collection[str] = (),
) -> Succession:
    """Return who is who in one source: as `match` says, and for the other units by id and title.

    If the source is this very year, only `match` counts, since no unit takes its own results.
    """
    is_this_year = source.path in THIS_YEAR
    here = {registration.unit: registration.title for registration in registrations}
    formers = _find_formers(registrations, {} if is_this_year else there)
    # Pair the units of which `match` says nothing. A unit that was merged into another is not paired by its title.
    unmatched_here = {
        unit: title for unit, title in here.items() if unit not in source.match and not is_this_year
    }
    matched_there = renamed_units(source) | ended_units(source, here)
    pairing = pair_by_id_and_title(
        unmatched_here,
        {unit: title for unit, title in there.items() if unit not in matched_there},
        found_elsewhere=found_elsewhere,
        taken=[former for ids_there in formers.values() for former in ids_there.values()],
    )

    counterparts: dict[str, tuple[str, ...]] = {
        unit: (unit_there,) for unit, unit_there in sorted(pairing.pairs.items())
    }
    # Add what `match` lists; `all` stands for every unit of the source.
    for unit, listed in source.match.items():
        if unit not in here:
            continue  # a unit of the source that has ended
        units_there = listed
        if listed == ALL_UNITS:
            units_there = tuple(other for other in there if not (is_this_year and other == unit))
        counterparts[unit] = tuple(sorted(units_there))
    return Succession(counterparts, formers, pairing)


def renamed_units(source: Source) -> set[str]:
    """Return the units of a source that one unit here stands for alone, so that their ids are free."""
    return {names[0] for names in source.match.values() if len(names) == 1}


def ended_units(source: Source, here: Collection[str]) -> set[str]:
    """Return the units of a source of which `match` says that they have no successor."""
    return {name for name, names in source.match.items() if not names and name not in here}


def _find_formers(
    registrations: Sequence[Registration], there: Titles
) -> dict[str, dict[str, str]]:
    """Return for each merged unit here which unit *there* each name in its `merged_from` is, if any."""
    titles = {
        former: registration.former_names.get(former, Text.same(former))
        for registration in registrations
        for former in registration.merged_from
    }
    if not titles:
        return {}
    pairs = dict(pair_by_id_and_title(titles, there).pairs)
    if not undone("linked-by-title"):  # `next-year` gives ids to units that only the reports named
        pairs = {id_of(name): name for name in there if _is_untitled(name, there)} | pairs
    return {
        registration.unit: {
            former: pairs[former] for former in registration.merged_from if former in pairs
        }
        for registration in registrations
        if registration.merged_from
    }


def report_succession(
    succession: Succession, source: str, extract: Extract, problems: Problems, *, is_earlier: bool
) -> None:
    """Warn of doubtful pairs, of units that both go on and were merged, and of units without a successor.

    *is_earlier* says that the source is of an earlier year.
    """
    path = ("sources", source)
    pairing = succession.pairing
    # A doubtful pair is worth a warning only if the unit there had something to assess.
    not_idle = {unit for unit, name in pairing.pairs.items() if name not in extract.idle}
    pairing.report(source, path, problems, only=not_idle)

    # A unit there should not both go on as one unit here and be merged into another.
    successors = {name: unit for unit, name in pairing.pairs.items()}
    with_successor = {name for names in succession.counterparts.values() for name in names}
    for unit, formers in succession.formers.items():
        with_successor.update(formers.values())
        for name in formers.values():
            if name in successors and is_earlier:  # its figures may count twice
                other = successors[name]
                problems.add(
                    GOES_ON_TOO, path, key=True, source=source, name=name, unit=unit, other=other
                )

    # Units there that nobody here stands for may have been renamed unnoticed.
    left_over = set(pairing.namesakes)
    # A source most of whose units are not here is another bloc, of which only a few units are wanted.
    is_same_bloc = 2 * len(with_successor) >= len(extract.units)
    if is_earlier and is_same_bloc:
        left_over |= pairing.there.keys() - with_successor - set(extract.idle)
    if left_over:
        units = abbreviated_list(f"{name} ({extract.units[name].vi})" for name in sorted(left_over))
        problems.add(LEFT_OVER, path, key=True, source=source, units=units)
