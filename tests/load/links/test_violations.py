"""A violation follows its unit to where the blocs are ranked together, and the rules there judge it."""

import pytest
from tests.office.output.reading import word_text

import covenant_rules as cr
from covenant_rules._common.semantics import undoing
from covenant_rules._records.source_comparison import compare_source

from .years import award, links_to, parts, state, year

ONE = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}
NOTE = "theo kết luận thanh tra"


def clean(kind="any"):
    return award("clean", {"not": {"violation": kind}}, quota=ONE)


def bloc(who="a"):
    violation = {"unit": who, "kind": "Kỷ luật", "note": NOTE}
    return year({"a": 90, "b": 80}, awards=[clean()], facts={"violations": [violation]})


def province(source, *awards, **settings):
    links = links_to(settings) | {"units": "s"}
    return year({}, awards=awards, facts={"violations": []}, links=links, sources={"s": source})


def winners(standings):
    return [winner.unit for winner in cr.conclude(standings).awards if winner.name == "clean"]


@pytest.mark.parametrize(("kind", "winner"), [("any", "b"), ("ky-luat", "b"), ("tai-nan", "a")])
@pytest.mark.parametrize("settings", [{}, {"vetoes": False}])
def test_the_province_judges_it_by_its_own_rules(kind, winner, settings):
    for source in (bloc(), cr.record(bloc())):
        joint = province(source, clean(kind), **settings)
        record = cr.record(joint)

        assert winners(cr.score(joint)) == winners(cr.verify(record).standings) == [winner]
        assert winners(cr.verify(record, sources={"s": source}).standings) == [winner]
        assert state(joint, "flag", "a") == "given"  # that award does not ask
        assert NOTE.encode() not in record


def test_it_follows_a_new_id_and_goes_on_to_a_further_level():
    values = parts({"x": None}, awards=[clean()], facts={"violations": []})
    links = links_to({"match": {"x": "a"}}) | {"units": "s"}
    renamed = cr.load(**values, links=links, sources={"s": bloc()})
    assert winners(cr.score(renamed)) == ["b"]
    assert winners(cr.score(province(province(bloc()), clean()))) == ["b"]


def test_a_source_that_only_gives_figures_hands_on_no_violation():
    other = year(
        {"a": None, "b": None}, awards=[clean()], facts={"violations": []}, links=links_to(), sources={"s": bloc()}
    )
    assert winners(cr.score(other)) == ["a"]


def test_the_minutes_name_it_only_where_nothing_else_explains():
    second = award("second", {"rank": "<= 2"}, {"not": {"violation": "any"}}, quota=ONE)
    named = ["Kỷ luật" in word_text(cr.papers(cr.score(province(bloc(who), second)))["bien-ban.docx"]) for who in "ab"]
    assert named == [True, False]


def test_a_year_that_was_decided_without_it_is_compared_under_the_correction():
    with undoing(["violations-follow-their-unit"]):
        before = province(bloc(), clean())
    assert winners(cr.verify(cr.record(before)).standings) == ["a"]
    (warning,) = compare_source(before, "s", bloc(), parts({})["registry"], semantics=24)
    assert (warning.code, warning.values["name"].en) == ("W730", "violations-follow-their-unit")
