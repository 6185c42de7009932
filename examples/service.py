"""A web service that scores typed forms, and puts each error beside its field.

Run it with `uvicorn service:app`. It needs FastAPI.
"""

from fastapi import FastAPI, HTTPException

import covenant_rules as cr
from covenant_rules import model as m

files = m.Criterion("files", "Files", 100, rule="core.achievement", with_={"target": 1500})
bonus = m.Line(bonus="core.graded", with_={"step": 0.5}, points=5)
penalty = m.Line(penalty="core.graded", with_={"step": 0.5}, points=5)
signed = cr.load(
    cr.covenant_of(
        "Covenant of 2026",
        [
            files,
            m.Criterion("bonus", "Bonus", 0, lines=[bonus]),
            m.Criterion("penalty", "Penalty", 0, lines=[penalty]),
        ],
    )
)
measures = {
    key: measure
    for key, measure in signed.covenant.measures.items()
    if key not in signed.covenant.jurors
}
app = FastAPI()


def beside_its_field(problem: cr.Diagnostic) -> dict[str, object]:
    """Return a message with the row and the field that it is about, if it has any."""
    span = problem.span
    message = problem.message("en")
    if span is None or not span.path or not span.path.startswith("["):
        return {"message": message}
    field = span.path.partition(".")[2]  # of a path such as [3].files
    return {"row": span.line - 1, "field": field, "message": message}


@app.post("/totals")
def totals(forms: list[dict[str, str]]) -> dict[str, object]:
    """Return the total of each form, or answer 422 with every wrong field."""
    rows: list[dict[str, str]] = []
    errors: list[dict[str, object]] = []
    for number, form in enumerate(forms):
        # Take only the figures. A column such as `agreed:files` would
        # let a unit set its own points, also in `load` and `evaluate`.
        row = {"unit": form.get("unit", "")}
        for key, measure in measures.items():
            try:
                row[key] = cr.read_value(
                    form.get(key, ""), measure.quantity, title=measure.title.vi
                )
            except cr.CovenantError as error:
                message = error.diagnostics[0].message("en")
                errors.append({"row": number, "field": key, "message": message})
        unknown = sorted(form.keys() - {"unit", *measures})
        errors.extend({"row": number, "field": key, "message": "unknown"} for key in unknown)
        rows.append(row)
    if errors:
        raise HTTPException(422, errors)
    try:
        bloc = cr.with_frame(signed, rows)
        standings = cr.score(bloc)
    except cr.CovenantError as error:
        errors = [beside_its_field(problem) for problem in error.diagnostics]
        raise HTTPException(422, errors) from error
    warnings = [warning for warning in bloc.warnings if warning.affects_results]
    return {
        "totals": {result.unit: result.decimal for result in standings},
        "warnings": [beside_its_field(warning) for warning in warnings],
    }
