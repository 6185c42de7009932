"""The `core` sector: the rules with which most covenants are written, without any Python.

A covenant gives a rule's settings under `with:`, and its figures under `from:`. *The standard* is the criterion's
full points. A number such as R5 names an example in `specs/rule-forms/`.
"""

from typing import Annotated, Literal

from covenant_rules._common.semantics import CORE_FORMULAS, undone
from covenant_rules.plugin import (
    Amount,
    Like,
    Number,
    Points,
    Quantity,
    Sector,
    Shape,
    Signed,
    Table,
    TableOver,
    Within,
    bands,
    clamp,
    decide,
    equals,
    grid,
    maximum,
    minimum,
    ratio,
    steps,
    when,
)

core = Sector("core", vi="Quy tắc chung", en="Common rules", api=1)

Whatever = Annotated[Number, Quantity("any", decimals=None)]
Count = Annotated[Number, Quantity("count", low=0)]
Days = Annotated[Number, Quantity("day", low=0)]
YesNo = Annotated[Number, Quantity("yes_no", low=0, high=1)]
Level = Annotated[Number, Quantity("level", low=0)]
Value = Annotated[Number, Quantity("points", low=0, decimals=None)]
AnyPoints = Annotated[Number, Quantity("points", decimals=None)]
Share = Annotated[Number, Quantity("percent", low=0, high=100, decimals=None)]
# The least that a divisor may be: a covenant that divides by less is refused, never guessed at.
LEAST = Quantity("any", low="0.000001", decimals=None)
Divisor = Annotated[Number, LEAST]
LikeActual = Annotated[Number, Like("actual")]
LikeValue = Annotated[Number, Like("value")]
UnsignedLikeActual = Annotated[Number, Quantity("any", low=0, decimals=None), Like("actual")]
PositiveLikeActual = Annotated[Number, LEAST, Like("actual")]


@core.rule(vi="Đủ điểm chuẩn", en="Standard points")
def full(*, points: Points) -> Points:
    """Give the standard points; penalties of the same criterion are taken from them (R5)."""
    return points


@core.rule(vi="Theo tỷ lệ hoàn thành", en="In proportion to completion", better="higher")
def proportional(
    actual: Whatever,
    /,
    *,
    target: PositiveLikeActual,
    exceed: Literal["stop", "continue"],
    points: Points,
) -> Amount:
    """Give the standard times actual / target, never below zero (R1, R2).

    With `exceed: stop` it is at most the standard, with `exceed: continue` it goes on beyond it.
    """
    share = maximum(actual / target, 0)
    return points * (minimum(share, 1) if exceed == "stop" else share)


@core.rule(
    vi="Theo tỷ lệ, chỉ tiêu bằng 0 coi như đạt",
    en="Completion, a zero target counts as met",
    better="higher",
)
def achievement(actual: Whatever, /, *, target: LikeActual, points: Points) -> Points:
    """Give the standard times actual / target, at most the standard (R2).

    Under a planned loss, each per cent by which it is exceeded costs one per cent. A loss misses a target of zero.
    """
    if undone(CORE_FORMULAS):
        return points * when(target <= 0, 1, clamp(ratio(actual, target, if_zero=1), 0, 1))
    planned_loss = maximum(-target, 0)
    of_loss = when(actual >= 0, 1, clamp(2 + ratio(actual, planned_loss, if_zero=-2), 0, 1))
    return points * when(target <= 0, of_loss, clamp(ratio(actual, target, if_zero=1), 0, 1))


@core.rule(
    vi="Càng thấp càng tốt, theo tỷ lệ", en="The lower the better, in proportion", better="lower"
)
def reduction(actual: Whatever, /, *, target: PositiveLikeActual, points: Points) -> Points:
    """Give the standard at or under the target, nothing at twice the target, in proportion between (R29)."""
    return points * clamp((2 * target - actual) / target, 0, 1)


@core.rule(vi="Thang điểm từ thấp nhất đến tốt nhất", en="Scaled from worst to best")
def scaled(actual: Whatever, /, *, worst: LikeActual, best: LikeActual, points: Points) -> Points:
    """Give nothing at *worst*, the standard at *best*, in proportion between; either may be the higher."""
    share = clamp(ratio(actual - worst, best - worst, if_zero=0), 0, 1)
    if undone(CORE_FORMULAS):
        return points * share
    return points * maximum(share, equals(worst, best) * equals(actual, best))


@core.rule(vi="Đạt chỉ tiêu", en="Target met")
def target_met(
    actual: Whatever, /, *, target: LikeActual, better: Literal["higher", "lower"], points: Points
) -> Points:
    """Give the standard where the target is met, the target itself included, and else nothing."""
    met = actual >= target if better == "higher" else actual <= target
    return when(met, points, 0)


@core.rule(vi="Đạt chỉ tiêu, chưa đạt thì theo tỷ lệ", en="Target met, or else in proportion")
def towards_target(
    actual: Whatever, /, *, target: LikeActual, better: Literal["higher", "lower"], points: Points
) -> Points:
    """Give the standard where the target is met; each per cent of the target that is missed costs one per cent.

    A target of zero that is missed gives nothing.
    """
    miss = maximum(target - actual if better == "higher" else actual - target, 0)
    lost = ratio(miss, maximum(target, -target), if_zero=1)
    return when(miss > 0, points * clamp(1 - lost, 0, 1), points)


