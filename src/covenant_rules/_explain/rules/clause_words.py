"""Put a rule into the words of an office, such as "90 % or more: 10 points; less than 90 %: 5 points".

A rule with one figure has that as its subject, and calls it "the result".
The *effect* says whether the points are those of a scoring line (`AWARD`), a bonus, a penalty or a veto.
What would nest or repeat gets a *letter*, which is explained at the end: "points = 2 × a. Here a is …".
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction

from attrs import define, field

from covenant_rules._common.language import Language, key_for_count, say
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.compiled.printed_numbers import (
    format_band,
    format_figure,
    format_number,
    has_named_values,
    has_placeholder_limit,
)
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.formula.decimals import decimals_of
from covenant_rules._engine.formula.quantity import (
    ANY,
    POINTS,
    UNITS_IN_WORDS,
    UNPRINTED_UNITS,
    Quantity,
    Unit,
)
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.tree import (
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    symbols,
)
from covenant_rules._engine.rules.indicators import TARGET
from covenant_rules._explain.rules.arithmetic import (
    arithmetic,
    is_arithmetic,
    listed,
    operation_text,
    under_absolute_value,
)
from covenant_rules._explain.rules.branches import BRANCHING, branches
from covenant_rules._explain.rules.clauses import (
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
from covenant_rules._explain.rules.compound_figures import figure_quantity
from covenant_rules._explain.rules.conditions import (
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
    lists_levels,
    negated,
    quantity_of,
    simple_parts,
)
from covenant_rules._explain.rules.line_clauses import LineClause
from covenant_rules._explain.rules.lists import followed_by
from covenant_rules._explain.rules.standard_points import IN_NUMBERS, Standard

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
        standard: which points are worded in terms of the standard points.
        has_other_lines: whether the criterion has further lines, which a limit "in all" would seem to bind.
        _repeated: the figures that conditions name so often that they get letters.
        _in_formulas: the figures that were printed inside arithmetic.
        _levels: the operators whose value is a named level, with those levels.
        _corners: the corner cases that were passed over, to be worded at the end.
        _just_named: the target that the sentence before has named, and that is now "that level".
    """

    rule: LineClause
    names: Mapping[Symbol, str]
    effect: Effect
    language: Language
    gives: Quantity | None = None
    has_short_names: bool = False
    standard: Standard = IN_NUMBERS
    has_other_lines: bool = False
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
        # They were collected from the outside in, and are told from the inside out.
        corners = map(self._corner, reversed(self._corners))
        is_list = "\n" in text
        text = ("\n" if is_list else ". ").join([text, *map(upper_first, [*corners, *sentences])])
        has_sentences = self._corners or sentences or self._has_sentences
        text = self._with_letters(text)
        return f"{text}." if has_sentences and not is_list else text

    def _with_letters(self, text: str) -> str:
        """Return *text* followed by "Here a is …; b is …"."""
        meanings: list[str] = []
        # Wording one meaning may give out further letters.
        while len(meanings) < len(self._letters):
            part, letter = list(self._letters.items())[len(meanings)]
            meanings.append(self._meaning(part, letter))
        # A figure that was explained early may since have appeared in a formula. It then needs a remark such as
        # "counting 100 % as 100", so the figures are worded once more.
        for index, (part, letter) in enumerate(self._letters.items()):
            if isinstance(part, Symbol):
                meanings[index] = self._meaning(part, letter)
        if not meanings:
            return text
        # A meaning that lists cases has semicolons of its own, so full stops then part the meanings.
        has_cases = any("; " in meaning for meaning in meanings)
        separator = ". " if has_cases else "; "
        return followed_by(text, self._say("where", "", separator.join(meanings)))

    def operand(self, node: Node, beside: Quantity = ANY) -> str:
        """Return a figure by its name, a formula, or a number in the unit of the figure that it stands *beside*."""
        if isinstance(node, Constant):
            return format_figure(node.value, quantity_of(node, beside), self.language, exactly=True)
        if isinstance(node, Symbol) and node == self.rule.subject:
            return self._say("the_day" if node.quantity.unit is Unit.DATE else "result")
        if isinstance(node, Symbol):
            return self._letter(node) if node in self._repeated else self.names[node]
        return self._arithmetic_text(node)

    def _say(self, key: str, *values: object) -> str:
        return say(f"clauses.{key}", self.language, *values)

    def _clause(self, clause: Clause, gives: Quantity | None, *, is_inner: bool = False) -> str:
        """Return the words of any clause; one that *is_inner* stands inside a case or the meaning of a letter."""
        match clause:
            case Amount(formula):
                return self._amount(formula, gives)
            case Each():
                return self._each(clause, gives)
            case Cases():
                return self._cases(clause, gives, is_inner=is_inner)
            case CornerCase():
                self._corners.append(clause)  # `completed` words it last
                return self._clause(clause.clause, gives, is_inner=is_inner)
        assert isinstance(clause, Limit)  # only an outline has the other clauses
        return self._limit(clause, gives, is_inner=is_inner)

    def _limit(self, limit: Limit, gives: Quantity | None, *, is_inner: bool) -> str:
        """Return a clause with its floor and cap: "…, never below 0 points", or "…; in every case at most 5 points".

        *gives* is the quantity that the clause computes, or None for points. The suffix picks the phrase that leaves
        no doubt about what is limited.
        """
        inner = limit.clause
        text = self._clause(inner, gives, is_inner=is_inner)
        # After a list of cases or another limit, it stands apart, to show that it holds for all of that.
        is_apart = isinstance(inner, Cases | Limit)
        has_only_cap = limit.least is None
        if has_only_cap and adds_to_base(inner):
            # As in "6 points. Each full 10 above 100 earns 1 point more, up to 10 points in all".
            suffix = "_in_all"
        elif has_only_cap and isinstance(inner, Each) and inner.threshold is not None:
            # As in "each 1 case above 3 adds 1 point, up to 5 points".
            suffix = "_of_steps"
        elif is_apart and gives is None and self.effect in (Effect.BONUS, Effect.PENALTY):
            # Apart from its amount, a limit could be taken for that of the whole criterion.
            suffix = f"_{self.effect}"
        else:
            suffix = ""  # "at most 5 points", "never below 0 points"
        limits = ", ".join(
            self._say(key + suffix, self._rate_or_limit(end, gives))
            for key, end in (("floor", limit.least), ("most", limit.most))
            if end is not None
        )
        if is_apart:
            return self._say("in_every_case", text, limits)
        return f"{text}, {limits}"

    def _corner(self, corner: CornerCase) -> str:
        """Return a corner case, such as "a target of 0 counts as met" or "there are no points if …"."""
        earns_points = corner.instead != NOTHING
        applies_only_to_a_miss = corner.miss != ALWAYS
        if earns_points:  # "the target counts as met if …"
            outcome = "met"
        elif applies_only_to_a_miss:  # "a miss earns nothing if …"
            outcome = "missed"
        else:  # whatever the result, "there is no bonus if …" or "there are no points if …"
            outcome = "no_bonus" if self.effect is Effect.BONUS else "nothing"
        # The commonest corner, a registered target of 0, has its own sentence. Any other states its condition.
        figure = next(simple_parts(corner.condition)).figure
        is_target = self.rule.registered_setting(figure) == TARGET
        if is_target and corner.condition == compared(figure, Side.EQUAL, ZERO):
            return self._say(f"zero_target_{outcome}")
        return self._say(f"corner_{outcome}", self._condition(corner.condition, subject=None))

    def _sentences(self, first: str, second: str) -> str:
        """Join two sentences, and note that the whole text now needs a full stop."""
        self._has_sentences = True
        return f"{first}. {upper_first(second)}"

    def _in_standard_points(self, node: Node) -> str:
        """Return a number as "the standard points" or "5 % of the standard points"; "" where it stays a number."""
        if not isinstance(node, Constant):
            return ""
        return self.standard.name(node.value, self.effect, self.language)

    def _rate_or_limit(self, node: Node, gives: Quantity | None) -> str:
        """Return the size of a limit or of a rate, such as the "5 points" of "at most 5 points"."""
        if gives is not None:  # the rule computes no points, but a figure: "100 %"
            return self.operand(node, beside=gives)
        if isinstance(node, Constant):  # "5 % of the standard points", or else "5 points"
            return self._in_standard_points(node) or self.operand(node, beside=POINTS)
        name = self.operand(node)
        if self.rule.is_of_core_rule and self.rule.registered_setting(node):
            return name  # "the registered points" says already that it is points
        return self._say("points_of", name)  # "as many points as “Initiatives”"

    def _value(self, node: Node, gives: Quantity) -> str:
        """Return what a rule computes where that is no points; a level goes by its name."""
        if isinstance(node, Constant):
            return self.operand(node, gives)
        if has_named_values(gives):
            return self._say("formula_value", self._level(node, gives))
        return self._say("formula_value", self._arithmetic_text(node))

    def _level(self, node: Node, levels: Quantity) -> str:
        """Return a node whose value is one of the named *levels*: as a name, a figure, a letter or arithmetic."""
        if isinstance(node, Constant):
            return self.operand(node, levels)
        # A figure with the same levels needs no explanation.
        if (
            isinstance(node, Symbol)
            and has_named_values(node.quantity)
            and node.quantity.names == levels.names
        ):
            return self.operand(node)
        if isinstance(node, Apply) and node.op in (*BRANCHING, Op.MINIMUM, Op.MAXIMUM):
            self._levels[node] = levels  # so that the letter's meaning names levels too
            return self._letter(node)
        # It is computed as a number, so the reader is told which number each level is.
        return self._numbered(self._arithmetic_text(node), levels)

    def _amount(self, node: Node, gives: Quantity | None) -> str:
        """Return an amount with its effect, such as "10 points", "minus 2 points" or "bonus = 2 × result"."""
        if gives is not None:  # the rule computes a figure, such as a level, and no points
            return self._value(node, gives)
        if isinstance(node, Constant):
            if by_name := self._in_standard_points(node):  # "plus 5 % of the standard points"
                return self._say(self.effect, by_name)
            return amount_text(node.value, self.effect, self.language)
        if node == self.rule.subject and quantity_of(node).unit is Unit.POINTS:
            return self._say(f"given_{self.effect}")  # "the points that were given"
        if isinstance(node, Apply) and node.op is Op.ROUND:
            formula = self._operator_in_words(node)  # "result / 3, rounded to a whole number, …"
        else:
            formula = self._arithmetic_text(self._with_standard_points_named(node))
        return self._say(f"formula_{self.effect}", formula)  # "points = …", "bonus = …"

    def _with_standard_points_named(self, node: Node) -> Node:
        """Return a scoring line's `30 × …` as `standard points × …`, where the 30 is to be called by that name."""
        if self.effect is Effect.AWARD and isinstance(node, Apply) and node.op is Op.MULTIPLY:
            points, factor = node.args
            if self._in_standard_points(points):
                return Apply(Op.MULTIPLY, (STANDARD_POINTS, factor))
        return node

    def _each(self, each: Each, gives: Quantity | None) -> str:
        """Return steps after any base that they add to or are taken from: "20 points, 2 points less for each case"."""
        quantity = quantity_of(each.figure)
        if each.threshold is None:  # counted from zero
            text = self._steps("each", each, gives)
        else:  # "each 1 percentage point above 90 % adds 2 points"
            key = "each_below" if each.is_downwards else "each_above"
            if quantity.unit is Unit.DATE:
                key += "_day"  # "after" or "before"
            elif each.is_relative and self.rule.registered_setting(each.threshold):
                key += "_target"  # "each 1 % of the target by which the result exceeds it …"
            elif each.is_relative:
                key += "_relative"  # the same for a threshold that no unit registers
            text = self._steps(key, each, gives, self.operand(each.threshold, quantity))
        if each.base_points == ZERO and not each.is_subtracted:
            return text  # there is no base to name
        if each.threshold is None:
            return f"{self._amount(each.base_points, gives)}, {text}"
        # "6 points. Each full 10 above 100 earns 0.5 points more"
        return self._sentences(self._amount(each.base_points, gives), text)

    def _steps(self, key: str, each: Each, gives: Quantity | None, start: str = "") -> str:
        """Return the sentence *key* on what one step gives, such as "plus 2 points for each case".

        Its gaps are the gain ("plus 2 points"), the step ("case"), and any *start*: a threshold, or the base points.
        """
        if each.rate_is_per_cent_of_base:  # "10 % of those points"
            rate = self._say("of_base", self.operand(each.rate, PERCENT))
        else:
            rate = self._rate_or_limit(each.rate, gives)
        gain = self._say(self._verb_key(each), rate)
        if self._counts_undeclared_cases(each):
            return self._say(key, gain, self._counted_noun(each.figure), start)
        step = self._step_size(each)
        if not has_part_steps(each):
            return self._say(key, gain, step, start)
        # The figure can lie between two steps, so the words say whether a part of a step counts.
        if each.whole_steps_only:  # "… for each full 5 days"
            return self._say(key, gain, self._say("whole_step", step), start)
        # "…, a part of a step counting in proportion"
        return self._say("part_steps", self._say(key, gain, step, start))

    def _verb_key(self, each: Each) -> str:
        """Return the key of the words around the points of one step, such as "2 points less".

        Most keys depend on the effect: a scoring line "earns", a bonus "adds" and a penalty "deducts".
        The verbs are kept apart because caps and tie-breakers count only bonuses and penalties.
        """
        # "2 points less for each case", "each 1 case above 3 takes 2 points off"
        if each.is_subtracted:
            return "less" if each.threshold is None else "step_less"
        if each.base_points != ZERO:  # "6 points. Each full 10 above 100 earns 2 points more"
            return f"more_{self.effect}"
        if each.threshold is not None:  # "each full 10 above 100 adds 2 points"
            return f"step_{self.effect}"
        # "2 points for each case", "plus 2 points for each case"
        return "earns" if self.effect is Effect.AWARD else str(self.effect)

    def _counts_undeclared_cases(self, each: Each) -> bool:
        """Say whether the rule gives so much for each of its `count`, for which the covenant declares no measure.

        Such a figure has no unit, but its words are to be "for each case", not "for each unit of measure".
        """
        line = self.rule.line
        counts_one_by_one = each.step == ONE and each.threshold is None
        if line is None or not counts_one_by_one or each.whole_steps_only:
            return False
        count = line.sources.get("count")
        # An undeclared figure is a plain number, whose upper limit is only a placeholder.
        return (
            count is not None
            and count.quantity.unit is Unit.NUMBER
            and has_placeholder_limit(count.quantity)
        )

    def _step_size(self, each: Each) -> str:
        """Return the size of one step, to follow "each": "case", "2 levels", "5 percentage points"."""
        quantity = quantity_of(each.figure)
        if not isinstance(each.step, Constant):
            return self._variable_step_size(each, quantity)
        if each.is_relative:  # "each 1 % of the target"
            return self.operand(each.step, PERCENT)
        if quantity.unit is Unit.LEVEL:
            key = key_for_count("sentences.levels", each.step.value)
            return say(key, self.language, format_number(each.step.value, self.language))
        if each.step == ONE and quantity.unit is Unit.COUNT:
            # "for each case", but "each 1 case above 3"
            noun = self._counted_noun(each.figure)
            return noun if each.threshold is None else f"1 {noun}"
        if each.step == ONE and each.threshold is None:
            if quantity.unit is Unit.DAY:
                return self._say("day")  # "for each day"
            if quantity.unit in UNPRINTED_UNITS and quantity.unit is not Unit.DATE:
                return self._say("unit")  # "for each unit of measure"
        return self.operand(each.step, quantity_of_step(quantity))

    def _variable_step_size(self, each: Each, quantity: Quantity) -> str:
        """Return a step that is no fixed number, such as "registered step in percentage points"."""
        size = self._say("step_of", self.operand(each.step))
        if self.rule.registered_setting(each.step):
            size = self._say("one_registered_step")
        if each.is_relative:
            return self._say("step_in_per_cent", size)
        return self._say("step_in_points", size) if quantity.unit is Unit.PERCENT else size

    def _counted_noun(self, figure: Node) -> str:
        """Return what one of a count is called: "month" for the title “Number of months late”, and else "case"."""
        title = self.names[figure] if isinstance(figure, Symbol) else ""
        first_word = title.strip("“").lower().removeprefix(self._say("number_of")).partition(" ")[0]
        for noun in self._say("counted_in").split():  # day, week, month, …
            if first_word in (noun, f"{noun}s"):
                return noun
        return self._say("case")

    def _cases(self, cases: Cases, gives: Quantity | None, *, is_inner: bool) -> str:
        """Return "CONDITION: POINTS; CONDITION: POINTS", and that the first applies if several can hold."""
        printed = list(cases.cases)
        if gives is None and self.effect is not Effect.AWARD:
            # A bonus, a penalty or a veto need not list the cases in which it gives nothing.
            printed = without_empty_cases(cases)
        # The subject goes unnamed only where every case is about it.
        figures = {part.figure for case in printed for part in simple_parts(case.condition)}
        subject = self.rule.subject if not is_inner and figures == {self.rule.subject} else None
        if subject is not None and (two_sentences := self._met_or_missed(printed, gives)):
            return two_sentences
        # Offices list levels with the most points first. Cases that overlap must keep their order.
        is_by_level = subject is not None and subject.quantity.unit is Unit.LEVEL
        if is_by_level and self.effect is not Effect.PENALTY and not cases.overlap:
            printed = best_first(printed)
        self._note_repeated(printed)
        texts = []
        for case in printed:
            condition = self._condition(case.condition, subject)
            texts.append(f"{condition}: {self._outcome(case, gives)}")
        text = "; ".join(texts)
        return self._say("first_applies", text) if cases.overlap else text

    def _met_or_missed(self, cases: Sequence[Case], gives: Quantity | None) -> str:
        """Return "at or above the target: 10 points. Below it: …", if *cases* are the two sides of a named target.

        For any other cases, and for a target that is a date, this is "".
        """
        met = cases[0].condition
        if (
            not isinstance(met, FigureComparison)
            or not isinstance(met.other, Symbol)
            or is_day(met.figure)
        ):
            return ""
        # The first case must be "at least" or "at most" the target, and the only other one its opposite.
        others = [case.condition for case in cases[1:]]
        if met.side not in (Side.AT_LEAST, Side.AT_MOST) or others != [negated(met)]:
            return ""
        first = self._say(
            f"met_{met.side}", self.operand(met.other), self._outcome(cases[0], gives)
        )
        self._just_named = met.other  # a formula in the second sentence calls it "that level"
        second = self._say(f"missed_{met.side}", self._outcome(cases[1], gives))
        self._just_named = None
        return self._sentences(first, second)

    def _outcome(self, case: Case, gives: Quantity | None) -> str:
        """Return what *case* gives, without repeating a threshold from which its steps begin."""
        if gives is None and self.effect is Effect.PENALTY and _is_empty_level(case):
            return self._say("no_points_penalty")  # "0 points" would read as earning nothing
        each = case.clause
        if (
            isinstance(each, Each)
            and each.threshold is not None
            and adds_to_base(each)
            and case.condition == compared(each.figure, Side.ABOVE, each.threshold)
        ):
            # After "more than 3:" comes "5 points, and each … above that level earns 1 point more".
            return self._steps("each_further", each, gives, self._amount(each.base_points, gives))
        return self._clause(case.clause, gives, is_inner=True)

    def _note_repeated(self, cases: Sequence[Case]) -> None:
        """Mark the figures in the conditions of *cases* for letters, if one of them is named too often.

        The subject and registered settings have short names, and need none.
        """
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
        """Return a condition such as "“Late reports” is 3 or more"; of the *subject*, just "3 or more"."""
        if condition == ALWAYS:
            return self._say("otherwise")
        if isinstance(condition, Joined) and lists_levels(condition):
            # The figure is named once: "“Grade” is good or fair"
            figure = next(simple_parts(condition)).figure
            names = self._say("or").join(
                self._condition(member, subject=figure) for member in condition.members
            )
            return names if figure == subject else self._say("is", self.operand(figure), names)
        if isinstance(condition, Joined):
            members = self._members(condition, subject)
            return self._say("and" if condition.is_all else "or").join(members)
        quantity = quantity_of(condition.figure)
        if isinstance(condition, InBand):
            predicate = band_words(condition.band, quantity, self.language)
        else:  # against another figure: "at least the target", or for dates "not before …"
            day = "_day" if quantity.unit is Unit.DATE else ""
            predicate = self._say(f"{condition.side}{day}", self.operand(condition.other))
        if condition.figure == subject:
            # The sentence has named this figure already.
            return predicate
        return figure_is(self.operand(condition.figure), predicate, quantity, self.language)

    def _members(self, joined: Joined, subject: Node | None) -> Iterator[str]:
        """Yield the members of an "and" or "or". A compound one gets brackets, or a letter if it has some inside."""
        for member in joined.members:
            text = self._condition(member, subject)
            if not isinstance(member, Joined) or lists_levels(member):
                yield text
            elif "(" in text:
                yield self._say("condition_holds", self._letter(member))
            else:
                yield f"({text})"

    def _arithmetic_text(self, node: Node) -> str:
        """Return arithmetic such as "30 × result / target", or "2 × (a − b)" with letters for its figures."""
        # Some figures have a short name, such as "target". The others all go by their titles, or all by letters.
        short_names = {symbol: self._short_name(symbol) for symbol in symbols(node)}
        others = [symbol for symbol, name in short_names.items() if not name]
        has_letters = any(symbol in self._letters for symbol in others)
        uses_titles = self.has_short_names or (_has_room_for_titles(node) and not has_letters)

        def part_text(part: Node) -> str:
            if isinstance(part, Symbol):
                return self._figure_in_formula(part, short_names[part], uses_titles=uses_titles)
            if isinstance(part, Constant):
                # Only the numbers of a core rule have units. In any other rule, 90 % is just 90.
                is_per_cent = self.rule.is_of_core_rule and part.quantity.unit is Unit.PERCENT
                return self.operand(part, PERCENT if is_per_cent else ANY)
            return self._letter(part)  # an operator without a sign, or what would nest

        return arithmetic(node, part_text, _is_plain_division)

    def _figure_in_formula(self, figure: Symbol, short_name: str, *, uses_titles: bool) -> str:
        """Return what stands for a figure in arithmetic: a *short_name* such as "target", its title, or a letter.

        The figure is also added to `_in_formulas`.
        """
        self._in_formulas.add(figure)
        if self._must_say_how_it_counts(figure):
            if figure == self.rule.subject and figure.quantity.unit is Unit.PERCENT:
                return self._say("percentage")  # "the percentage" says that 90 % counts as 90
            # Only a letter leaves room for it: "Here a is “Audited”, counting no as 0, yes as 1".
            return self._letter(figure)
        if short_name:
            return short_name
        return self.operand(figure) if uses_titles else self._letter(figure)  # "“Cases”", or "a"

    def _short_name(self, symbol: Symbol) -> str:
        """Return the word for a figure that needs no letter in a formula, such as "target"; else ""."""
        if symbol == STANDARD_POINTS:
            return self._say("standard_points")
        if symbol == self.rule.subject or self.rule.registered_setting(symbol):
            return self.operand(symbol).removeprefix("the ")
        return self._say("that_level") if symbol == self._just_named else ""

    def _must_say_how_it_counts(self, symbol: Symbol) -> bool:
        """Say whether a formula must explain which number a figure is: a level, a yes, or a per cent as 90 or 0.9."""
        if symbol.quantity.unit is Unit.PERCENT:
            return not self.rule.is_of_core_rule  # a core rule's formula has the per cent signs
        return symbol.quantity.unit in (Unit.LEVEL, Unit.YES_NO)

    def _letter(self, part: Node | Condition) -> str:
        """Return the letter of *part*, giving it the next if it has none; after the last come a1, b1 and so on."""
        if part not in self._letters:
            repeat, index = divmod(len(self._letters), len(LETTERS))
            self._letters[part] = f"{LETTERS[index]}{repeat or ''}"
        return self._letters[part]

    def _meaning(self, part: Node | Condition, letter: str) -> str:
        """Return what a *letter* stands for: "a is …", "a = …" for arithmetic, or "a is found so: CASES"."""
        if isinstance(part, Condition):
            return self._say("letter", letter, self._condition(part, subject=None))
        if isinstance(part, Symbol):
            return self._say("letter", letter, self._with_remark(part))
        assert isinstance(part, Apply)
        if is_arithmetic(part, _is_plain_division):
            return f"{letter} = {self._arithmetic_text(part)}"
        if part.op in BRANCHING:
            cases = self._clause(branches(part), self._levels.get(part, ANY), is_inner=True)
            return self._say("letter_by_cases", letter, cases)
        return self._say("letter", letter, self._operator_in_words(part))

    def _operator_in_words(self, node: Apply) -> str:
        """Return an operator that has no sign in words, such as "the least of a and 5"."""
        if signed := under_absolute_value(node):
            return self._say("absolute", self.operand(signed))
        if node in self._levels:  # "the lowest level of …"
            levels = [self._level(arg, self._levels[node]) for arg in node.args]
            return self._say(f"level_{node.op}", listed(levels, self.language))
        text = operation_text(node, list(self._operands(node)), self.language)
        if node.op not in (Op.ROOT, Op.LOGARITHM):
            return text
        # Formulas define both as 0 for a number that is not positive. That is said only where the argument can be
        # small enough to raise the question.
        low = range_of(node.args[0]).low
        lowest_usual = 1 if node.op is Op.LOGARITHM else 0
        if low is None or low < lowest_usual:  # "…; 0 for a number that is not positive"
            return self._say("zero_unless_positive", text)
        return text

    def _operands(self, node: Apply) -> Iterator[str]:
        """Yield the arguments of an operator in words. A number has no unit, unless it is a date beside a date."""
        figures = [arg for arg in node.args if not isinstance(arg, Constant)]
        figure_quantity = quantity_of(figures[0]) if figures else ANY
        for arg in node.args:
            if isinstance(arg, Constant):
                # Beside a date, a number may be another date, or a number of days.
                quantity = quantity_of(arg, beside=figure_quantity)
                yield self.operand(arg, quantity if quantity.unit is Unit.DATE else ANY)
            elif node.op is Op.RATIO and isinstance(arg, Apply):
                yield self._letter(arg)  # its words "a / b" have no brackets
            else:
                yield self._arithmetic_text(arg)

    def _with_remark(self, symbol: Symbol) -> str:
        """Return the name of a figure, with a remark such as "counting 100 % as 100" if a formula needs it."""
        name = self.names[symbol]
        quantity = symbol.quantity
        if symbol not in self._in_formulas or not self._must_say_how_it_counts(symbol):
            return name
        if quantity.unit is Unit.PERCENT:
            return self._say("in_per_cent", name)
        return self._numbered(name, quantity)

    def _numbered(self, name: str, quantity: Quantity) -> str:
        """Return "NAME, counting no as 0, yes as 1", or the same for named levels."""
        numbers = (
            self._say("counts_as", quantity.format(Fraction(number), self.language), number)
            # A yes/no has no names of levels, and two values.
            for number in range(len(quantity.names) or 2)
        )
        return self._say("numbered", name, ", ".join(numbers))


