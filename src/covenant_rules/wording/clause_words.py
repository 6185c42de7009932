"""The one printer of rules: clauses in the words of an office, with letters for what would nest."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction

from attrs import define, field

from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiled.printed_numbers import (
    format_band,
    format_figure,
    format_number,
    has_named_values,
    has_placeholder_limit,
)
from covenant_rules.compiled.titles import upper_first
from covenant_rules.formula.quantity import (
    ANY,
    POINTS,
    UNITS_IN_WORDS,
    UNPRINTED_UNITS,
    Quantity,
    Unit,
)
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.table import Band
from covenant_rules.formula.tree import ONE, ZERO, Apply, Constant, Node, Op, Symbol, symbols
from covenant_rules.rules.indicators import TARGET
from covenant_rules.text.language import Language, key_for_count, say
from covenant_rules.wording.arithmetic import (
    arithmetic,
    is_arithmetic,
    listed,
    operation_text,
    under_absolute_value,
)
from covenant_rules.wording.branches import BRANCHING, branches
from covenant_rules.wording.clauses import (
    GUARDED,
    NOTHING,
    Amount,
    Case,
    Cases,
    Clause,
    CornerCase,
    Each,
    Limit,
    adds_to_base,
)
from covenant_rules.wording.conditions import (
    ALWAYS,
    DAYS,
    PERCENT,
    Condition,
    FigureComparison,
    InBand,
    Joined,
    Side,
    compared,
    is_day,
    negated,
    quantity_of,
    simple_parts,
)
from covenant_rules.wording.line_clauses import LineClause
from covenant_rules.wording.standard_points import IN_NUMBERS, Standard

LETTERS = "abcdghkmnpqrstuv"  # those of both alphabets that look like no sign or digit
MOST_MENTIONS = 2  # a figure that conditions name more often gets a letter
MOST_TITLES = 2  # in a formula that has no letters
STANDARD_POINTS = Symbol("standard points", POINTS)


@define
class ClauseWords:
    """Words the clauses of one line, and keeps the letters that it gave.

    Attributes:
        names: what each symbol is called.
        gives: the values that the rule computes, where these are no points.
        has_short_names: whether a letter would be no shorter than a name.
        standard: which points are told in terms of the standard points.
    """

    rule: LineClause
    names: Mapping[Symbol, str]
    effect: Effect
    language: Language
    gives: Quantity | None = None
    has_short_names: bool = False
    standard: Standard = IN_NUMBERS
    _letters: dict[Node | Condition, str] = field(factory=dict, init=False)
    _repeated: set[Node] = field(factory=set, init=False)
    _in_formulas: set[Node] = field(factory=set, init=False)
    _levels: dict[Node, Quantity] = field(factory=dict, init=False)
    _corners: list[CornerCase] = field(factory=list, init=False)
    _has_sentences: bool = field(default=False, init=False)
    _just_named: Node | None = field(default=None, init=False)

    def text(self) -> str:
        """Return the usual cases of the rule, without naming its subject; `completed` must follow."""
        return self._clause(self.rule.clause, self.gives)

    def completed(self, text: str, *sentences: str) -> str:
        """Return *text* with the corner cases, any further *sentences*, and the meaning of each letter."""
        corners = map(self._corner, reversed(self._corners))
        text = ". ".join([text, *map(upper_first, [*corners, *sentences])])
        has_sentences = self._corners or sentences or self._has_sentences
        text = self._with_letters(text)
        return f"{text}." if has_sentences else text

    def _with_letters(self, text: str) -> str:
        """Return *text* with the meaning of each letter; a meaning may bring further letters."""
        meanings: list[str] = []
        while len(meanings) < len(self._letters):
            meanings.append(self._meaning(*list(self._letters.items())[len(meanings)]))
        # Only now is it known which figures stand in a formula, and so need their numbers.
        for place, (part, letter) in enumerate(self._letters.items()):
            if isinstance(part, Symbol):
                meanings[place] = self._meaning(part, letter)
        if not meanings:
            return text
        has_cases = any("; " in meaning for meaning in meanings)
        separator = ". " if has_cases else "; "
        return self._say("where", text, separator.join(meanings))

    def operand(self, node: Node, beside: Quantity = ANY) -> str:
        """Return a number, a figure by its name, or a formula."""
        if isinstance(node, Constant):
            return format_figure(node.value, quantity_of(node, beside), self.language, exactly=True)
        if isinstance(node, Symbol) and node == self.rule.subject:
            return self._say("the_day" if node.quantity.unit is Unit.DATE else "result")
        if isinstance(node, Symbol):
            return self._letter(node) if node in self._repeated else self.names[node]
        return self._formula(node)

    def _say(self, key: str, *values: object) -> str:
        return say(f"clauses.{key}", self.language, *values)

    def _clause(self, clause: Clause, gives: Quantity | None, *, is_inner: bool = False) -> str:
        match clause:
            case Amount(formula):
                return self._amount(formula, gives)
            case Each():
                return self._each(clause, gives)
            case Cases():
                return self._cases(clause, gives, is_inner=is_inner)
            case CornerCase():
                self._corners.append(clause)
                return self._clause(clause.clause, gives, is_inner=is_inner)
        text = self._clause(clause.clause, gives, is_inner=is_inner)
        ends = {"floor": clause.least, "most": clause.most}
        is_apart = isinstance(clause.clause, Cases | Limit)
        # Apart from its amount, a limit could be taken for that of the whole criterion.
        names_effect = is_apart and gives is None and self.effect in (Effect.BONUS, Effect.PENALTY)
        suffix = f"_{self.effect}" if names_effect else ""
        if adds_to_base(clause.clause) and clause.least is None:
            suffix = "_in_all"
        elif isinstance(clause.clause, Each) and clause.clause.start and clause.least is None:
            suffix = "_of_steps"
        limits = ", ".join(
            self._say(key + suffix, self._size(end, gives))
            for key, end in ends.items()
            if end is not None
        )
        if is_apart:
            return self._say("in_every_case", text, limits)
        return f"{text}, {limits}"

    def _corner(self, corner: CornerCase) -> str:
        if corner.instead != NOTHING:
            outcome = "met"
        elif corner.miss != ALWAYS:
            outcome = "missed"
        else:
            outcome = "no_bonus" if self.effect is Effect.BONUS else "nothing"
        figure = next(simple_parts(corner.condition)).figure
        is_target = self.rule.registered_setting(figure) == TARGET
        if is_target and corner.condition == compared(figure, Side.EQUAL, ZERO):
            return self._say(f"zero_target_{outcome}")
        return self._say(f"corner_{outcome}", self._condition(corner.condition, None))

    def _sentences(self, first: str, second: str) -> str:
        self._has_sentences = True
        return f"{first}. {upper_first(second)}"

    def _in_standard_points(self, node: Node) -> str:
        if not isinstance(node, Constant):
            return ""
        return self.standard.name(node.value, self.effect, self.language)

    def _size(self, node: Node, gives: Quantity | None) -> str:
        """Return so many points, or a value of what the rule *gives*."""
        if gives is not None:
            return self.operand(node, gives)
        if isinstance(node, Constant):
            return self._in_standard_points(node) or self.operand(node, POINTS)
        if self.rule.is_stated and self.rule.registered_setting(node):
            return self.operand(node)  # Its noun says that it is points.
        return self._say("points_of", self.operand(node))

    def _value(self, node: Node, gives: Quantity) -> str:
        """Return what a rule computes where that is no points; a level goes by its name."""
        if isinstance(node, Constant):
            return self.operand(node, gives)
        if has_named_values(gives):
            return self._say("formula_value", self._level(node, gives))
        return self._say("formula_value", self._formula(node))

    def _level(self, node: Node, levels: Quantity) -> str:
        """Return an operand that is one of the *levels*, and remember that for the meaning of its letter."""
        if isinstance(node, Constant):
            return self.operand(node, levels)
        if (
            isinstance(node, Symbol)
            and has_named_values(node.quantity)
            and node.quantity.names == levels.names
        ):
            return self.operand(node)
        if isinstance(node, Apply) and node.op in (*BRANCHING, Op.MINIMUM, Op.MAXIMUM):
            self._levels[node] = levels
            return self._letter(node)
        return self._numbered(self._formula(node), levels)

    def _amount(self, node: Node, gives: Quantity | None) -> str:
        if gives is not None:
            return self._value(node, gives)
        if size := self._in_standard_points(node):
            return self._say(self.effect, size)
        if isinstance(node, Constant):
            return amount_text(node.value, self.effect, self.language)
        if (
            isinstance(node, Apply)
            and node.op is Op.MULTIPLY
            and self.effect is Effect.AWARD
            and self._in_standard_points(node.args[0])
        ):
            node = Apply(Op.MULTIPLY, (STANDARD_POINTS, node.args[1]))
        if isinstance(node, Apply) and node.op is Op.ROUND:
            return self._say(f"formula_{self.effect}", self._operation(node))
        if node == self.rule.subject and quantity_of(node).unit is Unit.POINTS:
            return self._say(f"given_{self.effect}")
        return self._say(f"formula_{self.effect}", self._formula(node))

    def _each(self, each: Each, gives: Quantity | None) -> str:
        quantity = quantity_of(each.figure)
        if each.start is None:
            text = self._steps("each", each, gives)
        else:
            key = "each_below" if each.is_downwards else "each_above"
            if quantity.unit is Unit.DATE:
                key += "_day"
            elif each.is_relative:
                key += "_target" if self.rule.registered_setting(each.start) else "_relative"
            text = self._steps(key, each, gives, self.operand(each.start, quantity))
        if each.base == ZERO and not each.is_taken:
            return text
        if each.start is None:
            return f"{self._amount(each.base, gives)}, {text}"
        return self._sentences(self._amount(each.base, gives), text)

    def _steps(self, key: str, each: Each, gives: Quantity | None, start: str = "") -> str:
        """Return what each step gives in the sentence *key*, and whether a part of a step counts."""
        rate = self._size(each.rate, gives)
        if each.is_of_base:
            rate = self._say("of_base", self.operand(each.rate, PERCENT))
        # Only a penalty "deducts" and only a bonus "adds", since caps and tie-breakers count those alone.
        verb = "earns" if self.effect is Effect.AWARD else str(self.effect)
        if each.is_taken:
            verb = "less"
        elif each.base != ZERO:
            verb = f"more_{self.effect}"
        elif each.start is not None:
            verb = f"step_{self.effect}"
        if self._counts_cases(each):
            return self._say(key, self._say(verb, rate), self._counted_noun(each.figure), start)
        step = self._step(each, quantity_of(each.figure))
        if _has_part_steps(each) and each.is_whole:
            step = self._say("whole_step", step)
        text = self._say(key, self._say(verb, rate), step, start)
        if _has_part_steps(each) and not each.is_whole:
            return self._say("part_steps", text)
        return text

    def _counts_cases(self, each: Each) -> bool:
        """Say whether each step is one of a rule's `count`, for which no measure gives another unit."""
        line = self.rule.line
        if line is None or each.step != ONE or each.start is not None or each.is_whole:
            return False
        count = line.sources.get("count")
        return (
            count is not None
            and count.quantity.unit is Unit.NUMBER
            and has_placeholder_limit(count.quantity)
        )

    def _step(self, each: Each, quantity: Quantity) -> str:
        if not isinstance(each.step, Constant):
            size = self._say("step_of", self.operand(each.step))
            if self.rule.registered_setting(each.step):
                size = self._say("one_registered_step")
            if each.is_relative:
                return self._say("step_in_per_cent", size)
            return self._say("step_in_points", size) if quantity.unit is Unit.PERCENT else size
        if each.is_relative:
            return self.operand(each.step, PERCENT)
        if each.step == ONE and quantity.unit is Unit.COUNT:
            noun = self._counted_noun(each.figure)
            return noun if each.start is None else f"1 {noun}"
        if quantity.unit is Unit.LEVEL:
            key = key_for_count("sentences.levels", each.step.value)
            return say(key, self.language, format_number(each.step.value, self.language))
        if quantity.unit is Unit.PERCENT:
            quantity = Quantity(Unit.PERCENTAGE_POINT)
        elif quantity.unit is Unit.DATE:
            quantity = DAYS
        elif each.step == ONE and quantity.unit in UNPRINTED_UNITS and each.start is None:
            return self._say("unit")
        elif each.step == ONE and quantity.unit is Unit.DAY and each.start is None:
            return self._say("day")
        return self.operand(each.step, ANY if quantity.unit in UNITS_IN_WORDS else quantity)

    def _counted_noun(self, figure: Node) -> str:
        """Return what one of a count is called: a month where its title counts months, and else a case."""
        title = self.names[figure] if isinstance(figure, Symbol) else ""
        counted = title.strip("“").lower().removeprefix(self._say("number_of")).partition(" ")[0]
        nouns = self._say("counted_in").split()
        return next((noun for noun in nouns if counted in (noun, f"{noun}s")), self._say("case"))

    def _cases(self, cases: Cases, gives: Quantity | None, *, is_inner: bool) -> str:
        told = list(cases.cases)
        if gives is None and self.effect is not Effect.AWARD:
            # Where nothing is said, nothing is added or taken; but a case that stands before others must stay.
            has_rest = told[-1].condition == ALWAYS and told[-1].clause != NOTHING
            if not cases.overlap and not has_rest:
                told = [case for case in told if case.clause != NOTHING] or told
            elif told[-1].clause == NOTHING:
                told.pop()
        # The subject goes unnamed only where every case is about it.
        figures = {part.figure for case in told for part in simple_parts(case.condition)}
        subject = self.rule.subject if not is_inner and figures == {self.rule.subject} else None
        if subject is not None and (text := self._met_or_missed(told, gives)):
            return text
        if (
            subject is not None
            and subject.quantity.unit is Unit.LEVEL
            and self.effect is not Effect.PENALTY
            and not cases.overlap
        ):
            told = _best_first(told)
        self._note_repeated(told)
        texts = []
        for case in told:
            condition = self._condition(case.condition, subject)
            texts.append(f"{condition}: {self._outcome(case, gives)}")
        text = "; ".join(texts)
        return self._say("first_applies", text) if cases.overlap else text

    def _met_or_missed(self, cases: Sequence[Case], gives: Quantity | None) -> str:
        """Return the two sides of a named target as two sentences that name it once; "" for other cases."""
        met = cases[0].condition
        if (
            not isinstance(met, FigureComparison)
            or not isinstance(met.other, Symbol)
            or is_day(met.figure)
        ):
            return ""
        others = [case.condition for case in cases[1:]]
        if met.side not in (Side.FROM, Side.TO) or others != [negated(met)]:
            return ""
        first = self._say(
            f"met_{met.side}", self.operand(met.other), self._outcome(cases[0], gives)
        )
        self._just_named = met.other
        second = self._say(f"missed_{met.side}", self._outcome(cases[1], gives))
        self._just_named = None
        return self._sentences(first, second)

    def _outcome(self, case: Case, gives: Quantity | None) -> str:
        """Return what *case* gives, without repeating a threshold from which its steps begin."""
        each = case.clause
        if (
            isinstance(each, Each)
            and each.start is not None
            and adds_to_base(each)
            and case.condition == compared(each.figure, Side.ABOVE, each.start)
        ):
            return self._steps("each_further", each, gives, self._amount(each.base, gives))
        return self._clause(case.clause, gives, is_inner=True)

    def _note_repeated(self, cases: Sequence[Case]) -> None:
        mentions = Counter[Node]()
        for case in cases:
            for comparison in simple_parts(case.condition):
                mentions.update(symbols(comparison.figure))
                if isinstance(comparison, FigureComparison):
                    mentions.update(symbols(comparison.other))
        if self.rule.subject is not None:
            del mentions[self.rule.subject]
        for setting in filter(self.rule.registered_setting, self.rule.figures):
            del mentions[setting]
        if max(mentions.values(), default=0) > MOST_MENTIONS and not self.has_short_names:
            self._repeated.update(mentions)

    def _condition(self, condition: Condition, subject: Node | None) -> str:
        if condition == ALWAYS:
            return self._say("otherwise")
        if isinstance(condition, Joined) and _lists_names(condition):
            figure = next(simple_parts(condition)).figure
            names = self._say("or").join(
                self._condition(member, figure) for member in condition.members
            )
            return names if figure == subject else self._say("is", self.operand(figure), names)
        if isinstance(condition, Joined):
            members = self._members(condition, subject)
            return self._say("and" if condition.is_all else "or").join(members)
        quantity = quantity_of(condition.figure)
        if isinstance(condition, InBand):
            where = band_words(condition.band, quantity, self.language)
        else:
            day = "_day" if quantity.unit is Unit.DATE else ""
            where = self._say(f"{condition.side}{day}", self.operand(condition.other))
        if condition.figure == subject:
            return where
        return stated(self.operand(condition.figure), where, quantity, self.language)

    def _members(self, joined: Joined, subject: Node | None) -> Iterator[str]:
        for member in joined.members:
            text = self._condition(member, subject)
            if not isinstance(member, Joined) or _lists_names(member):
                yield text
            elif "(" in text:
                yield self._say("condition_holds", self._letter(member))
            else:
                yield f"({text})"

    def _formula(self, node: Node) -> str:
        """Return a formula with the names of its figures where it is short, and else with letters."""
        shape = arithmetic(node, lambda part: "" if isinstance(part, Constant) else "#", _divides)
        short_names = {symbol: self._short_name(symbol) for symbol in symbols(node)}
        others = [symbol for symbol, name in short_names.items() if not name]
        has_names = not others or ("(" not in shape and shape.count("#") <= MOST_TITLES)
        if any(symbol in self._letters for symbol in others):
            has_names = False

        def part_text(part: Node) -> str:
            if isinstance(part, Constant):
                is_per_cent = self.rule.is_stated and part.quantity.unit is Unit.PERCENT
                return self.operand(part, PERCENT if is_per_cent else ANY)
            if not isinstance(part, Symbol):
                return self._letter(part)
            self._in_formulas.add(part)
            is_subject = part == self.rule.subject
            if is_subject and part.quantity.unit is Unit.PERCENT and not self.rule.is_stated:
                return self._say("percentage")
            is_short = short_names[part] or has_names or self.has_short_names
            if self._remark_is_needed(part) or not is_short:
                return self._letter(part)
            return short_names[part] or self.operand(part)

        return arithmetic(node, part_text, _divides)

    def _short_name(self, symbol: Symbol) -> str:
        """Return the word for a figure that needs no letter in a formula, such as "target"; else ""."""
        if symbol == STANDARD_POINTS:
            return self._say("standard_points")
        if symbol == self.rule.subject or self.rule.registered_setting(symbol):
            return self.operand(symbol).removeprefix("the ")
        return self._say("that_level") if symbol == self._just_named else ""

    def _remark_is_needed(self, symbol: Symbol) -> bool:
        """Return whether a reader could not tell which number a figure is in a formula."""
        if symbol.quantity.unit is Unit.PERCENT:
            return not self.rule.is_stated
        return symbol.quantity.unit in (Unit.LEVEL, Unit.YES_NO)

    def _letter(self, part: Node | Condition) -> str:
        if part not in self._letters:
            round_, place = divmod(len(self._letters), len(LETTERS))
            self._letters[part] = f"{LETTERS[place]}{round_ or ''}"
        return self._letters[part]

    def _meaning(self, part: Node | Condition, letter: str) -> str:
        if isinstance(part, Condition):
            return self._say("letter", letter, self._condition(part, None))
        if isinstance(part, Symbol):
            return self._say("letter", letter, self._with_remark(part))
        assert isinstance(part, Apply)
        if is_arithmetic(part, _divides):
            return f"{letter} = {self._formula(part)}"
        if part.op in BRANCHING:
            cases = self._clause(branches(part), self._levels.get(part, ANY), is_inner=True)
            return self._say("letter_by_cases", letter, cases)
        return self._say("letter", letter, self._operation(part))

    def _operation(self, node: Apply) -> str:
        if signed := under_absolute_value(node):
            return self._say("absolute", self.operand(signed))
        if node in self._levels:
            levels = [self._level(arg, self._levels[node]) for arg in node.args]
            return self._say(f"level_{node.op}", listed(levels, self.language))
        beside = next((quantity_of(arg) for arg in node.args if not isinstance(arg, Constant)), ANY)
        if beside.unit is not Unit.DATE:
            beside = ANY
        operands = []
        for arg in node.args:
            if isinstance(arg, Constant):
                is_date = quantity_of(arg, beside).unit is Unit.DATE
                operands.append(self.operand(arg, beside if is_date else ANY))
            elif node.op is Op.RATIO and isinstance(arg, Apply):
                operands.append(self._letter(arg))
            else:
                operands.append(self._formula(arg))
        text = operation_text(node, operands, self.language)
        if node.op not in (Op.ROOT, Op.LOGARITHM):
            return text
        low = range_of(node.args[0]).low
        if low is None or low < int(node.op is Op.LOGARITHM):
            return self._say("zero_unless_positive", text)
        return text

    def _with_remark(self, symbol: Symbol) -> str:
        name = self.names[symbol]
        quantity = symbol.quantity
        if symbol not in self._in_formulas or not self._remark_is_needed(symbol):
            return name
        if quantity.unit is Unit.PERCENT:
            return self._say("in_per_cent", name)
        return self._numbered(name, quantity)

    def _numbered(self, name: str, quantity: Quantity) -> str:
        """Return *name* with the number that each level or answer counts as in arithmetic."""
        numbers = (
            self._say("counts_as", quantity.format(Fraction(number), self.language), number)
            for number in range(len(quantity.names) or 2)
        )
        return self._say("numbered", name, ", ".join(numbers))


