"""Who is who across years: units, people and awards that are renamed, merged and divided."""

import json
from pathlib import Path

import pytest
from tests.support.refusals import opened

import covenant_rules as cr

from .years import award, links_to, parts, state, titled, totals, warned, year

AN_BINH = "Xã An Bình"
BINH_MINH = "Xã Bình Minh"
CAM_SON = "Xã Cẩm Sơn"
AGAIN = award("again", {"earlier": {"award": "flag", "within": 1}})
HISTORY = {"sources": {"s": {}}, "earlier": "s"}
SUMMED = {"x": {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 100, "decimals": 1, "merge": "sum"}}


def last_year(**options):
    return cr.load(**titled(parts({"a": 60, "b": 30}, year=2024, **options), a=AN_BINH, b=BINH_MINH))


def this_year(links, titles, source=None, figure=None, **options):
    values = titled(parts(dict.fromkeys(titles, figure), **options), **titles)
    return cr.load(**values, links=links, sources={"s": source or last_year()})


def holders(bloc, name):
    return sorted(given.unit for given in cr.conclude(cr.score(bloc)).awards if given.name == name)


@pytest.mark.parametrize(
    ("titles", "match", "expected", "codes"),
    [
        ({"a": "UBND xã An Bình", "b": "Phường Bình Minh"}, {}, {"a": 60, "b": 30}, []),
        ({"a": BINH_MINH, "b": AN_BINH}, {}, {"a": 30, "b": 60}, ["W484"]),
        ({"a": "Phường Bình Minh", "b": AN_BINH}, {}, {"a": 30, "b": 60}, ["W484"]),
        ({"a": BINH_MINH, "b": AN_BINH}, {"a": "b", "An Bình": "An Bình"}, {"a": 30, "b": 60}, []),
        ({"a": CAM_SON, "b": AN_BINH, "c": BINH_MINH}, {}, {"a": None, "b": 60, "c": 30}, ["W452", "W484"]),
        ({"a": AN_BINH, "b": CAM_SON}, {}, {"a": 60, "b": 30}, ["W485"]),
        ({"a": AN_BINH, "b": CAM_SON}, {"b": "b"}, {"a": 60, "b": 30}, []),
        ({"a": AN_BINH}, {}, {"a": 60}, ["W486"]),
        ({"a": AN_BINH}, {BINH_MINH: []}, {"a": 60}, []),
        ({"a": AN_BINH, "c": BINH_MINH, "d": BINH_MINH}, {}, {"a": 60, "c": None, "d": None}, ["W452", "W486"]),
    ],
    ids=[
        "spelt anew",
        "swapped",
        "swapped and promoted",
        "confirmed",
        "shifted",
        "renamed",
        "rename confirmed",
        "gone",
        "ended",
        "namesakes",
    ],
)
def test_figures_follow_the_unit(titles, match, expected, codes):
    bloc = this_year(links_to({"match": match}), titles)
    assert (totals(bloc), warned(bloc)) == (expected, codes)


def test_groups_and_history_follow_the_same_table():
    links = HISTORY | {"groups": {"best": {"from": "s", "take": "award", "of": "flag"}}}
    titles = {"a": CAM_SON, "b": AN_BINH, "c": BINH_MINH}
    bloc = this_year(links, titles, figure=50, awards=[AGAIN, award("member", {"group": "best"})])
    assert holders(bloc, "again") == holders(bloc, "member") == ["b"]
    assert sorted(warning.span.path for warning in bloc.warnings if warning.code == "W452") == [
        "earlier",
        "groups.best",
    ]


def test_a_namesake_in_another_bloc_is_not_taken():
    other = cr.load(**titled(parts({"z": 90}, year=2024), z=AN_BINH))
    links = {"sources": {"s": {}, "t": {}}, "figures": {"x": {"from": ["s", "t"], "take": "points"}}}
    values = titled(parts({"a": None, "b": None}), a=AN_BINH, b=BINH_MINH)
    bloc = cr.load(**values, links=links, sources={"s": last_year(), "t": other})
    assert (totals(bloc), warned(bloc)) == ({"a": 60, "b": 30}, ["W486"])


