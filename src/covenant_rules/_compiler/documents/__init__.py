"""Turn YAML or a program's values into a `Document`: plain values, their text, and where each stands.

Start at `problems.py`, which has that class and collects a file's diagnostics. `yaml_parser.py` parses YAML.
`in_memory.py` writes a program's values as YAML first, and `plain_documents.py` is a shortcut past both.

A *path* leads to a value by keys and indices, such as `("contents", 0, "title")`. `Places` notes under it the *place*
of the value and of its key: a line and a column, both from 1, and a length. A *span* is a place as a diagnostic shows
it: in a text file, as a cell of a workbook, or as a path in Python's data. `shown` is a file's name in diagnostics.
"""
