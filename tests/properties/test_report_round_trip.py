"""Any report, written by any writer and read by any reader, is the same report and has the same score.

The reports are drawn first, and every file is written from them cell by cell, as offices hold such values.
"""

import csv
import tempfile
from datetime import date
from fractions import Fraction
from functools import cache
from pathlib import Path

import openpyxl
import pyarrow
import pyarrow.parquet
import pytest
from attrs import evolve
from hypothesis import assume, given, settings
from hypothesis import strategies as st
from tests.support.cells import cells_of
from tests.support.folders import HEAD, write

import covenant_rules as cr
from covenant_rules._engine.compiled.bloc import Report, Waiver
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import load
from covenant_rules._load.report_files import read_reports
from covenant_rules._load.reports.builder import attach_reports
from covenant_rules._load.reports_csv import reports_csv
from covenant_rules._office.xlsx.form import form

from .effort import examples

pytestmark = pytest.mark.bulk

SHEET = """\
measures:
  files: {title: {vi: Hồ sơ, en: Files}, unit: count, low: 0, high: 2000000}
  share: {title: {vi: Tỷ lệ, en: Share}, unit: percent, low: 0, high: 100, decimals: 2}
  money: {title: {vi: Thu ngân sách, en: Revenue}, unit: money, low: -5000000, high: 5000000000, decimals: 3}
  hours: {title: {vi: Giờ, en: Hours}, unit: hour, low: 0, high: 24, decimals: 1}
  plan: {title: {vi: Kế hoạch, en: Plan}, unit: yes_no}
  class: {title: {vi: Xếp loại, en: Class}, unit: level, names: [kém, khá, "1"]}
  sent: {title: {vi: Ngày nộp, en: Sent}, unit: date, low: 2026-01-01, high: 2026-12-31}
contents:
  - id: "1"
    title: {vi: N, en: N}
    points: 400
    criteria:
      - id: "1.1"
        title: {vi: c, en: c}
        points: 100
        not_applicable: full
        lines:
          - {award: core.percentage, from: {value: share}, when_invalid: zero}
          - {id: late, penalty: core.per_case, with: {each: 0.5}, from: {count: files}, at_most: 7}
      - {id: "1.2", title: {vi: c, en: c}, points: 100, rule: core.proportional, with: {target: 1000000, exceed: stop}, from: {actual: money}}
      - {id: "1.3", title: {vi: c, en: c}, points: 50, rule: core.yes_no, with: {yes: 50, no: 0}, from: {met: plan}}
      - {id: "1.4", title: {vi: c, en: c}, points: 50, rule: core.levels, with: {levels: {"1": 50, khá: 30, kém: 0}}, from: {level: class}}
      - {id: "1.5", title: {vi: c, en: c}, points: 50, rule: core.banded, with: {table: {"<= 2026-12-10": 50, "> 2026-12-10": 0}}, from: {value: sent}}
      - {id: "1.6", title: {vi: c, en: c}, points: 50, rule: core.banded, with: {table: {"<= 7.5": 50, "> 7.5": 0}}, from: {value: hours}}
"""
UNITS = "units: [{unit: a, title: {vi: A, en: A}}, {unit: b, title: {vi: B, en: B}}]\n"
WHY = "QĐ 12, ngày 5/3"  # one note a row: in wide form it stands beside all that the row says
TITLES = ("unit", "stage", "measure", "value", "note")


@cache
def loaded():
    with tempfile.TemporaryDirectory() as name:
        return load(write(Path(name), SHEET, UNITS, head=HEAD), registry=Registry.of())


def numbers(low, high, one=1):
    """Draw any value from *low* to *high* on a grain of *one*, small ones often."""
    drawn = st.integers(low * one, high * one) | st.integers(low * one, min(high, low + 3) * one)
    return drawn.map(lambda number: Fraction(number, one))


YEAR = date(2026, 1, 1).toordinal(), date(2026, 12, 31).toordinal()
REPORTS = st.fixed_dictionaries(  # by the name in the column of the measure; what is missing is left out
    {},
    optional={
        "files": numbers(0, 2_000_000),
        "share": numbers(0, 100, 100),
        "money": numbers(-5_000_000, 5_000_000_000, 1000),
        "hours": numbers(0, 24, 10),
        "plan": numbers(0, 1),
        "class": numbers(0, 2),
        "sent": numbers(*YEAR),
        "invalid:share": st.just("có"),
        "waiver:late": st.just("có"),
        "not_applicable:1.1": st.just("có"),
        "points:1.2": st.sampled_from([Fraction(25, 2), Fraction(115, 3), Fraction(17, 8), Fraction(40)]),
    },
).filter(lambda found: not {"money", "points:1.2"} <= found.keys())  # they may contradict each other


def report(unit, found):
    """Return the report that says *found*."""
    plain = {name: value for name, value in found.items() if ":" not in name}
    return Report(
        unit,
        "final",
        values=plain,
        invalid={"share": WHY} if "invalid:share" in found else {},
        stated={"1.2": found["points:1.2"]} if "points:1.2" in found else {},
        waivers={"late": Waiver("có", WHY)} if "waiver:late" in found else {},
        not_applicable={"1.1": WHY} if "not_applicable:1.1" in found else {},
        notes=dict.fromkeys(found, WHY),
    )


