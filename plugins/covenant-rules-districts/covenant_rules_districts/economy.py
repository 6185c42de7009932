"""Economy: budget, capital spending, output and trade, visitors."""

from covenant_rules.plugin import Amount, Points, clamp, percent_of
from covenant_rules_districts import _released_lines, sources
from covenant_rules_districts.measures import MONEY, PEOPLE
from covenant_rules_districts.sector import (
    MOST_OF_A_PLAN,
    Count,
    Money,
    Percent,
    RateTarget,
    Value,
    change,
    completion,
    districts,
    fall,
    rate,
)

budget_collected = districts.measure(
    "budget_collected",
    MONEY,
    vi="Thu ngân sách (triệu đồng)",
    en="Budget collected (million VND)",
    merge="sum",
)
budget_plan = districts.measure(
    "budget_plan",
    MONEY,
    vi="Kế hoạch thu (triệu đồng)",
    en="Budget planned (million VND)",
    merge="sum",
)
budget_revenue_criterion = districts.criterion(
    "budget_revenue",
    vi="Tổng thu ngân sách trên địa bàn",
    en="Budget revenue",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(budget_collected, budget_plan, if_zero=100, at_most=MOST_OF_A_PLAN),
        "better": "higher",
        "target": 100,
        "below": "proportion",
    },
    cases=[
        {"figures": {"budget_collected": 120, "budget_plan": 100}, "with": {"each": 1}, "gives": 12}
    ],
    **_released_lines.BUDGET_REVENUE,
)

districts.measure(
    "budget_before",
    MONEY,
    vi="Thu ngân sách cùng kỳ (triệu đồng)",
    en="Budget before (million VND)",
    merge="sum",
)

capital_disbursed = districts.measure(
    "capital_disbursed",
    MONEY,
    vi="Vốn đã giải ngân (triệu đồng)",
    en="Capital disbursed (million VND)",
    merge="sum",
)
capital_allocated = districts.measure(
    "capital_allocated",
    MONEY,
    vi="Vốn được giao (triệu đồng)",
    en="Capital allocated (million VND)",
    merge="sum",
)
disbursement_criterion = districts.criterion(
    "disbursement",
    vi="Tỷ lệ giải ngân vốn xây dựng cơ bản trên địa bàn",
    en="Capital spending disbursed",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(
            capital_disbursed, capital_allocated, if_zero=100, at_most=MOST_OF_A_PLAN
        ),
        "better": "higher",
    },
    cases=[
        {
            "figures": {"capital_disbursed": 80, "capital_allocated": 100},
            "with": {"target": 80},
            "gives": 10,
        }
    ],
    **_released_lines.DISBURSEMENT,
)

districts.measure(
    "gross_product",
    MONEY,
    vi="Tổng sản phẩm (triệu đồng)",
    en="Gross product (million VND)",
    merge="sum",
)
districts.measure(
    "gross_product_before",
    MONEY,
    vi="Tổng sản phẩm cùng kỳ (triệu đồng)",
    en="Product before (million VND)",
    merge="sum",
)
districts.measure(
    "retail_sold",
    MONEY,
    vi="Bán lẻ và dịch vụ (triệu đồng)",
    en="Retail sold (million VND)",
    merge="sum",
)
districts.measure(
    "retail_plan",
    MONEY,
    vi="Kế hoạch bán lẻ (triệu đồng)",
    en="Retail planned (million VND)",
    merge="sum",
)
districts.measure(
    "exported", MONEY, vi="Xuất khẩu (triệu đồng)", en="Exported (million VND)", merge="sum"
)
districts.measure(
    "exports_plan",
    MONEY,
    vi="Kế hoạch xuất khẩu (triệu đồng)",
    en="Exports planned (million VND)",
    merge="sum",
)
districts.measure(
    "imported", MONEY, vi="Nhập khẩu (triệu đồng)", en="Imported (million VND)", merge="sum"
)
districts.measure(
    "imports_plan",
    MONEY,
    vi="Kế hoạch nhập khẩu (triệu đồng)",
    en="Imports planned (million VND)",
    merge="sum",
)
districts.measure(
    "visitors_received", PEOPLE, vi="Tổng lượt khách du lịch", en="Visitors", merge="sum"
)
districts.measure(
    "visitors_plan", PEOPLE, vi="Kế hoạch lượt khách du lịch", en="Visitors planned", merge="sum"
)
districts.measure(
    "visitors_before",
    PEOPLE,
    vi="Lượt khách cùng kỳ",
    en="Visitors in the same period",
    merge="sum",
)


@districts.rule(
    vi="Thu ngân sách so với kế hoạch", en="Budget revenue against the plan", better="higher"
)
def budget_revenue(collected: Money, plan: Money, /, *, points: Points) -> Points:
    """Give the standard times collected / plan, at most the standard; both in one scale of money.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "Tổng thu ngân sách ước đạt 57,75% dự toán".
    """
    return points * min(completion(collected, plan), 1)


@districts.rule(
    vi="Thu ngân sách, tính cả phần vượt kế hoạch",
    en="Budget revenue, excess included",
    better="higher",
)
def budget_revenue_completion(collected: Money, plan: Money, /, *, points: Points) -> Amount:
    """Give the standard times collected / plan, beyond the standard too.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "Tổng thu ngân sách … 192,583 tỷ đồng đạt 141,29% kế
    hoạch giao".
    """
    return points * completion(collected, plan)