@pytest.mark.parametrize(
    ("unit", "keys", "mergers", "total", "codes"),
    [
        ("a", {"merged_from": ["b"]}, True, 90, []),
        ("a", {"merged_from": ["b"], "shares": {"b": 50}}, True, 75, []),
        ("a", {"merged_from": ["b"]}, False, 60, []),
        ("a", {"merged_from": ["b"]}, None, 90, []),
        ("a", {"merged_from": ["old"], "former_names": {"old": BINH_MINH}}, True, 90, []),
        ("ab", {"merged_from": ["a", "b"]}, True, 90, []),
        ("ab", {"merged_from": ["a", "b"]}, False, None, ["W452"]),  # it only kept the name of one of them
    ],
)
def test_a_unit_that_absorbs_its_neighbour(unit, keys, mergers, total, codes):
    links = links_to({"mergers": mergers}, take="figure", of="x")
    bloc = this_year(links, {unit: {"title": AN_BINH, **keys}}, measures=SUMMED)
    assert (totals(bloc), warned(bloc)) == ({unit: total}, codes)


@pytest.mark.parametrize(("figure", "total"), [(None, 0), (75, 75)])
def test_a_figure_that_cannot_be_merged_is_asked_of_the_unit(figure, total):
    titles = {"a": {"title": AN_BINH, "merged_from": ["b"]}}

    bloc = this_year(links_to(take="figure", of="x"), titles, figure=figure, when_missing="zero")

    assert "x" in [row.key for page in cr.questions(bloc, "a") for row in page.rows if row.kind == "measure"]
    assert (totals(bloc), warned(bloc)) == ({"a": total}, ["W452"])


def test_a_unit_cannot_both_go_on_and_be_absorbed():
    titles = {"a": {"title": AN_BINH, "merged_from": ["b"]}, "b": BINH_MINH}
    assert "E490" in warned(
        opened(this_year, links_to({"mergers": True}, take="figure", of="x"), titles, measures=SUMMED)
    )


@pytest.mark.parametrize(
    ("match", "again", "codes"), [({}, [], ["E488"]), ({"b": "b"}, [], []), ({"b": ["a", "b"]}, ["b"], [])]
)
def test_the_awards_of_an_absorbed_unit_pass_on_only_by_match(match, again, codes):
    links = {"sources": {"s": {"match": match}}, "earlier": "s"}
    bloc = opened(this_year, links, {"b": {"title": BINH_MINH, "merged_from": ["a"]}}, figure=50, awards=[AGAIN])
    assert warned(bloc) == codes
    assert codes or holders(bloc, "again") == again


@pytest.mark.parametrize(
    ("asked", "rule", "again", "codes"),
    [
        ("cup", {"id": "cup", "title": "Cúp năm 2025"}, ["b"], ["W484"]),
        ("prize", {"id": "cup", "title": "Cúp năm 2025"}, ["b"], []),
        ("prize", {"id": "prize", "title": "Giấy khen"}, ["b"], ["W485"]),
        ("prise", {"id": "prize", "title": "Cúp năm 2025"}, [], ["W489"]),
        ("medal", {"id": "medal", "title": "Huy chương"}, [], ["W489"]),
    ],
    ids=["new id", "old id", "other title", "misspelt", "new award"],
)
def test_an_earlier_award_is_found_or_named(asked, rule, again, codes):
    source = last_year(awards=[award("prize", {"rank": 2}, title="Cúp năm 2024")])
    awards = [award("", {"rank": 1}) | rule, award("again", {"earlier": {"award": asked, "within": 1}})]
    bloc = this_year(HISTORY, {"a": AN_BINH, "b": BINH_MINH}, source, 50, awards=awards)
    assert (holders(bloc, "again"), warned(bloc)) == (again, codes)


