"""A form that comes back is compared with its targets, so their text and their rows are a file format."""

from tests.support.small_covenants import SHARE, covenant, criterion, proportional

import covenant_rules as cr

MONEY = {"title": "Revenue", "unit": "money", "low": 0, "high": 10**10}


def test_the_target_of_a_combined_line_stays_beside_its_measure_as_releases_spelt_it():
    item = criterion(10, proportional("rate", 90), proportional("revenue", 1_500_000), combine="mean")
    bloc = cr.load(covenant([item], {"rate": SHARE, "revenue": MONEY}), reports=[{"unit": "a", "rate": 1}])

    rows = {row.key: row for row in cr.questions(bloc, "a")[0].rows}

    assert [rows[key].target for key in ("#1.1", "rate", "revenue")] == ["", "90 %", "1500000"]
    assert "từ 1.500.000 trở lên" in rows["#1.1"].how


def test_a_form_has_its_own_words_after_the_forms_of_other_units_and_languages():
    item = criterion(10, proportional("rate", "registered"))
    targets = {"a": 70, "b": 80}
    units = [{"unit": unit, "title": unit, "targets": {"1.1": {"target": rate}}} for unit, rate in targets.items()]
    bloc = cr.load(covenant([item], {"rate": SHARE}), registrations=units)

    for language, words in (("vi", "điểm"), ("en", "points")):
        for unit, rate in targets.items():
            (how,) = (row.how for row in cr.questions(bloc, unit, language=language)[0].rows if row.key == "rate")
            assert words in how
            assert f"{rate}" in how
