"""Finds the parts that a rule's author wrote, so that its words can follow them.

Tracing multiplies independent branches out: four quarters that are added up become 81 cases. Here the source is
interpreted instead. Both sides of each `if` are run, and merged where they meet again.

The result serves only words and workings, and only once it is proved equal to the traced formula. So the interpreter
need not be a faithful Python: it skips logs and guards, and gives up at whatever it does not know. It changes no
object, and calls only functions that are known to have no effect.

A `Node` is a formula, and an `Expression` wraps one so that a rule can compute with it. A *test* is the formula of a
condition, and is `ONE` or `ZERO` if its truth is known. A *scope* holds the variables of one call. A *value* is what
Python would hold, an `Expression`, or an `Either` of two values, between which a test chooses. A list is held as a
tuple, in which an `Item` is there only if its test holds. A level's *rank* is its position among its `names`.

Start at `parts`. It has `statements` run the function, which has `evaluation` compute its expressions by `operators`
and `known_functions`. Where two sides meet, `flow` joins their exits and `merging` their values.
`equality` is the proof, which rests on `normal_forms`.
"""
