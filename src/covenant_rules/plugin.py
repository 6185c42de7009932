"""Everything that an author of criterion plugins needs: this module is API 1.

>>> from typing import Annotated
>>> from covenant_rules.plugin import Number, Points, Quantity, Sector, clamp, hookimpl
>>> police = Sector("police", vi="Công an", en="Police", api=1)
>>> Minutes = Annotated[Number, Quantity("min", low=0, high=240, decimals=1)]
>>> Goal = Annotated[Number, Quantity("min", low=1, high=120, decimals=1)]
>>> @police.rule(vi="Thời gian phản ứng", en="Response time", better="lower")
... def response_time(actual: Minutes, /, *, target: Goal, points: Points) -> Points:
...     return points * clamp((2 * target - actual) / target, 0, 1)
>>> @hookimpl
... def covenant_rules_sector() -> Sector:
...     return police
>>> response_time(Number(18), target=Number(15), points=10)
Fraction(8, 1)
"""

from __future__ import annotations

from typing import Annotated

from covenant_rules._engine.formula.algebra import (
    Number,
    all_of,
    any_of,
    bands,
    clamp,
    decide,
    equals,
    grid,
    label,
    logarithm,
    maximum,
    mean,
    minimum,
    none_of,
    ratio,
    root,
    rounded,
    steps,
    when,
)
from covenant_rules._engine.formula.annotations import Like
from covenant_rules._engine.formula.number import AnyNumber as _AnyNumber
from covenant_rules._engine.formula.quantity import ANY, POINTS, Measure, Quantity
from covenant_rules._engine.formula.reading import Shape, TableOver, Within, Yield
from covenant_rules._engine.formula.table import Band, Row, Table
from covenant_rules._engine.rules.hooks import hookimpl
from covenant_rules._engine.rules.ready import Citation, Ready, percent_of
from covenant_rules._engine.rules.sector import Profile, Sector

Points = Annotated[_AnyNumber, POINTS, Yield.WITHIN_STANDARD]
Amount = Annotated[_AnyNumber, POINTS, Yield.NOT_NEGATIVE]
Signed = Annotated[_AnyNumber, Quantity("points", decimals=None), Yield.SIGNED]

__all__ = [
    "ANY", "Amount", "Band", "Citation", "Like", "Measure", "Number", "Points", "Profile", "Quantity", "Ready",
    "Row", "Sector", "Shape", "Signed", "Table", "TableOver", "Within", "all_of", "any_of", "bands",
    "clamp", "decide", "equals", "grid", "hookimpl", "label", "logarithm", "maximum", "mean", "minimum",
    "none_of", "percent_of", "ratio", "root", "rounded", "steps", "when",
]  # fmt: skip
