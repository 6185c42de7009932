"""What a unit's form asks in the round of targets: a value for each open target, and then the cells of each slot."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import covenant_rules as cr
from attrs import evolve
from covenant_rules.types import TargetDescription
from django.utils.translation import gettext as _

from covenant_rules_server.state import targets
from covenant_rules_server.state.caching import cached
from covenant_rules_server.state.fillings import TARGET_NAMES, fixed_target
from covenant_rules_server.state.keys import Key, Prefix
from covenant_rules_server.state.question_types import Question, Section, section_heading
from covenant_rules_server.state.ready_indicators import DIRECTIONS, ready_indicators, titled
from covenant_rules_server.state.rule_sentences import rule_sentences
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.wording import grouped, labels, language, points, spoken

Options = tuple[tuple[str, str], ...]  # each as its stored value and its label


@cached(1_024)
def _descriptions(rules: Rules, unit: str) -> dict[tuple[str, str], TargetDescription]:
    """Return the description of each target of a unit, by its line and setting."""
    descriptions = cr.describe_targets(rules.bloc, unit=rules.registrations[unit].unit)
    return {(description.line, description.setting): description for description in descriptions}


def _description_in(filling: Any, rules: Rules, unit: str) -> TargetDescription | None:
    """Return the description of the target that the row of a filled slot asks for."""
    scoring_lines = [line.id for line in filling.lines if line.effect == "award"]
    for description in reversed(_descriptions(rules, unit).values()):  # of several scoring lines, the last has it
        if description.line in scoring_lines and description.setting in TARGET_NAMES:
            return description
    return None


def target_sections(rules: Rules, unit: str) -> tuple[Section, Section]:
    """Return the section of a unit's target values, and that of its slots."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[unit]
    open_questions = []
    keys_without_value = set()
    for target in targets.open_targets(covenant, registration):
        open_questions.append(_target_question(rules, unit, target))
        if registration.targets.get((target.line, target.setting)) is None:
            keys_without_value.add(targets.row_key(covenant, registration, target))
    return (
        Section(section_heading(_("Mức đăng ký")), open_questions),
        Section(section_heading(_("Chỉ tiêu")), _slot_rows(rules, unit, keys_without_value)),
    )


def _target_question(rules: Rules, unit: str, target: targets.Target) -> Question:
    """Return the question for one open target, with the value that is in force."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[unit]
    value = registration.targets.get((target.line, target.setting))
    value_text = "" if value is None else grouped(target.quantity.format(value, language()))

    title = spoken(target.title)
    unit_hint = target.unit_hint
    how = ""
    if description := _descriptions(rules, unit).get((target.line, target.setting)):
        title = spoken(titled(target.title, description))
        unit_hint = description.figure.vi
        how = _target_hint(description, has_periods=bool(covenant.periods))
    elif target.quantity.unit != "count":  # without a description, the title at least says what to type, such as a rate
        title = f"{title} ({spoken(target.quantity.name)})"
    if target.setting != "target":  # the unit registers another setting of the line, which needs its name
        title = f"{title}: {target.setting}"

    # The form asks only once for a number that several lines share, so the question is hidden if another field
    # asks for it. But if that field is a slot's cell, this question stays to show the number in force.
    asking_key = targets.row_key(covenant, registration, target)
    is_asked_elsewhere = asking_key != target.key
    shows_value_of_slot = Key.parse(asking_key).prefix == Prefix.SLOT and bool(value_text)
    criterion_ids = {line.id: criterion.id for criterion in covenant.criteria for line in criterion.lines}
    return Question(
        target.key,
        "measure",
        title,
        number=criterion_ids.get(target.line, target.line),
        target=value_text,
        how=how,
        quantity=target.quantity,
        unit_hint=unit_hint,
        spare=is_asked_elsewhere and not shows_value_of_slot,
    )


def _slot_rows(rules: Rules, unit: str, keys_without_value: set[str]) -> list[Question]:
    """Return the heading and the cells of each slot. A rule is printed once above the slots that share it."""
    covenant = rules.bloc.covenant
    ready_options = _ready_options(covenant)
    rows = []
    previous_rule = ""
    for criterion in covenant.criteria:
        if not criterion.slot:
            continue
        rule = "\n".join(rule_sentences(rules, criterion.id))
        if rule and rule != previous_rule:
            rows.append(Question("#rule", "rule", rule))
        previous_rule = rule
        heading, target_cell = _heading_and_target_cell(criterion, rules, unit, keys_without_value)
        rows.append(heading)
        for question in _slot_cells(criterion, target_cell, ready_options):
            hint = _cell_hint(question.cell, has_rule=criterion.slot.with_ is not None)
            rows.append(evolve(question, how=hint, slot_title=spoken(criterion.title)))
    return rows


def _target_hint(description: TargetDescription, *, has_periods: bool) -> str:
    """Return what to enter for a target whose indicator the covenant states."""
    hint = _("Ghi mức được giao cho từng kỳ.") if has_periods else _("Ghi mức được giao; kết quả sẽ báo cáo sau.")
    if description.better == "lower":
        goal = _("Kết quả không cao hơn mức này là đạt.")
    else:
        goal = _("Kết quả từ mức này trở lên là đạt.")
    return f"{hint} {goal}"


def _cell_hint(cell: str, *, has_rule: bool) -> str:
    """Return what to enter in one cell of a slot's row."""
    hints = {
        "title": _("Việc được đo, ví dụ: Trồng rừng. Để cộng được với đơn vị khác, ghi đúng cùng một tên."),
        "unit": _("Ví dụ: ha, %, triệu đồng."),
        "target": _("Chỉ ghi số, theo đơn vị tính ấy."),
        "merge": _("Thu ngân sách thì cộng lại; thu nhập đầu người thì lấy bình quân."),
    }
    if has_rule:
        hints["way"] = _("Tai nạn, hộ nghèo, suy dinh dưỡng thì càng thấp càng tốt.")
    else:
        hints["way"] = _("Tai nạn, hộ nghèo, suy dinh dưỡng thì không được quá mức đăng ký.")
    return hints.get(cell, "")


