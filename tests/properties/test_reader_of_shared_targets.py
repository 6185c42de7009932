"""A reader of the covenant to sign finds each unit's points, also from open targets and from rules that rows share."""

import io
import re
from fractions import Fraction
from random import Random

import docx
import pytest

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._office.docx.covenant import write_covenant
from covenant_rules._office.docx.year import Year

from .effort import examples
from .paper_reader import Reader, calculate

pytestmark = pytest.mark.slow

ROWS = 7
UNITS = "abcdef"
CHOICES = {
    "below": ["nothing", "proportion", "ratio"],
    "counted": ["points", "relative"],
    "steps_of": ["part", "whole"],
    "per": [1, 5],
}


def drawn_year(dice):
    """Return a year whose rows mostly share one rule, and the target and result of each unit in each row."""
    usual = {name: dice.choice(values) for name, values in CHOICES.items()}
    is_bonus_a_share = dice.random() < 0.6
    kind = dice.choice(["registered", "registered", "fixed", "plan"])
    criteria = []
    measures = {}
    figures = {}
    targets = {unit: {} for unit in UNITS}
    reports = {unit: {"unit": unit} for unit in UNITS}
    for row in range(1, ROWS + 1):
        number = f"1.{row}"
        points = dice.choice([2, 20, 30, 45])
        each = Fraction(points, 50) if is_bonus_a_share else 1
        fixed = dice.choice([0, 20, 40, 45])
        target = {"registered": "registered", "fixed": fixed, "plan": {"from": f"plan{row}"}}[kind]
        settings = {**usual, "target": target, "each": each, "most": dice.choice([4] * 9 + [3]) * each}
        if dice.random() < 0.2:
            odd = dice.choice(list(CHOICES))
            settings[odd] = dice.choice(CHOICES[odd])
        low = -100 if settings["counted"] == "points" and dice.random() < 0.3 else 0
        indicator = model.Indicator(f"x{row}", better=dice.choice(["higher", "lower"]))
        criteria.append(cr.Criterion(number, f"Row {row}", points, indicator=indicator, with_=settings))
        measures[f"x{row}"] = cr.Measure(f"Row {row}", "number", low=low, high=200, decimals=1)
        if kind == "plan":
            measures[f"plan{row}"] = cr.Measure("Plan", "number", low=low, high=200, decimals=1)
        for unit in UNITS:
            own = fixed if kind == "fixed" else dice.choice([0, 20, 40, low // 5])
            result = max(own + Fraction(dice.choice([-300, -25, -5, 0, 5, 25, 60, 500]), 10), low)
            figures[unit, number] = {"target": Fraction(own), "X0": Fraction(result)}
            reports[unit][f"x{row}"] = result
            if kind == "plan":
                reports[unit][f"plan{row}"] = own
            elif kind == "registered":
                targets[unit][number] = {"target": own}
    covenant = cr.covenant_of("Covenant", criteria, measures=measures)
    units = [model.Registration(unit, unit, targets=targets[unit]) for unit in UNITS]
    bloc = cr.load(
        covenant, registrations=model.Registrations(covenant.covenant, units), reports=list(reports.values())
    )
    return cr.score(bloc), figures


def scoring_table(standings):
    paper = docx.Document(io.BytesIO(write_covenant(Year(standings, "en"))))
    table = next(table for table in paper.tables if table.rows[0].cells[-1].text == "How it is scored")
    return {row.cells[0].text: (row.cells[2].text, row.cells[3].text) for row in table.rows}


def read_points(table, number, figures):
    standard, text = table[number]
    figures = {**figures, "standard": Fraction(standard)}
    if fixed := re.search(r"The target of this item is (\d+)", text):
        figures["target"] = calculate(fixed[1])
    if reference := re.search(r"Scored like item (\d\.\d)", text):
        _, text = table[reference[1]]
    parts = re.findall(r"^- (.+)", text.replace("“Plan”", "target"), re.MULTILINE)
    rules = [part[0].lower() + part[1:] for part in parts if not part.startswith("No bonus")]
    return sum(Reader(rule, figures, "X0", {}).points() for rule in rules)


def test_a_reader_of_the_covenant_finds_the_points_of_every_target():
    printed = ""
    for seed in range(examples(200)):
        standings, figures = drawn_year(Random(seed))
        table = scoring_table(standings)
        printed += str(table)
        for (unit, number), own in figures.items():
            expected = standings[unit].card.score(number).points.exact
            assert read_points(table, number, own) == expected, (seed, own, table[number])
    for words in (
        "Scored like",
        "% of the standard points",
        "Missing a target of 0",
        "earns no bonus",
        "item is “Plan”",
        "item is 20",
    ):
        assert words in printed
