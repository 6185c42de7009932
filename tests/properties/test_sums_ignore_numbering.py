"""A sum in a province's summary does not depend on how the rows of its blocs are numbered or ordered."""

import re
from collections import defaultdict

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.office.docx.numbered_tables import Row, numbered_bloc
from tests.office.docx.provinces import summary
from tests.properties.effort import examples, seeded

pytestmark = pytest.mark.slow
NAMES = ("north", "south", "west")
KINDS = {"Visitors": "count", "Members": "count", "Trained": "target", "Insured": "rate", "Poor": "percent"}
ROWS = st.builds(
    lambda heading, title, value: Row(heading, title, value, KINDS[title]),
    st.sampled_from(["Blood", "Militia"]),
    st.sampled_from(list(KINDS)),
    st.integers(2, 99),
)
TABLES = st.lists(ROWS, min_size=1, max_size=6, unique_by=lambda row: (row.heading, row.title))


@st.composite
def numberings(draw, layouts):
    """Draw the arguments of `numbered_bloc` for one table, in two orders with their own numbers."""
    layout = draw(st.sampled_from(layouts))
    rows = draw(TABLES)
    if layout == "flat":  # nothing but their numbers would tell two rows of one title apart
        rows = list({row.title: row for row in rows}.values())
    first = {"rows": rows, "layout": layout, "ids": draw(st.sampled_from(["{}-1", "count-{}", "{}_actual"]))}
    return first, first | {"rows": draw(st.permutations(rows)), "start": draw(st.integers(1, 3))}


def provinces(*layouts):
    return st.lists(numberings(layouts), min_size=2, max_size=len(NAMES))


def printed_results(tables, last_tables=(), *, periods=False):
    """Return the sums, ranges and counts of the summary, sorted. Last year, every figure was 1 less."""
    blocs = [numbered_bloc(name, periods=periods, **table) for name, table in zip(NAMES, tables, strict=False)]
    previous = []
    for name, table in zip(NAMES, last_tables, strict=False):
        rows = [row._replace(value=row.value - 1) for row in table["rows"]]
        previous.append(numbered_bloc(name, periods=periods, edition=2025, **table | {"rows": rows}))
    text = summary(*blocs, previous=previous or None)
    return sorted(re.findall(r"[\d/]+ units (?:came to|range from|met) .*?\.(?!\d)", text))


@seeded(examples(300))
@given(provinces("flat", "contents", "headings"), st.booleans(), st.booleans())
def test_renumbering_changes_no_sum(province, periods, has_last_year):
    tables, renumbered = zip(*province, strict=True)
    last_tables = tables if has_last_year else ()

    results = printed_results(tables, last_tables, periods=periods)

    assert results
    assert printed_results(renumbered, last_tables, periods=periods) == results


@seeded(examples(200))
@given(provinces("contents", "headings"))
def test_each_title_under_each_heading_has_one_sum(province):
    tables = [renumbered for _, renumbered in province]
    figures = defaultdict(list)
    for table in tables:
        for row in table["rows"]:
            if row.kind != "percent":
                figures[row.heading, row.title] += [row.value, row.value + 1]

    printed = re.findall(r"(\d+) units came to (\d+)", " ".join(printed_results(tables)))

    assert sorted(printed) == sorted((str(len(values)), str(sum(values))) for values in figures.values())
