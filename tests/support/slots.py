"""A year with one criterion of 100 points, for tests of targets."""

from fractions import Fraction

import covenant_rules as cr

RELATIVE = {"below": "proportion", "each": 1, "counted": "relative"}


def covenant_with(criterion, **terms):
    return {
        "covenant": "k",
        "edition": "2026",
        "title": "K",
        "source": "made up",
        "year": {"from": "2026-01-01", "to": "2026-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "contents": [
            {
                "id": "1",
                "title": "Tasks",
                "points": 100,
                "criteria": [{"id": "1.1", "title": "Main", "points": 100, **criterion}],
            }
        ],
        **terms,
    }


def slot(rule=RELATIVE):
    return {"limits": {"bonus": 10}, "registered": {"unfilled": "pending", "with": rule}}


def year_of(criterion, signed, figures=None, **terms):
    """Load a year whose units a, b and so on have *signed* these; the first reports *figures*."""
    names = [chr(ord("a") + number) if number < 26 else f"u{number}" for number in range(len(signed))]
    units = [{"unit": name, "title": name.upper(), **own} for name, own in zip(names, signed, strict=True)]
    reports = [{"unit": "a", **figures}] if figures else None
    return cr.load(covenant_with(criterion, **terms), registrations={"covenant": "k", "units": units}, reports=reports)


def one_slot(filling, figures=None, rule=RELATIVE, **terms):
    return year_of(slot(rule), [{"slots": {"1.1": filling}}], figures, **terms)


def in_points(amount, points):
    if amount.endswith("%"):
        return Fraction(amount.removesuffix("%")) * points / 100
    return Fraction(amount)
