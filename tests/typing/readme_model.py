"""The first script of the README."""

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
petitions = cr.Content("1", "Petitions", 100, [reply])
covenant = cr.covenant_of("Covenant of 2026", [petitions])
rows: list[dict[str, object]] = [{"unit": "An Bình", "1.1": 14}, {"unit": "Hòa Lợi", "1.1": None}]
bloc = cr.load(covenant, reports=rows)
standings = cr.score(bloc)

print(cr.rule_in_words(bloc, "1.1", language="en"))
print(standings["An Bình"].ledger.text("en"))
print("Hòa Lợi, without its figure:", standings["Hòa Lợi"].card.total)
