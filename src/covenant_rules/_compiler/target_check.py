"""Report likely mistakes in targets, which would otherwise go unnoticed until the results are scored.

The covenant fixes some targets, and units sign others. The mistakes are a fraction or an amount in place of a per
cent, a step of the wrong scale, and a target with more decimals than results have. A `_Number` is one value of
a target, with the `TargetChecker` that judges it. *document* is the covenant's file and *signed* that of the
registrations; they show how and where a number was written.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import Any

from attrs import define, evolve, field

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Text, decimal_places, word
from covenant_rules._common.warning_log import SIGNER
from covenant_rules._compiler.documents.problems import Document, PathKey
from covenant_rules._compiler.target_doubts import (
    HUNDRED,
    MAX_USUAL_PERCENT,
    MIN_USUAL_PERCENT,
    TargetChecker,
)
from covenant_rules._compiler.thresholds import (
    FAR_BELOW_FACTOR,
    FRACTION_FOR_PERCENT,
    LEAST_SUSPECT_FRACTION,
    fraction_scale_warnings,
)
from covenant_rules._engine.compiled.bloc import Filling, Registration, Targets, all_targets
from covenant_rules._engine.compiled.covenant import Covenant, Criterion, Effect, Line
from covenant_rules._engine.compiled.printed_numbers import format_number, round_without_crossing
from covenant_rules._engine.compiled.targets import setting_value, targets_of
from covenant_rules._engine.formula.amounts import numbers_by_decimal_mark, split_amount
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.typed_numbers import has_percent_sign
from covenant_rules._engine.model.values import Plain, Scalar
from covenant_rules._engine.rules.indicators import EACH_SETTING

FRACTION_AS_CEILING = "W319"
AMOUNT_AS_CEILING = "W422"
AMOUNT_FOR_PERCENT = "E422"
TINY_STEP = "W423"
FINER_THAN_RESULTS = "W425"
SIGNED_FRACTION = "W503"
STEP_OUT_OF_REACH = "W993"


@define
class _Number:
    """The value of a target, as the covenant fixes it or as one unit signed it.

    Attributes:
        signer: the id of that unit, or None for the covenant.
        position: that of the unit among the registrations.
        registered: all numbers of the unit.
    """

    checker: TargetChecker
    criterion: Criterion
    value: Fraction
    signer: str | None = None
    position: int = 0
    registered: Targets = field(factory=dict)

    @property
    def tiny_step(self) -> Fraction | None:
        """The step of its line's bonus or penalty, if that is so tiny beside the target that per cent seems meant.

        Beside a revenue of 5,000 million đồng, `per: 1` rather means 1 % than 1 million. It is None for any other step.
        """
        if self.checker.is_percent:  # a tenth of a percentage point is a usual step
            return None
        line = self.checker.target.line
        step_setting = self.checker.target.comparison.step  # its name, such as `per`
        step = None if step_setting is None else setting_value(line, step_setting, self.registered)
        if step is None:
            return None
        each = setting_value(line, EACH_SETTING, self.registered)  # the points for one step
        is_tiny = self.checker.is_tiny_step(step, Fraction(1) if each is None else each, self.value)
        return step if is_tiny else None


def check_targets(
    covenant: Covenant, units: Sequence[Registration], document: Document, signed: Document | None
) -> Iterator[Diagnostic]:
    """Yield the warnings about the tables and targets of *covenant* and *units*; each written target gets one."""
    for criterion in covenant.criteria:
        for line in criterion.lines:
            path = document.places.items[line.id]
            yield from _check_tables(line, document, path, criterion.wording)
    if signed is not None:
        yield from _check_signed_tables(units, signed)

    # Then judge each target: first its scale, and if that seems right, its decimals.
    numbers = list(_numbers(covenant, units))
    yield from _check_steps(numbers, document)
    peers = _peer_ranges(numbers)
    reported = set()
    for number in numbers:
        warning = _check_number(number, peers, document, signed or document)
        if warning is None and signed is not None:
            warning = _check_digits(number, document, signed)
        if warning is None:
            continue
        # The standard points and the bonus of an indicator share one written target.
        key = (number.signer, number.criterion.id, warning.span)
        if key not in reported:
            reported.add(key)
            yield warning


def missing_percent_sign_warning(
    checker: TargetChecker, criterion: str, value: Fraction, unit: str | None, at: Span | None
) -> Diagnostic | None:
    """Return the diagnostic for a target without a per cent sign that seems to be a fraction or an amount, or None.

    A target to reach is refused. A ceiling only gets a warning, since small and large ones are usual.
    *unit* is the one that signed the target, or None if the covenant fixes it.
    """
    is_fraction = checker.is_fraction(value)
    if is_fraction and unit is None:
        line = checker.target.line.id
        code = FRACTION_FOR_PERCENT if checker.is_more_better else FRACTION_AS_CEILING
        return diagnostic(code, at, line=line, value=value, meant=value * HUNDRED)
    if is_fraction:
        name = word("targets.named").filled(criterion)
        meant = value * HUNDRED
        return diagnostic(SIGNED_FRACTION, at, measure=name, unit=unit, value=value, meant=meant)
    if checker.is_amount(value):
        return diagnostic(
            AMOUNT_FOR_PERCENT if checker.is_more_better else AMOUNT_AS_CEILING,
            at,
            target=target_name(criterion, unit),
            value=value,
            meaning=checker.meaning,
        )
    return None


def target_name(criterion: str, unit: str | None) -> Text:
    """Return the name of a target in a message."""
    if unit is None:
        return word("targets.named").filled(criterion)
    return word("targets.of_unit").filled(criterion, unit)


def grouped_amount_text(value: Fraction) -> Text:
    """Return an amount with its thousands set off, so that its scale can be seen."""
    return Text.each(partial(format_number, value))


def _checkers_of(node: Criterion | Filling, covenant: Covenant) -> list[TargetChecker]:
    targets = (target for line in node.lines for target in targets_of(line))
    return [TargetChecker(target, covenant, node.ready) for target in targets]


def _numbers(covenant: Covenant, units: Sequence[Registration]) -> Iterator[_Number]:
    """Yield the targets that the covenant fixes, and then those of each unit; units that sign alike share checkers."""
    criteria = {criterion.id: criterion for criterion in covenant.criteria}
    left_to_units = []
    for criterion in criteria.values():
        for checker in _checkers_of(criterion, covenant):
            fixed_value = checker.target.value({})
            if fixed_value is None:
                left_to_units.append((checker, criterion))
            else:
                yield _Number(checker, criterion, fixed_value)

    # A unit's targets are those that the covenant leaves to it, and those in its own slots.
    checkers_by_filling: dict[Filling, list[TargetChecker]] = {}
    for position, unit in enumerate(units):
        unit_targets = list(left_to_units)
        for slot, filling in unit.slots.items():
            shared = filling.shared  # the filling without the unit's own numbers
            if shared not in checkers_by_filling:
                checkers_by_filling[shared] = _checkers_of(shared, covenant)
            unit_targets += [(checker, criteria[slot]) for checker in checkers_by_filling[shared]]
        registered = all_targets(unit)
        for checker, criterion in unit_targets:
            value = checker.target.value(registered)
            if value is not None:  # else it is not registered yet, or is a figure
                yield _Number(checker, criterion, value, unit.unit, position, registered)


def _check_steps(numbers: Sequence[_Number], document: Document) -> Iterator[Diagnostic]:
    """Warn of an indicator's bonus for whole steps under a ceiling, where no unit has room for one step.

    Under a ceiling of 0.5 %, no rate can be a whole percentage point lower.
    """
    numbers_by_line = defaultdict(list)
    for number in numbers:
        line = number.checker.target.line
        if line.is_of_indicator and line.rule.id == "core.exceed_points":
            numbers_by_line[line.id].append(number)
    for line_numbers in numbers_by_line.values():
        # The highest ceiling leaves the most room below it. If a step does not fit there, it fits for no unit.
        highest = max(line_numbers, key=lambda number: number.value)
        target = highest.checker.target
        step = target.line.settings.get("per")
        counts_whole_steps = target.line.bound.get("steps_of") == "whole"
        is_rate = highest.checker.is_percent and target.quantity.low == 0
        is_ceiling = target.direction < 0
        if step and counts_whole_steps and is_rate and is_ceiling and 0 < highest.value < step:
            name = highest.criterion.id
            at = document.places.of(document.places.nodes[name])
            yield diagnostic(STEP_OUT_OF_REACH, at, criterion=name, step=step, value=highest.value)


def _peer_ranges(numbers: Sequence[_Number]) -> Mapping[Hashable, Sequence[Fraction]]:
    """Return, for each figure with a suspiciously small target, the range of the other units' targets.

    If one unit signs 0.9 % where others sign from 85 % to 95 %, that figure gets `(85, 95)`, which shows that 90 % was
    meant. Small means below 1 %, and only targets above 1 % go into the range.
    """
    percents = [number for number in numbers if number.signer and number.checker.is_percent]
    figures = {_figure_of(number) for number in percents if _is_below_one(number.value)}
    if not figures:
        return {}
    values = defaultdict(list)
    for number in percents:
        if _figure_of(number) in figures and number.value > 1:
            values[_figure_of(number)].append(number.value)
    return {figure: (min(large), max(large)) for figure, large in values.items()}


def _is_below_one(value: Fraction) -> bool:
    return 0 < value.numerator < value.denominator


def _figure_of(number: _Number) -> Hashable:
    """Return a key that is equal for the targets of different units that are about the same figure."""
    target = number.checker.target
    return (target.figure or target.line.id, target.setting)


def _check_number(
    number: _Number,
    peers: Mapping[Hashable, Sequence[Fraction]],
    document: Document,
    signed: Document,
) -> Diagnostic | None:
    """Return the warning for a per cent that seems a fraction or an amount, or for an amount with a tiny step."""
    checker = number.checker
    if checker.is_percent:
        warning = _check_percent(number, peers)
    elif (step := number.tiny_step) is not None:
        warning = diagnostic(
            TINY_STEP,
            target=target_name(number.criterion.id, number.signer),
            value=grouped_amount_text(number.value),
            step=grouped_amount_text(step),
            steps=grouped_amount_text(number.value / HUNDRED / step),  # in 1 % of the target
            meaning=checker.meaning,
        )
    else:
        warning = None
    # A small number is taken as meant if the same line sets a larger limit for that figure.
    if warning is None or _has_larger_limit(number):
        return None
    text, span = _find_written(number, document, signed)
    # Whoever typed "0.9%" with the sign means it. A per cent that is not found in a file is a sector's
    # default, or was copied by `like` and gets its warning in the original criterion.
    if checker.is_percent and (not text or has_percent_sign(text)):
        return None
    if checker.is_percent and _is_worded_as_percent(number.criterion.wording, number.value):
        return None
    return evolve(warning, span=span)


def _check_digits(number: _Number, document: Document, signed: Document) -> Diagnostic | None:
    """Return the warning for a unit's target that lies between two possible results, as 299.2 jobs do."""
    if number.signer is None:
        return None
    grain = number.checker.grain  # the step between results
    if grain is None or not number.value % grain:  # no fixed step, or a result can equal the target
        return None
    below = number.value // grain * grain
    shown = number.value
    if decimal_places(shown) is None:  # an endless decimal
        shown = round_without_crossing(shown, below, below + grain)
    return diagnostic(
        FINER_THAN_RESULTS,
        _place_of_signed_target(number, document, signed),
        target=target_name(number.criterion.id, number.signer),
        value=grouped_amount_text(shown),
        below=grouped_amount_text(below),
        above=grouped_amount_text(below + grain),
    )


