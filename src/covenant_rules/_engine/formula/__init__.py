"""The algebra of rules: a small tree, read once from a function, and its folds.

Start at `tree.py`, the formula itself. `bounds.py` and `direction.py` prove its limits and its direction, and
`curves.py` tries values where they cannot. `lowering.py` and `straight_line.py` compute it quickly.
`quantity.py` and `typed_numbers.py` read numbers.
`reading.py` makes a formula from a function, by way of `annotations.py`, `leftovers.py` and `tracer/`.
`structure/` finds the parts that its author wrote. Both folders have their own maps, and you can skip them at first.
"""
