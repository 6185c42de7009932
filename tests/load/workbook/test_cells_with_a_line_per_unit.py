"""The cells of General that hold a line for each unit: nothing typed into them is lost in silence."""

import io
import json

import openpyxl
import pytest
from tests.engine.awards.blocs import SHEET
from tests.load.rule_text.drawn_rules import CORE
from tests.properties.edits.workbook import GENERAL, Worksheet, command
from tests.support.refusals import load_as_read

import covenant_rules as cr

pytestmark = pytest.mark.bulk

A = "Xã An Bình"
B = "Xã Tân Phú"
C = "Sở Văn hóa, Thể thao và Du lịch"
D = "TP. Rạch Giá"
FLAG = "Cờ thi đua"
PRAISE = "Bằng khen"
UNITS = {"an": A, "tan": B, "so": C, "tp": D}  # in the order of their ranks
QUOTA = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}
CLEAN = [{"rank": ">= 1"}, {"not": {"violation": "any"}}]
PERSON = {"person": "ba", "title": "Lê Văn Ba", "unit": "an", "leader": False}
AWARDS = {
    "covenant": "vi-du",
    "compare": "rounded",
    "vetoed": "none",
    "withdrawal": "move_up",
    "disqualification": "move_up",
    "classes": [{"id": "tot", "title": "Tốt", "points": ">= 50"}, {"id": "kha", "title": "Khá", "points": "< 50"}],
    "awards": [
        {"id": "co", "title": FLAG, "when": CLEAN, "quota": QUOTA},
        {"id": "khen", "title": PRAISE, "when": [*CLEAN, {"not": {"award": "co"}}], "quota": QUOTA},
    ],
    "facts": {"violations": [], "people": [PERSON]},
}


@pytest.fixture(scope="module")
def blank(tmp_path_factory):
    folder = tmp_path_factory.mktemp("yaml")
    units = [{"unit": unit, "title": title} for unit, title in UNITS.items()]
    (folder / "covenant.yaml").write_text(SHEET, "utf-8")
    (folder / "registrations.yaml").write_text(json.dumps({"covenant": "vi-du", "units": units}))
    (folder / "awards.yaml").write_text(json.dumps(AWARDS))
    command("vi", "sheet", folder, "--out", folder / "blank.xlsx")
    return (folder / "blank.xlsx").read_bytes()


def general_of(data):
    book = openpyxl.load_workbook(io.BytesIO(data))
    return book, next(one for one in map(Worksheet, book) if GENERAL in one.columns)


def cell_of(general, key):
    return general.cells.cell(general.row("key", key), general.columns["value"])


def typed(data, key, text):
    book, general = general_of(data)
    cell_of(general, key).value = text
    saved = io.BytesIO()
    book.save(saved)
    return saved.getvalue()


def load(data):
    rows = [{"unit": unit, "c1": 50 - place, "c2": 40, "ky_luat": 0} for place, unit in enumerate(UNITS)]
    return load_as_read(data, registry=CORE, reports=rows)


def lost(bloc):
    return [warning.values["words"].vi for warning in bloc.warnings if warning.code == "E936"]


def winners(bloc):
    return [award.unit for award in cr.conclude(cr.score(bloc)).awards]


# The row, its two entries, what joins them, the words that are named, and the winners that are meant.
JOINED = [
    ("violations", f"{A}: nộp chậm", f"{B}: kỷ luật", "; ", B, ["so", "tp"]),
    ("violations", f"{A}: nộp chậm", f"{C}: kỷ luật", ", ", C, ["tan", "tp"]),
    ("violations", f"{A}: nộp chậm", f"{D}: kỷ luật", ". ", D, ["tan", "so"]),
    ("violations", f"{A}: nộp chậm", "Lê Văn Ba: kỷ luật", "; ", "Lê Văn Ba", ["tan", "so"]),
    ("withdrawn", f"{A}: {FLAG}; nhường", f"{B}: {FLAG}; nhường", "; ", B, ["so", "an"]),
    ("withdrawn", f"{A}: {FLAG}; nhường", f"{A}: {PRAISE}; nhường", "; ", A, ["tan", "so"]),
    ("disqualified", f"{A}: báo cáo sai", "tân phú : báo cáo sai", ".", "tân phú", ["so", "tp"]),
    ("disqualified", f"{A}: tất cả; khai sai", "tan: tất cả; khai sai", "; ", "tan", ["so", "tp"]),
    ("decided", f"{C}: Khá; Hội nghị; chậm", f"{D}: Khá; Hội nghị; chậm", "; ", D, ["an", "tan"]),
]


@pytest.mark.parametrize("case", JOINED, ids=lambda case: f"{case[0]}-{case[4]}")
def test_a_second_entry_is_named_until_it_has_its_own_line(blank, case):
    section, first, second, between, name, meant = case
    key = f"awards.facts.{section}"
    joined = load(typed(blank, key, first + between + second))
    mended = load(typed(blank, key, f"{first}\n{second}"))

    assert lost(joined) == [name]
    assert len(getattr(mended.awards.year, section)) == 2
    assert (lost(mended), winners(mended)) == ([], meant)


