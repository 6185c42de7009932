"""Results as a web page.

Start at `page.py`, which gathers what `templates/` show; `markup.py` gives those their words, numbers and drawings.
`progress.py` replaces the ranking in a half-year with too few figures.
"""
