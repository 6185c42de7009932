"""The five invariants of one covenant. Each takes a trial and yields what is wrong with it.

A trial `is_contradictory` if the reader warns of its figures, as of a part above its whole; limits and directions are
not judged on those. A figure is named by its measure and perhaps a period, as in `late@h1`. Points are an `Interval`,
whose `exact` is None while they are still a range.
"""

from __future__ import annotations

import csv
from collections.abc import Collection, Iterator
from fractions import Fraction
from functools import reduce
from io import StringIO
from operator import add

from hypothesis import strategies as st

from covenant_rules._analysis.proofs.claims import SIGNS, claimed_direction
from covenant_rules._analysis.proofs.improvements import claims_by_figure
from covenant_rules._analysis.proofs.space import step_to_try
from covenant_rules._api.score import score
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import exact_text
from covenant_rules._common.warning_log import muted
from covenant_rules._engine.compiled.covenant import (
    Content,
    Covenant,
    Criterion,
    measures_needed_by,
)
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.rules.rule import Better
from covenant_rules._engine.scoring.score import score_unit
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._explain.account.ledger import build_ledger
from covenant_rules._explain.account.rows import statement_rows
from covenant_rules._explain.account.sums import RowKind
from covenant_rules._load.loader import with_frame
from covenant_rules._load.reports_csv import reports_csv
from covenant_rules._testing.covenants.trials import Trial, any_of

Faults = Iterator[str]


def totals_within_limits(trial: Trial, allowed: Interval) -> Faults:
    """The total lies within *allowed*, and no node passes a limit that the covenant sets for it."""
    card = trial.card
    if not card.is_classified or trial.is_contradictory:
        return
    if card.total.exact is not None and not card.total.within(allowed):
        yield f"the total is {_points_text(card.total)}, outside {allowed}"
    covenant = card.filled  # with the unit's slots filled
    yield from _beyond_limits("the total", covenant, card.total, card.bonus, card.penalty, covenant)
    for name, node in covenant.nodes.items():
        earned = card.score(name)
        if earned.applies:
            yield from _beyond_limits(
                name, node, earned.points, earned.bonus, earned.penalty, covenant
            )


def _beyond_limits(
    name: str,
    node: Covenant | Content | Criterion,
    points: Interval,
    bonus: Interval,
    penalty: Interval,
    covenant: Covenant,
) -> Faults:
    """Yield each of *points*, *bonus* and *penalty* that passes its limit in *node* by a step of rounding or more."""
    # Rounding follows the limits, and may carry a number half a step or a step beyond one.
    step = Fraction(1, 10**covenant.rounding.decimals)
    limits = node.limits
    limited = {
        "points": (points, limits.floor, limits.ceiling),
        "bonus": (bonus, None, limits.bonus),
        "penalty": (penalty, None, limits.penalty),
    }
    for kind, (value, low, high) in limited.items():
        if value.exact is None:
            continue
        if low is not None and value.exact <= low - step:
            yield f"{name} has {kind} {_points_text(value)}, below its limit of {exact_text(low)}"
        if high is not None and value.exact >= high + step:
            yield f"{name} has {kind} {_points_text(value)}, above its limit of {exact_text(high)}"


def better_never_scores_less(
    trial: Trial, data: st.DataObject, measures: Collection[str]
) -> Faults:
    """Of two drawn values of one of *measures*, the one that the rules call better earns no less."""
    reporter = trial.reporter
    names = [name for name in trial.figures if name.partition("@")[0] in measures]
    if not names:
        return
    name = data.draw(any_of(names), label="the figure that changes")
    quantity = reporter.quantities[name]
    value = data.draw(reporter.values(name), label="its value")
    # A fall of a few hundredths shows only between neighbours.
    neighbour = value - step_to_try(quantity)
    other = data.draw(st.just(neighbour) | reporter.values(name), label="its other value")
    yield from _losses_at(trial, name, value, other)


def neighbours_never_score_less(trial: Trial, measures: Collection[str]) -> Faults:
    """Moving a figure of *measures* one step up or down from *trial*, the better value earns no less."""
    for name, value in trial.figures.items():
        if name.partition("@")[0] in measures:
            grain = step_to_try(trial.reporter.quantities[name])
            yield from _losses_at(trial, name, value, value - grain)
            yield from _losses_at(trial, name, value, value + grain)


def _losses_at(trial: Trial, name: str, value: Fraction, other: Fraction) -> Faults:
    """Yield a fault where the better of two values of the figure *name* earns less, if both give a sound report."""
    reporter = trial.reporter
    if not reporter.quantities[name].range.contains(other):
        return
    try:
        lower = reporter.trial({**trial.figures, name: min(value, other)})
        higher = reporter.trial({**trial.figures, name: max(value, other)})
    except CovenantError:
        return
    if not (lower.is_contradictory or higher.is_contradictory):
        yield from losses_between(lower, higher, name)


