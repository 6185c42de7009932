"""The errors and warnings of rows whose cells could be read: contradictions and likely slips.

Columns only pick out the rows that may be wrong. Those go to the code that checks a folder's reports, which words the
error or warning. So a table and a folder say the same about the same figures.

- `checks.py`, where to start, finds contradictions, such as a part that exceeds its whole.
- `gaps.py` warns of empty cells, and `plausibility.py` of figures that were likely written in another scale.
- `given_points.py` compares stated points and self-scores with what the figures earn.
- `covering_rows.py` sends the rows whose points cover another cell through the rule that settles them.
- `stray_rows.py` finds figures of a criterion, line or post that does not hold in their period.
- `refused_cells.py` finds the cell that an error of the readers of a folder is about.
"""
