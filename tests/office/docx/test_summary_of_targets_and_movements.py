"""Every target reaches the summary as a sum, a mean or a count, and a movement stands apart."""

import re

import docx
import pytest
from attrs import evolve
from tests.office.docx.provinces import DRIVE, INCOME, bloc, indicator, prose, report, summary
from tests.office.output.reading import word_tables

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._office.cli import run

pytestmark = pytest.mark.slow
SUMMARY = "tong-hop.docx"
NORTH = {"An": {"income": 62}, "Binh": {"income": 54, "cover": 80}}
SOUTH = {"Cam": {"income": 71}, "Dong": {"income": 52}}


def rows(data):
    return "\n".join(" | ".join(row) for table in word_tables(data) for row in table)


def flag(name):
    award = {"id": "flag", "title": "Flag", "when": [{"rank": 1}], "quota": {"at_most": "none"}}
    return {"covenant": name, "compare": "rounded", "awards": [award]}


def plain_covenant(title, count, **terms):
    criteria = [
        cr.Criterion(f"t{number}", f"{title} {number}", 10, rule="core.achievement", with_={"target": 8})
        for number in range(count)
    ]
    return evolve(cr.covenant_of(title, criteria), **terms)


def many_targets(title, units, **terms):
    figures = {f"t{number}": 7 for number in range(70)}
    reports = [{"unit": unit, **figures} for unit in units]
    return cr.score(cr.load(plain_covenant(title, 70, **terms), reports=reports))


@pytest.mark.parametrize(
    ("north", "south", "printed", "is_told"),
    [
        ({}, {}, "had a mean per unit of 59.75", True),
        ({"merge": "sum"}, {}, "came to 239", False),
        ({"merge": "sum"}, {"merge": "mean"}, "had a mean per unit of 59.75", False),
    ],
)
def test_money_is_added_only_where_a_covenant_says_so(north, south, printed, is_told, caplog):
    text = summary(
        bloc("north", NORTH, measures={"income": INCOME | north}),
        bloc("south", SOUTH, measures={"income": INCOME | south}),
    )

    assert f"Income in 4 units {printed} million VND, reaching 119.5 %" in text
    assert ("W585" in caplog.text) == is_told


def test_the_cluster_has_the_counts_of_its_article():
    cluster = cr.score(cr.load("specs/kien-giang/cum-1/2017-illustration"))
    text = prose(cr.papers([cluster])[SUMMARY])

    counts = {"thu ngân sách": 5, "giải ngân": 4, "bỏ học": 5, "hộ nghèo": 4, "việc làm": 5}
    counts |= {"ấp": 4, "bảo hiểm y tế": 3, "giao thông": 2}
    for subject, count in counts.items():
        assert re.search(f"(?i) {subject}.*có {count}/5 đơn vị", text), subject


def test_each_target_of_a_single_body_has_its_row():
    standings = cr.score(cr.load("specs/mau/noi-chinh/2026"))
    annex = rows(cr.papers([standings])[SUMMARY])

    own = [
        f"{result.title.vi} | {criterion.title.vi} | "
        for result in standings
        for criterion in result.card.filled.criteria
        if criterion.slot is not None
    ]
    assert [annex.count(row) for row in own] == [1] * 24


@pytest.mark.parametrize(
    "registered",
    [
        {"New": {"merged_from": ["gone"], "shares": {"gone": 40}}},
        {"New": {"merged_from": ["gone", "unknown"]}},
        {"New": {"title": "Twin"}},
    ],
)
def test_a_divided_or_doubtful_unit_has_no_last_year(registered):
    earlier = [
        bloc("north", {"An": {}, "Gone": {}}),
        bloc("south", {"Cam": {}, "Twin": {}}),
        bloc("west", {"Dong": {}, "Twin": {}}),
    ]
    north = bloc("north", {"An": {}, "New": {}}, registered=registered)

    text = summary(north, bloc("south", {"Cam": {}}), bloc("west", {"Dong": {}}), previous=earlier)

    assert "over the 3 with figures for both years: 1,500, the same" in text


def test_a_mid_year_report_does_not_count_the_targets_of_each_unit():
    assert "An met 4/5 targets" in report(bloc("north", NORTH))
    assert "/5 targets" not in report(bloc("north", NORTH, stage="half_year"))


@pytest.mark.parametrize("language", ["vi", "en"])
def test_results_that_do_not_fit_move_to_the_annex(language):
    years = [many_targets("Work", "ab"), many_targets("Work", "cd")]
    drive = many_targets("Drive", "ac", themed=True)
    data = cr.papers([*years, drive], language=language)[SUMMARY]

    assert 1500 < len(prose(data).split()) <= 2000
    for title in ("Work", "Drive"):
        told = re.findall(rf"(?m)^(?:- )?{title} (\d+) ", f"{prose(data)}\n{rows(data)}")
        assert sorted(map(int, told)) == list(range(70))


