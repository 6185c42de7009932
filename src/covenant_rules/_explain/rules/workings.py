"""The *working* of a rule for one unit: the case that held, why it did, and the arithmetic.

An example is "the result is less than 90 %: 30 × 82.5 / 90 = 27.5". It follows the rule's clauses, as its words do.
A *fact* is one comparison that is true of the unit: a figure `InBand`, or a `FigureComparison` with another figure.

*gives* is None where a clause gives points, and else the quantity that it computes. *rounded* shortens a result for
printing. Inner results are collected in `_equations.steps`, and are printed before the last one.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from fractions import Fraction
from functools import partial

from attrs import define, evolve, field

from covenant_rules._common.language import Language, decimal_places, say
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    has_named_values,
    round_without_crossing,
)
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import ANY, POINTS, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.tree import (
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    rewrite,
    symbols,
)
from covenant_rules._explain.rules.arithmetic import listed
from covenant_rules._explain.rules.branches import BRANCHING, branches
from covenant_rules._explain.rules.clause_words import amount_text, band_words, figure_is
from covenant_rules._explain.rules.clauses import (
    SUBTOTAL,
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
    figures_of,
    formulas_of,
    points_of,
)
from covenant_rules._explain.rules.condition_words import as_counted
from covenant_rules._explain.rules.conditions import (
    ALWAYS,
    Condition,
    FigureComparison,
    InBand,
    Joined,
    condition_holds,
    condition_of,
    in_band,
    is_tally,
    joined,
    negated,
    quantity_of,
    simple_parts,
    value_of,
)
from covenant_rules._explain.rules.equations import (
    ABOUT,
    Equations,
    Rounded,
    rounded_like,
    shortened,
)
from covenant_rules._explain.rules.line_clauses import LineClause

Fact = InBand | FigureComparison


@define
class Working:
    """The steps by which one line gives one unit its points.

    Attributes:
        names: what each figure is called; the band of a figure without a name stands alone.
        known: the value of each symbol of the rule.
        rounded: gives points as the account prints them.
        gives: the values that the rule computes, where these are no points.
        printed: the figures whose values the reader has just been given.
        divisions: the shares whose names are the divisions that give them, such as `38/858`.
        _shown: the figures that this working has named so far.
        _outer_reasons: those of the cases around the one at hand, which it need not repeat.
        _is_subtracted: whether the clause at hand is an addend that is taken off.
    """

    rule: LineClause
    names: Mapping[Symbol, str]
    known: dict[Node, Fraction]
    effect: Effect
    language: Language
    rounded: Rounded
    gives: Quantity | None = None
    printed: Collection[Node] = ()
    divisions: Collection[Node] = ()
    _shown: set[Node] = field(factory=set, init=False)
    _outer_reasons: tuple[str, ...] = field(default=(), init=False)
    _is_subtracted: bool = False
    _equations: Equations = field(init=False)

    def __attrs_post_init__(self) -> None:
        self._equations = Equations(self.known, self.language, self._choice)

    def text(self) -> str:
        """Return the steps from the inside out; the last one has the points."""
        last = self._clause(self.rule.clause, self.gives, self.rounded)
        return "; ".join([*self._equations.steps, last])

    def _say(self, key: str, *values: object) -> str:
        return say(f"clauses.{key}", self.language, *values)

    def _choice(self, choice: Apply) -> str:
        if choice in self._shown:  # a count of conditions that was the reason for this case
            return format_figure(value_of(choice, self.known), ANY, self.language)
        if is_tally(choice):
            return self._counted_conditions(choice)
        with self._wording_amounts(as_subtracted=False):
            return self._clause(branches(choice), gives=ANY, rounded=shortened)

    def _counted_conditions(self, tally: Apply) -> str:
        """Return "conditions that hold: 2 (“Plan” is yes and “Rate” is 90 % or more)"."""
        self._shown.add(tally)
        holding = [condition_of(test) for test in tally.args if value_of(test, self.known)]
        if not holding:
            return self._say("none_holds")
        comparisons = [part for condition in holding for part in self._true_comparisons(condition)]
        facts = map(self._fact, simple_parts(joined(comparisons, is_all=True)))
        return f"{self._say('tally_is', len(holding))} ({listed(list(facts), self.language)})"

    def _clause(self, clause: Clause, gives: Quantity | None, rounded: Rounded) -> str:
        match clause:
            case Amount(formula):
                return self._amount(formula, gives, rounded)
            case Each():
                return self._clause(self._arithmetic_of(clause), gives, rounded)
            case Limit():
                return self._limited(clause, gives, rounded)
            case CornerCase():
                return self._corner(clause, gives, rounded)
            case Sum():
                return self._sum(clause, gives, rounded)
            case Adjusted():
                return self._adjusted(clause, gives, rounded)
        return self._case(clause, gives, rounded)

    def _arithmetic_of(self, each: Each) -> Clause:
        """Return steps as arithmetic. "(8 - 6) × 2" needs no reason that one reported figure is above the other."""
        arithmetic = each.as_arithmetic
        if not self.rule.has_outline or not isinstance(arithmetic, Cases) or is_tally(each.figure):
            return arithmetic
        figures = set(figures_of(each))
        is_of_reported_figures = len(figures) > 1 and figures.isdisjoint(self.divisions)
        if is_of_reported_figures and condition_holds(each.beyond_start, self.known):
            clause, _reasons = self._case_that_holds(arithmetic)
            return clause
        return arithmetic

    def _sum(self, total: Sum, gives: Quantity | None, rounded: Rounded) -> str:
        """Return "2 + 1.5 - 1 = 2.5", and add a step for each addend. Those of 0 are left out, unless all are."""
        addends = [addend for addend in total.addends if points_of(addend.clause, self.known)]
        if not addends:
            # A unit needs the reasons for points that it missed, but none for deductions that it was spared.
            for addend in total.addends:
                if not addend.is_subtracted and self.effect is not Effect.PENALTY:
                    self._add_step(addend.clause)
            return self._say("no_addend_counts", self._amount(ZERO, gives, rounded))
        if not any(figures_of(addend.clause) for addend in addends):
            # Only a fixed amount is left, such as the 10 points from which nothing was taken.
            fixed = Constant(points_of(total, self.known))
            return self._say("no_addend_applies", self._amount(fixed, gives, rounded))
        if len(addends) == 1 and not addends[0].is_subtracted:
            return self._under_its_figure(addends[0].clause, gives, rounded)
        formula: Node = ZERO
        for addend in addends:
            if figures_of(addend.clause):
                self._add_step(addend.clause, is_subtracted=addend.is_subtracted)
            points = Symbol(f"addend {len(self.known)}")
            self.known[points] = points_of(addend.clause, self.known)
            combine = tree.subtract if addend.is_subtracted else tree.add
            formula = combine(formula, points)
        return self._amount(formula, gives, rounded)

    def _add_step(self, clause: Clause, *, is_subtracted: bool = False) -> None:
        """Add the working of an inner *clause*, which ends as the next equation takes it up: in 0.125, or in 3.33."""
        points = points_of(clause, self.known)
        is_endless = decimal_places(points) is None
        rounded: Rounded = shortened if is_endless else partial(rounded_like, points)
        with self._wording_amounts(as_subtracted=is_subtracted):
            step = self._under_its_figure(clause, POINTS, rounded)
        self._equations.steps.append(step)

    @contextmanager
    def _wording_amounts(self, *, as_subtracted: bool) -> Iterator[None]:
        outer = self._is_subtracted
        self._is_subtracted = as_subtracted
        yield
        self._is_subtracted = outer

    def _under_its_figure(self, clause: Clause, gives: Quantity | None, rounded: Rounded) -> str:
        """Return "“Late reports”: 3 × 0.5 = 1.5"; the name is left out where the working has it already."""
        text = self._clause_with_its_steps(clause, gives, rounded)
        figures = set(figures_of(clause)) - {SUBTOTAL}
        shares = figures.intersection(self.divisions)  # "38/858" names its whole too
        names = [name for figure, name in self.names.items() if figure in (shares or figures)]
        if not names or any(name in text for name in names):
            return text
        return f"{listed(names, self.language)}: {text}"

    def _adjusted(self, clause: Adjusted, gives: Quantity | None, rounded: Rounded) -> str:
        """Return the working of the adjustment, and add that of the points which it adjusts as a step."""
        subtotal = points_of(clause.clause, self.known)
        if subtotal == points_of(clause, self.known):  # like a limit that is not reached
            return self._clause(clause.clause, gives, rounded)
        self._add_step(clause.clause)
        # What is computed from the subtotal must not be remembered for another addend, which has its own.
        adjustment = evolve(
            self,
            rule=evolve(self.rule, clause=clause.adjustment),
            known={**self.known, SUBTOTAL: subtotal},
            names={**self.names, SUBTOTAL: self._say("points_so_far")},
            gives=gives,
            rounded=rounded,
        )
        return adjustment.text()

    def _corner(self, corner: CornerCase, gives: Quantity | None, rounded: Rounded) -> str:
        """Return the usual clause, or why the corner applies: "the target is exactly 0 and is missed: 0 points"."""
        if not corner.applies(self.known):
            return self._clause(corner.clause, gives, rounded)
        reason = listed(list(map(self._fact, simple_parts(corner.condition))), self.language)
        if corner.miss != ALWAYS:  # it applies only to a missed target
            reason = self._say("and_missed", reason)
        return f"{reason}: {self._clause(corner.instead, gives, rounded)}"

    def _case(self, cases: Cases, gives: Quantity | None, rounded: Rounded) -> str:
        """Return "REASONS: WORKING" for the case that holds, without the reasons that are clear anyway."""
        clause, facts = self._case_that_holds(cases)
        # The cases of an outline are nested for the eye. Their reasons read better as one list, with bands merged.
        while self.rule.has_outline and isinstance(clause, Cases):
            clause, inner_facts = self._case_that_holds(clause)
            facts = list(simple_parts(joined([*facts, *inner_facts], is_all=True)))
        if not facts:
            return self._clause(clause, gives, rounded)
        # A case inside another does not repeat the outer one's reasons, and passes its own on to deeper ones.
        outer = self._outer_reasons
        distinct = dict.fromkeys(self._reasons(facts, clause))
        reasons = [reason for reason in distinct if reason not in outer]
        self._outer_reasons = (*outer, *reasons)
        text = self._clause_with_its_steps(clause, gives, rounded)
        self._outer_reasons = outer
        return f"{listed(reasons, self.language)}: {text}" if reasons else text

    def _case_that_holds(self, cases: Cases) -> tuple[Clause, list[Fact]]:
        """Return the clause of the unit's case, and the facts that lead there; none if its arithmetic shows them."""
        index = next(
            n for n, case in enumerate(cases.cases) if condition_holds(case.condition, self.known)
        )
        case = cases.cases[index]
        if self.rule.has_outline and (steps := self._steps_not_begun(case.clause)):
            # No arithmetic will show the figure, so "1 or more" must stay, to join the steps' "1 or less".
            return steps.as_arithmetic, self._deciding_facts(cases, index)
        if not cases.overlap and self._shows_its_limit(case):
            return case.clause, []
        return case.clause, self._deciding_facts(cases, index)

    def _steps_not_begun(self, clause: Clause) -> Each | None:
        """Return the steps of *clause* if it gives only their base, since the figure has not passed their threshold."""
        steps = clause.clause if isinstance(clause, Limit) else clause
        if not isinstance(steps, Each) or steps.threshold is None:
            return None
        is_limited = points_of(steps, self.known) != points_of(clause, self.known)
        return None if is_limited or condition_holds(steps.beyond_start, self.known) else steps

    def _clause_with_its_steps(
        self, clause: Clause, gives: Quantity | None, rounded: Rounded
    ) -> str:
        """Return the working of *clause* with its inner results in front, which then do not open the whole text."""
        steps = self._equations.steps
        first_own_step = len(steps)
        last = self._clause(clause, gives, rounded)  # this appends its inner results to `steps`
        text = "; ".join([*steps[first_own_step:], last])
        del steps[first_own_step:]
        return text

    def _shows_its_limit(self, case: Case) -> bool:
        """Return whether the arithmetic of *case* has its figure and limit, as "91 - 75" says "above 75"."""
        condition = case.condition
        # Only a single comparison can be shown so, and only if the reader was just given the figure's value.
        if isinstance(condition, Joined) or condition.figure not in self.printed:
            return False
        parts = _arithmetic_parts(case.clause)
        if condition.figure not in parts:
            return False
        if isinstance(condition, FigureComparison):
            return condition.other in parts
        limits = condition.band.limits
        return any(isinstance(part, Constant) and part.value in limits for part in parts)

    def _limited(self, limit: Limit, gives: Quantity | None, rounded: Rounded) -> str:
        """Return a working with the floor or cap that changes its result: "4 × 2 = 8, at most 5 points"."""
        before = points_of(limit.clause, self.known)
        after = points_of(limit, self.known)
        if before == after:
            return self._clause(limit.clause, gives, rounded)
        # Rounding must not bring the amount onto the limit, or the limit would seem to change nothing.
        text = self._clause(limit.clause, gives, lambda value: round_without_crossing(value, after))
        size = format_figure(after, gives or POINTS, self.language, exactly=True)
        return f"{text}, {self._say('floor' if after > before else 'most', size)}"

    def _amount(self, formula: Node, gives: Quantity | None, rounded: Rounded) -> str:
        """Return the equation of an amount, or just its value, such as "10 points", where it has no arithmetic."""
        if isinstance(formula, Apply) and formula.op in BRANCHING:  # an if-then-else or a table
            return self._clause(branches(formula), gives, rounded)
        simplified = rewrite(formula, self._equations.without_needless_parts)
        if self.rule.has_outline:
            simplified = self._without_factors_of_one(simplified)
        text = self._equation_or_value(simplified, gives, rounded)
        return self._say("addend_off", text) if self._is_subtracted else text

    def _without_factors_of_one(self, formula: Node) -> Node:
        """Return `10 - 3` for `10 - 3 × 1`. Only where `3 × 1` is the rule's whole arithmetic does it stay."""
        shorter = rewrite(formula, _without_factor_of_one)
        has_parts = any(isinstance(part, Sum | Adjusted) for part in clauses_in(self.rule.clause))
        return shorter if has_parts or self._equations.is_printed_with_signs(shorter) else formula

    def _equation_or_value(self, simplified: Node, gives: Quantity | None, rounded: Rounded) -> str:
        computes_a_figure = gives is not None
        if computes_a_figure and isinstance(simplified, Symbol) and simplified in self.divisions:
            # That figure is just a share, so "38/858 ≈ 4.43 %" is its whole working.
            return self._division(simplified)
        self._add_steps_for_shares_not_yet_printed(simplified)
        if self._equations.is_printed_with_signs(simplified):  # "30 × 82.5 / 90 = 27.5"
            return self._equations.equation(simplified, rounded)
        # A number of the covenant is printed as it is. Anything else gets its steps, if it has any, and is rounded.
        value = value_of(simplified, self.known)
        if not isinstance(simplified, Constant):
            self._equations.add_steps(simplified)
            value = rounded(value)
        if simplified == SUBTOTAL:  # "plus 1 point" would seem to be a second bonus
            points = format_figure(value, POINTS, self.language, exactly=True)
            return self._say("figure_is", self.names[SUBTOTAL], points)
        if gives is None:
            return amount_text(value, self.effect, self.language)
        return format_figure(value, gives, self.language, exactly=True)

    def _add_steps_for_shares_not_yet_printed(self, formula: Node) -> None:
        for share in symbols(formula):
            if share in self.divisions and share not in self.printed and share not in self._shown:
                self._equations.steps.append(self._division(share))

    def _division(self, share: Symbol) -> str:
        """Return a share with its value, such as "38/858 ≈ 4.43 %", and note that it is shown."""
        self._shown.add(share)
        value = shortened(self.known[share])
        sign = "=" if value == self.known[share] else ABOUT
        shown = format_figure(value, share.quantity, self.language, exactly=True)
        return f"{self.names[share]} {sign} {shown}"

    def _reasons(self, facts: list[Fact], clause: Clause) -> Iterator[str]:
        """Yield why *clause* applies, without those *facts* that a reader takes for granted."""
        # That a divisor is above 0 is said only if there is no other reason.
        facts = [
            fact for fact in facts if not self._says_whole_is_positive(fact, self.rule.figures)
        ] or facts
        # Nor is "above 0" said of a figure whose value the arithmetic shows anyway.
        facts = [fact for fact in facts if not self._is_evident_from(clause, fact)]
        for fact in facts:
            if isinstance(fact, FigureComparison) and fact.other == self.rule.subject:
                yield self._fact(fact.mirrored())  # the rule's only figure comes first
            else:
                yield self._fact(fact)

    def _deciding_facts(self, cases: Cases, index: int) -> list[Fact]:
        """Return the comparisons by which the case at *index* holds, and those by which earlier cases fail."""
        case = cases.cases[index]
        conditions = list(self._true_comparisons(case.condition))
        # Earlier cases matter where several could hold, and for "otherwise".
        if cases.overlap or case.condition == ALWAYS:
            missed_cases = cases.cases[:index]
            for missed in missed_cases:
                failures = list(self._true_comparisons(negated(missed.condition)))
                # Of many missed cases one reason each is enough; of the only one, a unit wants to know all.
                # But a case "A or B" is missed only because both fail.
                is_either = isinstance(missed.condition, Joined) and not missed.condition.is_all
                conditions += failures if is_either or len(missed_cases) == 1 else failures[:1]
        return list(simple_parts(joined(conditions, is_all=True)))  # this merges a figure's bands

    def _says_whole_is_positive(self, fact: Fact, shares: Iterable[Symbol]) -> bool:
        """Return whether *fact* says no more than that the whole of one of the *shares* is above zero."""
        if not isinstance(fact.figure, Symbol) or not _is_above_zero(fact):
            return False
        if fact.figure == SUBTOTAL:  # it is none of the rule's figures
            return False
        makings = (self.rule.figures[share].making for share in shares)
        wholes = [making.parts[1].node for making in makings if making and making.kind == "ratio"]
        return self.rule.figures[fact.figure].node in wholes

    def _is_evident_from(self, clause: Clause, fact: Fact) -> bool:
        """Say whether *fact* can go unsaid, since the arithmetic of *clause* shows it.

        "2 × 3 = 6" shows that the 3 cases are above 0, and a share such as 38/858 shows that its whole is.
        """
        shown = [
            part
            for part in _arithmetic_parts(clause)
            if isinstance(part, Symbol) and (part in self.printed or part in self.divisions)
        ]
        if fact.figure in shown and _is_above_zero(fact):
            return True
        if any(isinstance(inner, Sum) for inner in clauses_in(clause)):  # its steps name the shares
            shown += [share for share in self.rule.figures if share in figures_of(clause)]
        return self._says_whole_is_positive(fact, shown)

    def _true_comparisons(self, condition: Condition) -> Iterator[Condition]:
        """Yield the comparisons by which a true *condition* holds; a guard against dividing by 0 is no reason."""
        if self._only_guards_divisor(condition):
            return
        if not isinstance(condition, Joined):
            yield condition
            return
        for member in condition.members:
            if condition_holds(member, self.known):
                yield from self._true_comparisons(member)

    def _only_guards_divisor(self, condition: Condition) -> bool:
        """Say whether *condition* only says that a sum of figures, by which the rule divides, is not 0.

        `fast + slow != 0` has become "fast is 1 or more, or slow is". Told of each count, it would read as if the
        points needed them all.
        """
        if isinstance(condition, Joined) and condition.is_all:
            return False
        tests = list(simple_parts(condition))
        if not all(isinstance(test.figure, Symbol) and _is_above_zero(test) for test in tests):
            return False
        figures = self._measures_in(*(test.figure for test in tests))
        return len(figures) > 1 and any(
            self._measures_in(divisor) == figures for divisor in self._divisors()
        )

    def _divisors(self) -> list[Node]:
        """Return all that the rule divides by, in its arithmetic and inside its computed figures."""
        sources = (source.node for source in self.rule.figures.values())
        nodes = arrange([*formulas_of(self.rule.clause), *sources])
        return [
            node.args[1]
            for node in nodes
            if isinstance(node, Apply) and node.op in (Op.DIVIDE, Op.RATIO)
        ]

    def _measures_in(self, *formulas: Node) -> set[Symbol]:
        """Return the measures under *formulas*, whose symbols may stand for a source of the rule."""
        sources = self.rule.figures
        nodes = (
            sources[symbol].node if symbol in sources else symbol for symbol in symbols(*formulas)
        )
        return set(symbols(*nodes))

    def _fact(self, fact: Fact) -> str:
        """Return a fact about a figure, or about a formula: "5 + 7 = 12, which is more than 10"."""
        if isinstance(fact, InBand) and isinstance(fact.figure, Apply) and is_tally(fact.figure):
            return self._counted_conditions(fact.figure)
        value = value_of(fact.figure, self.known)
        band = fact.band if isinstance(fact, InBand) else self._band_of_comparison(fact, value)
        predicate = self._predicate(fact, value, band)
        formula = rewrite(fact.figure, self._equations.without_needless_parts)
        if isinstance(formula, Symbol):  # a plain figure, which goes by its name
            return self._fact_of_figure(evolve(fact, figure=formula), band, predicate)

        def rounded(number: Fraction) -> Fraction:
            """Keep enough decimals for *number* to stay on its side of the band's limits."""
            return shortened(number, *band.limits)

        if self._equations.is_printed_with_signs(formula):  # it is worked out in place
            figure = self._equations.equation(formula, rounded)
        else:
            # An operator such as a minimum is worked out in a step before, in full as the rule writes it.
            # Only its value stands here.
            self._equations.add_steps(fact.figure)
            quantity = quantity_of(fact.figure)
            figure = format_figure(rounded(value), quantity, self.language, exactly=True)
        return self._say("which_is", figure, predicate)

    def _band_of_comparison(self, comparison: FigureComparison, value: Fraction) -> Band:
        """Return "above the plan" as "above 10", and add the steps that give the 10; *value* is the figure's own."""
        self._equations.add_steps(comparison.other)
        limit = value_of(comparison.other, self.known)
        # It is shortened for print, but never onto the figure's value. One that equals that value stays exact.
        return comparison.side.band(limit if limit == value else shortened(limit, value))

    def _predicate(self, fact: Fact, value: Fraction, band: Band) -> str:
        """Return the words after "… is": "at least the target (90 %)", the name of a level, or "90 % or more"."""
        quantity = quantity_of(fact.figure)
        if isinstance(fact, FigureComparison) and isinstance(fact.other, Symbol):
            day = "_day" if quantity.unit is Unit.DATE else ""
            other = format_figure(band.limits[0], quantity, self.language, exactly=True)
            return self._say(f"{fact.side}{day}", f"{self.names[fact.other]} ({other})")
        is_level_or_answer = quantity.unit in UNITS_IN_WORDS and quantity.unit is not Unit.DATE
        if is_level_or_answer and value.denominator == 1:
            return format_figure(value, quantity, self.language)
        if self.rule.has_outline and value.denominator == 1:
            band = as_counted(band, quantity)
        return band_words(band, quantity, self.language)

    def _fact_of_figure(self, fact: Fact, band: Band, predicate: str) -> str:
        """Return "“Cases” is 12, which is more than 10", but without the 12 if the reader has it already.

        Here the *predicate* is "more than 10", and the *band* has the same in numbers.
        """
        assert isinstance(fact.figure, Symbol)
        quantity = fact.figure.quantity
        name = self.names.get(fact.figure)
        if name is None:  # the caller has just printed it, as in "“Debts”: 4 (3 or more: vetoed)"
            return predicate
        self._shown.add(fact.figure)
        value = self.known[fact.figure]
        if decimal_places(value) is None:  # its decimals never end
            value = shortened(value, *band.limits)
        value_text = format_figure(value, quantity, self.language, exactly=True)
        # In "“Grade” is good" or "“Cases” is exactly 3", the predicate is the value.
        is_in_predicate = has_named_values(quantity) or (
            predicate in (value_text, self._say("exactly", value_text))
        )
        if is_in_predicate or fact.figure in self.printed:
            return figure_is(name, predicate, quantity, self.language)
        if isinstance(fact, FigureComparison):  # "“Cases” (12) is above “Plan” (10)"
            return figure_is(f"{name} ({value_text})", predicate, quantity, self.language)
        # "“Cases” is 12, which is more than 10"
        return self._say("figure_in_band", name, value_text, predicate)


def _without_factor_of_one(node: Node) -> Node:
    match node:
        case Apply(Op.MULTIPLY, (count, Constant(1))):
            return count
    return node


def _is_above_zero(fact: Fact) -> bool:
    return fact == in_band(fact.figure, Band(Fraction(0), with_low=False))


def _arithmetic_parts(clause: Clause) -> Collection[Node]:
    """Return the figures and numbers that the working of *clause* surely shows."""
    match clause:
        case Limit(inner):
            return _arithmetic_parts(inner)
        case Each():
            return arrange([clause.figure, clause.threshold or clause.figure])
        case Amount(formula):
            return arrange([formula])
    return ()
