"""The *method* of a criterion: how it is scored, as the covenant to sign, forms and the list of rules print it.

A criterion's *items* are lines, or groups of them; `Effect.AWARD` marks a scoring line. Each becomes a paragraph,
such as "Late reports: minus 2 points for each case". `rule` is a line's `LineClause`. If it has just one figure,
that is its subject, and is named before the colon.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from attrs import evolve, field, frozen

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.covenant import (
    Covenant,
    Criterion,
    Effect,
    Item,
    Line,
    lines_of,
)
from covenant_rules._engine.compiled.printed_numbers import (
    format_band,
    format_figure,
    format_number,
)
from covenant_rules._engine.compiled.setting_units import printed_quantity
from covenant_rules._engine.compiled.targets import TARGET_NAMES
from covenant_rules._engine.compiled.titles import bare_title, line_title, straight_quotes
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.quantity import POINTS, Quantity, Unit
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.tree import ZERO, Constant
from covenant_rules._engine.model.terms import ALWAYS, NO_MAXIMUM, Combine, Dates
from covenant_rules._explain.rules.arithmetic import listed
from covenant_rules._explain.rules.clauses import (
    Amount,
    Clause,
    Limit,
    adds_to_base,
    clauses_in,
    points_of,
    under_cap,
)
from covenant_rules._explain.rules.figure_methods import (
    figure_texts,
    open_settings,
    terms_text,
    with_clauses,
    words_for,
)
from covenant_rules._explain.rules.figure_names import FigureNames, caps_of, whole_can_be_zero
from covenant_rules._explain.rules.idle_gates import has_idle_gate
from covenant_rules._explain.rules.line_clauses import (
    GRADED,
    NO_TARGETS,
    LineClause,
    Targets,
    line_clause,
    line_clause_of,
)
from covenant_rules._explain.rules.lists import capital, followed_by, nested
from covenant_rules._explain.rules.standard_points import IN_NUMBERS, Standard
from covenant_rules._explain.rules.title_phrases import counted_thing

MARKERS = ("- ", "+ ", "• ")  # of an item, of a part of a group, and of a part of that


@frozen
class Method:
    """Words the rules of one criterion of *covenant*, with the *targets* that a unit registered.

    Attributes:
        is_gate_told: whether the general terms of the paper give the condition of every bonus.
        usual_if_zero: what those terms say that a share counts as where its whole is 0.
        named_subject: the figure that the row has named already, where rows share the words of a rule.
        is_target_told: whether the row prints its fixed target itself.
        standard: which points are worded in terms of the standard points, so that rows can share them.
    """

    criterion: Criterion
    covenant: Covenant
    language: Language
    targets: Targets = NO_TARGETS
    is_gate_told: bool = False
    usual_if_zero: Fraction | None = None
    named_subject: str = ""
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
            # The scoring lines form a group: "The mean of these parts:"
            paragraphs += self._group(awards, self.criterion.combine, remarks=[], depth=1)
            items = [item for item in items if item.effect is not Effect.AWARD]
        # Neighbouring lines about one figure share its name as a heading.
        for first, *others in self._by_figure(items):
            if isinstance(first, Line) and others:
                paragraphs += self._under_figure(first, list(lines_of(others)))
            else:
                paragraphs += self._item(first, depth=0)
        return _punctuated([capital(text) for text in paragraphs if text])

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

    def split_off_subject(self) -> tuple[str, Method]:
        """Return the figure that the first line is about, and the method for a place that has named it."""
        subject = next(map(self._subject, self.criterion.lines), "")
        if not subject:
            return "", self
        return subject, evolve(self, named_subject=subject)

    def values_at_zero(self) -> set[Fraction]:
        """Return what the criterion's shares count as where their whole is zero: {100} if 0 of 0 counts as 100 %."""
        values: set[Fraction] = set()
        for line in self.criterion.lines:
            rule = self._clause(line)
            if line.effect is Effect.BONUS and rule.gives_nothing_if_whole_is_zero:
                continue  # it is enough to say "There is no bonus if the divisor is 0."
            for source in rule.figures.values():
                if source.making is not None and whole_can_be_zero(source.making):
                    values.update(source.making.numbers)  # a ratio's only number is that value
        return values

    @property
    def has_redundant_gate(self) -> bool:
        """Whether the condition of its bonus decides nothing."""
        return has_idle_gate(self.criterion, self.targets, self.covenant.rounding)

    def gate_to_print(self, line: Line) -> str:
        """Return the condition of *line*, unless it decides nothing or the general terms give it."""
        if line.effect is Effect.BONUS and (self.is_gate_told or self.has_redundant_gate):
            return ""
        return self.gate(line)

    def gate(self, line: Line) -> str:
        """Return a line's condition, such as "only if the criterion has its standard points"; "" if it has none."""
        if line.only_if is None:
            return ""
        if line.only_if == "full":
            has_penalties = any(other.effect is Effect.PENALTY for other in self.criterion.lines)
            if has_penalties and line.effect is not Effect.PENALTY:
                return self._say("only_if_full_after_penalties")
            return self._say("only_if_full")
        # Otherwise it names another line of the criterion.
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
        """Return the clauses of *line*; those with a unit's own targets cannot be shared with other units."""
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
            if runs and self._can_share_heading(item, runs[-1][0]):
                runs[-1].append(item)
            else:
                runs.append([item])
        return runs

    def _can_share_heading(self, line: Item, first: Item) -> bool:
        """Say whether *line* can be listed under the heading that names the figure of the line *first*."""
        if not (isinstance(line, Line) and isinstance(first, Line) and self._subject(first)):
            return False
        if self._subject(line) == self._subject(first):
            return True
        # The two may read one share, and differ only at 0 of 0: the heading counts that as 100 %, and a bonus as 0 %.
        # They still share the heading, and `line_text` tells the difference.
        is_same_share = self._subject(line, in_full=False) == self._subject(first, in_full=False)
        return (
            is_same_share
            and line.effect is Effect.BONUS
            and self._clause(line).gives_nothing_if_whole_is_zero
        )

    def _under_figure(self, first: Line, others: Sequence[Line]) -> Iterator[str]:
        """Yield the subject that several lines share, unless it is named already, and then a paragraph for each."""
        subject = self._subject(first)
        marker = ""
        if subject != self.named_subject:
            yield f"{subject}:"
            marker = MARKERS[1]
        for line in (first, *others):
            yield marker + capital(
                nested(self.line_text(line, under=first), depth=1 if marker else 0)
            )

    def _item(self, item: Item, depth: int, *, is_weighted: bool = False) -> list[str]:
        """Return the paragraph "SUBJECT: RULE" of a line, or those of a group; *depth* chooses the list marker.

        *is_weighted* says that it is part of a weighted mean, so that its weight is told too.
        """
        remarks = []
        if is_weighted:
            remarks.append(
                self._say("weight", format_number(item.weight, self.language, exactly=True))
            )
        marker = MARKERS[depth] if depth else ""
        if isinstance(item, Line):
            subject = self._subject(item)
            heading = "" if subject == self.named_subject else subject
            text = self.line_text(item, remarks, heading=heading)
            return [marker + capital(nested(text, depth))]
        # It is a group. Its cap is told first among the remarks in its heading.
        if item.at_most is not None:
            remarks.insert(0, self._say("most", self._points(item.at_most)))
        heading, *members = self._group(item.members, item.combine, remarks, depth + 1)
        return [marker + capital(heading), *members]

    def _group(
        self, members: Sequence[Item], combine: Combine, remarks: list[str], depth: int
    ) -> list[str]:
        """Return a heading such as "bonus: the sum of these parts, at most 5 points:", and the members' paragraphs."""
        is_weighted = combine is Combine.MEAN and any(member.weight != 1 for member in members)
        kind = self._say("group_weighted" if is_weighted else f"group_{combine}")
        heading = self._say(f"group_of_{members[0].effect}", ", ".join([kind, *remarks]))
        # Deeper lists reuse the last marker.
        depth = min(depth, len(MARKERS) - 1)
        parts = (self._item(member, depth, is_weighted=is_weighted) for member in members)
        return [f"{heading}:", *(text for part in parts for text in part)]

    def _subject(self, line: Line, *, in_full: bool = True) -> str:
        """Return the name of the one figure that *line* is about; "" if it has several, or the name is not needed.

        A name *in_full* also tells rare cases, as in "… (counted as 100 % where the divisor is 0)".
        """
        source = self._clause(line).subject_source
        if source is None:
            return ""
        names = evolve(self._names, in_full=in_full)
        subject = names.title(source) or names.name(source)
        if self.named_subject:
            # The row has named a figure. Callers need this name, to see whether it is the same one.
            return subject
        # The criterion's title stands right above, and is not repeated.
        title = bare_title(self.criterion.title.in_(self.language))
        return "" if straight_quotes(subject) == straight_quotes(title) else subject

    def line_text(
        self,
        line: Line,
        remarks: Sequence[str] = (),
        under: Line | None = None,
        *,
        heading: str = "",
    ) -> str:
        """Return the rule of *line* with its remarks, such as "plus 2 points for each case, at most 5 points".

        The subject is named by the caller, or as the *heading*. Where several lines are listed under one subject,
        *under* is the first of them.
        """
        if is_for_information(line):
            return ": ".join(
                filter(None, [heading, say("sentences.for_information", self.language)])
            )
        if line.effect is Effect.BONUS and _is_always_zero(self._clause(line).clause):
            return self._say("no_bonus")  # as for an excess in per cent of a target of 0
        rule = self._clause_under_bonus_cap(line)
        names = evolve(self._names, subject=self._clause(under or line).subject_source)
        words = words_for(line, rule, names, standard=self.standard)
        words = evolve(words, has_other_lines=len(list(self.criterion.lines)) > 1)
        # Prefer the author's own sentence, then a fixed phrase, and else words made from the clauses.
        text = self._authors_terms(line) or self._fixed_phrase(line, rule) or words.text()
        text = self._with_remarks(text, [*self._remarks(line), *remarks], rule)
        text = with_clauses(text, self.cap_texts(line))
        text = self._with_title_if_a_gate_names_it(text, line)
        # Figures under one heading differ at most in what 0 of 0 counts as, which then earns no bonus.
        differs_from_heading = under is not None and self._subject(line) != self._subject(under)
        sentences = [self._say("no_cases_no_bonus")] if differs_from_heading else []
        text = words.completed(text, *sentences)
        if text.startswith("\n"):  # a list of cases, which needs a line above it
            return f"{heading or self._say('by_case')}:{text}"
        # "Số mô hình: mỗi mô hình cộng 1 điểm" would name its figure twice, so the heading names the effect.
        thing = counted_thing(f"“{heading}”", self.language)
        is_named_twice = thing and text.startswith(self._say("each", "", thing))
        if is_named_twice and rule.has_outline and line.effect in (Effect.BONUS, Effect.PENALTY):
            heading = self._say(f"working_{line.effect}")
        return ": ".join(filter(None, (heading, text)))

    def _clause_under_bonus_cap(self, line: Line) -> LineClause:
        """Return the clauses of *line*; those of a bonus promise no more than the criterion's cap on bonuses."""
        rule = self._clause(line)
        cap = self._criterion_cap(line)
        if line.effect is not Effect.BONUS or cap is None or line.round_to is not None:
            return rule
        return evolve(rule, clause=under_cap(rule.clause, cap))

    def _criterion_cap(self, line: Line) -> Fraction | None:
        """Return the criterion's cap on all bonuses, or on all penalties, if the points of *line* go right into it."""
        limits = self.criterion.limits
        cap = {Effect.BONUS: limits.bonus, Effect.PENALTY: limits.penalty}.get(line.effect)
        return cap if stands_alone(line, self.criterion) else None

    def _with_title_if_a_gate_names_it(self, text: str, line: Line) -> str:
        """Return *text* with "(this is the part “TITLE”)" if another line's gate refers to *line*."""
        if not any(other.only_if == line.id for other in self.criterion.lines):
            return text
        title = line_title(self.covenant, line.id).in_(self.language)
        return followed_by(text, f" ({self._say('is_the_part', title)})")

    def _with_remarks(self, text: str, remarks: Sequence[str], rule: LineClause) -> str:
        """Return *text* with its *remarks*; after several parts, "all of this" says that they hold for each."""
        has_parts = "; " in text or ". " in text or any(map(adds_to_base, clauses_in(rule.clause)))
        if remarks and (has_parts or "\n" in text):
            return followed_by(text, self._say("of_whole_part", "", ", ".join(remarks)))
        return ", ".join([text, *remarks])

    def _fixed_phrase(self, line: Line, rule: LineClause) -> str:
        """Return the fixed phrase for a line that simply gives the criterion's standard points, or a mark up to them.

        These are "the standard of 10" and "the points that were given, from 0 to the standard". Any other line gets
        "".
        """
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

    def _authors_terms(self, line: Line) -> str:
        """Return the rule in its author's own words, with the line's figures, standard, effect and cap; else ""."""
        terms = terms_text(
            line, open_settings(line, self.covenant, self.language, self.targets), self.language
        )
        if not terms:
            return ""
        rule = self._clause(line)
        if rule.figures and (rule.subject is None or len(rule.figures) > 1):
            # An author's words need not say which of the covenant's figures they are about.
            names = [self._names.name(source) for source in rule.figures.values()]
            terms = self._say("on_figures", terms, listed(names, self.language))
        # Nor can they know what this covenant adds: the line's points, that it is a bonus or penalty, and its cap.
        if line.rule.takes_points:
            terms = self._say("terms", terms, format_number(line.points, self.language))
        if line.effect is not Effect.AWARD:
            terms = self._say(f"group_of_{line.effect}", terms)
        if line.at_most is not None:
            terms = self._say("in_every_case", terms, self._say("most", self._points(line.at_most)))
        return terms

    def _remarks(self, line: Line) -> Iterator[str]:
        """Yield what is said after a rule: the limits of a mark, rounding, the gate, and the days in force."""
        is_mark = line.rule.id == GRADED  # points that a person gives by judgement
        # `NO_MAXIMUM` is 999, and stands for "no limit" unless the criterion really has that many points.
        has_no_maximum = line.points == NO_MAXIMUM and self.criterion.points != NO_MAXIMUM
        if is_mark and has_no_maximum:  # "a person enters the bonus"
            yield say(f"reading.entered_{line.effect}", self.language)
        # A step below 0.01 is what `import` writes where the table states none.
        if is_mark and line.settings.get("step", 0) >= Fraction(1, 100):
            yield self._say("in_steps", self._points(line.settings["step"]))
        if line.round_to is not None:
            mode = say(f"choices.rounding.mode.{self.covenant.rounding.mode}", self.language)
            yield self._say("rounded", mode, self._points(line.round_to))
        if gate := self.gate_to_print(line):
            yield gate
        if line.valid != ALWAYS:
            yield self._say("valid", span_text(line.valid, self.language))

    def cap_texts(self, line: Line) -> Iterator[str]:
        """Yield "the result counts as at most 100 %" for each cap on a figure of *line* that bears on points.

        A figure may be held to limits before the rule sees it. A reader must be told so only where the rule's words
        would give other points beyond such a limit.
        """
        names = FigureNames(self.covenant, self.language, in_full=False)
        rule = self._clause_under_bonus_cap(line)
        for symbol, source in rule.figures.items():
            for cap in caps_of(source, self.covenant):
                if self._cap_changes_points(line, rule, cap.value, cap.outwards):
                    name = self._say("result") if symbol == rule.subject else names.name(source)
                    yield self._say("counted", name, cap.text(self.language))

    def _cap_changes_points(
        self, line: Line, rule: LineClause, figure_cap: Fraction, outwards: int
    ) -> bool:
        """Say whether a figure beyond its cap would earn other points than at the cap, if it were not held to it.

        *outwards* is 1 for an upper cap, such as 100 %, and -1 for a lower one.
        """
        if len(rule.figures) > 1:  # that depends on the other figures, so assume it
            return True
        (figure,) = rule.figures
        # A far value is tried too, since points may change only in large steps.
        near = figure_cap + outwards
        far = figure_cap + outwards * (abs(figure_cap) + 1)
        points = {points_of(rule.clause, {figure: value}) for value in (figure_cap, near, far)}
        # The criterion's cap on points is printed too, and may hide any difference.
        points_cap = self._criterion_cap(line)
        if points_cap is not None:
            points = {min(value, points_cap) for value in points}
        return len(points) > 1


