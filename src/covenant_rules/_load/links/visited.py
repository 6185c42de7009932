"""The sources that one call of `load` has opened so far, so that each is opened once and a cycle is seen."""

from __future__ import annotations

from pathlib import Path

from attrs import frozen

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.scoring.standing import Standings


@frozen
class Recorded:
    """A source that is a record: its standings, and the public key that its signature fits."""

    standings: Standings
    signer: str | None


# By folder, and whether its awards are read. None stands for a year that is still being loaded.
Visited = dict[tuple[Path, bool], Recorded | Bloc | CovenantError | None]
