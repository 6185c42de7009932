"""Another author's plugin keeps its version while ours are upgraded.

The earlier release runs `write FOLDER`. Today's code runs `check FOLDER`, which prints what no longer holds.
"""

import gc
import shutil
import sys
from pathlib import Path

from tests.upgrade import corrected_years, province, releases, routes
from tests.upgrade.ready_years import profile_settings, years_of_profiles

import covenant_rules as cr

try:
    from covenant_rules._testing import kit
    from covenant_rules._testing.subject import subject
except ImportError:  # up to 0.24.0
    from covenant_rules.testing.subject import subject

    from covenant_rules.testing import kit

SECTOR = province.sector.id
MODULE = "covenant_rules_province"
PROJECT = {"name": MODULE, "version": "1.0", "entry-points": {"covenant_rules": {SECTOR: MODULE}}}
YEARS = "years.json"


def write(folder):
    ours = cr.Registry.discover()
    shipped = {
        "rules": [name for sector in ours.sectors.values() for name in sector.editions],
        "criteria": {ready.id: profile_settings(ready) for ready in ours.ready_criteria},
    }
    routes.write_json(folder / MODULE / "shipped.json", shipped)
    shutil.copy(province.__file__, folder / MODULE / "__init__.py")
    releases.write_metadata(PROJECT, folder)
    sys.path.append(str(folder))
    kit.commit(subject(SECTOR))

    criteria = {f"{SECTOR}.{province.own_name(ready.id)}": ready for ready in ours.ready_criteria}
    years = []
    for parts in [*years_of_profiles(criteria), _year_of_callers()]:
        bloc = cr.load(**parts)
        decided = routes.decisions(cr.score(bloc))
        years.append({"parts": parts, "decided": decided, "record": cr.record(bloc).decode()})
    routes.write_json(folder / YEARS, years)


def _year_of_callers():
    """Return a year whose rules call the two core rules that 0.25.0 corrected, with figures that both read alike."""
    settings = {"core.achievement@1": {"target": 80}, "core.scaled@1": {"worst": 0, "best": 80}}
    criteria = [
        {
            "id": str(number),
            "title": name,
            "points": 10,
            "rule": f"{SECTOR}.{province.own_name(name)}",
            "with": with_,
            "from": {"actual": "result"},
        }
        for number, (name, with_) in enumerate(settings.items(), start=1)
    ]
    measures = {"result": {"title": "Kết quả", "unit": "count", "low": 0, "high": 1000}}
    return {
        "path": corrected_years.covenant(criteria) | {"measures": measures},
        "registrations": {"covenant": "cum", "units": [{"unit": "an", "title": "An"}]},
        "reports": [{"unit": "an", "measure": "result", "value": 40}],
    }


def check(folder):
    from covenant_rules._testing.published import Publication  # 0.7.0 lacks it

    sys.path.append(str(folder))
    publication = Publication(subject(SECTOR))
    for change in filter(None, map(publication.change, publication.names)):
        print(change)
    for year in routes.read_json(folder / YEARS):
        try:
            _check_year(year)
        except cr.CovenantError as error:
            _print(error.diagnostics)


def _check_year(year):
    verification = cr.verify(year["record"].encode())
    bloc = cr.load(**year["parts"])
    _print(warning for warning in bloc.warnings if warning.code == "W206")
    if not verification.corrections and routes.decisions(cr.score(bloc)) != year["decided"]:
        print("an open year has other results")


def _print(diagnostics):
    for one in diagnostics:
        print(one.code, one.message("en"))


if __name__ == "__main__":
    gc.set_threshold(100_000)
    action = {"write": write, "check": check}[sys.argv[1]]
    action(Path(sys.argv[2]))
