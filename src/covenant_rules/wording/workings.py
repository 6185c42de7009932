"""A rule with a unit's figures filled in: the case that held, and why."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiled.printed_numbers import (
    format_figure,
    has_named_values,
    round_without_crossing,
)
from covenant_rules.formula.quantity import ANY, POINTS, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules.formula.table import Band
from covenant_rules.formula.tree import Apply, Constant, Node, Symbol, arrange, rewrite, symbols
from covenant_rules.text.language import Language, decimal_places, say
from covenant_rules.wording.arithmetic import is_arithmetic, listed
from covenant_rules.wording.branches import BRANCHING, branches
from covenant_rules.wording.clause_words import amount_text, band_words, stated
from covenant_rules.wording.clauses import (
    Amount,
    Case,
    Cases,
    Clause,
    CornerCase,
    Each,
    Limit,
    points_of,
)
from covenant_rules.wording.conditions import (
    ALWAYS,
    Condition,
    FigureComparison,
    InBand,
    Joined,
    condition_holds,
    in_band,
    joined,
    negated,
    quantity_of,
    simple_parts,
    value_of,
)
from covenant_rules.wording.equations import ABOUT, Equations, Rounded, shortened
from covenant_rules.wording.line_clauses import LineClause


@define
class Working:
    """The steps by which one line gives one unit its points.

    Attributes:
        names: what each figure is called; the band of a figure without a name stands alone.
        known: the value of each symbol of the rule.
        rounded: gives points as the account prints them.
        gives: the values that the rule computes, where these are no points.
        told: the figures whose values the reader has just been given.
        divisions: the shares whose names are the divisions that give them.
    """

    rule: LineClause
    names: Mapping[Symbol, str]
    known: dict[Node, Fraction]
    effect: Effect
    language: Language
    rounded: Rounded
    gives: Quantity | None = None
    told: Collection[Node] = ()
    divisions: Collection[Node] = ()
    _shown: set[Node] = field(factory=set, init=False)
    _outer_reasons: tuple[str, ...] = field(default=(), init=False)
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
        return self._clause(branches(choice), ANY, shortened)

    def _clause(self, clause: Clause, gives: Quantity | None, rounded: Rounded) -> str:
        match clause:
            case Amount(formula):
                return self._amount(formula, gives, rounded)
            case Each():
                return self._clause(clause.spelt_out, gives, rounded)
            case Limit():
                return self._limited(clause, gives, rounded)
            case CornerCase():
                return self._corner(clause, gives, rounded)
        return self._case(clause, gives, rounded)

    def _corner(self, corner: CornerCase, gives: Quantity | None, rounded: Rounded) -> str:
        if not corner.applies(self.known):
            return self._clause(corner.clause, gives, rounded)
        reason = listed(list(map(self._fact, simple_parts(corner.condition))), self.language)
        if corner.miss != ALWAYS:
            reason = self._say("and_missed", reason)
        return f"{reason}: {self._clause(corner.instead, gives, rounded)}"

    def _case(self, cases: Cases, gives: Quantity | None, rounded: Rounded) -> str:
        """Return the case that holds, after those of its reasons that are not said otherwise."""
        place = next(
            n for n, case in enumerate(cases.cases) if condition_holds(case.condition, self.known)
        )
        case = cases.cases[place]
        if not cases.overlap and self._shows_its_limit(case):
            return self._clause(case.clause, gives, rounded)
        outer = self._outer_reasons
        reasons = [reason for reason in self._reasons(cases, place) if reason not in outer]
        before = len(self._equations.steps)
        self._outer_reasons = (*outer, *reasons)
        last = self._clause(case.clause, gives, rounded)
        self._outer_reasons = outer
        # The steps of a case follow its condition.
        text = "; ".join([*self._equations.steps[before:], last])
        del self._equations.steps[before:]
        return f"{listed(reasons, self.language)}: {text}" if reasons else text

    def _shows_its_limit(self, case: Case) -> bool:
        """Return whether the arithmetic of *case* has its figure and limit, as "91 - 75" says "above 75"."""
        condition = case.condition
        if isinstance(condition, Joined) or condition.figure not in self.told:
            return False
        parts = _arithmetic_parts(case.clause)
        if condition.figure not in parts:
            return False
        if isinstance(condition, FigureComparison):
            return condition.other in parts
        limits = condition.band.limits
        return any(isinstance(part, Constant) and part.value in limits for part in parts)

    def _limited(self, limit: Limit, gives: Quantity | None, rounded: Rounded) -> str:
        before = points_of(limit.clause, self.known)
        after = points_of(limit, self.known)
        if before == after:
            return self._clause(limit.clause, gives, rounded)
        text = self._clause(limit.clause, gives, lambda value: round_without_crossing(value, after))
        size = format_figure(after, gives or POINTS, self.language, exactly=True)
        return f"{text}, {self._say('floor' if after > before else 'most', size)}"

    def _amount(self, formula: Node, gives: Quantity | None, rounded: Rounded) -> str:
        if isinstance(formula, Apply) and formula.op in BRANCHING:
            return self._clause(branches(formula), gives, rounded)
        formula = rewrite(formula, self._equations.without_idle_parts)
        if isinstance(formula, Symbol) and formula in self.divisions and gives is not None:
            return self._division(formula)
        for share in symbols(formula):
            if share in self.divisions and share not in self.told and share not in self._shown:
                self._equations.steps.append(self._division(share))
        if is_arithmetic(formula, self._equations.divides):
            return self._equations.equation(formula, rounded)
        value = value_of(formula, self.known)
        if not isinstance(formula, Constant):
            self._equations.work(formula)
            value = rounded(value)
        if gives is None:
            return amount_text(value, self.effect, self.language)
        return format_figure(value, gives, self.language, exactly=True)

    def _division(self, share: Symbol) -> str:
        self._shown.add(share)
        value = shortened(self.known[share])
        sign = "=" if value == self.known[share] else ABOUT
        shown = format_figure(value, share.quantity, self.language, exactly=True)
        return f"{self.names[share]} {sign} {shown}"

    def _reasons(self, cases: Cases, place: int) -> Iterator[str]:
        """Yield why the case at *place* applies: what is true of the unit in it, and in those that it missed."""
        case = cases.cases[place]
        found = list(self._facts(case.condition))
        if cases.overlap or case.condition == ALWAYS:
            for missed in cases.cases[:place]:
                lacking = list(self._facts(negated(missed.condition)))
                # Of many missed cases one reason each is enough; of the only one, a unit wants to know all.
                found += lacking if place == 1 else lacking[:1]
        facts = joined(found, is_all=True)
        parts = list(simple_parts(facts))
        parts = [fact for fact in parts if not self._divides(fact, self.rule.figures)] or parts
        parts = [fact for fact in parts if not self._is_plain_from(case.clause, fact)]
        for part in parts:
            fact = part
            if isinstance(part, FigureComparison) and part.other == self.rule.subject:
                fact = part.mirrored()
            yield self._fact(fact)

    def _divides(self, fact: InBand | FigureComparison, shares: Iterable[Symbol]) -> bool:
        """Return whether *fact* says no more than that the whole of one of the *shares* is above zero."""
        if not isinstance(fact.figure, Symbol) or not _is_above_zero(fact):
            return False
        makings = (self.rule.figures[share].making for share in shares)
        wholes = [making.parts[1].node for making in makings if making and making.kind == "ratio"]
        return self.rule.figures[fact.figure].node in wholes

    def _is_plain_from(self, clause: Clause, fact: InBand | FigureComparison) -> bool:
        """Return whether *fact* only says "above 0" of a figure that the arithmetic of *clause* shows."""
        shown = [
            part
            for part in _arithmetic_parts(clause)
            if isinstance(part, Symbol) and (part in self.told or part in self.divisions)
        ]
        return (fact.figure in shown and _is_above_zero(fact)) or self._divides(fact, shown)

    def _facts(self, condition: Condition) -> Iterator[Condition]:
        """Yield the comparisons by which a true *condition* holds."""
        if not isinstance(condition, Joined):
            yield condition
            return
        for member in condition.members:
            if condition_holds(member, self.known):
                yield from self._facts(member)

    def _fact(self, fact: InBand | FigureComparison) -> str:
        quantity = quantity_of(fact.figure)
        value = value_of(fact.figure, self.known)
        if isinstance(fact, InBand):
            band = fact.band
        else:
            self._equations.work(fact.other)
            limit = value_of(fact.other, self.known)
            band = fact.side.band(limit if limit == value else shortened(limit, value))
        where = band_words(band, quantity, self.language)
        if (
            quantity.unit in UNITS_IN_WORDS
            and quantity.unit is not Unit.DATE
            and value.denominator == 1
        ):
            where = format_figure(value, quantity, self.language)
        if isinstance(fact, FigureComparison) and isinstance(fact.other, Symbol):
            day = "_day" if quantity.unit is Unit.DATE else ""
            other = format_figure(band.limits[0], quantity, self.language, exactly=True)
            where = self._say(f"{fact.side}{day}", f"{self.names[fact.other]} ({other})")
        formula = rewrite(fact.figure, self._equations.without_idle_parts)
        if isinstance(formula, Symbol):
            return self._placed(evolve(fact, figure=formula), band, where)
        if is_arithmetic(formula, self._equations.divides):
            figure = self._equations.equation(
                formula, lambda result: shortened(result, *band.limits)
            )
        else:
            self._equations.work(fact.figure)
            figure = format_figure(
                shortened(value, *band.limits), quantity, self.language, exactly=True
            )
        return self._say("which_is", figure, where)

    def _placed(self, fact: InBand | FigureComparison, band: Band, where: str) -> str:
        """Return that the figure of *fact* lies *where*, with its value unless those words give it."""
        assert isinstance(fact.figure, Symbol)
        quantity = fact.figure.quantity
        name = self.names.get(fact.figure)
        if name is None:
            return where
        self._shown.add(fact.figure)
        value = self.known[fact.figure]
        if decimal_places(value) is None:
            value = shortened(value, *band.limits)
        shown = format_figure(value, quantity, self.language, exactly=True)
        is_told = has_named_values(quantity) or where in (shown, self._say("exactly", shown))
        if is_told or fact.figure in self.told:
            return stated(name, where, quantity, self.language)
        if isinstance(fact, FigureComparison):
            return stated(f"{name} ({shown})", where, quantity, self.language)
        return self._say("figure_in_band", name, shown, where)


def _is_above_zero(fact: InBand | FigureComparison) -> bool:
    return fact == in_band(fact.figure, Band(Fraction(0), with_low=False))


def _arithmetic_parts(clause: Clause) -> Collection[Node]:
    """Return the figures and numbers that the working of *clause* surely shows."""
    match clause:
        case Limit(inner):
            return _arithmetic_parts(inner)
        case Each():
            return arrange([clause.figure, clause.start or clause.figure])
        case Amount(formula):
            return arrange([formula])
    return ()
