"""A drawn year whose half-years are decided on their own, and whose table and units may change in July."""

from __future__ import annotations

from collections.abc import Sequence

from attrs import evolve

from covenant_rules._testing.years.covenant import HALF_YEARS, nodes_of
from covenant_rules._testing.years.drawing import Drawing
from covenant_rules._testing.years.policy import CLASSES, PolicyWriter
from covenant_rules._testing.years.year import BlocYear, Document, Row

BANDS_OF_PERIODS: tuple[Document, ...] = (
    {"count": 0},
    {"count": ">= 1"},
    {"percent": ">= 50"},
    {"running": "< 2"},
)


def divide_into_halves(drawing: Drawing, covenant: Document) -> None:
    """Give *covenant* two half-years with dates. It may round each, and replace a criterion in the second."""
    tape = drawing.tape
    covenant["periods"] = [
        {"id": name, "title": f"Kỳ {name}", "weight": tape.of((1, 2)), "valid": days}
        for name, days in HALF_YEARS.items()
    ]
    if tape.one_in(2):
        covenant["rounding"]["at"] = "period"
    with_one_rule = [
        (content, criterion)
        for content in covenant["contents"]
        for criterion in content["criteria"]
        if "rule" in criterion
    ]
    if with_one_rule and not tape.one_in(3):
        _replace_in_july(drawing, covenant, *tape.of(with_one_rule))


def _replace_in_july(
    drawing: Drawing, covenant: Document, content: Document, old: Document
) -> None:
    """End the criterion *old* in June, and let a copy take its place in its *content*, its posts and the ties."""
    name = f"{old['id']}.new"
    new = {"id": name, "title": f"Mục {name}", "points": old["points"], "like": old["id"]}
    if "weight" in old:
        new["weight"] = old["weight"]
    old["valid"] = {"to": HALF_YEARS["h1"]["to"]}
    content["criteria"].append(new | {"valid": {"from": HALF_YEARS["h2"]["from"]}})
    if old["id"] in drawing.targets:
        drawing.targets[name] = drawing.targets[old["id"]]
    for own in covenant.get("posts", {}).values():
        if old["id"] in own:
            own.append(name)
    breakers = covenant["ranking"]["tie_breakers"]
    for kind in ("points", "bonus", "penalty"):
        if {kind: old["id"]} in breakers:
            breakers.append({kind: name})


def _date_mergers(drawing: Drawing, units: Sequence[Document]) -> None:
    """Let the drawn mergers count from the start of the year. The last unit may take in the first from July on."""
    for unit in units:
        if "merged_from" in unit:
            unit["merged_in"] = "h1"
    former, successor = units[0], units[-1]
    are_unmerged = "merged_from" not in former and not successor.keys() & {"merged_from", "active"}
    if former is not successor and are_unmerged and drawing.uses("mergers", once_in=2):
        successor["active"] = {"from": HALF_YEARS["h1"]["from"]}
        successor |= {"merged_from": [former["unit"]], "merged_in": "h2"}


def with_rules_for_periods(drawing: Drawing, year: BlocYear) -> BlocYear:
    """Return *year* with classes for each half-year, an award that counts them, and only rows that fit its changes."""
    assert year.awards is not None
    tape = drawing.tape
    units = year.registrations["units"]
    writer = PolicyWriter(drawing, year.covenant, [unit["unit"] for unit in units])
    classes = writer.plain_classes()
    if tape.one_in(2):
        quota = {"at_most": 1, "order": "points", "ties": tape.of(("all", "none", "undecided"))}
        classes[0] |= {"quota": quota | {"unused": "lost"}, "otherwise": "next"}
    year.awards["periods"] = [{"classes": classes, "vetoed": tape.of(("poor", "none"))}]
    counted = {"class": tape.of(CLASSES), **tape.of(BANDS_OF_PERIODS)}
    steady = writer.named("steady", when=[{"periods": counted}], quota={"at_most": "none"})
    year.awards["awards"].append(steady)

    rows = [row for row in year.rows if _is_in_force(row, year.covenant)]
    tasks = year.tasks
    _date_mergers(drawing, units)
    if units[-1].get("merged_in") == "h2":
        former = units[0]["unit"]
        rows = [row for row in rows if row["unit"] != former or not row["measure"].endswith("@h2")]
        tasks = [task for task in tasks if (task["unit"], task["period"]) != (former, "h2")]
    return evolve(year, rows=rows, tasks=tasks)


def _is_in_force(row: Row, covenant: Document) -> bool:
    """Say whether *row* is anything but points for a criterion that has dates."""
    kind, _, name = row["measure"].partition("@")[0].rpartition(":")
    dated = {node["id"] for node in nodes_of(covenant) if "valid" in node}
    return kind not in ("points", "agreed") or name not in dated
