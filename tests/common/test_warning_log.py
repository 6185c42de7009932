"""What a program that never reads `warnings` is told. Expected values are model-labelled."""

import logging
import re
import subprocess
import sys
import threading
import tomllib
from importlib.resources import files

import pytest
from attrs import evolve
from tests.support.warning_log import logged_texts

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._common.warning_log import muted
from covenant_rules._engine.rules.ready import Kind
from covenant_rules._office.cli import run
from covenant_rules.testing import invariants

FILES = m.Criterion("files", "Files", 60, rule="core.percentage")
LATE = m.Criterion("late", "Late", 40, rule="core.declining", with_={"each": 2})
RIGHT = cr.covenant_of("Covenant", [FILES, LATE])
# Its author forgot the line that gives the 40 points.
ONLY_PENALTY = m.Criterion("late", "Late", 40, lines=[m.Line(penalty="core.per_case", with_={"each": 2})])
FORGETFUL = cr.covenant_of("Covenant", [FILES, ONLY_PENALTY])
# Its author may have written the ceiling of 90 % as a fraction.
BY_TARGET = evolve(FILES, rule="core.banded", with_={"table": {"<= 0.9": 60, "> 0.9": 0}})
IN_PERCENT = {"files": m.Measure("Files", "percent", low=0, high=100, decimals=2)}
DOUBTFUL = cr.covenant_of("Covenant", [BY_TARGET, LATE], measures=IN_PERCENT)
FROM_TWENTY = evolve(BY_TARGET, with_={"table": {">= 20": 60, "< 20": 0}})
LOW_BAR = cr.covenant_of("Covenant", [FROM_TWENTY, LATE], measures=IN_PERCENT)
PERSON = "Person Seven"


def rows(rate):
    return [{"unit": PERSON, "files": rate, "late": 3}, {"unit": "other", "files": 90, "late": 1}]


def columns(rate):
    return {key: [row[key] for row in rows(rate)] for key in ("unit", "files", "late")}


def in_a_file(rate, folder):
    source = folder / "figures.csv"
    source.write_text(f"unit,files,late\n{PERSON},{rate},3\nother,90,1\n", encoding="utf-8")
    return source


ROUTES = {
    "bloc": lambda covenant, rate, _: cr.score(cr.load(covenant, reports=rows(rate))),
    "dicts": lambda covenant, rate, _: cr.score(cr.load(m.to_dict(covenant), reports=rows(rate))),
    "evaluate": lambda covenant, rate, _: cr.evaluate(covenant, {"files": rate, "late": 3}),
    "frame": lambda covenant, rate, _: cr.score(covenant, columns(rate)),
    "frame and bloc": lambda covenant, rate, _: cr.score(cr.load(covenant), columns(rate)),
    "batch": lambda covenant, rate, folder: cr.batch(covenant, in_a_file(rate, folder), folder / "scores.csv"),
}


def codes_in(texts):
    return [re.match(r"warning\[(\w+)\]", text)[1] for text in texts]


@pytest.mark.parametrize("route", ROUTES)
def test_a_right_program_logs_nothing(route, tmp_path):
    with logged_texts() as texts:
        ROUTES[route](RIGHT, 95, tmp_path)

    assert texts == []


@pytest.mark.parametrize("route", ROUTES)
def test_advice_is_logged_once_and_in_full(route, tmp_path):
    covenant = evolve(FORGETFUL, edition=route)  # which no cache of loaded covenants has
    with logged_texts() as texts:
        for _ in range(3):
            ROUTES[route](covenant, 95, tmp_path)

    assert codes_in(texts) == ["W304"]
    assert "`late` can reach only 0 of its 40" in texts[0]
    assert "core.full" in texts[0]


@pytest.mark.parametrize("route", ROUTES)
def test_a_slip_in_a_figure_is_logged_once_without_its_unit_and_value(route, tmp_path):
    with logged_texts() as texts:
        for rate in (0.45, 0.35):
            if route == "evaluate":  # alone, only a figure from 0.5 is in doubt, and only a low bar lets it be read
                cr.evaluate(LOW_BAR, {"files": rate + 0.5, "late": 3})
            else:
                ROUTES[route](RIGHT, rate, tmp_path)

    assert codes_in(texts) in (["W503"], ["W504"])
    assert not re.search(r"(?i)person|seven|[3489]5|90", texts[0])


