"""Read a table of any format and layout into cells, each with its unit, stage, measure and location.

Start at `rows.py`, which turns the tables of a file into cells.

1. `csv_reader.py` and `frame_reader.py` make the grids of a CSV file or a frame, and `../readers/` those of others.
2. `tables.py` finds the tables. `headers.py` finds the header of each, `layout.py` decides what its columns hold, and
   `row_sorter.py` skips totals and signatures. `labels.py` has the words for all these, `vocabulary.py` a bloc's names.
   `identity.py` says which columns tell who a row is, and `namesakes.py` keeps two people of one name apart.
   `captions.py`, `caption_periods.py`, `period_lines.py`, `title_months.py` and `day_ranges.py` read the lines above
   a table, and `period_checks.py` refuses another year. `other_months.py` and `compared_columns.py` keep other months
   from taking its figures, and `unclear_names.py` finds the names whose month has two readings.
3. `figures.py` or `task_lists.py` makes the cells.
4. `values.py` parses a cell's figure, and `special_answers.py` the yes or no of a special row.

`long_tables.py`, `bundlers.py` and `plain_rows.py` are shortcuts for large tables, and `limits.py` bounds their size.

- A *grid* is a worksheet, Word table, CSV file or frame, and may hold several tables. Rows and columns count from 1.
  Only a frame has a row 0, which is its header.
- A table's *caption* is what the text above it, or the name of its worksheet or file, says of all its figures.
- A column's *labels* are its texts in the header. A header that `uses_ids` is a program's, and any other an office's.
- A column holds figures, or has a *role*, such as naming each row's unit, measure, task, stage or note. `layout.roles`
  gives the column of each role, `header.names` those of the first three, and `layout.figures` describes the others.
- A *key* says what a value is: a measure (`ho_so`), a measure in a period (`ho_so@h1`), or a special row
  (`waiver:1.2/1`), whose *prefix* is the word before the colon.
- A *plain* figure is valid as it stands and needs no warning. For speed, many travel in one cell, as a `Bundle`.
- `vocabulary.unit_titles` has the registered units. If it is empty, any name may be a new unit, and a label such as
  `Tổng hợp` is *doubtful*: it may mean "summary", or the General Affairs department.
"""
