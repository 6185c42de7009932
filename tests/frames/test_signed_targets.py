"""Targets that units have signed, beside those that a table gives."""

import pytest
from tests.support.small_covenants import SHARE, covenant, criterion, proportional

import covenant_rules as cr

COVENANT = covenant([criterion(10, proportional("x", "registered", id="line"))], {"x": SHARE})


def registrations(*targets):
    units = [
        {"unit": unit, "title": unit, "targets": {"line": {"target": target}}}
        for unit, target in zip("abc", targets, strict=True)
    ]
    return {"covenant": "own", "units": units}


@pytest.mark.parametrize("signed", [(80, 80, 80), (80, 80, 62.5)], ids=["alike", "different"])
@pytest.mark.parametrize("more", [{}, {"self_score:1.1": [None] * 3}], ids=["columns", "by unit"])
def test_a_target_that_replaces_a_signed_one_is_named(signed, more):
    bloc = cr.load(COVENANT, registrations=registrations(*signed))
    frame = {"unit": list("abc"), "x": [40] * 3, "target:line.target": [50, 80, None], **more}

    scores = cr.score(bloc, frame)

    assert list(scores.table["total"])[:2] == [8, 5]
    assert [warning.message("en") for warning in scores.warnings] == [
        "the table's target of 50 is used in place of the registered 80"
    ]


def test_registrations_as_they_are_written_are_sent_to_load():
    written = registrations(80, 80, 80)
    frame = {"unit": list("abc"), "x": [40] * 3}

    with pytest.raises(TypeError, match=r"load\(covenant, registrations="):
        cr.score(cr.load(COVENANT).covenant, frame, registrations=written)

    scores = cr.score(cr.load(COVENANT, registrations=written), frame)
    assert list(scores.table["total"]) == [5, 5, 5]
