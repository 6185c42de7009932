"""Article 6: the criteria of a commune."""

from fractions import Fraction
from typing import Literal

from covenant_rules_districts.sector import Count, YesNo

from covenant_rules.plugin import Amount
from covenant_rules_communes.classification import figures as f
from covenant_rules_communes.classification import titles
from covenant_rules_communes.classification.clauses import at_least, beyond, clause, if_so, steps
from covenant_rules_communes.sector import communes

IN_MOUNTAINS = Fraction(3, 4)


@communes.rule(
    vi="Điểm quy mô dân số của xã",
    en="A commune's points for population",
    better="higher",
    wording={
        "vi": "{residents} người, miền núi: {mountainous} "
        "(đến 16.000 người được 10 điểm, thêm 1.000 người thêm 0,5, tối đa 25)",
        "en": "{residents} people, in the mountains: {mountainous} "
        "(10 points up to 16,000, then 0.5 for each 1,000, at most 25)",
    },
)
def commune_population_points(
    residents: Count,
    mountainous: YesNo,
    /,
    *,
    mountains: Literal["threshold_and_step", "threshold"],
) -> Amount:
    """Give 10 points up to 16,000 people, then 0.5 for each 1,000, at most 25.

    A mountain commune takes "75 %" of that. *mountains* says whether of both numbers of people, or of the first.
    """
    threshold = Fraction(16_000)
    step = Fraction(1_000)
    if mountainous:
        threshold *= IN_MOUNTAINS
        if mountains == "threshold_and_step":
            step *= IN_MOUNTAINS
    return min(10 + max(residents - threshold, Fraction(0)) / step / 2, Fraction(25))


population = clause(
    "commune_population",
    "khoản 1 Điều 6",
    titles.POPULATION,
    25,
    {
        "award": commune_population_points,
        "with": {"mountains": "$mountains"},
        "from": {"residents": f.residents, "mountainous": f.mountainous},
    },
    [
        ({f.residents: 16_000, f.mountainous: False}, 10),
        ({f.residents: 18_500, f.mountainous: False}, "11.25"),
        ({f.residents: 60_000, f.mountainous: False}, 25),
        ({f.residents: 13_500, f.mountainous: True}, 11),
    ],
    defaults={"mountains": "threshold_and_step"},
    reading={
        "vi": "Xã miền núi: 75 % của cả hai mức, tức 12.000 và 750 người; "
        "trừ khi giao ước chọn `mountains: threshold` (12.000 và 1.000).",
        "en": "A mountain commune takes 75 % of both numbers, 12,000 and 750 people, "
        "unless the covenant chooses `mountains: threshold` (12,000 and 1,000).",
    },
)
area = clause(
    "commune_area",
    "khoản 2 Điều 6",
    titles.AREA,
    25,
    steps(f.area, base=10, threshold=30, step=5, each="0.5", most=25),
    [({f.area: 30}, 10), ({f.area: "42.5"}, "11.25"), ({f.area: 200}, 25)],
)
budget = clause(
    "commune_budget",
    "điểm a khoản 3 Điều 6",
    titles.BUDGET,
    10,
    {
        "best_of": [
            if_so(f.self_balancing, 10),
            steps(f.own_revenue, base=3, threshold=40, step=5, each="0.5", most=8),
        ]
    },
    [
        ({f.self_balancing: True}, 10),
        ({f.self_balancing: False, f.own_revenue: 55}, "4.5"),
        ({f.self_balancing: False, f.own_revenue: 99}, 8),
    ],
)
economy = clause(
    "commune_economy",
    "điểm b khoản 3 Điều 6",
    titles.ECONOMY,
    5,
    steps(f.industry_and_services, base=3, threshold=50, step=5, each="0.5", most=5),
    [({f.industry_and_services: 62}, "4.2")],
)
labour = clause(
    "commune_labour",
    "điểm c khoản 3 Điều 6",
    titles.LABOUR,
    5,
    steps(f.non_farm_labour, base=3, threshold=50, step=5, each="0.5", most=5),
    [({f.non_farm_labour: 55}, "3.5")],
)
poverty = clause(
    "commune_poverty",
    "điểm d khoản 3 Điều 6",
    titles.POVERTY,
    5,
    steps(f.poverty_rate, base=3, threshold="4.5", step=1, each=1, most=5, better="lower"),
    [({f.poverty_rate: 6}, 3), ({f.poverty_rate: 3}, "4.5"), ({f.poverty_rate: 0}, 5)],
)
water = clause(
    "commune_water",
    "điểm đ khoản 3 Điều 6",
    titles.WATER,
    5,
    steps(f.clean_water, base=3, threshold=70, step=5, each="0.5", most=5),
    [({f.clean_water: 80}, 4)],
)
ONLINE = steps(
    f.fully_online, base=3, threshold={"from": f.province_online}, step="0.5", each="0.25", most=5
)
online = clause(
    "commune_online",
    "điểm e khoản 3 Điều 6",
    titles.ONLINE,
    5,
    ONLINE,
    [
        ({f.fully_online: 41, f.province_online: 40}, "3.5"),
        ({f.fully_online: 41, f.province_online: 60}, 3),
    ],
)
signing = clause(
    "commune_signing",
    "điểm g khoản 3 Điều 6",
    titles.SIGNING,
    5,
    steps(f.signed_digitally, base=3, threshold=70, step=5, each="0.5", most=5),
    [({f.signed_digitally: 85}, "4.5")],
)
minorities = clause(
    "commune_minorities",
    "điểm a khoản 4 Điều 6",
    ("Người dân tộc thiểu số", "Ethnic minorities"),
    3,
    {
        "sum": [
            at_least(f.ethnic_minorities, 20, 2),
            beyond(f.ethnic_minorities, 30, step=5, each="0.25", most=1),
        ]
    },
    [
        ({f.ethnic_minorities: 19}, 0),
        ({f.ethnic_minorities: 20}, 2),
        ({f.ethnic_minorities: 40}, "2.5"),
        ({f.ethnic_minorities: 90}, 3),
    ],
)
border = clause(
    "commune_border",
    "điểm b khoản 4 Điều 6",
    ("Biên giới trên đất liền", "Land border"),
    3,
    if_so(f.land_border, 3),
    [({f.land_border: True}, 3)],
)
heritage = clause(
    "commune_heritage",
    "điểm c khoản 4 Điều 6",
    titles.HERITAGE,
    2,
    if_so(f.heritage, 2),
    [({f.heritage: True}, 2)],
)
safe_zone = clause(
    "commune_safe_zone",
    "điểm d khoản 4 Điều 6",
    titles.SAFE_ZONE,
    2,
    if_so(f.safe_zone, 2),
    [({f.safe_zone: True}, 2)],
)

CLAUSE_3 = {
    "a": budget,
    "b": economy,
    "c": labour,
    "d": poverty,
    "đ": water,
    "e": online,
    "g": signing,
}
CLAUSE_4 = {"a": minorities, "b": border, "c": heritage, "d": safe_zone}
