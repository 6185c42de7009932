"""A movement of several years in the papers of one year, and in `next-year`."""

import pytest
from tests.office.docx.provinces import bloc, prose, summary

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._office.cli import run

pytestmark = pytest.mark.slow
UNITS = {"An": {"income": 62}, "Binh": {"income": 40}}


def award(name, title):
    rule = {"id": "prize", "title": title, "when": [{"rank": 1}], "quota": {"at_most": "none"}}
    return {"covenant": name, "compare": "rounded", "awards": [rule]}


def movement(first, last, **more):
    days = {"from": first, "to": last} if last else {"from": first}
    terms = {"themed": True, "year": days}
    return bloc("homes", UNITS, terms=terms, awards=award("homes", "Housing prize"), **more)


def codes(warnings):
    return [warning.code for warning in warnings if warning.code != "W585"]


@pytest.mark.parametrize(
    ("first", "last", "is_running"),
    [
        ("2026-01-01", "2030-12-31", True),
        ("2026-11-01", "2027-01-01", True),
        ("2026-03-01", None, True),
        ("2022-01-01", "2026-12-31", False),
        ("2026-03-01", "2026-04-29", False),
    ],
)
def test_only_a_movement_that_is_over_is_proposed(first, last, is_running):
    warnings = []
    year = bloc("north", UNITS, awards=award("north", "Flag"))

    papers = cr.papers([movement(first, last), year], language="en", warnings=warnings)

    proposal = prose(papers["to-trinh.docx"])
    assert "Flag" in proposal
    assert ("Housing prize" in proposal) != is_running
    assert codes(warnings) == (["W588"] if is_running else [])
    of_year, of_movement = prose(papers["tong-hop.docx"]).split("THEMED MOVEMENTS")
    assert "provisional" not in of_year
    assert ("Housing prize (provisional): An" in of_movement) == is_running
    assert ("short of it by 50 %" in of_movement) != is_running


@pytest.mark.parametrize(("last", "is_running"), [("2026-12-31", True), ("2026-06-30", False)])
def test_at_mid_year_a_movement_in_its_last_year_may_still_run(last, is_running):
    text = summary(bloc("north", UNITS, stage="half_year"), movement("2022-01-01", last))

    assert "from the movement's final stage" in text
    assert ("still running" in text) == is_running


def write_folder(folder, first, last, reports, **terms):
    criterion = {"id": "1.1", "title": "Houses", "points": 10, "with": {"target": 900, "below": "proportion"}}
    criterion["indicator"] = {"figure": "houses", "better": "higher"}
    covenant = {
        "covenant": folder.name,
        "edition": first[:4],
        "title": folder.name,
        "year": {"from": first, "to": last},
        "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": {"houses": {"title": "Houses", "unit": "count", "low": 0, "high": 9999}},
        "contents": [{"id": "1", "title": "All", "points": 10, "criteria": [criterion]}],
        **terms,
    }
    folder.mkdir()
    (folder / "covenant.yaml").write_text(model.to_yaml(covenant), encoding="utf-8")
    (folder / "reports.csv").write_text(f"unit,stage,houses\n{reports}", encoding="utf-8")
    return str(folder)


BOTH_STAGES = "a,half_year,61\nb,half_year,72\na,final,215\nb,final,162\n"


@pytest.mark.parametrize(("year", "houses", "stage"), [(2026, 133, "half-year"), (2027, 377, "final")])
def test_a_later_summary_takes_the_latest_figures(tmp_path, year, houses, stage):
    homes = write_folder(tmp_path / "homes", "2026-01-01", "2030-12-31", BOTH_STAGES, themed=True)
    north = write_folder(tmp_path / "north", f"{year}-01-01", f"{year}-12-31", "a,half_year,1\nb,half_year,2\n")

    assert run(["papers", homes, north, "--stage", "half_year", "--lang", "en", "--out", str(tmp_path)]) == 0

    text = prose((tmp_path / "tong-hop.docx").read_bytes())
    assert f"Houses in 2 units came to {houses}," in text
    assert f"from the movement's {stage} stage" in text


@pytest.mark.parametrize(
    ("last", "themed", "is_told"),
    [("2030-12-31", True, True), ("2027-11-01", True, True), ("2027-10-31", True, False), ("2030-12-31", False, False)],
)
def test_next_year_warns_that_it_would_prolong_a_movement(tmp_path, capsys, last, themed, is_told):
    homes = write_folder(tmp_path / "homes", "2026-11-01", last, BOTH_STAGES, themed=themed)

    assert run(["next-year", homes, "--out", str(tmp_path / "next")]) == 0

    assert ("W590" in capsys.readouterr().err) == is_told
