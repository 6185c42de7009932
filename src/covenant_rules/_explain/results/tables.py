"""Tables of points that add up as printed; terminal, page, workbook and Word draw the same ones.

A *step* of the ledger, such as a cap, a rescaling or rounding, gets a column of its own, so that each row adds up.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from itertools import groupby

from attrs import evolve, frozen

from covenant_rules._common.language import Language, Text, decimal_places, say, word
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion
from covenant_rules._engine.compiled.posts import lacking_parts
from covenant_rules._engine.compiled.printed_numbers import format_points, printed_points
from covenant_rules._engine.compiled.table_standards import (
    changing_standards,
    contents_in_force,
    mean_standards,
)
from covenant_rules._engine.compiled.titles import content_number, printed_number, upper_first
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.caps import CAPS
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.periods import terms_of
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._engine.scoring.standing import Result, Standings
from covenant_rules._explain.account.applying_standards import printed_standard
from covenant_rules._explain.account.sums import (
    ROUNDING,
    STEP_ORDER,
    RowKind,
    applies_to_unit,
    balancing_steps,
    changes_by_step,
    exact_sum,
    printed_subtotal,
    step_title,
)

MAX_ACCOUNTS = 60  # units whose accounts and reasons stand in one page, paper or workbook
STATED = "*"
GRANTED = "†"
INCLUDED_IN_TOTAL = "included"  # the kind of a series that is already inside the total
PERIOD = "period"


@frozen
class Cell:
    """Printed points, or None where there are none."""

    points: Interval | None = None
    stated: bool = False
    applies: bool = True

    @property
    def sign(self) -> str:
        """The sign that a note under the table explains."""
        if self.points is not None and not self.applies:
            return GRANTED
        return STATED if self.stated else ""


@frozen
class Series:
    """A column with one cell for each unit: a node, a step, the sum, or what the sum includes.

    *head* is short enough for a column, and *title* says it in full. *step* is the kind of a step.
    """

    kind: str
    id: str
    head: Text
    title: Text
    cells: tuple[Cell, ...]
    standard: Fraction | None = None
    step: str = ""


@frozen
class PointsTable:
    """The points of all units, in the order of the standings."""

    series: tuple[Series, ...]
    least_decimals: int
    standard_notes: tuple[Text, ...] = ()

    @cached_property
    def decimals(self) -> int:
        """The decimals that all numbers are padded to."""
        # A fraction's decimals depend only on its denominator, and a large table has few different ones.
        values = (
            cell.points.exact
            for series in self.series
            for cell in series.cells
            if cell.points is not None
        )
        denominators = {value.denominator for value in values if value}
        needed = (decimal_places(Fraction(1, denominator)) or 0 for denominator in denominators)
        return max([self.least_decimals, *needed])

    def texts(self, series: Series, language: Language) -> list[str]:
        """Return the cells of *series*; signs stand first, so that digits stay under one another."""
        texts = []
        for cell in series.cells:
            if cell.points is None:
                texts.append("—" if cell.applies else say("standings.exempt", language))
            else:
                signed = series.kind == RowKind.STEP
                texts.append(
                    cell.sign + format_points(cell.points, language, self.decimals, signed=signed)
                )
        return texts

    def legend(self) -> Iterator[Text]:
        """Yield the notes under the table: the full title of each shortened step, and what the signs mean."""
        for series in self.series:
            if series.kind == RowKind.STEP and series.head != series.title:
                yield Text.joined(": ", [series.head, series.title])
        yield from self.sign_notes()

    def sign_notes(self) -> Iterator[Text]:
        """Yield what the signs in the cells mean, and what the standard points do if they change."""
        cells = [cell for series in self.series for cell in series.cells]
        if any(cell.points is None and not cell.applies for cell in cells):
            yield word("standings.exempt_means")
        if any(cell.sign == GRANTED for cell in cells):
            yield word("standings.granted_means")
        if any(cell.points is not None and cell.points.exact is None for cell in cells):
            yield word("sentences.ranges")
        yield from self.standard_notes


def sort_best_first(standings: Standings) -> Standings:
    """Return *standings* in the order of printed tables, which holds while ranks are open, too.

    The standings themselves list such units as they registered, and records store that order.
    """
    # If each unit has its final rank or is not ranked at all, the order is right already.
    if all(result.rank is not None or result.position.worst is None for result in standings):
        return standings
    return evolve(standings, results=tuple(sorted(standings, key=_printed_place)))


def _printed_place(result: Result) -> tuple[str, bool, int, Fraction]:
    """Return a sort key: by bloc, the unranked last, by the rank that a unit is sure of, then by its sure points."""
    bloc = result.card.bloc or ""
    sure_rank = result.rank or result.position.worst
    if sure_rank is None:
        return bloc, True, 0, Fraction(0)
    return bloc, False, sure_rank, -(result.card.total.low or Fraction(0))


def standings_by_bloc(standings: Standings) -> dict[str, Standings]:
    """Return the standings of each bloc by its name, best first; one bloc alone needs no name."""
    standings = sort_best_first(standings)
    blocs = {
        name or "": evolve(standings, results=tuple(results))
        for name, results in groupby(standings, lambda result: result.card.bloc)
    }
    return blocs if len(blocs) > 1 else {"": standings}


def ranking_table(standings: Standings) -> PointsTable:
    """Return the contents, the steps to the total, the total, and the bonus and penalty that it includes."""
    covenant = standings.covenant
    cards = [result.card for result in standings]
    series = [
        _node_series(
            covenant,
            content,
            word("papers.content").filled(content_number(covenant, content.id)),
            [_cell(card, content.id) for card in cards],
        )
        for content in contents_in_force(covenant)
        if not is_for_information(content)
    ]
    notes = tuple(_standard_notes(standings, [each.id for each in series]))
    series += _step_series(covenant, [_steps(standings, card, content=None) for card in cards])
    series += _total_series(covenant, cards)
    return PointsTable(tuple(series), covenant.rounding.decimals, notes)


def common_standard(covenant: Covenant, part: str) -> Fraction:
    """Return the standard points to print for all units beside a content, heading or criterion."""
    standard = mean_standards(covenant)[part]
    is_a_mean = part in changing_standards(covenant)
    return printed_standard(standard, covenant.rounding) if is_a_mean else standard


def _standard_notes(standings: Standings, parts: Sequence[str]) -> Iterator[Text]:
    """Yield that some standard points of these *parts* are means, and that some units have others."""
    covenant = standings.covenant
    is_changing = not changing_standards(covenant).isdisjoint(parts)
    if is_changing:
        yield word("overview.mean_standards")
    if not (is_changing or covenant.posts):
        return
    scored_count = sum(bool(period.weight) for period in covenant.periods)
    for result in standings:
        evidence = evidence_of(standings.bloc, standings.stage).of(result.unit)
        counted = evidence.participation.counted_periods
        posts = {evidence.registration.posts.get(period, "") for period in counted}
        lacking_by_post = {lacking_parts(covenant, [post]).intersection(parts) for post in posts}
        if len(lacking_by_post) > 1 or (is_changing and 0 < len(counted) < scored_count):
            yield word("overview.own_standards")
            return


def _total_series(covenant: Covenant, cards: Sequence[Scorecard]) -> Iterator[Series]:
    """Yield the column of totals, and one each for the bonus and the penalty if some unit has one."""

    def cells_of(values: Sequence[Interval]) -> tuple[Cell, ...]:
        return tuple(
            Cell(printed_points(points, covenant.rounding) if card.is_classified else None)
            for card, points in zip(cards, values, strict=True)
        )

    total = word("standings.total")
    yield Series(RowKind.TOTAL, "", total, total, cells_of([card.total for card in cards]))
    included = {
        "with_bonus": cells_of([card.bonus for card in cards]),
        "with_penalty": cells_of([card.penalty for card in cards]),
    }
    for key, cells in included.items():
        if any(cell.points is not None and cell.points.exact != 0 for cell in cells):
            head, title = word(f"standings.{key}"), word(f"standings.{key}_title")
            yield Series(INCLUDED_IN_TOTAL, "", head, title, cells)


def periods_table(standings: Standings) -> PointsTable:
    """Return the total of each period, quarter and half-year; nothing where the year is scored as one."""
    rounding = standings.covenant.rounding
    series = []
    for name, term in terms_of(standings.covenant).items():
        totals = (result.card.periods.get(name) for result in standings)
        cells = tuple(
            Cell() if total is None else Cell(printed_points(total, rounding)) for total in totals
        )
        series.append(Series(PERIOD, name, term.title, term.title, cells))
    return PointsTable(tuple(series), rounding.decimals)


def content_table(standings: Standings, content: Content) -> PointsTable:
    """Return the table of one content: its criteria under their subtotals, the steps to its points, and its points.

    *content* is one of the `contents_in_force`.
    """
    covenant = standings.covenant
    cards = [result.card for result in standings]
    breakdowns = [_breakdown(standings, card, content) for card in cards]
    # None stands for a unit without points for single criteria, whose cells stay empty.
    itemised = [card for card, _ in breakdowns]
    series = []
    for headings, criterion in content.outline():
        for heading in headings:  # those that begin at this criterion
            subtotals = tuple(
                Cell(printed_subtotal(card, content, heading) if card else None)
                for card in itemised
            )
            head = word("standings.subtotal").filled(heading.id)
            standard = common_standard(covenant, heading.id)
            series.append(
                Series(RowKind.SUBTOTAL, heading.id, head, heading.title, subtotals, standard)
            )
        cells = [_cell(card, criterion.id) if card else Cell() for card in itemised]
        # A column is headed by the criterion's number, or by its title if its id is not printed.
        head = Text.same(criterion.id) if printed_number(criterion.id) else criterion.title
        series.append(_node_series(covenant, criterion, head, cells))
    notes = tuple(_standard_notes(standings, [each.id for each in series]))
    series += _step_series(content, [steps for _, steps in breakdowns])
    totals = tuple(_cell(card, content.id) for card in cards)
    title = word("papers.sum")
    standard = common_standard(covenant, content.id)
    series.append(Series(RowKind.TOTAL, content.id, title, title, totals, standard))
    return PointsTable(tuple(series), covenant.rounding.decimals, notes)


def _breakdown(
    standings: Standings, card: Scorecard, content: Content
) -> tuple[Scorecard | None, dict[str, Fraction]]:
    """Return the card with a unit's points for the criteria of a content, and the steps from them to its points.

    There is no such card if the unit is not classified, is exempt from the content, or stated its points.
    """
    participation = evidence_of(standings.bloc, standings.stage).of(card.unit).participation
    earned = card.contents[content.id]
    if not card.is_classified or not earned.applies or content.id in participation.stated:
        return None, {}
    special_rows = participation.exempt | participation.stated
    # A special row such as `1@q2` exempts the content, or states its points, in one period only.
    if not any(name.startswith(f"{content.id}@") for name in special_rows):
        return card, _steps(standings, card, content)  # the usual case
    # Such a row adds steps of its own, so they are read from the unit's full account, which is slower to build.
    ledger = standings[card.unit].ledger
    (chapter,) = ledger.chapters(content.id)
    if not chapter.parts:  # one entry stands for the whole content
        return None, {}
    card = ledger.card
    parts = [card.criteria[criterion.id].points for criterion in content.criteria]
    steps = {entry.kind: entry.points for entry in chapter.entries}
    return card, balancing_steps(parts, steps, earned.points, card.filled.rounding)


def _node_series(
    covenant: Covenant, node: Content | Criterion, head: Text, cells: Sequence[Cell]
) -> Series:
    kind = RowKind.CONTENT if isinstance(node, Content) else RowKind.CRITERION
    return Series(kind, node.id, head, node.title, tuple(cells), common_standard(covenant, node.id))


def _cell(card: Scorecard, node: str) -> Cell:
    """Return a unit's printed points in a content or criterion. If it is exempt, they show only if it is given any."""
    if not card.is_classified:
        return Cell()
    earned = card.score(node)
    is_applying = applies_to_unit(card, node)
    if not is_applying and earned.points.exact == 0:
        return Cell(applies=False)
    return Cell(printed_points(earned.points, card.filled.rounding), earned.stated, is_applying)


