"""A unit can check a weighted mean from its account."""

import pytest

import covenant_rules as cr


def criterion(name, **terms):
    return cr.Criterion(name, f"Task {name}", 100, rule="core.percentage", **terms)


def standings_of(parts, figures):
    return cr.score(cr.load(cr.covenant_of("2026", parts, combine="mean"), reports=[{"unit": "u", **figures}]))


CRITERIA = [criterion("1", weight=37), criterion("2", weight=13)]
CONTENTS = [
    cr.Content("I", "Tasks", 100, [criterion("1")], weight=37),
    cr.Content("II", "Movements", 100, [criterion("2")], weight=13),
]


@pytest.mark.parametrize("parts", [CRITERIA, CONTENTS])
def test_every_form_of_an_account_works_the_mean_out(parts):
    standings = standings_of(parts, {"1": 90, "2": 60})
    ledger = standings["u"].ledger
    for text in (
        ledger.text("en"),
        ledger.text("en", arithmetic=True),
        str(ledger.to_dict(language="en")),
        cr.render(standings, "html").decode(),
    ):
        assert text.count("(90 × 37 + 60 × 13) / 50 = 82.2") == 1


@pytest.mark.parametrize(
    ("treatment", "working"),
    [("drop", "(90 × 37 + 60 × 13) / 50 = 82.2"), ("full", "(90 × 37 + 60 × 13 + 100 × 50) / 100 = 91.1")],
)
def test_an_exempt_part_is_weighed_only_if_it_counts(treatment, working):
    parts = [*CRITERIA, criterion("3", weight=50, not_applicable=treatment)]
    assert working in standings_of(parts, {"1": 90, "2": 60, "not_applicable:3": "yes", "note": "no such task"})[
        "u"
    ].ledger.text("en")


@pytest.mark.parametrize("parts", [CRITERIA, CONTENTS])
def test_an_open_mean_lists_its_weights(parts):
    text = standings_of(parts, {"1": 90, "2": None})["u"].ledger.text("en")
    assert text.count("(weight 37)") == text.count("(weight 13)") == 1


def test_a_mean_of_lines_names_its_weights():
    lines = [
        cr.Line(award="core.percentage", from_={"value": name}, weight=weight)
        for name, weight in (("x", 37), ("y", 13))
    ]
    for terms in ({"lines": lines, "combine": "mean"}, {"lines": [cr.Line(mean=lines)]}):
        text = cr.evaluate(cr.Criterion("1", "Task", 100, **terms), {"x": 90, "y": 60}).text("en")
        assert "82.2 points (the mean of its parts, weighted 37 : 13" in text
