"""The law that a meeting's vote or decision takes effect, or is refused.

A small year has a flag and a best class, each with one place. The meeting then names one unit, in one of several ways.
The unit must get what it was named for, unless a rule of the policy bars it and its reasons say so.
"""

from attrs import evolve
from tests.properties.act_laws import Verdict
from tests.properties.small_years import draw_small_year, states_of

import covenant_rules as cr
from covenant_rules._testing.years.drawing import COVENANT_ID

DECISION = {"authority": "The meeting", "because": "6 of 9 votes"}
BALLOT = {
    "id": "vote",
    "title": "Vote",
    "members": 9,
    "denominator": "members",
    "passes": "> 50 %",
    "manner": "secret",
    "written": False,
    "quorum": {"share": "none"},
}
UNREAD_BALLOT = "E209"
TIES = ("undecided", "none", "all")


def draw_policy(drawing, _names):
    quota = {"at_most": 1, "order": "rank", "ties": drawing.tape.of(TIES), "unused": "lost"}
    return {
        "covenant": COVENANT_ID,
        "compare": "rounded",
        "vetoed": "fair",
        "withdrawal": "move_up",
        "classes": [
            {"id": "good", "title": "Good", "points": ">= 6", "quota": quota, "otherwise": "next"},
            {"id": "fair", "title": "Fair", "points": "< 6"},
        ],
        "awards": [{"id": "flag", "title": "Flag", "when": [], "quota": quota}],
    }


def ways_to_name(unit, year):
    """Yield the name of each way, what it is for, the keys that it sets in the policy, and the codes that refuse it."""
    (flag,) = year.policy["awards"]
    votes = {name: 6 if name == unit else 0 for name in year.bodies}
    counted = {"ballots": [BALLOT], "facts": {"ballots": {"vote": {"present": 9, "votes": votes}}}}
    by_votes = flag | {"quota": flag["quota"] | {"order": "votes", "ballot": "vote"}}
    office = {"id": "head", "title": "Head", "ballot": "vote", "seats": 1, "ties": "undecided"}
    election = counted | {"elections": [office]}
    withdrawal = {"withdrawn": [{"unit": unit, "because": "It had the flag last year"}]}

    yield "a choice", "flag", {"facts": {"decided": [{"unit": unit, "award": "flag", **DECISION}]}}, {"E683"}
    yield "a class", "good", {"facts": {"decided": [{"unit": unit, "class": "good", **DECISION}]}}, {"E680", "E681"}
    yield "a ballot that no rule reads", "flag", counted, {UNREAD_BALLOT}
    yield "a ballot that orders the quota", "flag", counted | {"awards": [by_votes]}, set()
    yield "an election", "head", election, set()
    yield "an election after a withdrawal", "head", election | {"facts": counted["facts"] | withdrawal}, {"E693"}


def judge_votes(tape):
    """Yield a verdict on each way in which a meeting may name one unit of a drawn year."""
    year = draw_small_year(tape, draw_policy)
    unit = tape.of(list(year.bodies))
    for way, prize, keys, codes in ways_to_name(unit, year):
        outcome, reason = _judge(evolve(year, policy=year.policy | keys), unit, prize, codes)
        yield Verdict(outcome, f"{way} {reason}", f"{unit} for {prize}")


def _judge(year, unit, prize, codes):
    is_vetoed = year.bodies[unit].figures["scandals"] > 0
    try:
        conclusions = cr.conclude(cr.score(year.load()))
    except cr.CovenantError as error:
        if not {problem.code for problem in error.diagnostics} <= codes:
            return "broken", f"is refused with {error.text('en')}"
        if states_of(year.conclude()).get((prize, unit)) == "given" and not is_vetoed:
            return "broken", "is refused, although it would take effect"
        return "refused", "is named in an error"
    verdicts = {verdict.who: verdict for verdict in conclusions.verdicts if verdict.name == prize}
    if verdicts[unit].state == "given":
        return ("broken", "overrides a veto") if is_vetoed else ("held", "takes effect")
    reasons = [reason.says.en for reason in verdicts[unit].reasons]
    if is_vetoed and reasons:
        return "held", "is set aside by a veto"
    is_vacant = verdicts[unit].state == "open" or all(verdict.state != "given" for verdict in verdicts.values())
    if UNREAD_BALLOT in codes and is_vacant and reasons:
        return "held", "settles no tie, so nobody has the place"
    return "broken", f"has no effect: {reasons}"
