"""Rows of one title under several headings keep their answers when the headings change."""

import json

import pytest
import yaml
from tests.office.forms.carrying import carried, fill
from tests.support.office import COVENANT

import covenant_rules as cr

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
