"""The review of a criterion's rule against the office's words for it.

`examples` computes a rule at the `edges` where its points change, with the criterion compiled `alone`.
`agreement` compares it with the words by their points, and `figures` by their numbers.
`states` decides what a person still has to confirm, with the help of `fingerprints`.
"""
