"""A slot's *rule*: the settings under its `with`, by which the indicator of every unit becomes points.

They are kept as text, such as `{"each": "0.5", "per": "1%"}` for a bonus of half a point for each per cent above the
target. A setting that is `registered` is left to the units, as the target is by default. `Ready` is a unit's indicator.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import partial

from attrs import evolve

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import decimal_places
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.covenant.setting_numbers import read_setting
from covenant_rules._engine.formula.amounts import (
    compound_amount,
    numbers_by_decimal_mark,
    split_amount,
)
from covenant_rules._engine.formula.computed_numbers import round_to_float_precision
from covenant_rules._engine.formula.quantity import ANY, STATED_POINTS, unambiguous_text
from covenant_rules._engine.formula.typed_numbers import has_percent_sign, parse_typed_number
from covenant_rules._engine.formula.units_of_measure import is_unit_of_measure
from covenant_rules._engine.model.terms import REGISTERED
from covenant_rules._engine.model.values import Plain, Scalar
from covenant_rules._engine.rules.indicators import (
    AGAINST,
    BONUS_SETTINGS,
    CHOICES,
    EACH_SETTING,
    OTHER_NAMES,
    SETTINGS,
    TARGET,
    with_default_settings,
)
from covenant_rules._engine.rules.ready import Ready, common_setting_name, with_indicator_lines
lazy from covenant_rules._compiler.documents.problems import PathKey, Problems
lazy from covenant_rules._engine.compiled.bloc import Filling, Registration
lazy from covenant_rules._engine.compiled.covenant import Covenant

UNKNOWN_CHOICE = "E216"
UNKNOWN_SETTING = "E275"
MISSING_SETTING = "E276"
NOT_ABOVE_ZERO = "E277"
COMPARED_IN_A_SLOT = "E382"
OWN_SETTING = "E412"
NO_INDICATOR = "E413"
SCORED_DIFFERENTLY = "W414"

SlotRule = Mapping[str, str]


def checked_rule(rule: SlotRule | None, path: PathKey, problems: Problems) -> SlotRule | None:
    """Return the valid settings of a slot; the others are reported here, and not again for each unit."""
    if rule is None:
        return None
    known = [name for name in SETTINGS if name != AGAINST]
    valid = {}
    for name, text in rule.items():
        at = (*path, name)
        if name == AGAINST:  # units register different figures, so the bloc has no best one
            problems.add(COMPARED_IN_A_SLOT, at, key=True)
        elif name not in known:
            problems.add_unknown_name(UNKNOWN_SETTING, at, key=True, setting=name, settings=known)
        elif name in BONUS_SETTINGS and EACH_SETTING not in rule:  # a bonus needs `each`
            problems.add(MISSING_SETTING, at, key=True, setting=EACH_SETTING)
        elif text == REGISTERED or text in CHOICES.get(name, ()):
            valid[name] = text
        elif name in CHOICES:
            problems.add_unknown_name(UNKNOWN_CHOICE, at, word=text, words=CHOICES[name])
        elif (number := _checked_number(name, text, at, problems)) is not None:
            valid[name] = number
    return FrozenDict(valid)


def _checked_number(name: str, text: str, path: PathKey, problems: Problems) -> str | None:
    """Return a number of the rule, spelt so that it is the same number for every unit's figure; None if it is faulty.

    The target and the step `per` are amounts of the figure, and keep a unit of measure. Other numbers are points.
    """
    is_amount = name in (TARGET, "per")
    if is_amount and compound_amount(text):  # such as "1 giờ 30 phút" (1 hour 30 minutes)
        return text
    number_text, unit = _split_off_unit(text) if is_amount else (text, "")
    quantity = ANY if is_amount else STATED_POINTS
    problems_before = len(problems.diagnostics)
    read_typed = partial(parse_typed_number, quantity=quantity)
    number = read_setting(number_text, quantity, path, problems, read_typed)
    if number is not None and name != TARGET and number <= 0:  # only a target may be 0 or less
        problems.add(NOT_ABOVE_ZERO, path, setting=name)
        return None
    has_warning = len(problems.diagnostics) > problems_before
    # Old records dropped a number that got a warning, such as 1.000, which might mean a thousand.
    if number is None or (has_warning and undone("slot-keeps-doubted-number")):
        return None
    return _unambiguous_spelling(number, text, number_text, unit)


def _split_off_unit(text: str) -> tuple[str, str]:
    """Return the number and the unit of measure in *text*; without a known unit, the whole text and ""."""
    digits, unit = split_amount(text)
    return (digits, unit) if is_unit_of_measure(unit) else (text, "")


def _unambiguous_spelling(number: Fraction, text: str, number_text: str, unit: str) -> str:
    """Spell a *number* that was read from *number_text*, with the per cent sign or the *unit* of its whole *text*."""
    # Reading may have turned 66.6666666666667 into 200/3. That is written as a decimal again, since a fraction
    # could take no unit of measure. It becomes 200/3 once more when it is read for a unit's figure.
    was_typed_as_decimal = "/" not in number_text
    if was_typed_as_decimal and decimal_places(number) is None:
        number = round_to_float_precision(number)
    if has_percent_sign(text):
        return f"{unambiguous_text(number)}%"
    return f"{unambiguous_text(number)} {unit}".strip()


def rule_text(rule: SlotRule) -> str:
    """Return a slot's rule as a file writes it, with its defaults."""
    return ", ".join(f"{name}: {text}" for name, text in with_default_settings(rule).items())


