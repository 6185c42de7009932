"""Documentation is under test: what it shows is run, and it names what exists, all of it and nothing else."""

import inspect
import re
import sys
import tomllib
from fractions import Fraction
from operator import attrgetter

import pytest

from covenant_rules import load, plugin, score
from covenant_rules._common.diagnostics import catalogue
from covenant_rules._engine.formula.algebra import WORDS
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.rules.loading import ENTRY_POINT_GROUP, PluginStatus
from covenant_rules._office import formats
from covenant_rules._testing.checks import CHECKS
from covenant_rules._testing.kit import SECTOR_IS_STABLE
from covenant_rules._testing.ready_checks import READY_CHECKS
from covenant_rules.plugin import Sector

from .pages import DOCS, FENCE, ROOT, Reader, blocks, markdown_files

pytestmark = pytest.mark.slow

REFERENCE = "\n".join((DOCS / name).read_text(encoding="utf-8") for name in ("plugins.md", "python-rules.md"))
CODE = re.compile(r"`([^`]+)`")
CALL = re.compile(r"`([\w.]+)\(([\w, ]+)\)`")


@pytest.fixture
def reader(tmp_path, monkeypatch):
    """Return a newcomer in an empty folder, who imports what they write there."""
    site = tmp_path / "site"
    site.mkdir()
    (tmp_path / "work").mkdir()
    before = set(sys.modules)
    monkeypatch.syspath_prepend(str(tmp_path / "work" / "covenant-rules-tourism"))
    yield Reader.in_(tmp_path / "work", site)
    for name in set(sys.modules) - before:
        if name.startswith("covenant_rules_"):
            del sys.modules[name]


def test_pages_for_authors_are_true(reader):
    """Every file, Python block and transcript of the page for authors does what the page shows."""
    found = blocks(DOCS / "plugins.md")
    assert {block.language for block in found} == {"python", "console", "yaml", "csv", "toml"}
    for block in found:
        reader.follow(block)


def test_a_new_plugin_quotes_the_words_that_the_guide_prints():
    template = (ROOT / "src/covenant_rules/_office/cli/templates/module.py.tmpl").read_text(encoding="utf-8")
    words = "\n".join(re.findall(r"^#   (.*)", template, re.MULTILINE))
    example = blocks(DOCS / "python-rules.md")[0].text

    assert example[example.index("Share = ") :] in template
    assert f'language="vi"))\n{words}\n>>>' in REFERENCE


def test_the_tutorial_is_short():
    """The way to a first plugin with a ready criterion takes less than 240 lines."""
    assert len(section("Tutorial").splitlines()) < 240


# The language of a sheet


SHEETS = pytest.mark.parametrize("name", ["covenant.md", "vi/giao-uoc.md"])


def sheet_blocks(name):
    return [block for block in blocks(DOCS / name) if block.language == "yaml"]


@SHEETS
def test_the_sheet_of_the_guide_loads(reader, name):
    """The sheet and the registrations that the guide shows are one bloc-year that loads as it stands."""
    whole = [block for block in sheet_blocks(name) if block.mark.endswith(".yaml") and "/" not in block.mark]
    assert [block.mark for block in whole] == ["covenant.yaml", "registrations.yaml"]
    for block in whole:
        reader.follow(block)
    bloc = load(reader.folder)
    assert [one.unit for one in bloc.registrations] == ["cong-an-tinh"]


LINE_SHEET = """\
covenant: vi-du
edition: "2026"
title: {vi: Thử bảng, en: Tables}
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: rounded, ties: shared}
when_missing: pending
measures:
  share: {title: {vi: Tỷ lệ, en: Share}, unit: percent, low: 0, high: 100, decimals: 2}
  size: {title: {vi: Quy mô, en: Size}, unit: count, low: 0, high: 9999}
  cases: {title: {vi: Vụ, en: Cases}, unit: count, low: 0, high: 99}
  done: {title: {vi: Mức, en: Level}, unit: level, names: [none, plan_only, full]}
contents:
  - id: "1"
    title: {vi: Một, en: One}
    points: 10
    criteria:
      - id: "1.1"
        title: {vi: Một, en: One}
        points: 10
        rule: RULE
        from: FROM
"""


def test_the_arithmetic_of_rescaling_in_the_guide():
    """Of criteria of 10, 5 and 5 points the first is dropped and the second rescaled: earning 4 gives 8."""
    sheet = (
        LINE_SHEET.partition("contents:")[0]
        + """\
contents:
  - id: "1"
    title: One
    points: 20
    criteria:
      - {id: "1.1", title: A, points: 10, graded: 1, not_applicable: drop}
      - {id: "1.2", title: B, points: 5, graded: 1, not_applicable: rescale}
      - {id: "1.3", title: C, points: 5, graded: 1}
"""
    )
    rows = "unit,measure,value,note\na,not_applicable:1.1,yes,x\na,not_applicable:1.2,yes,x\na,1.3,4,\n"

    assert score(load(sheet.encode(), reports=rows.encode()))["a"].total == 8


