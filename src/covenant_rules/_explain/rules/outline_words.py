"""Word the outline of a rule as an office does: a line for each case or addend, under the name of its figure."""

from __future__ import annotations

from collections.abc import Sequence

from attrs import define, evolve

from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.tree import ZERO, Constant, Node
from covenant_rules._explain.rules.amount_words import AmountWords, Context, Verb
from covenant_rules._explain.rules.clause_words import ClauseWords, best_first, without_empty_cases
from covenant_rules._explain.rules.clauses import (
    SUBTOTAL,
    Addend,
    Adjusted,
    Amount,
    Case,
    Cases,
    Clause,
    CornerCase,
    Each,
    Limit,
    Sum,
    clauses_in,
    figures_in,
    figures_of,
)
from covenant_rules._explain.rules.compound_figures import has_name
from covenant_rules._explain.rules.condition_words import is_answer, is_yes
from covenant_rules._explain.rules.conditions import (
    ALWAYS,
    Condition,
    InBand,
    Joined,
    lists_levels,
    quantity_of,
)
from covenant_rules._explain.rules.line_clauses import LineClause
from covenant_rules._explain.rules.lists import Entry

PAIR = 2


def printer_of(rule: LineClause) -> type[ClauseWords]:
    """Return the class that words *rule*. Plain bands or a formula of one figure read as those of a core rule do."""
    if not rule.has_outline or (rule.subject is not None and _fits_one_line(rule.clause)):
        return ClauseWords
    return OutlineWords


def _fits_one_line(clause: Clause) -> bool:
    while isinstance(clause, Limit | CornerCase):
        clause = clause.clause
    if not isinstance(clause, Cases):
        return isinstance(clause, Amount)
    outcomes = [case.clause for case in clause.cases]
    is_short = len(outcomes) <= PAIR and all(isinstance(outcome, Amount) for outcome in outcomes)
    return is_short or all(map(_is_fixed, outcomes))


