"""`covenant-rules unpickle`: turns a pickle of any release up to 0.24.0 into ordinary files.

No class of the pickle is imported, and none of its code runs: each object is read as a `StandIn`. So today's modules
and private classes are free to change. The names below are those that the releases wrote.
"""

from __future__ import annotations

import pickle
from collections.abc import Callable, Iterable, Mapping
from datetime import date, datetime
from decimal import Decimal
from enum import EnumType
from fractions import Fraction
from io import BytesIO
from pathlib import Path
from types import FunctionType, SimpleNamespace
from typing import Any, Self

import yaml
from attrs import evolve, fields, has

from covenant_rules import model
from covenant_rules._common.atomic_write import make_folder, write_atomically
from covenant_rules._common.diagnostics import CovenantError, diagnostic, importing_extra
from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.bloc import Report, Waiver
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._load.reports_csv import reports_csv
from covenant_rules._load.year_files import COVENANT, LINKS, REPORTS
from covenant_rules._office.cli.options import Lang
from covenant_rules._office.cli.screen import CLEAN, write
from covenant_rules._records.record import INPUTS, Record, serialize_record
from covenant_rules.plugin import Band, Quantity

UNREADABLE = "E101"
NOT_EMPTY = "E477"
NO_PICKLE = "E700"

MODEL_MODULES = ("model.", "files.covenant.shapes", "files.links.shapes", "files.policy.shapes")
MODEL_DOCUMENTS = ("Covenant", "Registrations", "Awards", "Links", "Criterion")
PLAIN_CLASSES = (Fraction, Decimal, date)
# What stands inside the model's objects, reports and records, beside the classes of `model` itself.
VALUE_CLASSES = (Text, Quantity, Band, Report, Waiver, Record)


class StandIn:
    """Any object of a pickle. It only keeps the arguments that it was made with, its fields, and its items."""

    module: str
    arguments: list[Any]
    items: list[Any]
    state: Any = None

    def __new__(cls, *arguments: Any, **keywords: Any) -> Self:
        stand_in = super().__new__(cls)
        stand_in.arguments = [*arguments, *keywords.values()]
        stand_in.items = []
        return stand_in

    def __call__(self, *arguments: Any) -> Self:
        """Stand for the result of a call, too: a pickle may build an object by a method."""
        return type(self)(*self.arguments, *arguments)

    def __setstate__(self, state: Any) -> None:
        self.state = state

    def __setitem__(self, key: Any, value: Any) -> None:
        self.items.append({"key": key, "value": value})

    def extend(self, items: Iterable[Any]) -> None:
        """Keep the items of a container that is like a list."""
        self.items.extend(items)


