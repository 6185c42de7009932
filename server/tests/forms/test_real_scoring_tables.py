"""Scoring tables that offices published, from the upload to the papers. The totals are those that they print."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from covenant_rules_server.services.editions import draft_of
from covenant_rules_server.state.questions import questionnaire
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.tables import outline

from ..conftest import shared_file
from ..people import account, upload
from ..uploaded_tables import confirm_all

pytestmark = pytest.mark.slow

SCALES = {
    "da-nang.xlsx": 100,
    "hai-phong.docx": 100,
    "lam-dong.docx": 61.5,
    "nd335.docx": 30,
    "ngan-hang.docx": 400,
    "nghia-lam.xlsx": 30,
    "ptit.docx": 100,
    "so-tay.docx": 300,
    "tien-giang-bang-diem.docx": 100,
    "tphcm.docx": 100,
}
SELF_SCORES = {"da-nang.xlsx": 102, "lam-dong.docx": 60.5}  # these two are filled in


def table(name):
    return upload(name, shared_file(f"tables/{name}").read_bytes())


@pytest.fixture
def head(any_database, database):
    return account("thu-ky", (None, "admin", ""))


def open_table(head, name):
    bloc = head.open_year("Khối", covenant=table(name))
    head.change("setup/units", {"names": "A"})
    return bloc


def open_criteria(head):
    return list(dict.fromkeys(head.get("setup").main.xpath(".//p[@class='message']/a/@href")))


@pytest.mark.parametrize("name", SCALES)
def test_from_the_table_to_the_papers(head, name):
    bloc = open_table(head, name)
    draft = draft_of(bloc.year)
    assert draft.rules.bloc.covenant.scale == SCALES[name]
    owners = {row["criterion"] for row in draft.open_rows if row["row"]}  # criteria, or headings at any depth
    assert owners <= {node["id"] for node, _ in outline(draft.rules.definition("covenant")["contents"])}
    confirm_all(head)
    clerk = account("can-bo", (bloc.year, "unit", "a")).at(bloc.round)
    if name in SELF_SCORES:
        page = clerk.fill("a", page=clerk.post("units/a/upload", {"report": table(name)}), then="hand-in")
        assert bloc.total("a") == SELF_SCORES[name]
    else:
        asked = [
            question
            for question in questionnaire(Snapshot.of(bloc.round), "a").by_key.values()
            if question.kind == "measure"
        ]
        page = clerk.fill(
            "a",
            {question.key: question.choices[-1][0] if question.choices else "0" for question in asked},
            then="hand-in",
        )
    assert "Đã nộp phiếu" in page.text
    head.approve("a")
    assert f"1 A {float(bloc.total('a')):g}".replace(".", ",") in head.publish().text
    for link in head.get("papers").main.xpath(".//a/@href"):
        assert ZipFile(BytesIO(head.get(f"papers{link}").content)).testzip() is None


def test_criteria_that_may_not_apply_are_settled_on_their_pages(head):
    bloc = open_table(head, "hai-phong.docx")
    pages = open_criteria(head)
    for page in pages:
        boxes = head.get(page).main.xpath(".//input[starts-with(@name, 'row-')]/@name")
        head.change(page, {"not_applicable": "full", **dict.fromkeys(boxes, "on")})
    assert draft_of(bloc.year).open_rows == []
    criterion = draft_of(bloc.year).rules.bloc.covenant.nodes[pages[-1].rpartition("/")[2]]
    head.fill("a", {f"not_applicable:{criterion.id}": "có"}, "không được giao")
    assert head.verified()["a"].card.criteria[criterion.id].points.exact == criterion.points > 0


def test_no_criterion_has_two_boxes_of_one_name(head):
    """Criterion a2 has three deductions, and d1 one scale of deductions and one of bonuses."""
    open_table(head, "tien-giang-bang-diem.docx")
    page = head.get("units/a").main
    for criterion in page.xpath(".//section/div"):
        labels = [label.text_content() for label in criterion.xpath("div/label")]
        assert len(set(labels)) == len(labels), labels
    (bonus,) = page.xpath(".//label[@for='value:d1-1']")
    assert "cộng 2 điểm" in bonus.text_content()


def test_a_step_says_how_many_rows_are_left(head):
    open_table(head, "lam-dong.docx")
    page = head.get("units/a").main
    fields = page.xpath(".//div[@id='step-1']//section/div/div/*[starts-with(@name, 'value:')]")
    assert page.xpath(".//nav[@id='steps']//span")[0].text == f"Còn {len(fields)} mục"
    page = head.fill("a", {fields[0].name.removeprefix("value:"): "0"}, "theo sổ").main
    assert page.xpath(".//nav[@id='steps']//span")[0].text == f"Còn {len(fields) - 1} mục"


def test_a_printed_mean_is_settled_on_its_page(head):
    """The table says (a+b+c)/3."""
    bloc = open_table(head, "so-tay.docx")
    (content,) = draft_of(bloc.year).rules.bloc.covenant.contents
    head.change(f"setup/criteria/{content.id}", {"combine": "mean", "points": "100"})
    head.change("setup/open-rows", {"scale": "100", "row-0": "on"})
    head.fill(
        "a",
        {
            f"points:{criterion.id}": points
            for criterion, points in zip(content.criteria, ("90", "80", "100"), strict=True)
        },
        "theo sổ",
    )
    assert bloc.total("a") == 90
