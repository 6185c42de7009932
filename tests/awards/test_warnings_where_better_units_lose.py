"""Rules by which a better unit loses its class, rank or award are questioned; their fair twins are not."""

import warnings

import pytest

import covenant_rules as cr
from covenant_rules.testing import invariants

# A unit's figures are its rate of files (90 points), its ideas (1 each, up to 10) and its late reports (1 each).
TIED = {"a": (100, 8, 0), "b": (100, 3, 3), "c": (80, 0, 0)}  # 108, 100 and 82 before a ceiling
ABOVE = {"a": (100, 2, 0), "b": (100, 0, 2), "c": (80, 0, 0)}  # 102, 98 and 82
BELOW = {"a": (100, 0, 1), "b": (90, 0, 0), "c": (80, 0, 0)}  # 99, 91 and 82
CEILING = {"ceiling": 100}
ONE_PLACE = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}


def covenant(ties=(), whole=None, content=None, ideas=None, apart=None):
    """Return a covenant of 100 points; with the limits *apart* its bonuses form a content of their own."""
    fine = {"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "late"}}
    bonus = {"bonus": "core.per_case", "with": {"each": 1}, "at_most": 10, "from": {"count": "ideas"}}
    files = {"id": "1.1", "title": "Hồ sơ", "points": 90, "rule": "core.percentage", "from": {"value": "rate"}}
    lines = [{"award": "core.full"}, fine]
    reports = {"id": "2.1", "title": "Báo cáo", "points": 10, "limits": {"floor": 0}, "lines": lines}
    bonuses = {"id": "2.2", "title": "Sáng kiến", "points": 0, "limits": ideas or {}, "lines": [bonus]}
    contents = [
        {"id": "1", "title": "Nhiệm vụ", "points": 90, "criteria": [files]},
        {"id": "2", "title": "Phong trào", "points": 10, "limits": content or {}, "criteria": [reports]},
    ]
    if apart is None:
        contents[1]["criteria"].append(bonuses)
    else:
        contents.append({"id": "3", "title": "Thưởng", "points": 0, "limits": apart, "criteria": [bonuses]})
    return {
        "covenant": "cum",
        "edition": "2026",
        "title": "Cụm",
        "source": "made up",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared", "tie_breakers": list(ties)},
        "when_missing": "pending",
        "limits": whole or {},
        "measures": {
            "rate": {"title": "Đúng hạn", "unit": "percent", "low": 0, "high": 100},
            "ideas": {"title": "Sáng kiến", "unit": "count", "low": 0, "high": 50},
            "late": {"title": "Trễ", "unit": "count", "low": 0, "high": 50},
        },
        "contents": contents,
    }


def with_slot(rule, **terms):
    """Return a covenant of one criterion, which each unit fills by its registration."""
    slot = {"id": "1.1", "title": "Chỉ tiêu", "points": 100, "registered": {"unfilled": "zero", "with": rule}}
    contents = [{"id": "1", "title": "Nhiệm vụ", "points": 100, "criteria": [slot]}]
    return covenant(**terms) | {"measures": {}, "contents": contents}


def policy(top=">= 90", *conditions, **more):
    """Return three classes, and an award for each of the *conditions*."""
    bands = {"xs": top, "tot": "70 ..< 90", "kem": "< 70"}
    return {
        "covenant": "cum",
        "compare": "rounded",
        "classes": [{"id": name, "title": name, "points": band} for name, band in bands.items()],
        "awards": [
            {"id": f"giai-{number}", "title": f"Giải {number}", "when": [condition], "quota": ONE_PLACE}
            for number, condition in enumerate(conditions, 1)
        ],
        **more,
    }


def before_signing(written, awards=None):
    problems = cr.check(written, awards=awards)
    assert not [problem for problem in problems if problem.code.startswith("E")]
    return [problem for problem in problems if problem.code in ("W679", "W694")]


def scored(written, figures, awards=None, stage="final"):
    rows = [
        {"unit": unit, "stage": stage, "rate": rate, "ideas": ideas, "late": late}
        for unit, (rate, ideas, late) in figures.items()
    ]
    return cr.score(cr.load(written, reports=rows, awards=awards))


def at_the_meeting(written, figures, awards=None, stage="final"):
    """Return the English messages that a host shows beside the awards."""
    standings = scored(written, figures, awards, stage)
    found = (*standings.bloc.warnings, *cr.conclude(standings).warnings)
    return [f"{warning.code} {warning.message('en')}" for warning in found if warning.affects_results]


@pytest.mark.parametrize(
    ("written", "top", "is_warned"),
    [
        (covenant(), "90 .. 100", True),
        (covenant(), "90 .. 109.99", True),
        (covenant(whole={"bonus": 5}), "90 .. 100", True),
        (covenant(whole=CEILING), "90 .. 99", True),
        (with_slot({"each": 1}), "90 .. 120", True),
        (with_slot({"each": 1, "most": 5}), "90 .. 104", True),
        (with_slot({"each": 1, "most": "registered"}), "90 .. 100", True),
        (covenant(), ">= 90", False),
        (covenant(), "90 .. 110", False),
        (covenant(), "90 .. 200", False),
        (covenant(whole=CEILING), "90 .. 100", False),
        (covenant(whole={"bonus": 5}), "90 .. 105", False),
        (covenant(whole={"net": {"high": 0}}), "90 .. 100", False),
        (covenant(content={"ceiling": 10}), "90 .. 100", False),
        (covenant(ideas={"bonus": 2}), "90 .. 102", False),
        (with_slot({"below": "proportion"}), "90 .. 100", False),
        (with_slot({"each": 1, "most": 5}), "90 .. 105", False),
        (with_slot({"each": 1}, whole=CEILING), "90 .. 100", False),
    ],
)
def test_check_warns_where_a_total_can_pass_every_class(written, top, is_warned):
    found = before_signing(written, policy(top))
    assert [(warning.code, warning.affects_results) for warning in found] == [("W679", False)] * is_warned


def test_the_meeting_hears_of_the_units_above_every_class():
    closed = policy("90 .. 100")
    assert at_the_meeting(covenant(), ABOVE | {"d": (100, 1, 0)}, closed) == [
        "W679 no class is given to a, d, because a total of more than 100 points lies above every class"
    ]
    assert not at_the_meeting(covenant(), BELOW, closed)
    assert not at_the_meeting(covenant(), ABOVE, closed, stage="half-year")


@pytest.mark.parametrize(
    "other_reason",
    [
        {"facts": {"decided": [{"unit": "a", "class": "xs", "authority": "Hội nghị", "because": "xét"}]}},
        {"unclassified": [{"id": "rieng", "title": "Xét riêng", "when": [{"points": "> 100"}]}]},
        {"vetoed": "kem", "vetoes": [{"id": "loi", "title": "Lỗi", "when": [{"rank": 1}]}]},
    ],
)
def test_a_unit_whose_class_has_another_reason_is_not_named(other_reason):
    assert not at_the_meeting(covenant(), ABOVE, policy("90 .. 100", **other_reason))


CLOSED = {"points": "90 .. 100"}
NAMED = {"conditions": [{"id": "gioi", "title": "Giỏi", "when": [CLOSED]}]}


@pytest.mark.parametrize(
    "awards",
    [
        policy(">= 90", CLOSED),
        policy(">= 90", {"holds": "gioi"}, **NAMED),
        policy(">= 90", CLOSED, {"not": {"award": "giai-1"}}),
    ],
)
def test_the_first_award_is_questioned_once_for_its_upper_limit(awards):
    assert at_the_meeting(covenant(), ABOVE | {"d": (100, 1, 0)}, awards) == [
        "W689 a misses “Giải 1” only because its 102 points are more than the condition allows"
    ]
    assert not at_the_meeting(covenant(), BELOW, awards)


def test_a_title_that_the_winner_also_gets_is_no_higher_award():
    awards = policy(">= 90", CLOSED, {"points": ">= 70"})
    awards["awards"][1]["quota"] = {"at_most": "none"}

    assert at_the_meeting(covenant(), ABOVE, awards) == [
        "W689 a misses “Giải 1” only because its 102 points are more than the condition allows"
    ]


@pytest.mark.parametrize(
    "conditions",
    [
        [{"points": ">= 90"}],
        [{"points": "90 .. 110"}],
        [{"points": "70 ..< 90"}],
        [{"points": "< 85"}, {"rank": 1}],
        [{"class": "tot"}],
        [{"points": "> 100"}, CLOSED],
        [CLOSED, {"points": "> 100"}],
        [{"points": "70 ..< 100"}, {"rank": 1}],
        [{"rank": 1}, {"points": "< 90"}],
        [{"all": [CLOSED, {"measure": {"of": "ideas", "is": 0}}]}],
        [{"any": [CLOSED, {"rank": 1}]}],
        [{"points": {"of": "2", "is": "8 .. 10"}}],
    ],
)
def test_an_award_for_a_lower_band_is_not_questioned(conditions):
    assert not at_the_meeting(covenant(), ABOVE, policy(">= 90", *conditions))


REVERSING = [
    covenant(["bonus"], CEILING),
    covenant(["bonus"], content={"ceiling": 10}),
    covenant([{"bonus": "2"}], content={"ceiling": 10}),
    covenant([{"points": "1"}, "bonus"], CEILING),
    covenant(["bonus"], {"net": {"high": 0}}),
    covenant(["bonus"], CEILING, apart={}),
]


@pytest.mark.parametrize("written", REVERSING)
def test_a_tie_by_the_bonus_under_a_ceiling_is_warned_of(written):
    assert [(warning.code, warning.affects_results) for warning in before_signing(written)] == [("W694", False)]
    assert [result.unit for result in scored(written, TIED)] == ["b", "a", "c"]
    assert at_the_meeting(written, TIED, policy()) == [
        "W694 b ranks above a by the bonus that the ceiling leaves, although a earned more points before the ceiling"
    ]


def test_the_bonus_of_a_slot_counts_before_units_register():
    assert before_signing(with_slot({"each": 1}, ties=["bonus"], whole={"ceiling": 105}))


@pytest.mark.parametrize(
    "written",
    [
        covenant(["bonus"]),
        covenant(["bonus"], {"bonus": 5}),
        covenant(["bonus"], {"ceiling": 110}),
        covenant(["bonus"], {"bonus": 5, "ceiling": 105}),
        covenant(["bonus"], ideas={"ceiling": 5}),
        covenant(["bonus"], apart={"ceiling": 5}),
        covenant(["bonus"], apart={"net": {"high": 5}}),
        covenant([{"bonus": "2"}], CEILING),
        covenant([{"bonus": "2.2"}], content={"ceiling": 10}),
        covenant([{"points": "2"}], CEILING),
        covenant(["penalty"], CEILING),
        covenant([{"points": "1"}, {"points": "2"}, "bonus"], CEILING, apart={}),
    ],
)
def test_fair_tie_breakers_are_quiet_and_keep_the_better_unit_ahead(written):
    assert not before_signing(written)
    assert scored(written, TIED)["a"].rank == 1
    assert not at_the_meeting(written, TIED, policy())


@pytest.mark.parametrize(
    "figures",
    [
        BELOW,
        {"a": (100, 0, 5), "b": (100, 3, 8)},  # the bonus decides below the ceiling
        {"a": (100, 1, 0), "b": (100, 10, 3)},  # the winner also earned more: 107 against 101
        {"a": (100, 8, 0), "b": (100, 3, 0)},  # the tie stays
    ],
)
def test_the_meeting_hears_of_no_tie_that_reversed_nothing(figures):
    assert not at_the_meeting(REVERSING[0], figures, policy())


def test_an_earlier_tie_breaker_leaves_the_bonus_nothing_to_decide():
    assert not at_the_meeting(covenant(["penalty", "bonus"], CEILING), TIED, policy())


def test_the_report_shows_what_has_happened():
    assert b"W694" in cr.render(scored(REVERSING[0], TIED, policy()), "html")
    assert b"W694" not in cr.render(scored(REVERSING[0], BELOW, policy()), "html")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("written", "top", "code"), [(REVERSING[0], ">= 90", "W694"), (covenant(), "90 .. 100", "W679")]
)
def test_a_proof_opens_with_the_warning_and_still_holds(written, top, code):
    bloc = cr.load(written, awards=policy(top))
    proof = cr.prove(bloc)
    assert proof
    assert f"Warning {code}" in proof.text("en").partition("\n\n")[0]
    with warnings.catch_warnings():
        warnings.simplefilter("error", UserWarning)
        invariants(bloc, examples=5)("better_never_scores_less")
