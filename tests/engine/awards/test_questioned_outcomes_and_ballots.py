"""Outcomes that follow the rules but surprise are questioned, wherever awards are shown; plain ones are not."""

import openpyxl
import pytest
from attrs import evolve
from tests.engine.awards.blocs import SHEET, bloc, codes, concluded, given, with_policy, write_year
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules._office.cli import run

RANKED = {"a": 97, "b": 95, "c": 93, "d": 91}
TIED = RANKED | {"b": 97}
CHOICE = "facts: {decided: [{unit: b, award: co, authority: Hội nghị, because: đa số}]}"
LATE = "facts: {violations: [{unit: a, kind: cham}]}"
CLEAN_LEADER = "{rank: 1}, {not: {violation: any}}"
NEXT_BEST = "{rank: '<= 3'}, {not: {award: co}}"
BALLOT = """
ballots:
  - {id: bau, title: Bầu, members: %d, denominator: members, passes: "> 50 %%", manner: secret, written: false, quorum: {share: none}}
"""


def awards(flag="{rank: 1}", praise=NEXT_BEST, order="rank", ties="undecided"):
    quota = f"order: {order}, ties: {ties}, unused: lost"
    return f"""vetoed: none
awards:
  - {{id: co, title: Cờ thi đua, when: [{flag}], quota: {{at_most: 1, {quota}}}}}
  - {{id: khen, title: Bằng khen, when: [{praise}], quota: {{at_most: 2, {quota}}}}}
"""


def questioned(conclusions):
    return [f"{warning.code} {warning.values['who'].vi}" for warning in conclusions.warnings]


OUTCOMES = {
    "plain": (RANKED, awards(), []),
    "plain with ranks 2 to 3": (RANKED, awards(praise="{rank: 2..3}"), []),
    "an open tie": (TIED, awards(praise="{rank: 2..3}"), []),
    "a settled tie": (TIED, awards() + CHOICE, []),
    "a tie that the rules leave vacant": (TIED, awards(ties="none"), []),
    "nobody has the points": (RANKED, awards("{rank: 1}, {points: '>= 98'}"), []),
    "only the leader has the points": (RANKED, awards(praise="{rank: 2..3}, {points: '>= 96'}"), []),
    "a report is missing": (RANKED | {"d": (None, 40)}, awards(CLEAN_LEADER) + LATE, []),
    "the flag passes on": (RANKED, awards("{rank: '>= 1'}, {not: {violation: any}}") + LATE, []),
    "a late leader": (RANKED, awards(CLEAN_LEADER) + LATE, ["W688 b"]),
    "a named condition": (
        RANKED,
        awards("{holds: dau}") + f"conditions: [{{id: dau, title: Đầu, when: [{CLEAN_LEADER}]}}]\n" + LATE,
        ["W688 b"],
    ),
    "a vote for the third": (
        RANKED,
        awards("{rank: 1}, {passed: bau}") + BALLOT % 4 + "facts: {ballots: {bau: {present: 4, votes: {c: 3}}}}",
        ["W688 c"],
    ),
    "a joint leader gets nothing": (TIED, awards(praise="{rank: 2..3}") + CHOICE, ["W689 a"]),
    "a joint leader is excluded": (TIED, awards(praise="{not: {rank: 1}}") + CHOICE, ["W689 a"]),
    "a worse rank wins by its group": (
        RANKED,
        awards(praise="{any: [{rank: 2}, {all: [{group: nui}, {rank: '<= 4'}]}]}") + "facts: {groups: {nui: [d]}}",
        [],
    ),
    "a place that the rules pass on": (
        RANKED,
        awards(CLEAN_LEADER).replace("unused: lost", "unused: khen", 1) + LATE,
        [],
    ),
}


@pytest.mark.parametrize("name", OUTCOMES)
def test_only_a_surprising_outcome_is_questioned(name):
    points, policy, expected = OUTCOMES[name]
    assert questioned(concluded(points, policy)) == expected


def election(votes, withdrawn="{unit: b, because: xin}", seats=1, when="", more=""):
    """Return a policy whose head is the unit with the most votes, if it has any."""
    ballot = (BALLOT % 6).replace("> 50 %", ">= 1 %")
    return f"""{awards()}{ballot}withdrawal: stay
disqualification: stay
elections: [{{id: truong, title: Trưởng, ballot: bau, seats: {seats}, ties: undecided, when: [{when}]}}]
facts: {{{more}withdrawn: [{withdrawn}], ballots: {{{votes}}}}}
"""


def counted(votes):
    return f"bau: {{present: 6, votes: {{{votes}}}}}"