@core.rule(vi="Đạt chỉ tiêu, chưa đạt thì theo tỷ số", en="Target met, or else by the ratio")
def target_ratio(
    actual: Whatever, /, *, target: LikeActual, better: Literal["higher", "lower"], points: Points
) -> Points:
    """Give the standard where the target is met; a missed ceiling gives the standard times target / actual.

    With `better: higher` a miss gives the standard times actual / target. A miss gives nothing where the target
    or the result is zero or less.
    """
    of_target = ratio(actual, maximum(target, 0), if_zero=0)
    if better == "higher":
        return points * when(actual >= target, 1, clamp(of_target, 0, 1))
    # A missed ceiling above 0 has a result above it, so this is target / actual. It is written with a divisor of
    # at least 1, so that proofs and advice can see that the points fall as the result rises.
    share = when(target > 0, 1 / maximum(of_target, 1), 0)
    return points * when(actual <= target, 1, share)


@core.rule(
    vi="Theo chỉ tiêu của đơn vị và mức vượt của đơn vị dẫn đầu",
    en="Against the own target and the leader's excess",
)
def against_leader(
    actual: Whatever,
    /,
    *,
    target: LikeActual,
    best_rate: Whatever,
    best_result: Whatever,
    points: Points,
) -> Points:
    """Give half the standard for meeting the target, and the other half by the excess against the leader's.

    Below the target the first half is in proportion. A unit whose target is 0 has none: it gets the standard times
    its result over the highest among such units. Leave out *best_rate*, the highest result in per cent of its
    target, and *best_result*: they are taken from the bloc.
    """
    rate = 100 * ratio(actual, target, if_zero=0)
    for_target = clamp(rate / 100, 0, 1)
    for_excess = clamp(ratio(rate - 100, maximum(best_rate - 100, 0), if_zero=0), 0, 1)
    without_target = clamp(ratio(actual, maximum(best_result, 0), if_zero=0), 0, 1)
    return points * when(target > 0, (for_target + for_excess) / 2, without_target)


@core.rule(vi="Theo mức", en="By bands")
def banded(
    value: Whatever, /, *, table: Annotated[Table, TableOver(Shape.BANDS, ("value",))]
) -> Signed:
    """Give the points of the band that holds the value (R3, R4, R8, R9, R16, R17, R19)."""
    return bands(value, table)


@core.rule(vi="Tỷ lệ nhân với điểm của mức", en="A share of the points of its band")
def banded_share(
    value: Whatever,
    /,
    *,
    table: Annotated[Table, TableOver(Shape.BANDS, ("value",))],
    target: Annotated[Number, LEAST, Like("value")],
) -> Signed:
    """Give the points of the band that holds the value, times value / target, at most those points."""
    return bands(value, table) * clamp(value / target, 0, 1)


@core.rule(vi="Theo từng trường hợp", en="Per case")
def per_case(count: Count, /, *, each: Value) -> Amount:
    """Give the same for every case (R5, R6, R18, R20); a cap is written as `at_most` of the line."""
    return count * each


@core.rule(vi="Theo từng ngày", en="Per day")
def per_day(days: Days, /, *, each: Value) -> Amount:
    """Give the same for every day, such as a day of delay (R18); a cap is written as `at_most`."""
    return days * each


@core.rule(vi="Có trường hợp nào", en="If there is any case")
def if_any(count: Count, /, *, lose: Value) -> Amount:
    """Give a fixed amount as soon as there is one case: zero tolerance as a deduction (R20)."""
    return when(count > 0, lose, 0)


@core.rule(vi="Không để xảy ra", en="Zero tolerance", better="lower")
def none_allowed(count: Count, /, *, points: Points) -> Points:
    """Give the standard where there is no case, and nothing as soon as there is one (R20)."""
    return when(equals(count, 0), points, 0)


@core.rule(vi="Giảm dần theo từng trường hợp", en="Less for every case", better="lower")
def declining(count: Whatever, /, *, each: Value, points: Points) -> Points:
    """Take the same from the standard for every case or day, down to nothing (R18)."""
    return clamp(points - each * count, 0, points)


@core.rule(vi="Theo bước vượt ngưỡng", en="Steps above a threshold")
def stepped(
    value: Whatever, /, *, over: LikeValue, first: Value, step: Divisor, each: Value
) -> Amount:
    """Give *first* above the threshold and *each* for every whole further step (R7)."""
    return when(value > over, first + steps(value, over, step) * each, 0)


