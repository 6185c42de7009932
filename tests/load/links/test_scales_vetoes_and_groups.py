"""A link carries year, multiplier, scale and vetoes; it converts or reports."""

from io import BytesIO
from pathlib import Path
from xml.etree import ElementTree
from zipfile import ZipFile

import pytest
from tests.load.links.years import BALLOT
from tests.support.refusals import load_as_read, opened

import covenant_rules as cr

from .years import award, links_to, parts, state, totals, warned, write, year

VETO = {"id": "discipline", "title": "Bị kỷ luật", "when": [{"violation": "any"}]}
LEADERS = {"leaders": {"from": "s", "take": "rank", "is": "1"}}
CUP = award("cup", {"group": "leaders"})


def with_money(title, figure, target=100, **options):
    """Return the parts of a year whose total is its one figure, a sum of money."""
    measures = {"x": {"title": title, "unit": "money", "low": 0, "high": 100, "decimals": 3}}
    values = parts({"a": figure}, measures=measures, **options)
    rule = {"rule": "core.proportional", "with": {"target": target, "exceed": "stop"}, "from": {"actual": "x"}}
    values["path"]["contents"][0]["criteria"][0].update(rule)
    return values


@pytest.mark.parametrize(
    ("there", "here", "total", "codes"),
    [
        ("Thu (tỷ đồng)", "Thu (triệu đồng)", 50, []),
        ("Thu (nghìn đồng)", "Thu (đồng)", 50, []),
        ("Thu (triệu đồng)", "Thu năm trước (triệu đồng)", "0.05", []),
        ("Thu (tỷ đồng)", "Thu", "0.05", ["W492"]),
        ("Sản lượng (tấn)", "Sản lượng (kg)", "0.05", ["E492"]),
        ("Sản lượng (tấn)", "Sản lượng năm trước (tấn)", "0.05", []),
    ],
)
def test_a_figure_is_converted_or_doubted(there, here, total, codes):
    source = cr.load(**with_money(there, "0.05", target=2, year=2024))
    link = links_to(take="figure", of="x")
    bloc = load_as_read(**with_money(here, None, target=2), links=link, sources={"s": source})
    assert (bloc.links.figures["a"]["x"].value, warned(bloc)) == (cr.Interval.of(total, total), codes)


def test_a_limit_is_not_converted():
    source = cr.load(**with_money("Thu (tỷ đồng)", "0.05", target=2, year=2024))
    links = {"sources": {"s": {}}, "groups": {"leaders": {"from": "s", "take": "figure", "of": "x", "is": "> 40"}}}
    assert warned(
        cr.load(**with_money("Thu (triệu đồng)", 1, target=2, awards=[CUP]), links=links, sources={"s": source})
    ) == ["W492"]


@pytest.mark.parametrize(
    ("other", "keys", "codes"),
    [
        ({}, {"units": ["s", "t"]}, []),
        ({"year": 2024}, {"units": ["s", "t"]}, ["W491"]),
        ({"year": 2024}, {}, ["W491"]),
        ({"year": 2026}, {}, ["W491"]),
        ({"scale": 1000}, {}, ["E493"]),
        ({"scale": 1000}, {"figures": {"x": {"from": ["s", "t"], "take": "percent"}}}, []),
    ],
)
def test_blocs_of_another_year_or_scale(other, keys, codes):
    links = {"sources": {"s": {}, "t": {}}, "figures": {"x": {"from": ["s", "t"], "take": "points"}}, **keys}
    sources = {"s": year({"a": 90}), "t": year({"b": 80}, **other)}
    assert warned(opened(year, {"a": None, "b": None}, links=links, sources=sources)) == codes


def test_last_year_is_the_year_before():
    links = {"sources": {"last-year": {}}, "earlier": "last-year"}
    assert warned(year({"a": 1}, links=links, sources={"last-year": year({"a": 1}, year=2023)})) == ["W491"]


