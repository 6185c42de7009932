"""The examples of docstrings and pages run, or the reason why not is stated here."""

import doctest
import importlib
import shlex
import shutil

import pytest

from covenant_rules.cli import run

from .pages import DOCS, ROOT, Reader, blocks

SOURCE = ROOT / "src"
RUN_HERE = (
    "api.md",
    "json-output.md",
    "model.md",
    "papers.md",
    "record.md",
    "report.md",
    "what-if.md",
    "vi/bao-cao.md",
    "vi/bien-ban.md",
    "vi/gia-dinh.md",
    "vi/van-ban.md",
)
RUN_ELSEWHERE = {
    "columns.md": "tests/docs/test_columns_docs.py",
    "decree-335.md": "tests/golden/test_nghi_dinh_335.py",
    "first-bloc.md": "tests/docs/test_site.py",
    "forms.md": "tests/forms/test_pages.py",
    "golden.md": "tests/analysis/test_golden.py",
    "import.md": "tests/drafting/test_import.py",
    "one-year.md": "tests/docs/test_official.py",
    "plugin-reference.md": "tests/docs/test_plugin_docs.py",
    "plugin-tutorial.md": "tests/docs/test_plugin_docs.py",
    "program.md": "tests/docs/test_programs.py",
    "spark.md": "tests/columns/test_spark.py",  # its first block; the others address a cluster
}
NOT_RUN = {
    "benchmarks.md": "installs other engines and rewrites the page",
    "correctness.md": "campaigns that take hours",
    "mutation.md": "runs the tests once for each mutant",
}


def modules_with_examples():
    for file in sorted(SOURCE.rglob("*.py")):
        if ">>> " in file.read_text(encoding="utf-8"):
            yield ".".join(file.relative_to(SOURCE).with_suffix("").parts).removesuffix(".__init__")


@pytest.mark.slow
@pytest.mark.parametrize("name", list(modules_with_examples()))
def test_docstring_examples(name, monkeypatch):
    monkeypatch.chdir(ROOT)
    results = doctest.testmod(importlib.import_module(name), verbose=False, optionflags=doctest.ELLIPSIS)
    assert results.failed == 0


@pytest.mark.slow
@pytest.mark.parametrize("page", RUN_HERE)
def test_the_commands_and_code_of_a_page_succeed(page, tmp_path, monkeypatch):
    shutil.copytree(ROOT / "specs", tmp_path / "specs")
    monkeypatch.chdir(tmp_path)
    reader = Reader.in_(tmp_path, tmp_path)

    files_first = sorted(blocks(DOCS / page), key=lambda block: not block.mark)
    for block in files_first:
        if block.language != "bash":
            reader.follow(block)
            continue
        for line in block.text.splitlines():
            program, *arguments = shlex.split(line.partition(" > ")[0], comments=True)
            if program == "mkdir":
                (tmp_path / arguments[0]).mkdir()
                continue
            assert program == "covenant-rules"
            assert run(arguments) == 0, f"{block.place}: {line}"


def test_every_page_with_code_is_run_or_has_a_reason():
    with_code = {
        page.name
        for page in DOCS.glob("*.md")
        if any(block.language in ("bash", "console", "python") for block in blocks(page))
    }
    assert with_code - {*RUN_HERE, *RUN_ELSEWHERE, *NOT_RUN} == set()
    for page, test_file in RUN_ELSEWHERE.items():
        assert page in (ROOT / test_file).read_text(encoding="utf-8")
