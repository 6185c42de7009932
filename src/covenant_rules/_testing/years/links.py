"""A random year whose `links.yaml` takes units, figures, groups and earlier awards from another drawn year.

That other year is the *source*. A *result* is something to take from it, such as `{"take": "rank"}`, and a *link* is
a result with the source's name and the way to combine several units' values, `over`. The new year is either a *twin*
of the source, or that of a *council* above its units.
"""

from __future__ import annotations

from attrs import evolve

from covenant_rules._testing.samples import Tape
from covenant_rules._testing.years.year import BlocYear, Document, report_row

SOURCE_NAME = "source"
REPORTED = "reported"
LIMIT = 10**15
AGGREGATES = ("sum", "mean", "minimum", "maximum")


def draw_linked_year(tape: Tape, source: BlocYear) -> BlocYear:
    """Draw a year that takes its evidence from *source*, which must be complete."""
    # A special row, such as `waiver:1.1/2`, has a colon. A figure may have a period, as in `m1@h1`.
    figures = (row["measure"] for row in source.rows if ":" not in row["measure"])
    measures = sorted({figure.partition("@")[0] for figure in figures})
    # A merged figure may have more decimals than its measure, so a twin could not take it.
    has_mergers = any("merged_from" in unit for unit in source.registrations["units"])
    if measures and not has_mergers and tape.one_in(2):
        stride = tape.of((1, 2, 3))  # every measure, or every second or third
        return _twin(source, measures[::stride])
    return _draw_council(tape, source)


def _twin(source: BlocYear, measures: list[str]) -> BlocYear:
    """Return *source* with *measures* linked instead of reported, so that links meet all its features."""
    link = {"from": SOURCE_NAME, "take": "figure"}
    if source.covenant.get("periods"):
        link["period"] = "each"
    links = {
        "sources": {SOURCE_NAME: {"path": SOURCE_NAME, "mergers": True}},
        "figures": {measure: link | {"of": measure} for measure in measures},
    }
    rows = [row for row in source.rows if row["measure"].partition("@")[0] not in measures]
    return evolve(source, rows=rows, links=links, sources={SOURCE_NAME: source})


def _draw_council(tape: Tape, source: BlocYear) -> BlocYear:
    """Draw the year of a council that ranks the units of *source* by their results there.

    It has two further units, `body` and `head`, which the source lacks. It is the same year as the source, or the next.
    """
    units = [unit["unit"] for unit in source.registrations["units"]]
    results = _results_of(source)
    links = _draw_links(tape, units, results)
    registered = ["body", "head"]
    rows = []
    if tape.one_in(2):  # the source's units come by a link
        links["units"] = SOURCE_NAME
    else:  # they are registered again, and all report a figure of their own
        registered += units
        rows = [report_row(unit, REPORTED, str(tape.below(4))) for unit in registered]
    if tape.one_in(2):
        _add_link_to_own_year(tape, links)
    measures = [*links["figures"], REPORTED] if rows else [*links["figures"]]
    covenant = _draw_covenant(tape, measures)
    # Each of these conditions becomes an award. `chosen` is a group whose members come by a link.
    conditions: list[Document] = [{"group": "chosen"}, {"not": {"group": "chosen"}}, {"rank": 1}]
    if tape.one_in(3):  # the same year as the source
        covenant["year"] = {"from": "2026-01-01", "to": "2026-12-31"}
    elif source.covenant.get("year", {}).get("from"):  # the next year, which knows earlier awards
        links["earlier"] = SOURCE_NAME
        conditions += [
            {"earlier": {"award": result["of"], "within": 3, "times": tape.of((1, 1, 2))}}
            for result in results
            if result["take"] in ("class", "award")
        ]
    policy = _draw_policy(tape, conditions)
    # Say whether the source's vetoes hold here too. That goes without saying where its units take part in their year.
    if tape.one_in(4) or "units" not in links or "earlier" in links:
        links["sources"][SOURCE_NAME]["vetoes"] = tape.one_in(2)
    members = [
        {"unit": unit, "title": f"Đơn vị {unit}", "signed": "2027-01-05"} for unit in registered
    ]
    return BlocYear(
        covenant,
        registrations={"covenant": "linked", "units": members},
        awards=policy,
        rows=rows,
        tasks=[],
        registry=source.registry,
        links=links,
        sources={SOURCE_NAME: source},
    )


def _add_link_to_own_year(tape: Tape, links: Document) -> None:
    """Let `head` take a figure from the points or the first award of its staff, who are units of the same year."""
    staff = tape.of(("all", ["body"]))
    links["sources"]["staff"] = {"path": ".", "match": {"head": staff}}
    link = _draw_link(tape, [{"take": "points"}, {"take": "award", "of": "a0"}])
    links["figures"]["staff"] = link | {"from": "staff"}


