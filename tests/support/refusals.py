"""Opening a year whose input is refused, to see what it was told."""

from attrs import evolve

import covenant_rules as cr


def opened(load, *arguments, **keywords):
    """Return the bloc that *load* returns, or else the one that its error carries."""
    try:
        return load(*arguments, **keywords)
    except cr.SpecError as error:
        if error.bloc is None:
            raise
        return error.bloc


def load_as_read(*arguments, **keywords):
    """Load a year whose refusals stand first among its warnings, so that it can be scored as it was read."""
    bloc = opened(cr.load, *arguments, **keywords)
    return evolve(bloc, warnings=(*bloc.refusals, *bloc.warnings), refusals=()) if bloc.refusals else bloc


def told(bloc):
    """Return the codes of the refusals of *bloc*, and of its warnings that affect results."""
    return [problem.code for problem in (*bloc.refusals, *bloc.warnings) if problem.affects_results]
