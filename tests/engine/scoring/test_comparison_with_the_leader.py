"""A bloc that is compared on a computed figure, and the formula of own target and leader."""

from fractions import Fraction

import polars as pl
import pytest
from tests.support.one_criterion import covenant_of, points, scored

import covenant_rules as cr

COUNT = {"unit": "count", "low": 0, "high": 1000}
REPORTED = {"done": {"title": "Kết quả", **COUNT}, "plan": {"title": "Chỉ tiêu", **COUNT}}
RATIO = {"ratio": {"of": "done", "to": "plan", "if_zero": 0}, "low": 0, "high": 100_000}
LEADER = {
    "title": "Vận động",
    "rule": "core.against_leader",
    "with": {"target": {"from": "plan"}},
    "from": {"actual": "done"},
    "not_applicable": "zero",
    "when_invalid": "zero",
}
FIGURES = {
    unit: {"done": done, "plan": plan}
    for unit, (done, plan) in {"a": (10, 2), "b": (12, 6), "c": (3, 4), "d": (7, 7), "e": (8, 0), "f": (2, 0)}.items()
}
RIGHT = {"a": 10, "b": Fraction(25, 4), "c": Fraction(15, 4), "d": 5, "e": 10, "f": Fraction(5, 2)}
COVENANT = covenant_of(LEADER, measures=REPORTED)


@pytest.mark.parametrize(
    "aggregate", ["maximum", "minimum", "mean", "median", "sum", "rank_highest_first", "rank_lowest_first"]
)
@pytest.mark.parametrize("figure", ["rate", RATIO], ids=["named", "written in place"])
def test_a_computed_figure_is_compared_as_the_same_figure_reported(aggregate, figure):
    def covenant(rate, of):
        table = {"< 2": 1, "2 ..< 150": 2, "150 ..< 300": 3, ">= 300": 4}
        line = {"title": "So sánh", "rule": "core.banded", "with": {"table": table}}
        return covenant_of(
            {**line, "from": {"value": {"bloc": aggregate, "of": of}}}, measures={**REPORTED, "rate": rate}
        )

    planned = {unit: row for unit, row in FIGURES.items() if row["plan"]}
    rates = {unit: {"rate": 100 * row["done"] // row["plan"]} for unit, row in planned.items()}
    reported = {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 100_000}

    computed = scored(covenant({"title": "Tỷ lệ", "from": RATIO}, figure), planned)

    assert points(computed) == points(scored(covenant(reported, "rate"), rates))
    assert None not in points(computed).values()


def test_the_formula_is_one_line():
    assert points(scored(COVENANT, FIGURES)) == RIGHT


def test_a_criterion_like_it_has_its_own_plan_and_leader():
    other = {"title": "Khác", "like": "1.1", "from": {"done": "made", "plan": "due"}}
    covenant = covenant_of(LEADER, other, measures={**REPORTED, "made": REPORTED["done"], "due": REPORTED["plan"]})
    figures = {unit: {"done": 1, "plan": 1, "made": row["done"], "due": row["plan"]} for unit, row in FIGURES.items()}

    assert points(scored(covenant, figures), "1.2") == RIGHT


def test_targets_may_be_registered():
    covenant = covenant_of({**LEADER, "with": {"target": "registered"}}, measures={"done": REPORTED["done"]})
    units = [
        {"unit": unit, "title": unit, "targets": {"1.1": {"target": row["plan"]}}} for unit, row in FIGURES.items()
    ]
    figures = {unit: {"done": row["done"]} for unit, row in FIGURES.items()}

    assert points(scored(covenant, figures, registrations={"covenant": "khoi", "units": units})) == RIGHT


@pytest.mark.parametrize("mark", ["not_applicable:1.1", "invalid:done"])
def test_a_unit_that_is_exempt_or_rejected_does_not_lead(mark):
    rows = [
        {"unit": unit, "measure": name, "value": value} for unit, row in FIGURES.items() for name, value in row.items()
    ]
    rows.append({"unit": "a", "measure": mark, "value": "yes", "note": "Biên bản số 1"})

    standings = cr.score(cr.load(COVENANT, reports=rows))

    assert points(standings)["b"] == 10


def test_only_those_above_their_target_wait_for_the_leader():
    standings = scored(COVENANT, {**FIGURES, "a": {"plan": 2}})
    waiting = standings["b"].card.criteria["1.1"].points

    assert points(standings)["c"] == RIGHT["c"]
    assert waiting.exact is None
    assert waiting.contains(RIGHT["b"])
    assert "the bloc's highest result in per cent of its unit's target: not known yet" in standings["b"].ledger.text(
        "en"
    )


@pytest.mark.parametrize(
    ("unit", "told"),
    [
        ("b", "is more than 100 %: 5 + 5 × (12 / 6 × 100 − 100) / (500 − 100) = 6.25."),
        ("c", "(4) and “Chỉ tiêu” is 4, which is 1 or more: 5 × 3 / 4 = 3.75."),
        ("f", "whose target is 0 is 8, which is 1 or more: 10 × 2 / 8 = 2.5."),
    ],
)
def test_the_account_shows_the_arithmetic(unit, told):
    assert told in scored(COVENANT, FIGURES)[unit].ledger.text("en")


def test_the_form_asks_for_the_plan_and_states_the_formula():
    bloc = cr.load(COVENANT, reports=[{"unit": "a", **FIGURES["a"]}])
    rows = [row for page in cr.questions(bloc, "a", language="en") for row in page.rows]

    assert {"done", "plan"} <= {row.key for row in rows}
    assert any("the bloc's highest result in per cent" in text for row in rows for text in row.texts)


@pytest.mark.bulk
def test_a_frame_gives_the_same():
    frame = pl.DataFrame([{"unit": unit, **row} for unit, row in FIGURES.items()])

    scores = pl.DataFrame(cr.score(cr.load(COVENANT), frame))

    assert {row["unit"]: Fraction(str(row["total"])) for row in scores.iter_rows(named=True)} == RIGHT


@pytest.mark.bulk
def test_a_batch_gives_the_same(tmp_path):
    pl.DataFrame([{"unit": unit, **row} for unit, row in FIGURES.items()]).write_csv(tmp_path / "figures.csv")

    cr.batch(cr.load(COVENANT), tmp_path / "figures.csv", tmp_path / "scores.csv")

    scores = pl.read_csv(tmp_path / "scores.csv", infer_schema=False)
    assert {row["unit"]: Fraction(row["total"]) for row in scores.iter_rows(named=True)} == RIGHT