def _draw_policy(tape: Tape, conditions: list[Document]) -> Document:
    """Return the council's `awards.yaml`: an award for each of *conditions*, and perhaps one with a quota by group."""
    awards = [
        {"id": f"a{number}", "title": "Cờ", "when": [condition], "quota": {"at_most": "none"}}
        for number, condition in enumerate(conditions)
    ]
    if tape.one_in(2):
        half = {"percent": 50, "of": "group chosen", "rounding": "ceiling"}
        amount = tape.of((half, {"at_most": 1, "within": "group"}))
        quota = {"order": "points", "ties": "none", "unused": "lost", **amount}
        awards.append({"id": "by-group", "title": "Bằng khen", "when": [], "quota": quota})
    return {
        "covenant": "linked",
        "compare": "rounded",
        "awards": awards,
        "vetoes": [{"id": "grave", "title": "Kỷ luật", "when": [{"violation": "ky-luat"}]}],
        "facts": {"groups": {"north": []}, "violations": []},
    }


def _draw_links(tape: Tape, units: list[str], results: list[Document]) -> Document:
    """Return the council's `links.yaml`: three figures and the group `chosen`, each from one of *results*."""
    figures = {f"m{number}": _draw_link(tape, results) for number in range(3)}
    if tape.one_in(3):
        figures["m0"] |= {"stages": "final"}
    # The source's units whose results count for `body`: all, the first two, or the first and the last.
    match = {"body": tape.of(("all", units[:2], units[:1] + units[-1:])), "head": []}
    group = tape.of(results) | {"from": SOURCE_NAME, "is": ">= 1", "over": "maximum"}
    return {
        "sources": {SOURCE_NAME: {"path": SOURCE_NAME, "stage": "final", "match": match}},
        "figures": figures,
        "groups": {"chosen": group},
    }


def _results_of(source: BlocYear) -> list[Document]:
    """Return what a link can take from *source*: points, ranks, a period or some figures, classes and awards."""
    content = source.covenant["contents"][0]["id"]
    results: list[Document] = [{"take": "points"}, {"take": "rank"}]
    # A drawn content states the sum of all posts, so that a link to its points would be refused.
    takes = ("percent",) if "posts" in source.covenant else ("points", "percent")
    results += [{"take": take, "of": content} for take in takes]
    if periods := source.covenant.get("periods"):
        results.append({"take": "points", "period": periods[0]["id"]})
    else:
        measures = list(source.covenant.get("measures", {}))[:2]
        results += [{"take": "figure", "of": name, "is": "> 1"} for name in measures]
    policy = source.awards or {}
    results += [{"take": "class", "of": rule["id"]} for rule in policy.get("classes", ())]
    for rule in policy.get("awards", ()):
        award = {"take": "award", "of": rule["id"]}
        if rule.get("to") == "people":
            results += [award | {"among": among} for among in ("people", "leaders", "non_leaders")]
        else:
            results.append(award)
    return results


def _draw_link(tape: Tape, results: list[Document]) -> Document:
    """Return a link to one of *results*, perhaps with a default, or turned into a yes or no by a band under `is`."""
    link: Document = {
        "from": SOURCE_NAME,
        "over": tape.of(AGGREGATES),
        "rounding": "half_up",
    } | tape.of(results)
    if tape.one_in(3):
        link["default"] = tape.below(3)
    if tape.one_in(4):
        link |= {"is": tape.of(("1", "< 2", ">= 5")), "over": tape.of((*AGGREGATES, "percent"))}
    return link


def _draw_covenant(tape: Tape, measures: list[str]) -> Document:
    """Return the council's covenant for 2027, which scores each of *measures* by three bands."""
    quantity = {"unit": "number", "low": -LIMIT, "high": LIMIT, "decimals": tape.below(3)}
    criteria = [
        {
            "id": measure,
            "title": measure,
            "points": 3,
            "rule": "core.banded",
            "with": {"table": {"< 1": tape.below(4), "1 .. 2": tape.below(4), "> 2": 3}},
            "from": {"value": measure},
            # A unit may have no such result at the source.
            "when_missing": "pending" if measure == REPORTED else "zero",
            "when_invalid": "pending",
        }
        for measure in measures
    ]
    return {
        "covenant": "linked",
        "edition": "1",
        "title": "Hội đồng",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "year": {"from": "2027-01-01", "to": "2027-12-31"},
        "measures": {measure: {"title": measure, **quantity} for measure in measures},
        "contents": [
            {"id": "1", "title": "Kết quả", "points": 3 * len(measures), "criteria": criteria}
        ],
    }
