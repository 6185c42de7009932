"""Encodings, lost letters and `recode`. The expected values are model-labelled."""

import openpyxl
import polars as pl
import pytest
from tests.support.office import as_csv

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._load.tabular.lost_letters import has_lost_letters
from covenant_rules._office.cli import run

COVENANT = cr.covenant_of("Thi đua", [model.Criterion("a", "Tỷ lệ", 100, rule="core.percentage")])
ROWS = [("unit", "a"), ("Xã Đông Sơn", 90), ("Vĩnh Thạnh", 70)]
TOTALS = dict(ROWS[1:])


def totals(bloc):
    return {each.unit: each.total for each in cr.score(bloc)}


def codes(error):
    return [problem.code for problem in error.value.diagnostics]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"])
def test_unicode_is_read_and_recorded(encoding):
    bloc = cr.load(model.to_yaml(COVENANT).encode(encoding), reports=as_csv(ROWS, encoding=encoding))
    assert {each.unit: each.total for each in cr.verify(cr.record(bloc)).standings} == TOTALS


@pytest.mark.parametrize("encoding", ["cp1258", "cp1252", "mac_roman"])
def test_a_code_page_is_never_guessed(encoding):
    with pytest.raises(cr.CovenantError, match="recode") as error:
        cr.load(COVENANT, reports=as_csv([ROWS[0], ("Tân Phú", 90)], encoding=encoding))
    (problem,) = error.value.diagnostics
    assert (problem.code, problem.span.line, problem.span.column) == ("E104", 2, 2)


@pytest.mark.parametrize("text", ["T?ng c?ng", "Lê Th? Mai", "??n v?", "S?", "Thá»‹ tráº¥n", "X\ufffd An"])
def test_lost_letters_are_found(text):
    assert has_lost_letters(text)


@pytest.mark.parametrize("text", ["Đã gửi chưa? Ai ký?", "Có KH CCHC?", "ok k?", "example.org/v?usp=sharing", "?"])
def test_a_real_question_mark_is_no_lost_letter(text):
    assert not has_lost_letters(text)


def by_route(route, rows, folder):
    """Score *rows*, of which the first is the header, in one of the ways in which figures arrive."""
    header, *body = rows
    if route == "batch":
        (folder / "in.csv").write_bytes(as_csv(rows, ","))
        return cr.batch(COVENANT, folder / "in.csv", folder / "out.csv")
    if route == "frame":
        return cr.score(COVENANT, pl.DataFrame(body, schema=header, orient="row"))
    reports = as_csv(rows) if route == "csv" else [dict(zip(header, row, strict=True)) for row in body]
    if route == "xlsx":
        workbook = openpyxl.Workbook()
        for row in rows:
            workbook.active.append(row)
        workbook.save(folder / "in.xlsx")
        reports = folder / "in.xlsx"
    return cr.score(cr.load(COVENANT, reports=reports))


@pytest.mark.parametrize("size", [2, 2500])
@pytest.mark.parametrize("route", ["csv", "xlsx", "dicts", "frame", "batch"])
def test_lost_letters_are_refused_in_a_name_and_pass_in_a_note(route, size, tmp_path):
    rows = [("unit", "measure", "value", "note"), *((f"u{n}", "a", 70, "s? li?u") for n in range(size))]
    by_route(route, rows, tmp_path)
    with pytest.raises(cr.CovenantError, match=r"V\?nh") as error:
        by_route(route, [*rows, ("V?nh Th?nh", "a", 90, "")], tmp_path)
    assert codes(error) == ["E634"]


def test_a_year_with_a_damaged_caption_opens_and_is_not_scored():
    with pytest.raises(cr.CovenantError) as error:
        cr.load(COVENANT, reports=as_csv([("??n v? tính: t? ??ng",), *ROWS]))
    assert [problem.code for problem in error.value.bloc.refusals] == ["E634"]


def test_recode_keeps_the_original_and_a_second_run_changes_nothing(tmp_path):
    file = tmp_path / "reports.csv"
    original = as_csv(ROWS, encoding="cp1258")
    file.write_bytes(original)
    for code_page in ("windows-1258", "windows-1252"):
        assert run(["recode", str(file), code_page]) == 0
        assert totals(cr.load(COVENANT, reports=file)) == TOTALS
    assert [path.read_bytes() for path in tmp_path.glob("ban-cu/*/*")] == [original]


def test_recode_leaves_a_file_of_another_code_page(tmp_path, capsys):
    file = tmp_path / "reports.csv"
    file.write_bytes(b"unit\n\x81\n")  # Windows-1258 has no such character
    assert run(["recode", str(file), "windows-1258"]) == 1
    assert "E117" in capsys.readouterr().err
    assert file.read_bytes() == b"unit\n\x81\n"
