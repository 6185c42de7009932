"""Physical fitness of a basic unit, and of a battalion or higher unit."""

from datetime import date
from typing import Annotated, Literal

from covenant_rules.plugin import Citation, Measure, Number, Quantity, Ready
from covenant_rules_military.base import Count, CountTarget, military
from covenant_rules_military.measures import CASES

CLASSES = Quantity("level", low=0, high=3, names=("không đạt", "đạt yêu cầu", "khá", "giỏi"))
FitnessClass = Annotated[Number, CLASSES]
FAILED, PASSED, GOOD, EXCELLENT = map(Number, range(4))
AT_LEAST_ONE = Quantity("count", low=1, high=1_000_000)
CIRCULAR = Citation(
    "Thông tư liên tịch 32/2009/TTLT-BQP-BVHTTDL",
    "điểm b khoản 2 Điều 2",
    read="text",
    since=date(2009, 8, 6),
    copied=date(2025, 2, 28),
    binds={"vi": "các đơn vị quân đội", "en": "units of the army"},
    fixes={"vi": "các tỷ lệ của từng loại thể lực", "en": "the rates of each class of fitness"},
)


def _count(name: str, vi: str, en: str, part_of: Measure) -> Measure:
    return military.measure(name, CASES, vi=vi, en=en, merge="sum", part_of=part_of)


@military.rule(
    vi="Loại thể lực của đơn vị cơ sở",
    en="Fitness class of a basic unit",
    terms={
        "vi": "giỏi khi từ 95 % quân số đạt yêu cầu và từ 50 % giỏi; khá khi từ 90 % đạt yêu cầu và từ 50 % khá, "
        "giỏi; đạt yêu cầu khi từ 85 % đạt yêu cầu",
        "en": "“giỏi” where 95 % pass and 50 % are excellent; “khá” where 90 % pass and 50 % are good or better; "
        "“đạt yêu cầu” where 85 % pass",
    },
)
def basic_fitness(
    tested: CountTarget,
    passed: Count,
    good: Count,
    excellent: Count,
    /,
    *,
    half_of: Literal["tested", "passed"],
) -> FitnessClass:
    """Return the class of a basic unit.

    Excellent: 95 % pass and half are excellent. Good: 90 % pass and half are good or better. Pass: 85 % pass.
    "Trong đó" leaves open whether that is half of those tested or of those who passed; *half_of* says which.
    """
    base = tested if half_of == "tested" else passed
    if 100 * passed >= 95 * tested and 2 * excellent >= base:
        return EXCELLENT
    if 100 * passed >= 90 * tested and 2 * good >= base:
        return GOOD
    if 100 * passed >= 85 * tested:
        return PASSED
    return FAILED


_tested = military.measure(
    "fitness_tested",
    AT_LEAST_ONE,
    vi="Quân số kiểm tra thể lực",
    en="People tested for fitness",
    merge="sum",
)
_passed = _count(
    "fitness_passed",
    "Số người đạt yêu cầu thể lực trở lên",
    "People who passed the fitness test",
    _tested,
)
_good = _count(
    "fitness_good", "Số người có thể lực khá, giỏi", "People of good or excellent fitness", _passed
)
_excellent = _count(
    "fitness_excellent", "Số người có thể lực giỏi", "People of excellent fitness", _good
)


def _of_100(passed: int, good: int, excellent: int) -> dict[Measure, int]:
    return {_tested: 100, _passed: passed, _good: good, _excellent: excellent}


def _unit_fitness(half_of: str, *, vi: str, en: str, cases: list[dict[str, object]]) -> Ready:
    """Declare the criterion for one reading of the 50 %; *vi* and *en* name its base."""
    level = military.measure(
        f"fitness_class_of_{half_of}",
        CLASSES,
        vi=f"Loại thể lực của đơn vị cơ sở, tính trên {vi}",
        en=f"The basic unit's fitness class, counted of {en}",
        rule=basic_fitness,
        with_={"half_of": half_of},
        from_={"tested": _tested, "passed": _passed, "good": _good, "excellent": _excellent},
    )
    return military.criterion(
        f"unit_fitness_of_{half_of}",
        vi=f"Trình độ thể lực của đơn vị cơ sở, tính trên {vi}",
        en=f"Physical fitness of a basic unit, counted of {en}",
        source=CIRCULAR,
        indicator={"figure": level, "better": "higher"},
        reading={
            "vi": f"Văn bản không nói rõ 50 % khá, giỏi tính trên số nào; ở đây tính trên {vi}.",
            "en": f"The text does not say of what the 50 % are; here they are of {en}.",
        },
        cases=cases,
    )


