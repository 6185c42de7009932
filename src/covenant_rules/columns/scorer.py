"""A scorer: a covenant, and those who signed it, made ready for one table; it turns rows into scores."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import repeat
from math import lcm
from typing import Any

import polars as pl
from attrs import define, evolve, field, frozen

from covenant_rules.columns.cells import FINEST, BadCell, Wrong, read_cells
from covenant_rules.columns.checks import Check, checks, impossible
from covenant_rules.columns.evidence import AT, Evidence, aggregates, signed
from covenant_rules.columns.names import MARKS, Kind, Vocabulary, vocabulary
from covenant_rules.columns.plan import Plan, plan
from covenant_rules.columns.ranking import HIGH, LOW, RANKED, RANKS, TIE, ranks
from covenant_rules.columns.results import DIGITS, rounded
from covenant_rules.columns.tables import ROW, Table
from covenant_rules.files.tabular.cells import BLOC, STAGE, UNIT
from covenant_rules.files.tabular.plausibility import MOST_RELATED, Share, held_as_fractions
from covenant_rules.formula.ends import MOST
from covenant_rules.formula.quantity import Unit
from covenant_rules.scoring.evidence import MERGES
from covenant_rules.scoring.scorecard import Status
from covenant_rules.sheet.bloc import Registration, fill
from covenant_rules.sheet.covenant import Covenant, Stage
from covenant_rules.sheet.switches import Role, role_of, switch
from covenant_rules.text.diagnostics import Diagnostic, ReportError, diagnostic
from covenant_rules.text.language import Text, words

TOTAL, EXACT, STATUS, VETOES, VETO = "total", "exact", "status", "vetoes", "veto:"
ANYONE = Registration("", Text.same(""))  # has filled nothing, promised nothing, is active all year
ID, FORM, SIGNED = "#unit", "#form", "#signed"  # whose a row is: as registrations write it
UNCLASSIFIED = "#unclassified"
Compared = tuple[pl.DataFrame, Mapping[str, int]]


@frozen(eq=False)
class Roll:
    """Who signed what; without registrations every unit is `ANYONE`.

    Attributes:
        forms: the sheet with its slots filled in each of the ways in which somebody filled them.
        known: the names that a table may use.
        same: what all registrations say alike, by the symbols that they decide.
        table: for each registration its unit, its form, whether it is ranked, and what else it says.
        scales: the denominators of what else it says.
    """

    registrations: Sequence[Registration]
    forms: Sequence[Covenant]
    known: Vocabulary
    same: Mapping[str, Fraction]
    table: pl.DataFrame
    scales: Mapping[str, int]

    @classmethod
    def of(cls, covenant: Covenant, registrations: Sequence[Registration]) -> Roll:
        """Return the roll of *registrations*."""
        everyone = registrations or (ANYONE,)
        keys = [tuple(sorted(one.slots.items(), key=lambda item: item[0])) for one in everyone]
        forms = {key: fill(covenant, one) for key, one in zip(keys, everyone, strict=True)}
        rows = [signed(covenant, one, forms[k]) for one, k in zip(everyone, keys, strict=True)]
        said = {name: [row.get(name) for row in rows] for one in rows for name in one}
        same, scales = {}, {}
        table: dict[str, Sequence[object]] = {
            ID: [one.unit for one in everyone],
            FORM: [list(forms).index(key) for key in keys],
            SIGNED: [one.ranked for one in everyone],
        }
        for name, values in said.items():
            known = {value for value in values if value is not None}
            if len(set(values)) > 1:
                scale = scales[name] = lcm(*(value.denominator for value in known))
                table[name] = [None if value is None else int(value * scale) for value in values]
            elif known:
                (same[name],) = known
        names = vocabulary(tuple(forms.values()), registered=bool(registrations))
        return cls(registrations, tuple(forms.values()), names, same, pl.DataFrame(table), scales)


@frozen(eq=False)
class Scored:
    """The scores of some rows without their ranks, and the cells that were refused.

    A unit with such a cell has a row without a status: nothing is known of it, but its bloc counts it.
    *read* is how many rows there were.
    """

    read: int
    rows: pl.DataFrame
    bad: tuple[BadCell, ...]


@define(eq=False)
class Scorer:
    """A covenant and those who signed it, ready for one table.

    Attributes:
        places: for each result that is needed how many decimals write it, None where it may be a fraction.
        schema: the columns of scores without their ranks; what begins with `#` is there for these.
    """

    roll: Roll
    table: Table
    places: Mapping[str, int | None]
    schema: Mapping[str, pl.DataType]
    _own: Sequence[Vocabulary]
    _checks: Sequence[Sequence[Check]]
    _plans: dict[tuple[int, frozenset[str]], Plan]
    _seen: set[str] = field(factory=set)  # registered units that had a row already
    _small: dict[str, list[Share]] = field(factory=dict)  # by measure, for `held_as_fractions`
    _large: dict[str, set[tuple[int, int]]] = field(factory=dict)  # numerators and denominators

    @classmethod
    def of(cls, roll: Roll, table: Table, *, lines: bool) -> Scorer:
        """Return the scorer of *table*, with the points of every line or not."""
        plans = {(number, frozenset[str]()): plan(form) for number, form in enumerate(roll.forms)}
        own = [vocabulary((form,), registered=bool(roll.registrations)) for form in roll.forms]
        ranking = roll.forms[0].ranking
        every = dict.fromkeys(name for made in plans.values() for name in made.results)
        contents = (f"points:{content.id}" for content in roll.forms[0].contents)
        written = ["bonus", "penalty", *contents]
        below = [name for name in every if lines and name.startswith("line:")]
        ties = [f"tie:{number}" for number, _ in enumerate(ranking.tie_breakers)]
        places = _places(roll, table, plans.values(), [TOTAL, EXACT, *written, *below, *ties])
        kinds = {n: pl.String() if p is None else pl.Decimal(DIGITS, p) for n, p in places.items()}
        total = kinds[TOTAL if ranking.rounded else EXACT]
        if ranking.decimals is not None:
            total = pl.Decimal(DIGITS, ranking.decimals)
        vetoes = [VETOES] if any(name.startswith(VETO) for name in every) else []
        schema = (
            {AT: pl.UInt32(), STATUS: pl.String()}
            | dict.fromkeys((TOTAL, "low", "high"), kinds[TOTAL])
            | {name: kinds[name] for name in written}
            | dict.fromkeys(vetoes, pl.String())
            | {name: kinds[name] for name in below}
            | {LOW: total, HIGH: total}
            | {f"{TIE}{number}": kinds[name] for number, name in enumerate(ties)}
        )
        tests = [tuple(checks(form)) for form in roll.forms]
        return cls(roll, table, places, schema, own, tests, plans)

    @property
    def written(self) -> list[str]:
        """The names of the columns of a result, in their order."""
        names = [name for name in self.schema if not name.startswith("#")]
        after = names.index("high") + 1
        heads = [UNIT, BLOC] if self.table.has_blocs else [UNIT]
        return [*heads, *names[:after], *RANKS, *names[after:]]

    def scored(self) -> Iterator[Scored]:
        """Yield the scores of all rows of the table, some at a time."""
        compared = self._compared()
        for rows in self.table.chunks():
            yield self._score(rows, compared)

    def doubts(self) -> Iterator[Diagnostic]:
        """Yield what is doubtful in the rows that were scored, although each cell alone is allowed."""
        for row, stage, near in self.table.alike:
            at = self.table.place(row + 1, STAGE)
            yield diagnostic("W502", at, stage=stage, near=near)
        for name, small in self._small.items():
            large = (Fraction(*value) for value in self._large[name])
            yield from held_as_fractions(name, self.table.words[name].quantity.high, small, large)

    def ranked(self, rows: pl.DataFrame) -> pl.DataFrame:
        """Return the ranks of all scored rows; of these, `bloc`, `status` and what ranks compare are needed."""
        competes = pl.col(STATUS).is_in([Status.FINAL.value, Status.PENDING.value])
        table = rows.with_columns(
            competes.fill_null(value=True).alias(RANKED), pl.col(BLOC).rank("dense")
        )
        return ranks(table, self.roll.forms[0].ranking)

    def _compared(self) -> Compared | None:
        """Return what units are compared with in their blocs; None where nothing is."""
        needed = (symbol.name for made in self._plans.values() for symbol in made.symbols())
        every = dict.fromkeys(needed)
        names = [name for name in every if role_of(name)[0] is Role.BLOC]
        if not names:
            return None
        for kind, measure in (role_of(name)[1] for name in names):
            if kind not in MERGES:  # it needs all values of a bloc side by side
                title = words("ledger")[kind]
                raise ReportError(diagnostic("E807", aggregate=title, measure=measure))
        read = (self._read(rows) for rows in self.table.chunks())
        parts = (part for rows, scales, _ in read for _, _, part in self._parts(rows, scales))
        return aggregates(names, self.roll.forms[0], parts)

    def _score(self, table: pl.DataFrame, compared: Compared | None) -> Scored:
        """Return the scores of the rows of *table* that nothing is wrong with."""
        read, scales, wrong = self._read(table)
        self._share(table, read, scales)
        if compared is not None:
            read = read.join(compared[0], on=BLOC, how="left", maintain_order="left")
            scales = {**scales, **compared[1]}
        wrong += self._misplaced(read)
        early = table.select(pl.col(ROW).is_in(list(self.table.bad)).arg_true()).to_series()
        found = [pl.DataFrame(schema=self.schema)]
        for form, stated, part in self._parts(read, scales):
            wrong += self._amiss(form, stated, part)
            good = part.table.filter(~_among(early, wrong))
            if len(good):
                found.append(self._scored(form, stated, evolve(part, table=good)))
        lost = _among(early, wrong) & pl.col(SIGNED).fill_null(value=True) & (pl.col(BLOC) != "")
        rows = pl.concat([*found, read.filter(lost).select(AT)], how="diagonal").sort(AT)
        heads = table.select(UNIT, BLOC)[rows[AT]]
        bad = [cell for at in early for cell in self.table.bad[table[ROW][at]]]
        bad += [_told(table, *one) for one in sorted(wrong, key=lambda one: one[:2])]
        return Scored(len(table), pl.concat([heads, rows.drop(AT)], how="horizontal"), tuple(bad))

    def _read(self, table: pl.DataFrame) -> tuple[pl.DataFrame, Mapping[str, int], list[Wrong]]:
        """Return the cells of *table* as numbers beside what its units signed, and what is wrong."""
        cells = read_cells(table, self.table.words)
        unit = pl.col(UNIT).cast(pl.String).fill_null("").str.strip_chars().str.normalize("NFC")
        heads = table.select(
            pl.int_range(pl.len(), dtype=pl.UInt32).alias(AT),
            pl.col(BLOC).cast(pl.String).fill_null(""),
            unit.alias(ID),
        )
        if self.roll.registrations:
            heads = heads.join(self.roll.table, on=ID, how="left", maintain_order="left")
        else:
            heads = heads.with_columns(pl.lit(0).alias(FORM), pl.lit(value=True).alias(SIGNED))
        read = pl.concat([heads, cells.numbers], how="horizontal")
        if Kind.RANKED in self.table.words:
            read = read.with_columns(pl.col(SIGNED) & (pl.col(Kind.RANKED).fill_null(1) != 0))
        return read, {**self.roll.scales, **cells.scales}, cells.wrong

    def _share(self, table: pl.DataFrame, read: pl.DataFrame, scales: Mapping[str, int]) -> None:
        """Keep the per cents of some rows that `held_as_fractions` needs, equal ones a few times."""
        for name, word in self.table.words.items():
            if word.kind is not Kind.MEASURE or word.quantity.unit is not Unit.PERCENT:
                continue
            one, value = scales[name], pl.col(name)
            large = read[name].filter(read[name] > one).unique()
            self._large.setdefault(name, set()).update(zip(large, repeat(one)))
            small = read.filter((value > 0) & (value < one))
            if table[name].dtype == pl.String:  # a sign leaves no doubt
                small = small.filter(~table[name].gather(small[AT]).str.contains("%"))
            small = small.filter(pl.int_range(pl.len()).over(name) <= MOST_RELATED)
            rows = table.get_column(f"{ROW}:{name}", default=table[ROW])
            self._small.setdefault(name, []).extend(
                (Fraction(number, one), unit, self.table.place(rows[at] + 1, name))
                for at, unit, number in small.select(AT, ID, name).iter_rows()
            )

    def _misplaced(self, read: pl.DataFrame) -> Iterator[Wrong]:
        """Yield the rows that belong to nobody: no unit, no bloc, a unit that nobody registered."""
        for name, column in ((UNIT, ID), (BLOC, BLOC)):
            for at in read.filter(pl.col(column) == "")[AT]:
                yield at, name, diagnostic("E803", column=name)
        if not self.roll.registrations:
            return
        merged = {old: one.unit for one in self.roll.registrations for old in one.merged_from}
        units = ", ".join(one.unit for one in self.roll.registrations)[:400]
        for at, unit, form in read.filter(pl.col(ID) != "").select(AT, ID, FORM).iter_rows():
            if unit in merged:
                yield at, UNIT, diagnostic("E804", unit=unit, into=merged[unit])
            elif form is None:
                yield at, UNIT, diagnostic("E510", unit=unit[:80], units=units)
            elif unit in self._seen:
                yield at, UNIT, diagnostic("E511", unit=unit, measure=UNIT)
            self._seen.add(unit)

    def _parts(
        self, read: pl.DataFrame, scales: Mapping[str, int]
    ) -> Iterator[tuple[int, frozenset[str], Evidence]]:
        """Yield the units that share a form of the sheet and state the points of the same nodes."""
        stated = [name for name, word in self.table.words.items() if word.kind is Kind.STATED]
        parts: Mapping[tuple[Any, ...], pl.DataFrame] = {(0,): read}
        if stated or self.roll.registrations:
            flags = {f"?{name}": pl.col(name).is_not_null() for name in stated}
            placed = read.filter(pl.col(FORM).is_not_null()).with_columns(**flags)
            parts = placed.partition_by(FORM, *flags, as_dict=True)
        for (form, *given), part in parts.items():
            keys = (self.table.words[n].key for n, yes in zip(stated, given, strict=False) if yes)
            evidence = Evidence(self.roll.forms[form], part, scales, self.roll.same)
            yield form, frozenset(keys), evidence

    def _amiss(self, form: int, stated: frozenset[str], part: Evidence) -> Iterator[Wrong]:
        """Yield cells that the sheet of their own unit does not know, or that contradict each other."""
        for name, word in self.table.words.items():
            meaning = self._own[form].read(name)
            if isinstance(meaning, Diagnostic):
                marked = part.marked(word.kind, word.key)
                said = marked if word.kind in MARKS else pl.col(name).is_not_null()
                yield from ((at, name, meaning) for at in part.table.filter(said)[AT])
        for check in self._checks[form]:
            yield from check.broken(part)
        if stated:
            yield from impossible(self._plans[form, frozenset()], part, stated)

    def _scored(self, form: int, stated: frozenset[str], part: Evidence) -> pl.DataFrame:
        """Return the scores of some units, and what ranks compare of them."""
        if (form, stated) not in self._plans:
            self._plans[form, stated] = plan(self.roll.forms[form], stated=stated)
        made, ranking = self._plans[form, stated], part.covenant.ranking
        names = [name for name in self.places if name in made.results]
        vetoes = [name for name in made.results if name.startswith(VETO)]
        known = part.known(made.symbols([*names, *vetoes]))
        found = made.run(known, {**{n: self.places[n] for n in names}, **dict.fromkeys(vetoes, 0)})
        unclassified = part.table.select(part.unclassified(stated).alias(UNCLASSIFIED), SIGNED, AT)
        found = pl.concat([found, unclassified], how="horizontal")
        sure = {name: pl.when(pl.col(name) == pl.col(name + MOST)).then(name) for name in names}
        status = (
            pl.when(UNCLASSIFIED).then(pl.lit(Status.NOT_CLASSIFIED.value))
            .when(~pl.col(SIGNED)).then(pl.lit(Status.EXCLUDED.value))
            .when(sure[TOTAL].is_null()).then(pl.lit(Status.PENDING.value))
            .otherwise(pl.lit(Status.FINAL.value))
        )  # fmt: skip
        struck = [pl.when(pl.col(n) > 0).then(pl.lit(n.removeprefix(VETO))) for n in vetoes]
        total = TOTAL if ranking.rounded else EXACT
        ends = {LOW: found[total], HIGH: found[total + MOST]}
        if ranking.decimals is not None:
            mode = part.covenant.rounding.mode
            ends = {name: rounded(end, ranking.decimals, mode) for name, end in ends.items()}
        ties = {
            f"{TIE}{number}": sure[f"tie:{number}"] for number, _ in enumerate(ranking.tie_breakers)
        }
        listed = pl.concat_str(pl.lit(None, pl.String), *struck, separator=" ", ignore_nulls=True)
        classified = {TOTAL: pl.when(~pl.col(UNCLASSIFIED)).then(sure[TOTAL])}
        own = {"low": pl.col(TOTAL), "high": pl.col(TOTAL + MOST), STATUS: status, VETOES: listed}
        rows = found.with_columns(**sure | ends | ties | own | classified)
        return rows.select(name for name in self.schema if name in rows.columns)


def _places(
    roll: Roll, table: Table, plans: Iterable[Plan], names: Sequence[str]
) -> dict[str, int | None]:
    """Return how many decimals write the results called *names*, under all forms of the sheet."""
    words = table.words.values()
    targets = [word.key.rsplit(".", 1) for word in words if word.kind is Kind.TARGET]
    free = {switch(Role.TARGET, *key).name for key in targets}
    same = {n: v for n, v in roll.same.items() if n not in free and n not in table.words}
    scales = {**roll.scales, **dict.fromkeys(free, 10**FINEST)}
    found: dict[str, int | None] = dict.fromkeys(names, 0)
    for made in plans:
        own = made.places([name for name in names if name in made.results], same, scales)
        for name, places in own.items():
            before = found[name]
            found[name] = None if places is None or before is None else max(places, before)
    if any(word.kind is Kind.STATED for word in words):  # any number, in place of rounded ones too
        rounds = roll.forms[0].rounding.at is Stage.TOTAL
        found |= {name: None for name in names if name != TOTAL or not rounds}
    return found


def _among(early: pl.Series, wrong: Sequence[Wrong]) -> pl.Expr:
    """Return the rows that were refused."""
    return pl.col(AT).is_in([*early, *(at for at, _, _ in wrong)])


def _told(table: pl.DataFrame, at: int, column: str, why: Diagnostic) -> BadCell:
    """Return a refused cell with its row in the frame or file, and what stands there."""
    rows = table.get_column(f"{ROW}:{column}", default=table[ROW])
    value = table[column][at] if column in table.columns else None
    return BadCell(rows[at] + 1, column, value, why)
