"""The whole words by which a clause is offered or asked for."""

from __future__ import annotations

import re

from covenant_rules.office.rule_text.statements import Clause
from covenant_rules.office.rule_text.vocabulary import COMPOUND, search_pattern


def name_of(clause: Clause) -> str:
    """Return the condition of a clause, with the words that were also read as the verb of its amount.

    A level is named by all that stands before its colon, and no word is cut in half.

    >>> from fractions import Fraction
    >>> from covenant_rules.office.rule_text.parser import parse_rule_text
    >>> [name_of(level) for level in parse_rule_text("Được công nhận: 5 điểm; không đạt: 0 điểm", Fraction(5))]
    ['Được công nhận', 'không đạt']
    """
    condition = clause.condition
    end = condition.rpartition("; ")[2]
    if not end:
        rest = f" {clause.text}"
    elif end in clause.text:
        rest = clause.text.partition(end)[2]
    else:
        return condition
    before_colon = re.match(r"(?: [^\W\d]+)+(?= ?:)", rest)
    is_verb = search_pattern(
        r"^ (?:thì|sẽ|điểm|được (?:tính|chấm|cho))\b", rest
    )  # `… thì được tính: 3 điểm`
    if before_colon and not (is_verb or clause.sign or clause.share):
        return f"{condition}{before_colon[0]}".strip()
    following = re.match(r" [^\W\d]+", rest)
    if following and search_pattern(rf"{COMPOUND}$", condition + following[0]):
        return condition + following[0]
    return condition
