"""Who is who across years: which units of a source each unit of this year stands for."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence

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
        """Name the pairs on which id and title disagree; *only* limits them to ids that matter."""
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
    for key in (_title_key, _place_key):  # a commune may have become a ward
        free_here = {name: here[name] for name in here.keys() - pairs.keys()}
        free_there = {name: there[name] for name in there.keys() - pairs.values()}
        pairs.update({name: name for name in ids_with_agreeing_titles(free_here, free_there, key)})
        others = _with_unique_title(there, free_there.keys() - pairs.values() - set(taken), key)
        for title, name in _with_unique_title(here, free_here.keys() - pairs.keys(), key).items():
            if title not in others or undone("linked-by-title"):
                continue
            other = others[title]
            if name in found_elsewhere and name not in there:
                namesakes.add(other)
                continue
            pairs[name] = other
            if key is _place_key or not (_is_untitled(name, here) or _is_untitled(other, there)):
                by_title.append(name)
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
    """Return the first of *names*, as a message lists them."""
    shown = list(names)
    if len(shown) > MAX_NAMED:
        shown[MAX_NAMED:] = ["…"]
    return separator.join(shown)


def _with_unique_title(titles: Titles, names: Iterable[str], key: TitleKey) -> dict[str, str]:
    """Return those of *names* whose title none of the others has, by its *key*."""
    by_title = defaultdict(list)
    for name in sorted(names):
        by_title[key(titles[name])].append(name)
    return {title: ids[0] for title, ids in by_title.items() if len(ids) == 1}


def _is_untitled(name: str, titles: Titles) -> bool:
    """Say whether id and title are one, as where only the reports name a unit; then they cannot disagree."""
    return titles[name].vi == name


@frozen
class Succession:
    """The table of one source, from which figures, groups, vetoes and history are all taken.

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
    """Return the table of each source."""
    titles = {registration.unit: registration.title for registration in registrations}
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
    """Return who is who in one source; `match` decides first."""
    is_own = source.path in THIS_YEAR
    here = {registration.unit: registration.title for registration in registrations}
    formers = _find_formers(registrations, {} if is_own else there)
    spoken_for = renamed_units(source) | ended_units(source, here)
    pairing = pair_by_id_and_title(
        {unit: title for unit, title in here.items() if unit not in source.match and not is_own},
        {name: title for name, title in there.items() if name not in spoken_for},
        found_elsewhere=found_elsewhere,
        taken=[name for names in formers.values() for name in names.values()],
    )
    counterparts: dict[str, tuple[str, ...]] = {
        unit: (name,) for unit, name in sorted(pairing.pairs.items())
    }
    for unit, names in source.match.items():
        if unit not in here:
            continue
        if names == ALL_UNITS:
            names = tuple(name for name in there if not (is_own and name == unit))  # noqa: PLW2901
        counterparts[unit] = tuple(sorted(names))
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
    table: Succession, source: str, extract: Extract, problems: Problems, *, is_earlier: bool
) -> None:
    """Name whatever contradicts *table*, or is left over in it."""
    path = ("sources", source)
    pairing = table.pairing
    taking_part = [unit for unit, name in pairing.pairs.items() if name not in extract.idle]
    pairing.report(source, path, problems, only=set(taking_part))

    successors = {name: unit for unit, name in pairing.pairs.items()}
    succeeded = {name for names in table.counterparts.values() for name in names}
    for unit, formers in table.formers.items():
        succeeded.update(formers.values())
        for name in formers.values():
            if name in successors and is_earlier:
                other = successors[name]
                problems.add(
                    GOES_ON_TOO, path, key=True, source=source, name=name, unit=unit, other=other
                )

    left_over = set(pairing.namesakes)
    # A source most of whose units are not here is another bloc, of which only a few units are wanted.
    if is_earlier and 2 * len(succeeded) >= len(extract.units):
        left_over |= pairing.there.keys() - succeeded - set(extract.idle)
    if left_over:
        units = abbreviated_list(f"{name} ({extract.units[name].vi})" for name in sorted(left_over))
        problems.add(LEFT_OVER, path, key=True, source=source, units=units)
