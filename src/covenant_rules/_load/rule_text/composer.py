"""Statements become the lines of a criterion, but only if all of them fit its standard points.

Bonuses and penalties together are the *adjustments*. A clause `opens` its sentence if it is the first there. To *prove*
awards is to split them into components whose best levels sum to the standard points. `NotUnderstoodError` refuses the
whole rule, and its key "clause" quotes the words that could not be used.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules._engine.model.terms import NotApplicable
from covenant_rules._load.rule_text import vocabulary as words
from covenant_rules._load.rule_text.adjustments import adjustment_lines, rate_line
from covenant_rules._load.rule_text.awards import component_lines
from covenant_rules._load.rule_text.components import (
    Component,
    highest_clause_points,
    likely_components,
    prove_components,
)
from covenant_rules._load.rule_text.share_lines import share_line
from covenant_rules._load.rule_text.statements import (
    Cap,
    Clause,
    Definition,
    Exemption,
    Judgement,
    NotUnderstoodError,
    Rate,
    Requirement,
    Statement,
    Unread,
)
from covenant_rules._load.rule_text.steps import compares_with_target, rising_lines, target_lines
from covenant_rules._load.rule_text.vocabulary import search_pattern
from covenant_rules._load.rule_text.writer import Writer, WrittenLine

ZERO = Fraction(0)


def compose_lines(
    writer: Writer,
    statements: Sequence[Statement],
    printed: Sequence[Clause] = (),
    *,
    by_hand: bool = False,
) -> None:
    """Write the lines that *statements* say.

    Args:
        writer: the criterion.
        statements: what its words say.
        printed: the bonuses and penalties that a table prints in cells of their own.
        by_hand: whether a person chooses among the levels, and enters what they do not give.

    Raises:
        NotUnderstoodError: a statement was not read, or they do not fit together.
    """
    for statement in statements:
        if isinstance(statement, Unread):
            raise NotUnderstoodError(statement.origin, "clause", statement.text)
        if isinstance(statement, Requirement):
            writer.note(statement.origin, "requirement", statement.text)
        if isinstance(statement, Exemption):
            _exempt(writer, statement)
    _Composer(writer, statements, printed, by_hand).write()
    writer.settle_questions()


def _exempt(writer: Writer, exemption: Exemption) -> None:
    """Set what an exempt unit gets. If the words do not say it, or there are no standard points, leave a note."""
    if exemption.treatment is None or not writer.points:
        writer.note(exemption.origin, "exempt")
        return
    writer.not_applicable = exemption.treatment
    if exemption.treatment is NotApplicable.RESCALE_SHEET:
        writer.note(exemption.origin, "rescaled")


def only_states_standard_points(clause: Clause, points: Fraction) -> bool:
    """Say whether a title only ends with the points of its criterion, as “Dự họp (5 điểm)” (meetings) does."""
    is_plain = clause.is_verbless and not clause.sign and not (clause.rate and clause.rate.unit)
    return clause.origin.is_title and is_plain and clause.points == points


@define
class _Composer:
    """Writes one criterion. *printed* are adjustments from cells of their own; *by_hand*, a person picks the level."""

    writer: Writer
    statements: Sequence[Statement]
    printed: Sequence[Clause]
    by_hand: bool
    clauses: list[Clause] = field(factory=list)

    def write(self) -> None:
        """Give the writer the criterion's lines and limits, or refuse words that do not fit its standard points.

        Clauses without a sign are awards: “Có kế hoạch: 2 điểm” (has a plan: 2 points). Together they must make up
        the standard points. Bonuses and penalties come on top of those.
        """
        writer = self.writer
        # The parser saw each clause alone. First correct what only the whole rule shows.
        clauses = [self._without_false_rate(clause) for clause in _clauses_among(self.statements)]
        self.clauses = self._with_zeros_as_losses(self._take_exemptions(clauses))
        awards = [clause for clause in self.clauses if clause.sign is None]
        bonuses = [clause for clause in self.clauses if clause.sign == "bonus"]
        penalties = [clause for clause in self.clauses if clause.sign == "penalty"]
        # Without standard points, an amount must say whether it is added or taken.
        if awards and not writer.points:
            raise NotUnderstoodError(awards[0].origin, "clause", awards[0].text)
        # A title such as “Dự họp (5 điểm)” (meetings) repeats the standard points, and must not count towards them.
        titles = [clause for clause in awards if only_states_standard_points(clause, writer.points)]
        awards = [clause for clause in awards if clause not in titles]
        # In “Có kế hoạch cộng 2 điểm; có báo cáo cộng 3 điểm” (add 2 for a plan, 3 for a report) under a standard
        # of 5, what is added is the standard points themselves.
        if bonuses and writer.points and not self._are_on_top(bonuses, awards, penalties):
            awards = self._in_text_order(awards + bonuses)
            bonuses = []
        # Split the awards into fixed components, and amounts for each case, that add up to the standard points.
        components, rates = self._prove(awards, titles)
        # Without a cap on all bonuses, the words do not say how far the standard points may be passed.
        bonus_caps = [cap for cap in _caps_among(self.statements) if cap.sign == "bonus"]
        if writer.points and not any(map(self._limits_whole_criterion, bonus_caps)):
            self._check_bonuses_on_top([clause for clause in bonuses if not clause.shared_cap])
        adjustments = self._in_text_order(bonuses + penalties)
        self._write_lines(components, rates, adjustments)
        self._write_caps()
        if penalties and writer.points and not self.printed:
            writer.limits["floor"] = ZERO  # words alone never turn 0..N into a loss

    def _in_text_order(self, clauses: Sequence[Clause]) -> list[Clause]:
        return [clause for clause in self.clauses if clause in clauses]

    def _check_bonuses_on_top(self, bonuses: Sequence[Clause]) -> None:
        """Note each bonus that passes the standard points, and refuse one that could grow without end."""
        for clause in bonuses:
            if clause.rate and not clause.at_most:
                raise NotUnderstoodError(clause.origin, "bonus_in_words", self.writer.points)
            self.writer.note(clause.origin, "on_top", self.writer.points)

    def _without_false_rate(self, clause: Clause) -> Clause:
        """Return an award without its “for each” (`rate`), where “mỗi” (each) or “01” only belongs to the condition.

        The parser suspects an amount for each case wherever it sees those words, which would pay the points many times.
        """
        rate = clause.rate
        # A sign, a unit after the amount or a cap shows that the rate is meant.
        if rate is None or clause.sign or rate.unit or clause.at_most:
            return clause
        # “Có 01 kế hoạch: 5 điểm” (has 1 plan). Nor can no points, or all, be earned several times.
        if rate.is_implied or not clause.points or clause.points >= self.writer.points:
            return evolve(clause, rate=None)
        # “Mỗi tổ có ít nhất 2 công trình: 3 điểm” (each team has at least 2 projects) is a minimum.
        if clause.threshold and not rate.is_step and clause.threshold.band.high is None:
            return evolve(clause, rate=None)
        return clause

    def _take_exemptions(self, clauses: list[Clause]) -> list[Clause]:
        """Return the clauses without those that are exemptions, and tell the writer of these.

        “Không phát sinh hồ sơ: điểm tối đa” (no files arose: full points) is one. As the first clause it is rather
        what earns the points, unless it says that the unit is not concerned.
        """
        kept = []
        # An exemption gives full points, and its condition says that the work did not arise.
        for clause in clauses:
            is_full = clause.points == self.writer.points and not (clause.sign or clause.share)
            is_goal = clause is clauses[0] and not search_pattern(
                words.NOT_CONCERNED, clause.condition
            )
            if is_full and not is_goal and search_pattern(words.NOT_ARISING, clause.condition):
                self.writer.not_applicable = NotApplicable.FULL
            else:
                kept.append(clause)
        return kept

    def _with_zeros_as_losses(self, clauses: list[Clause]) -> list[Clause]:
        """Among penalties alone, read “không gửi: 0 điểm” (not sent: 0 points) as a penalty of all points.

        In such a rule a unit starts with the standard points, so it can only come to 0 by losing them all.
        """
        points = self.writer.points
        others = [clause for clause in clauses if clause.sign != "penalty"]
        has_penalty = len(others) < len(clauses)
        are_zeros = all(
            not (clause.sign or clause.points) and clause.condition for clause in others
        )
        if not (points and has_penalty and are_zeros):
            return clauses
        return [
            evolve(clause, sign="penalty", points=points, threshold=None, is_for_all=False)
            if clause in others
            else clause
            for clause in clauses
        ]

    def _are_on_top(
        self, bonuses: Sequence[Clause], awards: Sequence[Clause], penalties: Sequence[Clause]
    ) -> bool:
        """Say whether the amounts that the words add are real bonuses, on top of the standard points.

        Offices also write “cộng” (add) for the amounts that make up the standard points themselves. So they are real
        bonuses only where something shows that the standard points are reached without them.
        """
        points = self.writer.points
        # “Chấp hành tốt (+5đ)” (good compliance, +5) under a standard of 5 is that standard.
        has_only_plus_signs = not awards and all(clause.is_verbless for clause in bonuses)
        if has_only_plus_signs and prove_components(bonuses, points) is not None:
            return False
        # Beside “Mỗi mô hình được 2 điểm” (2 for each model), added amounts are further ways to earn the standard.
        if any(clause.rate for clause in awards):
            return False
        if awards:  # they are on top if the other amounts make up the standard alone
            return prove_components(awards, points) is not None
        # “Cứ vượt 1% cộng 0,5 điểm, tối đa 2 điểm” (0.5 for each 1 % above, at most 2) cannot make up a standard of 5.
        if all(_is_small_surplus(clause, points) for clause in bonuses):
            return True
        # No clause gives the standard points. A cap of the bonuses' own, or other adjustments, set them apart.
        has_own_cap = self._cap("bonus") not in (None, points)
        return bool(has_own_cap or penalties or self.printed)

    def _cap(self, sign: str) -> Fraction | None:
        """Return the first cap on all bonuses, or on all penalties."""
        return next((cap.points for cap in _caps_among(self.statements) if cap.sign == sign), None)

    def _prove(
        self, awards: Sequence[Clause], titles: Sequence[Clause]
    ) -> tuple[list[Component], list[Clause]]:
        """Show how the *awards* make up the standard points, or refuse the rule.

        Return the components with fixed amounts, and the clauses that give points for each case.
        *titles* are clauses that only repeat the standard points.
        """
        points = self.writer.points
        rates = [clause for clause in awards if clause.rate and not clause.rate.is_implied]
        fixed = [clause for clause in awards if clause not in rates]
        # “Có 01 mô hình cộng 2 điểm” (1 model adds 2 points) reaches a higher standard only if it means each.
        is_one_case = len(awards) == 1 and search_pattern(words.ONE, awards[0].condition)
        if is_one_case and not rates and 0 < awards[0].points < points:
            self.writer.note(awards[0].origin, "one_is_each")
            return [], [evolve(awards[0], rate=Rate())]
        # In “Có sổ: 2 điểm; ghi sổ sau mỗi tiết: 3 điểm” (a register: 2; filled in after each lesson: 3),
        # `each` is no rate if the components add up without it.
        is_in_passing = all(
            clause.is_verbless and clause.rate == Rate() and not clause.at_most for clause in rates
        )
        if rates and fixed and is_in_passing and sum(clause.points for clause in awards) == points:
            return [[clause] for clause in awards], []
        if rates:  # “Có kế hoạch: 2 điểm; mỗi mô hình được 1 điểm” (a plan: 2; each model: 1)
            return self._prove_with_rates(fixed, rates), rates
        if not fixed:  # the words have no award, as in a rule of penalties alone
            return [], []
        return self._prove_fixed(fixed, titles), []

    def _prove_fixed(self, fixed: Sequence[Clause], titles: Sequence[Clause]) -> list[Component]:
        """Split *fixed* amounts into components that add up to the standard points, or refuse the rule.

        Offices often name only the lesser levels, and let the criterion's title stand for the best one. *titles* are
        the clauses of a title that states its points, such as “Dự họp (5 điểm)” (meetings).
        """
        points = self.writer.points
        components = prove_components(fixed, points) or prove_components([*titles, *fixed], points)
        if components is not None:
            return components
        # “Nộp chậm: 3 điểm; không nộp: 0 điểm” (late: 3; not sent: 0) under a standard of 5.
        if _falls_from_title(fixed, points):
            self.writer.note(fixed[0].origin, "title_is_best", points)
            best_level = evolve(
                fixed[0], condition=self.writer.title, points=points, threshold=None
            )
            return [[best_level, *fixed]]
        # Nothing fits. The message says what the amounts most likely add up to.
        reached = sum(map(highest_clause_points, likely_components(fixed)), ZERO)
        raise NotUnderstoodError(fixed[0].origin, "sum_in_words", points, reached)

    def _prove_with_rates(
        self, fixed: Sequence[Clause], rates: Sequence[Clause]
    ) -> list[Component]:
        """Return the components of the *fixed* amounts, which must leave room for the *rates* to fill."""
        points = self.writer.points
        # “Không tham gia: 0 điểm” (no participation: 0) beside points for each case only says what no case gives.
        fixed = fixed if any(clause.points for clause in fixed) else []
        # An amount for each case can give up to its cap, or without one, all the points.
        most_from_rates = sum((clause.at_most or points for clause in rates), ZERO)
        components = prove_components(fixed, points - most_from_rates) if fixed else None
        if components is not None:
            return components
        # The sum is not exact, so the rates get whatever the likely components leave.
        components = likely_components(fixed) if fixed else []
        reached = sum(map(highest_clause_points, components), ZERO)
        # The fixed amounts leave no room, or the rates cannot fill it.
        if reached >= points or reached + most_from_rates < points:
            raise NotUnderstoodError(
                rates[0].origin, "sum_in_words", points, reached + most_from_rates
            )
        # Tell a person that the points for each case are taken to stop at what the fixed amounts leave.
        if fixed and not any(clause.rate and clause.rate.is_step for clause in rates):
            self.writer.note(rates[0].origin, "remainder", points - reached)
        return components

    def _write_lines(
        self, components: list[Component], rates: Sequence[Clause], adjustments: Sequence[Clause]
    ) -> None:
        """Give the writer the lines that earn the standard points, and then the bonuses and penalties."""
        writer = self.writer
        adjustments = [self._within_component(clause, components) for clause in adjustments]
        # Bonuses and penalties are written first: the penalties decide whether a component starts from full points.
        effects = self._adjustment_lines(components, rates, adjustments)
        # “Đạt 80%: 3 điểm; cứ tăng 5% được 1 điểm” (3 points at 80 %, and 1 for every further 5 %).
        if len(rates) == 1 and len(components) == 1 and rates[0].rate and rates[0].rate.is_step:
            awards = rising_lines(writer, components[0], rates[0])
        else:
            # Each component has lines of its own, and the points for each case fill what the components leave.
            awards = [
                line
                for component in components
                for line in self._component_lines(component, components, effects)
            ]
            room = writer.points - sum(map(highest_clause_points, components))
            awards += self._rate_lines(rates, room)
        if writer.points and not awards:  # the words never say how the standard points are earned
            awards = [self._base_line(effects)]
        writer.lines = [*awards, *effects]

    def _adjustment_lines(
        self, components: list[Component], rates: Sequence[Clause], adjustments: Sequence[Clause]
    ) -> list[WrittenLine]:
        """Return the lines of the bonuses and penalties; those that count steps from a target come first."""
        steps = [clause for clause in adjustments if compares_with_target(clause)]
        step_lines = None
        # “Đạt 90%: 5 điểm; cứ giảm 1% trừ 0,5 điểm” (5 points at 90 %, less 0.5 for each 1 % below).
        # With several awards, it is not known which of them names the target.
        has_at_most_one_award = (
            not rates and len(components) <= 1 and all(len(levels) == 1 for levels in components)
        )
        if steps and has_at_most_one_award:
            step_lines = target_lines(self.writer, components[0][0] if components else None, steps)
        # If a target was found, the steps are done. Otherwise they are written like any other bonus or penalty.
        if step_lines:
            adjustments = [clause for clause in adjustments if clause not in steps]
            self._check_missed_target(components, steps, [*adjustments, *self.printed])
        return [*(step_lines or ()), *adjustment_lines(self.writer, [*adjustments, *self.printed])]

    def _check_missed_target(
        self, components: Sequence[Component], steps: Sequence[Clause], others: Sequence[Clause]
    ) -> None:
        """Where the steps only add points, note what a missed target is taken to give, or refuse if that is unclear."""
        # A penalty among the steps already says what a miss costs.
        if not self.writer.points or any(step.sign == "penalty" for step in steps):
            return
        if any(clause.sign == "penalty" for clause in others):
            # The penalty may be for missing the target, or for something else.
            raise NotUnderstoodError(steps[-1].origin, "clause", steps[-1].text)
        # After “Đạt 90%: 5 điểm” (5 points at 90 %), a miss is taken to give 0. If the words name only the bonus, a
        # person enters the standard points.
        if components:
            self.writer.note(steps[0].origin, "missed_target")
        else:
            self.writer.note(steps[0].origin, "entered_standard", self.writer.points)

    def _owner_of(self, penalty: Clause, components: Sequence[Component]) -> Component | None:
        """Return the component in whose sentence or line a penalty stands; None if it is for the whole criterion."""
        if len(components) == 1:
            return components[0]
        if penalty not in self.clauses:  # it is printed in a cell of its own
            return None
        if penalty.opens:  # a sentence of its own
            return self._owner_in_line(penalty, components)
        # In “Có sổ: 2 điểm, mỗi lỗi trừ 1 điểm” (a register: 2, less 1 for each error), it is for the award before it.
        earlier = self.clauses[: self.clauses.index(penalty)]
        nearest_first = (
            owner for clause in reversed(earlier) for owner in components if clause in owner
        )
        return next(nearest_first, None)

    def _owner_in_line(self, penalty: Clause, components: Sequence[Component]) -> Component | None:
        """Return the component that owns a penalty because both stand in one line of text; None if that is unsure.

        Exactly one component must end in that line, and be worth at least what the penalty takes. A penalty after the
        last one may also be meant for the whole criterion. So the text must show the habit: some component before the
        last has a penalty in its line.
        """
        owners = [component for component in components if _share_a_line(component[-1], penalty)]
        penalties = [clause for clause in self.clauses if clause.sign == "penalty"]
        earlier_component_has_penalty = any(
            _share_a_line(earlier[-1], other) for earlier in components[:-1] for other in penalties
        )
        if len(owners) != 1 or not earlier_component_has_penalty:
            return None
        (owner,) = owners
        most_taken = penalty.at_most or penalty.points
        return owner if most_taken <= highest_clause_points(owner) else None

    def _within_component(self, clause: Clause, components: Sequence[Component]) -> Clause:
        """Let a penalty that belongs to one of several components take no more than that component gives."""
        if len(components) <= 1 or clause.sign != "penalty":
            return clause
        component = self._owner_of(clause, components)
        if component is not None and clause.rate and clause.at_most is None:
            # A penalty for each case would otherwise go on into the points of the other components.
            capped = evolve(clause, at_most=highest_clause_points(component))
            # `_owner_of` must still find it among the clauses.
            self.clauses[self.clauses.index(clause)] = capped
            return capped
        return clause

    def _component_lines(
        self, component: Component, components: Sequence[Component], effects: Sequence[WrittenLine]
    ) -> list[WrittenLine]:
        """Return the lines that earn one component; *effects* are the lines of the bonuses and penalties."""
        writer = self.writer
        penalties = [
            clause
            for clause in _penalties_in(effects)
            if self._owner_of(clause, components) is component
        ]
        first = component[0]
        # “Đúng hạn: 5 điểm; mỗi lần chậm trừ 1 điểm” (on time: 5; less 1 for each delay) starts from full points.
        if len(component) == 1 and not first.share and _starts_from_full(first, penalties):
            # “Trường hợp …” (in the case of …) is a special case and not the usual one, so a person should see it.
            if search_pattern("^trường hợp", first.condition):
                writer.note(first.origin, "requirement", first.text)
            own_points = {"points": first.points} if first.points != writer.points else {}
            return [WrittenLine({"award": "core.full", **own_points}, tuple(component))]
        # Fixed amounts: “Tốt: 5 điểm; khá: 3 điểm” (good: 5; fair: 3).
        if not any(clause.share for clause in component):
            return component_lines(writer, component, by_hand=self.by_hand)
        # A formula, “Điểm = b/a x 5”, whose letters other sentences may explain.
        definitions = {
            statement.name: statement.text
            for statement in self.statements
            if isinstance(statement, Definition)
        }
        return [WrittenLine(share_line(writer, component, definitions), tuple(component))]

    def _rate_lines(self, rates: Sequence[Clause], room: Fraction) -> list[WrittenLine]:
        """Return the line for awards like “Mỗi mô hình được 2 điểm” (2 for each model), capped at the *room* left."""
        if not rates:
            return []
        # Steps above or below something would need a threshold to count from.
        if any(clause.rate and clause.rate.is_step and clause.rate.direction for clause in rates):
            raise NotUnderstoodError(rates[0].origin, "clause", rates[0].text)
        # An amount or cap beyond the room would be a bonus, which the words do not call one.
        if any((clause.at_most or clause.points) > room for clause in rates):
            raise NotUnderstoodError(rates[0].origin, "bonus_in_words", self.writer.points)
        if len(rates) == 1:
            origin = rates[0].origin
            # Where it earns all the standard points, its measure gets the criterion's id.
            if room == self.writer.points:
                origin = evolve(origin, name=self.writer.id)
            clause = evolve(rates[0], at_most=room, origin=origin)
            return [WrittenLine(rate_line(self.writer, "award", clause), (clause,))]
        # Several kinds of cases share the room, so their sum is capped.
        members = [rate_line(self.writer, "award", clause) for clause in rates]
        return [WrittenLine({"sum": members, "at_most": room}, tuple(rates))]

    def _base_line(self, effects: Sequence[WrittenLine]) -> WrittenLine:
        """Return the line for standard points of which the words say nothing.

        A unit starts with all of them if some penalty has a fixed amount, as in “Mỗi lỗi trừ 1 điểm” (less 1 for each
        error). Without one, or where the words leave the points to people, a person enters them.
        """
        writer = self.writer
        is_judged = self.by_hand or any(
            isinstance(statement, Judgement) for statement in self.statements
        )
        penalties = _penalties_in(effects)
        if is_judged or all(clause.is_entered or clause.is_veto for clause in penalties):
            return WrittenLine(writer.entered("award", writer.points, writer.id, writer.title))
        return WrittenLine({"award": "core.full"})

    def _write_caps(self) -> None:
        """Turn each cap on several clauses into a limit of the criterion's bonuses or penalties.

        “Tổng điểm trừ tối đa 3 điểm” (penalties total at most 3 points) becomes `limits: {penalty: 3}`. A cap is
        refused if it is not clear what it limits.
        """
        writer = self.writer
        # Which of "bonus" and "penalty" the criterion has. The clauses alone do not tell, since one that says “cộng”
        # (add) may have become an award; so the sign must also be a key of the written line.
        written_signs = {
            clause.sign
            for line in writer.lines
            for clause in line.clauses
            if clause.sign in line.members[0]
        }
        for cap in _caps_among(self.statements):
            limited = written_signs & {cap.sign} if cap.sign else written_signs
            is_of_awards = not limited and self._sharing(cap)
            if is_of_awards or not self._limits_whole_criterion(cap):
                self._group_under(cap)
            # A cap without a sign limits both kinds only if it says “tổng” (total).
            elif len(limited) == 1 or (limited and cap.is_total):
                writer.limits |= dict.fromkeys(sorted(map(str, limited)), cap.points)
            elif cap.points != writer.points:  # one that repeats the standard needs no limit
                raise NotUnderstoodError(cap.origin, "clause", cap.text)

    def _sharing(self, cap: Cap) -> list[Clause]:
        """Return the clauses that share *cap* in one sentence; none for a cap that stands by itself."""
        return [clause for clause in self.clauses if clause.shared_cap is cap]

    def _others_of_sign(self, cap: Cap) -> list[Clause]:
        """Return the clauses that have the sign of those that share *cap*, but stand outside its reach."""
        signs = {clause.sign for clause in self._sharing(cap)}
        return [
            clause
            for clause in (*self.clauses, *self.printed)
            if clause.sign in signs and clause.points and clause.shared_cap is not cap
        ]

    def _limits_whole_criterion(self, cap: Cap) -> bool:
        """Say whether *cap* limits all bonuses or penalties, and not only those of its sentence.

        With “tổng” (total) it reaches beyond its sentence, unless other clauses have a total of their own.
        """
        others = self._others_of_sign(cap)
        has_rival = any(clause.shared_cap or clause.has_total_cap for clause in others)
        return not others or (cap.is_total and not has_rival)

    def _group_under(self, cap: Cap) -> None:
        """Join the lines of the clauses that share *cap* into one group, whose sum it limits."""
        writer = self.writer
        lines = [
            line
            for line in writer.lines
            if any(clause.shared_cap is cap for clause in line.clauses)
        ]
        clauses = tuple(clause for line in lines for clause in line.clauses)
        # Awards for each case are one group already, which stops where the standard points are reached.
        if len(lines) == 1 and lines[0].body.get("at_most") == cap.points:
            return
        are_own_lines = all(clause.shared_cap is cap for clause in clauses)
        if not (lines and are_own_lines) or any("award" in line.members[0] for line in lines):
            raise NotUnderstoodError(cap.origin, "clause", cap.text)
        group = WrittenLine({"sum": [line.body for line in lines], "at_most": cap.points}, clauses)
        writer.lines = [
            group if line is lines[0] else line
            for line in writer.lines
            if line is lines[0] or line not in lines
        ]


def _clauses_among(statements: Sequence[Statement]) -> list[Clause]:
    return [statement for statement in statements if isinstance(statement, Clause)]


def _caps_among(statements: Sequence[Statement]) -> list[Cap]:
    return [statement for statement in statements if isinstance(statement, Cap)]


def _penalties_in(lines: Sequence[WrittenLine]) -> list[Clause]:
    return [clause for line in lines for clause in line.clauses if clause.sign == "penalty"]


def _share_a_line(first: Clause, second: Clause) -> bool:
    return (first.origin.row, first.line) == (second.origin.row, second.line)


def _is_small_surplus(clause: Clause, points: Fraction) -> bool:
    """Say whether steps beyond a target are capped below the standard, so that they cannot make it up."""
    return compares_with_target(clause) and clause.at_most is not None and clause.at_most < points


def _falls_from_title(levels: Sequence[Clause], points: Fraction) -> bool:
    """Say whether only the lesser levels are named, so that the title is the best one."""
    highest = highest_clause_points(levels)
    # Zeros alone must name an incident: “Có vi phạm: 0 điểm” (a violation: 0 points).
    # “Không thực hiện: 0” (not done: 0) leaves open what a part of the work is worth.
    if not highest:
        return all(
            search_pattern(r"để xảy ra|vi phạm|\bbị\b", clause.condition) for clause in levels
        )
    # “Nộp chậm: 3 điểm; không nộp: 0 điểm” (late: 3; not sent: 0) are shortfalls, and levels of a single component.
    are_lesser = all(search_pattern(words.LESSER, clause.condition) for clause in levels)
    are_fixed_awards = not any(clause.share or clause.sign for clause in levels)
    return (
        are_lesser
        and are_fixed_awards
        and len(likely_components(levels)) == 1
        and 0 < highest < points
    )


def _starts_from_full(clause: Clause, penalties: Sequence[Clause]) -> bool:
    """Say whether *penalties* are all that a unit loses by missing the condition of *clause*."""
    if not penalties:
        return False
    # In “Có sổ: 5 điểm; mỗi lỗi trừ 1 điểm” (has a register: 5; less 1 for each error), a unit may have none at all.
    counts_cases = all(penalty.rate and not penalty.rate.is_step for penalty in penalties)
    must_have_something = search_pattern(r"^có (?!\d|từ|đủ)", clause.condition)
    return not (counts_cases and must_have_something)