def _place_of_signed_target(number: _Number, document: Document, signed: Document) -> Span:
    """Return where a unit wrote a target. Its key is tried first, since a scaled number is not found by its digits."""
    target = number.checker.target
    for key in (target.line.id, number.criterion.id):
        path = ("units", number.position, "targets", key, target.setting)
        if isinstance(signed.at(path), Scalar):
            return signed.places.of(path)
    _, place = _find_written(number, document, signed)
    return place


def _check_percent(
    number: _Number, peers: Mapping[Hashable, Sequence[Fraction]]
) -> Diagnostic | None:
    """Return the warning for a target in per cent that seems a fraction or an amount, or None.

    A unit's target below 1 % is first compared with its *peers*, the range of other units' targets above 1 %.
    """
    checker = number.checker
    value = number.value
    if MIN_USUAL_PERCENT <= value <= MAX_USUAL_PERCENT:
        return None
    others = peers.get(_figure_of(number)) if _is_below_one(value) else None
    if others and number.signer is not None:
        if (warning := _fraction_among_peers(number, number.signer, others)) is not None:
            return warning
        # Beside others of 2 %, a target of 0.8 % is plausible. But nobody promises so little of a plan.
        others_are_small_too = value * FAR_BELOW_FACTOR >= max(others)
        if others_are_small_too and not checker.is_percent_of_plan:
            return None
    # Where the peers do not decide it, the kind of figure does.
    return missing_percent_sign_warning(checker, number.criterion.id, value, number.signer, at=None)


