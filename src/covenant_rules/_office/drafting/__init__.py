"""An office's scoring table becomes the draft of a covenant, with a *question* for whatever a row leaves open.

Start at `draft.py`, which works in this order:

1. `selection.py` chooses the *candidate*: the table, or run of tables, to import. `row_items.py` reads its rows,
   and `class_rows.py` sets aside those that only list the classes.
2. `totals.py` builds the *outline*, the tree of those rows: by their numbers (`outline.py`), and then by their sums
   (`arithmetic.py`, `signs.py`, `regrouping.py`). The Vietnamese cues are in `_load/scoring_tables/words.py`.
3. `stated_once.py` carries a rule to all of its rows, and `outside_text.py` finds the rules around the table.
   `loose_caps.py` finds the caps that stand apart from the rows which they limit.
4. `definition.py` makes the contents and criteria. `criteria.py` reads each rule from its words (`rule_text.py`) and
   cells (`printed_amounts.py`), `guesses.py` checks it, and `reviews.py` flags what a person must confirm.
5. `writing.py` writes the YAML, and `perfect_unit.py` checks that it loads and which total it gives.

An `Item` (`items.py`) is a row, named `15` or, among several tables, `2:15`. Its `label` is its number or bullet. Its
`worth` is the standard `points` that it prints, or else the `sum_below` it; they are *proved* if the rows under it
agree with them. In a section of bonuses or penalties it has a `sign` instead, and what it prints is its `limit`.
A *group* is a content or heading, whose rows are criteria. A *method* item holds words on how its row is scored.

Words are parsed into *statements*. A `Clause` is a condition with its points, perhaps with a `sign`, or a `rate` for
each case. A `Cap` limits several clauses, and `Unread` words keep the rule from being applied, so that a person
*enters* the points. A rule that leaves some words unused is a *guess*, and is only proposed. A *rule of targets* says
what meeting or missing a plan earns. A `Writer` holds a criterion's lines and measures, and the *notes* that tell a
person what to look at. A *body* is the covenant, or anything in it, as plain values.
"""
