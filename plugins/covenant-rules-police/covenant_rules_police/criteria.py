"""The ready criteria that the profiles are made of.

A target is the covenant's to give. With `each`, passing it earns a bonus.
"""

from __future__ import annotations

from covenant_rules.plugin import percent_of
from covenant_rules_police import sources
from covenant_rules_police.base import police
from covenant_rules_police.crime import CHANGE, fall

# A new criterion needs only `indicator`. Here `lines` and `optional` keep the results of earlier releases.
clearance = police.criterion(
    "clearance",
    vi="Tỷ lệ điều tra, khám phá án",
    en="Offences cleared up",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of("police.solved_cases", "police.offences", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "police.clearance",
            "with": {"target": "$target", "below": "$below"},
            "from": {"solved": "police.solved_cases", "received": "police.offences"},
        }
    ],
    defaults={"below": "nothing", "per": 1},
    optional={
        "each": {
            "bonus": "police.clearance_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"solved": "police.solved_cases", "received": "police.offences"},
        }
    },
    cases=[
        {"figures": {"solved_cases": 796, "offences": 867}, "with": {"target": 75}, "gives": 10},
        {"figures": {"solved_cases": 74, "offences": 100}, "with": {"target": 75}, "gives": 0},
        {
            "figures": {"solved_cases": 80, "offences": 100},
            "with": {"target": 75, "each": 1},
            "gives": 15,
        },
    ],
)

wanted = police.criterion(
    "wanted",
    vi="Bắt, vận động đối tượng truy nã",
    en="Wanted persons caught",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of("police.wanted_caught", "police.wanted", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "police.wanted",
            "with": {"target": "$target", "below": "$below"},
            "from": {"caught": "police.wanted_caught", "listed": "police.wanted"},
        }
    ],
    defaults={"below": "nothing", "per": 1},
    optional={
        "each": {
            "bonus": "police.wanted_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"caught": "police.wanted_caught", "listed": "police.wanted"},
        }
    },
    cases=[
        {"figures": {"wanted_caught": 125, "wanted": 289}, "with": {"target": 30}, "gives": 10},
        {
            "figures": {"wanted_caught": 15, "wanted": 100},
            "with": {"target": 30, "below": "proportion"},
            "gives": 5,
        },
    ],
)

_fall = police.measure(
    "offences_fall",
    CHANGE,
    vi="Mức giảm số vụ phạm pháp hình sự so với năm trước",
    en="Fall in offences against the year before",
    rule=fall,
    from_={"now": "police.offences", "before": "police.offences_before"},
)
fewer_offences = police.criterion(
    "fewer_offences",
    vi="Kéo giảm tội phạm so với năm trước",
    en="Fewer offences than before",
    source=sources.BLOC_2017,
    indicator={"figure": _fall, "better": "higher"},
    lines=[
        {
            "award": "police.crime",
            "with": {"drop": "$drop"},
            "from": {"now": "police.offences", "before": "police.offences_before"},
        }
    ],
    cases=[
        {"figures": {"offences": 867, "offences_before": 984}, "with": {"drop": 11}, "gives": 10},
        {"figures": {"offences": 867, "offences_before": 984}, "with": {"drop": 12}, "gives": 0},
    ],
)

identity_cards = police.criterion(
    "identity_cards",
    vi="Cấp căn cước công dân",
    en="Identity cards",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of("police.cards_issued", "police.eligible_citizens", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "police.identity_cards",
            "with": {"target": "$target", "below": "$below"},
            "from": {
                "issued": percent_of("police.cards_issued", "police.eligible_citizens", if_zero=100)
            },
        }
    ],
    defaults={"below": "nothing"},
    cases=[
        {
            "figures": {"cards_issued": 999, "eligible_citizens": 1000},
            "with": {"target": 100},
            "gives": 0,
        },
        {
            "figures": {"cards_issued": 1000, "eligible_citizens": 1000},
            "with": {"target": 100},
            "gives": 10,
        },
    ],
)

public_order = police.criterion(
    "public_order",
    vi="Không có tội phạm có tổ chức, không có tụ điểm phức tạp",
    en="No organised crime, no hot spots",
    source=sources.NAM_DINH_2023,
    combine="mean",
    lines=[
        {"award": "police.no_organised_crime", "from": {"groups": "police.organised_groups"}},
        {"award": "police.no_hot_spots", "from": {"spots": "police.hot_spots"}},
    ],
    cases=[{"figures": {"organised_groups": 0, "hot_spots": 1}, "gives": 5}],
)
