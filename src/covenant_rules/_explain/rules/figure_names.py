"""What the words of a rule call a figure: a measure by its title, and any other by how it is made.

A `Source` is a figure: its `node` is the formula, and its `making` says how the covenant wrote a computed one.
That has a `kind` such as `ratio` or `sum`, its `parts`, and `numbers`: the weights of a sum, or what a ratio counts as
where its whole is 0.

A symbol's name splits into a *role* and a *key*: None and ("late",) for the unit's own figure, `BLOC` and
("mean", "late") for the bloc's mean of it, `TARGET` and (line, setting) for what a unit registers.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from functools import partial

from attrs import evolve, frozen

from covenant_rules._common.language import Language, say, words
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Computed, Covenant, Making, Source
from covenant_rules._engine.compiled.no_work import WITH_WORK
from covenant_rules._engine.compiled.printed_numbers import MINUS, format_figure, format_number
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.compiled.titles import bare_title, measure_title
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tree import Node, Symbol, arrange
from covenant_rules._engine.formula.words import describe_formula
from covenant_rules._engine.rules.indicators import LEADER_SETTINGS
from covenant_rules._explain.rules.arithmetic import TIMES, listed
from covenant_rules._explain.rules.conditions import PERCENT

# A formula that is written inside a comparison with the bloc has no id of its own, and gets one such as `figure/1`.
UNNAMED = "figure/"
_LISTS = {"least": "lowest_of", "greatest": "highest_of"}


@frozen
class Cap:
    """A *value* at which a figure stops counting; *outwards* is 1 for an upper cap, and -1 for a lower one."""

    value: Fraction
    outwards: int
    quantity: Quantity

    def text(self, language: Language) -> str:
        """Return "at most 120 %" or "at least 30 %"."""
        key = "clauses.most" if self.outwards > 0 else "clauses.least"
        return say(key, language, format_figure(self.value, self.quantity, language))


def caps_of(source: Source, covenant: Covenant) -> Iterator[Cap]:
    """Yield the caps that a figure can pass, the lower one first."""
    if source.making is None and (computed := computed_figure(covenant, source)):
        # A setting, such as a target, holds only the formula of its figure.
        source = computed.source
    if not source.is_capped:
        return
    uncapped = range_of(source.node)
    quantity = source.quantity
    if quantity.low is not None and quantity.low != uncapped.low:
        yield Cap(quantity.low, -1, quantity)
    if quantity.high is not None and quantity.high != uncapped.high:
        yield Cap(quantity.high, 1, quantity)


def counted_parts(source: Source) -> tuple[Source, ...]:
    """Return the parts of a mean, a ratio or the like; a part is capped only if the formula applies its cap."""
    parts = source.making.parts if source.making else ()
    if not any(part.is_capped for part in parts):
        return parts
    # A year that was stored or signed before 0.18.0 counts a capped part in full.
    nodes = set(arrange([source.node]))
    return tuple(part if part.clamped in nodes else evolve(part, is_capped=False) for part in parts)


@frozen
class FigureNames:
    """Names the figures of a covenant; *in_full* adds what decides rare cases, such as 0 of 0 or a part's cap.

    The *subject*, which the sentence has named already, is not named again in the bloc's mean or best of it.
    Where the general terms of a paper say what 0 of 0 counts as, that is *usual_if_zero*.
    """

    covenant: Covenant
    language: Language
    in_full: bool = True
    subject: Source | None = None
    usual_if_zero: Fraction | None = None

    def title(self, source: Source) -> str:
        """Return the title that the covenant gave to a figure, or "" if it has none."""
        node = source.node
        if isinstance(node, Symbol) and split_variable_name(node.name)[0] is None:
            return bare_title(measure_title(self.covenant, node.name).in_(self.language))
        computed = computed_figure(self.covenant, source)
        if computed is not None:
            return bare_title(computed.title.in_(self.language))
        return ""

    def name(self, source: Source) -> str:
        """Return a figure as it stands in a sentence."""
        title = self.title(source)
        return f"“{title}”" if title else self.definition(source)

    def definition(self, source: Source) -> str:
        """Return how a figure is made of others, such as "“Solved” in per cent of “Received”"."""
        if isinstance(source.node, Symbol):
            return self._of_symbol(source.node)
        if source.making is None:  # a release that did not keep it loaded this covenant
            return describe_formula(
                source.node, self.language, partial(measure_title, self.covenant)
            )
        # `parts` are the figures that it is made of. `numbers` are the weights of a sum, in the order of the parts.
        making = evolve(source.making, parts=counted_parts(source))
        names = [self._inner_name(part, making) for part in making.parts]
        if making.kind == WITH_WORK:  # "A (leaving out units whose B + C is 0)"
            figure, *work = names
            return self._say(WITH_WORK, figure, " + ".join(work))
        if making.kind == "ratio":
            return self._ratio(making)
        if making.kind == "days" and sorted(making.numbers) == [-1, 1]:
            # One date minus another: "the days by which A is after B (else 0)"
            later_first = names if making.numbers[0] > 0 else names[::-1]
            return self._say("days_late", *later_first)
        if making.kind == "sum" and min(making.numbers) < 0:  # "the difference A − B"
            return self._say("difference", self.weighted(names, making.numbers))
        if making.kind in ("sum", "days"):  # "the sum A + 2 × B"
            return self._say(making.kind, self.weighted(names, making.numbers))
        if making.kind.startswith("jury_"):
            return self._jury(source, making.kind, names)
        # "the mean of A and B", "the lowest of A and B", …
        return self._say(_LISTS.get(making.kind, making.kind), listed(names, self.language))

    def kind(self, source: Source, making: Making) -> str:
        """Return what a figure without a title is, such as a mean, for a sentence that lists its parts.

        A weighted sum, a count of days and a jury's mark have no such short name, and are described in full. A kind
        that the catalogue has no word for is just "the result".
        """
        if making.kind == "sum" and set(making.numbers) == {1}:
            return say("sentences.sum", self.language)
        if making.kind in ("sum", "days") or making.kind.startswith("jury_"):
            return self.definition(source)
        key = f"made_{making.kind}"
        return self._say(key if key in words("clauses") else "result")

    def _say(self, key: str, *values: object) -> str:
        return say(f"clauses.{key}", self.language, *values)

    def _inner_name(self, part: Source, around: Making) -> str:
        """Return the name of a part; a list inside another is set off, or its end could not be seen."""
        is_list = part.making is not None and part.making.kind != "ratio" and not self.title(part)
        if is_list and around.kind != "ratio":
            return f"‹{self.name(part)}›"
        return self._name_with_caps(part)

    def _name_with_caps(self, part: Source) -> str:
        """Return a figure as it counts inside another: "“Rate” (counted as at most 120 %)"."""
        name = self.name(part)
        if not self.in_full:
            return name
        caps = [cap.text(self.language) for cap in caps_of(part, self.covenant)]
        return self._say("capped_part", name, listed(caps, self.language)) if caps else name

    def _of_symbol(self, symbol: Symbol) -> str:
        """Return the name of a registered setting, of a measure, or of a figure of the bloc."""
        role, key = split_variable_name(symbol.name)
        if role is Role.TARGET:
            return self._registered(*key)
        measure = key[-1]
        name = f"“{bare_title(measure_title(self.covenant, measure).in_(self.language))}”"
        if role is Role.BLOC:
            return self._of_bloc(symbol, statistic=key[0], measure=measure, title=name)
        return name

    def _of_bloc(self, symbol: Symbol, statistic: str, measure: str, title: str) -> str:
        """Return "the bloc's mean in “Revenue”"; *statistic* is `mean`, and *title* the measure's quoted title."""
        statistic_name = bloc_figure_name(symbol, self.language)  # "the bloc's mean"
        computed = self.covenant.computed.get(measure)
        if computed is None or computed.source.making is None:
            return self._statistic_in(statistic, statistic_name, title)
        formula = computed.source
        # The compiler makes two formulas for the rule `against_leader`. Their kind is the key of fixed words, such as
        # "the bloc's highest result in per cent of its unit's target".
        is_for_leader_rule = computed.source.making.kind in LEADER_SETTINGS
        if is_for_leader_rule:
            return self._say(computed.source.making.kind)
        # A covenant may write a formula in place of a measure: `{bloc: mean, of: {ratio: …}}`. That has no title.
        if computed.id.startswith(UNNAMED) and self._is_subject_without_zero_wholes(
            formula, statistic
        ):
            # The sentence has named this share, so it only adds that units with 0 of 0 are left out:
            # "the bloc's highest result among divisors other than 0".
            return self._say("bloc_with_cases", statistic_name)
        # "the bloc's mean in “Solved” in per cent of “Received”"
        return self._statistic_in(statistic, statistic_name, self._name_with_caps(formula))

    def _statistic_in(self, statistic: str, statistic_name: str, figure_name: str) -> str:
        """Return "the bloc's mean in FIGURE", or just "the bloc's mean" if the sentence has named that figure."""
        text = statistic_name
        if not self._is_name_of_subject(figure_name):
            text = self._say("bloc_in", statistic_name, figure_name)
        if self.in_full and statistic.startswith("rank"):
            return self._say(statistic, text)  # "… (1 plus the number of units with …)"
        return text

    def _is_name_of_subject(self, name: str) -> bool:
        if self.subject is None:
            return False
        return name == evolve(self, subject=None)._name_with_caps(self.subject)  # noqa: SLF001

    def _registered(self, line_id: str, setting: str) -> str:
        """Return the noun for a setting that each unit registers; no two in a line have the same."""
        if f"registered_{setting}" in words("clauses"):
            return self._say(f"registered_{setting}")
        # The catalogue has no noun for it. It is "the registered target", unless its line registers several.
        lines = (line for line in self.covenant.lines if line.id == line_id)
        settings = {key for line in lines for role, key in line.roles if role is Role.TARGET}
        if len(settings) > 1:
            return self._say("number_registered_as", setting)
        return self._say("registered_target")

    def _is_subject_without_zero_wholes(self, figure: Source, statistic: str) -> bool:
        """Say whether *figure* is the subject, changed so that a unit with 0 of 0 cannot be the bloc's best.

        The subject may be solved of received cases, where 0 of 0 counts as 100 %. A unit that received no cases must
        not lead the bloc with that, so the compiler changes the share in one of two ways.
        """
        # Either it wraps the subject in a figure that leaves out the units without work.
        if figure.making is not None and figure.making.kind == WITH_WORK:
            return figure.making.parts[0] == self.subject
        # Or it takes the same ratio, but counts 0 of 0 as the worst value.
        ratio = self.subject.making if self.subject else None
        if ratio is None or ratio.kind != "ratio":
            return False
        worst = {"maximum": figure.quantity.low, "minimum": figure.quantity.high}.get(statistic)
        is_changed = figure.making != ratio
        return is_changed and worst is not None and figure.making == evolve(ratio, numbers=(worst,))

    def _ratio(self, making: Making) -> str:
        """Return "A in per cent of B", with what a B of 0 means unless the general terms say so."""
        text = self._share_name(making)
        # A short name leaves the case of zero out, and so does a ratio whose whole is never zero.
        if not (self.in_full and whole_can_be_zero(making)):
            return text
        if not making.numbers:
            # It has no value for a B of 0, since its rule treats that case apart. If the general terms give such
            # a value, "(not looked at if its divisor is 0)" says that they do not apply here.
            return text if self.usual_if_zero is None else self._say("not_if_zero", text)
        if_zero = making.numbers[0]
        if if_zero == self.usual_if_zero:
            return text
        # This adds "(counted as 100 % where the divisor is 0)".
        return self._say("if_zero", text, format_figure(if_zero, PERCENT, self.language))

    def _share_name(self, ratio: Making) -> str:
        """Return "A in per cent of B", or "the rise of A over B in per cent" for (A − B) / B."""
        part, whole = ratio.parts
        total = self._untitled_sum(part)
        if total and list(total.numbers) == [1, -1] and total.parts[1] == whole:
            return self._say(
                "excess_ratio", *(self._inner_name(side, total) for side in total.parts)
            )
        # The remark on a whole of 0 shows where a sum ends. A share without one needs brackets for that.
        has_value_at_zero = bool(ratio.numbers)
        whole_name = (
            self._name_with_caps(whole) if has_value_at_zero else self._name_with_brackets(whole)
        )
        return self._say("ratio", self._name_with_caps(part), whole_name)

    def _name_with_brackets(self, source: Source) -> str:
        total = self._untitled_sum(source)
        if total is None:
            return self._name_with_caps(source)
        names = [self._inner_name(part, total) for part in total.parts]
        key = "difference_in_ratio" if min(total.numbers) < 0 else "sum_in_ratio"
        return self._say(key, self.weighted(names, total.numbers))

    def _untitled_sum(self, source: Source) -> Making | None:
        making = source.making
        is_sum = making is not None and making.kind == "sum" and len(making.parts) > 1
        if making is None or not is_sum or self.title(source):
            return None
        return evolve(making, parts=counted_parts(source))

    def weighted(self, names: list[str], weights: Iterable[Fraction]) -> str:
        """Return the sum of *names*, each times its weight, such as "A + 2 × B − C"."""
        text = ""
        for name, weight in zip(names, weights, strict=True):
            factor = format_number(abs(weight), self.language, exactly=True)
            term = name if abs(weight) == 1 else f"{factor} {TIMES} {name}"
            text += f" {MINUS if weight < 0 else '+'} {term}"
        return text.removeprefix(" +").strip()

    def _jury(self, source: Source, kind: str, names: list[str]) -> str:
        """Return the name of a jury's mark; in full, with its jurors and what happens when some are absent."""
        name = say(f"standings.{kind}", self.language)
        if not self.in_full:
            return name
        # The full name lists the marks. With no juror left, the figure counts as the lowest possible mark.
        marks = listed(_with_one_beginning(names), self.language)
        if kind.endswith("without_extremes"):
            marks = self._say("jury_untrimmed", marks)
        lowest = format_figure(source.quantity.low or Fraction(0), source.quantity, self.language)
        return self._say("jury", name, marks, lowest)


