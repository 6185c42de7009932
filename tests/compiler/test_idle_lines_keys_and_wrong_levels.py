"""Sheets that load and mean something else than they seem to: refused, or told by `check`."""

from decimal import Decimal
from fractions import Fraction
from typing import Annotated

import pyarrow
import pytest
from tests.support.folders import CORE, HEAD, write

import covenant_rules as cr
from covenant_rules._common.diagnostics import SpecError
from covenant_rules._load.loader import check, load
from covenant_rules.plugin import Number, Points, Quantity, Sector, when

UNITS = "units: [{unit: a, title: {vi: A, en: A}}, {unit: b, title: {vi: B, en: B}}]\n"
NAMES = ("vi phạm", "nhắc nhở", "sạch")
Finding = Annotated[Number, Quantity("level", low=0, high=2, names=NAMES)]
tax = Sector("tax", vi="Thuế", en="Tax", api=1)


@tax.rule(vi="Thanh tra", en="Audit", better="higher")
def audit(finding: Finding, /, *, points: Points) -> Points:
    """Give all points for a clean finding."""
    return when(finding >= 2, points, 0)


AUDIT = """
measures:
  f: {{title: {{vi: F, en: F}}, unit: level, names: [{names}]}}
contents:
  - id: "1"
    title: {{vi: N, en: N}}
    points: 10
    criteria:
      - {{id: "1.1", title: {{vi: c, en: c}}, points: 10, rule: tax.audit, from: {{finding: {source}}}}}
"""


def test_levels_are_those_of_the_rule(tmp_path):
    """With the names of the rule in its order the clean office has the points."""
    sheet = AUDIT.format(names=", ".join(NAMES), source="f")
    folder = write(tmp_path, sheet, UNITS, "a,final,f,vi phạm,\nb,final,f,sạch,\n")
    standings = cr.score(load(folder, registry=cr.Registry.of(tax)))
    assert {r.card.unit: r.card.total.exact for r in standings} == {"a": 0, "b": 10}


@pytest.mark.parametrize("source", ["f", "{mean: [f]}", "{bloc: maximum, of: f}", "{sum: {f: 1}}"])
@pytest.mark.parametrize(
    "names", ["sạch, nhắc nhở, vi phạm", "tốt, khá, yếu", "vi phạm, sạch"], ids=["order", "words", "fewer"]
)
def test_other_levels_are_refused_with_both_lists(tmp_path, names, source):
    """A level is a name: by its place in the list the violator would have the points."""
    folder = write(tmp_path, AUDIT.format(names=names, source=source), UNITS)
    with pytest.raises(SpecError) as caught:
        load(folder, registry=cr.Registry.of(tax))
    (found,) = caught.value.diagnostics
    assert found.code == "E255"
    assert names in found.message("vi")
    assert ", ".join(NAMES) in found.message("vi")


CEILING = """
limits: {ceiling: 10}
measures:
  b: {title: {vi: Sáng kiến, en: Ideas}, unit: count, low: 0, high: 20}
contents:
  - id: "1"
    title: {vi: a, en: Work}
    points: 10
    criteria:
      - id: "1.1"
        title: {vi: a, en: Work}
        points: 10
        lines: [{award: core.full}, {bonus: core.per_case, with: {each: 1}, from: {count: b}}]
"""


@pytest.mark.parametrize(
    "rows", ["a,final,b,,chờ\n", "a,final,b,,chờ\nb,final,b,3,\n", "a,final,b,,\nb,final,b,,chờ\n"]
)
def test_a_total_may_be_final_before_its_parts(tmp_path, rows):
    """Under a ceiling an open bonus changes nothing any more; `check` compares no open points."""
    folder = write(tmp_path, CEILING, UNITS, rows)
    codes = {found.code for found in check(folder, registry=CORE)}
    assert not {code for code in codes if code.startswith(("E", "W42"))}


SHEET = """
limits: {}
measures:
  n: {title: {vi: n, en: n}, unit: count, low: 0, high: 20}
  m: {title: {vi: m, en: m}, unit: points, low: 0, high: 10}
contents:
  - id: "1"
    title: {vi: a, en: Work}
    points: 10
    criteria:
      - {id: "1.1", title: {vi: a, en: a}, points: 10, rule: core.proportional, with: {target: 5, exceed: stop}, from: {actual: n}}
  - id: "2"
    title: {vi: a, en: Extra}
    points: 0
    limits: {penalty: 5}
    criteria:
      - id: "2.1"
        title: {vi: a, en: a}
        points: 0
        lines:
          - LINE
"""
BONUS = "{bonus: core.per_case, with: {each: 1}, from: {count: n}}"
PAIR = f"[{BONUS}, {BONUS}]"


def codes(folder):
    """Return the errors of a sheet and what is said of lines that never count."""
    return [
        found.code for found in check(folder, registry=CORE) if found.code[0] == "E" or found.code in ("W317", "W165")
    ]


@pytest.mark.parametrize(
    "line",
    [
        "{bonus: core.graded, with: {step: 1}, from: {given: m}}",
        BONUS.replace("{bonus", "{at_most: 0, bonus"),
        BONUS.replace("each: 1", "each: 0"),
        BONUS.replace("bonus:", "penalty:").replace("each: 1", "each: 0"),
        f"{{at_most: 0, best_of: [{BONUS}]}}",
    ],
)
def test_check_names_a_line_that_never_counts(tmp_path, line):
    """A line that can only be zero was meant otherwise."""
    assert codes(write(tmp_path, SHEET.replace("LINE", line), UNITS)) == ["W317"]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("limits: {}", "limits: {bonus: 0}"),
        ("limits: {penalty: 5}", "limits: {bonus: 0}"),
        ("limits: {penalty: 5}", "limits: {ceiling: 0}"),
    ],
)
def test_check_names_a_line_that_a_cap_takes_whole(tmp_path, old, new):
    """A cap of zero around a bonus leaves nothing of it."""
    assert codes(write(tmp_path, SHEET.replace("LINE", BONUS).replace(old, new), UNITS)) == ["W317"]


