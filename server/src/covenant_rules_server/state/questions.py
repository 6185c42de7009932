"""What the form of a unit asks in a round, in sections."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from fractions import Fraction
from functools import cached_property
from typing import Any

import covenant_rules as cr
from attrs import evolve, frozen
from covenant_rules.types import TargetDescription
from django.utils.translation import gettext as _

from covenant_rules_server.models import Round
from covenant_rules_server.state import targets
from covenant_rules_server.state.answers import FINAL
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.fillings import TARGET_NAMES, fixed_target
from covenant_rules_server.state.keys import Key, Mark, in_period, period_of, split_period
from covenant_rules_server.state.meanings import subjects
from covenant_rules_server.state.ready_indicators import DIRECTIONS, ready_indicators, titled
from covenant_rules_server.state.rules import HALF_YEAR, Rules
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.tasks import task_key
from covenant_rules_server.wording import (
    POINTS,
    Language,
    grouped,
    label,
    labels,
    language,
    points,
    printed_number,
    readable_id,
    spoken,
)


@frozen
class Question:
    """One row of a form: a heading or remark, whose key begins with `#`, or something to fill in.

    Attributes:
        choices: the answers to choose from, as they are kept and as they are read.
        unit_hint: the title of its measure, which may say that it is counted in millions.
        juror: the unit that gives this mark; empty where only the appraiser enters it; None where the unit does.
        spare: whether it is shown only when it has an answer.
        in_force: for the target of a filled slot, the indicator that a number alone is for.
        slot_title: for a cell of a slot, the title of that slot.
    """

    key: str
    kind: str
    title: str
    number: str = ""
    points: str = ""
    target: str = ""
    how: str = ""
    quantity: cr.Quantity | None = None
    choices: tuple[tuple[str, str], ...] = ()
    unit_hint: str = ""
    juror: str | None = None
    spare: bool = False
    in_force: str = ""
    slot_title: str = ""

    @property
    def is_asked(self) -> bool:
        """Whether something may be filled in."""
        return not self.key.startswith("#")

    @property
    def cell(self) -> str:
        """Which part of the row of a slot it asks for; nothing for any other question."""
        key = Key.parse(self.key)
        return key.part if key.mark == Mark.SLOT else ""

    @property
    def slot(self) -> str:
        """The id of the slot in whose row it stands; nothing for any other question."""
        return Key.parse(self.key).name if self.cell else ""

    @property
    def full_title(self) -> str:
        """Its title in a list, where the cells of all slots would read alike."""
        if not self.cell:
            return self.title
        return f"{printed_number(self.slot)} {self.slot_title}: {self.title}".strip()

    @property
    def highest_mark(self) -> Fraction | None:
        """The most that a juror may give; None where this is no mark, or one that is chosen from a list."""
        if self.juror and self.quantity and not self.choices:
            return self.quantity.high
        return None


@frozen
class Section:
    """Rows under a heading; those that are *seldom* needed are collapsed while they are empty."""

    heading: Question
    questions: list[Question]
    seldom: bool = False


@frozen
class Questionnaire:
    """A whole form; the *deciding* rows give no points, but may settle a tie, a class or an award."""

    sections: tuple[Section, ...]
    deciding: frozenset[str] = frozenset()

    @cached_property
    def by_key(self) -> dict[str, Question]:
        """The rows that ask for something."""
        questions = (question for section in self.sections for question in section.questions)
        return {question.key: question for question in questions if question.is_asked}


def questionnaire(snapshot: Snapshot, unit: str) -> Questionnaire:
    """Return the form of a unit, in the language of this request."""
    if snapshot.round.kind == Round.Kind.TARGETS:
        return Questionnaire(tuple(_target_sections(snapshot.rules, unit)))
    stage = HALF_YEAR if snapshot.round.kind == Round.Kind.MIDYEAR else FINAL
    return _questionnaire(snapshot.rules, unit, snapshot.round.period, stage, language())


def marks_of(snapshot: Snapshot, unit: str, juror: str) -> dict[str, Question]:
    """Return the rows in which one unit cross-scores another."""
    is_merged = snapshot.rules.registrations[unit].unit != unit
    if unit == juror or is_merged or juror not in snapshot.rules.bloc.covenant.jurors.values():
        return {}
    marks = {}
    for section in questionnaire(snapshot, unit).sections:
        rule = ""
        for question in section.questions:
            if question.kind == "criterion":
                rule = question.how
            elif question.is_asked and question.juror == juror:
                marks[question.key] = evolve(question, how=question.how or rule)  # the juror's page has no headings
    return marks


@cached(MAX_YEARS)
def reserved_keys(rules: Rules) -> frozenset[str]:
    """Return the keys, without a period, by which a unit could take a cross-scored criterion from its jurors."""
    covenant = rules.bloc.covenant
    marks = set(covenant.jurors)
    keys = []
    for content in covenant.contents:
        for criterion in content.criteria:
            if any(marks.intersection(line.measures) for line in criterion.lines):
                for node in (content.id, criterion.id):
                    keys += [Key(Mark.POINTS, node), Key(Mark.NOT_APPLICABLE, node)]
                keys += [Key(Mark.WAIVER, line.id) for line in criterion.lines]
    return frozenset(map(str, keys))


def sample_rows(rules: Rules) -> list[Any]:
    """Return the rows of the contents as a unit without targets sees them."""
    sample = evolve(rules.bloc, registrations=(cr.Registration("sample", cr.Text.same("sample")),))
    return [row for page in cr.questions(sample, "sample", language=language())[:-1] for row in page.rows[1:]]


def rule_sentences(rules: Rules, node: str) -> list[str]:
    """Return the library's words for how a criterion is scored, each rule after its question."""
    periods = [period.id for period in rules.bloc.covenant.periods]
    sentences = []
    number = ""
    for row in sample_rows(rules):
        number = row.number or number
        if number != node or period_of(row.key) in periods[1:]:
            continue
        if row.is_asked:
            sentences.append(f"{row.title}: {row.how}" if row.how else row.title)
        elif rule := _without_documents(row, rules.bloc.covenant):
            sentences.append(rule)
    return sentences


