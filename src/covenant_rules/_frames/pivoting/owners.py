"""Whose each row is, in a table that has several rows for a unit. Columns and `by_unit.py` both ask here.

A *label* is a name and a bloc as some rows spell them. A row's *key* tells it from the other rows of its unit: its
stage, period and measure. *Namesakes* are units of one name in different blocs.
Labels, keys, stages and units are numbered, and an array such as `key_of` has the number for each row.

Since both ways share `settle_units`, comparing them would not show its mistakes. So a property draws the true year
first, and then writes it down with typing mistakes.
"""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np
import polars as pl
from attrs import frozen

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.language import word
from covenant_rules._frames.exact.arrays import Ints, Mask
from covenant_rules._frames.reading.sources import ROW, as_text
from covenant_rules._frames.reading.spellings import (
    NAMESAKE,
    NO_BLOC_NUMBER,
    bloc_numbers,
    is_repeated_hash,
    one_spelling,
    with_namesakes,
)
from covenant_rules._load.reports.drafts import TWO_BLOCS
from covenant_rules._load.tabular.cells import BLOC, UNIT


@frozen(eq=False)
class Owners:
    """The unit of each row. A unit has the number of one of its labels, so some numbers may be unused.

    Attributes:
        shared: the rows whose name has several labels, with their `position` and the numbers of their `label`,
            `name`, `bloc`, `stage`, `key` and `unit`. A blank bloc is null.
        unowned: the positions of the rows without a bloc that no single namesake can own. They form a unit apart.
        claims: each namesake's `unit` that may own such rows, with the `position` of the first.
    """

    unit_of: Ints
    shared: pl.DataFrame
    unowned: Ints
    claims: pl.DataFrame


def settle_units(
    rows: pl.DataFrame, key_of: Ints, stage_of: Ints, *, are_registered: bool
) -> Owners:
    """Return the owners of *rows*, which have the columns `unit` and `bloc`.

    All spellings of a name are one unit, unless two blocs have it at one stage. A registered unit has no namesakes.

    >>> table = [
    ...     ("An", "East", 0),  # a name, a bloc and a key
    ...     ("AN", "East", 1),  # another spelling
    ...     ("An", "West", 0),  # a namesake
    ...     ("An", "", 1),  # only the namesake lacks this key
    ...     ("An", "", 2),  # both lack this one, so the row is unowned
    ... ]
    >>> rows = pl.DataFrame(table, [UNIT, BLOC, "key"], orient="row")
    >>> one_stage = np.zeros(len(rows), int)
    >>> owners = settle_units(rows, rows["key"].to_numpy(), one_stage, are_registered=False)
    >>> owners.unit_of.tolist(), owners.unowned.tolist()
    ([0, 0, 2, 2, 3], [4])
    """
    # Most labels are a whole unit. Only the rows of the others are looked at.
    labels, label_of = _distinct_rows(rows.select(UNIT, BLOC))
    doubtful = _doubtful_labels(labels, label_of, key_of, stage_of, are_registered=are_registered)
    shared = _rows_of_labels(doubtful, len(labels), label_of, key_of, stage_of)

    # The rows that name a bloc show which units there are. These then claim the rows that name none.
    with_bloc = _with_units(shared.drop_nulls(BLOC), are_registered=are_registered)
    without_bloc = shared.filter(pl.col(BLOC).is_null())
    claims = _claims(without_bloc, with_bloc)
    is_sole_claim = pl.col("position").is_unique()
    without_bloc, unowned = _grant_claims(claims.filter(is_sole_claim), without_bloc, with_bloc)

    shared = pl.concat([with_bloc, without_bloc]).sort("position")
    unit_of = label_of.copy()
    unit_of[shared["position"].to_numpy()] = shared[UNIT].to_numpy()
    return Owners(unit_of, shared, unowned, claims.filter(~is_sole_claim))


