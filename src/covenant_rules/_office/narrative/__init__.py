"""Words that every format shares.

Start at the first file named for what you want to word:

- Points: `tables.py` builds their tables, and `standings.py` has their decimals and notes. `ties.py` explains a tie.
- Awards: `awards.py` lists them, `grounds.py` words each reason, and `passed_over.py` says who misses one and why.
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

A *verdict* decides one class or award for one unit or person: given, refused or open (undecided). It has a *reason*
for each requirement, with a state of its own; a refused one is a *blocker*. A *node* is a content or a criterion.
"""
