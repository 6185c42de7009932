"""What one process finds with the plugins on its path; run by the tests, prints JSON.

Arguments: the folder of a bloc-year, the sectors whose fingerprints are to be committed first,
separated by commas, and all sectors in question.
"""

import json
import sys

import covenant_rules as cr
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import load
from covenant_rules._testing import kit
from covenant_rules._testing.subject import fingerprints, subject
from covenant_rules.testing import ConformanceFailure

NEIGHBOUR = "parks"


def neighbour(registry, folder):
    """Return everything that a plugin nearby must not change."""
    (plugin,) = [p for p in registry.plugins if p.sector == NEIGHBOUR]
    sector = registry.sectors[NEIGHBOUR]
    cards = {unit: cr.score(load(folder, registry=registry))[unit].card for unit in ("a", "b")}
    return {
        "status": plugin.status,
        "version": plugin.origin.version,
        "reasons": [reason.code for reason in plugin.reasons],
        "rules": plugin.rules,
        "fingerprints": fingerprints(sector),
        "points": {
            unit: {c: str(card.criteria[c].points.exact) for c in card.criteria} | {"total": str(card.total.exact)}
            for unit, card in cards.items()
        },
    }


def wanted(registry, folder, sector):
    """Return what the loader says to a sheet that wants a rule of *sector*."""
    text = (folder / "covenant.yaml").read_text(encoding="utf-8")
    sheet = folder / f"{sector}.yaml"
    sheet.write_text(text.replace("parks.half", f"{sector}.share"), encoding="utf-8")
    try:
        load(sheet, registry=registry)
    except CovenantError as error:
        return [[d.code, d.message("en")] for d in error.diagnostics]
    return []


def checked(sector, *, commit):
    """Return what the kit finds of *sector*."""
    try:
        if commit:
            kit.commit(subject(sector))
        found = kit.run_conformance_checks(sector)
    except ConformanceFailure as error:
        return {"refused": str(error)}
    return {
        "failed": {o.check.code: o.message for o in found.outcomes if o.is_bad},
        "closing": found.closing(),
        "passed": found.passed,
    }


def main(folder, commit, *sectors):
    """Print what is found."""
    registry = Registry.discover(strict=False)
    found = {"neighbour": neighbour(registry, folder)}
    for sector in sectors:
        claims = [p for p in registry.plugins if p.sector == sector]
        found[sector] = {
            "status": sorted({p.status for p in claims}),
            "reasons": [[d.code, d.message("en")] for p in claims for d in p.reasons],
            "wanted": wanted(registry, folder, sector),
            "kit": checked(sector, commit=sector in commit.split(",")),
        }
    json.dump(found, sys.stdout)


if __name__ == "__main__":
    from pathlib import Path

    main(Path(sys.argv[1]), *sys.argv[2:])