def left_to_units(rule: SlotRule, ready: Ready) -> list[str]:
    """Return the settings that a unit gives: the `registered` ones, and those that further lines of *ready* need."""
    with_default_target = {TARGET: REGISTERED, **rule}
    registered = [name for name, text in with_default_target.items() if text == REGISTERED]
    further = [name for name in under_slot(ready, {}).required if name not in SETTINGS]
    return [*registered, *further]


def under_slot(ready: Ready, words: Mapping[str, str]) -> Ready:
    """Return *ready* with the standard lines that the settings in *words* need, and without the sector's own bonus.

    Numbers do not change the lines, so they are blanked, and one cached result serves all of them.
    """
    choices = [(name, text if name in CHOICES else "") for name, text in words.items()]
    return _with_choices(ready, frozenset(choices))


@once_per_value
def _with_choices(ready: Ready, choices: frozenset[tuple[str, str]]) -> Ready:
    return with_indicator_lines(evolve(ready, optional=FrozenDict()), dict(choices))


def settings_under(
    rule: SlotRule, ready: Ready, written: Mapping[str, Plain], path: PathKey, problems: Problems
) -> dict[str, Plain] | None:
    """Return the settings of a slot with those that a unit has *written*, or None with the problems added.

    A unit may write what the slot leaves to it, and may repeat what the slot has fixed.
    """
    before = len(problems.diagnostics)
    fixed = with_default_settings(rule)
    allowed = left_to_units(rule, ready)

    # Check what the unit wrote.
    settings = dict(written)
    for key, value in written.items():
        name = common_setting_name(ready, key)
        is_repeated = isinstance(value, Scalar) and _is_same(value.text, fixed.get(name, ""))
        if name not in allowed and not is_repeated:
            problems.add(
                OWN_SETTING, (*path, "with", key), key=True, setting=key, rule=rule_text(rule)
            )
        elif name == TARGET and isinstance(value, Scalar) and value.is_null:
            settings[key] = Scalar(REGISTERED)  # it is still awaited

    # Add the slot's settings that the unit did not write.
    written_names = {common_setting_name(ready, key) for key in written}
    for name, text in fixed.items():
        if name in written_names:
            continue
        # A unit may register its target later. But a choice or the bonus's cap is needed now, to build the lines.
        if text == REGISTERED and name in (*CHOICES, "most"):
            problems.add(MISSING_SETTING, path, key=True, setting=name)
        settings[name] = Scalar(text)
    return settings if len(problems.diagnostics) == before else None


def _is_same(text: str, fixed: str) -> bool:
    """Say whether a unit's *text* only repeats a setting that the slot has *fixed*."""
    digits, unit = split_amount(text)
    fixed_digits, fixed_unit = split_amount(fixed)
    if not fixed_digits:  # a word
        return text == fixed
    # The sets of possible readings are compared, so that "0,5" repeats "0.5".
    numbers = set(numbers_by_decimal_mark(digits).values())
    return unit == fixed_unit and numbers == set(numbers_by_decimal_mark(fixed_digits).values())


def warn_of_unequal_slots(
    covenant: Covenant, units: Sequence[Registration], problems: Problems
) -> None:
    """Warn of each slot whose `wording` states one way of scoring, although units have registered different ones.

    That can happen only in a slot without a rule under `with`, where each unit brings its own.
    """
    for criterion in covenant.criteria:
        if criterion.slot is None or criterion.slot.with_ is not None or not criterion.wording:
            continue
        first_unit_by_rule: dict[object, int] = {}
        for number, unit in enumerate(units):
            if criterion.id in unit.slots:
                first_unit_by_rule.setdefault(_scoring_key(unit.slots[criterion.id]), number)
        if len(first_unit_by_rule) > 1:
            first, second, *_ = first_unit_by_rule.values()
            problems.add(
                SCORED_DIFFERENTLY,
                ("units", second, "slots", criterion.id),
                slot=criterion.id,
                unit=units[first].title,
                other=units[second].title,
            )


def _scoring_key(filling: Filling) -> object:
    """Return a key that is equal for fillings that give points alike, whatever their figures and targets are."""
    lines = set()
    for line in filling.shared.lines:
        # A line's settings are its fixed numbers, the unit's own numbers, and its choices among words.
        own = {
            name: value
            for (line_id, name), value in filling.arguments.items()
            if line_id == line.id
        }
        choices = {name: value for name, value in line.bound.items() if isinstance(value, str)}
        settings = frozenset(
            (name, value)
            for name, value in (*line.settings.items(), *own.items(), *choices.items())
            if OTHER_NAMES.get(name, name) not in (TARGET, "better")
        )
        lines.add((line.effect, line.rule.id, settings, line.at_most))
    return frozenset(lines)
