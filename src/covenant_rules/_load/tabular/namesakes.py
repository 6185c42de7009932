"""Keep two people of one name apart, by their codes; `identity.py` finds the columns."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain
from typing import NamedTuple

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.names import clean_name, name_key
from covenant_rules._common.semantics import undone
from covenant_rules._common.stages import stage_key
from covenant_rules._load.tabular.cells import TASK, Cell, PlainRows, expand_bundles
from covenant_rules._load.tabular.grid import Grid, cell_text
from covenant_rules._load.tabular.identity import identity_key, name_with_code
from covenant_rules._load.tabular.vocabulary import Vocabulary

ONE_OR_TWO_PEOPLE = "E528"


class _Person(NamedTuple):
    """What a row says of whom it is about; empty where it does not."""

    name: str
    code: str
    office: str
    bloc: str


def with_namesakes_apart(
    cells: Iterable[Cell], vocabulary: Vocabulary, problems: list[Diagnostic]
) -> Iterator[Cell]:
    """Yield *cells*, with the code behind each name that has several. Refuse a name that may be two people's.

    The namesake may stand in a later file, so cells are held back from the first table with codes or offices on.
    """
    remaining = iter(cells)
    earlier: dict[str, Cell] = {}  # a cell of each unit
    for cell in remaining:
        origin = cell.origin
        if (origin.code_column or origin.office_column) and not undone("people-are-told-apart"):
            held = [cell, *remaining]
            yield from _told_apart(held, list(earlier.values()), vocabulary, problems)
            return
        if cell.unit not in earlier:
            earlier[cell.unit] = cell
        yield cell


def _told_apart(
    cells: Sequence[Cell],
    earlier: Sequence[Cell],
    vocabulary: Vocabulary,
    problems: list[Diagnostic],
) -> Iterator[Cell]:
    cells_of: dict[_Person, list[Cell]] = defaultdict(list)
    people = list(map(_person, cells))
    for person, cell in zip([*map(_person, earlier), *people], [*earlier, *cells], strict=True):
        if person.name and not isinstance(cell.value, PlainRows):
            cells_of[person].append(cell)
    by_name: dict[str, list[_Person]] = defaultdict(list)
    for person in cells_of:
        by_name[vocabulary.unit(person.name) or name_key(person.name)].append(person)

    new_names: dict[_Person, str] = {}
    for of_name in by_name.values():
        if len(of_name) == 1 and not vocabulary.unit_titles:
            continue
        names = _names_with_codes({each: cells_of[each] for each in of_name}, vocabulary)
        new_names |= names
        if names or _has_moved(of_name, cells_of, vocabulary):
            continue
        if pair := _differing_pair(of_name):
            first, second = pair
            problems.append(
                diagnostic(
                    ONE_OR_TWO_PEOPLE,
                    cells_of[second][0].unit_span,
                    related=tuple(
                        cells_of[each][0].unit_span for each in of_name if each != second
                    ),
                    unit=second.name,
                    first=first.code or first.office,
                    second=second.code or second.office,
                )
            )
    for person, cell in zip(people, cells, strict=True):
        yield cell._replace(unit=new_names[person]) if person in new_names else cell


def _has_moved(
    people: Sequence[_Person], cells_of: Mapping[_Person, Sequence[Cell]], vocabulary: Vocabulary
) -> bool:
    """Say whether some *people* of one name are the one registered person, who changed office.

    They are if no row has a code, and no two offices report at one stage for the same period.
    """
    if not vocabulary.unit(people[0].name) or any(identity_key(each.code) for each in people):
        return False
    office_at: dict[tuple[str, str], str] = {}
    for person in people:
        if office := identity_key(person.office):
            for cell in expand_bundles(cells_of[person]):
                stage_and_period = (stage_key(cell.stage), cell.measure.partition("@")[2])
                is_filled = cell.origin.lists_tasks or cell_text(cell.value)
                if is_filled and office_at.setdefault(stage_and_period, office) != office:
                    return False
    return True


def _person(cell: Cell) -> _Person:
    origin = cell.origin
    grid = origin.grid
    if not isinstance(grid, Grid):  # a program's mapping has no such columns
        return _Person(cell.unit, "", "", cell.bloc)
    code = grid.merged_text(cell.row, origin.code_column) if origin.code_column else ""
    office = grid.merged_text(cell.row, origin.office_column) if origin.office_column else ""
    return _Person(cell.unit, code, office, cell.bloc)


def _names_with_codes(
    people: Mapping[_Person, Sequence[Cell]], vocabulary: Vocabulary
) -> dict[_Person, str]:
    """Return a name for each of some *people* of one name, if their codes tell them apart; else nothing."""
    by_code: dict[str, list[_Person]] = defaultdict(list)
    for person in people:
        by_code[identity_key(person.code)].append(person)
    if "" in by_code:
        return {}
    names = {
        person: name_with_code(clean_name(person.name), alike[0].code)
        for alike in by_code.values()
        for person in alike
    }
    if vocabulary.unit_titles:  # an earlier table may have given the units these names
        return names if vocabulary.unit_titles.keys() >= set(names.values()) else {}
    if len(by_code) == 1:
        return {}
    # Two offices may number one list in two ways. So two codes must meet in a table, or report the same figure.
    seen = [
        _tables_and_figures(chain.from_iterable(map(people.__getitem__, alike)), vocabulary)
        for alike in by_code.values()
    ]
    return names if sum(map(len, seen)) > len(set().union(*seen)) else {}


def _tables_and_figures(cells: Iterable[Cell], vocabulary: Vocabulary) -> set[object]:
    found: set[object] = set()
    for cell in expand_bundles(cells):
        figure = TASK if cell.origin.lists_tasks else vocabulary.key_for(cell.measure)
        found.update([cell.origin.grid, (cell.stage, figure)])
    return found


def _differing_pair(people: Sequence[_Person]) -> tuple[_Person, _Person] | None:
    """Return two of some *people* of one name who have different codes, or no code and two offices in one bloc."""
    by_code = {code: person for person in people if (code := identity_key(person.code))}
    if len(by_code) > 1:
        first, second, *_ = by_code.values()
        return first, second
    first_in_bloc: dict[str, _Person] = {}
    for person in people:
        if office := identity_key(person.office):
            first = first_in_bloc.setdefault(name_key(person.bloc), person)
            have_one_code = identity_key(first.code) and identity_key(person.code)
            if not have_one_code and identity_key(first.office) != office:
                return first, person
    return None
