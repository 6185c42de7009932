"""What a rule for assigned targets gives for a few made-up results, as the library scores them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction

import covenant_rules as cr
from attrs import frozen
from covenant_rules import model
from django.utils.translation import gettext_lazy as _

BOUNDS = {"higher": _("Tối thiểu {}"), "lower": _("Không quá {}")}
# The direction, the unit, a target and results. An amount and a rate count the steps of a bonus differently.
CASES = (
    ("higher", " ha", "200", ("160", "200", "205", "225", "400")),
    ("higher", "%", "80", ("60", "85")),
    ("lower", "%", "4", ("5", "3")),
    ("lower", "%", "0", ("1",)),
)


@frozen
class Example:
    """A target and a result as the page shows them, and their points."""

    target: str
    result: str
    points: Fraction


def worked_examples(rule: Mapping[str, str], points: Fraction) -> Iterator[Example]:
    """Yield what each of the `CASES` earns under a *rule*, in a made-up criterion of so many standard *points*."""
    for better, unit, target, results in CASES:
        measure = cr.Measure("x", "percent" if unit == "%" else "number", low=0, high=1_000, decimals=2)
        indicator = model.Indicator("x", better)
        criterion = cr.Criterion("1", "x", points, indicator=indicator, with_={**rule, "target": target})
        for result in results:
            earned = cr.evaluate(criterion, {"x": result}, measures={"x": measure}).points
            assert earned is not None  # its one figure is given
            yield Example(BOUNDS[better].format(target + unit), result + unit, earned)
