"""How a line is scored, and what an answer is worth, in the words of those who answer."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from math import floor

from attrs import frozen

from covenant_rules.compiled.bloc import Registration
from covenant_rules.compiled.covenant import (
    Computed,
    Covenant,
    Criterion,
    Effect,
    Item,
    Line,
    groups_of,
)
from covenant_rules.compiled.switches import Role, role_of, switch
from covenant_rules.formula.labels import figure_at
from covenant_rules.formula.quantity import ANY, BARE, Measure, Quantity, Unit
from covenant_rules.formula.table import Band, Table
from covenant_rules.formula.tree import (
    ONE,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    at_most,
    put_in,
    rewrite,
    substitute,
    symbols,
)
from covenant_rules.formula.words import describe
from covenant_rules.formula.worth import SHARE, Piece, Worth, with_whole_ends, worth
from covenant_rules.model.terms import Combine
from covenant_rules.rules.indicators import TOWARDS_TARGET
from covenant_rules.rules.rule import bind
from covenant_rules.scoring.statement.computed_figures import applications_in
from covenant_rules.scoring.statement.shared_ways import bloc_name, is_against_leader, terms_text
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import Language, decimal_places, number_text, say, word

MOST_DECIMALS = 4  # of what one case is worth; more of them are told as a proportion
EXCESS_RULES = ("core.exceed_points", "core.exceed_relative")
TARGET_MET = "core.target_met"
_ONE_IN_PLURAL = re.compile(r"(?<![\d.,])(1 (?:percentage point|point|case|day))s\b")
SLOPING: Mapping[Effect, str] = FrozenDict(
    {Effect.BONUS: "sloping_bonus", Effect.PENALTY: "sloping_penalty"}
)
LONGEST = 300  # letters of a formula that people still read


def limits_text(criterion: Criterion, language: Language) -> Iterator[str]:
    """Yield what limits the points of a criterion as a whole."""
    for name, cap in criterion.limits:
        points = say("worth.points", language, number_text(cap, language))
        yield say(f"caps.{name}_told", language, points)


def _with_figures_named(formula: Node, language: Language) -> Node:
    """Return *formula* with the title of each computed figure in place of its rule."""

    def named(node: Node) -> Node:
        label = figure_at(node)
        return (
            node if label is None else Symbol(label.in_(language).replace(":", ","), label.quantity)
        )

    return rewrite(formula, named)


def _with_juries_named(line: Line, language: Language) -> Node:
    """Return the formula of *line* with a name in place of each jury's mark, whose formula nobody can read."""
    juries = {
        name: Symbol(say("worth.jury", language), source.quantity)
        for name, source in line.sources.items()
        if any(role_of(symbol.name)[0] is Role.PRESENT for symbol in symbols(source.node))
    }
    if not juries:
        return line.formula
    evidence = {name: source.clamped for name, source in line.sources.items()}
    return bind(line.rule, evidence | juries, line.bound)


def figure_texts(criterion: Criterion, covenant: Covenant, language: Language) -> Iterator[str]:
    """Yield how each figure of *criterion* that a rule computes comes about."""
    if not covenant.computed:
        return
    for application in applications_in(criterion.lines, covenant):
        figure = covenant.computed[application.id]
        rule = application.rule.title.in_(language)
        teller = _Teller(Effect.AWARD, covenant.measures, language, rule, figure.source.quantity)
        terms = terms_text(application, _constant, language)
        if terms:
            yield teller.say("of", f"“{figure.title.in_(language)}”", terms)
            continue
        how = teller.of_figure(_with_figures_named(application.formula, language))
        yield teller.say("figure", figure.title, how)


def _constant(node: Node) -> Fraction | None:
    return node.value if isinstance(node, Constant) else None


def titled_figures(covenant: Covenant) -> Mapping[str, Measure | Computed]:
    """Return all figures that `line_text` may have to name."""
    return {**covenant.measures, **covenant.computed}


