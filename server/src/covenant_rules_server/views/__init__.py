"""The pages: each checks access, validates a form and calls a service.

Start at `guards.py`, which finds a request's round, such as the year-end, and its `Access`, the roles of the account.

- Getting in: `sign_in.py`. `people.py` gives roles, and `years.py` lists and opens years.
- The head edits the rules in `setup.py`, approves units in `overview.py`, and enters ballots in `facts.py`.
- A unit's form is `units.py`, laid out by `form_rows.py` and `form_steps.py`. `review.py` comes before handing it in,
  `unit_files.py` has its Excel form and evidence, and `cross_scores.py` the marks that it gives others.
- Results: `publications.py`, the papers in `downloads.py`, and the log in `history.py`.
- Several pages share `next_steps.py`, `notices.py` and `confirmations.py`. `operations.py` has health and backups.

A *snapshot* is a round as the reader may see it, and a form posts the version that it showed as `seen`, since others
may save in between. Each figure has a *key*. A unit writes at the stage `SELF`, and its appraiser at `FINAL`; any other
reader has no stage. *Debts* are the work that others still owe on a form, and that signing it would shut out.

An account that *oversees* reads everything of the year, as the head does. A *shared link* is an account with a `key`
instead of a password, whose many users each type their name. An *invitation* gives a role once, or a new password.
"""
