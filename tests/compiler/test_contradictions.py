"""Input with two readings is refused, and each way that its help names gives the result of that reading.

The expected results are model-calculated from the inputs. Each year is also tried as a workbook.
"""

import openpyxl
import pytest
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._load.definition import definition
from covenant_rules._office.cli.sheet import sheet_command

TOTALS = {"a": 95, "b": 91, "c": 60}
ONE = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}
BY_VOTES = ONE | {"order": "votes", "ballot": "vote"}
ANY_NUMBER = {"at_most": "none"}
VOTE = {
    "id": "vote",
    "title": "Vote",
    "members": 9,
    "denominator": "members",
    "passes": "> 1/2",
    "manner": "secret",
    "written": False,
    "quorum": {"share": "none"},
}
MEETING = {"authority": "Meeting", "because": "Minutes 7"}
MEASURES = {
    "x": m.Measure("Rate", "percent", low=0, high=100, decimals=2),
    "done": m.Measure("Done", "count", low=0, high=999, merge="sum"),
    "due": m.Measure("Due", "count", low=0, high=999),
}


def year(figures, *lines, units=None, **keys):
    """Return the parts of a year of one criterion of 100 points; *figures* are by unit."""
    criterion = m.Criterion("1", "Task", 100, lines=list(lines) or None, **keys)
    names = [m.Registration(unit, unit.upper()) for unit in figures]
    return {
        "path": cr.covenant_of("Year", [criterion], measures=MEASURES),
        "registrations": units or names,
        "reports": [{"unit": unit, **values} for unit, values in figures.items()],
    }


def line(effect, rule, settings=None, **sources):
    return m.Line(**{effect: f"core.{rule}"}, with_=settings, from_=sources or None)


def rate(figure, rule, evidence="value", **settings):
    return year({"a": {"x": figure}}, line("award", rule, settings, **{evidence: "x"}))


def faults(count, *lines):
    return year({"a": {"done": count}}, *lines, limits=m.Limits(floor=0))


def ratio(done, due, rule="percentage", evidence="value", settings=None, **keys):
    source = {"ratio": {"of": "done", "to": "due", "if_zero": 100}, "low": 0, "high": 100} | keys
    return year({"a": {"done": done, "due": due}}, line("award", rule, settings, **{evidence: source}))


def of_plan(target):
    return ratio(3, 4, "target_met", "actual", {"target": target, "better": "higher"}, high=1000, capped=True)


def rows(*limits_and_points):
    written = [{"when": {"x": f">= {limit}"}, "points": points} for limit, points in limits_and_points]
    return rate(95, "decision", "x", rows=[*written, {"otherwise": 0}])


def divided(figures, *shares, listed=()):
    units = [
        m.Registration(unit, unit.upper(), merged_from=["old"], shares={"old": share} if share else {})
        for unit, share in zip("ab", shares, strict=False)
    ]
    scoring = line("award", "achievement", {"target": 100}, actual="done")
    return year({unit: {"done": done} for unit, done in figures.items()}, scoring, units=[*units, *listed])


def flag(when=(), quota=ANY_NUMBER, sections=None, **facts):
    award = {"id": "flag", "title": "Flag", "when": list(when), "quota": quota}
    policy = {"covenant": "covenant", "compare": "rounded", "awards": [award], **(sections or {}), "facts": facts}
    figures = {unit: {"x": points} for unit, points in TOTALS.items()}
    return year(figures, line("award", "percentage", value="x")) | {"awards": policy}


def voted(quota, **votes):
    return flag(quota=quota, sections={"ballots": [VOTE]}, ballots={"vote": {"present": 9, "votes": votes}})


def share_of_units(**amount):
    return flag(
        quota={"of": "units", "rounding": "ceiling", "order": "rank", "ties": "none", "unused": "lost"} | amount
    )


def violated(kind, named="any"):
    return flag([{"not": {"violation": named}}], violations=[{"unit": "a", "kind": kind}])


