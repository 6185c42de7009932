"""A criterion may hold criteria: it shows their subtotal and changes no points."""

from __future__ import annotations

from fractions import Fraction

import openpyxl
import pytest
import yaml
from attrs import evolve

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.compiled.covenant import MAX_HEADINGS
from covenant_rules._office.cli import run

UNITS = {"covenant": "k", "units": [{"unit": "u", "title": "U"}]}
SCORES = {"a": 1, "b": 2.5, "c": 4, "d": 7}


def leaf(name, points):
    return {"id": name, "title": f"Leaf {name}", "points": points, "graded": 0.5}


def heading(name, points, *criteria, **more):
    return {"id": name, "title": f"Heading {name}", "points": points, "criteria": [*criteria], **more}


def covenant(*criteria, **more):
    criteria = criteria or (heading("H", 10, heading("G", 5, leaf("a", 2), leaf("b", 3)), leaf("c", 5)), leaf("d", 10))
    return {
        "covenant": "k", "edition": "1", "title": "K", "source": "K", "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
        "contents": [heading("I", sum(criterion["points"] for criterion in criteria), *criteria, **more)],
    }  # fmt: skip


def scored(scores):
    return cr.score(cr.load(covenant(), registrations=UNITS, reports=[{"unit": "u", **scores}]))


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "covenant.yaml").write_text(yaml.safe_dump(covenant()))
    (tmp_path / "registrations.yaml").write_text(yaml.safe_dump(UNITS))
    (tmp_path / "reports.csv").write_text("unit,a,b,c,d\nu,1,2.5,4,7\n")
    return tmp_path


def test_subtotals_are_the_sums_of_their_criteria():
    standings = scored(SCORES)
    sums = standings.to_dict()["units"][0]["subtotals"]

    assert standings["u"].total == Fraction("14.5")
    assert {name: entry["points"] for name, entry in sums.items()} == {"H": "7.5", "G": "3.5"}


def test_a_subtotal_is_a_range_while_a_figure_is_missing():
    assert scored({"a": 1}).to_dict()["units"][0]["subtotals"]["G"] == {"points": None, "low": "1", "high": "4"}


def test_a_content_stated_as_a_whole_has_no_subtotals():
    assert "subtotals" not in scored({"points:I": 12}).to_dict()["units"][0]


@pytest.mark.bulk
def test_explanation_and_papers_show_subtotals(folder, capsys):
    assert run(["explain", str(folder), "u", "--lang", "en"]) == 0
    assert "G Heading G: 3.5" in capsys.readouterr().out
    for name in ("out.html", "out.xlsx"):
        assert run(["score", str(folder), "--out", str(folder / name)]) == 0
    rows = [row[:4] for worksheet in openpyxl.load_workbook(folder / "out.xlsx") for row in worksheet.values]

    assert "Heading G" in (folder / "out.html").read_text("utf-8")
    assert rows.count(("H", "Heading H", 10, 7.5)) == 2


@pytest.mark.bulk
def test_workbook_and_form_are_read_back(folder):
    (folder / "book").mkdir()
    assert run(["sheet", str(folder), "--out", str(folder / "book/covenant.xlsx")]) == 0
    assert run(["form", str(folder), "--out", str(folder / "form.xlsx")]) == 0
    from_workbook = cr.load(folder / "book", reports=folder / "form.xlsx").covenant

    assert evolve(from_workbook, digest="") == evolve(cr.load(folder).covenant, digest="")


def tower(height):
    return heading(f"H{height}", 1, tower(height - 1)) if height else leaf("a", 1)


@pytest.mark.parametrize(
    ("definition", "codes"),
    [
        (covenant(heading("H", 3, leaf("a", 2))), {"W302"}),
        (covenant(heading("H", 2, leaf("a", 2), limits={"bonus": 1})), {"E256"}),
        (covenant(heading("a", 2, leaf("a", 2))), {"E220"}),
        (covenant(heading("H", 0)), {"E247"}),
        (covenant(heading("H", 2, leaf("a", 2)), combine="mean"), {"E260"}),
        (covenant(tower(MAX_HEADINGS)), set()),
        (covenant(tower(MAX_HEADINGS + 1)), {"E261"}),
    ],
)
def test_a_heading_is_nothing_but_a_sum(definition, codes):
    assert {problem.code for problem in cr.check(definition, registrations=UNITS)} == codes


def test_headings_deeper_than_the_stack_are_refused():
    criterion = cr.Criterion("leaf", "Leaf", 1, graded=1)
    for level in range(3000):
        criterion = cr.Criterion(f"h{level}", "Heading", 1, criteria=[criterion])

    with pytest.raises(cr.SpecError, match="E261"):
        cr.covenant_of("K", [criterion])


def with_inner_contents(**terms):
    a, b, c = (cr.Criterion(name, name, points, graded=0.5) for name, points in (("a", 2), ("b", 3), ("c", 5)))
    inner = cr.Content("H", "Inner", 10, [cr.Content("G", "Innermost", 5, [a, b]), c], **terms)
    return cr.covenant_of("K", [cr.Content("I", "Outer", 10, [inner])])


def test_a_content_inside_a_content_is_a_heading():
    bloc = cr.load(with_inner_contents(), reports=[{"unit": "u", "a": 1, "b": 2.5, "c": 4}])

    card = cr.verify(cr.record(bloc)).standings["u"].card

    assert [card.score(node).points for node in "GHI"] == [Fraction("3.5"), Fraction("7.5"), Fraction("7.5")]


@pytest.mark.parametrize(
    "terms",
    [{"limits": m.Limits(ceiling=5)}, {"weight": 2}, {"combine": "best_of"}, {"when_missing": "zero"}],
    ids=lambda terms: next(iter(terms)),
)
def test_an_inner_content_loses_no_term_in_silence(terms):
    with pytest.raises(cr.CovenantError, match="E256"):
        cr.load(with_inner_contents(**terms))


def test_the_help_for_a_content_without_criteria_gives_a_criterion_that_works():
    def tasks(criteria):
        return cr.covenant_of("K", [cr.Content("1", "Tasks", 650, criteria)])

    (problem,) = [problem for problem in cr.check(tasks([])) if problem.code == "E247"]

    for language in ("vi", "en"):
        advised = eval(problem.help(language).split("`")[1], {"model": m})
        assert cr.evaluate(tasks([advised]), {"1.1": 612.25}).points == Fraction("612.25")
