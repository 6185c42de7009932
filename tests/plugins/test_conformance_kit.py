"""The conformance kit itself: what it counts, what may be expected to fail, and what it refuses."""

import json
import os
import re
import subprocess
import sys
import textwrap
from pathlib import Path
from types import SimpleNamespace
from typing import Annotated

import pytest

from covenant_rules._common.language import Text
from covenant_rules._engine.rules.registry import ALLOWED_PLUGINS_VARIABLE, STRICT_VARIABLE, Registry
from covenant_rules._engine.rules.rule import Origin
from covenant_rules._engine.rules.sector import load_sector
from covenant_rules._frames.exact.program import ColumnProgram
from covenant_rules._testing import checks
from covenant_rules._testing.years.strategy import draw_year, seeded_tape
from covenant_rules.plugin import (
    Like,
    Number,
    Points,
    Quantity,
    Sector,
    Shape,
    Signed,
    Table,
    TableOver,
    bands,
    clamp,
    decide,
    equals,
    label,
    maximum,
    ratio,
    when,
)

pytestmark = pytest.mark.bulk

FAULTY = Path(__file__).parent / "faulty"
WRONG_WAY = "K07 wrong_way.share"


def run_tests(environment, **modules):
    """Write *modules* as test files, run pytest on them in a process of its own, return what it says."""
    folder = environment.folder / "tests"
    folder.mkdir()
    for name, call in modules.items():
        source = f"from covenant_rules.testing import conformance\n\ntest_it = {call}\n"
        (folder / f"test_{name}.py").write_text(textwrap.dedent(source), encoding="utf-8")
    options = ("-q", "-rA", "--tb=short", "--continue-on-collection-errors", "-p", "no:cacheprovider")
    allowed = {ALLOWED_PLUGINS_VARIABLE: "parks,wrong_way,no_rules"}
    return environment.run("-m", "pytest", *options, folder, cwd=folder, **allowed)


def outcomes(said, module):
    """Return how many tests of a module passed, failed, or could not be collected."""
    found = re.findall(rf"^(PASSED|FAILED|ERROR) (?:\S*/)?test_{module}\.py", said, re.MULTILINE)
    return {word: found.count(word) for word in set(found)}


@pytest.fixture
def kit_tests(environment):
    """Return what pytest says of plugins with one fault, with and without expecting it."""
    for name in ("wrong_way", "no_rules"):
        environment.install(name, FAULTY / f"{name}.py")
    for name in ("parks", "wrong_way"):
        environment.probe(name, commit=[name])

    def expecting(failure, reason):
        return f"conformance('wrong_way', expected_failures={{{failure!r}: {reason!r}}})"

    return run_tests(
        environment,
        healthy="conformance('parks')",
        fault="conformance('wrong_way')",
        expected=expecting(WRONG_WAY, "the sheet of 2025 is printed so"),
        strict=expecting("K02 wrong_way.share", "not translated yet"),
        no_reason=expecting(WRONG_WAY, "  "),
        no_check=expecting("K16 wrong_way.share", "there is no such check"),
        no_rule=expecting("K07 wrong_way.shares", "there is no such rule"),
        no_rules="conformance('no_rules')",
        absent="conformance('no_such_sector')",
    )


@pytest.mark.slow
def test_one_line_under_pytest(kit_tests):
    """`conformance` is rules × 16 tests, and one of the sector; expected failures are strict, reasoned, and name a check."""
    said = kit_tests.stdout
    assert kit_tests.returncode != 0
    assert outcomes(said, "healthy") == {"PASSED": 2 * 16 + 1}
    assert outcomes(said, "fault") == {"PASSED": 16, "FAILED": 1}
    assert outcomes(said, "expected") == {"PASSED": 17}
    assert outcomes(said, "strict") == {"PASSED": 15, "FAILED": 2}
    assert "K02 wrong_way.share (words): expected to fail, but passed" in said
    for module, reason in {
        "no_reason": "the expected failure `K07 wrong_way.share` has no reason",
        "no_check": "the expected failure `K16 wrong_way.share` names no check of a rule",
        "no_rule": "the expected failure `K07 wrong_way.shares` names no check of a rule",
        "no_rules": "sector `no_rules` has no rules, so nothing would be checked",
        "absent": "No module named 'covenant_rules_no_such_sector'",
    }.items():
        assert outcomes(said, module) == {"ERROR": 1}, module
        assert reason in said


