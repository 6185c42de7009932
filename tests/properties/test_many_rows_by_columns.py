"""A long table of a program gives the same when it is read by columns, and when it is read cell by cell."""

import pickle
from collections import Counter
from datetime import date
from decimal import Decimal
from fractions import Fraction
from random import Random
from unittest.mock import patch

import pytest
from attrs import asdict, evolve
from tests.properties.effort import examples
from tests.support.shortcuts import shortcuts_at_once, shortcuts_off

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.scoring import cards
from covenant_rules._load.compiled_definition import RECENT_DEFINITIONS
from covenant_rules._load.reports import drafts
from covenant_rules._load.tabular.plain_rows import plain_figures
from covenant_rules._load.tabular.vocabulary import Vocabulary

BANDS = {">= 95": 10, "80 ..< 95": 6, "< 80": 0}
# The README's covenant: each criterion with what draws its cells.
CRITERIA = {
    "files": ({"rule": "core.percentage"}, lambda dice: dice.randint(700, 1000) / 10),
    "late": ({"rule": "core.declining", "with_": {"each": 2.5}}, lambda dice: dice.randint(0, 6)),
    "pleased": ({"rule": "core.banded", "with_": {"table": BANDS}}, lambda dice: dice.randint(70, 100)),
    "plan": ({"rule": "core.yes_no"}, lambda dice: dice.random() < 0.8),
    "culture": ({"graded": 0.5}, lambda dice: dice.randint(10, 20) / 2),
    "output": ({"rule": "core.achievement", "with_": {"target": 5000}}, lambda dice: dice.randint(3000, 7000)),
    "revenue": ({"rule": "core.achievement", "with_": {"target": "registered"}}, lambda dice: dice.randint(300, 700)),
    "ideas": (
        {"lines": [m.Line(bonus="core.per_case", with_={"each": 1.5}, at_most=4)]},
        lambda dice: dice.randint(0, 4),
    ),
}
SPELLINGS = [
    lambda number: number,
    lambda number: Decimal(str(number)),
    lambda number: Decimal(f"{number:.3f}"),
    lambda number: Fraction(str(number)),
    lambda number: str(number).replace(".", ","),
    float,
]
SLIPS = [
    ("files", 0.95),
    ("files", "0,5%"),
    ("files", 1),
    ("files", 200 / 3),
    ("files", " 90 "),
    ("files", ""),
    ("output", 4.5),
    ("output", "4.500"),
    ("output", 5_000_000),
    ("revenue", 2),
    ("late", Decimal("0E-8")),
    ("late", 1.0),
    ("plan", 1),
    ("plan", "có"),
    ("plan", 1.0),
]
ERRORS = [101, -1, "many", True, 7.3, float("nan"), Decimal("sNaN"), Decimal("1E+300"), date(2026, 3, 5), [1]]
ODD_NAMES = [
    "Tổng cộng",
    "Tổng hợp",
    "Trung bình",
    "nt",
    "Người lập biểu",
    "I. Cụm 1",
    "1",
    7,
    "",
    None,
    " Xã  số 3",
    "XÃ SỐ 2",
    "Xa so 4",
]


def year_of(ids, units, dice, when_missing="pending"):
    """Return the covenant of some criteria, and the registrations that it needs."""
    criteria = [m.Criterion(id_, f"Tiêu chí {id_}", 0 if id_ == "ideas" else 10, **CRITERIA[id_][0]) for id_ in ids]
    covenant = cr.covenant_of("Giao ước 2026", criteria, edition="2026", when_missing=when_missing)
    if "revenue" not in ids:
        return covenant, None
    targets = [{"revenue": {"target": dice.randint(400, 600)}} for _ in range(units)]
    return covenant, [m.Registration(f"xa-{n}", f"Xã số {n}", targets=targets[n]) for n in range(units)]


def rows_of(ids, units, dice, spellings):
    spelling = {id_: SPELLINGS[0] if id_ == "plan" else dice.choice(spellings) for id_ in ids}
    name = "xa-{}" if "revenue" in ids and dice.random() < 0.7 else "Xã số {}"
    return [
        {"unit": name.format(n)} | {id_: spelling[id_](CRITERIA[id_][1](dice)) for id_ in ids} for n in range(units)
    ]


def drawn(seed):
    dice = Random(seed)
    ids = dice.sample(list(CRITERIA), dice.randint(3, 6))
    units = dice.randint(12, 24)
    covenant, registrations = year_of(ids, units, dice, dice.choice(["pending", "zero", "not_classified"]))
    rows = rows_of(ids, units, dice, SPELLINGS)
    for id_, slip in dice.sample(SLIPS, 5):
        if id_ in ids:
            dice.choice(rows)[id_] = slip
    for row in dice.sample(rows, dice.choice([0, 1, 3])):
        row[dice.choice(ids)] = None
    if dice.random() < 0.15:
        dice.choice(rows)[dice.choice(ids)] = dice.choice(ERRORS)
    if dice.random() < 0.3:  # one unit in two rows
        row = dice.choice(rows)
        name = dice.choice([row["unit"], row["unit"].upper(), row["unit"].replace("ã", "a")])
        rows.insert(dice.randrange(units), {"unit": name, ids[0]: row.pop(ids[0])})
    if registrations is None:
        for name in dice.sample(ODD_NAMES, dice.choice([0, 0, 1, 2])):
            figures = dice.choice([{}, dice.choice(rows), dice.choice(rows)])
            rows.insert(dice.randint(0, len(rows)), figures | {"unit": name})
    else:
        number = dice.randrange(units)
        change = dice.choice(
            [
                {},
                {"targets": None},
                {"ranked": False, "because": "Cụm trưởng"},
                {"active": m.Dates(last=date(2025, 6, 30))},
            ]
        )
        registrations[number] = evolve(registrations[number], **change)
    if dice.random() < 0.15:  # the last figure comes in a list of its own
        return (
            covenant,
            registrations,
            [[without(row, ids[-1:]) for row in rows], [without(row, ids[:-1]) for row in rows]],
        )
    return covenant, registrations, rows