def text(name, value, measures):
    """Return a value as an office writes it into a file of text."""
    if isinstance(value, str):
        return value
    quantity = measures[name].quantity if name in measures else None
    match quantity and quantity.unit:
        case Unit.YES_NO:
            return ("không", "có")[int(value)]
        case Unit.LEVEL:
            return quantity.names[int(value)]
        case Unit.DATE:
            return f"{date.fromordinal(int(value)):%d/%m/%Y}"
    if value.denominator == 3:
        return str(value)
    if quantity is None or quantity.decimals:
        return f"{float(value):.4f}" if quantity is None else f"{float(value):.{quantity.decimals}f}"
    return str(value)


def held(name, value, measures):
    """Return a value as a spreadsheet or a typed column holds it."""
    unit = measures[name].quantity.unit if name in measures else None
    if unit is Unit.DATE:
        return date.fromordinal(int(value))
    if unit is Unit.YES_NO:
        return bool(value)
    if isinstance(value, str) or unit is Unit.LEVEL or value.denominator == 3:
        return text(name, value, measures)
    return int(value) if unit is Unit.COUNT else float(value)


def tables(units, measures):
    """Yield every table that holds what *units* say: its name and its rows, the first of them its header."""
    names = sorted({name for found in units.values() for name in found})
    for kind, spelt in (("text", text), ("held", held)):
        long = [(u, "final", n, spelt(n, v, measures), WHY) for u, found in units.items() for n, v in found.items()]
        yield f"long {kind}", [TITLES, *long]
        wide = [
            (unit, *(spelt(n, found[n], measures) if n in found else None for n in names), WHY)
            for unit, found in units.items()
        ]
        yield f"wide {kind}", [("unit", *names, "note"), *wide]


def files(folder, bloc, units):
    """Write what *units* say into every kind of file, and yield their paths."""
    for name, rows in tables(units, bloc.covenant.measures):
        if "text" in name:
            for delimiter in ",;":
                path = folder / f"{name} {ord(delimiter)}.csv"
                with path.open("w", encoding="utf-8", newline="") as file:
                    csv.writer(file, delimiter=delimiter).writerows(rows)
                yield path
        book = openpyxl.Workbook()
        for row in rows:
            book.active.append(row)
        book.save(folder / f"{name}.xlsx")
        yield folder / f"{name}.xlsx"
        if name != "long held":  # a column has one type
            columns = {head: list(cells) for head, *cells in zip(*rows, strict=True)}
            pyarrow.parquet.write_table(pyarrow.table(columns), folder / f"{name}.parquet")
            yield folder / f"{name}.parquet"
    (folder / "ours.csv").write_text(reports_csv(bloc), encoding="utf-8")
    yield folder / "ours.csv"
    for language in ("vi", "en"):
        (folder / f"form {language}.xlsx").write_bytes(form(bloc, language=language, prefill="final"))
        yield folder / f"form {language}.xlsx"


def doubts(found):
    """Return the codes of warnings, each of which is said in every door; errors are none."""
    assert not [one for one in found if one.code.startswith("E")]
    # W164 is about the spelling of text, which typed cells lack; W770 is said by `batch` alone.
    return sorted(one.code for one in found if one.code not in ("W164", "W770"))


@pytest.mark.slow
@settings(max_examples=examples(150) // 4, deadline=None)
@given(REPORTS, REPORTS)
def test_every_file_of_a_report_is_that_report(one, other):
    """Files, forms and frames hold the same reports; `score`, `batch` and a frame give the same totals."""
    bloc = loaded()
    units = {unit: found for unit, found in (("a", one), ("b", other)) if found}
    assume(units)
    reports = {unit: report(unit, found) for unit, found in units.items()}
    full = evolve(bloc, reports=tuple(reports.values()))
    cards = [result.card for result in cr.score(full) if result.card.unit in units]
    totals = {card.unit: (card.total.low, card.total.high) for card in cards}
    told = None
    with tempfile.TemporaryDirectory() as name:
        for path in files(Path(name), full, units):
            found = []
            again = attach_reports(bloc, read_reports(path, bloc, found, {}), found)
            told = doubts(found) if told is None else told
            assert (path.name, doubts(found)) == (path.name, told)
            filled = {unit: one for unit, one in again.at("final").items() if one != Report(unit, "final")}
            assert (path.name, filled) == (path.name, reports)
            if path.suffix == ".xlsx":
                continue
            out = path.with_suffix(".out.parquet")
            done = cr.batch(bloc, path, out)
            assert (path.name, done.refused, doubts(done.warnings)) == (path.name, 0, told)
            scores = pyarrow.parquet.read_table(out).select(["unit", "low", "high"]).to_pylist()
            assert {one["unit"]: (Fraction(one["low"]), Fraction(one["high"])) for one in scores} == totals
            if path.suffix == ".parquet":
                frame, found = pyarrow.parquet.read_table(path), []
                assert attach_reports(bloc, cells_of(frame, bloc, found), found).at("final") == reports
                assert pyarrow.table(cr.score(bloc, frame)).select(["unit", "low", "high"]).to_pylist() == scores


@pytest.mark.parametrize("cell", [1, 1.0])
def test_a_number_in_a_column_of_levels_is_a_name(cell):
    """Levels are often called 1, 2 and 3: a typed column means these, not their places on the list."""
    frame = pyarrow.table({"unit": ["a"], "class": [cell]})
    bloc = cr.with_frame(loaded(), frame)
    assert bloc.at("final")["a"].values == {"class": 2}
    scores = pyarrow.table(cr.score(loaded(), frame)).to_pylist()
    assert [one["low"] for one in scores] == [
        43
    ]  # model-calculated: 50 of the level, 7 less for files that are not known
