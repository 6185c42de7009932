"""What the terminal shows: within 80 columns, numbers whole, pages written whole, an example for every command."""

import os
import subprocess
from pathlib import Path

import pytest

from covenant_rules._common.atomic_write import write_atomically
from covenant_rules._office.cli import app, run, score
from covenant_rules._office.cli.app import COMMANDS, application, paragraphs, summaries, vietnamese
from covenant_rules._office.cli.screen import folded

SPECS = Path(__file__).parents[3] / "specs"
DEMO = SPECS / "kien-giang/khoi-1/2017-illustration"
MANY = SPECS / "tien-giang/moi-truong/mau"  # eight contents: no table of 80 columns holds them all


@pytest.mark.bulk
def test_no_number_is_cut_in_80_columns(capsys):
    """Where the contents do not fit beside the totals they get tables of their own; numbers stay whole."""
    assert run(["score", str(MANY), "--lang", "vi"]) == 0
    out = capsys.readouterr().out
    assert max(map(len, out.splitlines())) <= 80
    assert "…" not in out
    assert {"118,40", "35,20", "26,50", "46,45"} <= set(out.split())


def test_long_lines_go_on_below_themselves():
    """A long line breaks between words, deeper than it began, and its amount stays at the right edge."""
    text = "  Điểm thưởng: vượt chỉ tiêu điều tra, khám phá án so với năm trước  ≈ + 16,8108\n    ngắn\n"
    assert folded(text, 40) == (
        "  Điểm thưởng: vượt chỉ\n    tiêu điều tra, khám phá\n    án so với năm trước      ≈ + 16,8108\n    ngắn\n"
    )


PLUGINS = ("check", "doctor", "list", "new", "show")
WORDS = [(name,) for name in COMMANDS if name != "plugins"] + [("plugins", name) for name in PLUGINS]


@pytest.mark.bulk
@pytest.mark.parametrize(("language", "example"), [("vi", "Ví dụ:"), ("en", "Example:")])
@pytest.mark.parametrize("words", WORDS, ids=" ".join)
def test_help_shows_an_example(words, language, example, capsys):
    """The help of every command fits 80 columns and shows one example of it, in the language asked for."""
    assert run([*words, "--help", "--lang", language]) == 0
    out = capsys.readouterr().out
    assert f"covenant-rules {' '.join(words)}" in " ".join(out.partition(example)[2].split())
    assert max(map(len, out.splitlines())) <= 80


def test_help_is_told_in_vietnamese(monkeypatch, capsys):
    """Every paragraph of the help of every command has its Vietnamese, and help.toml holds nothing else.

    It is not marked `slow`, so that `just check` notices an edit of help that lost its Vietnamese.
    """
    told = set()

    def heard(described):
        told.update(found := paragraphs(described))
        return found

    monkeypatch.setattr(app, "paragraphs", heard)
    for words in [(), ("plugins",), *WORDS]:
        assert run([*words, "--help"]) == 0
    assert {text for text in told if not text.startswith("Example: ")} == set(vietnamese())


@pytest.mark.parametrize("name", COMMANDS)
def test_the_list_of_commands_says_what_each_says_itself(name):
    """`--help` tells what a command does without loading it, in the words with which the command begins."""
    assert paragraphs(application("en")[name].help)[0] == summaries()[name].en


@pytest.mark.slow
@pytest.mark.parametrize("shell", ["bash", "zsh", "fish", "powershell"])
def test_completion_knows_every_command(shell, capsys):
    """The script of each shell names all commands."""
    assert run(["completion", shell]) == 0
    script = capsys.readouterr().out
    for words in WORDS:
        assert words[-1] in script
    if shell == "bash":
        subprocess.run(["bash", "-n"], input=script, text=True, check=True)


@pytest.mark.slow
def test_score_writes_a_page(tmp_path, capsys):
    """`--out` with .html writes the report, without advice on drafting, in the language asked for."""
    file = tmp_path / "F.html"
    assert run(["score", str(DEMO), "--out", str(file), "--lang", "en"]) == 0
    text = file.read_text(encoding="utf-8")
    assert text.startswith('<!DOCTYPE html>\n<html lang="en">')
    assert "Rank" in capsys.readouterr().out


@pytest.mark.bulk
def test_explain_prints_a_page_of_one_unit(capsys):
    """`--format html` is a page of its own about one unit, with the goals that were asked for."""
    asked = ["explain", str(DEMO), "toa-an", "--format", "html", "--goal-rank", "5", "--lang", "vi"]
    assert run(asked) == 0
    out = capsys.readouterr().out
    assert out.startswith("<!DOCTYPE html>")
    assert "Để xếp thứ 5 trở lên" in out
    assert 'id="unit-cong-an-tinh"' not in out


@pytest.mark.slow
def test_the_demo_writes_its_page(tmp_path, capsys):
    """The demonstration writes its report and says where."""
    file = tmp_path / "demo.html"
    assert run(["demo", "--out", str(file)]) == 0
    assert str(file) in capsys.readouterr().out
    assert file.stat().st_size > 50_000


def test_a_stop_leaves_the_old_file_whole(tmp_path, monkeypatch):
    """Ctrl-C while a file is written leaves what was there, and nothing beside it."""
    file = tmp_path / "F.html"
    file.write_text("cũ", encoding="utf-8")

    def stop(_):
        raise KeyboardInterrupt

    monkeypatch.setattr(os, "fsync", stop)
    with pytest.raises(KeyboardInterrupt):
        write_atomically(file, b"new")
    assert [one.name for one in tmp_path.iterdir()] == ["F.html"]
    assert file.read_text(encoding="utf-8") == "cũ"


def test_a_stop_is_no_traceback(tmp_path, monkeypatch, capsys):
    """Ctrl-C ends a command with the exit code of an interrupted program, quietly."""

    def stop(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(score, "write_document", stop)
    assert run(["score", str(DEMO), "--out", str(tmp_path / "F.csv")]) == 130
    assert "Traceback" not in capsys.readouterr().err
