"""The five invariants of one covenant. Each takes a trial and yields what is wrong with it."""

from __future__ import annotations

import csv
from collections.abc import Collection, Iterator
from fractions import Fraction
from functools import reduce
from io import StringIO
from operator import add

from hypothesis import strategies as st

from covenant_rules.account.ledger import build_ledger
from covenant_rules.account.rows import statement_rows
from covenant_rules.account.sums import RowKind
from covenant_rules.analysis.proofs.claims import SIGNS, claimed_direction, is_refutable
from covenant_rules.analysis.proofs.improvements import claims_by_figure
from covenant_rules.analysis.proofs.reports import measures_of
from covenant_rules.analysis.proofs.space import step_to_try
from covenant_rules.compiled.covenant import Content, Covenant, Criterion
from covenant_rules.engine import score
from covenant_rules.files.loader import with_frame
from covenant_rules.formula.interval import Interval
from covenant_rules.model.terms import Unknown
from covenant_rules.output.data.reports_csv import reports_csv
from covenant_rules.rules.rule import Better
from covenant_rules.scoring.score import score_unit
from covenant_rules.scoring.scorecard import Scorecard
from covenant_rules.testing.covenants.trials import Trial, any_of
from covenant_rules.text.diagnostics import CovenantError
from covenant_rules.text.language import exact_text

Faults = Iterator[str]


def totals_within_limits(trial: Trial, allowed: Interval) -> Faults:
    """The total lies within *allowed*, and no part passes a limit that the covenant sets for it."""
    card = trial.card
    if not card.is_classified or trial.is_doubted:
        return
    if card.total.exact is not None and not card.total.within(allowed):
        yield f"the total is {_shown(card.total)}, outside {allowed}"
    covenant = card.filled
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
    # Rounding follows the limits, and may carry a number half a step or a step beyond one.
    step = Fraction(1, 10**covenant.rounding.decimals)
    limits = node.limits
    limited = {
        "points": (points, limits.floor, limits.ceiling),
        "bonus": (bonus, None, limits.bonus),
        "penalty": (penalty, None, limits.penalty),
    }
    for what, (value, low, high) in limited.items():
        if value.exact is None:
            continue
        if low is not None and value.exact <= low - step:
            yield f"{name} has {what} {_shown(value)}, below its limit of {exact_text(low)}"
        if high is not None and value.exact >= high + step:
            yield f"{name} has {what} {_shown(value)}, above its limit of {exact_text(high)}"


def better_never_scores_less(
    trial: Trial, data: st.DataObject, measures: Collection[str]
) -> Faults:
    """Where the rules call one of *measures* better, its criteria earn no less, and neither does the unit."""
    subject = trial.subject
    names = [name for name in trial.figures if name.partition("@")[0] in measures]
    if not names:
        return
    name = data.draw(any_of(names), label="the figure that changes")
    quantity = subject.quantities[name]
    # A fall of a few hundredths shows only between neighbours.
    value = data.draw(subject.values(name), label="its value")
    neighbour = value - step_to_try(quantity)
    other = data.draw(st.just(neighbour) | subject.values(name), label="its other value")
    yield from _losses_at(trial, name, value, other)


def neighbours_never_score_less(trial: Trial, measures: Collection[str]) -> Faults:
    """The same holds between *trial* and each report that differs from it by one step in one of *measures*."""
    for name, value in trial.figures.items():
        if name.partition("@")[0] in measures:
            grain = step_to_try(trial.subject.quantities[name])
            yield from _losses_at(trial, name, value, value - grain)
            yield from _losses_at(trial, name, value, value + grain)


def _losses_at(trial: Trial, name: str, value: Fraction, other: Fraction) -> Faults:
    subject = trial.subject
    if not subject.quantities[name].range.contains(other):
        return
    try:
        lower, higher = (
            subject.tried({**trial.figures, name: one}) for one in sorted((value, other))
        )
    except CovenantError:
        return
    if not (lower.is_doubted or higher.is_doubted):
        yield from losses_between(lower, higher, name)


