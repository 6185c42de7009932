"""Rules that are made of parts, each written in another style. All are model-written."""

HEADER = """\
import enum, functools, logging, math, statistics
from collections import defaultdict
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from fractions import Fraction
from typing import Annotated, Literal, NamedTuple
from covenant_rules.plugin import *

class Mark(enum.Enum):
    POOR = "poor"
    FAIR = "fair"
    GOOD = "good"

class Stars(enum.IntEnum):
    POOR = 1
    FAIR = 3
    GOOD = 5

class Tier(NamedTuple):
    least: int
    worth: float

@dataclass(frozen=True)
class Policy:
    fine: float = 0.5

    @property
    def most(self):
        return 4 * self.fine

    def fine_for(self, cases):
        return min(cases * self.fine, self.most)

LEVELS = Quantity("level", names=("poor", "fair", "good"))
Rate = Annotated[Number, Quantity("percent", low=0, high=100, decimals=1)]
Count = Annotated[Number, Quantity("count", low=0, high=50)]
Day = Annotated[date, Quantity("date")]
WORTH = {"good": 2, "fair": 0.7, "poor": 0}
FROZEN = frozendict(WORTH)
FINES = frozendict({0: 0.1, 1: 0.7})
TIERS = [Tier(90, 2), Tier(50, 0.7)]
POLICY = Policy()
log = logging.getLogger("office")

def by_tier(value, factor=1):
    for tier in TIERS:
        if value >= tier.least:
            return tier.worth * factor
    return 0

@functools.lru_cache
def capped(value, *, most=2):
    return most if value > most else value

def total_of(*parts):
    return sum(parts)

one_if = lambda holds: 1 if holds else 0
"""
FIGURES = {
    "rate": "Rate",
    "share": "Rate",
    "late": "Count",
    "done": "Count",
    "due": "Count",
    "plan": "bool",
    "audit": "bool",
    "grade": "Annotated[str, LEVELS]",
    "former": "Annotated[str, LEVELS]",
    "mark": "Annotated[Mark, LEVELS]",
    "stars": "Annotated[Stars, LEVELS]",
    "sent": "Day",
}
SETTINGS = {"target": "Rate", "deadline": "Day", "mode": "Literal['strict', 'mild']", "points": "Points"}

