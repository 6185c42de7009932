"""Small years in which a unit's total is the percentage that it reports, and the first gets a flag."""

import json

import covenant_rules as cr
from covenant_rules import model as m

DAYS = {"from": "2026-01-01", "to": "2026-12-31"}
QUOTA = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}
FLAG = {"id": "flag", "title": "Cờ", "when": [{"rank": 1}], "quota": QUOTA}


def write_year(folder, reports="unit,done\nan,80\nbinh,90\n", figures=("done",), **keys):
    """Write a year whose *reports* name the units; *keys* go into its covenant."""
    criteria = [cr.Criterion(figure, figure.title(), 100, rule="core.percentage") for figure in figures]
    covenant = cr.covenant_of("Year", criteria, covenant="year", edition="2026", source="made up")
    awards = {"covenant": "year", "source": "made up", "compare": "rounded", "awards": [FLAG]}
    folder.mkdir(parents=True)
    (folder / "covenant.yaml").write_text(json.dumps(m.to_dict(covenant) | keys), encoding="utf-8")
    (folder / "awards.yaml").write_text(json.dumps(awards), encoding="utf-8")
    (folder / "reports.csv").write_text(reports, encoding="utf-8")
    return folder


def write_staged_year(folder, rates, corrects, figures=("rate",)):
    """Write a year in which the unit `an` reports *rates* by stage, and `binh` 93 at each."""
    rows = [f"an,{stage},{rate}\nbinh,{stage},93\n" for stage, rate in rates.items()]
    write_year(folder, "unit,stage,rate\n" + "".join(rows), figures, corrects=corrects, year=DAYS)
    units = [{"unit": "an", "title": "An"}, {"unit": "binh", "title": "Binh"}]
    (folder / "registrations.yaml").write_text(json.dumps({"covenant": "year", "units": units}), encoding="utf-8")
    return folder
