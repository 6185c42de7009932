"""What a covenant says, as typed, frozen objects. The public module `model` hands them on.

Start at `covenant.py`, which has the keys of a covenant and of its registrations; `terms.py` adds rounding, periods and
slots, and `caps.py` the caps. `awards.py`, `policy.py` and `conditions.py` have those of awards, `links.py` of links.
"""
