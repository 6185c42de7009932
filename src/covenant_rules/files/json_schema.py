"""JSON Schema of the files, for editors: it says of shapes what the loader says.

The shapes give the keys and types, the registry the rules with what each asks of the line that names it.
What only a proof or another file can tell, such as a table that leaves a value out or a measure that
nobody declared, is left to `check`. Numbers are exact (`Decimal`) in the schema too.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from typing import TYPE_CHECKING, Annotated, Any, Literal, get_args, get_origin

import attrs
from attrs import frozen

from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiled.targets import TARGET_NAMES
from covenant_rules.compiler.covenant.bloc_figures import is_left_to_the_bloc
from covenant_rules.compiler.covenant.measures import MEASURE_ID
from covenant_rules.compiler.policy.structuring import MEASURED_CONDITIONS, NAMED_CONDITIONS
from covenant_rules.compiler.structuring import (
    ID,
    LONGEST_ID,
    MAX_COUNT,
    MOST_DECIMALS,
    fields_by_key,
)
from covenant_rules.formula.quantity import (
    ANSWERS,
    UNITS_IN_WORDS,
    Quantity,
    Unit,
    intersect_quantities,
)
from covenant_rules.formula.reading import Parameter, ParameterKind, Shape
from covenant_rules.formula.table import Band
from covenant_rules.model import covenant as shapes
from covenant_rules.model.awards import Awards
from covenant_rules.model.caps import MEASURE_TIE_BREAKERS, TIE_BREAKERS
from covenant_rules.model.conditions import Condition
from covenant_rules.model.links import Links, Names, Source
from covenant_rules.model.policy import (
    AwardRule,
    Base,
    Decided,
    Facts,
    Places,
    Portion,
    Quota,
    Share,
)
from covenant_rules.model.terms import REGISTERED, Id, Whole
from covenant_rules.scoring.evidence import AGGREGATES, MERGES
from covenant_rules.text.language import Language, Text, word, words

if TYPE_CHECKING:
    from covenant_rules.rules.registry import Registry
    from covenant_rules.rules.rule import Rule

FileName = Literal["covenant", "registrations", "awards", "links"]
Schema = dict[str, Any]

DIALECT = "https://json-schema.org/draft/2020-12/schema"
NUMBER: Schema = {"type": "number"}
SCALAR: Schema = {"type": ["string", "number", "boolean"]}
# As `Quantity.read` takes them, in letters of either size.
_LETTERS = ("".join(f"[{c}{c.upper()}]" if c.isalpha() else c for c in one) for one in ANSWERS)
_ANSWER: Schema = {**SCALAR, "pattern": f"^({'|'.join(_LETTERS)})$", "minimum": 0, "maximum": 1}
# A target or a step may be typed as a figure is, such as `4,5 tỷ` or `1%`.
_TYPED: Schema = {"type": "string", "pattern": "^-?[0-9]"}
_DAY: Schema = {"type": "string", "pattern": r"^(\d{4}-\d{2}-\d{2}|\d{1,2}/\d{1,2}/\d{4})$"}


def _ref(name: str) -> Schema:
    return {"$ref": f"#/$defs/{name}"}


def one_object(properties: Mapping[str, Schema], required: Iterable[str] | None = None) -> Schema:
    """Return the schema of a mapping with these keys and no others, all *required* unless it says which."""
    return {
        "type": "object",
        "properties": dict(properties),
        "required": list(properties if required is None else required),
        "additionalProperties": False,
    }


def document_schema(document: FileName, registry: Registry, language: Language) -> Schema:
    """Return the JSON Schema of `covenant.yaml`, `registrations.yaml`, `awards.yaml` or `links.yaml`.

    An editor that reads it completes the keys, the rules of all installed sectors, their settings and
    evidence, and the measures, each described in *language*. It accepts every file that the loader
    accepts, and underlines keys, types and words that it refuses; the rest is told by `check`.
    """
    writer = Writer(language, {})
    root = writer.of(_WHOLE[document])
    definitions = dict(writer.definitions)
    if document != "links":
        definitions |= _conditions(language) if document == "awards" else _rules(registry, language)
    for shape, named in _NAMING.items():
        if shape in definitions:
            asked = [_asked(rule, named) for rule in registry.rules.values()]
            definitions[shape] |= {"allOf": asked}
    return {
        "$schema": DIALECT,
        "$id": f"https://covenant-rules.example/schema/v1/{document}.schema.json",
        "title": f"{document}.yaml",
        **root,
        "$defs": dict(sorted(definitions.items())),
    }


# Shapes

_WHOLE = {
    "covenant": shapes.Covenant,
    "registrations": shapes.Registrations,
    "awards": Awards,
    "links": Links,
}
# The published schemas have these names for their definitions.
_PUBLISHED_NAMES = {
    shapes.Covenant: "sheet",
    shapes.Registration: "unit",
    Facts: "year",
    Source: "linked_year",
}
_TEXT: Schema = {**SCALAR, "minLength": 1, "pattern": r"\S"}
_LEAVES: Mapping[Any, Schema] = {
    **dict.fromkeys((str, Share, Band, Base, Places, Portion), _TEXT),
    Condition: _ref("condition"),
    Fraction: {"type": ["number", "string"], "pattern": r"^-?[0-9]+/[1-9][0-9]*(\.0)?$"},
    int: {"type": "integer", "minimum": 0, "maximum": MOST_DECIMALS},
    bool: {"type": "boolean"},
    date: {"type": "string", "pattern": r"^\d{4}-\d{2}-\d{2}$", "format": "date"},
    Id: {
        "type": ["string", "integer", "number", "boolean"],
        "pattern": f"^{ID.pattern}$",
        "maxLength": LONGEST_ID,
        "minimum": 0,
    },
    Whole: {"type": "integer", "minimum": 0, "maximum": MAX_COUNT},
    shapes.Free: {},
    Names: {"anyOf": [_TEXT, {"type": "array", "items": _TEXT}]},
}

_MARKS: Mapping[str, Schema] = {
    "not empty": {"minItems": 1},
    "above zero": {"exclusiveMinimum": 0},
    "not below zero": {"minimum": 0},
    "not above zero": {"maximum": 0},
    "rule": _ref("rule"),
}


@frozen
class Writer:
    """Collects the definitions of all shapes that a file is made of."""

    language: Language
    definitions: dict[str, Schema]

    def of(self, kind: Any) -> Schema:
        """Return the schema of a type, with a definition for every class on the way."""
        inner = [arg for arg in get_args(kind) if arg is not type(None)]
        if kind in _LEAVES:
            return _LEAVES[kind]
        if kind is Text:
            both = {"vi": _LEAVES[str], "en": _LEAVES[str]}
            return {"anyOf": [_LEAVES[str], *(one_object(both, [language]) for language in both)]}
        if "or its name" in getattr(kind, "__metadata__", ()):
            return {"type": self.of(Id)["type"]}
        if get_origin(kind) is Annotated:
            return self.of(inner[0]) | _MARKS.get(kind.__metadata__[0], {})
        if type(None) in get_args(kind):
            return self.of(inner[0])
        if get_origin(kind) is tuple:
            return {"type": "array", "items": self.of(inner[0])}
        if get_origin(kind) in (dict, Mapping):
            return {"type": "object", "additionalProperties": self.of(inner[1])}
        if issubclass(kind, Enum):
            return {"enum": [member.value for member in kind if member is not Unit.ANY]}
        name = _PUBLISHED_NAMES.get(kind) or kind.__name__.removesuffix("Rule").lower()
        if name not in self.definitions:
            self.definitions[name] = {}  # a shape may hold itself
            self.definitions[name].update(self._object(kind, name))
        return _ref(name)

    def _object(self, kind: type, name: str) -> Schema:
        attrs.resolve_types(kind)
        caps = {f"limits_{cap}": text for cap, text in words("caps").items()}
        fields, said, found = fields_by_key(kind), {**words("caps"), **caps, **words("keys")}, {}
        for key, one in fields.items():
            found[key] = self.of(one.type) | REFINED.get((kind, key), {})
            text = said.get(f"{name}_{key}") or said.get(f"any_{key}")
            if text is not None:
                found[key] = found[key] | {"description": text.in_(self.language)}
            if isinstance(one.default, int | str) and one.default != "":
                found[key] = found[key] | {"default": one.default}
        required = [key for key, one in fields.items() if one.default is attrs.NOTHING]
        return one_object(found, required) | EXTRA.get(kind, {})


def one_of(*names: str) -> Schema:
    """Return that exactly one of these keys is written."""
    return {"oneOf": [{"required": [name]} for name in names]}


_EVIDENCE: Schema = {"type": "object", "additionalProperties": _ref("source")}
EXTRA: Mapping[type, Schema] = {
    shapes.Criterion: {
        "oneOf": [
            *one_of("rule", "registered", "graded", "like", "criteria", "use", "indicator")[
                "oneOf"
            ],
            {
                "required": ["lines"],
                "not": {"anyOf": [{"required": ["use"]}, {"required": ["indicator"]}]},
            },
        ],
        "required": ["id", "points"],
        "anyOf": [{"required": ["title"]}, {"required": ["use"]}],
    },
    shapes.Measure: {
        "anyOf": [
            one_of("unit", "from") | {"properties": {"from": _ref("source"), "with": {"not": {}}}},
            {"required": ["rule"], "properties": {"from": _EVIDENCE}},
        ]
    },
    shapes.Line: one_of(*map(str, Effect), "best_of", "mean", "sum"),
    Decided: {"required": ["unit", "authority", "because"]},
    Quota: {
        "required": [],
        "if": {"properties": {"at_most": {"const": "none"}}, "required": ["at_most"]},
        "else": {"required": ["order", "ties", "unused"]},
    },
}
_PRECISION = [
    {"enum": ["exact", "rounded"]},
    {"type": "integer", "minimum": 0},
    {"type": "string", "pattern": "^[0-9]+$"},
]
_MEASURES: Schema = {"propertyNames": {"pattern": f"^{MEASURE_ID}$"}}
_TARGETS: Schema = {"type": "object", "additionalProperties": SCALAR}
REFINED: Mapping[tuple[type, str], Schema] = {
    (shapes.Covenant, "measures"): _MEASURES,
    (shapes.Registrations, "measures"): _MEASURES,
    (shapes.Measure, "merge"): {"enum": list(MERGES)},
    (shapes.Measure, "from"): {"anyOf": [_ref("source"), _EVIDENCE]},
    (shapes.Measure, "part_of"): {
        "anyOf": [_ref("measure_id"), {"type": "array", "items": _ref("measure_id")}]
    },
    (shapes.Ranking, "precision"): {"anyOf": _PRECISION},
    (shapes.Ranking, "ties"): {"enum": ["shared", "listed"]},
    (shapes.Ranking, "tie_breakers"): {"items": _ref("tie_breaker")},
    (shapes.Registration, "targets"): {"additionalProperties": _TARGETS},
    (AwardRule, "when"): {"items": {"anyOf": [_ref("condition"), _ref("person_condition")]}},
}


# Conditions of awards


def _conditions(language: Language) -> dict[str, Schema]:
    """Return the definitions of a condition of a unit and of a person: one kind with what it asks for."""
    of_unit, both = _ref("condition"), (*NAMED_CONDITIONS, "earlier")
    leader: Schema = {"enum": [True, False, "true", "false"]}
    of_people = {**{kind: {} for kind in both}, "leader": leader, "unit": of_unit}
    return {
        "condition": _one_kind(
            {kind: {} for kind in (*both, *MEASURED_CONDITIONS)}, of_unit, language
        ),
        "person_condition": _one_kind(of_people, _ref("person_condition"), language),
    }


def _one_kind(kinds: Mapping[str, Schema], inner: Schema, language: Language) -> Schema:
    several = {"type": "array", "minItems": 1, "items": inner}
    kinds = {**kinds, "not": inner, "any": several, "all": several}
    said = {kind: {"description": word(f"keys.condition_{kind}").in_(language)} for kind in kinds}
    found = {kind: schema | said[kind] for kind, schema in kinds.items()}
    return one_object(found, ()) | {"minProperties": 1, "maxProperties": 1}


# Rules

# Under which keys a shape names a rule.
_NAMING = {"line": tuple(map(str, Effect)), "criterion": ("rule",), "filling": ("rule",)}


def _rules(registry: Registry, language: Language) -> dict[str, Schema]:
    """Return the definitions of what rules of a registry, and its measures, are called and ask for."""
    rules = registry.rules.values()
    editions = "|".join(re.escape(rule.id) for rule in rules)
    known = [{"const": rule.id, "description": rule.title.in_(language)} for rule in rules]
    former = [{"const": name, "deprecated": True} for rule in rules for name in rule.formerly]
    measures = [
        {"const": measure.id, "description": measure.title.in_(language)}
        for measure in registry.measures.values()
    ]
    own: Schema = {"type": "string", "pattern": f"^({editions})@[0-9]+$"}
    return {
        "rule": {"anyOf": [*known, *former, own]},
        "measure_id": {"anyOf": [*measures, SCALAR]},  # a covenant may declare its own
        "source": _SOURCE,
        "tie_breaker": _TIE_BREAKER,
        **{f"with.{rule.id}": settings_object(rule, language) for rule in rules},
        **{f"from.{rule.id}": _sources(rule, language) for rule in rules},
    }


def _asked(rule: Rule, named: Sequence[str]) -> Schema:
    """Return that `with` and `from` are what *rule* asks for where one of the keys *named* has it."""
    names = "|".join(re.escape(name) for name in (rule.id, *rule.formerly))
    name = {"pattern": f"^({names})(@[0-9]+)?$"}
    asks = {"with": any(p.default is None for p in rule.settings), "from": bool(rule.evidence)}
    return {
        "if": {"anyOf": [{"properties": {key: name}, "required": [key]} for key in named]},
        "then": {
            "properties": {key: _ref(f"{key}.{rule.id}") for key in asks},
            "required": [key for key, asked in asks.items() if asked],
        },
    }


_TIE_BREAKER: Schema = {
    "anyOf": [
        {"enum": [what for what in TIE_BREAKERS if what != "points"]},
        one_object(dict.fromkeys((*TIE_BREAKERS, *MEASURE_TIE_BREAKERS), SCALAR), ())
        | {"minProperties": 1, "maxProperties": 1},
    ]
}
_INNER, _MEASURE = _ref("source"), _ref("measure_id")
_OF_BLOC: Schema = one_object({"bloc": {"enum": list(AGGREGATES)}, "of": _INNER})
_SOURCE: Schema = {
    "anyOf": [
        _MEASURE,
        one_object({"sum": {"type": "object", "minProperties": 1, "additionalProperties": NUMBER}}),
        *(
            one_object({name: {"type": "array", "minItems": 1, "items": _INNER}})
            for name in ("mean", "least", "greatest", "count", "median")
        ),
        one_object({"mean_without_extremes": {"type": "array", "minItems": 3, "items": _INNER}}),
        one_object(
            {
                "ratio": one_object({"of": _INNER, "to": _INNER, "if_zero": NUMBER}),
                "low": NUMBER,
                "high": NUMBER,
                "capped": {"type": "boolean"},
            },
            ["ratio", "low", "high"],
        ),
        _OF_BLOC,
    ]
}


def _sources(rule: Rule, language: Language) -> Schema:
    """Return the schema of `from:` for *rule*: a source for each piece of evidence."""
    said = {"description": rule.title.in_(language)}
    if rule.takes_every_evidence:
        return {"type": "object", "minProperties": 1, "additionalProperties": _INNER, **said}
    names = {p.name: p.quantity.name.in_(language) for p in rule.evidence}
    return one_object({name: _INNER | {"description": text} for name, text in names.items()}) | said


def settings_object(rule: Rule, language: Language) -> Schema:
    """Return the JSON Schema of `with:` for *rule*, described in *language*."""
    settings = {p.name: _setting(p, rule, language) for p in rule.settings}
    required = [
        p.name
        for p in rule.settings
        if p.default is None and not is_left_to_the_bloc(rule.id, p.name)
    ]
    return one_object(settings, required) | {"description": rule.title.in_(language)}


_FIGURE: Schema = one_object({"from": {"anyOf": [{"type": "string"}, _OF_BLOC]}})


def _setting(parameter: Parameter, rule: Rule, language: Language) -> Schema:
    if parameter.kind is ParameterKind.CHOICE:
        return {"enum": list(parameter.choices)}
    if parameter.table is not None:
        return _TABLES[parameter.table.shape]
    other: Schema = {"const": REGISTERED}
    quantity = parameter.quantity
    if parameter.like is not None:
        quantity = intersect_quantities(quantity, rule.quantity_of(parameter.like)) or quantity
        if quantity.unit is Unit.ANY:  # written like its measure: a date, a level or yes/no
            other = {"type": ["string", "boolean"]}
    forms = [_value(quantity, language), other, _FIGURE]
    if parameter.name in (*TARGET_NAMES, "per", "step") and quantity.unit not in UNITS_IN_WORDS:
        forms.append(_TYPED)
    return {"anyOf": forms}


def _value(quantity: Quantity, language: Language) -> Schema:
    """Return the schema of one value as it is written in the unit of *quantity*."""
    match quantity.unit:
        case Unit.YES_NO:
            found = dict(_ANSWER)
        case Unit.LEVEL if quantity.names:
            found = {"enum": list(quantity.names)}
        case Unit.LEVEL:
            found = {"type": "string"}
        case Unit.DATE:
            found = dict(_DAY)
        case _:
            ends = {"minimum": quantity.low, "maximum": quantity.high}
            limits = {key: _decimal(end) for key, end in ends.items() if end is not None}
            found = NUMBER | limits
    said = {} if quantity.unit is Unit.ANY else {"description": quantity.name.in_(language)}
    return found | said


def _decimal(value: Fraction) -> int | Decimal:
    if value.denominator == 1:
        return value.numerator
    return Decimal(value.numerator) / Decimal(value.denominator)


_BANDS: Schema = {"type": "object", "minProperties": 1, "additionalProperties": NUMBER}
_ROWS = [
    one_object({"when": {"type": "object"}, "points": NUMBER}),
    one_object({"otherwise": NUMBER}),
]
_TABLES: Mapping[Shape, Schema] = {
    Shape.BANDS: _BANDS,
    Shape.LEVELS: _BANDS,
    Shape.GRID: {**_BANDS, "properties": {"otherwise": NUMBER}, "additionalProperties": _BANDS},
    Shape.DECISION: {"type": "array", "minItems": 1, "items": {"oneOf": _ROWS}},
}
