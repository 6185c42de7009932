"""The review of a criterion's *rule*, its lines, against its *words*: the title and wording that papers print.

Start at `states.py`, which decides what a person still has to confirm; `fingerprints.py` tells it what has changed.
`agreement.py` compares words and rule by their points, and `stated_numbers.py` by their numbers. `examples.py` computes
a rule where its points change (`edges.py`), with the criterion compiled by itself (`alone.py`).
`typed_readings.py` finds the words that only repeat their rule. `summaries.py` groups open rules by what they do.

A `Scorer` computes one criterion from its *answers*, one for each *question*, which is a figure that it depends on. A
question *is entered* if its answer is the points themselves. The *flawless* answers earn the standard points, with no
penalty and no bonus. The setting `below` says what a miss of the target earns.
"""
