"""Ten times the units cost at most twelve times the calls and the memory; the clock is never asked."""

import cProfile
import csv
import gc
import json
import sys
import tracemalloc
from itertools import product
from pathlib import Path

import pytest
from tests.load.links import years as linked
from tests.support.interpreter import USUAL_THRESHOLDS, collect_garbage_rarely

import covenant_rules as cr
from covenant_rules._engine.scoring import cards
from covenant_rules._office.cli import run
from covenant_rules._office.cli.app import COMMANDS

from .years import COUNT, OF_BEST, PERCENT, TWO_MONTHS, covenant, criterion, parts

SMALL = 8
SMALL_BATCH = 32  # fewer rows are folded, and would be compared with another way of scoring
MOST_GROWTH = 12
JURY = {"m0": {**PERCENT, "juror": "u0"}, "m1": {**PERCENT, "juror": True}, "m2": {**PERCENT, "juror": True}}
TARGET = {"award": "core.proportional", "with": {"target": "registered", "exceed": "stop"}, "from": {"actual": "cases"}}
QUALITY = {**TARGET, "with": {"target": 100, "exceed": "stop"}, "from": {"actual": "work.quality"}}
VETO = {
    "id": "grave-cases",
    "veto": "core.banded",
    "with": {"table": {"36 .. 37": 1, "otherwise": 0}},
    "from": {"value": "cases"},
}
OF_MEDIAN = {"bloc": "median", "of": "rate"}
BY_RANK = {
    "award": "core.banded",
    "with": {"table": {"<= 3": 10, "otherwise": 5}},
    "from": {"value": {"bloc": "rank_highest_first", "of": "rate"}},
}
EVERY_FEATURE = covenant(
    criterion("1.1", OF_BEST, 30),
    criterion("1.2", {"median": list(JURY)}, 10),
    criterion("1.3", points=20, not_applicable="rescale", lines=[{"id": "target", **TARGET}, VETO]),
    criterion("1.4", points=20, registered={"unfilled": "pending", "bounded": True}),
    {
        "id": "1.5",
        "title": "So với khối",
        "points": 20,
        "criteria": [criterion("1.5.1", OF_MEDIAN, 10), criterion("1.5.2", points=10, lines=[BY_RANK])],
    },
    measures={"rate": PERCENT, "cases": {**COUNT, "merge": "sum"}, **JURY},
    periods=TWO_MONTHS,
    posts={"clerk": [], "leader": ["1.3"]},
)
AWARDS = """covenant: cum
compare: rounded
withdrawal: move_up
vetoes: [{id: grave, title: Kỷ luật, when: [{violation: ky-luat}]}]
vetoed: kha
ballots:
  - {id: vote, title: Bình xét, members: 9, denominator: valid, passes: "> 50 %", manner: secret, written: false, quorum: {share: none}}
classes:
  - {id: tot, title: Tốt, points: ">= 50", otherwise: next, floors: {contents: 30},
     quota: {percent: 50, of: ranked, within: group, rounding: down, order: points, ties: all, unused: lost}}
  - {id: kha, title: Khá, points: "< 50"}
awards:
  - {id: flag, title: Cờ, when: [{registered: flag}, {passed: vote}, {not: {earlier: {award: flag, within: 1}}}],
     quota: {percent: 20, of: units, rounding: ceiling, order: votes, ballot: vote, ties: undecided, unused: lost}}
  - {id: merit, title: Giấy khen, to: people, when: [{unit: {class: tot}}],
     quota: {at_most: 1, within: unit, order: listed, ties: none, unused: lost}}
shares: [{id: workers, title: Người lao động, of: [merit], non_leaders: ">= 50 %", missed: cut}]
"""
SCENARIOS = "{covenant: cum, assume: [{target: target, of: target, values: [10, 50]}]}"
COMMAND_LINES = [
    "check .",
    "score .",
    "score . --format json",
    "score . --period t2",
    "awards .",
    "explain . u0 --gains --reasons --goal-rank 1",
    "explain . u0 --out account.html",
    "record . --out record.json; verify record.json",
    "score . --out page.html",
    "score . --out results.xlsx",
    "papers . --out papers",
    "batch . --in reports.csv --out scores.csv",
    "form . --prefill final --out form.xlsx; score . --reports form.xlsx",
    "form . --out forms",
    "review .",
    "diff . amended.yaml",
    "what-if . what-if.yaml",
    "sheet . --out year.xlsx",
    "golden . --out cases.json",
    "next-year . --out next; awards next",
]
WITHOUT_UNITS = {
    "unpickle",
    "completion",
    "demo",
    "import",
    "keygen",
    "plugins",
    "recode",
    "rules",
    "schema",
    "templates",
}


