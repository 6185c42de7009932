"""One row for each unit, from a table in which a unit has several: for its measures, periods or stages.

Start at `pivot.py`, which takes these steps:

1. `owners.py` says whose each row is, and `unit_rows.py` lists the units.
2. `placing.py` finds the row that gives each figure of each unit.
3. `corrections.py` lays a stage of corrections over the stage that it corrects.
4. `newcomers.py` refuses the new names of such a stage that have few figures.

A table that is scored unit by unit asks `owners.py` too, through `namesakes.py`.
"""
