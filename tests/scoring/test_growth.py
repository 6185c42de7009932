"""Ten times the units cost at most twelve times the calls and the memory; the clock is never asked."""

import cProfile
import csv
import json
import tracemalloc
from itertools import product

import pytest

import covenant_rules as cr
from covenant_rules.cli import run
from covenant_rules.scoring import scorecard

from .years import COUNT, OF_BEST, PERCENT, TWO_MONTHS, covenant, criterion, parts

SMALL = 8
MOST_GROWTH = 12
JURY = {"m0": {**PERCENT, "juror": "u0"}, "m1": {**PERCENT, "juror": True}, "m2": {**PERCENT, "juror": True}}
TARGET = {"award": "core.proportional", "with": {"target": "registered", "exceed": "stop"}, "from": {"actual": "cases"}}
QUALITY = {**TARGET, "with": {"target": 100, "exceed": "stop"}, "from": {"actual": "work.quality"}}
EVERY_FEATURE = covenant(
    criterion("1.1", OF_BEST, 40),
    criterion("1.2", {"median": list(JURY)}, 20),
    criterion("1.3", points=20, not_applicable="rescale", lines=[{"id": "target", **TARGET}]),
    criterion("1.4", points=20, registered={"unfilled": "pending", "bounded": True}),
    measures={"rate": PERCENT, "cases": {**COUNT, "merge": "sum"}, **JURY},
    periods=TWO_MONTHS,
    posts={"clerk": [], "leader": ["1.3"]},
)
AWARDS = """covenant: cum
compare: rounded
classes:
  - {id: tot, title: Tốt, points: ">= 70", otherwise: next,
     quota: {percent: 20, of: ranked, rounding: down, order: points, ties: all, unused: lost}}
  - {id: kha, title: Khá, points: "< 70"}
"""
SCENARIOS = "{covenant: cum, assume: [{target: target, of: target, values: [10, 50]}]}"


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
            values |= {"agreed:1.1@t1": 30, "points:1.4": 20}
        elif feature == 1:
            registration["post"] = {"t1": "clerk", "t2": "leader"}
        elif feature == 2:
            registration["active"] = {"from": "2026-02-01"}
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
    (folder / "awards.yaml").write_text(AWARDS, encoding="utf-8")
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


def calls(action):
    """Return how often *action* calls each function of Python."""
    with cProfile.Profile(builtins=False) as profile:
        action()
    return {entry.code: entry.callcount for entry in profile.getstats()}


@pytest.mark.slow
@pytest.mark.parametrize(
    "commands",
    [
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
        "diff . .",
        "what-if . what-if.yaml",
        "sheet . --out year.xlsx",
    ],
)
def test_commands_grow_linearly(commands, tmp_path, monkeypatch):
    assert_linear(commands, write_year, tmp_path, monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize(
    "commands",
    [
        "check .; score .; record . --out record.json; verify record.json",
        "batch . --in reports.csv --out scores.csv",
    ],
)
def test_task_lists_grow_linearly(commands, tmp_path, monkeypatch):
    assert_linear(commands, write_task_year, tmp_path, monkeypatch)


def assert_linear(commands, write, tmp_path, monkeypatch):
    def run_all():
        for command in commands.split(";"):
            assert run(command.split()) == 0

    counts = []
    for size in (2, SMALL, 10 * SMALL):  # the first run pays for the imports
        monkeypatch.chdir(write(tmp_path / str(size), size))
        counts.append(calls(run_all))
    _, small, large = counts
    assert sum(large.values()) <= MOST_GROWTH * sum(small.values())
    # Work on the covenant could hide one loop over all pairs of units in the sum; such a loop grows a hundredfold.
    quadratic = [
        f"{code.co_filename}:{code.co_firstlineno}"
        for code, count in large.items()
        if "covenant_rules" in code.co_filename and count > 40 * max(small.get(code, 0), 4 * SMALL)
    ]
    assert quadratic == []


@pytest.mark.slow
def test_memory_grows_linearly():
    def peak(size):
        given = year(size)
        tracemalloc.start()
        try:
            cr.score(cr.load(EVERY_FEATURE, **given)).to_json()
            return tracemalloc.get_traced_memory()[1]
        finally:
            tracemalloc.stop()

    peak(2)
    assert peak(20 * SMALL) <= MOST_GROWTH * peak(2 * SMALL)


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
    assert counts[scorecard._card.__code__] == SMALL
