"""A random covenant, drawn as a table in a random layout, comes back; filled in, it gives its scores."""

from __future__ import annotations

from fractions import Fraction
from itertools import count

import pytest
from attrs import frozen
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.office.drafting.tables import as_csv, as_docx, as_xlsx

import covenant_rules as cr
from covenant_rules._office.drafting.definition import Role
from covenant_rules._office.drafting.draft import import_table

TOPICS = (
    "Thu ngân sách",
    "Thi đua, khen thưởng",
    "Cải cách hành chính",
    "Tổng số hộ nghèo",
    "Đánh giá cán bộ",
    "Điểm sáng văn hóa",
)
ROMAN = ("I", "II", "III", "IV")
STYLES = {
    "I": lambda path: ROMAN[path[-1]],
    "A": lambda path: "ABCD"[path[-1]],
    "a": lambda path: "abcd"[path[-1]] + ")",
    "1": lambda path: str(path[-1] + 1),
    "1.1": lambda path: ".".join(str(step + 1) for step in path),
    "x.1": lambda path: ".".join(str(step + 1) for step in path[1:]),
    "word": lambda path: f"Tiêu chuẩn {path[-1] + 1}",
    "-": lambda _: "-",
    "+": lambda _: "+",
    "none": lambda _: "",
}
NUMBERINGS = (
    "I 1 x.1 a",
    "A I 1 a",
    "1 1.1 1.1 1.1",
    "word 1.1 a -",
    "I 1 - +",
    "1 a - +",
    "none 1 x.1 a",
    "A 1 a none",
)


@frozen
class Node:
    points: Fraction
    score: Fraction
    parts: tuple[Node, ...] = ()


def heading(parts):
    return Node(sum(part.points for part in parts), sum(part.score for part in parts), tuple(parts))


def headings(depth):
    leaves = st.builds(
        lambda most, got: Node(Fraction(most, 4), Fraction(min(most, got), 4)), st.integers(1, 40), st.integers(0, 40)
    )
    return st.lists(leaves | headings(depth - 1) if depth else leaves, min_size=2, max_size=3).map(heading)


@st.composite
def drawn_covenants(draw):
    def choose(*options):
        return draw(st.sampled_from(options))

    root = heading(draw(st.lists(headings(2), min_size=2, max_size=4)))
    numbering = choose(*NUMBERINGS).split()
    write = choose(as_csv, as_docx, as_xlsx)
    spelling = choose("{:g}", "{:.2f}", "{:g} điểm", "{:g}đ")
    decimal_mark = choose(".", ",")
    sums = choose("beside", "in title", "below", "nowhere")
    has_number_column = choose(True, False)
    serial = count(1)

    def row(label, text, points, score):
        figures = [
            spelling.format(float(value)).replace(".", decimal_mark) if isinstance(value, Fraction) else value
            for value in (points, score)
        ]
        if write is as_xlsx and spelling == "{:g}":
            figures = [float(value) if isinstance(value, Fraction) else value for value in (points, score)]
        joined = f"{label}{'.' * label[-1:].isalnum()} {text}".strip()
        return [label, text, *figures] if has_number_column else [joined, *figures]

    def rows(node, path):
        label = STYLES[numbering[len(path) - 1]](path)
        title = f"{choose(*TOPICS)} số {next(serial)}"
        if len(path) > 1 or sums == "beside":
            yield row(label, title, node.points, node.score)
        else:
            yield row(label, title + f" ({float(node.points):g} điểm)" * (sums == "in title"), "", "")
        for index, part in enumerate(node.parts):
            yield from rows(part, (*path, index))
        if len(path) == 1 and sums == "below":
            yield row("", "Cộng", node.points, node.score)

    header = [
        choose("Nội dung", "TIÊU CHÍ CHẤM ĐIỂM", "Công việc"),
        choose("Điểm chuẩn", "Thang điểm", "Điểm"),
        choose("Tự chấm", "Điểm thẩm định"),
    ]
    table = [[choose("TT", "Mã số", "")] * has_number_column + header]
    for index, section in enumerate(root.parts):
        table += rows(section, (index,))
    if total := choose("Tổng cộng", "TỔNG SỐ ĐIỂM:", ""):
        table.append(row("", total, root.points, root.score))
    if choose(True, False):
        table = [["UBND XÃ", "Độc lập - Tự do - Hạnh phúc"], ["BẢNG CHẤM ĐIỂM"], *table, ["", "NGƯỜI LẬP BIỂU"]]
    margin = choose([], [""])
    return root, [margin + cells for cells in table], write


def shape(nodes):
    return [(node.points, shape(node.parts)) for node in nodes]


def imported_shape(nodes):
    return [(node["points"], imported_shape(node.get("criteria", ()))) for node in nodes]


@pytest.mark.slow
@settings(max_examples=60, deadline=None)
@given(drawn_covenants())
def test_a_drawn_covenant_comes_back_and_scores(drawn):
    root, table, write = drawn
    result = import_table(write(table))
    definition = result.definition()

    assert imported_shape(definition["contents"]) == shape(root.parts)
    assert result.highest_total == root.points
    assert result.agrees
    assert not [row for row in result.rows if row.points and row.role in (Role.NOTE, Role.UNUSED)]

    bloc = cr.load(definition, registry=cr.Registry.of(), reports=write(table))

    assert [unit.total for unit in cr.score(bloc)] == [root.score]
    assert not [warning.code for warning in bloc.warnings if warning.code.startswith("W95")]