def without(row, ids):
    return {key: cell for key, cell in row.items() if key not in ids}


def fields_of(report):
    """Return all that a pickle holds of a report, with its types and its order."""
    held = asdict(pickle.loads(pickle.dumps(report)), recurse=False)
    return {name: (type(value), repr(value)) for name, value in held.items()}


def outcome(covenant, registrations, rows):
    RECENT_DEFINITIONS.clear()
    try:
        bloc = cr.load(covenant, registrations=registrations, reports=rows)
    except cr.CovenantError as error:
        problems = [(problem, problem.span) for problem in error.diagnostics]
        if error.bloc is None:
            return problems
        return problems, scored(evolve(error.bloc, refusals=()))  # as it is read in a record
    return scored(bloc)


def scored(bloc):
    standings = cr.score(bloc)
    # A card computes its fields when they are read, which must happen under the switch.
    results = [(evolve(result.card), result.position) for result in standings]
    stored = [(result.card, result.position) for result in pickle.loads(pickle.dumps(standings))]
    warnings = [(warning, warning.span, warning.message("en")) for warning in bloc.warnings]
    reports = list(map(fields_of, bloc.reports))
    return bloc.registrations, dict(bloc.texts), reports, warnings, results, stored, standings.receipt


def counted(load):
    """Return the result of *load*, and how many reports and cards did and did not take the quick way."""
    with (
        patch.object(drafts, "report_of_figures", wraps=drafts.report_of_figures) as quick_reports,
        patch.object(cards, "_card", wraps=cards._card) as ordinary_cards,
        patch.object(cards, "lazy_card", wraps=cards.lazy_card) as all_cards,
    ):
        result = load()
    quick_cards = all_cards.call_count - ordinary_cards.call_count
    return result, Counter(
        quick_reports=quick_reports.call_count, quick_cards=quick_cards, ordinary_cards=ordinary_cards.call_count
    )


@pytest.mark.slow
@pytest.mark.parametrize("first", range(0, examples(1000), 20))
def test_drawn_tables_with_slips_gaps_and_targets_are_the_same_in_both_ways(first):
    quick_tables = 0
    for seed in range(first, first + 20):
        table = drawn(seed)
        with shortcuts_at_once():
            quick, counts = counted(lambda: outcome(*table))
        with shortcuts_off():
            ordinary, no_counts = counted(lambda: outcome(*table))
        assert quick == ordinary, seed
        assert no_counts["quick_reports"] == no_counts["quick_cards"] == 0
        quick_tables += counts["quick_reports"] > 0 and counts["quick_cards"] > 0
    assert quick_tables >= 10


@pytest.mark.parametrize("spelling", SPELLINGS[:3], ids=["numbers", "decimals", "three-places"])
def test_suspect_rows_of_the_readmes_covenant_leave_the_others_quick(spelling):
    dice = Random(1)
    ids = [id_ for id_ in CRITERIA if id_ != "revenue"]
    covenant, _ = year_of(ids, 240, dice)
    rows = rows_of(ids, 240, dice, [spelling])
    rows[50]["files"] = 0.45
    rows[100]["output"] = "4.500,0"
    rows[150]["late"] = None
    rows.insert(200, rows[0] | {"unit": "Tổng cộng"})

    quick, counts = counted(lambda: outcome(covenant, None, rows))

    with shortcuts_off():
        assert quick == outcome(covenant, None, rows)
    assert {"W504", "W614"} <= {warning.code for warning, _, _ in quick[3]}
    # Only the row with doubtful text, and the first of the plain rows before and after it, are read one by one.
    assert counts == Counter(quick_reports=237, quick_cards=239, ordinary_cards=1)


def test_a_record_of_many_rows_is_the_same():
    dice = Random(2)
    covenant, registrations = year_of(list(CRITERIA), 12, dice)
    rows = rows_of(list(CRITERIA), 12, dice, SPELLINGS)

    def record():
        RECENT_DEFINITIONS.clear()
        return cr.record(cr.load(covenant, registrations=registrations, reports=rows))

    ordinary, no_counts = counted(record)  # twelve rows are too few for the quick way
    with shortcuts_at_once():
        quick, counts = counted(record)

    assert no_counts["quick_reports"] == 0 < counts["quick_reports"]
    assert quick == ordinary


def test_a_huge_decimal_is_left_to_the_ordinary_reader():
    vocabulary = Vocabulary.of(cr.load(year_of(["output"], 0, Random(3))[0]))
    rows = [(Decimal("1E+999999999"),), (Decimal("1E-999999999"),), (Decimal("4.5E+3"),)]
    assert list(plain_figures(rows, {"output": 1}, vocabulary)) == [None, None, {"output": 4500}]
