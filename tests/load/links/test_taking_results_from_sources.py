"""What one year takes from another."""

import pickle
from fractions import Fraction

import pytest

import covenant_rules as cr
from covenant_rules._records import record as record_file

from .years import award, links_to, parts, state, write, year

FIGURES = {"a": 90, "b": 70, "c": 40}
ALL = {"match": {"b": "all"}}
PEOPLE = {
    "awards": [award("medal", to="people")],
    "facts": {
        "people": [{"person": f"p{n}", "title": "P", "unit": "b", "leader": n == 0} for n in range(4)],
        "proposed": {"medal": ["p0", "p1", "p2"]},
    },
}


@pytest.fixture(scope="module")
def source():
    return year(FIGURES, **PEOPLE)


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("links", "total"),
    [
        (links_to(), 70),
        (links_to(take="figure", of="x"), 70),
        (links_to(take="percent"), 70),
        (links_to(of="1.1"), 70),
        (links_to(take="rank"), 2),
        (links_to(take="class", of="good"), 1),
        (links_to(take="award", of="flag"), 0),
        (links_to(take="award", of="medal", among="people"), 3),
        (links_to(take="award", of="medal", among="leaders"), 1),
        (links_to(take="award", of="medal", among="non_leaders"), 2),
        (links_to({"match": {"b": "c"}}), 40),
        (links_to({"match": {"b": ["a", "c"]}}, over="mean"), 65),
        (links_to(ALL, over="minimum"), 40),
        (links_to(ALL, over="maximum"), 90),
        (links_to(ALL, over="sum", **{"is": "< 90"}), 2),
        (links_to(ALL, take="class", of="good", over="percent", rounding="down"), Fraction("66.6")),
        (links_to(stages="self"), None),
    ],
)
def test_each_result_can_be_taken(source, links, total):
    bloc = year({"b": None}, links=links, sources={"s": source})
    assert cr.score(bloc)["b"].total == total
    assert cr.verify(cr.record(bloc), sources={"s": source}).standings["b"].total == total


def test_what_is_open_there_is_open_here_and_forfeits_nothing():
    source = year({"a": 90, "b": None})
    bloc = year({"b": None}, links=links_to(ALL, over="mean"), sources={"s": source}, when_missing="zero")
    result = cr.score(bloc)["b"]
    assert result.card.total == cr.Interval.of(45, 95)
    assert "waits for the total (mean of 2) in “Khối 2025”" in " ".join(result.ledger.text("en").split())
    assert "not reported" not in result.ledger.text("en")
    assert state(bloc, "good", "b") == "open"
    assert cr.score(pickle.loads(pickle.dumps(bloc)))["b"].card.total == result.card.total


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("history", "asked", "expected"),
    [
        ((90, 10, 90), {"within": 3, "times": 2}, "given"),
        ((90, 10, 90), {"within": 2, "times": 2}, "refused"),
        ((90, 10, 90), {"running": 2}, "refused"),
        ((10, 90, 90), {"running": 2}, "given"),
        ((None, 10, 90), {"within": 3, "times": 2}, "open"),
        ((None, 10, 10), {"within": 3, "times": 2}, "refused"),
    ],
)
def test_history_is_handed_from_record_to_record(history, asked, expected):
    linked = {}
    for number, figure in enumerate(history, start=2022):
        record = cr.record(year({"a": figure, "b": 50}, year=number, **linked))
        linked = {"links": {"sources": {"s": {}}, "earlier": "s"}, "sources": {"s": record}}
    bloc = year({"a": 1}, awards=[award("star", {"earlier": {"award": "flag", **asked}})], **linked)
    assert state(bloc, "star", "a") == expected
    reasons = cr.conclude(cr.score(bloc)).verdict("star", "a").reasons
    assert any("at least 2 times" in reason.says.en for reason in reasons) == ("times" in asked)


GROUP = {"sources": {"s": {}}, "groups": {"g": {"from": "s", "take": "award", "of": "flag"}}}


