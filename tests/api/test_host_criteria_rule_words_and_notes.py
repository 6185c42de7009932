"""What a host program needs: a covenant in one call, the words of a rule, notes, and its own keys."""

import json
import sqlite3
import subprocess
import sys
from decimal import Decimal
from fractions import Fraction
from unicodedata import normalize
from uuid import UUID

import polars as pl
import pytest
import yaml
from attrs import evolve
from hypothesis import given
from hypothesis import strategies as st

import covenant_rules as cr
from covenant_rules import model as m

LATE = cr.Criterion("late", "Late files", 10, rule="core.declining", with_={"each": 2})
COVENANT = cr.covenant_of("Covenant", [LATE])
KEY = UUID("65aa9c82-79f2-48b0-8cb4-a0d7d6225675")


@given(
    st.dictionaries(st.sampled_from(["1", "1.1", "1.10", "A", "AA", "TC-01", "count"]), st.integers(0, 9), min_size=1)
)
def test_criteria_with_one_rule_each_have_their_own_figure(counts):
    covenant = cr.covenant_of("Covenant", (evolve(LATE, id=name) for name in counts))

    result = cr.score(cr.load(covenant, reports=[{"unit": "a", **counts}]))["a"]

    assert result.total == sum(max(10 - 2 * count, 0) for count in counts.values())


def test_several_figures_are_named_after_their_parameters_also_under_a_heading():
    lines = [cr.Line(award="core.percentage"), cr.Line(bonus="core.per_case", with_={"each": 1})]
    heading = cr.Criterion("1", "Work", 20, criteria=[LATE, cr.Criterion("1.1", "Files", 10, lines=lines)])
    covenant = cr.covenant_of("Covenant", [heading], limits=m.Limits(bonus=3))

    assert cr.evaluate(covenant, {"late": 1, "1.1_value": 50, "1.1_count": 7}).points == 8 + 5 + 3


@pytest.mark.parametrize(
    ("rule", "measures"),
    [
        ({"rule": "core.percentage"}, {}),
        (
            {"rule": "core.achievement", "with_": {"target": 90}},
            {"rate": cr.Measure("Rate", "percent", low=0, high=100)},
        ),
    ],
)
def test_a_percentage_keeps_its_limits(rule, measures):
    covenant = cr.covenant_of("Covenant", [cr.Criterion("rate", "Rate", 10, **rule)], measures=measures)

    with pytest.raises(cr.CovenantError, match="E156"):
        cr.load(covenant, reports=[{"unit": "a", "rate": 950}])


def test_a_criterion_like_another_has_its_own_figure():
    criteria = [
        LATE,
        cr.Criterion("absent", "Absent", 10, like="late"),
        cr.Criterion("lost", "Lost", 10, like="absent"),
    ]

    assert cr.evaluate(cr.covenant_of("Covenant", criteria), {"late": 1, "absent": 2, "lost": 4}).points == 8 + 6 + 2


def test_an_own_indicator_stands_beside_a_ready_criterion():
    rule = {"target": 80, "below": "proportion"}
    patrols = cr.Criterion("1", "Patrols", 10, indicator=m.Indicator("patrols", "higher"), with_=rule)
    cleared = cr.Criterion("2", "Cleared", 20, use="police.clearance", with_=rule)
    figures = {"patrols": 40, "police.solved_cases": 6, "police.offences": 10}

    assert cr.evaluate(cr.covenant_of("Covenant", [patrols, cleared]), figures).points == 5 + 15


def test_the_words_of_a_slot_hold_the_rule_that_it_states():
    slot = m.Slot("pending", with_={"target": 77, "below": "proportion"})
    bloc = cr.load(cr.covenant_of("Covenant", [cr.Criterion("1", "Task", 10, registered=slot)]))

    assert "77" in cr.rule_in_words(bloc, "1")


def test_records_proofs_and_papers_take_the_covenant():
    bloc = cr.load(COVENANT, reports=[{"unit": "a", "late": 3}])

    assert cr.verify(cr.record(bloc)).standings["a"].total == 4
    assert "The greatest total is 10." in cr.prove(COVENANT).text("en")
    assert all(cr.papers(cr.score(bloc)).values())