def losses_between(lower: Trial, higher: Trial, name: str) -> Faults:
    """Yield a fault for each criterion, and for the total, that earns less with the better value of the figure *name*.

    The two trials differ only in that figure. Which value is better follows from what the rules that use it claim.
    """
    reporter = lower.reporter
    claims_by_criterion = claims_by_figure(reporter.reports).get(name, {})  # None is the total
    for criterion, claims in claims_by_criterion.items():
        better = claimed_direction(claims)
        with_lower = _points_of(lower, criterion)
        with_higher = _points_of(higher, criterion)
        # Nothing can be judged without a clear direction, or while the points are still a range.
        if better is None or with_lower.exact is None or with_higher.exact is None:
            continue
        # The sign is 1 where more is better and -1 where less is, so a negative product is a loss.
        if SIGNS[better] * (with_higher.exact - with_lower.exact) < 0:
            low = reporter.as_written(lower.figures)[name]
            high = reporter.as_written(higher.figures)[name]
            way = "more" if better is Better.HIGHER else "less"
            label = "the total" if criterion is None else f"criterion {criterion}"
            yield (
                f"{way} of `{name}` is better, but {label} has {_points_text(with_lower)} points "
                f"for {low} and {_points_text(with_higher)} for {high}"
            )


def _points_of(trial: Trial, criterion: str | None) -> Interval:
    return trial.card.total if criterion is None else trial.card.score(criterion).points


def ranges_hold(trial: Trial, data: st.DataObject) -> Faults:
    """What a unit scores in the end lies within the range that it was shown while figures were missing."""
    reporter = trial.reporter
    covenant = reporter.covenant
    # A line that gives no points for a missing figure shows no range, so its figures are never withheld.
    forfeiting = (line for line in covenant.lines if line.when_missing is not Unknown.PENDING)
    required = {
        measure for line in forfeiting for measure in measures_needed_by(line.formula, covenant)
    }
    names = [name for name in trial.figures if name.partition("@")[0] not in required]
    if not names or not trial.card.is_classified:
        return
    # Score the same report with some figures left out, and compare each node's range with its final points.
    withheld = data.draw(st.sets(any_of(names), min_size=1), label="not yet reported")
    reported = {name: trial.figures[name] for name in trial.figures.keys() - withheld}
    early_card = reporter.trial(reported).card
    ranges = {"the total": (early_card.total, trial.card.total)}
    for node in covenant.nodes:
        ranges[node] = (early_card.score(node).points, trial.card.score(node).points)
    for label, (early, final) in ranges.items():
        if not final.within(early):
            yield f"without {sorted(withheld)} {label} is shown as {early}, but it comes to {_points_text(final)}"


def accounts_add_up(trial: Trial) -> Faults:
    """The entries of the account add up to the total, and so do its outermost rows as they are printed."""
    card = trial.card
    if card.total.exact is None or not card.is_classified:
        return
    ledger = build_ledger(trial.bloc, card)
    entries_sum = reduce(add, (entry.points for entry in ledger.entries), Interval.of(0, 0))
    if not card.total.within(entries_sum):
        yield f"the entries add up to {_points_text(entries_sum)}, and the total is {_points_text(card.total)}"
    # The printed account is checked apart, since it has rows of its own.
    *rows, last_row = statement_rows(ledger, "en")
    outermost = [row.points for row in rows if row.depth == 0 and row.points is not None]
    rows_sum = reduce(add, outermost, Interval.of(0, 0))
    total = last_row.points if last_row.kind is RowKind.TOTAL else None
    if total is not None and not total.within(rows_sum):
        yield f"the printed rows add up to {_points_text(rows_sum)}, and the total is {_points_text(total)}"


def routes_agree(trial: Trial) -> Faults:
    """The same reports score alike as rows of a CSV file and as a data frame, which has an evaluator of its own."""
    reporter = trial.reporter
    if not trial.figures:
        return
    # First route: write the reports as CSV, and read those rows back.
    text = reports_csv(trial.bloc)
    delimiter = text[len("unit")]  # the header begins with `unit`, and then the delimiter
    rows = list(csv.DictReader(StringIO(text), delimiter=delimiter))
    from_rows = score_unit(with_frame(trial.bloc, rows), reporter.unit, stage=reporter.stage)
    if _outcome(from_rows) != _outcome(trial.card):
        yield f"rows of a file give {_outcome(from_rows)}, and not {_outcome(trial.card)}"

    # Second route: the same rows as the columns of a data frame.
    columns = {column: [row[column] for row in rows] for column in rows[0]}
    with muted():  # drawn figures often look like slips, which nobody has to mend
        table = score(
            trial.bloc, columns, stage=reporter.stage, all_registered=True, decimals=None
        ).table
    row = next(row for row in table.iter_rows(named=True) if row["unit"] == reporter.unit)
    low, high = (None if row[end] is None else Fraction(row[end]) for end in ("low", "high"))
    from_frame = f"{row['status']} {Interval(low, high)}"  # as `_outcome` words it
    if from_frame != _outcome(trial.card):
        yield f"a data frame gives {from_frame}, and not {_outcome(trial.card)}"


def _outcome(card: Scorecard) -> str:
    return f"{card.status} {card.total}"


def _points_text(points: Interval) -> str:
    return str(points) if points.exact is None else exact_text(points.exact)
