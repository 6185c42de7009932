"""Writes out a covenant for one unit, so that the independent scorer meets nothing but criteria with lines.

Headings, copies, slots, indicators and ready criteria go. Each line gets its id, its target and the keys it inherits.
"""

from __future__ import annotations

from fractions import Fraction

EFFECTS = ("award", "penalty", "bonus", "veto")  # in the order in which `only_if` looks at them
GROUPS = ("best_of", "mean", "sum")
INHERITED = ("when_missing", "when_invalid")
TASK_RATES = ("work.quantity", "work.quality", "work.progress")  # the drawn list of tasks is called `work`
RULE_FOR_A_MISS = {"nothing": "core.target_met", "proportion": "core.towards_target", "ratio": "core.target_ratio"}
# The part and the whole of two ready indicators, as `covenant-rules rules NAME` tells them.
READY = {
    "police.wanted": ("police.wanted_caught", "police.wanted"),
    "courts.civil_settlement": ("courts.civil_settled", "courts.civil_accepted"),
}


def only(mapping, keys):
    return {key: mapping[key] for key in keys if key in mapping}


def without(mapping, keys):
    return {key: value for key, value in mapping.items() if key not in keys}


def group_kind(line):
    return next((key for key in GROUPS if key in line), None)


def members(line):
    return line.get(group_kind(line), [])


def effect(line):
    if members(line):
        return effect(members(line)[0])
    return next(key for key in EFFECTS if key in line)


def single_lines(lines):
    """Yield the lines that have a rule, those inside groups too."""
    for line in lines:
        if members(line):
            yield from single_lines(members(line))
        else:
            yield line


def inputs_of(ruled):
    """Return the sources that a line or a rule's figure reads, under `from` and under `with`."""
    settings = [setting for setting in ruled.get("with", {}).values() if isinstance(setting, dict)]
    return [*ruled.get("from", {}).values(), *(setting["from"] for setting in settings if "from" in setting)]


def operands(source, measures):
    """Return the sources from which *source* is computed directly."""
    if isinstance(source, str):
        measure = measures.get(source, {})
        if "rule" in measure:
            return inputs_of(measure)
        return [measure["from"]] if "from" in measure else []
    if "ratio" in source:
        return [source["ratio"]["of"], source["ratio"]["to"]]
    if "bloc" in source:
        return [source["of"]]
    (listed,) = source.values()
    return list(listed)


def nested(sources, measures):
    """Yield *sources* and all the sources inside them."""
    for source in sources:
        yield source
        yield from nested(operands(source, measures), measures)


def is_of_the_bloc(source):
    return isinstance(source, dict) and "bloc" in source


def is_rate(source, measures):
    if isinstance(source, str) and "unit" in measures.get(source, {}):
        return measures[source]["unit"] == "percent"
    if isinstance(source, str) and source not in measures:
        return source in TASK_RATES
    if isinstance(source, dict) and "ratio" in source:
        return True
    return is_rate(operands(source, measures)[0], measures)


def renamed(value, names):
    """Return a part of a criterion with other measures in it. No drawn measure is called like a key or a setting."""
    if isinstance(value, dict):
        return {names.get(key, key): renamed(inner, names) for key, inner in value.items()}
    if isinstance(value, list):
        return [renamed(inner, names) for inner in value]
    return names.get(value, value)


def under_headings(criteria):
    """Yield the criteria that are no headings."""
    for criterion in criteria:
        if "criteria" in criterion:
            yield from under_headings(criterion["criteria"])
        else:
            yield criterion


def copy_of(original, criterion):
    """Return a criterion with `like` as if it were written in full."""
    line_count = len(original.get("lines", []))
    line_ids = {f"{original['id']}/{n}": f"{criterion['id']}/{n}" for n in range(1, line_count + 1)}
    copied = renamed(without(original, ("valid",)), criterion.get("from", {}) | line_ids)
    return copied | without(criterion, ("like", "from"))


def filled(slot, registration):
    filling = registration.get("slots", {}).get(slot["id"])
    if filling is None:
        return slot
    return slot | filling | {"with": slot["registered"].get("with", {}) | filling.get("with", {})}


def work_behind(figure, measures):
    """Return the source that is 0 when a unit had nothing to do, or None if the figure is not made of ratios."""
    if figure in TASK_RATES:
        return "work.assigned"
    if isinstance(figure, str):
        measure = measures.get(figure, {})
        return work_behind(measure["from"], measures) if "from" in measure and "rule" not in measure else None
    if "ratio" in figure:
        return figure["ratio"]["to"]
    if "bloc" in figure or not all(work_behind(operand, measures) for operand in operands(figure, measures)):
        return None
    reported = [source for source in nested([figure], measures) if not operands(source, measures)]
    return {"greatest": ["work.assigned" if name in TASK_RATES else name for name in reported]}


