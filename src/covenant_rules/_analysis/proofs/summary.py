"""Words the close of a proof's text: what is proved, the direction of each figure, and which reports are meant.

A claim without a direction has a `reason`. A *signed covenant* is the covenant with its slots as some unit filled them.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from covenant_rules._analysis.proofs.claims import Claim, NoDirection
from covenant_rules._analysis.proofs.improvements import claims_by_line
from covenant_rules._analysis.proofs.parties import SUPPOSED_BLOC_SIZE, is_open_to_all
from covenant_rules._analysis.proofs.phrases import figure_title, indented, listed, number, phrase
from covenant_rules._analysis.proofs.results import Answer, Question, Verdict
from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.bloc import Bloc, fill
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import Role
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.model.terms import ALWAYS
from covenant_rules._engine.rules.rule import Better

LIMITS = (Question.AT_LEAST, Question.AT_MOST, Question.WITHOUT_BONUS)
UNITS_WITH_OWN_WORDS = (Unit.YES_NO, Unit.DATE, Unit.LEVEL)


def proved_claims(answers: Sequence[Answer], bloc: Bloc) -> Iterator[Text]:
    """Yield a heading and the claims that are proved; nothing if none is."""
    claims = [*_proved_limits(answers, bloc)]
    for question in (Question.BETTER, Question.FULL_POINTS, Question.CLASS):
        verdicts = {answer.verdict for answer in answers if answer.question is question}
        # One sentence sums up all answers to a question, provided that some of them are proved.
        if Verdict.PROVED not in verdicts:
            continue
        claim = phrase(f"every_{question}")
        # Directions are examined only without special rows, which is worth saying where the covenant allows any.
        if question is Question.BETTER and any(answer.with_marks for answer in answers):
            claim = phrase("without_marks", sentence=claim)
        if verdicts != {Verdict.PROVED}:  # the exceptions stand earlier in the text
            claim = phrase("but_for_those_above", sentence=claim)
        claims.append(claim)
    if claims:
        yield phrase("claims")
        yield from (indented(claim) for claim in claims)


def _proved_limits(answers: Sequence[Answer], bloc: Bloc) -> Iterator[Text]:
    """Yield one sentence for each proved limit of the total, which says for which reports and units it holds."""
    titles = {registration.unit: registration.title for registration in bloc.registrations}
    assessed = {unit for answer in answers for unit in answer.units}
    proved = [
        answer
        for answer in answers
        if answer.question in LIMITS and answer.verdict is Verdict.PROVED
    ]
    proved_with_special_rows = {
        (answer.question, answer.limit, answer.units) for answer in proved if answer.with_marks
    }
    claims = []
    for answer in proved:
        claim = phrase(str(answer.question), limit=number(answer.limit))
        if (answer.question, answer.limit, answer.units) in proved_with_special_rows:
            claim = phrase("with_marks", sentence=claim)
        elif any(other.with_marks for other in answers):  # special rows occur, but are not covered
            claim = phrase("without_marks", sentence=claim)
        if len(answer.units) < len(assessed):  # it holds only for some units
            units = listed([titles[unit] for unit in answer.units])
            claim = phrase("for_units", sentence=claim, units=units)
        claims.append(claim)
    # A limit that is proved both with special rows and without gives the same sentence twice.
    yield from dict.fromkeys(claims)


def directions(answers: Sequence[Answer], undirected: Sequence[str], bloc: Bloc) -> Iterator[Text]:
    """Yield the lines of text that tell how each figure was understood, so that the covenant's author can check it.

    There are three lists: the figures of which more, or less, was taken to be better; those on which lines of the
    covenant disagree; and those that are only divided by. Only the last is cut short if it is long.
    """
    covenants = covenant_by_measure(bloc)
    disputed = _disputed(_signed_covenants(bloc))

    for heading, by_measure in sorted(_criteria_by_heading(answers, covenants).items()):
        yield phrase(heading)
        for measure, criteria in by_measure.items():
            title = figure_title(measure, covenants[measure])
            if None not in criteria:  # it has this direction in some criteria, but not in the total
                title = phrase("only_within", figure=title, criteria=", ".join(map(str, criteria)))
            yield indented(title)

    if disputed:
        yield phrase("disputed")
    for measure, (rising, falling) in disputed.items():
        title = figure_title(measure, covenants[measure])
        sides = phrase("sides", figure=title, more=", ".join(rising), less=", ".join(falling))
        yield indented(sides)

    claims = claims_by_measure(bloc)
    divisors = [name for name in undirected if is_plain_divisor(claims[name])]
    if divisors:
        titles = [figure_title(name, covenants[name]) for name in divisors]
        yield phrase("divisors", figures=listed(titles))


def covenant_by_measure(bloc: Bloc) -> dict[str, Covenant]:
    """Return, for each measure, a signed covenant that has it."""
    return {
        measure: covenant for covenant in _signed_covenants(bloc) for measure in covenant.measures
    }


def claims_by_measure(bloc: Bloc) -> dict[str, dict[str, Claim]]:
    """Return the claims on each measure, by line.

    Where units filled a slot differently, one line may have several claims on a figure. One that explains why the
    figure has no direction then wins, so that the reader can be told. Being a mere divisor needs no explanation.
    """
    by_measure: dict[str, dict[str, Claim]] = {}
    for covenant in _signed_covenants(bloc):
        for line, claims in claims_by_line(covenant).items():
            for measure, claim in claims.items():
                by_line = by_measure.setdefault(measure, {})
                has_reason_to_tell = claim.reason not in (None, NoDirection.DIVISOR)
                if line not in by_line or has_reason_to_tell:
                    by_line[line] = claim
    return by_measure


def is_plain_divisor(claims: Mapping[str, Claim]) -> bool:
    """Say whether the lines with these *claims* use their figure only as a whole."""
    return all(claim.reason is NoDirection.DIVISOR for claim in claims.values())


def _criteria_by_heading(
    answers: Sequence[Answer], covenants: Mapping[str, Covenant]
) -> dict[str, dict[str, list[str | None]]]:
    """Return, by heading and measure, the criteria in which a direction was asked about; None is the total.

    An example is `{"taken_lower": {"late": ["1.2", None]}}`.
    """
    by_heading: dict[str, dict[str, list[str | None]]] = {}
    for answer in answers:
        if answer.figure is None or answer.better is None:  # it is about no direction
            continue
        measure = answer.figure.partition("@")[0]  # without its period
        heading = _heading_key(answer.better, measure, covenants[measure])
        criteria = by_heading.setdefault(heading, {}).setdefault(measure, [])
        if answer.subject not in criteria:
            criteria.append(answer.subject)
    return by_heading


def _heading_key(better: Better, measure: str, covenant: Covenant) -> str:
    """Return the key of a heading such as "More is taken to be better in", or "A later day is…" for a date."""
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
    """Yield which reports and which blocs the answers are about, with a caveat for each case that was not examined."""
    covenants = _signed_covenants(bloc)
    yield phrase("reports_meant")
    if any(covenant.jurors for covenant in covenants):
        yield phrase("absent_jurors")  # a report with an absent juror was not examined
    if bloc.covenant.periods:  # a report that exempts a whole period was not examined
        yield phrase("struck_periods")
    lines = [line for covenant in covenants for line in covenant.lines]
    dates = [line.valid for line in lines] + [period.valid for period in bloc.covenant.periods]
    if any(valid != ALWAYS for valid in dates) and is_open_to_all(bloc):
        yield phrase("whole_year")  # nor was a unit that may join for only a part of the year
    compares_with_bloc = any(role is Role.BLOC for line in lines for role, _ in line.roles)
    if compares_with_bloc and is_open_to_all(bloc):
        yield phrase("any_bloc")  # the limits were examined for any number of units
    examples_have_peers = any(witness.others for answer in answers for witness in answer.witnesses)
    if examples_have_peers and not bloc.registrations:
        yield phrase("supposed_bloc", count=SUPPOSED_BLOC_SIZE)


def _signed_covenants(bloc: Bloc) -> list[Covenant]:
    """Return the covenant once for each way in which units have filled its slots."""
    fillings = {
        tuple(registration.slots.items()): registration for registration in bloc.registrations
    }
    signed = [fill(bloc.covenant, registration) for registration in fillings.values()]
    return signed or [bloc.covenant]
