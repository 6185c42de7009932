"""What `next-year` keeps, leaves behind and lists."""

from pathlib import Path

import attrs
import pytest

import covenant_rules as cr
from covenant_rules._common.language import words
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._engine.model.covenant import Registration
from covenant_rules._engine.model.lifetimes import Lifetime, lifetime_of
from covenant_rules._engine.model.links import Source
from covenant_rules._engine.model.policy import Facts
from covenant_rules._office.cli import run
from covenant_rules._office.cli.next_year_review import review_lines
from covenant_rules.plugin import Citation, Sector

from .years import parts, titled, totals, warned

FILLING = {
    "title": "Đúng hạn năm 2025",
    "rule": "core.target_met",
    "with": {"target": 75, "better": "higher"},
    "from": {"actual": "x"},
}


@pytest.fixture
def old():
    """A year with a slot, a newcomer, a guest, and a commune that ends."""
    facts = {"groups": {"north": ["An Bình", "Cẩm Sơn"]}, "staff": {"Cẩm Sơn": 9, "a": 5}}
    values = parts({"a": 90, "new": 80, "guest": 70, "gone": 60}, facts=facts)
    values["path"]["contents"][0]["criteria"] = [
        {"id": "1.1", "title": "X", "points": 100, "registered": {"unfilled": "pending"}}
    ]
    for unit in values["registrations"]["units"]:
        unit["slots"] = {"1.1": FILLING}
    return titled(
        values,
        a="Xã An Bình",
        new={"ranked": False, "because": "mới thành lập", "active": {"from": "2025-07-01"}},
        guest={"ranked": False, "because": "khách mời"},
        gone={"title": "Xã Cẩm Sơn", "active": {"to": "2025-06-30"}},
    )


@pytest.mark.parametrize("kind", [Registration, Facts, Source])
def test_every_field_says_whether_it_lasts(kind):
    for field in attrs.fields(kind):
        if lifetime_of(field) is not Lifetime.LASTS and field.name not in ("path", "hash"):
            assert f"review_{field.name}" in words("links")


def test_what_belongs_to_one_year_stays_behind(old):
    source = cr.load(**old)
    new = cr.next_year(source)
    assert new["awards"]["facts"] == {"groups": {"north": ["a"]}, "staff": {"a": "5"}}
    new["registrations"]["units"][1]["targets"] = {"1.1": {"target": 60}}
    rows = [{"unit": unit, "x": 70} for unit in ("a", "new", "guest")]
    bloc = cr.load(new.pop("covenant"), **new, reports=rows, sources={"last-year": source})
    assert totals(bloc) == {"a": None, "new": 100, "guest": None}
    assert {unit.unit: unit.ranked for unit in bloc.registrations} == {"a": True, "new": True, "guest": False}
    assert warned(bloc) == ["W410", "W410"]


@pytest.mark.parametrize(
    ("year", "last_day", "due", "end"), [(2027, 28, "2028-02-28", "2028-02-29"), (2028, 29, "2029-02-28", "2029-02-28")]
)
def test_a_deadline_keeps_its_day_and_a_year_its_last_month(year, last_day, due, end):
    day = f"{year}-02-{last_day}"
    values = parts({"a": 1}, year=year, registration_due=day)
    values["path"]["year"] = {"from": f"{year - 1}-03-01", "to": day}
    covenant = cr.next_year(cr.load(**values))["covenant"]
    assert (covenant["registration_due"], covenant["year"]["to"]) == (due, end)


def test_the_command_lists_what_to_review(old, tmp_path, capsys):
    folder = tmp_path / "2025"
    folder.mkdir()
    for name, part in (("covenant", "path"), ("registrations", "registrations"), ("awards", "awards")):
        (folder / f"{name}.yaml").write_text(to_yaml_text(old[part]), encoding="utf-8")
    assert run(["next-year", str(folder), "--out", str(tmp_path / "2026"), "--lang", "en"]) == 0
    left_behind, kept = capsys.readouterr().out.split("Kept; check")
    for line in ("targets in slots: a, new, guest", "being unranked: new", "units that have ended: gone"):
        assert line in left_behind
    for line in ("being unranked: guest", "numbers of staff", "old year: “Đúng hạn năm 2025”"):
        assert line in kept


def with_slot(filling, registry):
    values = parts({"a": None}) | {"registry": registry}
    values["path"]["contents"][0]["criteria"] = [
        {"id": "1.1", "title": "X", "points": 100, "registered": {"unfilled": "pending"}}
    ]
    values["registrations"]["units"][0]["slots"] = {"1.1": filling}
    return cr.load(**values)


def listed(source, new):
    """Return what is listed as left behind, and what as kept."""
    left_behind, _, kept = "\n".join(review_lines(source, new, "en")).partition("Kept; check")
    return left_behind, kept


