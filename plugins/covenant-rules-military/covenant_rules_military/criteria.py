"""The ready criteria that the profiles are made of.

A target is the covenant's to give. With `each`, passing it earns a bonus.
"""

from __future__ import annotations

from covenant_rules.plugin import Quantity, percent_of
from covenant_rules_military import sources
from covenant_rules_military.base import MOST_OF_A_PLAN, military

recruits = military.criterion(
    "recruits",
    vi="Hoàn thành chỉ tiêu tuyển quân, giao quân",
    en="The quota of recruits",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(
            "military.enlisted", "military.quota", if_zero=100, at_most=MOST_OF_A_PLAN
        ),
        "better": "higher",
        "target": 100,
    },
    cases=[
        {"figures": {"enlisted": 1530, "quota": 1500}, "with": {"each": 1}, "gives": 12},
        {"figures": {"enlisted": 1499, "quota": 1500}, "gives": 0},
    ],
)

enlistment = military.criterion(
    "enlistment",
    vi="Tuyển chọn và gọi thanh niên nhập ngũ",
    en="Selection and enlistment",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of("military.volunteers", "military.enlisted", if_zero=0),
        "better": "higher",
        "line": 1,
    },
    combine="mean",
    lines=[
        {
            "award": "military.enlistment",
            "with": {"target": 100, "below": "$below"},
            "from": {"fulfilled": percent_of("military.enlisted", "military.quota", if_zero=100)},
        },
        {
            "award": "military.volunteers",
            "with": {"target": "$target", "below": "$below"},
            "from": {
                "volunteered": percent_of("military.volunteers", "military.enlisted", if_zero=0)
            },
        },
    ],
    defaults={"below": "nothing", "per": 1},
    optional={
        "each": {
            "bonus": "military.volunteers_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {
                "volunteered": percent_of("military.volunteers", "military.enlisted", if_zero=0)
            },
        }
    },
    cases=[
        {
            "figures": {"enlisted": 1000, "quota": 1000, "volunteers": 751},
            "with": {"target": 70, "each": 1},
            "gives": "15.1",
        },
        {
            "figures": {"enlisted": 1000, "quota": 1000, "volunteers": 699},
            "with": {"target": 70},
            "gives": 5,
        },
    ],
)

training_programme = military.criterion(
    "training_programme",
    vi="Thực hiện chương trình huấn luyện",
    en="Training programme",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(
            "military.lessons_done", "military.lessons_planned", if_zero=100, at_most=MOST_OF_A_PLAN
        ),
        "better": "higher",
    },
    lines=[
        {
            "award": "military.training_programme",
            "with": {"target": "$target", "below": "$below"},
            "from": {
                "done": percent_of("military.lessons_done", "military.lessons_planned", if_zero=100)
            },
        }
    ],
    defaults={"below": "nothing"},
    cases=[
        {
            "figures": {"lessons_done": 40, "lessons_planned": 40},
            "with": {"target": 100},
            "gives": 10,
        }
    ],
)

_trained_well = military.measure(
    "trained_well",
    Quantity("percent", low=0, high=100, decimals=None),
    vi="Tỷ lệ khá, giỏi khi tất cả đạt yêu cầu",
    en="Share of good results, where all passed",
    rule="military.good_if_all_pass@1",
    from_={
        "passing": percent_of("military.trained_passed", "military.trained", if_zero=0),
        "good": percent_of("military.trained_good", "military.trained", if_zero=0),
    },
)
training = military.criterion(
    "training",
    vi="Kết quả huấn luyện",
    en="Results of training",
    source=sources.BLOC_2017,
    indicator={"figure": _trained_well, "better": "higher"},
    lines=[
        {
            "award": "military.training",
            "with": {"target": "$target"},
            "from": {
                "passing": percent_of("military.trained_passed", "military.trained", if_zero=0),
                "good": percent_of("military.trained_good", "military.trained", if_zero=0),
            },
        }
    ],
    defaults={"per": 1},
    optional={
        "each": {
            "bonus": "military.training_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"good": percent_of("military.trained_good", "military.trained", if_zero=0)},
        }
    },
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
)

drills = military.criterion(
    "drills",
    vi="Tổ chức, tham gia diễn tập",
    en="Drills",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of(
            "military.drills_held", "military.drills_planned", if_zero=100, at_most=MOST_OF_A_PLAN
        ),
        "better": "higher",
        "target": 100,
    },
    lines=[
        {
            "award": "military.drills",
            "with": {"below": "$below"},
            "from": {"held": "military.drills_held", "planned": "military.drills_planned"},
        }
    ],
    defaults={"below": "nothing"},
    cases=[
        {
            "figures": {"drills_held": 3, "drills_planned": 4},
            "with": {"below": "proportion"},
            "gives": "7.5",
        }
    ],
)

readiness = military.criterion(
    "readiness",
    vi="Duy trì nền nếp sẵn sàng chiến đấu",
    en="Readiness",
    source=sources.NAM_DINH_2023,
    indicator={"figure": "military.readiness_breaches", "better": "lower", "target": 0},
    lines=[{"award": "military.readiness", "from": {"breaches": "military.readiness_breaches"}}],
    cases=[{"figures": {"readiness_breaches": 0}, "gives": 10}],
)

sponsored_pupils = military.criterion(
    "sponsored_pupils",
    vi="Chương trình “Nâng bước em đến trường”",
    en="Pupils sponsored",
    source=sources.BLOC_2017,
    indicator={"figure": "military.pupils", "better": "higher", "counted": "relative"},
    lines=[
        {
            "award": "military.sponsored_pupils",
            "with": {"target": "$target", "below": "$below"},
            "from": {"pupils": "military.pupils"},
        }
    ],
    defaults={"below": "nothing", "counted_in": "percent", "per": 1},
    optional={
        "each": {
            "bonus": "military.sponsored_excess",
            "only_if": "full",
            "with": {
                "target": "$target",
                "counted_in": "$counted_in",
                "per": "$per",
                "each": "$each",
            },
            "from": {"pupils": "military.pupils"},
        }
    },
    cases=[{"figures": {"pupils": 100}, "with": {"target": 80, "each": 1}, "gives": 35}],
)

plans = military.criterion(
    "plans",
    vi="Thực hiện các kế hoạch được giao",
    en="Plans carried out",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of("military.plans_carried_out", "military.plans_assigned", if_zero=100),
        "better": "higher",
        "target": 100,
    },
    lines=[
        {
            "award": "military.plans",
            "with": {"below": "$below"},
            "from": {
                "carried_out": "military.plans_carried_out",
                "assigned": "military.plans_assigned",
            },
        }
    ],
    defaults={"below": "nothing"},
    cases=[{"figures": {"plans_carried_out": 5, "plans_assigned": 5}, "gives": 10}],
)

border_order = military.criterion(
    "border_order",
    vi="Giữ vững trật tự địa bàn biên giới",
    en="Order in the border area",
    source=sources.NAM_DINH_2023,
    indicator={"figure": "military.border_incidents", "better": "lower", "target": 0},
    lines=[{"award": "military.border_order", "from": {"incidents": "military.border_incidents"}}],
    cases=[{"figures": {"border_incidents": 2}, "gives": 0}],
)