@districts.rule(
    vi="Vượt kế hoạch thu ngân sách", en="Budget revenue beyond the plan", better="higher"
)
def budget_revenue_excess(collected: Money, plan: Money, /, *, per: Percent, each: Value) -> Amount:
    """Give *each* for every *per* per cent of the plan that was collected beyond it.

    "Vượt" is relative to the plan: an excess of money cannot be percentage points.
    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "huyện Gò Quao vượt 50,8%, huyện Vĩnh Thuận vượt 44%,
    …".
    """
    return each * change(collected, plan) / per


@districts.rule(
    vi="Tăng thu ngân sách so với cùng kỳ", en="Growth of budget revenue", better="higher"
)
def budget_revenue_growth(
    collected: Money, before: Money, /, *, per: Percent, each: Value
) -> Amount:
    """Give *each* for every *per* per cent by which revenue grew on the same period, relatively.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "Tổng thu ngân sách … tăng 15,35% so cùng kỳ".
    """
    return each * change(collected, before) / per


@districts.rule(
    vi="Tỷ lệ giải ngân vốn xây dựng cơ bản", en="Capital spending disbursed", better="higher"
)
def disbursement(
    disbursed: Money, allocated: Money, /, *, target: RateTarget, points: Points
) -> Points:
    """Give the standard from the target rate on, the target included, and else nothing.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "có 4/5 đơn vị đạt từ 80% trở lên".
    """
    if rate(disbursed, allocated) >= target:
        return points
    return 0


@districts.rule(
    vi="Tốc độ tăng tổng sản phẩm trên địa bàn", en="Growth of the gross product", better="higher"
)
def gross_product_growth(
    product: Money, before: Money, /, *, target: Percent, points: Points
) -> Points:
    """Give the standard times growth / target growth, both in per cent of the same period, at most the standard.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "Tổng sản phẩm trên địa bàn (GRDP) … tăng 8,52% so cùng kỳ".
    """
    return points * clamp(change(product, before) / target, 0, 1)


@districts.rule(
    vi="Bán lẻ hàng hóa và doanh thu dịch vụ", en="Retail sales and services", better="higher"
)
def retail(sold: Money, plan: Money, /, *, points: Points) -> Points:
    """Give the standard times sold / plan, at most the standard.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "tổng mức bán lẻ hàng hóa và doanh thu dịch vụ ước đạt 50,16%
    kế hoạch".
    """
    return points * min(completion(sold, plan), 1)


@districts.rule(vi="Tăng mức bán lẻ so với cùng kỳ", en="Growth of retail sales", better="higher")
def retail_growth(sold: Money, before: Money, /, *, per: Percent, each: Value) -> Amount:
    """Give *each* for every *per* per cent by which sales grew on the same period, relatively.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "tăng 14,65% so cùng kỳ".
    """
    return each * change(sold, before) / per


@districts.rule(vi="Kim ngạch xuất khẩu", en="Exports", better="higher")
def exports(exported: Money, plan: Money, /, *, points: Points) -> Points:
    """Give the standard times exported / plan, at most the standard.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "Tổng kim ngạch xuất khẩu ước đạt 51,71% kế hoạch".
    """
    return points * min(completion(exported, plan), 1)


@districts.rule(vi="Tăng kim ngạch xuất khẩu", en="Growth of exports", better="higher")
def exports_growth(exported: Money, before: Money, /, *, per: Percent, each: Value) -> Amount:
    """Give *each* for every *per* per cent by which exports grew on the same period, relatively.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "tăng 45,03% so cùng kỳ".
    """
    return each * change(exported, before) / per


@districts.rule(vi="Kim ngạch nhập khẩu", en="Imports", better="higher")
def imports(imported: Money, plan: Money, /, *, points: Points) -> Points:
    """Give the standard times imported / plan, at most the standard.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "tổng kim ngạch nhập khẩu ước đạt đạt 74% kế hoạch".
    """
    return points * min(completion(imported, plan), 1)


@districts.rule(vi="Giảm kim ngạch nhập khẩu", en="Fall of imports", better="lower")
def imports_fall(imported: Money, before: Money, /, *, per: Percent, each: Value) -> Amount:
    """Give *each* for every *per* per cent by which imports fell on the same period, relatively.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "nhập khẩu … giảm 1,12% so cùng kỳ".
    """
    return each * fall(imported, before) / per


@districts.rule(vi="Lượt khách du lịch", en="Visitors", better="higher")
def visitors(received: Count, plan: Count, /, *, points: Points) -> Points:
    """Give the standard times visitors / plan, at most the standard; international visitors alike.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "3,83 triệu lượt, đạt 54,1% kế hoạch"; "khách quốc tế 308 ngàn
    lượt, đạt 71,8%".
    """
    return points * min(completion(received, plan), 1)


@districts.rule(vi="Tăng lượt khách du lịch", en="Growth of visitors", better="higher")
def visitors_growth(received: Count, before: Count, /, *, per: Percent, each: Value) -> Amount:
    """Give *each* for every *per* per cent by which visitors grew on the same period, relatively.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "tăng 21,2% so cùng kỳ"; "khách quốc tế … tăng 59,8%".
    """
    return each * change(received, before) / per
