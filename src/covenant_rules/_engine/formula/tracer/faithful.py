"""Compares a rule's formula with its function on the real values of its levels, and traces it on those if they differ.

The first trace *guesses* whether the rule means a level's name or its rank, as `levels.py` tells. Its formula is kept
wherever it is proved right, since records and plugins hold its fingerprint.

A level's *real* value is the name or enum member that plain Python would pass. Its *rank* is its position in its
*scale*, the list of all levels. A `Reader` *traces* a rule: it runs an exact copy on symbols, once for each *path*
through its branches, or the function itself if it reads *literally*. It may give a level *plain*, as the real value,
or *flexible*, as an object that also serves as a rank and notes how it is used. A *watching* reader has all flexible.
"""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum
from math import prod

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import CovenantError, FormulaError, diagnostic
from covenant_rules._common.semantics import PROVED_GUESSES, undone
from covenant_rules._engine.formula.places import definition_place
from covenant_rules._engine.formula.tracer.agreement import MANY_SAMPLES
from covenant_rules._engine.formula.tracer.levels import NO_SUCH_LEVEL, ORDER_OF_NAMES
from covenant_rules._engine.formula.tracer.paths import MAX_PATHS, TOO_MANY_PATHS, Trace
from covenant_rules._engine.formula.tracer.real_levels import (
    LevelType,
    RealLevels,
    acts_as_rank,
    is_own_number,
)
from covenant_rules._engine.formula.tree import ZERO, Node
lazy from covenant_rules._engine.formula.reading import Reader
lazy from covenant_rules._engine.formula.structure.equality import are_proved_equal

MAY_DIVIDE_BY_ZERO = "P103"
LEAST_SAMPLES = 256
FEW_COMBINATIONS = 128


@frozen
class Traced:
    """A rule's paths and their joined formula, with the reader that found them."""

    reader: Reader
    trace: Trace
    formula: Node


@frozen
class _Attempt:
    """A reader, with its trace or with the error that refused it."""

    reader: Reader
    traced: Traced | None = None
    error: CovenantError | None = None

    @classmethod
    def of(cls, reader: Reader) -> _Attempt:
        try:
            _check_combinations(reader)
            return cls(reader, Traced(reader, *reader.checked_trace()))
        except CovenantError as error:
            return cls(reader, error=error)

    def result(self) -> Traced:
        if self.error is not None:
            raise self.error
        assert self.traced is not None
        return self.traced


def faithful_trace(guessing: Reader) -> Traced:
    """Return the trace that equals the function on real values: that of the *guessing* reader, or else a new one.

    Raises:
        CovenantError: there is none.
    """
    guess = _Attempt.of(guessing)
    types = guessing.level_types()  # only now is it known which names the rule mentions
    if not types:
        return guess.result()
    if guess.traced is None:
        return _in_place_of_refusal(guess, types).result()
    if (
        _uses_only_ranks(guessing, types)
        or _is_right_on_drawn_levels(guess.traced, types)
        or _takes_same_paths(guess.traced, types)
    ):
        return guess.traced
    # A rule is read literally only after a refusal, which must stay if a misspelt name caused it.
    real = _real_attempt(guessing, types, refuses_typos=guessing.literally)
    if real is None or not _differs(real, guess.traced):
        return guess.traced
    return real.result()


def _is_right_on_drawn_levels(guessed: Traced, types: Mapping[str, LevelType]) -> bool:
    """Say whether samples confirm a rule that computes with the ranks of many levels.

    A sum of six ranks has one path, but 729 on real values, which would slow every start by seconds.
    Samples are not trusted where a rank was looked up, or may mean something else than the real value, as with two
    scales or `GOOD = 3`. A wrong guess there may show on one combination only.
    """
    guessing = guessed.reader
    paths = guessed.trace.paths
    are_few = _combinations(types) <= max(FEW_COMBINATIONS, len(paths))
    if are_few or guessing.literally or guessing.spellings.has_sought_a_rank:
        return False
    scale, *other_scales = {own_type.values for own_type in types.values()}
    if other_scales or not all(acts_as_rank(real, rank) for rank, real in enumerate(scale)):
        return False
    # A level that is used by name was guessed, and samples cannot vouch for that.
    named = {name: types[name] for name in types if guessing.spellings.is_named(name)}
    if named and not undone(PROVED_GUESSES):
        real = _real_attempt(guessing, named, refuses_typos=False)
        is_proved = real is not None and real.traced is not None and not _differs(real, guessed)
        # Paths are compared last: in a sum, a plain name makes the tracer try all combinations.
        if not is_proved and not _takes_same_paths(guessed, named):
            return False
    watching = _with_levels(guessing, types, plain=set())
    return not watching.trial(guessed.formula).differs_on(paths, LEAST_SAMPLES)


def _combinations(types: Mapping[str, LevelType]) -> int:
    return prod(len(own_type.values) for own_type in types.values())


