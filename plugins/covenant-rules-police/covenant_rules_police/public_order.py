"""Public order: no organised crime, and no hot spots of social evils."""

from covenant_rules.plugin import Points
from covenant_rules_police import sources
from covenant_rules_police.base import Count, police
from covenant_rules_police.measures import CASES


@police.rule(
    vi="Không để phát sinh tội phạm có tổ chức, băng, nhóm tội phạm",
    en="No organised crime and no gangs",
    better="lower",
)
def no_organised_crime(groups: Count, /, *, points: Points) -> Points:
    """Give the standard where no organised group or gang arose, and nothing from the first one on.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "không để phát sinh tội phạm có tổ chức, băng, nhóm tội phạm".
    """
    if groups == 0:
        return points
    return 0


@police.rule(
    vi="Không để tồn tại tụ điểm tệ nạn xã hội phức tạp",
    en="No hot spots of social evils",
    better="lower",
)
def no_hot_spots(spots: Count, /, *, points: Points) -> Points:
    """Give the standard where no hot spot of social evils remains, and nothing from the first one on.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "không để tồn tại tụ điểm tệ nạn xã hội phức tạp".
    """
    if spots == 0:
        return points
    return 0


organised_groups = police.measure(
    "organised_groups",
    CASES,
    vi="Số băng, nhóm tội phạm có tổ chức",
    en="Organised groups and gangs",
    merge="sum",
)
hot_spots = police.measure(
    "hot_spots",
    CASES,
    vi="Số tụ điểm tệ nạn xã hội phức tạp",
    en="Hot spots of social evils",
    merge="sum",
)
public_order = police.criterion(
    "public_order",
    vi="Không có tội phạm có tổ chức, không có tụ điểm phức tạp",
    en="No organised crime, no hot spots",
    source=sources.NAM_DINH_2023,
    combine="mean",
    lines=[
        {"award": no_organised_crime, "from": {"groups": organised_groups}},
        {"award": no_hot_spots, "from": {"spots": hot_spots}},
    ],
    cases=[{"figures": {"organised_groups": 0, "hot_spots": 1}, "gives": 5}],
)
