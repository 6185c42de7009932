"""The failure message for an invariant that the prover has refuted: its sentence, and figures to paste into a test.

The prover's `Answer` has *witnesses*, the figures that show the fault: one set for a total beyond its limits, and two
where a better value of `answer.figure` scores less.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from covenant_rules._analysis.proofs.results import Answer, Witness
from covenant_rules._analysis.proofs.space import simplicity_key
from covenant_rules._analysis.proofs.wording import answer_text
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._testing.covenants import laws
from covenant_rules._testing.covenants.trials import Reporter, Trial

MOST_TRIES = 100  # at making a failing report smaller


def refutation_message(
    answer: Answer, bloc: Bloc, reporters: Sequence[Reporter], allowed: Interval
) -> str:
    """Return the message for a refuted claim: the prover's sentence, and if possible a report that shows the fault.

    The prover's figures are scored for one unit after another, and the first report that really fails is printed, so
    that the user can reproduce it. *allowed* is the range of totals that the user means to be possible.
    """
    sentence = answer_text(answer, bloc).en
    for reporter in reporters:
        # The answer is about other units.
        if answer.units and reporter.unit not in answer.units:
            continue
        try:
            trials = [_trial_of_witness(reporter, witness) for witness in answer.witnesses]
        except CovenantError:
            continue  # this unit cannot report them, as those of another post
        if answer.figure is not None:  # a better value scores less
            lower, higher = sorted(trials, key=lambda trial: trial.figures[answer.figure or ""])
            example = lower
            fault = next(laws.losses_between(lower, higher, answer.figure), None)
        elif any(laws.totals_within_limits(trials[0], allowed)):  # a limit is passed
            example = _simplify(trials[0], allowed)
            fault = next(laws.totals_within_limits(example, allowed), None)
        else:
            continue
        if fault is not None:
            return f"{sentence}\n{fault}\nwhen {example!r}"
    return sentence


def _trial_of_witness(reporter: Reporter, witness: Witness) -> Trial:
    """Return the trial of a witness's figures, with the prover's plain value for each that it leaves out."""
    plain = reporter.reports.space.default_values
    figures: dict[str, Fraction] = {}
    for name, quantity in reporter.quantities.items():
        is_in_witness = name in witness.figures
        figures[name] = quantity.accept(witness.figures[name]) if is_in_witness else plain[name]
    return reporter.trial(figures)


def _simplify(trial: Trial, allowed: Interval) -> Trial:
    """Return a simpler report that still breaks a limit, so that the failure message is easy to read.

    One figure at a time is replaced by a simpler value, and the change is kept if the fault remains. *allowed* is the
    range of totals that the user means to be possible.
    """
    reporter = trial.reporter
    changes = [
        (name, value) for name in reporter.quantities for value in reporter.notable_values(name)
    ]
    tries = 0
    for name, value in changes:
        if simplicity_key(value) >= simplicity_key(trial.figures[name]):
            continue
        tries += 1
        if tries > MOST_TRIES:
            break
        try:
            simpler = reporter.trial({**trial.figures, name: value})
        except CovenantError:
            continue
        still_fails = any(laws.totals_within_limits(simpler, allowed))
        if still_fails:
            trial = simpler
    return trial
