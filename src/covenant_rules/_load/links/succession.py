"""Finds who is who across years: the counterparts of each unit in a source.

Ids and titles may both change from year to year, so units are paired by both, unless `match` lists them.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence

from attrs import frozen

from covenant_rules._common.language import Text, id_of
from covenant_rules._common.names import name_key
from covenant_rules._common.semantics import undone
from covenant_rules._common.unit_names import place_name, without_office
from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._engine.compiled.bloc import Registration, merges_after
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.links import Extract
from covenant_rules._engine.model.links import Links, Source
from covenant_rules._load.links.dated_match import undated
from covenant_rules._load.links.structuring import ALL_UNITS, THIS_YEAR

OTHER_ID = "W484"
OTHER_TITLE = "W485"
LEFT_OVER = "W486"

MERGER_IN_ITS_PERIODS = "link-merges-from-its-period"

MAX_NAMED = 10

Titles = Mapping[str, Text]
TitleKey = Callable[[Text], str]


@frozen
class Pairing:
    """Which of the things here are which of those there.

    Attributes:
        pairs: by the id here, the id there.
        with_other_id: those of them whose ids differ, where that is worth a warning.
        with_other_title: those of them whose titles differ.
        namesakes: those there that were left alone, although something here has their title.
    """

    here: Titles
    there: Titles
    pairs: Mapping[str, str]
    with_other_id: tuple[str, ...]
    with_other_title: tuple[str, ...]
    namesakes: tuple[str, ...]

    def report(
        self, source: str, path: PathKey, problems: Problems, only: Collection[str] | None = None
    ) -> None:
        """Warn of the pairs whose ids or titles differ; *only* limits them to the ids here that matter."""
        for code, names in ((OTHER_ID, self.with_other_id), (OTHER_TITLE, self.with_other_title)):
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

    Beside the pairs, the result lists what is doubtful about them, so that the caller can warn of it.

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
    with_other_id = []
    namesakes = set()
    # Whole titles are compared first, and then only the names of places, since a commune may have become a ward.
    for key in (_title_key, _place_key):
        # First, those with the same id and the same title.
        unchanged = ids_with_agreeing_titles(
            _without(here, pairs), _without(there, pairs.values()), key
        )
        pairs.update({name: name for name in unchanged})

        # Second, those whose id has changed, but whose title only one on each side has.
        free_here = _without(here, pairs)
        free_there = _without(there, [*pairs.values(), *taken])
        for id_here, id_there in _pairs_by_unique_title(free_here, free_there, key):
            is_only_in_other_source = id_here in found_elsewhere and id_here not in there
            if is_only_in_other_source:  # so the one there just has the same title
                namesakes.add(id_there)
                continue
            pairs[id_here] = id_there
            # No warning is needed if the whole titles agree, and one side has only that name and no id of its own.
            has_same_whole_title = key is _title_key
            lacks_an_id = _is_untitled(id_here, here) or _is_untitled(id_there, there)
            if not (has_same_whole_title and lacks_an_id):
                with_other_id.append(id_here)

    # Last, those that share only their id, and so were presumably renamed.
    with_other_title = sorted((here.keys() - pairs.keys()) & (there.keys() - pairs.values()))
    pairs.update({name: name for name in with_other_title})
    unpaired_namesakes = tuple(sorted(namesakes.difference(pairs.values())))
    return Pairing(
        here, there, pairs, tuple(with_other_id), tuple(with_other_title), unpaired_namesakes
    )


def _without(titles: Titles, ids: Iterable[str]) -> Titles:
    return {name: titles[name] for name in titles.keys() - ids}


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


def _ids_by_unique_title(titles: Titles, key: TitleKey) -> dict[str, str]:
    """Return the ids whose title none of the others has, by the *key* of that title."""
    by_title = defaultdict(list)
    for name in sorted(titles):
        by_title[key(titles[name])].append(name)
    return {title: ids[0] for title, ids in by_title.items() if len(ids) == 1}


def _pairs_by_unique_title(here: Titles, there: Titles, key: TitleKey) -> Iterator[tuple[str, str]]:
    """Yield the id here and the id there for each title that each side has exactly once."""
    ids_there = _ids_by_unique_title(there, key)
    for title, id_here in _ids_by_unique_title(here, key).items():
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
        absorbed: by merged unit here, and then by each name in its `merged_from`, that unit's id there.
        pairing: how the units that `match` does not name were found.
    """

    counterparts: Mapping[str, tuple[str, ...]]
    absorbed: Mapping[str, Mapping[str, str]]
    pairing: Pairing

    def absorbed_by(self, unit: str) -> Collection[str]:
        """Return the ids there of the units that were merged into *unit*."""
        return self.absorbed.get(unit, {}).values()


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
    The units *found_elsewhere*, in another source, are not paired with a namesake in this one.
    """
    here = {registration.unit: registration.title for registration in registrations}
    source = undated(source, here, there)
    is_this_year = source.path in THIS_YEAR
    # By merged unit here, and by each name in its `merged_from`, that unit's id there.
    listed = _listed_formers(registrations, here)
    absorbed = _find_absorbed(registrations, listed, source, {} if is_this_year else there)
    absorbed_ids = [
        id_there
        for ids_by_name in absorbed.values()
        for former, id_there in ids_by_name.items()
        # A former unit that is still listed, under a new id, needs its title to find its own earlier self.
        if former not in listed or former == id_there
    ]
    # Pair the units of which `match` says nothing. A unit that was merged into another is not paired by its title.
    unmatched_here = {
        unit: title for unit, title in here.items() if unit not in source.match and not is_this_year
    }
    named_in_match = renamed_units(source) | ended_units(source, here)
    unmatched_there = {unit: title for unit, title in there.items() if unit not in named_in_match}
    pairing = pair_by_id_and_title(
        unmatched_here, unmatched_there, found_elsewhere=found_elsewhere, taken=absorbed_ids
    )
    paired = {unit: (unit_there,) for unit, unit_there in sorted(pairing.pairs.items())}
    return Succession({**paired, **_listed_counterparts(source, here, there)}, absorbed, pairing)


def _listed_counterparts(source: Source, here: Titles, there: Titles) -> dict[str, tuple[str, ...]]:
    """Return for each unit here that `match` names the units there that it lists."""
    is_this_year = source.path in THIS_YEAR
    counterparts = {}
    for unit, listed in source.match.items():
        if unit not in here:
            continue  # a unit of the source that has ended, as in `old: []`
        units_there = listed
        # `all` stands for every unit of the source; within this year, for all the others.
        if listed == ALL_UNITS:
            units_there = tuple(other for other in there if not (is_this_year and other == unit))
        counterparts[unit] = tuple(sorted(units_there))
    return counterparts


def renamed_units(source: Source) -> set[str]:
    """Return the source's units that `match` pairs one to one: `old` for `{new: [old]}`, but no merged ones."""
    return {names[0] for names in source.match.values() if len(names) == 1}


