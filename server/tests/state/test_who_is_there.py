"""The server gives forms to those whom the library scores, and opens a year with a test of a dated mark."""

import pytest
import yaml
from covenant_rules._common.semantics import undoing

from covenant_rules_server.state.caching import clear_caches
from covenant_rules_server.state.progress import participants

from ..monthly import Office, class_rows

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("database")]

NOTICE = "không nhận một số quy định"


def merged_all_year(days):
    office = Office(names=("an", "binh", "em"), rhythm="q", classes=class_rows(percent=""))
    office.head.change("setup/units/an/merger", {"former:em": "on", "counts_from": "q1"})
    office.head.change("setup/units/an", days)
    return office


def test_a_merged_unit_with_a_later_first_day_has_the_result_of_its_first_form():
    office = merged_all_year({"first": "2025-07-01"})
    office.close("q1", {"an": 60, "binh": 80})

    assert office.published("q1") == {"an": (60, "C"), "binh": (80, "B")}


def test_a_merged_unit_has_no_form_after_its_last_day():
    office = merged_all_year({"last": "2025-06-30"})

    assert "an" in participants(office.snapshot("q2"))
    assert "an" not in participants(office.snapshot("q3"))


def test_a_stored_tie_breaker_on_an_ended_mark_can_be_mended():
    office = Office(names=("an", "binh"), rhythm="q", classes=class_rows(percent=""))
    office.fill("q1", {"an": 95, "binh": 80})
    covenant = yaml.safe_load(office.head.get("setup/texts").form()[1]["covenant"])
    criteria = covenant["contents"][0]["criteria"]
    criteria[1]["valid"] = {"to": "2025-06-30"}
    criteria.append({"id": "new", "title": "Kết quả", "points": 70, "graded": 1, "valid": {"from": "2025-07-01"}})

    def break_ties_by(*tie_breakers):
        covenant["ranking"]["tie_breakers"] = list(tie_breakers)
        office.at().change("setup/texts", {"covenant": yaml.safe_dump(covenant, allow_unicode=True)})

    with undoing(["contradictions-are-refused"]):
        break_ties_by({"highest": "2"})
    clear_caches()

    assert NOTICE in office.head.get("setup").text
    break_ties_by({"points": "2"}, {"points": "new"})
    office.close("q1")
    assert office.published("q1") == {"an": (95, "A"), "binh": (80, "B")}