def amount_text(points: Fraction, effect: Effect, language: Language) -> str:
    """Return a fixed number of points with its effect: "2 points", "plus 2 points", "minus 2 points" or "vetoed"."""
    if effect is Effect.VETO:
        return say("clauses.vetoed" if points > 0 else "clauses.not_vetoed", language)
    if points <= 0:  # no "plus" or "minus" before 0 or a negative number
        effect = Effect.AWARD
    size = format_figure(points, POINTS, language, exactly=True)
    return say(f"clauses.{effect}", language, size)


def band_words(band: Band, quantity: Quantity, language: Language) -> str:
    """Return the words for a band after "… is", such as "90 % or more", or "exactly 3" for a single number."""
    text = format_band(band, quantity, language)
    # The band is a single number if it prints as one of its limits, or as 0, as "less than 1" may for a count.
    single_values = (
        format_figure(end, quantity, language, exactly=True) for end in (*band.limits, Fraction(0))
    )
    if has_named_values(quantity) or text not in single_values:
        return text
    return say("clauses.exactly", language, text)


def figure_is(figure: str, predicate: str, quantity: Quantity, language: Language) -> str:
    """Return "FIGURE is PREDICATE"; Vietnamese has one form for a named value and another for a number."""
    key = "clauses.is" if has_named_values(quantity) else "clauses.in_band"
    return say(key, language, figure, predicate)