def test_the_words_of_a_slot_are_those_of_the_unit():
    covenant = cr.covenant_of("Covenant", [cr.Criterion("task", "Task", 10, registered=m.Slot("zero"))])
    filling = m.Filling(use="police.clearance", with_={"target": 77})
    units = m.Registrations("covenant", [m.Registration(7, "Police", slots={"task": filling})])
    bloc = cr.load(covenant, registrations=units)

    assert "77 %" in cr.rule_in_words(bloc, "task", unit=7, language="en")
    assert cr.rule_in_words(bloc, "task", language="en") == "As each unit registers"
    with pytest.raises(cr.CovenantError, match="E515"):
        cr.rule_in_words(bloc, "tasks")
    with pytest.raises(cr.UnknownUnitError):
        cr.rule_in_words(bloc, "task", unit=8)


@pytest.mark.parametrize("arithmetic", [False, True])
@pytest.mark.parametrize(
    ("kind", "shown"), [("text", "HS-1 <b>"), ("markdown", r"HS-1 \<b\>"), ("html", "HS-1 &lt;b&gt;")]
)
def test_a_note_is_shown_as_text_and_only_on_request(kind, shown, arithmetic):
    rows = [{"unit": "a", "measure": "late", "value": 2, "note": "HS-1\n<b>"}]
    account = getattr(cr.score(cr.load(COVENANT, reports=rows))["a"].ledger, kind)

    assert account("vi", arithmetic=arithmetic, notes=True).count(shown) == 1
    assert "HS-1" not in account("vi", arithmetic=arithmetic)


def test_a_note_goes_with_the_figure_that_counts_after_a_correction():
    covenant = cr.covenant_of("Covenant", [LATE, evolve(LATE, id="absent")], corrects={"final": "self"})
    table = b"unit,stage,measure,value,note\na,self,late,1,kept\na,self,absent,2,outdated\na,final,absent,0,\n"
    ledger = cr.score(cr.load(covenant, reports=table), stage="final")["a"].ledger

    assert [note["note"] for note in ledger.to_dict(notes=True)["notes"]] == ["kept"]


@pytest.mark.slow
def test_explain_shows_notes_or_says_that_it_cannot(tmp_path):
    (tmp_path / "covenant.yaml").write_text(m.to_yaml(COVENANT), encoding="utf-8")
    (tmp_path / "reports.csv").write_text("unit,measure,value,note\na,late,1,HS-1\n", encoding="utf-8")

    def explain(kind):
        command = [sys.executable, "-m", "covenant_rules", "explain", tmp_path, "a", "--notes", "--format", kind]
        return subprocess.run(command, capture_output=True, encoding="utf-8", check=False)

    assert "HS-1" in explain("text").stdout
    assert json.loads(explain("json").stdout)["notes"][0]["note"] == "HS-1"
    assert "E574" in explain("html").stderr


@pytest.mark.parametrize("key", [7, KEY, Decimal(7), 7.0, " An  Binh ", normalize("NFD", "Bình")], ids=repr)
def test_a_key_that_loads_works_in_every_call(key, tmp_path):
    awards = cr.Awards("covenant", "rounded", classes=[cr.ClassRule("any", "Any", ">= 0")])
    bloc = cr.load(COVENANT, reports=[{"unit": key, "late": 1}], awards=awards)
    standings = cr.score(bloc)
    scenarios = cr.what_if(bloc, [cr.Assumption("evidence", "late", [3], unit=key)])

    assert standings[key].total == cr.score_unit(bloc, key).total.exact == 8
    assert cr.evaluate(bloc, {"late": 2}, unit=key).points == 6
    assert scenarios.total(key, 0).exact == 4
    assert cr.conclude(standings).of(key, with_class=True) == ("any",)
    assert cr.questions(bloc, key)
    assert cr.rule_in_words(bloc, "late", unit=key)
    cr.write_form(bloc, tmp_path / "form.xlsx", unit=key)


