"""The scoring table of an office, blank or filled in: its columns, and what each row prints.

Start at `table.py`, which finds such tables. `header.py` finds the header and knows its words, `header_columns.py`
aligns the cells with it, and `columns.py` decides which column holds what. Then `rows.py` reads each row, with its
*label*, a number or bullet (`numbering.py`), and its points (`printed.py`).

A *grid* is a worksheet, or a table of a document. Rows and columns count from 1, and the column 0 means none. *header*
is the numbers of the header rows, *headers* their texts above each column, and a `Hint` what such a text suggests. The
*body* is the rows below by number, each as its filled cells by column. The *text* column names the criteria, *points*
and *detail* have standard points, and *method* says how they are scored. A *group* column, to the left of the text,
names sections.
"""
