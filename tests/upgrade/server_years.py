"""One database across an upgrade: each bloc has a published year, and the next in progress.

The earlier release runs `write DATA CASE ...`, and today's code `check DATA`, which prints what fails.
Each uses the helpers of its own server's tests, which can be imported only once Django is set up.
"""

import shutil
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from covenant_rules_server.environment import configure
from django.core.management import call_command
from tests.upgrade import routes

import covenant_rules as cr

BLOCS = "blocs.json"
PAGES = ("", "setup", "setup/links", "units/unit-1", "history", "preview")


def write(data, cases):
    start(data)
    blocs = {}
    for case in cases:
        with TemporaryDirectory() as scratch:
            years = _two_years(case, shutil.copytree(case / routes.YEAR, Path(scratch, routes.YEAR)))
        if years:
            blocs[case.name] = {bloc.year.pk: _seen(bloc) for bloc in years}
    routes.write_json(data / BLOCS, blocs)


def _two_years(case, folder):
    """Publish the year with the figures that meet its targets, and begin the next; none if the release cannot."""
    from server.tests.people import Bloc

    (folder / "reports.csv").unlink()
    for path in folder.glob("*.yaml"):
        part = routes.read_json(path)
        part["covenant"] = case.name.replace("+", "-")
        if "units" in part:
            del part["units"][1:]
        routes.write_json(path, part)
    figures = {row["measure"]: row["value"] for row in routes.read_json(case / routes.ROWS) if row["stage"] == "self"}
    first = Bloc.from_folder(folder)
    head = first.enter("@head")
    page = first.enter("unit-1").fill("unit-1", figures)
    assert first.total("unit-1") is not None, page.text
    if not _publishes(head):
        return []
    head.post("next-year")
    second = Bloc(first.year.successors.get())
    second.enter("unit-1").fill("unit-1", figures)
    return [first, second]


def check(data, go_on):
    blocs = routes.read_json(data / BLOCS)
    assert blocs, "the release published no year"
    with TemporaryDirectory() as scratch:
        start(shutil.copytree(data, Path(scratch, "data")))
        for name, years in blocs.items():
            try:
                go_on(years)
            except (AssertionError, cr.CovenantError) as error:
                print(name, *str(error).split())


def _go_on(years):
    from covenant_rules_server.models import Year
    from server.tests.people import Bloc

    for number, before in years.items():
        bloc = Bloc(Year.objects.get(pk=number))
        today = _seen(bloc)
        assert today == before, f"was {before}, and is {today}"
    head = bloc.enter("@head")
    assert _publishes(head), "the year in progress cannot be published"
    head.post("next-year")
    assert bloc.year.successors.exists(), "the third year cannot be opened"


def start(data):
    configure(data)
    call_command("upgrade", verbosity=0)


def _seen(bloc):
    head = bloc.enter("@head")
    return {
        "pages": [head.get(page).status for page in PAGES],
        "total": str(bloc.total("unit-1")),
        "statuses": bloc.statuses(),
    }


def _publishes(head):
    head.approve("unit-1")
    return "/results/" in head.publish().url


if __name__ == "__main__":
    action, folder, *chosen = sys.argv[1:]
    if action == "write":
        write(Path(folder), map(Path, chosen))
    else:
        check(Path(folder), _go_on)
