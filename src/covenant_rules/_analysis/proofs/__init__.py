"""Proofs of a covenant's invariants for every report, and the figures that refute them.

Start at `proof.py`, and then `prover.py`, which asks every question. A proof takes these steps:

1. `parties.py` groups the units, and `reports.py` describes what each party can report.
2. `limits.py` asks whether totals keep the limits of `allowance.py`, and `reach.py` whether full points and classes
   can be earned. `improvements.py` asks whether doing better, as `claims.py` understands it, can lose points.
3. `extremes.py`, `bands.py` and `losses.py` search for figures. `solver.py` asks Z3 the rest, written by `smtlib.py`.
4. `tidying.py` makes those figures round, and `replay.py` scores them with the real engine.
5. `opening.py`, `wording.py` and `summary.py` word the answers. `phrase` gives them a sentence of the catalogue.

- A *party* is the units that registered alike. `Reports` stands for all that it can report. Their *space* holds the
  values that figures may take, and the checks that *tie* some together, such as a part and its whole.
- A figure that is not given has its default value, near zero. Its *grain* is the distance between its values, or None
  if it may have any. In a covenant with periods, it is named `measure@period`.
- A *supposed* value, such as a target, is not registered yet. An *aggregate* is a number over the bloc, such as a mean.
- A *witness* is a sample report, scored by the real engine. Its *peers* are the other units around it.
- A line's *claim* says whether more (*sign* 1) or less (-1) of a figure is better, or neither (0).
- An *extreme* is the greatest (sign `UP`, 1) or least (`DOWN`, -1) value of a formula. It has the farthest `value`
  found, its `figures`, and a proved `bound`, and is exact when value and bound meet.
- An `Answer` has a proved `bound` too. Its `subject` is a criterion, a class, or None for the total. Some questions are
  asked again `with_marks`: with special rows, among which a missing figure counts too. Each is a symbol that is 1 or 0.
"""
