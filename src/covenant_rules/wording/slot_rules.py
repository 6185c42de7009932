"""The rule of a slot in words, for whatever indicator a unit registers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction

from covenant_rules.compiled.covenant import Criterion, Effect, Line
from covenant_rules.compiled.printed_numbers import format_figure
from covenant_rules.compiled.titles import upper_first
from covenant_rules.formula.amounts import compound_amount
from covenant_rules.formula.quantity import POINTS, Quantity, Unit
from covenant_rules.formula.typed_numbers import has_percent_sign
from covenant_rules.model.terms import REGISTERED
from covenant_rules.rules.indicators import EACH, TARGET, with_default_settings
from covenant_rules.text.language import Language, key_for_count, number_text, say
from covenant_rules.wording.figure_methods import figure_texts
from covenant_rules.wording.idle_gates import RELATIVE_BONUS
from covenant_rules.wording.methods import Method
from covenant_rules.wording.standard_points import IN_NUMBERS, Standard


def slot_rule_texts(
    criterion: Criterion, language: Language, standard: Standard = IN_NUMBERS
) -> list[str]:
    """Return the sentences of a slot's rule; none where *criterion* states none."""
    if criterion.slot is None or criterion.slot.with_ is None:
        return []
    rule = with_default_settings(criterion.slot.with_)
    target = rule.get(TARGET, REGISTERED)
    texts = [say("slots.met", language), say(f"slots.below_{rule['below']}", language)]
    if target != REGISTERED:
        texts.insert(0, say("slots.target", language, _number(target, language)))
    if EACH in rule:
        texts += _bonus_texts(rule, language, standard)
    if rule["below"] == "ratio":
        texts.append(say("slots.zero_ratio", language))
    if target == REGISTERED or not target.strip("0.,% "):
        texts += _zero_target_texts(rule, language)
    return texts


def _bonus_texts(rule: Mapping[str, str], language: Language, standard: Standard) -> Iterator[str]:
    each = _points(rule[EACH], language, standard)
    steps = say(f"slots.steps_of_{rule['steps_of']}", language)
    counted = _counted(rule)
    if rule["per"] == REGISTERED:
        yield say("slots.bonus", language, say("slots.registered_per", language), "", each, steps)
        yield say("slots.own_step", language, say(f"slots.step_{counted}", language))
    else:
        names_its_unit = counted == "points" and " " in rule["per"]
        unit = "" if names_its_unit else say(f"slots.counted_{counted}", language)
        yield say("slots.bonus", language, _number(rule["per"], language), unit, each, steps)
    if "most" in rule:
        yield say("slots.most", language, _points(rule["most"], language, standard))


def _zero_target_texts(rule: Mapping[str, str], language: Language) -> Iterator[str]:
    """Yield what a target of 0 earns, where the rule takes a per cent of the target."""
    if rule["below"] == "proportion":
        yield _sentence("zero_target_missed", language)
    if EACH in rule and _counted(rule) == "relative":
        yield _sentence("zero_target_no_bonus", language)
    elif EACH in rule and _counted(rule) != "points":
        yield say("slots.zero_if_relative", language)


def _counted(rule: Mapping[str, str]) -> str:
    if rule["counted"] == "points" and has_percent_sign(rule["per"]):
        return "per_cent"
    return rule["counted"]


def _number(written: str, language: Language) -> str:
    if compound_amount(written):
        return written
    number = written.removesuffix("%").strip()
    return number.replace(".", ",") if language == "vi" else number


def _points(written: str, language: Language, standard: Standard) -> str:
    if written == REGISTERED:
        return say("slots.registered", language)
    number = _number(written, language)
    if not written.replace(".", "", 1).isdecimal():
        return say("slots.points", language, number)
    points = Fraction(written)
    share = standard.name(points, Effect.BONUS, language)
    return share or say(key_for_count("slots.points", points), language, number)


def _sentence(key: str, language: Language) -> str:
    return upper_first(say(f"clauses.{key}", language)) + "."


def indicator_text(method: Method) -> str:
    """Return what a unit's filling adds to its slot's rule; nothing where its method must be told in full."""
    criterion = method.criterion
    language = method.language
    rule = criterion.slot.with_ if criterion.slot else None
    if rule is None or not criterion.items:
        return ""
    own = [name for name, text in rule.items() if text == REGISTERED and name != TARGET]
    lines = list(criterion.lines)
    has_other_lines = len(lines) != (2 if EACH in rule else 1)
    if has_other_lines or not set(own) <= {EACH, "per"}:
        return ""
    award = lines[0]
    bonus = lines[-1]
    measured, _ = method.without_subject()
    direction = say(f"choices.slot.better.{award.bound['better']}", language)
    texts = ["; ".join(filter(None, (measured, direction))) + "."]
    makings = figure_texts(award.sources.values(), method.covenant, language)
    texts += [making.removesuffix(".") + "." for making in makings]
    if award.sources != bonus.sources or bonus.work:
        texts.append(_sentence("no_cases_no_bonus", language))
    if gate := method.untold_gate(bonus):
        texts.append(say("slots.gate", language, gate))
    for name in own:
        value = method.targets.get((bonus.id, name), bonus.settings.get(name))
        size = "………" if value is None else _own_size(bonus, name, value, language)
        texts.append(say(f"slots.own_{name}", language, size))
    return " ".join(texts)


def _own_size(bonus: Line, setting: str, value: Fraction, language: Language) -> str:
    """Return the step that a unit registered, or its points for each step, with the unit of measure."""
    if setting == EACH:
        return format_figure(value, POINTS, language, exactly=True)
    if bonus.rule.id == RELATIVE_BONUS:
        return number_text(value, language) + say("slots.counted_relative", language)
    if any(source.quantity.unit is Unit.PERCENT for source in bonus.sources.values()):
        return format_figure(value, Quantity(Unit.PERCENTAGE_POINT), language, exactly=True)
    return number_text(value, language)