def test_renumbered_people_keep_their_awards():
    def facts(*names):
        people = [{"person": f"p{n}", "title": name, "unit": "a", "leader": False} for n, name in enumerate(names)]
        return {"people": people, "proposed": {"merit": ["p0"], "again": ["p0", "p1"]}}

    merit = award("merit", {"not": {"leader": True}}, to="people")
    again = award("again", {"earlier": {"award": "merit", "within": 1}}, to="people")
    source = last_year(awards=[merit, again], facts=facts("Lê An", "Vũ Bình") | {"earlier": []})
    bloc = this_year(
        HISTORY, {"a": AN_BINH, "b": BINH_MINH}, source, 50, awards=[merit, again], facts=facts("Vũ Bình", "Lê An")
    )
    assert (holders(bloc, "again"), warned(bloc)) == (["p1"], ["W484"])


MEASURE = {"title": "Số hộ", "unit": "percent", "low": 0, "high": 100, "decimals": 1}
SUCCESSORS = [
    {"unit": "ab", "title": "AB", "merged_from": ["a", "b"], "shares": {"b": 25}},
    {"unit": "bc", "title": "BC", "merged_from": ["b", "c"], "shares": {"b": 75}},
]


def following(bloc, figures, units=None, match=None):
    """Start the next year from the record of *bloc*, and report *figures*."""
    new = cr.next_year(bloc)
    if units:
        new["registrations"]["units"] = units
    if match:
        new["links"]["sources"]["last-year"]["match"] = match
    rows = [{"unit": unit, "x": value} for unit, value in figures.items()]
    return cr.load(new.pop("covenant"), **new, reports=rows, sources={"last-year": json.loads(cr.record(bloc))})


@pytest.mark.parametrize(
    ("merge", "last_of_c", "first", "second"),
    [
        ("sum", 30, (15, 15), (45, 45)),  # 10 + 20/4, and 15 + 30
        ("mean", 30, (12, 12), ("25.7", "25.7")),  # 15 / 1.25, and 45 / 1.75
        ("maximum", None, (20, 20), (20, 100)),
    ],
)
def test_a_baseline_follows_mergers_and_divisions(merge, last_of_c, first, second):
    measures = {"x": MEASURE, "x_before": MEASURE | {"title": "Năm trước", "merge": merge}}
    old = year({"a": 10, "b": 20, "c": last_of_c}, measures=measures)
    new = following(old, {"ab": 1, "bc": 2}, SUCCESSORS)
    baselines = [new.links.figures[unit]["x_before"] for unit in ("ab", "bc")]
    assert [baseline.value for baseline in baselines] == [cr.Interval.of(*first), cr.Interval.of(*second)]
    assert "merged from a, b" in baselines[0].origin.en
    # Whose awards a merged unit inherits is for the council to say.
    assert [warning.span.path for warning in new.warnings if warning.code == "W452"] == ["earlier"]


@pytest.mark.slow
def test_history_follows_a_unit_through_a_new_name_and_a_merger():
    one_place = {"at_most": 1, "order": "points", "ties": "none", "unused": "lost"}
    awards = [
        award("running", {"award": "flag"}, {"earlier": {"award": "flag", "running": 1}}),
        award("often", {"earlier": {"award": "flag", "within": 4, "times": 3}}),
        award("head", {"not": {"earlier": {"award": "head", "within": 2}}}, quota=one_place),
    ]
    units = {name: {"unit": name, "title": name} for name in ("b", "c", "d", "new-a")}
    merged = {"unit": "cd", "title": "CD", "merged_from": ["c", "d"]}
    years = [year({"a": 90, "b": 80, "c": 70, "d": 60}, awards=awards, facts={"earlier": []})]
    years.append(following(years[-1], {"new-a": 90, "b": 60, "c": 80, "d": 70}, list(units.values()), {"new-a": "a"}))
    years.append(
        following(years[-1], {"new-a": 80, "b": 60, "cd": 90}, [units["new-a"], units["b"], merged], {"cd": ["c", "d"]})
    )
    years.append(following(years[-1], {"new-a": 90, "b": 60, "cd": 80}))
    years.append(following(years[-1], {"new-a": 60, "b": 90, "cd": 80}))
    assert [{award.name: award.unit for award in cr.conclude(cr.score(bloc)).awards} for bloc in years] == [
        {"flag": "a", "head": "a"},
        {"flag": "new-a", "running": "new-a", "head": "c"},
        {"flag": "cd", "head": "b"},
        {"flag": "new-a", "head": "new-a"},
        {"flag": "b", "often": "new-a", "head": "cd"},
    ]


