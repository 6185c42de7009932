"""A program that scores its own rows runs none of the office tools."""

import subprocess
import sys

import pytest
from tests.docs.pages import ROOT, blocks

EXAMPLES = [block for block in blocks(ROOT / "README.md") if block.mark.endswith(".py")]


def imports_office(program, folder):
    script = folder / "program.py"
    script.write_text(f"{program}\nimport sys\nprint('covenant_rules.office' in sys.modules)\n", encoding="utf-8")
    process = subprocess.run([sys.executable, "-X", "utf8", script], capture_output=True, encoding="utf-8", check=True)
    return process.stdout.splitlines()[-1] == "True"


@pytest.mark.slow
@pytest.mark.parametrize("example", EXAMPLES, ids=lambda block: block.mark)
def test_an_example_of_the_readme_imports_nothing_of_office(example, tmp_path):
    assert not imports_office(example.text, tmp_path)


@pytest.mark.slow
def test_such_an_import_would_be_seen(tmp_path):
    assert EXAMPLES
    assert imports_office("from covenant_rules import write_form", tmp_path)
