"""The close of a proof's text: the proved claims, the direction of each figure, and the reports that are meant."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from covenant_rules.analysis.proofs.claims import Claim, NoDirection
from covenant_rules.analysis.proofs.improvements import claims_by_line
from covenant_rules.analysis.proofs.parties import SUPPOSED_BLOC, is_open_to_all
from covenant_rules.analysis.proofs.phrases import figure_title, indented, listed, number, phrase
from covenant_rules.analysis.proofs.results import Answer, Question, Verdict
from covenant_rules.compiled.bloc import Bloc, fill
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.switches import Role
from covenant_rules.formula.quantity import Unit
from covenant_rules.model.terms import ALWAYS
from covenant_rules.rules.rule import Better
from covenant_rules.text.language import Text

LIMITS = (Question.AT_LEAST, Question.AT_MOST, Question.WITHOUT_BONUS)
UNITS_WITH_OWN_WORDS = (Unit.YES_NO, Unit.DATE, Unit.LEVEL)


def proved_claims(answers: Sequence[Answer], bloc: Bloc) -> Iterator[Text]:
    """Yield a heading and the claims that are proved; nothing if none is."""
    claims = [*_proved_limits(answers, bloc)]
    for question in (Question.BETTER, Question.FULL_POINTS, Question.CLASS):
        verdicts = {answer.verdict for answer in answers if answer.question is question}
        if Verdict.PROVED not in verdicts:
            continue
        claim = phrase(f"every_{question}")
        if question is Question.BETTER and any(answer.with_marks for answer in answers):
            claim = phrase("without_marks", sentence=claim)
        if verdicts != {Verdict.PROVED}:
            claim = phrase("but_for_those_above", sentence=claim)
        claims.append(claim)
    if claims:
        yield phrase("claims")
        yield from (indented(claim) for claim in claims)


def _proved_limits(answers: Sequence[Answer], bloc: Bloc) -> Iterator[Text]:
    titles = {registration.unit: registration.title for registration in bloc.registrations}
    assessed = {unit for answer in answers for unit in answer.units}
    proved = [
        answer
        for answer in answers
        if answer.question in LIMITS and answer.verdict is Verdict.PROVED
    ]
    with_marks = {
        (answer.question, answer.limit, answer.units) for answer in proved if answer.with_marks
    }
    claims = []
    for answer in proved:
        claim = phrase(str(answer.question), limit=number(answer.limit))
        if (answer.question, answer.limit, answer.units) in with_marks:
            claim = phrase("with_marks", sentence=claim)
        elif any(answer.with_marks for answer in answers):
            claim = phrase("without_marks", sentence=claim)
        if len(answer.units) < len(assessed):
            units = listed([titles[unit] for unit in answer.units])
            claim = phrase("for_units", sentence=claim, units=units)
        claims.append(claim)
    yield from dict.fromkeys(claims)


def directions(answers: Sequence[Answer], undirected: Sequence[str], bloc: Bloc) -> Iterator[Text]:
    """Yield which way each figure was taken as better. No list is cut short, since a reader is to check each."""
    homes = homes_of(bloc)
    disputed = _disputed(_signed_covenants(bloc))

    for way, parts in sorted(_parts_by_way(answers, homes).items()):
        yield phrase(way)
        for measure, subjects in parts.items():
            title = figure_title(measure, homes[measure])
            if None not in subjects:
                title = phrase("only_within", figure=title, criteria=", ".join(map(str, subjects)))
            yield indented(title)

    if disputed:
        yield phrase("disputed")
    for measure, (rising, falling) in disputed.items():
        title = figure_title(measure, homes[measure])
        sides = phrase("sides", figure=title, more=", ".join(rising), less=", ".join(falling))
        yield indented(sides)
    claims = claims_by_measure(bloc)
    divisors = [name for name in undirected if is_plain_divisor(claims[name])]
    if divisors:
        titles = [figure_title(name, homes[name]) for name in divisors]
        yield phrase("divisors", figures=listed(titles))


def homes_of(bloc: Bloc) -> dict[str, Covenant]:
    """Return, for each measure, a signed covenant that has it."""
    return {
        measure: covenant for covenant in _signed_covenants(bloc) for measure in covenant.measures
    }


def claims_by_measure(bloc: Bloc) -> dict[str, dict[str, Claim]]:
    """Return the claims on each measure, by line. Where units filled a slot differently, a doubt counts."""
    found: dict[str, dict[str, Claim]] = {}
    for covenant in _signed_covenants(bloc):
        for line, claims in claims_by_line(covenant).items():
            for measure, claim in claims.items():
                by_line = found.setdefault(measure, {})
                if line not in by_line or claim.reason not in (None, NoDirection.DIVISOR):
                    by_line[line] = claim
    return found


def is_plain_divisor(claims: Mapping[str, Claim]) -> bool:
    """Say whether the lines with these *claims* use their figure only as a whole."""
    return all(claim.reason is NoDirection.DIVISOR for claim in claims.values())


def _parts_by_way(
    answers: Sequence[Answer], homes: Mapping[str, Covenant]
) -> dict[str, dict[str, list[str | None]]]:
    """Return, by heading and measure, the criteria in which a direction was asked about; None is the total."""
    ways: dict[str, dict[str, list[str | None]]] = {}
    for answer in answers:
        if answer.figure is None or answer.better is None:
            continue
        measure = answer.figure.partition("@")[0]
        way = _way(answer.better, measure, homes[measure])
        subjects = ways.setdefault(way, {}).setdefault(measure, [])
        if answer.subject not in subjects:
            subjects.append(answer.subject)
    return ways


def _way(better: Better, measure: str, covenant: Covenant) -> str:
    unit = covenant.measures[measure].quantity.unit
    return f"taken_{better}_{unit}" if unit in UNITS_WITH_OWN_WORDS else f"taken_{better}"


def _disputed(covenants: Sequence[Covenant]) -> dict[str, tuple[list[str], list[str]]]:
    """Return, for each figure on which lines disagree, the lines that gain by more and those that gain by less."""
    disputed = {}
    for covenant in covenants:
        signs: dict[str, dict[str, int]] = {}
        for line, claims in claims_by_line(covenant).items():
            for measure, claim in claims.items():
                signs.setdefault(measure, {})[line] = claim.sign
        for measure, by_line in signs.items():
            rising = [line for line, sign in by_line.items() if sign > 0]
            falling = [line for line, sign in by_line.items() if sign < 0]
            if rising and falling and measure in covenant.measures:
                disputed[measure] = (rising, falling)
    return disputed


def reports_meant(answers: Sequence[Answer], bloc: Bloc) -> Iterator[Text]:
    """Yield which reports and which blocs the answers are about."""
    covenants = _signed_covenants(bloc)
    yield phrase("reports_meant")
    if any(covenant.jurors for covenant in covenants):
        yield phrase("absent_jurors")
    if bloc.covenant.periods:
        yield phrase("struck_periods")
    lines = [line for covenant in covenants for line in covenant.lines]
    dates = [line.valid for line in lines] + [period.valid for period in bloc.covenant.periods]
    if any(valid != ALWAYS for valid in dates) and is_open_to_all(bloc):
        yield phrase("whole_year")
    is_compared = any(role is Role.BLOC for line in lines for role, _ in line.roles)
    if is_compared and is_open_to_all(bloc):
        yield phrase("any_bloc")
    has_others = any(witness.others for answer in answers for witness in answer.witnesses)
    if has_others and not bloc.registrations:
        yield phrase("supposed_bloc", count=SUPPOSED_BLOC)


def _signed_covenants(bloc: Bloc) -> list[Covenant]:
    """Return the covenant once for each way in which units have filled its slots."""
    fillings = {
        tuple(registration.slots.items()): registration for registration in bloc.registrations
    }
    return [fill(bloc.covenant, registration) for registration in fillings.values()] or [
        bloc.covenant
    ]
