"""Random bloc-years, drawn as the files that an office would write.

Start at `strategy.py`. It draws `covenant.py`, with its `lines.py` and their `sources.py`, then `registrations.py`,
`reports.py`, and `policy.py` with its `facts.py`. `periods.py` and `period_rules.py` add periods that have classes.
`dated_marks.py` takes out the conditions that the dates of a mark forbid.
`figures.py`, `links.py` and `withholding.py` build on a finished year, which `year.py` loads or writes.

All choices come from a `Tape` of bytes, so their order decides which year a seed gives. `tape.of` picks one option, and
`tape.below(n)` a number from 0 to n - 1. `drawing.optional` gives some of its keys, each with one of its options.
`drawing.uses` is false if the year goes without that feature; "shorthand" covers the shorter and rarer spellings.
`drawing` also notes what later files need: the `measures`, the `quantities` that units report, and their `targets`.

A `Document` is a dict in the shape of YAML, and a `Row` a line of CSV. A row names a figure as `m1`, or `m1@h1` for one
period; the period None is the whole year. A *filling* is how a unit has a slot scored.
"""