@pytest.mark.parametrize(
    ("code", "links", "options"),
    [
        ("E450", links_to(**{"from": "t"}), {}),
        ("E455", links_to(take="award", of="flags"), {}),
        ("E455", links_to({"match": {"b": "z"}}), {}),
        ("E510", links_to({"match": {"z": "b"}}), {}),
        ("E457", links_to(take="award", of="medal"), {}),
        ("E458", links_to({"hash": "sha256:0"}), {}),
        ("E459", links_to({"stage": "self"}), {}),
        ("E460", links_to(take="figure"), {}),
        ("E461", {"sources": {"s": {}}, "figures": {"y": {"from": "s", "take": "rank"}}}, {}),
        ("E462", links_to(ALL), {}),
        ("E463", links_to(ALL, over="sum"), {}),
        ("E463", links_to(ALL, over="mean"), {}),
        ("E464", links_to(take="figure", of="registration.unfilled"), {}),
        ("E465", {"sources": {"s": {}}, "earlier": "s"}, {}),
        ("E466", links_to(), {"figures": {}}),
        ("W496", GROUP, {}),
        ("E469", links_to(), {"figures": {"b": 71}}),
        ("E472", {"sources": {"s": {}, "t": {}}, "units": ["s", "t"]}, {}),
        ("W451", {"sources": {"s": {}}}, {}),
        ("W452", links_to(), {"figures": {"new": 5}}),
    ],
)
def test_mistakes_are_named(source, code, links, options):
    standings = cr.score(source)
    problems = cr.check(
        **parts(**{"figures": {"b": None}, **options}), links=links, sources={"s": standings, "t": standings}
    )
    problem = next(problem for problem in problems if problem.code == code)
    assert problem.span is not None
    assert "{" not in problem.message("vi") + problem.help("en")


def test_a_source_without_scale_or_final_figures():
    source = cr.with_frame(year(FIGURES, scale=None), [{"unit": "b", "stage": "self", "x": 1}])
    problems = cr.check(**parts({"b": None}), links=links_to(take="percent"), sources={"s": source})
    assert {problem.code for problem in problems} == {"E456", "W450"}


def test_a_default_is_warned_of_only_for_a_unit_that_the_source_does_not_know():
    source = year({"a": 90, "b": None}, when_missing="zero")
    links = links_to(take="figure", of="x", default=50)

    bloc = year(dict.fromkeys(["a", "b", "new"]), links=links, sources={"s": source})

    assert {result.unit: result.total for result in cr.score(bloc)} == {"a": 90, "b": 50, "new": 50}
    assert [warning.values["units"].en for warning in bloc.warnings if warning.code == "W452"] == ["new"]


def test_an_account_names_a_linked_part_by_its_title(source):
    bloc = year({"b": None}, links=links_to(of="1"), sources={"s": source})

    assert "the points of 1 “Một” in “Khối 2025”" in " ".join(cr.score(bloc)["b"].ledger.text("en").split())


def test_the_advice_for_equal_ids_and_new_units_works(source):
    links = links_to(**{"from": ["s", "t"]}) | {"units": ["s", "t"]}
    links["sources"]["t"] = {"match": {"other-a": "a", "new": []}}
    bloc = year({"other-a": None, "new": 5, "b": 70}, links=links, sources={"s": source, "t": year({"a": 10})})
    assert {result.unit: result.total for result in cr.score(bloc)} == FIGURES | {"other-a": 10, "new": 5}
    assert "W452" not in {warning.code for warning in bloc.warnings}


def test_the_share_of_non_leaders_is_computed_and_checked(source):
    count = {"title": "Số người", "unit": "count", "low": 0, "high": 9}
    share = {"title": "Tỷ lệ", "from": {"ratio": {"of": "part", "to": "whole", "if_zero": 0}, "low": 0, "high": 100}}

    def province(**among):
        figures = {
            name: {"from": "s", "take": "award", "of": "medal", "among": who, "over": "sum"}
            for name, who in among.items()
        }
        links = {"sources": {"s": ALL}, "figures": figures}
        return year(
            {"b": None}, links=links, sources={"s": source}, measures={"part": count, "whole": count, "x": share}
        )

    assert cr.score(province(part="non_leaders", whole="people"))["b"].total == Fraction("66.67")
    assert "W650" in {warning.code for warning in province(part="people", whole="leaders").warnings}


