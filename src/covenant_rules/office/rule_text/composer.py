"""Statements become the lines of a criterion, but only if all of them fit its standard points."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules.model.terms import NotApplicable
from covenant_rules.office.rule_text import vocabulary as words
from covenant_rules.office.rule_text.adjustments import adjustment_lines, rate_line
from covenant_rules.office.rule_text.awards import part_lines
from covenant_rules.office.rule_text.parts import (
    Part,
    highest_clause_points,
    likely_parts,
    prove_parts,
)
from covenant_rules.office.rule_text.statements import (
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
from covenant_rules.office.rule_text.steps import compares_with_target, rising_lines, target_lines
from covenant_rules.office.rule_text.vocabulary import search_pattern
from covenant_rules.office.rule_text.writer import Writer, WrittenLine

ZERO = Fraction(0)
_ONCE = ("core.if_any", "core.levels")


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
    if exemption.treatment is None or not writer.points:
        writer.note(exemption.origin, "exempt")
        return
    writer.not_applicable = exemption.treatment
    if exemption.treatment is NotApplicable.RESCALE_SHEET:
        writer.note(exemption.origin, "rescaled")


def only_states_standard_points(clause: Clause, points: Fraction) -> bool:
    """Say whether a title only ends with the points of its criterion."""
    is_plain = clause.is_label and not clause.sign and not (clause.rate and clause.rate.unit)
    return clause.origin.is_title and is_plain and clause.points == points


@define
class _Composer:
    writer: Writer
    statements: Sequence[Statement]
    printed: Sequence[Clause]
    by_hand: bool
    clauses: list[Clause] = field(factory=list)

    def write(self) -> None:
        writer = self.writer
        clauses = [self._settled(one) for one in self.statements if isinstance(one, Clause)]
        self.clauses = self._with_zeros_as_losses(self._without_exemption(clauses))
        given = [clause for clause in self.clauses if clause.sign is None]
        added = [clause for clause in self.clauses if clause.sign == "bonus"]
        taken = [clause for clause in self.clauses if clause.sign == "penalty"]
        if given and not writer.points:
            raise NotUnderstoodError(given[0].origin, "clause", given[0].text)
        titles = [clause for clause in given if only_states_standard_points(clause, writer.points)]
        given = [clause for clause in given if clause not in titles]
        if added and writer.points and not self._is_on_top(added, given, taken):
            given = [clause for clause in self.clauses if clause in given or clause in added]
            added = []
        parts, rates = self._prove(given, titles)
        for clause in added if writer.points else ():
            if clause.rate and not (clause.at_most or self._cap("bonus")):
                raise NotUnderstoodError(clause.origin, "bonus_in_words", writer.points)
            if not self._cap("bonus"):
                writer.note(clause.origin, "on_top", writer.points)
        self._write_lines(
            parts, rates, [one for one in self.clauses if one in added or one in taken]
        )
        self._write_limits(taken)

    def _settled(self, clause: Clause) -> Clause:
        """Drop a rate where `mỗi` or `01` only belongs to the condition."""
        rate = clause.rate
        if rate is None or clause.sign or rate.unit or clause.at_most:
            return clause
        if rate.is_implied or not clause.points or clause.points >= self.writer.points:
            return evolve(clause, rate=None)
        if clause.threshold and not rate.is_step and clause.threshold.band.high is None:
            return evolve(clause, rate=None)  # `mỗi chi đoàn có ít nhất 1 công trình`
        return clause

    def _without_exemption(self, clauses: list[Clause]) -> list[Clause]:
        """Take `không phát sinh …: điểm tối đa` for an exemption, unless it is what earns the points."""
        kept = []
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
        """Among penalties alone, `không gửi: 0 điểm` is the loss of all points."""
        points = self.writer.points
        zeros = [clause for clause in clauses if clause.sign != "penalty"]
        is_loss = all(not (one.sign or one.points) and one.condition for one in zeros)
        if not (points and is_loss and len(zeros) < len(clauses)):
            return clauses
        return [
            evolve(one, sign="penalty", points=points, threshold=None, is_for_all=False)
            if one in zeros
            else one
            for one in clauses
        ]

    def _is_on_top(
        self, added: Sequence[Clause], given: Sequence[Clause], taken: Sequence[Clause]
    ) -> bool:
        """Say whether the standard points are reached without the amounts that are added."""
        has_only_plus = not given and all(clause.is_label for clause in added)
        if has_only_plus and prove_parts(added, self.writer.points) is not None:
            return False  # `chấp hành tốt (+5đ)` under a standard of 5
        if any(clause.rate for clause in given):
            return False
        if given:
            return prove_parts(given, self.writer.points) is not None
        if all(_is_small_surplus(clause, self.writer.points) for clause in added):
            return True
        return bool(self._cap("bonus") not in (None, self.writer.points) or taken or self.printed)

    def _cap(self, sign: str) -> Fraction | None:
        caps = (one for one in self.statements if isinstance(one, Cap) and one.sign == sign)
        return next((cap.points for cap in caps), None)

    def _prove(
        self, given: Sequence[Clause], titles: Sequence[Clause]
    ) -> tuple[list[Part], list[Clause]]:
        """Return the parts and the points for each case that make up the standard points."""
        points = self.writer.points
        rates = [clause for clause in given if clause.rate and not clause.rate.is_implied]
        fixed = [clause for clause in given if clause not in rates]
        is_one_case = len(given) == 1 and search_pattern(words.ONE, given[0].condition)
        if is_one_case and not rates and 0 < given[0].points < points:
            self.writer.note(given[0].origin, "one_is_each")  # `có 01 mô hình cộng 2 điểm`
            return [], [evolve(given[0], rate=Rate())]
        # In `ghi sổ sau mỗi tiết: 3 điểm`, the word is no rate if the parts add up without it.
        is_in_passing = all(
            one.is_label and one.rate == Rate() and not one.at_most for one in rates
        )
        if rates and fixed and is_in_passing and sum(one.points for one in given) == points:
            return [[clause] for clause in given], []
        if rates:
            return self._prove_with_rates(fixed, rates), rates
        if not fixed:
            return [], []
        parts = prove_parts(fixed, points) or prove_parts([*titles, *fixed], points)
        if parts is None and _falls_from_title(fixed, points):
            self.writer.note(fixed[0].origin, "title_is_best", points)
            parts = [
                [
                    evolve(fixed[0], condition=self.writer.title, points=points, threshold=None),
                    *fixed,
                ]
            ]
        if parts is None:
            reached = sum(map(highest_clause_points, likely_parts(fixed)), ZERO)
            raise NotUnderstoodError(fixed[0].origin, "sum_in_words", points, reached)
        return parts, []

    def _prove_with_rates(self, fixed: Sequence[Clause], rates: Sequence[Clause]) -> list[Part]:
        points = self.writer.points
        # `không tham gia: 0 điểm` beside points for each case says what no case gives.
        fixed = fixed if any(clause.points for clause in fixed) else []
        caps = sum((clause.at_most or points for clause in rates), ZERO)
        parts = prove_parts(fixed, points - caps) if fixed else None
        if parts is not None:
            return parts
        parts = likely_parts(fixed) if fixed else []
        reached = sum(map(highest_clause_points, parts), ZERO)
        if reached >= points or reached + caps < points:
            raise NotUnderstoodError(rates[0].origin, "sum_in_words", points, reached + caps)
        if fixed and not any(clause.rate and clause.rate.is_step for clause in rates):
            self.writer.note(rates[0].origin, "remainder", points - reached)
        return parts

    def _write_lines(
        self, parts: list[Part], rates: Sequence[Clause], adjustments: Sequence[Clause]
    ) -> None:
        writer = self.writer
        adjustments = [self._within_part(clause, parts) for clause in adjustments]
        steps = [clause for clause in adjustments if compares_with_target(clause)]
        compared = None
        if steps and not rates and len(parts) <= 1 and all(len(part) == 1 for part in parts):
            compared = target_lines(writer, parts[0][0] if parts else None, steps)
        if compared:
            adjustments = [clause for clause in adjustments if clause not in steps]
            self._check_missed_target(parts, steps, [*adjustments, *self.printed])
        effects = [*(compared or ()), *adjustment_lines(writer, [*adjustments, *self.printed])]
        if len(rates) == 1 and len(parts) == 1 and rates[0].rate and rates[0].rate.is_step:
            awards = rising_lines(writer, parts[0], rates[0])
        else:
            awards = [line for part in parts for line in self._part_lines(part, parts, effects)]
            awards += self._rate_lines(
                rates, writer.points - sum(map(highest_clause_points, parts))
            )
        if writer.points and not awards:
            awards = [self._base_line(effects)]
        writer.lines = [*awards, *effects]

    def _check_missed_target(
        self, parts: Sequence[Part], steps: Sequence[Clause], others: Sequence[Clause]
    ) -> None:
        """Say what a missed target gives, where the steps only add points."""
        if not self.writer.points or any(step.sign == "penalty" for step in steps):
            return
        if any(clause.sign == "penalty" for clause in others):
            # The penalty may be for missing the target, or for something else.
            raise NotUnderstoodError(steps[-1].origin, "clause", steps[-1].text)
        if parts:
            self.writer.note(steps[0].origin, "missed_target")
        else:
            self.writer.note(steps[0].origin, "entered_standard", self.writer.points)

    def _part_of(self, clause: Clause, parts: Sequence[Part]) -> Part | None:
        """Return the part in whose sentence or line a penalty stands."""
        if len(parts) == 1:
            return parts[0]
        if clause not in self.clauses:
            return None
        if clause.opens:
            return self._part_in_line(clause, parts)
        earlier = self.clauses[: self.clauses.index(clause)]
        owners = (part for one in reversed(earlier) for part in parts if one in part)
        return next(owners, None)

    def _part_in_line(self, clause: Clause, parts: Sequence[Part]) -> Part | None:
        """Return the only part in the line of a penalty. After the last part alone, it may be for all."""
        owners = [part for part in parts if _share_a_line(part[-1], clause)]
        earlier = [part[-1] for part in parts[:-1]]
        penalties = [one for one in self.clauses if one.sign == "penalty"]
        is_habit = any(_share_a_line(one, penalty) for one in earlier for penalty in penalties)
        if len(owners) != 1 or not is_habit:
            return None
        return (
            owners[0]
            if (clause.at_most or clause.points) <= highest_clause_points(owners[0])
            else None
        )

    def _within_part(self, clause: Clause, parts: Sequence[Part]) -> Clause:
        """Let a penalty that belongs to one of several parts take no more than that part gives."""
        if len(parts) <= 1 or clause.sign != "penalty":
            return clause
        part = self._part_of(clause, parts)
        if part is None:
            self.writer.note(clause.origin, "from_whole")
        elif clause.rate and clause.at_most is None:
            self.clauses[self.clauses.index(clause)] = clause = evolve(
                clause, at_most=highest_clause_points(part)
            )
        return clause

    def _part_lines(
        self, part: Part, parts: Sequence[Part], effects: Sequence[WrittenLine]
    ) -> list[WrittenLine]:
        writer = self.writer
        penalties = [
            clause
            for line in effects
            for clause in line.clauses
            if clause.sign == "penalty" and self._part_of(clause, parts) is part
        ]
        if len(part) == 1 and not part[0].share and _starts_from_full(part[0], penalties):
            if search_pattern(
                "^trường hợp", part[0].condition
            ):  # a special case, and not the usual one
                writer.note(part[0].origin, "requirement", part[0].text)
            own = (
                {"points": highest_clause_points(part)}
                if highest_clause_points(part) != writer.points
                else {}
            )
            return [WrittenLine({"award": "core.full", **own}, tuple(part))]
        definitions = {one.name: one.text for one in self.statements if isinstance(one, Definition)}
        return part_lines(writer, part, definitions, by_hand=self.by_hand)

    def _rate_lines(self, rates: Sequence[Clause], room: Fraction) -> list[WrittenLine]:
        if not rates:
            return []
        if any(clause.rate and clause.rate.is_step and clause.rate.direction for clause in rates):
            raise NotUnderstoodError(rates[0].origin, "clause", rates[0].text)
        if any((clause.at_most or clause.points) > room for clause in rates):
            raise NotUnderstoodError(rates[0].origin, "bonus_in_words", self.writer.points)
        if len(rates) == 1:
            origin = rates[0].origin
            if room == self.writer.points:
                origin = evolve(origin, name=self.writer.id)
            clause = evolve(rates[0], at_most=room, origin=origin)
            return [WrittenLine(rate_line(self.writer, "award", clause), (clause,))]
        members = [rate_line(self.writer, "award", clause) for clause in rates]
        return [WrittenLine({"sum": members, "at_most": room}, tuple(rates))]

    def _base_line(self, effects: Sequence[WrittenLine]) -> WrittenLine:
        """Return the line for standard points of which the words say nothing."""
        writer = self.writer
        is_judged = self.by_hand or any(isinstance(one, Judgement) for one in self.statements)
        penalties = [one for line in effects for one in line.clauses if one.sign == "penalty"]
        if is_judged or all(clause.is_entered or clause.is_veto for clause in penalties):
            return WrittenLine(writer.entered("award", writer.points, writer.id, writer.title))
        is_mild = not any(clause.rate for clause in penalties) and not self.printed
        if is_mild and sum(clause.points for clause in penalties) < writer.points:
            writer.note(penalties[0].origin, "from_full", writer.points)
        return WrittenLine({"award": "core.full"})

    def _write_limits(self, taken: Sequence[Clause]) -> None:
        writer = self.writer
        signs = {
            one.sign for line in writer.lines for one in line.clauses if one.sign in line.members[0]
        }
        for cap in (one for one in self.statements if isinstance(one, Cap)):
            limited = signs & {cap.sign} if cap.sign else signs
            if len(limited) == 1 or (limited and cap.is_total):
                writer.limits |= dict.fromkeys(sorted(map(str, limited)), cap.points)
                if not (cap.is_total or cap.section or cap.origin.is_title):
                    writer.note(cap.origin, "shared_cap", cap.points)
            elif cap.points != writer.points:
                raise NotUnderstoodError(cap.origin, "clause", cap.text)
        once = [line for line in writer.lines if line.body.get("penalty") in _ONCE]
        if sum(line.clauses[0] in taken for line in once) > 1:
            writer.note(taken[0].origin, "added_up")
        bonuses = [
            line.clauses[0] for line in writer.lines if line.body.get("bonus") == "core.yes_no"
        ]
        rivals = [one for one in bonuses if one in self.clauses and not one.opens]
        if rivals and len(bonuses) > 1:
            writer.note(rivals[0].origin, "bonuses_added_up")
        if taken and writer.points and not self.printed:
            writer.limits["floor"] = ZERO  # words alone never turn 0..N into a loss


def _share_a_line(first: Clause, second: Clause) -> bool:
    return (first.origin.row, first.line) == (second.origin.row, second.line)


def _is_small_surplus(clause: Clause, points: Fraction) -> bool:
    """Say whether steps beyond a target are capped below the standard, so that they cannot make it up."""
    return compares_with_target(clause) and clause.at_most is not None and clause.at_most < points


def _falls_from_title(levels: Sequence[Clause], points: Fraction) -> bool:
    """Say whether only the lesser levels are named, so that the title is the best one."""
    if not highest_clause_points(
        levels
    ):  # `không thực hiện: 0` leaves open what part of the work is worth
        return all(
            search_pattern(r"để xảy ra|vi phạm|\bbị\b", clause.condition) for clause in levels
        )
    is_lesser = all(search_pattern(words.LESSER, clause.condition) for clause in levels)
    is_plain = not any(clause.share or clause.sign for clause in levels)
    return (
        is_lesser
        and is_plain
        and len(likely_parts(levels)) == 1
        and 0 < highest_clause_points(levels) < points
    )


def _starts_from_full(clause: Clause, penalties: Sequence[Clause]) -> bool:
    """Say whether *penalties* are all that a unit loses by missing the condition of *clause*."""
    if not penalties:
        return False
    counts_cases = all(one.rate and not one.rate.is_step for one in penalties)
    return not (counts_cases and search_pattern(r"^có (?!\d|từ|đủ)", clause.condition))
