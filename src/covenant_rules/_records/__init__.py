"""Decisions on file: signed, chained, and recomputed years later.

Start at `replay.py`, which makes and verifies records.

- Making: `texts.py` and `likeness.py` find the texts of a bloc. `results.py`, `sectors.py` and `sources.py` give
  what is stored beside those. `record.py` is the file format, `signing.py` signs, and `chain.py` files in a folder.
- Verifying: `reproduction.py` computes the results again, `installed.py` compares the plugins, `nearby_sources.py`
  finds the linked years, `source_comparison.py` compares them, and `verdicts.py` words the outcome.

A record holds named *parts*: the year's files, its `results` and so on. *shown* is what messages call a file or key.
A *source* is another year that the year's *links* name, and its *extract* is the results that were taken from it.
A rule's *edition name* pins one edition, as in `core.declining@1`, and its *fingerprint* is the hash of its formula.
The *semantics* is the version of the scoring. Each later one has named *corrections*, which `undoing` switches off.
"""
