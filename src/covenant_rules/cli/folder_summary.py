"""What `score` says about many folders: their diagnostics, their leaders, and the closing lines."""

from __future__ import annotations

import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from attrs import Factory, define

from covenant_rules.files.loading_steps import NO_UNITS
from covenant_rules.folders.results import FolderRow, ScoredFolder
from covenant_rules.scoring.scorecard import Status
from covenant_rules.text.diagnostics import render_diagnostics
from covenant_rules.text.language import Language, number_text, say, without_control_characters
from covenant_rules.text.stages import is_half_year, stage_name

MAX_NAMED = 5


@define
class Summary:
    """Counts folders as they pass; *stage* is the one that was asked for."""

    language: Language
    stage: str | None
    folders: int = 0
    units: int = 0
    waiting: list[str] = Factory(list)
    warned: list[str] = Factory(list)
    faulty: list[str] = Factory(list)

    def follow(self, folders: Iterable[ScoredFolder]) -> Iterator[ScoredFolder]:
        """Yield *folders*, and write to stderr those diagnostics of each that can affect results."""
        for scored in folders:
            problems = [problem for problem in scored.diagnostics if problem.affects_results]
            if problems:
                messages = "\n\n".join(render_diagnostics(problems, self.language))
                sys.stderr.write(without_control_characters(f"{scored.folder}:\n{messages}\n\n"))
            if scored.errors:
                self.faulty.append(scored.folder)
            elif problems:
                self.warned.append(scored.folder)
            if scored.rows:
                self.folders += 1
                self.units += len(scored.rows)
            if self._is_waiting(scored):
                self.waiting.append(scored.folder)
            yield scored

    def show(self) -> None:
        """Write the closing lines to stderr."""
        lines = [say("folders.scored", self.language, self.folders, self.units)]
        groups = {"waiting": self.waiting, "warned": self.warned, "faulty": self.faulty}
        for key, names in groups.items():
            count = f"{len(names)} ({_first_names(names)})" if names else "0"
            lines.append(say(f"folders.{key}", self.language, count))
        sys.stderr.write(without_control_characters("\n".join(lines) + "\n"))

    def _is_waiting(self, scored: ScoredFolder) -> bool:
        if not scored.rows:
            return not scored.errors and any(
                problem.code == NO_UNITS for problem in scored.diagnostics
            )
        if self.stage is None and is_half_year(scored.rows[0].stage):
            return True
        return any(row.status == Status.PENDING for row in scored.rows)


def leader_lines(folders: Iterable[ScoredFolder], language: Language) -> Iterator[str]:
    """Yield a line for each bloc, with the units in its first place."""
    for scored in folders:
        blocs = defaultdict[str | None, list[FolderRow]](list)
        for row in scored.rows:
            blocs[row.bloc].append(row)
        for bloc, rows in blocs.items():
            name = f"{scored.folder}, {bloc}" if bloc else scored.folder
            marks = [stage_name(rows[0].stage).in_(language)]
            if rows[0].themed:
                marks.append(say("folders.column_themed", language).lower())
            leaders = [_leader(row, language) for row in rows if row.rank == 1]
            first = _first_names(leaders) or say("folders.no_leader", language)
            yield f"{name} ({', '.join(marks)}): {first}\n"


def _leader(row: FolderRow, language: Language) -> str:
    if row.total is None:
        return row.title
    decimals = -int(row.total.as_tuple().exponent)
    return f"{row.title}, {number_text(Fraction(row.total), language, decimals)}"


def _first_names(names: Sequence[str]) -> str:
    more = "; …" if len(names) > MAX_NAMED else ""
    return "; ".join(names[:MAX_NAMED]) + more
