"""The rows of a unit's account as pages and Word papers print them.

After six months they show no range, which would only hold the points that December may bring. That depends on the
stage alone, so a unit's account does not change as other units report.
"""

from __future__ import annotations

from collections.abc import Mapping

from attrs import evolve

from covenant_rules._common.language import Language
from covenant_rules._common.stages import is_six_months
from covenant_rules._engine.compiled.switches import split_variable_name
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._explain.account.ledger import Figure, Ledger
from covenant_rules._explain.account.rows import StatementRow, statement_rows
from covenant_rules._explain.account.sums import RowKind
from covenant_rules._explain.advice.requirements import Requirement


def printed_rows(
    ledger: Ledger,
    language: Language,
    named: str | None = None,
    *,
    requirements: Mapping[str, Requirement] | None = None,
) -> list[StatementRow]:
    """Return the `statement_rows` of an account; after six months, open points are a dash."""
    rows = statement_rows(ledger, language, named, requirements=requirements)
    card = ledger.card
    if not is_six_months(card.stage, themed=card.filled.themed):
        return rows
    if ledger.bloc is not None:
        evidence = evidence_of(ledger.bloc, card.stage).of(card.unit)
        rows = [_without_missing_figures(row, evidence) for row in rows]
    return [_without_range(row) for row in rows]


def _without_missing_figures(row: StatementRow, evidence: UnitEvidence) -> StatementRow:
    """Return a row whose entries list only known figures, since a missing one reads as "0–1,000,000,000"."""

    def is_known(figure: Figure) -> bool:
        value = evidence.symbol_value(*split_variable_name(figure.name))
        return value is not None and value.exact is not None

    entries = (evolve(entry, facts=tuple(filter(is_known, entry.facts))) for entry in row.entries)
    return evolve(row, entries=tuple(entries))


def _without_range(row: StatementRow) -> StatementRow:
    if row.points is None or row.points.exact is not None:
        return row
    # The sentences of an open total are about its range.
    sentences = () if row.kind is RowKind.TOTAL else row.sentences
    return evolve(row, points=None, sentences=sentences)
