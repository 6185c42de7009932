"""The classes of the months or quarters of a bloc, for the year's conditions and for accounts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from covenant_rules._common.semantics import all_undone
from covenant_rules._engine.awards.conclude import decide_rules
from covenant_rules._engine.awards.in_periods import Outcome
from covenant_rules._engine.awards.term_outcomes import noted_outcomes
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.model.policy import ClassedTerm
from covenant_rules._engine.scoring.score import score


def outcomes_in(bloc: Bloc, stage: str, term: ClassedTerm) -> Mapping[str, Outcome]:
    """Return the classes that each unit may get in *term*. It is decided only if nobody has done so yet."""
    standings = score(bloc, stage=stage, period=term.name)
    noted = noted_outcomes(standings)
    if all_undone() not in noted:
        decide_rules(standings, term.policy)
    return noted[all_undone()]


def classes_by_term(bloc: Bloc, stage: str, unit: str) -> Iterator[tuple[ClassedTerm, str]]:
    """Yield each term inside the time of *bloc* in which *unit* has a class for certain, with that class."""
    for term in bloc.awards.terms if bloc.awards else ():
        outcome = outcomes_in(bloc, stage, term).get(unit, ())
        if len(outcome) == 1:
            yield from ((term, name) for name in outcome if name is not None)