FULL = line("award", "full")
OLD = m.Registration("old", "Old")
# By code and name: what is refused, and then each way out with its totals or winners.
CASES = {
    "E304 hidden row": lambda: (rows((70, 60), (90, 100)), (rows((90, 100), (70, 60)), [100]), (rows((70, 60)), [60])),
    "E307 deduction as award": lambda: (
        faults(0, line("award", "if_any", {"lose": 100}, count="done")),
        (faults(0, line("award", "none_allowed", count="done")), [100]),
        (faults(1, FULL, line("penalty", "if_any", {"lose": 100}, count="done")), [0]),
        (faults(1, line("award", "target_met", {"target": 1, "better": "higher"}, actual="done")), [100]),
    ),
    "E310 kept points as penalty": lambda: (
        faults(3, FULL, m.Line(penalty="core.declining", points=10, with_={"each": 2}, from_={"count": "done"})),
        (faults(3, line("award", "declining", {"each": 2}, count="done")), [94]),
        (faults(3, FULL, line("penalty", "per_case", {"each": 2}, count="done")), [94]),
    ),
    "E319 table": lambda: (
        rate(20, "banded", table={">= 0.9": 100, "< 0.9": 0}),
        (rate(20, "banded", table={">= 90": 100, "< 90": 0}), [0]),
        (rate(20, "banded", table={">= 0.9%": 100, "< 0.9%": 0}), [100]),
    ),
    "E319 target": lambda: (
        rate(45, "achievement", "actual", target=0.9),
        (rate(45, "achievement", "actual", target=90), [50]),
        (rate(45, "achievement", "actual", target="0.9%"), [100]),
    ),
    "E319 condition": lambda: (
        flag([{"percent": {"of": "1", "is": ">= 0.9"}}]),
        (flag([{"percent": {"of": "1", "is": ">= 90"}}]), ["a", "b"]),
        (flag([{"points": {"of": "1", "is": ">= 0.9"}}]), ["a", "b", "c"]),
    ),
    "E319 quota": lambda: (
        share_of_units(percent="0.5"),
        (share_of_units(percent=50), ["a", "b"]),
        (share_of_units(share="1/200"), ["a"]),
    ),
    "E309 narrow gap": lambda: (
        rate(89.5, "banded", table={">= 90": 100, "70 .. 89": 70, "otherwise": 0}),
        (rate(89.5, "banded", table={">= 90": 100, "70 ..< 90": 70, "otherwise": 0}), [70]),
        (rate(89.5, "banded", table={"> 89": 100, "70 .. 89": 70, "otherwise": 0}), [100]),
        (rate(89, "banded", table={">= 90": 100, "70 .. 89": 70, "otherwise": 0}), [70]),
        (rate(69.5, "banded", table={">= 90": 100, "70 .. 89": 70, "otherwise": 0}), [0]),
    ),
    "E422 amount": lambda: (of_plan(4), (of_plan(100), [0]), (of_plan("4%"), [100])),
    "E434 sum twice": lambda: (
        divided({"old": 100}, None, None),
        (divided({"old": 100}, 60, 40), [60, 40]),
        (divided({"old": 100, "a": 70, "b": 30}, None, None), [70, 30]),
    ),
    "E438 shares": lambda: (divided({"old": 500}, 0.6, 0.4), (divided({"old": 100}, 60, 40), [60, 40])),
    "E441 still listed": lambda: (
        divided({"old": 100}, None, listed=[OLD]),
        (divided({"old": 100}, None), [100]),
        (divided({"old": 100}, 30, listed=[OLD]), [100, 30]),
    ),
    "E651 some of none": lambda: (ratio(3, 0), (ratio(3, 4), [75]), (ratio(3, 0, capped=True), [100])),
    "E674 none or a violation": lambda: (
        violated("không xử lý vi phạm, để kéo dài"),
        (violated("none"), ["a", "b", "c"]),
        (violated("Vi phạm do không xử lý vi phạm, để kéo dài"), ["b", "c"]),
        (violated("không xử lý vi phạm", ["any", "không xử lý vi phạm"]), ["b", "c"]),
    ),
    "E676 proposal": lambda: (
        flag(quota=ONE, proposed={"flag": ["b"]}),
        (flag([{"registered": "flag"}], ONE, registered={"flag": ["b"]}), ["b"]),
        (flag(quota=ONE, proposed={"flag": ["a"]}), ["a"]),
    ),
    "E683 choice": lambda: (
        flag(quota=ONE, decided=[{"unit": "b", "award": "flag", **MEETING}]),
        (flag(quota=ONE | {"ties": "none"}, decided=[{"unit": "a", "award": "flag", **MEETING}]), ["a"]),
        (voted(BY_VOTES, a=3, b=6), ["b"]),
    ),
    "E209 ballot": lambda: (voted(ONE, a=3, b=6), (voted(BY_VOTES, a=3, b=6), ["b"]), (voted(ONE, a=6, b=3), ["a"])),
}


