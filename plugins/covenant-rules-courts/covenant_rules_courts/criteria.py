"""The ready criteria that the profiles are made of.

A target is the covenant's to give. With `each`, passing it earns a bonus.
"""

from __future__ import annotations

from covenant_rules.plugin import percent_of
from covenant_rules_courts import sources
from covenant_rules_courts.base import courts

ALL_MONEY = {
    "vi": "Tính trên toàn bộ số tiền phải thi hành. Chỉ tiêu của ngành chỉ tính trên số có điều kiện thi hành.",
    "en": "The base is all money due. Official targets count only the money that can be enforced.",
}

settlement = courts.criterion(
    "settlement",
    vi="Tỷ lệ giải quyết các loại vụ, việc",
    en="Court cases settled",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of("courts.settled", "courts.accepted", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "courts.settlement",
            "with": {"target": "$target", "below": "$below"},
            "from": {"settled": "courts.settled", "received": "courts.accepted"},
        }
    ],
    defaults={"below": "nothing", "per": 1},
    optional={
        "each": {
            "bonus": "courts.settlement_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"settled": "courts.settled", "received": "courts.accepted"},
        }
    },
    cases=[{"figures": {"settled": 887, "accepted": 997}, "with": {"target": 88}, "gives": 10}],
)

quashed = courts.criterion(
    "quashed",
    vi="Tỷ lệ án bị hủy",
    en="Judgments quashed",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of("courts.judgments_quashed", "courts.judgments_reviewed", if_zero=0),
        "better": "lower",
    },
    lines=[
        {
            "award": "courts.quashed",
            "with": {"ceiling": "$ceiling", "above": "$above"},
            "from": {
                "quashed_share": percent_of(
                    "courts.judgments_quashed", "courts.judgments_reviewed", if_zero=0
                )
            },
        }
    ],
    defaults={"above": "nothing", "per": 1},
    optional={
        "each": {
            "bonus": "courts.quashed_margin",
            "only_if": "full",
            "with": {"ceiling": "$ceiling", "per": "$per", "each": "$each"},
            "from": {
                "quashed_share": percent_of(
                    "courts.judgments_quashed", "courts.judgments_reviewed", if_zero=0
                )
            },
        }
    },
    reading={
        "vi": "Mức 1,16 % của năm 2017 chỉ tính án bị hủy do lỗi chủ quan. Với mức ấy, chỉ báo cáo số án này.",
        "en": "The ceiling of 1.16 % of 2017 counts only judgments quashed for a subjective fault. "
        "Under that ceiling, report only those.",
    },
    cases=[
        {
            "figures": {"judgments_quashed": 39, "judgments_reviewed": 10000},
            "with": {"ceiling": "1.16", "each": 1},
            "gives": "10.77",
        }
    ],
)

no_overdue = courts.criterion(
    "no_overdue",
    vi="Không có vụ án quá thời hạn giải quyết",
    en="No case overdue",
    source=sources.NAM_DINH_2023,
    indicator={"figure": "courts.overdue", "better": "lower", "target": 0},
    lines=[{"award": "courts.no_overdue", "from": {"overdue": "courts.overdue"}}],
    cases=[{"figures": {"overdue": 0}, "gives": 10}, {"figures": {"overdue": 1}, "gives": 0}],
)

resolution = courts.criterion(
    "resolution",
    vi="Tỷ lệ giải quyết án",
    en="Cases resolved",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of("courts.cases_resolved", "courts.cases", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "courts.resolution",
            "with": {"target": "$target", "below": "$below"},
            "from": {"resolved": percent_of("courts.cases_resolved", "courts.cases", if_zero=100)},
        }
    ],
    defaults={"below": "nothing", "per": 1},
    optional={
        "each": {
            "bonus": "courts.resolution_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"resolved": percent_of("courts.cases_resolved", "courts.cases", if_zero=100)},
        }
    },
    cases=[
        {
            "figures": {"cases_resolved": 9755, "cases": 10000},
            "with": {"target": 95, "each": 1},
            "gives": "12.55",
        }
    ],
)

