"""Compile and check `awards.yaml`: classes, awards, quotas, ballots and facts.

Start at `builder.py`. `ready.py` writes out what sectors supply, `limits.py` turns levels and dates into numbers,
`structuring.py` reads conditions and quotas, and `names.py` replaces titles by ids. Then come `reference_checks.py`,
`rule_checks.py`, `quota_checks.py` and `class_checks.py`. `plausibility.py` warns of what is valid but cannot count,
and `other_posts.py` of a condition on a part that some people's post lacks.

- The *shape* is the file as it was written, and a *path* is a place in it. `Policy.year` holds the year's facts.
- A *rule* of this file is a class, award, election, veto or named condition.
- A *reference* is a name in a rule or in the facts. Its *sort* says what it must name, such as an `award`, a `ballot`,
  a `node` (a content or criterion), or the `heir` of a quota's unused places. A field's type gives the sort, as in
  `Annotated[str, "award"]`; in a condition it follows from the condition's kind.
"""
