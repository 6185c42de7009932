"""The rows of a form: everything that the covenant asks of a unit, each with the id that a report gives it.

Writing and reading share them. A row is known by its unit and its key, which is what a report has in its
column `measure`; the key of a row that only says something begins with `#`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from enum import StrEnum
from fractions import Fraction
from functools import cached_property
from itertools import groupby, product
from operator import attrgetter

from attrs import evolve, field, frozen

from covenant_rules.compiled.baselines import baselines_of, same_months_figures
from covenant_rules.compiled.bloc import (
    Bloc,
    Registration,
    Report,
    fill,
    measures_compared_in_slots,
    tie_and_award_figures,
    unknown_unit_error,
)
from covenant_rules.compiled.covenant import (
    Content,
    Covenant,
    Criterion,
    Effect,
    Heading,
    Line,
    measures_needed_by,
    underlying_measures,
)
from covenant_rules.compiled.links import LinkedValue
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.compiled.titles import states_points
from covenant_rules.files.reports.locating import special_keys
from covenant_rules.files.tabular.cells import AGREED, SELF_SCORE
from covenant_rules.files.tabular.task_lists import SUMS
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.quantity import STATED_POINTS, UNPRINTED_UNITS, Quantity, Unit
from covenant_rules.formula.tree import Node
from covenant_rules.formula.units_of_measure import title_scale
from covenant_rules.model.terms import ALWAYS
from covenant_rules.text.arguments import require_type
from covenant_rules.text.diagnostics import ReportError
from covenant_rules.text.language import Language, Text, number_text, say, word
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.names import UnitKey, unit_id
from covenant_rules.text.reprs import brief_repr
from covenant_rules.text.stages import FINAL, corrected_stages, is_half_year, stage_key
from covenant_rules.wording.form_rules import RuleTexts, only_measure, rule_texts
from covenant_rules.wording.methods import Method
from covenant_rules.wording.quotations import Quotations, documents_text

COLUMNS = (
    "number", "title", "points", "target", "how", "value", "evidence", SELF_SCORE, "note",
)  # fmt: skip
PRINTED_COLUMN_COUNT = 5  # the first of them are printed on every row, the rest are filled in
HOW_SCORED_COLUMN, SELF_SCORE_COLUMN = COLUMNS.index("how"), COLUMNS.index(SELF_SCORE)
SAYS = "#"
YES = "có"
NO = "không"


class Kind(StrEnum):
    """What a row asks for; the first five ask for nothing but the self-score of a criterion."""

    CONTENT = "content"
    CRITERION = "criterion"
    UNIT = "unit"
    REMARK = "remark"
    SECTION = "section"
    # In the order of the sections on the last page:
    NOT_APPLICABLE = "not_applicable"
    WAIVER = "waiver"
    POINTS = "points"
    INVALID = "invalid"
    MEASURE = "measure"


ASKED = tuple(Kind)[5:]
CHOICES = (Kind.NOT_APPLICABLE, Kind.INVALID)  # filled in by choosing one word, and a reason


def has_made_up_number(row: Row) -> bool:
    """Say whether `import` named the section of a row, so that a form prints no number for it."""
    return row.kind is not Kind.CRITERION and row.number.startswith("muc-")


def choice_word(kind: Kind) -> Text:
    """Return the word that is chosen in a row of *kind*, one of `CHOICES`."""
    return word(f"papers.choice_{kind}")


@frozen
class Row:
    """One row of a form.

    Attributes:
        unit: who fills it in.
        key: what a report has in its column `measure`; of a row that only says something it begins with `#`.
        kind: what it asks for, such as `measure`, or that it is the heading of a `content` or `criterion`.
        texts: what is printed on it, in the order of the columns.
        quantity: which values it takes; None where any text is taken, or one word is chosen.
        extra: whether the covenant does not ask for it, but a report already has it.
        shared: whether it counts together with others, so that its criterion says what they are worth.
    """

    unit: str
    key: str
    kind: Kind
    texts: tuple[str, ...]
    quantity: Quantity | None = None
    extra: bool = False
    shared: bool = False

    @property
    def is_asked(self) -> bool:
        """Whether something may be filled in."""
        return self.kind in ASKED

    @property
    def number(self) -> str:
        """The id of a content or criterion; empty for a figure."""
        return self.texts[0]

    @property
    def title(self) -> str:
        """What is asked for, with its unit."""
        return self.texts[1]

    @property
    def points(self) -> str:
        """The standard points of a content or criterion."""
        return self.texts[2]

    @property
    def target(self) -> str:
        """What the unit signed."""
        return self.texts[3]

    @property
    def how(self) -> str:
        """What an answer is worth, as it will be counted; empty where the criterion says it.

        On the row of a criterion, it ends with the documents to hand in.
        """
        return "" if self.shared else self.texts[HOW_SCORED_COLUMN]


@frozen
class Page:
    """One page of a form. *content* is None on the last page, which holds the special cases.

    Each of its *rows* has the texts `number`, `title`, `points`, `target` and `how` to print. A row whose
    `is_asked` is true takes a value, which is reported under its `key`. Its `quantity` gives the unit and
    the limits of that value, or is None for a text or a choice.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> cr.questions(bloc, "don-vi-a")[0].content.id
    'A'
    """

    name: str
    content: Content | None
    rows: tuple[Row, ...]

    __repr__ = brief_repr


def questions(
    bloc: Bloc,
    unit: UnitKey,
    *,
    language: Language = "vi",
    complete: bool = False,
    stage: str = FINAL,
) -> tuple[Page, ...]:
    """Return a unit's form as data: a page for each content, and one for special cases.

    What is filled in beside the `key` of a row is the `value` of a report whose `measure` is that key.

    Args:
        bloc: the covenant with its registrations.
        unit: a registered unit, or one that was merged into it; any id if the bloc has no units yet.
        language: the language of the rows.
        complete: whether the last page has an `extra` row for all else that a report can say: a period away, an
            absent juror, exemptions for one period, agreed points, and measures that nothing asks this unit for.
        stage: the stage of the reports. At `half_year` the form asks for the same months of last year.

    Raises:
        ReportError: no such unit is registered.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/kien-giang/khoi-1/2017-illustration")
    >>> row = cr.questions(bloc, "cong-an-tinh", language="en")[0].rows[3]
    >>> row.key, row.title
    ('police.solved_cases', 'Offences cleared up')
    """
    require_type(bloc, Bloc, "bloc")
    unit = unit_id(unit)
    if not bloc.registrations:
        bloc = evolve(bloc, registrations=(Registration(unit, Text.same(unit)),))
    more = {unit: tuple(_further_keys(bloc.covenant))} if complete else {}
    return form_pages(bloc, (require_reporting_unit(bloc, unit),), language, more, stage)


def _further_keys(covenant: Covenant) -> Iterator[str]:
    yield from period_marks(covenant)
    for period in dict.fromkeys((None, *covenant.period_ids)):
        yield from (f"{AGREED}:{id_at_period(node, period)}" for node in covenant.nodes)
    for period in covenant.period_ids:
        yield from (id_at_period(measure, period) for measure in covenant.measures)


def form_pages(
    bloc: Bloc,
    units: Iterable[str],
    language: Language,
    more: Mapping[str, Sequence[str]],
    stage: str = FINAL,
) -> tuple[Page, ...]:
    """Return the pages of a form for *units*: one for each content, and one for the seldom cases.

    Args:
        bloc: the covenant with its registrations.
        units: registered units, or units that were merged into one of them.
        language: in which the rows speak.
        more: by unit, further keys that have to find a row, such as those that a report already has.
        stage: the stage of the reports, which decides the figures that links give.
    """
    rules = RuleColumn(bloc, language)
    return tuple(map(rules.add_to, lay_out_pages(bloc, units, language, more, stage)))


def lay_out_pages(
    bloc: Bloc,
    units: Iterable[str],
    language: Language,
    more: Mapping[str, Sequence[str]],
    stage: str,
) -> tuple[Page, ...]:
    """Return `form_pages` without the words on how a row is scored, which reading a form does not need."""
    known = Vocabulary.of(bloc).reporters
    deciding = _deciding(bloc)
    inherited = _figures_of_successors(bloc)
    same_months = same_months_figures(bloc.covenant) if is_half_year(stage) else set()
    forms = [
        _Unit(
            fill(bloc.covenant, known[one]),
            one,
            known[one],
            language,
            more.get(one, ()),
            list(dict.fromkeys([*deciding, *inherited.get(one, ())])),
            _linked(bloc, one, stage),
            same_months,
        )
        for one in units
    ]
    found = []
    for place, content in enumerate(bloc.covenant.contents):
        rows = tuple(row for form in forms for row in form.content(place))
        found.append(Page(say("papers.content", language, content.id), content, rows))
    others = tuple(row for form in forms for row in form.others())
    return (*found, Page(say("papers.others", language), None, others))


def require_reporting_unit(bloc: Bloc, unit: str) -> str:
    """Return *unit*, which must be one that reports.

    Raises:
        ReportError: no such unit is registered.
    """
    known = Vocabulary.of(bloc).reporters
    if unit not in known:
        raise ReportError(unknown_unit_error(unit, {one: known[one].title for one in known}))
    return unit


def reporting_unit_name(unit: str, registration: Registration, language: Language) -> str:
    """Return the name of a reporting unit."""
    title = registration.title.in_(language)
    if unit == registration.unit:
        return title
    former = registration.former_names.get(unit, Text.same(unit)).in_(language)
    return say("papers.merged", language, former, title)


def task_sums(covenant: Covenant) -> set[str]:
    """Return the keys of the figures that are summed from lists of tasks."""
    return {
        id_at_period(f"{name}.{part}", period)
        for name in covenant.tasks
        for part in SUMS
        for period in covenant.period_ids
    }


def period_marks(covenant: Covenant) -> Iterator[str]:
    """Yield the keys for a period away, an absent juror, and marks that hold for one period only."""
    for period in covenant.period_ids:
        for juror in covenant.jurors:
            yield f"{Kind.NOT_APPLICABLE}:{id_at_period(juror, period)}"
    for part in covenant.periods:
        if part.valid != ALWAYS:
            yield f"{Kind.NOT_APPLICABLE}:{part.mark}"
        for name, node in covenant.nodes.items():
            yield f"{Kind.POINTS}:{name}{part.mark}"
            if node.not_applicable is not None:
                yield f"{Kind.NOT_APPLICABLE}:{name}{part.mark}"
        for line in covenant.lines:
            if line.effect in (Effect.PENALTY, Effect.VETO):
                yield f"{Kind.WAIVER}:{line.id}{part.mark}"


def kind_of_key(key: str) -> Kind:
    """Return what a key of a report asks for."""
    mark, separator, _ = key.partition(":")
    if separator and mark == AGREED:
        return Kind.POINTS
    return Kind(mark) if separator and mark in ASKED else Kind.MEASURE


def answers_by_key(report: Report, bloc: Bloc) -> dict[str, tuple[Fraction | str | None, str]]:
    """Return everything that *report* says by its key: the value, or by whom it is waived, and the note.

    A special row that a correction withdrew has the value `NO`, since an empty cell would inherit it again.
    """
    found: dict[str, tuple[Fraction | str | None, str]] = {
        **{key: (value, "") for key, value in report.values.items()},
        **{
            f"{AGREED if name in report.agreed else Kind.POINTS}:{name}": (points, "")
            for name, points in report.stated.items()
        },
        **{f"{SELF_SCORE}:{name}": (points, "") for name, points in report.self_scores.items()},
        **{f"{Kind.WAIVER}:{name}": (w.authority, w.reason) for name, w in report.waivers.items()},
    }
    for kind, said in zip(CHOICES, (report.not_applicable, report.invalid), strict=True):
        found |= {f"{kind}:{name}": (YES, why) for name, why in said.items()}
    for key, note in report.notes.items():
        if key in found:
            found[key] = (found[key][0], note)
        elif kind_of_key(key) in (*CHOICES, Kind.WAIVER):
            found[key] = (NO, note)  # a reason without an answer would be read as a yes
        else:
            found[key] = (None, note)
    for key in _withdrawn(report, bloc):
        found[key] = (NO, report.notes.get(key, ""))
    return found


def _withdrawn(report: Report, bloc: Bloc) -> Iterator[str]:
    """Yield the special rows of the stages that *report* corrects, which it neither has nor replaces."""
    stages = corrected_stages(report.stage, bloc.covenant.corrects)
    if not stages:
        return
    holding = set(special_keys(report))
    replacing = {Kind.POINTS: report.stated, Kind.INVALID: report.values}
    for stage in stages:
        earlier = _by_unit_and_stage(bloc).get((report.unit, stage))
        if not earlier:
            continue
        for key in special_keys(earlier):
            is_replaced = key.partition(":")[2] in replacing.get(kind_of_key(key), ())
            if key not in holding and not is_replaced:
                yield key


@once_per_value
def _by_unit_and_stage(bloc: Bloc) -> dict[tuple[str, str], Report]:
    return {(report.unit, stage_key(report.stage)): report for report in bloc.reports}


@frozen
class RuleColumn:
    """Says on the rows of forms how they are scored, and which documents to hand in."""

    bloc: Bloc
    language: Language
    worded: dict[object, RuleTexts] = field(factory=dict)
    quotations: dict[str, Quotations] = field(
        factory=dict
    )  # by unit, since each gets its own pages

    def add_to(self, page: Page) -> Page:
        """Return a page of `lay_out_pages` with its rules; the last page has none."""
        if page.content is None:
            return page
        reporters = Vocabulary.of(self.bloc).reporters
        rows: list[Row] = []
        for unit, own_rows in groupby(page.rows, key=attrgetter("unit")):
            rows += self._add_to_unit(own_rows, reporters[unit])
        return evolve(page, rows=tuple(rows))

    def _add_to_unit(self, rows: Iterable[Row], registration: Registration) -> Iterator[Row]:
        covenant = fill(self.bloc.covenant, registration)
        criteria = {criterion.id: criterion for criterion in covenant.criteria}
        quotations = self.quotations.setdefault(registration.unit, Quotations(self.language))
        number = ""  # of the criterion above
        texts = RuleTexts({}, "")
        for row in rows:
            if row.kind is Kind.CRITERION:
                number = row.number
                criterion = criteria[number]
                texts = self._texts(criterion, covenant, registration)
                quoted = [] if criterion.is_read_whole else quotations.of(criterion)
                # In full on every row, since the clerk gathers them there.
                documents = documents_text(criterion.documents, self.language)
                yield _with_rule(row, "\n".join(filter(None, [*quoted, texts.rest, documents])))
            elif row.kind in (Kind.MEASURE, Kind.REMARK) and criteria[number].items:
                measure = row.key.removeprefix(f"{SAYS}{number}:").partition("@")[0]
                if own_rule := texts.by_measure.get(measure):
                    yield _with_rule(row, own_rule)
                else:
                    see_above = say("papers.how_above", self.language, number)
                    yield _with_rule(row, see_above, shared=True)
            else:
                yield row

    def _texts(
        self, criterion: Criterion, covenant: Covenant, registration: Registration
    ) -> RuleTexts:
        """Word a criterion once for all units that signed it with the same targets."""
        signed = registration.targets
        keys = ((line.id, one.name) for line in criterion.lines for one in line.rule.settings)
        targets = {key: signed[key] for key in keys if key in signed}
        alike = (criterion.id, registration.slots.get(criterion.id), *targets.items())
        if alike not in self.worded:
            self.worded[alike] = rule_texts(Method(criterion, covenant, self.language, targets))
        return self.worded[alike]


def _with_rule(row: Row, rule: str, *, shared: bool = False) -> Row:
    texts = list(row.texts)
    texts[HOW_SCORED_COLUMN] = rule
    return evolve(row, texts=tuple(texts), shared=shared)


@frozen
class _Unit:
    """The rows of one unit, page by page; a measure is asked for where it first occurs."""

    covenant: Covenant
    unit: str
    registration: Registration
    language: Language
    more: Sequence[str]
    deciding: Sequence[str]
    linked: Mapping[str, LinkedValue]
    same_months: set[str]
    asked: dict[str, str] = field(factory=dict)  # measure, with its period: who asks for it

    @cached_property
    def nodes(self) -> Mapping[str, Content | Criterion]:
        return self.covenant.nodes

    @cached_property
    def lines(self) -> Mapping[str, Line]:
        return {line.id: line for line in self.covenant.lines}

    def content(self, place: int) -> list[Row]:
        """Return the rows of one content."""
        content = self.covenant.contents[place]
        rows = [self._heading(content.id), self._node(content, Kind.CONTENT)]
        for headings, criterion in content.outline():
            rows += [self._node(heading, Kind.SECTION) for heading in headings]
            rows += self._criterion(criterion)
        return rows

    def _heading(self, page: str) -> Row:
        name = reporting_unit_name(self.unit, self.registration, self.language)
        return self._row(f"{SAYS}unit:{page}", Kind.UNIT, "", name)

    def _row(
        self, key: str, kind: Kind, *texts: str | Text, quantity: Quantity | None = None
    ) -> Row:
        """Return a row with *texts* from the left on, and the unit of its *quantity*."""
        said = [one.in_(self.language) if isinstance(one, Text) else one for one in texts]
        said += [""] * (len(COLUMNS) - len(said))
        if kind is Kind.MEASURE and quantity and _needs_unit(quantity, said[1]):
            asked, unit = said[1], quantity.name.in_(self.language)
            said[1] = asked if asked.endswith(f"{unit})") else f"{asked} ({unit})"
        if key in self.same_months:
            said[1] += say("links.same_months", self.language)
        return Row(self.unit, key, kind, tuple(said), quantity)

    def _node(self, node: Content | Criterion | Heading, kind: Kind, target: str = "") -> Row:
        points = number_text(node.points, self.language)
        return self._row(f"{SAYS}{node.id}", kind, node.id, node.title, points, target)

    def _criterion(self, criterion: Criterion) -> Iterator[Row]:
        lines_by_measure = defaultdict(list)  # under None, those that rest on no single one
        for line in criterion.lines:
            lines_by_measure[only_measure(line)].append(line)
        yield self._node(criterion, Kind.CRITERION, self._targets(lines_by_measure[None]))
        if not criterion.items and criterion.slot is not None:
            key = f"{SAYS}{criterion.id}:unfilled"
            yield self._row(key, Kind.REMARK, "", word("papers.unfilled"))
        for measure in dict.fromkeys(
            m for line in criterion.lines for m in _measures(line, self.covenant)
        ):
            if measure in self.covenant.measures:
                targets = self._targets(lines_by_measure[measure])
                for period in self.covenant.period_ids:
                    yield self._measure(id_at_period(measure, period), criterion.id, targets)

    def _measure(self, key: str, criterion: str, target: str) -> Row:
        title, quantity = self._title(key), self.covenant.measures[key.partition("@")[0]].quantity
        if key in self.linked:
            said = word("links.not_asked").filled(title, self.linked[key].origin).in_(self.language)
            return self._row(f"{SAYS}{criterion}:{key}", Kind.REMARK, "", said)
        if key in self.asked:
            said = say("papers.once", self.language, title, self.asked[key])
            return self._row(f"{SAYS}{criterion}:{key}", Kind.REMARK, "", said)
        self.asked[key] = criterion
        return self._row(key, Kind.MEASURE, "", title, "", target, quantity=quantity)

    def _title(self, key: str) -> str:
        """Return the title of a measure, with that of its period."""
        bare, _, period = key.partition("@")
        measure = self.covenant.measures.get(bare)
        title = key if measure is None else measure.title.in_(self.language)
        named: dict[str, str] = {p.id: p.title.in_(self.language) for p in self.covenant.periods}
        return f"{title}, {named.get(period, period)}" if period else title

    def _targets(self, lines: Iterable[Line]) -> str:
        """Return the targets of *lines* as the unit signed them, each once.

        A form that comes back is compared with this text, so its spelling is part of the file format.
        """
        found: dict[str, None] = {}
        for line in lines:
            for parameter in line.rule.settings:
                value = self.registration.targets.get((line.id, parameter.name))
                if value is None and parameter.name == "target":
                    value = line.settings.get("target")
                if value is not None:
                    like = line.sources.get(parameter.like or "")
                    quantity = parameter.quantity if like is None else like.quantity
                    is_bare = quantity.unit in (*UNPRINTED_UNITS, Unit.COUNT)
                    unit = "" if is_bare else f" {quantity.name.in_(self.language)}"
                    found[quantity.format(value, self.language) + unit] = None
        return "; ".join(found)

    def others(self) -> list[Row]:
        """Return the rows for what is seldom needed, and for every further key."""
        sections = {
            kind: [self._other(f"{kind}:{name}") for name in self._names(kind)] for kind in ASKED
        }
        deciding = [
            self._other(key)
            for key in self.deciding
            if key not in self.asked and key not in self.linked
        ]
        last_year = [self._other(key) for key in self._unscored_baselines()]
        known = {row.key for rows in (deciding, last_year, *sections.values()) for row in rows}
        known |= self.asked.keys()
        known |= {f"{SELF_SCORE}:{criterion.id}" for criterion in self.covenant.criteria}
        for key in self.more:
            if key not in known:
                sections[kind_of_key(key)].append(evolve(self._other(key), extra=True))
        rows, filled = [self._heading("")], [kind for kind in sections if sections[kind]]
        if deciding:
            head = self._row(f"{SAYS}deciding", Kind.SECTION, "", word("papers.section_deciding"))
            rows += [head, *deciding]
        if last_year:
            head = self._row(f"{SAYS}last_year", Kind.SECTION, "", word("papers.section_last_year"))
            rows += [head, *last_year]
        for roman, kind in zip(("I", "II", "III", "IV", "V"), filled, strict=False):
            head = self._row(f"{SAYS}{kind}", Kind.SECTION, roman, word(f"papers.section_{kind}"))
            rows += [head, *sections[kind]]
        return rows

    def _unscored_baselines(self) -> list[str]:
        """Return last year's figures that only papers need, for the figures that this unit reports."""
        given = {*self.asked, *self.deciding, *self.linked}
        baselines = baselines_of(self.covenant)
        return [key for name, key in baselines.items() if name in self.asked and key not in given]

    def _names(self, kind: Kind) -> list[str]:
        """Return the nodes, lines or measures of which the last page asks for *kind*."""
        nodes = self.nodes
        lines = self.lines.values()
        match kind:
            case Kind.NOT_APPLICABLE:
                return [name for name, node in nodes.items() if node.not_applicable is not None]
            case Kind.WAIVER:
                return [x.id for x in lines if x.effect in (Effect.PENALTY, Effect.VETO)]
            case Kind.POINTS:
                return list(nodes)
            case Kind.INVALID:
                judged = {m for x in lines if x.when_invalid is None for m in x.measures}
                return [key for key in self.asked if key.partition("@")[0] not in judged]
        return []

    def _other(self, key: str) -> Row:
        kind = kind_of_key(key)
        name = key if kind is Kind.MEASURE else key.partition(":")[2]
        period = next((part for part in self.covenant.periods if name.endswith(part.mark)), None)
        if period and kind in (Kind.NOT_APPLICABLE, Kind.WAIVER, Kind.POINTS):
            row = self._other(key.removesuffix(period.mark))
            title = ", ".join(filter(None, (row.title, period.title.in_(self.language))))
            return evolve(row, key=key, texts=(row.number, title, *row.texts[2:]))
        node = self.nodes.get(name)
        lines = self.lines
        if kind in (Kind.POINTS, Kind.NOT_APPLICABLE) and node is not None:
            unit = STATED_POINTS if kind is Kind.POINTS else None
            points = number_text(node.points, self.language)
            return self._row(key, kind, node.id, node.title, points, quantity=unit)
        if kind is Kind.WAIVER and name in lines:
            title, rule = lines[name].title.in_(self.language), lines[name].rule.title
            # Two penalties of one criterion may differ in nothing but what they count.
            counted = "; ".join(
                self._title(m) for m in lines[name].measures if m in self.covenant.measures
            )
            return self._row(
                key, kind, name, f"{title} ({rule.in_(self.language)})", "", "", counted
            )
        measure = self.covenant.measures.get(name.partition("@")[0])
        quantity = None if measure is None or kind in CHOICES else measure.quantity
        return self._row(key, kind, "", self._title(name), quantity=quantity)