@define
class OutlineWords(AmountWords):
    """Words the clauses of a line that has an outline."""

    def text(self) -> str:
        """Return the rule without naming its subject. A list that needs no heading begins with a line break."""
        entry = self._entry(self.rule.clause, Context(Verb(self.effect), self.rule.subject))
        return "\n".join(entry.lines())

    def _entry(self, clause: Clause, context: Context) -> Entry:
        if (figure := self._heading(clause, context)) is not None:
            name = self._say("by_figure", self.operand(figure))
            return self._entry(clause, evolve(context, subject=figure)).after(name)
        match clause:
            case Amount(formula):
                return Entry(self._amount_in(formula, context))
            case Each():
                return Entry(self._each_in(clause, context))
            case Cases():
                return self._case_list(clause, context)
            case Sum():
                return self._sum(clause, context)
            case Adjusted():
                return self._two_steps(clause, context)
            case CornerCase():
                self._corners.append(clause)  # `completed` words it last
                return self._entry(clause.clause, context)
        return self._limited(clause, context)

    def _heading(self, clause: Clause, context: Context) -> Node | None:
        """Return the figure that is named once before *clause*: that of its bands, or of steps that do not name it."""
        figure = None
        if isinstance(clause, Each) and not self._names_its_figure(clause):
            figure = clause.figure
        elif isinstance(clause, Cases) and not _stays_in_line(clause, context):
            # The two sides of a guard, as for a whole of 0, each name the figure themselves.
            are_bands = all(_is_about(case.clause, clause.figure) for case in clause.cases)
            figure = clause.figure if are_bands or len(clause.cases) > PAIR else None
        if figure is None or figure == context.subject or is_answer(figure):
            return None
        return figure

    def _ends(self, limit: Limit, ending: str) -> str:
        """Return the floor and the cap of *limit*, in the phrases whose keys have that *ending*."""
        # "A bonus of at least 0" would seem to promise something.
        floor = "floor" if limit.least == ZERO and ending == "_bonus" else f"floor{ending}"
        ends = ((floor, limit.least), (f"most{ending}", limit.most))
        return ", ".join(
            self._say(key, self._rate_or_limit(end, None)) for key, end in ends if end is not None
        )

    def _ends_of_total(self, limit: Limit, context: Context) -> str:
        """Return limits that bind several amounts together, and say so."""
        if context.verb is not Verb.AWARD:
            return self._say("in_total", self._ends(limit, f"_{context.verb}"))
        is_part = context.is_in_sum or self.has_other_lines
        return self._ends(limit, "_of_addend" if is_part else "_of_total")

    def _limited(self, limit: Limit, context: Context) -> Entry:
        inner = limit.clause
        if isinstance(inner, Sum):
            return self._sum(inner, context, self._ends_of_total(limit, context))
        entry = self._entry(inner, evolve(context, is_addend=False))
        if isinstance(inner, Each) and inner.base_points != ZERO:
            return Entry(f"{entry.text}, {self._ends_of_total(limit, context)}")
        is_lone_formula = limit is self.rule.clause and isinstance(inner, Amount)
        needs_verb = context.verb is not Verb.AWARD and not is_lone_formula
        if needs_verb and isinstance(inner, Amount) and SUBTOTAL in figures_in(inner.formula):
            # "Điểm trừ ban đầu, trừ tối đa 2" would also read as "the initial penalty, minus up to 2".
            return Entry(self._say("but", entry.text, self._ends(limit, "")))
        ends = self._ends(limit, f"_{context.verb}" if needs_verb else "")
        if isinstance(inner, Amount | Each):
            return Entry(f"{entry.text}, {ends}")
        last = Entry(self._say("all_cases", ends))
        if isinstance(inner, Limit) or not entry.items:
            return Entry(self._say("by_case"), (self._as_item(entry), last))
        return Entry(entry.text, (*entry.items, last))

    def _as_item(self, entry: Entry) -> Entry:
        """Return *entry* for a list, in which bare cases need a line that says that only one of them counts."""
        return entry if entry.text else entry.after(self._say("one_of"))

    def _sum(self, total: Sum, context: Context, ends: str = "") -> Entry:
        """Return a heading with any base and the *ends* of the total, and an item for each other addend."""
        first, *others = total.addends
        if context.verb is Verb.AWARD and _is_fixed(first.clause) and not first.is_subtracted:
            return self._after_base(first.clause, others, context, ends)
        has_deductions = any(addend.is_subtracted for addend in total.addends)
        heading = self._say("addends_mixed" if has_deductions else f"addends_{context.verb}")
        items = tuple(self._addend(addend, context.verb) for addend in total.addends)
        return Entry(f"{heading} ({ends})" if ends else heading, items)

    def _after_base(
        self, base: Clause, addends: Sequence[Addend], context: Context, ends: str
    ) -> Entry:
        """Return "10 points, less the following:" and its items; a single item needs no such lead-in."""
        points = self._say("gain_award", self._entry(base, context).text)
        items = tuple(
            self._addend(addend, Verb.MORE if _only_adds(addend.clause) else Verb.AWARD)
            for addend in addends
        )
        if len(items) == 1 and not ends:
            return Entry(self._say("base_and", points, items[0].text), items[0].items)
        signs = {addend.is_subtracted for addend in addends}
        if len(signs) > 1:
            heading = self._say("base_mixed", points)
        else:
            heading = self._say("base_less" if signs == {True} else "base_more", points)
        return Entry(f"{heading} ({ends})" if ends else heading, items)

    def _addend(self, addend: Addend, verb: Verb) -> Entry:
        verb = Verb.LESS if addend.is_subtracted else verb
        context = Context(verb, self.rule.subject, is_addend=True, is_in_sum=True)
        return self._as_item(self._entry(addend.clause, context))

    def _two_steps(self, adjusted: Adjusted, context: Context) -> Entry:
        first = self._entry(adjusted.clause, Context(context.verb))
        second = self._entry(adjusted.adjustment, Context(context.verb, is_adjustment=True))
        steps = (
            first.after(self._say("first_step", self.names[SUBTOTAL])),
            second.after(self._say(f"second_step_{self.effect}")),
        )
        return Entry(self._say("two_steps"), steps)

    def _case_list(self, cases: Cases, context: Context) -> Entry:
        """Return "CONDITION: OUTCOME" for each case, in one line or as a list."""
        printed = _printed_cases(cases, context)
        is_whole_rule = cases is self.rule.clause
        is_in_line = _stays_in_line(cases, context) or (is_whole_rule and _is_pass_or_fail(cases))
        subject = context.subject if cases.figure == context.subject else None
        items = [self._case(printed[0], subject, context)]
        if subject is None and (otherwise := _key_of_denial(printed, cases)):
            outcome = self._outcome_of(Case(ALWAYS, printed[1].clause), None, context)
            items.append(outcome.after(self._say(otherwise)))
        else:
            if is_in_line:  # the first band has named the figure
                subject = cases.figure
            items += (self._case(case, subject, context) for case in printed[1:])
        if is_in_line:
            return Entry("; ".join(item.text for item in items), items[0].items)
        return Entry(self._say("in_turn") if cases.overlap else "", tuple(items))

    def _case(self, case: Case, subject: Node | None, context: Context) -> Entry:
        condition = self._condition(case.condition, subject)
        return self._outcome_of(case, subject, context).after(condition)

    def _outcome_of(self, case: Case, subject: Node | None, context: Context) -> Entry:
        if isinstance(case.condition, InBand) and has_name(case.condition.figure):
            subject = case.condition.figure  # the figure that was named last
        inside = evolve(context, subject=subject, condition=case.condition, is_addend=False)
        return self._entry(case.clause, inside)


