"""The commands by their names, and their help in the language of its reader."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping, Sequence
from functools import cache
from typing import TYPE_CHECKING, Any

from attrs import frozen
from cyclopts import App, CycloptsError, Group

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import CATALOGUE, Language, Text, say
from covenant_rules._common.version import engine
from covenant_rules._common.warning_log import muted
from covenant_rules._office.cli.outputs import check_outputs
from covenant_rules._office.cli.progress import progress_bars
from covenant_rules._office.cli.screen import USAGE, asked_language
from covenant_rules._office.cli.usage import usage_message

if TYPE_CHECKING:
    from cyclopts.help import HelpEntry, HelpPanel
    from rich.console import Console, ConsoleOptions
    from rich.text import Text as Line

# Where each command stands; it is imported when it is called.
COMMANDS: Mapping[str, str] = FrozenDict(
    {
        "awards": "awards:awards_command",
        "batch": "batch:batch_command",
        "check": "check:check_command",
        "completion": "completion:completion_command",
        "demo": "demo:demo_command",
        "diff": "compare:diff_command",
        "explain": "explain:explain_command",
        "form": "form:form_command",
        "golden": "golden:golden_command",
        "import": "draft:import_command",
        "keygen": "record:keygen_command",
        "next-year": "next_year:next_year_command",
        "papers": "papers:papers_command",
        "plugins": "plugins:plugins",
        "recode": "recode:recode_command",
        "record": "record:record_command",
        "review": "compare:review_command",
        "rules": "rules:rules_command",
        "schema": "completion:schema_command",
        "score": "score:score_command",
        "sheet": "sheet:sheet_command",
        "templates": "papers:templates_command",
        "unpickle": "unpickle:unpickle_command",
        "verify": "record:verify_command",
        "what-if": "compare:what_if_command",
    }
)
# The panels of the help, in the order of a year. The other commands follow as tools.
GROUPS: Mapping[str, tuple[str, ...]] = FrozenDict(
    {
        "start": ("demo",),
        "drafting": ("import", "sheet", "check", "diff"),
        "scoring": ("form", "score", "explain", "review", "what-if"),
        "closing": ("awards", "papers", "templates", "keygen", "record", "verify", "next-year"),
    }
)


def application(language: Language) -> App:
    """Return the command line, its help in *language*."""
    app = App(
        name="covenant-rules",
        help="Chấm điểm, xếp hạng giao ước thi đua. Score and rank emulation covenants, exactly.\n\n"
        "Start with `covenant-rules demo`, or read your own table with `covenant-rules import`.",
        help_format="plaintext",
        help_formatter=ReadersHelp(language),
        group_commands=Group("tools", sort_key=len(GROUPS)),
        version=engine,
        result_action="return_value",
        suppress_keyboard_interrupt=False,  # the guard around all commands knows what to do
    )
    placing: dict[str, dict[str, Any]] = {}
    for position, (title, names) in enumerate(GROUPS.items()):
        group = Group(title, sort_key=position)
        for place, name in enumerate(names):
            placing[name] = {"group": group, "sort_key": place}
    for name, home in COMMANDS.items():
        app.command(f"covenant_rules._office.cli.{home}", name=name, **placing.get(name, {}))
    return app


def call(arguments: Sequence[str]) -> int:
    """Call the command that *arguments* name and return its exit code."""
    language = asked_language(arguments)
    app = application(language)
    try:
        # The commands use the public calls, and show the warnings themselves.
        with progress_bars(language), muted():
            command, bound, _ = app.parse_args([*arguments], exit_on_error=False, print_error=False)
            check_outputs("".join(arguments[:1]), bound.arguments)
            result = command(*bound.args, **bound.kwargs)
    except CycloptsError as error:
        from cyclopts import CycloptsPanel  # noqa: PLC0415  (only wrong usage waits for the drawing)
        from rich.console import Console  # noqa: PLC0415

        console = Console(stderr=True, highlight=False)
        console.print(CycloptsPanel(error))  # has the choices, and what was probably meant
        console.out(usage_message(error, language))
        return USAGE
    return result if isinstance(result, int) else 0


@cache
def summaries() -> Mapping[str, Text]:
    """Return what each command does, by its name."""
    return {name: Text(**told) for name, told in _catalogue()["commands"].items()}


@cache
def vietnamese() -> Mapping[str, str]:
    """Return every paragraph of the help in Vietnamese, by its English."""
    found = {told.en: told.vi for told in summaries().values()}
    found.update(_catalogue()["paragraphs"])
    return found


@cache
def _catalogue() -> Mapping[str, Any]:
    return tomllib.loads(CATALOGUE.joinpath("help.toml").read_text(encoding="utf-8"))


def paragraphs(described: object) -> list[str]:
    """Return the paragraphs of a description of cyclopts, each on one line."""
    plain = str(getattr(described, "primary_renderable", described) or "")
    return [" ".join(part.split()) for part in plain.split("\n\n") if part.strip()]


@frozen
class ReadersHelp:
    """Help in the language of its reader: docstrings are English, help.toml has them in Vietnamese."""

    language: Language

    def __call__(self, console: Console, options: ConsoleOptions, panel: HelpPanel) -> None:
        """Show one panel of commands or parameters."""
        from cyclopts.help import DefaultFormatter  # noqa: PLC0415  (only who asks for help waits for it)

        title = say(f"commands.panel_{str(panel.title).lower()}", self.language)
        entries = [self._entry(entry) for entry in panel.entries]
        DefaultFormatter()(console, options, panel.copy(title=title, entries=entries))

    def render_usage(self, console: Console, _: ConsoleOptions, usage: object) -> None:
        """Show the line that says how the command is written."""
        console.print(say("commands.usage", self.language, usage), style="bold", markup=False)

    def render_description(self, console: Console, _: ConsoleOptions, described: object) -> None:
        """Show what the command does, with its example."""
        console.print(self._told(paragraphs(described)))
        console.print()

    def _told(self, english: Sequence[str]) -> Line:
        from rich.text import Text as Line  # noqa: PLC0415

        example = say("commands.example", self.language)
        told = english if self.language == "en" else [vietnamese().get(p, p) for p in english]
        return Line("\n\n".join(p.replace("Example: ", f"{example}: ", 1) for p in told))

    def _entry(self, entry: HelpEntry) -> HelpEntry:
        """Return *entry* in the language of the reader, with the marks that cyclopts has in English alone."""
        english = paragraphs(entry.description)
        if not english:  # a command that is not loaded
            english = [summaries()[name].en for name in entry.names if name in summaries()]
        told = self._told(english)
        marks = {
            "choices": ", ".join(entry.choices or ()),
            "default": entry.default,
            "required": entry.required or None,
        }
        for mark, value in marks.items():
            if value:
                text = say(f"commands.mark_{mark}", self.language, value)
                told.append(f" [{text}]", style=f"cyclopts.{mark}")
        return entry.copy(description=told, choices=None, default=None, required=False)
