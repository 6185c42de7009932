"""A target may count anything, in any currency, and the foot of a ranking holds no units."""

import io
import json

import openpyxl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

HEADER = ["Đơn vị", "Chỉ tiêu", "ĐVT", "Kết quả"]
AN = "Xã An Lạc"
BINH = "Xã Bình Sơn"


def workbook(*rows, merged=()):
    book = openpyxl.Workbook()
    for row in rows:
        book.active.append(row)
    for cells in merged:
        book.active.merge_cells(cells)
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def covenant(title):
    criterion = cr.Criterion("x", "Việc được giao", 100, rule="core.achievement", with_={"target": 50})
    return cr.covenant_of(
        "Giao ước", [criterion], measures={"x": cr.Measure(title, "number", low=0, high=10**6, decimals=2)}
    )


def outcome(bloc):
    return {result.unit: result.total for result in cr.score(bloc)}, [
        one.code for one in bloc.warnings if one.affects_results
    ]


@pytest.mark.parametrize("unit", ["tấn", "‰", "m3", "giường bệnh", "USD", "tạ/ha"])
def test_a_name_is_found_with_its_unit(unit):
    terms = covenant(f"Sản lượng ({unit})")
    in_rows = workbook(HEADER, [AN, "Sản lượng", unit, 40], [BINH, "Sản lượng", "nt", 45])
    in_columns = workbook(["Chỉ tiêu", "Đơn vị", AN, BINH], ["1. Sản lượng", unit.upper(), 40, 45])
    in_header = workbook(["Đơn vị", "Sản lượng"], [None, unit], [AN, 40], [BINH, 45])

    for file in (in_rows, in_columns, in_header):
        assert outcome(cr.load(terms, reports=file)) == ({AN: 80, BINH: 90}, [])


@pytest.mark.parametrize(
    ("own", "written", "codes"),
    [
        ("tấn", "tạ", ["E532"]),
        ("nghìn tấn", "tấn", ["E532"]),
        ("‰", "%", ["E532"]),
        ("tấn", "Tấn", []),
        ("tấn", None, []),
        ("giường bệnh", "giường", []),
        ("năm trước", "tấn", []),
    ],
)
def test_another_unit_is_refused_and_not_converted(own, written, codes):
    title = f"Sản lượng ({own})"
    for file in (workbook(HEADER, [AN, title, written, 40]), workbook(["Đơn vị", "ĐVT", title], [AN, written, 40])):
        if codes:
            with pytest.raises(cr.CovenantError, match=codes[0]):
                cr.load(covenant(title), reports=file)
        else:
            assert outcome(cr.load(covenant(title), reports=file)) == ({AN: 80}, [])


def test_a_short_name_in_another_unit_is_not_read():
    file = workbook(HEADER, [AN, "Sản lượng", "tấn", 40], [BINH, "Sản lượng", "tạ", 450])

    assert outcome(cr.load(covenant("Sản lượng (tấn)"), reports=file)) == ({AN: 80}, ["W614"])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "unit", "target", "title"),
    [
        ("Trồng rừng", "ha", "50 ha", "Trồng rừng (ha)"),
        ("Trồng rừng (ha)", "ha", 50, "Trồng rừng (ha)"),
        ("Xuất khẩu", "triệu USD", 50, "Xuất khẩu (triệu USD)"),
        ("Giảm sinh", "‰", "50‰", "Giảm sinh (‰)"),
        ("Giải ngân", "phần trăm", "50%", "Giải ngân"),
    ],
)
def test_the_workbook_takes_any_unit(tmp_path, name, unit, target, title):
    slot = cr.Criterion("1", "Việc được giao", 100, registered=m.Slot("pending", with_={"below": "proportion"}))
    (tmp_path / "covenant.yaml").write_text(m.to_yaml(cr.covenant_of("Giao ước", [slot])), encoding="utf-8")
    (tmp_path / "registrations.yaml").write_text(
        json.dumps({"covenant": "covenant", "units": [{"unit": "a", "title": AN}]}), encoding="utf-8"
    )
    assert run(["sheet", str(tmp_path), "--out", str(tmp_path / "empty.xlsx"), "--lang", "vi"]) == 0
    book = openpyxl.load_workbook(tmp_path / "empty.xlsx")
    sheet = book["Chỉ tiêu đăng ký"]
    typed = {"slot.indicator": name, "slot.unit": unit, "slot.better": "càng cao càng tốt", "slot.target": target}
    for key in sheet[1]:
        if key.value in typed:
            sheet.cell(3, key.column, typed[key.value])
    book.save(tmp_path / "filled.xlsx")

    bloc = cr.load((tmp_path / "filled.xlsx").read_bytes(), reports=workbook(HEADER, [AN, name, unit, 37.5]))

    assert outcome(bloc) == ({"a": 75}, [])
    assert [measure.title.vi for measure in bloc.covenant.measures.values()] == [title]


