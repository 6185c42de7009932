"""The two worksheets of slots: a row for the rule of each, and a row for each target that a unit registers.

A criterion is a slot if it has the key `registered`. A unit's *filling* of it says what is measured: a ready
criterion of a sector (`use`), or its *own indicator* with a title, a unit of measure and a direction.
A title's *scale* is the thousands or millions that it states, as in `Thu ngân sách (triệu đồng)` (revenue, millions).
A row's *cells* are those that are filled, by the keys of their columns.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from attrs import frozen

from covenant_rules._common.diagnostics import (
    Diagnostic,
    NumberError,
    Span,
    SpecError,
    diagnostic,
    unknown_name_diagnostic,
)
from covenant_rules._common.language import id_of, word
from covenant_rules._common.names import NameIndex, name_key
from covenant_rules._compiler.documents.problems import PathKey
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.typed_numbers import parse_typed_number
from covenant_rules._engine.formula.units_of_measure import (
    conversion_factor,
    decimals_of_amount,
    last_brackets,
    money_or_count_kind,
    multiplier_of,
    states_denomination,
    title_scale,
    with_unit,
)
from covenant_rules._engine.rules.indicators import BONUS_SETTINGS, TARGET
from covenant_rules._load.rule_text.questions import UPPER_LIMITS, USUAL_HIGHEST
from covenant_rules._load.rule_text.typed import remove_rule
from covenant_rules._load.tabular.grid import Box
from covenant_rules._load.tabular.headers import is_figure
from covenant_rules._load.workbook.cell_syntax import UNKNOWN_WORD
from covenant_rules._load.workbook.review import criteria_with_paths
from covenant_rules._load.workbook.typed_rules import replaced_lines

EMPTY_CELL = "E415"
OTHER_UNIT = "E416"
SET_BY_SECTOR = "E417"
SUM_DISPUTED = "E419"

READY = "use:"  # before the name of a ready criterion, in a cell
CRITERION = "slot.criterion"
BELOW = "slot.below"
BODY = "slot.body"  # the unit that registers
INDICATOR = "slot.indicator"
UNIT = "slot.unit"  # of measure
BETTER = "slot.better"
NUMBER = "slot.target"
ADDS_UP = "slot.merge"
RULE_SETTINGS = ("below", *BONUS_SETTINGS)
RULE_COLUMNS = (CRITERION, *(f"slot.{name}" for name in RULE_SETTINGS))
TARGET_COLUMNS = (BODY, CRITERION, INDICATOR, UNIT, BETTER, NUMBER, "with", ADDS_UP)
WHOLE_UNITS = ("count", "money")
BILLION = 10**9

Body = dict[str, Any]
Cells = Mapping[str, Box]


@frozen
class SlotReader:
    """Puts rows into the *values* of a workbook. Its methods raise `SpecError` for a row that cannot be taken.

    *value_of* reads a cell under a key. *put* takes a mapping, its path, nested keys, a value and the value's cell.
    """

    values: Body
    value_of: Callable[[Box, str], Any]
    put: Callable[[Body, PathKey, Sequence[str], Any, Span], None]
    warnings: list[Diagnostic]
    most_decimals: int

    def read_rule(self, cells: Cells) -> None:
        """Make the criterion of a row a slot with the rule of that row."""
        box = _needed(cells, CRITERION)
        path, criterion = self._criterion(box)
        if "registered" not in criterion:  # it becomes a slot, and loses the rule that it had
            self.warnings.extend(replaced_lines(criterion, box.span))
            remove_rule(self.values, criterion)
            # Its points are pending for each unit that has not yet registered what to measure.
            self.put(criterion, path, ("registered", "unfilled"), "pending", box.span)
        # The key `with` is there even if the row leaves all settings empty: it says that the slot has a rule.
        self.put(criterion, path, ("registered", "with"), {}, box.span)
        for name in RULE_SETTINGS:
            key = f"slot.{name}"
            if key in cells:
                value = self.value_of(cells[key], key)
                self.put(criterion, path, ("registered", "with", name), value, cells[key].span)

    def read_target(self, cells: Cells) -> None:
        """Put the filling that a row states under `slots` in the registration of its unit."""
        if cells.keys() <= {BODY, CRITERION}:
            return  # as it was written for a slot that is still empty
        unit_index = self._unit_index(_needed(cells, BODY))
        _, criterion = self._criterion(_needed(cells, CRITERION))
        for keys, value, box in self._filling(cells):
            unit = self.values["units"][unit_index]
            self.put(
                unit, ("units", unit_index), ("slots", criterion["id"], *keys), value, box.span
            )

    def _filling(self, cells: Cells) -> Iterator[tuple[tuple[str, ...], Any, Box]]:
        """Yield each value of a row's filling, with its nested keys and its cell."""
        box = _needed(cells, INDICATOR)
        if READY in box.text:  # `use: police.clearance`, whose sector says how it is measured
            for key in (UNIT, BETTER, ADDS_UP):
                if key in cells:
                    raise SpecError(diagnostic(SET_BY_SECTOR, cells[key].span))
            yield ("use",), box.text.rpartition(READY)[2].strip(), box
        else:  # an own indicator, such as `Trồng rừng` (planting forest)
            better = _needed(cells, BETTER)
            title, unit = self._title_and_unit(box, _needed(cells, UNIT))
            yield ("title",), title, box
            yield ("indicator", "figure"), self._measure(title, unit, cells), box
            yield ("indicator", "better"), self.value_of(better, BETTER), better
        if NUMBER in cells:  # the number that the unit commits to
            yield ("with", TARGET), self.value_of(cells[NUMBER], NUMBER), cells[NUMBER]
        if "with" in cells:  # any further settings
            yield ("with",), self.value_of(cells["with"], "with"), cells["with"]

    def _title_and_unit(self, title: Box, unit: Box) -> tuple[str, str]:
        """Return the title and the kind of unit of an own indicator. A scale joins the title, where reports find it.

        `Thu ngân sách` (revenue) in `triệu đồng` (million đồng) gives `("Thu ngân sách (triệu đồng)", "money")`.
        """
        kind = money_or_count_kind(unit.text)
        if kind is None:  # the cell names neither plain money nor a count
            # An amount such as `đồng/em/tháng` (đồng per child and month) is of the kind of its first word.
            kind = money_or_count_kind(unit.text.partition("/")[0])
            if kind is not None:
                return f"{title.text} ({unit.text})", str(kind)
            return self._with_any_unit(title, unit)
        # The title needs no addition if the unit has no scale, as `đồng`, or if the title states it already.
        if multiplier_of(unit.text) in (1, title_scale(title.text)):
            return title.text, str(kind)
        # The two contradict each other: the title says `triệu đồng` (million), and the unit `tỷ đồng` (billion).
        if states_denomination(title.text):
            raise SpecError(diagnostic(OTHER_UNIT, unit.span, title=title.text))
        return f"{title.text} ({unit.text})", str(kind)

    def _with_any_unit(self, title: Box, unit: Box) -> tuple[str, str]:
        """Return the title of an indicator and its kind of unit, where that is neither money nor a count.

        People may choose a kind from the cell's list, or type any unit of measure. `Trồng rừng` (planting forest) in
        `ha` gives `("Trồng rừng (ha)", "number")`: the model has no such kind, so the title keeps the word.
        """
        try:
            return title.text, self.value_of(unit, "unit")
        except SpecError:  # it is not from the list
            if is_figure(unit.value):
                raise  # the target has slipped into this column
        # Another way to write a per cent, which needs no conversion into one.
        if conversion_factor(unit.text, Quantity(Unit.PERCENT), "") == 1:
            return title.text, str(Unit.PERCENT)
        # The title states thousands or millions that the unit does not.
        if title_scale(title.text) not in (1, multiplier_of(unit.text)):
            raise SpecError(diagnostic(OTHER_UNIT, unit.span, title=title.text))
        return with_unit(title.text, unit.text), str(Unit.NUMBER)

    def _measure(self, title: str, unit: str, cells: Cells) -> str:
        """Return the id of the measure for an own indicator, and declare the measure if it is new.

        Units that register the same *title* share one measure, so they must agree on its *unit* of measure.
        """
        measures = self.values.setdefault("measures", {})
        name = _measure_titled(title, measures)
        if name is None:
            name = id_of(title)
            while name in measures:  # a measure of another title has this id
                name += "-2"
            measure = self._new_measure(title, unit, cells)
            self.put(measures, ("measures",), (name,), measure, cells[INDICATOR].span)
        if measures[name].get("unit", unit) != unit:
            raise SpecError(diagnostic(OTHER_UNIT, cells[UNIT].span, title=title))
        if ADDS_UP in cells:
            self._take_adds_up(name, cells[ADDS_UP])
        return name

    def _new_measure(self, title: str, unit: str, cells: Cells) -> dict[str, str]:
        """Return the measure of an own indicator, with the usual limits and decimals for its kind of *unit*."""
        high = str(UPPER_LIMITS.get(unit, USUAL_HIGHEST))
        measure = {"title": title, "unit": unit, "low": "0", "high": high}
        if unit not in WHOLE_UNITS or self._has_decimals(title, unit, cells):
            unit_words = (last_brackets(title), cells[UNIT].text)
            decimals = max(map(decimals_of_amount, unit_words))
            measure["decimals"] = str(min(decimals, self.most_decimals))
        return measure

    def _take_adds_up(self, name: str, box: Box) -> None:
        """Give a measure the `merge` that a row chose: `sum` or `mean`. All rows of one measure must agree."""
        measure = self.values["measures"][name]
        merge = self.value_of(box, ADDS_UP)
        if "merge" not in measure:
            self.put(measure, ("measures", name), ("merge",), merge, box.span)
        elif measure["merge"] != merge:
            raise SpecError(diagnostic(SUM_DISPUTED, box.span, title=_title(measure)))

    def _has_decimals(self, title: str, unit: str, cells: Cells) -> bool:
        """Say whether a figure of money or a count, which is usually whole, may be reported with decimals.

        That is so where it is given in large units, as in “1.5 billion đồng”: always for billions, and wherever the
        cell of the unit names a scale. If only the title names one, the registered target shows how the unit writes.
        """
        scale = title_scale(title)
        if scale >= BILLION or multiplier_of(cells[UNIT].text) > 1:
            return True
        if scale == 1 or NUMBER not in cells:
            return False
        try:
            target = parse_typed_number(self.value_of(cells[NUMBER], NUMBER), Quantity(unit), title)
        except NumberError:
            return False  # The loader names the cell.
        # A whole target keeps the measure whole. A report of `1.545` then clearly means 1545, with a dot between
        # the thousands; with decimals allowed, it would be ambiguous.
        return target.denominator > 1

    def _criterion(self, box: Box) -> tuple[PathKey, Body]:
        criteria = _criteria(self.values.get("contents"))
        if box.text not in criteria:
            raise SpecError(
                unknown_name_diagnostic(UNKNOWN_WORD, box.span, word=box.text, words=list(criteria))
            )
        return criteria[box.text]

    def _unit_index(self, box: Box) -> int:
        """Return the position among the units of the one that a cell names by its title or id."""
        titles = {unit["unit"]: _title(unit) for unit in self.values.get("units", ())}
        name = NameIndex({unit: (title,) for unit, title in titles.items()}).find(box.text)
        if name is None:
            raise SpecError(
                unknown_name_diagnostic(
                    UNKNOWN_WORD, box.span, word=box.text, words=list(titles.values())
                )
            )
        return list(titles).index(name)