def _doubtful_labels(
    labels: pl.DataFrame, label_of: Ints, key_of: Ints, stage_of: Ints, *, are_registered: bool
) -> pl.DataFrame:
    """Return the `label`, `name` and `bloc`, as numbers, of the *labels* that may be no whole unit."""
    written = labels.select(as_text(UNIT)).to_series()
    names = _name_numbers(written, are_registered=are_registered)
    is_shared = (np.bincount(names)[names] > 1) & (written.str.strip_chars() != "").to_numpy()
    blocs = bloc_numbers(labels[BLOC].filter(is_shared))
    shared = pl.DataFrame({"name": names}).with_row_index("label").filter(is_shared)
    shared = shared.with_columns(bloc=pl.Series(blocs).replace(NO_BLOC_NUMBER, None))
    if are_registered or shared.is_empty():
        return shared
    # Where codes restart in each bloc, each label has a bloc of its own, and all give the commonest key.
    # Such namesakes are clear without a look at their other rows.
    has_commonest_key = np.zeros(len(labels), bool)
    is_commonest = key_of == np.bincount(key_of).argmax()
    # Unit by unit, one key may stand in several files or lists of tasks, which make no namesakes.
    is_commonest &= stage_of == stage_of[is_commonest.argmax()]
    has_commonest_key[label_of[is_commonest]] = True
    has_own_bloc = (blocs != NO_BLOC_NUMBER) & ~is_repeated_hash(shared.drop("label").hash_rows())
    is_clear = has_commonest_key[is_shared] & has_own_bloc
    return shared.filter(pl.col("name").is_in(shared["name"].filter(~is_clear).implode()))


def _rows_of_labels(
    doubtful: pl.DataFrame, label_count: int, label_of: Ints, key_of: Ints, stage_of: Ints
) -> pl.DataFrame:
    """Return the rows that have a *doubtful* label, with all columns of `Owners.shared` but `unit`."""
    is_doubtful = np.zeros(label_count, bool)
    is_doubtful[doubtful["label"].to_numpy()] = True
    positions = np.flatnonzero(is_doubtful[label_of])
    numbers = {"label": label_of[positions], "key": key_of[positions], "stage": stage_of[positions]}
    rows = pl.DataFrame({"position": positions, **numbers})
    return rows.join(doubtful, on="label", maintain_order="left")


def _name_numbers(names: pl.Series, *, are_registered: bool) -> Ints:
    """Return a number for each of *names*, the same for all its spellings."""
    spellings = names
    spelling_of: Ints = np.arange(len(names), dtype=np.uint32)
    if is_repeated_hash(names.hash()).any():  # then each spelling is compared only once
        distinct, spelling_of = _distinct_rows(names.to_frame())
        spellings = distinct.to_series()
    # Two registered ids may look like spellings of one name, as `my` and `mi` do.
    unified = spellings.str.strip_chars() if are_registered else one_spelling(spellings)
    if unified.equals(spellings):
        return spelling_of
    _, name_of_spelling = _distinct_rows(unified.to_frame())
    return name_of_spelling.take(spelling_of)


def _with_units(rows: pl.DataFrame, *, are_registered: bool) -> pl.DataFrame:
    """Return *rows*, which all name a bloc, with their `unit`. A further bloc at one stage makes a namesake."""
    if are_registered:
        return rows.with_columns(unit=pl.col("label").first().over("name"))
    rows = with_namesakes(rows, name="name", stage="stage")
    return rows.with_columns(unit=pl.col("label").first().over("name", NAMESAKE)).drop(NAMESAKE)


def _claims(without_bloc: pl.DataFrame, with_bloc: pl.DataFrame) -> pl.DataFrame:
    """Return for each name and key *without_bloc* who may own it: the only unit, or each namesake that lacks it."""
    wanted = without_bloc.group_by("name", "key").agg(pl.col("position").first())
    units = with_bloc.select("name", UNIT).unique()
    is_alone = pl.col("name").is_unique()
    of_namesakes = wanted.join(units.filter(~is_alone), on="name")
    lacking = of_namesakes.join(with_bloc, on=[UNIT, "key"], how="anti")
    return pl.concat([wanted.join(units.filter(is_alone), on="name"), lacking])