prosecution_on_time = courts.criterion(
    "prosecution_on_time",
    vi="Quyết định truy tố đúng hạn",
    en="Prosecutions in time",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of("courts.prosecutions_in_time", "courts.prosecutions", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "courts.prosecution_on_time",
            "with": {"target": "$target", "below": "$below"},
            "from": {
                "in_time": percent_of(
                    "courts.prosecutions_in_time", "courts.prosecutions", if_zero=100
                )
            },
        }
    ],
    defaults={"below": "nothing", "per": 1},
    optional={
        "each": {
            "bonus": "courts.prosecution_on_time_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {
                "in_time": percent_of(
                    "courts.prosecutions_in_time", "courts.prosecutions", if_zero=100
                )
            },
        }
    },
    cases=[
        {
            "figures": {"prosecutions_in_time": 94, "prosecutions": 100},
            "with": {"target": 95},
            "gives": 0,
        },
        {
            "figures": {"prosecutions_in_time": 95, "prosecutions": 100},
            "with": {"target": 95},
            "gives": 10,
        },
    ],
)

right_charges = courts.criterion(
    "right_charges",
    vi="Truy tố bị can đúng tội",
    en="Right charges",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of("courts.accused_rightly", "courts.accused", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "courts.right_charges",
            "with": {"target": "$target", "below": "$below"},
            "from": {"right": percent_of("courts.accused_rightly", "courts.accused", if_zero=100)},
        }
    ],
    defaults={"below": "nothing", "per": 1},
    optional={
        "each": {
            "bonus": "courts.right_charges_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"right": percent_of("courts.accused_rightly", "courts.accused", if_zero=100)},
        }
    },
    cases=[
        {
            "figures": {"accused_rightly": 100, "accused": 100},
            "with": {"target": 95, "each": 1},
            "gives": 15,
        }
    ],
)

no_innocent_prosecuted = courts.criterion(
    "no_innocent_prosecuted",
    vi="Không đình chỉ, không tuyên do không phạm tội",
    en="No innocent prosecuted",
    source=sources.NAM_DINH_2023,
    combine="mean",
    lines=[
        {"award": "courts.no_stay", "from": {"stayed": "courts.stayed"}},
        {"award": "courts.no_acquittal", "from": {"acquitted": "courts.acquitted"}},
    ],
    cases=[{"figures": {"stayed": 1, "acquitted": 0}, "gives": 5}],
)

enforcement_in_time = courts.criterion(
    "enforcement_in_time",
    vi="Ra quyết định thi hành án đúng thời hạn",
    en="Enforcement decided in time",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of("courts.decided_in_time", "courts.judgments", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "courts.enforcement_in_time",
            "with": {"target": "$target", "below": "$below"},
            "from": {
                "in_time": percent_of("courts.decided_in_time", "courts.judgments", if_zero=100)
            },
        }
    ],
    defaults={"below": "nothing"},
    cases=[
        {"figures": {"decided_in_time": 50, "judgments": 50}, "with": {"target": 100}, "gives": 10}
    ],
)

judgments_enforced = courts.criterion(
    "judgments_enforced",
    vi="Tổ chức thi hành án đúng thời hạn",
    en="Judgments enforced in time",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of("courts.enforced", "courts.judgments", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "courts.judgments_enforced",
            "with": {"target": "$target", "below": "$below"},
            "from": {"enforced": percent_of("courts.enforced", "courts.judgments", if_zero=100)},
        }
    ],
    defaults={"below": "nothing"},
    cases=[
        {
            "figures": {"enforced": 45, "judgments": 50},
            "with": {"target": 100, "below": "proportion"},
            "gives": 9,
        }
    ],
)

money_recovered = courts.criterion(
    "money_recovered",
    vi="Tỷ lệ thi hành án về tiền",
    en="Money recovered",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of("courts.money_recovered", "courts.money_due", if_zero=100),
        "better": "higher",
    },
    lines=[
        {
            "award": "courts.money_recovered",
            "with": {"target": "$target", "below": "$below"},
            "from": {"recovered": "courts.money_recovered", "due": "courts.money_due"},
        }
    ],
    defaults={"below": "nothing"},
    reading=ALL_MONEY,
    cases=[
        {
            "figures": {"money_recovered": 150, "money_due": 686},
            "with": {"target": 20},
            "gives": 10,
        },
        {
            "figures": {"money_recovered": 150, "money_due": 686},
            "with": {"target": "51.9"},
            "gives": 0,
        },
    ],
)