def take_slot_rows(
    contents: object, units: Sequence[Body], measures: Mapping[str, Body]
) -> tuple[list[Body], list[Body]]:
    """Return the rows to write on the two worksheets of slots: those of the rules, and those of the units' targets.

    What the rows hold is removed from *contents* and *units*, so that it is not written on another worksheet too.
    A row has its cells under `slot`, such as `{"slot": {"criterion": "1.2", "below": "nothing"}}`.
    """
    rule_rows = _take_rule_rows(contents)
    if not rule_rows:
        return [], []
    target_rows = []
    titles = [name_key(_title(unit)) for unit in units]
    for unit in units:
        # A row calls its unit by the title, or by the id where two units have the same title.
        has_unique_title = titles.count(name_key(_title(unit))) == 1
        unit_name = _title(unit) if has_unique_title else unit["unit"]
        fillings = unit.pop("slots", None) or {}
        for criterion_id in rule_rows:  # a slot that is not filled yet gets a row to fill in
            row = _target_row(fillings.get(criterion_id, {}), measures)
            if row is not None:
                fillings.pop(criterion_id, None)
                row["slot"] |= {"body": unit_name, "criterion": criterion_id}
                target_rows.append(row)
        if fillings:  # those that no row can hold
            unit["slots"] = fillings
    return list(rule_rows.values()), target_rows