def test_lines_that_count_are_not_named(tmp_path):
    """A standard of its own lets a panel give a bonus; a penalty counts below zero."""
    graded = "{bonus: core.graded, points: 5, with: {step: 1}, from: {given: m}}"
    for line in (BONUS, graded, BONUS.replace("bonus:", "penalty:")):
        assert codes(write(tmp_path, SHEET.replace("LINE", line), UNITS)) == []


@pytest.mark.parametrize(
    "line",
    [
        *(
            f"{{{key}, best_of: {PAIR}}}"
            for key in (
                "only_if: full",
                "valid: {from: 2026-02-01}",
                "when_missing: zero",
                "when_invalid: zero",
                "points: 5",
                "from: {count: n}",
                "with: {each: 1}",
            )
        ),
        BONUS.replace("{bonus", "{weight: 2, bonus"),
        f"{{best_of: [{BONUS.replace('{bonus', '{weight: 2, bonus')}, {BONUS}]}}",
        f"{{weight: 2, mean: {PAIR}}}",
        BONUS.replace("{bonus", "{points: 3, bonus"),
        "{veto: core.per_case, at_most: 3, with: {each: 1}, from: {count: n}}",
    ],
)
def test_a_key_that_does_nothing_in_a_line_is_named(tmp_path, line):
    """Whoever writes a key means something by it."""
    is_harmless = line.startswith(("{points: 3", "{veto"))  # a release scored these rightly
    assert ("W165" if is_harmless else "E256") in codes(write(tmp_path, SHEET.replace("LINE", line), UNITS))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("points: 10, rule:", "points: 10, weight: 2, rule:"),
        ("points: 10, rule:", "points: 10, combine: mean, rule:"),
        ("title: {vi: a, en: Extra}", "title: {vi: a, en: Extra}\n    weight: 2"),
        ("points: 0\n        lines:", "points: 0\n        from: {count: n}\n        lines:"),
        ("unit: count, low: 0", "unit: yes_no, low: 0"),
        ("unit: count, low: 0", "unit: count, names: [a, b], low: 0"),
    ],
    ids=["weight", "combine", "weight of a content", "from beside lines", "limits of yes and no", "names of a count"],
)
def test_a_key_that_does_nothing_elsewhere_is_named(tmp_path, old, new):
    """The same holds for criteria, contents and measures."""
    sheet = SHEET.replace("LINE", BONUS)
    assert old in sheet
    is_harmless = "combine" in new or "unit" in new  # a release scored these rightly
    assert ("W165" if is_harmless else "E256") in codes(write(tmp_path, sheet.replace(old, new), UNITS))


OPEN = """
limits: {bonus: 5}
measures:
  good: {title: {vi: a, en: Good}, unit: count, low: 0, high: HIGH}
  late: {title: {vi: b, en: Late}, unit: count, low: 0, high: 15}
contents:
  - id: "1"
    title: {vi: a, en: Work}
    points: 10
    criteria:
      - id: "1.1"
        title: {vi: a, en: Work}
        points: 10
        lines:
          - award: core.full
          - {bonus: core.per_case, with: {each: 1}, from: {count: good}}
          - {penalty: core.per_case, with: {each: 0.25}, from: {count: late}}
"""


@pytest.mark.parametrize(("high", "most"), [(20, 15), (2000, 15), (3, 13)])
def test_an_empty_cell_leaves_a_unit_open_within_what_can_be(tmp_path, high, most):
    """Model-calculated: the least is 10 - 15 × 0.25, to one decimal 6.3; the greatest 10 and a bonus of 5, or of 3 where no more are possible."""
    head = HEAD.replace("decimals: 2, mode: half_up, at: total", "decimals: 1, mode: half_up, at: content")
    folder = write(
        tmp_path,
        OPEN.replace("HIGH", str(high)),
        UNITS,
        "a,final,good,1,\na,final,late,2,\nb,final,good,,\n",
        head=head,
    )
    bloc = load(folder, registry=CORE)
    totals = {r.card.unit: r.card.total for r in cr.score(bloc)}
    assert totals["a"].exact == Fraction("10.5")
    assert (totals["b"].low, totals["b"].high) == (Fraction("6.3"), most)
    scores = cr.score(bloc.covenant, {"unit": ["a", "b"], "good": ["1", ""], "late": ["2", ""]})
    assert [(row["low"], row["high"]) for row in pyarrow.table(scores).to_pylist()] == [
        (Decimal("10.5"), Decimal("10.5")), (Decimal("6.3"), Decimal(str(float(most)))),
    ]  # fmt: skip


SLOT = """
contents:
  - id: "1"
    title: {vi: N, en: N}
    points: 10
    limits: {bonus: 2}
    criteria:
      - {id: "1.1", title: {vi: c, en: c}, points: 10, registered: {unfilled: pending}}
"""


def test_nothing_is_said_of_a_cap_over_what_units_fill_in(tmp_path):
    """A unit may fill the slot with a line that gives a bonus, so the bonus of 2 is no slip."""
    assert [one.code for one in check(write(tmp_path, SLOT, UNITS))] == []
