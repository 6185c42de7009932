"""The README's script with a rule in Python."""

from typing import Annotated

import covenant_rules as cr
from covenant_rules.plugin import Number, Points, Quantity, Sector

office = Sector("office", vi="Văn phòng", en="Office")
Days = Annotated[Number, Quantity("day", low=0, high=90)]

@office.rule(vi="Thời gian trả lời", en="Time to reply", better="lower")
def reply_time(days: Days, /, *, points: Points) -> Points:
    if days <= 10:
        return points
    return points * max(2 - days / 10, 0)

reply = cr.Criterion("1.1", "Days to reply", 100, rule=reply_time)
covenant = cr.covenant_of("Covenant of 2026", [reply], edition="2026")
bloc = cr.load(covenant)

print(cr.rule_in_words(bloc, "1.1", language="en"))
print("For 14 days:", cr.evaluate(bloc, {"1.1": 14}).points)