def line_text(
    line: Line,
    criterion: Criterion,
    registration: Registration,
    measures: Mapping[str, Measure | Computed],
    language: Language,
) -> str:
    """Return how *line* of *criterion* is scored, with the targets that the unit registered."""
    own = {key for role, key in line.roles if role is Role.TARGET}
    targets = [(key, value) for key, value in registration.targets.items() if key in own]
    signed = {switch(Role.TARGET, *key).name: value for key, value in targets}
    teller = _Teller(line.effect, measures, language, line.rule.title.in_(language))
    settled: dict[Node, Node] = {}
    shown = _with_figures_named(_with_juries_named(line, language), language)
    put_in(arrange([shown]), signed, settled)
    formula, rule = settled[shown], line.rule.title
    is_unsigned = any(role_of(one.name)[0] is Role.TARGET for one in symbols(formula))
    if is_unsigned and not is_against_leader(line):
        told = teller.say("unsigned", rule)
    else:
        told = (
            teller.by_author(line, signed)
            or teller.against_target(line, signed)
            or teller.whole_excess(line, signed)
            or teller.of(at_most(formula, line.at_most))
            or teller.say(f"rule_{line.effect}", rule)
        )
    figures = [figure_at(source.node) for source in line.sources.values()]
    if len(figures) == 1 and figures[0] is not None and figures[0].in_(language) not in told:
        told = teller.say("of", figures[0], told)
    if line.round_to is not None:
        told = teller.say("rounded", told, teller.number(line.round_to))
    if line.only_if == "full":
        told = teller.say("only_if_full", told)
    elif line.only_if is not None:
        met = next(one for one in criterion.lines if one.id == line.only_if)
        told = teller.say("only_if", told, met.title)
    awards: list[Item] = [one for one in criterion.items if one.effect is Effect.AWARD]
    told = teller.together(told, line, criterion.combine, awards)
    member: Item = line
    for group in reversed(list(groups_of(criterion.items))):  # from the inside out
        if member in group.members:
            told = teller.together(told, member, group.combine, group.members)
            member = group
            if group.at_most is not None:
                told = teller.say("group_at_most", told, teller.number(group.at_most))
    return told


