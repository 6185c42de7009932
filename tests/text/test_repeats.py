"""What one edit causes in many places is explained once."""

from covenant_rules.text.diagnostics import Span, diagnostic, told


def test_outdated_forms_are_explained_once_for_each_stage():
    stages = {"a": "final", "b": "final", "c": "self"}
    refusals = [
        diagnostic("E907", Span(f"reports/{name}.xlsx", 1, 1), differences=name, own_help=stage)
        for name, stage in stages.items()
    ]
    final, own = told(refusals, "en")
    assert "a.xlsx" in final
    assert "b.xlsx" in final
    assert own.endswith("help: self")


def test_a_missing_target_with_a_bonus_is_printed_once():
    values = {"unit": "a", "setting": "target", "criterion": "1 “Rừng”"}
    missing = [diagnostic("W410", Span("a", 1, 1), line=line, **values) for line in ("1/1", "1/2")]
    (text,) = told(missing, "en")
    assert text.count("Rừng") == 1


def missing_targets(unit_count, criterion_count):
    return [
        diagnostic("W410", Span("a", unit, 1), unit=f"xa-{unit}", line=line, setting="target", criterion=f"“Mục {line}”")
        for unit in range(1, unit_count + 1)
        for line in range(criterion_count)
    ]


def test_a_few_missing_targets_are_each_named():
    (text,) = told(missing_targets(3, 7), "en")
    assert text.count("“Mục") == 21


def test_of_many_missing_targets_only_the_units_are_named():
    (text,) = told(missing_targets(3, 12), "en")
    assert text.splitlines()[-2:] == [
        "… and 35 more places with W410 in a:",
        "    units that still lack targets: xa-1, xa-2, xa-3",
    ]


def test_a_long_list_of_units_counts_the_rest():
    (text,) = told(missing_targets(300, 2), "en")
    *named, rest = text.rpartition("targets: ")[2].split(", ")
    assert named == [f"xa-{unit}" for unit in range(1, len(named) + 1)]
    assert rest == f"and {300 - len(named)} more"
