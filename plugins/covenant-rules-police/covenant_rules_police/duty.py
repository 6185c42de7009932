"""Duties and drives: protected events, peak campaigns, emulation movements."""

from covenant_rules.plugin import Amount, Points
from covenant_rules_police.base import Below, Count, CountTarget, Value, police, reached
from covenant_rules_police.measures import CASES

police.measure(
    "protection_incidents",
    CASES,
    vi="Số sự cố trong bảo vệ đoàn, sự kiện",
    en="Incidents at protected events",
    merge="sum",
)
police.measure(
    "campaigns", CASES, vi="Số đợt cao điểm đã mở", en="Peak campaigns opened", merge="sum"
)
police.measure(
    "movements",
    CASES,
    vi="Số phong trào, chuyên đề thi đua đã tổ chức",
    en="Emulation movements held",
    merge="sum",
)


@police.rule(
    vi="Bảo đảm tuyệt đối an toàn các đoàn và sự kiện",
    en="Absolute safety of delegations and events",
    better="lower",
)
def protection(incidents: Count, /, *, points: Points) -> Points:
    """Give the standard where nothing happened to a protected delegation or event, else nothing.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "đảm bảo tuyệt đối an toàn Đoàn các đồng chí lãnh đạo Đảng,
    Nhà nước về thăm, làm việc và tham dự các sự kiện chính trị của tỉnh".
    """
    if incidents == 0:
        return points
    return 0


@police.rule(
    vi="Số đợt cao điểm tấn công, trấn áp tội phạm",
    en="Peak campaigns against crime",
    better="higher",
)
def campaigns(opened: Count, /, *, target: CountTarget, below: Below, points: Points) -> Points:
    """Give the standard where as many peak campaigns were opened as registered; counts.

    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "mở 6 đợt cao điểm tấn công, trấn áp tội phạm"; no
    target.
    """
    return points * reached(opened, target, below)


@police.rule(
    vi="Phong trào, chuyên đề thi đua của Công an tỉnh", en="Emulation movements of the police"
)
def movements(held: Count, /, *, each: Value) -> Amount:
    """Give *each* for every emulation movement or theme that was held; a cap is that of the line.

    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018) names two of 2017, Thi đua Khối Nội chính Nam Định
    (23/02/2024) two of 2023.
    """
    return held * each
