"""A compiled covenant, whose lines have proved formulas, and the bloc with its registrations and reports.

Start at `covenant.py` (contents, criteria and lines), then `bloc.py` (registrations and reports) and `links.py` (what
other years gave). `roster.py` indexes the units, and `calendar.py` says who is there and what holds in each period.
`switches.py` names a formula's variables, `targets.py` finds a line's targets, and
`setting_units.py` the unit of measure of a setting. `pairing.py` matches the criteria of two editions.
`titles.py` and `printed_numbers.py` say how ids and numbers are printed. `unscored.py` knows figures for information,
`posts.py` the standard points where they differ by post, `dated_criteria.py` the table of each period,
`table_standards.py` the standard points that papers print if that changes,
and `node_ids.py` the ids that a program may ask for.

- A formula is a tree of `Node`s, in which `Apply(op, args)` is an operation and a `Symbol` is a variable.
- A `Quantity` is a figure's unit of measure with its allowed values. `late@q1` names a measure in a period.
- A *filling* is the lines that a unit registered for a slot. Units that chose the same indicator have one *shared*
  filling, in which their targets are variables. A unit's *arguments* are its numbers for these, by line and setting.
"""