unit_fitness_of_tested = _unit_fitness(
    "tested",
    vi="quân số kiểm tra",
    en="those tested",
    cases=[
        {"figures": _of_100(95, 60, 50), "with": {"target": "giỏi"}, "gives": 10},
        {"figures": _of_100(95, 60, 48), "with": {"target": "giỏi"}, "gives": 0},
        {"figures": _of_100(90, 50, 0), "with": {"target": "khá"}, "gives": 10},
        {"figures": _of_100(89, 80, 80), "with": {"target": "khá"}, "gives": 0},
        {"figures": _of_100(85, 0, 0), "with": {"target": "đạt yêu cầu"}, "gives": 10},
        {"figures": _of_100(84, 0, 0), "with": {"target": "đạt yêu cầu"}, "gives": 0},
    ],
)
unit_fitness_of_passed = _unit_fitness(
    "passed",
    vi="số người đạt yêu cầu",
    en="those who passed",
    cases=[
        {"figures": _of_100(95, 60, 48), "with": {"target": "giỏi"}, "gives": 10},
        {"figures": _of_100(95, 60, 47), "with": {"target": "giỏi"}, "gives": 0},
    ],
)


@military.rule(
    vi="Loại thể lực của cấp tiểu đoàn trở lên",
    en="Fitness class of a battalion or above",
    terms={
        "vi": "giỏi khi mọi đơn vị cơ sở đạt khá trở lên và từ 60 % giỏi; khá khi mọi đơn vị cơ sở đạt yêu cầu và "
        "từ 60 % khá, giỏi; đạt yêu cầu khi mọi đơn vị cơ sở đạt yêu cầu",
        "en": "“giỏi” where all basic units are good or better and 60 % excellent; “khá” where all pass and 60 % "
        "are good or better; “đạt yêu cầu” where all pass",
    },
)
def higher_fitness(
    units: CountTarget, passed: Count, good: Count, excellent: Count, /
) -> FitnessClass:
    """Return the class of a battalion or higher unit from the classes of its basic units."""
    if good >= units and 100 * excellent >= 60 * units:
        return EXCELLENT
    if passed >= units and 100 * good >= 60 * units:
        return GOOD
    if passed >= units:
        return PASSED
    return FAILED


_units = military.measure(
    "basic_units", AT_LEAST_ONE, vi="Số đơn vị cơ sở", en="Basic units", merge="sum"
)
_units_passed = _count(
    "basic_units_passed",
    "Số đơn vị cơ sở đạt yêu cầu thể lực trở lên",
    "Basic units that passed in fitness",
    _units,
)
_units_good = _count(
    "basic_units_good",
    "Số đơn vị cơ sở có thể lực khá, giỏi",
    "Basic units of good or excellent fitness",
    _units_passed,
)
_units_excellent = _count(
    "basic_units_excellent",
    "Số đơn vị cơ sở có thể lực giỏi",
    "Basic units of excellent fitness",
    _units_good,
)
battalion_class = military.measure(
    "battalion_fitness_class",
    CLASSES,
    vi="Loại thể lực của đơn vị",
    en="The unit's fitness class",
    rule=higher_fitness,
    from_={
        "units": _units,
        "passed": _units_passed,
        "good": _units_good,
        "excellent": _units_excellent,
    },
)


def _of_five(passed: int, good: int, excellent: int) -> dict[Measure, int]:
    return {_units: 5, _units_passed: passed, _units_good: good, _units_excellent: excellent}


battalion_fitness = military.criterion(
    "battalion_fitness",
    vi="Trình độ thể lực của cấp tiểu đoàn trở lên",
    en="Physical fitness of a battalion or above",
    source=CIRCULAR,
    indicator={"figure": battalion_class, "better": "higher"},
    cases=[
        {"figures": _of_five(5, 5, 3), "with": {"target": "giỏi"}, "gives": 10},
        {"figures": _of_five(5, 4, 4), "with": {"target": "giỏi"}, "gives": 0},
        {"figures": _of_five(5, 3, 0), "with": {"target": "khá"}, "gives": 10},
        {"figures": _of_five(5, 2, 2), "with": {"target": "khá"}, "gives": 0},
        {"figures": _of_five(4, 4, 4), "with": {"target": "đạt yêu cầu"}, "gives": 0},
    ],
)
