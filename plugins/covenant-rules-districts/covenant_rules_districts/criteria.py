"""The ready criteria that the profiles are made of.

A target is the covenant's to give. With `each`, passing it earns a bonus.
"""

from __future__ import annotations

from covenant_rules.plugin import percent_of
from covenant_rules_districts import sources
from covenant_rules_districts.sector import MOST_OF_A_PLAN, districts

budget_revenue = districts.criterion(
    "budget_revenue",
    vi="Tổng thu ngân sách trên địa bàn",
    en="Budget revenue",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(
            "districts.budget_collected",
            "districts.budget_plan",
            if_zero=100,
            at_most=MOST_OF_A_PLAN,
        ),
        "better": "higher",
        "target": 100,
        "below": "proportion",
    },
    lines=[
        {
            "award": "districts.budget_revenue",
            "with": {},
            "from": {"collected": "districts.budget_collected", "plan": "districts.budget_plan"},
        }
    ],
    defaults={"per": 10},
    optional={
        "each": {
            "bonus": "districts.budget_revenue_excess",
            "only_if": "full",
            "with": {"per": "$per", "each": "$each"},
            "from": {"collected": "districts.budget_collected", "plan": "districts.budget_plan"},
        }
    },
    cases=[
        {"figures": {"budget_collected": 120, "budget_plan": 100}, "with": {"each": 1}, "gives": 12}
    ],
)

disbursement = districts.criterion(
    "disbursement",
    vi="Tỷ lệ giải ngân vốn xây dựng cơ bản trên địa bàn",
    en="Capital spending disbursed",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(
            "districts.capital_disbursed",
            "districts.capital_allocated",
            if_zero=100,
            at_most=MOST_OF_A_PLAN,
        ),
        "better": "higher",
    },
    lines=[
        {
            "award": "districts.disbursement",
            "with": {"target": "$target"},
            "from": {
                "disbursed": "districts.capital_disbursed",
                "allocated": "districts.capital_allocated",
            },
        }
    ],
    cases=[
        {
            "figures": {"capital_disbursed": 80, "capital_allocated": 100},
            "with": {"target": 80},
            "gives": 10,
        }
    ],
)

dropout = districts.criterion(
    "dropout",
    vi="Giảm tỷ lệ trẻ em bỏ học bậc tiểu học và trung học cơ sở",
    en="School drop-out",
    source=sources.CLUSTER_2017,
    lines=[
        {
            "award": "districts.dropout",
            "with": {
                "primary_at_most": "$primary_at_most",
                "lower_secondary_at_most": "$lower_secondary_at_most",
            },
            "from": {
                "primary": "districts.dropout_primary",
                "lower_secondary": "districts.dropout_lower_secondary",
            },
        }
    ],
    cases=[
        {
            "figures": {"dropout_primary": 1, "dropout_lower_secondary": 2},
            "with": {"primary_at_most": 1, "lower_secondary_at_most": 2},
            "gives": 10,
        }
    ],
)

new_countryside = districts.criterion(
    "new_countryside",
    vi="Phong trào thi đua xây dựng nông thôn mới",
    en="New countryside",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of("districts.communes_recognised", "districts.communes", if_zero=100),
        "better": "higher",
        "below": "proportion",
    },
    lines=[
        {
            "award": "districts.new_countryside",
            "with": {"target": "$target"},
            "from": {
                "recognised": "districts.communes_recognised",
                "communes": "districts.communes",
            },
        }
    ],
    cases=[
        {"figures": {"communes_recognised": 3, "communes": 10}, "with": {"target": 60}, "gives": 5}
    ],
)

poverty_reduction = districts.criterion(
    "poverty_reduction",
    vi="Giảm tỷ lệ hộ nghèo",
    en="Reduction of poverty",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": {"sum": {"districts.poverty_rate_before": 1, "districts.poverty_rate": -1}},
        "better": "higher",
        "counted": "relative",
        "below": "proportion",
    },
    lines=[
        {
            "award": "districts.poverty_reduction",
            "with": {"target": "$target"},
            "from": {"now": "districts.poverty_rate", "before": "districts.poverty_rate_before"},
        }
    ],
    defaults={"per": 10},
    optional={
        "each": {
            "bonus": "districts.poverty_reduction_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"now": "districts.poverty_rate", "before": "districts.poverty_rate_before"},
        }
    },
    cases=[
        {
            "figures": {"poverty_rate": 7, "poverty_rate_before": 8},
            "with": {"target": 2},
            "gives": 5,
        }
    ],
)

