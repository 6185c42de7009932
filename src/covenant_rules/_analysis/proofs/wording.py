"""Words the answers of a proof in plain sentences, for somebody who is about to sign the covenant."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial

from covenant_rules._analysis.proofs.claims import SIGNS
from covenant_rules._analysis.proofs.improvements import claims_by_line
from covenant_rules._analysis.proofs.opening import opening
from covenant_rules._analysis.proofs.phrases import (
    INDENT,
    MOST_NAMED,
    figure_title,
    indented,
    listed,
    number,
    phrase,
    points,
)
from covenant_rules._analysis.proofs.results import Answer, Question, Reported, Verdict, Witness
from covenant_rules._analysis.proofs.summary import directions, proved_claims, reports_meant
from covenant_rules._common.language import Text, key_for_count
from covenant_rules._engine.compiled.bloc import Bloc, all_measures_of, fill
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.printed_numbers import UNBOUNDED_POINTS, format_figure
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula.quantity import UNBOUNDED_FIGURE
from covenant_rules._engine.formula.tree import symbols

EXTREMES = (Question.LEAST, Question.GREATEST)


def proof_text(
    bloc: Bloc,
    verdict: Verdict,
    answers: Sequence[Answer],
    undirected: Sequence[str],
    meant_losses: Sequence[str],
    supposed: Sequence[str],
) -> Text:
    """Return the verdict, what is refuted, undecided and proved, the totals, and how the covenant was understood."""
    covenant = bloc.covenant
    totals = [answer_text(answer, bloc) for answer in _distinct_extremes(answers)]
    shown = unproved_answers(answers)
    # Refutations that only repeat a shown one are just counted.
    refuted = sum(answer.verdict is Verdict.REFUTED for answer in answers)
    repeated = refuted - sum(answer.verdict is Verdict.REFUTED for answer in shown)

    undirected = [name for name in undirected if name not in meant_losses]
    paragraphs = [list(opening(verdict, undirected, meant_losses, bloc))]
    paragraphs += [[answer_text(answer, bloc)] for answer in shown]
    if repeated:
        paragraphs.append([phrase("repeated", count=repeated)])
    paragraphs.append(list(proved_claims(answers, bloc)))
    paragraphs.append(totals)
    paragraphs.append(list(directions(answers, undirected, bloc)))
    scope = list(reports_meant(answers, bloc))
    if supposed:
        titles = list(dict.fromkeys(_supposed_title(name, covenant) for name in supposed))
        scope.append(phrase("supposed", names=listed(titles)))
    paragraphs.append(scope)
    return Text.joined("\n\n", (Text.joined("\n", lines) for lines in paragraphs if lines))


def _distinct_extremes(answers: Sequence[Answer]) -> Iterator[Answer]:
    """Yield the answers about the least and the greatest total that are worth a sentence.

    Each may be asked twice, without exemptions and the like and with them. The second answer is left out if it is
    decided, and has the same bound as the first for all its units.
    """
    extremes = [answer for answer in answers if answer.question in EXTREMES]
    units_without_special_rows: dict[object, set[str]] = {}
    for answer in extremes:
        if not answer.with_marks:
            key = (answer.question, answer.bound)
            units_without_special_rows.setdefault(key, set()).update(answer.units)
    for answer in extremes:
        units = units_without_special_rows.get((answer.question, answer.bound))
        is_repeated = answer.with_marks and units is not None and units.issuperset(answer.units)
        if not is_repeated or answer.verdict is Verdict.UNDECIDED:
            yield answer


def unproved_answers(answers: Sequence[Answer]) -> list[Answer]:
    """Return what is refuted and then what is undecided, without the answers that repeat a refutation."""
    refuted = [answer for answer in answers if answer.verdict is Verdict.REFUTED]
    undecided = [answer for answer in answers if answer.verdict is Verdict.UNDECIDED]
    return [
        answer
        for answer in (*refuted, *undecided)
        # The least and the greatest total have a paragraph of their own, whatever their verdict.
        if answer.question not in EXTREMES and not any(_repeats(answer, other) for other in refuted)
    ]


def _repeats(answer: Answer, refuted: Answer) -> bool:
    """Say whether *answer* only asks the question of *refuted* again in a wider form, and so tells nothing new.

    A loss in one criterion comes up again for the total, and a broken limit comes up again with exemptions allowed.
    """
    if answer.question is not refuted.question or not set(answer.units) <= set(refuted.units):
        return False
    if answer.question is Question.BETTER:
        is_wider = answer.subject is None and refuted.subject is not None
        return is_wider and answer.figure == refuted.figure
    return answer.with_marks and not refuted.with_marks and answer.limit == refuted.limit


def answer_text(answer: Answer, bloc: Bloc) -> Text:
    """Return one answer as a sentence; the figures of a refutation stand on further lines."""
    registrations = roster_of(bloc).registrations
    covenant = bloc.covenant
    if answer.units:  # titles come from the slots as the first of them filled them
        covenant = fill(covenant, registrations[answer.units[0]])
    sentence = _sentence(answer, covenant, bloc)
    if answer.with_marks:
        sentence = phrase("with_marks", sentence=sentence)
    if 0 < len(answer.units) < len(registrations):  # it holds only for some units
        units = listed([registrations[unit].title for unit in answer.units])
        sentence = phrase("for_units", sentence=sentence, units=units)

    # A least or greatest total is simply stated. Any other answer is worded with its verdict.
    if answer.question in EXTREMES:
        lines = [phrase("sentence", sentence=sentence), *_uncapped_figure_lines(answer, covenant)]
        return Text.joined(f"\n{INDENT}", lines)
    lines = [phrase(str(answer.verdict), sentence=sentence)]
    if answer.verdict is Verdict.REFUTED and answer.witnesses:
        lines += _report_lines(answer.witnesses[0], covenant, changing=answer.figure)
        if guessing := _guessing_lines(answer, covenant):
            # No rule states that this way is better, so the loss may be meant.
            measure = str(answer.figure).partition("@")[0]
            lines.append(phrase(f"guessed_{answer.better}", lines=", ".join(guessing)))
            lines.append(phrase("name_meant_loss", measure=measure))
    return Text.joined(f"\n{INDENT}", lines)


def _guessing_lines(answer: Answer, covenant: Covenant) -> list[str]:
    """Return the ids of the lines on which the direction in *answer* rests, if all of them only guess it from samples.

    The list is empty if any line backs that direction by more than a guess, or if *answer* is about no direction.
    """
    if answer.figure is None or answer.better is None:
        return []
    measure = answer.figure.partition("@")[0]
    claims = claims_by_line(covenant)
    agreeing = {
        line.id: claim
        for criterion in covenant.criteria
        if answer.subject in (None, criterion.id)  # for the total (None), every criterion counts
        for line in criterion.lines
        if (claim := claims[line.id].get(measure)) and claim.sign == SIGNS[answer.better]
    }
    is_only_guessed = all(claim.is_guessed_beside_figure for claim in agreeing.values())
    return list(agreeing) if is_only_guessed else []


def _uncapped_figure_lines(answer: Answer, covenant: Covenant) -> Iterator[Text]:
    """Yield the lines of text that say where no cap ends a least or greatest total, but only a figure's own limit.

    That is "Nothing caps the effect of …" for a figure without a declared limit. Otherwise each figure is listed with
    its limit, such as the 50 initiatives that may be reported at most.
    """
    if unlimited := _unlimited_figures(answer):
        yield phrase(
            "uncapped", figures=listed([figure_title(name, covenant) for name in unlimited])
        )
    elif answer.ended_by:
        yield phrase(key_for_count("ended_by", len(answer.ended_by)))
        for name, limit in answer.ended_by.items():
            yield indented(_figure_line(name, limit, covenant))


def _unlimited_figures(answer: Answer) -> list[str]:
    """Return the figures without a declared limit that move a least or greatest total ever farther."""
    return [name for name, limit in answer.ended_by.items() if abs(limit) >= UNBOUNDED_FIGURE]


def _sentence(answer: Answer, covenant: Covenant, bloc: Bloc) -> Text:
    """Return what an answer says, worded by the kind of its question."""
    if answer.question in EXTREMES:
        return _extreme(answer)
    if answer.question is Question.BETTER:
        return _improvement(answer, covenant)
    if answer.question in (Question.FULL_POINTS, Question.CLASS):
        return _reach(answer, covenant, bloc)
    # The other questions are about a limit of the total, which the covenant or the caller set.
    limit = number(answer.limit)
    if answer.verdict is not Verdict.REFUTED:
        return phrase(str(answer.question), limit=limit)
    who = phrase("the_covenant" if answer.is_stated else "the_caller")
    reached = points(answer.witnesses[0].points)
    return phrase(f"not_{answer.question}", points=reached, limit=limit, who=who)


def _extreme(answer: Answer) -> Text:
    """Word the least or greatest total: that there is none, its proved value, or how far it is narrowed down."""
    name = phrase(str(answer.question))
    # A figure without a declared limit has a huge one instead, so a huge total means that there is no end.
    is_endless = any(abs(witness.points) >= UNBOUNDED_POINTS for witness in answer.witnesses)
    if is_endless or _unlimited_figures(answer):
        return phrase(f"no_{answer.question}")
    if answer.verdict is Verdict.PROVED:
        return phrase("extreme", name=name, points=number(answer.bound))
    # It lies between the farthest total that a report was found to reach and the proved bound.
    fragments = [phrase("extreme_undecided", name=name)]
    if answer.witnesses:
        fragments.append(phrase("extreme_found", points=number(answer.witnesses[0].points)))
    if answer.bound is None or abs(answer.bound) >= UNBOUNDED_POINTS:
        fragments.append(phrase("extreme_unlimited"))
    else:
        fragments.append(phrase("extreme_bound", points=number(answer.bound)))
    return Text.joined("; ", fragments)


def _improvement(answer: Answer, covenant: Covenant) -> Text:
    """Word that doing better in a figure never loses points; or, if refuted, between which two values it does."""
    assert answer.figure is not None
    figure = figure_title(answer.figure, covenant)
    title = phrase("the_total") if answer.subject is None else _node_title(answer.subject, covenant)
    if answer.verdict is not Verdict.REFUTED:
        return phrase(f"better_{answer.better}", figure=figure, part=title)
    worse, better = answer.witnesses
    return phrase(
        "not_better",
        figure=figure,
        part=title,
        worse=_value(answer.figure, worse.figures[answer.figure], covenant),
        better=_value(answer.figure, better.figures[answer.figure], covenant),
        loss=points(worse.points - better.points),
        before=number(worse.points),
        after=number(better.points),
    )


def _reach(answer: Answer, covenant: Covenant, bloc: Bloc) -> Text:
    """Word whether a class, or a criterion's full points, can be earned; if not, also the most that can."""
    assert answer.subject is not None
    if answer.question is Question.CLASS:
        assert bloc.awards is not None
        title = bloc.awards.title(answer.subject)
    else:
        title = _node_title(answer.subject, covenant)
    negation = "not_" if answer.verdict is Verdict.REFUTED else ""
    standard = None if answer.limit is None else points(answer.limit)
    sentence = phrase(f"{negation}{answer.question}", part=title, limit=standard)
    if answer.bound is None:
        return sentence
    return phrase("at_best", sentence=sentence, points=number(answer.bound))


