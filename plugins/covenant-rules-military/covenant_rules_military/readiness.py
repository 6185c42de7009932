"""Readiness: drills, discipline of duty, plans carried out, emulation movements."""

from covenant_rules.plugin import Amount, Points, percent_of
from covenant_rules_military import _released_lines, sources
from covenant_rules_military.base import (
    MOST_OF_A_PLAN,
    Below,
    Count,
    Value,
    military,
    reached,
    share,
)
from covenant_rules_military.measures import CASES

drills_held = military.measure(
    "drills_held", CASES, vi="Số cuộc diễn tập đã tổ chức, tham gia", en="Drills held", merge="sum"
)
drills_planned = military.measure(
    "drills_planned", CASES, vi="Số cuộc diễn tập theo kế hoạch", en="Drills planned", merge="sum"
)
drills_criterion = military.criterion(
    "drills",
    vi="Tổ chức, tham gia diễn tập",
    en="Drills",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of(drills_held, drills_planned, if_zero=100, at_most=MOST_OF_A_PLAN),
        "better": "higher",
        "target": 100,
    },
    cases=[
        {
            "figures": {"drills_held": 3, "drills_planned": 4},
            "with": {"below": "proportion"},
            "gives": "7.5",
        }
    ],
    **_released_lines.DRILLS,
)

readiness_breaches = military.measure(
    "readiness_breaches",
    CASES,
    vi="Số lần vi phạm nền nếp huấn luyện, sẵn sàng chiến đấu",
    en="Breaches of readiness",
    merge="sum",
)
readiness_criterion = military.criterion(
    "readiness",
    vi="Duy trì nền nếp sẵn sàng chiến đấu",
    en="Readiness",
    source=sources.NAM_DINH_2023,
    indicator={"figure": readiness_breaches, "better": "lower", "target": 0},
    cases=[{"figures": {"readiness_breaches": 0}, "gives": 10}],
    **_released_lines.READINESS,
)

plans_assigned = military.measure(
    "plans_assigned", CASES, vi="Số kế hoạch được giao", en="Plans assigned", merge="sum"
)
plans_carried_out = military.measure(
    "plans_carried_out",
    CASES,
    vi="Số kế hoạch đã thực hiện",
    en="Plans that were carried out",
    merge="sum",
    part_of=plans_assigned,
)
plans_criterion = military.criterion(
    "plans",
    vi="Thực hiện các kế hoạch được giao",
    en="Plans carried out",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of(plans_carried_out, plans_assigned, if_zero=100),
        "better": "higher",
        "target": 100,
    },
    reading={
        "vi": "Chỉ số này do thư viện đặt ra; bài báo chỉ kể tên các kế hoạch.",
        "en": "This indicator is the library's own; the article only names the plans.",
    },
    cases=[{"figures": {"plans_carried_out": 5, "plans_assigned": 5}, "gives": 10}],
    **_released_lines.PLANS,
)

military.measure(
    "movements",
    CASES,
    vi="Số phong trào, đợt thi đua đã tổ chức",
    en="Emulation movements held",
    merge="sum",
)


@military.rule(
    vi="Tổ chức các cuộc diễn tập theo kế hoạch", en="Drills held as planned", better="higher"
)
def drills(held: Count, planned: Count, /, *, below: Below, points: Points) -> Points:
    """Give the standard where all drills of the plan were held, or took place with the unit's part.

    Counts of drills. With no drill planned the target is met.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "diễn tập khu vực phòng thủ tỉnh"; Thi đua Khối Nội chính
    Nam Định (23/02/2024), "diễn tập khu vực phòng thủ huyện; diễn tập bảo đảm tác chiến phòng thủ", "diễn tập ứng phó
    sự cố tràn dầu trên biển", "diễn tập tác chiến phòng thủ Quân khu 3".
    """
    return points * reached(share(held, planned, if_none=100), 100, below)


@military.rule(
    vi="Duy trì nền nếp huấn luyện, sẵn sàng chiến đấu",
    en="Discipline of training and readiness kept",
    better="lower",
)
def readiness(breaches: Count, /, *, points: Points) -> Points:
    """Give the standard where no breach of training and readiness was found, else nothing.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "duy trì nghiêm nền nếp huấn luyện, sẵn sàng chiến đấu".
    """
    if breaches == 0:
        return points
    return 0


@military.rule(
    vi="Tham mưu, thực hiện các kế hoạch được giao", en="Plans carried out", better="higher"
)
def plans(carried_out: Count, assigned: Count, /, *, below: Below, points: Points) -> Points:
    """Give the standard where all plans that were assigned are carried out; counts of plans.

    With no plan assigned the target is met.
    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "kế hoạch … chống khai thác hải sản bất hợp pháp (IUU)", "kế
    hoạch về đảm bảo an ninh trật tự trong thu hồi đất đai, giải phóng mặt bằng".
    """
    return points * reached(share(carried_out, assigned, if_none=100), 100, below)


@military.rule(vi="Phong trào, đợt thi đua của đơn vị", en="Emulation movements of the unit")
def movements(held: Count, /, *, each: Value) -> Amount:
    """Give *each* for every emulation movement or drive that was held; a cap is that of the line.

    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018) names two of the military command in 2017,
    Thi đua Khối Nội chính Nam Định (23/02/2024) three of it and one of the border guard in 2023.
    """
    return held * each
