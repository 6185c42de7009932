"""Article 9: priority points, of which only the highest count."""

from covenant_rules_communes.classification import figures as f
from covenant_rules_communes.classification import titles
from covenant_rules_communes.classification.clauses import Line, at_least, beyond, clause, if_so

BY_POPULATION = {
    "sum": [
        at_least(f.population_of_standard, 300, 5, "bonus"),
        beyond(f.population_of_standard, 300, step=50, each="0.5", most=5, effect="bonus"),
    ]
}
BY_ROLE = {
    "bonus": "core.levels",
    "with": {"levels": dict(zip(f.ROLES, (0, 3, 5, 10), strict=True))},
    "from": {"level": f.role},
}
ORDINARY = {f.population_of_standard: 100, f.strategic: False, f.role: f.ROLES[0]}


def _highest(*by_area: Line) -> Line:
    return {"best_of": [BY_POPULATION, *by_area, if_so(f.strategic, 10, "bonus"), BY_ROLE]}


commune = clause(
    "commune_priority",
    "Điều 9",
    titles.PRIORITY,
    0,
    _highest(at_least(f.area_of_standard, 300, 10, "bonus")),
    [
        ({**ORDINARY, f.area_of_standard: 299}, 0),
        ({**ORDINARY, f.area_of_standard: 300}, 10),
        (
            {
                **ORDINARY,
                f.area_of_standard: 100,
                f.population_of_standard: 375,
                f.role: f.ROLES[2],
            },
            "5.75",
        ),
    ],
)
ward = clause(
    "ward_priority",
    "Điều 9",
    titles.PRIORITY,
    0,
    _highest(at_least(f.area, 42, 10, "bonus")),
    [({**ORDINARY, f.area: 42}, 10), ({**ORDINARY, f.area: 41, f.role: f.ROLES[1]}, 3)],
)
special_zone = clause(
    "special_zone_priority",
    "Điều 9",
    titles.PRIORITY,
    0,
    _highest(),
    [({**ORDINARY, f.strategic: True}, 10), ({**ORDINARY, f.population_of_standard: 900}, 10)],
    reading={
        "vi": "Khoản 2 chỉ nêu tỉnh, xã và phường, nên đặc khu không có điểm ưu tiên về diện tích.",
        "en": "Clause 2 names provinces, communes and wards, so a special zone gets no priority for its area.",
    },
)
