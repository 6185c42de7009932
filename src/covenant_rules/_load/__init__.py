"""Load a bloc-year from people's files or a program's values, or give every diagnostic at once.

Start at `loader.py`. `year_files.py` finds the files, `year_parts.py` parses them, and `compiled_definition.py`
compiles them. `loading_phases.py` then adds the results of other years (`links/`), the awards, and the reports
(`tabular/` reads their tables, and `reports/` checks their cells).

`next_year.py` starts the following year, with the other `next_` files. `conversion.py` turns the model into dicts or
YAML and back, `json_schema.py` describes that YAML to editors, and `folder_search.py` finds many years in a folder.

- A *part* is one file of the year, such as its covenant or its awards. It comes as a path, or in memory as a `Given`.
  Once parsed, it is a `Document`, with its text, its values and their `places`.
- A year's *definition* is what no report changes, above all its covenant and registrations.
- *Plain values* (`Values`) are dicts, lists and texts, nested as in the YAML. A *shape* is a class of `model`.
- A *link* fills a measure or a group of units with a result of a *source*, which is another bloc-year or this one.
- A unit has *ended* if its last day falls within the old year. The next year leaves it out.

Functions add what is wrong to the one list `diagnostics` of a load, and each part's text to `texts`, by its file name.
"""
