"""Write results, forms and covenants as Excel workbooks, with the styles and pages of `writer.py`.

- For a bloc's results, start at `standings.py`; `table.py` lays out each worksheet. `folders.py` lists many blocs.
- For the form that units fill in, start at `form.py`. `form_validation.py` limits what its cells accept, and
  `form_tasks.py` adds the list of tasks. A row's `quantity` has the unit and the limits of its value. The *passport* is
  a hidden sheet that says for which covenant and stage the form was made.
- For `covenant.xlsx`, start at `covenant.py`, whose rows `covenant_book.py` puts into cells; `review.py` writes the
  worksheet Review. A row is a dict in the shape of the YAML files. Its *depth* sets its style: 0 for a content, 1 for a
  criterion, 2 for a line or any other row, and 3 for a line in a group. `layout` is the workbook's reader, which
  defines the columns.
"""
