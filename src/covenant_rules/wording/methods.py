"""How a criterion is scored, as the covenant to sign, forms and the list of rules print it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from attrs import evolve, field, frozen

from covenant_rules.compiled.covenant import Covenant, Criterion, Effect, Item, Line, lines_of
from covenant_rules.compiled.printed_numbers import format_band, format_figure, format_number
from covenant_rules.compiled.targets import TARGET_NAMES
from covenant_rules.compiled.titles import bare_title, line_title, straight_quotes
from covenant_rules.formula.quantity import POINTS, Quantity, Unit
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.table import Band
from covenant_rules.formula.tree import ZERO, Constant
from covenant_rules.model.terms import ALWAYS, NO_MAXIMUM, Combine, Dates
from covenant_rules.text.language import Language, say
from covenant_rules.wording.arithmetic import listed
from covenant_rules.wording.clauses import (
    Amount,
    Limit,
    adds_to_base,
    clauses_in,
    points_of,
    under_cap,
)
from covenant_rules.wording.figure_methods import figure_texts, open_settings, terms_text, words_for
from covenant_rules.wording.figure_names import FigureNames, may_lack_cases
from covenant_rules.wording.idle_gates import has_idle_gate
from covenant_rules.wording.line_clauses import (
    GRADED,
    NO_TARGETS,
    LineClause,
    Targets,
    line_clause,
    line_clause_of,
)
from covenant_rules.wording.standard_points import IN_NUMBERS, Standard

MARKERS = ("- ", "+ ", "• ")  # of an item, of a part of a group, and of a part of that


@frozen
class Method:
    """Words the rules of one criterion of *covenant*, with the *targets* that a unit registered.

    Where the general terms of a paper give the condition of every bonus, *is_gate_told*.
    They may also say what a share of nothing counts as, *usual_if_zero*.
    Rows that share a rule name their own figure, *told_subject*, and perhaps their fixed target,
    *is_target_told*; the rule then has its points in terms of their *standard*.
    """

    criterion: Criterion
    covenant: Covenant
    language: Language
    targets: Targets = NO_TARGETS
    is_gate_told: bool = False
    usual_if_zero: Fraction | None = None
    told_subject: str = ""
    is_target_told: bool = False
    standard: Standard = IN_NUMBERS
    _clauses: dict[str, LineClause] = field(factory=dict, init=False, eq=False, repr=False)

    def texts(self, without: Iterable[Line] = ()) -> list[str]:
        """Return a paragraph for each line and group, and for each computed figure; *without* those lines."""
        return _punctuated([*self.rule_texts(without), *self.figure_texts()])

    def rule_texts(self, without: Iterable[Line] = ()) -> list[str]:
        """Return a paragraph for each line and group, *without* those lines."""
        left_out = {line.id for line in without}
        items = [item for item in self.criterion.items if item.id not in left_out]
        awards = [item for item in items if item.effect is Effect.AWARD]
        paragraphs = []
        if len(awards) > 1 and self.criterion.combine is not Combine.SUM:
            paragraphs += self._group(awards, self.criterion.combine, [], depth=1)
            items = [item for item in items if item.effect is not Effect.AWARD]
        for first, *others in self._by_figure(items):
            if isinstance(first, Line) and others:
                paragraphs += self._under_figure(first, list(lines_of(others)))
            else:
                paragraphs += self._item(first, depth=0)
        return _punctuated([_capital(text) for text in paragraphs if text])

    def figure_texts(self) -> list[str]:
        """Return a paragraph for each computed figure."""
        sources = (
            source
            for line in self.criterion.lines
            for source in self._clause(line).figures.values()
        )
        return list(figure_texts(sources, self.covenant, self.language))

    def listed(self, without: Iterable[Line] = ()) -> str:
        """Return the paragraphs as one text; several are a list."""
        return join_paragraphs(self.texts(without))

    def limits(self) -> Iterator[str]:
        """Yield what limits the points of the criterion as a whole."""
        for name, cap in self.criterion.limits:
            yield say(f"caps.{name}_told", self.language, self._points(cap))

    def without_subject(self) -> tuple[str, Method]:
        """Return the figure that the first line is about, and the method for a place that has named it."""
        subject = next(map(self._subject, self.criterion.lines), "")
        if not subject:
            return "", self
        return subject, evolve(self, told_subject=subject)

    def values_at_zero(self) -> set[Fraction]:
        """Return what its shares count as where their whole is zero."""
        # Of a bonus that needs cases, the words say just that.
        clauses = [
            self._clause(line)
            for line in self.criterion.lines
            if line.effect is not Effect.BONUS or not self._clause(line).needs_cases
        ]
        makings = (source.making for clause in clauses for source in clause.figures.values())
        shares = (making for making in makings if making and may_lack_cases(making))
        return {value for share in shares for value in share.numbers}

    @property
    def has_redundant_gate(self) -> bool:
        """Whether the condition of its bonus decides nothing."""
        return has_idle_gate(self.criterion, self.targets, self.covenant.rounding)

    def untold_gate(self, line: Line) -> str:
        """Return the condition of *line*, unless it decides nothing or the general terms give it."""
        if line.effect is Effect.BONUS and (self.is_gate_told or self.has_redundant_gate):
            return ""
        return self.gate(line)

    def gate(self, line: Line) -> str:
        """Return the condition under which a bonus, penalty or veto counts; "" if it has none."""
        if line.only_if is None:
            return ""
        if line.only_if == "full":
            has_penalties = any(other.effect is Effect.PENALTY for other in self.criterion.lines)
            if has_penalties and line.effect is not Effect.PENALTY:
                return self._say("only_if_full_after_penalties")
            return self._say("only_if_full")
        sibling = next(other for other in self.criterion.lines if other.id == line.only_if)
        name = f"“{line_title(self.covenant, sibling.id).in_(self.language)}”"
        if sibling.effect is Effect.PENALTY:
            return self._say("only_if_penalty", name)
        return self._say("only_if_award", name, self._points(sibling.points))

    def _say(self, key: str, *values: object) -> str:
        return say(f"clauses.{key}", self.language, *values)

    @property
    def _names(self) -> FigureNames:
        return FigureNames(self.covenant, self.language, usual_if_zero=self.usual_if_zero)

    def _points(self, points: Fraction) -> str:
        return format_figure(points, POINTS, self.language, exactly=True)

    def _clause(self, line: Line) -> LineClause:
        if line.id not in self._clauses:
            if self.is_target_told or any(line_id == line.id for line_id, _ in self.targets):
                self._clauses[line.id] = line_clause(
                    line, self.targets, is_target_told=self.is_target_told
                )
            else:
                self._clauses[line.id] = line_clause_of(self.covenant, line)
        return self._clauses[line.id]

    def _by_figure(self, items: Iterable[Item]) -> list[list[Item]]:
        """Return *items* in runs, each of which needs the name of its figure once."""
        runs: list[list[Item]] = []
        for item in items:
            if runs and self._continues(item, runs[-1][0]):
                runs[-1].append(item)
            else:
                runs.append([item])
        return runs

    def _continues(self, line: Item, first: Item) -> bool:
        if not (isinstance(line, Line) and isinstance(first, Line) and self._subject(first)):
            return False
        if self._subject(line) == self._subject(first):
            return True
        is_same_share = self._subject(line, in_full=False) == self._subject(first, in_full=False)
        return is_same_share and line.effect is Effect.BONUS and self._clause(line).needs_cases

    def _under_figure(self, first: Line, others: Sequence[Line]) -> Iterator[str]:
        subject = self._subject(first)
        marker = ""
        if subject != self.told_subject:
            yield f"{subject}:"
            marker = MARKERS[1]
        for line in (first, *others):
            yield marker + _capital(self.line_text(line, under=first))

    def _item(self, item: Item, depth: int, *, is_weighted: bool = False) -> list[str]:
        remarks = []
        if is_weighted:
            remarks.append(
                self._say("weight", format_number(item.weight, self.language, exactly=True))
            )
        marker = MARKERS[depth] if depth else ""
        if isinstance(item, Line):
            subject = self._subject(item)
            parts = ("" if subject == self.told_subject else subject, self.line_text(item, remarks))
            return [marker + _capital(": ".join(filter(None, parts)))]
        if item.at_most is not None:
            remarks.insert(0, self._say("most", self._points(item.at_most)))
        heading, *members = self._group(item.members, item.combine, remarks, depth + 1)
        return [marker + _capital(heading), *members]

    def _group(
        self, members: Sequence[Item], combine: Combine, remarks: list[str], depth: int
    ) -> list[str]:
        is_weighted = combine is Combine.MEAN and any(member.weight != 1 for member in members)
        kind = self._say("group_weighted" if is_weighted else f"group_{combine}")
        heading = self._say(f"group_of_{members[0].effect}", ", ".join([kind, *remarks]))
        depth = min(depth, len(MARKERS) - 1)
        parts = (self._item(member, depth, is_weighted=is_weighted) for member in members)
        return [f"{heading}:", *(text for part in parts for text in part)]

    def _subject(self, line: Line, *, in_full: bool = True) -> str:
        """Return what *line* is about, if that is one figure and not the title of the criterion."""
        source = self._clause(line).subject_source
        if source is None:
            return ""
        names = evolve(self._names, in_full=in_full)
        subject = names.title(source) or names.name(source)
        title = bare_title(self.criterion.title.in_(self.language))
        is_title = straight_quotes(subject) == straight_quotes(title)
        return "" if is_title and not self.told_subject else subject

    def line_text(self, line: Line, remarks: Sequence[str] = (), under: Line | None = None) -> str:
        """Return the rule of *line*, for a place where its subject, or that of *under*, is named already."""
        rule = self._clause(line)
        uncapped = rule.clause.clause if isinstance(rule.clause, Limit) else rule.clause
        if line.effect is Effect.BONUS and uncapped == Amount(ZERO):
            return self._say("no_bonus")  # as in per cent of a target of 0
        cap = self.criterion.limits.bonus
        is_added = line.round_to is None and stands_alone(line, self.criterion)
        if line.effect is Effect.BONUS and cap is not None and is_added:
            rule = evolve(rule, clause=under_cap(rule.clause, cap))
        told = self._clause(under or line).subject_source
        words = words_for(line, rule, evolve(self._names, told=told), standard=self.standard)
        text = self._terms(line) or self._plain(line, rule) or words.text()
        remarks = [*self._remarks(line), *remarks]
        has_parts = "; " in text or ". " in text or any(map(adds_to_base, clauses_in(rule.clause)))
        if remarks and has_parts:  # they hold for every part, not for the last alone
            text = self._say("of_whole_part", text, ", ".join(remarks))
        else:
            text = ", ".join([text, *remarks])
        text = self._with_counted_range(text, line, rule)
        if any(other.only_if == line.id for other in self.criterion.lines):
            own_name = line_title(self.covenant, line.id).in_(self.language)
            text = f"{text} ({self._say('is_the_part', own_name)})"
        if under is not None and self._subject(line) != self._subject(under):
            return words.completed(text, self._say("no_cases_no_bonus"))
        return words.completed(text)

    def _plain(self, line: Line, rule: LineClause) -> str:
        """Return the standard itself, or a mark up to it, as the column of points beside it leaves them."""
        if line.effect is not Effect.AWARD or line.points != self.criterion.points:
            return ""
        standard = Constant(line.points)
        if rule.clause == Amount(standard):
            if not line.points:  # a row that only carries words of the office's table
                return self._say("no_points")
            return self._say("standard", format_number(line.points, self.language))
        if (
            line.rule.id == GRADED
            and isinstance(rule.clause, Limit)
            and rule.clause.most == standard
        ):
            return self._say("mark")
        return ""

    def _terms(self, line: Line) -> str:
        """Return the terms that the author of the rule wrote, with the line's standard points and cap."""
        terms = terms_text(
            line, open_settings(line, self.covenant, self.language, self.targets), self.language
        )
        rule = self._clause(line)
        if terms and rule.figures and (rule.subject is None or len(rule.figures) > 1):
            # An author's words need not say which of the covenant's figures they are about.
            names = [self._names.name(source) for source in rule.figures.values()]
            terms = self._say("on_figures", terms, listed(names, self.language))
        if terms and line.rule.takes_points:
            terms = self._say("terms", terms, format_number(line.points, self.language))
        if terms and line.effect is not Effect.AWARD:
            terms = self._say(f"group_of_{line.effect}", terms)
        if terms and line.at_most is not None:
            terms = self._say("in_every_case", terms, self._say("most", self._points(line.at_most)))
        return terms

    def _remarks(self, line: Line) -> Iterator[str]:
        if line.rule.id == GRADED and line.points == NO_MAXIMUM != self.criterion.points:
            yield say(f"reading.entered_{line.effect}", self.language)
        if line.rule.id == GRADED and line.settings.get("step", 0) * 100 >= 1:
            # A finer step is what `import` writes where the table states none.
            yield self._say("in_steps", self._points(line.settings["step"]))
        if line.round_to is not None:
            mode = say(f"choices.rounding.mode.{self.covenant.rounding.mode}", self.language)
            yield self._say("rounded", mode, self._points(line.round_to))
        if gate := self.untold_gate(line):
            yield gate
        if line.valid != ALWAYS:
            yield self._say("valid", span_text(line.valid, self.language))

    def _with_counted_range(self, text: str, line: Line, rule: LineClause) -> str:
        """Return *text* with each end of a capped figure beyond which the points would else go on."""
        names = FigureNames(self.covenant, self.language, in_full=False)
        for symbol, source in rule.figures.items():
            reach = range_of(source.node)
            quantity = source.quantity
            ends = (("least", quantity.low, reach.low, -1), ("most", quantity.high, reach.high, 1))
            for key, end, reached, side in ends:
                if not source.is_capped or end is None or end == reached:
                    continue
                if self._points_go_on(line, rule, end, side):
                    name = self._say("result") if symbol == rule.subject else names.name(source)
                    limit = self._say(key, format_figure(end, quantity, self.language))
                    text = self._say("counted", text, name, limit)
        return text

    def _points_go_on(self, line: Line, rule: LineClause, end: Fraction, side: int) -> bool:
        """Return whether the words of *rule* would give other points for a figure beyond *end* than at it."""
        if len(rule.figures) > 1:
            return True
        (figure,) = rule.figures
        caps = {
            Effect.BONUS: self.criterion.limits.bonus,
            Effect.PENALTY: self.criterion.limits.penalty,
        }
        cap = caps.get(line.effect) if stands_alone(line, self.criterion) else None
        beyond = (end, end + side, end + side * (abs(end) + 1))
        points = (points_of(rule.clause, {figure: value}) for value in beyond)
        return len({value if cap is None else min(value, cap) for value in points}) > 1


