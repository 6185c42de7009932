"""A review credits a gain once, and the arithmetic of a delay shows days."""

from tests.support.one_criterion import covenant_of, scored

import covenant_rules as cr
from covenant_rules.analysis.review import review
from covenant_rules.output.wording.review import Speaker

COUNT = {"unit": "count", "low": 0, "high": 100}
DAY = {"unit": "date", "low": "2026-01-01", "high": "2026-12-31"}


def test_a_part_and_its_whole_are_credited_together():
    """From 40 of 80 to 70 of 70 is from 5 points to 10; one case fewer gives 1 point in the other criterion."""
    share = {"ratio": {"of": "part", "to": "whole", "if_zero": 100}, "low": 0, "high": 100}
    covenant = covenant_of(
        {"title": "Share", "rule": "core.percentage", "from": {"value": share}},
        {"title": "Cases", "rule": "core.declining", "with": {"each": 1}, "from": {"count": "cases"}},
        measures={name: {"title": name, **COUNT} for name in ("part", "whole", "cases")},
    )
    reports = [
        {"unit": "a", "stage": "self", "part": 40, "cases": 3, "whole": 80},
        {"unit": "a", "stage": "final", "part": 70, "cases": 2, "whole": 70},
    ]
    speaker = Speaker(review(cr.load(covenant, reports=reports)))

    notes = [note.en.rpartition("] ")[2] for note in speaker.notes(speaker.found.units[0])]

    assert sorted(notes) == ["cases: 3 → 2 (+1.00)", "part: 40 → 70", "whole: 80 → 70 (these 2 changes together: +5.00)"]


def test_a_delay_is_one_day_less_another():
    penalty = {"penalty": "core.per_day", "with": {"each": 0.5}, "from": {"days": {"sum": {"due": -1, "sent": 1}}}}
    covenant = covenant_of(
        {"title": "Report", "lines": [{"award": "core.full"}, penalty]},
        measures={name: {"title": name, **DAY} for name in ("sent", "due")},
    )
    ledger = scored(covenant, {"a": {"sent": "2026-12-12", "due": "2026-12-02"}})["a"].ledger

    assert "12/12/2026 − 02/12/2026 = 10" in ledger.text("vi", arithmetic=True)
