"""A worked case may name the level that its rule returns."""

from typing import Annotated

import pytest

import covenant_rules as cr
from covenant_rules._testing import cases
from covenant_rules.plugin import Number, Quantity, Sector

Rate = Annotated[Number, Quantity("percent", low=0, high=100)]
Grade = Annotated[str, Quantity("level", names=("mức 1", "mức 2", "mức 3"))]


def grade(rate: Rate, /) -> Grade:
    return "mức 3" if rate >= 90 else "mức 1"


def test_a_level_is_given_by_name_or_by_position(tmp_path, monkeypatch):
    sector = Sector("office", vi="Văn phòng", en="Office")
    sector.rule(vi="Mức", en="Grade")(grade)
    monkeypatch.setattr(cases, "registry_with", lambda _: cr.Registry.of(sector))
    rows = [f"  - {{name: a, evidence: {{rate: 95}}, gives: {gives}}}\n" for gives in ("mức 3", 2, "mức 2", "tốt")]
    path = tmp_path / "grade.yaml"
    path.write_text("rule: office.grade\ncases:\n" + "".join(rows), encoding="utf-8")
    by_name, by_position, wrong, unknown = cases.read_cases(path)

    assert by_name.failures() == by_position.failures() == []
    assert wrong.failures() == ["the rule gives 2 (mức 3), the case says mức 2"]
    with pytest.raises(cr.CovenantError, match=r"grade\.yaml:6"):
        unknown.failures()