def facts(units):
    """Return facts for awards, each kind of which grows with the units."""
    people = [
        {"person": f"{unit}-{n}", "title": f"Ông {unit} {n}", "unit": unit, "leader": n == 0}
        for unit in units
        for n in range(2)
    ]
    return {
        "registered": {"flag": units},
        "groups": {f"g{start}": units[start : start + 4] for start in range(0, len(units), 4)},
        "violations": [{"unit": unit, "kind": "ky-luat"} for unit in units[2::8]],
        "earlier": [{"unit": unit, "award": "flag", "year": 2025} for unit in units[4::8]],
        "withdrawn": [{"unit": unit, "because": "Xin rút", "from": "flag"} for unit in units[6::8]],
        "ballots": {"vote": {"present": 9, "spoilt": 1, "votes": {unit: 8 - n % 8 for n, unit in enumerate(units)}}},
        "people": people,
        "proposed": {"merit": [person["person"] for person in people]},
    }


def year(size):
    """Return a year of two blocs, one complete and one with gaps, with a feature for each fourth pair of units."""
    units = {}
    figures = {}
    for number in range(size):
        registration = {
            "bloc": f"Khối {number % 2}",
            "post": "leader",
            "targets": {"target": {"target": 10 + number % 80}},
            "slots": {"1.4": {"rule": "core.full"}},
        }
        values = {f"{name}@{month}": 30 + number % 70 for name in ("rate", "cases", *JURY) for month in ("t1", "t2")}
        feature = number // 2 % 4
        if feature == 0:
            values |= {
                "agreed:1.1@t1": 30,
                "points:1.4": 20,
                "not_applicable:1.3@t2": "yes",
                "not_applicable:m2": "yes",
            }
        elif feature == 1:
            registration["post"] = {"t1": "clerk", "t2": "leader"}
        elif feature == 2:
            registration["active"] = {"from": "2026-02-01"} if number % 2 else {"to": "2026-01-31"}
        else:
            registration |= {"merged_from": [f"old{number}"], "shares": {f"old{number}": 50}}
            figures[f"old{number}"] = {"cases@t1": values.pop("cases@t1")}
        if number % 2:
            del values["m1@t2"]
        units[f"u{number}"] = registration
        figures[f"u{number}"] = values
    return parts(figures, units)


def write_year(folder, size):
    folder.mkdir()
    given = year(size)
    for name, document in (("covenant", EVERY_FEATURE), ("registrations", given["registrations"])):
        (folder / f"{name}.yaml").write_text(json.dumps(document, ensure_ascii=False, indent=1), encoding="utf-8")
    units = [f"u{number}" for number in range(size)]
    (folder / "awards.yaml").write_text(f"{AWARDS}facts: {json.dumps(facts(units), indent=1)}", encoding="utf-8")
    amended = EVERY_FEATURE | {"limits": {"ceiling": 40}}
    (folder / "amended.yaml").write_text(json.dumps(amended), encoding="utf-8")
    (folder / "what-if.yaml").write_text(SCENARIOS, encoding="utf-8")
    with (folder / "reports.csv").open("w", encoding="utf-8", newline="") as file:
        writer = csv.DictWriter(file, ["unit", "measure", "value", "note"], extrasaction="ignore")
        writer.writeheader()
        writer.writerows(given["reports"])
    return folder


