"""The review of a criterion's rule against the office's words for it.

`reading` says a rule in sentences that `retyping` reads back exactly. `examples` computes it at its edges.
`agreement` compares it with the words, and `states` decides what a person still has to confirm.
"""
