"""The sentences of reports and analyses, which pages and papers share. Points and awards are in `_explain/results/`.

Start at the first file named for what you want to word:

- A bloc's report: `overview.py` speaks of all units, and `highlights.py` of the best. `bloc_sums.py` adds up what
  `pooling.py` allows, `sum_words.py` words the sums, `last_year.py` compares years, and `joint_results.py` joins blocs.
  `shared_figures.py` says which figures blocs share, and `namesakes.py` labels those that stay apart.
  `told_results.py` says which figures are told where points were entered.
  `half_year.py` says whether June is a *review of progress*, which has too few figures to rank the units.
- Analyses: `advice.py` words gains and losses, `review.py` stages, and `changes.py` editions and scenarios.

An *outcome* is what one line of a criterion measures for one unit: a `result`, the `figures` behind it, and perhaps a
`reference`. Its `indicator` has their formulas, and a `share` (a part and a whole) if the result is a rate. The `basis`
says whether the reference is a target, a plan or an earlier figure. An outcome whose reference is to be met is a
*goal*, and a *ceiling* is a target where less is better. The *topic* of a sum is what is added, such as revenue beside
its plan. A unit's *predecessors* are the unit itself as it was last year, and the units merged into it since.
"""
