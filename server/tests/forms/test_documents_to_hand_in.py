"""The head says which documents a criterion asks for, and the clerk sees them on the form."""

import pytest

from covenant_rules_server.services.editions import draft_of
from covenant_rules_server.state.questions import rule_sentences

from ..pages import text_of
from ..people import account, upload
from ..uploaded_tables import confirm_all

pytestmark = pytest.mark.slow

PAGE = "setup/criteria/1"
TABLE = "TT;Nội dung;Điểm;Cách chấm;Minh chứng\n1;Báo cáo;40;Mỗi báo cáo chậm trừ 2 điểm;{}\n2;Kế hoạch;60;;"
TYPED = "- <b>Biên bản</b> họp\n- Ảnh"


@pytest.fixture
def head(database):
    return account("thu-ky", (None, "admin", ""))


@pytest.fixture
def bloc(head):
    opened = head.open_year("Khối", covenant=upload("bang.csv", TABLE.format("Sổ văn bản đi")))
    head.change("setup/units", {"names": "Xã A"})
    confirm_all(head)
    return opened


def first_criterion(bloc):
    return draft_of(bloc.year).rules.definition("covenant")["contents"][0]["criteria"][0]


def test_an_edit_changes_only_what_is_printed(head, bloc):
    assert "Tài liệu kiểm chứng: Sổ văn bản đi" in head.get("units/xa-a").text
    late, plan = draft_of(bloc.year).rules.bloc.covenant.measures
    head.fill("xa-a", {late: "3", plan: "50"}, "theo sổ")
    before = first_criterion(bloc)
    rule = rule_sentences(draft_of(bloc.year).rules, "1")

    head.change(PAGE, {"documents": TYPED})

    assert first_criterion(bloc) == before | {"documents": TYPED}
    assert rule_sentences(draft_of(bloc.year).rules, "1") == rule
    assert bloc.total("xa-a") == 40 - 3 * 2 + 50
    assert "<b>Biên bản</b> họp" in head.get("units/xa-a").text
    assert "Biên bản" in text_of(head.get("papers?name=giao-uoc.docx").content)
    head.change(PAGE, {"documents": ""})
    assert "Tài liệu kiểm chứng" not in head.get("units/xa-a").text


@pytest.mark.parametrize(
    "typed",
    [
        {"way": "yes_no", "wording": ""},
        {"way": "registered", "wording": ""},
        {"wording": "Mỗi báo cáo chậm trừ 3 điểm"},
        {"points": "30"},
    ],
)
@pytest.mark.parametrize("documents", ["Sổ văn bản đi", TYPED])
def test_a_new_rule_keeps_them_or_goes_with_new_ones(head, bloc, typed, documents):
    head.change(PAGE, typed | {"documents": documents})

    assert first_criterion(bloc)["documents"] == documents


def test_a_new_table_brings_its_documents_to_a_criterion_that_keeps_its_rule(head, bloc):
    head.change(PAGE, {"way": "registered", "wording": ""})

    head.change("setup/upload", {"covenant": upload("bang.csv", TABLE.format("Biên bản"))})

    assert "registered" in first_criterion(bloc)
    assert first_criterion(bloc)["documents"] == "Biên bản"