@pytest.mark.parametrize(
    ("ready", "setting", "others", "line_setting"),
    [
        ("police.clearance", "target", {"below": "proportion", "each": "1"}, "target"),
        ("courts.quashed", "ceiling", {}, "ceiling"),
        ("courts.quashed", "ceiling", {"below": "proportion"}, "target"),
        ("police.fewer_offences", "drop", {}, "drop"),
    ],
)
def test_the_target_of_a_ready_criterion_is_registered_anew(ready, setting, others, line_setting):
    source = with_slot({"use": ready, "with": {setting: 5, **others}}, None)
    new = cr.next_year(source)
    left_behind, kept = listed(source, new)

    assert new["registrations"]["units"][0]["slots"]["1.1"]["with"] == {setting: "registered", **others}
    assert "targets in slots: a" in left_behind
    assert "targets in slots" not in kept
    covenant = new.pop("covenant")
    assert "W410" in warned(cr.load(covenant, **new, sources={"last-year": source}))
    new["registrations"]["units"][0]["targets"] = {"1.1": {line_setting: 4}}
    assert "W410" not in warned(cr.load(covenant, **new, sources={"last-year": source}))


def test_a_target_that_cannot_be_left_open_is_kept_and_listed():
    """A share of nothing counts as the target here, and that must be a number."""
    sector = Sector("thu", vi="Thử", en="Trial", api=1)
    share = {"ratio": {"of": "x", "to": "x", "if_zero": "$target"}, "low": 0, "high": 100, "capped": True}
    line = {"award": "core.target_met", "with": {"target": "$target", "better": "higher"}, "from": {"actual": share}}
    sector.criterion("share", vi="Tỷ lệ", en="Share", source=Citation("Quyết định 1", read="text"), lines=[line])
    registry = cr.Registry.of(sector)
    source = with_slot({"use": "thu.share", "with": {"target": 80}}, registry)
    new = cr.next_year(source)

    assert "targets in slots: a" in listed(source, new)[1]
    bloc = cr.load(
        new.pop("covenant"), **new, registry=registry, reports=[{"unit": "a", "x": 0}], sources={"last-year": source}
    )
    assert totals(bloc) == {"a": 100}


@pytest.mark.parametrize(
    ("stages", "is_clear"),
    [("self appraised", True), ("head self council", True), ("half_year self", True), ("head second", False)],
)
def test_the_new_folder_loads_after_several_stages(tmp_path, stages, is_clear):
    values = parts({"a": 90})
    folder = tmp_path / "2025"
    folder.mkdir()
    for name, part in (("covenant", "path"), ("registrations", "registrations"), ("awards", "awards")):
        (folder / f"{name}.yaml").write_text(to_yaml_text(values[part]), encoding="utf-8")
    rows = [f"a,{stage},x,90" for stage in stages.split()]
    (folder / "reports.csv").write_text("\n".join(["unit,stage,measure,value", *rows]), encoding="utf-8")
    new = tmp_path / "2026"
    command = ["next-year", str(folder), "--out", str(new)]
    last = stages.split()[-1]
    assert (run(command) == 0) == new.exists() == is_clear
    if not is_clear:
        assert run([*command, "--stage", last]) == 0
    assert cr.load(new).sources["last-year"].stage == last


@pytest.mark.slow
def test_a_kept_target_is_listed_whatever_its_setting_is_called():
    """The police wrote `drop: 5`, and the court `ceiling: 1.16`."""
    source = cr.load(Path(__file__).parents[3] / "specs/kien-giang/khoi-1/2017-illustration")

    _, kept = listed(source, cr.next_year(source))

    assert "targets in slots: toa-an, cong-an-tinh\n" in kept + "\n"


def titles_of_next_year(award, ballot):
    """Return the titles in the copy of a year 2025 that has a vote on an award, a report and an election."""
    values = parts({"a": 90, "b": 80})
    vote = {
        "members": 2,
        "denominator": "members",
        "passes": "> 1/2",
        "manner": "secret",
        "written": False,
        "quorum": {"share": "none"},
    }
    values["awards"] |= {
        "awards": [{"id": "co", "title": award, "when": [{"passed": "xet"}], "quota": {"at_most": "none"}}],
        "elections": [
            {"id": "truong", "title": "Khối trưởng năm 2026", "ballot": "bau", "seats": 1, "ties": "undecided"}
        ],
        "ballots": [
            {"id": "xet", "title": ballot, **vote},
            {"id": "bau", "title": {"vi": "Bầu Khối trưởng năm 2026", "en": "Vote for 2026"}, **vote},
        ],
        "reports": [{"id": "bc", "title": "Báo cáo năm 2025", "due": "2025-12-10"}],
    }
    awards = cr.next_year(cr.load(**values))["awards"]
    return {
        entry["id"]: entry["title"]
        for section in ("awards", "elections", "ballots", "reports")
        for entry in awards[section]
    }


def test_next_years_ballots_have_next_years_titles():
    assert titles_of_next_year("Cờ năm 2025", "Bình xét Cờ năm 2025") == {
        "co": "Cờ năm 2026",
        "xet": "Bình xét Cờ năm 2026",
        "truong": "Khối trưởng năm 2027",
        "bau": {"vi": "Bầu Khối trưởng năm 2027", "en": "Vote for 2027"},
        "bc": "Báo cáo năm 2026",
    }


@pytest.mark.parametrize(
    "title", ["Cờ giai đoạn 2021-2025", "Cờ theo Luật năm 2025", "Cờ theo Nghị định 152/2025", "Cờ"]
)
def test_a_title_keeps_the_year_of_a_law_or_of_a_longer_span(title):
    titles = titles_of_next_year(title, f"Bình xét {title}")

    assert (titles["co"], titles["xet"]) == (title, f"Bình xét {title}")
