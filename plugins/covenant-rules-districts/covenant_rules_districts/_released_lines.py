"""The lines with which the indicators of the profiles were released. Do not copy or change them.

A new indicator needs none. These stay because stored records and forms name their rules and settings.
"""

from typing import Any

from covenant_rules.plugin import percent_of

Arguments = dict[str, Any]  # further arguments of `Sector.criterion`

BUDGET_REVENUE: Arguments = {
    "lines": [
        {
            "award": "districts.budget_revenue",
            "with": {},
            "from": {"collected": "districts.budget_collected", "plan": "districts.budget_plan"},
        }
    ],
    "defaults": {"per": 10},
    "optional": {
        "each": {
            "bonus": "districts.budget_revenue_excess",
            "only_if": "full",
            "with": {"per": "$per", "each": "$each"},
            "from": {"collected": "districts.budget_collected", "plan": "districts.budget_plan"},
        }
    },
}

DISBURSEMENT: Arguments = {
    "lines": [
        {
            "award": "districts.disbursement",
            "with": {"target": "$target"},
            "from": {
                "disbursed": "districts.capital_disbursed",
                "allocated": "districts.capital_allocated",
            },
        }
    ]
}

NEW_COUNTRYSIDE: Arguments = {
    "lines": [
        {
            "award": "districts.new_countryside",
            "with": {"target": "$target"},
            "from": {
                "recognised": "districts.communes_recognised",
                "communes": "districts.communes",
            },
        }
    ]
}

CULTURAL_HAMLETS: Arguments = {
    "lines": [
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
    "defaults": {"counted": "relative", "per": 10},
    "optional": {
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
}

JOBS: Arguments = {
    "lines": [
        {
            "award": "districts.jobs",
            "with": {},
            "from": {"found": "districts.jobs_found", "plan": "districts.jobs_plan"},
        }
    ],
    "defaults": {"per": 10},
    "optional": {
        "each": {
            "bonus": "districts.jobs_excess",
            "only_if": "full",
            "with": {"per": "$per", "each": "$each"},
            "from": {"found": "districts.jobs_found", "plan": "districts.jobs_plan"},
        }
    },
}

POVERTY_REDUCTION: Arguments = {
    "lines": [
        {
            "award": "districts.poverty_reduction",
            "with": {"target": "$target"},
            "from": {"now": "districts.poverty_rate", "before": "districts.poverty_rate_before"},
        }
    ],
    "defaults": {"per": 10},
    "optional": {
        "each": {
            "bonus": "districts.poverty_reduction_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"now": "districts.poverty_rate", "before": "districts.poverty_rate_before"},
        }
    },
}

HEALTH_INSURANCE: Arguments = {
    "lines": [
        {
            "award": "districts.health_insurance",
            "with": {"target": "$target"},
            "from": {
                "coverage": percent_of("districts.insured", "districts.population", if_zero=100)
            },
        }
    ],
    "defaults": {"counted": "relative", "per": 10},
    "optional": {
        "each": {
            "bonus": "districts.health_insurance_excess",
            "only_if": "full",
            "with": {"target": "$target", "counted": "$counted", "per": "$per", "each": "$each"},
            "from": {
                "coverage": percent_of("districts.insured", "districts.population", if_zero=100)
            },
        }
    },
}
