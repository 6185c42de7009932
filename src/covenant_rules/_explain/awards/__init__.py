"""The rules of classes and awards as sentences for readers.

Start at `terms.py`, which words `awards.yaml` for the covenant to sign. `clauses.py` turns each condition into a
clause, and `titled.py` puts titles in place of the ids in the engine's phrases.

The map of `_engine/awards/` defines the terms, such as *policy* and *phrase*.
"""
