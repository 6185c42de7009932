"""Every remedy that a diagnostic proposes is carried out on the folder that it speaks of.

Where a diagnostic asks `did you mean …?`, the name is taken. What else is advised stands in the
`remedy` of the case, where a blank line parts one way to mend it from the next:

    old => new                text that stands once in the files, and what a reader writes for it
    reports.csv => new.csv    a new name of a file; `reports.csv => text` writes it, `reports.csv =>` removes it
    W306                      what is still told afterwards, since it is the next step
    scores: 3..3 => 5..5      totals from 3 to 3 are from 5 to 5 afterwards, as the remedy means them to be

Nothing else is told afterwards, and where the folder could be scored before, no other total changes.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from fractions import Fraction
from pathlib import Path

import pytest
from attrs import evolve
from tests.support.diagnostic_cases import CASES

from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._common.language import exact_text
from covenant_rules._engine.compiled.bloc import Bloc, Report
from covenant_rules._engine.formula.interval import Interval, hull
from covenant_rules._engine.formula.quantity import Measure
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.scoring.cards import score_units
from covenant_rules._load.loader import check, inspect_files
from covenant_rules._load.year_files import Files

CORE = Registry.of()

# Folders whose remedy changes none of their files, with the reason.
ELSEWHERE = {"E207-sector-not-installed": "a package is installed"}

WAYS = [
    pytest.param(name, way, id=f"{name}-{number}")
    for name, case in CASES.items()
    if name not in ELSEWHERE
    for number, way in enumerate(case.remedy.split("\n\n"), 1)
]


@pytest.mark.slow
@pytest.mark.parametrize(("name", "way"), WAYS)
def test_a_remedy_mends_what_it_was_told_for(name: str, way: str, tmp_path: Path) -> None:
    """What was told is gone, nothing new is told, and only those totals change that are meant to."""
    mended = CASES[name].write(tmp_path)
    found = check(mended, registry=CORE)
    before = load(mended) if all(one.code[0] == "W" for one in found) else None
    for one in reversed(found):  # so that the places before it stay what they are
        take_suggestion(one)
    scores, told = [], []
    for line in way.splitlines():
        old, arrow, new = line.replace("\\n", "\n").partition(" =>")
        if not arrow:
            told.append(line)
        elif line.startswith("scores: "):
            scores.append(line)
        else:
            edit(mended, old, new.removeprefix(" "))
    uncited = {"W315"} - {one.code for one in found}  # most folders cite nothing, to be short
    left = [one for one in check(mended, registry=CORE) if one.code not in uncited]
    assert sorted({one.code for one in left}) == told, left
    assert not {one.code for one in found} & {*told}
    if before is not None and before.registrations:
        assert changed(before, load(mended)) == scores


def load(folder: Path) -> Bloc:
    bloc = inspect_files(Files.of(folder), CORE).bloc
    assert bloc is not None
    return bloc


def take_suggestion(found: Diagnostic) -> None:
    """Write the near name that *found* suggests for the one that its message names."""
    if found.suggestion is None or found.span is None:
        return
    path, span = Path(found.span.file), found.span
    lines = path.read_text(encoding="utf-8").splitlines(keepends=True)
    text, start = lines[span.line - 1], span.column - 1
    underlined = text[start : start + span.length]
    for name in re.findall("`(.+?)`", found.message("en")):
        if name in underlined:
            lines[span.line - 1] = text[:start] + text[start:].replace(name, found.suggestion, 1)
            path.write_text("".join(lines), encoding="utf-8")
            return


def edit(folder: Path, old: str, new: str) -> None:
    """Write *new* for *old*, which is the name of a file, or stands once in the files of *folder*."""
    path = folder / old
    if re.fullmatch(r"\w+\.(yaml|csv)", old, re.IGNORECASE):
        if path.exists() and re.fullmatch(r"[\w.-]+", new):
            path.rename(folder / new)
        elif new:
            path.write_text(new, encoding="utf-8")
        else:
            path.unlink()
        return
    files = [one for one in folder.iterdir() if one.suffix in (".yaml", ".csv") and one.is_file()]
    texts = {one: one.read_text(encoding="utf-8") for one in files}
    assert sum(text.count(old) for text in texts.values()) == 1, old
    for one, text in texts.items():
        one.write_text(text.replace(old, new), encoding="utf-8")


# Scores


def changed(before: Bloc, after: Bloc) -> list[str]:
    """Return between what the totals lie that change, and between what they lie afterwards."""
    if not after.reports:
        figures = spread(before.covenant.measures)
        before, after = with_figures(before, figures), with_figures(after, figures)
    stages = dict.fromkeys(report.stage for report in after.reports)
    old, new = ([card.total for stage in stages for card in score_units(bloc, stage)] for bloc in (before, after))
    others = [pair for pair in zip(old, new, strict=True) if pair[0] != pair[1]]
    return ["scores: " + " => ".join(map(hull_text, zip(*others, strict=True)))] if others else []


def hull_text(totals: Iterable[Interval]) -> str:
    around = hull(totals)
    return f"{exact_text(around.low)}..{exact_text(around.high)}"


PARTS = 101


def spread(measures: Mapping[str, Measure]) -> list[dict[str, Fraction]]:
    """Return 101 figures of each measure from all over its limits, those of two measures in another order."""
    ranges = {name: one.quantity.range for name, one in measures.items()}
    return [
        {
            name: one.low + (one.high - one.low) * (n * 37**k % PARTS) / (PARTS - 1)
            for k, (name, one) in enumerate(ranges.items())
        }
        for n in range(PARTS)
    ]


def with_figures(bloc: Bloc, figures: list[dict[str, Fraction]]) -> Bloc:
    """Return *bloc* with its first unit once for each of *figures*, which it reports."""
    units = [evolve(bloc.registrations[0], unit=str(number)) for number in range(len(figures))]
    reports = [Report(unit.unit, "final", one) for unit, one in zip(units, figures, strict=True)]
    return evolve(bloc, registrations=tuple(units), reports=tuple(reports))