def _without_documents(row: Any, covenant: cr.Covenant) -> str:
    """Return how a row is scored, without the documents to hand in, with which that of a criterion ends."""
    how: str = row.how
    if row.kind != "criterion":
        return how
    criterion: Any = covenant.nodes[row.number]
    documents = (criterion.documents or "").strip()
    return how.removesuffix(documents).rstrip().removesuffix(f"{label('documents')}:").rstrip()


def key_title(rules: Rules, key: str) -> str:
    """Return what a figure is about, with its period."""
    subject, period = split_period(key)
    periods = [candidate.title for candidate in rules.bloc.covenant.periods if candidate.id == period]
    return ", ".join([spoken(subjects(rules).get(subject, subject)), *map(spoken, periods)])


@cached(1_024)
def _questionnaire(rules: Rules, unit: str, period: str, stage: str, in_language: Language) -> Questionnaire:
    covenant = rules.bloc.covenant
    # Last year's figures keep their rows, so that their values are shown beside this year's.
    figures = rules.bloc.links.figures_of(unit, FINAL).items()
    linked = {key: figure for key, figure in figures if figure.value.exact is not None or not figure.stages}
    lasting = {key: figure for key, figure in linked.items() if not figure.stages}
    bloc = evolve(rules.bloc, links=evolve(rules.bloc.links, figures={unit: lasting}))
    *contents, others = cr.questions(bloc, unit, language=in_language, complete=True, stage=stage)
    unused = _of_other_posts(rules, unit, period)

    def questions_of(page: Any) -> Iterator[Question]:
        for row in page.rows[1:]:  # the first names the unit
            is_repeat = row.kind == "remark" and period_of(row.key)
            if not is_repeat and not (period and row.is_asked and period_of(row.key) != period):
                question = _question(row, rules, period)
                is_spare = row.key in unused or row.key in linked or rules.is_suspended(row.key)
                yield evolve(question, spare=True) if is_spare else question
                if figure := linked.get(row.key):
                    exact = figure.value.exact
                    value = _("tự động tính") if exact is None else grouped(row.quantity.format(exact, in_language))
                    yield Question(f"#{row.key}", "remark", f"{row.title}: {value} ({spoken(figure.origin)})")
            if row.kind == "criterion" and not period:
                title = _("Điểm đơn vị tự cho (chỉ để so sánh)")
                yield Question(f"self_score:{row.number}", "points", title, quantity=POINTS, spare=True)

    sections = [Section(_heading(_("Danh sách nhiệm vụ")), list(_task_lists(covenant, period)))]
    for page in contents:
        heading, *questions = questions_of(page)
        sections.append(Section(heading, _told_apart(questions)))
    leave = Section(_heading(_("Nghỉ cả kỳ, không đánh giá")), [], seldom=True)
    agreed = Section(_heading(_("Điểm do hội nghị thống nhất")), [], seldom=True)
    sections.append(leave)
    deciding = Section(_heading(""), [])
    for question in questions_of(others):
        key = Key.parse(question.key)
        if question.kind == "section":
            title = _("Điểm ghi sẵn, khi không có số liệu để tính") if question.key == "#points" else question.title
            sections.append(Section(_heading(title), [], seldom=question.key not in ("#deciding", "#last_year")))
            if question.key == "#deciding":
                deciding = sections[-1]
        elif (key.mark, key.name) == (Mark.NOT_APPLICABLE, ""):
            leave.questions.append(evolve(question, spare=False))
        elif key.mark == Mark.AGREED:
            agreed.questions.append(evolve(question, juror=""))
        else:
            sections[-1].questions.append(question)
    wholes = {pair.whole for pair in covenant.parts}  # these are asked only to check their parts
    keys = (question.key for question in deciding.questions if Key.parse(question.key).name not in wholes)
    return Questionnaire((*sections, agreed), frozenset(keys))


