"""Folders of folders, and their rows as `score` and `conclude` give them one by one."""

import json
from pathlib import Path
from shutil import copytree

import covenant_rules as cr

SPECS = Path(__file__).parents[2] / "specs"
# A bloc that needs plugins, officials with leaders, and their agencies, which link to them.
REAL = (
    "kien-giang/khoi-1/2017-illustration",
    "nghi-dinh-335/2026/cong-chuc",
    "nghi-dinh-335/2026/to-chuc",
)


def write_year(folder, reports="unit,done\nan,80\nbinh,90\n", **keys):
    """Write a year in which a unit's total is the percentage that it reports, and the first gets a flag."""
    criterion = {
        "id": "1.1",
        "title": "Hồ sơ",
        "points": 100,
        "rule": "core.percentage",
        "from": {"value": "done"},
    }
    covenant = {
        "covenant": "khoi",
        "edition": "2026",
        "title": "Giao ước",
        "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": {
            "done": {"title": "Đúng hạn", "unit": "percent", "low": 0, "high": 100, "decimals": 1}
        },
        "contents": [{"id": "1", "title": "Nhiệm vụ", "points": 100, "criteria": [criterion]}],
    }
    quota = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}
    flag = {"id": "flag", "title": "Cờ", "when": [{"rank": 1}], "quota": quota}
    awards = {"covenant": "khoi", "source": "Mẫu", "compare": "rounded", "awards": [flag]}
    folder.mkdir(parents=True)
    (folder / "covenant.yaml").write_text(json.dumps(covenant | keys), encoding="utf-8")
    (folder / "awards.yaml").write_text(json.dumps(awards), encoding="utf-8")
    (folder / "reports.csv").write_text(reports, encoding="utf-8")


def write_mixed_nation(root):
    """Write the real years, one that waits and one called `faulty`, and return the rows to expect."""
    for name in REAL:
        copytree(SPECS / name, root / name)
    write_year(root / "faulty", "unit,done\nan,900\n")
    write_year(root / "waiting", "unit,done\nan,80\nbinh,\n", themed=True)
    return [row for name in (*REAL, "waiting") for row in rows_of(cr.load(root / name), name)]


def rows_of(bloc, folder):
    standings = cr.score(bloc, stage=bloc.deciding_stage)
    conclusions = cr.conclude(standings)

    def decided(unit, sort, state):
        return tuple(
            verdict.name
            for verdict in conclusions.verdicts
            if (verdict.who, verdict.sort, verdict.state) == (unit, sort, state)
        )

    return [
        {
            **{column: value for column, value in row.items() if not column.startswith("content_")},
            "folder": folder,
            "stage": standings.stage,
            "class": conclusions.classes[row["unit"]],
            "awards": decided(row["unit"], "award", "given"),
            "undecided_classes": decided(row["unit"], "class", "open"),
            "undecided_awards": decided(row["unit"], "award", "open"),
            "themed": bloc.covenant.themed,
        }
        for row in standings.to_rows()
    ]
