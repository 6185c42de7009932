"""The law that no decision is ignored.

A *decision* is a row of agreed points, a waiver or an exemption. It moves the unit's result when it is changed or
removed, or is absorbed, or is refused, or falls in a period of leave. The rows that might count in its place are its
*rivals*.
"""

from tests.properties.act_laws import Verdict
from tests.properties.colliding_rows import kind_of, lines_in, name_of, period_of
from tests.properties.written_years import Year, parts_of

import covenant_rules as cr

DECISIONS = ("agreed", "waiver", "not_applicable")
FAR_POINTS = (-50, 150)


def judge_decisions(year, unit):
    """Yield a verdict on each decision about a unit."""
    own = [row for row in year.rows if row["unit"] == unit and row["stage"] == year.standings.stage]
    entered = [row for row in own if kind_of(row) in (*DECISIONS, "points") and row["value"] != "no"]
    listed = ", ".join(f"{row['measure']} {row['value']}" for row in entered)
    for row in entered:
        if kind_of(row) in DECISIONS:
            rivals = [other for other in entered if other is not row and _is_rival(year, other, row)]
            yield Verdict(*_judge(year, row, rivals), f"{unit}, {row['measure']} among {listed}")


def judge_late_waiver(year, part, criterion):
    """Judge a waiver in *criterion* that comes after a meeting confirmed what *part* earns, in place of a blank rate.

    The year has all its figures, so it shows the total that the unit is due.
    """
    (unit,) = (result.unit for result in year.standings)
    rate, penalty, _bonus = (line["id"] for line in criterion["lines"])
    entry = {"unit": unit, "stage": year.standings.stage, "note": "The meeting"}
    waiver = entry | {"measure": f"waiver:{penalty}", "value": "The council"}
    due = _cards(year, [*year.rows, waiver], unit)[""].total
    agreed = [
        entry
        | {"measure": f"agreed:{part['id']}@{period}".removesuffix("@"), "value": card.score(part["id"]).points.exact}
        for period, card in ((period, standings[unit].card) for period, standings in year.by_period.items())
    ]
    figures = [row for row in year.rows if name_of(row) != rate]
    try:
        entered = Year(year.covenant, year.signed, [*figures, *agreed, waiver], year.read)
    except cr.CovenantError as error:
        is_collision = {problem.code for problem in error.diagnostics} == {"E508"}
        return Verdict("refused" if is_collision else "broken", "a waiver under confirmed points", error.text("en"))
    counted = entered.standings[unit].card.total
    example = f"{counted} for {due}, with {waiver['measure']} under agreed:{part['id']}"
    if not any(row["value"] for row in year.rows if name_of(row) == penalty):
        return Verdict("held", "waives nothing", example)
    if counted == due:
        return Verdict("held", "gives the total that is due", example)
    return Verdict("broken", "a waiver under confirmed points", example)


def _is_rival(year, row, decision):
    """Say whether *row* is for the same time as a *decision*, and about its part or the content around that."""
    if period_of(decision) and period_of(row) not in ("", period_of(decision)):
        return False
    is_around = name_of(row) in _parts_around(year, decision)
    if kind_of(decision) != "agreed":
        # An exemption or leave is no rival of a waiver or another exemption, since nothing is then taken or assessed.
        return is_around and kind_of(row) in ("agreed", "points")
    if name_of(row) == name_of(decision):
        # Points for a part are stronger than its own exemption, and those for a period than those for the year.
        return kind_of(row) in ("agreed", "points") and bool(period_of(row))
    is_leave = not name_of(row)
    return (is_around or is_leave) and kind_of(row) != "waiver"


def _parts_around(year, decision):
    """Return the ids of the criterion and the content that a decision is about, or lies in."""
    covenant, _ = year.signed_by(decision["unit"])
    around = set()
    for part in parts_of(covenant):
        inside = lines_in(year, part) if kind_of(decision) == "waiver" else []
        names = [line.id for line in inside] or [each["id"] for each in (part, *part.get("criteria", []))]
        if name_of(decision) in names:
            around.add(part["id"])
    return around


