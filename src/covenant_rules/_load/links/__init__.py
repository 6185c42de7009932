"""Apply `links.yaml`, by which a year takes units, figures, groups and earlier awards from other bloc-years.

Start at `builder.py`, which uses these:

1. `structuring.py` reads the file, and `checks.py` checks it.
2. `sources.py` opens and scores the other years, and `extraction.py` takes their results. `awaited.py` says
   which open results may still come, and `period_sums.py` adds a figure up over periods.
   `attendance.py` carries the days and the leave of its units over, and `bloc_mergers.py` their mergers.
3. `succession.py` finds which unit is which, and `history.py` does so for earlier awards and their holders.
4. `linked_values.py` gives each unit its values, and `meaning.py` checks their year and scale.

`vetoes.py` carries vetoes over. `own_results.py` handles the figures that a year takes from itself.

- `shape` is the parsed `links.yaml`, and `path` is a place in it, at which `problems` point.
- A *source* is a bloc-year whose results are taken; an *own* source is this very year. *Here* is this year, and
  *there* is a source.
- A *link* fills a measure (under `figures`) or a group of units (under `groups`). It says what to `take`, such as
  points or a rank, `of` which measure, criterion or award, and `from_` which sources. Its band `is_`, such as
  `">= 90"`, turns a number into yes or no, and `over` combines several results, as by a sum.
- A source's *extract* holds what is taken: a *column* for each kind of result, with a value for each unit. Values are
  intervals, since a result may be undecided; yes is 1, and no is 0. *Decisions* are classes and awards.
- A unit's *counterparts* are the units there whose results it takes: itself last year, say, or those that the source's
  `match` lists. An empty list says that a unit here has none, or that a unit there has ended without a successor.
- An *idle* unit had nothing to assess.

`undone(NAME)` is true only while an old record is replayed without the correction NAME.
"""
