"""Read a whole year from one workbook, `covenant.xlsx`, whose worksheets and columns `worksheets.py` defines.

Start at `reader.py`, which works in this order:

1. `worksheet_tables.py` recognises each worksheet by its *main key*, such as `kind` for the criteria.
2. `criteria_rows.py`, `entry_rows.py`, `links.py` and `review.py` read the rows. `cell_values.py` reads one cell, with
   its lists (`cell_syntax.py`), its words for ids (`cell_words.py`) and its Vietnamese phrases (`phrases.py`).
3. `completion.py` turns titles into ids (`titles.py`). It puts in `slots.py`, `typed_rules.py`, the edits on Review
   (`shared_rules.py`, `reviewer.py`) and the targets (`targets.py`, `target_headers.py`). `renumbering.py` finds the
   criteria whose numbers have changed.

The *book* (`workbook_values.py`) gathers the values as the YAML files would hold them, and a *path* leads to one, such
as `("units", 0)`. The *policy* is the content of `awards.yaml`. A `Grid` is a worksheet, and a `Box` is a cell. A
cell's *key*, such as `quota.percent`, is that of its column, in a hidden row, or of its row among the general settings.
A criterion's *number* is its id, and a *question* is the title of a measure. A *typed rule* is stated in words, not
chosen from the list.

On the worksheet Review, people confirm or correct each rule. A row shows a criterion's *words* (its title, and the
office's own `wording`) and its *reading*, the rule in fixed sentences. A *fingerprint* is a hash of words and rule. The
hidden `row.key` describes the row as it was written, and `row.edit(column)` is its cell if somebody has changed it.
"""
