"""Writes the made-up scoring table that the tutorial starts from: `python -m tests.docs.sample_table`."""

from docx import Document
from docx.shared import Cm, Pt

from .pages import ROOT

SAMPLE = ROOT / "specs/mau/bang-diem.docx"
WIDTHS = (1.2, 6, 2, 6)  # centimetres
ROWS = [
    ["TT", "Nội dung thi đua", "Điểm chuẩn", "Cách chấm điểm"],
    ["I", "Phát triển kinh tế - xã hội", "60", ""],
    [
        "1",
        "Thu ngân sách so với dự toán",
        "30",
        "Đạt từ 100% trở lên: 30 điểm; từ 90% đến dưới 100%: 20 điểm; dưới 90%: 0 điểm",
    ],
    ["2", "Giải quyết việc làm mới", "30", "Đạt chỉ tiêu được giao: đủ điểm; không đạt thì tính theo tỷ lệ"],
    ["II", "Xây dựng phong trào", "40", ""],
    ["3", "Gửi báo cáo đúng hạn", "20", "Mỗi báo cáo chậm trừ 2 điểm, không quá 10 điểm"],
    ["4", "Có kế hoạch phát động thi đua", "10", "Có kế hoạch: 10 điểm; không có: 0 điểm"],
    ["5", "Tham gia hoạt động của khối", "10", ""],
    ["", "Tổng cộng", "100", ""],
]


def write_sample():
    document = Document()
    document.core_properties.author = ""
    document.core_properties.comments = ""
    document.styles["Normal"].font.name = "Times New Roman"
    document.styles["Normal"].font.size = Pt(13)
    document.add_paragraph().add_run("BẢNG ĐIỂM THI ĐUA KHỐI XÃ (ví dụ giả định)").bold = True
    table = document.add_table(0, len(WIDTHS), "Table Grid")
    for row in ROWS:
        is_criterion = row[0].isdigit()
        for cell, text, width in zip(table.add_row().cells, row, WIDTHS, strict=True):
            cell.width = Cm(width)
            cell.paragraphs[0].add_run(text).bold = not is_criterion
    document.save(str(SAMPLE))


if __name__ == "__main__":
    write_sample()
