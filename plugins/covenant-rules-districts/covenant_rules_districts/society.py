"""Society: jobs, poverty, health insurance."""

from covenant_rules.plugin import Amount, Number, Points, clamp, percent_of
from covenant_rules_districts import _released_lines, sources
from covenant_rules_districts.measures import PEOPLE, RATE
from covenant_rules_districts.sector import (
    MOST_OF_A_PLAN,
    Count,
    Excess,
    Percent,
    PercentagePoints,
    Rate,
    RateTarget,
    Step,
    Value,
    change,
    completion,
    districts,
    over,
    rate,
)

jobs_found = districts.measure(
    "jobs_found",
    PEOPLE,
    vi="Số lượt lao động được giải quyết việc làm",
    en="Jobs found",
    merge="sum",
)
jobs_plan = districts.measure(
    "jobs_plan", PEOPLE, vi="Kế hoạch giải quyết việc làm", en="Jobs planned", merge="sum"
)
jobs_criterion = districts.criterion(
    "jobs",
    vi="Giải quyết việc làm cho lao động",
    en="Jobs",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(jobs_found, jobs_plan, if_zero=100, at_most=MOST_OF_A_PLAN),
        "better": "higher",
        "target": 100,
        "below": "proportion",
    },
    cases=[{"figures": {"jobs_found": 900, "jobs_plan": 1000}, "gives": 9}],
    **_released_lines.JOBS,
)

districts.measure(
    "jobs_before",
    PEOPLE,
    vi="Số lượt việc làm cùng kỳ",
    en="Jobs found in the same period",
    merge="sum",
)

poverty_rate_before = districts.measure(
    "poverty_rate_before",
    RATE,
    vi="Tỷ lệ hộ nghèo đầu năm",
    en="Poverty rate at the start of the year",
)
poverty_rate = districts.measure("poverty_rate", RATE, vi="Tỷ lệ hộ nghèo", en="Poverty rate")
poverty_reduction_criterion = districts.criterion(
    "poverty_reduction",
    vi="Giảm tỷ lệ hộ nghèo",
    en="Reduction of poverty",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": {"sum": {poverty_rate_before: 1, poverty_rate: -1}},
        "better": "higher",
        "counted": "relative",
        "below": "proportion",
    },
    cases=[
        {
            "figures": {"poverty_rate": 7, "poverty_rate_before": 8},
            "with": {"target": 2},
            "gives": 5,
        }
    ],
    **_released_lines.POVERTY_REDUCTION,
)

population = districts.measure("population", PEOPLE, vi="Dân số", en="Population", merge="sum")
# The insured are counted in another register, and may outnumber the population. The rate then counts as 100 %.
insured = districts.measure(
    "insured",
    PEOPLE,
    vi="Số người tham gia bảo hiểm y tế",
    en="People with health insurance",
    merge="sum",
)
health_insurance_criterion = districts.criterion(
    "health_insurance",
    vi="Tỷ lệ tham gia bảo hiểm y tế toàn dân",
    en="Health insurance coverage",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(insured, population, if_zero=100),
        "better": "higher",
        "below": "proportion",
    },
    cases=[
        {
            "figures": {"insured": 880, "population": 1000},
            "with": {"target": 80, "each": 1},
            "gives": 11,
        }
    ],
    **_released_lines.HEALTH_INSURANCE,
)


@districts.rule(
    vi="Giải quyết việc làm so với kế hoạch", en="Jobs against the plan", better="higher"
)
def jobs(found: Count, plan: Count, /, *, points: Points) -> Points:
    """Give the standard times jobs / plan, at most the standard.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "giải quyết việc làm cho 19.972 lượt người lao động đạt 57,06%
    kế hoạch".
    """
    return points * min(completion(found, plan), 1)


@districts.rule(
    vi="Giải quyết việc làm, tính cả phần vượt kế hoạch",
    en="Jobs, excess included",
    better="higher",
)
def jobs_completion(found: Count, plan: Count, /, *, points: Points) -> Amount:
    """Give the standard times jobs / plan, beyond the standard too.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "20.802 lượt lao động đạt 161,27% kế hoạch".
    """
    return points * completion(found, plan)


