"""OpenFisca: a variable for each figure and criterion, in its single floats."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache

import numpy as np
from openfisca_core.entities import build_entity
from openfisca_core.periods import DateUnit
from openfisca_core.simulations import SimulationBuilder
from openfisca_core.taxbenefitsystems import TaxBenefitSystem
from openfisca_core.variables import Variable

from benchmarks.peers.script import Rows, Totals
from benchmarks.workloads import CRITERIA, generated_covenant

YEAR = "2026"
RULES = (
    lambda a: np.minimum(10, a / 70_000),
    lambda a: np.maximum(0, 10 - 0.75 * a),
    lambda a: np.select([a >= 95, a >= 80], [10, 7.5], 0),
    lambda a, b: np.where(b == 0, 10, np.minimum(10, 100 * a / (9 * np.maximum(b, 1)))),
    lambda a, b: np.maximum(0, np.minimum(10, a / 8) - 0.5 * b),
)


def _formula(rule: Callable, measures: list[str]) -> Callable:
    return lambda unit, period: np.floor(
        rule(*(unit(name, period) for name in measures)) * 100 + 0.5
    )


@cache
def _system() -> TaxBenefitSystem:
    entity = build_entity(key="unit", plural="units", label="Unit", is_person=True)
    system = TaxBenefitSystem([entity])
    common = {"value_type": float, "entity": entity, "definition_period": DateUnit.YEAR}
    measures = generated_covenant()["measures"]
    for name in measures:
        system.add_variable(type(name, (Variable,), {**common}))
    for n in range(CRITERIA):
        formula = _formula(RULES[n % 5], [name for name in (f"a{n}", f"b{n}") if name in measures])
        system.add_variable(type(f"c{n}", (Variable,), {**common, "formula": formula}))
    return system


def totals(rows: Rows) -> Totals:
    """Return the totals of the generated covenant."""
    rows = list(rows)
    simulation = SimulationBuilder().build_default_simulation(_system(), len(rows))
    for name in rows[0].keys() - {"unit"}:
        simulation.set_input(name, YEAR, np.array([float(row[name]) for row in rows]))
    sums = sum(simulation.calculate(f"c{n}", YEAR) for n in range(CRITERIA))
    return {row["unit"]: int(total) for row, total in zip(rows, sums, strict=True)}
