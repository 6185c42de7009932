"""An official who mistypes a command is answered in Vietnamese."""

import pytest

from covenant_rules._office.cli import run


@pytest.mark.parametrize(
    ("typed", "answer"),
    [
        ("cham khoi", "Không có lệnh `cham`. Xem cách dùng: covenant-rules --help"),
        ("score khoi --report a", "không có tùy chọn `--report`. Xem cách dùng: covenant-rules score --help"),
        ("score khoi --reports a --reports b", "Chỉ ghi `--reports` một lần."),
        ("explain khoi Xã An Bình", "Thừa `An Bình`. Tên có dấu cách"),
        ("import bang.docx", "Thiếu giá trị của `--out`."),
        ("explain khoi a --goal-rank nhất", "Giá trị của `--goal-rank` không hợp lệ."),
        ("score khoi --format pdf", "Lệnh viết chưa đúng."),
    ],
)
def test_misuse_is_explained(typed, answer, capsys):
    assert run([*typed.split(), "--lang", "vi"]) == 2
    assert answer in capsys.readouterr().err


def test_a_rule_gives_the_names_that_the_workbook_uses(capsys):
    assert run(["rules", "core.stepped", "--lang", "vi"]) == 0
    assert "over = mốc" in capsys.readouterr().out