def _stays_in_line(cases: Cases, context: Context) -> bool:
    """Say whether *cases* need no list: only one is printed, or they are the few or plain cases of an addend."""
    printed = _printed_cases(cases, context)
    if len(printed) == 1:
        return True
    is_plain = len(printed) == PAIR or cases.figure is not None
    is_plain = is_plain and not cases.overlap and all(_is_fixed(case.clause) for case in printed)
    return context.is_addend and is_plain


def _is_pass_or_fail(cases: Cases) -> bool:
    """Say whether *cases* are one test of several figures, with fixed points on either side."""
    is_one_test = len(cases.cases) == PAIR and cases.figure is None and not cases.overlap
    return is_one_test and all(_is_fixed(case.clause) for case in cases.cases)


def _key_of_denial(printed: Sequence[Case], cases: Cases) -> str:
    """Return the key of "otherwise", if the second of two cases would only deny the first at length; else ""."""
    if len(printed) != PAIR or len(cases.cases) != PAIR:
        return ""
    if is_yes(printed[0].condition):
        return "if_not" if _is_one_amount(printed[0].clause) else "otherwise"
    return "otherwise" if _is_wordy(printed[1].condition) else ""


def _printed_cases(cases: Cases, context: Context) -> list[Case]:
    """Return the cases that need words, in the order of an office if any order gives the same points."""
    printed = list(cases.cases)
    if context.verb is not Verb.AWARD and not context.is_adjustment:
        printed = without_empty_cases(cases)
    bands = [case.condition.band for case in printed if isinstance(case.condition, InBand)]
    if cases.overlap or cases.figure is None or len(bands) < len(printed):
        return printed
    if is_answer(cases.figure):
        # Yes comes first, unless it has a list that would hide the short case for no.
        is_short = all(_is_one_amount(case.clause) for case in printed)
        return sorted(printed, key=lambda case: is_short and not is_yes(case.condition))
    if quantity_of(cases.figure).unit is Unit.LEVEL:
        return best_first(printed)
    starts = {
        case: (band.low is not None, band.low or 0, not band.with_low)
        for case, band in zip(printed, bands, strict=True)
    }
    is_falling = starts[printed[0]] > starts[printed[-1]]
    return sorted(printed, key=starts.__getitem__, reverse=is_falling)


def _is_wordy(denial: Condition) -> bool:
    """Say whether *denial* reads worse than "otherwise", as "below a or above a" and "1 đồng or more" do."""
    if isinstance(denial, InBand):
        return quantity_of(denial.figure).unit is Unit.MONEY and denial.band.low == 0
    return isinstance(denial, Joined) and not lists_levels(denial)


def _is_fixed(clause: Clause) -> bool:
    return isinstance(clause, Amount) and isinstance(clause.formula, Constant)


def _is_one_amount(clause: Clause) -> bool:
    return isinstance(clause.clause if isinstance(clause, Limit) else clause, Amount)


def _is_about(clause: Clause, figure: Node | None) -> bool:
    """Say whether *clause* needs no figure but *figure* and the subtotal."""
    return figure is not None and set(figures_of(clause)) <= {*figures_in(figure), SUBTOTAL}


def _only_adds(clause: Clause) -> bool:
    """Say whether nothing in *clause* takes points off, so that all its points can be called "more"."""
    for inner in clauses_in(clause):
        match inner:
            case Each(is_subtracted=True):
                return False
            case Sum(addends) if any(addend.is_subtracted for addend in addends):
                return False
            case Amount(Constant(points)) if points < 0:
                return False
    return True
