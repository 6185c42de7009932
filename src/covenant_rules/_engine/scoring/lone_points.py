"""The *lone* rows of points: those in which a number means the same for every unit that enters it.

In a year of monthly self-scores, a thousand people enter the same few numbers into the same rows. Whether 4.5 is
possible for `1.1@t3`, and how it divides into award and penalty, is then worked out once for all of them.
That is right only if nothing else of the unit bears on the row, which is what `lone_rows` decides.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import is_replay
from covenant_rules._engine.compiled.bloc import Report
from covenant_rules._engine.compiled.covenant import Covenant, Line
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.model.terms import ALWAYS
from covenant_rules._engine.scoring.participation import Participation


def lone_rows(
    participation: Participation, report: Report, figures: Iterable[str]
) -> frozenset[str]:
    """Return the lone rows of a unit that has these *figures*, and neither links nor filled slots.

    Such a row has stated points for one criterion in one period that counts, and no figure or exemption under it.
    """
    covenant = participation.covenant
    # In old records, a gap in one period counted in the others too.
    is_old_record = is_replay() or covenant._undone  # noqa: SLF001  (Covenant is public, this is not)
    if is_old_record or report.waivers or report.invalid or report.awaited:
        return frozenset()
    keys = [
        *figures,
        *participation.exempt,
        *participation.uncounted_period_suffixes,
        *_criteria_that_vary(covenant),
    ]
    return rows_clear_of(keys, participation).difference(report.agreed)


def rows_clear_of(keys: Iterable[str], participation: Participation) -> frozenset[str]:
    """Return a unit's rows of points for one criterion in one period, but none on which any of the *keys* bears.

    A key is a content, a criterion or a figure, for the year (`1.1`) or a period (`late@t3`), or a period (`@t3`).
    """
    covenant = participation.covenant
    rows_by_key = _rows_by_key(covenant)
    touched = [rows_by_key[key] for key in keys if key in rows_by_key]
    return (participation.stated & _smallest_rows(covenant)).difference(*touched)


@once_per_value
def _smallest_rows(covenant: Covenant) -> frozenset[str]:
    return frozenset[str]().union(*_rows_by_key(covenant).values())


@once_per_value
def _rows_by_key(covenant: Covenant) -> Mapping[str, list[str]]:
    """Return the rows on which each key bears: `late` and `1` may give `["1.1@h1", "1.1@h2"]`, and `@h1` the first."""
    rows = defaultdict(list)
    for content in covenant.contents:
        for criterion in content.criteria:
            figures = {name for line in criterion.lines for name in line.measures}
            names = {content.id, criterion.id, *figures}
            for period in covenant.period_ids:
                keys = names.union(id_at_period(name, period) for name in names)
                if period is not None:
                    keys.add(f"@{period}")
                for key in keys:
                    rows[key].append(id_at_period(criterion.id, period))
    return dict(rows)


@once_per_value
def _criteria_that_vary(covenant: Covenant) -> tuple[str, ...]:
    """Return the ids of the criteria whose possible points may differ between units that report nothing there."""
    return tuple(
        criterion.id
        for criterion in covenant.criteria
        if any(_varies(line, covenant) for line in criterion.lines)
    )


def _varies(line: Line, covenant: Covenant) -> bool:
    """Say whether *line* depends on more than the figures that a unit reports."""
    has_dates = line.valid != ALWAYS  # they may miss the days of a newcomer
    # A variable with a role is a target, an aggregate over the bloc, or a juror's presence.
    has_roles = any(role is not None for role, _key in line.roles)
    reads_built_in_figure = any(name not in covenant.measures for name in line.measures)
    reads_mark = any(name in covenant.jurors for name in line.measures)  # a juror may be excused
    return has_dates or has_roles or reads_built_in_figure or reads_mark