def _takes_same_paths(guessed: Traced, types: Mapping[str, LevelType]) -> bool:
    """Say whether the rule asks and returns the very same on real values, as most do."""
    reader = _with_levels(guessed.reader, types, plain=set(types))
    known_paths = guessed.trace.paths
    try:
        trace = reader.trace(reader.parameters, known_paths)
    except CovenantError:
        return False
    if trace.hazards or trace.suspicions:  # such as a figure's text; only samples can clear them
        return False
    return [path.result for path in trace.paths] == [path.result for path in known_paths]


def _uses_only_ranks(guessing: Reader, types: Mapping[str, LevelType]) -> bool:
    """Say whether nothing was guessed: the rule has neither named nor looked up a level, and ranks are enough.

    Ranks are not enough for the members of an enum, for levels of two scales, which `a == b` would mix up,
    or for a name such as "3", which `int` reads as a number.
    """
    if guessing.literally:  # such a trace does not note how levels are used
        return False
    scale, *other_scales = {own_type.values for own_type in types.values()}
    are_words = all(type(value) is str and not value.isdecimal() for value in scale)
    return are_words and not other_scales and not guessing.spellings.has_guessed


def _in_place_of_refusal(guess: _Attempt, types: Mapping[str, LevelType]) -> _Attempt:
    """Return the attempt on real values for a rule whose *guess* was refused.

    After a refusal, the caller tries a stronger proof that no divisor is zero, or reads the rule literally.
    Where that gives a right formula, the refused *guess* is returned, so that the rule keeps its known fingerprint.
    """
    computes_with_ranks = not any(is_own_number(own_type.values[0]) for own_type in types.values())
    if computes_with_ranks and _has_code(guess.error, MAY_DIVIDE_BY_ZERO):
        return guess
    real = _real_attempt(guess.reader, types, refuses_typos=True)
    if real is None:
        return guess
    literal = _Attempt.of(evolve(guess.reader, literally=True)).traced
    is_literal_right = literal is not None and not _differs(real, literal)
    return guess if is_literal_right else real


def _real_attempt(
    guessing: Reader, types: Mapping[str, LevelType], *, refuses_typos: bool
) -> _Attempt | None:
    """Return the attempt to trace the rule on its real levels; None if it uses them all as mere ranks.

    A trace on flexible levels first shows how the rule uses each. If that is cut short, samples show the rest.
    """
    watching = _with_levels(guessing, types, plain=set())
    try:
        _check_combinations(watching)
        watching.trace(watching.parameters)
        never_found = list(watching.spellings.vain_searches())
    except CovenantError as error:
        # Plain Python has no objection to a misspelt name, but its author would.
        if refuses_typos and _has_code(error, NO_SUCH_LEVEL, ORDER_OF_NAMES):
            return _Attempt(watching, error=error)
        watching.trial(ZERO).run_samples()  # nothing is compared, so any formula will do
        never_found = []
    uses = watching.real_levels.uses
    for name, own_type in types.items():
        # Only the guess notices a method such as `.upper()`. And a member is never a mere rank.
        if guessing.spellings.is_named(name) or isinstance(own_type.values[0], Enum):
            uses.by_name.add(name)
    named = {name: types[name] for name in types if name in uses.named_levels()}
    if not named:
        return None
    real = _Attempt.of(_with_levels(guessing, named, plain=named.keys() - uses.flexibly))
    if real.traced is not None:
        real.traced.trace.warnings += never_found
    return real


def _differs(real: _Attempt, former: Traced) -> bool:
    """Say whether the function on *real* values may give other results than a *former* formula.

    Samples can miss a path that ties two figures, such as `0.9 <= done / due < 0.95`. So they decide only where
    the real trace was refused, or the proof is too long.
    """
    if real.traced is None:
        paths = former.trace.paths
        count = MANY_SAMPLES
    elif real.traced.formula == former.formula:
        return False
    else:
        is_proved = are_proved_equal(real.traced.formula, former.formula)
        if is_proved is not None and not undone(PROVED_GUESSES):
            return not is_proved
        paths = [*former.trace.paths, *real.traced.trace.paths]
        count = LEAST_SAMPLES
    return real.reader.trial(former.formula).differs_on(paths, count)


def _with_levels(guessing: Reader, types: Mapping[str, LevelType], plain: set[str]) -> Reader:
    """Return a reader that gives these levels as real values. One that is annotated as `Number` is never *plain*."""
    declared = {name for name in plain if types[name].is_declared}
    real_levels = RealLevels(types, declared, guessing.spellings.key_types())
    return evolve(guessing, real_levels=real_levels, literally=False)


def _check_combinations(reader: Reader) -> None:
    """Refuse at once what a trace would find only after its last path: each combination of real levels takes one."""
    if _combinations(reader.real_levels.types) > MAX_PATHS:
        place = definition_place(reader.function.__code__)
        raise FormulaError(diagnostic(TOO_MANY_PATHS, place, most=MAX_PATHS))


def _has_code(error: CovenantError | None, *codes: str) -> bool:
    return error is not None and any(problem.code in codes for problem in error.diagnostics)
