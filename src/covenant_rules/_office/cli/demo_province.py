"""`covenant-rules demo province`: two blocs, the council that draws on them, and the year after."""

from __future__ import annotations

from pathlib import Path

from rich.markup import escape

from covenant_rules._common.language import Language, say
from covenant_rules._engine.awards.conclude import conclude
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.results.awards import conclusion_lines
from covenant_rules._load.loader import load
from covenant_rules._load.year_files import LINKS
from covenant_rules._office.cli.screen import folded, output
from covenant_rules._office.terminal.standings import StandingsTable

COUNCIL = "hoi-dong/2017-illustration"
COUNTS = "thong-ke/2017-illustration"
SECOND_YEAR = "cum-1/2018-illustration"


def show_province(province: Path, language: Language) -> Standings:
    """Print the linked years in the folder *province*, and return the standings of its council."""
    console = output()

    def print_text(text: str) -> None:
        console.print("\n" + escape(folded(text, console.width).rstrip()), soft_wrap=True)

    def print_year(heading: str, standings: Standings) -> None:
        console.print(f"\n[bold]{escape(say(heading, language))}[/bold]\n")
        console.print(StandingsTable(standings, language))
        print_text("\n".join(conclusion_lines(conclude(standings), language)))

    print_text(say("links.demo_intro", language))
    # The council's folder links the blocs, so they are scored with it.
    council = score(load(province / COUNCIL))
    for member in council.bloc.sources.values():
        print_year("links.demo_member", member)
    print_year("links.demo_council", council)

    # The statistics count over the blocs and the council ("hoi-dong"), for one unit, the province ("tinh").
    counts = score(load(province / COUNTS, sources={**council.bloc.sources, "hoi-dong": council}))
    print_text(counts["tinh"].ledger.text(language))

    # One bloc's next year, with one unit's account of a criterion.
    second_year = score(
        load(province / SECOND_YEAR, sources={"last-year": council.bloc.sources["cum-1"]})
    )
    print_year("links.demo_next", second_year)
    print_text(second_year["an-bien"].ledger.text(language, "1.5"))
    return council


def print_links(province: Path, language: Language) -> None:
    """Print which files in the folder *province* link its years."""
    console = output()
    console.print("\n" + escape(say("links.demo_files", language)))
    for folder in (COUNCIL, COUNTS, SECOND_YEAR):
        console.print(escape(f"  {province / folder / LINKS}"), soft_wrap=True)
