"""Keep two people of one name apart, by their codes; `identity.py` finds the columns."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.names import clean_name, name_key
from covenant_rules._common.semantics import undone
from covenant_rules._load.tabular.cells import Cell, PlainRows
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.identity import name_with_code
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
    first_cells: dict[_Person, Cell] = {}
    people = list(map(_person, cells))
    for person, cell in zip([*map(_person, earlier), *people], [*earlier, *cells], strict=True):
        if person.name and not isinstance(cell.value, PlainRows):
            first_cells.setdefault(person, cell)
    by_name: dict[str, list[_Person]] = defaultdict(list)
    for person in first_cells:
        by_name[vocabulary.unit(person.name) or name_key(person.name)].append(person)

    new_names: dict[_Person, str] = {}
    for of_name in by_name.values():
        if len(of_name) == 1 and not vocabulary.unit_titles:
            continue
        names = _names_with_codes(of_name, vocabulary)
        new_names |= names
        if not names and (pair := _differing_pair(of_name)):
            first, second = pair
            problems.append(
                diagnostic(
                    ONE_OR_TWO_PEOPLE,
                    first_cells[second].unit_span,
                    related=tuple(
                        first_cells[each].unit_span for each in of_name if each != second
                    ),
                    unit=second.name,
                    first=first.code or first.office,
                    second=second.code or second.office,
                )
            )
    for person, cell in zip(people, cells, strict=True):
        yield cell._replace(unit=new_names[person]) if person in new_names else cell


def _person(cell: Cell) -> _Person:
    origin = cell.origin
    grid = origin.grid
    if not isinstance(grid, Grid):  # a program's mapping has no such columns
        return _Person(cell.unit, "", "", cell.bloc)
    code = grid.merged_text(cell.row, origin.code_column) if origin.code_column else ""
    office = grid.merged_text(cell.row, origin.office_column) if origin.office_column else ""
    return _Person(cell.unit, code, office, cell.bloc)


def _names_with_codes(people: Sequence[_Person], vocabulary: Vocabulary) -> dict[_Person, str]:
    """Return a name for each of some *people* of one name, if their codes tell them apart; else nothing."""
    if not all(person.code for person in people):
        return {}
    names = {person: name_with_code(clean_name(person.name), person.code) for person in people}
    if vocabulary.unit_titles:  # an earlier table may have given the units these names
        return names if vocabulary.unit_titles.keys() >= set(names.values()) else {}
    return names if len({name_key(person.code) for person in people}) > 1 else {}


def _differing_pair(people: Sequence[_Person]) -> tuple[_Person, _Person] | None:
    """Return two of some *people* of one name who have different codes, or no code and two offices in one bloc."""
    by_code = {name_key(person.code): person for person in people if person.code}
    if len(by_code) > 1:
        first, second, *_ = by_code.values()
        return first, second
    first_in_bloc: dict[str, _Person] = {}
    for person in people:
        if person.office:
            first = first_in_bloc.setdefault(name_key(person.bloc), person)
            have_one_code = first.code and person.code
            if not have_one_code and name_key(first.office) != name_key(person.office):
                return first, person
    return None
