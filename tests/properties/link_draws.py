"""Small years whose `links.yaml` draws every deciding key, and whose sources have gaps of every kind.

All have one covenant, in which the figures `x` and `y` earn as many points as they say, and `z` earns none.
The linking year takes `x`, the group `chosen`, earlier flags and vetoes from the sources `s` and `t`.
"""

from attrs import evolve
from tests.support.years import core

from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._testing.years.covenant import ROUNDING_MODES
from covenant_rules._testing.years.drawing import REASON, Drawing
from covenant_rules._testing.years.links import AGGREGATES
from covenant_rules._testing.years.year import BlocYear, report_row

MOST = 1000  # of each figure, and so of each criterion
CRITERIA = {"x": "1.1", "y": "1.2"}
HALF_YEARS = {"h1": ("01-01", "06-30"), "h2": ("07-01", "12-31")}
TREATMENTS = ("pending", "zero", "zero", "not_classified")
KINDS = ("figure", "figure", "total", "part", "rank", "decision", "decision")  # of results
BOTH_HALVES = "h1..h2"
TITLES = {"a": "An", "b": "Bình", "c": "Cẩm", "d": "Dương", "q": "Quế", "new": "Mới", "body": "Sở", "heir": "Kế"}


def periods_of(year):
    return [period["id"] for period in year.covenant.get("periods", ())] or [None]


def award(name, *when, **keys):
    return {"id": name, "title": name.title(), "when": list(when), "quota": {"at_most": "none"}, **keys}


def registration(unit, **keys):
    return {"unit": unit, "title": TITLES[unit], **keys}


def draw_linking_year(tape):
    drawing = Drawing(tape, core(), frozenset())
    has_periods = tape.one_in(2)
    number = tape.of((2025, 2026))
    sources = {"s": draw_source(drawing, number, ["a", "b", "c", "q"], has_periods)}
    if tape.one_in(6):
        return with_a_head(drawing, sources["s"])
    if tape.one_in(4):
        sources["t"] = draw_source(drawing, number, tape.of((["d"], ["d", "a"])), has_periods)

    units, match = draw_units(drawing)
    links = {"sources": {name: draw_source_keys(drawing) for name in sources}}
    links["sources"]["s"]["match"] = match
    has_several = "body" in match or "t" in sources
    # Only figures are merged, so a year with a merger takes them more often.
    has_merger = any("merged_from" in unit for unit in units)
    kinds = ("figure",) if has_merger and not tape.one_in(4) else KINDS
    links["figures"] = {"x": draw_figure_link(drawing, list(sources), kinds, has_periods, has_several)}
    links["groups"] = {"chosen": draw_group_link(drawing, list(sources), has_periods, has_several)}
    if "t" in sources:
        links |= drawing.optional(once_in=2, units=[["t"]])
    policy = draw_policy(drawing, ["b"])
    policy["awards"] += [
        award("member", {"group": "chosen"}),
        award("again", {"earlier": {"award": "flag", "within": 1}}),
    ]
    policy["facts"] |= {"groups": {}, "earlier": []}
    # The manual does not say whose earlier awards a unit has that stands for several.
    if number == 2025 and "body" not in match:
        earlier = drawing.optional(once_in=2, earlier=[["s"]])
        if not has_merger:  # or `match` would have to say whether awards are inherited
            links |= earlier
    state_unclear_vetoes(links, is_same_year=number == 2026)

    covenant = draw_covenant(drawing, 2026, has_periods) | {"when_missing": tape.of(("zero", "not_classified"))}
    year = BlocYear(covenant, {"covenant": "c", "units": units}, policy, [], [], core(), links=links, sources=sources)
    keys = [id_at_period("y", period) for period in periods_of(year)]
    rows = [report_row(unit["unit"], key, "1") | {"stage": "final"} for unit in units for key in keys]
    return evolve(year, rows=rows)


def state_unclear_vetoes(links, *, is_same_year):
    """Write `vetoes: false` for each source whose use leaves open whether its vetoes count."""
    gives_places = links["figures"]["x"]["take"] == "rank"
    gives_places |= links["groups"]["chosen"]["take"] in ("rank", "points", "percent")
    for name, keys in links["sources"].items():
        if name not in links.get("units", ()) and gives_places != is_same_year:
            keys.setdefault("vetoes", False)


