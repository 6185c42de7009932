"""The engine: contents, criteria and rules, and the points, ranks and awards that follow from them.

It reads no report and writes no file, and needs only attrs and pluggy. Start at `model/covenant.py`, and read on
in this order:

1. `model/` has contents, criteria and awards as they are written.
2. `rules/` has the rules that turn figures into points. Those of the library are in `rules/core.py`.
3. `compiled/` has the same covenant once `_compiler/` has checked it, and the bloc with its reports.
4. `scoring/` makes each unit's total and rank, from `scoring/score.py`.
5. `awards/` decides classes and awards, from `awards/conclude.py`.

`formula/` lies under them all. It turns a rule's function into a tree of exact operations, and you can skip it at
first. Read `undone(name)` as false: it serves only records that an earlier release stored.
"""
