"""Everything that writes, each as one transaction.

Start at `acts.py`, which has that transaction and the `Actor` under whom a change is logged. In the order of a year:

1. `years.py` opens it, or `folders.py` from a folder. `rounds.py` adds its rounds, and `accounts.py` gives roles.
2. `editions.py` changes its *parts*: the texts of the covenant, registrations, awards and links.
3. `figures.py` saves a unit's form, and `workflow.py` submits, appraises and approves it.
4. `facts.py` saves ballots and violations, and `publishing.py` publishes the results.

The edition in force is stored as a *sheet*, and one that waits for the head as a *proposal*. *seen* is the version
that a page showed: the round as it then was, or the ids of its latest `sheet`, facts (`votes`) and figure.
"""
