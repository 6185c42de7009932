"""No account of a complete report speaks of missing evidence, and it shows the entered points of every period."""

import re
from fractions import Fraction

import pytest
from tests.properties.effort import never_few
from tests.properties.years_in_points import year_in_points
from tests.support.years import load_without_lints

import covenant_rules as cr
from covenant_rules._engine.scoring.evidence import evidence_of

pytestmark = pytest.mark.slow
OF_MISSING_EVIDENCE = ("missing evidence", "no evidence")


def is_complete(evidence):
    """Say whether a unit has filled its slots, and has every figure and target that no points or exemption replace."""
    participation = evidence.participation
    needed = {
        f"{measure}@{period}"
        for period, criteria in participation.scored_from_figures.items()
        for criterion in criteria
        for line in criterion.lines
        for measure in line.measures
    }
    return needed <= evidence.figures.keys() and not participation.unfilled_slots


def entered_by(unit, rows):
    """Yield the node, the period and the points of each row that a unit wrote for a single period."""
    for row in rows:
        match = re.fullmatch(r"(?:points|agreed):(.+)@(.+)", row["measure"])
        if match and row["unit"] == unit:
            yield *match.groups(), Fraction(str(row["value"]))


def points_in(sentences):
    """Return the numbers of sentences such as "March: 37 points."."""
    numbers = re.findall(r": (−?[\d.,/]+) point", " ".join(sentences))
    return {Fraction(number.replace("−", "-").replace(",", "")) for number in numbers}


@pytest.mark.parametrize("seed", range(never_few(400)))
def test_entered_points_are_told_and_nothing_is_called_missing(seed):
    year = year_in_points(seed)
    standings = cr.score(load_without_lints(year))

    for result in standings:
        evidence = evidence_of(standings.bloc, standings.stage).of(result.unit)
        ledger = result.ledger
        if result.card.is_classified and result.card.total.exact is not None and is_complete(evidence):
            text = ledger.text("en") + ledger.text("en", arithmetic=True)
            assert not [words for words in OF_MISSING_EVIDENCE if words in text.lower()]
        # A criterion is not printed where one entry stands for its whole content.
        printed = {row["id"]: row["sentences"] for row in ledger.to_dict("en")["rows"]}
        for node, period, points in entered_by(result.unit, year.rows):
            # Points that only confirm an exemption are taken out before scoring.
            is_kept = f"{node}@{period}" in evidence.report.stated
            if is_kept and node in printed and period in evidence.participation.counted_periods:
                assert points in points_in(printed[node]), (result.unit, node, period)