def write_task_year(folder, size):
    folder.mkdir()
    definition = covenant(
        criterion("1.1", points=100, lines=[QUALITY]),
        periods=TWO_MONTHS,
        tasks={"work": {"title": "Nhiệm vụ", "each_fault": 25, "none_assigned": 100}},
    )
    (folder / "covenant.yaml").write_text(json.dumps(definition), encoding="utf-8")
    rows = ["unit,period,task,coefficient,assigned,done,defects,late"]
    for unit, month, task in product(range(size), ("t1", "t2"), range(3)):
        rows.append(f"u{unit},{month},Việc {task},1.5,{10 + unit},{8 + task},{unit % 3},0")
    (folder / "reports.csv").write_text("\n".join(rows), encoding="utf-8")
    return folder


def calls(action, *, builtins=False):
    """Return for each function of Python how often it is called, and with *builtins* how often it calls those."""
    with cProfile.Profile(builtins=builtins) as profile:
        action()
    return {
        entry.code: entry.callcount
        + sum(call.callcount for call in entry.calls or () if builtins and isinstance(call.code, str))
        for entry in profile.getstats()
        if not isinstance(entry.code, str)
    }


def test_every_command_is_measured_or_has_no_units():
    measured = {command.split()[0] for line in COMMAND_LINES for command in line.split(";")}
    assert measured == COMMANDS.keys() - WITHOUT_UNITS


@pytest.mark.slow
@pytest.mark.parametrize("commands", COMMAND_LINES)
def test_commands_grow_linearly(commands, tmp_path, monkeypatch):
    fewest = SMALL_BATCH if commands.startswith("batch") else SMALL
    assert_linear(commands, write_year, tmp_path, monkeypatch, fewest)


@pytest.mark.slow
@pytest.mark.parametrize(
    "commands",
    ["check .; score .; record . --out record.json; verify record.json", "batch . --in reports.csv --out scores.csv"],
)
def test_task_lists_grow_linearly(commands, tmp_path, monkeypatch):
    assert_linear(commands, write_task_year, tmp_path, monkeypatch)


def write_year_of_leaders(folder, size):
    """Write a year that draws on itself: every fourth unit is scored by the mean of three others."""
    staff = {f"u{number}": [f"u{number + n}" for n in (1, 2, 3) if number + n < size] for number in range(0, size, 4)}
    figures = {f"u{number}": None if number % 4 == 0 else number for number in range(size)}
    return linked.write(folder, figures, linked.links_to({"path": ".", "match": staff}, over="mean"))


@pytest.mark.slow
def test_links_within_a_year_grow_linearly(tmp_path, monkeypatch):
    assert_linear("awards .; batch . --in reports.csv --out scores.csv", write_year_of_leaders, tmp_path, monkeypatch)


def assert_linear(commands, write, tmp_path, monkeypatch, fewest=SMALL):
    def run_all():
        for command in commands.split(";"):
            assert run(command.split()) == 0

    def measure(size):
        """Return the calls, and the most blocks of memory seen at a collection; tracing bytes takes five times as long."""
        monkeypatch.chdir(write(tmp_path / str(size), size))
        gc.freeze()  # older garbage must not be freed while we count, and collecting it first would visit all tests
        blocks = [sys.getallocatedblocks()]
        gc.set_threshold(*USUAL_THRESHOLDS)  # so that the memory is looked at often
        gc.callbacks.append(lambda *_: blocks.append(sys.getallocatedblocks()))
        try:
            counts = calls(run_all, builtins=True)
        finally:
            gc.callbacks.pop()
            gc.unfreeze()
            collect_garbage_rarely()
        return counts, max(*blocks, sys.getallocatedblocks()) - blocks[0]

    # Up to this size every member of a tie names all others.
    monkeypatch.setattr("covenant_rules._explain.results.data.MAX_TIE_LISTED", 2)
    monkeypatch.setattr("covenant_rules._engine.awards.selection.MOST_NAMED", 1)  # and every loser all its rivals
    # Both sizes are scored in the same way; what only the larger one calls would seem to grow without end.
    monkeypatch.setattr("covenant_rules._engine.scoring._shortcuts.generated_code.MANY_UNITS", sys.maxsize)
    monkeypatch.setattr("covenant_rules._load.report_files.LARGE_CSV_BYTES", sys.maxsize)
    monkeypatch.chdir(write(tmp_path / "first", 2))
    run_all()  # pays for the imports
    small, small_blocks = measure(fewest)
    large, large_blocks = measure(10 * fewest)
    assert sum(large.values()) <= MOST_GROWTH * sum(small.values())
    # Work on the covenant could hide one loop over all pairs of units in the sum; such a loop grows a hundredfold.
    quadratic = [
        f"{code.co_filename}:{code.co_firstlineno}"
        for code, count in large.items()
        if "covenant_rules" in code.co_filename and count > 40 * max(small.get(code, 0), 4 * fewest)
    ]
    assert quadratic == []
    assert large_blocks <= MOST_GROWTH * small_blocks


