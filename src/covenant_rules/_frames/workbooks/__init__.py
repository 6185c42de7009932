"""A shortcut for `batch`: a long xlsx workbook as the texts that columns read from a CSV file.

It is all or nothing. Whatever may not give a folder's scores, refused cells and warnings raises `NotPlainError`.

1. `sheet_xml.py` cuts the worksheet into columns. The ordinary reader gets an *excerpt*: its *head* and a few rows.
2. `cell_texts.py` turns each cell into a text that reads just as the cell does. `number_texts.py` does so for
   the usual numbers, a whole column at once.
3. `unit_table.py`, where to start, finds the table and lets `reading` drop its totals, headings and signatures.
4. `guards.py` falls back where the rows that the ordinary reader did not get might change its judgement.

A cell's *XML* follows its reference, as ` s="2"><v>95</v></c>` does. A *line* is a row's number on the worksheet.
"""