def _linked(bloc: Bloc, unit: str, stage: str) -> dict[str, LinkedValue]:
    """Return the figures that links give a unit at *stage*.

    A unit that has just taken up an indicator has no figure in last year's results, so it is asked.
    """
    figures = bloc.links.figures_of(unit, stage)
    return {
        key: figure
        for key, figure in figures.items()
        if figure.value.exact is not None or not figure.stages
    }


def _needs_unit(quantity: Quantity, title: str) -> bool:
    """Say whether a question names its unit. The title of a count says what is counted, unless it is a rule."""
    if quantity.unit is Unit.COUNT:
        return states_points(title)
    if quantity.unit is Unit.MONEY:
        return not _has_scaled_unit(title)
    return quantity.unit not in (Unit.ANY, Unit.NUMBER)


def _has_scaled_unit(title: str) -> bool:
    """Say whether a title states a unit such as `triệu đồng`, which `(đồng)` or `(VND)` would contradict."""
    return title_scale(title) > 1


def without_hints(text: str, language: Language) -> str:
    """Return a title or a target without the words that the forms of some releases add to it."""
    cases = Quantity(Unit.COUNT).name.in_(language)
    text = text.removesuffix(say("links.same_months", language)).removesuffix(f" ({cases})")
    bare = text.removesuffix(f" ({Quantity(Unit.MONEY).name.in_(language)})")
    if _has_scaled_unit(bare):
        text = bare
    return "; ".join(part.removesuffix(f" {cases}") for part in text.split("; "))


