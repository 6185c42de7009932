"""One database of approved years that a correction refuses: the head must still reach each, fix it and publish.

The earlier release runs `write DATA CASE ...`, and today's code `check DATA`, which prints what fails.
"""

import re
import shutil
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.upgrade import routes
from tests.upgrade.server_years import BLOCS, check, start

import covenant_rules as cr


def write(data, cases):
    start(data)
    from server.tests.people import Bloc

    blocs = {}
    for case in cases:
        with TemporaryDirectory() as scratch:
            folder = shutil.copytree(case / routes.YEAR, Path(scratch, routes.YEAR))
            units = _register(folder, case.name)
            bloc = Bloc.from_folder(folder)
        bloc.enter("@head").approve(*units)
        assert set(bloc.statuses()) == {"approved"}, case.name
        blocs[case.name] = {"year": bloc.year.pk, "totals": {unit: str(bloc.total(unit)) for unit in units}}
    routes.write_json(data / BLOCS, blocs)


def _register(folder, name):
    """Give the covenant an id of its own and registered units, as a server needs; return these."""
    bloc = cr.load(folder)
    units = [result.unit for result in cr.score(bloc)]
    parts = cr.definition(bloc)
    parts["registrations"] = parts["registrations"] or {"units": [{"unit": unit, "title": unit} for unit in units]}
    for part in ("covenant", "registrations", "awards"):
        if parts[part]:
            routes.write_json(folder / f"{part}.yaml", parts[part] | {"covenant": name})
    return units


def _fix_and_publish(before):
    from covenant_rules_server.models import Year
    from covenant_rules_server.state.refusals import withholds_points
    from covenant_rules_server.state.snapshots import Snapshot
    from server.tests.people import Bloc

    bloc = Bloc(Year.objects.get(pk=before["year"]))
    head = bloc.enter("@head")
    totals = before["totals"]
    for page in ("", "setup", "setup/texts", "setup/classes", "history", f"units/{next(iter(totals))}"):
        assert head.get(page).status == 200, f"the page /{page} is locked"
    if any(withholds_points(Snapshot.of(bloc.round), unit) for unit in totals):  # no one fix fits these
        assert re.search("không (được )?nhận", head.get().text), "it does not say what to mend"
        assert "/results/" not in head.publish().url, "it is published with a refused rule or figure"
        return
    # The server keeps figures and not their files, so a refused table of reports leaves nothing to fix.
    if head.get("export").status != 200:
        assert head.get("papers").status == 409, "papers are given without the awards"
        assert "/results/" not in head.publish().url, "it is published without the awards"
        head.change("setup/texts", {"awards": ""})  # the one fix that fits any refusal of awards
    assert {unit: str(bloc.total(unit)) for unit in totals} == totals, "a total has changed"
    assert "/results/" in head.publish().url, "it cannot be published on its approvals"


if __name__ == "__main__":
    action, folder, *chosen = sys.argv[1:]
    if action == "write":
        write(Path(folder), map(Path, chosen))
    else:
        check(Path(folder), _fix_and_publish)