def _with_one_beginning(titles: list[str]) -> list[str]:
    """Return quoted titles, of which only the first keeps the words before a colon that all share.

    >>> _with_one_beginning(["“Offices: marked by A”", "“Offices: marked by B”"])
    ['“Offices: marked by A”', '“… marked by B”']
    """
    first, *others = titles
    beginning = first.rpartition(": ")[0] + ": "
    if not beginning.startswith("“") or not all(title.startswith(beginning) for title in others):
        return titles
    return [first, *(f"“… {title.removeprefix(beginning)}" for title in others)]


def whole_can_be_zero(making: Making) -> bool:
    """Say whether a figure is a ratio whose whole can be zero."""
    return making.kind == "ratio" and range_of(making.parts[1].node).contains(Fraction(0))


def bloc_figure_name(figure: Node | None, language: Language) -> str:
    """Return what a figure of the bloc is called, such as its mean; "" for another figure."""
    if not isinstance(figure, Symbol):
        return ""
    role, key = split_variable_name(figure.name)
    return say(f"clauses.bloc_{key[0]}", language) if role is Role.BLOC else ""


def computed_figure(covenant: Covenant, source: Source) -> Computed | None:
    """Return the computed measure of *covenant* that *source* is, if it is one."""
    if not covenant.computed:
        return None
    by_node = _computed_by_node(covenant)
    figure = by_node.get(source.clamped)
    if figure is None and source.making is not None and source.making.kind != "ratio":
        return by_node.get(source.node)  # a line may have narrowed a mean's limits to fit its rule
    return figure