FROM_AWARDS = "{unit: b, from: co, because: xin}, {unit: b, from: khen, because: xin}"
FROM_OFFICE = "{unit: b, from: truong, because: xin}"
ELECTIONS = {
    "all votes": (election(counted("b: 6")), [], ["E693"]),
    "one vote beats five": (election(counted("b: 5, c: 1")), [], ["E693"]),
    "a tie": (election(counted("b: 3, c: 3")), [], ["E693"]),
    "a stated result": (election("bau: {stated: [b]}"), [], ["E693"]),
    "the second seat": (election(counted("a: 6, b: 4, c: 2"), seats=2), [], ["E693"]),
    "one withdrawal twice": (
        election(counted("b: 6"), "{unit: b, because: xin}, {unit: b, because: rút}"),
        [],
        ["E693"],
    ),
    "only the awards are declined": (election(counted("b: 6"), FROM_AWARDS), ["b"], []),
    "the office is declined": (election(counted("b: 6"), FROM_OFFICE), [], []),
    "both are named": (election(counted("b: 6"), f"{FROM_AWARDS}, {FROM_OFFICE}"), [], []),
    "a rival has more votes": (election(counted("b: 2, c: 4")), ["c"], []),
    "two seats are taken": (election(counted("a: 6, b: 2, c: 4"), seats=2), ["a", "c"], []),
    "no vote": (election(counted("b: 0")), [], []),
    "no count yet": (election(""), [], []),
    "no majority": (election(counted("b: 3, c: 3")).replace(">= 1 %", "> 50 %"), [], []),
    "a condition bars it": (election(counted("b: 6"), when="{rank: 1}"), [], []),
    "a rule bars another": (election(counted("a: 6"), when="{not: {award: co}}"), [], []),
    "it is disqualified too": (election(counted("b: 6"), more="disqualified: [{unit: b, because: sai}], "), [], []),
}


@pytest.mark.parametrize("name", ELECTIONS)
def test_an_election_that_a_withdrawal_from_everything_undoes_is_refused(name):
    policy, elected, expected = ELECTIONS[name]
    if expected:
        with pytest.raises(cr.SpecError, match=r"E693\]: b has the votes"):
            concluded(RANKED, policy)
    else:
        conclusions = concluded(RANKED, policy)
        assert (given(conclusions, "truong"), questioned(conclusions)) == (elected, [])


@pytest.mark.parametrize(("praise", "expected"), [("{not: {award: co}}", ["W690 d"]), (NEXT_BEST, [])])
def test_an_unranked_unit_that_takes_a_place_is_questioned(praise, expected):
    year = bloc(RANKED)
    first, *others = year.registrations
    year = evolve(year, registrations=(evolve(first, ranked=False, unranked_because="mới"), *others))
    year = with_policy(year, awards(praise=praise, order="points"))
    assert questioned(cr.conclude(cr.score(year))) == expected


@pytest.mark.parametrize(("second", "is_warned"), [("kha", True), ("[tot, kha]", False)])
def test_two_classes_at_once_are_questioned(second, is_warned):
    classes = "classes: [{id: tot, title: Tốt, points: '>= 90'}, {id: kha, title: Khá, points: '< 90'}]"
    policy = awards(f"{{class: tot}}, {{class: {second}}}") + classes
    assert ("E692" in codes(bloc(RANKED), policy)) is is_warned


@pytest.fixture
def surprising(tmp_path):
    return write_year(tmp_path / "year", awards(praise="{rank: 2..3}") + CHOICE)