def join_paragraphs(texts: Sequence[str]) -> str:
    """Return paragraphs as one text; they get dashes if there is more than one with its parts."""
    part_markers = MARKERS[1:]
    if all(text.startswith(part_markers) for text in texts[1:]):
        return "\n".join(texts)
    return "\n".join(text if text.startswith(part_markers) else MARKERS[0] + text for text in texts)


def _is_always_zero(clause: Clause) -> bool:
    """Say whether *clause* is a fixed 0, with or without a limit around it."""
    unlimited = clause.clause if isinstance(clause, Limit) else clause
    return unlimited == Amount(ZERO)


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
    """Return whether the points of *line* are simply added, so that it can be printed beside its figure."""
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
    """Return the targets of *lines* that a unit registered or, *with_fixed*, that the covenant fixes, each once.

    Money gets the name of its currency only if it *is_in_dong*, and not in a scale such as millions.
    """
    texts = []
    for line in lines:
        for setting in line.rule.settings:
            # Any setting may be registered, but a fixed one counts only if its name says that it is a target.
            target = targets.get((line.id, setting.name))
            if target is None and with_fixed and setting.name in TARGET_NAMES:
                target = line.settings.get(setting.name)
            if target is not None:
                quantity = printed_quantity(line, setting)
                text = format_figure(target, quantity, language)
                if is_in_dong and quantity.unit is Unit.MONEY:
                    text += f" {quantity.name.in_(language)}"
                texts.append(text)
    return list(dict.fromkeys(texts))
