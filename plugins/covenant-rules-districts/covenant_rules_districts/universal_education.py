"""Universal education and literacy of a district, from the levels of its communes."""

from datetime import date
from typing import Annotated

from covenant_rules.plugin import Citation, Measure, Number, Quantity, Ready, percent_of
from covenant_rules_districts.countryside import communes
from covenant_rules_districts.measures import FEW
from covenant_rules_districts.sector import Count, Rate, districts

LEVELS = Quantity("level", low=0, high=3, names=("chưa đạt", "mức độ 1", "mức độ 2", "mức độ 3"))
Level = Annotated[Number, LEVELS]


def decree_20(article: str, until: date | None = None) -> Citation:
    """Return an article of the decree on universal education and literacy."""
    since = date(2014, 5, 15)
    return Citation(
        "Nghị định 20/2014/NĐ-CP",
        article,
        read="text",
        since=since,
        until=until,
        copied=date(2025, 2, 28),
        binds={"vi": "đơn vị hành chính cấp huyện", "en": "districts"},
        fixes={"vi": "tỷ lệ số xã của từng mức độ", "en": "the share of communes for each level"},
    )


@districts.rule(
    vi="Mức độ phổ cập của huyện",
    en="A district's level of universal education",
    terms={
        "vi": "mức độ 3 khi từ {for_third} số xã đạt mức độ 3; mức độ 2 khi từ {for_second} số xã đạt mức độ 2 trở "
        "lên; mức độ 1 khi từ {for_first} số xã đạt mức độ 1 trở lên",
        "en": "level 3 where {for_third} of the communes have level 3; level 2 where {for_second} have level 2 or "
        "above; level 1 where {for_first} have level 1 or above",
    },
)
def education_level(
    communes: Count,
    first: Count,
    second: Count,
    third: Count,
    /,
    *,
    for_first: Rate,
    for_second: Rate,
    for_third: Rate,
) -> Level:
    """Return the highest level that enough communes reach; a commune counts for its level and those below."""
    if communes == 0:
        return Number(0)
    if 100 * third >= for_third * communes:
        return Number(3)
    if 100 * second >= for_second * communes:
        return Number(2)
    if 100 * first >= for_first * communes:
        return Number(1)
    return Number(0)


def _communes(name: str, vi: str, en: str, part_of: Measure) -> Measure:
    return districts.measure(
        f"communes_{name}",
        FEW,
        vi=f"Số xã đạt chuẩn {vi}",
        en=f"Communes with {en}",
        merge="sum",
        part_of=part_of,
    )


def _by_levels(
    name: str,
    *,
    vi: str,
    en: str,
    article: str,
    shares: tuple[int, int, int],
    cases: dict[tuple[int, int, int], str],
) -> Ready:
    """Declare a district's level with its measures; *cases* give the level for so many of 20 communes."""
    first = _communes(f"{name}_1", f"{vi} từ mức độ 1", f"{en}, level 1 or above", communes)
    second = _communes(f"{name}_2", f"{vi} từ mức độ 2", f"{en}, level 2 or above", first)
    third = _communes(f"{name}_3", f"{vi} mức độ 3", f"{en}, level 3", second)
    level = districts.measure(
        f"{name}_level",
        LEVELS,
        vi=f"Mức độ {vi}",
        en=f"Level of {en}",
        rule=education_level,
        from_={"communes": communes, "first": first, "second": second, "third": third},
        with_=dict(zip(("for_first", "for_second", "for_third"), shares, strict=True)),
    )
    worked = []
    for counts, reached in cases.items():
        figures = {communes: 20, first: counts[0], second: counts[1], third: counts[2]}
        worked += level_cases(figures, reached)
    return districts.criterion(
        f"{name}_education",
        vi=f"Huyện đạt chuẩn {vi}",
        en=f"The district has {en}",
        source=decree_20(article, districts.until),
        indicator={"figure": level, "better": "higher"},
        cases=worked,
    )


def level_cases(
    figures: object, reached: str, names: tuple[str, ...] = LEVELS.names
) -> list[dict[str, object]]:
    """Return the cases that say: these figures reach this level, and not the next."""
    position = names.index(reached)
    targets = zip(names[position:], (10, 0), strict=False)
    return [
        {"figures": figures, "with": {"target": name}, "gives": points} for name, points in targets
    ]


primary_education = _by_levels(
    "primary",
    vi="phổ cập giáo dục tiểu học",
    en="universal primary education",
    article="khoản 3 Điều 9, khoản 2 Điều 10, khoản 2 Điều 11",
    shares=(90, 90, 90),
    cases={(18, 18, 18): "mức độ 3", (20, 18, 17): "mức độ 2", (17, 17, 17): "chưa đạt"},
)
lower_secondary_education = _by_levels(
    "lower_secondary",
    vi="phổ cập giáo dục trung học cơ sở",
    en="universal lower secondary education",
    article="khoản 3 Điều 14, khoản 2 Điều 15, khoản 2 Điều 16",
    shares=(90, 95, 100),
    cases={
        (20, 20, 20): "mức độ 3",
        (19, 19, 19): "mức độ 2",
        (18, 18, 18): "mức độ 1",
        (17, 17, 17): "chưa đạt",
    },
)


def _nine_tenths(name: str, *, vi: str, en: str, article: str) -> Ready:
    """Declare a standard that a district has with 90 % of its communes."""
    reached = _communes(name, vi, en, communes)
    return districts.criterion(
        name,
        vi=f"Huyện đạt chuẩn {vi}",
        en=f"The district has {en}",
        source=decree_20(article, districts.until),
        indicator={
            "figure": percent_of(reached, communes, if_zero=0),
            "better": "higher",
            "target": 90,
        },
        cases=[
            {"figures": {communes: 20, reached: 18}, "gives": 10},
            {"figures": {communes: 20, reached: 17}, "gives": 0},
        ],
    )


preschool_education = _nine_tenths(
    "preschool_education",
    vi="phổ cập giáo dục mầm non cho trẻ em 5 tuổi",
    en="universal preschool education at five",
    article="khoản 3 Điều 6",
)
literacy_1 = _nine_tenths(
    "literacy_1", vi="xóa mù chữ mức độ 1", en="literacy of level 1", article="khoản 2 Điều 20"
)
literacy_2 = _nine_tenths(
    "literacy_2", vi="xóa mù chữ mức độ 2", en="literacy of level 2", article="khoản 2 Điều 21"
)

# No criterion needs these two, but programs may import them.
COMMUNES = communes.id


def reaches(level: Measure) -> dict[str, object]:
    """Return a line that gives the standard from the level that the covenant sets as `target`."""
    return {
        "award": "core.target_met",
        "with": {"target": "$target", "better": "higher"},
        "from": {"actual": level},
    }