def indicator_of(criterion, measures):
    """Return a criterion's indicator. That of a rate also has the `work` behind it."""
    if "indicator" in criterion:
        work = work_behind(criterion["indicator"]["figure"], measures)
        return criterion["indicator"] | ({"work": work} if work else {})
    part, whole = renamed(list(READY[criterion["use"]]), criterion.get("from", {}))
    rate = {"ratio": {"of": part, "to": whole, "if_zero": "100"}, "low": "0", "high": "100", "capped": "true"}
    return {"figure": rate, "better": "higher", "work": whole}


def indicator_lines(criterion, measures):
    """Return the scoring line of an indicator, and its bonus if it has one."""
    indicator, settings = indicator_of(criterion, measures), criterion["with"]
    against, points = settings.get("against"), Fraction(criterion["points"])
    if against in ("best", "mean"):
        best = "maximum" if indicator["better"] == "higher" else "minimum"
        compared = {"bloc": "mean"} if against == "mean" else {"bloc": best, **only(indicator, ["work"])}
        settings = {"below": "proportion", "target": {"from": compared | {"of": indicator["figure"]}}} | settings
    if criterion.get("combine") == "sum":
        points -= sum(Fraction(line["points"]) for line in criterion["lines"] if effect(line) == "award")
    shared = {
        "with": {"target": settings["target"], "better": indicator["better"]},
        "from": {"actual": indicator["figure"]},
        "registered_as": criterion["id"],
        **only(indicator, ["work"]),
    }
    rule = "core.against_leader" if against == "leader" else RULE_FOR_A_MISS[settings.get("below", "nothing")]
    award = shared | {"award": rule, "points": points}
    if "each" not in settings:
        return [award]

    step = settings.get("per", "1")
    is_relative = settings.get("counted") == "relative"
    if step.endswith("%") and not is_rate(indicator["figure"], measures):
        is_relative = True
    steps = {
        "per": step.removesuffix("%"),
        "each": in_points(settings["each"], criterion),
        "steps_of": settings.get("steps_of", "part"),
    }
    bonus = shared | {
        "bonus": "core.exceed_relative" if is_relative else "core.exceed_points",
        "with": shared["with"] | steps,
        "only_if": "full",
    }
    if "most" in settings:
        bonus["at_most"] = in_points(settings["most"], criterion)
    return [award, bonus]


def in_points(amount, criterion):
    if amount.endswith("%"):
        return Fraction(amount.removesuffix("%")) * Fraction(criterion["points"]) / 100
    return Fraction(amount)


def lines_of(criterion, measures):
    name = criterion["id"]
    if "rule" in criterion:
        return [{"id": name, "award": criterion["rule"], **only(criterion, ("with", "from", "round_to"))}]
    if "graded" in criterion:
        return [{"id": name, "award": "core.graded", "from": {"given": name}}]
    if "indicator" in criterion or "use" in criterion:
        return indicator_lines(criterion, measures) + criterion.get("lines", [])
    return criterion.get("lines", [])


def placed(value, place):
    """Return a line or measure whose figures of the bloc say where they are written.

    Two that compare the same unnamed formula in different lines may leave out different units.
    """
    if isinstance(value, list):
        return [placed(inner, place) for inner in value]
    if is_of_the_bloc(value):
        return value | {"place": place}
    return {key: placed(inner, place) for key, inner in value.items()} if isinstance(value, dict) else value


def completed(lines, prefix, inherited, targets):
    """Yield *lines* with their ids, the keys that they inherit and the settings that the unit registered."""
    for n, written in enumerate(lines, 1):
        line = {"id": f"{prefix}{n}", **inherited, **written}
        if kind := group_kind(line):
            line[kind] = list(completed(line[kind], line["id"] + ".", inherited, targets))
        else:
            line["with"] = line.get("with", {}) | targets.get(line.get("registered_as", line["id"]), {})
            line = placed(line, line["id"])
        yield line


def written_out(covenant, registrations, registration):
    """Return the covenant as it holds for the unit with this *registration*."""
    measures = covenant.get("measures", {}) | registrations.get("measures", {})
    measures |= {name: placed(measure, f"measure {name}") for name, measure in measures.items() if "from" in measure}
    earlier, contents = {}, []
    for content in covenant["contents"]:
        criteria = []
        for written in under_headings(content["criteria"]):
            criterion = copy_of(earlier[written["like"]], written) if "like" in written else written
            earlier[criterion["id"]] = criterion
            if "registered" in criterion:
                criterion = filled(criterion, registration)
            if "indicator" in criterion and "with" not in criterion:
                continue  # a figure for information changes no result
            inherited = only(covenant | content | criterion, INHERITED)
            lines = lines_of(criterion, measures)
            lines = completed(lines, criterion["id"] + "/", inherited, registration.get("targets", {}))
            criteria.append(criterion | {"lines": list(lines)})
        contents.append(content | {"criteria": criteria})
    return covenant | {"measures": measures, "contents": contents}


def criteria_of(sheet):
    return [criterion for content in sheet["contents"] for criterion in content["criteria"]]
