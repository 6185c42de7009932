"""docs/awards.md: every example is run, and prints what the page shows."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from tests.engine.awards.blocs import bloc, with_policy

from covenant_rules._engine.awards.conclude import conclude
from covenant_rules._engine.scoring.score import score
from covenant_rules._explain.results.awards import conclusion_lines

DOCS = Path(__file__).parents[2] / "docs"
PAGE = "".join(
    path.read_text(encoding="utf-8") for path in (DOCS / "awards.md", Path(__file__).with_name("award_examples.txt"))
)
PAGES = {"en": PAGE, "vi": (DOCS / "vi" / "khen-thuong.md").read_text(encoding="utf-8")}
EXAMPLES = [
    (language, *found)
    for language, page in PAGES.items()
    for found in re.findall(r"```yaml awards\.yaml\n(.*?)```\n\n```text \w\w\n(.*?)```", page, re.DOTALL)
]
UNITS = {"a": ("57", "38"), "b": ("60", "31"), "c": ("48", "32"), "d": ("30", "15")}


@pytest.mark.parametrize("number", range(len(EXAMPLES)))
def test_an_example_concludes_what_the_page_shows(number: int) -> None:
    """An example of the page is a right policy, and its conclusions are those printed below it."""
    language, text, shown = EXAMPLES[number]
    rest = re.sub(r"\Acovenant: vi-du\ncompare: rounded.*\n", "", text)  # the helper writes these two
    units = UNITS | {"b": UNITS["a"]} if "# a = b = 95" in text else UNITS
    found = conclude(score(with_policy(bloc(units), rest)))

    assert "\n".join(conclusion_lines(found, language)) + "\n" == shown


def test_no_example_is_left_out() -> None:
    """Every awards.yaml of the page is followed by what it concludes."""
    for language, page in PAGES.items():
        ran = [one for one in EXAMPLES if one[0] == language]
        assert len(ran) == page.count("```yaml awards.yaml") == {"en": 15, "vi": 4}[language]
