"""The ready criteria that the profiles are made of.

A target is the covenant's to give. With `each`, passing it earns a bonus.
"""

from covenant_rules.plugin import percent_of
from covenant_rules_communes import sources
from covenant_rules_communes.sector import communes

# Not taken from `districts`, since this sector also loads beside its first release.
MOST_OF_A_PLAN = 100_000  # per cent; a plan may be passed many times over

OWN_POINTS = {
    "vi": "Nghị định chỉ nêu tiêu chí; cách tính điểm theo tỷ lệ là của bộ mẫu này.",
    "en": "The decree only names the criterion; points in proportion are our own choice.",
}

tasks = communes.criterion(
    "tasks",
    vi="Hoàn thành nhiệm vụ được giao",
    en="Tasks done",
    source=sources.DECREE_335_TASKS,
    lines=[
        {
            "award": "communes.tasks",
            "with": {"late_at_most": 20},
            "from": {
                "done": "communes.tasks_done",
                "late": "communes.tasks_late",
                "assigned": "communes.tasks_assigned",
            },
        }
    ],
    cases=[
        {"figures": {"tasks_done": 10, "tasks_late": 2, "tasks_assigned": 10}, "gives": 10},
        {"figures": {"tasks_done": 10, "tasks_late": 3, "tasks_assigned": 10}, "gives": 0},
    ],
)

files_in_time = communes.criterion(
    "files_in_time",
    vi="Giải quyết hồ sơ đúng hạn",
    en="Files settled in time",
    source=sources.DECREE_335,
    lines=[
        {
            "award": "core.percentage",
            "from": {
                "value": percent_of("communes.files_in_time", "communes.files_settled", if_zero=100)
            },
        }
    ],
    reading=OWN_POINTS,
    cases=[{"figures": {"files_in_time": 95, "files_settled": 100}, "gives": "9.5"}],
)

files_online = communes.criterion(
    "files_online",
    vi="Xử lý hồ sơ trực tuyến",
    en="Files handled online",
    source=sources.DECREE_335,
    lines=[
        {
            "award": "core.achievement",
            "with": {"target": "$target"},
            "from": {
                "actual": percent_of("communes.files_online", "communes.files_settled", if_zero=100)
            },
        }
    ],
    reading=OWN_POINTS,
    cases=[
        {"figures": {"files_online": 40, "files_settled": 100}, "with": {"target": 80}, "gives": 5}
    ],
)

petitions = communes.criterion(
    "petitions",
    vi="Giải quyết đơn thư, phản ánh, kiến nghị",
    en="Petitions settled",
    source=sources.DECREE_335,
    lines=[
        {
            "award": "core.percentage",
            "from": {
                "value": percent_of(
                    "communes.petitions_settled", "communes.petitions_received", if_zero=100
                )
            },
        }
    ],
    reading=OWN_POINTS,
    cases=[{"figures": {"petitions_settled": 9, "petitions_received": 10}, "gives": 9}],
)

digital_initiatives = communes.criterion(
    "digital_initiatives",
    vi="Sáng kiến chuyển đổi số được áp dụng",
    en="Initiatives of digital work in use",
    source=sources.DECREE_335,
    lines=[
        {
            "award": "core.achievement",
            "with": {"target": "$target"},
            "from": {"actual": "communes.digital_initiatives"},
        }
    ],
    reading=OWN_POINTS,
    cases=[{"figures": {"digital_initiatives": 1}, "with": {"target": 2}, "gives": 5}],
)

budget_revenue = communes.criterion(
    "budget_revenue",
    vi="Thu ngân sách trên địa bàn",
    en="Budget revenue",
    source=sources.AN_CHAU_2026,
    lines=[
        {
            "award": "core.achievement",
            "with": {"target": "$target"},
            "from": {"actual": "communes.budget_collected"},
        }
    ],
    defaults={"per": 10, "most": 5},
    optional={
        "each": {
            "bonus": "communes.budget_revenue_growth",
            "only_if": "full",
            "at_most": "$most",
            "with": {"per": "$per", "each": "$each"},
            "from": {
                "collected": "communes.budget_collected",
                "before": {
                    "sum": {
                        "communes.budget_first_half_before": 1,
                        "communes.budget_second_half_before": 1,
                    }
                },
            },
        }
    },
    cases=[
        {
            "figures": {
                "budget_collected": 120,
                "budget_first_half_before": 50,
                "budget_second_half_before": 50,
            },
            "with": {"target": 110, "each": 1},
            "gives": 12,
        }
    ],
)

fewer_poor_households = communes.criterion(
    "fewer_poor_households",
    vi="Giảm số hộ nghèo",
    en="Fewer poor households",
    source=sources.AN_CHAU_2026,
    lines=[
        {
            "award": "core.achievement",
            "with": {"target": "$target"},
            "from": {
                "actual": {
                    "sum": {"communes.households_poor_before": 1, "communes.households_poor": -1}
                }
            },
        }
    ],
    cases=[
        {
            "figures": {"households_poor_before": 50, "households_poor": 44},
            "with": {"target": 10},
            "gives": 6,
        }
    ],
)

health_insurance = communes.criterion(
    "health_insurance",
    vi="Tham gia bảo hiểm y tế",
    en="Health insurance",
    source=sources.AN_CHAU_2026,
    lines=[
        {
            "award": "core.achievement",
            "with": {"target": "$target"},
            "from": {"actual": percent_of("communes.insured", "communes.population", if_zero=100)},
        }
    ],
    cases=[{"figures": {"insured": 76, "population": 100}, "with": {"target": 95}, "gives": 8}],
)

traffic = communes.criterion(
    "traffic",
    vi="Giảm tai nạn giao thông cả 3 tiêu chí",
    en="Traffic accidents: all three measures",
    source=sources.CLUSTER_2017,
    lines=[
        {
            "award": "communes.traffic",
            "with": {"none_left": "$none_left"},
            "from": {
                "accidents": "communes.accidents",
                "accidents_before": "communes.accidents_before",
                "deaths": "communes.deaths",
                "deaths_before": "communes.deaths_before",
                "injuries": "communes.injuries",
                "injuries_before": "communes.injuries_before",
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

disbursement = communes.criterion(
    "disbursement",
    vi="Giải ngân vốn đầu tư",
    en="Capital disbursed",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(
            "communes.capital_disbursed",
            "communes.capital_allocated",
            if_zero=100,
            at_most=MOST_OF_A_PLAN,
        ),
        "better": "higher",
    },
    cases=[
        {
            "figures": {"capital_disbursed": 95, "capital_allocated": 100},
            "with": {"target": 95},
            "gives": 10,
        },
        {
            "figures": {"capital_disbursed": 94, "capital_allocated": 100},
            "with": {"target": 95},
            "gives": 0,
        },
    ],
)

jobs = communes.criterion(
    "jobs",
    vi="Giải quyết việc làm",
    en="Jobs found",
    source=sources.CLUSTER_2017,
    indicator={
        "figure": percent_of(
            "communes.jobs_found", "communes.jobs_plan", if_zero=100, at_most=MOST_OF_A_PLAN
        ),
        "better": "higher",
        "target": 100,
        "below": "proportion",
    },
    cases=[{"figures": {"jobs_found": 450, "jobs_plan": 500}, "gives": 9}],
)
