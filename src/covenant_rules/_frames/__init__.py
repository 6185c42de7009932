"""Data frames and large files, scored exactly and by columns, since scoring a million units one by one is too slow.

Start at `batch.py`. It takes a table through these packages, each of which has its own map and terms:

- `workbooks` cuts the XML of a long xlsx worksheet into columns of texts.
- `tasks` adds up lists of tasks, which have a row for each piece of work.
- `reading` opens a frame or file, cleans its header, rows and names, parses its cells, and adds what units registered.
- `pivoting` joins a unit's several rows into one. It tells namesakes apart, and lays corrections over their stage.
- `checking` finds contradictions, empty cells, unlikely figures and doubtful points, and the cell that an error means.
- `scores` groups rows by their formula, computes the aggregates and ranks of blocs, and chooses the result's columns.
- `exact` runs a formula over arrays of whole numbers, tries the values that a missing figure could have, and writes
  its exact results as decimals or fractions.

The files beside them lead the way. `tables.py` picks the stages and makes one table, `scorer.py` checks and scores it
a chunk at a time, and `batch_files.py` writes the result. `spark.py` does the same on a cluster.
A table that columns cannot score raises `NotPlainError`. `by_unit.py` then gives it to the *readers of a folder*,
the slower code by which `load` reads reports. `like_folder.py` gives a large table their names and warnings, and
`deferred_warnings.py` builds these only when they are read.
"""
