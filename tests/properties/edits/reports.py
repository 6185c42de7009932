"""The two ways in which units report: on forms, and in a table of their own."""

import csv

import openpyxl
from tests.properties.edits.model import FINAL
from tests.properties.edits.workbook import Worksheet, command

import covenant_rules as cr

AUTHORITY = "Hội đồng"
REASON = "Do bão lũ"


def measure_of(covenant, criterion):
    """Return the one measure that a criterion asks for, in the covenant as a unit signed it."""
    (name,) = {name for line in covenant.nodes[criterion.number].lines for name in line.measures}
    return covenant.measures[name]


def fill_table(book, _unanswered):
    """Write `reports.csv` anew. It names a figure by its title, or by its id where titles are alike."""
    year = book.year
    covenant = cr.load(book.folder, reports=[]).covenant
    rows = [["unit", "stage", "measure", "value", "note"]]
    for criterion in year.criteria:
        if criterion.has_targets:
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


def fill_forms(book, unanswered):
    """Hand out new forms, and type only what was never answered: `--prefill` must carry the rest."""
    (book.folder / "reports").mkdir(exist_ok=True)
    for stage in book.year.stages:
        path = book.folder / "reports" / f"{stage}.xlsx"
        is_new = not path.exists()
        prefill = [] if is_new else ["--prefill", stage]
        command(book.language, "form", book.folder, "--out", path, "--stage", stage, *prefill)
        asked = [(criterion, unit) for criterion, at, unit in unanswered if at == stage]
        if not asked:
            continue
        form = openpyxl.load_workbook(path)
        for criterion, unit in asked:
            page, row = _row(form, unit, f"#{criterion.number}")
            figure = criterion.typed(criterion.figures[stage, unit])
            page.type(row + 1, {"cr:value": float(figure)})
        if is_new and stage == FINAL:
            _waive(form, book.year)
        form.save(path)


def _waive(form, year):
    if year.waiver_of in year.criteria and year.waiver_for in year.units:
        page, row = _row(form, year.waiver_for, f"waiver:{year.waiver_of.number}/2")
        page.type(row, {"cr:value": AUTHORITY, "cr:note": REASON})


def _row(form, unit, key):
    pages = [page for page in map(Worksheet, form) if "cr:key" in page.columns]
    return next(
        (page, row)
        for page in pages
        for row in page.rows("cr:key", key)
        if row in page.rows("cr:of", unit.id)
    )
