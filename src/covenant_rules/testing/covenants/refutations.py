"""The failure message of a refutation: its sentence, and figures to paste into a test."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from covenant_rules.analysis.proofs.results import Answer, Witness
from covenant_rules.analysis.proofs.space import simplicity_key
from covenant_rules.analysis.proofs.wording import answer_text
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.formula.interval import Interval
from covenant_rules.testing.covenants import laws
from covenant_rules.testing.covenants.trials import Subject, Trial
from covenant_rules.text.diagnostics import CovenantError

MOST_TRIES = 100  # at making a failing report smaller


def refutation_message(
    answer: Answer, bloc: Bloc, subjects: Sequence[Subject], allowed: Interval
) -> str:
    """Return the sentence of *answer* and, where figures alone show the fault, a whole report that does."""
    sentence = answer_text(answer, bloc).en
    for subject in subjects:
        if answer.units and subject.unit not in answer.units:
            continue
        try:
            trials = [_trial(subject, witness) for witness in answer.witnesses]
        except CovenantError:
            continue  # the figures of another post
        if answer.figure is not None:
            lower, higher = sorted(trials, key=lambda trial: trial.figures[answer.figure or ""])
            shown = lower
            fault = next(laws.losses_between(lower, higher, answer.figure), None)
        elif any(laws.totals_within_limits(trials[0], allowed)):
            shown = _smallest(trials[0], allowed)
            fault = next(laws.totals_within_limits(shown, allowed), None)
        else:
            continue
        if fault is not None:
            return f"{sentence}\n{fault}\nwhen {shown!r}"
    return sentence


def _trial(subject: Subject, witness: Witness) -> Trial:
    plain = subject.reports.space.plain
    figures: dict[str, Fraction] = {}
    for name, quantity in subject.quantities.items():
        is_given = name in witness.figures
        figures[name] = quantity.accept(witness.figures[name]) if is_given else plain[name]
    return subject.tried(figures)


def _smallest(trial: Trial, allowed: Interval) -> Trial:
    """Return a report with plainer figures whose total still leaves *allowed*."""
    subject = trial.subject
    changes = [
        (name, value) for name in subject.quantities for value in subject.notable_values(name)
    ]
    tries = 0
    for name, value in changes:
        if simplicity_key(value) >= simplicity_key(trial.figures[name]):
            continue
        tries += 1
        if tries > MOST_TRIES:
            break
        try:
            plainer = subject.tried({**trial.figures, name: value})
        except CovenantError:
            continue
        if any(laws.totals_within_limits(plainer, allowed)):
            trial = plainer
    return trial