@SHEETS
def test_the_tasks_of_the_guide_are_scored(name):
    declaration, rows = (block.text for block in blocks(DOCS / name) if "tasks_of_the_guide" in block.note)
    sheet = LINE_SHEET.replace("RULE", "core.proportional").replace("FROM", "{actual: work.quality}")
    sheet += "        with: {target: 100, exceed: stop}\n"
    (result,) = score(load((sheet + declaration).encode(), reports=rows.encode()))

    # Of 6 weighted tasks, one defect takes a quarter of one: 10 * 5.75 / 6.
    assert result.total == Fraction("9.58")


# The reference names what exists


def test_the_entry_points_of_the_reference_are_in_the_groups_that_are_read():
    snippets = [block.text for block in blocks(DOCS / "plugins.md") if block.language == "toml"]
    groups = tomllib.loads("".join(snippets))["project"]["entry-points"]

    assert set(groups) == {ENTRY_POINT_GROUP, formats.GROUP}


def section(title):
    """Return the text of the section *title* of the reference."""
    return re.search(rf"^## {title}\n(.*?)(?=^## |\Z)", REFERENCE, re.MULTILINE | re.DOTALL)[1]


def rows(text):
    """Return the cells of the body rows of every table in *text*."""
    found = []
    for table in re.findall(r"(?:^\|.*\n)+", text, re.MULTILINE):
        for line in table.splitlines()[2:]:
            cells = re.split(r"(?<!\\)\|", line.strip().strip("|"))
            found.append([cell.strip().replace("\\|", "|") for cell in cells])
    return found


def names_in(title):
    """Return the names in the first column of the tables of a section."""
    return [name for cells in rows(section(title)) for name in re.findall(r"`([\w.]+)[`(]", cells[0])]


def test_every_name_of_the_surface_is_documented():
    """Each name of API 1 is in the reference, and so is each method of a sector."""
    methods = [f"Sector.{n}" for n, f in vars(Sector).items() if inspect.isfunction(f) and n[0] != "_"]
    named = set(re.findall(r"`([\w.]+)[`(]", REFERENCE))

    assert {*plugin.__all__, *methods} - named == set()


def test_words_have_their_own_section():
    """The section of functions holds the words of the algebra, and each has an example in its help."""
    assert sorted(names_in("Functions")) == sorted(word.__name__ for word in WORDS)
    assert [word.__name__ for word in WORDS if ">>> " not in word.__doc__] == []


def test_signatures_are_those_of_the_code():
    """A call in the first column of a table has the parameters that inspect sees."""
    calls = [
        call
        for title in ("Declarations", "Parameters and results", "Functions")
        for cells in rows(section(title))
        for call in CALL.findall(cells[0])
    ]
    assert len(calls) > len(WORDS)
    for name, shown in calls:
        parameters = inspect.signature(attrgetter(name)(plugin)).parameters
        assert shown.split(", ") == [one for one in parameters if one != "self"], name


def test_units_are_documented():
    """The page on covenants names each unit that a measure may have."""
    text = (DOCS / "covenant.md").read_text(encoding="utf-8")
    measures = FENCE.sub("", text).partition("\n## Measures\n")[2].partition("\n#")[0]

    assert {str(unit) for unit in Unit} - set(CODE.findall(measures)) == {"any"}


def test_statuses_and_variables_are_documented():
    """Each status of a plugin and each environment variable that the code reads has a row."""
    source = "".join(p.read_text(encoding="utf-8") for p in (ROOT / "src").rglob("*.py"))
    variables = set(re.findall(r"\bCOVENANT_RULES_[A-Z_]+", source))
    page = (DOCS / "reference.md").read_text(encoding="utf-8")
    assert sorted(names_in("Loading")) == sorted(PluginStatus)
    assert set(re.findall(r"\bCOVENANT_RULES_[A-Z_]+", page)) == variables


def test_the_page_names_only_codes_and_checks_that_exist():
    assert set(re.findall(r"\b[PW]\d{3}\b", REFERENCE)) <= set(catalogue())
    assert max(re.findall(r"\bK\d\d\b", REFERENCE)) == max(
        check.code for check in (*CHECKS, *READY_CHECKS, SECTOR_IS_STABLE)
    )


# The list of diagnostics


def test_links_of_the_pages_lead_somewhere():
    """A link between pages names a file that is there."""
    for page in markdown_files():
        text = page.read_text(encoding="utf-8")
        for target in re.findall(r"\]\((?!https?:)([^)#]+)", text):
            assert (page.parent / target).exists(), f"{page.name}: {target}"
