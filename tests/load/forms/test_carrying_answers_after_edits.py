"""`form --prefill` after an edit: each answer stays with its criterion, or is named."""

import re
from random import Random

import pytest
import yaml
from tests.load.forms.carrying import carried, fill
from tests.support.office import COVENANT, HALF_YEARS

import covenant_rules as cr
from covenant_rules._office.cli import run

pytestmark = pytest.mark.slow

TITLES = ["Chế độ báo cáo", "Dự họp cụm", "Khiếu nại", "Tai nạn lao động", "Hồ sơ trễ hạn"]


def write(folder, titles, *, points=20, questions=("Số trường hợp",), ids="{}-{}", high=99, unit="a", more=""):
    """Write a year of deductions that differ only in their titles. Ids follow the numbers, as after an import."""
    covenant = yaml.safe_load(COVENANT + more)
    covenant["measures"] = {}
    criteria = []
    for number, title in enumerate(titles, 1):
        lines = [{"award": "core.full"}]
        for place, question in enumerate(questions, 1):
            name = ids.format(number, place)
            covenant["measures"][name] = {"title": question, "unit": "count", "low": 0, "high": high}
            lines.append({"penalty": "core.per_case", "at_most": 10, "with": {"each": 1}, "from": {"count": name}})
        criteria.append({"id": str(number), "title": title, "points": points, "lines": lines})
    covenant["contents"] = [{"id": "A", "title": "Nhiệm vụ", "points": points * len(titles), "criteria": criteria}]
    units = {"covenant": "cum-xa", "units": [{"unit": unit, "title": "Xã An Bình"}]}
    for name, document in {"covenant": covenant, "registrations": units}.items():
        (folder / f"{name}.yaml").write_text(yaml.safe_dump(document, allow_unicode=True), "utf-8")


@pytest.mark.parametrize("seed", range(8))
def test_answers_follow_their_criteria_through_any_order(tmp_path, capsys, seed):
    dice = Random(seed)
    before = dice.sample(TITLES, 4)
    after = dice.sample(TITLES, dice.randint(2, 5))
    write(tmp_path, before)
    fill(tmp_path, {"1-1": 1, "2-1": 2, "3-1": 3, "waiver:2/2": "Chủ tịch", "#3": 17, "points:4": 16})
    write(tmp_path, after, points=25)
    report, told = carried(tmp_path, capsys)

    def now(old_number, key, value):
        title = before[old_number - 1]
        return {key.format(after.index(title) + 1): value} if title in after else {}

    assert report.values == now(1, "{}-1", 1) | now(2, "{}-1", 2) | now(3, "{}-1", 3)
    assert {line: waiver.reason for line, waiver in report.waivers.items()} == now(2, "{}/2", "bão lũ")
    assert report.self_scores == now(3, "{}", 17)
    assert report.stated == now(4, "{}", 16)
    lost = " ".join(re.findall("not carried over to the new form: Xã An Bình, “(.*?)”", told))
    assert {title for title in before if title in lost} == set(before) - set(after)
    assert ("were 20, and they are now 25" in told) == (before[3] in after)


def test_a_form_is_read_when_only_the_ids_of_its_questions_changed(tmp_path):
    write(tmp_path, TITLES[:2])
    fill(tmp_path, {"1-1": 1, "2-1": 2})
    write(tmp_path, TITLES[:2], ids="{}-{}-typed")
    bloc = cr.load(tmp_path)
    assert bloc.reports[0].values == {"1-1-typed": 1, "2-1-typed": 2}
    assert not [warning for warning in bloc.warnings if warning.affects_results]
    write(tmp_path, TITLES[:2], ids="{}-{}-typed", questions=["Số ngày chậm"])
    with pytest.raises(cr.CovenantError, match="E907"):
        cr.load(tmp_path)


@pytest.mark.parametrize(("first", "codes"), [("1-2", []), ("2-1", ["W621"])])
def test_an_id_that_passes_to_another_criterion_takes_no_figure_along(tmp_path, first, codes):
    write(tmp_path, TITLES[:2], ids="m{}-{}")
    fill(tmp_path, {"m1-1": 1, "m2-1": 2})
    path = tmp_path / "covenant.yaml"
    ids = {"m1-1": f"m{first}", "m2-1": "m1-1"}
    path.write_text(re.sub("m.-1", lambda old: ids[old[0]], path.read_text("utf-8")), "utf-8")
    bloc = cr.load(tmp_path)
    assert bloc.reports[0].values == {f"m{first}": 1, "m1-1": 2}
    assert [warning.code for warning in bloc.warnings if warning.affects_results] == codes


def test_an_answer_that_no_longer_fits_is_named(tmp_path, capsys):
    write(tmp_path, TITLES[:3])
    fill(tmp_path, {"1-1": 1, "2-1": 50, "points:3": 19})
    write(tmp_path, TITLES[:3], points=15, high=12)
    report, told = carried(tmp_path, capsys)
    assert (report.values, report.stated) == ({"1-1": 1}, {})
    assert "“Dự họp cụm: Số trường hợp” = 50" in told
    assert "“Khiếu nại” = 19" in told


