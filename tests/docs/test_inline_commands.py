"""A command in running text has placeholders such as FOLDER, and one in a marked block is not run.

Neither can be run as written, so these tests check that what they name exists.
"""

import re
from functools import cache
from importlib.util import find_spec

import pytest

from covenant_rules._office.cli.app import application

from .pages import ROOT, markdown_files

pytestmark = pytest.mark.slow


@cache
def manual():
    return "\n".join(page.read_text(encoding="utf-8") for page in markdown_files())


def arguments_of(program):
    """Return the words after each mention of *program* as a command."""
    mentions = re.findall(rf"(?:^|`|\$ ){program} ([a-z][^`\n#]*)", manual(), re.MULTILINE)
    assert mentions
    return [mention.split() for mention in sorted(set(mentions))]


def test_commands_and_their_options_exist():
    app = application("en")
    for words in arguments_of("covenant-rules"):
        names, apps, rest = app.parse_commands(words)
        assert names, words
        options = {word for word in rest if word.startswith("--")}
        if options:
            known = {name for argument in apps[-1].assemble_argument_collection() for name in argument.names}
            assert options <= known, words


def test_tasks_exist():
    tasks = re.findall(r"^([\w-]+)\b.*:", (ROOT / "justfile").read_text(encoding="utf-8"), re.MULTILINE)

    assert {words[0] for words in arguments_of("just")} <= set(tasks)


def test_modules_exist():
    modules = {words[0] for words in arguments_of("python -m")} - {"pip"}

    assert [name for name in modules if find_spec(name) is None] == []
