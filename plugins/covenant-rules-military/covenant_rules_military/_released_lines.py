"""The lines with which the indicators of the profiles were released. Do not copy or change them.

A new indicator needs none. These stay because stored records and forms name their rules and settings.
"""

from typing import Any

from covenant_rules.plugin import percent_of

Arguments = dict[str, Any]  # further arguments of `Sector.criterion`

ENLISTMENT: Arguments = {
    "combine": "mean",
    "lines": [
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
    "defaults": {"below": "nothing", "per": 1},
    "optional": {
        "each": {
            "bonus": "military.volunteers_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {
                "volunteered": percent_of("military.volunteers", "military.enlisted", if_zero=0)
            },
        }
    },
}

TRAINING_PROGRAMME: Arguments = {
    "lines": [
        {
            "award": "military.training_programme",
            "with": {"target": "$target", "below": "$below"},
            "from": {
                "done": percent_of("military.lessons_done", "military.lessons_planned", if_zero=100)
            },
        }
    ],
    "defaults": {"below": "nothing"},
}

TRAINING: Arguments = {
    "lines": [
        {
            "award": "military.training",
            "with": {"target": "$target"},
            "from": {
                "passing": percent_of("military.trained_passed", "military.trained", if_zero=0),
                "good": percent_of("military.trained_good", "military.trained", if_zero=0),
            },
        }
    ],
    "defaults": {"per": 1},
    "optional": {
        "each": {
            "bonus": "military.training_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"good": percent_of("military.trained_good", "military.trained", if_zero=0)},
        }
    },
}

DRILLS: Arguments = {
    "lines": [
        {
            "award": "military.drills",
            "with": {"below": "$below"},
            "from": {"held": "military.drills_held", "planned": "military.drills_planned"},
        }
    ],
    "defaults": {"below": "nothing"},
}

READINESS: Arguments = {
    "lines": [{"award": "military.readiness", "from": {"breaches": "military.readiness_breaches"}}]
}

PLANS: Arguments = {
    "lines": [
        {
            "award": "military.plans",
            "with": {"below": "$below"},
            "from": {
                "carried_out": "military.plans_carried_out",
                "assigned": "military.plans_assigned",
            },
        }
    ],
    "defaults": {"below": "nothing"},
}

SPONSORED_PUPILS: Arguments = {
    "lines": [
        {
            "award": "military.sponsored_pupils",
            "with": {"target": "$target", "below": "$below"},
            "from": {"pupils": "military.pupils"},
        }
    ],
    "defaults": {"below": "nothing", "counted_in": "percent", "per": 1},
    "optional": {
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
}

BORDER_ORDER: Arguments = {
    "lines": [
        {"award": "military.border_order", "from": {"incidents": "military.border_incidents"}}
    ]
}
