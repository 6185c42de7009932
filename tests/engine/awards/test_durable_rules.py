"""durable-rules names the candidates too, where it is installed; without it the same is concluded."""

from __future__ import annotations

import os
import threading
from pathlib import Path

import pytest
from tests.engine.awards.blocs import bloc, concluded, given, with_policy

from covenant_rules._common.diagnostics import InferenceError
from covenant_rules._engine.awards import durable
from covenant_rules._engine.awards.conclude import conclude
from covenant_rules._engine.scoring.score import score
from covenant_rules._office.cli import run

MISSING = not durable.installed() and os.environ.get("COVENANT_RULES_DURABLE") != "required"
ROOT = Path(__file__).parents[3]
ILLUSTRATED = ROOT / "specs" / "kien-giang" / "khoi-1" / "2017-illustration"
needed = pytest.mark.skipif(MISSING, reason="the extra `durable` needs a C compiler")
POLICY = """
awards:
  - id: co
    title: {vi: Cờ, en: Flag}
    when: [{any: [{rank: 1}, {points: "60 ..< 90"}]}, {not: {points: {of: "2", is: "30 .. 33"}}}]
    quota: {at_most: none}
"""
UNITS = {"a": 95, "b": "89.99", "c": 90, "d": (50, 30), "e": (None, 10)}


@needed
def test_it_names_the_same_candidates(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every decision is asked of it, about what is sure and what may be; it leaves no thread behind."""
    asked, fired = [], durable._matching_facts
    monkeypatch.setattr(durable, "_matching_facts", lambda *told: asked.append(told) or fired(*told))
    before = threading.active_count()
    found = concluded(UNITS, POLICY)

    assert given(found, "co") == ["a", "b"]
    assert [one.who for one in found.verdicts if one.state == "open"] == ["e"]
    assert asked
    assert threading.active_count() == before


@needed
def test_other_candidates_are_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    """If it names others nothing is concluded, and both are told."""
    monkeypatch.setattr(durable, "_matching_facts", lambda ways, facts: {1})
    with pytest.raises(InferenceError) as error:
        concluded(UNITS, POLICY)

    (told,) = error.value.diagnostics
    assert told.code == "E869"
    assert "“Flag”" in told.message("en")
    assert "the conditions give a, b" in told.message("en")


def test_without_it_the_same_is_concluded(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    """Nobody needs it: the conclusions are the same, and nobody is asked to install it."""
    standings = score(with_policy(bloc(UNITS), POLICY))
    first = conclude(standings)
    monkeypatch.setattr(durable, "MODULE", "no_such_module")

    assert conclude(standings) == first
    assert run(["awards", str(ILLUSTRATED), "--lang", "en"]) == 0
    assert capsys.readouterr().err == ""


def test_a_broken_build_is_logged_once_and_the_same_is_concluded(monkeypatch, tmp_path, caplog):
    standings = score(with_policy(bloc(UNITS), POLICY))
    first = conclude(standings)
    (tmp_path / "broken_engine.py").write_text(f"raise ImportError('undefined symbol in {tmp_path.name}')\n")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(durable, "MODULE", "broken_engine")
    caplog.clear()

    assert run(["awards", str(ILLUSTRATED), "--lang", "en"]) == 0
    assert conclude(standings) == first

    (logged,) = caplog.records
    assert logged.levelname == "ERROR"  # the server drops this logger's warnings
    assert "undefined symbol" in logged.message
    commands = [line.strip() for line in logged.message.splitlines() if "CPPFLAGS" in line]
    assert len(commands) == 2
    for page in ("docs/install.md", "docs/vi/cai-dat.md"):
        assert commands[0] in (ROOT / page).read_text(encoding="utf-8")


@needed
@pytest.mark.parametrize("count", [durable.MAX_COLUMNS, durable.MAX_COLUMNS + 1, 3 * durable.MAX_COLUMNS])
def test_it_bears_any_number_of_conditions(count: int) -> None:
    """More conditions than one fact may fire are joined in groups."""
    parts = ", ".join(['{points: ">= 60"}'] * count + ['{points: "> 90"}'])
    text = "awards: [{id: co, title: {vi: C, en: F}, when: [WHEN], quota: {at_most: none}}]\n"

    assert given(concluded(UNITS, text.replace("WHEN", parts)), "co") == ["a"]
    assert given(concluded(UNITS, text.replace("WHEN", f"{{not: {{any: [{parts}]}}}}")), "co") == []
