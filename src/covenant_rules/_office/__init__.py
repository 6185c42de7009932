"""The tools of an office: the command, Word, Excel, HTML, the terminal, and the drafting of a covenant from a table.

Only this package imports what writes those formats, which comes with the extra `office`. No other package imports it.
Start at `cli/app.py` for a command, at `formats.py` for a format of results, and at `papers.py` for a year's papers.

- `docx/`, `xlsx/`, `html/`, `terminal/` and `data/` each write one kind of output. `narrative/` has the sentences
  that they share.
- `drafting/` makes a covenant of an office's blank scoring table.
- `file_names.py` names the files that are written, and `backups.py` moves edited ones aside.

What reads such files is in `_load/`.
"""
