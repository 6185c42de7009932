"""Compile `covenant.yaml` and `registrations.yaml`.

Start at `builder.py`, which compiles contents, criteria, caps and the ranking.

1. `measures.py` declares the measures and compiles `from:`; `figures.py` has the measures that a rule computes.
2. `nesting.py`, `like.py` and `ready.py` write out nested criteria, `like:`, and `use:` or `indicator:`.
3. `lines.py` makes a proved formula of each line. `setting_numbers.py` and `band_tables.py` read its settings.
4. `registrations.py` compiles the units with their targets and slots, and `slot_rules.py` a slot's rule for all units.
   `dated_mergers.py` gives the units of a merger their days.
5. `lints.py` warns of a covenant that loads but seems wrong. `line_lints.py` tries the rules of its lines,
   `reachable_points.py` proves which points it can give, and `standard_points.py` checks that points add up.
   `tables.py` does that for each period, where criteria have dates.

- A *shape* is an object of `model`, as it was written at a *path* of the file, such as `("contents", 0)`.
- The *scope* (`scope.py`) holds what is declared so far. What fails returns None, and adds to its `problems`.
- A rule's *evidence* are its parameters that take figures. A line gives a *source* for each: a measure, or a formula
  over measures. A *quantity* is a unit of measure with limits, and a *band* is a range of values, such as `>= 90`.
- A *filling* is what a unit puts into a slot, and its *pattern* is that without its title and numbers. Units with one
  pattern may share a filling, with their own numbers as its *arguments*. A *profile* is a sector's list of fillings.
"""
