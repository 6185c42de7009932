"""Columns: a covenant scored for many units at a time, exactly.

Scoring a million units one by one is too slow. So the formula becomes a *program* of operations on whole numbers,
which numpy runs over columns, with the very same points. Start at `batch.py`, which takes a table through these steps:

1. `sources.py` opens the frame or file. `joined.py`, `task_tables.py` and `task_sums.py` add up lists of tasks.
2. `oddities.py` drops totals and extra columns, `titles.py` puts ids in the header, and `names.py` says what they mean.
3. `tables.py` picks the stages and gives each unit one row. Where it has several, for measures, periods or stages,
   `pivot.py` joins them. If a name is unknown, `first_rows.py` may refuse the table at once.
4. `scorer.py` takes a chunk of rows at a time. `cells.py` reads its numbers, and `unit_registry.py` adds what the units
   registered. `checks.py` finds contradictions, `gaps.py` empty cells, and `plausibility.py` unlikely figures.
   `given_points.py` checks stated points and self-scores, and `computed_aggregates.py` compares computed figures.
5. `plan.py` makes the program, and `program.py` runs it on the inputs from `row_group.py` and `aggregates.py`.
6. `layout.py` chooses the columns of the scores, `results.py` writes their numbers, and `ranking.py` ranks.

`threads.py` spreads names, chunks and ranks over the cores. No result depends on their number.

A table that columns cannot score raises `NotPlainError`. `by_unit.py` then gives it to the *readers of a folder*,
the slower code by which `load` reads reports. `spark.py` scores on a cluster.
Both ways ask `owners.py` whose each row is, the slow one through `namesakes.py`.
`like_folder.py` gives a large table the names and warnings that a small one gets from those readers.

- A *wide table* has a column for each measure. A *long table* has a row for each unit and `measure`, with its `value`.
- `ROW` numbers the rows of all files through, from 0, and `POSITION` those of a chunk.
- A `Finding` is a row, a column and a diagnostic. An error makes its cell and row *bad*, and the unit gets no score.
- A column holds numerators over its *scale*: with the scale 10, 925 is 92.5. A *wide number* needs more than 64 bits.
- A null is a *gap*. It leaves a range with a low and a high *end*; a result is *settled* where the two meet.
- A *variant* is the covenant with one choice of indicators in its slots. A *group* is rows that share one formula.
- A *situation* is what follows from a unit's registration and special rows, whatever its figures are.
- An *aggregate* is a value of the whole bloc, such as the symbol `bloc:mean:revenue`. A *switch* is a symbol that is
  1 or 0, such as `applies:2.1`. A figure of one period is named `revenue@q1`. A *node* is a content or a criterion.
- A *task* is a row for one piece of work. A *list* is the tasks of one unit, stage and period under one of the
  covenant's lists. Only its sums, such as `LIST.done`, are figures.
"""
