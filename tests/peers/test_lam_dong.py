"""Lâm Đồng's index of administrative reform, 2025: totals, indexes, classes and ranks from appraised points."""

from fractions import Fraction

import pytest
from blocs import published

import covenant_rules as cr

pytestmark = pytest.mark.slow

FIELDS = [f"f{number}" for number in range(1, 8)]
CLASSES = {"TỐT": ">= 80", "KHÁ": "65 ..< 80", "TRUNG BÌNH": "50 ..< 65", "YẾU": "< 50"}
SIZES = {"department": 15, "commune": 124}


def standards_and_points(row):
    """Return, by field, the standard that a unit is held to and the points that it got."""
    fields = {name: (row[f"{name}_standard"], row[f"{name}_appraised"]) for name in FIELDS}
    fields["survey"] = ("15", row["survey"])
    fields["satisfaction"] = ("10", row["satisfaction"]) if row["satisfaction"] else ("0", "0")
    return {name: (Fraction(standard), Fraction(points)) for name, (standard, points) in fields.items()}


def slices_of(units):
    """Return the criteria of each field: the standard that all units share, and the further points that only some have."""
    slices = {}
    for name in [*FIELDS, "survey", "satisfaction"]:
        standards = sorted({fields[name][0] for fields in units.values()})
        steps = [standard - lower for lower, standard in zip([0, *standards], standards, strict=False)]
        slices[name] = {f"{name}-{number}": points for number, points in enumerate(steps) if points}
    slices["unassessed"] = {"rest": 100 - sum(sum(criteria.values()) for criteria in slices.values())}
    return slices


def reports_of(unit, fields, slices):
    """Yield the points of each field spread over its criteria; those beyond the unit's standard do not apply."""
    for name, criteria in slices.items():
        standard, points = fields.get(name, (0, 0))
        for criterion, most in criteria.items():
            if standard:
                yield {"unit": unit, "measure": criterion, "value": min(points, most)}
                points -= min(points, most)
                standard -= most
            else:
                yield {"unit": unit, "measure": f"not_applicable:{criterion}", "value": "yes", "note": "Không đánh giá"}
        assert points == standard == 0


def scored(rows, treatment):
    units = {unit: standards_and_points(row) for unit, row in rows.items()}
    slices = slices_of(units)
    criteria = [
        {"id": name, "title": name, "points": points, "graded": "0.001", "not_applicable": treatment}
        for field in slices.values()
        for name, points in field.items()
    ]
    covenant = {
        "covenant": "par",
        "edition": "2025",
        "title": "Chỉ số cải cách hành chính",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "exact", "ties": "shared"},
        "when_missing": "pending",
        "contents": [{"id": "1", "title": "Các lĩnh vực", "points": 100, "criteria": criteria}],
    }
    unranked = {"ranked": False, "because": "Không xếp hạng"}
    registered = [
        {"unit": unit, "title": row["unit"], **({} if row["rank"] else unranked)} for unit, row in rows.items()
    ]
    classes = [
        {"id": f"c{place}", "title": title, "points": band} for place, (title, band) in enumerate(CLASSES.items())
    ]
    bloc = cr.load(
        covenant,
        registry=cr.Registry.of(),
        registrations={"covenant": "par", "units": registered},
        awards={"covenant": "par", "compare": "exact", "classes": classes},
        reports=[report for unit, fields in units.items() for report in reports_of(unit, fields, slices)],
    )
    return cr.score(bloc)


def as_printed(exact, printed):
    """Return a number rounded half up to the decimals of *printed*."""
    scale = 10 ** len(printed.partition(".")[2])
    return Fraction(int(exact * scale + Fraction(1, 2)), scale)


@pytest.fixture(scope="module", params=SIZES)
def rows(request):
    of_group = [row for row in published("lam-dong-par-2025") if row["group"] == request.param]
    assert len(of_group) == SIZES[request.param]
    return {f"u{number}": row for number, row in enumerate(of_group)}


def test_totals(rows):
    standings = scored(rows, "zero")

    totals = {unit: as_printed(standings[unit].card.unrounded.exact, row["total"]) for unit, row in rows.items()}
    assert totals == {unit: Fraction(row["total"]) for unit, row in rows.items()}


def test_indexes_classes_and_ranks(rows):
    standings = scored(rows, "rescale_sheet")
    results = {result["unit"]: result for result in standings.to_dict()["units"]}
    class_ids = {title: f"c{place}" for place, title in enumerate(CLASSES)}

    for unit, row in rows.items():
        index = as_printed(standings[unit].card.unrounded.exact, row["index"])
        printed = (Fraction(row["index"]), class_ids[row["class"]], int(row["rank"]) if row["rank"] else None)
        assert (index, results[unit]["class"], results[unit]["rank"]) == printed, row["unit"]
