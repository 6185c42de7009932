"""Drawn and shipped years as they are written, to which a meeting can add a row of points."""

import csv
from functools import cached_property, partial
from pathlib import Path

import yaml
from tests.differential.random_blocs import Writer, as_text
from tests.differential.random_reports import Reporter
from tests.differential.reported import Report, final_values
from tests.differential.shorthands import only, under_headings
from tests.properties.independent_comparison import YEARS, load

import covenant_rules as cr

ROOT = Path(__file__).parents[2]
FILES = [*ROOT.glob("specs/**/covenant.yaml"), *ROOT.glob("plugins/*/example*/**/covenant.yaml")]
SHIPPED = sorted(path.parent.relative_to(ROOT).as_posix() for path in FILES if "rule-forms" not in path.parts)
RESCALED = ("rescale", "rescale_sheet")


class Year:
    """A loaded year. *rows* have one figure or decision each, and *read* turns such rows into a bloc.

    *signed* has each registered unit's own covenant and its registration.
    """

    def __init__(self, covenant, signed, rows, read):
        self.covenant, self.signed, self.rows, self.read = covenant, signed, rows, read
        self.bloc = read(rows)
        self.standings = cr.score(self.bloc)

    @cached_property
    def by_period(self):
        """The standings of each period by its id; a year without periods is one, called ""."""
        periods = [period["id"] for period in self.covenant.get("periods", [])]
        return {period: cr.score(self.bloc, period=period) for period in periods} or {"": self.standings}

    def signed_by(self, unit):
        return self.signed.get(unit, (self.covenant, {"unit": unit}))

    def reports(self, unit):
        """Return what a unit's rows, dates and post say of each period, such as its exemptions."""
        sheet, registration = self.signed_by(unit)
        rows = [row | {"stage": "final"} if row["stage"] == self.standings.stage else row for row in self.rows]
        values = as_text(final_values(sheet, rows))
        periods = sheet.get("periods", [{}])
        return {period.get("id", ""): Report(sheet, registration, period, values, None) for period in periods}

    def with_points(self, unit, measure, points):
        """Return the year with a row such as `agreed:1.1`, in place of the unit's points for that part and time."""
        place = measure.partition(":")[2]
        replaced = {(unit, f"points:{place}"), (unit, f"agreed:{place}")}
        rows = [row for row in self.rows if (row["unit"], row["measure"]) not in replaced]
        row = {"unit": unit, "stage": self.standings.stage, "measure": measure, "value": points}
        note = "The meeting" if measure.startswith("agreed:") else ""
        return Year(self.covenant, self.signed, [*rows, row | {"note": note}], self.read)


def flattened(covenant):
    """Return a covenant without headings, whose copies have the caps, exemption and weight of their originals."""
    earlier, contents = {}, []
    for content in covenant["contents"]:
        criteria = []
        for criterion in under_headings(content["criteria"]):
            original = earlier.get(criterion.get("like"), {})
            earlier[criterion["id"]] = only(original, ("limits", "not_applicable", "weight")) | criterion
            criteria.append(earlier[criterion["id"]])
        contents.append(content | {"criteria": criteria})
    return covenant | {"contents": contents}


def inside(part):
    """Return the contents of a covenant, or the criteria of a content."""
    return part.get("contents") or part.get("criteria", [])


def parts_of(covenant):
    return [part for content in covenant["contents"] for part in (content, *content["criteria"])]


def drawn_covenant(seed):
    return flattened(as_text(Writer(seed).covenant))


def _document(file):
    return yaml.load(file.read_bytes(), yaml.BaseLoader) if file.exists() else {}


def shipped_covenant(folder):
    return flattened(_document(ROOT / folder / "covenant.yaml"))


def drawn_year(seed):
    """Return the first year of a seed that is accepted, or None; `test_independent_scorer.py` judges refusals."""
    writer = Writer(seed)
    reporter = Reporter(writer, wholes={"c": "e", "c2": "e2"})  # most ratios are of these
    for _ in range(YEARS):
        if year := _accepted_year(writer, reporter.draw()):
            return year
    return None


def _accepted_year(writer, reports):
    def read_with_tasks(rows):
        return load(writer.texts, [rows, reports.tasks])

    try:
        read = read_with_tasks if reports.tasks else partial(cr.with_frame, load(writer.texts))
        read(reports.rows)
    except cr.CovenantError:
        return None
    signed = {unit["unit"]: (writer.sheet_of(unit), as_text(unit)) for unit in writer.registrations["units"]}
    return Year(as_text(writer.covenant), signed, reports.rows, read)


def shipped_year(folder):
    path = ROOT / folder
    long_rows, other_tables = [], []
    for file in sorted([*path.glob("reports.csv"), *path.glob("reports/*.csv")]):
        table = list(csv.DictReader(file.read_text(encoding="utf-8-sig").splitlines()))
        if "measure" in table[0]:
            long_rows += [{"stage": "final", "note": ""} | row for row in table]
        else:
            other_tables.append(table)

    def read(rows):
        tables = [table for table in (rows, *other_tables) if table]
        return cr.load(path, reports=tables or None)

    covenant = {"year": {}} | shipped_covenant(folder)
    signed = {unit["unit"]: (covenant, unit) for unit in _document(path / "registrations.yaml").get("units", [])}
    return Year(covenant, signed, long_rows, read)