def _report_lines(witness: Witness, covenant: Covenant, changing: str | None) -> Iterator[Text]:
    """Yield the lines of text that describe a sample report, so that a reader can try it out.

    They give its figures, its special rows, the values assumed for what is not registered, and the other units' report.
    The *changing* figure is left out, since the answer's own sentence gives its two values.
    """
    figures = {name: value for name, value in witness.figures.items() if name != changing}
    yield from _figure_lines(figures, covenant)
    for special_row in witness.marks:
        kind, _, key = special_row.partition(":")  # as in `waiver:late`
        yield phrase(f"mark_{kind}", subject=_title_of_key(key, covenant))
    for name, value in witness.supposed.items():
        title = _supposed_title(name, covenant, in_full=True)
        yield phrase("if", name=title, value=_supposed_value(name, value, covenant))
    if witness.others:  # all other units give one report, of which only the differences are shown
        differing = {
            name: value
            for name, value in witness.others.items()
            if witness.figures.get(name) != value
        }
        yield phrase("others" if differing else "others_alike")
        for name, reported in differing.items():
            yield indented(_figure_line(name, reported, covenant))


def _figure_lines(figures: Mapping[str, Reported], covenant: Covenant) -> Iterable[Text]:
    """Yield a line for each figure; if many are zero, one line tells them all."""
    zeros = [name for name, value in figures.items() if isinstance(value, Fraction) and not value]
    left_out = set(zeros) if len(zeros) > MOST_NAMED else set()
    for name, value in figures.items():
        if name not in left_out:
            yield _figure_line(name, value, covenant)
    if left_out:
        yield phrase("all_zero" if len(left_out) == len(figures) else "others_zero")