def load_as_workbook(parts, folder):
    """Convert a year, refused or not, by the command `sheet`, and load the workbook with the same reports."""
    folder.mkdir()
    for name, values in definition(opened(cr.load, **parts)).items():
        if values is not None:
            (folder / f"{name}.yaml").write_text(m.to_yaml(values), "utf-8")
    workbook = folder / "book" / "covenant.xlsx"
    workbook.parent.mkdir()
    sheet_command(folder, out=workbook, lang="vi")
    return cr.load(workbook.parent, reports=parts["reports"])


def result_of(bloc):
    standings = cr.score(bloc)
    if bloc.awards is None:
        return [result.total for result in standings]
    return [award.unit for award in cr.conclude(standings).awards]


@pytest.mark.parametrize("name", CASES)
def test_each_way_out_gives_the_result_of_its_reading(name):
    refused, *ways = CASES[name]()

    assert [problem.code for problem in cr.check(**refused) if problem.severity == "error"] == [name[:4]]
    with pytest.raises(cr.SpecError, match=name[:4]) as caught:
        result_of(cr.load(**refused))
    assert caught.value.bloc is not None
    assert [result_of(cr.load(**parts)) for parts, _ in ways] == [expected for _, expected in ways]


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_each_way_out_works_in_a_workbook(name, tmp_path):
    refused, *ways = CASES[name]()

    with pytest.raises(cr.SpecError, match=name[:4]):
        result_of(load_as_workbook(refused, tmp_path / "refused"))
    for number, (parts, expected) in enumerate(ways):
        assert result_of(load_as_workbook(parts, tmp_path / str(number))) == expected


@pytest.mark.slow
@pytest.mark.parametrize("language", ["vi", "en"])
@pytest.mark.parametrize(
    ("name", "typed", "other_cells", "expected"),
    [
        (
            "E209 ballot",
            {"vi": "hạn mức: {cuộc bỏ phiếu: vote}", "en": "quota: {ballot: vote}"},
            {"J3": "votes"},
            ["b"],
        ),
        ("E319 quota", {"vi": "hạn mức: {tỷ lệ: 1/200}", "en": "quota: {share: 1/200}"}, {"G3": None}, ["a"]),
    ],
)
def test_what_a_help_quotes_for_a_quota_can_be_typed_under_other(
    name, typed, other_cells, expected, language, tmp_path
):
    refused = CASES[name]()[0]
    with pytest.raises(cr.SpecError) as caught:
        result_of(load_as_workbook(refused, tmp_path / "year"))
    assert f"`{typed[language]}`" in caught.value.diagnostics[0].help(language)

    path = tmp_path / "year/book/covenant.xlsx"
    workbook = openpyxl.load_workbook(path)
    for cell, value in (other_cells | {"N3": typed[language]}).items():
        workbook["Xếp loại, khen thưởng"][cell] = value
    workbook.save(path)

    assert result_of(cr.load(path.parent, reports=refused["reports"])) == expected


def test_a_ceiling_below_one_per_cent_and_a_threshold_as_penalty_are_scored():
    assert result_of(cr.load(**rate(0.4, "banded", table={"<= 0.8": 100, "> 0.8": 0}))) == [100]
    threshold = m.Line(
        penalty="core.target_met", points=2, with_={"target": 5, "better": "higher"}, from_={"actual": "done"}
    )
    assert result_of(cr.load(**faults(5, FULL, threshold))) == [98]


@pytest.mark.parametrize("kind", ["Nợ đọng xây dựng", "chữa số liệu", "khống số liệu"])
def test_a_violation_that_begins_like_a_denial_without_its_accents_counts(kind):
    assert result_of(cr.load(**violated(kind))) == ["b", "c"]


@pytest.mark.parametrize(
    "kind",
    ["Không nộp báo cáo", "Chưa hoàn thành nhiệm vụ", "khong co ke hoach", "Không biên soạn tài liệu", "No report"],
)
def test_something_left_undone_is_a_violation(kind):
    assert result_of(cr.load(**violated(kind))) == ["b", "c"]