jobs = districts.criterion(
    "jobs",
    vi="Giải quyết việc làm cho lao động",
    en="Jobs",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(
            "districts.jobs_found", "districts.jobs_plan", if_zero=100, at_most=MOST_OF_A_PLAN
        ),
        "better": "higher",
        "target": 100,
        "below": "proportion",
    },
    lines=[
        {
            "award": "districts.jobs",
            "with": {},
            "from": {"found": "districts.jobs_found", "plan": "districts.jobs_plan"},
        }
    ],
    defaults={"per": 10},
    optional={
        "each": {
            "bonus": "districts.jobs_excess",
            "only_if": "full",
            "with": {"per": "$per", "each": "$each"},
            "from": {"found": "districts.jobs_found", "plan": "districts.jobs_plan"},
        }
    },
    cases=[{"figures": {"jobs_found": 900, "jobs_plan": 1000}, "gives": 9}],
)

cultural_hamlets = districts.criterion(
    "cultural_hamlets",
    vi="Tỷ lệ ấp đạt chuẩn văn hóa",
    en="Cultural hamlets",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of("districts.hamlets_cultural", "districts.hamlets", if_zero=100),
        "better": "higher",
        "below": "proportion",
    },
    lines=[
        {
            "award": "districts.cultural_hamlets",
            "with": {"target": "$target"},
            "from": {
                "achieved": percent_of(
                    "districts.hamlets_cultural", "districts.hamlets", if_zero=100
                )
            },
        }
    ],
    defaults={"counted": "relative", "per": 10},
    optional={
        "each": {
            "bonus": "districts.cultural_hamlets_excess",
            "only_if": "full",
            "with": {"target": "$target", "counted": "$counted", "per": "$per", "each": "$each"},
            "from": {
                "achieved": percent_of(
                    "districts.hamlets_cultural", "districts.hamlets", if_zero=100
                )
            },
        }
    },
    cases=[
        {"figures": {"hamlets_cultural": 36, "hamlets": 50}, "with": {"target": 90}, "gives": 8}
    ],
)

health_insurance = districts.criterion(
    "health_insurance",
    vi="Tỷ lệ tham gia bảo hiểm y tế toàn dân",
    en="Health insurance coverage",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of("districts.insured", "districts.population", if_zero=100),
        "better": "higher",
        "below": "proportion",
    },
    lines=[
        {
            "award": "districts.health_insurance",
            "with": {"target": "$target"},
            "from": {
                "coverage": percent_of("districts.insured", "districts.population", if_zero=100)
            },
        }
    ],
    defaults={"counted": "relative", "per": 10},
    optional={
        "each": {
            "bonus": "districts.health_insurance_excess",
            "only_if": "full",
            "with": {"target": "$target", "counted": "$counted", "per": "$per", "each": "$each"},
            "from": {
                "coverage": percent_of("districts.insured", "districts.population", if_zero=100)
            },
        }
    },
    cases=[
        {
            "figures": {"insured": 880, "population": 1000},
            "with": {"target": 80, "each": 1},
            "gives": 11,
        }
    ],
)

traffic = districts.criterion(
    "traffic",
    vi="Giảm tai nạn giao thông cả 3 tiêu chí",
    en="Traffic accidents: all three measures",
    source=sources.CLUSTER_2017,
    lines=[
        {
            "award": "districts.traffic",
            "with": {"none_left": "$none_left"},
            "from": {
                "accidents": "districts.accidents",
                "accidents_before": "districts.accidents_before",
                "deaths": "districts.deaths",
                "deaths_before": "districts.deaths_before",
                "injuries": "districts.injuries",
                "injuries_before": "districts.injuries_before",
            },
        }
    ],
    defaults={"none_left": "met"},
    cases=[
        {
            "figures": {
                "accidents": 8,
                "accidents_before": 10,
                "deaths": 3,
                "deaths_before": 4,
                "injuries": 5,
                "injuries_before": 6,
            },
            "gives": 10,
        }
    ],
)

defence = districts.criterion(
    "defence",
    vi="Công tác quốc phòng",
    en="Defence",
    source=sources.CLUSTER_2017,
    lines=[
        {"award": "districts.defence", "with": {}, "from": {"ensured": "districts.defence_ensured"}}
    ],
    cases=[{"figures": {"defence_ensured": True}, "gives": 10}],
)

security = districts.criterion(
    "security",
    vi="Công tác an ninh",
    en="Security",
    source=sources.CLUSTER_2017,
    lines=[
        {
            "award": "districts.security",
            "with": {},
            "from": {"ensured": "districts.security_ensured"},
        }
    ],
    cases=[{"figures": {"security_ensured": False}, "gives": 0}],
)