def losses_between(lower: Trial, higher: Trial, name: str) -> Faults:
    """Yield the parts in which the better of two values of one figure earns less."""
    subject = lower.subject
    for criterion, claims in claims_by_figure(subject.reports).get(name, {}).items():
        better = claimed_direction(claims) if is_refutable(claims) else None
        with_lower, with_higher = (
            trial.card.total if criterion is None else trial.card.score(criterion).points
            for trial in (lower, higher)
        )
        if better is None or with_lower.exact is None or with_higher.exact is None:
            continue
        if SIGNS[better] * (with_higher.exact - with_lower.exact) < 0:
            low = subject.written(lower.figures)[name]
            high = subject.written(higher.figures)[name]
            way = "more" if better is Better.HIGHER else "less"
            part = "the total" if criterion is None else f"criterion {criterion}"
            yield (
                f"{way} of `{name}` is better, but {part} has {_shown(with_lower)} points "
                f"for {low} and {_shown(with_higher)} for {high}"
            )


def ranges_hold(trial: Trial, data: st.DataObject) -> Faults:
    """What a unit scores in the end lies within the range that it was shown while figures were missing."""
    subject = trial.subject
    # A covenant that gives no points for a missing figure has settled it, and shows no range.
    settling = (line for line in subject.covenant.lines if line.when_missing is not Unknown.PENDING)
    settled = {measure for line in settling for measure in measures_of(line, subject.covenant)}
    names = [name for name in trial.figures if name.partition("@")[0] not in settled]
    if not names or not trial.card.is_classified:
        return
    withheld = data.draw(st.sets(any_of(names), min_size=1), label="not yet reported")
    early = subject.tried(
        {name: trial.figures[name] for name in trial.figures.keys() - withheld}
    ).card
    ranges = {"the total": (early.total, trial.card.total)}
    for node in subject.covenant.nodes:
        ranges[node] = (early.score(node).points, trial.card.score(node).points)
    for part, (shown, final) in ranges.items():
        if not final.within(shown):
            yield f"without {sorted(withheld)} {part} is shown as {shown}, but it comes to {_shown(final)}"


def accounts_add_up(trial: Trial) -> Faults:
    """The entries of the account add up to the total, and so do its rows as they are printed."""
    card = trial.card
    if card.total.exact is None or not card.is_classified:
        return
    ledger = build_ledger(trial.bloc, card)
    entered = reduce(add, (entry.points for entry in ledger.entries), Interval.of(0, 0))
    if not card.total.within(entered):
        yield f"the entries add up to {_shown(entered)}, and the total is {_shown(card.total)}"
    *rows, total = statement_rows(ledger, "en")
    outer = [row.points for row in rows if row.depth == 0 and row.points is not None]
    printed = reduce(add, outer, Interval.of(0, 0))
    if (
        total.kind is RowKind.TOTAL
        and total.points is not None
        and not total.points.within(printed)
    ):
        yield f"the printed rows add up to {_shown(printed)}, and the total is {_shown(total.points)}"


def routes_agree(trial: Trial) -> Faults:
    """The same reports score alike as rows of a CSV file and as a data frame, which has an evaluator of its own."""
    subject = trial.subject
    if not trial.figures:
        return
    text = reports_csv(trial.bloc)
    delimiter = text[len("unit")]
    rows = list(csv.DictReader(StringIO(text), delimiter=delimiter))
    from_rows = score_unit(with_frame(trial.bloc, rows), subject.unit, stage=subject.stage)
    if _outcome(from_rows) != _outcome(trial.card):
        yield f"rows of a file give {_outcome(from_rows)}, and not {_outcome(trial.card)}"

    columns = {column: [row[column] for row in rows] for column in rows[0]}
    table = score(trial.bloc, columns, stage=subject.stage, all_registered=True).table
    row = next(row for row in table.iter_rows(named=True) if row["unit"] == subject.unit)
    ends = (None if row[end] is None else Fraction(row[end]) for end in ("low", "high"))
    from_frame = f"{row['status']} {Interval(*ends)}"
    if from_frame != _outcome(trial.card):
        yield f"a data frame gives {from_frame}, and not {_outcome(trial.card)}"


def _outcome(card: Scorecard) -> str:
    return f"{card.status} {card.total}"


def _shown(points: Interval) -> str:
    return str(points) if points.exact is None else exact_text(points.exact)
