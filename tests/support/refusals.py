"""Opening a year whose input is refused, to see what it was told."""

import covenant_rules as cr


def opened(load, *arguments, **keywords):
    """Return the bloc that *load* returns, or else the one that its error carries."""
    try:
        return load(*arguments, **keywords)
    except cr.SpecError as error:
        if error.bloc is None:
            raise
        return error.bloc


def told(bloc):
    """Return the codes of the refusals of *bloc*, and of its warnings that affect results."""
    return [problem.code for problem in (*bloc.refusals, *bloc.warnings) if problem.affects_results]
