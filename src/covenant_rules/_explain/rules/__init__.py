"""A rule as clauses and words, for the covenant to sign, forms and workings.

It imports `compiled` and the layers below, and never `scoring`. Start at `clauses.py` and `conditions.py`, the data.

1. `line_clauses.py` turns a line of a covenant into clauses. `core_clauses.py` states those of the core rules.
2. Any other rule has only a formula. `chains.py`, `tidying.py`, `guarded_quotients.py` and `shares.py` simplify it.
   `outlines.py` finds its shapes, with `counting.py`, `choices.py`, `folding.py` and `premises.py`.
   `branches.py` takes vetoes, computed figures, and whatever has no shape.
3. `clause_words.py` prints clauses in one line. For an outline, `condition_words.py`, `amount_words.py` and
   `outline_words.py` extend it in turn. `figure_names.py`, `compound_figures.py` and `title_phrases.py` name figures.
4. `methods.py` joins the lines of a criterion. `workings.py` and `equations.py` fill in one unit's figures.

A formula is a tree of a `Constant`, a `Symbol`, or an `Apply` of an operator to its `args`.

- A *clause* is a rule, or a part of one, as an office states it: "2 points for each case".
- A *figure* is a number that a rule looks at. The *subject* is the figure that a sentence is about.
- A *band* is a range of a figure's values. A *piece* is a band over which the points are a straight line.
- A *choice* is `when(test, then, otherwise)`. A *chain* has further choices only in its `otherwise`.
- An *outline* is a rule's cases and addends, with a line for each. An *addend* is a part of a sum.
- A *premise* is what the cases around a clause say of its figures. A *tally* counts the conditions that hold.
- A *gate* is the condition `only_if` of a line, and *targets* are the settings that a unit registered.
- *gives* is None where a clause gives points, and else the quantity that it computes, such as a level.
"""