def test_units_that_only_the_reports_named_keep_their_history():
    again = award("again", {"earlier": {"award": "flag", "running": 1}})
    old = parts({"Xã An Bình": 90, "b": 10}, awards=[again], facts={"earlier": []}) | {"registrations": None}
    new = following(cr.load(**old), {"Xã An Bình": 10, "b": 90})
    assert cr.conclude(cr.score(new)).of("xa-an-binh") == ("again",)


def test_a_campaign_in_which_not_everybody_took_part():
    campaign = parts({"a": 80, "old-b": 60})
    campaign["path"]["year"] = {"from": "2025-03-01", "to": "2025-06-08"}
    campaign["registrations"]["units"][1]["title"] = "Xã Hòa Lợi"
    links = links_to({"match": {"b": "xã Hoà Lợi", "c": []}}, default=0)
    bloc = year(dict.fromkeys("abcd"), links=links, sources={"s": cr.load(**campaign)})
    assert {result.unit: result.total for result in cr.score(bloc)} == {"a": 80, "b": 60, "c": 0, "d": 0}
    assert [warning.values["units"].en for warning in bloc.warnings if warning.code == "W452"] == ["d"]


def test_a_dissolved_commune_joins_no_province_and_lowers_no_share():
    source = parts({"a": 90, "b": 10, "gone": None})
    source["registrations"]["units"][2]["active"] = {"to": "2024-12-31"}
    sources = {"s": cr.load(**source)}
    links = links_to({"match": {"body": "all"}}, take="class", of="good", over="percent") | {"units": "s"}
    record = cr.record(year({"body": None}, links=links, sources=sources))
    assert {result.unit: result.total for result in cr.verify(record, sources=sources).standings} == {
        "a": 100,
        "body": 50,
        "b": 0,
    }


def test_a_unit_that_its_bloc_does_not_rank_keeps_no_rank_open():
    source = parts({"a": 90, "b": 10, "guest": None})
    source["registrations"]["units"][2] |= {"ranked": False, "because": "mới thành lập"}
    sources = {"s": cr.load(**source)}
    record = cr.record(year({}, links=links_to() | {"units": "s"}, sources=sources))
    assert [result.rank for result in cr.verify(record, sources=sources).standings] == [1, 2, None]
    # Written before extracts listed such units: it still verifies as it was decided.
    earlier = Path(__file__).with_name("unranked-member.json").read_bytes()
    assert [result.rank for result in cr.verify(earlier, sources=sources).standings] == [None] * 3


def test_an_undecided_earlier_award_leaves_only_conditions_on_that_award_open():
    cup = award("cup", {"points": ">= 95"})
    before = year({"a": 10, "b": None}, awards=[cup])  # a may still be first, but has missed the cup
    awards = [cup, *(award(f"after-{name}", {"earlier": {"award": name, "within": 1}}) for name in ("flag", "cup"))]
    links = {"sources": {"s": {}}, "earlier": ["s"]}

    now = year({"a": 50, "b": 50}, year=2026, awards=awards, links=links, sources={"s": before})

    assert [state(now, name, "a") for name in ("after-flag", "after-cup")] == ["open", "refused"]


@pytest.mark.parametrize(
    ("source", "link", "total", "is_warned"),
    [
        ({"mergers": True}, {"over": "mean"}, 60 + 30 / 2, False),
        ({"mergers": False}, {"over": "mean"}, 60, False),
        ({"mergers": True, "match": {"a": ["a", "b"]}}, {"over": "mean"}, (60 + 30) / 2, False),
        ({"mergers": True, "match": {"a": "a"}}, {"over": "mean"}, 60, False),
        ({"mergers": True}, {"is": ">= 70"}, None, True),
    ],
)
def test_a_merger_counts_or_waits_beside_over_and_a_band(source, link, total, is_warned):
    merged = {"a": {"title": AN_BINH, "merged_from": ["b"], "shares": {"b": 50}}}
    bloc = this_year(links_to(source, take="figure", of="x", **link), merged, measures=SUMMED)
    assert (totals(bloc)["a"], "W452" in warned(bloc)) == (total, is_warned)