def _fraction_among_peers(
    number: _Number, signer: str, others: Sequence[Fraction]
) -> Diagnostic | None:
    """Return the warning, still without its place, for a target such as 0.9 among *others* from 85 % to 95 %."""
    name = word("targets.named").filled(number.criterion.id)
    no_place = Span("", 1, 1)
    suspect = (number.value, signer, no_place)
    highest_possible = number.checker.target.quantity.high
    warnings = fraction_scale_warnings(name, highest_possible, small=[suspect], large=others)
    return next(warnings, None)


def _has_larger_limit(number: _Number) -> bool:
    """Say whether the line also compares the same figure with a larger number, which shows the scale of both."""
    target = number.checker.target
    others = (other for other in targets_of(target.line) if other.figure == target.figure)
    return any((other.value(number.registered) or 0) > number.value for other in others)


def _find_written(number: _Number, document: Document, signed: Document) -> tuple[str, Span]:
    """Return a target as it was typed, and its place; if it is not found, "" and the place of its unit or criterion.

    Compiled lines do not keep their text, so the files are searched for a setting that has this value.
    """
    target = number.checker.target
    criterion = number.criterion.id
    criterion_path = document.places.nodes[criterion]
    # List where the target may be written, each as a file and a path in it, the most specific first.
    if number.signer is None:  # the covenant fixes it
        fallback = document.places.of(criterion_path)
        searched = [(document, document.places.items[target.line.id]), (document, criterion_path)]
    else:
        unit_path: PathKey = ("units", number.position)
        fallback = signed.places.of((*unit_path, "slots", criterion))
        searched = [
            (signed, (*unit_path, "targets", target.line.id)),
            (signed, (*unit_path, "targets", criterion)),
            (signed, (*unit_path, "slots", criterion)),
            (document, (*criterion_path, "registered")),  # a slot's rule may fix the target
        ]
    for file, start in searched:
        matches = [
            (path, text)
            for path, text in _texts(file.at(start), start)
            if _is_setting(path) and _may_mean(text, number.value)
        ]
        if matches:
            # The target's own key is preferred, but a ready criterion may call it otherwise.
            by_own_key = ((path, text) for path, text in matches if path[-1] == target.setting)
            path, text = next(by_own_key, matches[0])
            return text, file.places.of(path)
    return "", fallback


