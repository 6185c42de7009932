"""The lines with which these indicators were released. Do not copy or change them.

A new indicator needs none. These stay because stored records and forms name their rules and settings.
"""

from typing import Any

from covenant_rules.plugin import Measure, percent_of

Arguments = dict[str, Any]  # further arguments of `Sector.criterion`

SETTLEMENT: Arguments = {
    "lines": [
        {
            "award": "courts.settlement",
            "with": {"target": "$target", "below": "$below"},
            "from": {"settled": "courts.settled", "received": "courts.accepted"},
        }
    ],
    "defaults": {"below": "nothing", "per": 1},
    "optional": {
        "each": {
            "bonus": "courts.settlement_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"settled": "courts.settled", "received": "courts.accepted"},
        }
    },
}

QUASHED: Arguments = {
    "lines": [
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
    "defaults": {"above": "nothing", "per": 1},
    "optional": {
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
}

RESOLUTION: Arguments = {
    "lines": [
        {
            "award": "courts.resolution",
            "with": {"target": "$target", "below": "$below"},
            "from": {"resolved": percent_of("courts.cases_resolved", "courts.cases", if_zero=100)},
        }
    ],
    "defaults": {"below": "nothing", "per": 1},
    "optional": {
        "each": {
            "bonus": "courts.resolution_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"resolved": percent_of("courts.cases_resolved", "courts.cases", if_zero=100)},
        }
    },
}

PROSECUTION_ON_TIME: Arguments = {
    "lines": [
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
    "defaults": {"below": "nothing", "per": 1},
    "optional": {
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
}

RIGHT_CHARGES: Arguments = {
    "lines": [
        {
            "award": "courts.right_charges",
            "with": {"target": "$target", "below": "$below"},
            "from": {"right": percent_of("courts.accused_rightly", "courts.accused", if_zero=100)},
        }
    ],
    "defaults": {"below": "nothing", "per": 1},
    "optional": {
        "each": {
            "bonus": "courts.right_charges_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"right": percent_of("courts.accused_rightly", "courts.accused", if_zero=100)},
        }
    },
}

NO_OVERDUE: Arguments = {
    "lines": [{"award": "courts.no_overdue", "from": {"overdue": "courts.overdue"}}]
}

ENFORCEMENT_IN_TIME: Arguments = {
    "lines": [
        {
            "award": "courts.enforcement_in_time",
            "with": {"target": "$target", "below": "$below"},
            "from": {
                "in_time": percent_of("courts.decided_in_time", "courts.judgments", if_zero=100)
            },
        }
    ],
    "defaults": {"below": "nothing"},
}

JUDGMENTS_ENFORCED: Arguments = {
    "lines": [
        {
            "award": "courts.judgments_enforced",
            "with": {"target": "$target", "below": "$below"},
            "from": {"enforced": percent_of("courts.enforced", "courts.judgments", if_zero=100)},
        }
    ],
    "defaults": {"below": "nothing"},
}

MONEY_RECOVERED: Arguments = {
    "lines": [
        {
            "award": "courts.money_recovered",
            "with": {"target": "$target", "below": "$below"},
            "from": {"recovered": "courts.money_recovered", "due": "courts.money_due"},
        }
    ],
    "defaults": {"below": "nothing"},
}

QUASHED_OR_AMENDED: Arguments = {
    "lines": [
        {
            "award": "courts.quashed",
            "with": {"ceiling": "$ceiling", "above": "$above"},
            "from": {
                "quashed_share": percent_of(
                    {"sum": {"courts.quashed_subjective": 1, "courts.amended_subjective": 1}},
                    "courts.judgments_given",
                    if_zero=0,
                )
            },
        }
    ],
    "defaults": {"above": "nothing"},
}

CASES_ENFORCED: Arguments = {
    "lines": [
        {
            "award": "courts.judgments_enforced",
            "with": {"target": "$target", "below": "$below"},
            "from": {
                "enforced": percent_of(
                    "courts.enforcement_finished", "courts.enforceable", if_zero=100
                )
            },
        }
    ],
    "defaults": {"below": "nothing"},
}

MONEY_ENFORCED: Arguments = {
    "lines": [
        {
            "award": "courts.money_recovered",
            "with": {"target": "$target", "below": "$below"},
            "from": {"recovered": "courts.money_recovered", "due": "courts.money_enforceable"},
        }
    ],
    "defaults": {"below": "nothing"},
}


def settlement_of_kind(settled: Measure, accepted: Measure) -> Arguments:
    """Return the lines of the rate of settlement of one kind of case."""
    return {
        "lines": [
            {
                "award": "courts.settlement",
                "with": {"target": "$target", "below": "$below"},
                "from": {"settled": settled, "received": accepted},
            }
        ],
        "defaults": {"below": "nothing"},
    }


def in_proportion(figure: object) -> Arguments:
    """Return the line by `core.achievement`. The short form gives another range while a target is unregistered."""
    line = {"award": "core.achievement", "with": {"target": "$target"}, "from": {"actual": figure}}
    return {"lines": [line]}
