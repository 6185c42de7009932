"""One Vietnamese term for each thing is printed, and the other terms are still read."""

import re
from pathlib import Path

import pytest

from covenant_rules._office.cli import run

ROOT = Path(__file__).parents[2]
TEXTS = [
    ROOT / "README.vi.md",
    *sorted(ROOT.glob("docs/vi/*.md")),
    *sorted(ROOT.glob("src/covenant_rules/_common/catalogue/**/*.toml")),
    *sorted(ROOT.glob("server/src/*/locale/*/LC_MESSAGES/django.po")),
]
# "Máy" is right for a computer and "chương trình" for another program, so only the product's deeds are sought.
REJECTED = {
    "Trưởng khối": r"(?:khối|cụm) (?:trưởng|phó)\b",
    "phần mềm": r"(?:máy|chương trình|hệ thống) (?:tự|tính điểm|đọc|hiểu|theo|sẽ|không|đã đọc)\b"
    r"|(?:cập nhật|nâng cấp|bên trong|của) chương trình|chương trình này",
    "biểu mẫu": r"phiếu excel",
    "điểm ghi sẵn": r"ghi thẳng",
}
YEAR = """
covenant: khoi
edition: "2026"
title: Khối
source: Giao ước
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: rounded, ties: shared}
when_missing: pending
contents:
  - {id: "1", title: Nhiệm vụ, points: 10, criteria: [{id: "1.1", title: Họp, points: 10, graded: 1}]}
"""


def write_year(folder, stage):
    (folder / "covenant.yaml").write_text(YEAR, encoding="utf-8")
    rows = f"unit,stage,measure,value\na,self,1.1,9\na,{stage},1.1,7\n"
    (folder / "reports.csv").write_text(rows, encoding="utf-8")


@pytest.mark.parametrize("term", REJECTED)
def test_no_text_has_another_word_for_a_term(term):
    found = [
        (path.name, word)
        for path in TEXTS
        for word in re.findall(REJECTED[term], path.read_text(encoding="utf-8"), re.IGNORECASE)
    ]
    assert found == []


@pytest.mark.parametrize("title", ["Khối trưởng, Khối phó thẩm định", "Trưởng khối, Phó trưởng khối thẩm định"])
def test_a_report_names_the_stage_of_the_head_either_way(title, tmp_path, capsys):
    write_year(tmp_path, f'"{title}"')
    assert run(["explain", str(tmp_path), "a", "--stage", "head", "--lang", "vi"]) == 0
    assert "Tổng điểm: 7" in capsys.readouterr().out


def test_the_form_of_the_head_keeps_its_file_name(tmp_path):
    """Under another name, a new form would stand beside a stored one and not replace it."""
    write_year(tmp_path, "head")
    out = tmp_path / "forms"
    command = ["form", str(tmp_path), "--out", str(out), "--prefill", "self", "--stage"]
    assert run([*command, "self"]) == 0
    assert run([*command, "head"]) == 0
    assert {path.name for path in out.iterdir()} == {"a.xlsx", "a-khoi-truong-khoi-pho-tham-dinh.xlsx"}


def test_no_english_sentence_calls_a_covenant_a_sheet():
    """Workbooks store the words of `worksheets.toml`, and `sheet` is also a command."""
    catalogue = [path for path in TEXTS if path.suffix == ".toml" and path.name != "worksheets.toml"]
    sentences = [sentence for path in catalogue for sentence in re.findall(r'\ben = "(.*?)"', path.read_text("utf-8"))]

    assert sentences
    assert [
        sentence for sentence in sentences if re.search(r"\bsheets?\b", re.sub(r"`.*?`|\{.*?\}", "", sentence))
    ] == []
