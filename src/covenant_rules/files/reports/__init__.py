"""Build and check the reports of a bloc from cells, and lay out the forms that ask for them.

`readers` gives the cells of any source. `builder` gathers them into `drafts` and makes reports of these,
which `consistency` and `likely_slips` then check.
"""
