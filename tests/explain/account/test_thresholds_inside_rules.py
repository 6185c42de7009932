"""An account names the thresholds that stand inside a rule, on the branch that the unit took."""

import pytest
from tests.properties.rule_covenants import covenant_of
from tests.properties.rule_source import HEADER, function_of

import covenant_rules as cr
from covenant_rules.plugin import Sector

FIGURES = {"unit": "a", "share": 92, "done": 8, "due": 10, "change": 0, "hard": "no", "level": "fair"}
STEPS = "points if share >= 99 else points / 2 if share >= 95 else points / 4 if share > 80 else 0"


@pytest.mark.parametrize(
    ("body", "figures", "said", "unsaid"),
    [
        ("when(share >= 95, points, 0)", {}, "less than 95 %: 0 points", "99"),
        (STEPS, {}, "more than 80 % and less than 95 %: 2.5 points", "99 % or more"),
        (STEPS, {"share": 99}, "99 % or more: 10 points", "95"),
        (
            "points if share >= (90 if hard else 95) else 0",
            {"hard": "yes"},
            "“Hard” is yes and “Share” is 90 % or more: 10 points",
            "95",
        ),
        ("0 if done > 3 else points", {}, "more than 3: 0 points", "short"),
        ("points if due == 0 or done / due >= Fraction(9, 10) else 0", {}, "is less than 90 %: 0 points", "of 0"),
        (
            "points if due == 0 or done / due >= Fraction(9, 10) else 0",
            {"due": 0},
            "“Due” is exactly 0: 10 points",
            "counted as",
        ),
        ("points * min(100 * done / (due + 1), 50) / 50", {}, "/ 50 ≈ 14.55, at most 10 points", "7,272"),
        ("points * min((2 * done + due) / (due + 1), 1)", {}, "one: 8", "236"),
        ("points * bands(share, {'>= 95': 1, 'otherwise': 0})", {}, "less than 95 %", "threshold"),
    ],
)
def test_the_account_names_the_threshold(body, figures, said, unsaid):
    function = function_of(HEADER.replace("RESULT", "Points") + f"    return {body}\n")
    sector = Sector("own", vi="Riêng", en="Own", api=1)
    covenant = covenant_of(sector.rule(vi="Quy tắc", en="Rule")(function))
    bloc = cr.load(covenant, reports=[FIGURES | figures], registry=cr.Registry.of(sector))

    account = cr.score(bloc)["a"].ledger.text("en")

    assert said in account
    assert unsaid not in account