def _is_worded_as_percent(wording: str | None, value: Fraction) -> bool:
    """Say whether a criterion's own words give *value* with its sign, which the lines read from them leave out."""
    percents = re.findall(r"(?<![\d.,])(\d[\d.,]*)\s*%", wording or "")
    return any(_may_mean(digits, value) for digits in percents)


def _is_setting(path: PathKey) -> bool:
    return path[-2] == "with" or "targets" in path


def _may_mean(text: str, value: Fraction) -> bool:
    """Say whether the digits in *text* give *value*, with either a point or a comma as the decimal mark."""
    digits, _ = split_amount(text)
    return value in numbers_by_decimal_mark(digits).values()


def _texts(value: Plain, path: PathKey) -> Iterator[tuple[PathKey, str]]:
    """Yield the path and the text of every single value inside *value*, which is at *path*."""
    if isinstance(value, Scalar):
        yield path, value.text
        return
    children: Iterable[tuple[Any, Plain]] = (
        value.items() if isinstance(value, dict) else enumerate(value)
    )
    for key, child in children:
        yield from _texts(child, (*path, key))


def _check_signed_tables(units: Sequence[Registration], signed: Document) -> Iterator[Diagnostic]:
    """Check the tables in the lines that units put into their slots."""
    lines_with_tables: dict[Filling, list[Line]] = {}
    for position, unit in enumerate(units):
        for slot, filling in unit.slots.items():
            # Units that differ only in their targets share their lines, which are thus searched once.
            shared = filling.shared
            if shared not in lines_with_tables:
                lines_with_tables[shared] = [line for line in shared.lines if _tables(line)]
            for line in lines_with_tables[shared]:
                for warning in _check_tables(line, signed, ("units", position, "slots", slot)):
                    values = FrozenDict({**warning.values, SIGNER: Text.same(unit.unit)})
                    yield evolve(warning, values=values)


