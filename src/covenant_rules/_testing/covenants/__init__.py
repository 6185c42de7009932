"""Property tests for a user's own covenant: drawn figures, and the invariants that they must keep.

Start at `suite.py`. It asks the prover first, and `refutations.py` words what that refutes. For what stays open,
`trials.py` draws reports, and `laws.py` yields their faults.

One `Reporter` stands for all units that registered alike. A *trial* is a drawn report of it, with its scored `card`.
"""