@pytest.mark.slow
def test_the_bytes_of_a_concluded_year_grow_linearly(tmp_path):
    def peak(size):
        folder = write_year(tmp_path / str(size), size)
        tracemalloc.start()
        try:
            cr.score(cr.load(folder)).to_json()
            return tracemalloc.get_traced_memory()[1]
        finally:
            tracemalloc.stop()

    peak(2)
    assert peak(20 * SMALL) <= MOST_GROWTH * peak(2 * SMALL)


@pytest.mark.parametrize("beside", ["a post", "figures", "subtotals"])
def test_settling_grows_with_a_persons_entries(beside):
    def cost(size):
        def graded(name):
            return criterion(name, points=5, graded=1, not_applicable="drop")

        names = [[f"c{content}{row}" for row in "ab"] for content in range(size)]
        contents = [
            {"id": f"k{number}", "title": "Việc", "points": 10, "criteria": list(map(graded, own))}
            for number, own in enumerate(names)
        ]
        cells = {f"points:{name}": 4 for own in names for name in own}
        terms = covenant(contents=contents, measures={}, periods=TWO_MONTHS)
        person = {}
        if beside == "a post":
            terms["posts"] = {"clerk": ["c0a"], "leader": ["c0b"]}
            contents[0]["points"] = 5
            person = {"post": "clerk"}
            del cells["points:c0b"]
        elif beside == "figures":
            cells |= {name: 4 for own in names for name in own}
        else:
            cells |= {f"points:{content['id']}": 8 for content in contents}
        monthly = {f"{key}@{month['id']}": value for key, value in cells.items() for month in TWO_MONTHS}
        year = parts({"a": monthly}, {"a": person})
        bloc = cr.load(terms, **year | {"reports": None})
        cr.with_frame(bloc, year["reports"])  # which builds the formulas
        return sum(calls(lambda: cr.with_frame(bloc, year["reports"])).values())

    assert cost(30) <= MOST_GROWTH * cost(3)


def test_one_unit_costs_the_same_in_a_large_bloc():
    def cost(size):
        bloc = cr.load(covenant(), **parts({f"u{number}": {} for number in range(size)}))

        def request():
            assert cr.score_unit(cr.with_frame(bloc, [{"unit": "u1", "rate": "80"}]), "u1").total.exact == 80

        request()
        return sum(count for code, count in calls(request).items() if "covenant_rules" in code.co_filename)

    assert cost(300) == cost(3)


def test_a_command_scores_each_unit_once(tmp_path):
    folder = write_year(tmp_path / "year", SMALL)
    counts = calls(lambda: run(["score", str(folder), "--out", str(tmp_path / "results.json")]))
    assert counts[cards._card.__code__] == SMALL


@pytest.mark.bulk
def test_classes_are_gathered_once(tmp_path):
    conclusions = cr.conclude(cr.score(cr.load(write_year(tmp_path / "year", SMALL))))
    conclusions.classes.clear()

    assert sum(calls(lambda: conclusions.classes["u0"]).values()) <= 3  # the lambda, the property, the profiler


def test_a_profile_is_compiled_once_for_all_its_units():
    units = [{"unit": f"u{number}", "title": f"Xã {number}", "profile": "commune"} for number in range(3)]
    sheet = Path("specs/an-giang/cap-xa/2026-illustration/covenant.yaml").read_bytes()
    first, *others = cr.load(sheet, registrations={"covenant": "an-giang-cap-xa", "units": units}).registrations

    assert first.slots
    for slot, filling in first.slots.items():
        assert all(other.slots[slot] is filling for other in others)
