"""Tell a unit that reports late from a correction under another name, where no unit is registered.

A *newcomer* is a name that first appears at a correcting stage. A late unit gives most of its figures, and a
correction gives few. The spelling says nothing: real neighbours differ in one letter, and an abbreviation in many.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping

from covenant_rules._common.stages import corrected_stages, stage_key
from covenant_rules._engine.compiled.covenant import Covenant, Effect
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._load.reports.covers import POINTS, Key, rows_over
from covenant_rules._load.reports.drafts import Draft
from covenant_rules._load.reports.locating import special_keys
from covenant_rules._load.tabular.cells import NOT_APPLICABLE, SELF_SCORE

FEW_FIGURES_UNDER_NEW_NAME = "E546"

Keys = frozenset[str]  # of one unit's entries, such as `rate@q1` and `points:1.2`


class KnownUnits:
    """The figures of the units that reported before. *counts* says how many units have each set of keys."""

    def __init__(self, covenant: Covenant, counts: Mapping[Keys, int]) -> None:
        self._covenant = covenant
        self._positions = {period or "": n for n, period in enumerate(covenant.period_ids)}
        self._optional = _optional_measures(covenant)
        self._figures_by_row = _figures_by_row(covenant)
        self._counts = [(self._figures(keys), count) for keys, count in counts.items()]
        self._medians: dict[int, int] = {}

    def may_be_corrected_by(self, keys: Keys) -> bool:
        """Say whether a newcomer with these *keys* has at most half the figures of the median unit.

        It may have joined during the year, so the periods before its first figure are not compared.
        """
        figures = self._figures(keys)
        if not figures:  # only decisions, such as a waiver
            return self._median_from(0) > 0
        start = min(self._positions[figure.period] for figure in figures)
        # A unit need not give the figures of a part from which it is exempt, nor those of its leave.
        for key in map(Key.of, keys):
            if key.prefix == NOT_APPLICABLE:
                figures |= self._figures_by_row.get(key.row, set())
        return 2 * self._count_from(start, figures) <= self._median_from(start)

    def _figures(self, keys: Keys) -> set[Key]:
        """Return the figures that *keys* give. Entered points count as the figures under them."""
        figures = set()
        for key in map(Key.of, keys):
            if key.prefix in POINTS:
                figures |= self._figures_by_row.get(key.row, set())
            elif not key.prefix and key.period in self._positions:
                figures.add(_as_one_figure(key, self._covenant))
        return figures

    def _count_from(self, start: int, figures: Iterable[Key]) -> int:
        needed = (figure for figure in figures if figure.name not in self._optional)
        return sum(self._positions[figure.period] >= start for figure in needed)

    def _median_from(self, start: int) -> int:
        """Return how many figures the median unit gives from the period at *start* on, of the units that give any."""
        if start not in self._medians:
            units_by_size = Counter[int]()
            for figures, count in self._counts:
                if size := self._count_from(start, figures):
                    units_by_size[size] += count
            sizes = sorted(units_by_size.elements())
            self._medians[start] = sizes[(len(sizes) - 1) // 2] if sizes else 0
        return self._medians[start]


def _optional_measures(covenant: Covenant) -> set[str]:
    """Return the figures that a whole report may leave blank: those for information, and bonuses that it lacks."""
    optional: set[str] = set()
    needed: set[str] = set()
    for line in covenant.lines:
        is_blank_bonus = line.effect is Effect.BONUS and line.when_missing is Unknown.ZERO
        if is_blank_bonus or is_for_information(line):
            optional.update(line.measures)
        else:
            needed.update(line.measures)
    # Where nothing else is asked, these figures are all that tells a whole report from a correction.
    return optional - needed if needed else set()


def _figures_by_row(covenant: Covenant) -> Mapping[str, set[Key]]:
    """Return the figures under each row, such as `1.2` or `1.2@q1`, and under each period of leave, such as `@q1`."""
    by_row = defaultdict(set)
    for measure in covenant.measures:
        for period in covenant.period_ids:
            key = id_at_period(measure, period)
            figure = _as_one_figure(Key.of(key), covenant)
            for row in (*rows_over(covenant, key), id_at_period("", period)):
                by_row[row].add(figure)
    return by_row


def _as_one_figure(key: Key, covenant: Covenant) -> Key:
    """Return *key*, or for a sum such as `work.done` its list of tasks, whose five sums are reported at once."""
    task_list = key.name.rpartition(".")[0]
    return key._replace(name=task_list) if task_list in covenant.tasks else key


def doubtful_newcomers(drafts: Collection[Draft], covenant: Covenant) -> Iterator[Draft]:
    """Yield the first draft of each newcomer whose rows may be corrections for another unit."""
    by_stage: dict[str, dict[str, Draft]] = defaultdict(dict)
    for draft in drafts:
        by_stage[stage_key(draft.stage)][draft.unit] = draft
    chains = {
        stage: [name for name in corrected_stages(stage, covenant.corrects) if name in by_stage]
        for stage in by_stage
    }
    original_units = {unit for stage in by_stage if not chains[stage] for unit in by_stage[stage]}
    for stage, chain in chains.items():
        earlier_units = {unit for name in chain for unit in by_stage[name]}
        newcomers = by_stage[stage].keys() - earlier_units - original_units
        if not newcomers:
            continue
        keys_by_unit: dict[str, Keys] = defaultdict(frozenset)
        for name in (stage, *chain):
            for unit in earlier_units & by_stage[name].keys():
                keys_by_unit[unit] |= _keys_of(by_stage[name][unit])
        known = KnownUnits(covenant, Counter(keys_by_unit.values()))
        for unit, draft in by_stage[stage].items():
            is_judged = unit in newcomers and _has_entry(draft)
            if is_judged and known.may_be_corrected_by(_keys_of(draft)):
                yield draft


def _keys_of(draft: Draft) -> Keys:
    """Return the keys of the figures, even of those that could not be read, and of the special rows that hold."""
    figures = (key for key in draft.cells if ":" not in key)
    return frozenset((*figures, *special_keys(draft)))


def _has_entry(draft: Draft) -> bool:
    return any(Key.of(key).prefix != SELF_SCORE for key in draft.cells)
