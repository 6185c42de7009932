"""A title in a cell means its row only where a name of that sort is wanted."""

import openpyxl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._common.semantics import undoing
from covenant_rules._office.cli import run

LEVELS = ["Không", "Khá", "Tốt"]
UNITS = [m.Registration("lan", "Lan"), m.Registration("minh", "Minh")]
# Lan has 90 points and the level Khá, and Minh 95 points and the level Không.
REPORTS = [
    {"unit": unit, "period": quarter, "A": points, "muc": level}
    for unit, points, level in (("lan", 90, "Khá"), ("minh", 95, "Không"))
    for quarter in ("q1", "q2", "q3", "q4")
]


def ladder(*when, ids=("a", "b"), titles=("Tốt", "Khá"), quota=None):
    return [
        m.ClassRule(ids[0], titles[0], ">= 80", when=when, otherwise="next", quota=quota),
        m.ClassRule(ids[1], titles[1], "< 80"),
    ]


def written(tmp_path, language="vi", **rules):
    """Return the workbook that `sheet` makes of a year with these *rules* of awards, and those rules."""
    covenant = cr.covenant_of(
        "Staff",
        [m.Criterion("A", "Việc", 100, graded=1)],
        measures={"muc": m.Measure("Mức", "level", names=LEVELS)},
        periods=m.periods_of(2026, "quarter"),
    )
    policy = m.Awards(compare="rounded", **rules)
    folder = tmp_path / "yaml"
    folder.mkdir()
    parts = {"covenant": covenant, "registrations": m.Registrations("covenant", UNITS), "awards": policy}
    for name, part in parts.items():
        (folder / f"{name}.yaml").write_text(m.to_yaml(part), encoding="utf-8")
    path = tmp_path / "covenant.xlsx"
    assert run(["sheet", str(folder), "--out", str(path), "--lang", language]) == 0
    return path, policy


def retype(path, old, new):
    book = openpyxl.load_workbook(path)
    cells = [cell for sheet in book for row in sheet.iter_rows() for cell in row if old in str(cell.value)]
    assert cells
    for cell in cells:
        cell.value = cell.value.replace(old, new)
    book.save(path)


def classes(path, period=None):
    return dict(cr.conclude(cr.score(cr.load(path, reports=REPORTS), period=period)).classes)


def level(band):
    return m.Measured("measure", band, "muc@q1")


def reprimand(veto_id):
    return {
        "classes": ladder(),
        "vetoes": [m.Named(veto_id, "Khiển trách", [m.Marked("violation", "khiển trách")])],
        "vetoed": "b",
        "conditions": [m.Named("sach", "Sạch", [m.Not(m.Marked("violation", "any"))])],
        "facts": m.Facts(violations=[m.Violation("minh", "khien-trach")]),
    }


ALIKE = {
    "a veto and its violation": reprimand("kt"),
    "a class and a level": {"classes": ladder(level(">= Khá"))},
    "a class and just that level": {"classes": ladder(level("Khá"), ids=("tot", "kha"))},
    "a keyword and a level": {"classes": ladder(m.Not(level("Không")))},
    "a class and a unit's id": {
        "classes": ladder(titles=("lan", "minh")),
        "facts": m.Facts(decided=[m.Decided("minh", "b", "Head", "Vote")]),
    },
    "a class and another's id": {"classes": ladder(m.Not(m.Marked("group", "x")), titles=("b", "a"))}
    | {"facts": m.Facts(groups={"x": ["minh"]})},
    "a class and a criterion": {"classes": ladder(m.Measured("points", "< 95", "A"), titles=("A", "B"))},
    "a class and a group": {
        "classes": ladder(m.Marked("group", "Tốt"), ids=("tot", "b")),
        "facts": m.Facts(groups={"Tốt": ["lan"], "tot": ["minh"]}),
    },
}


@pytest.mark.parametrize("language", ["vi", "en"])
@pytest.mark.parametrize("alike", ALIKE)
def test_names_that_are_alike_come_back_as_they_were(tmp_path, alike, language):
    path, policy = written(tmp_path, language, **ALIKE[alike])

    assert m.read(m.Awards, cr.load(path, reports=REPORTS)) == policy
    best, other = policy.classes
    assert classes(path) == {"lan": best.id, "minh": other.id}


def test_a_source_of_an_old_record_is_read_as_it_was(tmp_path):
    rules = reprimand("kt") | {"classes": ladder(m.AnyOf([m.Marked("holds", "sach"), m.Measured("points", ">= 0")]))}
    path, _ = written(tmp_path, **rules)

    assert classes(path)["minh"] == "b"
    with undoing(["title-names-its-own-sort"]):
        assert classes(path)["minh"] == "a"


def test_a_title_that_an_earlier_sheet_wrote_for_another_sort_is_still_that_id(tmp_path):
    flag = m.AwardRule("co", "Cờ", [m.Marked("group", "co"), m.Not(m.Marked("violation", "co"))], None)
    path, policy = written(tmp_path, awards=[flag], facts=m.Facts(groups={"co": ["lan"]}, violations=[]))
    retype(path, "[co]", "Cờ")

    assert m.read(m.Awards, cr.load(path, reports=REPORTS)) == policy


@pytest.mark.parametrize("typed", ["Tốt", ">= Tốt", "Tốt trở lên", "từ tốt trở lên"])
def test_the_year_and_its_quarters_may_each_have_a_class_of_one_title(tmp_path, typed):
    quarters = m.PeriodRules(ladder(m.Measured("measure", ">= Khá", "muc")))
    year = ladder(m.InPeriods("a", count=4), ids=("nam-tot", "nam-kha"))
    path, _ = written(tmp_path, periods=[quarters], classes=year)
    retype(path, "xếp loại: [a]", f"xếp loại: {typed}")
    retype(path, "'>= Khá'", "Khá trở lên")

    assert classes(path, "q1") == {"lan": "a", "minh": "b"}
    assert classes(path) == {"lan": "nam-tot", "minh": "nam-kha"}


def test_the_base_of_a_quota_may_list_titles(tmp_path):
    quota = m.Quota("points", percent=50, of="class a, b", counted="before", rounding="down")
    path, policy = written(tmp_path, classes=ladder(quota=quota))
    retype(path, "xếp loại: a, b", "xếp loại: Tốt, Khá")

    assert m.read(m.Awards, cr.load(path, reports=REPORTS)) == policy
