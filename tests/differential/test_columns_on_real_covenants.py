"""Real sheets run through the columns and equal the exact fold, line by line."""

from __future__ import annotations

from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules._engine.compiled.bloc import fill
from covenant_rules._engine.scoring.cards import score_units
from covenant_rules._engine.scoring.evidence import BlocEvidence, known_values
from covenant_rules._frames.exact.plan import plan

from .covenants import ends_of, known_of

pytestmark = pytest.mark.slow

SPECS = Path(__file__).parents[2] / "specs"
FOLDERS = sorted(path.parent for path in SPECS.rglob("covenant.yaml"))


def ends(interval):
    return interval.low, interval.high


def as_carded(card):
    """Return everything that a scorecard says in numbers, under the names of columns."""
    found = {
        "total": ends(card.total),
        "exact": ends(card.unrounded),
        "bonus": ends(card.bonus),
        "penalty": ends(card.penalty),
    }
    found |= {f"line:{line}": ends(points) for line, points in card.lines.items()}
    for node, score in {**card.contents, **card.criteria}.items():
        found |= {
            f"points:{node}": ends(score.points),
            f"bonus:{node}": ends(score.bonus),
            f"penalty:{node}": ends(score.penalty),
        }
    return found


def signed_alike(bloc, stage):
    """Return the units of a bloc with their cards, those together that signed the same sheet."""
    every, groups = BlocEvidence(bloc, stage), []
    for registration, card in zip(bloc.registrations, score_units(bloc, stage), strict=True):
        evidence = every.of(registration.unit)
        key = (registration.slots, frozenset(evidence.report.stated))
        group = next((g for k, g in groups if k == key), None)
        if group is None:
            made = plan(fill(bloc.covenant, registration), key[1])
            groups.append((key, group := (made, [])))
        made, members = group
        members.append((known_values(made.symbols(), evidence), card))
    return [group for _, group in groups]


@pytest.mark.parametrize("folder", FOLDERS, ids=lambda path: str(path.relative_to(SPECS)))
def test_real_sheets_equal_the_exact_fold(folder):
    """Every unit, stage, line, criterion and content of every sheet, in every way."""
    bloc = cr.load(folder)
    for stage in bloc.stages or ("final",):
        for made, members in signed_alike(bloc, stage):
            quantities = {symbol.name: symbol.quantity.range for symbol in made.symbols()}
            ranges = {name: [known[name] for known, _ in members] for name in quantities}
            known = known_of(ranges, len(members), quantities)
            found = ends_of(made.results, known)
            for row, (_, card) in enumerate(members):
                for name, (low, high) in as_carded(card).items():
                    assert (low, high) == (found[name][0][row], found[name][1][row]), (card.unit, name)
