"""Whatever is backed up and restored, and in whatever order, access that was ended stays ended, and no password opens
another person's account.

A backup needs committed data, so each check runs in a process of its own, from `restores.py`.
"""

import subprocess
import sys

import pytest

from .conftest import ROOT


def run(installation, *arguments):
    server = installation()
    server.run("upgrade").check_returncode()
    command = [sys.executable, "-m", "tests.restores", *map(str, arguments)]
    outcome = subprocess.run(
        command, cwd=ROOT / "server", env=server.environment, capture_output=True, text=True, check=False
    )
    assert outcome.returncode == 0, outcome.stderr[-4000:]
    return outcome.stdout


@pytest.mark.slow
def test_backups_restores_and_endings_in_any_order(installation, pytestconfig):
    first = pytestconfig.getoption("first_seed")
    count = pytestconfig.getoption("long_sequences")
    ended_in_backups, reused_names = map(int, run(installation, "drawn", first, count).split())
    assert ended_in_backups > 0
    assert reused_names > 0


@pytest.mark.slow
def test_two_restores_after_each_kind_of_ending(installation):
    assert run(installation, "two_restores") == "ok\n"


@pytest.mark.slow
def test_the_log_of_an_earlier_release_says_what_was_ended(installation):
    assert run(installation, "earlier_release") == "ok\n"


@pytest.mark.slow
def test_the_next_holder_of_a_closed_account_gets_only_the_roles_given_since(installation):
    assert run(installation, "reopened_account") == "ok\n"
