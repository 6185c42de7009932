"""A cluster of six commune police stations, 2025: the scores in its working database, from targets and results."""

from fractions import Fraction

import pytest
from blocs import published, report

import covenant_rules as cr

pytestmark = pytest.mark.slow

FIGURE = {"unit": "number", "low": 0, "high": 1000, "decimals": 2}


def test_all_stored_scores():
    rows = published("police_cluster_2025")
    points = {row["criterion"]: row["points"] for row in rows}
    criteria = [
        {
            "id": name,
            "title": name,
            "points": standard,
            "rule": "core.against_leader",
            "with": {"target": {"from": f"{name}_target"}},
            "from": {"actual": f"{name}_result"},
            "not_applicable": "zero",
        }
        for name, standard in points.items()
    ]
    covenant = {
        "covenant": "cluster",
        "edition": "2025",
        "title": "Cụm thi đua",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "criterion"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {f"{name}_{part}": {"title": part, **FIGURE} for name in points for part in ("target", "result")},
        "contents": [{"id": "1", "title": "Chỉ tiêu", "points": 105, "criteria": criteria}],
    }
    reports = [
        report(row["unit"], f"{row['criterion']}_{part}", row[part]) for row in rows for part in ("target", "result")
    ]
    reports.append(report("u5", "not_applicable:c4", "yes", "Không được giao"))  # the one pair without a row

    standings = cr.score(cr.load(covenant, reports=reports))

    stored = {(row["unit"], row["criterion"]): Fraction(row["stored_score"]) for row in rows}
    assert len(stored) == 71
    assert {(unit, name): standings[unit].card.criteria[name].points.exact for unit, name in stored} == stored
