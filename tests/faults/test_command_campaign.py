"""A short version of the campaign `python -m tests.fuzz.commands`, and the proof that it would notice."""

import re

import pytest
from tests.fuzz import commands

pytestmark = pytest.mark.slow


def test_commands_agree_on_random_bloc_years(capsys: pytest.CaptureFixture[str]) -> None:
    """What one command says of a bloc-year, no other contradicts, and none ends as a defect."""
    assert commands.main(4) == 0, capsys.readouterr().out


def test_the_campaign_notices_a_defect(monkeypatch, capsys) -> None:
    """A command that fails on every bloc-year is named, with the smallest that shows it."""
    monkeypatch.setattr(commands, "check_command", lambda *_, **__: {}["x"])
    assert commands.main(1) == 1
    assert re.match(r"0: E599 KeyError in test_command_campaign.py:\d+: 'x'\n{}\n", capsys.readouterr().out)
