"""A covenant and its evidence become points and ranks, exactly.

Start at `score.py`, which scores a bloc in these steps:

1. `report_checks.py` chooses the stage and checks its values. `value_checks.py` lists the checks of computed figures.
2. `whole.py` builds the covenant's one formula from its periods. `period_builder.py` builds each period from the lines
   of `line_builder.py`, with the sums, means, caps and rescaling of `combining.py`.
3. `participation.py` says what counts for a unit, `evidence.py` gives its values, and `gaps.py` finds what it lacks.
4. `evaluation.py` works the formula out, and `cards.py` makes the scorecard of `scorecard.py`.
5. `ranking.py` ranks and breaks ties, and `standing.py` holds the results.

`periods.py` names the terms of a year, and `period_names.py` reads their names as people write them.
`term_blocs.py` makes the bloc that scores one term.
`attendance.py` says who was there in a term, who was on leave, and who left before the year's end.
`replayed_conditions.py` serves only the records of 0.27.0.
`assessment.py` alone says which standard points apply to a unit after exemptions, by the formulas of `standards.py`.
The package imports `compiled` and the layers below. Only a result that shows itself reaches up to `_explain/`.

- A *node* of a covenant is a content or a criterion. Its `Parts` are the formulas of its award (what its scoring lines
  earn), bonus, penalty and points. Its `not_applicable` says what an exemption does, or is None if none is allowed.
- *Entered points* are those that a report states or a meeting agrees, in place of what the figures earn. `stated` has
  the keys of both kinds of row. `entered_points.py` has the rule that divides them into award, bonus and penalty.
  `lone_points.py` says for which rows the units of a bloc share that work.
- The class `Node` is a formula. Calls such as `tree.when(condition, then, otherwise)` build one, and compute nothing.
  A *condition* is a formula that is 1 or 0.
- A measure's variable is its id, with its period if any: `late@q1`. Any other has a *role* and a *key*, such as
  `target:LINE:SETTING`, or `bloc:mean:late` for an *aggregate* of a measure over the bloc.
- A unit's *evidence* is its value for each variable; `evidence.shared_covenant` is the covenant that it signed, with
  its indicators in the slots. Its *participation* is the periods that count for it, and the criteria that apply.
- A `Pair` is a numerator and a denominator. An `Interval` is a number, or a range whose `exact` is None.
- A card's numbers are computed as one flat list, in *sections*: `totals`, `terms` (the totals of periods, quarters and
  half-years), `bonus`, `penalty`, `contents` and `criteria`. A *root* is the formula of one such number.
- Read `undone(name)` as false. It restores a mended fault of that name; `_common/semantics.py` says where.
"""