@pytest.mark.parametrize("first", ["STT", "Thứ hạng"])
@pytest.mark.parametrize("label", ["Chỉ số cao nhất", "Điểm chuẩn", "Toàn vùng"])
@pytest.mark.parametrize("place", [1, 3])
def test_a_label_merged_across_the_numbers_is_no_unit(first, label, place):
    rows = [[first, "Đơn vị", "Sản lượng"], [1, AN, 45], [2, BINH, 40]]
    rows.insert(place, [label, None, 49])

    bloc = cr.load(covenant("Sản lượng"), reports=workbook(*rows, merged=[f"A{place + 1}:B{place + 1}"]))

    assert outcome(bloc) == ({AN: 90, BINH: 80}, ["W614"])
    assert any(label in warning.message("vi") for warning in bloc.warnings)


def test_a_unit_stays_without_its_number_or_in_a_wide_column():
    unnumbered = workbook(["STT", "Đơn vị", "Sản lượng"], [1, AN, 45], [None, BINH, 40])
    wide = workbook(
        ["STT", "Đơn vị", None, "Sản lượng"], [1, AN, None, 45], [2, BINH, None, 40], merged=["B1:C1", "B2:C2", "B3:C3"]
    )

    for file in (unnumbered, wide):
        assert outcome(cr.load(covenant("Sản lượng"), reports=file)) == ({AN: 90, BINH: 80}, [])


def test_a_summary_of_points_is_shown_a_header_that_works():
    terms = covenant("Sản lượng")
    header = f"points:{terms.contents[0].id}"
    with pytest.raises(cr.SpecError, match=f"(?s)E905.*`{header}`"):
        cr.load(terms, reports=workbook(["Đơn vị", "Giao ước"], [AN, 96]))

    assert cr.score(cr.load(terms, reports=workbook(["Đơn vị", header], [AN, 96])))[AN].total == 96


def reported(tmp_path, caption, title):
    covenant = {
        "covenant": "k",
        "edition": "2026",
        "title": "K",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {"rev": {"title": title, "unit": "money", "low": 0, "high": 10**12}},
        "contents": [
            {
                "id": "1",
                "title": "Thu",
                "points": 10,
                "criteria": [
                    {
                        "id": "1.1",
                        "title": "Thu",
                        "points": 10,
                        "rule": "core.proportional",
                        "with": {"target": 5, "exceed": "stop"},
                        "from": {"actual": "rev"},
                    }
                ],
            }
        ],
    }
    book = openpyxl.Workbook()
    for row in ([caption], ["Đơn vị", "rev"], ["Xã A", 2]):
        book.active.append(row)
    book.save(tmp_path / "r.xlsx")
    (report,) = cr.load(covenant, reports=tmp_path / "r.xlsx").reports
    return report.values["rev"]


@pytest.mark.parametrize(
    ("caption", "title", "value"),
    [
        ("ĐVT: triệu USD", "Xuất khẩu (triệu USD)", 2),
        ("Đơn vị tính: Triệu USD", "Xuất khẩu (nghìn USD)", 2_000),
        ("ĐVT: triệu USD", "Xuất khẩu triệu USD", 2),
        ("ĐVT: tỷ euro", "Xuất khẩu triệu Euro", 2_000),
        ("ĐVT: USD", "Xuất khẩu (USD)", 2),
    ],
)
def test_the_currency_of_the_measure_is_read(tmp_path, caption, title, value):
    assert reported(tmp_path, caption, title) == value


@pytest.mark.parametrize("caption", ["ĐVT: triệu USD", "Đơn vị tính: EUR", "(ĐVT: nghìn đô la Mỹ)"])
@pytest.mark.parametrize("title", ["Thu ngân sách (triệu đồng)", "Thu ngân sách"])
def test_another_currency_is_refused(tmp_path, caption, title):
    with pytest.raises(cr.CovenantError, match="E162"):
        reported(tmp_path, caption, title)


@pytest.mark.parametrize(
    ("title", "target"),
    [
        ("Thu theo tỷ giá", 10**10),
        ("Thu (triệu đồng, theo tỉ giá cuối năm)", 10**4),
        ("Thu theo tỷ giá (tỷ đồng)", 10),
        ("Kinh phí: triệu tập nhân chứng", 10**10),
    ],
)
def test_a_word_that_only_begins_like_a_multiplier_states_no_scale(title, target):
    """Each target is ten billion đồng, so five billion earn half of the points."""
    criterion = cr.Criterion("thu", "Thu", 100, rule="core.achievement", with_={"target": target})
    covenant = cr.covenant_of("Năm", [criterion], measures={"thu": cr.Measure(title, "money", low=0, high=10**12)})

    assert cr.evaluate(covenant, {"thu": "5 tỷ"}).points == 50