def test_an_older_template_keeps_all_results_and_is_told_of_movements(tmp_path, caplog):
    template = docx.Document()
    template.add_paragraph("No movements here. {% for line in sums %}{{ line }}{% endfor %}")
    template.save(tmp_path / SUMMARY)
    year = many_targets("Work", "ab")

    assert summary(year, templates=tmp_path).count("Work") == 70
    assert "W586" not in caplog.text
    summary(year, bloc("drive", NORTH, terms=DRIVE), templates=tmp_path)
    assert re.search("W586.*drive", caplog.text)


def test_the_papers_of_a_movement_say_so_and_give_its_dates():
    papers = cr.papers(bloc("drive", NORTH, terms=DRIVE, awards=flag("drive")))

    for name in ("giao-uoc", "bao-cao-tong-ket", "bien-ban", "to-trinh"):
        assert re.search("phong trào.*\n.*0?1/0?3/2026.*29/0?4/2026", prose(papers[f"{name}.docx"]))


def test_movements_change_nothing_of_the_year_or_of_each_other():
    year = bloc("north", NORTH, awards=flag("north"))
    long = DRIVE | {"year": {"from": "2024-01-01", "to": "2027-12-31"}}
    running = bloc("long", NORTH, terms=long, stage="half_year")
    drive = bloc("drive", NORTH, terms=DRIVE, awards=flag("drive"))

    data = cr.papers([running, year, drive], language="en")[SUMMARY]

    of_year, of_movements = prose(data).split("V. THEMED MOVEMENTS")
    assert summary(year).startswith(of_year)
    assert rows(data) == rows(cr.papers([year], language="en")[SUMMARY])
    assert of_movements.count("Jobs in 2 units came to 1,000,") == 2
    assert "proposes 1 collective:\n- Flag: An." in of_movements


def test_the_command_takes_an_ended_drive_at_mid_year_and_names_means_once(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    for name, stage in (("Year", "half_year"), ("Drive", "final")):
        covenant = plain_covenant(name, 1, themed=name == "Drive")
        folder = tmp_path / name
        folder.mkdir()
        (folder / "covenant.yaml").write_text(model.to_yaml(covenant), encoding="utf-8")
        (folder / "reports.csv").write_text(f"unit,stage,t0\na,{stage},7\nb,{stage},9\n", encoding="utf-8")

    assert run(["papers", "Drive", "Year", "--stage", "half_year", "--previous", "Year", "--out", "out"]) == 0
    assert re.findall("W585.*?(“.*)", capsys.readouterr().err) == ["“Year 0”, “Drive 0”"]


def test_ranks_and_the_cases_of_a_penalty_are_not_added():
    place = {"title": "Place", "unit": "count", "low": 1, "high": 34}
    lines = [
        {"award": "core.declining", "with": {"each": "0.25"}, "from": {"count": "place"}},
        {"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "faults"}},
    ]
    criterion = {"id": "1", "title": "Index", "points": 10, "lines": lines}
    content = {"id": "all", "title": "All", "points": 10, "criteria": [criterion]}
    units = {"An": {"place": 3}, "Binh": {"place": 4}}

    text = summary(bloc("north", units, measures={"place": place}, terms={"contents": [content]}))

    assert re.findall("(?m)^- .*", text) == ["- Index: 0/2 units reached the standard points."]


@pytest.mark.parametrize("is_shared", [False, True])
def test_targets_typed_on_the_server_are_known_by_their_titles(is_shared):
    def year(targets):
        units = {}
        measures = {}
        registered = {}
        for number, (unit, (title, value)) in enumerate(targets.items()):
            name = "ket-qua-1" if is_shared else f"ket-qua-1-{number}"
            measures[name] = INCOME | {"unit": "number", "title": "Result 1" if is_shared else title}
            registered[unit] = {"slots": {"1": indicator(title, name, "higher", 10)}}
            units[unit] = {name: value}
        return bloc("north", units, in_slots=True, measures=measures, registered=registered)

    rates = {"Dong": ("Cover (%)", 9), "Giang": ("Cover (%)", 11)}
    now = year({"An": ("Forest (ha)", 8), "Binh": ("Forest (ha)", 12), "Cam": ("Herd", 900), **rates})
    before = year({"Binh": ("Herd", 700), "An": ("Forest (ha)", 5)})

    text = summary(now, previous=before)

    assert re.search("Forest in 2 units had a mean per unit of 10 ha.*the 1 with.*up 3 ha", text)
    assert "- Cover (%): 1/2 units met" in text