def _grant_claims(
    sole_claims: pl.DataFrame, without_bloc: pl.DataFrame, with_bloc: pl.DataFrame
) -> tuple[pl.DataFrame, Ints]:
    """Return the rows *without_bloc* with their `unit`, and the positions of the unowned ones.

    A row goes to its sole claimant. The other rows of a name form a unit apart, which is an ordinary one if no row
    gives that name a bloc.
    """
    claimants = sole_claims.drop("position")
    rows = without_bloc.join(claimants, on=["name", "key"], how="left", maintain_order="left")
    has_namesakes = pl.col("name").is_in(with_bloc["name"].implode())
    unowned = rows.filter(pl.col(UNIT).is_null() & has_namesakes)["position"]
    unit_apart = pl.col("label").first().over("name")
    return rows.with_columns(pl.col(UNIT).fill_null(unit_apart)), unowned.to_numpy()


def moved_units(owners: Owners, key_of: Ints, is_counted: Mask) -> Iterator[tuple[int, int]]:
    """Yield the first positions of two namesakes that may be the halves of one unit which has moved.

    They share no key, and one lacks a key that every other unit gives. That is not so in a list of rare violations.
    Only the rows of the stages that count are compared.
    """
    if owners.shared.is_empty():
        return
    is_compared = is_counted.copy()
    is_compared[owners.unowned] = False
    rows = owners.shared.filter(is_compared[owners.shared["position"].to_numpy()])
    rows = rows.unique([UNIT, "key"], keep="first", maintain_order=True)
    has_namesakes = pl.col(UNIT).n_unique().over("name") > 1
    halves = rows.filter(has_namesakes & pl.col("key").is_unique().all().over("name"))
    if halves.is_empty():
        return
    is_other = is_compared & ~np.isin(owners.unit_of, halves[UNIT].to_numpy())
    # The halves of each name count as one unit.
    unit_count = np.count_nonzero(np.bincount(owners.unit_of[is_other])) + halves["name"].n_unique()
    givers = np.bincount(np.append(key_of[is_other], halves["key"].to_numpy()))
    is_given_by_all = givers >= unit_count
    halves = halves.with_columns(is_usual=is_given_by_all[halves["key"].to_numpy()])
    firsts = halves.filter(pl.col("is_usual").any().over("name"), pl.col(UNIT).is_first_distinct())
    pairs = firsts.select(pl.col("position").first().over("name").alias("first"), "position")
    yield from pairs.filter(pl.col("first") != pl.col("position")).iter_rows()


def moved_unit_error(name: object, first_bloc: object, second_bloc: object) -> Diagnostic:
    """Return the error for a pair of `moved_units`."""
    advice = word("readings.if_namesakes")
    return diagnostic(TWO_BLOCS, unit=name, first=first_bloc, second=second_bloc, own_help=advice)


def _distinct_rows(rows: pl.DataFrame) -> tuple[pl.DataFrame, Ints]:
    """Return the distinct *rows* in the order in which they appear, and the number of each among them.

    >>> labels, label_of = _distinct_rows(pl.DataFrame({UNIT: ["b", "b", "a", "b"], BLOC: "-"}))
    >>> labels[UNIT].to_list(), label_of.tolist()
    (['b', 'a'], [0, 0, 1, 0])
    """
    # The rows of a unit mostly follow each other, so the work is done once for each such run: here `b`, `a`, `b`.
    changes = [pl.col(name).ne_missing(pl.col(name).shift()) for name in rows.columns]
    starts_run = rows.select(pl.any_horizontal(changes)).to_series().to_numpy(writable=True)
    starts_run[:1] = True
    runs = rows.filter(starts_run).with_row_index(ROW)
    # A row is known by the run in which it first appears, here 0, 1, 0. Counting those runs numbers the rows.
    first_run = runs.select(pl.col(ROW).first().over(rows.columns)).to_series().to_numpy()
    is_first = first_run == np.arange(len(runs))
    number_of_run = (np.cumsum(is_first, dtype=np.uint32) - 1)[first_run]
    run_lengths = np.diff(np.flatnonzero(starts_run), append=len(rows))
    return runs.filter(is_first).drop(ROW), np.repeat(number_of_run, run_lengths)
