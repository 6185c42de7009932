"""What many equal units share stands once: papers grow with the units, not with their square."""

import json
from contextlib import nullcontext

import pytest
from tests.support.folders import CORE
from tests.support.folders import write as write_bloc

from covenant_rules._engine.awards.conclude import conclude
from covenant_rules._engine.scoring.score import score
from covenant_rules._explain.results.data import awards_json, json_text
from covenant_rules._load.loader import load
from covenant_rules._office.html.page import render_page
from covenant_rules._records.record import Record, RecordError, read, serialize_record
from covenant_rules._records.replay import record, verify

SHEET = """
    measures: {m: {title: {vi: m, en: m}, unit: count, low: 0, high: 9}}
    contents:
      - {id: "1", title: {vi: a, en: a}, points: 10, criteria: [
          {id: "1.1", title: {vi: a, en: a}, points: 10, rule: core.none_allowed, from: {count: m}}]}
    """
AWARDS = """
covenant: thu
compare: rounded
awards:
  - id: flag
    title: {vi: Cờ, en: Flag}
    when: [{rank: 1}]
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
"""
PAPERS = {
    "json": json_text,
    "awards": lambda found: awards_json(conclude(found)),
    "page": lambda found: render_page(found, "vi"),
}


def tied(folder, units):
    """Write a bloc-year in which so many communes have the same points."""
    named = "".join(f"- {{unit: xa-so-{n}, title: {{vi: Xã {n}, en: Commune {n}}}}}\n" for n in range(units))
    rows = "".join(f"xa-so-{n},final,m,0,\n" for n in range(units))
    write_bloc(folder, SHEET, "units:\n" + named, rows)
    (folder / "awards.yaml").write_text(AWARDS, encoding="utf-8")
    return folder


def recorded(folder, units):
    """Return the record of so many communes with the same points."""
    return record(load(tied(folder, units), registry=CORE), registry=CORE)


@pytest.mark.slow
def test_the_record_of_1200_equal_communes_is_read_back(tmp_path):
    """It was larger than a record may be, since every commune named all others."""
    assert len(verify(recorded(tmp_path, 1200), registry=CORE).standings) == 1200


@pytest.mark.slow
@pytest.mark.parametrize("paper", PAPERS)
def test_twice_as_many_equals_take_twice_the_paper(paper, tmp_path):
    """What is the same for all is not told to each."""
    few, many = (
        len(PAPERS[paper](score(load(tied(tmp_path / str(units), units), registry=CORE)))) for units in (200, 400)
    )
    assert many < 2.1 * few


def test_each_of_a_small_tie_names_all_others(tmp_path):
    """So a tie of two reads as it always did."""
    found = json.loads(json_text(score(load(tied(tmp_path, 3), registry=CORE))))
    assert [one["tied_with"] for one in found["units"]] == [
        ["xa-so-1", "xa-so-2"],
        ["xa-so-0", "xa-so-2"],
        ["xa-so-0", "xa-so-1"],
    ]


@pytest.mark.parametrize(("last", "right"), [("xa-so-1", True), ("xa-so-9", False)])
def test_a_record_in_which_each_of_a_tie_names_all_others_still_verifies(last, right, tmp_path):
    """The first records were written so; one that names somebody else differs."""
    parts = read(recorded(tmp_path, 3), "r.json").parts
    named = [["xa-so-1", "xa-so-2"], ["xa-so-0", "xa-so-2"], ["xa-so-0", last]]
    pairs = zip(parts["results"]["units"], named, strict=True)
    units = [one | {"tied_with": tie} for one, tie in pairs]
    older = serialize_record(Record({**parts, "results": {**parts["results"], "units": units}}))
    with nullcontext() if right else pytest.raises(RecordError, match="xa-so-9"):
        verify(older, registry=CORE)