CLOSING = "{} 1.0: {} × 16 checks = {} run, {} passed, {} expected failures, {} failed, 0 skipped"


def check(environment, sector, *options, **variables):
    """Run `covenant-rules plugins check` and return its exit code and its last line."""
    allowed = {ALLOWED_PLUGINS_VARIABLE: f"parks,{sector}"} | variables
    arguments = ("-m", "covenant_rules", "plugins", "check", sector, "--lang", "en", *options)
    done = environment.run(*arguments, **allowed)
    return done.returncode, (done.stdout.splitlines() or [""])[-1], done


@pytest.mark.slow
def test_the_librarys_own_rules_pass():
    command = [sys.executable, "-m", "covenant_rules", "plugins", "check", "core", "--lang", "en"]
    done = subprocess.run(command, capture_output=True, encoding="utf-8", check=False)

    assert done.returncode == 0, done.stdout


@pytest.mark.slow
def test_the_closing_line_counts(environment):
    """The last line says how many rules, checks, passes and failures there were, and the exit code agrees."""
    environment.install("wrong_way", FAULTY / "wrong_way.py")
    assert check(environment, "parks", "--commit")[:2] == (
        0, CLOSING.format("parks", "2 rules", 32, 32, 0, 0),
    )  # fmt: skip
    assert check(environment, "wrong_way")[:2] == (
        1, CLOSING.replace("16", "15").format("wrong_way", "1 rule", 15, 13, 0, 2),  # K20 awaits a `--commit`
    )  # fmt: skip


@pytest.mark.slow
def test_expected_failures_are_counted_apart(environment):
    """What is expected to fail and does is no failure; what is expected and passes is one."""
    environment.install("wrong_way", FAULTY / "wrong_way.py")
    program = textwrap.dedent(f"""
        from covenant_rules._testing import kit
        from covenant_rules._testing.subject import subject
        kit.commit(subject("wrong_way"))
        for expected in ({{"{WRONG_WAY}": "so printed"}}, {{"K02 wrong_way.share": "so printed"}}):
            found = kit.run_conformance_checks("wrong_way", expected_failures=expected)
            print(found.passed, found.closing())
    """)
    done = environment.run("-c", program, **{ALLOWED_PLUGINS_VARIABLE: "wrong_way"})
    assert done.stdout.splitlines() == [
        "True " + CLOSING.format("wrong_way", "1 rule", 16, 15, 1, 0),
        "False " + CLOSING.format("wrong_way", "1 rule", 16, 14, 0, 2),
    ], done.stderr


@pytest.mark.slow
def test_a_function_cannot_end_the_kit(environment):
    """A function that exits with 0 when it is called does not end the kit as if all were well."""
    environment.install("exits_when_called", FAULTY / "exits_when_called.py")
    code, closing, _ = check(environment, "exits_when_called", "--commit")
    assert (code, closing) == (
        1, CLOSING.format("exits_when_called", "1 rule", 16, 13, 0, 3),
    )  # fmt: skip


