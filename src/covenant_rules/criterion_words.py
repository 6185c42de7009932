"""The rule of one criterion in words, for a program to show."""

from __future__ import annotations

from covenant_rules import model
from covenant_rules.compiled.bloc import Bloc, Registration, fill, unknown_unit
from covenant_rules.files.recent import load_covenant
from covenant_rules.text.arguments import expect
from covenant_rules.text.diagnostics import ReportError, UnknownUnitError, diagnostic, did_you_mean
from covenant_rules.text.language import Language, say
from covenant_rules.text.names import UnitKey, unit_id
from covenant_rules.wording.line_clauses import NO_TARGETS
from covenant_rules.wording.methods import Method
from covenant_rules.wording.slot_rules import slot_rule_texts


def rule_in_words(
    bloc: Bloc | model.Covenant,
    criterion: str | int,
    *,
    unit: UnitKey | None = None,
    language: Language = "vi",
) -> str:
    """Return how the criterion with that id is scored, with a line for each part and each cap.

    With *unit*, the words hold the rule and the targets that this unit registered.

    Raises:
        ReportError: the covenant has no such criterion.
        UnknownUnitError: no such unit is registered.

    >>> import covenant_rules as cr
    >>> late = cr.Criterion("late", "Late files", 10, rule="core.declining", with_={"each": 2})
    >>> covenant = cr.covenant_of("Covenant of 2026", [late])
    >>> "2 points" in cr.rule_in_words(covenant, "late", language="en")
    True
    """
    if isinstance(bloc, model.Covenant):
        bloc = load_covenant(bloc, None)
    if isinstance(criterion, int):
        criterion = str(criterion)
    expect(bloc, Bloc, "bloc")
    expect(criterion, str, "criterion")
    covenant = bloc.covenant
    targets = NO_TARGETS
    if unit is not None:
        registration = _registration(bloc, unit_id(unit))
        covenant = fill(covenant, registration)
        targets = registration.targets

    criteria = {one.id: one for one in covenant.criteria}
    if criterion not in criteria:
        near = did_you_mean(criterion, criteria)
        known = ", ".join(criteria)
        raise ReportError(diagnostic("E515", node=criterion, nodes=known, suggestion=near))

    method = Method(criteria[criterion], covenant, language, targets)
    texts = method.texts()
    if not texts and method.criterion.slot is not None:
        state = "ledger.as_each_unit_registers" if unit is None else "papers.unfilled"
        texts = [say(state, language), *slot_rule_texts(method.criterion, language)]
    return "\n".join([*texts, *method.limits()])


def _registration(bloc: Bloc, unit: str) -> Registration:
    for registration in bloc.registrations:
        if registration.unit == unit:
            return registration
    titles = {one.unit: one.title for one in bloc.registrations}
    raise UnknownUnitError(unknown_unit(unit, titles))