@pytest.mark.parametrize("route", ROUTES)
def test_a_doubt_about_the_covenant_is_logged_and_its_note_can_be_pasted(route, tmp_path, capsys):
    with logged_texts() as texts:
        returned = ROUTES[route](DOUBTFUL, 95, tmp_path)
    (note,) = [text.partition("see: ")[2] for text in texts if "W319" in text]
    names = dict.fromkeys(("standings", "evaluation", "scores", "summary"), returned)

    exec(note, {"cr": cr, "covenant": DOUBTFUL, "bloc": cr.load(DOUBTFUL), **names})

    assert "asks for 0.9 %, not 90 %" in capsys.readouterr().out


@pytest.mark.parametrize("route", ROUTES)
def test_a_doubt_about_a_rule_is_logged_once_with_its_line(route, tmp_path):
    with logged_texts() as texts:
        for rate in (95, 85):
            ROUTES[route](DOUBTFUL, rate, tmp_path)

    (text,) = [text for text in texts if "W319" in text]
    assert re.search(r"line `files\S*` asks for 0.9 %, not 90 %", text)
    assert not re.search(r"(?i)person|seven|[89]5", "".join(texts))


def test_the_second_of_two_like_mistakes_is_logged_once_the_first_is_mended():
    def score(**targets):
        criteria = [
            evolve(BY_TARGET, id=name, with_={"table": {f"<= {limit}": 60, f"> {limit}": 0}})
            for name, limit in targets.items()
        ]
        measures = dict.fromkeys(targets, IN_PERCENT["files"])
        cr.score(cr.load(cr.covenant_of("Covenant", criteria, measures=measures)))

    with logged_texts() as texts:
        score(left=0.9, right=0.9)
        score(left=0.9, right=90)

    assert re.findall(r"line `(\w+)`", "".join(texts)) == ["right", "left"]


def test_no_message_that_is_logged_with_its_values_has_a_place_for_a_unit():
    """A new placeholder must be added here, once it is sure that no unit or report fills it."""
    of_rules = {
        *("at_high", "at_low", "band", "counted", "day", "description", "high", "line", "low"),
        *("meant", "name", "names", "node", "percent", "point", "points", "rule"),
        *("shared", "sum", "used", "value", "first", "measure"),
    }
    placeholders = set()
    for page in files("covenant_rules._common").joinpath("catalogue/messages").iterdir():
        for code, entry in tomllib.loads(page.read_text("utf-8")).items():
            if code.startswith(("W165", "W3")) and entry["affects_results"]:
                placeholders.update(re.findall(r"\{(\w+)", f"{entry['en']} {entry.get('detailed', '')}"))

    assert placeholders == of_rules


def test_a_line_that_a_unit_named_after_itself_is_logged_without_its_id():
    slot = m.Criterion("own", "Own", 100, registered=m.Slot("pending"))
    table = {"<= 0.9": 100, "> 0.9": 0}
    line = m.Line(id="seven", award="core.banded", with_={"table": table}, from_={"value": "files"})
    units = [m.Registration("seven", PERSON, slots={"own": m.Filling(title=PERSON, lines=[line])})]
    with logged_texts() as texts:
        bloc = cr.load(cr.covenant_of("Slot", [slot], measures=IN_PERCENT), registrations=units)
        cr.score(bloc)

    assert "W319: line `seven` asks for 0.9 %" in "".join(map(str, bloc.warnings))
    assert codes_in(texts) == ["W319"]
    assert "seven" not in texts[0].lower()


def test_a_frame_logs_nothing_about_the_reports_and_units_that_it_replaces():
    with_a_slip = cr.load(RIGHT, reports=rows(0.45))
    without_units = cr.load(m.to_yaml(RIGHT).encode())
    with logged_texts() as texts:
        cr.score(with_a_slip, columns(95))
        cr.score(without_units, columns(95))

    assert [warning.code for warning in with_a_slip.warnings] == ["W504"]
    assert "W306" in [warning.code for warning in without_units.warnings]
    assert texts == []


def test_check_and_files_log_no_advice():
    with logged_texts() as texts:
        checked = cr.check(FORGETFUL, reports=rows(0.45))
        from_text = cr.load(m.to_yaml(FORGETFUL).encode(), reports=rows(95))
        cr.score(from_text)

    assert {"W304", "W504"} <= {problem.code for problem in checked}
    assert "W304" in {warning.code for warning in from_text.warnings}
    assert texts == []