def without_empty_cases(cases: Cases) -> list[Case]:
    """Return the cases of a bonus, penalty or veto that need words: where nothing is said, nothing is given.

    A case that gives nothing must stay if its figures would otherwise seem to fall under a later case.
    """
    all_cases = list(cases.cases)
    # One level without points is the ordinary case. A second is an excuse, which the units must agree to.
    if sum(map(_is_empty_level, all_cases)) > 1:
        return all_cases
    last = all_cases[-1]
    otherwise_gives = last.condition == ALWAYS and last.clause != NOTHING
    if not cases.overlap and not otherwise_gives:
        return [case for case in all_cases if case.clause != NOTHING] or all_cases
    # Empty cases must stay to shield their figures from later ones; only a last one shields nothing.
    return all_cases[:-1] if last.clause == NOTHING else all_cases


def _is_empty_level(case: Case) -> bool:
    condition = case.condition
    is_level = isinstance(condition, InBand) and quantity_of(condition.figure).unit is Unit.LEVEL
    return is_level and case.clause == NOTHING


def best_first(cases: list[Case]) -> list[Case]:
    """Return levels as offices list them, with the most points first; unchanged unless each has fixed points."""
    points = {}
    for case in cases:
        match case.clause:
            case Amount(Constant(value)) if case.condition != ALWAYS:
                points[case] = value
            case _:
                return cases
    return sorted(cases, key=points.__getitem__, reverse=True)


