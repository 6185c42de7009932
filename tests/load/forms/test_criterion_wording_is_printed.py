"""The rule of a criterion in the office's own words is stored and printed."""

import covenant_rules as cr
from covenant_rules import model

WORDING = "Hội đồng xét hồ sơ:\n- tốt: 4 điểm"
COVENANT = {
    "covenant": "khoi",
    "edition": "1",
    "title": "Khối",
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
    "when_missing": "pending",
    "contents": [
        model.Content(
            "I",
            "Chung",
            8,
            [
                model.Criterion("1", "Dự họp", 4, graded=1, wording=WORDING),
                model.Criterion("2", "Báo cáo", 4, like="1"),
            ],
        )
    ],
}


def loaded() -> cr.Bloc:
    units = {"covenant": "khoi", "units": [{"unit": "a", "title": "A"}]}
    reports = [{"unit": "a", "measure": "1", "value": 3}]
    return cr.load(COVENANT, registrations=units, reports=reports)


def test_a_criterion_like_another_does_not_take_its_words() -> None:
    assert [criterion.wording for criterion in loaded().covenant.criteria] == [WORDING, None]


def test_the_form_prints_the_wording() -> None:
    rows = cr.questions(loaded(), "a")[0].rows

    assert [row.number for row in rows if WORDING in row.how] == ["1"]


def test_the_account_prints_the_wording() -> None:
    assert "Hội đồng xét hồ sơ" in cr.score(loaded())["a"].ledger.text("vi")
