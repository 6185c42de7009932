"""Article 7: the criteria of a ward."""

from fractions import Fraction

from covenant_rules_districts.sector import Count, YesNo

from covenant_rules.plugin import Amount
from covenant_rules_communes.classification import figures as f
from covenant_rules_communes.classification import titles
from covenant_rules_communes.classification.article_6 import ONLINE
from covenant_rules_communes.classification.clauses import at_least, beyond, clause, if_so, steps
from covenant_rules_communes.sector import communes


@communes.rule(
    vi="Điểm quy mô dân số của phường",
    en="A ward's points for population",
    wording={
        "vi": "{residents} người, thuộc thành phố trung ương: {in_central_city} "
        "(đến 21.000 người, ở tỉnh 14.000, được 10 điểm; thêm 1.000 người thêm 0,5, tối đa 25)",
        "en": "{residents} people, in a centrally run city: {in_central_city} "
        "(10 points up to 21,000, in a province 14,000; then 0.5 for each 1,000, at most 25)",
    },
)
def ward_population_points(residents: Count, in_central_city: YesNo, /) -> Amount:
    """Give 10 points up to 21,000 people (14,000 in a province), then 0.5 for each 1,000, at most 25."""
    threshold = 21_000 if in_central_city else 14_000
    return min(10 + max(residents - threshold, Fraction(0)) / 1_000 / 2, Fraction(25))


population = clause(
    "ward_population",
    "khoản 1 Điều 7",
    titles.POPULATION,
    25,
    {
        "award": ward_population_points,
        "from": {"residents": f.residents, "in_central_city": f.in_central_city},
    },
    [
        ({f.residents: 22_500, f.in_central_city: True}, "10.75"),
        ({f.residents: 22_500, f.in_central_city: False}, "14.25"),
        ({f.residents: 90_000, f.in_central_city: True}, 25),
    ],
)
area = clause(
    "ward_area",
    "khoản 2 Điều 7",
    titles.AREA,
    25,
    steps(f.area, base=10, threshold="5.5", step=1, each="0.5", most=25),
    [({f.area: 3}, 10), ({f.area: 12}, "13.25")],
)
budget = clause(
    "ward_budget",
    "điểm a khoản 3 Điều 7",
    titles.BUDGET,
    10,
    {
        "best_of": [
            if_so(f.self_balancing, 10),
            steps(f.own_revenue, base=3, threshold=50, step=5, each="0.5", most=8),
        ]
    },
    [({f.self_balancing: True}, 10), ({f.self_balancing: False, f.own_revenue: 55}, "3.5")],
)
economy = clause(
    "ward_economy",
    "điểm b khoản 3 Điều 7",
    titles.ECONOMY,
    5,
    steps(f.industry_and_services, base=3, threshold=70, step=2, each="0.25", most=5),
    [({f.industry_and_services: 76}, "3.75")],
)
labour = clause(
    "ward_labour",
    "điểm c khoản 3 Điều 7",
    titles.LABOUR,
    5,
    steps(f.non_farm_labour, base=3, threshold=60, step=5, each="0.5", most=5),
    [({f.non_farm_labour: 70}, 4)],
)
water = clause(
    "ward_water",
    "điểm d khoản 3 Điều 7",
    titles.WATER,
    5,
    steps(f.piped_water, base=3, threshold=70, step=5, each="0.5", most=5),
    [({f.piped_water: 75}, "3.5")],
)
poverty = clause(
    "ward_poverty",
    "điểm đ khoản 3 Điều 7",
    titles.POVERTY,
    5,
    steps(f.poverty_rate, base=3, threshold=4, step="0.5", each="0.5", most=5, better="lower"),
    [({f.poverty_rate: 3}, 4)],
)
online = clause(
    "ward_online",
    "điểm e khoản 3 Điều 7",
    titles.ONLINE,
    5,
    ONLINE,
    [({f.fully_online: 50, f.province_online: 40}, 5)],
)
signing = clause(
    "ward_signing",
    "điểm g khoản 3 Điều 7",
    titles.SIGNING,
    5,
    steps(f.signed_digitally, base=3, threshold=80, step=5, each="0.5", most=5),
    [({f.signed_digitally: 85}, "3.5")],
)
temporary = clause(
    "ward_temporary_residents",
    "điểm a khoản 4 Điều 7",
    ("Dân số tạm trú", "Temporary residents"),
    3,
    {
        "sum": [
            at_least(f.temporary_residents, 10, 2),
            beyond(f.temporary_residents, 20, step=5, each="0.25", most=1),
        ]
    },
    [
        ({f.temporary_residents: 9}, 0),
        ({f.temporary_residents: 10}, 2),
        ({f.temporary_residents: 25}, "2.25"),
    ],
)
mountains = clause(
    "ward_mountains",
    "điểm b khoản 4 Điều 7",
    ("Khu vực miền núi", "Mountainous area"),
    3,
    if_so(f.mountainous, 3),
    [({f.mountainous: True}, 3)],
)
heritage = clause(
    "ward_heritage",
    "điểm c khoản 4 Điều 7",
    titles.HERITAGE,
    2,
    if_so(f.heritage, 2),
    [({f.heritage: True}, 2)],
)
safe_zone = clause(
    "ward_safe_zone",
    "điểm d khoản 4 Điều 7",
    titles.SAFE_ZONE,
    2,
    if_so(f.safe_zone, 2),
    [({f.safe_zone: False}, 0)],
)

CLAUSE_3 = {
    "a": budget,
    "b": economy,
    "c": labour,
    "d": water,
    "đ": poverty,
    "e": online,
    "g": signing,
}
CLAUSE_4 = {"a": temporary, "b": mountains, "c": heritage, "d": safe_zone}
