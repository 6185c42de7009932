"""Drafts with targets, and the points that they give."""

from __future__ import annotations

from tests.load.rule_text.drawn_rules import CORE
from tests.office.drafting.tables import as_csv, rows_of

import covenant_rules as cr
from covenant_rules._engine.scoring.unconfirmed import as_if_confirmed
from covenant_rules._office.drafting.draft import import_table


def points(covenant, results, target=None):
    """Return what each result earns against the same registered *target*."""
    (measure,) = covenant["measures"]
    targets = {} if target is None else {"targets": {"1": {"target": target}}}
    names = [f"u{number}" for number in range(len(results))]
    units = [{"unit": name, "title": name, **targets} for name in names]
    reports = [{"unit": name, "measure": measure, "value": result} for name, result in zip(names, results, strict=True)]
    registrations = {"covenant": covenant["covenant"], "units": units}
    bloc = cr.load(covenant, registry=CORE, registrations=registrations, reports=reports)
    standings = cr.score(as_if_confirmed(bloc))
    return [standings[name].card.unrounded.exact for name in names]


def imported(title, method, section="Chuyên môn", **options):
    rows = f"TT|Nội dung|Điểm chuẩn|Cách chấm\nI|{section}|25|\n1|{title}|20|{method}\n2|Dự họp|5|\nII|Khác|9|\n|Tổng cộng|34|"
    return import_table(as_csv(rows_of(rows)), **options)