def _is_plain_division(ratio: Apply) -> bool:
    """Say whether a ratio is a plain division, because its divisor is never 0 where it counts."""
    return ratio.data == GUARDED


def _has_room_for_titles(formula: Node) -> bool:
    """Say whether arithmetic stays readable with the titles of its figures: it has few, and no brackets."""
    # Print it with "#" for each part that is no number: `30 * a / b` gives " × # / #".
    outline = arithmetic(
        formula, lambda part: "" if isinstance(part, Constant) else "#", _is_plain_division
    )
    return "(" not in outline and outline.count("#") <= MOST_TITLES


def quantity_of_step(figure: Quantity) -> Quantity:
    """Return the quantity of a step of a *figure*: rates differ by percentage points, and dates by days."""
    if figure.unit is Unit.PERCENT:
        return Quantity(Unit.PERCENTAGE_POINT)
    if figure.unit is Unit.DATE:
        return DAYS
    return ANY if figure.unit in UNITS_IN_WORDS else figure


def has_part_steps(each: Each) -> bool:
    """Say whether a figure can lie between two steps; it cannot if steps of 1 count whole numbers from a whole one."""
    if each.is_relative or each.step != ONE or figure_quantity(each.figure).grain != 1:
        return True
    # A whole figure is counted in steps of 1, so only a threshold that is not whole can leave part of a step.
    if isinstance(each.threshold, Constant):
        return each.threshold.value.denominator != 1
    if isinstance(each.threshold, Apply):
        return decimals_of(each.threshold) != 0
    return each.threshold is not None and quantity_of(each.threshold).grain != 1
