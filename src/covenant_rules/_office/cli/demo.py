"""`covenant-rules demo`, the first minute: a bloc that a document tells of, on the screen and as a page."""

from __future__ import annotations

from enum import Enum
from pathlib import Path
from tempfile import mkdtemp

from rich.markup import escape

from covenant_rules._common.atomic_write import check_writable, make_folder, write_atomically
from covenant_rules._common.diagnostics import SpecError, diagnostic
from covenant_rules._common.language import Language, say
from covenant_rules._engine.awards.conclude import conclude
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.results.awards import proposal_lines
from covenant_rules._load.loader import load
from covenant_rules._office.cli.demo_province import COUNCIL, print_links, show_province
from covenant_rules._office.cli.options import Lang
from covenant_rules._office.cli.screen import CLEAN, folded, language_of, output
from covenant_rules._office.formats import FORMATS
from covenant_rules._office.terminal.standings import StandingsTable


class Example(Enum):
    """The bloc-years of the sources: the folder of what is printed, and a criterion worth explaining."""

    KHOI_1 = ("kien-giang/khoi-1/2017", "cong-an-tinh", "1.1")
    CUM_1 = ("kien-giang/cum-1/2017", "go-quao", "1.1")
    TINH = ("kien-giang/tinh/2018", "toan-tinh", "1.2")
    BAC_GIANG = ("bac-giang/noi-chinh/2019", "cong-an-tinh", "1.4")
    NAM_DINH = ("nam-dinh/noi-chinh/2023", "toa-an", "1.3")
    PROVINCE = ("kien-giang", "", "")  # several linked years

    # Properties, since cyclopts 4 takes the parameters of an `__init__` for options of the command.
    @property
    def printed(self) -> Path:
        """The folder with the figures that the source prints."""
        return Path(self.value[0])

    @property
    def completed(self) -> Path:
        """The folder with made-up figures for the rest."""
        return Path(f"{self.value[0]}-illustration")

    @property
    def explained(self) -> tuple[str, str]:
        """The unit and the criterion that the demo explains."""
        _, unit, criterion = self.value
        return unit, criterion

    @property
    def typed(self) -> str:
        """Return the name as it is typed on the command line."""
        return self.name.lower().replace("_", "-")


# Needs no plugin, so it works after a plain install.
BUILT_IN_EXAMPLE = Path("tien-giang/moi-truong/mau")
STARTER = Path("mau/noi-chinh/2026")
MISSING_SECTOR = "E207"
COPIES = "vi-du"


def shipped(folder: Path) -> Path:
    """Return a folder of the specs that ship with the package, or that of a source checkout.

    Raises:
        SpecError: the installation is not complete.
    """
    package = Path(__file__).parents[2]
    for specs in (package / "_specs", package.parents[1] / "specs"):
        if (specs / folder).is_dir():
            return specs / folder
    raise SpecError(diagnostic("E101", file=folder))


def demo_command(name: Example | None = None, *, out: Path | None = None, lang: Lang = None) -> int:
    """Score an example bloc, write its report, and copy the examples to `vi-du` beside it.

    Example: covenant-rules demo nam-dinh

    Parameters
    ----------
    name
        Which example; the bloc of 2017 if none is named.
    out
        Where to write the HTML report; by default in a temporary folder.
    """
    language = language_of(lang)
    page = out or Path(mkdtemp(prefix="covenant-rules-")) / "demo.html"
    check_writable(page)
    if name is Example.PROVINCE:
        council = show_province(shipped(name.printed), language)
        print_links(page.parent / COPIES / name.printed, language)
        _leave_files(council, page, name.printed / COUNCIL, language)
        return CLEAN

    example = name or Example.KHOI_1
    try:
        standings = score(load(shipped(example.completed)))
    except SpecError as error:
        lacks_sector = any(problem.code == MISSING_SECTOR for problem in error.diagnostics)
        if name is not None or not lacks_sector:
            raise
        _show_built_in_example(page, language)
        return CLEAN

    _print(say(f"commands.shows_{example.typed}", language))
    _show_results(standings, *example.explained, language)
    _leave_files(standings, page, example.completed, language)
    _print(say("commands.next_ranges", language))
    _suggest(f"score {Path(COPIES, example.printed)}", language)
    _print(say("commands.next_starter", language))
    _suggest(f"check {Path(COPIES, STARTER)}", language)
    return CLEAN


def _show_built_in_example(page: Path, language: Language) -> None:
    """Show the example that uses only the rules of `core`."""
    standings = score(load(shipped(BUILT_IN_EXAMPLE)))
    winner = next(iter(standings))
    criterion = next(standings.covenant.criteria)

    _print(say("commands.shows_built_in", language))
    _show_results(standings, winner.unit, criterion.id, language)
    _leave_files(standings, page, BUILT_IN_EXAMPLE, language)
    _print("\n" + say("commands.others_need_sectors", language))


def _show_results(standings: Standings, unit: str, criterion: str, language: Language) -> None:
    """Print the ranked totals, the proposed awards, and the account of one criterion of *unit*."""
    output().print()
    output().print(StandingsTable(standings, language, totals_only=True))

    proposals = proposal_lines(conclude(standings), language)
    if proposals:
        _print("\n" + "\n".join(proposals))

    account = standings[unit].ledger.text(language, criterion)
    _, _, entries = account.partition("\n\n")  # its heading repeats the title of the covenant
    heading = say("commands.explained", language, standings[unit].title)
    _print(f"\n{heading}\n{entries}")


def _leave_files(standings: Standings, page: Path, example: Path, language: Language) -> None:
    """Write the report and the examples, and say where they are."""
    write_atomically(page, FORMATS["html"].file(standings, language))
    _copy_examples(page.parent / COPIES)

    winner = next(iter(standings))
    _print_unfolded("\n" + say("commands.page", language, page))
    _print_unfolded(say("commands.next", language, page.parent.resolve()))
    _suggest(f"explain {Path(COPIES, example)} {winner.unit}", language)


def _suggest(command: str, language: Language) -> None:
    """Print a command to type next, which will answer in *language* too."""
    if language != language_of(None):
        command += f" --lang {language}"
    _print_unfolded(f"  covenant-rules {command}")


def _copy_examples(folder: Path) -> None:
    """Copy all examples for their reader to edit; files of an earlier copy are kept."""
    examples = shipped(Path())
    for file in examples.rglob("*"):
        target = folder / file.relative_to(examples)
        if file.is_file() and not target.exists():
            make_folder(target.parent)
            write_atomically(target, file.read_bytes())


def _print(text: str) -> None:
    _print_unfolded(folded(text, output().width).rstrip())


def _print_unfolded(text: str) -> None:
    """Print *text* without folding it, which would break a path or a command."""
    output().print(escape(text), soft_wrap=True)