def _told_apart(questions: list[Question]) -> list[Question]:
    """Return the rows of a content; those that share a title but not a rule are named by their rules, too."""
    rules_by_title = defaultdict(set)
    for question in questions:
        if question.is_asked and not question.spare:
            rules_by_title[question.title].add(question.how)
    rows = []
    for question in questions:
        if question.is_asked and question.how and len(rules_by_title[question.title]) > 1:
            rows.append(evolve(question, title=f"{question.title}: {question.how}", how=""))
        else:
            rows.append(question)
    return rows


def _of_other_posts(rules: Rules, unit: str, only: str) -> set[str]:
    """Return the keys of rows that count only for a post that the unit does not hold in their period."""
    covenant = rules.bloc.covenant
    keys: set[str] = set()
    for period, post in rules.registrations[unit].posts.items():
        foreign = {node for nodes in covenant.posts.values() for node in nodes} - set(covenant.posts[post])
        needed = {Key.parse(name).name for name in rules.bloc.awards.measures} if rules.bloc.awards else set()
        idle: set[str] = set()
        for content in covenant.contents:
            for criterion in content.criteria:
                measures = idle if foreign & {content.id, criterion.id} else needed
                measures.update(measure for line in criterion.lines for measure in line.measures)
        keys.update(in_period(measure, period) for measure in idle - needed)
        if only == (period or ""):
            keys.update(f"#{node}" for node in foreign)
    return keys


def _heading(title: str) -> Question:
    return Question("#", "section", title)


def _question(row: Any, rules: Rules, period: str) -> Question:
    covenant = rules.bloc.covenant
    key = Key.parse(row.key)
    name = key.name
    measure = covenant.measures.get(name) if row.kind == "measure" else None
    juror = covenant.jurors.get(name)
    if (juror and key.mark) or key.subject in reserved_keys(rules):
        juror = ""
    is_task_sum = name.rpartition(".")[0] in covenant.tasks
    is_extra = row.extra and (row.kind == "measure" or period_of(row.key) != period)
    title = row.title
    unit_hint = ""
    if measure:
        # Without a slot's rule all units report under one measure, but each has named its own target.
        own_title = _own_title(name, rules.registrations[row.unit]) or measure.title
        title = title.replace(spoken(measure.title), spoken(own_title), 1)
        unit_hint = own_title.vi
    return Question(
        row.key,
        str(row.kind),
        title,
        row.number,
        row.points,
        "" if _is_marked_in_points(row, covenant) else grouped(row.target),
        "\n".join(filter(None, (row.how, _source(row, covenant)))),
        row.quantity,
        _choices(row),
        unit_hint=unit_hint,
        juror=juror,
        spare=is_task_sum or is_extra or juror == row.unit,
    )


def _source(row: Any, covenant: cr.Covenant) -> str:
    """Return the documents that a criterion rests on: the one that the covenant names, and its sector's."""
    if row.kind != "criterion":
        return ""
    criterion: Any = covenant.nodes[row.number]
    sources = [criterion.source] if criterion.source else []
    if criterion.ready and criterion.ready.source.is_law:
        sources.append(spoken(criterion.ready.source.text))
    return _("Căn cứ: {}.").format("; ".join(sources)) if sources else ""