def _judge(year, decision, rivals):
    """Return the outcome and its reason. A decision is ignored if it would move more periods without its rivals."""
    unit = decision["unit"]
    moved = _periods_moved(year, year.rows, decision)
    ignoring = _ignoring_rows(year, decision, rivals, moved)
    if not ignoring:
        return "held", "moves the result" if moved else "is absorbed by a limit, or changes nothing anyway"
    if _is_refused_if_changed(year, decision):
        return "held", "agrees with the rows above it, which would be refused beside another number"
    if any(not name_of(row) for row in ignoring):
        return "held", "is set aside by leave"
    if any(
        row["measure"].startswith(f"{decision['measure']}@") for row in year.rows if kind_of(row) == "not_applicable"
    ):
        return "held", "holds outside a meeting's exception, where a period's row says the same"
    if _equals_its_periods(year, decision, ignoring):
        return "held", "is absorbed by its periods, whose mean is equal"
    counted = year.standings[unit].card.total
    if freed := _cards(year, _without(year.rows, ignoring), unit).get(""):
        # Points may stand for figures that are missing, but an exemption may not.
        are_points = all(kind_of(row) != "not_applicable" for row in ignoring)
        may_be_of_blanks = are_points and counted.within(freed.total)
        if counted == freed.total or (may_be_of_blanks and not _fits_time_before(year, decision, ignoring, freed)):
            return "held", "is absorbed by rows that give an equal total"
    if _is_equal_in_its_periods(year, decision, ignoring):
        return "held", "is absorbed by rows that give an equal total in each period where it matters"
    above = " and ".join(sorted({_describe(year, row) for row in ignoring}))
    reason = f"{_describe(year, decision)}, {'in part ' if moved else ''}under {above}"
    return "broken", reason


def _is_equal_in_its_periods(year, decision, ignoring):
    rows = _without(year.rows, ignoring)
    counted, freed = (_cards(year, each, decision["unit"]) for each in (year.rows, rows))
    periods = _periods_moved(year, rows, decision) - {""}
    return bool(periods and freed) and all(counted[period].total == freed[period].total for period in periods)


def _is_refused_if_changed(year, decision):
    others = [row for row in year.rows if row is not decision]
    changed = ([*others, decision | {"value": points}] for points in FAR_POINTS)
    return kind_of(decision) == "agreed" and not any(_cards(year, rows, decision["unit"]) for rows in changed)


def _fits_time_before(year, decision, ignoring, freed):
    """Say whether a waiver or an exemption raises the highest possible total, while the total fits the former one.

    *freed* is the unit's card without the *ignoring* rows.
    """
    unit = decision["unit"]
    before = _cards(year, _without(year.rows, [decision, *ignoring]), unit).get("")
    if kind_of(decision) == "agreed" or before is None or before.total.high is None:
        return False
    up_to_former_highest = cr.Interval(None, before.total.high)
    counted = year.standings[unit].card.total
    return counted.within(up_to_former_highest) and not freed.total.within(up_to_former_highest)


def _ignoring_rows(year, decision, rivals, moved):
    """Return the rivals without which a decision would move more periods than it has *moved*.

    A decision that counts at all may have exceptions, by a meeting or an exemption. Stated points make none.
    """
    attempts = [("points",)] if moved else [("points", "agreed"), ("points", *DECISIONS)]
    for kinds in attempts:
        dropped = [row for row in rivals if kind_of(row) in kinds]
        if dropped and _periods_moved(year, _without(year.rows, dropped), decision) - moved:
            return dropped
    return []


def _equals_its_periods(year, decision, ignoring):
    """Say whether points for the year lie only under the same part's points for periods, and the part has as many."""
    name = name_of(decision)
    if kind_of(decision) != "agreed" or any(name_of(row) != name for row in ignoring):
        return False
    return year.standings[decision["unit"]].card.score(name).points.exact == decision["value"]


def _without(rows, dropped):
    return [row for row in rows if row not in dropped]


def _describe(year, row):
    if kind_of(row) == "waiver":
        return "a waiver"
    if not name_of(row):
        return "leave"
    is_content = any(content["id"] == name_of(row) for content in year.covenant["contents"])
    return f"{kind_of(row)}:{'CONTENT' if is_content else 'CRITERION'}"


def _cards(year, rows, unit):
    """Return the unit's card for the year, called "", and for each period; none if these rows are refused."""
    try:
        bloc = year.read(rows)
    except cr.CovenantError:
        return {}
    periods = ["", *(period["id"] for period in year.covenant.get("periods", []))]
    return {period: cr.score(bloc, period=period or None)[unit].card for period in periods}


def _periods_moved(year, rows, decision):
    """Return the periods whose result changes with the decision. Agreed points are cut and raised far."""

    def results(changed):
        cards = _cards(year, changed, decision["unit"])
        return {period: (card.unrounded, card.vetoes) for period, card in cards.items() if card.is_classified}

    others = [row for row in rows if row is not decision]
    if kind_of(decision) == "agreed":
        first, second = (results([*others, decision | {"value": points}]) for points in FAR_POINTS)
    else:
        first, second = results(rows), results(others)
    return {period for period in first | second if first.get(period) != second.get(period)}
