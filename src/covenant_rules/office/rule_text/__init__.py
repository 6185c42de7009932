"""Rules as offices word them in Vietnamese, read into the lines of a criterion.

`parser` cuts a text into the statements of `statements`, with the terminals of `vocabulary`.
`composer` proves them against the standard points and writes lines, or names what it cannot take.
"""