def _take_rule_rows(contents: object) -> dict[str, Body]:
    """Remove its rule from each slot that has one, and return the rows for those rules by the ids of the slots."""
    rows = {}
    for criterion_id, (_, criterion) in _criteria(contents).items():
        slot = criterion.get("registered") or {}
        if slot.get("with") is None:
            continue
        settings = dict(slot.pop("with"))
        if TARGET in settings:  # the row of a rule has no column for it
            slot["with"] = {TARGET: settings.pop(TARGET)}
        rows[criterion_id] = {"slot": {"criterion": criterion_id, **settings}}
    return rows


def _target_row(filling: Body, measures: Mapping[str, Body]) -> Body | None:
    """Return the worksheet's row for what one unit has registered in a slot; an empty row if that is nothing yet.

    The result is None where reading the row would not give the same *filling* back.
    """
    settings = dict(filling.get("with") or {})
    cells = {TARGET: settings.pop(TARGET, None)}
    keys = filling.keys() - {"with"}
    if not isinstance(cells[TARGET], str | None):  # a cell holds only one value
        return None
    if keys == {"use"}:  # a ready criterion
        cells["indicator"] = f"{READY} {filling['use']}"
    elif keys == {"title", "indicator"} and isinstance(filling["title"], str):
        indicator_cells = _own_indicator_cells(filling["title"], filling["indicator"], measures)
        if indicator_cells is None:
            return None
        cells |= indicator_cells
    elif keys:  # any other shape, for which the worksheet has no columns
        return None
    return {"slot": cells, "with": settings or None}