def test_registrations_take_a_uuid():
    as_dict = {"covenant": "covenant", "units": [{"unit": KEY, "title": "Office"}]}
    for units in (as_dict, m.Registrations("covenant", [m.Registration(KEY, "Office")])):
        bloc = cr.load(COVENANT, registrations=units, reports=[{"unit": KEY, "late": 1}])

        assert cr.score(bloc)[KEY].title.en == "Office"


def test_the_words_of_a_rule_take_the_covenant_and_the_id_as_they_were_written():
    covenant = cr.covenant_of("Covenant", [evolve(LATE, id=7)])

    assert "2 points" in cr.rule_in_words(covenant, 7, language="en")


@pytest.mark.parametrize(("combine", "weights", "total"), [("mean", (2, 1), "6.67"), ("best_of", (None, None), "8")])
def test_criteria_may_be_combined_otherwise_than_by_a_sum(combine, weights, total):
    criteria = [evolve(LATE, id=name, weight=weight) for name, weight in zip("ab", weights, strict=True)]
    covenant = cr.covenant_of("Covenant", criteria, combine=combine)

    assert cr.evaluate(covenant, {"a": 1, "b": 3}).decimal == Decimal(total)  # of 8 and 4 points
    assert covenant.contents[0].points == 10
    with pytest.raises(ValueError, match="same points"):
        cr.covenant_of("Covenant", [*criteria, evolve(LATE, points=20)], combine=combine)


@pytest.mark.parametrize("name", ["note", "stage", "bloc", "unit"])
@pytest.mark.parametrize("criterion", [LATE, cr.Criterion("1", "Culture", 10, graded=1)], ids=["rule", "graded"])
def test_a_figure_with_the_name_of_a_reserved_column_is_named(criterion, name):
    covenant = cr.covenant_of("Covenant", [evolve(criterion, id=name), LATE])
    wide = cr.load(covenant, reports=[{"unit": "a", "late": 1, name: 2}])
    long = cr.load(covenant, reports=[{"unit": "a", "measure": name, "value": 2}])

    (warning,) = [warning for warning in wide.warnings if warning.code == "W575"]
    assert warning.affects_results
    assert f"`{name}`" in warning.message("en")
    assert "W575" in {warning.code for warning in cr.load(covenant).warnings}
    assert "W575" not in {warning.code for warning in long.warnings}
    assert not cr.evaluate(covenant, {name: 2}).warnings


@pytest.mark.parametrize(("effect", "shown"), [("bonus", "8–…"), ("penalty", "…–8")])
def test_a_range_without_a_useful_limit_is_printed_open(effect, shown):
    line = cr.Line(**{effect: "core.per_case"}, with_={"each": 0.01})
    covenant = cr.covenant_of("Covenant", [LATE, cr.Criterion("cases", "Cases", 0, lines=[line])])
    standings = cr.score(cr.load(covenant, reports=[{"unit": "a", "late": 1}]))
    ledger = standings["a"].ledger

    assert b"0" * 12 not in cr.render(standings, "html")
    for arithmetic in (False, True):
        assert shown in ledger.text("en", arithmetic=arithmetic)
        assert "000" not in ledger.text("en", arithmetic=arithmetic)


def test_a_note_too_long_for_a_record_is_named_as_such():
    bloc = cr.load(COVENANT, reports=[{"unit": "a", "measure": "late", "value": 1, "note": "x" * 200_000}])

    with pytest.raises(cr.CovenantError, match="E576"):
        cr.record(bloc)


def test_the_advice_on_a_rank_without_limits_works():
    def by_rank(line):
        measures = {"rate": cr.Measure("Rate", "percent", low=0, high=100)}
        return cr.covenant_of(
            "Covenant",
            [cr.Criterion("1", "Rank", 10, lines=[cr.Line(award="core.full"), line])],
            measures=measures,
            source="Plan",
        )

    rank = {"bloc": "rank_highest_first", "of": "rate"}
    rows = [{"unit": "a", "rate": 90}, {"unit": "b", "rate": 80}]
    (problem,) = cr.check(
        by_rank(
            cr.Line(
                bonus="core.exceed_points",
                with_={"target": 1, "per": 1, "each": 1, "better": "higher", "steps_of": "whole"},
                from_={"actual": rank},
            )
        ),
        reports=rows,
    )
    mended = by_rank(cr.Line(penalty="core.banded", with_={"table": {"< 2": 0, ">= 2": 1}}, from_={"value": rank}))

    assert "core.banded" in problem.to_dict()["help"]["en"]
    assert [result.total for result in cr.score(cr.load(mended, reports=rows))] == [10, 9]


