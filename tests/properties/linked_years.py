"""What the invariants change in a year that draws on another: its source and its links."""

from copy import deepcopy

from attrs import evolve

from covenant_rules._testing.years.links import SOURCE_NAME
from covenant_rules._testing.years.year import report_row


def with_source(year, source):
    return evolve(year, sources={SOURCE_NAME: source})


def with_link(year, measure, **keys):
    links = deepcopy(year.links)
    links["figures"][measure] = {"from": SOURCE_NAME, "take": "points", "over": "sum", **keys}
    return evolve(year, links=links)


def units_with_results(run):
    """Return who has each result at the source; a report that is still out may take a unit off that list."""
    return [
        {key: set(column.values) for key, column in extract.columns.items()}
        for extract in run.bloc.links.extracts.values()
    ]


def with_impossible_link(year):
    """Return *year* with a count of units linked to a measure that starts at 50."""
    covenant = deepcopy(year.covenant)
    covenant["measures"]["many"] = {"title": "Nhiều", "unit": "count", "low": 50, "high": 60}
    return with_link(evolve(year, covenant=covenant), "many", default=0, **{"is": ">= 0"})


def reversed_links(value):
    """Return the values of `links.yaml` with every list and mapping turned round."""
    if isinstance(value, dict):
        return {key: reversed_links(value[key]) for key in reversed(value)}
    return value[::-1] if isinstance(value, list) else value


def stray_links(run):
    """Yield the year with one piece of input that its links leave without effect, by its kind."""
    year = run.year
    sources = year.links["sources"]
    yield "link to no measure", with_link(year, "nowhere")
    yield "unused source", evolve(year, links=year.links | {"sources": sources | {"spare": {}}})
    stranger = sources[SOURCE_NAME] | {"match": {run.units[0]["unit"]: "nobody"}}
    yield "match with no unit", evolve(year, links=year.links | {"sources": sources | {SOURCE_NAME: stranger}})
    for unit, figures in run.bloc.links.figures.items():
        for measure, figure in figures.items():
            if figure.value.exact is not None:
                typed = report_row(unit, measure, figure.value.exact + 1)
                yield "figure typed over a link", evolve(year, rows=[*year.rows, typed])
