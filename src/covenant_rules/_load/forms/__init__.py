"""Readers of returned Excel forms and of filled scoring tables.

For a form, start at `form_reader.py`, which checks what `filled_forms.py` has opened. `row_pairs.py` finds today's
rows for old answers. `stored_forms.py` says whether a form on disk has entries.
For a scoring table, start at `scoring_table.py`. `scoring_rows.py` matches its rows to the covenant,
`scoring_columns.py` finds whose scores each column holds, and `scoring_points.py` reads them, with the lists of
bonuses and penalties that `scoring_lists.py` finds. `doubtful_scores.py` finds those that may be misread.

A `Grid` is a worksheet or a Word table, counted from 1. A *node* is a content, heading or criterion.

A form's *passport* is a hidden sheet that says for which covenant, edition and stage it was made. The form is
*outdated* if the covenant or the registrations have changed since, and else *current*. Each *page* is a sheet with a
hidden row that names its columns. A row's hidden *key* is what a report has as its `measure`, such as `late`; it begins
with `#` if the row asks for nothing. Keys make inserted rows harmless. An `Outline` has one unit's rows by key. There
the `owners` of a question are its criteria, and the *referent* of a special row, such as an exemption, is the row that
it is about.

In a scoring table, a `Matching` has the row of each node, and the *details* under a criterion: rows for its levels,
bonuses and penalties. `table.columns` has the columns of the covenant itself, such as `text` for the titles and
`points` for the standard. A `Hint` is what a header suggests, and a *scorer* the unit, stage and period of a column.
"""
