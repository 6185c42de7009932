"""Rows of one title under several headings keep their answers when the headings change."""

import json

import pytest
import yaml
from tests.load.forms.carrying import carried, fill
from tests.support.office import COVENANT

import covenant_rules as cr
from covenant_rules import model as m

pytestmark = pytest.mark.slow

CRIMINAL = "Án hình sự"
CIVIL = "Án dân sự"


def write(folder, headings, *, names="ab", is_nested=False, content="Nhiệm vụ"):
    """Write a year with a row without a question, and a row of late cases, under each heading."""
    covenant = yaml.safe_load(COVENANT)
    count = {"title": "Số vụ", "unit": "count", "low": 0, "high": 99}
    covenant["measures"] = dict.fromkeys(names, count)
    parts = []
    for number, heading, name in zip("12", headings, names, strict=True):
        rule = {"rule": "core.declining", "with": {"each": 1}, "from": {"count": name}}
        rows = [
            {"id": f"{number}.1", "title": "Kế hoạch", "points": "2.5", "rule": "core.full"},
            {"id": f"{number}.2", "title": "Quá hạn", "points": "7.5", **rule},
        ]
        if is_nested:
            rows = [{"id": f"{number}a", "title": "Sơ thẩm", "points": 10, "criteria": rows}]
        parts.append({"id": number, "title": heading, "points": 10, "criteria": rows})
    covenant["contents"] = [{"id": "A", "title": content, "points": 20, "criteria": parts}]
    units = {"covenant": "cum-xa", "units": [{"unit": "a", "title": "Xã An Bình"}]}
    for name, document in {"covenant": covenant, "registrations": units}.items():
        (folder / f"{name}.yaml").write_text(json.dumps(document, default=str), "utf-8")


@pytest.mark.parametrize("is_nested", [False, True])
def test_exchanged_headings_refuse_a_form_until_it_is_carried_over(tmp_path, capsys, is_nested):
    write(tmp_path, [CRIMINAL, CIVIL], is_nested=is_nested)
    fill(tmp_path, {"a": 1, "b": 4, "#1.2": 6})
    write(tmp_path, [CIVIL, CRIMINAL], is_nested=is_nested, content="Xét xử")
    with pytest.raises(cr.CovenantError, match=f"E907.*from “{CRIMINAL}” to “{CIVIL}”") as refusal:
        cr.load(tmp_path)
    assert "--prefill final --stage final" in str(refusal.value)
    report, told = carried(tmp_path, capsys)
    assert (report.values, report.self_scores) == ({"a": 4, "b": 1}, {"2.2": 6})
    assert "W94" not in told


def test_a_form_is_read_if_the_ids_moved_with_their_headings(tmp_path):
    write(tmp_path, [CRIMINAL, CIVIL])
    fill(tmp_path, {"a": 1, "b": 4})
    write(tmp_path, [CIVIL, CRIMINAL], names="ba")
    bloc = cr.load(tmp_path)
    assert bloc.reports[0].values == {"a": 1, "b": 4}
    assert not [warning for warning in bloc.warnings if warning.affects_results]


@pytest.mark.parametrize("names", ["ab", "ac"])
def test_a_reworded_heading_is_named_and_keeps_its_answers(tmp_path, capsys, names):
    write(tmp_path, [CRIMINAL, CIVIL])
    fill(tmp_path, {"a": 1, "b": 4})
    write(tmp_path, [CRIMINAL, "Việc dân sự"], names=names)
    bloc = cr.load(tmp_path)
    (warning,) = [one for one in bloc.warnings if one.affects_results]
    assert f"“{CIVIL}”, now “Việc dân sự”" in warning.message("en")
    path = tmp_path / "covenant.yaml"
    covenant = json.loads(path.read_text("utf-8"))
    path.write_text(json.dumps(covenant | {"edition": "2"}), "utf-8")  # which refuses the form
    report, told = carried(tmp_path, capsys)
    assert report.values == bloc.reports[0].values == {"a": 1, names[1]: 4}
    assert f"{CIVIL} / Quá hạn: Số vụ” is now “Nhiệm vụ / Việc dân sự / Quá hạn" in told
    assert f"{CRIMINAL} / " not in told


def test_the_answer_of_a_deleted_criterion_is_named_as_left_behind(tmp_path, capsys):
    write(tmp_path, [CRIMINAL, CIVIL])
    fill(tmp_path, {"a": 1, "b": 4})
    path = tmp_path / "covenant.yaml"
    covenant = json.loads(path.read_text("utf-8"))
    covenant["contents"][0]["criteria"].pop()  # its measure stays declared
    covenant["contents"][0]["points"] = 10
    path.write_text(json.dumps(covenant), "utf-8")
    report, told = carried(tmp_path, capsys)
    assert report.values == {"a": 1}
    assert f"{CIVIL} / Quá hạn: Số vụ” = 4" in told
    assert "is now" not in told


def write_imported(folder, rows):
    """Write the year of a scoring table, and return its measures in their order."""
    table = "\n".join(["TT;Nội dung;Điểm chuẩn", *rows]).encode()
    bloc = cr.load(cr.import_table(table).definition(), registrations=[m.Registration("a", "Xã An Bình")])
    for name in ("covenant.yaml", "registrations.yaml"):
        (folder / name).write_text(bloc.texts[name], "utf-8")
    return [name for line in bloc.covenant.lines for name in line.measures]


def test_answers_stay_under_a_heading_that_takes_a_criterions_number(tmp_path, capsys):
    farming = [";Kinh tế;40", ".1;Cây lúa;20", ".1.1;Diện tích;20", ".2;Thủy sản;20", ".2.1;Diện tích;20"]
    others = [";Xã hội;40", ".1;Báo cáo;20", ".2;Dự họp;20"]

    def write_parts(*parts):
        return write_imported(tmp_path, [f"{number}{row}" for number, part in enumerate(parts, 1) for row in part])

    fill(tmp_path, dict(zip(write_parts(farming, others), (11, 13, 18, 19), strict=True)))
    measures = write_parts(others, farming)
    report, told = carried(tmp_path, capsys)
    assert [report.values.get(name) for name in measures] == [18, 19, 11, 13]
    assert "W94" not in told


@pytest.mark.parametrize(
    ("titles", "is_named"),
    [
        (["Dạy nghề", "Nữ", "Việc làm", "Nữ", "Dự họp"], True),
        (["Dạy nghề", "Nữ", "Xuất khẩu lao động", "Nữ", "Dự họp"], True),
        (["Việc làm", "Nữ", "Dạy nghề", "Nữ", "Báo cáo", "Dự họp"], False),
    ],
    ids=["exchanged", "moved up", "in order"],
)
def test_an_answer_is_named_if_its_row_may_have_changed_places_with_a_namesake(tmp_path, capsys, titles, is_named):
    def write_rows(titles):
        return write_imported(tmp_path, [f"{number};{title};20" for number, title in enumerate(titles, 1)])

    _, women, training, _, _ = write_rows(["Việc làm", "Nữ", "Dạy nghề", "Nữ", "Dự họp"])
    fill(tmp_path, {women: 6, training: 17})
    write_rows(titles)
    report, told = carried(tmp_path, capsys)
    assert report.values[women] == 6
    assert told.count("may belong") == told.count("= 6 may belong to another row") == is_named
