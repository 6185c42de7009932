"""Training: the programme carried out, and a quality of two levels."""

from covenant_rules.plugin import Amount, Number, Points, Quantity, percent_of
from covenant_rules_military import _released_lines, sources
from covenant_rules_military.base import (
    EVERYONE,
    MOST_OF_A_PLAN,
    Below,
    PercentagePoints,
    Share,
    ShareTarget,
    Value,
    military,
    passed,
    reached,
)
from covenant_rules_military.measures import CASES

lessons_done = military.measure(
    "lessons_done",
    CASES,
    vi="Số nội dung huấn luyện đã thực hiện",
    en="Lessons carried out",
    merge="sum",
)
lessons_planned = military.measure(
    "lessons_planned",
    CASES,
    vi="Số nội dung của chương trình huấn luyện",
    en="Lessons of the training programme",
    merge="sum",
)
training_programme_criterion = military.criterion(
    "training_programme",
    vi="Thực hiện chương trình huấn luyện",
    en="Training programme",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(lessons_done, lessons_planned, if_zero=100, at_most=MOST_OF_A_PLAN),
        "better": "higher",
    },
    cases=[
        {
            "figures": {"lessons_done": 40, "lessons_planned": 40},
            "with": {"target": 100},
            "gives": 10,
        }
    ],
    **_released_lines.TRAINING_PROGRAMME,
)


@military.rule(
    vi="Thực hiện chương trình huấn luyện", en="Training programme carried out", better="higher"
)
def training_programme(
    done: Share, /, *, target: ShareTarget, below: Below, points: Points
) -> Points:
    """Give the standard where the share of the programme carried out reaches the target; per cent.

    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "thực hiện chương trình huấn luyện cho các đối tượng đạt
    100% chương trình".
    """
    return points * reached(done, target, below)


@military.rule(
    vi="Kết quả huấn luyện: tất cả đạt yêu cầu, khá giỏi đạt chỉ tiêu",
    en="Training: all passed, and enough of them well",
    better="higher",
)
def training(passing: Share, good: Share, /, *, target: ShareTarget, points: Points) -> Points:
    """Give the standard where all passed and the share of good and very good reaches the target.

    Both in per cent, of people or of test subjects. One failure, or a share under the target, costs everything.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "100% đạt yêu cầu, trong đó khá, giỏi đạt 77,4%" and "tỷ
    lệ khá, giỏi đạt 80%"; they imply a target of 75 for people. Circular 151/2018 counted test subjects, and
    asked 75 of a soldier but 70 of a unit: see the ready criteria `soldier_training` and `unit_training`.
    """
    if passing >= EVERYONE and good >= target:
        return points
    return 0


@military.rule(
    vi="Tỷ lệ khá, giỏi khi tất cả đạt yêu cầu",
    en="The share of good results, where all passed",
    terms={
        "vi": "tỷ lệ khá, giỏi; tính là 0 nếu tỷ lệ đạt yêu cầu dưới 100 %",
        "en": "the share of good and very good results; it counts as 0 unless 100 % passed",
    },
)
def good_if_all_pass(passing: Share, good: Share, /) -> Share:
    """Return the share of good and very good results, or 0 where somebody failed; both in per cent."""
    if passing >= EVERYONE:
        return good
    return Number(0)


@military.rule(
    vi="Vượt chỉ tiêu huấn luyện khá, giỏi",
    en="Target for good training passed, in percentage points",
    better="higher",
)
def training_excess(
    good: Share, /, *, target: ShareTarget, per: PercentagePoints, each: Value
) -> Amount:
    """Give *each* for every *per* percentage points above the target, parts of a step too.

    "Vượt" is read in percentage points: 80 - 5 and 77,4 - 2,4 both give the target 75.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "khá, giỏi đạt 80%, vượt 5%", "khá, giỏi đạt 77,4% vượt
    2,4%".
    """
    return each * passed(good, target) / per


trained = military.measure(
    "trained",
    CASES,
    vi="Số người được kiểm tra huấn luyện",
    en="Persons tested after training",
    merge="sum",
)
trained_passed = military.measure(
    "trained_passed",
    CASES,
    vi="Số người đạt yêu cầu",
    en="Persons who passed",
    merge="sum",
    part_of=trained,
)
trained_good = military.measure(
    "trained_good",
    CASES,
    vi="Số người đạt khá, giỏi",
    en="Persons who passed well or very well",
    merge="sum",
    part_of=trained_passed,
)
_trained_well = military.measure(
    "trained_well",
    Quantity("percent", low=0, high=100, decimals=None),
    vi="Tỷ lệ khá, giỏi khi tất cả đạt yêu cầu",
    en="Share of good results, where all passed",
    rule=good_if_all_pass,
    from_={
        "passing": percent_of(trained_passed, trained, if_zero=0),
        "good": percent_of(trained_good, trained, if_zero=0),
    },
)
training_criterion = military.criterion(
    "training",
    vi="Kết quả huấn luyện",
    en="Results of training",
    source=sources.BLOC_2017,
    indicator={"figure": _trained_well, "better": "higher"},
    cases=[
        {
            "figures": {"trained": 1000, "trained_passed": 1000, "trained_good": 774},
            "with": {"target": 75, "each": 1},
            "gives": "12.4",
        },
        {
            "figures": {"trained": 1000, "trained_passed": 999, "trained_good": 900},
            "with": {"target": 75},
            "gives": 0,
        },
    ],
    **_released_lines.TRAINING,
)
