"""One unit's account: entries that add up to its total, and the sentences that explain them.

Start at `ledger.py` for the entries. `rows.py` makes the printed rows of them, and `render.py` gives those a format.

- A criterion's sentence: `outcomes.py` finds its results, `phrases.py` words them, and `sentences.py` adds the points.
  `entered.py` words the points that are stated or agreed for a period.
- Arithmetic: `line_workings.py` for a line, `terms.py` for a sum of lines, `means.py` for a mean,
  and `sums.py` for caps, scaling and rounding.
- Periods: `period_lists.py` names them, `period_steps.py` shows a cap in each, and `absences.py` tells leave.
  `other_posts.py` leaves out what does not count for a person.
- Beside the points: `advice_sentence.py`, `notes.py`, `awaited.py` and `mid_year.py`.

The points of a line, a *node* (a content or criterion) or the covenant come about in *steps*: a first amount, then
perhaps a cap, a mean or the best of several (`combine`), scaling up for exemptions (`rescale`), a waiver or rounding.
The *ledger* has an *entry* for what each changes: a bonus of 8 with a cap of 5 gives +8 and −3. An entry's *path*,
`of`, is (content, criterion, line), as far as it has them. Points whose `exact` is None are still a range.
`card.filled` is the covenant with the unit's own rules in its slots. `late@h1` names `late` in the period h1.

An *outcome* is what one line measures for one unit: a `result`, the `figures` that this is made of, and perhaps a
`reference` to compare it with. Its `indicator` has their formulas, and the `basis` there says whether the reference is
a target, a plan or the figure of the period before; it is None without one.
"""