def _is_marked_in_points(row: Any, covenant: cr.Covenant) -> bool:
    """Say whether a row is about points that people give. Their `target` is only the most that they may give."""
    if not row.target:
        return False
    if row.kind == "measure":
        names = [Key.parse(row.key).name]
    else:
        criterion: Any = covenant.nodes[row.number]
        names = [name for line in criterion.lines for name in line.measures]
    measures = [covenant.measures.get(name) for name in names]
    return bool(measures) and all(measure and measure.quantity.unit == "points" for measure in measures)


def _own_title(measure: str, registration: cr.Registration) -> cr.Text | None:
    """Return the name of the unit's own target whose result a measure holds."""
    for filling in registration.slots.values():
        if filling.title and measure == targets.typed_measure(filling):
            return filling.title
    return None


def _choices(row: Any) -> tuple[tuple[str, str], ...]:
    yes = ("có", _("có"))
    if row.kind in ("not_applicable", "invalid"):
        return (yes,)
    if row.quantity and row.quantity.unit == "yes_no":
        return (yes, ("không", _("không")))
    return tuple((name, readable_id(name)) for name in row.quantity.names) if row.quantity else ()


def _task_lists(covenant: cr.Covenant, only: str) -> Iterator[Question]:
    how = _("Mỗi nhiệm vụ một dòng. Để trống số lần sai sót, trễ hạn nghĩa là 0.")
    for name, task_list in covenant.tasks.items():
        title = spoken(task_list.title)
        if not covenant.periods:
            yield Question(task_key(name, None), "tasks", title, how=how)
        for period in covenant.periods:
            if only in ("", period.id):
                yield Question(task_key(name, period.id), "tasks", f"{title}, {spoken(period.title)}", how=how)


@cached(1_024)
def _descriptions(rules: Rules, unit: str) -> dict[tuple[str, str], TargetDescription]:
    """Return the description of each target of a unit, by its line and setting."""
    descriptions = cr.describe_targets(rules.bloc, unit=rules.registrations[unit].unit)
    return {(description.line, description.setting): description for description in descriptions}


def _description_in(filling: Any, rules: Rules, unit: str) -> TargetDescription | None:
    """Return the description of the target that the row of a filled slot asks for."""
    awards = [line.id for line in filling.lines if line.effect == "award"]
    descriptions = reversed(_descriptions(rules, unit).values())
    return next((one for one in descriptions if one.line in awards and one.setting in TARGET_NAMES), None)


def _target_sections(rules: Rules, unit: str) -> Iterator[Section]:
    covenant = rules.bloc.covenant
    registration = rules.registrations[unit]
    questions = []
    unset = set()
    criteria = {line.id: criterion for criterion in covenant.criteria for line in criterion.lines}
    for target in targets.open_targets(covenant, registration):
        value = registration.targets.get((target.line, target.setting))
        signed = "" if value is None else grouped(target.quantity.format(value, language()))
        title = spoken(target.title)
        unit_hint = target.unit_hint
        if description := _descriptions(rules, unit).get((target.line, target.setting)):
            title = spoken(titled(target.title, description))
            unit_hint = description.figure.vi
        elif target.quantity.unit != "count":
            title = f"{title} ({spoken(target.quantity.name)})"
        if target.setting != "target":
            title = f"{title}: {target.setting}"
        number = criteria[target.line].id if target.line in criteria else target.line
        question = Question(target.key, "measure", title, number, target=signed, quantity=target.quantity)
        if description:
            question = evolve(question, how=_level_hint(description, has_periods=bool(covenant.periods)))
        row_key = targets.row_key(covenant, registration, target)
        if value is None:
            unset.add(row_key)
        is_in_a_row = Key.parse(row_key).mark == Mark.SLOT
        is_asked_elsewhere = row_key != target.key
        is_spare = is_asked_elsewhere and not (is_in_a_row and signed)
        questions.append(evolve(question, unit_hint=unit_hint, spare=is_spare))
    yield Section(_heading(_("Mức đăng ký")), questions)
    rows = []
    stated = ""
    ready = _ready_options(covenant)
    for criterion in covenant.criteria:
        if not criterion.slot:
            continue
        rule = "\n".join(rule_sentences(rules, criterion.id))
        if rule and rule != stated:
            rows.append(Question("#rule", "rule", rule))
        stated = rule
        for question in _slot_questions(criterion, rules, unit, ready, unset):
            if question.cell:
                hint = _cell_hint(question.cell, has_rule=criterion.slot.with_ is not None)
                rows.append(evolve(question, how=hint, slot_title=spoken(criterion.title)))
            else:
                rows.append(question)
    yield Section(_heading(_("Chỉ tiêu")), rows)