def _own_indicator_cells(title: str, indicator: Body, measures: Mapping[str, Body]) -> Body | None:
    """Return the cells that describe a unit's own indicator; None if they would not lead back to its measure."""
    # The row finds the measure again by the title, so that must lead to the same one.
    name = _measure_titled(title, measures)
    if name is None or name != indicator["figure"] or "unit" not in measures[name]:
        return None
    measure = measures[name]
    cells = {"indicator": title, "unit": measure["unit"], "better": indicator["better"]}
    if measure.get("merge") in ("sum", "mean"):
        cells["merge"] = measure["merge"]
    return cells


def _needed(cells: Cells, key: str) -> Box:
    if key not in cells:
        first = next(iter(cells.values()))
        raise SpecError(diagnostic(EMPTY_CELL, first.span, column=word(f"worksheets.{key}")))
    return cells[key]


def _criteria(contents: object) -> dict[str, tuple[PathKey, Body]]:
    criteria = criteria_with_paths(contents, ("contents",))
    return {str(body["id"]): (path, body) for path, body in criteria if "id" in body}


def _measure_titled(title: str, measures: Mapping[str, Body]) -> str | None:
    """Return the id of the first measure with exactly this title, or else with one that is only spelt otherwise."""
    alike = [name for name in measures if name_key(_title(measures[name])) == name_key(title)]
    exact = [name for name in alike if _title(measures[name]) == title]
    return next(iter(exact or alike), None)


def _title(body: Body) -> str:
    title = body.get("title", "")
    if isinstance(title, dict):
        title = title.get("vi") or title.get("en", "")
    return str(title)
