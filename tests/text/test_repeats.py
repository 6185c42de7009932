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
