"""Long commands show bars on a terminal's stderr, and nowhere else."""

import sys
from itertools import count
from pathlib import Path

import pytest

from covenant_rules._common.progress import track_progress
from covenant_rules._load.compiled_definition import RECENT_DEFINITIONS
from covenant_rules._office.cli import progress, run

YEAR = str(Path(__file__).parents[3] / "specs/kien-giang/khoi-1/2017-illustration")
HIDE_CURSOR = "\x1b[?25l"
SHOW_CURSOR = "\x1b[?25h"


@pytest.fixture
def screen(monkeypatch, capsys):
    """Return what sets up stderr, and a clock that moves by *tick* seconds whenever it is read."""

    def set_up(*, is_terminal=True, tick=0.05):
        monkeypatch.setenv("TERM", "xterm")
        monkeypatch.setattr(sys.stderr, "isatty", lambda: is_terminal)
        monkeypatch.setattr(progress, "monotonic", count(step=tick).__next__)

    return set_up


@pytest.mark.slow
def test_a_long_command_names_its_steps_and_prints_the_same(screen, capsys):
    command = ["score", YEAR, "--lang", "en"]
    screen(is_terminal=False)
    assert run(command) == 0
    piped = capsys.readouterr()
    screen()
    RECENT_DEFINITIONS.clear()  # as in a new process
    assert run(command) == 0
    shown = capsys.readouterr()

    assert piped.err == ""
    assert shown.out == piped.out
    for step in ("Reading a file", "Reading the registrations", "Reading the figures", "Scoring"):
        assert step in shown.err


def test_a_quick_command_shows_no_bar(screen, capsys):
    screen(tick=0)
    assert run(["score", YEAR]) == 0
    assert capsys.readouterr().err == ""


def test_an_inner_loop_leaves_the_outer_bar_and_the_pipe_alone(screen, capsys):
    screen(tick=1)
    with progress.progress_bars("vi"):
        for name in track_progress("abcd", "writing"):
            print(name, *track_progress([1, 2], "scores"))
        shown = capsys.readouterr()

    assert shown.out == "a 1 2\nb 1 2\nc 1 2\nd 1 2\n"
    assert "Ghi các tệp" in shown.err
    assert "75%" in shown.err
    assert shown.err.count(HIDE_CURSOR) == shown.err.count(SHOW_CURSOR) == 1


def test_an_unfinished_loop_gives_the_cursor_back(screen, capsys):
    screen(tick=1)
    with progress.progress_bars("vi"):
        loop = track_progress("abcd", "writing")
        next(loop)

    assert SHOW_CURSOR in capsys.readouterr().err
