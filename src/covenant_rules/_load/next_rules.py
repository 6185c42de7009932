"""Next year's rules for months or quarters, where they changed during the year: the last ones hold all year.

An *entry* is one item of `periods` in the awards. A *series* is the terms of one length, such as the quarters, that
have equal rules. Months and quarters may both have classes, and then each length has its own last series.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from copy import deepcopy

from attrs import frozen

from covenant_rules._common.diagnostics import Diagnostic, diagnostic, errors_among
from covenant_rules._common.language import Text
from covenant_rules._compiler.covenant.scope import LineScope
from covenant_rules._compiler.covenant.tables import COVERS_PART_OF_YEAR, NOT_ASKED, is_mark
from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._compiler.documents.problems import Problems
from covenant_rules._compiler.policy.builder import compile_policy
from covenant_rules._compiler.policy.ready import expand_awards
from covenant_rules._engine.compiled.bloc import Bloc, tie_and_award_figures
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.model.policy import ClassedTerm
from covenant_rules._engine.model.terms import ALWAYS
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.scoring.participation import periods_unread
from covenant_rules._engine.scoring.periods import Term, kind_of_term, terms_of
from covenant_rules._load.next_table import measure_names
from covenant_rules._load.next_values import Values
from covenant_rules._load.year_files import AWARDS
from covenant_rules._load.year_parts import read_document

RULES_SPREAD = "W748"
RULES_KEPT = "W749"

# Two lengths of terms; the others are `quarter` and `half_year`.
_SINGLE = "single"  # one period of the covenant
_RANGE = "period"  # a term that the calendar has no name for, such as the semester `t1..t5`


@frozen
class _Series:
    """The *terms* of one *length* that have the same written *rules*, in the order of the year."""

    rules: Values
    length: str
    terms: tuple[Term, ...]

    @property
    def periods(self) -> list[str]:
        return [period for term in self.terms for period in term.periods]


def with_last_rules(awards: Values, bloc: Bloc, warnings: list[Diagnostic]) -> Values:
    """Return next year's *awards*, in which the last rules of the periods of *bloc* replace the earlier ones.

    All stay as they are if the result would not load, as where a condition names a month that would lose its classes.
    Either outcome is added to *warnings*, and so is a test of a mark that next year lacks.
    """
    if bloc.awards is None:
        return awards
    old = _series_of(awards.get("periods", ()), bloc.awards.terms)
    new = _with_last_series_spread(old, bloc.covenant)
    spread = [series for series in new if series not in old]
    if spread:
        changed = awards | {"periods": [_entry_of(series, bloc.covenant) for series in new]}
        if _error_codes(changed, bloc) - _error_codes(awards, bloc):
            warnings.append(diagnostic(RULES_KEPT))
            return awards
        awards = changed
    warnings.extend(_spread_warning(series, old) for series in spread)
    keeps_earlier_rules = any(_may_be_repealed(series, new, bloc.covenant) for series in new)
    if keeps_earlier_rules or _tests_ended_mark(awards, bloc):
        warnings.append(diagnostic(RULES_KEPT))
    return awards


def _tests_ended_mark(awards: Values, bloc: Bloc) -> bool:
    """Say whether the written *awards* still test the mark of a criterion that has ended, as with `work@q1`.

    Such a test stays, and the new year is refused until it is corrected. Without it, that period would go untested.
    """
    covenant = bloc.covenant
    tested = {name.partition("@")[0] for name in tie_and_award_figures(bloc)}
    still_named = {name.partition("@")[0] for name in measure_names(awards)}
    return any(
        is_mark(measure, covenant) and covenant.period_ids[-1] in periods_unread(covenant, measure)
        for measure in tested & still_named
    )


def _series_of(entries: Sequence[Values], classed: Sequence[ClassedTerm]) -> list[_Series]:
    """Return the series of the *classed* terms. Written *entries* that differ only in `of` count as one."""
    rules = [{key: entry[key] for key in entry if key != "of"} for entry in entries]
    # In `of: [t1..t9, t10..t12]` the second semester is a quarter only by chance.
    with_ranges = {term.entry for term in classed if term.kind == _RANGE and len(term.periods) > 1}
    terms = defaultdict[tuple[int, str], list[Term]](list)
    for term in classed:
        length = _SINGLE if len(term.periods) == 1 else term.kind
        if term.entry in with_ranges:
            length = _RANGE
        first_equal = rules.index(rules[term.entry])
        terms[first_equal, length].append(Term(term.name, term.title, term.periods))
    return [_Series(rules[entry], length, tuple(own)) for (entry, length), own in terms.items()]


def _with_last_series_spread(series: Sequence[_Series], covenant: Covenant) -> list[_Series]:
    """Return *series* without those that a later one has replaced. That one takes over their part of the year."""
    result = list(series)
    for last in sorted(series, key=lambda each: _end_of(each, covenant), reverse=True):
        if last in result and _can_spread(last, result, covenant):
            replaced = [each for each in result if _is_replaced(each, last, result, covenant)]
            terms = tuple(_terms_after_spreading(last, replaced, covenant))
            result[result.index(last)] = _Series(last.rules, last.length, terms)
            result = [each for each in result if each not in replaced]
    return result


def _can_spread(last: _Series, series: Sequence[_Series], covenant: Covenant) -> bool:
    """Say whether *last* began after all other *series* of its length had ended.

    Rules that take turns do not spread, such as those for every third month. Nor do those of semesters.
    """
    others = [each for each in series if each.length == last.length and each != last]
    start = _start_of(last, covenant)
    return last.length != _RANGE and all(_end_of(each, covenant) < start for each in others)


def _is_replaced(
    earlier: _Series, last: _Series, series: Sequence[_Series], covenant: Covenant
) -> bool:
    """Say whether *last*, which can spread, has taken the place of another of the *series*."""
    if earlier.length == last.length:
        return earlier != last
    others = {period for each in series if each != earlier for period in each.periods}
    is_half_year_review = earlier.length in ("half_year", _RANGE) and others >= set(earlier.periods)
    if is_half_year_review:  # its months have classes too, so it stands beside them and not before
        return False
    # An office that goes over to quarters in May has classed April, which lies in its first quarter.
    end_of_first_term = covenant.period_ids.index(last.terms[0].periods[-1])
    alike = [each for each in series if each.length == earlier.length]
    has_ended = all(_end_of(each, covenant) < end_of_first_term for each in alike)
    reachable = {period for term in _terms_like(last, covenant) for period in term.periods}
    return has_ended and reachable >= set(earlier.periods)


def _terms_after_spreading(
    last: _Series, replaced: Sequence[_Series], covenant: Covenant
) -> Iterator[Term]:
    """Yield the terms of *last*, and those in the time of the series that it has *replaced*.

    Terms without classes stay so, as a summer does. But if *last* runs unbroken to the end of the year, the terms
    before the first classed one get its rules, since classes were brought in during the year.
    """
    ruled: set[str | None] = {period for each in (last, *replaced) for period in each.periods}
    order = covenant.period_ids
    if tuple(last.periods) == order[order.index(last.periods[0]) :]:
        ruled.update(order[: min(map(order.index, ruled))])
    return (term for term in _terms_like(last, covenant) if not ruled.isdisjoint(term.periods))


def _terms_like(series: _Series, covenant: Covenant) -> Iterator[Term]:
    """Yield all terms of *covenant* that have the length of *series*, in the order of the year."""
    position = covenant.period_ids.index
    for term in sorted(terms_of(covenant).values(), key=lambda term: position(term.periods[0])):
        length = _SINGLE if len(term.periods) == 1 else kind_of_term(covenant, term)
        if length == series.length:
            yield term


def _start_of(series: _Series, covenant: Covenant) -> int:
    """Return the position of the period in which *series* begins; for a review of the whole year, the first."""
    own = covenant.period_ids.index(series.periods[0])
    days = covenant.periods[own].valid
    for position, period in enumerate(covenant.periods[:own]):
        if ALWAYS not in (days, period.valid) and period.valid.meets(days):
            return position
    return own


def _end_of(series: _Series, covenant: Covenant) -> int:
    return covenant.period_ids.index(series.periods[-1])


def _may_be_repealed(earlier: _Series, series: Sequence[_Series], covenant: Covenant) -> bool:
    """Say whether *earlier* held for one stretch of the year, after which others of its length have other rules."""
    end = _end_of(earlier, covenant)
    is_one_stretch = len(earlier.periods) == end - _start_of(earlier, covenant) + 1
    return is_one_stretch and any(
        each.length == earlier.length and _end_of(each, covenant) > end for each in series
    )


def _entry_of(series: _Series, covenant: Covenant) -> Values:
    """Return *series* as it is written. An entry without `of` holds in every period."""
    names = [term.name for term in series.terms]
    rules = deepcopy(series.rules)  # months and quarters may have equal ones
    return rules if tuple(names) == covenant.period_ids else {"of": names} | rules


def _spread_warning(spread: _Series, old: Sequence[_Series]) -> Diagnostic:
    (before,) = (each for each in old if (each.rules, each.length) == (spread.rules, spread.length))
    added = [term.title for term in spread.terms if term not in before.terms]
    return diagnostic(RULES_SPREAD, last=before.terms[-1].title, periods=Text.joined(", ", added))


def _error_codes(awards: Values, bloc: Bloc) -> set[str]:
    """Return the codes of the errors that the written *awards* have in *bloc*.

    A test of a criterion's points or mark outside its dates is left out, since next year has the last table all year.
    """
    diagnostics: list[Diagnostic] = []
    document = read_document(AWARDS, Given(AWARDS, awards), diagnostics, {})
    if document is not None:
        problems = Problems(document.places, diagnostics)
        covenant = bloc.covenant
        scope = LineScope(
            Registry.discover(), problems, dict(covenant.measures), dict(covenant.computed)
        )
        compile_policy(expand_awards(document, scope), bloc, problems)
    return {error.code for error in errors_among(diagnostics)} - {COVERS_PART_OF_YEAR, NOT_ASKED}
