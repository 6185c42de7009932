"""React to reports with your own durable-rules ruleset. It needs the extra `durable`."""

import sys
from typing import Any

from durable.engine import MessageNotHandledException, MessageObservedException
from durable.lang import assert_fact, ruleset, when_all
from durable.lang import m as message

import covenant_rules as cr
from covenant_rules import model as m

WEAK_BELOW = 70

with ruleset("office"):

    @when_all(message.total < WEAK_BELOW)
    def remind(context: Any) -> None:
        """Stand in for a letter to the unit."""
        print(f"  remind {context.m.unit}: {context.m.total:g} points")

    @when_all(message.award == "flag")
    def congratulate(context: Any) -> None:
        """Stand in for a letter to the council."""
        print(f"  the flag is certain: {context.m.unit}")


def announce(fact: dict[str, object]) -> None:
    """Fire every rule that matches a new fact. `post` would fire only the first one."""
    try:
        state = assert_fact("office", fact)
    except (MessageNotHandledException, MessageObservedException):
        return  # no rule is about this fact, or it is known already
    # durable-rules catches whatever a rule raises, and keeps only its text.
    if state and "exception" in state:
        raise RuntimeError(state["exception"])


def facts_of(standings: cr.Standings) -> list[dict[str, object]]:
    """Return the totals and awards that no missing report can change."""
    facts: list[dict[str, object]] = []
    for result in standings:
        if result.total is None:
            continue
        # durable-rules takes no fractions, and would compare text letter by letter.
        facts.append({"unit": result.unit, "total": float(result.total)})
    awarded = cr.conclude(standings).awards
    facts.extend({"unit": award.unit, "award": award.name} for award in awarded)
    return facts


on_time = m.Criterion("on_time", "Files on time", 100, rule="core.percentage")
covenant = cr.covenant_of("Covenant of 2026", [on_time], source="Plan 12", edition="2026")
flag = m.AwardRule("flag", "Flag", when=[m.Measured("rank", 1)], quota=None)
awards = m.Awards(compare="rounded", awards=[flag])

arriving = {"an-binh": 96, "hoa-loi": 62.5, "tan-phu": 88}
# Every unit has a row from the start, so that the flag waits for those yet to report.
rows: dict[str, dict[str, object]] = {unit: {"unit": unit, "on_time": None} for unit in arriving}
for unit, figure in arriving.items():
    print(f"{unit} reports")
    rows[unit] = {"unit": unit, "on_time": figure}
    bloc = cr.load(covenant, reports=rows.values(), awards=awards)
    for warning in bloc.warnings:
        print(warning, file=sys.stderr)
    for fact in facts_of(cr.score(bloc)):
        announce(fact)
