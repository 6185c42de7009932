"""Columns: a covenant scored for many units at a time, exactly.

The formula of a whole covenant is turned into a program over whole numbers, which numpy runs over columns.
The points equal those that the formula gives for one unit alone, with exact fractions.

`batch` is the way in. `sources` opens a frame or file, `tables` gives it a row for each unit, and `cells` reads its
numbers. `scorer` checks and scores them by a `plan`, and `ranking` ranks. What columns cannot do goes to `by_unit`.
"""
