"""Folders of folders, and their rows as `score` and `conclude` give them one by one."""

from pathlib import Path
from shutil import copytree

from tests.support.percent_years import write_year

import covenant_rules as cr

SPECS = Path(__file__).parents[3] / "specs"
# A bloc that needs plugins, officials with leaders, and their agencies, which link to them.
REAL = ("kien-giang/khoi-1/2017-illustration", "nghi-dinh-335/2026/cong-chuc", "nghi-dinh-335/2026/to-chuc")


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
            "edition": bloc.covenant.edition,
            "covenant_title": bloc.covenant.title.vi,
        }
        for row in standings.to_rows()
    ]