def test_the_refusal_names_the_cell(blank):
    key = "awards.facts.disqualified"
    bloc = load(typed(blank, key, f"{A}: khai sai. {B}: khai sai"))
    (warning,) = [warning for warning in bloc.warnings if warning.code == "E936"]

    assert warning.span.within.endswith(f"!{cell_of(general_of(blank)[1], key).coordinate}")
    assert warning.affects_results
    assert A in warning.message("vi")
    assert winners(bloc) == ["tan", "so"]


@pytest.mark.parametrize(
    ("section", "text"),
    [
        ("withdrawn", f"{A}: {FLAG}; {PRAISE}; nhường"),
        ("withdrawn", f"{A}: {FLAG}; {PRAISE}"),
        ("disqualified", f"{A}: {FLAG}; {PRAISE}; khai sai"),
        ("decided", f"{A}: Tốt; {PRAISE}; Hội nghị; đa số"),
    ],
)
def test_a_second_award_is_named(blank, section, text):
    assert lost(load(typed(blank, f"awards.facts.{section}", text))) == [PRAISE]


@pytest.mark.parametrize(
    ("section", "text"),
    [
        ("violations", f"{A}: nộp chậm; kỷ luật"),
        ("violations", f"{A}: tranh chấp với {B}: đã hòa giải"),
        ("withdrawn", f"{A}: {FLAG}; lý do: nhường cho {B}"),
        ("withdrawn", f"{A}: {FLAG}; nhường; {B} đồng ý"),
        ("withdrawn", f"{A}: {FLAG}; {PRAISE} là đủ; Công văn số: 12/UBND"),
        ("withdrawn", f"{A}: {FLAG}; {PRAISE}, xin nhận thay"),
        ("withdrawn", f"{A}: {FLAG}; UBND xã An Bình: đã nhận năm trước"),
        ("withdrawn", f"{A}: tất cả; {FLAG}; đã nhận năm trước"),
        ("disqualified", f"{A}: khai sai, kết luận lúc 9:30, Thanh tra tỉnh: số 15"),
        ("decided", f"{D}: Khá; Hội nghị; bỏ phiếu kín, {B}: 4 phiếu, {A}: 2 phiếu"),
    ],
)
def test_a_reason_may_name_units_and_awards(blank, section, text):
    assert lost(load(typed(blank, f"awards.facts.{section}", text))) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("section", "text", "lines", "named"),
    [
        ("withdrawn", f"{A}: {FLAG}; nhường\n{B}: tất cả; bận\n{A}: {PRAISE}; nhường", 3, []),
        ("decided", f"{D}: Khá; Hội nghị; chậm\n{D}: {FLAG}; Hội nghị; đa số", 2, []),
        ("violations", f"{A}: nộp chậm; kỷ luật\n{B}: nộp chậm", 2, []),
        ("violations", f"{A}: nộp chậm; {B}: kỷ luật", 1, [B]),
    ],
)
def test_a_rewritten_workbook_keeps_its_lines(blank, tmp_path, section, text, lines, named):
    key = f"awards.facts.{section}"
    path = tmp_path / "covenant.xlsx"
    path.write_bytes(typed(blank, key, text))
    before = load(path.read_bytes())
    command("vi", "sheet", tmp_path, "--out", path, "--replace")
    after = load(path.read_bytes())
    written = cell_of(general_of(path.read_bytes())[1], key).value

    assert after.awards.year == before.awards.year
    assert [line.partition(":")[0] in UNITS for line in written.splitlines()] == [True] * lines
    assert lost(after) == named


def test_a_row_is_found_under_its_former_label(blank):
    key = "awards.facts.withdrawn"
    book, general = general_of(typed(blank, key, f"{A}: tất cả; nhường"))
    general.type(general.row("key", key), {GENERAL: "Các đơn vị xin rút (đơn vị: danh hiệu; lý do)"})
    saved = io.BytesIO()
    book.save(saved)

    assert winners(load(saved.getvalue())) == ["tan", "so"]


@pytest.mark.parametrize(
    ("key", "offered"),
    [
        ("awards.withdrawal", ["giữ nguyên", "được đôn lên"]),
        ("awards.disqualification", ["giữ nguyên", "được đôn lên"]),
        ("awards.compare", ["tổng điểm đã làm tròn", "tổng điểm chưa làm tròn"]),
    ],
)
def test_a_choice_about_awards_has_a_list_and_is_refused_in_its_words(blank, key, offered):
    _, general = general_of(blank)
    lists = general.cells.data_validations.dataValidation
    (source,) = [one.formula1 for one in lists if cell_of(general, key).coordinate in one.sqref]
    (error,) = [one for one in cr.check(typed(blank, key, "Có"), registry=CORE) if one.code[0] == "E"]

    assert sorted(source.strip('"').split(",")) == sorted(offered)
    assert "`có`" in error.message("vi")
    for words in offered:
        assert words in error.help("vi")
        assert load(typed(blank, key, words)).awards is not None


@pytest.mark.slow
def test_ranks_need_no_valid_choice_about_moving_up(blank, tmp_path):
    (tmp_path / "covenant.xlsx").write_bytes(typed(blank, "awards.withdrawal", "Có"))
    (tmp_path / "reports.csv").write_text("unit,c1,c2,ky_luat\nan,50,40,0\n")

    assert "90" in command("vi", "score", tmp_path, "--format", "csv")