def bloc_with(bar, **options):
    """Return the parts of a bloc that `a` leads, and in which *bar* keeps it from awards."""
    values = parts({"a": 90, "b": 80}, **options)
    values["awards"] |= {
        "veto": {"vetoes": [VETO], "vetoed": "none", "facts": {"violations": [{"unit": "a", "kind": "x"}]}},
        "disqualified": {"disqualification": "stay", "facts": {"disqualified": [{"unit": "a", "because": "gian lận"}]}},
        "open": {"vetoes": [VETO | {"when": [{"passed": "vote"}]}], "vetoed": "none", "ballots": [BALLOT]},
    }[bar]
    return values


@pytest.mark.parametrize(
    ("bar", "expected", "reason"),
    [("veto", "refused", "Bị kỷ luật"), ("disqualified", "refused", "gian lận"), ("open", "open", "Bị kỷ luật")],
)
def test_a_bar_follows_a_unit_into_its_province_and_its_record(bar, expected, reason):
    sources = {"s": cr.load(**bloc_with(bar))}
    province = year({}, links=links_to() | {"units": "s"}, sources=sources)
    replayed = cr.verify(cr.record(province), sources=sources).standings
    for standings in (cr.score(province), replayed):
        verdict = cr.conclude(standings).verdict("flag", "a")
        assert verdict.state == expected
        assert any(reason in given.says.en and "Khối 2025" in given.says.en for given in verdict.reasons)
    with pytest.raises(cr.CovenantError, match="E475"):
        cr.verify(cr.record(province), sources={"s": year({"a": 90, "b": 80})})


@pytest.mark.parametrize(
    ("source_year", "stated", "name", "expected", "codes"),
    [
        (2025, {}, "cup", "refused", []),
        (2025, {"vetoes": False}, "cup", "given", []),
        (2024, {}, "cup", None, ["E494"]),
        (2024, {"vetoes": True}, "cup", "refused", []),
        (2025, {}, "flag", None, ["E494"]),  # points alone may be those of a campaign
        (2025, {"vetoes": True}, "flag", "refused", []),
        (2024, {}, "flag", "given", []),
    ],
)
def test_which_vetoes_count(source_year, stated, name, expected, codes):
    links = links_to(stated) | ({"groups": LEADERS} if name == "cup" else {})
    source = cr.load(**bloc_with("veto", year=source_year))
    bloc = opened(
        year, {"a": None, "b": None}, links=links, sources={"s": source}, awards=[CUP] if name == "cup" else []
    )
    assert warned(bloc) == codes
    assert codes or state(bloc, name, "a") == expected


def test_a_record_from_before_vetoes_followed_links_verifies_beside_its_source():
    record = Path(__file__).with_name("vetoed-member.json").read_bytes()
    standings = cr.verify(record, sources={"s": cr.load(**bloc_with("veto"))}).standings
    assert cr.conclude(standings).of("a") == ("flag",)


def test_a_bloc_whose_awards_cannot_be_read_gives_units_only_without_its_vetoes(tmp_path):
    write(tmp_path / "bloc", {"a": 90}).joinpath("awards.yaml").write_text("covenant: c\n")
    with pytest.raises(cr.SpecError, match="E497"):
        cr.load(write(tmp_path / "province", {}, links_to({"path": "../bloc"}) | {"units": "s"}))
    mended = write(tmp_path / "mended", {}, links_to({"path": "../bloc", "vetoes": False}) | {"units": "s"})
    assert totals(cr.load(mended)) == {"a": 90}


def test_a_group_needs_awards_to_use_it():
    values = parts({"a": 1}) | {"awards": None}
    problems = cr.check(**values, links={"sources": {"s": {}}, "groups": LEADERS}, sources={"s": year({"a": 1})})
    assert [problem.code for problem in problems if problem.affects_results] == ["E467"]


def test_the_doubts_of_a_source_are_told(tmp_path):
    write(tmp_path / "bloc", {"a": 90}).joinpath("reports.csv").write_text(
        "unit,x,Nộp chậm\na,90,3\n", encoding="utf-8"
    )
    province = cr.load(write(tmp_path / "province", {}, links_to({"path": "../bloc"}) | {"units": "s"}))
    (warning,) = [warning for warning in province.warnings if warning.affects_results]
    assert (warning.code, "Nộp chậm" in warning.message("en")) == ("W495", True)