def amount_text(points: Fraction, effect: Effect, language: Language) -> str:
    """Return a fixed number of points as what it does to the total."""
    if effect is Effect.VETO:
        return say("clauses.vetoed" if points > 0 else "clauses.not_vetoed", language)
    if points <= 0:
        effect = Effect.AWARD
    size = format_figure(points, POINTS, language, exactly=True)
    return say(f"clauses.{effect}", language, size)


def band_words(band: Band, quantity: Quantity, language: Language) -> str:
    """Return where a figure lies, as it follows the figure's name."""
    text = format_band(band, quantity, language)
    single_values = (
        format_figure(end, quantity, language, exactly=True) for end in (*band.limits, Fraction(0))
    )
    if has_named_values(quantity) or text not in single_values:
        return text
    return say("clauses.exactly", language, text)


def stated(figure: str, where: str, quantity: Quantity, language: Language) -> str:
    """Return that a figure lies in a band or on a side of another, which is given in words."""
    return say(
        "clauses.is" if has_named_values(quantity) else "clauses.in_band", language, figure, where
    )


def _best_first(cases: list[Case]) -> list[Case]:
    """Return levels as offices list them, with the most points first."""
    points = {}
    for case in cases:
        match case.clause:
            case Amount(Constant(value)) if case.condition != ALWAYS:
                points[case] = value
            case _:
                return cases
    return sorted(cases, key=points.__getitem__, reverse=True)


def _lists_names(condition: Joined) -> bool:
    """Return whether *condition* only says that one figure has one of several levels."""
    figures = {
        member.figure if isinstance(member, InBand) else None for member in condition.members
    }
    if condition.is_all or len(figures) != 1:
        return False
    (figure,) = figures
    return figure is not None and has_named_values(quantity_of(figure))


def _divides(ratio: Apply) -> bool:
    return ratio.data == GUARDED


def _has_part_steps(each: Each) -> bool:
    """Return whether a figure can lie between two steps."""
    if each.is_relative or each.step != ONE or quantity_of(each.figure).grain != 1:
        return True
    if isinstance(each.start, Constant):
        return each.start.value.denominator != 1
    return each.start is not None and quantity_of(each.start).grain != 1
