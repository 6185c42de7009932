"""A year that takes its units, figures, groups and history from a drawn year."""

from __future__ import annotations

from covenant_rules.testing.samples import Tape
from covenant_rules.testing.years.year import BlocYear, Document

SOURCE_NAME = "source"
LIMIT = 10**15
AGGREGATES = ("sum", "mean", "minimum", "maximum")


def draw_linked_year(tape: Tape, source: BlocYear) -> BlocYear:
    """Draw the year after *source*, which reports nothing itself."""
    units = [unit["unit"] for unit in source.registrations["units"]]
    results = _results_of(source)
    figures = {f"m{number}": _draw_link(tape, results) for number in range(3)}
    figures = {name: link | {"rounding": "half_up"} for name, link in figures.items()}
    if tape.chance(3):
        figures["m0"] |= {"stages": "final"}
    match = {"body": tape.of(("all", units[:2], units[:1] + units[-1:]))}
    group = tape.of(results) | {"from": SOURCE_NAME, "is": ">= 1", "over": "maximum"}
    links = {
        "sources": {SOURCE_NAME: {"path": SOURCE_NAME, "stage": "final", "match": match}},
        "units": SOURCE_NAME,
        "figures": figures,
        "groups": {"chosen": group},
    }
    covenant = _draw_covenant(tape, list(figures))
    conditions: list[Document] = [{"group": "chosen"}, {"not": {"group": "chosen"}}, {"rank": 1}]
    if first_day := source.covenant.get("year", {}).get("from"):
        year = int(str(first_day)[:4]) + 1
        covenant["year"] = {"from": f"{year}-01-01", "to": f"{year}-12-31"}
        links["earlier"] = SOURCE_NAME
        conditions += [
            {"earlier": {"award": result["of"], "within": 3, "times": tape.of((1, 1, 2))}}
            for result in results
            if result["take"] in ("class", "award")
        ]
    rules = [
        {"id": f"a{number}", "title": "Cờ", "when": [condition], "quota": {"at_most": "none"}}
        for number, condition in enumerate(conditions)
    ]
    return BlocYear(
        covenant,
        {"covenant": "linked", "units": [{"unit": "body", "title": "Cơ quan"}]},
        {
            "covenant": "linked",
            "compare": "rounded",
            "awards": rules,
            "facts": {"groups": {"chosen": []}},
        },
        rows=[],
        tasks=[],
        registry=source.registry,
        links=links,
        sources={SOURCE_NAME: source},
    )


def _results_of(source: BlocYear) -> list[Document]:
    content = source.covenant["contents"][0]["id"]
    results: list[Document] = [{"take": "points"}, {"take": "rank"}]
    results += [{"take": take, "of": content} for take in ("points", "percent")]
    if not source.covenant.get("periods"):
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
    link = {"from": SOURCE_NAME, "over": tape.of(AGGREGATES)} | tape.of(results)
    if tape.chance(4):
        link |= {"is": tape.of(("1", "< 2", ">= 5")), "over": tape.of((*AGGREGATES, "percent"))}
    return link


def _draw_covenant(tape: Tape, measures: list[str]) -> Document:
    quantity = {"unit": "number", "low": -LIMIT, "high": LIMIT, "decimals": tape.below(3)}
    criteria = [
        {
            "id": measure,
            "title": measure,
            "points": 3,
            "rule": "core.banded",
            "with": {"table": {"< 1": tape.below(4), "1 .. 2": tape.below(4), "> 2": 3}},
            "from": {"value": measure},
        }
        for measure in measures
    ]
    return {
        "covenant": "linked",
        "edition": "1",
        "title": "Hội đồng",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "zero",  # for a unit that has no such result at the source
        "measures": {measure: {"title": measure, **quantity} for measure in measures},
        "contents": [
            {"id": "1", "title": "Kết quả", "points": 3 * len(measures), "criteria": criteria}
        ],
    }
