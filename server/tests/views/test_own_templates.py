"""The manual's steps from a year on the server to a report with its own narrative, and to rules of operation."""

import re

import docx
import pytest
from covenant_rules._load.office import read_office
from covenant_rules._office.cli.app import call
from docx.text.paragraph import Paragraph

from ..conftest import ROOT
from ..meeting import POINTS, TABLE, Meeting, add_row
from ..people import account, upload

OFFICE = {"parent": "UBND TỈNH MẪU", "name": "KHỐI THI ĐUA SỐ 1", "place": "Tân An", "signer.name": "Tên Người Ký"}
JUNE = "Sáu tháng qua, các xã đã phát động phong trào đúng kế hoạch."
DECEMBER = "Cả năm có 12 mô hình mới được nhân rộng trong khối."
ARTICLES = ["Điều 1. Khối làm việc dân chủ, công khai.", "Điều 2. Khối họp mỗi năm hai lần."]


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def steps_for(test):
    """Return the commands, and the table of words to replace, that both manuals give after naming a *test*."""
    steps = []
    for page in ("docs/papers.md", "docs/vi/van-ban.md"):
        section = (ROOT / page).read_text("utf-8").partition(test)[2].partition("\n#")[0]
        commands = [line.split() for line in re.findall(r"(?m)^covenant-rules (.*)", section)]
        steps.append((commands, re.findall(r"(?m)^\| `(.*)` \| `(.*)` \|", section)))
    english, vietnamese = steps
    assert english == vietnamese
    return english


def download(head, folder):
    assert "Tải thư mục" in head.get().text
    head.export().extractall(folder)


def paragraphs_of(document):
    """Return all paragraphs, also those in tables."""
    return [Paragraph(element, document) for element in document.element.xpath("//w:p")]


def lines_of(path):
    return [" ".join(paragraph.text.split()) for paragraph in paragraphs_of(docx.Document(path))]


def type_over_first_dots(document, lines):
    dots = next(paragraph for paragraph in document.paragraphs if paragraph.text == "\t")
    for line in lines[:-1]:
        dots.insert_paragraph_before(line, dots.style)
    dots.text = lines[-1]


@pytest.mark.slow
def test_the_reports_have_the_offices_own_narrative(database, request):
    (templates, *papers), _ = steps_for(request.node.name)
    meeting = Meeting()
    head = meeting.head
    head.submit("setup/settings", OFFICE)
    download(head, "ca-nam")
    head.at(meeting.bloc.year.rounds.get(kind="midyear"))
    for unit in POINTS:
        head.fill(unit, {"1": "43"}, "theo sổ")
    download(head, "sau-thang")

    assert call(templates) == 0
    template = docx.Document("mau/bao-cao.docx")
    narrative = ["{%p if interim %}", JUNE, "{%p endif %}", "{%p if not interim %}", DECEMBER, "{%p endif %}"]
    type_over_first_dots(template, narrative)
    template.save("mau/bao-cao.docx")
    assert [call(command) for command in papers] == [0, 0]

    for name, own, other, points in (("tong-ket", DECEMBER, JUNE, "98"), ("so-ket", JUNE, DECEMBER, "43")):
        text = "\n".join(lines_of(f"van-ban/bao-cao-{name}.docx"))
        assert [words for words in (own, points, *OFFICE.values()) if words not in text] == []
        assert other not in text


@pytest.mark.slow
def test_the_rules_of_operation_have_own_articles_and_the_terms_in_force(database, request):
    (templates, papers), replacements = steps_for(request.node.name)
    head = account("truong", (None, "board", ""))
    head.open_year("Khối thi đua số 1", covenant=upload("bang.csv", TABLE))
    head.change("setup/units", {"names": "Xã A\nXã B\nXã C"})
    head.change("setup/awards", {"name": "Cờ thi đua", "passes": "> 50 %", "order": "rank"})
    head.change("setup/elections", {"name": "Khối trưởng"})
    add_row(head, "earlier", unit="xa-a", award="khoi-truong", year="2025")
    head.submit("setup/settings", OFFICE)
    download(head, "ca-nam")  # nobody has reported yet

    assert call(templates) == 0
    template = docx.Document("mau-quy-che/giao-uoc.docx")
    for paragraph in paragraphs_of(template):
        for old, new in replacements:
            if old in paragraph.text:
                paragraph.text = paragraph.text.replace(old, new)
    type_over_first_dots(template, ARTICLES)
    template.save("mau-quy-che/giao-uoc.docx")
    assert call(papers) == 0

    text = "\n".join(lines_of("quy-che/giao-uoc.docx"))
    typed = [*ARTICLES, *dict(replacements).values(), *OFFICE.values()]
    assert [words for words in (*typed, "Khối trưởng: Xã A.", "“Cờ thi đua”", "50") if words not in text] == []
    assert "giao ước" not in text.lower()


@pytest.mark.parametrize("name", ['Khối "A": #1 \\ {x}', "null", "007"])
def test_the_folder_has_the_office_as_it_was_typed(bloc, name):
    head = bloc.enter("@head")
    assert "office.yaml" not in head.export().namelist()
    bloc.set(name=name)
    download(head, "ca-nam")
    assert read_office("ca-nam").name.vi == name
