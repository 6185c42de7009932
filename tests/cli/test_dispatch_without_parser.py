"""The usual command lines mean without the parser what they mean with it."""

import subprocess
import sys
from itertools import product

import pytest

from covenant_rules.cli.app import application
from covenant_rules.cli.dispatch import CHECK_OPTIONS, SCORE_OPTIONS, parse_usual

VALUES = ("en", "EN", "json", "csv", "text", "table", "q1", "a=b c.xlsx", "None", "null", "[1]", "", "-1", "--help")


@pytest.mark.slow
@pytest.mark.parametrize(("command", "known"), [("score", SCORE_OPTIONS), ("check", CHECK_OPTIONS)])
def test_the_parser_agrees(command, known):
    app = application("en")
    taken = set()
    for name, value in product(known, VALUES):
        for words in (["year", f"--{name}", value], [f"--{name}={value}", "year"]):
            if parsed := parse_usual(words, known):
                _, bound, _ = app.parse_args([command, *words], exit_on_error=False)
                assert parsed == (*bound.args, bound.kwargs)
                taken.add(name)
    assert taken == known.keys()


@pytest.mark.parametrize(
    "line", ["", "a b", "a -h", "a --lang", "a -lang en", "a --lang en --lang vi", "a --other 1", "-- a"]
)
def test_everything_else_is_left_to_the_parser(line):
    assert parse_usual(line.split(), SCORE_OPTIONS) is None


@pytest.mark.slow
@pytest.mark.parametrize("command", ["score", "check"])
def test_usual_options_load_nothing_heavy(command):
    program = "import sys; from covenant_rules.cli import main; assert main() == 0; print(*sys.modules)"
    words = [command, "specs/kien-giang/khoi-1/2017", "--lang", "en", "--format=json"]
    output = subprocess.check_output([sys.executable, "-c", program, *words], encoding="utf-8")
    assert not {"cyclopts", "rich", "polars", "numpy", "jinja2"} & set(output.splitlines()[-1].split())