@pytest.mark.parametrize(
    ("quota", "last", "expected"),
    [
        ({"percent": 50, "of": "group high", "rounding": "floor"}, 10, "given refused refused refused"),
        ({"percent": 50, "of": "group high", "rounding": "floor"}, 60, "given given refused refused"),
        ({"percent": 50, "of": "group high", "rounding": "floor"}, None, "given open refused refused"),
        ({"at_most": 1, "within": "group"}, 10, "given refused refused given"),
        ({"at_most": 1, "within": "group"}, 60, "given refused refused refused"),
        ({"at_most": 1, "within": "group"}, None, "open open open open"),
    ],
)
def test_a_linked_group_bears_a_quota(quota, last, expected):
    source = year({"a": 90, "b": 80, "c": 70, "d": last})
    links = {"sources": {"s": {}}, "groups": {"high": {"from": "s", "take": "points", "is": ">= 50"}}}
    cup = award("cup", quota={"order": "rank", "ties": "none", "unused": "lost", **quota})
    bloc = year({"a": 4, "b": 3, "c": 2, "d": 1}, links=links, sources={"s": source}, awards=[cup])
    assert " ".join(state(bloc, "cup", unit) for unit in "abcd") == expected


def test_a_member_of_one_group_may_still_take_the_place_of_a_linked_one():
    source = year({"a": 90, "b": None})
    links = {"sources": {"s": {}}, "groups": {"high": {"from": "s", "take": "points", "is": ">= 50"}}}
    cup = award("cup", quota={"order": "rank", "ties": "none", "unused": "lost", "at_most": 1, "within": "group"})
    facts = {"groups": {"hills": ["b"]}}
    bloc = year({"a": 1, "b": 2}, links=links, sources={"s": source}, awards=[cup], facts=facts)
    assert state(bloc, "cup", "a") == "open"


@pytest.mark.bulk
@pytest.mark.parametrize(("title", "figure", "growth"), [("Thu (triệu đồng)", "0.04", True), ("Thu", "0.04", False)])
def test_the_report_compares_the_same_units_in_the_same_multiplier(title, figure, growth):
    before = with_money(title, figure, year=2024)
    now = with_money("Thu (nghìn đồng)", 50)
    for values, ids in ((before, "ab"), (now, "ba")):
        names = ("Xã An Bình", "Xã Bình Minh")
        values["registrations"]["units"] = [
            {"unit": unit, "title": name} for unit, name in zip(ids, names, strict=True)
        ]
        values["reports"] = [values["reports"][0] | {"unit": ids[0]}, {"unit": ids[1], "x": 0}]
    papers = cr.papers(cr.score(cr.load(**now)), previous=cr.score(cr.load(**before)), language="en")
    text = "".join(
        ElementTree.fromstring(ZipFile(BytesIO(papers["bao-cao-tong-ket.docx"])).read("word/document.xml")).itertext()
    )
    assert "+49.96" in text
    assert ("last year" in text and "(40)" in text) == growth, text


def test_a_program_that_writes_papers_is_told_of_doubts(caplog):
    cr.papers(cr.score(year({"a": None, "b": 1}, links=links_to(), sources={"s": year({"a": 1})})))
    about_papers = [record for record in caplog.records if "papers" in record.name]
    assert ["W452" in record.getMessage() for record in about_papers] == [True]


@pytest.mark.parametrize(
    ("there", "high", "figure", "codes"),
    [
        ("Thu (triệu đồng)", 10**9, 1_500_000, []),
        ("Thu (triệu đồng)", 10**6, "1.5", ["W492"]),
        ("Thu (triệu USD)", 10**9, "1.5", ["W492"]),
    ],
)
def test_money_without_a_stated_unit_is_in_dong_where_that_fits(there, high, figure, codes):
    source = cr.load(**with_money(there, "1.5", target=2, year=2024))
    here = with_money("Thu", None, target=2)
    here["path"]["measures"]["x"]["high"] = high
    bloc = cr.load(**here, links=links_to(take="figure", of="x"), sources={"s": source})
    linked = bloc.links.figures["a"]["x"].value
    assert (linked, [code for code in warned(bloc) if code == "W492"]) == (cr.Interval.of(figure, figure), codes)
    assert cr.verify(cr.record(bloc)).corrections == ()
