"""The shipped families of covenants, each with drawn figures and with its formula for the peers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from importlib import import_module
from itertools import product
from math import ceil, floor

import numpy as np
import polars as pl
from attrs import evolve

import covenant_rules as cr
from benchmarks.scale_tables import PLACES
from benchmarks.workloads import ROOT, SEED, revenue_bloc
from covenant_rules._common.language import id_of
from covenant_rules._engine.compiled.bloc import fill, registration_facts
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula import tree
from covenant_rules._engine.scoring.compiled import compile_covenant
from covenant_rules._load.compiled_definition import RECENT_DEFINITIONS

# The folder, ready scorecard or loader of each, and the unit that all rows resemble; by default the first.
FAMILIES = {
    "Decree 307": ("covenant_rules_communes.classification:commune", None),
    "Decree 335": ("specs/nghi-dinh-335/2026/cong-chuc", "ong-hung"),
    "An Giang": ("specs/an-giang/cap-xa/2026-illustration", "tien-hai"),
    "Bắc Giang": ("specs/bac-giang/noi-chinh/2019-illustration", "cong-an-tinh"),
    "Kiên Giang, cluster": ("specs/kien-giang/cum-1/2017-illustration", "an-minh"),
    "Kiên Giang, bloc": ("specs/kien-giang/khoi-1/2017-illustration", "toa-an"),
    "Kiên Giang, province": ("specs/kien-giang/tinh/2018-illustration", "cum-1"),
    "Nam Định": ("specs/nam-dinh/noi-chinh/2023-illustration", None),
    "Nghệ An": ("specs/nghe-an/du-thao/2025", None),
    "Tiền Giang": ("specs/tien-giang/moi-truong/mau", None),
    "courts": ("plugins/covenant-rules-courts/example", None),
    "districts": ("plugins/covenant-rules-districts/example", None),
    "military": ("plugins/covenant-rules-military/example", None),
    "police": ("plugins/covenant-rules-police/example", None),
    "revenue": (revenue_bloc, None),
}
OF_ONE_UNIT = ("merged_from", "former_names")
TRIAL_ROWS = 100


class Family:
    """One covenant, whose units all signed alike, so that the peers have their targets as constants.

    Attributes:
        formulas: the total and each content, of a unit without marks.
        symbols: the figures that these use.
    """

    def __init__(self, name: str) -> None:
        self.name = name
        self._source, unit = FAMILIES[name]
        bloc = self._load()
        signers = [one for one in bloc.registrations if unit in (None, one.unit)]
        self._model = signers[0] if signers else cr.Registration("-", cr.Text.same("-"))
        self._must_register = bool(self._model.slots or self._model.targets or self._model.posts)
        covenant = fill(bloc.covenant, self._model)
        self.formulas = _formulas(covenant, self._model)
        self.symbols = tree.symbols(*self.formulas.values())
        self._grains = _grains(covenant, self.symbols)
        self._parts = covenant.parts
        reports = [report.values for report in bloc.reports if report.unit == self._model.unit]
        self._spans = self._widest_spans(reports[-1] if reports else {})

    def _load(self) -> cr.Bloc:
        RECENT_DEFINITIONS.clear()  # a first call must find nothing prepared
        if callable(self._source):
            return self._source()
        package, _, scorecard = self._source.partition(":")
        return cr.load(getattr(import_module(package), scorecard) if scorecard else ROOT / package)

    def rules(self, units: Sequence[str]) -> cr.Bloc:
        """Return the covenant, newly loaded, with the registrations of *units* if it needs any."""
        signers = sorted(units) if self._must_register else ()
        model = evolve(self._model, merged_from=(), former_names={})
        registrations = (evolve(model, unit=unit, title=cr.Text.same(unit)) for unit in signers)
        return cr.Bloc(self._load().covenant, tuple(registrations))

    def definition(self, units: Sequence[str]) -> tuple[dict, dict | None]:
        """Return the covenant and those registrations as plain values, which `load` takes."""
        parts = cr.definition(self._load())
        if not self._must_register:
            return parts["covenant"], None
        signed = parts["registrations"]
        (model,) = (one for one in signed["units"] if one["unit"] == self._model.unit)
        model = {key: value for key, value in model.items() if key not in OF_ONE_UNIT}
        signers = [model | {"unit": unit, "title": unit} for unit in units]
        return parts["covenant"], signed | {"units": signers}

    def figures(self, count: int) -> pl.DataFrame:
        """Return rows under names such as `Xã Tân Hòa 17`, or `xa-tan-hoa-17` where units register."""
        return self._drawn(self._spans, count)

    def _drawn(self, spans: Mapping[str, range], count: int) -> pl.DataFrame:
        dice = np.random.default_rng(SEED + count)
        names = [f"Xã {PLACES[row % len(PLACES)]} {row // len(PLACES)}" for row in range(count)]
        columns = {"unit": list(map(id_of, names)) if self._must_register else names}
        for symbol in self.symbols:
            span = spans[symbol.name]
            steps = dice.integers(span.start, span.stop, count)
            top, bottom = self._grains[symbol.name].as_integer_ratio()
            if symbol.quantity.names:
                columns[symbol.name] = pl.Series(symbol.quantity.names).gather(steps)
            else:
                columns[symbol.name] = steps * top if bottom == 1 else steps * top / bottom
        return pl.DataFrame(self._within_wholes(columns))

    def _within_wholes(self, columns: dict[str, np.ndarray]) -> dict[str, np.ndarray]:
        """Return *columns* with each part cut to its whole, since a larger one would be refused."""
        cut = dict(columns)
        for name, pair in product(columns, self._parts):
            measure, mark, period = name.partition("@")
            whole = pair.whole + mark + period
            if measure == pair.part and whole in columns:
                cut[name] = np.minimum(cut[name], columns[whole])
        return cut

    def _widest_spans(self, example: Mapping[str, Fraction]) -> dict[str, range]:
        """Return the steps between which each figure is drawn: around the *example*, as far as rows stay sound."""
        choices = {
            symbol.name: _spans_around(
                example.get(symbol.name), symbol.quantity, self._grains[symbol.name]
            )
            for symbol in self.symbols
        }
        spans = {name: own[-1] for name, own in choices.items()}
        rules = self.rules(self._drawn(spans, TRIAL_ROWS)["unit"])

        def count_faults(tried: Mapping[str, range]) -> int:
            scores = cr.score(rules, self._drawn(tried, TRIAL_ROWS))
            return len(scores.warnings) + (scores.table["status"] != "final").sum()

        def widen(measures: Sequence[str]) -> None:
            """Widen all *measures* at once if that is sound, and else each half of them."""
            names = [name for name in spans if name.partition("@")[0] in measures]
            for choice in range(1 if len(measures) > 1 else 3):
                wider = {name: choices[name][choice] for name in names}
                if count_faults(spans | wider) <= allowed:
                    spans.update(wider)
                    return
            if len(measures) > 1:
                widen(measures[: len(measures) // 2])
                widen(measures[len(measures) // 2 :])

        allowed = count_faults(spans)
        widen(list(dict.fromkeys(name.partition("@")[0] for name in spans)))
        return spans


def _formulas(covenant: cr.Covenant, signed: cr.Registration) -> dict[str, tree.Node]:
    whole = compile_covenant(covenant, frozenset()).formula
    roots = {f"points:{one.id}": whole.nodes[one.id].points for one in covenant.contents}
    roots["total"] = whole.total
    of_other_posts = {
        node
        for post, nodes in covenant.posts.items()
        if post not in signed.posts.values()
        for node in nodes
    }
    known = dict(registration_facts(covenant, signed))
    for symbol in tree.symbols(*roots.values()):
        role, key = split_variable_name(symbol.name)
        if role is Role.TARGET:
            known[symbol.name] = signed.targets[key]
        elif role in (Role.APPLIES, Role.IN_FORCE):
            known[symbol.name] = Fraction(key[0].partition("@")[0] not in of_other_posts)
        elif role is not None:
            known[symbol.name] = tree.NO
    filled: dict[tree.Node, tree.Node] = {}
    tree.put_in(tree.arrange(roots.values()), known, filled)
    return {name: filled[root] for name, root in roots.items()}


def _grains(covenant: cr.Covenant, symbols: Sequence[tree.Symbol]) -> dict[str, Fraction]:
    """Return the step of each figure: the one that a rule asks for, or at most two decimals."""
    asked = {
        source.node.name: source.quantity.step
        for line in covenant.lines
        for source in line.sources.values()
        if isinstance(source.node, tree.Symbol) and source.quantity.step
    }
    hundredth = Fraction(1, 100)
    return {
        symbol.name: asked.get(symbol.name.partition("@")[0])
        or max(symbol.quantity.grain or hundredth, hundredth)
        for symbol in symbols
    }


def _spans_around(value: Fraction | None, quantity: cr.Quantity, grain: Fraction) -> list[range]:
    """Return ranges of steps: a quarter to both sides of *value*, to one side, and *value* alone."""
    if value is None:
        is_large = (quantity.high or 0) > 1000
        value = Fraction(12_000) if is_large else min(quantity.high or 100, 100) * Fraction(3, 5)
    middle = floor(value / grain)
    if quantity.low is not None:
        middle = max(middle, ceil(quantity.low / grain))
    reach = max(2, abs(middle) // 4, len(quantity.names))
    low = middle - reach
    high = middle + reach
    if quantity.low is not None:
        low = max(low, ceil(quantity.low / grain))
    if quantity.high is not None:
        high = min(high, floor(quantity.high / grain))
    ends = ((low, high), (low, middle), (middle, high), (middle, middle))
    return [range(first, last + 1) for first, last in ends]
