"""The law that the last entry counts, or is refused.

A unit has figures and some rows that collide. A later stage then enters one figure, waiver, exemption or number of
points. Nothing overrules that entry, so it must move the unit's points wherever it would without the earlier points
and exemptions around it. Only the covenant's own rule may set it aside, and the account must then say so.
"""

import json
from functools import partial

from tests.properties.act_laws import Verdict
from tests.properties.colliding_rows import kind_of, name_of, period_of
from tests.properties.written_years import Year

import covenant_rules as cr

LATER = "council"
# Two values of each kind of entry. None stands for leaving the entry out.
VALUES = {
    "rate": (30, 50),
    "late": (5, 7),
    "waiver": ("The council", None),
    "not_applicable": ("yes", None),
    "agreed": (3, 5),
}


def with_correcting_stage(year):
    covenant = year.covenant | {"corrects": {LATER: "final"}}
    return Year(covenant, {}, year.rows, partial(cr.with_frame, cr.load(json.dumps(covenant).encode())))


def judge_later_entries(year, dice):
    """Yield a verdict on one later entry of each kind, in a content that has earlier points or exemptions."""
    wholes = [row for row in year.rows if kind_of(row) in ("points", "agreed", "not_applicable") and name_of(row)]
    if not wholes:
        return
    content = name_of(wholes[0])[0]
    for kind, values in VALUES.items():
        criterion = f"{content}.{dice.randint(1, 2)}"
        period = dice.choice(sorted(year.by_period))
        figure = ("late" if kind == "waiver" else kind) + criterion.replace(".", "")
        name = {"waiver": f"waiver:{figure}", "rate": figure, "late": figure}.get(kind, f"{kind}:{criterion}")
        key = f"{name}@{period}".removesuffix("@")
        earlier = ", ".join(f"{row['measure']} {row['value']}" for row in year.rows if kind_of(row))
        rivals = [row for row in wholes if name_of(row) in (content, criterion) and period_of(row) in ("", period)]
        is_repeat = any(kind_of(row) == kind and name_of(row) in (criterion, figure) for row in year.rows)
        if rivals and not (is_repeat and None in values):
            yield Verdict(*_judge(year, rivals, key, values), f"{key} after {earlier}")


def _judge(year, rivals, key, values):
    try:
        first, second = (_result(year, year.rows, key, value) for value in values)
    except cr.CovenantError as error:
        names_both = any(
            key.partition("@")[0] in problem.message("en") and problem.code == "E508" for problem in error.diagnostics
        )
        return ("refused", "names both rows") if names_both else ("broken", f"refused with {error.text('en')}")
    if _numbers(first) != _numbers(second):
        return "held", "moves the result"
    period = key.partition("@")[2]
    if any(row["measure"] == f"not_applicable:@{period}" for row in year.rows):
        is_told = f"Month {period[1:]}" in first.ledger.text("en") or not first.card.is_classified
        return ("held", "is set aside by leave") if is_told else ("broken", "the account does not name the leave")
    alone = [row for row in year.rows if row not in rivals]
    first_alone, second_alone = (_result(year, alone, key, value) for value in values)
    if _numbers(first_alone) == _numbers(second_alone):
        return "held", "is absorbed by a limit, or changes nothing anyway"
    if first.card.total in (first_alone.card.total, second_alone.card.total):
        return "held", "is absorbed by rows that give an equal total"
    is_exempt = any(kind_of(row) == "not_applicable" for row in rivals)
    if is_exempt and key.startswith(("waiver:", "not_applicable:")):
        return "held", "relieves the unit of what it is exempt from"
    if key.startswith("waiver:") and any(_is_full(row) for row in rivals):
        return "held", "finds no penalty in points that reach the standard"
    return "broken", "has no effect"


def _is_full(row):
    standard = 10 if "." in name_of(row) else 20
    return kind_of(row) != "not_applicable" and row["value"] >= standard


def _result(year, rows, key, value):
    """Return the unit's result after an entry. A self-score, which never counts, keeps the later stage from being empty."""
    entry = {"unit": "a", "stage": LATER, "measure": key, "value": value, "note": "The council"}
    blank = {"unit": "a", "stage": LATER, "measure": "self_score:1.1", "value": 0, "note": ""}
    return cr.score(year.read([*rows, blank, *([] if value is None else [entry])]), stage=LATER)["a"]


def _numbers(result):
    return result.card.unrounded, [score.points for score in result.card.contents.values()]