@frozen
class _Teller:
    """Tells formulas of one effect in one language, or the formula of a figure that *gives* these values."""

    effect: Effect
    measures: Mapping[str, Measure | Computed]
    language: Language
    rule: str
    gives: Quantity | None = None

    def say(self, key: str, *values: object) -> str:
        text = say(f"worth.{key}", self.language, *values)
        return _ONE_IN_PLURAL.sub(r"\1", text)

    def number(self, value: Fraction) -> str:
        if decimal_places(value) is None and (rounded := round(value, MOST_DECIMALS)):
            return self.say("about", number_text(rounded, self.language))
        return number_text(value, self.language)

    def together(self, told: str, line: Item, combine: Combine, items: Sequence[Item]) -> str:
        """Return what is told of a line that is combined with others, and not just added to them."""
        if len(items) == 1 or line not in items or combine is Combine.SUM:
            return told
        told = self.say(combine, told)
        if combine is Combine.MEAN and line.weight != 1:
            told = self.say("weight", told, self.number(line.weight))
        return told

    def amount(self, points: Fraction) -> str:
        """Return points as what they do to the total."""
        if self.gives is not None:
            return self.value(points, self.gives)
        if self.effect is Effect.VETO:
            return self.say("struck")
        if self.effect is Effect.AWARD and points >= 0:
            return self.say("points", self.number(points))
        gains = (points > 0) is (self.effect is not Effect.PENALTY)
        return self.say("gain" if gains else "loss", self.number(abs(points)))

    def of(self, formula: Node) -> str:
        """Return what answers are worth; nothing where no reader would follow it."""
        if isinstance(formula, Constant):
            return self.say("at_first", self.number(formula.value))
        found = worth(formula)
        if found is not None and (parts := self.pieces(found)):
            name, _ = self.named(found.of)
            told = "; ".join(parts)
            return told if isinstance(found.of, Symbol) else self.say("of", name, told)
        if isinstance(formula, Apply) and isinstance(formula.data, Table):
            return "; ".join(self.rows(formula, formula.data))
        match formula:
            case Apply(Op.WHEN, (above, then, Constant(value=0))) if steps := self.steps(
                above, then
            ):
                told = steps
            case Apply(Op.WHEN, (condition, Constant(value=met), Constant(value=unmet))):
                told = self.say("of", self.condition(condition), self.amount(met))
                if unmet or self.effect is Effect.AWARD:
                    told += "; " + self.say("of", self.say("otherwise"), self.amount(unmet))
            case Apply(Op.MINIMUM, (Apply(Op.WHEN) as uncapped, Constant(value=cap))) if (
                text := self.of(uncapped)
            ):
                told = self.say("at_most", text, self.number(cap))
            case _ if ladder := self.ladder(formula):
                told = ladder
            case _:
                told = self.say(f"formula_{self.effect}", self.rule, self.described(formula))
        # A unit must be told the thresholds by which it is judged, however long that gets.
        return told if len(told) <= LONGEST or _has_thresholds(formula) else ""

    def ladder(self, formula: Node) -> str:
        """Return conditions of which the first that holds decides; nothing for a formula of another kind."""
        rungs: list[str] = []
        while isinstance(formula, Apply) and formula.op is Op.WHEN:
            condition, then, formula = formula.args
            told = self.amount(then.value) if isinstance(then, Constant) else self.ladder(then)
            if not told:
                return ""
            told = told if isinstance(then, Constant) else f"({told})"
            rung = self.say("of", self.condition(condition), told)
            rungs.append(self.say("else_if", rung) if rungs else rung)
        if not rungs or not isinstance(formula, Constant):
            return ""
        return "; ".join(
            [*rungs, self.say("of", self.say("otherwise"), self.amount(formula.value))]
        )

    def by_author(self, line: Line, targets: Mapping[str, Fraction]) -> str:
        """Return the terms that the author of the rule wrote, with the standard points; nothing without them."""
        terms = terms_text(line, lambda node: _signed(node, targets), self.language)
        if terms and line.rule.takes_points:
            terms = say("needs.form_terms", self.language, terms, self.amount(line.points))
        if terms and line.at_most is not None:
            terms = self.say("at_most", terms, self.number(line.at_most))
        return terms

    def against_target(self, line: Line, targets: Mapping[str, Fraction]) -> str:
        """Return one of the ways from an indicator to points; nothing where its formula says it as well."""
        target = line.bound.get("target")
        if not isinstance(target, Node) or "actual" not in line.sources:
            return ""
        source = line.sources["actual"]
        value = _signed(target, targets)
        of_bloc = bloc_name(target, self.language)
        mark = of_bloc or self.mark(target, value, source.quantity)
        if is_against_leader(line):
            told = say("needs.form_leader", self.language, mark, self.number(line.points / 2))
            if not value:
                points = self.number(line.points)
                told = say("needs.form_without_target", self.language, told, points)
        elif line.rule.id == TOWARDS_TARGET or (of_bloc and line.rule.id == TARGET_MET):
            better = line.bound["better"]
            missed = f"proportion_{better}" if line.rule.id == TOWARDS_TARGET else "else_nothing"
            met = say(f"needs.form_{better}", self.language, mark, self.amount(line.points))
            told = say(f"needs.form_{missed}", self.language, met)
        elif of_bloc and line.rule.id in EXCESS_RULES:
            told = self.excess_over(line, mark)
        else:
            return ""
        if told and line.at_most is not None:
            told = self.say("at_most", told, self.number(line.at_most))
        if not told or isinstance(source.node, Symbol) or figure_at(source.node):
            return told
        return self.say("of", self.named(source.node)[0], told)

    def mark(self, target: Node, value: Fraction | None, quantity: Quantity) -> str:
        """Return a target as a number, or by its name where it is a figure or is not registered."""
        if value is not None:
            return self.value(value, quantity)
        name, _ = self.named(_with_figures_named(target, self.language))
        return f"“{name}”"

    def excess_over(self, line: Line, mark: str) -> str:
        """Return what each step beyond a figure of the bloc is worth."""
        step = _signed(line.bound["per"], {})
        points = _signed(line.bound["each"], {})
        if step is None or points is None:
            return ""
        size = f"{self.number(step)} {self.unit(line.sources['actual'].quantity)}"
        if line.rule.id == "core.exceed_relative":
            size = say("needs.form_of_it", self.language, self.number(step))
        side = word(f"needs.side_{line.bound['better']}")
        told = say("needs.form_excess", self.language, size, side, mark, self.amount(points))
        return self.say("whole_steps", told) if line.bound["steps_of"] == "whole" else told

    def of_figure(self, formula: Node) -> str:
        """Return which values a computed figure takes: by bands or rows, or else by its rule and inputs."""
        found = worth(formula)
        if found is not None and not any(piece.slope for piece in found.pieces):
            return self.say("of", self.named(found.of)[0], "; ".join(self.pieces(found)))
        if isinstance(formula, Apply) and isinstance(formula.data, Table):
            return "; ".join(self.rows(formula, formula.data))
        if _has_thresholds(formula):
            return self.say(
                "figure_by_terms", self.rule, self.ladder(formula) or self.described(formula)
            )
        inputs = ", ".join(self.title(symbol.name) for symbol in symbols(formula))
        return self.say("figure_by_rule", self.rule, inputs)

    def whole_excess(self, line: Line, targets: Mapping[str, Fraction]) -> str:
        """Return what each whole step beyond a target is worth; nothing for a line of another kind."""
        if line.rule.id not in EXCESS_RULES or line.bound["steps_of"] != "whole":
            return ""
        settings = []
        for key in ("target", "per", "each"):
            match line.bound[key]:
                case Constant(value=number):
                    settings.append(number)
                case Symbol(name=name) if name in targets:
                    settings.append(targets[name])
                case _:
                    return ""
        target, step, points = settings
        if line.rule.id == "core.exceed_relative":
            step *= target / 100
        source = line.sources["actual"]
        quantity = source.quantity
        unit = self.unit(Quantity(Unit.DAY) if quantity.unit is Unit.DATE else quantity)
        key = "each_above" if line.bound["better"] == "higher" else "each_below"
        text = self.say(
            key, f"{self.number(step)} {unit}", self.amount(points), self.value(target, quantity)
        )
        text = self.say("whole_steps", text)
        if line.at_most is not None:
            text = self.say("at_most", text, self.number(line.at_most))
        return (
            text
            if isinstance(source.node, Symbol) or figure_at(source.node)
            else self.say("of", self.named(source.node)[0], text)
        )

    def steps(self, above: Node, then: Node) -> str:
        """Return what each whole step above a limit is worth; nothing where that is not what a formula gives."""
        each: Node = ONE
        if isinstance(then, Apply) and then.op is Op.MULTIPLY:
            then, each = then.args
        match above, then, each:
            case (
                Apply(Op.MORE, of),
                Apply(Op.STEPS, (value, Constant(value=over) as limit, Constant(value=step))),
                Constant(value=points),
            ) if of == (value, limit):
                name, quantity = self.named(value)
                unit = (
                    self.unit(quantity)
                    if step == 1
                    else f"{self.number(step)} {self.unit(quantity)}"
                )
                ends = [self.value(over, quantity)] if over else []
                told = self.say("each_above" if over else "each", unit, self.amount(points), *ends)
                told = self.say("whole_steps", told)
                return told if isinstance(value, Symbol) else self.say("of", name, told)
        return ""

    def condition(self, node: Node) -> str:
        """Return what must hold; a limit is told with its unit, and two multiples that are compared as a share."""
        match node:
            case Apply(Op.ALL | Op.ANY as op, parts):
                told = [
                    f"({self.condition(part)})"
                    if isinstance(part, Apply) and part.op in (Op.ALL, Op.ANY)
                    else self.condition(part)
                    for part in parts
                ]
                return f" {say(f'ledger.op_{op}', self.language)} ".join(told)
            case Apply(
                Op.AT_LEAST,
                (
                    Apply(Op.MULTIPLY, (Constant(value=most), whole)),
                    Apply(Op.MULTIPLY, (Constant(value=100), part)),
                ),
            ):
                name = " / ".join(map(self.bracketed, (part, whole)))
                return f"{name} {self.say('to', self.value(most, SHARE))}"
            case Apply(Op.AT_LEAST | Op.MORE as op, (value, Constant(value=limit))):
                return self.limited(value, "from" if op is Op.AT_LEAST else "above", limit)
            case Apply(Op.AT_LEAST | Op.MORE as op, (Constant(value=limit), value)):
                return self.limited(value, "to" if op is Op.AT_LEAST else "below", limit)
        return self.described(node)

    def limited(self, value: Node, key: str, limit: Fraction) -> str:
        """Return that *value* must lie on one side of *limit*."""
        name, quantity = self.named(value)
        return f"{name} {self.say(key, self.value(limit, quantity))}"

    def rows(self, node: Apply, table: Table) -> Iterator[str]:
        """Yield the rows of a table of several columns."""
        columns, before = [self.named(arg) for arg in node.args], list[str]()
        for row in table.rows:
            bands = [
                f"{name} {told}" if (told := self.band(band, quantity)) else ""
                for (name, quantity), band in zip(columns, row.bands, strict=True)
            ]
            if row.points or self.effect is Effect.AWARD:
                # What a row has in common with the one before it is not said again.
                new = next((n for n, band in enumerate(bands) if [band] != before[n : n + 1]), 0)
                asked = [band for band in bands[new:] if band]
                if not asked:
                    new, asked = 0, [band for band in bands if band]
                if new and asked:
                    asked[0] = asked[0].removeprefix(f"{columns[new][0]} ")
                before = bands
                told = ", ".join(asked) or self.say("otherwise")
                yield self.say("of", told, self.amount(row.points))
        if table.otherwise is not None and (table.otherwise or self.effect is Effect.AWARD):
            yield self.say("of", self.say("otherwise"), self.amount(table.otherwise))

    def named(self, node: Node) -> tuple[str, Quantity]:
        """Return what a reader calls *node*, and how its values are written."""
        match node:
            case Apply(Op.MINIMUM | Op.MAXIMUM, (inner, Constant())):
                return self.named(inner)  # held to the range that it has anyway
            case Apply(Op.MULTIPLY, (Constant(value=100), Apply(Op.RATIO) as share)):
                return self.named(share)[0], SHARE
            case Apply(Op.RATIO, (Apply(Op.SUBTRACT, (now, before)), every, _)) if before == every:
                return self.say("growth", self.described(now), self.described(before)), ANY
            case Apply(Op.RATIO, (part, every, _)):
                return " / ".join(map(self.bracketed, (part, every))), ANY
        return self.described(node), getattr(node, "quantity", ANY)

    def described(self, node: Node) -> str:
        """Return a formula as it is, with the titles of its measures."""

        def answered(part: Node) -> Node:
            match part:
                case Apply(Op.MORE, (Symbol() as answer, Constant(value=0))):
                    if answer.quantity.unit is Unit.YES_NO:
                        return Symbol(self.say("is_yes", self.title(answer.name)))
                case Apply(Op.EQUAL, (Symbol() as answer, Constant(value))):
                    if answer.quantity.names and answer.quantity.range.contains(value):
                        level = answer.quantity.format(value, self.language)
                        return Symbol(f"{self.title(answer.name)} = {level}")
            return part

        titles = {one.name: Symbol(self.title(one.name)) for one in symbols(node)}
        return describe(substitute(rewrite(node, answered), titles), self.language)

    def bracketed(self, node: Node) -> str:
        name, _ = self.named(node)
        return f"({name})" if isinstance(node, Apply) else name

    def title(self, symbol: str) -> str:
        """Return what a reader calls a symbol."""
        role, key = role_of(symbol)
        if role is Role.TARGET:
            return say("ledger.target", self.language)
        known = self.measures.get(key[-1].partition("@")[0])
        title = key[-1] if known is None else known.title.in_(self.language)
        if role is Role.BLOC:
            return say("sentences.of_units", self.language, word(f"ledger.{key[0]}"), title)
        return self.say("takes_part", title) if role is Role.PRESENT else title

    def value(self, value: Fraction, quantity: Quantity) -> str:
        """Return an answer with its unit."""
        shown = quantity.format(value, self.language)
        if decimal_places(value) is None:
            shown = self.number(value)
        return shown if quantity.unit in BARE else f"{shown} {quantity.name.in_(self.language)}"

    def band(self, band: Band, quantity: Quantity) -> str:
        """Return a band in words, nothing where every answer is in it; whole numbers begin with their least."""
        low, high, limits = band.low, band.high, quantity.range
        if low is not None and low == high:
            return self.value(low, quantity)
        with_low, with_high, is_day = band.with_low, band.with_high, quantity.unit is Unit.DATE
        if quantity.grain == 1:
            if low is not None and not with_low:
                low = Fraction(floor(low) + 1)
            with_low = True
            if is_day:
                high, with_high = (high if high is None or with_high else high - 1), True
        if low is not None and limits.low is not None and low <= limits.low:
            low = None if with_low else low
        if high is not None and limits.high is not None and high >= limits.high:
            high = None if with_high else high
        ends = [self.value(end, quantity) for end in (low, high) if end is not None]
        if not ends:
            return ""
        if low is not None and high is not None:
            if low == high:
                return ends[0]
            return self.span(Band(low, high, with_low=with_low, with_high=with_high), quantity)
        if is_day:
            return self.say("to_day" if low is None else "from_day", *ends)
        least = "from" if with_low else "above"
        return self.say(least if low is not None else "to" if with_high else "below", *ends)

    def pieces(self, found: Worth) -> list[str]:
        """Return what is told of each piece, the best first; a cap is told with what it caps."""
        told = self.in_short(found) or self.band_by_band(found)
        if found.pieces[-1].points > found.pieces[0].points:
            told.reverse()
        return told

    def band_by_band(self, found: Worth) -> list[str]:
        """Return each piece with its own band; nothing if a slope has no end."""
        told = []
        for piece in with_whole_ends(found):
            low = piece.band.low
            high = piece.band.high
            if not piece.slope:
                if piece.points or self.effect is Effect.AWARD:
                    band = self.band(piece.band, found.quantity)
                    told.append(self.say("of", band, self.amount(piece.points)))
            elif low is None or high is None:
                return []
            else:
                span = self.span(piece.band, found.quantity)
                ends = (self.number(piece.worth(low)), self.number(piece.worth(high)))
                told.append(self.say(SLOPING.get(self.effect, "sloping"), span, *ends))
        return told

    def span(self, band: Band, quantity: Quantity) -> str:
        """Return a band with both its ends, also where one is the limit of the figure."""
        assert band.low is not None
        assert band.high is not None
        start = "from" if band.with_low else "above"
        end = "to" if band.with_high else "below"
        ends = (self.value(band.low, quantity), self.value(band.high, quantity))
        return self.say(f"{start}_{end}", *ends)

    def in_short(self, found: Worth) -> list[str]:
        """Return the pieces in the usual words of scoring tables; nothing where these do not fit."""
        # Those words do not say where a slope ends, so they fit only one.
        if sum(piece.slope != 0 for piece in found.pieces) > 1:
            return []
        told: list[str] = []
        pieces = [None, *found.pieces, None]
        for before, piece, after in zip(pieces, pieces[1:], pieces[2:], strict=False):
            if piece is None:
                continue
            if piece.slope:
                one = self.sloping(piece, after, found.quantity)
                if not one:
                    return []
                told.append(one)
            elif not (_continues(before, piece) or self.is_nothing(piece, after)):
                points = self.amount(piece.points)
                band = self.band(piece.band, found.quantity) if len(found.pieces) > 1 else ""
                told.append(self.say("of", band, points) if band else points)
        return told

    def is_nothing(self, piece: Piece, after: Piece | None) -> bool:
        """Say whether a level piece goes without saying: nothing is gained or lost, or not yet."""
        if piece.points:
            return False
        high = piece.band.high
        begins = after is not None and after.slope and high is not None and not after.worth(high)
        return self.effect is not Effect.AWARD or bool(begins)

    def sloping(self, piece: Piece, after: Piece | None, quantity: Quantity) -> str:
        """Return what is told of answers of which more are worth more, or less; nothing where no words fit."""
        low, high, slope = piece.band.low, piece.band.high, piece.slope
        least, most = (None if end is None else piece.worth(end) for end in (low, high))
        cap = after.points if after is not None and _continues(piece, after) else None
        if low is not None and least == 0 and slope > 0:
            reached = cap is not None or (quantity.unit is Unit.PERCENT and high == 100)  # noqa: PLR2004
            is_share = quantity.unit is Unit.PERCENT and self.effect is Effect.AWARD and not low
            if (
                reached
                and not low  # a proportion starts at zero
                and high is not None
                and most is not None
                and (is_share or not _is_short(slope))
            ):
                band = Band(high) if cap is not None else Band(high, high)
                return self.say("in_proportion", self.band(band, quantity), self.amount(most))
            if quantity.unit is Unit.POINTS and slope == 1 and not low:
                told = self.say("given")
            else:
                told = self.each(slope, quantity, "each_above" if low else "each", low)
        elif high is not None and most == 0 and slope < 0 and self.effect is not Effect.AWARD:
            return self.each(-slope, quantity, "each_below", high)
        elif low == 0 and least is not None and slope < 0 and self.effect is Effect.AWARD:
            unit = quantity.name.in_(self.language)
            told = self.say("falling", self.number(least), unit, self.number(-slope))
            return told if cap is None else self.say("at_least", told, self.number(cap))
        else:
            return ""
        return told if cap is None else self.say("at_most", told, self.number(cap))

    def unit(self, quantity: Quantity) -> str:
        """Return what one more is called."""
        return self.say("one") if quantity.unit in BARE else quantity.name.in_(self.language)

    def each(self, points: Fraction, quantity: Quantity, key: str, limit: Fraction | None) -> str:
        """Return what one more is worth, or so many more as are worth one point."""
        unit = self.unit(quantity)
        if not _is_short(points) and _is_short(1 / points):
            unit, points = f"{self.number(1 / points)} {unit}", Fraction(1)
        elif quantity.unit in (Unit.PERCENT, Unit.PERCENTAGE_POINT):
            unit = f"1 {unit}"
        ends = [] if limit is None or key == "each" else [self.value(limit, quantity)]
        amount = self.amount(points)
        if self.effect is Effect.AWARD and points > 0:
            amount = self.say("earns", amount)
        return self.say(key, unit, amount, *ends)


def _signed(setting: object, targets: Mapping[str, Fraction]) -> Fraction | None:
    """Return the number of a setting that the covenant fixed or the unit registered."""
    if isinstance(setting, Symbol):
        return targets.get(setting.name)
    return setting.value if isinstance(setting, Constant) else None


def _has_thresholds(formula: Node) -> bool:
    comparisons = (Op.AT_LEAST, Op.MORE)
    return any(isinstance(node, Apply) and node.op in comparisons for node in arrange([formula]))


def _is_short(value: Fraction) -> bool:
    """Say whether people read *value* at a glance."""
    places = decimal_places(value)
    return places is not None and places <= MOST_DECIMALS


def _continues(before: Piece | None, piece: Piece | None) -> bool:
    """Say whether a level piece holds what a sloping one before it has reached."""
    if before is None or piece is None or not before.slope or piece.slope:
        return False
    return before.band.high is not None and before.worth(before.band.high) == piece.points