@pytest.mark.parametrize(("language", "points"), [("vi", "7,5"), ("en", "7.5")])
def test_the_rows_of_an_account_hold_what_its_text_prints(language, points):
    covenant = cr.covenant_of("Covenant", [evolve(LATE, with_={"each": 2.5}, source="Article 3")])
    ledger = cr.score(cr.load(covenant, reports=[{"unit": "a", "measure": "late", "value": 1, "note": "March"}]))[
        "a"
    ].ledger
    account = ledger.to_dict(language=language, notes=True)
    content, criterion, total = json.loads(json.dumps(account.pop("rows")))
    sentences = [line.strip() for line in ledger.text(language, notes=True).splitlines() if line.startswith(" " * 8)]

    assert account == ledger.to_dict(notes=True)
    assert criterion == {
        "kind": "criterion",
        "id": "late",
        "depth": 1,
        "title": "Late files",
        "points": points,
        "standard": "10",
        "sentences": sentences,
    }
    assert (content["kind"], total["kind"], total["points"]) == ("content", "total", points)
    assert "March" not in str(ledger.to_dict(language=language))


@pytest.mark.parametrize(
    ("columns", "place"),
    [
        ("'late' AS measure, -1 AS value", "[1].value (8, late)"),
        ("'many' AS late", "[1].late (8, late)"),
        ("'points:late' AS measure, 99 AS value", "[1].value (8, points:late)"),
    ],
)
def test_an_error_in_a_database_row_names_its_unit_and_measure(columns, place):
    database = sqlite3.connect(":memory:")
    with pytest.raises(cr.CovenantError) as caught:
        cr.load(COVENANT, reports=database.execute(f"SELECT 7 AS unit, {columns} UNION ALL SELECT 8, {columns}"))
    database.close()
    problem = caught.value.diagnostics[-1]

    assert place in str(caught.value)
    assert place in str(problem)
    assert problem.span.path == place.split()[0]


# A host's own numbers and keys go in and come out as it means them.


@pytest.mark.slow
@pytest.mark.parametrize("in_filling", [True, False])
@pytest.mark.parametrize("hundred", [100.0, Decimal(100), Fraction(100)], ids=repr)
def test_a_unit_exactly_on_its_computed_target_meets_it(hundred, in_filling):
    covenant = cr.covenant_of(
        "C", [cr.Criterion("1", "Task", 40, registered=m.Slot("pending", with_={"below": "nothing"}))]
    )
    units = []
    rows = []
    expected = {}
    for offences in range(101, 141):
        unit = f"u{offences}"
        target = {"target": hundred * 83 / offences}
        filling = m.Filling(use="police.clearance", with_=target if in_filling else {"target": "registered"})
        units.append(m.Registration(unit, unit, slots={"1": filling}, targets={} if in_filling else {"1": target}))
        solved = 83 if offences % 4 else 82
        rows.append({"unit": unit, "police.solved_cases": solved, "police.offences": offences})
        expected[unit] = 40 if solved == 83 else 0
    bloc = cr.load(covenant, registrations=m.Registrations(covenant.covenant, units), reports=rows)

    assert {result.unit: result.total for result in cr.verify(cr.record(bloc)).standings} == expected
    assert dict(pl.DataFrame(cr.score(bloc, pl.DataFrame(rows))).select("unit", "total").rows()) == expected


@pytest.mark.parametrize("dump", [yaml.safe_dump, yaml.dump])
def test_classes_are_written_as_a_plain_dict(dump):
    covenant = cr.covenant_of("C", [cr.Criterion("x", "X", 10, graded=1)])
    awards = cr.Awards(covenant.covenant, "rounded", classes=[cr.ClassRule("good", "Good", ">= 0")])
    standings = cr.score(cr.load(covenant, reports=[{"unit": "a", "x": 9}], awards=awards))

    assert dump(cr.conclude(standings).classes) == "a: good\n"
