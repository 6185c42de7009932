"""Schools and health: drop-out, standards, universal education, disease."""

from covenant_rules.plugin import Amount, Number, Points
from covenant_rules_districts import sources
from covenant_rules_districts.measures import FEW, RATE
from covenant_rules_districts.sector import Count, Rate, RateTarget, Value, districts, rate

districts.measure(
    "communes_universal",
    FEW,
    vi="Số xã đạt phổ cập tiểu học",
    en="Communes with universal education",
    merge="sum",
)
schools = districts.measure("schools", FEW, vi="Số trường học", en="Schools", merge="sum")
districts.measure(
    "schools_standard",
    FEW,
    vi="Số trường đạt chuẩn quốc gia",
    en="Schools of national standard",
    merge="sum",
    part_of=schools,
)
districts.measure(
    "schools_standard_before",
    FEW,
    vi="Số trường đạt chuẩn năm trước",
    en="Such schools a year before",
    merge="sum",
)
schools_and_units = districts.measure(
    "schools_and_units",
    FEW,
    vi="Số đơn vị, trường học",
    en="Educational units and schools",
    merge="sum",
)
districts.measure(
    "schools_green",
    FEW,
    vi="Số trường xanh - sạch - đẹp",
    en="Green and clean schools",
    merge="sum",
    part_of=schools_and_units,
)
districts.measure(
    "outbreaks",
    FEW,
    vi="Số lần dịch bệnh diện rộng",
    en="Widespread outbreaks of disease",
    merge="sum",
)


@districts.rule(
    vi="Giảm tỷ lệ trẻ em bỏ học bậc tiểu học và trung học cơ sở",
    en="School drop-out, primary and lower secondary",
    better="lower",
)
def dropout(
    primary: Rate,
    lower_secondary: Rate,
    /,
    *,
    primary_at_most: Rate,
    lower_secondary_at_most: Rate,
    points: Points,
) -> Points:
    """Give the standard where both rates are at or under what the plan allows, and else nothing.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "giảm tỷ lệ trẻ em bỏ học bậc tiểu học và trung học cơ
    sở … theo kế hoạch".
    """
    if primary <= primary_at_most and lower_secondary <= lower_secondary_at_most:
        return points
    return 0


@districts.rule(vi="Trường đạt chuẩn quốc gia", en="Schools of national standard", better="higher")
def standard_schools(
    standard: Count, schools: Count, /, *, target: RateTarget, points: Points
) -> Points:
    """Give the standard times share of the schools / target share, at most the standard.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "có 232 trường đạt chuẩn quốc gia, đạt 34,52%".
    """
    return points * min(rate(standard, schools) / target, 1)


@districts.rule(
    vi="Số trường đạt chuẩn tăng thêm", en="Schools newly of national standard", better="higher"
)
def standard_schools_added(standard: Count, before: Count, /, *, each: Value) -> Amount:
    """Give *each* for every school more than in the year before.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "tăng 31 trường so với năm học trước".
    """
    return each * max(standard - before, Number(0))


@districts.rule(
    vi="Trường xanh - sạch - đẹp và an toàn", en="Green, clean and safe schools", better="higher"
)
def green_schools(green: Count, schools: Count, /, *, target: RateTarget, points: Points) -> Points:
    """Give the standard times share of units and schools / target share, at most the standard.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "602 đơn vị, trường học đạt chuẩn xanh - sạch - đẹp và an toàn,
    … 87,75%".
    """
    return points * min(rate(green, schools) / target, 1)


@districts.rule(
    vi="Phổ cập giáo dục tiểu học ở mọi xã",
    en="Universal primary education everywhere",
    better="higher",
    wording={
        "vi": "{reached}/{communes} xã, phường, thị trấn đạt chuẩn (yêu cầu tất cả đều đạt)",
        "en": "{reached} of {communes} communes meet the standard (all must)",
    },
)
def universal_primary(reached: Count, communes: Count, /, *, points: Points) -> Points:
    """Give the standard where every commune reached the standard, and nothing where one did not.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "có 145/145 xã, phường, thị trấn đạt chuẩn quốc gia về phổ cập
    giáo dục tiểu học".
    """
    if reached >= communes:
        return points
    return 0


@districts.rule(
    vi="Không để dịch bệnh xảy ra trên diện rộng", en="No widespread disease", better="lower"
)
def no_epidemic(outbreaks: Count, /, *, points: Points) -> Points:
    """Give the standard where no disease spread widely, and nothing as soon as one did.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "khống chế kịp thời không để dịch bệnh xảy ra trên diện rộng".
    """
    if outbreaks == 0:
        return points
    return 0


dropout_primary = districts.measure(
    "dropout_primary", RATE, vi="Tỷ lệ bỏ học tiểu học", en="Drop-out, primary"
)
dropout_lower_secondary = districts.measure(
    "dropout_lower_secondary",
    RATE,
    vi="Tỷ lệ bỏ học trung học cơ sở",
    en="Drop-out, lower secondary",
)
dropout_criterion = districts.criterion(
    "dropout",
    vi="Giảm tỷ lệ trẻ em bỏ học bậc tiểu học và trung học cơ sở",
    en="School drop-out",
    source=sources.CLUSTER_2017,
    lines=[
        {
            "award": dropout,
            "with": {
                "primary_at_most": "$primary_at_most",
                "lower_secondary_at_most": "$lower_secondary_at_most",
            },
            "from": {"primary": dropout_primary, "lower_secondary": dropout_lower_secondary},
        }
    ],
    cases=[
        {
            "figures": {"dropout_primary": 1, "dropout_lower_secondary": 2},
            "with": {"primary_at_most": 1, "lower_secondary_at_most": 2},
            "gives": 10,
        }
    ],
)
