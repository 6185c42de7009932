"""LibreOffice says what a cell displays; the product reads that figure in every format, or names the cell."""

import csv
import os
import random
import re
import shutil
import subprocess
from fractions import Fraction

import pytest
from tests.support.formatted_tables import Number, Text, write_xlsx

from covenant_rules._load.readers.formats import read_grids
from covenant_rules._load.tabular.grid import BadCell, CellDuration, CellNumber
from covenant_rules._load.tabular.scaled_numbers import ScaledNumber

pytestmark = pytest.mark.external

AS_DISPLAYED = "csv:Text - txt - csv (StarCalc):9,34,76,1,,1033,false,true"
ORDINARY = [
    "General", "0", "0.00", "#,##0", "#,##0.000", "#,###", "0.0%", '0" vụ"', '0.0" tỷ"', '#,##0.0,," triệu"',
    "#,##0 [$₫-42A]", '_(* #,##0_);_(* \\(#,##0\\);_(* "-"_);_(@_)', "#,##0.00_);[Red]\\(#,##0.00\\)",
    '[>=1000000000]0.0,,," tỷ";[>=1000000]0.0,," triệu";0', "+0.0;-0.0;0", '"Thôn "0', "000",
]  # fmt: skip
MISLEADING = ["#,##0,", "0.0,,", "0.000,", "0;0", "\\-0;\\-0", '0".000"', '0"."0', ";;;", '"Có";"Có";"Không"']
DURATIONS = ["[h]:mm:ss", "h:mm:ss"]
RUNS = {
    (("8", "struck"), ("9", "plain")): "9",
    (("1", "plain"), ("2", "raised")): "1²",
    (("1", "bold"), ("2", "plain")): "12",
    (("8", "struck"),): "",
}


def drawn_cells():
    draw = random.Random(1)
    cells = [Text(runs) for runs in RUNS]
    for code in ORDINARY + MISLEADING:
        stored = [0, *(draw.choice([1, 1, -1]) * draw.randrange(1, 99_999) * 10**power / 100 for power in range(9))]
        if code.startswith("[>="):  # LibreOffice displays a negative number there without its sign
            stored = map(abs, stored)
        cells += [Number(number, own_code=code) for number in stored]
    return cells + [Number(draw.randrange(86_400) / 86_400, own_code=code) for code in DURATIONS * 5]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    program = shutil.which("soffice")
    if program is None:
        if os.environ.get("COVENANT_RULES_LIBREOFFICE") == "required":
            pytest.fail("LibreOffice is not installed")
        pytest.skip("LibreOffice is not installed")
    place = tmp_path_factory.mktemp("libreoffice")
    (place / "table.xlsx").write_bytes(write_xlsx(drawn_cells()))
    profile = f"-env:UserInstallation={(place / 'profile').as_uri()}"
    for target in (AS_DISPLAYED, "ods", "xls"):
        command = [program, profile, "--headless", "--convert-to", target, "table.xlsx"]
        subprocess.run(
            command, cwd=place, check=True, capture_output=True, timeout=120, env=os.environ | {"LC_ALL": "C.UTF-8"}
        )
    return place


def agrees(value, displayed):
    """Say whether *displayed* is *value*, rounded, with the same words."""
    if isinstance(value, ScaledNumber):
        value = value.scaled
    if isinstance(value, CellDuration):
        hours, minutes, seconds = map(int, displayed.split(":"))
        return value.seconds == 3600 * hours + 60 * minutes + seconds
    if not isinstance(value, CellNumber):
        return (value or "") == displayed
    digits = re.search(r"[0-9][0-9,]*(\.[0-9]+)?", displayed)
    if digits is None:
        return abs(Fraction(value.shown)) < Fraction(1, 2)
    number = Fraction(digits[0].replace(",", "")) * (-1 if re.search(r"[-(]", displayed) else 1)
    half = Fraction(1, 2 * 10 ** len((digits[1] or ".")[1:]))
    words = re.sub(r"[-+0-9,.()% ]", "", displayed)
    is_close = abs(number - Fraction(value.shown)) <= half
    return is_close and words == value.label + value.unit and value.percent == ("%" in displayed)


@pytest.mark.parametrize("suffix", ["xlsx", "xls", "ods"])
def test_cells_are_read_as_libreoffice_displays_them(folder, suffix):
    with (folder / "table.csv").open(encoding="utf-8", newline="") as stream:
        displayed = [row[1] for row in csv.reader(stream, delimiter="\t")][1:]
    (grid,) = read_grids((folder / f"table.{suffix}").read_bytes(), "table")
    named = {warning.span.line for warning in grid.warnings}

    wrong = []
    for row, (cell, text) in enumerate(zip(drawn_cells(), displayed, strict=True), 2):
        value = grid.value(row, 2)
        if isinstance(cell, Text):  # a CSV file has no fonts
            is_right = grid.text(row, 2) == RUNS[cell.runs]
        elif cell.code in MISLEADING:
            is_right = type(value) is BadCell or agrees(value, text)
        else:
            is_right = row not in named and agrees(value, text)
        if not is_right:
            wrong.append((cell, text, value))

    assert not wrong, "\n".join(map(str, wrong))