def test_a_warning_at_the_covenant_that_names_a_unit_is_logged_without_it():
    slot = m.Criterion("own", "Own", 100, registered=m.Slot("pending", with_={"target": 0.95, "below": "nothing"}))
    filling = m.Filling(title="Rate", indicator=m.Indicator("files", "higher"))
    units = [m.Registration("seven", PERSON, slots={"own": filling})]
    with logged_texts() as texts:
        bloc = cr.load(cr.covenant_of("Slot", [slot], measures=IN_PERCENT), registrations=units)
        cr.score(bloc)

    assert any(warning.span.file == "covenant" and "seven" in str(warning) for warning in bloc.warnings)
    assert texts
    assert "seven" not in "".join(texts).lower()


@pytest.mark.slow
def test_no_ready_criterion_logs_advice_that_its_user_cannot_follow():
    registry = cr.Registry.discover()
    criteria = [
        ready
        for plugin in registry.plugins
        for ready in registry.sector(plugin.sector).ready.values()
        if ready.kind is Kind.CRITERION and ready.cases
    ]
    with logged_texts() as texts:
        for ready in criteria:
            case = ready.cases[0]
            points = 10 if ready.points is None else ready.points
            cr.load(cr.covenant_of("Ready", [m.Criterion("1", "Ready", points, use=ready, with_=case.get("with"))]))

    assert len(criteria) > 100
    assert texts == []


def test_a_filter_silences_the_advice_on_one_criterion():
    second = evolve(ONLY_PENALTY, id="errors")
    with logged_texts() as texts:
        logging.getLogger("covenant_rules.warnings").addFilter(lambda record: "`late`" not in record.getMessage())
        cr.load(cr.covenant_of("Covenant", [ONLY_PENALTY, second]))

    assert codes_in(texts) == ["W304"]
    assert "`errors`" in texts[0]


def test_a_command_shows_a_warning_and_does_not_log_it_too(tmp_path, capsys):
    (tmp_path / "covenant.yaml").write_text(m.to_yaml(RIGHT), encoding="utf-8")
    command = ["batch", tmp_path / "covenant.yaml", "--in", in_a_file(0.45, tmp_path), "--out", tmp_path / "scores.csv"]
    with logged_texts() as texts:
        code = run([*map(str, command)])
        cr.load(FORGETFUL)  # the program that called the command is told as before

    assert code == 0
    assert capsys.readouterr().err.count("W504") == 1
    assert codes_in(texts) == ["W304"]


def test_a_command_in_another_thread_mutes_only_itself():
    has_begun, may_end = threading.Event(), threading.Event()

    def command():
        with muted():
            has_begun.set()
            may_end.wait(20)

    thread = threading.Thread(target=command)
    with logged_texts() as texts:
        thread.start()
        has_begun.wait(20)
        cr.score(cr.load(RIGHT, reports=rows(0.45)))
        with muted():  # a second command, which begins later and ends later
            may_end.set()
            thread.join()
        cr.score(cr.load(DOUBTFUL, reports=rows(95)))

    assert codes_in(texts) == ["W504", "W319"]


@pytest.mark.slow
def test_the_figures_that_the_invariants_draw_are_not_logged():
    run_invariant = invariants(RIGHT, total=(0, 100))
    with logged_texts() as texts:
        for invariant in run_invariant.pytestmark[0].args[1]:
            run_invariant(invariant)

    assert texts == []


@pytest.mark.slow
def test_a_plain_script_sees_the_log_on_stderr():
    script = (
        "import covenant_rules as cr\n"
        "rate = cr.Criterion('rate', 'Rate', 60, rule='core.percentage')\n"
        "print(cr.evaluate(rate, {'agreed:rate': 70, 'note': 'The council'}).decimal)"
    )
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, encoding="utf-8", check=True)

    assert done.stdout.strip() == "70.00"
    assert done.stderr.startswith("warning[W645]")


def test_a_right_program_has_no_warning_at_all():
    assert cr.load(RIGHT, reports=rows(95)).warnings == ()
    assert cr.check(RIGHT) == cr.check(m.to_dict(RIGHT)) == ()


def test_empty_reports_and_files_still_draw_the_warnings_of_units_and_source():
    assert [problem.code for problem in cr.check(RIGHT, reports=[]) if problem.code == "W306"] == ["W306"]
    assert {problem.code for problem in cr.check(m.to_yaml(RIGHT).encode())} == {"W306", "W315"}