@pytest.mark.slow
def test_another_sector_behind_the_entry_point(environment):
    """K01 fails where the sector that the kit is given is not the one that was loaded."""
    environment.install("two_sectors", FAULTY / "two_sectors.py")
    code, _, done = check(environment, "two_sectors", "--json")
    found = json.loads(done.stdout)
    failed = {o["check"]: o["message"] for o in found["outcomes"] if o["verdict"] == "failed"}
    assert code == 1
    assert failed["K01"] == "the sector is called `other`, its entry point `two_sectors`"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hook", "target"),
    [
        ("@hookimpl(specname='covenant_rules_sector')\ndef offer():\n    return parks\n", "zz_host"),
        (
            "class Host:\n    @hookimpl\n    def covenant_rules_sector(self):\n        return parks\nplugin = Host()\n",
            "zz_host:plugin",
        ),
    ],
    ids=["another name", "an object"],
)
def test_the_kit_takes_every_hook_that_pluggy_loads(hook, target, tmp_path, put_package):
    source = Path(__file__).with_name("healthy_neighbour.py").read_text(encoding="utf-8")
    source = source.partition("@hookimpl")[0] + hook
    put_package(tmp_path, "parks", source, module="zz_host", points=f"[covenant_rules]\nparks = {target}\n")
    command = [sys.executable, "-m", "covenant_rules", "plugins", "check", "parks", "--commit"]

    done = subprocess.run(
        command, env=os.environ | {"PYTHONPATH": str(tmp_path)}, capture_output=True, encoding="utf-8", check=False
    )

    assert done.returncode == 0, done.stdout + done.stderr
    assert (tmp_path / "zz_host" / "fingerprints.json").is_file()


@pytest.mark.slow
def test_strict_mode_and_a_faulty_neighbour(environment):
    """The kit of a healthy plugin passes beside a faulty one, even where programs want all plugins."""
    environment.install("imports_missing", FAULTY / "imports_missing.py")
    strict = {STRICT_VARIABLE: "1", ALLOWED_PLUGINS_VARIABLE: "parks,imports_missing"}
    assert check(environment, "parks", "--commit", **strict)[0] == 0


@pytest.mark.slow
def test_a_published_edition_stays_as_it_is(environment):
    """A changed formula is refused with the old edition, and the old edition must stay."""
    source = FAULTY / "silent_change.py"
    environment.install("silent_change", source, change=("/ 100 / 2", "/ 100"))
    assert check(environment, "silent_change", "--commit")[0] == 0
    environment.install("silent_change", source)
    code, _, done = check(environment, "silent_change", "--commit")
    assert (code, "raise `edition`" in done.stdout + done.stderr) == (1, True)
    environment.install("silent_change", source, change=('en="Share"', 'en="Share", edition=2'))
    code, _, done = check(environment, "silent_change", "--commit")
    assert (code, "@1` is gone" in done.stderr) == (1, True)
    assert check(environment, "silent_change")[1].startswith("K19 failed")


def test_k06_sees_a_wrong_column(monkeypatch):
    """Columns that are off in a single row fail K06; no plugin can do that, so the columns are broken here."""
    right = ColumnProgram.run

    def broken(*args):
        results, doubtful = right(*args)
        tops, bottoms = results["points"]
        return {"points": (tops + 1, bottoms)}, doubtful

    monkeypatch.setattr(ColumnProgram, "run", broken)
    rule = Registry.of()["core.proportional"]
    assert next(iter(checks.columnar(None, rule))).startswith("core.proportional(")


times = Sector("times", vi="Thời gian", en="Times", api=1)
Day = Annotated[Number, Quantity("date")]
Days = Annotated[Number, Quantity("day", low=0, high=60)]
Grade = Annotated[Number, Quantity("level", names=("yếu", "khá", "tốt"))]
Free = Annotated[Number, Quantity("level")]
Answer = Annotated[Number, Quantity("yes_no")]


@times.rule(vi="Ngày và hạn", en="A day and its limit", better="lower")
def late(done: Day, /, *, due: Day, grace: Days, points: Points) -> Points:
    """All points until the limit, then less each day."""
    over = label("days late", maximum(done - due, 0), vi="số ngày chậm")
    return points * clamp(1 - ratio(over, grace, if_zero=over), 0, 1)


@times.rule(vi="Ngày như số liệu", en="A day like its evidence", better="lower")
def like_a_day(done: Day, /, *, due: Annotated[Number, Like("done")], points: Points) -> Points:
    """All points until the limit."""
    return when(done <= due, points, 0)


@times.rule(vi="Bảng theo ngày", en="A table of days")
def by_day(done: Day, /, *, table: Annotated[Table, TableOver(Shape.BANDS, ("done",))]) -> Signed:
    """Points of the days."""
    return bands(done, table)