@pytest.mark.parametrize(
    "kind", ["Không phát hiện vi phạm", "Chưa bị nhắc nhở", "Không có sai sót", "không có trường hợp nào", "Not found"]
)
def test_words_that_deny_a_violation_withhold_the_awards_but_not_the_ranks(kind):
    standings = cr.score(cr.load(**violated(kind)))

    assert [result.total for result in standings] == [95, 91, 60]
    with pytest.raises(cr.SpecError, match="E674"):
        cr.conclude(standings)


def test_a_ballot_that_more_pass_than_there_are_places_is_refused_only_if_its_order_differs():
    assert result_of(cr.load(**voted(ONE, a=8, b=6))) == ["a"]
    assert result_of(cr.load(**voted(ONE, a=7, b=7))) == ["a"]
    with pytest.raises(cr.SpecError, match="E209"):
        result_of(cr.load(**voted(ONE, a=6, b=8)))


def test_a_ballot_on_a_person_says_nothing_about_the_awards_of_units():
    people = [{"person": "lan", "title": "Lan", "unit": "c", "leader": False}]
    counted = {"vote": {"present": 9, "votes": {"lan": 9}}}
    parts = flag(quota=ONE, sections={"ballots": [VOTE]}, people=people, ballots=counted)

    assert result_of(cr.load(**parts)) == ["a"]


def test_a_frame_withholds_only_the_row_in_a_narrow_gap():
    bloc = cr.load(rate(89, "banded", table={">= 90": 100, "70 .. 89": 70, "otherwise": 0})["path"])
    scores = cr.score(bloc, {"unit": ["a", "b", "c"], "x": [89.0, 89.5, 90.0]})

    assert [(cell.unit, cell.found.code) for cell in scores.bad] == [("b", "E309")]
    for _ in range(45):  # from the 40th call on, the checks are compiled
        cr.evaluate(bloc, {"x": 89})
    with pytest.raises(cr.SpecError, match="E309"):
        cr.evaluate(bloc, {"x": 89.5})


@pytest.mark.parametrize("name", [name for name in CASES if name.startswith(("E307", "E310"))])
def test_a_reversed_line_is_refused_in_a_slot_too(name):
    def in_slots(parts):
        (criterion,) = parts["path"].contents[0].criteria
        (report,) = parts["reports"]
        filling = m.Filling("Task", lines=criterion.lines)
        units = [m.Registration(unit, unit.upper(), slots={"1": filling}) for unit in "ab"]
        return year({}, units=units, registered=m.Slot("pending")) | {"reports": [report, report | {"unit": "b"}]}

    refused, *ways = CASES[name]()

    errors = [problem for problem in cr.check(**in_slots(refused)) if problem.severity == "error"]
    assert [(error.code, error.span.path[:8]) for error in errors] == [(name[:4], "units[0]"), (name[:4], "units[1]")]
    for parts, totals in ways:
        assert result_of(cr.load(**in_slots(parts))) == totals * 2


def test_an_own_indicator_of_a_program_says_what_a_miss_earns():
    indicator = m.Indicator("done", "higher")

    def criterion(**settings):
        return year({"a": {"done": 150}}, indicator=indicator, with_={"target": 200, **settings})

    def slot(rule=None, **settings):
        filling = m.Filling("Done", indicator=indicator, with_={"target": 200, **settings})
        units = [m.Registration("a", "A", slots={"1": filling})]
        return year({"a": {"done": 150}}, units=units, registered=m.Slot("pending", with_=rule))

    for write in (criterion, slot):
        with pytest.raises(cr.SpecError, match="E308"):
            cr.load(**write())
        assert [result_of(cr.load(**write(below=below))) for below in ("nothing", "proportion")] == [[0], [75]]
    with pytest.raises(cr.SpecError) as caught:
        criterion()
    assert caught.value.diagnostics[0].span.path == "contents[0].criteria[0].with.below"
    assert result_of(cr.load(**slot({"below": "proportion"}))) == [75]

    stored = definition(opened(cr.load, **slot()))
    assert result_of(cr.load(stored["covenant"], registrations=stored["registrations"], reports=slot()["reports"])) == [
        0
    ]
    read_back = m.read(m.Covenant, m.to_dict(slot()["path"]))
    assert result_of(cr.load(**slot() | {"path": read_back})) == [0]
