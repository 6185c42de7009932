"""The examples of the core rules score as they say, and the manual's tables are written from them."""

import re
from fractions import Fraction
from textwrap import dedent, indent

import pytest
from tests.docs.pages import DOCS, blocks
from tests.support.years import core

import covenant_rules as cr
from covenant_rules._office.cli import run
from covenant_rules._office.cli.rule_examples import examples_of

PAGES = {"en": DOCS / "core-rules.md", "vi": DOCS / "vi/quy-tac-chung.md"}
RULES_HEADER = {"en": "| write | the covenant then says |", "vi": "| cách viết | giao ước sẽ ghi |"}
MEASURES_HEADER = {"en": "| measure | declaration |", "vi": "| số liệu | cách khai |"}
WRITTEN_TABLE = re.compile(r"(?P<comment><!-- written by `just golden`: (?P<group>\w+) -->\n)(?:\n(?:\|.*\n)+)?")
EXAMPLES = examples_of(core().rules)
MEASURES = {name: measure for example in EXAMPLES.values() for name, measure in example.measures.items()}
COVENANT = """\
covenant: example
edition: "2026"
title: Example
source: The manual
rounding: {{decimals: 2, mode: half_up, at: total}}
ranking: {{method: dense, precision: rounded, ties: shared}}
when_missing: pending
measures:
{measures}
contents:
  - id: "1"
    title: Tasks
    points: {points}
    criteria:
{criteria}
"""


def rule_row(example, language):
    written = [f"**{example.rule.title.in_(language)}**", *(f"`{line}`" for line in example.rule_yaml())]
    said = [*example.words(language), *(f"*{case.text(language)}*" for case in example.cases)]
    return f"| {'<br>'.join(written)} | {'<br>'.join(said)} |"


def table(group, language):
    if group == "measures":
        header = MEASURES_HEADER[language]
        rows = [f"| `{name}` | `{measure.yaml(language)}` |" for name, measure in MEASURES.items()]
    else:
        header = RULES_HEADER[language]
        rows = [rule_row(example, language) for example in EXAMPLES.values() if example.group == group]
    return "\n".join([header, "|---|---|", *rows])


def pasted(measures, criteria, points, reports):
    """Return the bloc of a reader who pastes these two pieces of YAML into a covenant."""
    text = COVENANT.format(
        measures=indent(measures.strip() or "{}", "  "), criteria=indent(criteria, " " * 6), points=points
    )
    units = [{"unit": f"u{number}", "title": f"Unit {number}"} for number in range(len(reports))]
    rows = [{"unit": f"u{number}", **figures} for number, figures in enumerate(reports) if figures]
    return cr.load(text.encode(), registrations={"covenant": "example", "units": units}, reports=rows or None)


def total(criteria, points, figures):
    measures = "\n".join(f"{name}: {MEASURES[name].yaml('en')}" for name in figures)
    return cr.score(pasted(measures, criteria, points, [figures]))["u0"].total


@pytest.mark.bulk
@pytest.mark.parametrize("language", PAGES)
def test_the_page_has_a_row_for_each_core_rule(language, update_golden):
    page = PAGES[language]
    expected = WRITTEN_TABLE.sub(
        lambda old: f"{old['comment']}\n{table(old['group'], language)}\n", page.read_text("utf-8")
    )
    if update_golden and expected != page.read_text("utf-8"):
        page.write_text(expected, encoding="utf-8")

    assert page.read_text("utf-8") == expected
    assert sorted(re.findall(r"<br>`\w+: (core\.\w+)`", expected)) == sorted(core().rules)


@pytest.mark.parametrize("language", PAGES)
@pytest.mark.parametrize("name", [*core().rules, "core.exceed_relative@2"])
def test_the_yaml_that_the_command_prints_gives_its_words_and_points(name, language, capsys):
    cases = EXAMPLES[name.partition("@")[0]].cases
    assert run(["rules", name, "--lang", language]) == 0
    _, copied, said, *_ = capsys.readouterr().out.split("\n\n")
    measures, criteria = re.split(r"#.*`criteria`\n", copied)

    bloc = pasted(measures, criteria, 10, [case.figures for case in cases])
    standings = cr.score(bloc)

    assert f": {name}\n" in f"{criteria}\n"
    assert not bloc.warnings
    assert indent(cr.rule_in_words(bloc, "1.1", language=language), "  ") in said
    assert [standings[f"u{number}"].total for number in range(len(cases))] == [case.gives for case in cases]


@pytest.mark.parametrize("language", PAGES)
def test_the_criteria_above_the_tables_score(language):
    block, *_ = blocks(PAGES[language])

    assert total(block.text, 20, {"rate": 60, "faults": 3}) == Fraction("7.5") + Fraction("8.5")


@pytest.mark.parametrize("language", PAGES)
@pytest.mark.parametrize(
    ("row", "points", "keys", "figures", "expected"),
    [
        (0, 10, "", {"done": 6}, 10),
        (1, 10, "", {"rate": 75.5}, 8),
        (2, 0, "", {"planned": "yes"}, 2),
        (3, 10, "combine: sum,", {"planned": "yes", "rate": 50}, 7),
        (4, 10, "", {"faults": 3}, 8),
    ],
)
def test_the_rules_in_other_lines_score(language, row, points, keys, figures, expected):
    lines = re.findall(r"\| `(\[.*\])` \|", PAGES[language].read_text("utf-8"))[row]
    criterion = f"- {{id: a, title: A, points: {points}, {keys} lines: {lines}}}"

    assert total(criterion, points, figures) == expected


@pytest.mark.parametrize("language", PAGES)
@pytest.mark.parametrize(
    ("number", "figures", "expected"),
    [(1, {"faults": 2, "rate": 60}, "7.5"), (1, {"faults": 3, "rate": 60}, "0"), (2, {"rate": 60, "weight": 8}, "4.8")],
)
def test_the_recipes_score(language, number, figures, expected):
    text = list(blocks(PAGES[language]))[number].text
    own, criteria = map(dedent, text.removeprefix("measures:\n").split("criteria:\n"))
    measures = "\n".join(f"{name}: {MEASURES[name].yaml('en')}" for name in figures if name in MEASURES)
    bloc = pasted(own + measures, criteria, 10, [figures])

    assert not bloc.warnings
    assert cr.score(bloc)["u0"].total == Fraction(expected)