def _heading_and_target_cell(
    criterion: Any, rules: Rules, unit: str, keys_without_value: set[str]
) -> tuple[Question, Question]:
    """Return the heading of a slot and the cell for its target. Both say what fills the slot now, if anything does."""
    heading = Question("#", "section", spoken(criterion.title), criterion.id, points(criterion.points))
    cell_title = _("Mức đăng ký cho từng kỳ") if rules.bloc.covenant.periods else _("Mức đăng ký")
    cell = Question(targets.slot_key(criterion.id, "target"), "measure", cell_title, quantity=targets.AMOUNT)
    filling = rules.registrations[unit].slots.get(criterion.id)
    if not filling:
        return heading, cell

    title = filling.title or criterion.title
    if description := _description_in(filling, rules, unit):
        # The `unit_hint` should name what is counted. Usually the measure's title does. But in a slot without a rule
        # all units report under one measure with a general title, so the name that the unit typed is taken.
        if targets.typed_measure(filling) and description.figure.vi != title.vi:
            cell = evolve(cell, quantity=description.quantity, unit_hint=title.vi)
        else:
            cell = evolve(cell, quantity=description.quantity, unit_hint=description.figure.vi)
            title = titled(title, description)

    if cell.key in keys_without_value:  # the indicator is chosen, but its number is missing
        how = _("Đang áp dụng: {}. Hãy ghi mức đăng ký.").format(spoken(title))
    elif fixed := fixed_target(filling):  # a new number alone would change the target
        number = grouped(fixed.quantity.format(fixed.value, language()))
        sign = " %" if fixed.quantity.unit == "percent" else ""
        how = _("Đang áp dụng: {}, mức {}. Muốn đổi mức, chỉ cần ghi mức mới.").format(spoken(title), number + sign)
    else:
        how = _("Đang áp dụng: {}. Để trống bên dưới thì giữ nguyên.").format(spoken(title))
    return evolve(heading, how=how), evolve(cell, in_force=spoken(title))


def _slot_cells(criterion: Any, target_cell: Question, ready_options: Options) -> Iterator[Question]:
    """Yield the cells of a slot's row in their order. Those that this slot does not ask for are spare."""
    keys = {name: targets.slot_key(criterion.id, name) for name in targets.SLOT_CELLS}
    has_rule = criterion.slot.with_ is not None
    own_settings = targets.own_settings(criterion.slot)

    # A ready indicator, or the name and the unit of measure of one's own.
    offers_ready = has_rule and ready_options
    yield Question(keys["use"], "measure", _("Chỉ tiêu có sẵn"), choices=ready_options, spare=not offers_ready)
    yield Question(keys["title"], "measure", _("Hoặc tên chỉ tiêu riêng") if has_rule else _("Tên chỉ tiêu"))
    yield Question(keys["unit"], "measure", _("Đơn vị tính"))
    # Under a rule the unit says only whether more or less is better. Without one it chooses the scoring and the bonus.
    if has_rule:
        yield Question(keys["way"], "measure", _("Cao hay thấp là tốt"), choices=_options(DIRECTIONS))
    else:
        yield Question(keys["way"], "measure", _("Cách tính điểm"), choices=_options(targets.WAYS))
    yield evolve(target_cell, spare="target" not in own_settings)
    bonus_title = _("Điểm thưởng cho mỗi đơn vị tính vượt mức")
    has_own_bonus = criterion.limits.bonus and not has_rule
    yield Question(keys["bonus"], "measure", bonus_title, quantity=targets.AMOUNT, spare=not has_own_bonus)
    if not has_rule:
        return
    # Whether the figures of several units add up, and the settings that the rule may leave to each unit.
    yield Question(keys["merge"], "measure", str(targets.ADDS_UP), choices=_options(labels("merge", "sum", "mean")))
    for name, title in targets.RULE_LABELS.items():
        choices = _options(targets.RULE_CHOICES.get(name, {}))
        quantity = None if choices else targets.AMOUNT
        is_spare = name not in own_settings
        yield Question(keys[name], "measure", str(title), quantity=quantity, choices=choices, spare=is_spare)


def _options(labels: dict[str, Any]) -> Options:
    return tuple((name, str(label)) for name, label in labels.items())


def _ready_options(covenant: cr.Covenant) -> Options:
    """Return the sectors' indicators whose legal texts are still in force in the year."""
    return tuple(
        (name, indicator.label)
        for name, indicator in ready_indicators().items()
        if not covenant.year.after(indicator.ready.source.until)
    )
