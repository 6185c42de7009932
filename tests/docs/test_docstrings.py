"""The examples of docstrings run."""

import doctest
import enum
import importlib
import inspect

import pytest

from .pages import ROOT

SOURCE = ROOT / "src"
# The example of a result is that of the function that makes it.
SHOWN_BY_THEIR_FUNCTION = {"Batch", "Draft", "Impact", "Progress", "Scenarios", "Verification"}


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


@pytest.mark.parametrize("name", ["", "load", "score", "evaluate", "conclude"])
def test_the_main_examples_run_outside_a_clone(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    package = importlib.import_module("covenant_rules")
    value = getattr(package, name) if name else package

    results = doctest.DocTestRunner(verbose=False).run(
        doctest.DocTestParser().get_doctest(value.__doc__, {}, name, None, 0)
    )

    assert results.attempted
    assert not results.failed


def needs_example(value):
    if inspect.isclass(value):
        return value.__module__.startswith("covenant_rules") and not issubclass(value, Exception | enum.Enum)
    return inspect.isfunction(value)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["covenant_rules", "covenant_rules.plugin", "covenant_rules.testing"])
def test_public_functions_and_classes_have_an_example(name):
    module = importlib.import_module(name)
    values = {public: getattr(module, public) for public in module.__all__}
    without = {public for public, value in values.items() if needs_example(value) and ">>> " not in value.__doc__}

    assert without - SHOWN_BY_THEIR_FUNCTION == set()


def test_no_docstring_has_a_fenced_example():
    """Only examples with prompts are run."""
    assert [file.name for file in SOURCE.rglob("*.py") if "```python" in file.read_text(encoding="utf-8")] == []
