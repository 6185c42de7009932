"""Rules as offices word them in Vietnamese, read into the lines of a criterion.

There are two ways in, and `typed` chooses between them:

- An office's own words. `sentences` cuts them into pieces, and `parser` reads those into `statements` with the
  patterns of `vocabulary`. `composer` checks that they add up to the standard points, and has `writer` collect the
  lines.
- A *reading*, which is a rule in the fixed sentences of the worksheet Review. `reading` prints it, and `retyping`
  reads it back.
"""
