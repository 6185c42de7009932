"""Reasons are data: names are put in last, whatever they contain."""

from io import BytesIO
from shutil import copytree

import openpyxl
import pytest

import covenant_rules as cr
from covenant_rules._explain.results.grounds import Grounds

CULTURE = "Sở Văn hóa, Thể thao và Du lịch"
COVENANT = {
    "covenant": "khoi",
    "edition": "2026",
    "title": "Khối văn xã",
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
    "when_missing": "pending",
    "contents": [
        {
            "id": "1",
            "title": "Nhiệm vụ",
            "points": 100,
            "criteria": [{"id": "1.1", "title": "Kết quả", "points": 100, "graded": 1}],
        }
    ],
}
AWARDS = {
    "covenant": "khoi",
    "compare": "rounded",
    "awards": [
        {
            "id": "co",
            "title": "Cờ thi đua",
            "when": [{"points": ">= 50"}],
            "quota": {"at_most": 2, "order": "rank", "ties": "undecided", "unused": "lost"},
        }
    ],
}


@pytest.fixture(scope="module")
def standings():
    points = {CULTURE: 95, "Sở Y tế": 90, "Sở Tư pháp": 85}
    rows = [{"unit": unit, "1.1": given} for unit, given in points.items()]
    return cr.score(cr.load(COVENANT, reports=rows, awards=AWARDS))


def test_a_rival_with_a_comma_in_its_name_stays_one_unit(standings):
    conclusions = cr.conclude(standings)
    last = standings.results[-1].unit

    (blocker,) = conclusions.verdict("co", last).blockers

    assert (
        Grounds(conclusions)
        .obstacle(blocker)
        .vi.startswith(f"Đã đủ số lượng (02 đơn vị): đứng trước là {CULTURE}; Sở Y tế. ")
    )


def test_page_and_workbook_name_it_whole(standings):
    workbook = openpyxl.load_workbook(BytesIO(cr.render(standings, "xlsx")))
    cells = " ".join(str(cell.value) for worksheet in workbook for row in worksheet for cell in row)

    assert f"đứng trước là {CULTURE}; Sở Y tế" in cells
    assert f"đứng trước là {CULTURE}; Sở Y tế" in cr.render(standings, "html").decode()


def graded(points, **awards):
    rows = [{"unit": unit, "1.1": given} for unit, given in points.items()]
    return cr.conclude(
        cr.score(cr.load(COVENANT, reports=rows, awards={"covenant": "khoi", "compare": "rounded", **awards}))
    )


def workbook_reasons(conclusions):
    """Return the reasons in the worksheet of awards, by class or award and by unit."""
    worksheet = openpyxl.load_workbook(BytesIO(cr.render(conclusions.standings, "xlsx")))["Khen thưởng"]
    return {(row[0], row[1]): row[3] for row in worksheet.values if row[1] in conclusions.standings}


def test_no_class_below_the_units_own_is_crossed_out():
    quota = {"at_most": 1, "order": "points", "ties": "none", "unused": "lost"}
    classes = [
        {"id": "tot", "title": "Tốt", "points": ">= 80", "quota": quota, "otherwise": "next"},
        {"id": "kha", "title": "Khá", "points": "65 ..< 80"},
        {"id": "yeu", "title": "Yếu", "points": "< 65"},
    ]
    conclusions = graded({"a": 95, "b": 90, "c": 60}, classes=classes, vetoed="none")

    reasons = workbook_reasons(conclusions)

    unmarked = {decision for decision, why in reasons.items() if "✓" not in why and "✗" not in why}
    assert unmarked == {("Khá", "a"), ("Yếu", "a"), ("Yếu", "b")}
    assert reasons["Khá", "c"] == "✗ Yêu cầu: có tổng điểm từ 65 đến dưới 80 điểm. Thực tế: tổng điểm 60"
    assert "đứng trước là a. Căn cứ xếp thứ tự: a – tổng điểm 95; b – tổng điểm 90" in reasons["Tốt", "b"]
    assert "65" not in reasons["Khá", "b"]
    assert cr.render(conclusions.standings, "html").decode().count('class="part decision"') == len(reasons) - len(
        unmarked
    )


def test_a_reason_names_only_those_who_are_tied_or_have_the_places():
    award = AWARDS["awards"][0]
    conclusions = graded({"a": 95, "b": 90, "c": 90}, awards=[award])
    assert (
        conclusions.verdict("co", "b").reasons[-1].says.en
        == "a quota of 2, and tied for the last place with c: another vote decides, and its result goes under “Decisions of a meeting or an authority” (facts.decided)"
    )

    conclusions = graded({"a": 95, "b": 90, "c": 85, "d": 80}, awards=[award])
    assert conclusions.verdict("co", "d").reasons[-1].says.en == "the quota of 2 is used up: ahead are a, b"


def test_a_share_that_misses_a_floor_is_not_rounded_up_to_it():
    criteria = [{"id": "1.1", "title": "Kết quả", "points": 30000, "graded": 1}]
    covenant = COVENANT | {"contents": [{"id": "1", "title": "Nhiệm vụ", "points": 30000, "criteria": criteria}]}
    award = {
        "id": "co",
        "title": "Cờ",
        "when": [{"weakest": {"of": "criteria", "is": ">= 90"}}],
        "quota": {"at_most": "none"},
    }
    conclusions = cr.conclude(
        cr.score(cr.load(covenant, reports=[{"unit": "a", "1.1": 26999}], awards=AWARDS | {"awards": [award]}))
    )

    (blocker,) = conclusions.verdict("co", "a").blockers

    text = Grounds(conclusions).obstacle(blocker).vi
    assert text.startswith("Yêu cầu: đạt từ 90% trở lên so với điểm chuẩn ở từng tiêu chí. Thực tế: ")
    assert "89,997%" in text


@pytest.fixture
def head_of_a_body_without_class(pytestconfig, tmp_path):
    year = copytree(pytestconfig.rootpath / "specs/nghi-dinh-335/2026", tmp_path / "2026") / "cong-chuc"
    links = year / "links.yaml"
    links.write_text(links.read_text("utf-8").replace("ba-mai: xa-an-binh", "ba-mai: phong-k"), "utf-8")
    return Grounds(cr.conclude(cr.score(cr.load(year))))


def test_an_undecided_class_names_what_it_waits_for_beside_a_refused_one(head_of_a_body_without_class):
    refused, awaited = head_of_a_body_without_class.class_reasons("ba-mai")

    assert "zero places" in refused.en
    assert awaited.en == "Not yet rated: The class of the body that this person heads is not known (20.6)"


def test_a_linked_group_is_named_by_its_title_and_not_by_the_body_of_another(head_of_a_body_without_class):
    grounds = head_of_a_body_without_class
    verdict = grounds.conclusions.verdict("hoan-thanh-xuat-sac", "a1")

    told = " ".join(grounds.obstacle(reason).en for reason in grounds.reasons(verdict))

    assert "“Heads of a body rated good (rated no higher than the body)”" in told
    assert "Phòng K" not in told
