"""The ready criteria that the profiles are made of.

A target is the covenant's to give. With `each`, passing it earns a bonus.
"""

from covenant_rules.plugin import percent_of
from covenant_rules_oversight import sources
from covenant_rules_oversight.sector import MOST_OF_A_PLAN, oversight

recovered = oversight.criterion(
    "recovered",
    vi="Thu nộp ngân sách sau thanh tra",
    en="Money paid in after inspection",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(
            "oversight.money_paid_in", "oversight.money_due", if_zero=100, at_most=MOST_OF_A_PLAN
        ),
        "better": "higher",
    },
    lines=[
        {
            "award": "oversight.recovered",
            "with": {"target": "$target"},
            "from": {"paid_in": "oversight.money_paid_in", "due": "oversight.money_due"},
        }
    ],
    defaults={"per": 1},
    optional={
        "each": {
            "bonus": "oversight.recovered_bonus",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"paid_in": "oversight.money_paid_in", "due": "oversight.money_due"},
        }
    },
    cases=[
        {
            "figures": {"money_paid_in": 100, "money_due": 100},
            "with": {"target": 80, "each": 1},
            "gives": 30,
        }
    ],
)

complaints = oversight.criterion(
    "complaints",
    vi="Giải quyết khiếu nại, tố cáo",
    en="Complaints and denunciations resolved",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(
            "oversight.complaints_resolved", "oversight.complaints_received", if_zero=100
        ),
        "better": "higher",
    },
    lines=[
        {
            "award": "oversight.complaints",
            "with": {"target": "$target"},
            "from": {
                "resolved": "oversight.complaints_resolved",
                "received": "oversight.complaints_received",
            },
        }
    ],
    defaults={"per": 1},
    optional={
        "each": {
            "bonus": "oversight.complaints_bonus",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {
                "resolved": "oversight.complaints_resolved",
                "received": "oversight.complaints_received",
            },
        }
    },
    cases=[
        {
            "figures": {"complaints_resolved": 94, "complaints_received": 100},
            "with": {"target": 95},
            "gives": 0,
        },
        {
            "figures": {"complaints_resolved": 100, "complaints_received": 100},
            "with": {"target": 95, "each": 1},
            "gives": 15,
        },
    ],
)

findings_handled = oversight.criterion(
    "findings_handled",
    vi="Xử lý sai phạm phát hiện qua thanh tra",
    en="Wrongdoing found and dealt with",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(
            {
                "sum": {
                    "oversight.money_returned": 1,
                    "oversight.money_otherwise": 1,
                    "oversight.money_paid_in": 1,
                }
            },
            "oversight.money_found",
            if_zero=100,
        ),
        "better": "higher",
        "target": 100,
        "below": "proportion",
    },
    lines=[
        {
            "award": "oversight.findings_handled",
            "with": {},
            "from": {
                "returned": "oversight.money_returned",
                "otherwise": "oversight.money_otherwise",
                "paid_in": "oversight.money_paid_in",
                "found": "oversight.money_found",
            },
        }
    ],
    cases=[
        {
            "figures": {
                "money_returned": 20,
                "money_otherwise": 10,
                "money_paid_in": 50,
                "money_found": 100,
            },
            "gives": 8,
        }
    ],
)

legal_documents = oversight.criterion(
    "legal_documents",
    vi="Tham mưu xây dựng văn bản quy phạm pháp luật",
    en="Legal documents advised on",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(
            "oversight.documents_in_time",
            "oversight.documents_planned",
            if_zero=100,
            at_most=MOST_OF_A_PLAN,
        ),
        "better": "higher",
        "target": 100,
        "below": "proportion",
    },
    lines=[
        {
            "award": "oversight.legal_documents",
            "with": {},
            "from": {
                "in_time": "oversight.documents_in_time",
                "planned": "oversight.documents_planned",
            },
        }
    ],
    cases=[{"figures": {"documents_in_time": 3, "documents_planned": 4}, "gives": "7.5"}],
)

administrative_reform = oversight.criterion(
    "administrative_reform",
    vi="Cải cách hành chính, cải cách tư pháp",
    en="Administrative reform",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of("oversight.reform_reached", "oversight.reform_possible", if_zero=100),
        "better": "higher",
        "target": 100,
        "below": "proportion",
    },
    lines=[
        {
            "award": "oversight.administrative_reform",
            "with": {},
            "from": {
                "reached": "oversight.reform_reached",
                "possible": "oversight.reform_possible",
            },
        }
    ],
    cases=[{"figures": {"reform_reached": 90, "reform_possible": 100}, "gives": 9}],
)

thrift = oversight.criterion(
    "thrift",
    vi="Thực hành tiết kiệm, chống lãng phí",
    en="Thrift against waste",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of(
            "oversight.money_saved", "oversight.saving_planned", if_zero=100, at_most=MOST_OF_A_PLAN
        ),
        "better": "higher",
        "target": 100,
        "below": "proportion",
    },
    lines=[
        {
            "award": "oversight.thrift",
            "with": {},
            "from": {"saved": "oversight.money_saved", "planned": "oversight.saving_planned"},
        }
    ],
    cases=[{"figures": {"money_saved": 5, "saving_planned": 10}, "gives": 5}],
)

no_corruption = oversight.criterion(
    "no_corruption",
    vi="Không để xảy ra tham nhũng, lãng phí",
    en="No corruption or waste",
    source=sources.NAM_DINH_2023,
    indicator={"figure": "oversight.corruption_cases", "better": "lower", "target": 0},
    lines=[
        {
            "award": "oversight.none_allowed",
            "with": {},
            "from": {"cases": "oversight.corruption_cases"},
        }
    ],
    cases=[{"figures": {"corruption_cases": 0}, "gives": 10}],
)
