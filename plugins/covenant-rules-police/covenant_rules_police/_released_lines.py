"""The lines with which the indicators of the profiles were released. Do not copy or change them.

A new indicator needs none. These stay because stored records and forms name their rules and settings.
"""

from typing import Any

from covenant_rules.plugin import percent_of

Arguments = dict[str, Any]  # further arguments of `Sector.criterion`

CLEARANCE: Arguments = {
    "lines": [
        {
            "award": "police.clearance",
            "with": {"target": "$target", "below": "$below"},
            "from": {"solved": "police.solved_cases", "received": "police.offences"},
        }
    ],
    "defaults": {"below": "nothing", "per": 1},
    "optional": {
        "each": {
            "bonus": "police.clearance_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"solved": "police.solved_cases", "received": "police.offences"},
        }
    },
}

FEWER_OFFENCES: Arguments = {
    "lines": [
        {
            "award": "police.crime",
            "with": {"drop": "$drop"},
            "from": {"now": "police.offences", "before": "police.offences_before"},
        }
    ]
}

WANTED: Arguments = {
    "lines": [
        {
            "award": "police.wanted",
            "with": {"target": "$target", "below": "$below"},
            "from": {"caught": "police.wanted_caught", "listed": "police.wanted"},
        }
    ],
    "defaults": {"below": "nothing", "per": 1},
    "optional": {
        "each": {
            "bonus": "police.wanted_excess",
            "only_if": "full",
            "with": {"target": "$target", "per": "$per", "each": "$each"},
            "from": {"caught": "police.wanted_caught", "listed": "police.wanted"},
        }
    },
}

IDENTITY_CARDS: Arguments = {
    "lines": [
        {
            "award": "police.identity_cards",
            "with": {"target": "$target", "below": "$below"},
            "from": {
                "issued": percent_of("police.cards_issued", "police.eligible_citizens", if_zero=100)
            },
        }
    ],
    "defaults": {"below": "nothing"},
}
