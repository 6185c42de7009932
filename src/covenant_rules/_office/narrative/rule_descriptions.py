"""What a person needs to confirm a rule: the office's words, our reading of them, and examples.

The worksheet Review and the server both show these.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Literal, overload

from attrs import asdict, frozen

from covenant_rules._common.arguments import require_type
from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant, Criterion
from covenant_rules._explain.rules.methods import Method
from covenant_rules._explain.rules.slot_rules import slot_rule_texts
from covenant_rules._load.definition import definition
from covenant_rules._load.rule_review.alone import scorer_of
from covenant_rules._load.rule_review.examples import example_texts
from covenant_rules._load.rule_review.states import verdict_on
from covenant_rules._load.rule_review.summaries import summary_of
from covenant_rules._load.rule_text.reading import reading_of
from covenant_rules._load.rule_text.typed import scored_criteria


@frozen
class RuleDescription:
    """The rule of a criterion in sentences, which a person may edit and type back if it *can_be_typed*."""

    reading: str
    can_be_typed: bool
    examples: str


@overload
def describe_rules(
    bloc: Bloc,
    criteria: Iterable[str],
    *,
    language: Language = "vi",
    in_groups: Literal[False] = False,
) -> dict[str, str]: ...
@overload
def describe_rules(
    bloc: Bloc, criteria: Iterable[str], *, language: Language = "vi", in_groups: Literal[True]
) -> dict[str, dict[str, Any]]: ...
def describe_rules(
    bloc: Bloc, criteria: Iterable[str], *, language: Language = "vi", in_groups: bool = False
) -> dict[str, str] | dict[str, dict[str, Any]]:
    r"""Return for each of these *criteria* what a person needs to confirm its rule, as the worksheet Review shows it.

    That is the office's words, how they were read, and examples. An id that names no criterion is left out.

    >>> import covenant_rules as cr
    >>> table = "TT;Nội dung;Điểm;Cách chấm\n1;Dự họp;4;Vắng họp trừ 1 điểm"
    >>> bloc = cr.load(cr.import_table(table.encode()).definition())
    >>> print(cr.describe_rules(bloc, bloc.covenant.unconfirmed, language="en")["1"])
    The office's words:
    Vắng họp trừ 1 điểm
    <BLANKLINE>
    Reading, and questions to units:
    Start with 4 points.
    Ask “Số trường hợp: Vắng họp”: if there is any case take 1 point, only once.
    The least is 0 points.
    <BLANKLINE>
    Examples:
    0 cases: 4 points
    1 case: 3 points
    2 cases: 3 points

    A rule that was read backwards stands out among others that do the same. So *in_groups* gives a dict for each open
    rule that fits on one line: its `group` (`giving`, `taking` or `scaled`), that group's `heading`, its `effect` and
    its `examples`. A rule with a doubt or with several questions is then left out; show it in full.

    >>> cr.describe_rules(bloc, ["1"], in_groups=True)["1"]["group"]
    'taking'
    """
    require_type(bloc, Bloc, "bloc")
    wanted = set(criteria)
    if not wanted:  # reading the definition takes time
        return {}
    covenant = bloc.covenant
    written = definition(bloc)["covenant"]
    measures = written.get("measures") or {}
    all_values = scored_criteria(written["contents"])
    pairs = zip(covenant.criteria, all_values, strict=True)
    chosen = [(criterion, values) for criterion, values in pairs if criterion.id in wanted]
    if in_groups:
        return dict(_summaries(chosen, covenant, language))
    texts = {}
    for criterion, values in chosen:
        rule = describe_rule(criterion, values, covenant, measures, language)
        parts = {
            "wording": criterion.wording or criterion.title.vi,
            "reading": rule.reading,
            "examples": rule.examples,
        }
        texts[criterion.id] = "\n\n".join(
            f"{say(f'rule_review.{head}', language)}:\n{text}"
            for head, text in parts.items()
            if text
        )
    return texts


def _summaries(
    criteria: Iterable[tuple[Criterion, Mapping[str, Any]]], covenant: Covenant, language: Language
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the id and the summary of each of these *criteria* that has one; each comes with its written values."""
    for criterion, values in criteria:
        verdict = verdict_on(criterion, values, covenant)
        if summary := summary_of(criterion, verdict, covenant, language):
            yield criterion.id, asdict(summary)


def describe_rule(
    criterion: Criterion,
    values: Mapping[str, Any],
    covenant: Covenant,
    measures: Mapping[str, Any],
    language: Language,
) -> RuleDescription:
    """Return the reading and the examples of *criterion*; *values* and *measures* are as its file has them."""
    reading = reading_of(values, measures, language)
    # There is none where the points depend on other units or on a registration.
    scorer = scorer_of(criterion, covenant)
    return RuleDescription(
        reading or "\n".join(_rule_as_on_forms(criterion, covenant, language)),
        can_be_typed=bool(reading),
        examples="" if scorer is None else "\n".join(example_texts(scorer, language)),
    )


def _rule_as_on_forms(
    criterion: Criterion, covenant: Covenant, language: Language
) -> Iterator[str]:
    """Yield the words of the units' forms and the figures asked for, for a rule that has no editable sentences."""
    if criterion.slot is not None:  # each unit registers what is measured
        yield say("rule_review.registered", language)
        yield from slot_rule_texts(criterion, language)
    method = Method(criterion, covenant, language)
    yield from method.texts()
    yield from method.limits()
    names = dict.fromkeys(name for line in criterion.lines for name in line.measures)
    titles = [
        covenant.measures[name].title.in_(language) for name in names if name in covenant.measures
    ]
    if titles:
        yield say("rule_review.asked", language, "; ".join(titles))
