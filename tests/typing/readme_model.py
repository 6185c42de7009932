"""The README's rule, used within one program."""

from typing import Annotated

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Number, Points, Quantity, Sector

office = Sector("office", vi="Văn phòng", en="Office")
Days = Annotated[Number, Quantity("day", low=0, high=90)]

@office.rule(vi="Thời gian trả lời", en="Time to reply", better="lower")
def reply_time(days: Days, /, *, allowed: Days, points: Points) -> Points:
    if days <= allowed:
        return points
    return max(points - 5 * (days - allowed), 0)

reply = m.Criterion("1", "Replies", 100, rule=reply_time, with_={"allowed": 10})
covenant = cr.covenant_of("Office", [reply])
print(cr.rule_in_words(covenant, "1", language="en"))
print(cr.evaluate(covenant, {"1": 14}).decimal)  # one report, without ranking