@pytest.mark.slow
@pytest.mark.parametrize(
    "command", ["check", "awards", "score --format json", "record --out x.json", "papers --only bien --out x"]
)
def test_commands_show_the_warning_once_and_succeed(surprising, command, capsys, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    assert run([*command.split(), surprising, "--lang", "en"]) == 0
    assert "".join(capsys.readouterr()).count("warning[W689]") == 1


@pytest.mark.slow
def test_hosts_get_the_warning_with_whatever_shows_awards(surprising):
    standings = cr.score(cr.load(surprising))
    warnings = []
    papers = cr.papers(standings, warnings=warnings)
    assert papers["giao-uoc.docx"]
    assert not warnings
    assert papers["to-trinh.docx"]
    assert [warning.code for warning in warnings] == ["W689"]
    assert b"W689" in cr.render(standings, "html")
    (scored,) = cr.score_folders([surprising])
    assert warnings[0] in scored.diagnostics


def of_units(*units, members):
    """Return the warnings about mergers and ballots in a year of a, b and further *units*."""
    listed = [{"title": unit["unit"], **unit} for unit in ({"unit": "a"}, {"unit": "b"}, *units)]
    policy = "covenant: vi-du\ncompare: rounded\n" + awards("{passed: bau}") + BALLOT % members
    year = opened(cr.load, SHEET.encode(), registrations={"covenant": "vi-du", "units": listed}, awards=policy.encode())
    return {problem.code for problem in (*year.refusals, *year.warnings)} & {"E441", "W687"}


@pytest.mark.parametrize(
    ("unit", "before", "after"),
    [
        ({"active": {"from": "2026-07-01"}}, 2, 3),
        ({"active": {"to": "2026-06-30"}}, 3, 2),
        ({"merged_from": ["x", "y"]}, 4, 3),
    ],
)
def test_a_ballot_of_the_former_size_is_questioned(unit, before, after):
    assert of_units({"unit": "c", **unit}, members=before) == {"W687"}
    assert not of_units({"unit": "c", **unit}, members=after)
    assert not of_units({"unit": "c", **unit}, members=9)


def test_only_a_unit_that_is_merged_in_full_must_go():
    part = {"unit": "c", "merged_from": ["a"], "shares": {"a": 40}}
    rest = {"unit": "d", "merged_from": ["a"], "shares": {"a": 60}}
    assert not of_units(part, members=9)
    assert of_units(part, rest, members=9) == {"E441"}
    assert of_units({"unit": "c", "merged_from": ["a"]}, members=9) == {"E441"}


@pytest.fixture(scope="module")
def workbook(tmp_path_factory):
    folder = tmp_path_factory.mktemp("workbook")
    write_year(folder / "yaml", awards() + "withdrawal: move_up\ndisqualification: move_up\n" + BALLOT % 3)
    assert run(["sheet", str(folder / "yaml"), "--out", str(folder / "covenant.xlsx")]) == 0
    return folder


def with_cell(workbook, folder, section, text):
    book = openpyxl.load_workbook(workbook / "covenant.xlsx")
    (row,) = [row for row in book["Quy định chung"] if row[2].value == f"awards.facts.{section}"]
    row[1].value = text
    folder.mkdir(exist_ok=True)
    book.save(folder / "covenant.xlsx")
    (folder / "reports.csv").write_bytes((workbook / "yaml/reports.csv").read_bytes())
    return folder


@pytest.mark.slow
@pytest.mark.parametrize(
    ("section", "text", "commended"),
    [
        ("withdrawn", "Xã A: Cờ thi đua; đã nhận; xem: công văn 5", ["a", "c"]),
        ("withdrawn", "xã a: Tất cả; xin rút", ["c"]),
        ("withdrawn", "[{unit: a, because: xin rút, source: công văn 5}]", ["c"]),
        ("disqualified", "Xã A: có vi phạm nặng", ["c"]),
    ],
)
def test_a_unit_leaves_the_running_in_excel(workbook, tmp_path, section, text, commended):
    year = cr.load(with_cell(workbook, tmp_path, section, text))
    conclusions = cr.conclude(cr.score(year))
    assert (given(conclusions, "co"), given(conclusions, "khen")) == (["b"], commended)
    assert run(["sheet", str(tmp_path), "--out", str(tmp_path / "covenant.xlsx"), "--replace"]) == 0
    assert cr.load(tmp_path).awards.year == year.awards.year


@pytest.mark.slow
@pytest.mark.parametrize(
    ("section", "text"),
    [
        ("withdrawn", "Xã A"),
        ("withdrawn", "Xã A: đã nhận rồi"),
        ("disqualified", "Xã A: Cờ thi đua"),
        ("disqualified", "Xã A: không xét cờ"),
    ],
)
def test_a_line_that_may_mean_one_award_or_all_is_refused(workbook, tmp_path, section, text):
    assert [problem.code for problem in cr.check(with_cell(workbook, tmp_path, section, text))] == ["E691"]


@pytest.mark.slow
def test_a_workbook_is_offered_awards_by_their_titles(workbook, tmp_path):
    problems = cr.check(with_cell(workbook, tmp_path, "withdrawn", "Xã A: Cờ; xin rút"))
    (error,) = [problem for problem in problems if problem.code == "E870"]
    assert error.help("en").endswith("all, Cờ thi đua, Bằng khen")


@pytest.mark.slow
def test_next_years_workbook_questions_its_ballot_when_a_unit_joins(workbook, tmp_path):
    old = with_cell(workbook, tmp_path / "2026", "withdrawn", "Xã A: Cờ thi đua; xin rút")
    new = tmp_path / "2027"
    assert run(["next-year", str(old), "--out", str(new)]) == 0
    assert "W687" not in [warning.code for warning in cr.load(new).warnings]
    book = openpyxl.load_workbook(new / "covenant.xlsx")
    book["Đơn vị"]["A6"] = "Xã D"
    book.save(new / "covenant.xlsx")
    assert "W687" in [warning.code for warning in cr.load(new).warnings]


@pytest.mark.slow
def test_a_merged_row_is_found_by_its_name(workbook, tmp_path):
    book = openpyxl.load_workbook(workbook / "covenant.xlsx")
    units = book["Đơn vị"]
    units["A6"] = "Xã Mới"
    units.cell(6, [cell.value for cell in units[1]].index("merged_from") + 1, "Xã A, Xã B")
    book.save(tmp_path / "covenant.xlsx")
    named = [warning.values["former"].vi for warning in cr.check(tmp_path) if warning.code == "E441"]
    assert named == ["Xã A", "Xã B"]


@pytest.mark.slow
def test_the_empty_cell_of_who_moves_up_is_named(workbook, tmp_path):
    path = with_cell(workbook, tmp_path, "withdrawn", "Xã A: tất cả; xin rút") / "covenant.xlsx"
    book = openpyxl.load_workbook(path)
    (cell,) = [row[1] for row in book["Quy định chung"] if row[2].value == "awards.withdrawal"]
    cell.value = None
    book.save(path)
    (error,) = [problem for problem in cr.check(tmp_path) if problem.code == "E878"]
    assert error.span.within.endswith(cell.coordinate)


CLASSES = """
classes:
  - id: best
    title: Best
    points: ">= 90"
    when: [{not: {group: heads}}]
    otherwise: next
    quota: {at_most: 1, order: points, ties: undecided, unused: lost}
  - {id: good, title: Good, points: "70 ..< 90"}
  - {id: poor, title: Poor, points: "< 70"}
vetoes: [{id: fault, title: Fault, when: [{violation: fault}]}]
"""
FAULT = "violations: [{unit: a, kind: fault}]"
FORCE_MAJEURE = "unclassified: [{id: flood, title: Flood, when: [{group: flooded}]}]\n"


def decided_class(class_, *, vetoed="poor", violations="violations: []", heads="", flooded="", rules=""):
    """Return a policy in which a meeting gives `a` a class. In `write_year`, it ties with `b` at 95 points."""
    decision = f"decided: [{{unit: a, class: {class_}, authority: Chair, because: Meeting}}]"
    groups = f"groups: {{heads: [{heads}], flooded: [{flooded}]}}"
    return f"{CLASSES}{rules}vetoed: {vetoed}\nfacts: {{{decision}, {violations}, {groups}}}"


# Each has the policy, and the class that the rules give in place of the decided one.
DECIDED_CLASSES = {
    "a settled tie": (decided_class("best"), None),
    "a condition that is no longer met": (decided_class("best", heads="a"), "Good"),
    "the class that the veto gives": (decided_class("poor", violations=FAULT), None),
    "a lower class than the points give": (decided_class("poor", heads="b"), "Best"),
    "force majeure": (decided_class("good", violations=FAULT, flooded="a", rules=FORCE_MAJEURE), None),
}


@pytest.mark.parametrize("vetoed", ["poor", "none"])
def test_a_decided_class_over_a_veto_is_refused(vetoed, tmp_path):
    folder = write_year(tmp_path, decided_class("best", violations=FAULT, vetoed=vetoed))

    assert [problem.span.file for problem in cr.check(folder) if problem.code == "E681"] == [
        str(tmp_path / "awards.yaml")
    ]
    with pytest.raises(cr.SpecError, match="E681"):
        cr.conclude(cr.score(cr.load(folder)))


@pytest.mark.parametrize("name", DECIDED_CLASSES)
def test_a_decided_class_is_questioned_where_the_rules_give_another(name, tmp_path):
    policy, expected = DECIDED_CLASSES[name]
    folder = write_year(tmp_path, policy)
    conclusions = cr.conclude(cr.score(cr.load(folder)))

    of_check = [problem.affects_results for problem in cr.check(folder) if problem.code == "W681"]
    warnings = [warning.message("en") for warning in conclusions.warnings]

    assert conclusions.classes["a"] == conclusions.policy.year.decided[0].class_
    assert of_check == ([True] if expected else [])
    decided = conclusions.classes["a"].title()
    told = f"Xã A has the decided class “{decided}”, although the rules give “{expected}”"
    assert warnings == ([told] if expected else [])
