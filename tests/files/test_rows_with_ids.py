"""Mappings with the ids of registered units skip the search for a table, and must be read as if they had not."""

import pytest
from attrs import evolve
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules.files.tabular import rows as table_rows

COVENANT = {
    "covenant": "han",
    "edition": "2026",
    "title": "Giao ước",
    "when_missing": "pending",
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
    "measures": {
        "rate": {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 100, "decimals": 1},
        "sent": {"title": "Ngày gửi", "unit": "date", "low": "2026-01-01", "high": "2026-12-31"},
    },
    "contents": [
        {
            "id": "1",
            "title": "Nội dung",
            "points": 100,
            "criteria": [{"id": "1.1", "title": "Tỷ lệ", "points": 100, "rule": "core.percentage", "from": {"value": "rate"}}],
        }
    ],
}
UNITS = {"covenant": "han", "units": [{"unit": "a", "title": "Xã An"}, {"unit": "1", "title": "Xã Bình"}]}


@pytest.fixture
def read_both_ways(monkeypatch):
    """Compare the two ways, and say whether the search was skipped."""
    find_tables = table_rows.find_tables

    def read(bloc, rows):
        try:
            filled = cr.with_frame(bloc, rows)
        except cr.CovenantError as error:
            return str(error)
        warnings = [(warning.span, warning.message("en")) for warning in filled.warnings]
        return filled.reports, [report.places for report in filled.reports], warnings

    def compare(bloc, rows):
        searched = []
        with monkeypatch.context() as patch:
            patch.setattr(table_rows, "find_tables", lambda *args, **keywords: searched.append(1) or find_tables(*args, **keywords))
            quickly = read(bloc, rows)
        with monkeypatch.context() as patch:
            patch.setattr(table_rows, "table_of_ids", lambda *_: None)
            assert quickly == read(bloc, rows)
        return not searched

    return compare


@pytest.mark.parametrize(
    ("rows", "is_skipped"),
    [
        ([{"unit": "a", "rate": "95,5"}], True),
        ([{"unit": "1", "rate": 2, "stage": "3", "note": "triệu đồng"}], True),
        ([{"unit": "a", "rate": 0.95}, {"rate": 180, "unit": "1"}], True),
        ([{"unit": "a", "rate": 1}, {"unit": "a", "rate": 2}], True),
        ([{"unit": "a", "rat": 1}], True),
        ([{"unit": "a", "measure": "rate", "value": 7}], True),
        ([{"unit": "a", "measure": "rate"}], False),
        ([{"unit": "a", "rate": 1, "Tỷ lệ": 2}], False),
        ([{"unit": "a", "rate": 1, "Điện thoại": "0912"}], False),
        ([{"unit": "a", "rate": 1, "": "xem lại"}], False),
        ([{"unit": "a", "Ngày gửi": "03/04/2026"}, {"unit": "1", "Ngày gửi": "03/25/2026"}], False),
        ([{"unit": "a", "rate": 1}, {"unit": "Tổng cộng", "rate": 1}], False),
        ([{"unit": "Xã An", "rate": 1}], False),
        ([{"unit": 1, "rate": 2}], False),
        ([{"unit": ["a"], "rate": 2}], False),
    ],
)
def test_rows_are_read_as_ever(rows, is_skipped, read_both_ways):
    assert read_both_ways(cr.load(COVENANT, registrations=UNITS), rows) == is_skipped


@pytest.mark.slow
def test_years_of_the_shared_strategy_are_read_as_ever(read_both_ways):
    skipped = 0
    for seed in range(15):
        year = year_of(seed)
        bloc = evolve(load_without_lints(year), reports=())
        wide = {}
        for row in year.reports:
            wide.setdefault(row["unit"], {"unit": row["unit"], "note": "đã họp"})[row["measure"]] = row["value"]
        skipped += sum(read_both_ways(bloc, rows) for rows in [year.reports, *([row] for row in wide.values())])
    assert skipped > 15