def draw_units(drawing):
    """Return the registrations of the linking year, and the `match` of the source `s`."""
    tape = drawing.tape
    units = {unit: registration(unit) for unit in ("a", "b", "new")}
    match = drawing.optional(once_in=5, b=[[]])
    shares = drawing.optional(shares=[{"q": 50}])
    match tape.of(("absorbed", "absorbed", "merged", "renumbered", "succeeded")):
        case "absorbed":
            units["a"] |= {"merged_from": ["q"], **shares}
        case "merged":
            units["new"] |= {"merged_from": ["c", "q"], **shares}
        case "renumbered":
            units["heir"] = registration("heir", title=TITLES["c"])
        case "succeeded":
            units["heir"] = registration("heir")
            match["heir"] = ["c"]
    if tape.one_in(3):
        units["body"] = registration("body")
        match["body"] = tape.of(("all", ["a", "b"], ["a", "c", "q"]))
    return list(units.values()), match


def with_a_head(drawing, year):
    """Return *year* with a further unit, `body`, which takes its `x` from the others."""
    link = draw_figure_link(drawing, ["staff"], KINDS, "periods" in year.covenant, has_several=True)
    link.pop("default", None)  # the staff would get it too, and they report `x`
    if link["take"] in ("rank", "award"):  # these depend on the head's own result
        link = {"from": ["staff"], "take": "points", "over": "mean", "rounding": "half_up"}
    staff = {"path": ".", "match": {"body": drawing.tape.of(("all", ["a", "b"]))}}
    units = [*year.registrations["units"], registration("body")]
    rows = [report_row("body", id_at_period("y", period), "1") | {"stage": "final"} for period in periods_of(year)]
    return evolve(
        year,
        registrations={"covenant": "c", "units": units},
        rows=[*year.rows, *rows],
        links={"sources": {"staff": staff}, "figures": {"x": link}},
    )


def draw_source_keys(drawing):
    keys = drawing.optional(vetoes=[True, False], stage=["final", "self"])
    return keys | {"mergers": not drawing.tape.one_in(4)}


def draw_result(drawing, kinds, periods):
    """Return what a link takes, and a band that parts the units by it."""
    tape = drawing.tape
    kind = tape.of(kinds)
    take, band = tape.of((("points", ">= 20"), ("percent", ">= 2")))
    period = {"period": tape.of(periods)} if periods else {}
    if kind == "figure":
        return {"take": "figure", "of": tape.of(("x", "x", "y", "z")), **period}, ">= 20"
    if kind == "total":
        return {"take": take, **tape.of((period, {}))}, band
    if kind == "part":
        return {"take": take, "of": tape.of(("1.1", "1.2", "1"))}, band
    if kind == "rank":
        return {"take": "rank"}, ">= 2"
    medals = {"take": "award", "of": ["medal"], "among": tape.of(("people", "leaders", "non_leaders"))}
    classes = {"take": "class", "of": tape.of((["good"], ["good", "poor"]))}
    return tape.of((medals, classes, {"take": "award", "of": ["flag"]})), ">= 1"


def draw_figure_link(drawing, sources, kinds, has_periods, has_several):
    tape = drawing.tape
    result, band = draw_result(drawing, kinds, ("each", "each", "h1") if has_periods else ())
    link = {"from": sources, **result, "rounding": tape.of(ROUNDING_MODES)}
    link |= drawing.optional(once_in=2, default=[7]) | drawing.optional(once_in=8, stages=[["final"], ["half_year"]])
    ways = AGGREGATES
    if tape.one_in(5):
        link["is"] = band
        ways = (*ways, "percent")
    if has_several or tape.one_in(5):
        link["over"] = tape.of(ways)
    if has_periods and link["take"] == "figure" and "is" not in link and tape.one_in(3):
        link |= {"period": BOTH_HALVES, "over": "sum"}
    return link


