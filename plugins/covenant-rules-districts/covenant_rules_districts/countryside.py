"""Countryside: new-countryside communes and cultural hamlets."""

from covenant_rules.plugin import Amount, Number, Points, Quantity, percent_of
from covenant_rules_districts import _released_lines, sources
from covenant_rules_districts.measures import FEW
from covenant_rules_districts.sector import (
    Count,
    Excess,
    NewCountryside,
    Rate,
    RateTarget,
    Step,
    Value,
    districts,
    over,
    rate,
)

communes = districts.measure("communes", FEW, vi="Số xã", en="Communes", merge="sum")
communes_recognised = districts.measure(
    "communes_recognised",
    FEW,
    vi="Số xã đạt chuẩn nông thôn mới",
    en="New-countryside communes",
    merge="sum",
    part_of=communes,
)
new_countryside_criterion = districts.criterion(
    "new_countryside",
    vi="Phong trào thi đua xây dựng nông thôn mới",
    en="New countryside",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(communes_recognised, communes, if_zero=100),
        "better": "higher",
        "below": "proportion",
    },
    cases=[
        {"figures": {"communes_recognised": 3, "communes": 10}, "with": {"target": 60}, "gives": 5}
    ],
    **_released_lines.NEW_COUNTRYSIDE,
)

districts.measure(
    "communes_recognised_before",
    FEW,
    vi="Số xã nông thôn mới đầu kỳ",
    en="Communes recognised before",
    merge="sum",
)
districts.measure(
    "new_countryside_met",
    Quantity("count", low=0, high=19),
    vi="Số tiêu chí nông thôn mới đã đạt",
    en="New-countryside criteria met",
)

hamlets = districts.measure("hamlets", FEW, vi="Số ấp", en="Hamlets", merge="sum")
hamlets_cultural = districts.measure(
    "hamlets_cultural",
    FEW,
    vi="Số ấp đạt chuẩn văn hóa",
    en="Cultural hamlets",
    merge="sum",
    part_of=hamlets,
)
cultural_hamlets_criterion = districts.criterion(
    "cultural_hamlets",
    vi="Tỷ lệ ấp đạt chuẩn văn hóa",
    en="Cultural hamlets",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(hamlets_cultural, hamlets, if_zero=100),
        "better": "higher",
        "below": "proportion",
    },
    cases=[
        {"figures": {"hamlets_cultural": 36, "hamlets": 50}, "with": {"target": 90}, "gives": 8}
    ],
    **_released_lines.CULTURAL_HAMLETS,
)


@districts.rule(
    vi="Tỷ lệ xã đạt chuẩn nông thôn mới", en="New-countryside communes", better="higher"
)
def new_countryside(
    recognised: Count, communes: Count, /, *, target: RateTarget, points: Points
) -> Points:
    """Give the standard times share of recognised communes / target share, at most the standard.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "nâng tổng số lên 49/118 xã, chiếm 41,5%".
    """
    return points * min(rate(recognised, communes) / target, 1)


@districts.rule(
    vi="Số xã nông thôn mới công nhận thêm", en="Communes newly recognised", better="higher"
)
def new_countryside_added(recognised: Count, before: Count, /, *, each: Value) -> Amount:
    """Give *each* for every commune recognised since.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "từ đầu năm đến nay đã công nhận thêm 9 xã nông thôn mới".
    """
    return each * max(recognised - before, Number(0))


@districts.rule(
    vi="Số tiêu chí nông thôn mới đã đạt", en="New-countryside criteria met", better="higher"
)
def new_countryside_criteria(met: NewCountryside, /, *, points: Points) -> Points:
    """Give the standard times criteria met / 19, the whole standard for all 19.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "một số xã đạt 19 tiêu chí nông thôn mới".
    """
    return points * met / 19


@districts.rule(vi="Tỷ lệ ấp đạt chuẩn văn hóa", en="Cultural hamlets", better="higher")
def cultural_hamlets(achieved: Rate, /, *, target: RateTarget, points: Points) -> Points:
    """Give the standard times rate / target rate, at most the standard; both in per cent of the hamlets.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "tỷ lệ ấp đạt chuẩn văn hoá có 4/5 huyện đạt và vượt chỉ
    tiêu kế hoạch".
    """
    return points * min(achieved / target, 1)


@districts.rule(
    vi="Vượt chỉ tiêu ấp văn hóa", en="Cultural hamlets beyond the target", better="higher"
)
def cultural_hamlets_excess(
    achieved: Rate, /, *, target: RateTarget, counted: Excess, per: Step, each: Value
) -> Amount:
    """Give *each* for every *per* by which the rate passes its target.

    The document does not say how it reads "vượt" of a rate: 7,69 % is 1/13 to two decimals, such as 70 against
    65 with `counted: relative`; with `counted: points` the same rate passes by 5 percentage points.
    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "huyện U Minh Thượng vượt 23,4%, huyện An Minh vượt
    7,69%".
    """
    return each * over(achieved, target, counted) / per