def test_a_reworded_criterion_keeps_its_answer_and_a_replaced_one_does_not(tmp_path, capsys):
    write(tmp_path, TITLES[:2])
    fill(tmp_path, {"1-1": 1, "2-1": 2})
    write(tmp_path, ["Chế độ báo cáo định kỳ", "Khiếu nại"], points=25)
    report, told = carried(tmp_path, capsys)
    assert report.values == {"1-1": 1}
    assert "is now “Chế độ báo cáo định kỳ" in told


def test_nothing_tells_which_of_two_criteria_with_one_title_is_left(tmp_path, capsys):
    write(tmp_path, ["Khiếu nại", "Báo cáo", "Báo cáo"])
    fill(tmp_path, {"1-1": 1, "2-1": 2, "3-1": 3})
    write(tmp_path, ["Khiếu nại", "Báo cáo"])
    assert carried(tmp_path, capsys)[0].values == {"1-1": 1}


def test_a_waiver_follows_what_its_line_counts_in_each_period(tmp_path, capsys):
    write(tmp_path, TITLES[:2], questions=["Số lần trễ", "Số lần thiếu"], more=HALF_YEARS)
    fill(tmp_path, {"1-1@h2": 1, "1-2@h1": 2, "waiver:1/2@h2": "Chủ tịch", "points:2@h1": 7})
    write(tmp_path, TITLES[1::-1], questions=["Số lần thiếu", "Số lần trễ"], more=HALF_YEARS, unit="an-binh")
    report, told = carried(tmp_path, capsys)
    assert (report.unit, report.values) == ("an-binh", {"2-2@h2": 1, "2-1@h1": 2})
    assert (list(report.waivers), report.stated) == (["2/3@h2"], {"1@h1": 7})
    assert "W94" not in told


def test_a_form_is_still_read_when_a_criterion_takes_a_free_number(tmp_path):
    write(tmp_path, TITLES[:2])
    fill(tmp_path, {"1-1": 1, "2-1": 2, "waiver:2/2": "Chủ tịch"})
    path = tmp_path / "covenant.yaml"
    path.write_text(path.read_text("utf-8").replace("id: '2'", "id: '5'"), "utf-8")
    (report,) = cr.load(tmp_path).reports
    assert (report.values, list(report.waivers)) == ({"1-1": 1, "2-1": 2}, ["5/2"])


def test_a_waiver_on_an_old_form_follows_its_line(tmp_path):
    write(tmp_path, TITLES[:1], questions=["Số lần trễ", "Số lần thiếu"])
    fill(tmp_path, {"1-1": 1, "1-2": 2, "waiver:1/2": "Chủ tịch"})
    covenant = yaml.safe_load((tmp_path / "covenant.yaml").read_bytes())
    lines = covenant["contents"][0]["criteria"][0]["lines"]
    lines.append(lines.pop(1))
    (tmp_path / "covenant.yaml").write_text(yaml.safe_dump(covenant), "utf-8")
    bloc = cr.load(tmp_path)
    assert list(bloc.reports[0].waivers) == ["1/3"]
    assert "W621" in [warning.code for warning in bloc.warnings]


@pytest.mark.parametrize("language", ["vi", "en"])
def test_a_refusal_names_whole_differences_and_counts_the_rest(tmp_path, language):
    titles = [f"{title} của các xã, phường và thị trấn trong năm thi đua" for title in TITLES]
    write(tmp_path, titles)
    fill(tmp_path, {"1-1": 1})
    write(tmp_path, titles, points=25)

    with pytest.raises(cr.CovenantError, match="E907") as refusal:
        cr.load(tmp_path)

    *named, rest = refusal.value.diagnostics[0].message(language).split("; ")
    assert all(difference.endswith("25”") for difference in named)
    assert len(named) + int(rest.split()[1]) == len(titles) + 1  # and their content


def test_replaced_forms_are_named_until_they_are_moved_as_advised(tmp_path, capsys):
    write(tmp_path, TITLES[:2])
    fill(tmp_path, {"1-1": 1, "2-1": 2})
    write(tmp_path, TITLES[:1])

    assert run(["form", str(tmp_path), "--prefill", "final", "--out", str(tmp_path / "reports"), "--lang", "en"]) == 0

    told = " ".join(capsys.readouterr().err.split())
    assert "move `ban-cu` out" in told
    assert "blank" not in told
    assert "W903" in {warning.code for warning in cr.load(tmp_path).warnings}
    (tmp_path / "reports/ban-cu").rename(tmp_path / "ban-cu")
    assert not [warning for warning in cr.load(tmp_path).warnings if warning.affects_results]
