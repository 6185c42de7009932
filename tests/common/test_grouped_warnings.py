"""Warnings of one kind are printed once for a folder, so that one of another kind is seen."""

import random
import re

from covenant_rules._common.diagnostics import Span, diagnostic, render_diagnostics


def rounded_cells(folder, files, cells):
    return [
        diagnostic("W163", Span(f"{folder}/{file}.xlsx", row, 3), value=f"{file}.{row}01", shown=file)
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


# What one edit causes in many places is explained once.


def test_outdated_forms_are_explained_once_for_each_stage():
    stages = {"a": "final", "b": "final", "c": "self"}
    refusals = [
        diagnostic("E907", Span(f"reports/{name}.xlsx", 1, 1), differences=name, own_help=stage)
        for name, stage in stages.items()
    ]
    final, own = render_diagnostics(refusals, "en")
    assert "a.xlsx" in final
    assert "b.xlsx" in final
    assert own.endswith("help: self")


def test_a_missing_target_with_a_bonus_is_printed_once():
    values = {"unit": "a", "setting": "target", "criterion": "1 “Rừng”"}
    missing = [diagnostic("W410", Span("a", 1, 1), line=line, **values) for line in ("1/1", "1/2")]
    (text,) = render_diagnostics(missing, "en")
    assert text.count("Rừng") == 1


def missing_targets(unit_count, criterion_count):
    return [
        diagnostic(
            "W410", Span("a", unit, 1), unit=f"xa-{unit}", line=line, setting="target", criterion=f"{line} “Mục {line}”"
        )
        for unit in range(1, unit_count + 1)
        for line in range(criterion_count)
    ]


def test_a_few_missing_targets_are_each_named():
    (text,) = render_diagnostics(missing_targets(3, 7), "en")
    assert text.count("“Mục") == 21


def test_units_that_lack_the_same_targets_share_a_line():
    (text,) = render_diagnostics(missing_targets(3, 12), "en")
    assert text.splitlines()[-3:] == [
        "… and 35 more places with W410 in a:",
        "    no target yet for 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11: xa-1",
        "    no target yet for 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11: xa-2, xa-3",
    ]


def test_each_of_many_scattered_targets_is_named_with_its_unit():
    scattered = random.Random(1).sample(missing_targets(40, 12), 90)
    (text,) = render_diagnostics(scattered, "en")
    named = {
        (unit, number)
        for numbers, units in re.findall("no target yet for (.*): (.*)", text)
        for unit in units.split(", ")
        for number in numbers.split(", ")
    }
    assert named == {(problem.values["unit"].en, problem.values["line"].en) for problem in scattered[1:]}


def test_a_long_list_of_units_counts_the_rest():
    (text,) = render_diagnostics(missing_targets(300, 2), "en")
    *named, rest = text.rpartition("0, 1: ")[2].split(", ")
    assert named == [f"xa-{unit}" for unit in range(2, len(named) + 2)]
    assert rest == f"and {299 - len(named)} more"
