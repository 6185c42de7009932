"""Questions about results: what would gain points, what changed, what if.

Start at the file of the question:

- Where were points lost? `reasons.py`. What would gain some? `gains.py`. What reaches a rank or class? `goals.py`.
- What changed between stages? `review.py`. Between editions? `editions.py` lists it, and `impact.py` scores it.
- What if? `whatif.py` ranks the scenarios that `scenario_totals.py` computes. `assumptions.py` says what they may vary,
  and `scenario_file.py` reads that from YAML. `scenario_classes.py` names the classes that the totals decide.
- Which results may be mistyped? `farthest_results.py`. Does other software score exactly? `golden.py`.
- What holds for every possible report? `proofs/`.

A *node* of a covenant is a content or a criterion. A figure of one period is named `measure@period`.
A calculation keeps each value at a *place* in a list: a pair of numerator and denominator, or None for a *gap* that a
missing figure leaves. The *roots* of `UnitValues` are the unrounded and the printed total, and for a rank the
tie-breakers. A *scenario* gives each assumption one of its values. In formulas, the first assumption is `?0`.
"""
