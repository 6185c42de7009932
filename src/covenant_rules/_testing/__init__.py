"""Test kits for covenants, rules and plugins; the only package that needs Hypothesis.

`covenants/` tests a user's covenant, `years/` draws random bloc-years, and `pytest_plugin.py` runs the YAML examples
that `cases.py` reads. The rest is the conformance kit for plugins; start at `kit.py`:

1. `subject.py` loads the sector under test.
2. `checks.py` checks each rule on the calls that `samples.py` draws, with `schemas.py` and `fresh_processes.py`.
3. `ready_checks.py` and `told_checks.py` try each ready definition on its *worked cases*, its author's examples.
4. `published.py` compares the sector with what `plugins check --commit` has *committed* to its `fingerprints.json`.

A rule is its author's Python *function*, and also the *formula* traced from it, whose hash is its *fingerprint*.
It is *pinned* where it is named with its edition, as in `police.rate@2`. *Evidence* is the figures that it takes.
A *quantity* says which values are allowed, and its `grain` is their step, if any.
"""
