"""The name under which a clause is offered as a level, or asked for as a question.

That is mostly its condition. But the parser may have taken the condition's last words for the verb of the amount: in
“Được công nhận: 5 điểm” (is recognised: 5 points), `nhận` also means receive.
"""

from __future__ import annotations

import re

from covenant_rules._load.rule_text.statements import Clause
from covenant_rules._load.rule_text.vocabulary import COMPOUND, search_pattern


def name_of(clause: Clause) -> str:
    """Return the condition of a clause, with the words that were also read as the verb of its amount.

    A level is named by all that stands before its colon, and no word is cut in half.

    >>> from fractions import Fraction
    >>> from covenant_rules._load.rule_text.parser import parse_rule_text
    >>> [name_of(level) for level in parse_rule_text("Được công nhận: 5 điểm; không đạt: 0 điểm", Fraction(5))]
    ['Được công nhận', 'không đạt']
    """
    condition = clause.condition
    # Find the words that follow the condition in the clause's text. A condition may have been joined from several
    # pieces, of which only the last stands in that text.
    _, _, last_piece = condition.rpartition("; ")
    if not last_piece:
        rest = f" {clause.text}"
    elif last_piece in clause.text:
        _, _, rest = clause.text.partition(last_piece)
    else:
        return condition
    before_colon = re.match(r"(?: [^\W\d]+)+(?= ?:)", rest)
    # In “… thì được tính: 3 điểm” (then counts: 3 points), the words before the colon really are a verb.
    is_verb = search_pattern(r"^ (?:thì|sẽ|điểm|được (?:tính|chấm|cho))\b", rest)
    if before_colon and not (is_verb or clause.sign or clause.share):
        return f"{condition}{before_colon[0]}".strip()
    # Without a colon, only the second half of a compound word is given back.
    following = re.match(r" [^\W\d]+", rest)
    if following and search_pattern(rf"{COMPOUND}$", condition + following[0]):
        return condition + following[0]
    return condition