def ended_units(source: Source, here: Collection[str]) -> set[str]:
    """Return the units of a source of which `match` says that they have no successor."""
    return {name for name, names in source.match.items() if not names and name not in here}


def merged_earlier(former: Registration, successor: Registration, covenant: Covenant) -> bool:
    """Say whether *former* had itself taken in others before the period in which it went into *successor*."""
    own_merger = former.merged_in or covenant.period_ids[0]
    return bool(former.merged_from) and merges_after(own_merger, successor, covenant)


def _listed_formers(registrations: Sequence[Registration], here: Titles) -> Titles:
    """Return the titles of the former units that stay registered, since their merger names a period."""
    if undone(MERGER_IN_ITS_PERIODS):
        return {}
    return {
        former: here[former]
        for registration in registrations
        if registration.merged_in is not None
        for former in registration.merged_from
        if former in here
    }


def _find_absorbed(
    registrations: Sequence[Registration], listed: Titles, source: Source, there: Titles
) -> dict[str, dict[str, str]]:
    """Return by merged unit the ids that the units in its `merged_from` have *there*, as far as they are found.

    For `merged_from: [an-binh]` it may be `{"tan-phu": {"an-binh": "7"}}`.
    The *listed* ones are found like any unit here: as the *source*'s `match` says, or by their id and title.
    """
    titles = {
        former: registration.former_names.get(former, Text.same(former))
        for registration in registrations
        for former in registration.merged_from
    }
    if not titles:
        return {}
    pairs = dict(pair_by_id_and_title({**titles, **listed}, there).pairs)
    for former in listed:
        matched = source.match.get(former, ())
        if len(matched) == 1 and matched[0] in there:
            pairs[former] = matched[0]
    if not undone("linked-by-title"):
        # A unit that only the reports named has its name as its id there, such as `Xã An Bình`. The command
        # `next-year` has since made the id `xa-an-binh` of it, which `merged_from` may use.
        names_by_new_id = {id_of(name): name for name in there if _is_untitled(name, there)}
        pairs = names_by_new_id | pairs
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
    """Warn of doubtful pairs, and of units without a successor.

    *is_earlier* says that the source is of an earlier year.
    """
    path = ("sources", source)
    pairing = succession.pairing
    # A doubtful pair is worth a warning only if the unit there had something to assess.
    not_idle = {here for here, there in pairing.pairs.items() if there not in extract.idle}
    pairing.report(source, path, problems, only=not_idle)

    # Units with the title of one here that were not paired with it are always named.
    left_over = set(pairing.namesakes)
    if is_earlier:
        left_over |= _without_successor(succession, extract)
    if left_over:
        units = abbreviated_list(f"{name} ({extract.units[name].vi})" for name in sorted(left_over))
        problems.add(LEFT_OVER, path, key=True, source=source, units=units)


def _without_successor(succession: Succession, extract: Extract) -> set[str]:
    """Return the assessed units there that nobody here stands for, and that may have been renamed unnoticed."""
    with_successor = {there for units in succession.counterparts.values() for there in units}
    for merged_unit in succession.absorbed:
        with_successor.update(succession.absorbed_by(merged_unit))
    # A source most of whose units are not here is another bloc, of which only a few units are wanted.
    if 2 * len(with_successor) < len(extract.units):
        return set()
    # The pairing never saw the units that `match` calls renamed or ended.
    return succession.pairing.there.keys() - with_successor - set(extract.idle)
