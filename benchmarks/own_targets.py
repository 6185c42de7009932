"""Blocs of different bodies, and communes, each unit with its own targets: from rows to awards.

Each year runs in a new process, so its time includes loading the plugins, and its memory is its own.
"""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from random import Random

import covenant_rules as cr
from benchmarks.peers import in_fractions
from benchmarks.peers.in_fractions import BODIES, OF_EVERY_BODY, PARTY_POINTS, Results
from benchmarks.timing import METER, Comparison, scaled, time_call, time_once, verdict

ROOT = Path(__file__).parents[1]
SAMPLE = ROOT / "specs/mau/noi-chinh/2026"
COVENANT_ID = "khoi-noi-chinh"  # which the sample's awards name
SEED = 2026
SCRIPT = "a script in fractions"
COMMUNES_IN_A_BLOC = 9
COMMUNE_CRITERIA = [f"c{number}" for number in range(10)]

Year = tuple[object, list[dict], list[dict]]  # the covenant, the units and the rows of their reports


def blocs(count: int) -> Year:
    """Return so many blocs of four bodies, which fill the sample's slots with indicators of their sectors."""
    dice = Random(SEED)  # noqa: S311
    units = []
    rows = []
    for bloc in range(count):
        for body, indicators in BODIES.items():
            unit = f"{body}-{bloc}"
            figures = _common_figures(dice)
            slots = {}
            for number, (use, (part, whole)) in enumerate((indicators | OF_EVERY_BODY).items(), 1):
                # Serious offences are a part of all offences.
                figures[whole] = dice.randint(40, 90) if "serious" in use else dice.randint(400, 2000)
                figures[part] = figures[whole] * dice.randint(70, 100) // 100
                target = dice.randint(150, 195) / 2
                slots[f"1.{number}"] = {"use": use, "with": {"target": target, "per": (100 - target) / 10}}
            units.append({"unit": unit, "title": unit, "bloc": f"Khối {bloc}", "slots": slots})
            rows += [{"unit": unit, "measure": name, "value": value} for name, value in figures.items()]
    return (SAMPLE / "covenant.yaml").read_bytes(), units, rows


def _common_figures(dice: Random) -> dict:
    return {
        "2.1": dice.randint(50, 60) / 2,
        "2.2": dice.randint(50, 60) / 2,
        "3.1": dice.randint(70, 80) / 2,
        "party_class": dice.choice(list(PARTY_POINTS)),
        "disciplined": dice.randint(0, 2),
        "new_members": dice.randint(800, 1200) / 10,
        "models": dice.randint(1, 5),
        "late_reports": dice.randint(0, 2),
    }


def communes(count: int) -> Year:
    """Return so many communes, which register their targets for the same ten rates."""
    dice = Random(SEED)  # noqa: S311
    units = []
    rows = []
    for number in range(count):
        unit = f"xa-{number}"
        targets = {name: {"target": dice.randint(750, 980) / 10} for name in COMMUNE_CRITERIA}
        bloc = f"Cụm {number // COMMUNES_IN_A_BLOC}"
        units.append({"unit": unit, "title": f"Xã số {number}", "bloc": bloc, "targets": targets})
        rows += [{"unit": unit, "measure": f"rate_{name}", "value": dice.randint(700, 1000) / 10} for name in targets]
    return _covenant_of_communes(), units, rows


def _covenant_of_communes() -> dict:
    rate = {"unit": "percent", "low": 0, "high": 100, "decimals": 1}
    criteria = [
        {
            "id": name,
            "title": f"Chỉ tiêu {name}",
            "points": 100,
            "indicator": {"figure": f"rate_{name}", "better": "higher"},
            "with": {"target": "registered", "below": "proportion", "each": 1, "most": 5},
        }
        for name in COMMUNE_CRITERIA
    ]
    return {
        "covenant": COVENANT_ID,
        "edition": "2026",
        "title": "Giao ước cấp xã",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {f"rate_{name}": {"title": f"Tỷ lệ {name}", **rate} for name in COMMUNE_CRITERIA},
        "contents": [{"id": "1", "title": "Nhiệm vụ", "points": 100 * len(criteria), "criteria": criteria}],
    }


YEARS = {
    "blocs of four different bodies": (510, blocs, in_fractions.points_of_body),
    "communes": (3321, communes, in_fractions.points_of_commune),
}


def conclude(covenant: object, units: list[dict], rows: list[dict]) -> Results:
    """Do the work that is timed."""
    registrations = {"covenant": COVENANT_ID, "units": units}
    awards = (SAMPLE / "awards.yaml").read_bytes()
    standings = cr.score(cr.load(covenant, registrations=registrations, awards=awards, reports=rows))
    flags = {award.unit for award in cr.conclude(standings).awards if award.name == "flag"}
    return {result.unit: (result.total, result.rank, result.unit in flags) for result in standings}


def own_targets(folder: Path, scale: float) -> Iterator[Comparison]:
    """Both years beside their scripts."""
    out = folder / "measured.json"
    for name, (size, _, _) in YEARS.items():
        count = scaled(size, scale)
        command = [sys.executable, "-c", METER, sys.executable, "-m", __name__, name, str(count), out]
        _, megabytes = subprocess.check_output(command, cwd=ROOT, text=True).split()  # noqa: S603
        seconds, peer_seconds, differing = json.loads(out.read_bytes())
        call = f"{count:,} {name} under one covenant, with their own targets, from rows to awards"
        yield Comparison(call, seconds, SCRIPT, peer_seconds, verdict(differing), megabytes=float(megabytes))


def _measure(name: str, count: str, out: str) -> None:
    _, draw, score = YEARS[name]
    covenant, units, rows = draw(int(count))
    peer_seconds, theirs = time_call(in_fractions.results, units, rows, score)
    seconds, ours = time_once(lambda: conclude(covenant, units, rows))
    differing = sum(ours.get(unit) != result for unit, result in theirs.items())
    Path(out).write_text(json.dumps([seconds, peer_seconds, differing]), encoding="utf-8")


if __name__ == "__main__":
    _measure(*sys.argv[1:])
