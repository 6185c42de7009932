"""The upper end of a policy's classes, above which a unit has none."""

from __future__ import annotations

from fractions import Fraction

from attrs import frozen

from covenant_rules.model.policy import Policy

ABOVE_EVERY_CLASS = "W679"


@frozen
class Top:
    """The greatest total that has a class, and the path to that class's points in `awards.yaml`."""

    limit: Fraction
    path: tuple[str | int, ...]


def top_of_classes(policy: Policy) -> Top | None:
    """Return where the classes end; None if there are none, or one of them has no upper limit."""
    tops = []
    for number, rule in enumerate(policy.classes):
        if rule.points.high is None:
            return None
        tops.append(Top(rule.points.high, ("classes", number, "points")))
    return max(tops, key=lambda top: top.limit, default=None)
