"""Classes and awards: who meets their conditions, and who of these gets a place in the quota.

Start at `conclude.py`, which decides each class and award in four steps:

1. `facts.py` and `numbers.py` gather what conditions test, and `evaluate.py` finds who meets them.
2. `pools.py` finds who competes with whom, and `quotas.py` counts the places of each pool.
   `dated_groups.py` finds the group of a newcomer or a leaver.
3. `selection.py` fills those places.
4. `reasons.py` gives each unit or person a verdict with its reasons.

A month or quarter with rules of its own, a *term*, is decided in the same way. `term_outcomes.py` notes its classes,
`decided_terms.py` fetches them, and `in_periods.py` counts them for the year.

`surprises.py` warns of outcomes that a bloc seldom means. `words.py` turns a condition into a phrase, and
`_explain/awards/` makes the sentences of papers from such phrases.

- The *policy* is the loaded `awards.yaml`, and a *rule* is one of its classes or awards.
- An *entrant* is a unit or a person. While figures are missing, a set of them has two sizes: those *sure* to be in it,
  and the *possible* ones, which include the sure ones. *Candidates* meet a rule's conditions, whatever its quota says.
- A `Measured` condition asks that a number, such as the total or the rank, lies in a *band* such as `>= 90`. A `Marked`
  one asks for a fact on record by its sort and names, such as the `class` `good`. A *node* is a content or a criterion.
- The value of a fact on record is a range: `YES` (1), `NO` (0), or `MAYBE` (0 to 1) while it is open.
- A *pool* is a bloc, group or unit with places of its own, and a *division* says who belongs to which pool.
  A quota's *amount* is a number of places, or a percentage of a *base* such as the ranked units.
- A *phrase* is a key of the catalogue with the values for its gaps, and is put into a language only for printing.
  A *fragment* is a phrase, such a value, or several fragments `Joined` by a separator.
- `undone(NAME)` is true only while an old record is replayed without the correction NAME.
"""
