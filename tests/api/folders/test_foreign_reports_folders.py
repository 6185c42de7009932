"""A folder `reports` is the sign of a year only if it holds reports."""

import pytest
from tests.support.percent_years import write_year

import covenant_rules as cr


@pytest.mark.parametrize(
    ("file", "faulty"),
    [
        ("app/reports/__init__.py", []),
        ("app/reports/index.html", []),
        ("app/reports/tests/junit.xml", []),
        ("app/reports", []),
        ("cum-2/reports/xa-a.XLSX", ["cum-2"]),
        ("cum-2/reports.csv", ["cum-2"]),
    ],
)
def test_only_a_year_misses_its_covenant(file, faulty, tmp_path):
    write_year(tmp_path / "cum-1")
    (tmp_path / file).parent.mkdir(parents=True)
    (tmp_path / file).touch()

    assert [scored.folder for scored in cr.score_folders(tmp_path) if scored.errors] == faulty