def _figures_without_points(bloc: Bloc) -> set[str]:
    """Return the figures that tie-breakers, awards and the own rules of other units need of a unit."""
    figures = set(tie_and_award_figures(bloc))
    for measure in measures_compared_in_slots(bloc):
        figures.update(underlying_measures(measure, bloc.covenant))
    return figures


@once_per_value
def _figures_of_successors(bloc: Bloc) -> dict[str, list[str]]:
    """Return for each divided unit the figures of its successors' slots, since its form follows only one of them."""
    covenant = bloc.covenant
    figures: dict[str, list[str]] = {}
    for successor in bloc.registrations:
        for former in successor.shares:
            lines = [line for filling in successor.slots.values() for line in filling.lines]
            names = [
                name
                for line in lines
                for name in _measures(line, covenant)
                if name in covenant.measures
            ]
            keys = (id_at_period(name, period) for name in names for period in covenant.period_ids)
            figures.setdefault(former, []).extend(keys)
    return figures


def _deciding(bloc: Bloc) -> list[str]:
    """Return the reported measures that decide on classes, awards and places, or bound a part; in their order."""
    covenant = bloc.covenant
    needed = _figures_without_points(bloc)
    wholes = [pair.whole for pair in covenant.parts if pair.is_binding]
    for whole, period in product(wholes, covenant.period_ids):
        needed.update(underlying_measures(id_at_period(whole, period), covenant))
    every = (
        id_at_period(name, period) for name in covenant.measures for period in covenant.period_ids
    )
    return [key for key in every if key in needed]


def _measures(line: Line, covenant: Covenant) -> Iterator[str]:
    """Yield the measures that a line rests on: its settings' too, and those that it compares with the bloc's."""
    settings = [node for node in line.bound.values() if isinstance(node, Node)]
    for node in (*(source.node for source in line.sources.values()), *settings):
        yield from measures_needed_by(node, covenant)
