"""A small year with several stages, in which a unit's total is its figure."""

import json
from datetime import date

import covenant_rules as cr
from covenant_rules import model as m

DAYS = m.Dates(date(2026, 1, 1), date(2026, 12, 31))


def write_year(folder, rates, corrects, figures=("rate",)):
    """Write a year in which the unit `an` reports *rates* by stage, and `binh` 93 at each."""
    criteria = [cr.Criterion(figure, figure.title(), 100, rule="core.percentage") for figure in figures]
    covenant = cr.covenant_of("Year", criteria, covenant="year", edition="2026", source="made up", corrects=corrects or None, year=DAYS)
    units = [{"unit": "an", "title": "An"}, {"unit": "binh", "title": "Binh"}]
    flag = {"id": "flag", "title": "Flag", "when": [{"rank": 1}], "quota": {"at_most": "none"}}
    rows = [f"an,{stage},{rate}\nbinh,{stage},93\n" for stage, rate in rates.items()]
    texts = {
        "covenant.yaml": m.to_yaml(covenant),
        "registrations.yaml": json.dumps({"covenant": "year", "units": units}),
        "awards.yaml": json.dumps({"covenant": "year", "compare": "rounded", "awards": [flag]}),
        "reports.csv": "unit,stage,rate\n" + "".join(rows),
    }
    folder.mkdir()
    for name, text in texts.items():
        (folder / name).write_text(text, encoding="utf-8")
    return folder
