"""Readers know a group by its title, on every route."""

import json

import pytest
from attrs import evolve
from tests.load.links.test_links_in_the_workbook import as_workbook
from tests.load.links.years import award, parts, write, year
from tests.office.output.reading import word_text

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._compiler.documents.in_memory import to_yaml_text

FIGURES = {"a": 90, "b": 80, "c": 70}
TITLES = [{"id": "g-one", "title": "Các xã miền núi"}, {"id": "g-two", "title": "Các xã ven biển"}]
FACTS = {"groups": {"g-one": ["b", "c"], "g-two": ["a"]}}
QUOTA = {"percent": 50, "of": "group g-one", "rounding": "down", "order": "rank", "ties": "all", "unused": "lost"}
AWARDS = [
    award("prize", {"group": "g-one"}, quota=QUOTA | {"within": "group", "except_groups": ["g-two"]}),
    award("medal", {"rank": 1}, {"not": {"group": ["g-one", "g-two"]}}),
]


def titled(titles=TITLES, **options):
    values = parts(FIGURES, awards=AWARDS, facts=FACTS) | options
    values["awards"] |= {"groups": titles}
    return values


def all_words(bloc):
    standings = cr.score(bloc)
    conclusions = cr.conclude(standings)
    papers = [word_text(paper) for name, paper in cr.papers(standings).items() if name.endswith(".docx")]
    reasons = [conclusions.why(unit) for unit in FIGURES]
    facts = [fact.says.vi for verdict in conclusions.verdicts for fact in verdict.facts]
    return "\n".join([*papers, *reasons, *facts, cr.rule_in_words(bloc, "prize"), cr.rule_in_words(bloc, "medal")])


def test_no_paper_or_reason_has_the_id_of_a_titled_group():
    untitled, bloc = year(FIGURES, awards=AWARDS, facts=FACTS), cr.load(**titled())
    words = all_words(bloc)

    assert "g-one" in all_words(untitled)
    assert [line for line in words.splitlines() if "g-one" in line or "g-two" in line] == []
    assert "Nhóm “Các xã miền núi” gồm: b; c" in words
    assert cr.conclude(cr.score(bloc)).of("b") == cr.conclude(cr.score(untitled)).of("b") == ("prize",)


def test_a_linked_group_has_its_title_too():
    links = {"sources": {"s": {}}, "groups": {"g-one": {"from": "s", "take": "rank", "is": ">= 2"}}}
    values = titled(links=links, sources={"s": year(FIGURES)})
    values["awards"]["facts"] = {"groups": {"g-two": ["a"]}}
    words = all_words(cr.load(**values))
    assert "g-one" not in words
    assert "Thành viên của nhóm “Các xã miền núi”" in words


def test_a_program_and_json_give_titles_and_a_record_keeps_them():
    plain = m.read(m.Awards, year(FIGURES, awards=AWARDS, facts=FACTS))
    rules = evolve(plain, groups=[m.Group(**group) for group in TITLES])
    bloc = cr.load(**titled() | {"awards": rules})
    as_json = json.dumps(cr.definition(bloc)["awards"]).encode()

    for read in (bloc, cr.load(**titled() | {"awards": as_json}), cr.verify(cr.record(bloc)).standings.bloc):
        assert read.awards.group_title("g-two").vi == "Các xã ven biển"


@pytest.mark.slow
@pytest.mark.parametrize("language", ["vi", "en"])
def test_a_workbook_keeps_the_titles(tmp_path, language):
    folder = write(tmp_path / "year", FIGURES)
    (folder / "awards.yaml").write_text(to_yaml_text(titled()["awards"]), encoding="utf-8")
    before = cr.load(folder).awards
    as_workbook(folder, "--lang", language)
    after = cr.load(folder).awards
    assert (after.groups, after.year.groups, after.awards) == (before.groups, before.year.groups, before.awards)


def test_a_title_for_no_group_or_a_second_title_is_reported():
    assert "W871" in [warning.code for warning in cr.load(**titled([{"id": "g-on", "title": "Núi"}])).warnings]
    with pytest.raises(cr.SpecError, match="E885"):
        cr.load(**titled([*TITLES, TITLES[0]]))
