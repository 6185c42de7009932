"""`unpickle` turns what earlier releases pickled into ordinary files, and runs nothing that a file names."""

import gzip
import lzma
import os
import pickle
from collections import OrderedDict, deque
from datetime import date, datetime, timedelta, timezone
from fractions import Fraction
from pathlib import Path

import polars as pl
import pytest
import yaml

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

HERE = Path(__file__).parent
RELEASED = HERE.parents[1] / "released"
TOTAL_OF_A = Fraction("99.17")  # 40 - 0.5 + 3 + 30 x 80 / 90 + 30


@pytest.fixture
def unpickle(tmp_path):
    def unpickle(data):
        (tmp_path / "kept.pickle").write_bytes(data)
        return run(["unpickle", str(tmp_path / "kept.pickle"), "--out", str(tmp_path / "out"), "--lang", "en"])

    return unpickle


@pytest.fixture
def values_of(unpickle, tmp_path):
    def values_of(data):
        assert unpickle(data) == 0
        return yaml.load((tmp_path / "out/values.yaml").read_text("utf-8"), yaml.CSafeLoader)

    return values_of


def stored(release):
    return gzip.decompress((HERE / f"pickles/{release}.pickle.gz").read_bytes())


@pytest.mark.slow
def test_each_year_becomes_a_folder_that_scores_as_its_source(values_of, tmp_path):
    values = values_of(stored("dc4eef3"))

    assert cr.score(cr.load(tmp_path / "out" / values["bloc"]["file"]))["xa-a"].total == TOTAL_OF_A
    for name, bloc in values["years"].items():
        unpickled = cr.score(cr.load(tmp_path / "out" / bloc["file"]))
        source = cr.score(cr.load(RELEASED / "dc4eef3/years" / name))
        assert unpickled.to_dict()["units"] == source.to_dict()["units"], name
    record = values["verification"]["fields"]["record"]["file"]
    assert cr.verify((tmp_path / "out" / record).read_bytes()).standings["xa-a"].total == TOTAL_OF_A


def test_other_values_come_out_as_plain_data(values_of):
    values = values_of(stored("666de8e"))

    assert values["title"]["fields"] == {"vi": "Cụm thi đua mẫu", "en": "A made-up cluster"}
    assert Fraction(values["total"]["fields"]["low"]) == TOTAL_OF_A


def test_a_refused_cell_keeps_its_place_and_code(values_of):
    (cell,) = values_of(stored("d7b763b"))["bad"]

    assert [cell["fields"][name] for name in ("row", "column", "value", "unit")] == [2, "c1", "many", "b"]
    assert cell["fields"]["found"]["fields"]["code"] == "E151"


@pytest.mark.slow
@pytest.mark.parametrize("pickler", ["pickle", "cloudpickle"])
def test_a_year_with_a_programs_own_rules_needs_none_of_them(pickler, values_of, tmp_path):
    """The rules of `pickles/own_rules.py.txt` gave 3 + 4 + 7.6 points."""
    values = values_of(pickle.loads(stored("4cbe925"))[pickler])

    assert "own.levels" in (tmp_path / "out" / values["bloc"]["file"] / "covenant.yaml").read_text("utf-8")
    assert Fraction(values["ledger"]["fields"]["card"]["fields"]["total"]["fields"]["low"]) == Fraction("14.6")


@pytest.mark.slow
@pytest.mark.parametrize(
    "file", sorted(RELEASED.glob("*/pickles/*.xz")), ids=lambda file: f"{file.parts[-3]}/{file.stem}"
)
def test_every_released_pickle_opens(file, unpickle, tmp_path):
    assert unpickle(lzma.decompress(file.read_bytes())) == 0
    assert (tmp_path / "out/values.yaml").stat().st_size


def test_a_per_cent_under_one_gets_no_sign_that_would_settle_it(unpickle, tmp_path):
    assert unpickle(lzma.decompress((RELEASED / "cd5652c/pickles/year.pickle.xz").read_bytes())) == 0
    assert "an,final,files,0.9,\n" in (tmp_path / "out/bloc-1/reports.csv").read_text("utf-8")


@pytest.mark.parametrize("protocol", range(pickle.HIGHEST_PROTOCOL + 1))
def test_a_programs_own_containers_keep_their_items(protocol, values_of):
    values = values_of(pickle.dumps([OrderedDict(an=Fraction(1, 3)), deque(["hoa"])], protocol))

    assert values[0]["items"] == [{"key": "an", "value": "1/3"}]
    assert values[1]["items"] == ["hoa"]


@pytest.mark.parametrize("protocol", range(pickle.HIGHEST_PROTOCOL + 1))
def test_days_and_times_keep_their_zones(protocol, values_of):
    local_time = datetime(2026, 12, 1, 9, 30)
    in_hanoi = local_time.replace(tzinfo=timezone(timedelta(hours=7)))
    stored = [date(2026, 12, 31), local_time, b"", b"\xff", in_hanoi, {in_hanoi: 1}]

    *plain, with_zone, by_time = values_of(pickle.dumps(stored, protocol))

    assert plain == stored[:4]
    assert with_zone["fields"]["time"] == local_time
    assert with_zone["fields"]["zone"]["arguments"] == [0, 7 * 3600, 0]
    assert list(by_time.values()) == [1]


@pytest.mark.parametrize("protocol", range(3))
def test_a_covenant_with_dates_becomes_a_file_in_the_old_protocols(protocol, values_of, tmp_path):
    covenant = cr.covenant_of("Year", [m.Criterion("c", "Work", 10, graded=1)], periods=m.periods_of(2026))
    stored = pickle.dumps(covenant, protocol).replace(b"._engine.model.", b".model.")

    assert m.to_dict(m.read(m.Covenant, tmp_path / "out" / values_of(stored)["file"])) == m.to_dict(covenant)


def test_a_criterion_and_a_frame_become_files(values_of, tmp_path):
    criterion = m.Criterion("late", "Late files", 10, rule="core.declining", with_={"each": 2})
    frame = pl.DataFrame({"unit": ["an"], "late": [3]})

    # Protocol 3 ends a module's name with a line break, so the name that 0.24.0 wrote can take its place.
    stored = pickle.dumps([criterion, frame], protocol=3).replace(b"._engine.model.", b".model.")

    first, second = values_of(stored)

    assert m.to_dict(m.read(m.Criterion, tmp_path / "out" / first["file"])) == m.to_dict(criterion)
    assert pl.read_parquet(tmp_path / "out" / second["file"]).equals(frame)


def test_nothing_that_the_file_names_is_called(values_of, tmp_path):
    class MakesAFolder:
        def __reduce__(self):
            return os.mkdir, (str(tmp_path / "made"), 0o700)

    values = values_of(pickle.dumps(MakesAFolder()))

    assert values["class"] == "mkdir"
    assert not (tmp_path / "made").exists()


@pytest.mark.parametrize("data", [b"", b"unit,late\nan,3\n", pickle.dumps(["cut"])[:-3], gzip.compress(b"N.")])
def test_a_file_that_is_no_pickle_is_refused(data, unpickle, tmp_path, capsys):
    assert unpickle(data) == 1
    assert "E700" in capsys.readouterr().err
    assert not (tmp_path / "out").exists()


def test_a_folder_with_files_is_left_alone(unpickle, tmp_path, capsys):
    (tmp_path / "out").mkdir()
    (tmp_path / "out/values.yaml").write_text("mine")

    assert unpickle(pickle.dumps(1)) == 1
    assert "E477" in capsys.readouterr().err
    assert (tmp_path / "out/values.yaml").read_text() == "mine"
