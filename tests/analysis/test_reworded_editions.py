"""Two editions may differ in what carries no points, such as the words of a criterion."""

import covenant_rules as cr
from covenant_rules import model as m


def edition(wording):
    criterion = m.Criterion("1.1", "Dự họp", 10, graded=1, wording=wording)
    content = m.Content("1", "Nhiệm vụ", 10, [criterion])
    covenant = m.Covenant("khoi", "2026", "Khối", contents=[content], when_missing="pending", **m.USUAL)
    return cr.load(covenant, reports=[{"unit": "a", "1.1": 7}])


def test_other_words_change_no_result():
    unchanged = cr.compare_editions(edition("Dự họp đủ"), edition("Dự họp đủ"))

    reworded = cr.compare_editions(edition("Dự họp đủ"), edition("Dự họp đầy đủ, đúng giờ"))

    assert reworded.steps == unchanged.steps == ()