class _Reader(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        if module == "__builtin__":  # as the protocols up to 2 call it
            module = "builtins"
        if (module, name) in BUILDERS:
            return BUILDERS[module, name]
        if name in ("FrozenDict", "FrozenById", "ById"):
            return dict
        if name == "FrozenList":
            return list
        if name == "getattr":
            return _attribute
        for kind in PLAIN_CLASSES:
            if (module, name) == (kind.__module__, kind.__name__):
                return kind
        return type(name, (StandIn,), {"module": module.removeprefix("covenant_rules.")})


def _attribute(owner: Any, name: str) -> StandIn:
    """Stand for `getattr`, by which early versions of Python 3.11 pickle a member of an enum."""
    if isinstance(owner, type) and issubclass(owner, StandIn):
        return owner(name)
    return type(name, (StandIn,), {"module": "builtins"})(owner)  # type: ignore[no-any-return]


def _datetime(state: bytes, zone: StandIn | None = None) -> datetime | StandIn:
    """Stand for `datetime`. The class of a zone is never imported, so the zone is kept beside the local time."""
    local_time = datetime(state)  # type: ignore[arg-type, call-arg]  # noqa: DTZ001  (as its pickle calls it)
    if zone is None:
        return local_time
    with_zone: StandIn = type("datetime", (StandIn,), {"module": "datetime"})()
    with_zone.state = {"time": local_time, "zone": zone}
    return with_zone


def _bytes(text: str = "", _encoding: str = "latin1") -> bytes:
    """Stand for `codecs.encode` and `bytes`, by which the protocols up to 2 write bytes, also those of a date."""
    return text.encode("latin-1")


def _instance(kind: Any, _base: Any, content: Any) -> Any:
    """Stand for `copyreg._reconstructor`, by which the protocols 0 and 1 make an object of a class."""
    return kind() if content is None else kind(content)


BUILDERS: Mapping[tuple[str, str], Callable[..., object]] = {
    ("datetime", "datetime"): _datetime,
    ("_codecs", "encode"): _bytes,
    ("builtins", "bytes"): _bytes,
    ("copy_reg", "_reconstructor"): _instance,
    ("copyreg", "_reconstructor"): _instance,
}


def _rebuilt(value: Any) -> Any:
    """Return a stored object of the model, a report or a record, made by today's constructors.

    Raises:
        TypeError: it holds something else, such as a program's function.
    """
    if isinstance(value, dict):
        return {key: _rebuilt(inner) for key, inner in value.items()}
    if isinstance(value, list | tuple):
        return type(value)(map(_rebuilt, value))
    if isinstance(value, type):
        raise TypeError(value.__name__)
    if not isinstance(value, StandIn):
        return value
    name = type(value).__name__
    if name in ("Scalar", "BandInWords"):  # a number or a band, as it was typed
        return value.state["text"]
    classes = {kind.__name__: kind for kind in VALUE_CLASSES}
    kind: Any = classes.get(name) or getattr(model, name, None)
    if isinstance(kind, EnumType):
        (name_or_value,) = value.arguments
        return kind.__members__.get(name_or_value) or kind(name_or_value)
    if not isinstance(kind, type) or not has(kind):
        raise TypeError(name)
    keywords = {
        field.alias: _rebuilt(value.state[field.name])
        for field in fields(kind)
        if field.init and field.name in value.state
    }
    return kind(**keywords)


class _Converter:
    """Turns what a pickle holds into plain data, and collects `files` for its years, records, covenants and frames."""

    def __init__(self) -> None:
        self.files: dict[str, bytes] = {}
        self._converted: dict[int, dict[str, Any]] = {}

    def plain(self, value: Any) -> Any:
        """Return *value* as plain data. An object that the pickle shares stays shared, as an anchor of the YAML."""
        if isinstance(value, dict):
            return {str(self.plain(key)): self.plain(inner) for key, inner in value.items()}
        if isinstance(value, list | tuple | set | frozenset):
            return [self.plain(inner) for inner in value]
        if isinstance(value, Fraction | Decimal):
            return str(value)
        if isinstance(value, bytearray):
            return bytes(value)
        if isinstance(value, type):  # a class or a function, of which a pickle has only the name
            return value.__name__
        if isinstance(value, FunctionType):  # the same, where one of ours stands for it
            return value.__name__.removeprefix("_")
        if not isinstance(value, StandIn):
            return value
        if value.state is None and not value.items and len(value.arguments) == 1:
            return self.plain(value.arguments[0])  # such as a member of an enum
        if id(value) not in self._converted:
            self._convert(value)
        return self._converted[id(value)]

    def _convert(self, value: StandIn) -> None:
        data: dict[str, Any] = {"class": type(value).__name__}
        self._converted[id(value)] = data  # first, since its fields may lead back to it
        stem = f"{type(value).__name__.lower()}-{len(self._converted)}"
        if file := self._add_file(value, stem):
            data["file"] = file
        stored_fields = value.state if isinstance(value.state, dict) else {"state": value.state}
        content = {"arguments": value.arguments, "items": value.items}
        data |= self.plain({key: part for key, part in content.items() if part})
        data["fields"] = self.plain(stored_fields)

    def _add_file(self, value: StandIn, stem: str) -> str | None:
        """Add the file or folder that *value* becomes, and return its name; None if it has only its plain data."""
        name = type(value).__name__
        if name == "Bloc" and value.module.startswith(("compiled.", "sheet.")):
            return self._add_year(value.state, stem)
        if name == "Record" and value.module.startswith("record"):
            return self._add(f"{stem}.json", serialize_record(_rebuilt(value)))
        if name in MODEL_DOCUMENTS and value.module.startswith(MODEL_MODULES):
            try:
                return self._add(f"{stem}.yaml", model.to_yaml(_rebuilt(value)).encode())
            except TypeError:  # no YAML file can hold a program's function
                return None
        if name == "DataFrame" and value.module.startswith("polars."):
            return self._add(f"{stem}.parquet", _parquet(value.state))
        return None

    def _add(self, name: str, content: bytes) -> str:
        self.files[name] = content
        return name

    def _add_year(self, bloc: dict[str, Any], folder: str) -> str | None:
        """Add a year's folder. The years that it draws on go beside it."""
        texts = {name: text for name, text in bloc.get("texts", {}).items() if name in INPUTS}
        if COVENANT not in texts:
            return None
        if "links" in bloc and (linked := bloc["links"].state["standings"]):
            texts[LINKS] = self._links_to(linked, texts[LINKS])
        if bloc["reports"]:  # a program may have replaced those of the text
            texts[REPORTS] = _reports_text(bloc)
        for name, text in texts.items():
            self._add(f"{folder}/{name}", text.encode())
        return folder

    def _links_to(self, standings: dict[str, StandIn], text: str) -> str:
        """Return the *text* of `links.yaml`, with the paths of the folders that the linked *standings* become."""
        links = model.read(model.Links, text.encode())
        sources = dict(links.sources)
        for name, linked in standings.items():
            if folder := self.plain(linked.state["bloc"]).get("file"):
                sources[name] = evolve(sources[name], path=f"../{folder}")
        return model.to_yaml(evolve(links, sources=sources))


def _reports_text(bloc: dict[str, Any]) -> str:
    """Return the stored reports as CSV. The covenant is not loaded for that, since its plugins may be missing."""
    stored = bloc["covenant"].state
    measures = {
        name: SimpleNamespace(quantity=_without_percent(_rebuilt(measure.state["quantity"])))
        for name, measure in stored["measures"].items()
    }
    covenant = SimpleNamespace(measures=measures, corrects=stored.get("corrects", {}))
    filled: Any = SimpleNamespace(covenant=covenant, reports=_rebuilt(bloc["reports"]), _memo={})
    return reports_csv(filled)


def _without_percent(quantity: Quantity) -> Quantity:
    """Return a per cent as a plain number. No pickle says whether 0.9 had its sign, so the copy adds none."""
    return evolve(quantity, unit=Unit.NUMBER) if quantity.unit is Unit.PERCENT else quantity


def _parquet(serialized: bytes) -> bytes:
    with importing_extra("columns"):
        import polars as pl  # noqa: PLC0415  (few pickles hold a frame)

    stream = BytesIO()
    pl.DataFrame.deserialize(BytesIO(serialized)).write_parquet(stream)
    return stream.getvalue()


def _read(file: Path) -> list[Any]:
    """Return what each `pickle.dump` wrote into *file*; usually there was one."""
    try:
        data = file.read_bytes()
    except OSError as error:
        raise CovenantError(diagnostic(UNREADABLE, file=file)) from error
    stream = BytesIO(data)
    try:
        values = [_Reader(stream).load()]
        while stream.tell() < len(data):
            values.append(_Reader(stream).load())
    except Exception as error:  # other bytes than a pickle's can raise anything
        raise CovenantError(diagnostic(NO_PICKLE, file=file)) from error
    return values


def unpickle_command(file: Path, *, out: Path, lang: Lang = None) -> int:  # noqa: ARG001  (errors read it)
    """Turn a pickle of a release up to 0.24.0 into folders, records and YAML files.

    Example: covenant-rules unpickle year.pickle --out year

    Parameters
    ----------
    file
        The pickle.
    out
        A new folder. Its values.yaml holds all that the pickle held, and names the other files.
    """
    if out.is_dir() and any(out.iterdir()):
        raise CovenantError(diagnostic(NOT_EMPTY, folder=out))
    # All files are made in memory first, so that an error leaves no half-written folder.
    converter = _Converter()
    values = converter.plain(_read(file))
    text = yaml.safe_dump_all(values, allow_unicode=True, sort_keys=False)
    for name, content in {"values.yaml": text.encode(), **converter.files}.items():
        make_folder((out / name).parent)
        write_atomically(out / name, content)
        write(f"{out / name}\n")
    return CLEAN