@once_per_value
def _computed_by_node(covenant: Covenant) -> Mapping[Node, Computed]:
    named = [figure for figure in covenant.computed.values() if not figure.id.startswith(UNNAMED)]
    return {figure.source.clamped: figure for figure in reversed(named)}


def walk_computed_measures(sources: Iterable[Source], covenant: Covenant) -> Iterator[Computed]:
    """Yield the computed measures among and behind *sources*, breadth first."""
    figures = (computed_figure(covenant, source) for source in walk_sources(sources, covenant))
    yield from {figure.id: figure for figure in figures if figure is not None}.values()


def walk_sources(sources: Iterable[Source], covenant: Covenant) -> Iterator[Source]:
    """Yield *sources* and all figures behind them, breadth first."""
    queue = list(sources)
    seen = set()
    while queue:
        source = queue.pop(0)
        if source in seen:
            continue
        seen.add(source)
        yield source
        figure = computed_figure(covenant, source)
        if figure is None:
            queue += _made_of(source, covenant)
        else:
            if source.making is None:  # a setting holds only the formula of its figure
                queue.append(figure.source)
            queue += inputs_of_rule(figure, covenant)
            queue += _made_of(figure.source, covenant)


def inputs_of_rule(figure: Computed, covenant: Covenant) -> Iterator[Source]:
    """Yield the figures of the rule that computes *figure*, if one does, and its settings that are computed."""
    line = figure.application  # the rule with its figures and settings
    if line is None:
        return
    yield from line.sources.values()
    computed = _computed_by_node(covenant)
    settings = line.bound.values()
    for setting in settings:
        if isinstance(setting, Node) and setting in computed:
            yield computed[setting].source


def _made_of(source: Source, covenant: Covenant) -> Iterator[Source]:
    """Yield the parts of a sum, a ratio or the like; for the bloc's mean of a computed measure, that measure."""
    if source.making is not None:
        yield from source.making.parts
    if isinstance(source.node, Symbol):
        role, key = split_variable_name(source.node.name)
        if role is Role.BLOC and key[-1] in covenant.computed:
            yield covenant.computed[key[-1]].source
