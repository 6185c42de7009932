"""A drawn year in which every unit has one percentage in all criteria, so that no exemption should matter."""

from copy import deepcopy
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.language import exact_text
from covenant_rules._testing.years.covenant import nodes_of, standard_points
from covenant_rules._testing.years.periods import with_days_of_mergers
from covenant_rules._testing.years.reports import existed
from covenant_rules._testing.years.year import report_row

PROBE = "probe"
RATES = ("50", "75", "100")
RATE = {"title": "Tỷ lệ chung", "unit": "percent", "low": 0, "high": 100}


def with_even_results(year, tape):
    """Return *year* with its tree, periods, units and policy, but one rule in every criterion and no caps."""
    covenant = {key: value for key, value in deepcopy(year.covenant).items() if key not in ("limits", "posts", "scale")}
    covenant["rounding"] = {"decimals": 2, "mode": "half_up", "at": "total"}
    covenant["measures"]["rate"] = RATE
    covenant["contents"] = [even_content(content, covenant["combine"], tape) for content in covenant["contents"]]
    if covenant["combine"] == "mean":  # a mean of unequal contents must say what it comes to
        covenant["scale"] = standard_points(covenant["contents"], "mean")
    nodes = list(nodes_of(covenant))
    covenant["ranking"]["tie_breakers"].insert(0, {"points": tape.of(nodes)["id"]})
    units = [
        {key: value for key, value in unit.items() if key not in ("slots", "targets", "profile", "post")}
        for unit in year.registrations["units"]
    ]
    rows = [row for row in year.rows if is_still_known(row["measure"], covenant)]
    reporting_units = units
    if "periods" in covenant:
        reporting_units = with_days_of_mergers(covenant, units)
    for unit in reporting_units:
        rate = tape.of(RATES)
        keys = [f"rate@{period['id']}" for period in covenant.get("periods", ()) if existed(unit, period)]
        rows += [report_row(unit["unit"], key, rate) for key in (keys if "periods" in covenant else ["rate"])]
    registrations = {"covenant": covenant["covenant"], "units": units}
    return evolve(year, covenant=covenant, registrations=registrations, rows=rows, awards=with_probes(year, nodes))


def is_still_known(key, covenant):
    name = key.removeprefix("not_applicable:").partition("@")[0]
    # The criteria that showed `flags` only for information are gone, so a merged unit's own would be in doubt.
    return not name or (name in covenant["measures"] and name != "flags")


def even_content(content, around, tape):
    combine = content.get("combine", "sum")
    criteria = []
    for drawn in nodes_of(content):
        # In a mean or a choice, one percentage means the same points.
        points = int(drawn["points"]) if combine == "sum" else 4
        criteria.append(
            even_node(drawn, [around, combine], tape)
            | {"points": points, "rule": "core.percentage", "from": {"value": "rate"}}
        )
    return even_node(content, [around], tape) | {
        "points": standard_points(criteria, combine),
        "combine": combine,
        "criteria": criteria,
    }


def even_node(drawn, around, tape):
    """Return a node that may be left out; `full` and `zero` are meant to change a result."""
    treatments = ["drop"]
    if around[-1] == "sum":
        treatments.append("rescale")
    if set(around) == {"sum"}:
        treatments.append("rescale_sheet")
    return {key: drawn[key] for key in ("id", "title", "weight") if key in drawn} | {
        "not_applicable": tape.of(treatments)
    }


def with_probes(year, nodes):
    """Return the policy with an award for each kind of limit on each part, and vetoes for less than any unit has."""
    policy = deepcopy(year.awards) or {"covenant": year.covenant["covenant"], "compare": "exact", "awards": []}
    conditions = [{"weakest": {"of": level, "is": ">= 75"}} for level in ("contents", "criteria")]
    failings = []
    for node in nodes:
        conditions.append({"percent": {"of": node["id"], "is": ">= 75"}})
        conditions.append({"points": {"of": node["id"], "is": f"< {exact_text(Fraction(3, 4) * node['points'])}"}})
        failings.append({"percent": {"of": node["id"], "is": "< 50"}})
        failings.append(
            {"not": {"points": {"of": node["id"], "is": f">= {exact_text(Fraction(1, 2) * node['points'])}"}}}
        )
    for number, condition in enumerate(conditions):
        policy["awards"].append(
            {"id": f"{PROBE}-{number}", "title": f"Probe {number}", "when": [condition], "quota": {"at_most": "none"}}
        )
    policy.setdefault("vetoes", []).append({"id": "weak", "title": "Weak", "when": [{"any": failings}]})
    return policy
