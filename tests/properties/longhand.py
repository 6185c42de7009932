"""Rewrites the documents of a year without their short forms, as the manual explains each. The steps work in place."""

from copy import deepcopy
from fractions import Fraction

from attrs import evolve

from covenant_rules._testing.years.covenant import nodes_of
from covenant_rules._testing.years.drawing import REASON
from covenant_rules._testing.years.year import report_row

GROUPS = ("lines", "sum", "mean", "best_of")


def copy_of(year):
    names = ("covenant", "registrations", "awards", "rows")
    return evolve(year, **{name: deepcopy(getattr(year, name)) for name in names})


def mappings_in(value):
    """Yield every dict in a document, each before those inside it."""
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for inner in value:
            yield from mappings_in(inner)


def lines_of(parent):
    """Yield the lines of a criterion, a filling or a group, without the groups among them."""
    for key in GROUPS:
        for line in parent.get(key, ()):
            yield from lines_of(line) if line.keys() & GROUPS else [line]


def renamed(source, names):
    """Return a source, or the `from` of a line, with other measures in place of *names*."""
    if isinstance(source, list):
        return [renamed(inner, names) for inner in source]
    if isinstance(source, dict):
        return {names.get(key, key): renamed(inner, names) for key, inner in source.items()}
    return names.get(source, source)


def write_out_copies(year):
    criteria = {node["id"]: node for node in nodes_of(year.covenant)}
    for criterion in criteria.values():
        if "like" not in criterion:
            continue
        original = deepcopy(criteria[criterion.pop("like")])
        names = criterion.pop("from", {})
        for mapping in mappings_in(original):
            for key in mapping.keys() & ("from", "figure"):
                mapping[key] = renamed(mapping[key], names)
        criterion.update(original | criterion)


def write_out_profiles(year):
    slots = [node["id"] for node in nodes_of(year.covenant) if "registered" in node]
    for unit in year.registrations["units"]:
        if "profile" in unit:
            sector, _, profile = unit.pop("profile").partition(".")
            for slot, filling in zip(slots, year.registry.sectors[sector].profiles[profile].slots, strict=False):
                unit.setdefault("slots", {})[slot] = {"title": profile, **filling}


def write_out_inherited_keys(year):
    """Put `when_missing` and `when_invalid` on each line, or on the criterion or filling that is its own line."""
    for content in year.covenant["contents"]:
        when_missing = content.pop("when_missing", year.covenant["when_missing"])
        for criterion in nodes_of(content):
            for scoring in scorings_of(criterion, year):
                scoring.setdefault("when_missing", when_missing)
                if "lines" in scoring:
                    inherited = {key: scoring.pop(key) for key in ("when_missing", "when_invalid") if key in scoring}
                    for line in lines_of(scoring):
                        line.update(inherited | line)


def scorings_of(criterion, year):
    """Return the fillings of a slot, nothing for a figure for information, and else the criterion itself."""
    if "registered" in criterion:
        slots = [unit.get("slots", {}) for unit in year.registrations["units"]]
        return [fillings[criterion["id"]] for fillings in slots if criterion["id"] in fillings]
    return [criterion] if criterion["points"] else []


def write_out_mergers(year):
    """Let each merged unit report what follows from its predecessors, unless one of them lacks the figure."""
    measures = year.covenant["measures"] | year.registrations.get("measures", {})
    values = {(row["unit"], row["measure"]): row["value"] for row in year.rows}
    accepted = {(unit, key): value for (unit, key), value in values.items() if (unit, f"invalid:{key}") not in values}
    units = year.registrations["units"]
    for unit in (unit for unit in units if "merged_from" in unit):
        for key in dict.fromkeys(key for _, key in values):
            measure = measures.get(key.partition("@")[0], {})
            texts = {former: accepted.get((former, key)) for former in unit["merged_from"]}
            if "merge" in measure and None not in texts.values() and (unit["unit"], key) not in values:
                year.rows.append(report_row(unit["unit"], key, merged_text(measure, texts, unit)))
        for key in ("merged_from", "shares", "former_names"):
            unit.pop(key, None)
    registered = {unit["unit"] for unit in units}
    year.rows[:] = [row for row in year.rows if row["unit"] in registered]


