"""Mappings whose names are ids skip the search for a table, and must be read as if they had not."""

from datetime import date
from fractions import Fraction

import pytest
from attrs import evolve
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules.files.reports import readers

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
            "criteria": [
                {
                    "id": "1.1",
                    "title": "Tỷ lệ",
                    "points": 100,
                    "rule": "core.percentage",
                    "from": {"value": "rate"},
                }
            ],
        }
    ],
}
UNITS = {
    "covenant": "han",
    "units": [{"unit": "a", "title": "Xã An"}, {"unit": "1", "title": "Xã Bình"}],
}


@pytest.fixture
def read_both_ways(monkeypatch):
    """Compare the two ways, and say whether the search was skipped."""
    search_tables = readers._search_tables

    def read(bloc, rows):
        try:
            filled = cr.with_frame(bloc, rows)
        except cr.CovenantError as error:
            return str(error)
        warnings = [(warning.span, warning.message("en")) for warning in filled.warnings]
        return (
            filled.registrations,
            filled.reports,
            [report.places for report in filled.reports],
            warnings,
        )

    def compare(bloc, rows):
        searched = []
        with monkeypatch.context() as patch:
            patch.setattr(
                readers, "_search_tables", lambda *args: searched.append(1) or search_tables(*args)
            )
            quickly = read(bloc, rows)
        with monkeypatch.context() as patch:
            patch.setattr(readers, "cells_of_rows", lambda *_: None)
            assert quickly == read(bloc, rows)
        return not searched

    return compare


@pytest.mark.parametrize(
    ("rows", "is_skipped"),
    [
        ([{"unit": "a", "rate": "95,5"}], True),
        ([{"unit": "a", "rate": Fraction(191, 2), "sent": date(2026, 3, 4)}], True),
        ([{"unit": "a", "sent": "2026-03-04", "rate": None, "bloc": "Cụm 1"}], True),
        ([{"unit": "1", "rate": 2, "stage": "3", "note": "triệu đồng"}], True),
        ([{"unit": "a", "rate": 0.9}, {"rate": 80, "unit": "1"}], True),
        ([{"unit": "a", "rate": 1}, {"unit": "a", "rate": 2}], True),
        ([{"unit": 1, "rate": 2}], True),
        ([{"unit": "a", "measure": "rate", "value": 7}], True),
        ([{"unit": "a", "measure": "rate", "value": "7 %", "note": "tạm tính"}], True),
        ([{"unit": "a", "measure": "rate", "value": 700}], True),
        ([{"unit": "a", "measure": "points:1.1", "value": "95,5", "note": "đã họp"}], True),
        ([{"unit": "a", "measure": "Points: 1.1", "value": 95}], False),
        (
            [
                {"unit": "a", "measure": "sent", "value": "03/04/2026"},
                {"unit": "1", "measure": "sent", "value": "03/25/2026"},
            ],
            False,
        ),
        ([{"unit": "a", "rate": 1, "stage": "self"}, {"unit": "1", "rate": 2}], False),
        ([{"unit": "a", "rate": 180}], False),
        ([{"unit": "a", "rate": True}], False),
        ([{"unit": "a", "rate": None}], False),
        ([{"unit": "a", "rat": 1}], False),
        ([{"unit": "a", "measure": "rate"}], False),
        ([{"unit": "a", "rate": 1, "Tỷ lệ": 2}], False),
        ([{"unit": "a", "rate": 1, "Điện thoại": "0912"}], False),
        ([{"unit": "a", "rate": 1, "": "xem lại"}], False),
        ([{"unit": "a", "sent": "03/04/2026"}, {"unit": "1", "sent": "03/25/2026"}], False),
        ([{"unit": "a", "rate": 1}, {"unit": "Tổng cộng", "rate": 1}], False),
        ([{"unit": "Xã An", "rate": 1}], False),
        ([{"unit": ["a"], "rate": 2}], False),
    ],
)
def test_rows_are_read_as_ever(rows, is_skipped, read_both_ways):
    assert read_both_ways(cr.load(COVENANT, registrations=UNITS), rows) == is_skipped


@pytest.mark.parametrize(
    ("name", "is_skipped"),
    [
        ("An Bình", True),
        ("xa-an-bien-17", True),
        (30301, True),
        ("Tổng công ty Điện lực", True),
        ("Tổng cộng", False),
        ("Người lập biểu", False),
        ("I. Cụm 1", False),
        ("(1)", False),
        ("nt", False),
        (" An\u200b Bình", False),
        ("", False),
        (None, False),
    ],
)
def test_without_registrations_only_plain_names_skip_the_search(name, is_skipped, read_both_ways):
    bloc = cr.load(COVENANT)
    wide = [{"unit": name, "rate": 2}, {"unit": "Hòa Lợi", "rate": 50}]
    long = [{"unit": row["unit"], "measure": "rate", "value": row["rate"]} for row in wide]

    assert [read_both_ways(bloc, rows) for rows in (wide, wide[::-1], long)] == [is_skipped] * 3


def test_a_row_that_numbers_the_columns_is_no_unit(read_both_ways):
    assert not read_both_ways(cr.load(COVENANT), [{"unit": "[1]", "rate": 2}, {"unit": "An Bình", "rate": 50}])


@pytest.mark.slow
def test_years_of_the_shared_strategy_are_read_as_ever(read_both_ways):
    skipped = 0
    for seed in range(15):
        year = year_of(seed)
        bloc = evolve(load_without_lints(year), reports=())
        wide = {}
        for row in year.reports:
            wide.setdefault(row["unit"], {"unit": row["unit"], "note": "đã họp"})[
                row["measure"]
            ] = row["value"]
        figures = [row for row in year.reports if ":" not in row["measure"]]
        tables = [year.reports, figures, *([row] for row in wide.values())]
        skipped += sum(read_both_ways(bloc, rows) for rows in tables)
        read_both_ways(evolve(bloc, registrations=()), figures)
    assert skipped > 15
