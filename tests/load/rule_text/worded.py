"""One criterion in a small table, and the points that its draft gives."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from tests.office.drafting.tables import as_csv

import covenant_rules as cr
from covenant_rules._engine.scoring.unconfirmed import as_if_confirmed
from covenant_rules._load.rule_text.typed import scored_criteria
from covenant_rules._office.drafting.draft import Draft

TITLE = "Giải quyết hồ sơ"
PLACES = ("method", "under the title", "sub-rows", "notes")


def imported(points: str, text: str, place: str = "method", section: str = "Chuyên môn") -> Draft:
    """Import a table whose only criterion has *text* in that *place*."""
    head = ["TT", "Nội dung", "Điểm chuẩn", "Ghi chú" if place == "notes" else "Cách chấm"]
    if place == "under the title":
        rows = [["1", f"{TITLE}\n{text}", points]]
    elif place == "sub-rows":
        rows = [["1", TITLE, points], *(["", line] for line in text.splitlines())]
    else:
        rows = [["1", TITLE, points, text]]
    return cr.import_table(as_csv([head, ["I", section], *rows]))


def confirmed(covenant: dict, *ids: str) -> dict:
    """Confirm the rules of these criteria, or of all, as a program does; return *covenant*."""
    for criterion in scored_criteria(covenant["contents"]):
        if not ids or criterion["id"] in ids:
            criterion.pop("review", None)
    return covenant


def totals(covenant: dict, answers: Sequence[Sequence[object]]) -> list[Fraction]:
    """Return the exact points for each list of answers, given in the order of the measures, once all is confirmed."""
    reports = [
        {"unit": f"u{number}", "measure": measure, "value": value}
        for number, values in enumerate(answers)
        for measure, value in zip(covenant["measures"], values, strict=True)
    ]
    standings = cr.score(as_if_confirmed(cr.load(covenant, registry=cr.Registry.of(), reports=reports)))
    return [standings[f"u{number}"].card.unrounded.exact for number in range(len(answers))]


def is_listed(result: Draft) -> bool:
    """Say whether `import` names some row."""
    return any(row.questions for row in result.rows)
