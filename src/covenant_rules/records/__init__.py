"""Decisions on file: signed, chained, and recomputed years later.

`record` is the file format, and `replay` makes and verifies records. `reproduction` computes one again, and `verdicts`
words the outcome. `results`, `sectors` and `sources` are parts of a record.
"""
