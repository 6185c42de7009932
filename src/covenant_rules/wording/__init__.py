"""A rule as clauses and words, for the covenant to sign, forms and workings.

It imports `compiled` and the layers below, and never `scoring`.
Start at `clauses.py` for the data, then read the printer, `clause_words.py`.
"""
