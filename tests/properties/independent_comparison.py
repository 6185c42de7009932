"""Compares the library with the independent scorer on random bloc-years."""

from __future__ import annotations

import re
from collections import Counter

from attrs import evolve
from tests.differential.independent import score
from tests.differential.random_blocs import Writer, as_text
from tests.differential.random_reports import Reporter, after_a_meeting
from tests.differential.shorthands import criteria_of

import covenant_rules as cr

NO_LIMITS = ("E232", "E343")  # the scorer does not work out whether a figure or a line has an upper limit
IMPOSSIBLE_POINTS = "E522"
BEYOND_A_MEETING = ("E543", "E544", "E583")  # the laws of acts judge these refusals of agreed points
STRAY_FIGURE = "E584"
PERCENT_OR_FRACTION = "E530"
YEARS = 8  # reports for each covenant, which takes longer to read than to score
YEARS_WITH_A_MEETING = (5, 6, 7)


def load(texts, reports=None):
    return cr.load(texts["covenant.yaml"].encode(), registrations=texts["registrations.yaml"].encode(), reports=reports)


def differences(units, standings):
    """Yield where the library disagrees. What waits for a figure must have the scorer's result in its range."""
    has_unknown_ties = any("stated" in unit.tie_gaps for unit in units)
    for unit in units:
        if unit.errors:
            yield f"{unit.name} accepted: in spite of {sorted(unit.errors)}"
        standing = standings[unit.name]
        apart = list(_card_differences(unit, standing.card))
        if not (has_unknown_ties and unit.is_rank_open):
            apart += _rank_differences(unit, standing.position)
        for difference in apart:
            yield f"{unit.name} {difference}"


def _card_differences(unit, card):
    if unit.is_classified != card.is_classified:
        yield f"classified: {unit.is_classified} but {card.status}"
    if not unit.is_classified:
        return
    pairs = {}
    for (kind, name), value in unit.got.items():
        is_in_every_period = all((kind, name) in period.got for period in unit.cards)
        if not is_in_every_period:
            continue
        if kind == "line":
            pairs[f"line {name}"] = value, card.lines[name]
        elif kind == "points" or _shows_bonus_and_penalty(unit):
            pairs[f"{kind} {name}"] = value, getattr(card.score(name) if name else card, kind)
    pairs["total"] = unit.total, card.total
    for name, (ours, theirs) in pairs.items():
        if not (theirs.contains(ours) if unit.pending else ours == theirs.low == theirs.high):
            yield f"{name}: {ours} but {theirs}"
    if unit.pending:
        return
    if unit.vetoes != set(card.vetoes):
        yield f"vetoes: {sorted(unit.vetoes)} but {card.vetoes}"
    if card.status == cr.Status.PENDING:
        yield "status: nothing is awaited, but it is pending"


def _shows_bonus_and_penalty(unit):
    """Entered points are divided only where that is needed, as it is under a cap or tie-breaker of the whole."""
    nodes = unit.sheet["contents"] + criteria_of(unit.sheet)
    if not any(card.report.stated(node) for card in unit.cards for node in nodes):
        return True
    readers = [*unit.sheet.get("limits", {}), *unit.sheet["ranking"].get("tie_breakers", [])]
    return any(reader in ("bonus", "penalty", "net") for reader in readers)


def _rank_differences(unit, place):
    if not unit.is_rank_open:
        if unit.rank != place.rank:
            yield f"rank: {unit.rank} but {place}"
    elif place.best is None or not place.best <= unit.rank <= place.worst:
        yield f"rank: {unit.rank} is beyond {place}"


def _errors(error):
    return sorted(
        {f"{problem.code} {problem.message('en')}" for problem in error.diagnostics if problem.code[0] == "E"}
    )


def _foreseen_errors(units, reports):
    """Return the codes with which the manual lets the library refuse a year."""
    codes = set()
    if any(row["measure"].startswith("points:") for row in reports.rows):
        codes.add(IMPOSSIBLE_POINTS)
    if any(row["measure"].startswith("agreed:") for row in reports.rows):
        codes.update(BEYOND_A_MEETING)
    if any(re.fullmatch(r"0\.[5-9]\d*|1(\.0*)?", str(row["value"])) for row in reports.rows):
        codes.add(PERCENT_OR_FRACTION)
    for unit in units:
        for figures in unit.periods:
            codes.update(code for line, _ in figures.report.lines for code in figures.errors(line))
            codes.update(figures.contradictions())
            # A named figure keeps its limits all year, also where only a criterion of another period reads it.
            if "all_tables" in figures.report.sheet:
                codes.update(("E650", "E651"))
            # Units report every figure in every period, also where a part with dates, or a post, does not hold.
            sheet = figures.report.sheet.get("all_tables", figures.report.sheet)
            if "periods" in sheet and ("posts" in sheet or "'valid'" in str(sheet["contents"])):
                codes.add(STRAY_FIGURE)
    return codes


def compare_year(bloc, texts, units, reports):
    """Return what became of a year, and its differences.

    A year that contradicts itself is still compared as it was read, since its record is replayed so.
    """
    try:
        reported = load(texts, [reports.rows, reports.tasks]) if reports.tasks else cr.with_frame(bloc, reports.rows)
    except cr.CovenantError as error:
        errors, foreseen = _errors(error), _foreseen_errors(units, reports)
        unforeseen = [f"refused: {message}" for message in errors if message[:4] not in foreseen]
        if unforeseen or error.bloc is None or any(unit.errors for unit in units):
            return f"years refused with {errors[0][:4]}", unforeseen
        reported = evolve(error.bloc, refusals=())
    try:
        apart = list(differences(units, cr.score(reported)))
    except cr.CovenantError as error:  # a figure must be refused as it is read, while its unit can be named
        return "years stopped", [f"stopped: {message}" for message in _errors(error)]
    if any(figures.is_late_figure_refused for unit in units for figures in unit.periods):
        return "years skipped, since a late figure lies between two bands", []
    if any(card.is_division_unknown for unit in units for card in unit.cards):
        return "years skipped, since entered points lack the figures that divide them", []
    is_open = any(unit.is_rank_open for unit in units)
    return "years compared by ranges" if is_open else "years compared exactly", apart


def compare(seeds, years=YEARS):
    """Return how many covenants and years were compared or refused, and every difference with its seed and year."""
    counts, found = Counter(), []
    for seed in seeds:
        writer = Writer(seed)
        texts, reporter = writer.texts, Reporter(writer)
        counts["covenants"] += 1
        try:
            bloc = load(texts)
        except cr.CovenantError as error:
            errors = _errors(error)
            counts[f"covenants refused with {errors[0][:4]}"] += 1
            if not any(message.startswith(NO_LIMITS) for message in errors):  # other errors follow from that one
                found += [f"{seed}: refused: {message}" for message in errors]
            continue
        covenant, registrations = as_text(writer.covenant), as_text(writer.registrations)
        for year in range(years):
            reports = reporter.draw()
            if year in YEARS_WITH_A_MEETING:
                reports = after_a_meeting(reports, score(covenant, registrations, reports), f"{seed}.{year}")
            outcome, apart = compare_year(bloc, texts, score(covenant, registrations, reports), reports)
            counts[outcome] += 1
            found += [f"{seed}.{year}: {difference}" for difference in apart]
    return counts, found
