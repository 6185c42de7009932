"""The message about a missing sector or extra says how to install it."""

import re
import shlex
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules._common import installation

ROOT = Path(__file__).parents[2]


@pytest.fixture
def advice(monkeypatch):
    def advice(name):
        monkeypatch.setattr(installation, "_is_installed", lambda _: False)
        with pytest.raises(cr.CovenantError) as caught:
            cr.Registry.of().ready(name)
        return caught.value.diagnostics[0].help("en")

    return advice


def test_a_shipped_sector_gets_the_command_for_all_of_them(advice):
    assert "`pip install -r plugins/requirements.txt` in the source folder" in advice("police.clearance")


def test_another_authors_sector_gets_no_command(advice):
    assert "`" not in advice("tourism.visits")


def test_the_lists_of_sectors_are_those_of_the_source():
    needs = {}
    for file in ROOT.glob("plugins/*/pyproject.toml"):
        project = tomllib.loads(file.read_text(encoding="utf-8"))["project"]
        names = re.findall(r"covenant-rules-(\w+)", " ".join([*project["dependencies"], project["name"]]))
        needs[names[-1]] = tuple(names)
    listed = (ROOT / "plugins/requirements.txt").read_text(encoding="utf-8")

    assert set(installation.BUNDLED) == set(needs)
    assert set(re.findall(r"^\./plugins/covenant-rules-(\w+)$", listed, re.MULTILINE)) == set(needs)


def packages_of(extra):
    """Return the packages that pyproject.toml gives an extra, with those of the extras that it names."""
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    packages = set()
    for requirement in project["optional-dependencies"][extra]:
        if inner := re.fullmatch(r"covenant-rules\[(.+)\]", requirement):
            packages.update(*map(packages_of, inner[1].split(",")))
        else:
            packages.add(re.match(r"[\w-]+", requirement)[0])
    return packages


BLOC = "cr.load('specs/nghe-an/du-thao/2025')"


@pytest.mark.parametrize(
    ("extra", "module", "program"),
    [
        ("prove", "z3", f"cr.prove({BLOC})"),
        ("columns", "polars", f"cr.batch({BLOC}, 'in.csv', 'out.csv')"),
        (
            "columns",
            "pyarrow",
            "from covenant_rules._load.tabular import frame_reader; frame_reader.parquet_table(b'', 'a.parquet')",
        ),
        ("office", "docx", f"cr.papers(cr.score({BLOC}))"),
        ("pdf", "pdfplumber", "from covenant_rules._load.readers import pdf_reader; pdf_reader.read_pdf(b'', 'a.pdf')"),
        ("sign", "cryptography", "from covenant_rules._records import signing; signing._library()"),
        ("spark", "polars", "import covenant_rules.spark"),
        ("testing", "hypothesis", "from covenant_rules._office.cli import plugins; plugins.check_command('police')"),
    ],
    ids=["prove", "batch", "parquet", "office", "pdf", "sign", "spark", "testing"],
)
def test_a_missing_extra_is_named_with_the_commands_that_install_it(extra, module, program):
    script = (
        f"import sys; sys.modules['{module}'] = None\n"
        "import covenant_rules as cr\n"
        f"try: {program}\n"
        "except cr.CovenantError as error: print(*map(error.diagnostics[0].help, ('vi', 'en')), sep='\\n')"
    )

    done = subprocess.run(
        [sys.executable, "-X", "utf8", "-c", script], cwd=ROOT, capture_output=True, encoding="utf-8", check=False
    )

    vietnamese, english = done.stdout.splitlines()
    for help_ in (vietnamese, english):
        from_source, by_name = map(shlex.split, re.findall("`pip install (.+?)`", help_))
        assert from_source == [f".[{extra}]"]
        assert set(by_name) == packages_of(extra)
