"""Warnings of one kind are printed once for a folder, so that one of another kind is seen."""

from covenant_rules.text.diagnostics import Span, diagnostic, render_diagnostics


def rounded_cells(folder, files, cells):
    return [
        diagnostic(
            "W163", Span(f"{folder}/{file}.xlsx", row, 3), value=f"{file}.{row}01", shown=file
        )
        for file in range(files)
        for row in range(1, cells + 1)
    ]


def test_each_kind_is_one_message():
    found = rounded_cells("reports", 11, 4)
    found.insert(40, diagnostic("W614", Span("reports/9.xlsx", 7, 1), parts="Thu ngân sách"))

    rounded, skipped = render_diagnostics(found, "en")

    assert "43 more places with W163 in 11 files" in rounded
    assert len(rounded.splitlines()) < 20
    assert skipped.startswith("warning[W614]: skipped: Thu ngân sách")


def test_one_further_place_is_singular():
    (text,) = render_diagnostics(rounded_cells("reports", 2, 1), "en")

    assert "1 more place with W163" in text


def test_no_file_with_a_message_of_its_own_is_left_out():
    (text,) = render_diagnostics(rounded_cells("reports", 30, 2), "en")

    assert all(f"    {file}.xlsx:" in text for file in range(30))


def test_other_folders_and_errors_stay_apart():
    errors = [diagnostic("E502", Span(f"a/{file}.csv", 1, 1), column="x") for file in range(4)]

    assert len(list(render_diagnostics(rounded_cells("a", 2, 1) + rounded_cells("b", 2, 1), "en"))) == 2
    assert len(list(render_diagnostics(errors, "en"))) == 4
