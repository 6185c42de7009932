"""What an office stored before the upgrade. The earlier release runs this, in a process of its own.

It prints its ready definitions. Then it reads the folder of a case from each line, and prints whether it took that year.
"""

import gc
import io
import json
import pickle
import shutil
import sys
import warnings
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from pathlib import Path
from random import Random

from tests.upgrade import corrected_years, linked_years, routes
from tests.upgrade.ready_years import ready_years

import covenant_rules as cr

try:
    from covenant_rules._office.cli import run
except ImportError:
    try:
        from covenant_rules.cli import run
    except ImportError:  # the first release
        from covenant_rules.cli.app import run


def store(case):
    """Write all that the release can make of the year in *case*, and what it decides on each route."""
    bloc = routes.from_folder(case)
    stages = list(routes.decisions_by_stage(bloc))
    dice = Random(case.name)
    dice.shuffle(stages)
    recorded_stages = {"folder": stages[0], "rows": stages[-1]}
    answers = {"decided": {}, "failed": {}}
    (case / routes.RECORDS).mkdir()
    # The two dearest routes take turns.
    skipped = dice.choice(["workbook", "next-year"])
    if case.name in corrected_years.WITHOUT_FORM:
        skipped = "form"
    for route, read in routes.ROUTES.items():
        if route == skipped:
            continue
        with _noting_failure(answers, route):
            if route in WRITERS:
                WRITERS[route](case, bloc)
            opened = read(case)
            answers["decided"][route] = routes.decisions_by_stage(opened)
            if route in recorded_stages:
                _write_record(case, route, opened, recorded_stages[route])
    with _noting_failure(answers, "linked"):
        (case / routes.LINKED).write_bytes(cr.record(linked_years.drawing_on(case / routes.YEAR)))
    routes.write_json(case / routes.ANSWERS, answers)


@contextmanager
def _noting_failure(answers, route):
    """What did not work then, for whatever reason, cannot be broken by the upgrade."""
    try:
        yield
    except Exception as error:
        answers["failed"][route] = f"{type(error).__name__}: {error}"[:400]


def _write_record(case, route, bloc, stage):
    path = case / routes.RECORDS / f"{route}.{stage}.json"
    if "record" in cr.__all__:
        path.write_bytes(cr.record(bloc, stage=stage))
    else:
        _command("record", case / routes.YEAR, "--stage", stage, "--out", path)


def _write_form(case, bloc):
    stage = routes.stages_of(bloc)[0]
    cr.write_form(bloc, case / routes.FORM, stage=stage, prefill=stage)


def _write_workbook(case, _bloc):
    folder = case / routes.WORKBOOK
    shutil.copytree(case / routes.YEAR, folder)
    for path in folder.glob("*.yaml"):
        path.unlink()
    _command("sheet", case / routes.YEAR, "--out", folder / "covenant.xlsx")


def _edit_in_excel(case, rule, numbers):
    """Replace the year by its workbook, edited as an office would."""
    _write_workbook(case, None)
    corrected_years.correct_and_renumber(case / routes.WORKBOOK / "covenant.xlsx", rule, numbers)
    shutil.rmtree(case / routes.YEAR)
    (case / routes.WORKBOOK).rename(case / routes.YEAR)


def _change_headings(case, titles):
    """Replace the year's table by a filled form, and then give its headings these *titles*."""
    year = case / routes.YEAR
    bloc = cr.load(year)
    (year / "reports.csv").unlink()
    (year / "reports").mkdir()
    cr.write_form(bloc, year / "reports/form.xlsx", prefill="final")
    covenant = routes.read_json(year / "covenant.yaml")
    for heading, title in zip(covenant["contents"][0]["criteria"], titles, strict=True):
        heading["title"] = title
    routes.write_json(year / "covenant.yaml", covenant)


def _write_pickle(case, bloc):
    (case / routes.PICKLE).write_bytes(pickle.dumps(bloc))


def _write_next_year(case, _bloc):
    _command("next-year", case / routes.YEAR, "--out", case / routes.NEXT_YEAR, "--edition", "2027")


WRITERS = {"form": _write_form, "workbook": _write_workbook, "pickle": _write_pickle, "next-year": _write_next_year}


def _command(*arguments):
    printed = io.TextIOWrapper(io.BytesIO(), encoding="utf-8")
    with redirect_stdout(printed), redirect_stderr(printed):
        status = run([*map(str, arguments), "--lang", "en"])
    if status:
        printed.seek(0)
        raise RuntimeError(printed.read()[-380:])


def main():
    warnings.simplefilter("ignore")
    gc.set_threshold(100_000)
    years = ready_years()
    print(json.dumps({name: list(ways) for name, ways in years.items()}), flush=True)
    for line in sys.stdin:
        case = Path(line.strip())
        name, _, way = case.name.partition("+")
        refusal = None
        try:
            if name in years:
                years[name][way](case)
            if name in corrected_years.EDITS:
                _edit_in_excel(case, *corrected_years.EDITS[name])
            if name in corrected_years.NEW_HEADINGS:
                _change_headings(case, corrected_years.NEW_HEADINGS[name])
            store(case)
        except cr.CovenantError as error:
            refusal = error.diagnostics[0].code
        print(json.dumps(refusal), flush=True)


if __name__ == "__main__":
    main()
