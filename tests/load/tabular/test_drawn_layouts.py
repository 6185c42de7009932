"""Reports in any layout, spelling and format give the results and warnings of the clean file, on every route."""

from fractions import Fraction
from random import Random

import pandas
import pyarrow
import pyarrow.parquet
import pytest
from tests.support import office
from tests.support.folders import CORE

import covenant_rules as cr

pytestmark = pytest.mark.bulk
SKIPPED = "W614"


def load(reports=None):
    return cr.load(
        office.COVENANT.encode(), registrations=office.REGISTRATIONS.encode(), reports=reports, registry=CORE
    )


def draw(seed, folder):
    """Return the bloc of the clean file, and the same figures as an office's file and as mappings."""
    random = Random(seed)
    figures = office.draw_figures(random)
    clean = [["unit", *office.MEASURES], *([unit, *values.values()] for unit, values in figures.items())]
    header, rows = office.draw_table(figures, random)
    suffix, data = office.save(office.decorate(header, rows, random), random)
    path = folder / f"bang{suffix}"
    path.write_bytes(data)
    return load(office.as_csv(clean, ",")), path, [dict(zip(header, row, strict=True)) for row in rows]


def codes(result):
    return sorted(warning.code for warning in result.warnings if warning.code != SKIPPED)


@pytest.mark.parametrize("seed", range(60))
def test_files_mappings_and_frames_give_the_clean_reports(seed, tmp_path):
    clean, path, mappings = draw(seed, tmp_path)
    empty = load()
    for bloc in (
        load(path),
        cr.with_frame(empty, mappings),
        cr.with_frame(empty, pandas.DataFrame(mappings, dtype=object)),
    ):
        assert bloc.at("final") == clean.at("final")
        assert codes(bloc) == codes(clean)


@pytest.mark.parametrize("seed", range(60, 72))
def test_columns_forms_and_records_give_the_clean_results(seed, tmp_path):
    clean, path, mappings = draw(seed, tmp_path)
    expected = {result.unit: (result.card.total.low, result.card.total.high) for result in cr.score(clean)}
    batch = cr.batch(load(), path, tmp_path / "out.parquet")
    scores = cr.score(load(), mappings)
    for table in (pyarrow.parquet.read_table(tmp_path / "out.parquet"), pyarrow.table(scores)):
        assert {row["unit"]: (Fraction(row["low"]), Fraction(row["high"])) for row in table.to_pylist()} == expected
    uploaded = load(path.read_bytes())
    cr.write_form(uploaded, tmp_path / "form.xlsx", prefill="final")
    from_form = load(tmp_path / "form.xlsx")
    assert from_form.at("final") == clean.at("final")
    assert codes(batch) == codes(scores) == codes(from_form) == codes(clean)
    replayed = cr.verify(cr.record(uploaded, registry=CORE), registry=CORE).standings
    assert {result.unit: (result.card.total.low, result.card.total.high) for result in replayed} == expected
