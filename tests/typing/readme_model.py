"""The first script of the README."""

from typing import Annotated

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Number, Points, Quantity, Sector

office = Sector("office", vi="Văn phòng", en="Office", api=1)
Days = Annotated[Number, Quantity("day", low=0, high=90)]

@office.rule(vi="Thời gian trả lời", en="Time to reply", better="lower")
def reply_time(days: Days, /, *, points: Points) -> Points:
    if days <= 10:
        return points
    return points * max(2 - days / 10, 0)

petitions = m.Criterion("1.1", "Petitions", 100, rule=reply_time, from_={"days": "days"})
covenant = m.Covenant(
    "communes", "2026", "Covenant of 2026", contents=[m.Content("1", "Tasks", 100, [petitions])],
    measures={"days": m.Measure("Days to reply", "day", low=0, high=90)}, when_missing="pending", **m.USUAL,
)
bloc = cr.load(covenant, reports=[{"unit": "An Bình", "days": 14}, {"unit": "Hòa Lợi", "days": None}])
standings = cr.score(bloc)

form = cr.questions(bloc, "An Bình", language="en")[0]
print(*(row.how for row in form.rows if row.how))  # the words that the units sign
print(standings["An Bình"].ledger.text("en"))
print("Hòa Lợi, without its figure:", standings["Hòa Lợi"].card.total)
