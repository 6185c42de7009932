"""Forms, which turn what was sent into values for the services.

Units and appraisers fill in `figures.py`, whose numbers `fields.py` reads. `facts.py` takes ballots and violations,
`accounts.py` signs in, `new_year.py` opens a year, and `years.py` has its settings and dates.
With the other forms the head edits the rules of a year. For those, start at `drafts.py`:

- A criterion: `criteria.py`, with `usual_rules.py`, `rule_numbers.py`, `standard_points.py` and `posts.py`.
- Targets: `assigned_target.py` for one, `shared_rule.py` for many at once, `slot_rule.py` for the rule's fields.
- Files: `uploads.py`, then `open_rows.py`. `kept_criteria.py` and `kept_contents.py` keep what a table cannot state.
  `reordered_rows.py` names the rows whose figures an upload may exchange.
- Units: `units.py`, `pasted_names.py`, `mergers.py` and `staff.py`.
- Decisions: `ranking.py`, `classes.py`, `awards.py`, `award_conditions.py`, `personal_awards.py` and `elections.py`.
- Other years and blocs: `new_link.py`, `links.py` and `member_blocs.py`.

A *draft* is the rules of a year while the head edits them. Its *parts* are the files `covenant`, `registrations`,
`awards` (the *policy*) and `links`. Forms edit a part as plain dicts and lists, its *definition*, and what is
*written* is a piece of that. A *node* is the dict of a content or criterion, and an *entry* that of a unit or class.

An *assigned target* is a criterion with one indicator for all units, and a target value for each. Its rule, like that
of a slot, says what a miss earns (`below`), the bonus for `each` step beyond the target, and its cap (`most`).
A criterion's *wording* is its rule in the office's words, and its *way* is the kind of rule that the head chose.

An *open row* is a row of an imported table about which the import has questions; the head *settles* it by a tick.
Until then, a node's `review` may hold a question (`open`) and a rule that is only `proposed`. A target that is only
proposed is *waiting*. A *fingerprint* under `review` records which wording was read or confirmed for the rule.

A *source* is a published result that the part `links` names, and a *link* takes a figure or a group `from` sources.
A source's `match` lists, for a unit here, the units there that stand for it; without that, the same id does.
"""
