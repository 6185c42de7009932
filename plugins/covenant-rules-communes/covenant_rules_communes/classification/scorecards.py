"""Articles 4 and 8: the four scorecards, and the classes that their points give."""

from collections.abc import Mapping
from types import ModuleType
from typing import Any

from covenant_rules.plugin import Ready
from covenant_rules_communes.classification import article_6, article_7, article_9, titles
from covenant_rules_communes.classification import figures as f
from covenant_rules_communes.classification.clauses import clause, decree_307
from covenant_rules_communes.sector import communes

Values = dict[str, Any]

zone_factors = clause(
    "special_zone_factors",
    "khoản 2 Điều 8",
    titles.SPECIAL_FACTORS,
    10,
    {"award": "core.full"},
    [({}, 10)],
)


def _title(vi: str, en: str) -> dict[str, str]:
    return {"vi": vi, "en": en}


def _content(number: str, title: tuple[str, str], clauses: Mapping[str, Ready]) -> Values:
    criteria = [
        {"id": f"{number}.{letter}", "use": ready, "points": ready.points}
        for letter, ready in clauses.items()
    ]
    points = sum(ready.points or 0 for ready in clauses.values())
    return {"id": number, "title": _title(*title), "points": points, "criteria": criteria}


def _class(name: str, points: str, article: str) -> Values:
    title = _title(f"Loại {name}", f"Class {name}")
    source = str(decree_307(article))
    return {"id": f"loai-{name.lower()}", "title": title, "points": points, "source": source}


CLASSES = [
    _class("I", ">= 75", "khoản 5 Điều 4"),
    _class("II", "60 ..< 75", "khoản 6 Điều 4"),
    _class("III", "< 60", "khoản 7 Điều 4"),
]
SPECIAL_CLASS = {
    "id": "loai-dac-biet",
    "title": _title("Loại đặc biệt", "Special class"),
    "points": ">= 90",
    "when": [
        {"without_bonus": ">= 90"},
        {"measure": {"of": f.large, "is": 1}},
        {"any": [{"measure": {"of": f.strategic, "is": 1}}, {"measure": {"of": f.role, "is": 3}}]},
    ],
    "otherwise": "next",
    "source": str(decree_307("khoản 4 Điều 4")),
}
# Such a special zone is of class III, whatever its points.
FEW_RESIDENTS = {
    "id": "duoi-1000-nguoi",
    "title": _title("Dân số thường trú dưới 1.000 người", "Under 1,000 permanent residents"),
    "when": [{"measure": {"of": f.permanent_residents, "is": "< 1000"}}],
    "source": str(decree_307("khoản 3 Điều 8")),
}


def _scorecard(name: str, *, vi: str, en: str, article: ModuleType, priority: Ready) -> Ready:
    """Declare the scorecard that takes its first three contents from *article*."""
    is_zone = priority is article_9.special_zone
    is_commune = priority is article_9.commune
    covenant_id = f"phan-loai-{name.replace('_', '-')}"
    covenant = {
        "covenant": covenant_id,
        "edition": "2025",
        "title": _title(vi, en),
        "source": "Nghị định 307/2025/NĐ-CP",
        "scale": 100,
        # Article 4.1 rounds each criterion to two decimals. That a half goes up is our reading.
        "rounding": {"decimals": 2, "mode": "half_up", "at": "criterion"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "contents": [
            _content("1", titles.POPULATION, {"a": article.population}),
            _content("2", titles.AREA, {"a": article.area}),
            _content(
                "3",
                ("Điều kiện phát triển kinh tế - xã hội", "Social and economic conditions"),
                article.CLAUSE_3,
            ),
            _content(
                "4", titles.SPECIAL_FACTORS, {"a": zone_factors} if is_zone else article.CLAUSE_4
            ),
            _content("5", titles.PRIORITY, {"a": priority}),
        ],
    }
    classes = CLASSES if is_commune else [SPECIAL_CLASS, *CLASSES]
    awards: Values = {"covenant": covenant_id, "compare": "rounded", "classes": classes}
    if is_zone:
        awards |= {"vetoes": [FEW_RESIDENTS], "vetoed": "loai-iii"}
    source = decree_307("Điều 4, Điều 6 đến Điều 9")
    return communes.scorecard(
        f"{name}_classification", vi=vi, en=en, source=source, covenant=covenant, awards=awards
    )


commune = _scorecard(
    "commune",
    vi="Phân loại xã",
    en="Classification of communes",
    article=article_6,
    priority=article_9.commune,
)
ward = _scorecard(
    "ward",
    vi="Phân loại phường",
    en="Classification of wards",
    article=article_7,
    priority=article_9.ward,
)
special_zone = _scorecard(
    "special_zone",
    vi="Phân loại đặc khu chưa được công nhận loại đô thị",
    en="Classification of special zones that are not urban",
    article=article_6,
    priority=article_9.special_zone,
)
urban_special_zone = _scorecard(
    "urban_special_zone",
    vi="Phân loại đặc khu được công nhận loại đô thị",
    en="Classification of urban special zones",
    article=article_7,
    priority=article_9.special_zone,
)