def draw_group_link(drawing, sources, has_periods, has_several):
    result, band = draw_result(drawing, KINDS, list(HALF_YEARS) if has_periods else ())
    link = {"from": sources, **result, "is": band}
    if has_several:
        link["over"] = drawing.tape.of(("minimum", "maximum"))
    return link


def draw_source(drawing, number, names, has_periods):
    units = [registration(name) for name in names]
    for unit in drawing.subset(units[1:], once_in=8):
        unit["active"] = {"from": drawing.tape.of((f"{number}-08-01", f"{number + 1}-01-01"))}
    for unit in drawing.subset(units, once_in=8):
        unit |= {"ranked": False, "because": REASON}
    periods = list(HALF_YEARS) if has_periods else [None]
    rows = [
        row | {"stage": stage}
        for stage in ("self", "final")
        for name in names
        for row in draw_rows(drawing, name, periods)
    ]
    covenant = draw_covenant(drawing, number, has_periods)
    return BlocYear(covenant, {"covenant": "c", "units": units}, draw_policy(drawing, names), rows, [], core())


def draw_rows(drawing, unit, periods):
    """Yield a unit's figures, also for a period of absence. Some are missing, rejected, exempt or overruled."""
    tape = drawing.tape
    decision = tape.of((None, None, None, None, ("agreed:1.1", "25"), ("not_applicable:1.1", "yes")))
    if decision:
        yield report_row(unit, *decision, REASON)
    if periods != [None] and tape.one_in(6):
        yield report_row(unit, "not_applicable:@h1", "yes", REASON)
    blank_once_in = {"x": 2 if decision else 7, "y": 30, "z": 10}
    for period in periods:
        for measure, once_in in blank_once_in.items():
            key = id_at_period(measure, period)
            if not tape.one_in(once_in):
                yield report_row(unit, key, tape.number(1, 40))
                if measure == "x" and tape.one_in(12):
                    yield report_row(unit, f"invalid:{key}", "yes", REASON)


def draw_covenant(drawing, number, has_periods):
    tape = drawing.tape
    quantity = {"unit": "number", "low": 0, "high": MOST, "decimals": 2}
    if not tape.one_in(6):
        quantity["merge"] = tape.of(AGGREGATES)
    rule = {"points": MOST, "rule": "core.achievement", "with": {"target": MOST}}
    criteria = [{"id": name, "title": name, **rule, "from": {"actual": measure}} for measure, name in CRITERIA.items()]
    criteria[0] |= {"not_applicable": "drop", "when_invalid": tape.of(TREATMENTS)}
    covenant = {
        "covenant": "c",
        "edition": str(number),
        "title": "Khối",
        "scale": 2 * MOST,
        "year": {"from": f"{number}-01-01", "to": f"{number}-12-31"},
        "rounding": {"decimals": 4, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": tape.of(TREATMENTS),
        "measures": {name: {"title": f"Số {name}", **quantity} for name in ("x", "y", "z")},
        "contents": [{"id": "1", "title": "Một", "points": 2 * MOST, "criteria": criteria}],
    }
    if has_periods:
        covenant["periods"] = [
            {"id": name, "title": name, "weight": 1, "valid": {"from": f"{number}-{first}", "to": f"{number}-{last}"}}
            for name, (first, last) in HALF_YEARS.items()
        ]
    return covenant


def draw_policy(drawing, units):
    tape = drawing.tape
    people = [{"person": f"p{n}", "title": f"P{n}", "unit": tape.of(units), "leader": n < 2} for n in range(5)]
    return {
        "covenant": "c",
        "compare": "rounded",
        "disqualification": "stay",
        "vetoed": "none",
        "classes": [
            {"id": "good", "title": "Tốt", "points": ">= 40"},
            {"id": "poor", "title": "Kém", "points": "< 40"},
        ],
        "awards": [award("flag", {"rank": "<= 2"}), award("thanks"), award("medal", to="people")],
        "vetoes": [{"id": "grave", "title": "Kỷ luật", "when": [{"violation": "any"}]}],
        "facts": {
            "violations": [{"unit": unit, "kind": "ky-luat"} for unit in drawing.subset(units, once_in=6)],
            "people": people,
            "proposed": {"medal": [person["person"] for person in people[1:]]},
        },
    }
