"""The rule of a slot in words, for whatever indicator a unit registers.

A slot's *rule* is its settings as they were written, each a text or `REGISTERED` where every unit chooses:
the `target`, what a miss earns (`below`), and a bonus of `each` points for every step of size `per`, up to `most`.
A step is `counted` in the figure's own unit (`points`), or in per cent of the target (`relative`).
A `Method` words the rules of one criterion, here of the slot as one unit filled it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction

from covenant_rules._common.language import Language, key_for_count, number_text, say
from covenant_rules._engine.compiled.covenant import Criterion, Effect, Line
from covenant_rules._engine.compiled.printed_numbers import format_figure
from covenant_rules._engine.compiled.switches import Role
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.formula.amounts import compound_amount
from covenant_rules._engine.formula.quantity import POINTS, Quantity, Unit
from covenant_rules._engine.formula.typed_numbers import has_percent_sign
from covenant_rules._engine.model.terms import REGISTERED
from covenant_rules._engine.rules.indicators import EACH_SETTING, TARGET, with_default_settings
from covenant_rules._explain.rules.figure_methods import figure_texts
from covenant_rules._explain.rules.idle_gates import RELATIVE_BONUS
from covenant_rules._explain.rules.methods import Method
from covenant_rules._explain.rules.standard_points import IN_NUMBERS, Standard


def slot_rule_texts(
    criterion: Criterion, language: Language, standard: Standard = IN_NUMBERS
) -> list[str]:
    """Return the sentences of a slot's rule, such as "A miss earns nothing."; none where *criterion* states none."""
    if criterion.slot is None or criterion.slot.with_ is None:
        return []
    rule = with_default_settings(criterion.slot.with_)
    target = rule.get(TARGET, REGISTERED)
    texts = [say("slots.met", language), say(f"slots.below_{rule['below']}", language)]
    if target != REGISTERED:
        texts.insert(0, say("slots.target", language, _number(target, language)))
    if EACH_SETTING in rule:
        texts += _bonus_texts(rule, language, standard)
    if rule["below"] == "ratio":  # "A miss earns nothing if the target or the result is 0 or less."
        texts.append(say("slots.zero_ratio", language))
    # A target of 0 needs words if a unit may register one, or if the text writes it, as "0" or "0,0 %".
    may_be_zero = target == REGISTERED or not target.strip("0.,% ")
    if may_be_zero:
        texts += _zero_target_texts(rule, language)
    return texts


def _bonus_texts(rule: Mapping[str, str], language: Language, standard: Standard) -> Iterator[str]:
    """Yield "Each 1 % of the target by which the result beats the target adds 0.5 points; …", and any cap."""
    each = _points(rule[EACH_SETTING], language, standard)
    steps = say(f"slots.steps_of_{rule['steps_of']}", language)
    counted = _counted(rule)
    if rule["per"] == REGISTERED:
        yield say("slots.bonus", language, say("slots.registered_per", language), "", each, steps)
        yield say("slots.own_step", language, say(f"slots.step_{counted}", language))
    else:
        names_its_unit = counted == "points" and " " in rule["per"]  # as "1 tỷ" (a billion) does
        unit = "" if names_its_unit else say(f"slots.counted_{counted}", language)
        yield say("slots.bonus", language, _number(rule["per"], language), unit, each, steps)
    if "most" in rule:
        yield say("slots.most", language, _points(rule["most"], language, standard))


def _zero_target_texts(rule: Mapping[str, str], language: Language) -> Iterator[str]:
    """Yield what a target of 0 earns, where the rule takes a per cent of the target."""
    if rule["below"] == "proportion":
        yield _sentence("zero_target_missed", language)
    if EACH_SETTING in rule and _counted(rule) == "relative":
        yield _sentence("zero_target_no_bonus", language)
    elif EACH_SETTING in rule and _counted(rule) != "points":
        # Whether steps are per cent of the target depends on what the unit registers.
        yield say("slots.zero_if_relative", language)


def _counted(rule: Mapping[str, str]) -> str:
    """Return how steps are counted. One such as "1%" means points of a rate, and else per cent of the target."""
    if rule["counted"] == "points" and has_percent_sign(rule["per"]):
        return "per_cent"
    return rule["counted"]


def _number(written: str, language: Language) -> str:
    """Return a written number without its per cent sign, and with a decimal comma in Vietnamese."""
    if compound_amount(written):
        return written
    number = written.removesuffix("%").strip()
    return number.replace(".", ",") if language == "vi" else number


