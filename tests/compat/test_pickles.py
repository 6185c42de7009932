"""Values that each release pickled, from the years under `tests/released`, still open whole."""

import gzip
import pickle
import sys
from fractions import Fraction
from pathlib import Path

import pytest

import covenant_rules as cr

HERE = Path(__file__).parent
YEARS = HERE.parent / "released" / "dc4eef3" / "years"
TOTAL_OF_A = Fraction("99.17")  # 40 - 0.5 + 3 + 30 x 80 / 90 + 30


def unpickled(release):
    return pickle.loads(gzip.decompress((HERE / "pickles" / f"{release}.pickle.gz").read_bytes()))


@pytest.fixture(scope="module")
def values():
    return unpickled("dc4eef3")


def test_no_field_is_missing(values):
    """Pickling reads every field, so it fails for one that was added without `AddedFields`."""
    assert pickle.loads(pickle.dumps(values)).keys() == values.keys()


def test_results_say_what_they_said(values):
    assert values["standings"].to_dict()["units"][0]["total"] == "99.17"
    assert values["conclusions"].to_dict()["classes"]["xa-c"] == "dat"
    assert "99.17" in values["ledger"].text("en")
    assert values["verification"].corrections == ()
    assert values["scenarios"].ranks("xa-a") == [1, 1]
    assert "settled" in [row.key for page in values["questions"] for row in page.rows]


def test_a_bloc_is_scored_and_recorded(values):
    assert cr.verify(cr.record(values["bloc"])).standings["xa-a"].total == TOTAL_OF_A


@pytest.mark.slow
def test_a_bloc_scores_as_its_folder(values):
    for name, bloc in values["years"].items():
        assert cr.score(bloc).to_dict()["units"] == cr.score(cr.load(YEARS / name)).to_dict()["units"], name


def test_values_of_the_first_release():
    values = unpickled("666de8e")

    assert values["title"] == cr.Text(vi="Cụm thi đua mẫu", en="A made-up cluster")
    assert values["total"] == cr.Interval.point(TOTAL_OF_A)
    assert values["quantity"] == cr.Quantity("percent", low=0, high=100, decimals=1)
    assert values["position"] == cr.Position("a", 1, 1, 1, ("a", "b"))


def test_refused_cells_progress_and_errors_of_a_large_table():
    """Unit b, in the second of two rows, had "many" under c1. Another run was given a file that is not there."""
    values = unpickled("d7b763b")

    (cell,) = values["bad"]
    assert (cell.row, cell.column, cell.value, cell.unit, cell.found.code) == (2, "c1", "many", "b", "E151")
    assert (values["progress"].done, values["progress"].total) == (2, 2)
    assert isinstance(values["file_error"], cr.FileError)
    assert "absent.csv" in values["file_error"].diagnostics[0].message("en")


@pytest.mark.parametrize("function", ["_guarded", "_outcome"])
def test_the_functions_that_a_pickled_registry_names_keep_their_place(function):
    reference = f"ccovenant_rules.rules.loading\n{function}\n.".encode()

    assert pickle.loads(reference).__name__ == function


@pytest.mark.slow
@pytest.mark.parametrize("pickler", ["pickle", "cloudpickle"])
def test_results_of_own_rules_with_levels_days_and_decimals(pickler, install):
    """The rules of `pickles/own_rules.py.txt` give 3 + 4 + 7.6 points."""
    if pickler == "pickle":  # it stores only the names of the rules
        install("own", (HERE / "pickles/own_rules.py.txt").read_text(encoding="utf-8"), module="own_rules", points="#")
    elif sys.version_info[:2] == (3, 11):
        pytest.importorskip("pyspark.cloudpickle")
    else:
        pytest.skip("cloudpickle has stored the bytecode of Python 3.11")

    values = pickle.loads(unpickled("4cbe925")[pickler])

    assert values["standings"]["a"].total == cr.score(values["bloc"])["a"].total == Fraction("14.6")
    assert "14.6" in values["ledger"].text("en")
    assert (values["rule"]("good", "poor"), values["called"]) == (3, Fraction("7.6"))
