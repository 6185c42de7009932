"""Readers that turn Word, Excel, OpenDocument and PDF files into grids.

Start at `formats.py`, which chooses the reader of a file. Only this package imports openpyxl, xlrd and pdfplumber.

- `xlsx_reader.py`, `xls_reader.py` and `ods_reader.py` read spreadsheets. `format_codes.py` parses Excel's number
  formats, and `number_formats.py` says what a number means as it is displayed.
- `docx_reader.py` reads Word's tables, and `docx_text.py` their text. `old_word.py` converts a `.doc`.
- `pdf_reader.py` finds the tables of each page (`pdf_page.py`), fills their cells (`pdf_cells.py`) with text
  (`pdf_letters.py`, `pdf_text.py`), and joins them over the pages (`pdf_table.py`).
- `ooxml.py` opens zipped XML within limits, and `display.py` decides which text of a cell is seen.

A *run* is a piece of text in one font. Its `Look` says whether it is *left out* (struck or hidden), raised or lowered.
A `Remarked` is a value with a warning that the cell may show something else, and a `BadCell` an error in its place.

Word's elements are `p` for a paragraph, `r` for a run and `t` for its text, and `tbl`, `tr` and `tc` for a table, its
rows and their cells. A name that ends in `Pr` holds the settings of its parent, among which `vanish` hides it.

In a PDF, positions are in points, and grow to the right and downwards. A `Ruling` is the rectangles of a table's cells,
and its *insets* are smaller tables inside them. A *stamp* is words laid over a table, such as a watermark. A PDF does
not say that text is struck: a *strike* is just a thin shape through letters, *exact* if it ends where they do.
"""
