"""What reports and summaries say of an indicator that several units share."""

import re

import pytest
from tests.office.docx.provinces import bloc, indicator, prose, report, summary

import covenant_rules as cr

pytestmark = pytest.mark.slow
UNITS = {"An": {"jobs": 1100, "faults": 14}, "Binh": {"jobs": 700, "faults": 20}, "Cam": {"faults": 26}}


def test_slots_that_all_fill_alike_are_reported_like_common_criteria():
    text = report(bloc("north", UNITS, in_slots=True))

    assert text == report(bloc("north", UNITS))
    assert "jobs came to 2,300, reaching 76.67 % of the plan (3,000)" in text


def test_units_that_share_an_indicator_in_different_slots_have_its_sum():
    jobs = indicator("Work", "jobs", "higher", 1000)
    faults = indicator("Order", "faults", "lower", 20)
    registered = {"An": {"slots": {"1": jobs, "2": faults}}, "Binh": {"slots": {"1": faults, "2": jobs}}}
    units = {name: UNITS[name] for name in registered}

    text = report(bloc("north", units, in_slots=True, registered=registered))

    assert text.count("Jobs in 2 units came to 1,800, reaching 90 % of the plan (2,000)") == 1
    assert "It has met 2/2 targets" in text


@pytest.mark.parametrize("paper", ["bao-cao-tong-ket.docx", "tong-hop.docx"])
def test_a_ceiling_is_kept_or_broken_and_never_exceeded(paper):
    standings = bloc("north", UNITS)

    text = prose(cr.papers([standings] if paper == "tong-hop.docx" else standings)[paper])

    (line,) = re.findall(r".*\(giới hạn 60\).*", text)
    assert "2/3 đơn vị đạt chỉ tiêu, giữ được trong giới hạn" in line
    assert "1/3 đơn vị không giữ được trong giới hạn" in line
    assert "vượt" not in line


def test_the_results_of_a_bloc_stay_together_where_blocs_use_the_same_ids():
    titles = {"jobs": "Cattle", "faults": "Fires"}

    text = summary(bloc("north", UNITS), bloc("south", {"Dong": {}, "Em": {}}, titles=titles))

    assert re.search("- North: Jobs .* Faults .*\n- South: Cattle .* Fires ", text)
