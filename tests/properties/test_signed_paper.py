"""The signed paper decides the result: a change of one key that changes a result changes the paper."""

from __future__ import annotations

from random import Random

import pytest
from tests.properties.effort import examples
from tests.properties.key_changes import REMOVED, all_changes, changed, paper

import covenant_rules as cr
from covenant_rules.office.docx import general_terms
from covenant_rules.rules.registry import Registry
from covenant_rules.testing.years.strategy import draw_year, seeded_tape

pytestmark = pytest.mark.slow

CHANGES_OF_A_YEAR = 6
LINE_KEYS = ("lines", "with", "from", "rule", "round_to", "graded")


def results(standings):
    """Return totals, ranks and decisions. The ends of a range are no result."""
    units = {result.unit: (result.total, result.rank, result.card.is_classified) for result in standings}
    verdicts = cr.conclude(standings).verdicts
    return units, {(verdict.name, verdict.who, verdict.state) for verdict in verdicts if verdict.state != "refused"}


def is_of_a_line(path):
    """Say whether the table of criteria has to word this key."""
    if path[0] in ("awards", "links") or {"when_missing", "when_invalid", "periods", "year", "active"} & {*path}:
        return False
    return any(key in LINE_KEYS for key in path)


def silent_changes(seed, is_tried, most=CHANGES_OF_A_YEAR):
    """Return how many changes of a drawn year changed a result, and those of them that left the paper as it was."""
    year = draw_year(seeded_tape(seed), Registry.of(), complete=seed % 3 > 0, linked=seed % 7 == 6)
    language = ("vi", "en")[seed % 2]
    standings = cr.score(year.load())
    tried = [change for change in all_changes(year) if is_tried(change[0])]
    before = results(standings)
    signed = paper(standings, language)
    deciding = 0
    silent = []
    for path, value in Random(seed).sample(tried, min(most, len(tried))):
        try:
            other = cr.score(changed(year, path, value).load())
        except cr.CovenantError:
            continue
        if results(other) != before:
            deciding += 1
            if paper(other, language) == signed:
                silent.append((seed, path, "removed" if value is REMOVED else value))
    return deciding, silent


@pytest.mark.parametrize("of_lines", [False, True], ids=["general", "lines"])
def test_a_key_that_changes_a_result_changes_the_paper(of_lines):
    found = [silent_changes(seed, lambda path: is_of_a_line(path) is of_lines) for seed in range(examples(200))]

    assert [change for _, silent in found for change in silent] == []
    assert sum(deciding for deciding, _ in found) >= len(found) // 6


def test_a_paper_that_leaves_out_missing_figures_is_found(monkeypatch):
    monkeypatch.setattr(general_terms._GeneralTerms, "gaps", lambda _: iter(()))

    assert any(silent_changes(seed, lambda path: "when_missing" in path)[1] for seed in range(0, 60, 3))