@districts.rule(vi="Vượt kế hoạch giải quyết việc làm", en="Jobs beyond the plan", better="higher")
def jobs_excess(found: Count, plan: Count, /, *, per: Percent, each: Value) -> Amount:
    """Give *each* for every *per* per cent of the plan that was found beyond it.

    "Vượt" is relative to the plan: 107,4 % cannot be percentage points of a rate.
    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "huyện Vĩnh Thuận vượt 107,4%, huyện U Minh Thượng vượt
    98,9%, …".
    """
    return each * change(found, plan) / per


@districts.rule(vi="Số việc làm tăng thêm", en="Jobs more than before", better="higher")
def jobs_added(found: Count, before: Count, /, *, per: Step, each: Value) -> Amount:
    """Give *each* for every *per* jobs more than in the same period; a difference, not a per cent.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "tăng 3.604 lượt lao động so cùng kỳ".
    """
    return each * max(found - before, Number(0)) / per


@districts.rule(vi="Giảm tỷ lệ hộ nghèo", en="Reduction of poverty", better="lower")
def poverty_reduction(
    now: Rate, before: Rate, /, *, target: PercentagePoints, points: Points
) -> Points:
    """Give the standard times reduction / target, both in percentage points, at most the standard.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "giảm tỷ lệ hộ nghèo, có 4/5 huyện vượt chỉ tiêu trên
    giao".
    """
    return points * clamp((before - now) / target, 0, 1)


@districts.rule(
    vi="Vượt chỉ tiêu giảm nghèo", en="Poverty reduced beyond the target", better="lower"
)
def poverty_reduction_excess(
    now: Rate, before: Rate, /, *, target: PercentagePoints, per: Percent, each: Value
) -> Amount:
    """Give *each* for every *per* per cent of the target by which the reduction passes it.

    "Vượt" is relative to the target reduction, as all excesses of the document are.
    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "có 4/5 huyện vượt chỉ tiêu trên giao".
    """
    return each * (100 * max(before - now - target, Number(0)) / target) / per


@districts.rule(
    vi="Bao phủ bảo hiểm y tế trên mức tối thiểu",
    en="Health insurance above the least",
    better="higher",
)
def health_insurance_coverage(
    insured: Count, population: Count, /, *, above: Rate, points: Points
) -> Points:
    """Give the standard where the covered per cent of the population is above the limit, itself excluded.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "tỷ lệ tham gia bảo hiểm y tế toàn dân trong toàn Cụm
    đạt trên 70%".
    """
    if rate(insured, population) > above:
        return points
    return 0


@districts.rule(
    vi="Tham gia bảo hiểm y tế so với chỉ tiêu",
    en="Health insurance against the target",
    better="higher",
)
def health_insurance(coverage: Rate, /, *, target: RateTarget, points: Points) -> Points:
    """Give the standard times coverage / target coverage, at most the standard; both in per cent of the people.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "có 3/5 đơn vị trong Cụm đạt và vượt chỉ tiêu trên
    giao".
    """
    return points * min(coverage / target, 1)


@districts.rule(
    vi="Tham gia bảo hiểm y tế, tính cả phần vượt",
    en="Health insurance, excess included",
    better="higher",
)
def health_insurance_completion(coverage: Rate, /, *, target: RateTarget, points: Points) -> Amount:
    """Give the standard times coverage / target coverage, beyond the standard too.

    The coverage is a rate, yet the document prints it relative to its target: 121,39 % of the target.
    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "huyện An Minh đạt 121,39%, huyện An Biên đạt 110,45%,
    …".
    """
    return points * coverage / target


@districts.rule(
    vi="Vượt chỉ tiêu bảo hiểm y tế", en="Health insurance beyond the target", better="higher"
)
def health_insurance_excess(
    coverage: Rate, /, *, target: RateTarget, counted: Excess, per: Step, each: Value
) -> Amount:
    """Give *each* for every *per* by which the coverage passes its target.

    The document reads it relatively (`counted: relative`); `counted: points` takes percentage points.
    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "huyện An Minh đạt 121,39%", that is 21,39 % beyond the
    target.
    """
    return each * over(coverage, target, counted) / per