BODIES = {
    "added": "t = 0\nif plan:\n t += 2\nif rate >= 90:\n t += 1.1\nelif rate >= 50:\n t += 0.3\nreturn t",
    "assigned again": "t = 5\nif plan:\n t = t - 1\nif late > 2:\n t = t - 0.1 * late\nreturn max(0, t)",
    "annotated": "t: float = 0.0\nu = v = 1\nif plan:\n t += u\nif not audit:\n t -= v\nreturn t",
    "early return": "if late > 2 or not plan:\n return 0\nreturn min(done, 3) + (1 if audit else 0)",
    "return inside": "t = 1\nif plan:\n t += 1\n if late:\n  return 0\n t += 2\nif audit:\n t += 3\nreturn t",
    "nested cases": "if plan:\n return 2 if rate >= 90 else 1\nreturn 0",
    "no last else": "t = min(done, 2)\nif rate >= 50:\n return t + 1\nelif rate < 50:\n return t",
    "conditional": "return (2 if plan else 1) + (3 if rate >= 90 else 1 if 50 <= rate < 90 else 0)",
    "halved": "t = min(done, 3) + 2 * plan\nif late > 0:\n t /= 2\nreturn t",
    "halved at the end": "t = min(done, 3) + one_if(plan)\nreturn t * 0.5 if audit else t",
    "capped by if": "t = done * 0.5\nif t > 2:\n t = 2\nif plan is True:\n t += 1\nreturn t",
    "test on the sum": "t = one_if(plan) + min(late, 2)\nif t > 0 and audit:\n t += 1\nreturn t",
    "test on the lowest": "low = min(rate, share)\nreturn 2 if low >= 90 else 1 if low >= 50 else 0",
    "flag": "ok = True\nif late > 1:\n ok = False\nif not plan:\n ok = False\nreturn one_if(ok) + min(done, 2)",
    "loop": "t = 0\nfor r in [rate, share]:\n if r < 50:\n  continue\n t += 2 if r >= 90 else 1\nreturn t",
    "break and else": "for least, t in TIERS:\n if rate >= least:\n  break\nelse:\n t = 0\nreturn t + one_if(plan)",
    "counter": "t = i = 0\nfor ok in plan, audit:\n if ok:\n  t += [0.1, 0.7][i]\n i += 1\nreturn t",
    "range": "rs = [rate, share, 0][:2]\nreturn sum(by_tier(rs[i], i + 1) for i in range(len(rs)))",
    "zip": "return sum(w * i for i, (ok, w) in enumerate(zip((plan, audit), (0.1, 2)), 1) if ok)",
    "appended": "f = []\nif plan:\n f.append(1)\nif late:\n f.append(2)\nreturn sum(f) + len(f) if f else 9",
    "worst only": "return 5 - max([w for ok, w in ((plan, 1), (audit, 3)) if ok], default=0)",
    "dict of parts": "p = {'a': by_tier(rate)}\nif plan:\n p['b'] = 1\n p['a'] += 2\nreturn sum(p.values())",
    "two loops": "return sum(1 for r in (rate, share) for least in (50, 90) if r >= least)",
    "counted": "n = len([r for r in (rate, share) if r >= 50]) + [plan, audit].count(True)\nreturn [0, 0, 1, 3, 5][n]",
    "truths": "n = sum([plan, audit, rate >= 90])\nreturn {3: 5, 2: 3}.get(n, 0)",
    "any and all": "return 2 * all(r >= 90 for r in (rate, share) if r > 0) + int(any([plan, late == 0]))",
    "next": "return next((w for least, w in sorted(TIERS, reverse=True) if rate >= least), 0) + one_if(plan)",
    "look-ups": "return sum(WORTH[g] for g in (grade, former))",
    "get": "return {'good': 2}.get(grade, 0.5) + (dict(fair=1, good=3).get(former) or 0)",
    "map": "return sum(map(WORTH.get, (grade, former))) + sum(map(by_tier, (rate, share)))",
    "pair as key": "return {('good', True): 3, ('fair', True): 1}.get((grade, plan), 0) + min(done, 2)",
    "rows": "least, w = {'good': (90, 3), 'fair': (50, 2), 'poor': (0, 1)}[grade]\nreturn w * (rate >= least)",
    "nested tables": "return {True: WORTH, False: {g: w / 2 for g, w in WORTH.items()}}[plan][grade] + min(done, 2)",
    "frozendict": "return FROZEN[grade] + FINES.get(late, 0.2) * one_if(done in FINES)",
    "frozendict of its own": "return frozendict(WORTH, poor=0.3)[grade] + min(done, 2)",
    "index": "order = ['poor', 'fair', 'good']\nreturn max(order.index(grade) - order.index(former), 0)",
    "in": "return one_if(grade in {'good', 'fair'}) + one_if(late not in (0, 1)) + one_if(grade != former)",
    "text": "kind = 'good' if rate >= 90 else 'fair'\nreturn WORTH[kind] + one_if(grade.upper() == 'GOOD')",
    "enum": "return {Mark.GOOD: 2, Mark.FAIR: 1}.get(mark, 0) + one_if(mark is Mark.GOOD and plan)",
    "enum's value": "return WORTH[mark.value] + one_if(Mark(grade) is not Mark.POOR)",
    "enum of numbers": "return stars * 0.5 + one_if(stars >= Stars.FAIR and plan)",
    "match": "match grade, plan:\n case 'good' | 'fair', True:\n  t = 2\n case _:\n  t = 0\nreturn t + min(done, 2)",
    "match with guard": "t = one_if(plan)\nmatch late:\n case 0:\n  t += 2\n case n if n < 3:\n  t += 1\nreturn t",
    "helpers": "return total_of(*[capped(done), capped(late, most=1)], by_tier(rate, factor=2))",
    "inner function": "def part(r, w=2):\n return w if r >= target else 0\nreturn part(rate) + part(share, 1)",
    "object": "return points - POLICY.fine_for(late) - POLICY.fine_for(due)",
    "fraction": "return Fraction(1, 3) * min(done, 3) + Fraction(one_if(plan), 2) + float(audit)",
    "decimal": "t = Decimal('0')\nif plan:\n t += Decimal('0.1')\nreturn t + min(Decimal(str(rate)) / 50, 1)",
    "steps": "return min(int(rate / 20), 3) + min(done // 2, 2) + (math.floor((share - 50) / 5) if share > 50 else 0)",
    "rounded": "t = rate / 30\nif plan:\n t += 0.25\nif audit:\n t += share / 7\n t += 1\nreturn round(t, 1)",
    "remainder": "from math import ceil\nreturn ceil(late / 3) + done % 2 + abs(rate - share) + one_if(plan)",
    "guarded share": "s = done / due * 100 if due else 100\nreturn by_tier(s) + one_if(plan)",
    "or one": "return min(done / (due or 1), 1) + one_if(plan)",
    "caught": "try:\n s = done / due\nexcept ZeroDivisionError:\n s = 1\nreturn min(s, 1) + one_if(plan)",
    "walrus": "return (min(gap, 3) if (gap := due - done) > 0 else 0) + one_if(plan)",
    "mean": "return statistics.mean([Fraction(by_tier(rate)), Fraction(by_tier(share))])",
    "days": "return max(3 - 0.5 * max((sent - deadline).days, 0), 0) + one_if(plan)",
    "dates": "return one_if(sent <= date(2026, 3, 2)) + one_if(sent <= deadline + timedelta(days=2) and plan)",
    "algebra": "return clamp(ratio(done, due, if_zero=1), 0, 1) + steps(rate, 50, 10) + one_if(all_of(plan, audit))",
    "bands": "return bands(rate, {'>= 90': 2, 'otherwise': 0.5}) + label('plan', one_if(plan)) + when(audit, 1, 0)",
    "settings": "t = points * 0.6 if rate >= target else 0\nif plan or mode == 'mild':\n t += points * 0.4\nreturn t",
    "logs and guards": "if late < 0:\n raise ValueError\nnote = f'{late}'\nlog.debug(note)\nreturn min(late, 2) + plan",
}