@times.rule(vi="Mức đặt tên", en="Named levels", better="higher")
def graded(got: Grade, /, *, wanted: Grade, points: Points) -> Points:
    """In proportion to the levels up to the wanted one; they are proved to be three."""
    return when(got >= wanted, points, points * got / 2)


@times.rule(vi="Mức của bảng điểm", en="Levels of the sheet", better="higher")
def free(got: Free, /, *, wanted: Annotated[Number, Like("got")], points: Points) -> Points:
    """All points from the wanted level on, whatever the sheet calls it."""
    return when(got >= wanted, points, 0)


@times.rule(vi="Trả lời", en="An answer")
def answered(said: Answer, /, *, wanted: Answer, points: Points) -> Points:
    """All points for the wanted answer."""
    return when(equals(said, wanted), points, 0)


@times.rule(vi="Bảng quyết định", en="A decision over days, levels and answers")
def mixed(done: Day, got: Free, said: Answer, /, *, rows: Annotated[Table, TableOver(Shape.DECISION)]) -> Signed:
    """Points of the first row that holds."""
    return decide(rows, done, got, said)


@times.rule(vi="Bảng riêng", en="A table of its own")
def fixed(month: Annotated[Number, Quantity("count", low=1, high=12)], /, *, points: Points) -> Points:
    """A share of the points for each month."""
    return points * bands(month, dict(zip(range(1, 13), range(12), strict=True))) / 11


@pytest.mark.parametrize("law", [law for law in checks.LAWS[2:11] if law is not checks.pure])
@pytest.mark.parametrize("rule", load_sector(times, Origin("times", "1")).rules.values(), ids=lambda rule: rule.id)
def test_days_levels_and_answers_pass_the_kit(law, rule):
    """Evidence and settings of every unit that is written in words are tried with values that a sheet can hold."""
    assert list(law(None, rule)) == []


small = Sector("small", vi="Điểm cố định", en="Fixed points", api=1)
People = Annotated[Number, Quantity("count", low=0, high=1000)]


@small.rule(vi="Ba điểm", en="Three points", better="higher")
def three(people: People, /, *, points: Points) -> Points:
    return points if people >= 5 else 3


@small.rule(vi="Nửa điểm", en="Half a point", better="higher")
def half(people: People, /, *, points: Points) -> Points:
    return points if people >= 5 else 0.5


@small.rule(vi="Không theo điểm chuẩn", en="Without the standard", better="higher")
def without_standard(people: People, /) -> Points:
    return 15 if people >= 5 else 0


@small.rule(vi="Sai chiều", en="The wrong way", better="lower")
def wrong_way(people: People, /, *, points: Points) -> Points:
    return points if people >= 5 else 15


@pytest.mark.parametrize("rule", load_sector(small, Origin("small", "1")).rules.values(), ids=lambda rule: rule.id)
def test_a_rule_with_fixed_points_is_tried_in_lines_that_hold_them(rule):
    assert list(checks.limited(None, rule)) == []
    assert bool(list(checks.directed(None, rule))) == (rule.id == "small.wrong_way")


def test_drawn_years_load_with_fixed_points():
    registry = Registry.of(small)

    blocs = [draw_year(seeded_tape(seed), registry).load() for seed in range(12)]

    assert any(line.rule.id.startswith("small.") for bloc in blocs for line in bloc.covenant.lines)


def test_a_figures_title_may_not_state_a_scale():
    sector = Sector("money", vi="Tiền", en="Money", api=1)
    Paid = Annotated[Number, Quantity("money", low=0, high=10**6), Text(vi="Thu (triệu đồng)", en="Revenue")]

    @sector.rule(vi="Thu", en="Revenue")
    def revenue(paid: Paid, /, *, points: Points) -> Points:
        return points if paid >= 500 else 0

    loaded = load_sector(sector, Origin("money", "1"))
    (objection,) = checks.words(SimpleNamespace(author=sector, sector=loaded), loaded.rules["money.revenue"])

    assert "`paid` states a scale" in objection
