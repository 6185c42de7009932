"""What the units agree on beside points: ties, classes and awards."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from covenant_rules.awards.phrases import Quoted, joined, phrase
from covenant_rules.awards.words import condition_phrase
from covenant_rules.model.conditions import Condition, Measured
from covenant_rules.model.policy import Amount, Base, Policy, Quota
from covenant_rules.output.docx.year import Year
from covenant_rules.output.wording.ties import breaker_title
from covenant_rules.scoring.statement.numbers import format_number
from covenant_rules.text.language import Text, say, word, words


def agreed_terms(year: Year) -> Iterator[str]:
    """Yield a line for the rule on ties, and for each class, award and veto."""
    covenant = year.standings.covenant
    breakers = [breaker_title(breaker.name, covenant) for breaker in covenant.ranking.tie_breakers]
    if covenant.ranking.listed_last:
        breakers.append(word("standings.listed"))
    yield year.say("ties_by", Text.joined("; ", breakers)) if breakers else year.say("ties_shared")
    policy = year.standings.bloc.awards
    if policy is None:
        return
    for rating in policy.classes:
        conditions = (Measured("points", rating.points), *rating.asks)
        yield _line(year, policy, year.say("class", rating.title), conditions, rating.quota)
    for award in policy.awards:
        if not award.elected:
            yield _line(year, policy, award.title.in_(year.language), award.when, award.quota)
    for veto in policy.vetoes:
        yield year.say("veto", veto.title)


def _line(
    year: Year, policy: Policy, title: str, conditions: Iterable[Condition], quota: Quota | None
) -> str:
    terms = [_condition(year, policy, condition) for condition in conditions]
    if quota is not None:
        terms += _quota(year, policy, quota)
    return f"{title}: {'; '.join(terms)}" if terms else title


def _condition(year: Year, policy: Policy, condition: Condition) -> str:
    if (
        isinstance(condition, Measured)
        and condition.what in ("points", "rank")
        and not condition.node
    ):
        band = condition.band
        ends = {
            "from" if band.with_low else "above": band.low,
            "to" if band.with_high else "below": band.high,
        }
        limits = {
            key: format_number(end, year.language) for key, end in ends.items() if end is not None
        }
        if limits and band.low == band.high:
            return say(f"awards.asks_{condition.what}", year.language, *limits.values())
        # "Rank 3 or less" would be read as third or worse.
        if limits and (condition.what == "points" or len(limits) > 1):
            span = say(f"amounts.{'_'.join(limits)}", year.language, *limits.values())
            return say(f"awards.asks_{condition.what}", year.language, span)
    return year.grounds.titled(condition_phrase(policy, condition)).in_(year.language)


def _quota(year: Year, policy: Policy, quota: Quota) -> Iterator[str]:
    amounts = {"": quota.amount} if quota.amount else quota.by_class
    for rating, amount in amounts.items():
        text = _amount(year, policy, amount, quota.of)
        if text and quota.within in ("group", "unit"):
            text = year.say(f"quota_within_{quota.within}", text)
        if text:
            yield year.say("quota_by_class", text, policy.title(rating)) if rating else text


def _amount(year: Year, policy: Policy, amount: Amount, base: Base | None) -> str:
    if amount.percent is None or base is None:
        return "" if amount.at_most is None else year.say("quota_places", amount.at_most)
    if base.names:
        names = (Quoted(name, policy.title(name)) for name in base.names)
        condition = phrase(f"asks_{base.kind}", joined(", ", names))
        whole = word("minutes.quota_those").filled(year.grounds.titled(condition))
    else:
        whole = words("choices").get(f"quota.of.{base.kind}", Text.same(str(base.number)))
    return year.say("quota_percent", format_number(amount.percent, year.language), whole)