def test_links_from_memory_open_no_path(tmp_path):
    links = links_to({"path": str(write(tmp_path, FIGURES))})
    assert [problem.code for problem in cr.check(**parts({"b": None}), links=links)] == ["E451"]


def test_missing_sources_and_cycles(tmp_path):
    first = write(tmp_path / "first", {"b": None}, links_to({"path": "..\\second"}))
    assert [problem.code for problem in cr.check(first)] == ["E452"]
    write(tmp_path / "second", {"b": None}, links_to({"path": "../first"}))
    assert {problem.code for problem in cr.check(first)} == {"E453", "E454"}


def test_a_body_takes_the_points_of_people_who_take_its_class(tmp_path):
    write(tmp_path / "body", {"b": None}, links_to({"path": "../people", **ALL}, over="mean"))
    links = {
        "sources": {"s": {"path": "../body", "match": {"head": "b"}}},
        "groups": {"g": {"from": "s", "take": "class", "of": "good"}},
    }
    for clerk, expected in ((10, "given"), (9, "refused"), (None, "open")):
        people = write(
            tmp_path / "people",
            {"head": 90, "clerk": clerk},
            links,
            awards=[award("q", {"group": "g"})],
            facts={"groups": {"g": []}},
        )
        assert state(cr.load(people), "q", "head") == expected
    body = cr.load(tmp_path / "body")
    assert not cr.verify(cr.record(body), sources={"s": cr.record(body.sources["s"].bloc)}).warnings


def test_forms_do_not_ask(source):
    bloc = year({"b": None, "new": None}, links=links_to(), sources={"s": source})
    assert [unit for unit in ("b", "new") for row in cr.questions(bloc, unit)[0].rows if row.key == "x"] == ["new"]


def test_verify_holds_a_record_against_its_sources(source):
    record = cr.record(year({"b": None}, links=links_to(), sources={"s": source}))
    assert [warning.code for warning in cr.verify(record).warnings] == ["W453"]
    assert not cr.verify(record, sources={"s": cr.record(source)}).warnings
    with pytest.raises(cr.CovenantError, match="E474"):
        cr.verify(record, sources={"s": year(FIGURES | {"c": 41})})
    with pytest.raises(cr.CovenantError, match="E450"):
        cr.verify(record, sources={"t": source})


@pytest.mark.parametrize(("low", "code"), [("89", "E475"), ("91", "E473"), ("1e9", "E473"), ([], "E473")])
def test_an_extract_that_was_changed_and_hashed_again(source, low, code):
    record = record_file.read(cr.record(year({"b": None}, links=links_to(), sources={"s": source})), "record")
    record.parts["sources"]["s"]["columns"]["points::"]["values"]["a"]["low"] = low
    with pytest.raises(cr.CovenantError, match=code):
        cr.verify(record_file.serialize_record(record), sources={"s": source})


def test_next_year_moves_dates_and_leaves_the_year_behind():
    old = parts({"a": 1, "b": 2}, year=2027, registration_due="2027-02-28", **PEOPLE)
    old["registrations"]["units"][0]["signed"] = "2027-01-05"
    old["registrations"]["units"][1]["active"] = {"to": "2027-06-30"}
    new = cr.next_year(cr.load(**old))
    assert [new["covenant"][key] for key in ("edition", "title", "registration_due")] == [
        "2028",
        "Khối 2028",
        "2028-02-28",
    ]
    assert new["registrations"]["units"] == [{"unit": "a", "title": "a"}]
    assert new["awards"]["facts"] == {"people": [], "proposed": {}}
    with pytest.raises(cr.SpecError, match="E476"):
        cr.next_year(year(FIGURES, edition="draft"))