def _steps(standings: Standings, card: Scorecard, content: Content | None) -> dict[str, Fraction]:
    """Return what each step adds between a unit's criteria and its points in *content*.

    Without a content, they are the steps between its contents and its total. There are none while points are open.
    """
    if content is None:
        parts = [earned.points for earned in card.contents.values()]
        total = card.total
        unrounded = card.unrounded
    else:
        parts = [card.criteria[criterion.id].points for criterion in content.criteria]
        total = card.contents[content.id].points
        unrounded = total
    subtotal = exact_sum(parts)
    if subtotal is None or not card.is_classified:
        return {}
    steps = {}
    # Working out each step is needed only if more than rounding lies between the parts and their total.
    if subtotal != unrounded.exact:
        steps = changes_by_step(evidence_of(standings.bloc, standings.stage).of(card.unit), content)
    return balancing_steps(parts, steps, total, card.filled.rounding)


def _step_series(
    node: Covenant | Content, steps_of_units: Sequence[Mapping[str, Fraction]]
) -> Iterator[Series]:
    """Yield a series for each kind of step that some unit has, in the order in which the steps apply."""
    kinds = {kind for steps in steps_of_units for kind in steps}
    for kind in sorted(kinds, key=STEP_ORDER.index):
        title = Text(
            vi=upper_first(step_title(kind, node, "vi")),
            en=upper_first(step_title(kind, node, "en")),
        )
        head = title
        if isinstance(node, Covenant) and kind != ROUNDING:  # the ranking needs short heads
            name = word(f"caps.{kind}" if kind in CAPS else f"standings.head_{kind}")
            head = Text(vi=upper_first(name.vi), en=upper_first(name.en))
        cells = tuple(
            Cell(Interval.point(steps[kind]) if kind in steps else None) for steps in steps_of_units
        )
        yield Series(RowKind.STEP, "", head, title, cells, step=kind)
