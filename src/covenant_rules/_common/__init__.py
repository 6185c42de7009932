"""What every layer uses: text in two languages, diagnostics, names, caches and safe writing. It knows no covenant.

Start at `language.py`, which has `Text` and reads `catalogue/`. That folder holds every text for people, in one TOML
file for each topic. A *word* is one of its entries, which may be a whole sentence with placeholders.

A diagnostic (`diagnostics.py`) has a `code`, whose message and help stand in `catalogue/messages/`. Its `values` fill
their placeholders, and its `span` is its location. `diagnostic_order.py` sorts diagnostics; `rendering.py` prints them,
and `warning_log.py` logs them.

`names.py`, `unit_names.py` and `stages.py` match names however they were typed, and `suggestions.py` finds the nearest.
`semantics.py` and `refusals.py` let the records of earlier releases verify. `memo.py` keeps a cache on a value,
`frozen.py` has immutable dicts and lists, and `atomic_write.py` writes a file whole or not at all.
"""
