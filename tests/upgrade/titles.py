"""Units' stored tables name measures and criteria by their titles, so each shipped title must still be found.

The earlier release runs this, and prints its titles.
"""

import json
from collections.abc import Mapping

import covenant_rules as cr


def shipped_titles():
    """Return both titles of each measure, and the Vietnamese ones of each criterion, by id."""
    registry = cr.Registry.discover()
    measures = {name: [one.title.vi, one.title.en] for name, one in registry.measures.items()}
    criteria = {}
    for sector in registry.sectors.values():
        for ready in getattr(sector, "ready", {}).values():
            if ready.kind == "criterion":
                criteria[ready.id] = ready.title.vi
            elif ready.kind == "scorecard":
                nodes = cr.load(ready).covenant.nodes
                criteria |= {f"{ready.id} {name}": node.title.vi for name, node in nodes.items()}
    return {"measures": measures, "criteria": criteria}


def lost_titles(before: Mapping, today: Mapping):
    """Return a line for each title of *before* by which today's readers would not find its owner."""
    from covenant_rules._common.names import name_key
    from covenant_rules._load.forms.scoring_rows import PRESENT_TITLES, title_key

    lost = []
    for name, titles in before["measures"].items():
        present = {name_key(title) for title in today["measures"].get(name, ())}
        lost += [f"{name}: {title}" for title in titles if name_key(title) not in present]
    for name, title in before["criteria"].items():
        found = {title_key(title), title_key(PRESENT_TITLES.get(title, title))}
        if title_key(today["criteria"].get(name, "")) not in found:
            lost.append(f"{name}: {title}")
    return lost


if __name__ == "__main__":
    print(json.dumps(shipped_titles()))
