"""Proofs of a covenant's invariants for every report, and the figures that refute them."""