def _tables(line: Line) -> dict[str, Table]:
    return {name: table for name, table in line.bound.items() if isinstance(table, Table)}


def _check_tables(
    line: Line, document: Document, line_path: PathKey, wording: str | None = None
) -> Iterator[Diagnostic]:
    """Report a table whose limits for a per cent are all fractions, such as 0.9, so that everybody passes them."""
    for setting, table in _tables(line).items():
        for column, name in enumerate(table.columns):
            quantity = line.sources[name].quantity
            if quantity.unit is not Unit.PERCENT:
                continue
            limits = (limit for row in table.rows for limit in row.bands[column].limits)
            highest = max(limits, default=Fraction(0))
            meant = highest * HUNDRED
            # Only a highest limit just below 1 is suspect, and only if a hundred times it is possible.
            if not LEAST_SUSPECT_FRACTION <= highest < 1 or not quantity.range.contains(meant):
                continue
            if _is_worded_as_percent(wording, highest):
                continue
            # A per cent sign in any key or value of the written table shows that it is meant so.
            texts = _texts(document.at(line_path), line_path)
            entries = (f"{path[-1]} {text}" for path, text in texts if setting in path)
            if not any("%" in entry for entry in entries):
                at = document.places.of((*line_path, "with", setting), key=True)
                is_more_better = _is_more_better(line, table, column, meant)
                code = FRACTION_FOR_PERCENT if is_more_better else FRACTION_AS_CEILING
                yield diagnostic(code, at, line=line.id, value=highest, meant=meant)


def _is_more_better(line: Line, table: Table, column: int, large: Fraction) -> bool:
    """Say whether a unit does better with a *large* figure in one *column* of a table than with 0."""

    def most_points(figure: Fraction) -> Fraction:
        points = (row.points for row in table.rows if row.bands[column].holds(figure))
        return max(points, default=table.otherwise or Fraction(0))

    gain = most_points(large) - most_points(Fraction(0))
    return gain > 0 if line.effect in (Effect.AWARD, Effect.BONUS) else gain < 0