def merged_text(measure, texts, unit):
    if measure["unit"] not in ("level", "yes_no", "date"):
        return merged_figure(measure["merge"], {former: Fraction(text) for former, text in texts.items()}, unit)
    # Dates, and `no` and `yes`, stand in their order as text.
    ordered = sorted(texts.values(), key=measure["names"].index if "names" in measure else None)
    return ordered[-1] if measure["merge"] == "maximum" else ordered[0]


def merged_figure(merge, figures, unit):
    """Return the figure of a merged *unit* from the *figures* of its predecessors, by their ids."""
    if merge in ("minimum", "maximum"):
        return min(figures.values()) if merge == "minimum" else max(figures.values())
    shares = {former: Fraction(unit.get("shares", {}).get(former, 100), 100) for former in figures}
    total = sum(shares[former] * figure for former, figure in figures.items())
    return total if merge == "sum" else total / sum(shares.values())


def write_out_emptied_contents(year):
    """Exempt a unit from a content if it is exempt from all its criteria, and others make up for each of them."""
    for content in year.covenant["contents"]:
        criteria = list(nodes_of(content))
        is_mean_in_no_sum = content.get("combine") in ("mean", "best_of") and year.covenant["combine"] != "sum"
        treatments = ("drop",) if is_mean_in_no_sum else ("rescale", "rescale_sheet")
        is_made_up_for = all(criterion.get("not_applicable") in treatments for criterion in criteria)
        if not is_made_up_for or content.keys() & ("not_applicable", "limits"):
            continue
        exemptions = {f"not_applicable:{criterion['id']}" for criterion in criteria}
        for unit in year.registrations["units"]:
            keys = {row["measure"] for row in year.rows if row["unit"] == unit["unit"]}
            is_agreed = any(key.partition("@")[0] == f"agreed:{content['id']}" for key in keys)
            if exemptions <= keys and not is_agreed:
                # A mean makes up for a part by leaving it out.
                content["not_applicable"] = "rescale" if year.covenant["combine"] == "sum" else "drop"
                year.rows.append(report_row(unit["unit"], f"not_applicable:{content['id']}", "yes", REASON))


def write_out_named_conditions(year):
    conditions = {condition["id"]: condition["when"] for condition in (year.awards or {}).pop("conditions", ())}
    for award in (year.awards or {}).get("awards", ()):
        if award.get("to") == "people":
            ask_of_their_unit(award["when"])
    for condition in mappings_in(year.awards):
        if condition.get("holds") in conditions:
            condition["all"] = deepcopy(conditions[condition.pop("holds")])


def ask_of_their_unit(conditions):
    """Put `unit` before each named condition on a person, since it tests the person's unit."""
    for condition in conditions:
        if "holds" in condition:
            condition["unit"] = {"holds": condition.pop("holds")}
        elif "not" in condition:
            ask_of_their_unit([condition["not"]])
        else:
            ask_of_their_unit(condition.get("all") or condition.get("any") or ())


def write_out_equal_quotas(year):
    """Write one amount for all classes as `within: unit`, where only the people of units with a class compete."""
    for award in (year.awards or {}).get("awards", ()):
        quota = award["quota"]
        if "by_class" not in quota or {"unit": {"class": list(quota["by_class"])}} not in award["when"]:
            continue
        first, *others = quota["by_class"].values()
        if all(amount == first for amount in others):
            del quota["by_class"]
            quota.update(first, within="unit")


STEPS = (
    write_out_copies,
    write_out_profiles,
    write_out_inherited_keys,
    write_out_mergers,
    write_out_emptied_contents,
    write_out_named_conditions,
    write_out_equal_quotas,
)


def longhand_of(year, steps=STEPS):
    year = copy_of(year)
    for step in steps:
        step(year)
    return year
