"""The search for figures that would earn a unit more points.

Start at `search.py`, which chooses the values to try. `rescoring.py` scores each trial, `given_figures.py` says which
figures to leave alone, and `requirements.py` finds the advice for one criterion of an account.
The package imports `scoring` and the layers below, and words nothing.

- The *roots* are the formulas that advice is about, the points first. `UnitValues` are their values for one unit,
  perhaps after some changes. In a covenant with periods, a figure is named `measure@period`.
- A *turn* is a pair of values at whose meeting a formula bends or jumps, as `rate` and 90 in `min(rate, 90)`.
"""