def _level_hint(description: TargetDescription, *, has_periods: bool) -> str:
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


def _slot_questions(
    criterion: Any, rules: Rules, unit: str, ready: tuple[tuple[str, str], ...], unset: set[str]
) -> Iterator[Question]:
    """Yield the heading of a slot, with what fills it now, and the cells of its row."""
    keys = {part: targets.slot_key(criterion.id, part) for part in targets.SLOT_PARTS}
    heading = Question("#", "section", spoken(criterion.title), criterion.id, points(criterion.points))
    target = Question(keys["target"], "measure", _("Mức đăng ký"), quantity=targets.AMOUNT)
    if rules.bloc.covenant.periods:
        target = evolve(target, title=_("Mức đăng ký cho từng kỳ"))
    has_rule = criterion.slot.with_ is not None
    if filling := rules.registrations[unit].slots.get(criterion.id):
        title = filling.title or criterion.title
        description = _description_in(filling, rules, unit)
        # Without a slot's rule all units report under one measure, whose title says nothing of this target.
        if description and targets.typed_measure(filling) and description.figure.vi != title.vi:
            target = evolve(target, quantity=description.quantity, unit_hint=title.vi)
        elif description:
            target = evolve(target, quantity=description.quantity, unit_hint=description.figure.vi)
            title = titled(title, description)
        how = _("Đang áp dụng: {}. Để trống bên dưới thì giữ nguyên.").format(spoken(title))
        if fixed := fixed_target(filling):
            number = grouped(fixed.quantity.format(fixed.value, language()))
            sign = " %" if fixed.quantity.unit == "percent" else ""
            how = _("Đang áp dụng: {}, mức {}. Muốn đổi mức, chỉ cần ghi mức mới.").format(spoken(title), number + sign)
        if keys["target"] in unset:
            how = _("Đang áp dụng: {}. Hãy ghi mức đăng ký.").format(spoken(title))
        heading = evolve(heading, how=how)
        target = evolve(target, in_force=spoken(title))
    asked = targets.own_settings(criterion.slot)
    yield heading
    yield Question(keys["use"], "measure", _("Chỉ tiêu có sẵn"), choices=ready, spare=not (has_rule and ready))
    yield Question(keys["title"], "measure", _("Hoặc tên chỉ tiêu riêng") if has_rule else _("Tên chỉ tiêu"))
    yield Question(keys["unit"], "measure", _("Đơn vị tính"))
    if has_rule:
        yield Question(keys["way"], "measure", _("Cao hay thấp là tốt"), choices=_options(DIRECTIONS))
    else:
        yield Question(keys["way"], "measure", _("Cách tính điểm"), choices=_options(targets.WAYS))
    yield evolve(target, spare="target" not in asked)
    bonus = _("Điểm thưởng cho mỗi đơn vị tính vượt mức")
    has_own_bonus = criterion.limits.bonus and not has_rule
    yield Question(keys["bonus"], "measure", bonus, quantity=targets.AMOUNT, spare=not has_own_bonus)
    if not has_rule:
        return
    yield Question(keys["merge"], "measure", str(targets.ADDS_UP), choices=_options(labels("merge", "sum", "mean")))
    for name, title in targets.RULE_LABELS.items():
        choices = _options(targets.RULE_CHOICES.get(name, {}))
        quantity = None if choices else targets.AMOUNT
        yield Question(keys[name], "measure", str(title), quantity=quantity, choices=choices, spare=name not in asked)


def _options(labels: dict[str, Any]) -> tuple[tuple[str, str], ...]:
    return tuple((name, str(label)) for name, label in labels.items())


def _ready_options(covenant: cr.Covenant) -> tuple[tuple[str, str], ...]:
    """Return the sectors' indicators whose texts are still in force in the year."""
    indicators = ready_indicators().items()
    return tuple((name, one.label) for name, one in indicators if not covenant.year.after(one.ready.source.until))
