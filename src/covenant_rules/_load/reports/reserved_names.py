"""Warn of a measure whose id, such as `note` or `stage`, means something else as the header of a column."""

from __future__ import annotations

from covenant_rules._compiler.documents.problems import Problems
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._load.tabular.cells import OPTIONAL_COLUMNS, UNIT

RESERVED_NAME = "W575"


def check_reserved_names(bloc: Bloc, problems: Problems) -> None:
    """Warn of each such measure, unless its figures came in another way, as in a form or a long table."""
    for name in (UNIT, *OPTIONAL_COLUMNS):
        if name not in bloc.covenant.measures or _is_reported(name, bloc):
            continue
        # Point at its entry under `measures`. A graded criterion has none, since its own id names its measure.
        path = problems.places.nodes.get(name, ("measures", name))
        problems.add(RESERVED_NAME, path, measure=name)


def _is_reported(measure: str, bloc: Bloc) -> bool:
    keys = (key for report in bloc.reports for key in report.values)
    return any(key.partition("@")[0] == measure for key in keys)
