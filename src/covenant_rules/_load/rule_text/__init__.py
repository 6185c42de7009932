"""Rules as offices word them in Vietnamese, read into the lines of a criterion.

They are free text around a few fixed phrases, so they are scanned for those phrases.
Start at `typed.py`, which chooses between two ways in. The *grammar* reads an office's own words:

1. `sentences.py` cuts them into pieces, and `parser.py` reads those into `statements.py`, through `clauses.py`,
   `thresholds.py` and `formulas.py`. `scope.py` settles what serves a whole sentence. The shared Vietnamese patterns
   are in `vocabulary.py`.
2. `composer.py` checks with `components.py` that they add up to the standard points. `awards.py`, `scales.py` and
   `share_lines.py` write the scoring lines, and `adjustments.py` and `steps.py` the bonuses and penalties.
3. `unused.py` notes what the words say and the lines leave out, and `open_rules.py` leaves every rule to be
   confirmed. The grammar is frozen: it gets no further pattern or word list.

A *reading* is a rule in the fixed sentences of the worksheet Review, which `reading_forms.py` lists. `reading.py`
prints it, and `retyping.py` reads it back through `retyped_lines.py`. A target's sentence is in `target_sentence.py`.
It ends with its rule (`target_rule.py`): what a miss earns, and the bonus. A sentence has *gaps* for its values, and a
*rider* is an ending such as a cap. Before matching, each quotation is replaced by its position in `quotations`: “0”.

A *clause* is a condition with its *outcome*, the words for its points: “Nộp chậm trừ 1 điểm” (late: less 1 point). Its
`sign` makes it a bonus or penalty; without one it is an *award*, which gives standard points. That becomes the
*effect* of its line. Its `threshold` has the *band* of values in which it holds: “dưới 80%” (below 80 %). With a `rate`
it counts for each case or step, up to `at_most`. With a `share` it is a formula that gives at most its `points`, in
proportion. Its `lead` is the words that head it, and `origin.title` is set if it is a table's row of its own. Awards of
which only one applies are the *levels* of a *component*, and a criterion earns the sum of its components.

A `Writer` (`writer.py`) collects lines and measures, each as a `Body`: the dict that a covenant writes. Its `points`
are the standard points, `declare` and `count` add a measure and return its id, and `note` tells a person what was
assumed. A *question* is a measure as units see it.
"""
