"""The part `signed` of a record: the totals and classes of each month or quarter that its chain has decided.

It has a mapping for each covenant and year, such as `{"staff 2026-01-01": {"t1..t3": {"lan": "96.5 top"}}}`.
Results are always computed from the input. The part serves only to refuse a decision that rests on other results
than those that were signed.
"""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules._common.diagnostics import Diagnostic, ReportError, diagnostic
from covenant_rules._common.language import Text, exact_text, word
from covenant_rules._engine.awards.conclude import conclude_as_decided
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.model.policy import Policy
from covenant_rules._engine.scoring.periods import Term, term_named
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._records.record import Json, Record, RecordError, continuing, cut, plain

CHANGED_AFTER_SIGNING = "E740"
SIGNED_TERM_IS_GONE = "E741"
SIGNED_IS_UNTRUE = "E742"

_NO_TOTAL = "—"


def following(bloc: Bloc, record: Record, before: Record | None) -> Record:
    """Return the *record* of *bloc* as the one after *before*, with all that the chain has signed so far.

    Raises:
        RecordError: a signed term inside the time that *record* decides has other results today.
    """
    decision = record.parts["decision"]
    stage, period = decision["stage"], decision.get("period")
    term = None if period is None else term_named(bloc.covenant, period)
    signed = {} if before is None else before.parts.get("signed", {})
    year = _year_key(bloc.covenant)
    if errors := list(_changes_inside(bloc, stage, term, signed.get(year, {}))):
        raise RecordError(errors)
    if term is not None:
        results = _totals_and_classes(score(bloc, stage=stage, period=period))
        signed = {**signed, year: {**signed.get(year, {}), _term_key(term): results}}
    parts = {name: part for name, part in record.parts.items() if name != "signed"}
    return continuing(Record({**parts, "signed": signed} if signed else parts), before)


def check_own_term(record: Record, standings: Standings, file: str) -> Iterator[Diagnostic]:
    """Yield an error unless a period's *record* hands on just the results that it was recomputed to."""
    period = record.parts["decision"].get("period")
    if period is None:
        return
    terms = record.parts.get("signed", {}).get(_year_key(standings.covenant), {})
    own = _term_key(term_named(standings.covenant, period))
    if terms.get(own) != _totals_and_classes(standings):
        yield diagnostic(SIGNED_IS_UNTRUE, record=file, period=cut(period))


def _year_key(covenant: Covenant) -> str:
    """Return what signatures belong to. An amended edition is bound by them, and next year's covenant is not."""
    first_day = covenant.periods[0].valid.first if covenant.periods else None
    return str(plain(f"{covenant.id} {first_day or covenant.year.first or covenant.edition}"))


def _term_key(term: Term) -> str:
    """Return one name for all names of *term*: `t1`, or `t1..t3` for `q1`."""
    first, last = term.periods[0], term.periods[-1]
    return first if first == last else f"{first}..{last}"


def _totals_and_classes(standings: Standings) -> Json:
    """Return "96.5 top" for each unit. One without a result is left out, so a later newcomer changes nothing."""
    classes = conclude_as_decided(standings).classes
    results = {}
    for result in standings:
        total, class_id = result.total, classes[result.unit]
        if total is not None or class_id is not None:
            points = _NO_TOTAL if total is None else exact_text(total)
            results[result.unit] = points if class_id is None else f"{points} {class_id}"
    return plain(results)


def _changes_inside(
    bloc: Bloc, stage: str, outer: Term | None, signed: Json
) -> Iterator[Diagnostic]:
    """Yield an error for each *signed* term with other results today, within *outer* or else anywhere in the year.

    A term beside *outer* is not looked at. Else two changed months would each block the other's correction.
    """
    terms = {}
    for key in signed:
        try:
            terms[key] = term_named(bloc.covenant, key)
        except ReportError:
            if outer is None:
                yield diagnostic(SIGNED_TERM_IS_GONE, period=cut(key))
    # The errors stand in the order in which the terms are to be recorded again.
    position = bloc.covenant.period_ids.index
    for key in sorted(
        terms, key=lambda key: (len(terms[key].periods), position(terms[key].periods[0]))
    ):
        term = terms[key]
        if outer is None or (outer.holds(term) and term != outer):
            yield from _change_of(term, signed[key], score(bloc, stage=stage, period=key))


def _change_of(term: Term, signed: Json, standings: Standings) -> Iterator[Diagnostic]:
    """Yield an error that names the first unit whose result in *term* is no longer the *signed* one."""
    today = _totals_and_classes(standings)
    changed = [unit for unit in {**signed, **today} if signed.get(unit) != today.get(unit)]
    if not changed:
        return
    unit = changed[0]
    result = standings.get(unit)
    policy = standings.bloc.awards
    yield diagnostic(
        CHANGED_AFTER_SIGNING,
        period=term.title,
        name=term.name,
        unit=cut(unit) if result is None else result.title,
        signed=_in_words(signed.get(unit), policy),
        today=_in_words(today.get(unit), policy),
        count=len(changed),
    )


def _in_words(result: str | None, policy: Policy | None) -> Text:
    """Return "96.5 (Excellent)" for "96.5 top"."""
    if result is None:
        return word("verify.no_result")
    points, _, class_id = cut(result).partition(" ")
    total = Text(vi=points.replace(".", ","), en=points)
    if not class_id:
        return total
    return Text.same("{} ({})").filled(total, policy.title(class_id) if policy else class_id)