def _figure_line(name: str, value: Reported, covenant: Covenant) -> Text:
    return Text.joined(": ", [figure_title(name, covenant), _value(name, value, covenant)])


def _value(name: str, value: Reported, covenant: Covenant) -> Text:
    quantity = covenant.measures[name.partition("@")[0]].quantity
    exact = value if isinstance(value, Fraction) else quantity.accept(value)
    return Text.each(partial(format_figure, exact, quantity))


def _supposed_value(name: str, value: Fraction, covenant: Covenant) -> Text:
    for symbol in symbols(*(line.formula for line in covenant.lines)):
        if symbol.name == name:
            return Text.each(partial(format_figure, value, symbol.quantity))
    return number(value)  # the points of a slot


def _node_title(node: str, covenant: Covenant) -> Text:
    return phrase("node", id=node, title=covenant.nodes[node].title)


def _title_of_key(key: str, covenant: Covenant) -> Text:
    """Return the title of a figure, a criterion or a line, perhaps in one period."""
    name = key.partition("@")[0]
    titled = {**{line.id: line for line in covenant.lines}, **covenant.nodes, **covenant.measures}
    return phrase("named", title=titled[name].title, id=key)


def _supposed_title(name: str, covenant: Covenant, *, in_full: bool = False) -> Text:
    """Return the title of a supposed value; *in_full* also says which part of a slot it is."""
    role, key = split_variable_name(name)
    if role is Role.TARGET:  # `target:LINE:SETTING`
        return phrase("target", line=key[0], setting=key[1])
    if role is Role.SLOT:  # `slot:CRITERION:PART`, such as the bonus of an unfilled slot
        return phrase(f"slot_{key[1]}" if in_full else "slot", id=key[0])
    if role is Role.ABSENT:  # `absent:LINE`: whether the line lacks the day of registration
        return phrase("undated", id=key[0])
    fact = all_measures_of(covenant).get(name.partition("@")[0])
    return Text.same(name) if fact is None else fact.title
