"""`>= good` means that class or a better one, in every condition on classes."""

import openpyxl
import pytest
from tests.load.links.test_links_in_the_workbook import as_workbook
from tests.load.links.years import award, links_to, parts, write

import covenant_rules as cr
from covenant_rules import model as m

CLASSES = [
    {"id": "top", "title": "Xuất sắc", "points": ">= 90"},
    {"id": "good", "title": "Tốt", "points": "70 ..< 90"},
    {"id": "poor", "title": "Kém", "points": "< 70"},
]
FIGURES = {"a": 95, "b": 80, "c": 60}
LAST_YEAR = [{"unit": unit, "award": rule["id"], "year": 2024} for unit, rule in zip("abc", CLASSES, strict=True)]
RANGES = [(">= good", "ab"), ("> good", "a"), ("<= good", "bc"), ("<good", "c"), ("good", "b")]


def year(condition, **options):
    values = parts(FIGURES, facts=options.pop("facts", None), year=options.pop("year", 2025))
    values["awards"] |= {"classes": CLASSES, "awards": [award("prize", condition)]}
    return cr.load(**values, **options)


def winners(bloc):
    return "".join(winner.unit for winner in cr.conclude(cr.score(bloc)).awards if winner.name == "prize")


def by_quarter(condition, *entries):
    covenant = cr.covenant_of("Staff", [m.Criterion("x", "X", 100, graded=1)], periods=m.periods_of(2026, "quarter"))
    reports = [{"unit": unit, "period": f"q{n}", "points:x": x} for unit, x in FIGURES.items() for n in range(1, 5)]
    rules = {"covenant": "covenant", "compare": "rounded", "periods": list(entries)}
    return cr.load(covenant, reports=reports, awards=rules | {"awards": [award("prize", condition)]})


@pytest.mark.parametrize(("classes", "expected"), RANGES)
def test_a_range_means_the_same_in_each_condition(classes, expected):
    earlier = {"earlier": {"award": classes, "within": 1}}
    typed = [entry for entry in LAST_YEAR if entry["unit"] in expected]
    links = {"sources": links_to()["sources"], "earlier": ["s"]}

    assert winners(year({"class": classes})) == expected
    assert set(winners(year({"not": {"any": [{"class": [classes]}]}}))) == set("abc") - set(expected)
    assert winners(year(earlier, facts={"earlier": typed})) == expected
    assert winners(year(earlier, links=links, sources={"s": year({"rank": 1}, year=2024)})) == expected
    assert winners(by_quarter({"periods": {"class": classes, "count": 4}}, {"classes": CLASSES})) == expected


def test_two_classes_of_a_range_make_a_run_of_years():
    history = [{"unit": "c", "award": "top", "year": 2024}, {"unit": "c", "award": "good", "year": 2023}]
    bloc = year({"earlier": {"award": ">= good", "running": 2}}, facts={"earlier": history})
    assert winners(bloc) == "c"
    assert "“Tốt trở lên”" in cr.rule_in_words(bloc, "prize")


def test_a_class_that_only_later_periods_have_is_in_the_range():
    condition = {"periods": {"class": ">= good", "count": 4}}
    at_first = [CLASSES[1] | {"points": ">= 70"}, CLASSES[2]]
    bloc = by_quarter(condition, {"of": ["q1"], "classes": at_first}, {"of": ["q2", "q3", "q4"], "classes": CLASSES})
    assert winners(bloc) == "ab"
    assert "“top”" not in cr.rule_in_words(bloc, "prize")


@pytest.mark.parametrize("classes", [">= god", "> top"])
def test_a_range_without_a_class_is_refused(classes):
    for condition in ({"class": classes}, {"earlier": {"award": classes, "within": 1}}):
        with pytest.raises(cr.SpecError, match="E870"):
            year(condition, facts={"earlier": []})
    with pytest.raises(cr.SpecError, match="E862"):
        by_quarter({"periods": {"class": classes, "count": 4}}, {"classes": CLASSES})


def test_a_range_over_periods_with_opposite_orders_is_refused():
    entries = [{"of": ["q1"], "classes": CLASSES}, {"of": ["q2"], "classes": CLASSES}]
    entries[1]["classes"] = [CLASSES[0] | {"id": "good"}, CLASSES[1] | {"id": "top"}, CLASSES[2]]
    with pytest.raises(cr.SpecError, match="E667"):
        by_quarter({"periods": {"class": ">= good", "count": 2}}, *entries)


@pytest.mark.slow
@pytest.mark.parametrize("typed", [None, "xếp loại: >= Kém", "class: >=Kém"])
def test_a_workbook_keeps_a_range(tmp_path, typed):
    folder = write(tmp_path / "year", {"a": 90, "b": 40}, awards=[award("prize", {"class": ">= poor"})])
    file = as_workbook(folder, "--lang", "en")
    if typed:
        book = openpyxl.load_workbook(file)
        (cell,) = (cell for sheet in book for row in sheet for cell in row if ">= poor" in str(cell.value))
        cell.value = typed
        book.save(file)
    assert winners(cr.load(folder)) == "ab"