def join_paragraphs(texts: Sequence[str]) -> str:
    """Return paragraphs as one text; several are a list."""
    if all(text.startswith(MARKERS[1:]) for text in texts[1:]):
        return "\n".join(texts)
    return "\n".join(text if text.startswith(MARKERS[1:]) else MARKERS[0] + text for text in texts)


def _punctuated(texts: list[str]) -> list[str]:
    """Return paragraphs that all end in a full stop, if one of them does."""
    if not any(text.endswith(".") for text in texts):
        return texts
    return [text if text.endswith((".", ":")) else f"{text}." for text in texts]


def span_text(days: Dates, language: Language) -> str:
    """Return from when to when something holds."""
    first = None if days.first is None else Fraction(days.first.toordinal())
    last = None if days.last is None else Fraction(days.last.toordinal())
    return format_band(Band(first, last), Quantity(Unit.DATE), language)


def stands_alone(line: Line, criterion: Criterion) -> bool:
    """Return whether the points of *line* are simply added, so that it can be told beside its figure."""
    awards = [item for item in criterion.items if item.effect is Effect.AWARD]
    is_combined = len(awards) > 1 and criterion.combine is not Combine.SUM
    is_own_item = any(item is line for item in criterion.items)
    return is_own_item and not (is_combined and line.effect is Effect.AWARD)


def target_texts(
    lines: Iterable[Line],
    targets: Targets,
    language: Language,
    *,
    is_in_dong: bool,
    with_fixed: bool = True,
) -> list[str]:
    """Return the targets of *lines* that a unit registered or that the covenant fixes, each once."""
    texts = []
    for line in lines:
        for setting in line.rule.settings:
            fixed = line.settings.get(setting.name) if setting.name in TARGET_NAMES else None
            target = targets.get((line.id, setting.name), fixed if with_fixed else None)
            if target is not None:
                quantity = line.sources.get(setting.like or "", setting).quantity
                text = format_figure(target, quantity, language)
                if is_in_dong and quantity.unit is Unit.MONEY:
                    text += f" {quantity.name.in_(language)}"
                texts.append(text)
    return list(dict.fromkeys(texts))


def _capital(text: str) -> str:
    """Return *text* as the beginning of a sentence; a letter of a formula stays small."""
    if text[1:2] == " ":
        return text
    return text[:1].upper() + text[1:]