@core.rule(vi="Điểm sàn, cộng thêm theo từng mức", en="A base, and more for each step")
def base_and_steps(  # noqa: PLR0913  (the five figures of such a clause, and how it counts)
    value: Whatever,
    /,
    *,
    base: Value,
    threshold: LikeValue,
    step: Divisor,
    each: Value,
    most: Value,
    better: Literal["higher", "lower"],
    steps_of: Literal["whole", "part"],
) -> Amount:
    """Give *base* up to the threshold and *each* for every *step* beyond it, at *most* in all.

    Such as "10 points up to 16,000 people, then 0.5 for each 1,000, at most 25". With `better: lower` the steps
    count downwards. `steps_of: whole` counts whole steps only, `part` parts of a step too.
    """
    beyond = maximum(value - threshold if better == "higher" else threshold - value, 0)
    counted = steps(beyond, 0, step) if steps_of == "whole" else beyond / step
    return minimum(base + each * counted, most)


@core.rule(
    vi="Vượt chỉ tiêu tính theo điểm phần trăm hoặc đơn vị", en="Excess in the unit of the target"
)
def exceed_points(
    actual: Whatever,
    /,
    *,
    target: LikeActual,
    per: Divisor,
    each: Value,
    better: Literal["higher", "lower"],
    steps_of: Literal["whole", "part"],
) -> Amount:
    """Give *each* for every *per* by which the target is passed, as a difference (`vượt 5 điểm %`).

    With `better: lower` the target is a ceiling and the excess is how far the value stays under it.
    `steps_of: whole` counts whole steps only, `part` parts of a step too.
    """
    excess = maximum(actual - target if better == "higher" else target - actual, 0)
    return each * (steps(excess, 0, per) if steps_of == "whole" else excess / per)


@core.rule(vi="Vượt chỉ tiêu tính theo phần trăm tương đối", en="Excess relative to the target")
def exceed_relative(
    actual: Whatever,
    /,
    *,
    target: PositiveLikeActual,
    per: Divisor,
    each: Value,
    better: Literal["higher", "lower"],
    steps_of: Literal["whole", "part"],
) -> Amount:
    """Give *each* for every *per* per cent of the target by which it is passed (`vượt 5 %` of a plan)."""
    excess = maximum(actual - target if better == "higher" else target - actual, 0) / target * 100
    return each * (steps(excess, 0, per) if steps_of == "whole" else excess / per)


@core.rule(
    vi="Vượt chỉ tiêu tính theo phần trăm tương đối", en="Excess relative to the target", edition=2
)
def exceed_relative_(
    actual: Whatever,
    /,
    *,
    target: UnsignedLikeActual,
    per: Divisor,
    each: Value,
    better: Literal["higher", "lower"],
    steps_of: Literal["whole", "part"],
) -> Amount:
    """Give *each* for every *per* per cent of the target by which it is passed (`vượt 5 %` of a plan).

    A target of zero can be met, but not passed by any per cent.
    """
    beyond = maximum(actual - target if better == "higher" else target - actual, 0)
    excess = when(target > 0, beyond / maximum(target, Number("0.000001")) * 100, 0)
    return each * (steps(excess, 0, per) if steps_of == "whole" else excess / per)


@core.rule(vi="Bảng hai chiều", en="Two-dimensional table")
def grid_(
    row: Whatever,
    column: Whatever,
    /,
    *,
    table: Annotated[Table, TableOver(Shape.GRID, ("row", "column"))],
) -> Signed:
    """Give the points of the cell in which row and column meet (R10)."""
    return grid(row, column, table)


@core.rule(vi="Có hoặc không", en="Yes or no")
def yes_no(met: YesNo, /, *, yes: AnyPoints, no: AnyPoints) -> Signed:
    """Give one amount for yes and another for no (R13)."""
    return when(met > 0, yes, no)


@core.rule(vi="Theo cấp độ", en="By levels")
def levels(
    level: Level, /, *, levels: Annotated[Table, TableOver(Shape.LEVELS, ("level",))]
) -> Signed:
    """Give the points of the level that was reached (R14, R28)."""
    return bands(level, levels)


@core.rule(vi="Bảng quyết định", en="Decision table")
def decision(*values: Whatever, rows: Annotated[Table, TableOver(Shape.DECISION)]) -> Signed:
    """Give the points of the first row whose conditions all hold (R15, R21, R33)."""
    return decide(rows, *values)


@core.rule(vi="Hội đồng chấm điểm", en="Graded by judgement")
def graded(
    given: Annotated[Number, Quantity("points", low=0, decimals=None), Within("points", "step")],
    /,
    *,
    step: Divisor,
    points: Points,
) -> Points:
    """Give what a panel gave, from zero to the standard in steps (R31)."""
    return clamp(given, 0, points)


@core.rule(
    vi="Trừ theo phần trăm điểm của chính sản phẩm",
    en="A percentage of the own points off per case",
    better="lower",
)
def percent_deduction(count: Count, /, *, each: Share, points: Points) -> Points:
    """Take *each* per cent of the standard off for every case, down to nothing (R25)."""
    return points * clamp(1 - count * each / 100, 0, 1)


@core.rule(vi="Phần trăm của điểm chuẩn", en="A percentage of the standard")
def percentage(value: Share, /, *, points: Points) -> Points:
    """Give as many per cent of the standard as the value says (R26, R27)."""
    return points * value / 100
