"""A correction of `final` decides; links and forms say where it would not count."""

import json

import pytest
from tests.support.percent_years import write_staged_year

import covenant_rules as cr
from covenant_rules._office.cli import run

CORRECTS = {"standing_body": "final"}
CORRECTED = {"final": 96, "standing_body": 89}


def linking(folder, rates, source=None, link=None, corrects=None):
    """Write a year that takes its second figure from the folder `source` beside it."""
    write_staged_year(folder, rates, corrects or {}, figures=("rate", "taken"))
    links = {
        "sources": {"other": {"path": "../source", **(source or {})}},
        "figures": {"taken": {"from": "other", "take": "figure", "of": "rate", **(link or {})}},
    }
    (folder / "links.yaml").write_text(json.dumps(links), encoding="utf-8")
    return cr.load(folder)


def codes(bloc):
    return {warning.code for warning in bloc.warnings} & {"W450"}


@pytest.mark.parametrize(("source", "total"), [({}, 99), ({"stage": "final"}, 106), ({"stage": "standing_body"}, 99)])
def test_a_link_takes_the_last_correction_unless_it_names_a_stage(tmp_path, source, total):
    write_staged_year(tmp_path / "source", CORRECTED, CORRECTS)
    bloc = linking(tmp_path / "year", {"final": 10}, source)
    assert cr.score(bloc)["an"].total == total
    assert not codes(bloc)
    assert cr.verify(cr.record(bloc), sources={"other": tmp_path / "source"}).standings["an"].total == total


@pytest.mark.parametrize(("stages", "total"), [(["final"], 99), ([*CORRECTED], 99), (["self"], None)])
def test_a_correction_has_the_links_of_its_stage(tmp_path, stages, total):
    write_staged_year(tmp_path / "source", {"final": 10}, {})
    bloc = linking(tmp_path / "year", CORRECTED, link={"stages": stages}, corrects=CORRECTS)
    assert cr.score(bloc)["an"].total == total
    assert not codes(bloc)


def test_the_next_year_links_the_correction(tmp_path):
    year = write_staged_year(tmp_path / "year", CORRECTED, CORRECTS)
    assert run(["next-year", str(year), "--out", str(tmp_path / "next")]) == 0
    following = cr.load(tmp_path / "next")
    assert [source.stage for source in following.sources.values()] == ["standing_body"]
    assert not codes(following)


@pytest.mark.parametrize("make_source", [cr.record, cr.score])
@pytest.mark.parametrize(("stage", "total"), [("final", 96), (None, 89)])
def test_a_program_goes_on_from_the_results_that_it_gives(tmp_path, make_source, stage, total):
    old = cr.load(write_staged_year(tmp_path / "year", CORRECTED, CORRECTS))
    parts = cr.next_year(old)
    following = cr.load(parts.pop("covenant"), **parts, sources={"last-year": make_source(old, stage=stage)})
    assert following.sources["last-year"]["an"].total == total
    assert not codes(following)

    record = cr.record(following)
    assert cr.verify(record, sources={"last-year": tmp_path / "year"}).standings.covenant.edition == "2027"
    altered = write_staged_year(tmp_path / "altered", {"final": 97, "standing_body": 90}, CORRECTS)
    with pytest.raises(cr.CovenantError, match="E474"):
        cr.verify(record, sources={"last-year": altered})


def test_a_correction_is_compared_with_the_year_before_it(tmp_path):
    old = cr.load(write_staged_year(tmp_path / "old", {"final": 96}, {}))
    new = cr.load(write_staged_year(tmp_path / "new", CORRECTED, CORRECTS))
    impact = cr.compare_editions(old, new)
    assert (impact.old["an"].total, impact.new["an"].total) == (96, 89)


@pytest.mark.parametrize(
    ("rates", "corrects", "options", "warns"),
    [
        ({"final": 96}, {}, "--prefill final --stage appraised", True),
        ({"final": 96}, {}, "--stage appraised", True),
        ({"self": 96, "council": 90}, {}, "--prefill self --stage head", True),
        (CORRECTED, CORRECTS, "--prefill standing_body --stage council", True),
        ({"final": 96}, CORRECTS, "--prefill final --stage standing_body", False),
        ({"final": 96}, {}, "--prefill final", False),
        ({"final": 96}, {}, "--stage half_year", False),
        ({"self": 96}, {}, "--prefill self --stage head", False),
    ],
)
def test_forms_that_would_not_count_are_told(tmp_path, capsys, rates, corrects, options, warns):
    year = write_staged_year(tmp_path / "year", rates, corrects)
    assert run(["form", str(year), "--out", str(tmp_path / "form.xlsx"), *options.split()]) == 0
    assert ("W542" in capsys.readouterr().err) == warns
