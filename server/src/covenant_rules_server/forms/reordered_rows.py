"""The notice for rows of one title under one heading, whose figures an upload may exchange.

Only their numbers pair such rows. If “Jobs” and “Training” change places, each with a row “Of whom women” after it,
those two rows get each other's figures. The row above cannot decide, since it may be just a sibling.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import Any

from covenant_rules_server.models import Figure, Sheet, Year
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.keys import Key, split_period
from covenant_rules_server.state.meanings import meanings, partners
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.target_values import target_columns
from covenant_rules_server.wording import open_question

CHECK_FIGURES = {
    "vi": "số liệu có thể thuộc một dòng khác cùng tên, vì các dòng xung quanh đã đổi thứ tự; "
    "hãy xem lại của từng đơn vị",
    "en": "its figures may belong to another row of that title, since the rows around it changed their order; "
    "check those of each unit",
}


def namesake_notices(edited: Draft) -> Iterator[str]:
    """Yield a notice for each row with figures or targets that may be a namesake's in the *edited* draft."""
    year = Sheet.objects.get(pk=edited.sheet).year
    # Figures belong to the edition in force, even while an earlier upload waits.
    in_force = Snapshot.of(year.final_round()).rules
    used_ids = _ids_with_figures(year, in_force)
    for criterion in _reordered_namesakes(in_force, edited.rules):
        own_ids = {criterion.id}
        for line in criterion.lines:
            own_ids.update([line.id, *line.measures])
        if own_ids & used_ids:
            yield f"{criterion.id} {criterion.title.vi}: {open_question(CHECK_FIGURES)}"


def _ids_with_figures(year: Year, rules: Rules) -> set[str]:
    """Return the ids of the measures, lines and criteria for which some unit has a figure or a target."""
    keys = Figure.objects.filter(round__year=year).order_by().values_list("measure", flat=True).distinct()
    stems = [stem for stem, _period in map(split_period, keys)]
    return {Key.parse(stem).name for stem in (*stems, *target_columns(rules))}


def _reordered_namesakes(old: Rules, new: Rules) -> Iterator[Any]:
    """Yield the *old* criteria that share a title under a heading whose rows have changed their order."""
    pairs = partners(meanings(old), meanings(new))
    # The key of its stated points stands for a criterion itself.
    new_position = {f"points:{name}": position for position, name in enumerate(new.bloc.covenant.nodes)}
    by_heading: dict[tuple[str, ...], dict[str, Any]] = defaultdict(dict)
    for criterion in old.bloc.covenant.criteria:
        key = f"points:{criterion.id}"
        if key in pairs:
            by_heading[meanings(old)[key].place][key] = criterion
    for criteria in by_heading.values():
        positions = [new_position[pairs[key]] for key in criteria]
        if positions != sorted(positions):
            counts = Counter(map(_title_words, criteria.values()))
            yield from (criterion for criterion in criteria.values() if counts[_title_words(criterion)] > 1)


def _title_words(criterion: Any) -> tuple[str, ...]:
    return tuple(criterion.title.vi.casefold().rstrip(".: ").split())
