"""The ways to open a stored year, and what it decides. Every release runs this same program."""

import json
import pickle
from contextlib import redirect_stdout
from importlib.util import find_spec
from io import StringIO

import covenant_rules as cr

YEAR = "year"
ROWS = "rows.json"
FORM = "form.xlsx"
WORKBOOK = "workbook"
PICKLE = "bloc.pickle"
NEXT_YEAR = "next-year"
RECORDS = "records"
DATABASE = "server"
REFUSED = "server-of-refused"
LINKED = "linked.json"
THIRD_PARTY = "third-party"
TITLES = "titles.json"
ANSWERS = "answers.json"


def from_folder(case, registry=None):
    return cr.load(case / YEAR, registry=registry)


def from_rows(case, registry=None):
    return cr.load(case / YEAR, reports=read_json(case / ROWS), registry=registry)


def from_form(case, registry=None):
    return cr.load(case / YEAR, reports=case / FORM, registry=registry)


def from_workbook(case, registry=None):
    return cr.load(case / WORKBOOK, registry=registry)


def from_pickle(case, registry=None):
    """Open the pickle in the release that wrote it, and through `unpickle` in a later one."""
    if not find_spec("covenant_rules._office"):
        return pickle.loads((case / PICKLE).read_bytes())
    from covenant_rules._office.cli import run

    out = case / "unpickled"
    if not out.exists():
        with redirect_stdout(StringIO()):
            assert run(["unpickle", str(case / PICKLE), "--out", str(out)]) == 0
    return cr.load(out / "bloc-1", registry=registry)


def from_next_year(case, registry=None):
    return cr.load(case / NEXT_YEAR, registry=registry)


ROUTES = {
    "folder": from_folder,
    "rows": from_rows,
    "form": from_form,
    "workbook": from_workbook,
    "pickle": from_pickle,
    "next-year": from_next_year,
}


def stages_of(bloc):
    return list(bloc.stages) or ["final"]


def decisions_by_stage(bloc):
    if not bloc.reports:
        # Nothing is decided yet, and its ranges widen whenever a release accepts more targets.
        return {"final": {result.card.unit: list(result.card.criteria) for result in cr.score(bloc)}}
    return {stage: decisions(cr.score(bloc, stage=stage)) for stage in stages_of(bloc)}


def decisions(standings):
    """Return the points, rank, class and awards of each unit, as JSON."""
    units = {}
    for result in standings:
        card = result.card
        units[card.unit] = {
            "criteria": {name: _ends(score.points) for name, score in card.criteria.items()},
            "total": _ends(card.total),
            "rank": position_of(result).rank,
        }
    if standings.bloc.awards is not None:
        conclusions = cr.conclude(standings)
        for name, unit in units.items():
            unit["class"] = conclusions.classes.get(name)
            unit["awards"] = sorted(conclusions.of(name))
    return units


def position_of(result):
    return result.position if hasattr(result, "position") else result.standing  # as the first release calls it


def _ends(points):
    if points is None:
        return None
    return f"{points.low}..{points.high}"


def read_json(path):
    return json.loads(path.read_text("utf-8"))


def write_json(path, value):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(value, ensure_ascii=False, indent=1), "utf-8")
