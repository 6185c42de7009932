"""The border guard's programme "Nâng bước em đến trường": pupils sponsored, and with how much."""

from typing import Literal

from covenant_rules.plugin import Amount, Points
from covenant_rules_military import _released_lines, sources
from covenant_rules_military.base import (
    Below,
    Count,
    CountTarget,
    Money,
    MoneyTarget,
    Step,
    Value,
    military,
    passed,
    passed_relatively,
    reached,
)
from covenant_rules_military.measures import CASES, DONG

pupils = military.measure(
    "pupils", CASES, vi="Số học sinh được nhận đỡ đầu", en="Pupils sponsored", merge="sum"
)
sponsored_pupils_criterion = military.criterion(
    "sponsored_pupils",
    vi="Chương trình “Nâng bước em đến trường”",
    en="Pupils sponsored",
    source=sources.BLOC_2017,
    indicator={"figure": pupils, "better": "higher", "counted": "relative"},
    cases=[{"figures": {"pupils": 100}, "with": {"target": 80, "each": 1}, "gives": 35}],
    **_released_lines.SPONSORED_PUPILS,
)

military.measure(
    "support_monthly", DONG, vi="Mức hỗ trợ mỗi học sinh một tháng", en="Support of a pupil a month"
)


@military.rule(
    vi="Số học sinh được nhận đỡ đầu “Nâng bước em đến trường”",
    en="Pupils sponsored on their way to school",
    better="higher",
)
def sponsored_pupils(
    pupils: Count, /, *, target: CountTarget, below: Below, points: Points
) -> Points:
    """Give the standard where as many pupils are sponsored as registered; counts.

    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "nhận đỡ đầu được 100 em học sinh"; it prints no target.
    """
    return points * reached(pupils, target, below)


@military.rule(
    vi="Vượt chỉ tiêu học sinh được đỡ đầu", en="Target for pupils passed", better="higher"
)
def sponsored_excess(
    pupils: Count,
    /,
    *,
    target: CountTarget,
    counted_in: Literal["pupils", "percent"],
    per: Step,
    each: Value,
) -> Amount:
    """Give *each* for every *per* pupils, or per cent of the target, above it; parts of a step too.

    A count is no share, so there are no percentage points: the covenant says whether "vượt 20" are
    pupils (a target of 80) or per cent (of no whole number exactly; of 83 rounded).
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "100 em học sinh …, vượt 20% chỉ tiêu thi đua".
    """
    excess = passed(pupils, target) if counted_in == "pupils" else passed_relatively(pupils, target)
    return each * excess / per


@military.rule(
    vi="Kinh phí đỡ đầu học sinh hằng tháng", en="Monthly support of the pupils", better="higher"
)
def support(pupils: Count, monthly: Money, /, *, per: MoneyTarget, each: Value) -> Amount:
    """Give *each* for every *per* đồng of monthly support of all pupils together.

    *monthly* is what each pupil gets a month, in đồng.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "100 em học sinh … với mức hỗ trợ 500.000 đồng/em/tháng".
    """
    return each * pupils * monthly / per


@military.rule(
    vi="Vượt mức hỗ trợ mỗi học sinh đã đăng ký",
    en="Support of each pupil above the amount registered",
    better="higher",
)
def support_excess(monthly: Money, /, *, target: MoneyTarget, per: Step, each: Value) -> Amount:
    """Give *each* for every *per* per cent of the registered amount by which it is passed.

    "Vượt" is relative, as for all money; in đồng for a pupil and a month.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "500.000 đồng/em/tháng, vượt 20%": the other reading of
    that sentence, which gives no round amount.
    """
    return each * passed_relatively(monthly, target) / per