def _points(written: str, language: Language, standard: Standard) -> str:
    """Return written bonus points as "2 points", as a share of the *standard*, or as what the unit registers."""
    if written == REGISTERED:
        return say("slots.registered", language)
    number = _number(written, language)
    if not written.replace(".", "", 1).isdecimal():  # no plain decimal, so printed as written
        return say("slots.points", language, number)
    points = Fraction(written)
    share = standard.name(points, Effect.BONUS, language)
    return share or say(key_for_count("slots.points", points), language, number)


def _sentence(key: str, language: Language) -> str:
    return upper_first(say(f"clauses.{key}", language)) + "."


def indicator_text(method: Method) -> str:
    """Return what a unit's filling adds to its slot's rule: what it measures, in which direction, and its own steps.

    It is "" if the unit chose more than that, so that its *method* must be printed in full.
    """
    criterion = method.criterion
    language = method.language
    rule = criterion.slot.with_ if criterion.slot else None
    if rule is None or not criterion.items:
        return ""
    # The settings besides the target that each unit chooses. Only the bonus's step and points have short words.
    registered = [name for name, text in rule.items() if text == REGISTERED and name != TARGET]
    lines = list(criterion.lines)
    # The slot's rule gives a scoring line, and with `each` also a bonus.
    has_other_lines = len(lines) != (2 if EACH_SETTING in rule else 1)
    if has_other_lines or not set(registered) <= {EACH_SETTING, "per"}:
        return ""
    scoring_line = lines[0]
    if _has_figure_as_target(scoring_line):  # the cell for targets holds only numbers
        return ""
    last_line = lines[-1]  # the bonus, if there is one
    texts = list(_what_is_measured(method, scoring_line))
    caps = dict.fromkeys(cap for line in lines for cap in method.cap_texts(line))
    texts += [f"{upper_first(cap)}." for cap in caps]
    if _bars_zero_of_zero(last_line, scoring_line):  # "There is no bonus if the divisor is 0."
        texts.append(_sentence("no_cases_no_bonus", language))
    if gate := method.gate_to_print(last_line):
        texts.append(say("slots.gate", language, gate))
    texts += [_own_setting_text(method, last_line, name) for name in registered]
    return " ".join(texts)


def _has_figure_as_target(line: Line) -> bool:
    is_registered = (Role.TARGET, (line.id, TARGET)) in line.roles
    return TARGET not in line.settings and not is_registered


def _bars_zero_of_zero(bonus: Line, scoring_line: Line) -> bool:
    """Say whether a unit with nothing to do, such as 0 of 0 cases solved, is kept from the *bonus*."""
    # Either the bonus reads a share that counts 0 of 0 as its worst, or it needs `work`, such as cases, above 0.
    return bonus.sources != scoring_line.sources or bool(bonus.work)


def _what_is_measured(method: Method, line: Line) -> Iterator[str]:
    """Yield "FIGURE; DIRECTION.", which says whether more or less is better, and then the figure's definitions."""
    language = method.language
    figure_name, _method_without_name = method.split_off_subject()
    direction = say(f"choices.slot.better.{line.bound['better']}", language)
    yield "; ".join(filter(None, (figure_name, direction))) + "."
    for definition in figure_texts(line.sources.values(), method.covenant, language):
        yield definition.removesuffix(".") + "."


def _own_setting_text(method: Method, bonus: Line, name: str) -> str:
    """Return "Each step is 2 percentage points."; a setting that is not yet chosen gets dots to fill in by hand."""
    value = method.targets.get((bonus.id, name), bonus.settings.get(name))
    size = "………" if value is None else _own_size(bonus, name, value, method.language)
    return say(f"slots.own_{name}", method.language, size)


def _own_size(bonus: Line, setting: str, value: Fraction, language: Language) -> str:
    """Return the step that a unit registered, or its points for each step, with the unit of measure."""
    if setting == EACH_SETTING:
        return format_figure(value, POINTS, language, exactly=True)
    if bonus.rule.id == RELATIVE_BONUS:
        return number_text(value, language) + say("slots.counted_relative", language)
    if any(source.quantity.unit is Unit.PERCENT for source in bonus.sources.values()):
        return format_figure(value, Quantity(Unit.PERCENTAGE_POINT), language, exactly=True)
    return number_text(value, language)
