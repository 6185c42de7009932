"""The two ways in which units report: on forms, and in a table of their own."""

import csv

import openpyxl
from tests.properties.edits.model import FINAL
from tests.properties.edits.workbook import Worksheet, command

import covenant_rules as cr

NOT_CARRIED = "W940"
AUTHORITY = "Hội đồng"
REASON = "Do bão lũ"


def measure_of(covenant, criterion):
    """Return the one measure that a criterion asks for, in the covenant as a unit signed it."""
    (name,) = {name for line in covenant.nodes[criterion.number].lines for name in line.measures}
    return covenant.measures[name]


def fill_table(office):
    """Write `reports.csv` anew. It names a figure by its title, or by its id where titles are alike."""
    book = office.book
    year = office.year
    covenant = cr.load(book.folder, reports=[]).covenant
    rows = [["unit", "stage", "measure", "value", "note"]]
    for criterion in year.criteria:
        if criterion.has_targets and not criterion.heading:
            name = f"{criterion.question} ({criterion.counted_in})"
        else:
            name = measure_of(covenant, criterion).id
        for (stage, unit), figure in criterion.figures.items():
            if unit in year.units:
                rows.append([unit.id, stage, name, f"{float(criterion.typed(figure)):g}", ""])
    if year.waiver_of in year.criteria and year.waiver_for in year.units:
        waiver = f"waiver:{year.waiver_of.number}/2"
        rows.append([year.waiver_for.id, FINAL, waiver, AUTHORITY, REASON])
    with (book.folder / "reports.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(rows)


def fill_forms(office):
    """Hand out new forms, and type only what was never answered: `--prefill` must carry the rest."""
    book = office.book
    year = office.year
    (book.folder / "reports").mkdir(exist_ok=True)
    for stage in year.stages:
        path = book.folder / "reports" / f"{stage}.xlsx"
        is_new = not path.exists()
        prefill = [] if is_new else ["--prefill", stage]
        words = ["form", book.folder, "--out", path, "--stage", stage, *prefill]
        printed = command(book.language, *words)
        # Under a wholly new title the pairing is unsure, so the answer is named and left behind.
        left = office.retitled & set(year.criteria) if NOT_CARRIED in printed else set()
        asked = [(criterion, unit) for criterion, at, unit in office.unanswered if at == stage]
        asked += [(criterion, unit) for criterion in left for unit in year.units]
        if not asked:
            continue
        form = openpyxl.load_workbook(path)
        for criterion, unit in asked:
            type_figure(form, criterion, stage, unit)
        if stage == FINAL and (is_new or year.waiver_of in left):
            _waive(form, year)
        form.save(path)


def type_figure(form, criterion, stage, unit):
    page, row = _row(form, unit, f"#{criterion.number}")
    page.type(row + 1, {"cr:value": float(criterion.typed(criterion.figures[stage, unit]))})


def _waive(form, year):
    if year.waiver_of in year.criteria and year.waiver_for in year.units:
        page, row = _row(form, year.waiver_for, f"waiver:{year.waiver_of.number}/2")
        page.type(row, {"cr:value": AUTHORITY, "cr:note": REASON})


def _row(form, unit, key):
    pages = [page for page in map(Worksheet, form) if "cr:key" in page.columns]
    return next((page, row) for page in pages for row in page.rows("cr:key", key) if row in page.rows("cr:of", unit.id))
